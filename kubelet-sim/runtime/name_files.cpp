// Writes both files from the pod's DNS policy, DNS configuration and host aliases.
#include "kubelet-sim/runtime/name_files.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace kubeloop::kubelet_sim::traffic {

bool uses_cluster_dns(const api::PodSpec& spec) {
  return spec.dnsPolicy == "ClusterFirstWithHostNet" ||
         (spec.dnsPolicy != "None" && spec.dnsPolicy != "Default" && !spec.hostNetwork);
}

void append_missing(std::vector<std::string>& list, const std::vector<std::string>& more, std::size_t limit) {
  for (const auto& one : more) {
    if (list.size() < limit && std::ranges::count(list, one) == 0) list.push_back(one);
  }
}

std::string resolv_conf_text(const api::Pod& pod) {
  api::PodDnsConfig config;
  if (uses_cluster_dns(pod.spec)) {
    config.nameservers = {kDnsAddress};
    config.searches = {pod.metadata.namespace_ + ".svc.cluster.local", "svc.cluster.local", "cluster.local"};
    config.options = {{"ndots", "5"}};
  } else if (pod.spec.dnsPolicy != "None") {
    config.nameservers = {kNodeDnsAddress};
  }
  if (const auto& own = pod.spec.dnsConfig) {
    append_missing(config.nameservers, own->nameservers, kMaxNameservers);
    append_missing(config.searches, own->searches, kMaxSearchDomains);
    for (const auto& option : own->options) {
      std::erase_if(config.options, [&](const auto& one) { return one.name == option.name; });
      config.options.push_back(option);
    }
  }
  auto text = config.searches.empty() ? "" : fmt::format("search {}\n", fmt::join(config.searches, " "));
  for (const auto& server : config.nameservers) text += "nameserver " + server + "\n";
  std::string options;
  for (const auto& one : config.options) options += " " + one.name + (one.value.empty() ? "" : ":" + one.value);
  return options.empty() ? text : text + "options" + options + "\n";
}

std::string hosts_text(const api::Pod& pod, const std::string& ip) {
  const auto& spec = pod.spec;
  std::string host = spec.hostname.empty() ? pod.metadata.name : spec.hostname.str();
  if (!spec.hostnameOverride.empty()) host = spec.hostnameOverride.str();
  if (spec.hostNetwork) host = spec.nodeName;
  auto text = fmt::format(
      "# Kubernetes-managed hosts file{}.\n127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\n"
      "fe00::0\tip6-localnet\nfe00::0\tip6-mcastprefix\nfe00::1\tip6-allnodes\nfe00::2\tip6-allrouters\n{}\t",
      spec.hostNetwork ? " (host network)" : "", ip);
  if (!spec.subdomain.empty() && !spec.hostNetwork && spec.hostnameOverride.empty()) {
    text += fmt::format("{}.{}.{}.svc.cluster.local\t", host, spec.subdomain, pod.metadata.namespace_);
  }
  text += host + (spec.hostAliases.empty() ? "\n" : "\n\n# Entries added by HostAliases.\n");
  for (const auto& alias : spec.hostAliases)
    text += fmt::format("{}\t{}\n", alias.ip, fmt::join(alias.hostnames, "\t"));
  return text;
}

}  // namespace kubeloop::kubelet_sim::traffic
