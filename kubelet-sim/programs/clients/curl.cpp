// curl, with the messages and exit codes of version 8. It shows no progress meter.
#include <fmt/format.h>

#include <algorithm>

#include "kubelet-sim/programs/clients/certificate_check.hpp"
#include "kubelet-sim/programs/program_table.hpp"
#include "libs/base/text.hpp"
#include "libs/http/message_encoding.hpp"
#include "libs/http/url.hpp"
#include "libs/os/shell/prompt_refusals.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr int kMaxCurlRedirects = 50, kCurlReadError = 26;
constexpr std::string_view kFormBoundary = "------------------------kubeloop";

struct CurlResult {
  int code = 0;
  std::string message, rule;
};

// curl would send a request for each of its values. Brackets with a colon hold an IPv6 address.
bool is_url_pattern(const std::string& url) {
  const auto open = url.rfind('[');
  return url.contains('{') || (open != url.npos && !url.substr(open).contains(':') && url.substr(open).contains('-'));
}

// The transfer of one URL.
class CurlTransfer {
 public:
  CurlTransfer(Shell& shell, const CommandLine& options, const std::string& url, std::string output)
      : shell_(shell), options_(options), url_(traffic::WebAddress::parse(url)), output_(std::move(output)) {
    url_.user = options.value("u", url_.user);
    if (options.has("O")) output_ = url_file_name(url_);
    if (options.has("output-dir") && output_ != "-") output_ = path_below(options.value("output-dir"), output_);
    for (const auto& [name, text] : options.options) {
      if (name == "F") body_ += form_part(text);
      if (name == "d" || name == "json" || name.starts_with("data-"))
        body_ += (body_.empty() ? "" : "&") + data(name, text);
    }
    if (options.has("F")) body_ += fmt::format("--{}--\r\n", kFormBoundary);
    if (options.has("T")) body_ = uploaded(options.value("T"));
    if (options.has("G") && !body_.empty())
      url_.target += (url_.target.contains('?') ? "&" : "?") + std::exchange(body_, "");
  }

  int run() {
    const Instant last_retry = shell_.process().now() + options_.seconds("retry-max-time", kLongestRun);
    auto result = attempt();
    Duration pause = 1s;
    for (auto left = whole_number(options_.value("retry")); left > 0 && is_transient(result); --left) {
      if (shell_.process().now() >= last_retry) break;
      report(result);
      shell_.process().sleep(options_.seconds("retry-delay", pause));
      pause = std::min<Duration>(pause * 2, 10min);
      result = attempt();
    }
    report(result);
    shell_.print(write_out(result));
    return result.code;
  }

 private:
  std::string uploaded(const std::string& path) {
    if (path != "-" && !shell_.has_file(path))
      shell_.process().exit(shell_.fail("curl: Failed to open " + path, kCurlReadError));
    const std::string text = path == "-" ? shell_.read_all() : shell_.text_of_file(path);
    shell_.use_memory(text.size());
    return text;
  }
  // What one of the options --data... adds to the body.
  std::string data(const std::string& option, const std::string& text) {
    if (option == "data-urlencode") {
      const auto sign = text.find_first_of("=@");
      if (sign == std::string::npos) return http::url_encode(text);
      const std::string rest = text.substr(sign + 1);
      return text.substr(0, sign) + (sign > 0 ? "=" : "") + http::url_encode(text[sign] == '@' ? uploaded(rest) : rest);
    }
    if (option == "data-raw" || !text.starts_with('@')) return text;
    std::string content = uploaded(text.substr(1));
    if (option == "d") std::erase_if(content, [](char c) { return c == '\r' || c == '\n'; });
    return content;
  }
  // "NAME=TEXT" or "NAME=@FILE".
  std::string form_part(const std::string& field) {
    const std::string text = field.substr(field.find('=') + 1);
    const std::string file = text.starts_with('@') ? text.substr(1, text.find(';') - 1) : "";
    return fmt::format("--{}\r\nContent-Disposition: form-data; name=\"{}\"{}\r\n\r\n{}\r\n", kFormBoundary,
                       field.substr(0, field.find('=')),
                       file.empty() ? "" : fmt::format("; filename=\"{}\"", base_name(file)),
                       file.empty() ? text : uploaded(file));
  }

