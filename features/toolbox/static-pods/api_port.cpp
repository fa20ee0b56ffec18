// Connects the clients of an ApiPort with the server that listens at the moment.
#include "features/toolbox/static-pods/api_port.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/base/crypto/certificate_facts.hpp"
#include "libs/http/http_transport.hpp"
#include "libs/http/tls_settings.hpp"

namespace kubeloop::simulator {
namespace {

// A verification takes about a millisecond of CPU, and only a certificate that is not valid yet gets better with time.
constexpr Duration kFailedHandshakeKept = 10s;

// "" if the client accepts the server.
std::string handshake_problem(const http::HttpTransportOptions& client, const http::ServerTls& server, WallTime now) {
  if (!client.tls) return "client sent an HTTP request to an HTTPS server";
  if (client.tls->trusts_any_server) return "";
  const std::string& name = client.tls->server_name.empty() ? client.host : client.tls->server_name;
  const std::string error = crypto::verification_error(server.certificate_pem, client.tls->ca_pem, now, name);
  return error.empty() ? "" : "certificate verify failed: " + error;
}

}  // namespace

class ApiPort::Link final : public http::CuttableTransport {
 public:
  Link(std::shared_ptr<ApiPort> port, Client client, http::HttpTransportOptions server,
       std::shared_ptr<const http::PeerCertificate> certificate)
      : port_(std::move(port)),
        client_(std::move(client)),
        server_(std::move(server)),
        certificate_(std::move(certificate)),
        address_(fmt::format("{}:{}", server_.host, server_.port)),
        has_route_(std::ranges::count(client_.addresses, address_) > 0) {}

  awaitable<Result<http::Response>> send(http::Request request) override {
    if (auto opened = open(); !opened) co_return failure(opened.error());
    if (!client_.config.token.empty()) request.headers.set("Authorization", "Bearer " + client_.config.token);
    const auto connection = connection_;
    co_return co_await connection->send(std::move(request));
  }
  void cut() override {
    is_cut_ = true;
    if (connection_) std::exchange(connection_, nullptr)->cut();
  }
  void restore() override { is_cut_ = false; }

 private:
  Result<void> open() {
    if (is_cut_ || !has_route_ || !port_->listener_)
      return failure(503, "ServiceUnavailable", fmt::format("dial tcp {}: connect: connection refused", address_));
    Listener& listener = *port_->listener_;
    const bool is_same_server = std::exchange(listener_number_, port_->listeners_) == port_->listeners_;
    if (is_same_server && connection_) return {};
    connection_ = nullptr;
    const Clock& clock = listener.env->clock;
    if (!is_same_server || clock.now() >= verified_at_ + kFailedHandshakeKept) {
      problem_ = handshake_problem(server_, listener.tls, clock.wall());
      verified_at_ = clock.now();
    }
    if (!problem_.empty())
      return failure(503, "ServiceUnavailable",
                     fmt::format("the server at {} cannot be reached: {}", address_, problem_));
    http::Peer peer{.address = client_.name};
    if (listener.tls.asks_for_certificate) peer.certificate = certificate_;
    connection_ = std::make_shared<http::DirectTransport>(listener.env->child("http"), listener.handler,
                                                          std::move(peer), client_.latency);
    std::erase_if(listener.connections, [](const auto& one) { return one.expired(); });
    listener.connections.push_back(connection_);
    return {};
  }

  std::shared_ptr<ApiPort> port_;
  Client client_;
  http::HttpTransportOptions server_;
  std::shared_ptr<const http::PeerCertificate> certificate_;  // may be null
  std::string address_;
  bool has_route_;
  bool is_cut_ = false;
  std::uint64_t listener_number_ = 0;  // the server that the rest is about
  std::shared_ptr<http::DirectTransport> connection_;
  std::string problem_;
  Instant verified_at_{};
};

void ApiPort::listen(const Env& env, http::Handler handler, http::ServerTls tls) {
  close();
  listener_ = Listener{&env, std::move(handler), std::move(tls)};
  ++listeners_;
}

void ApiPort::close() {
  const auto listener = std::exchange(listener_, std::nullopt);
  if (!listener) return;
  for (const auto& one : listener->connections) {
    if (const auto connection = one.lock()) connection->cut();
  }
}

Result<std::unique_ptr<http::CuttableTransport>> ApiPort::connect(Client client) {
  auto server = api::transport_options(client.config);
  if (!server) return failure(server.error());
  auto certificate = http::certificate_of_client(server->tls.value_or(http::ClientTls()));
  if (!certificate) return failure(certificate.error());
  return std::make_unique<Link>(shared_from_this(), std::move(client), std::move(*server), std::move(*certificate));
}

}  // namespace kubeloop::simulator
