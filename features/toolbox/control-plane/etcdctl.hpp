// etcdctl and etcdutl in a kubeadm cluster: programs of its control-plane nodes, and of etcd's image. They reach etcd
// only through etcd.hpp. docs/reference/etcd.md says what they can do.
#pragma once
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim {

// Both programs, told apart by the first word.
Command run_etcd_client;

}  // namespace kubeloop::kubelet_sim
