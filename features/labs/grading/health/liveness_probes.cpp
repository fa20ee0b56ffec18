// Compares the liveness probes of two states of a cluster by what they do, without their timing.
#include "features/labs/grading/health/liveness_probes.hpp"

#include <fmt/format.h>

#include <map>
#include <set>

#include "libs/api/codec/json_member.hpp"
#include "scenario-runner/language/object_state.hpp"

namespace kubeloop::lab {
namespace {

using api::member_of;
using nlohmann::json;

// By the name of the container.
std::map<std::string, json> liveness_actions(const json& pod) {
  std::map<std::string, json> actions;
  for (const char* list : {"initContainers", "containers"}) {
    for (const json& container : member_of(member_of(pod, "spec"), list)) {
      const json& probe = member_of(container, "livenessProbe");
      if (probe.is_null()) continue;
      json& action = actions[api::text_at(container, "name")] = json::array({simulator::namespace_of(pod)});
      for (const char* kind : {"exec", "httpGet", "tcpSocket", "grpc"}) action.push_back(member_of(probe, kind));
    }
  }
  return actions;
}

}  // namespace

std::vector<NewProbe> new_liveness_probes(const simulator::ClusterView& start, const simulator::ClusterView& now) {
  std::set<json> known;
  for (const auto& [key, pod] : start.objects("pods")) {
    for (const auto& [name, action] : liveness_actions(pod)) known.insert(action);
  }
  std::vector<NewProbe> found;
  for (const auto& [key, pod] : now.objects("pods")) {
    if (!simulator::is_ready_pod(pod) || simulator::is_terminating(pod)) continue;
    for (const auto& [name, action] : liveness_actions(pod)) {
      if (known.contains(action) || found.size() == kMaxTriedProbes) continue;
      found.push_back({simulator::text_at(pod, {"spec", "nodeName"}), fmt::format("{}/{}", key, name),
                       fmt::format("the container {} of Pod {} would fail its liveness probe", name, key)});
    }
  }
  return found;
}

}  // namespace kubeloop::lab
