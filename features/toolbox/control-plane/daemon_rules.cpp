// The names and the refusals of a DaemonHost.
#include "features/toolbox/control-plane/daemon_rules.hpp"

#include <fmt/format.h>

#include "features/toolbox/control-plane/local_daemons.hpp"
#include "libs/base/rng.hpp"

namespace kubeloop::kubelet_sim {

const char* daemon_program(Component component) {
  if (component == Component::kApiServer) return "apiserver";
  return component == Component::kScheduler ? "scheduler" : "controller-manager";
}

bool asks_for_help(const DaemonRequest& request) {
  return request.arguments == std::vector<std::string>{"--help"};
}

std::string free_identity(const DaemonRequest& request, const std::set<std::string>& taken) {
  Rng rng = Rng(1).fork(request.node).fork(daemon_program(request.component));
  for (;;) {
    std::string identity = request.node + "_" + rng.uuid();
    if (!taken.contains(identity)) return identity;
  }
}

Result<void> check_daemon_request(const DaemonHost& host, const DaemonRequest& request) {
  if (request.component != Component::kApiServer || asks_for_help(request)) return {};
  if (host.runs_api_server()) return failure(409, "Conflict", "another API server runs");
  if (!host.has_store(request.store)) return missing_store(request.store);
  return {};
}

std::unexpected<Status> too_many_daemons() {
  return failure(429, "", fmt::format("a cluster runs at most {} components at once", kMaxHostProcesses));
}

std::unexpected<Status> too_many_stores() {
  return failure(429, "", fmt::format("a cluster has at most {} stores", kMaxStores));
}

std::unexpected<Status> missing_store(const std::string& store) {
  return failure(404, "NotFound", "there is no store " + store);
}

}  // namespace kubeloop::kubelet_sim
