// DynamicResources: keeps a pod on nodes where all its ResourceClaims can have devices, and prefers those that meet the
// earlier alternatives. Before the pod is bound, it writes the devices into the claims and reserves them for it.
// Also provides extended resources from devices. scheduler/devices/ does the work.
#include <algorithm>

#include "libs/api/device_rules.hpp"
#include "scheduler/devices/pod_devices.hpp"
#include "scheduler/framework/profile.hpp"

namespace kubeloop::scheduler {

class DynamicResources final : public Plugin,
                               public PreEnqueuePlugin,
                               public PreFilterPlugin,
                               public FilterPlugin,
                               public PostFilterPlugin,
                               public ScorePlugin,
                               public ReservePlugin,
                               public PreBindPlugin,
                               public RequeuePlugin {
 public:
  DynamicResources(const DynamicResourcesArgs& args, const api::FeatureGates& gates)
      : binding_timeout_(parse_go_duration(args.bindingTimeout).value_or(kDeviceBindingTimeout)),
        is_quiet_(gates.is_on("DRAQuietPostFilter")) {}

  std::string_view name() const override { return "DynamicResources"; }

  PluginStatus pre_enqueue(const PodInfo& pod, const ClusterObjects& objects) const override {
    auto claims = device_claims_of(*pod.pod, objects);
    return claims ? PluginStatus::success() : PluginStatus::unresolvable(std::move(claims.error()));
  }

  PreFilterResult pre_filter(CycleState& state, const PodInfo& pod, const Snapshot& snapshot) const override {
    PodDevices devices(snapshot, binding_timeout_);
    auto status = devices.read_claims(pod);
    if (!devices.backed_resources().names.empty()) state.put(devices.backed_resources());
    state.put(std::move(devices));
    return status;
  }

  PluginStatus filter(const CycleState& state, const PodInfo&, const NodeInfo& node) const override {
    const auto* devices = state.find<PodDevices>();
    return devices == nullptr ? PluginStatus::error("not found") : devices->check(node);
  }

  // The message is "not found" if an earlier PreFilter has rejected the pod, as in Kubernetes 1.34 and later.
  PostFilterResult post_filter(const PostFilterInput& input) const override {
    const auto* devices = input.state.find<PodDevices>();
    if (devices == nullptr) return {PluginStatus::error("not found")};
    if (!devices->has_claims()) return nothing_done("no new claims to deallocate");
    if (const auto& stale = devices->stale_claim()) {
      return {.status = PluginStatus::unschedulable("deletion of ResourceClaim completed"),
              .writes = deleting_writes(*stale)};
    }
    const auto claim = devices->claim_to_give_up(*input.pod.pod);
    if (!claim) return nothing_done("still not schedulable");
    return {.status = PluginStatus::unschedulable("deallocation of ResourceClaim completed"),
            .writes = {deallocating_write(*claim)}};
  }

  PluginStatus score(const CycleState& state, const ScoreInput& input, std::span<std::int64_t> scores) const override {
    const auto* devices = state.find<PodDevices>();
    if (devices == nullptr || !devices->has_claims()) return PluginStatus::success();
    std::ranges::transform(input.nodes, scores.begin(), [&](const auto* node) { return devices->preference(*node); });
    return PluginStatus::success();
  }

  void normalize(const CycleState&, std::span<std::int64_t> scores) const override {
    normalize_by_largest(scores, false);
  }

  // Keeps a plan that is there already: another scheduler has made it.
  PluginStatus reserve(CycleState& state, const PodInfo&, const std::string& node) const override {
    const auto* devices = state.find<PodDevices>();
    if (devices == nullptr || !devices->has_claims() || state.find<DevicePlan>()) return PluginStatus::success();
    auto plan = devices->plan_on(node);
    if (!plan) return plan.error();
    state.put(std::move(*plan));
    return PluginStatus::success();
  }

  std::vector<ApiWrite> pre_bind(const CycleState& state, const PodInfo& pod, const std::string&) const override {
    const auto* plan = state.find<DevicePlan>();
    return plan == nullptr ? std::vector<ApiWrite>() : reserving_writes(*plan, *pod.pod);
  }

  PluginStatus progress(const CycleState& state, const Snapshot& snapshot, Duration waited) const override {
    const auto* plan = state.find<DevicePlan>();
    return plan == nullptr ? PluginStatus::success() : binding_progress(*plan, snapshot, waited, binding_timeout_);
  }

  // The informer is quick, and drivers are asked as often as kube-scheduler does.
  Duration poll_period(const PluginStatus& pending) const override {
    return pending.reasons.empty() ? Duration(10ms) : std::min<Duration>(5s, binding_timeout_);
  }

  std::vector<ApiWrite> undo(const CycleState& state, const PodInfo& pod) const override {
    const auto* plan = state.find<DevicePlan>();
    return plan == nullptr ? std::vector<ApiWrite>() : unreserving_writes(*plan, *pod.pod);
  }

  std::span<const EventInterest> interests() const override {
    static constexpr EventInterest kInterests[] = {
        {EventSource::kDeviceClaim, action::kAny},
        {EventSource::kDevices, action::kAny},
        {EventSource::kPendingPod, action::kUpdatePodClaims},
        {EventSource::kNode, action::kAdd | action::kUpdateNodeLabel | action::kUpdateNodeAllocatable},
        {EventSource::kAssignedPod, action::kDelete},
    };
    return kInterests;
  }

  bool is_worth_retrying(const PodInfo& pod, const ClusterEvent& event) const override {
    if (event.source == EventSource::kAssignedPod) {
      // A pod that was only assumed gives back the devices that were planned for it.
      const PodInfo& gone = *event.pod_before;
      if (!gone.pod->spec.nodeName.empty()) return false;
      // A pod without claims was rejected here for an extended resource.
      return !gone.pod->spec.resourceClaims.empty() ||
             (pod.pod->spec.resourceClaims.empty() && !gone.requests.real.scalars.empty());
    }
    if (event.source == EventSource::kNode && (event.actions & (action::kAdd | action::kUpdateNodeLabel)) == 0) {
      return event.objects != nullptr && !device_backed_resources(pod, *event.objects).names.empty();
    }
    if (event.source != EventSource::kDeviceClaim || (event.actions & action::kFreedDevices) != 0) return true;
    if ((event.actions & action::kDelete) != 0 && event.key.starts_with(extended_claim_prefix(*pod.pod))) return true;
    return std::ranges::count(api::device_claim_keys(*pod.pod), event.key) > 0;
  }

 private:
  PostFilterResult nothing_done(const char* reason) const {
    return {is_quiet_ ? PluginStatus::of(PluginStatus::Code::kUnschedulable) : PluginStatus::unschedulable(reason)};
  }

  const Duration binding_timeout_;
  const bool is_quiet_;
};

template <>
std::unique_ptr<Plugin> make_plugin<DynamicResources>(const PluginArgs& args) {
  return std::make_unique<DynamicResources>(args.DynamicResources, args.gates);
}

}  // namespace kubeloop::scheduler
