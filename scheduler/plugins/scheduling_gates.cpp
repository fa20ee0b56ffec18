// SchedulingGates: keeps a pod out of the queue until all its spec.schedulingGates have been removed. The condition
// that users see is written by the API server when the pod is created, not here.
#include "scheduler/framework/profile.hpp"

namespace kubeloop::scheduler {

class SchedulingGates final : public Plugin, public PreEnqueuePlugin, public RequeuePlugin {
 public:
  std::string_view name() const override { return "SchedulingGates"; }

  PluginStatus pre_enqueue(const PodInfo& pod, const ClusterObjects&) const override {
    const auto& gates = pod.pod->spec.schedulingGates;
    if (gates.empty()) return PluginStatus::success();
    std::string names;
    for (const auto& gate : gates) names += (names.empty() ? "" : " ") + gate.name;
    return PluginStatus::unresolvable("waiting for scheduling gates: [" + names + "]");
  }

  std::span<const EventInterest> interests() const override {
    static constexpr EventInterest kInterests[] = {{EventSource::kPendingPod, action::kUpdatePodGatesEliminated}};
    return kInterests;
  }
  bool is_worth_retrying(const PodInfo&, const ClusterEvent&) const override { return true; }
};

template <>
std::unique_ptr<Plugin> make_plugin<SchedulingGates>(const PluginArgs&) {
  return std::make_unique<SchedulingGates>();
}

}  // namespace kubeloop::scheduler
