// Renames the scheduler of a pod, lifts its gates, and writes down why that may be too hopeful.
#include "features/scheduling/whatif/other_schedulers.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>

#include "libs/api/codec/json_member.hpp"
#include "scenario-runner/diagnosis/workload_state.hpp"

namespace kubeloop::simulator {

bool hand_to_our_scheduler(nlohmann::json& pod, const std::vector<std::string>& profiles, const std::string& queue) {
  constexpr const char* kDefaultName = "default-scheduler";
  nlohmann::json& spec = pod["spec"];
  bool has_changed = false;
  const auto annotate = [&](const char* annotation, const std::string& text) {
    pod["metadata"]["annotations"][annotation] = text;
    has_changed = true;
  };
  const std::string scheduler = api::text_at(spec, "schedulerName");
  if (scheduler == kFargateScheduler) {
    for (const char* ignored : {"affinity", "nodeSelector"}) spec.erase(ignored);
    annotate(kAssumedAnnotation, "the capacity of Fargate: each of its pods gets a node of its own here, after 1m");
  } else if (!scheduler.empty() && scheduler != kDefaultName && std::ranges::count(profiles, scheduler) == 0) {
    spec["schedulerName"] = std::ranges::count(profiles, kDefaultName) > 0 ? kDefaultName : profiles.front();
    if (scheduler.starts_with("gke.io/")) {  // these differ from the default scheduler only in their scores
      annotate(kAssumedAnnotation, fmt::format("which nodes {} prefers: the default profile chooses here", scheduler));
    } else {
      annotate(kDoubtAnnotation,
               fmt::format("its pods fit, but the scheduler {} decides, which does not run here", scheduler));
    }
  }
  for (const nlohmann::json& gate : api::member_of(spec, "schedulingGates")) {
    annotate(kDoubtAnnotation,
             fmt::format("its pods fit, but wait until the scheduling gate {} is removed", api::text_at(gate, "name")));
  }
  spec.erase("schedulingGates");
  const std::string own_queue = api::text_at(api::member_of(pod["metadata"], "labels"), kQueueNameLabel);
  if (!queue.empty() || !own_queue.empty()) {
    annotate(kDoubtAnnotation, fmt::format("its pods fit, but the quota of the Kueue queue {} decides when they start",
                                           queue.empty() ? own_queue : queue));
  }
  return has_changed;
}

}  // namespace kubeloop::simulator
