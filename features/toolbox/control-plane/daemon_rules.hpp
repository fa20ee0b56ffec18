// What each DaemonHost does in the same way, whether its daemons are real processes or run in virtual time: their
// names, their limits, and the errors for what it refuses.
#pragma once
#include <set>
#include <string>

#include "kubelet-sim/runtime/daemon_host.hpp"

namespace kubeloop::kubelet_sim {

inline constexpr std::size_t kMaxHostProcesses = 12;

const char* daemon_program(Component component);  // "apiserver"
bool asks_for_help(const DaemonRequest& request);
// A daemon that starts again has the identity of its predecessor, which is dead, so it need not wait for the Lease.
std::string free_identity(const DaemonRequest& request, const std::set<std::string>& taken);

// Fails for an API server while another one runs, or if its store is missing.
Result<void> check_daemon_request(const DaemonHost& host, const DaemonRequest& request);
std::unexpected<Status> too_many_daemons();
std::unexpected<Status> too_many_stores();
std::unexpected<Status> missing_store(const std::string& store);

}  // namespace kubeloop::kubelet_sim
