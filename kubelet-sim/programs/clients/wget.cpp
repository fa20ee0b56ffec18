// wget, as busybox has it and as GNU has it. They take the same steps, but differ in every message and exit code.
#include <fmt/format.h>

#include "kubelet-sim/programs/clients/certificate_check.hpp"
#include "kubelet-sim/programs/program_table.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr int kMaxWgetRedirects = 20;
// Those of GNU; busybox always ends with 1.
constexpr int kWgetFileError = 3, kWgetNetworkError = 4, kWgetCertificateError = 5, kWgetServerError = 8;

// The download of one URL.
class WgetDownload {
 public:
  WgetDownload(Shell& shell, const CommandLine& options, const std::string& url)
      : shell_(shell),
        options_(options),
        is_busybox_(shell.has_busybox()),
        url_(traffic::WebAddress::parse(url)),
        name_(url_file_name(url_).empty() ? "index.html" : url_file_name(url_)) {
    if (options.has("user")) url_.user = options.value("user") + ":" + options.value("password");
  }

  int run() {
    const auto tries = is_busybox_ ? 1 : whole_number(options_.value("t", "20"));
    for (std::int64_t done = 1;; ++done) {
      const int code = follow_redirects();
      if (!std::exchange(is_transient_, false)) return code;
      say("", done == tries ? "Giving up.\n\n" : "Retrying.\n\n");
      if (done == tries) return code;
      shell_.process().sleep(std::min<Duration>(done * 1s, options_.seconds("waitretry", 10s)));
    }
  }

 private:
  void say(const std::string& busybox, const std::string& gnu) {
    if (!options_.has("q") && !options_.has("nv")) shell_.write(2, is_busybox_ ? busybox : gnu);
  }
  // With -q, busybox still prints errors.
  int fail(const std::string& busybox, const std::string& gnu, int code, const std::string& rule = "") {
    if (is_busybox_) return fail_by_rule(shell_, "wget: " + busybox, rule);
    return options_.has("q") ? code : fail_by_rule(shell_, gnu, rule, code);
  }
  std::string date() const { return format_date(shell_.process().stamp(), "%Y-%m-%d %T"); }

  int follow_redirects() {
    const auto most = std::min<std::int64_t>(whole_number(options_.value("max-redirect", "20")), kMaxWgetRedirects);
    for (int i = 0; i <= most; ++i) {
      if (int code = exchange()) return code;
      const auto status = page_.status_line().substr(page_.status_line().find(' ') + 1);
      say("", options_.has("S") ? "\n" : status + "\n");
      if (options_.has("S")) shell_.write(2, prefixed_lines(page_.head, "  "));
      if (page_.code >= 400) {
        if (options_.has("content-on-error")) save();
        return fail("server returned error: " + page_.status_line(),
                    fmt::format("{} ERROR {}:{}.\n", date(), page_.code, status.substr(3)), kWgetServerError,
                    page_.rule());
      }
      const auto next = page_.redirect(url_);
      if (!next) return save();
      url_ = *next;
      say("", "Location: " + url_text(url_) + " [following]\n");
    }
    return fail("too many redirections", fmt::format("{} redirections exceeded.", most), kWgetServerError);
  }

  http::Request request() {
    Words headers = options_.values("header");
    headers.insert(headers.begin(), "User-Agent: " + options_.value("U", is_busybox_ ? "Wget" : "Wget/1.21.3"));
    const bool has_file = options_.has("post-file");
    const char* method = has_file || options_.has("post-data")    ? "POST"
                         : options_.has("spider") && !is_busybox_ ? "HEAD"
                                                                  : "GET";
    return client_request(options_.value("method", method), url_, headers,
                          has_file ? shell_.text_of_file(options_.value("post-file")) : options_.value("post-data"));
  }

  // The TLS of busybox checks nothing.
  int shake_hands(const Dialed& dialed) {
    const TlsSettings server = tls_settings_at(shell_, dialed);
    const std::string error =
        server.is_plain ? negotiate_tls(server, {}).error() : client_certificate_alert(server, "", WallTime());
    if (!error.empty()) {
      return fail("error getting response: Connection reset by peer",
                  "OpenSSL: " + error + "\nUnable to establish SSL connection.", kWgetNetworkError);
    }
    if (is_busybox_ || options_.has("no-check-certificate")) return 0;
    const auto check = check_certificate(shell_, dialed, url_.host,
                                         options_.value("ca-certificate", shell_.variable("SSL_CERT_FILE")));
    guess_about_certificate(shell_, check, url_.host);
    if (check.problem.empty()) return 0;
    return fail("",
                fmt::format("ERROR: cannot verify {0}'s certificate, issued by '{1}':\n  {2}\n"
                            "To connect to {0} insecurely, use `--no-check-certificate'.",
                            url_.host, check.issuer, check.problem),
                kWgetCertificateError, check.rule);
  }