  Duration elapsed() const { return shell_.process().now() - began_; }
  void trace(const std::string& text) {
    if (options_.has("v")) shell_.write(2, text);
  }
  void report(const CurlResult& result) {
    if (options_.has("s") && !options_.has("S") && !options_.has("v")) return;
    fail_by_rule(shell_, result.code == 0 ? "" : fmt::format("curl: ({}) {}", result.code, result.message),
                 result.rule);
  }
  bool is_transient(const CurlResult& result) const {
    if (result.code == 6 || result.code == 28 || page_.code >= 500 || page_.code == 429) return true;
    return (result.code == 7 && options_.has("retry-connrefused")) ||
           (result.code != 0 && options_.has("retry-all-errors"));
  }

  CurlResult attempt() {
    began_ = shell_.process().now();
    std::string heads;
    for (int redirects = 0;; ++redirects) {
      if (auto result = exchange(); result.code != 0 || url_.scheme == "telnet") return result;
      heads += page_.head;
      const auto next = page_.redirect(url_);
      if (!next || !options_.has("L")) break;
      if (redirects == kMaxCurlRedirects || std::to_string(redirects) == options_.value("max-redirs"))
        return {47, fmt::format("Maximum ({}) redirects followed", redirects)};
      if (page_.code < 307) body_.clear();
      url_ = *next;
    }
    if (request().method == "GET" && refuses_download(shell_, url_, ip_, output_, page_.body))
      return {22, "nothing was saved"};
    const bool fails = page_.code >= 400 && (options_.has("f") || options_.has("fail-with-body"));
    const auto text =
        (options_.has("i") || options_.has("I") ? heads : "") + (fails && options_.has("f") ? "" : page_.body);
    const bool is_saved =
        (!options_.has("D") || save(options_.value("D"), heads)) && ((fails && text.empty()) || save(output_, text));
    if (!is_saved) return {23, "Failure writing output to destination"};
    return {fails ? 22 : 0, fmt::format("The requested URL returned error: {}", page_.code), page_.rule()};
  }

  bool save(const std::string& path, const std::string& text) {
    if (options_.has("create-dirs") && path != "-") std::ignore = shell_.make_folders(path + "/..");
    const auto file =
        path == "-" ? shell_.process().streams[1] : shell_.open(path, Process::Open::kTruncate).value_or(nullptr);
    return file && shell_.process().write(*file, text) == Stream::Written::kOk;
  }

  http::Request request() const {
    Words headers{"User-Agent: " + options_.value("A", "curl/8.14.1"), "Accept: */*", "Cookie: " + options_.value("b"),
                  "Referer: " + options_.value("e")};
    if (options_.has("json")) headers.push_back("Content-Type: application/json");
    if (options_.has("F"))
      headers.push_back(fmt::format("Content-Type: multipart/form-data; boundary={}", kFormBoundary));
    if (options_.has("oauth2-bearer")) headers.push_back("Authorization: Bearer " + options_.value("oauth2-bearer"));
    for (auto& header : options_.values("H")) headers.push_back(std::move(header));
    const char* method = body_.empty() ? "GET" : "POST";
    if (options_.has("T")) method = "PUT";
    if (options_.has("I")) method = "HEAD";
    return client_request(options_.value("X", method), url_, headers, body_);
  }

  CurlResult connection_error(const Dialed& dialed, int port, Duration limit) const {
    const auto& rule = dialed.error.rule;
    if (elapsed() >= limit) {
      return {28,
              fmt::format("{} timed out after {} milliseconds", ip_.empty() ? "Resolving" : "Connection", limit / 1ms),
              rule};
    }
    if (ip_.empty()) return {6, "Could not resolve host: " + url_.host, rule};
    return {dialed.is_timed_out() ? 28 : 7,
            fmt::format("Failed to connect to {} port {} after {} ms: Could not connect to server", url_.host, port,
                        elapsed() / 1ms),
            rule};
  }

  std::string ca_file() const {
    const auto bundle = shell_.variable("CURL_CA_BUNDLE");
    return options_.value("cacert", bundle.empty() ? shell_.variable("SSL_CERT_FILE") : bundle);
  }

