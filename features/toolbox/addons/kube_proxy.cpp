// The program kube-proxy. It checks its flags and configuration, and then tells the network that it runs on its node.
#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/addons/network_addons.hpp"
#include "features/toolbox/kubectl/api_session.hpp"
#include "kubelet-sim/programs/clients/clients.hpp"
#include "kubelet-sim/programs/servers/servers.hpp"
#include "kubelet-sim/traffic/kube_proxy_pages.hpp"
#include "libs/api/ip_address.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::int64_t kKubeProxyMemory = 20 << 20;
// Of its flags, whole or the first word.
constexpr std::string_view kKubeProxyFlags =
    "bind cleanup cluster config conntrack detect feature healthz hostname init iptables ipvs kube kubeconfig log "
    "logging masquerade master metrics nodeport oom pod profiling proxy show v version vmodule write";

void log_as_kube_proxy(Shell& shell, char level, const std::string& text) {
  shell.fail(fmt::format("{}{}.000000       1 {}", level, format_date(shell.process().wall(), "%m%d %T"), text));
}

void check_kube_proxy_flags(const Words& line) {
  const auto known = split(kKubeProxyFlags, ' ');
  for (const auto& word : line) {
    if (!word.starts_with("--")) continue;
    if (std::ranges::count(known, word.substr(2, word.find_first_of("-=", 2) - 2)) == 0)
      kubectl::give_up("unknown flag: " + word.substr(0, word.find('=')));
  }
}

// `missing` is the error if there is no such file.
kubectl::Json kube_proxy_file(Shell& shell, const std::string& path, const std::string& missing) {
  if (!shell.find_file(path)) kubectl::give_up(missing);
  auto documents = kubectl::read_yaml(shell, kubectl::read_file(shell, path), path);
  return documents.empty() ? kubectl::Json() : std::move(documents[0]);
}

kubectl::Json kube_proxy_configuration(Shell& shell, const Words& line) {
  const std::string path(option_value(line, {"--config"}));
  if (path.empty()) {
    return {{"mode", option_value(line, {"--proxy-mode"})},
            {"clientConnection", {{"kubeconfig", option_value(line, {"--kubeconfig"})}}}};
  }
  auto config = kube_proxy_file(shell, path, "failed complete: open " + path + ": no such file or directory");
  const auto kind = kubectl::text_at(config, "kind"), version = kubectl::text_at(config, "apiVersion");
  if (kind != "KubeProxyConfiguration" || version != "kubeproxy.config.k8s.io/v1alpha1")
    kubectl::give_up(fmt::format("failed complete: no kind \"{}\" is registered for version \"{}\"", kind, version));
  return config;
}

void validate_kube_proxy(const kubectl::Json& config) {
  auto refuse = [](const char* field, const std::string& value, const char* rule) {
    kubectl::give_up(
        fmt::format("failed validate: KubeProxyConfiguration.{}: Invalid value: \"{}\": {}", field, value, rule));
  };
  const auto mode = kubectl::text_at(config, "mode"), address = kubectl::text_at(config, "bindAddress");
  if (!mode.empty() && mode != "iptables" && mode != "ipvs" && mode != "nftables")
    refuse("Mode", mode, "must be iptables, ipvs, nftables or blank (blank means the best-available proxy)");
  if (!address.empty() && !api::parse_ip(address))
    refuse("BindAddress", address, "not a valid textual representation of an IP address");
  const auto networks = kubectl::text_at(config, "clusterCIDR");
  for (auto one : split(networks, ',')) {
    if (!one.empty() && !api::parse_network(one)) refuse("ClusterCIDR", networks, "must be a valid CIDR block");
  }
}

// The server of its kubeconfig if no API server can be there; else "". Without a kubeconfig it would need the Service
// `kubernetes`, which only it can make work.
std::string wrong_api_server(Shell& shell, const kubectl::Json& config) {
  const auto path = kubectl::text_at(config, "clientConnection.kubeconfig");
  if (path.empty()) return "https://10.96.0.1:443";
  const auto kubeconfig = kube_proxy_file(shell, path, "stat " + path + ": no such file or directory");
  const auto& clusters = kubectl::json_at(kubeconfig, "clusters");
  const auto server = clusters.is_array() && !clusters.empty() ? kubectl::text_at(clusters[0], "cluster.server") : "";
  if (server.empty()) kubectl::give_up("invalid configuration: no configuration has been provided");
  const auto url = traffic::WebAddress::parse(server);
  const bool is_node = !api::parse_ip(url.host) || traffic::is_in_network(url.host, "172.18.0.0/16");
  return is_node && url.port == "6443" && url.scheme == "https" ? "" : server;
}

}  // namespace

int run_kube_proxy(Shell& shell, const Words& line) {
  std::string mode, wrong_server;
  const auto refusal = kubectl::refusal_of([&] {
    check_kube_proxy_flags(line);
    const auto config = kube_proxy_configuration(shell, line);
    validate_kube_proxy(config);
    wrong_server = wrong_api_server(shell, config);
    mode = kubectl::text_at(config, "mode");
  });
  if (refusal) {
    log_as_kube_proxy(shell, 'E', "run.go:72] \"command failed\" err=" + kubectl::json_text(refusal->message));
    return 1;
  }
  log_as_kube_proxy(shell, 'I',
                    fmt::format("server_linux.go:136] \"Using {} Proxier\"", mode.empty() ? "iptables" : mode));
  if (wrong_server.empty()) {
    log_as_kube_proxy(shell, 'I', R"(shared_informer.go:356] "Caches are synced" controller="service config")");
    cluster_network(shell)->add_kube_proxy(shell.process());
  } else {
    log_as_kube_proxy(shell, 'E',
                      fmt::format(R"(reflector.go:204] "Failed to watch" err="failed to list *v1.Service: )"
                                  R"(Get \"{}/api/v1/services\": connect: connection refused")",
                                  wrong_server));
  }
  ServerPlan plan;
  plan.memory = kKubeProxyMemory;
  const traffic::KubeProxyState state{mode.empty() ? "iptables" : mode, wrong_server.empty()};
  const auto page = [state](const WebRequest& web) {
    return traffic::kube_proxy_page(state, web.connection.port, web.path, web.process.wall());
  };
  plan.ports.push_back({traffic::kProxyHealthPort, page});
  plan.ports.push_back({traffic::kProxyMetricsPort, page, true});
  return run_server(shell, plan);
}

}  // namespace kubeloop::kubelet_sim
