// A member of etcd while its program runs, which owns it.
#pragma once
#include <memory>
#include <set>

#include "features/toolbox/control-plane/etcd.hpp"

namespace kubeloop::kubelet_sim {

struct RunningEtcd {
  EtcdMember member;
  std::string address;  // of its node
  std::set<std::pair<std::string, std::int64_t>> client_addresses;
  std::set<std::int64_t> other_ports;
  bool has_tls = false, wants_certificate = false;
  std::string certificate, trusted;  // PEM
};

// dial_etcd() for a client that wants to know when the member ends.
std::expected<std::weak_ptr<const RunningEtcd>, std::string> reach_etcd(Shell& shell, const std::string& url,
                                                                        const EtcdClientFiles& files);

}  // namespace kubeloop::kubelet_sim
