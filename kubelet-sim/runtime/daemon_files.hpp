// The files that the daemons of a kubeadm cluster have in its folder, and that the launcher reads too:
//   data/          store 1, and stores/N for the others
//   daemons.json   the processes that run, for `kubeloop status`
#pragma once
#include <string>

namespace kubeloop::kubelet_sim {

inline constexpr const char* kRunningDaemonsFile = "daemons.json";

// The directory of the store with that number, below the data directory of its cluster.
std::string store_directory(const std::string& data, int store);
// The number of the store that is in use.
int newest_store_in(const std::string& data);
inline constexpr int kMaxStores = 64;

}  // namespace kubeloop::kubelet_sim
