// Names: what the cluster's DNS server answers (dns_server.cpp), and how the resolver in a pod asks it (resolver.cpp).
// Pure. Nothing is cached, so an answer changes as soon as the objects do.
#pragma once
#include "kubelet-sim/traffic/cluster.hpp"

namespace kubeloop::kubelet_sim::traffic {

struct DnsRecord {
  std::string name;
  std::string type;  // A, CNAME, SRV or PTR
  std::string data;  // as in a zone file, but names have no final dot
};

enum class DnsStatus { kFound, kNoSuchName, kTimedOut };

struct DnsAnswer {
  DnsStatus status = DnsStatus::kNoSuchName;
  std::string reason;
  std::vector<DnsRecord> records;    // none if the name exists, but not with this type
  const Service* service = nullptr;  // the one that the name is about
  bool is_about_cluster = false;     // the name leads into a namespace that exists

  std::vector<std::string> addresses() const;
};

// These take a complete name. The cluster's server passes what it does not know to the public one.
DnsAnswer query_cluster_dns(const Cluster& cluster, std::string_view name, std::string_view type);
DnsAnswer query_public_dns(const Cluster& cluster, std::string_view name, std::string_view type);
// "4.3.2.1.in-addr.arpa" for 1.2.3.4.
std::string reverse_name(std::string_view ip);

// What /etc/resolv.conf and /etc/hosts say.
struct Resolver {
  std::vector<std::string> nameservers, searches;
  int ndots = 1;
  std::vector<api::HostAlias> hosts;

  static Resolver parse(std::string_view resolv_conf, std::string_view hosts);
  // The complete names to try for `name`, in order.
  std::vector<std::string> candidates(const std::string& name) const;
};
// The two files as the kubelet writes them. Source: pkg/kubelet/network/dns, and managedHostsFileContent.
std::string resolv_conf_text(const api::Pod& pod);
std::string hosts_text(const api::Pod& pod, const std::string& ip);

// Asks the first name server that the client can reach, for one candidate after the other.
DnsAnswer search_dns(const Cluster& cluster, const Party& client, const Resolver& resolver, const std::string& name,
                     std::string_view type);
// Like getaddrinfo(): takes an address as it is, and looks into the hosts file before it asks.
DnsAnswer resolve(const Cluster& cluster, const Party& client, const Resolver& resolver, const std::string& name);

}  // namespace kubeloop::kubelet_sim::traffic