  CurlResult agree_on_tls(const Dialed& dialed) {
    const std::string most = options_.value("tls-max", "default");
    const auto newest = most == "default" ? kTls13 : tls_version_named(most, "");
    if (!newest) return {2, "option --tls-max: is badly used here"};
    TlsOffer offer{options_.has("tlsv1.3") ? kTls13 : kTls12, *newest};
    if (options_.has("ciphers")) offer.ciphers = ciphers_of_openssl_list(options_.value("ciphers"));
    if (offer.ciphers && offer.ciphers->empty())
      return {59, "failed setting cipher list: " + options_.value("ciphers")};
    const auto agreed = negotiate_tls(tls_settings_at(shell_, dialed), offer);
    if (!agreed) return {35, "TLS connect error: " + agreed.error()};
    trace(fmt::format("* SSL connection using {} / {}\n", agreed->protocol(), agreed->cipher));
    return {};
  }

  CurlResult shake_hands(const Dialed& dialed) {
    if (auto result = agree_on_tls(dialed); result.code != 0) return result;
    const bool verifies = !options_.has("k");
    const auto check = check_certificate(shell_, dialed, url_.host, verifies ? ca_file() : "");
    if (check.is_ca_file_bad) return {77, "error setting certificate file: " + ca_file()};
    if (verifies && !check.problem.empty()) {
      return {60,
              "SSL certificate problem: " + check.problem + "\nMore details here: https://curl.se/docs/sslcerts.html",
              check.rule};
    }
    if (verifies) guess_about_certificate(shell_, check, url_.host);
    if (check.issuer.empty()) return {};
    trace(fmt::format("* Server certificate:\n*  subject: {}\n*  issuer: {}\n*  SSL certificate verify {}.\n",
                      check.subject, check.issuer,
                      check.problem.empty() ? "ok" : "result: " + check.problem + ", continuing anyway"));
    return {};
  }

  // Only the API server, the kubelet and etcd ask for one.
  CurlResult show_certificate(const Dialed& dialed, http::Request& sent) {
    if (url_.scheme != "https" || !options_.has("E")) return {};
    if (!is_api_server(shell_, dialed) && !tls_settings_at(shell_, dialed).reads_client_certificate) return {};
    const std::string certificate = options_.value("E"), key = options_.value("key", certificate);
    const auto shown =
        show_client_certificate(shell_, sent, shell_.text_of_file(certificate), shell_.text_of_file(key));
    if (shown) return {};
    if (shown.error().message().contains("certificate"))
      return {58, fmt::format("could not load PEM client certificate from {}", certificate)};
    return {58, fmt::format("unable to set private key file: '{}' type PEM", key)};
  }

  CurlResult await_acceptance(const Dialed& dialed) {
    const auto& server = dialed.connection->tls;
    if (url_.scheme != "https" || !server || server->client_authorities.empty()) return {};
    const std::string shown = options_.has("E") ? shell_.text_of_file(options_.value("E")) : "";
    const std::string alert = client_certificate_alert(*server, shown, shell_.process().wall());
    return alert.empty() ? CurlResult() : CurlResult{56, "OpenSSL SSL_read: " + alert + ", errno 0"};
  }