  int exchange() {
    const auto port = url_.port_or_default();
    const auto url = url_text(url_), host = url_.host, authority = url_.authority();
    if (!url.starts_with("http")) return fail("not an http or ftp url: " + url, url + ": Unsupported scheme.", 1);
    if (!port) return fail("bad port spec '" + authority + "'", url + ": Bad port number.", 1);
    say("", fmt::format("--{}--  {}\n", date(), url));
    const auto timeout = options_.seconds("T", 900s);
    const auto resolving = fmt::format("Resolving {0} ({0})... ", host);
    auto dialed = dial(shell_, host, *port, timeout, [&](const std::string& ip) {
      const auto gnu =
          ip == host ? "Connecting to " + ip : fmt::format("{0}{1}\nConnecting to {2} ({2})|{1}|", resolving, ip, host);
      say(fmt::format("Connecting to {} ({}:{})\n", authority, ip, *port), fmt::format("{}:{}... ", gnu, *port));
    });
    ip_ = dialed.ip;
    if (dialed.ip.empty()) {
      return fail("bad address '" + authority + "'",
                  resolving + "failed: Name or service not known.\nwget: unable to resolve host address '" + host + "'",
                  kWgetNetworkError, dialed.error.rule);
    }
    if (!dialed.connection) {
      is_transient_ = dialed.is_timed_out() || options_.has("retry-connrefused");
      const auto error = fmt::format("can't connect to remote host ({}): {}", dialed.ip, dialed.error_text());
      return fail(dialed.is_timed_out() && timeout < kTcpConnectTimeout ? "download timed out" : error,
                  fmt::format("failed: {}.", dialed.error_text()), kWgetNetworkError, dialed.error.rule);
    }
    say("", "connected.\n");
    if (const int code = url_.scheme == "https" ? shake_hands(dialed) : 0) return code;
    say("", "HTTP request sent, awaiting response... ");
    const auto refusal = url_.scheme == "https" ? std::nullopt : page_for_missing_tls(shell_, dialed);
    auto page =
        refusal ? *refusal : fetch_page(shell_, *dialed.connection, request(), shell_.process().now() + timeout);
    if (page) return page_ = std::move(*page), 0;
    is_transient_ = true;
    if (page.error() != "timeout") return fail("error getting response", "No data received.", kWgetNetworkError);
    return fail("download timed out", "Read error (Connection timed out) in headers.", kWgetNetworkError);
  }

  int save() {
    if (options_.has("spider")) return say("remote file exists\n", "Remote file exists.\n\n"), 0;
    const auto wanted = options_.value("O", options_.has("P") ? options_.value("P") + "/" + name_ : name_);
    if (!options_.has("post-data") && !options_.has("post-file") &&
        refuses_download(shell_, url_, ip_, wanted, page_.body))
      return 1;
    auto path = wanted;
    if (options_.has("nc") && shell_.find_file(path)) {
      say("", fmt::format("File '{}' already there; not retrieving.\n\n", path));
      return 0;
    }
    for (int copy = 1; !options_.has("O") && !options_.has("c") && shell_.find_file(path); ++copy) {
      if (is_busybox_) return fail("can't open '" + path + "': File exists", "", 1);
      path = fmt::format("{}.{}", wanted, copy);
    }
    const bool is_stdout = path == "-";
    const auto file = is_stdout ? shell_.process().streams[1] : shell_.open(path, Process::Open::kTruncate);
    if (!file)
      return fail(fmt::format("can't open '{}': {}", path, file.error()), fmt::format("{}: {}", path, file.error()),
                  kWgetFileError);
    const auto size = page_.body.size();
    say(is_stdout ? "writing to stdout\n" : "saving to '" + path + "'\n",
        fmt::format("Length: {} [{}]\nSaving to: '{}'\n\n", size, page_.headers.get("Content-Type"),
                    is_stdout ? "STDOUT" : path));
    if (*file) shell_.write(**file, page_.body);
    const auto done = is_stdout ? "written to stdout" : "'" + path + "' saved";
    say(fmt::format("{:<20} 100% |{:*<32}| {:>5}  0:00:00 ETA\n{}\n", base_name(path), "", size, done),
        fmt::format("{0} (100 MB/s) - {1} [{2}/{2}]\n\n", date(), done, size));
    if (options_.has("nv") && !options_.has("q"))
      shell_.fail(fmt::format("{0} URL:{1} [{2}/{2}] -> \"{3}\" [1]", date(), url_text(url_), size, path));
    return 0;
  }

  Shell& shell_;
  const CommandLine& options_;
  const bool is_busybox_;
  traffic::WebAddress url_;
  const std::string name_;
  std::string ip_;
  WebPage page_;
  bool is_transient_ = false;  // the last error is one after which GNU tries again
};

}  // namespace

int play_wget(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  if (options.has("o"))
    shell.process().streams[2] = shell.open(options.value("o"), Process::Open::kTruncate).value_or(nullptr);
  if (options.operands.empty()) return shell.fail("wget: missing URL\nUsage: wget [OPTION]... [URL]...");
  int code = 0;
  for (const auto& url : options.operands) {
    code = std::max(code, WgetDownload(shell, options, url).run());
    if (code != 0 && shell.has_busybox()) break;
  }
  return code;
}

}  // namespace kubeloop::kubelet_sim
