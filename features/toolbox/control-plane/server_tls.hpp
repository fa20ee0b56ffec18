// The TLS settings of the control plane's programs, from their flags and files.
#pragma once
#include <memory>

#include "libs/os/kernel/process.hpp"
#include "libs/os/kernel/tls.hpp"

namespace kubeloop::kubelet_sim {

// For ToolboxPrograms::find_tls. `server` must have a command line.
std::shared_ptr<const TlsSettings> tls_of_control_plane(Process& server, std::int64_t port);

// Tells the cluster with which certificates this API server starts. Does nothing if they are unreadable.
void publish_api_server_trust(Shell& shell, const Words& line);

// By etcd's command line, or the error with which it exits.
std::expected<TlsOffer, std::string> tls_offer_of_etcd(const Words& line);
// ETCD_DATA_DIR stands for --data-dir.
std::string etcd_flag_of(std::string_view variable);

}  // namespace kubeloop::kubelet_sim
