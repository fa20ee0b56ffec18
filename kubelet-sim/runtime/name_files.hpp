// A pod's /etc/resolv.conf and /etc/hosts. Pure.
#pragma once
#include "libs/api/views/pod.hpp"

namespace kubeloop::kubelet_sim::traffic {

// What a real cluster runs as add-ons is built into a plain one, at these addresses.
inline constexpr const char* kDnsAddress = "10.96.0.10";
inline constexpr const char* kNodeDnsAddress = "172.18.255.253";  // knows only public names
inline constexpr std::size_t kMaxNameservers = 3, kMaxSearchDomains = 32;

bool uses_cluster_dns(const api::PodSpec& spec);
// Adds name servers or search domains, each once, until the list has `limit` entries.
void append_missing(std::vector<std::string>& list, const std::vector<std::string>& more, std::size_t limit);

// The two files as the kubelet writes them. Source: pkg/kubelet/network/dns, and managedHostsFileContent.
std::string resolv_conf_text(const api::Pod& pod);
std::string hosts_text(const api::Pod& pod, const std::string& ip);

}  // namespace kubeloop::kubelet_sim::traffic
