// Port 6443 of a kubeadm cluster in virtual time, at which one API server after another listens. There is no handshake,
// but what one would decide holds: the client verifies the server's certificate, and the server gets the client's.
#pragma once
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "libs/api/kubeconfig.hpp"
#include "libs/http/tls.hpp"

namespace kubeloop::simulator {

class ApiPort : public std::enable_shared_from_this<ApiPort> {
 public:
  // `env` is that of the server: requests are served on its executor. It must stay valid until close().
  void listen(const Env& env, http::Handler handler, http::ServerTls tls);
  // Breaks all connections, and refuses new ones.
  void close();

  struct Client {
    std::string name;  // its address, for the server
    api::KubeConfig config;
    std::vector<std::string> addresses;  // "172.18.0.1:6443": those that lead to this port; all others refuse
    Duration latency{};                  // in one direction
  };
  // 400 when the server's address or the certificates are unusable. Connects with the first request, and again when
  // another server listens. A request fails with 503 in the words of a client with sockets.
  Result<std::unique_ptr<http::CuttableTransport>> connect(Client client);

 private:
  class Link;
  struct Listener {
    const Env* env;
    http::Handler handler;
    http::ServerTls tls;
    std::vector<std::weak_ptr<http::DirectTransport>> connections;
  };

  std::optional<Listener> listener_;
  std::uint64_t listeners_ = 0;  // so far
};

}  // namespace kubeloop::simulator
