// Finds the stores of a kubeadm cluster.
#include "kubelet-sim/runtime/daemon_files.hpp"

#include <fmt/format.h>

#include "libs/base/whole_files.hpp"

namespace kubeloop::kubelet_sim {

std::string store_directory(const std::string& data, int store) {
  return store == 1 ? data : fmt::format("{}/stores/{}", data, store);
}

int newest_store_in(const std::string& data) {
  int store = 1;
  while (path_exists(store_directory(data, store + 1))) ++store;
  return store;
}

}  // namespace kubeloop::kubelet_sim