  CurlResult exchange() {
    page_ = WebPage();
    const auto port = url_.port_or_default();
    if (url_.host.empty()) return {3, "URL rejected: No host part in the URL"};
    if (!port) return {3, "URL rejected: Port number was not a decimal number between 0 and 65535"};
    const std::string scheme = url_.scheme.empty() ? "http" : url_.scheme;
    if (scheme != "http" && scheme != "https" && scheme != "telnet")
      return {1, fmt::format("Protocol \"{}\" not supported", scheme)};
    if (options_.has("proto") && !(options_.value("proto") + ",").contains(scheme + ","))
      return {1, fmt::format("Protocol \"{}\" is disabled", scheme)};
    std::string host = url_.host;
    for (const auto& entry : options_.values("resolve")) {
      if (entry.starts_with(fmt::format("{}:{}:", url_.host, *port))) host = split(entry, ':').back();
    }
    const auto whole = options_.seconds("m", kLongestRun),
               limit = std::min(whole, options_.seconds("connect-timeout", whole));
    auto dialed =
        dial(shell_, host, *port, limit, [&](auto& ip) { trace(fmt::format("*   Trying {}:{}...\n", ip, *port)); });
    ip_ = dialed.ip;
    if (!dialed.connection) return connection_error(dialed, *port, limit);
    trace(fmt::format("* Connected to {} ({}) port {}\n", url_.host, ip_, *port));
    if (url_.scheme == "telnet") return {};
    if (auto result = url_.scheme == "https" ? shake_hands(dialed) : CurlResult(); result.code != 0) return result;
    auto sent = request();
    std::string head;
    http::append_request_head(head, sent, "");
    trace(prefixed_lines(head, "> ") + "> \n");
    if (auto result = show_certificate(dialed, sent); result.code != 0) return result;
    if (auto result = await_acceptance(dialed); result.code != 0) return result;
    const auto refusal = url_.scheme == "https" ? std::nullopt : page_for_missing_tls(shell_, dialed);
    auto page = refusal ? *refusal : fetch_page(shell_, *dialed.connection, sent, began_ + whole);
    if (!page && page.error() == "timeout") {
      return {28, fmt::format("Operation timed out after {} milliseconds with 0 bytes received", whole / 1ms)};
    }
    if (!page)
      return page.error() == "EOF" ? CurlResult{52, "Empty reply from server"}
                                   : CurlResult{1, "Received HTTP/0.9 when not allowed"};
    page_ = std::move(*page);
    trace(prefixed_lines(page_.head, "< ") + "< \n");
    return {};
  }

  std::string write_out(const CurlResult& result) const {
    const auto code = fmt::format("{:03}", page_.code);
    const auto time = fmt::format("{:.6f}", std::chrono::duration<double>(elapsed()).count());
    const std::pair<std::string_view, std::string> values[] = {
        {"\\n", "\n"},
        {"\\t", "\t"},
        {"%{http_code}", code},
        {"%{response_code}", code},
        {"%{time_total}", time},
        {"%{time_starttransfer}", time},
        {"%{time_connect}", "0.000000"},
        {"%{time_namelookup}", "0.000000"},
        {"%{remote_ip}", ip_},
        {"%{exitcode}", std::to_string(result.code)},
        {"%{size_download}", std::to_string(page_.body.size())},
        {"%{url_effective}", url_text(url_)},
        {"%{content_type}", std::string(page_.headers.get("Content-Type"))}};
    auto text = options_.value("w"), unknown = text;
    for (const auto& [name, value] : values) {
      text = replace_all(text.substr(0, kPipeBytes), name, value.substr(0, kMaxPathBytes));
      unknown = replace_all(unknown, name, "");
    }
    const bool has_unknown = unknown.contains("%{") || unknown.starts_with('@');
    if (has_unknown && refuses_at_prompt(shell_, fmt::format("'{}' in curl's -w", trim(unknown))))
      shell_.process().exit(kRefusalExitCode);
    return text;
  }

  Shell& shell_;
  const CommandLine& options_;
  traffic::WebAddress url_;
  std::string output_, body_, ip_;
  WebPage page_;
  Instant began_{};
};

}  // namespace

int play_curl(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  if (options.has("V")) return shell.print("curl 8.14.1 (x86_64-pc-linux-gnu) libcurl/8.14.1\n"), 0;
  Words urls = options.values("url"), outputs = options.values("o");
  urls.insert(urls.end(), options.operands.begin(), options.operands.end());
  if (urls.empty()) return shell.fail("curl: try 'curl --help' or 'curl --manual' for more information", 2);
  if (!options.has("g") && std::ranges::any_of(urls, is_url_pattern) &&
      refuses_at_prompt(shell, "a URL with [RANGE] or {LIST} (without -g)"))
    return kRefusalExitCode;
  outputs.resize(urls.size(), "-");
  int code = 0;
  for (std::size_t i = 0; i < urls.size() && (code == 0 || !options.has("fail-early")); ++i)
    code = CurlTransfer(shell, options, urls[i], outputs[i]).run();
  return code;
}

}  // namespace kubeloop::kubelet_sim
