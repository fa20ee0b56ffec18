// Connects for network commands, and fetches pages.
#include "kubelet-sim/programs/clients/clients.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "kubelet-sim/programs/clients/certificate_check.hpp"
#include "kubelet-sim/programs/clients/recorded_calls.hpp"
#include "kubelet-sim/programs/program_table.hpp"
#include "kubelet-sim/runtime/web_server.hpp"
#include "kubelet-sim/traffic/routing.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/alternatives.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// Keeps the first bytes of a response, because clients show its head as it came.
class HeadRecorder final : public Stream {
 public:
  explicit HeadRecorder(StreamPointer source) : source_(std::move(source)) {}
  void watch(const std::shared_ptr<Waiter>& waiter) override { source_->watch(waiter); }
  Guess guess() const override { return source_->guess(); }
  std::string head() const {
    const auto last = std::min(bytes_.find("\n\r\n"), bytes_.find("\n\n"));
    return bytes_.substr(0, bytes_.find('\n', last + 1) + 1);
  }

 private:
  std::optional<std::string> next_piece() override {
    auto piece = source_->take();
    if (piece && bytes_.size() < kPipeBytes) bytes_ += *piece;
    return piece;
  }

  StreamPointer source_;
  std::string bytes_;
};

// The internet answers every request with the same page, so a script on a node does not get the file that it wants.
void note_download(Shell& shell, const std::string& host, const std::string& ip) {
  const Words& line = shell.process().line;
  const bool downloads = !line.empty() && (base_name(line[0]) == "curl" || base_name(line[0]) == "wget");
  if (!downloads || !shell.container().is_machine || !traffic::is_public_address(ip)) return;
  shell.process().session->note_gap("a download from " + host + " is not simulated");
}

// The machine of a lab's learner has no network.
NetworkError with_way_around(const Shell& shell, NetworkError error) {
  const bool is_local = error.kind == NetworkError::Kind::kRefused;
  if (shell.container().is_machine && !shell.container().kernel.network() && !is_local) {
    error.rule =
        "this machine reaches only the API server. For a pod or Service, use `kubectl port-forward` or `kubeloop ssh "
        "NODE`. For a file on the internet, copy its text in your browser, and paste it into `cat > FILE`";
  }
  return error;
}

}  // namespace

std::int64_t port_in_filter(Shell& shell, std::string_view program, const Words& filter) {
  constexpr std::string_view kOtherWords = " ( ) sport src = == eq tcp udp 4";
  std::int64_t port = 0;
  for (const auto& text : filter) {
    for (const auto word : split(text, ' ')) {
      const auto colon = word.rfind(':');
      const auto number = traffic::parse_port_number(word.substr(colon + 1));
      if (number && port == 0 && word != "4") {
        port = *number;
      } else if (std::ranges::count(split(kOtherWords, ' '), to_lower(word)) == 0) {
        refuse_unknown(shell, program, "the filter " + text);
      }
    }
  }
  return port;
}

traffic::ClusterNetwork* cluster_network(const Shell& shell) {
  return dynamic_cast<traffic::ClusterNetwork*>(shell.container().kernel.network());
}

int fail_by_rule(Shell& shell, const std::string& error, const std::string& rule, int code) {
  if (!error.empty()) shell.fail(error);
  const auto* network = cluster_network(shell);
  const auto* system = network ? network->cluster().namespaces.find("kube-system") : nullptr;
  const bool is_hidden = system && system->metadata.annotations.contains("kubeloop.dev/hide-rules");
  return rule.empty() || is_hidden ? code : shell.fail("kubeloop: refused: " + rule, code);
}

bool refuses_download(Shell& shell, const traffic::WebAddress& url, const std::string& ip, const std::string& output,
                      std::string& body) {
  if (!traffic::is_public_address(ip) || output == "/dev/null") return false;
  const std::string name = url_file_name(url);
  const bool is_saved = output != "-" && !output.starts_with("/dev/");
  const bool wants_file = !name.empty() && (is_saved || (name.contains('.') && !name.ends_with(".html")));
  const bool is_machine = shell.container().is_machine;
  if (!wants_file && !is_machine) return false;
  const auto download = is_machine ? toolbox_programs().download : nullptr;
  const auto stand_in = download ? download(shell, url_text(url)) : std::unexpected("");
  if (stand_in) {
    body = *stand_in;
    return false;
  }
  const bool fails = wants_file && is_machine;
  shell.fail("kubeloop: nothing is downloaded; the simulated internet has the same placeholder page at every URL" +
             (fails ? ". " + advice_to_paste(url_text(url)) : ""));
  if (!stand_in.error().empty()) shell.fail(stand_in.error());
  return fails;
}

