// The TLS settings of nginx, from its configuration, and the parts that other servers need too.
#pragma once
#include <memory>

#include "libs/os/kernel/process.hpp"
#include "libs/os/kernel/tls.hpp"

namespace kubeloop::kubelet_sim {

using TlsPointer = std::shared_ptr<const TlsSettings>;

// What the master process `server` offers at that port. Null if its configuration cannot be read.
TlsPointer tls_of_nginx(Process& server, std::int64_t port);

// The settings of a port that speaks plain text.
TlsPointer without_tls();
// Copies the server's files with these paths into `tls`, unless one is missing or they are too large.
void read_key_pair(TlsSettings& tls, Process& server, const std::string& certificate, const std::string& key);

}  // namespace kubeloop::kubelet_sim
