// Makes the Client for a real etcd, version 3.4 or newer, over gRPC. It keeps a connection to every member, and
// changes to another one when a member dies, is silent for 2.5 s, or has no leader.
#pragma once
#include <memory>
#include <string>
#include <vector>

#include "libs/base/env.hpp"
#include "libs/base/result.hpp"
#include "libs/etcd/client.hpp"

namespace kubeloop::etcd {

inline constexpr std::size_t kMaxEndpoints = 16;

struct ConnectOptions {
  // "https://HOST:PORT" or "http://HOST:PORT". "HOST:PORT" means https if any of the files is given.
  std::vector<std::string> endpoints;
  std::string ca_file;           // the authorities of the members' certificates; "": those of the system
  std::string certificate_file;  // ours; "": none
  std::string key_file;
};

// Reads the files, and begins to connect in the background: a member that cannot be reached, or a certificate that is
// refused, is the error of a call. Each change of a member's health is one line in the log. `env` must run on an
// io_context, which has work until the client is destroyed. Destroying the client ends its calls with an error.
// 400 for a wrong endpoint, or a file that is not usable.
Result<std::unique_ptr<Client>> connect(const Env& env, const ConnectOptions& options);

}  // namespace kubeloop::etcd
