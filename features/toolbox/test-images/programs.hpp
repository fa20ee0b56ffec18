// The programs of the images with which Kubernetes tests itself, and which its documentation uses too: agnhost with its
// sub-commands, and a few others. A sub-command gets the whole command line.
#pragma once
#include "kubelet-sim/programs/servers/servers.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim {

// mount_test.cpp
Command play_mounttest;
// small_servers.cpp
Command play_test_webserver, play_serve_hostname, play_liveness, play_porter, play_grpc_health, play_nettest,
    play_guestbook, play_port_forward_tester;
// netexec.cpp
Command play_netexec, play_connect;
// webhooks.cpp
Command play_test_webhook;
// issuer_discovery.cpp
Command play_issuer_discovery;

// The number after that flag, or `otherwise`.
std::int64_t flag_number(const Words& line, std::string_view flag, std::int64_t otherwise);
// A server with these ports, which greets as agnhost does.
int run_test_server(Shell& shell, std::vector<ServerPlan::Port> ports);
// The same for one port that the API server calls. Its certificate and key are named by --tls-cert-file and
// --tls-private-key-file. Nothing is encrypted, but a caller that says whom it trusts is refused as in a handshake.
int run_tls_server(Shell& shell, const Words& line, std::int64_t port, WebHandler handler);
// One request from a server's process. The error is in the words of Go.
std::expected<http::Response, std::string> ask_server(Process& process, const std::string& host, std::int64_t port,
                                                      http::Request request);

}  // namespace kubeloop::kubelet_sim
