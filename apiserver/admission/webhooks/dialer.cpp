// The WebhookDialer with real sockets, and the notation of --pod-ports.
#include "apiserver/admission/webhooks/dialer.hpp"

#include <fmt/format.h>

#include <map>

#include "libs/api/names.hpp"
#include "libs/base/text.hpp"
#include "libs/http/http_transport.hpp"
#include "libs/http/web_client.hpp"

namespace kubeloop::apiserver {
namespace {

// 0 for what is no port.
int handed_port_number(std::string_view text) {
  return parse_number<std::uint16_t>(text).value_or(0);
}

Result<HandedPort> parse_handed_port(std::string_view text) {
  auto refuse = [&](std::string_view why) { return failure(400, "BadRequest", fmt::format("\"{}\": {}", text, why)); };
  const auto parts = split(text, ':');
  HandedPort port;
  port.is_tls = parts.size() != 5 || parts[4] != "http";
  if (parts.size() != 4 && port.is_tls) return refuse("expected NAMESPACE:SELECTOR:PORT:LOCALPORT[:http]");
  port.namespace_ = parts[0];
  if (!api::check_dns1123_label(port.namespace_).empty()) return refuse("no namespace has such a name");
  auto selector = api::parse_label_selector(parts[1]);
  if (!selector) return refuse(selector.error().message());
  port.selector = std::move(*selector);
  port.pod_port = handed_port_number(parts[2]);
  port.local_port = handed_port_number(parts[3]);
  if (port.pod_port == 0 || port.local_port == 0) return refuse("a port is a number from 1 to 65535");
  return port;
}

class SocketDialer final : public WebhookDialer {
 public:
  using Opened = Result<std::shared_ptr<http::Transport>>;

  SocketDialer(asio::io_context& context, Env env, DialerOptions given)
      : WebhookDialer(std::move(given)), context_(context), env_(std::move(env)) {}

  Opened open_url(const http::AbsoluteUrl& url, const http::ClientTls& tls) override {
    constexpr std::size_t kMaxAnswerBytes = 3 * 1024 * 1024;  // like a request
    auto key = key_of(url.origin(), tls);
    if (const auto known = clients_.find(key); known != clients_.end()) return known->second;
    http::WebClientOptions wanted;
    wanted.server = url;
    wanted.tls = tls;
    wanted.proxies = http::ProxySettings::of_environment();
    wanted.client = limits(kMaxAnswerBytes);
    auto client = http::make_web_client(env_.child("url"), std::move(wanted));
    if (!client) return failure(client.error());
    return keep(std::move(key), std::move(*client));
  }

  Opened open_local(const HandedPort& port, const http::ClientTls& tls) override {
    constexpr std::size_t kMaxAnswerBytes = 16 * 1024 * 1024;  // it may be a list
    auto key = key_of(fmt::format("local {} {}", port.local_port, port.is_tls), tls);
    if (const auto known = clients_.find(key); known != clients_.end()) return known->second;
    http::HttpTransportOptions wanted;
    wanted.port = static_cast<std::uint16_t>(port.local_port);
    if (port.is_tls) wanted.tls = tls;
    wanted.client = limits(kMaxAnswerBytes);
    auto client = http::HttpTransport::make(context_, env_.child("local"), std::move(wanted));
    if (!client) return failure(client.error());
    return keep(std::move(key), std::move(*client));
  }

 private:
  static std::string key_of(std::string_view origin, const http::ClientTls& tls) {
    return fmt::format("{}\n{}\n{}\n{}\n{}", origin, tls.server_name, tls.trusts_any_server, tls.certificate_pem,
                       tls.ca_pem);
  }

  static http::ClientOptions limits(std::size_t answer_bytes) {
    // More than there are writes in flight, so that a path that hangs keeps no other one waiting.
    constexpr std::size_t kMaxConnections = 512, kMaxWaitingCalls = 1000;
    http::ClientOptions client;
    client.max_connections = kMaxConnections;
    client.max_waiting = kMaxWaitingCalls;
    client.connect_timeout = std::chrono::seconds(31);  // a webhook's own timeout comes first
    client.response_timeout = Duration::zero();
    client.body_bytes = answer_bytes;
    return client;
  }

  // Calls in progress keep their client alive.
  std::shared_ptr<http::Transport> keep(std::string key, std::shared_ptr<http::Transport> client) {
    constexpr std::size_t kMaxClients = 64;
    if (clients_.size() >= kMaxClients) clients_.clear();
    return clients_[std::move(key)] = std::move(client);
  }

  asio::io_context& context_;
  Env env_;
  std::map<std::string, std::shared_ptr<http::Transport>> clients_;
};

}  // namespace

Result<std::vector<HandedPort>> parse_handed_ports(std::string_view text) {
  std::vector<HandedPort> ports;
  for (const auto entry : split(text, ';')) {
    if (entry.empty()) continue;
    auto port = parse_handed_port(entry);
    if (!port) return failure(port.error());
    ports.push_back(std::move(*port));
  }
  return ports;
}

std::shared_ptr<WebhookDialer> make_socket_dialer(asio::io_context& context, Env env, DialerOptions options) {
  return std::make_shared<SocketDialer>(context, std::move(env), std::move(options));
}

}  // namespace kubeloop::apiserver
