// The side of etcd's clients: finds the member at an address, checks both certificates, and runs the store tool.
#include "features/toolbox/control-plane/etcd.hpp"

#include <fmt/format.h>

#include "features/toolbox/control-plane/programs.hpp"
#include "features/toolbox/control-plane/running_etcd.hpp"
#include "libs/base/crypto/certificate_facts.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr Duration kStoreToolPoll = 5ms, kStoreToolLimit = 2min;

// "" if both sides accept each other.
std::string etcd_handshake_error(Shell& shell, const RunningEtcd& server, const std::string& host,
                                 const EtcdClientFiles& files) {
  const WallTime now = shell.process().wall();
  const auto text = [&](const std::string& path) { return read_component_file(shell, path).value_or(""); };
  if (!files.skips_verification) {
    const std::string error = files.ca.empty()
                                  ? "x509: certificate signed by unknown authority"
                                  : crypto::verification_error(server.certificate, text(files.ca), now, host);
    if (!error.empty()) return "tls: failed to verify certificate: " + error;
  }
  if (!server.wants_certificate) return "";
  if (files.certificate.empty()) return "remote error: tls: certificate required";
  const std::string error = crypto::verification_error(text(files.certificate), server.trusted, now);
  if (error.empty()) return "";
  return error.contains("expired") ? "remote error: tls: expired certificate"
                                   : "remote error: tls: unknown certificate authority";
}

std::string etcd_files_error(Shell& shell, const EtcdClientFiles& files) {
  for (const auto* path : {&files.certificate, &files.key, &files.ca}) {
    if (const auto text = read_component_file(shell, *path); !text && !path->empty()) return text.error();
  }
  if (files.certificate.empty() != files.key.empty()) return "KeyFile and CertFile must both be present";
  const bool is_pair = files.key.empty() || crypto::is_key_of(*read_component_file(shell, files.certificate),
                                                              *read_component_file(shell, files.key));
  return is_pair ? "" : "tls: private key does not match public key";
}

}  // namespace

std::expected<std::weak_ptr<const RunningEtcd>, std::string> reach_etcd(Shell& shell, const std::string& url,
                                                                        const EtcdClientFiles& files) {
  if (auto error = etcd_files_error(shell, files); !error.empty()) return std::unexpected(std::move(error));
  const auto [host, port] = host_and_port(url);
  const auto resolved = resolve_host(shell.process(), host);
  if (!resolved) return std::unexpected("dial tcp: lookup " + host + ": no such host");
  const std::string& address = resolved->front();
  const std::string node = address.starts_with("127.") ? shell.container().network->address : address;
  const ControlPlane* plane = shell.container().kernel.control_plane;
  for (const auto& one : plane ? plane->etcd_members : decltype(plane->etcd_members)()) {
    const auto server = one.lock();
    if (!server || server->address != node) continue;
    if (server->other_ports.contains(port)) return std::unexpected("error reading server preface: EOF");
    const auto& open = server->client_addresses;
    if (!open.contains({address, port}) && !open.contains({"0.0.0.0", port})) continue;
    const bool has_files = !files.ca.empty() || !files.certificate.empty() || files.skips_verification;
    const bool uses_tls = url.starts_with("https://") || (!url.starts_with("http://") && has_files);
    if (!uses_tls && server->has_tls) return std::unexpected("error reading server preface: EOF");
    if (uses_tls && !server->has_tls) return std::unexpected("tls: first record does not look like a TLS handshake");
    auto error = uses_tls ? etcd_handshake_error(shell, *server, host, files) : "";
    if (!error.empty()) return std::unexpected(std::move(error));
    return one;
  }
  return std::unexpected(fmt::format("dial tcp {}:{}: connect: connection refused", address, port));
}

std::expected<EtcdMember, std::string> dial_etcd(Shell& shell, const std::string& url, const EtcdClientFiles& files) {
  const auto server = reach_etcd(shell, url, files);
  if (!server) return std::unexpected(server.error());
  return server->lock()->member;
}

std::vector<EtcdMember> etcd_members(Shell& shell, const std::string& store) {
  std::vector<EtcdMember> members;
  const ControlPlane* plane = shell.container().kernel.control_plane;
  if (!plane) return members;
  for (const auto& one : plane->etcd_members) {
    if (const auto server = one.lock(); server && server->member.store == store) members.push_back(server->member);
  }
  return members;
}

std::expected<std::string, std::string> call_store_tool(Shell& shell, const std::string& store, const Words& arguments,
                                                        const std::string& input) {
  const ControlPlane* plane = shell.container().kernel.control_plane;
  if (!plane || !plane->host) return std::unexpected("kubeloop: etcd has data only after `kubeloop up --kubeadm`");
  const auto tool = plane->host->run_store_tool(store, arguments, input);
  if (!tool) return std::unexpected("kubeloop: " + tool.error().message());
  Process& self = shell.process();
  for (const Instant end = self.now() + kStoreToolLimit; !(*tool)->exit_code(); self.sleep(kStoreToolPoll)) {
    if (self.now() >= end) return std::unexpected("context deadline exceeded");
  }
  if ((*tool)->exit_code() != 0) {
    const std::string error = (*tool)->take_errors();
    return std::unexpected(error.substr(0, error.find('\n')));
  }
  std::string output;
  for (std::string piece; !(piece = (*tool)->take_output()).empty(); output += piece) shell.use_memory(piece.size());
  return output;
}

}  // namespace kubeloop::kubelet_sim
