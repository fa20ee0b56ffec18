// The command lines of the daemons under envtest.
#include "features/operators/envtest/plan.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::simulator {
namespace {

constexpr const char* kRealServiceRange = "10.0.0.0/24";

// Each prefix is a store of its own, as in etcd.
std::string store_folder(const EtcdFolder& etcd, const api::GivenFlags& given) {
  constexpr std::size_t kHashDigits = 12;
  const std::string prefix = api::last_value(given, "etcd-prefix", "/registry");
  return etcd.path + "/kubeloop" +
         (prefix == "/registry" ? "" : "-" + crypto::sha256_hex(prefix).substr(0, kHashDigits));
}

bool concerns_only_etcd(const api::GivenFlag& flag) {
  constexpr std::string_view kNames[] = {"etcd-servers", "etcd-cafile", "etcd-certfile", "etcd-keyfile", "etcd-prefix"};
  return std::ranges::count(kNames, flag.name) > 0;
}

// Without the flag, the hub has the Node authorizer anyway.
bool lacks_node_authorizer(const api::GivenFlags& hub) {
  bool has_modes = false;
  for (const auto& flag : hub) {
    if (flag.name != "authorization-mode" || flag.value.value_or("").empty()) continue;
    if (flag.value.value_or("").contains("Node")) return false;
    has_modes = true;
  }
  return has_modes;
}

}  // namespace

api::GivenFlags envtest_hub_flags(api::GivenFlags given, const std::optional<EtcdFolder>& etcd,
                                  const EnvtestParts& parts) {
  // Where the defaults of kube-apiserver differ from ours. The suite's flags come later, and so take precedence.
  api::GivenFlags flags = {{"allow-privileged", "false"},
                           {"disable-http2-serving", "false"},
                           {"service-cluster-ip-range", kRealServiceRange}};
  if (!parts.has_kubelets) flags.push_back({"without-metrics-api", "true"});
  if (etcd) {
    flags.push_back({"data-dir", store_folder(*etcd, given)});
    if (etcd->skips_fsync) flags.push_back({"unsafe-no-fsync", "true"});
    std::erase_if(given, concerns_only_etcd);
  }
  flags.insert(flags.end(), given.begin(), given.end());
  return flags;
}

std::vector<std::string> envtest_components(const EnvtestParts& parts) {
  std::vector<std::string> names;
  if (parts.has_kubelets) names.emplace_back("kubelet-sim");
  if (!parts.controllers.empty()) names.emplace_back("controller-manager");
  if (parts.has_scheduler) names.emplace_back("scheduler");
  return names;
}

void admit_components(api::GivenFlags& hub, const EnvtestParts& parts, const std::string& folder) {
  hub.push_back({"client-ca-file", folder + "/client-ca.crt"});
  if (!parts.has_kubelets) return;
  hub.push_back({"kubelet-key-file", folder + "/kubelet-sim.conf"});
  if (lacks_node_authorizer(hub)) hub.insert(hub.begin(), {"authorization-mode", "Node"});
}

std::vector<std::string> envtest_component_flags(const std::string& name, const api::GivenFlags& hub,
                                                 const EnvtestParts& parts, const std::string& folder, int port) {
  const std::string kubeconfig = fmt::format("--kubeconfig={}/{}.conf", folder, name);
  if (name == "kubelet-sim") return {kubeconfig, fmt::format("--secure-port={}", port), "--hide-key"};
  // Without a lease, they act at once after a restart too.
  std::vector<std::string> flags = {kubeconfig, "--secure-port=-1", "--leader-elect=false"};
  if (name == "scheduler") return flags;
  const std::string certificate = api::last_value(hub, "cert-dir") + "/apiserver.crt";
  flags.insert(flags.end(),
               {fmt::format("--controllers={}", fmt::join(parts.controllers, ",")),
                "--root-ca-file=" + api::last_value(hub, "tls-cert-file", certificate),
                "--cluster-signing-cert-file=" + folder + "/ca.crt", "--cluster-signing-key-file=" + folder + "/ca.key",
                "--service-cluster-ip-range=" + api::last_value(hub, "service-cluster-ip-range"),
                // A suite creates its kinds and uses them at once, and waits only for seconds.
                "--gc-discovery-period=100ms", "--namespace-deletion-delay=100ms"});
  return flags;
}

std::string envtest_hub_url(const api::GivenFlags& hub) {
  std::string host = api::last_value(hub, "bind-address");
  if (host.empty() || host == "0.0.0.0") host = "127.0.0.1";
  if (host == "::") host = "::1";
  if (host.contains(':')) host = "[" + host + "]";
  return fmt::format("https://{}:{}", host, api::last_value(hub, "secure-port", "6443"));
}

}  // namespace kubeloop::simulator
