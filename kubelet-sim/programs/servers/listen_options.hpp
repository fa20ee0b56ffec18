// Reads from the command line of a server where it listens. No server declares its flags here, so this goes by the
// names that such flags usually have. Pure.
#pragma once
#include <cstdint>
#include <set>
#include <string_view>

#include "libs/os/kernel/process.hpp"

namespace kubeloop::kubelet_sim {

struct ListenOptions {
  std::int64_t main_port = 0;             // "--port 80", "-listen=:5678"; 0: the server's default
  std::set<std::int64_t> ports;           // all that are named, also by "--metrics-bind-address=:8080"
  std::set<std::int64_t> loopback_ports;  // those of them that are named with 127.0.0.1 or localhost
  bool binds_loopback = false;            // "--bind 127.0.0.1", without a port

  bool is_loopback_only(std::int64_t port) const { return binds_loopback || loopback_ports.contains(port); }
};

// `is_known_server`: short and ambiguous flags, such as -p and --host, count too.
ListenOptions listen_options(const Words& line, bool is_known_server = true);

// Whether all addresses of the list, "127.0.0.1,::1" or "127.0.0.1 -::1", are loopback addresses.
bool has_only_loopback(std::string_view addresses);

}  // namespace kubeloop::kubelet_sim
