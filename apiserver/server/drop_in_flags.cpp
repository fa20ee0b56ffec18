// Declares the flags of envtest and kubeadm, and derives the server's addresses and certificate from them.
#include "apiserver/server/drop_in_flags.hpp"

#include "apiserver/admission/options.hpp"
#include "apiserver/hub/feature_gates.hpp"
#include "apiserver/server/server_program.hpp"
#include "libs/api/flags/cert_dir.hpp"
#include "libs/api/ip_address.hpp"
#include "libs/base/node_mode.hpp"

namespace kubeloop::apiserver {
namespace {

// No endpoint can have such an address.
bool is_loopback_or_any(const std::string& address) {
  return address == "0.0.0.0" || (address.starts_with("127.") && parse_ipv4(address));
}

std::string check_runtime_config(const std::string& text) {
  const auto schema = schema_with_flags({.runtime_config = text});
  return schema ? "" : schema.error().message();
}

}  // namespace

void DropInFlags::add_to(CommandLine& line) {
  line.add("--cert-dir", cert_dir, "without --tls-cert-file: has apiserver.crt and .key, or gets a self-signed pair");
  line.add("--allow-privileged", allows_privileged, "=false refuses privileged containers (true)");
  line.add("--runtime-config", runtime_config, "turns built-in APIs off: batch/v1=false,apps/v1/daemonsets=false")
      .checked(check_runtime_config)
      .named("LIST");
  line.add("--endpoint-reconciler-type", endpoint_reconciler, "none: the service kubernetes gets no endpoints")
      .one_of({"lease", "none"})
      .shows_default();
  line.add("--kubelet-client-certificate", kubelet_client_certificate,
           "is not read; with --advertise-address, as from kubeadm, the default of --bind-address is 0.0.0.0");
  line.add("--disable-http2-serving", disables_http2, "=false offers HTTP/2 beside HTTP/1.1 (true)");
  line.add("--unsafe-no-fsync", skips_fsync, "for tests: a power loss may damage the sqlite store");
}

std::string check_advertised(const std::string& text) {
  if (is_loopback_or_any(text)) return "";
  const auto messages = api::check_endpoint_ip(text);
  if (!messages.empty()) return messages.front();
  return parse_ipv4(text) ? "" : "must be an IPv4 address";
}

void apply_drop_in_flags(const CommandLine& line, ServerProgramOptions& options) {
  std::string& advertised = options.hub.advertise_address;
  const bool is_reachable = line.has_option("--advertise-address") && !is_loopback_or_any(advertised);
  if (!is_reachable) advertised = HubOptions().advertise_address;
  // kubeadm names no address to bind, and probes the advertised one.
  const bool has_real_nodes = !options.drop_in.kubelet_client_certificate.empty() && !options.hub.is_insecure;
  if (is_reachable && has_real_nodes && !line.has_option("--bind-address")) options.bind_address = "0.0.0.0";
  if (options.drop_in.endpoint_reconciler == "none") advertised.clear();
}

std::string apply_node_mode(const CommandLine& line, ServerProgramOptions& options) {
  const NodeMode* node = node_mode();
  if (!node) return "";
  if (options.secure_port == 0) return "--secure-port 0 must be between 1 and 65535, inclusive";
  if (options.authentication.signing_key_file.empty() || !line.has_option("--service-account-issuer"))
    return "--service-account-signing-key-file and --service-account-issuer are required flags";
  options.store = "sqlite";
  options.data_dir = node->store;
  options.etcd = EtcdFlags();
  options.kubelet_key_file = node->key_file;
  options.hub.secure_port = options.secure_port;
  if (!line.has_option("--authorization-mode")) options.authorization.read_modes("AlwaysAllow");  // Kubernetes' default
  if (!admission_options(options.hub).enabled.contains("NodeRestriction"))                        // likewise
    options.hub.disabled_admission_plugins.emplace_back("NodeRestriction");
  if (options.drop_in.cert_dir.empty()) options.drop_in.cert_dir = "/var/run/kubernetes";
  if (!line.has_option("--etcd-compaction-interval")) options.hub.compaction_interval = 24h;  // labs read the history
  if (!node->is_lab) options.hub.max_history_bytes = std::size_t{8} << 20;
  return "";
}

Result<crypto::Credential> credential_of_cert_dir(const ServerProgramOptions& options, WallTime now) {
  api::ServingNames names;
  names.file = "apiserver";
  names.dns_names = {"kubernetes", "kubernetes.default", "kubernetes.default.svc"};
  names.addresses = {format_ipv4(options.hub.service_ranges.first_ip())};
  for (const auto& address : {options.bind_address, options.hub.advertise_address}) {
    if (api::parse_ip(address) && address != "0.0.0.0" && address != "127.0.0.1") names.addresses.push_back(address);
  }
  return api::serving_credential(options.drop_in.cert_dir, std::move(names), now);
}

}  // namespace kubeloop::apiserver