std::string_view Dialed::error_text() const {
  if (error.kind == NetworkError::Kind::kUnreachable) return "Network is unreachable";
  return is_timed_out() ? "Connection timed out" : "Connection refused";
}

Dialed dial(Shell& shell, const std::string& host, int port, Duration timeout,
            const std::function<void(const std::string&)>& on_address) {
  shell.process().work(kForkCost);
  const auto addresses = resolve_host(shell.process(), host);
  if (!addresses) return {"", std::nullopt, with_way_around(shell, addresses.error())};
  // CoreDNS shuffles the addresses of a name.
  const bool is_loopback = addresses->front().starts_with("127.");
  const auto& ip = (*addresses)[is_loopback ? 0 : shell.container().rng.below(addresses->size())];
  if (on_address) on_address(ip);
  note_download(shell, host, ip);
  auto connection = connect_to(shell.process(), ip, port, std::clamp<Duration>(timeout, 0s, kTcpConnectTimeout));
  if (!connection && ip.starts_with("127.") && shell.container().runs_unknown_program && !shell.is_in_main_session())
    assume(shell.process(), fmt::format("its program is assumed not to listen on port {}", port));
  // The kernel looks only into the pod itself, but at the address of a node there are node ports too.
  auto* network = !connection && connection.error().rule.empty() ? cluster_network(shell) : nullptr;
  const auto& own = *shell.container().network;
  if (network && !network->cluster().nodes.with(own.address).empty())
    connection = network->connect(own, ip, port, shell.process().session->began);
  if (!connection) return {ip, std::nullopt, with_way_around(shell, connection.error())};
  if (connection->peer == traffic::kStandInAddress)
    assume(shell.process(), host + " is only declared, and assumed to respond");
  Dialed dialed{ip, std::move(*connection)};
  dialed.connection->is_to_api_server |= is_api_server(shell, dialed);
  return dialed;
}

std::optional<traffic::WebAddress> WebPage::redirect(traffic::WebAddress from) const {
  const std::string location(headers.get("Location"));
  if (code / 100 != 3 || location.empty()) return std::nullopt;
  if (auto whole = traffic::WebAddress::parse(location); !whole.scheme.empty()) return whole;
  from.target.resize(location.starts_with('/') ? 0 : from.target.rfind('/', from.target.find('?')) + 1);
  from.target += location;
  return from;
}

http::Request client_request(std::string method, const traffic::WebAddress& url, const Words& headers,
                             std::string body) {
  http::Request request(std::move(method), url.target);
  request.headers.add("Host", url.authority());
  if (!url.user.empty()) request.headers.add("Authorization", "Basic " + crypto::base64_encode(url.user));
  if (!body.empty()) request.headers.add("Content-Type", "application/x-www-form-urlencoded");
  for (const auto& header : headers) {
    const auto name = header.substr(0, header.find(':'));
    const auto value = header.find_first_not_of(' ', name.size() + 1);
    request.headers.erase(name);
    if (value != header.npos) request.headers.add(name, header.substr(value));
  }
  request.body = std::move(body);
  return request;
}

std::expected<WebPage, std::string> fetch_page(Shell& shell, Connection& connection, const http::Request& request,
                                               Instant deadline) {
  if (std::exchange(connection.is_to_api_server, false)) {
    const Duration timeout = deadline - shell.process().now();
    const auto send = [&] { return fetch_page(shell, connection, request, shell.process().now() + timeout); };
    return call_api_server(shell, request, send);
  }
  const auto recorder = std::make_shared<HeadRecorder>(connection.in);
  connection.in = recorder;
  auto response = exchange_http(shell.process(), connection, request, "", deadline);
  if (!response) return std::unexpected(response.error());
  if (traffic::is_public_address(connection.peer))
    assume(shell.process(), "the page from " + std::string(request.headers.get("Host")) + " is made up");
  shell.process().is_success_certain = response->code < 400;
  return WebPage{response->code, recorder->head(), response->headers, response->text()};
}

std::string url_text(const traffic::WebAddress& url) {
  return (url.scheme.empty() ? "http" : url.scheme) + "://" + url.authority() + url.target;
}

std::string url_file_name(const traffic::WebAddress& url) {
  const auto path = url.target.substr(0, url.target.find('?'));
  return path.substr(path.rfind('/') + 1);
}

std::string prefixed_lines(std::string_view text, std::string_view prefix) {
  std::string result;
  for (auto line : split(text, '\n')) {
    if (line.ends_with('\r')) line.remove_suffix(1);
    if (!line.empty()) result.append(prefix).append(line) += '\n';
  }
  return result;
}

}  // namespace kubeloop::kubelet_sim
