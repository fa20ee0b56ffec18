// The DaemonHost of the program kubelet-sim. All that it writes lies in the folder of the cluster:
//   data/            store 1, and stores/N for the others
//   data/daemons/    a folder for each process, with its output and the copies of its files
//   daemons.json     the processes that run, for `kubeloop status`
#pragma once
#include <memory>
#include <string>

#include "kubelet-sim/runtime/daemon_files.hpp"
#include "kubelet-sim/runtime/daemon_host.hpp"

namespace kubeloop::kubelet_sim {

struct LocalDaemonOptions {
  std::string folder;    // of the cluster
  std::string programs;  // the folder of the daemons
  int api_port = 0;      // on 127.0.0.1, where the kubeconfigs of the host expect the API server
  int kubelet_port = 0;
  bool is_lab = false;
};

std::shared_ptr<DaemonHost> make_local_daemons(LocalDaemonOptions options);

}  // namespace kubeloop::kubelet_sim
