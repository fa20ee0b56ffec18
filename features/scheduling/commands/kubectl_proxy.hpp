// Reaches the cluster of a kubeconfig context through one `kubectl proxy`, so that every way to log in works and asks
// only once. The proxy passes on nothing but GET, and listens on a socket in a directory that only the user can open.
#pragma once
#include <memory>
#include <string>

#include "libs/base/env.hpp"
#include "libs/http/transport.hpp"

namespace kubeloop::cli {

class KubectlProxy {
 public:
  KubectlProxy() = default;
  KubectlProxy(const KubectlProxy&) = delete;
  KubectlProxy& operator=(const KubectlProxy&) = delete;
  // Ends kubectl, and removes the socket.
  ~KubectlProxy();

  // Returns when kubectl listens. It shares our terminal, stdin and stderr, where a credential plugin may prompt.
  // Fails if kubectl is missing or ends; it has then printed the reason itself. `env` is in real time.
  awaitable<Result<void>> start(const Env& env, std::string context);
  // After start() has succeeded.
  http::Transport& transport() { return *transport_; }

 private:
  Result<void> spawn(const std::string& context);
  [[nodiscard]] std::string socket_path() const { return directory_ + "/socket"; }
  [[nodiscard]] std::string output_path() const { return directory_ + "/output"; }

  std::string directory_;
  int pid_ = 0;
  std::unique_ptr<http::Transport> transport_;
};

}  // namespace kubeloop::cli
