// What tests of confinement put where nothing of a simulated node may reach: a folder with a secret, and a port on the
// loopback address that notices connections.
#pragma once
#include <arpa/inet.h>
#include <doctest/doctest.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <filesystem>
#include <string>

#include "tests/support/command.hpp"

namespace kubeloop::tests {

class CanaryPort {
 public:
  CanaryPort() : socket_(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)) {
    address_.sin_family = AF_INET;
    address_.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    socklen_t size = sizeof address_;
    auto* any = reinterpret_cast<sockaddr*>(&address_);
    REQUIRE((::bind(socket_, any, size) == 0 && ::listen(socket_, 64) == 0 && ::getsockname(socket_, any, &size) == 0));
  }
  ~CanaryPort() { ::close(socket_); }
  CanaryPort(const CanaryPort&) = delete;

  std::string port() const { return std::to_string(ntohs(address_.sin_port)); }
  std::string address() const { return "127.0.0.1:" + port(); }
  // Nothing is accepted, so a connection waits for ever.
  bool was_dialled() const {
    pollfd waiting{.fd = socket_, .events = POLLIN, .revents = 0};
    return ::poll(&waiting, 1, 0) > 0;
  }

 private:
  int socket_;
  sockaddr_in address_{};
};

class CanaryFolder {
 public:
  // It is a valid --token-auth-file, so a server that read it would start.
  static constexpr const char* kSecret = "canary-token,canary,1,system:masters\n";

  CanaryFolder() { write_text(secret(), kSecret); }
  const std::string& path() const { return folder_.path(); }
  std::string secret() const { return path() + "/secret"; }
  bool is_untouched() const {
    using Entries = std::filesystem::directory_iterator;
    return std::distance(Entries(path()), Entries()) == 1 && read_text(secret()) == kSecret;
  }

 private:
  TemporaryFolder folder_;
};

}  // namespace kubeloop::tests
