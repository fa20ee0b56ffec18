// DynamicResources: keeps a pod on nodes where all its ResourceClaims can have devices, and prefers those that meet the
// earlier alternatives. Before the pod is bound, it writes the devices into the claims and reserves them for it.
// scheduler/devices/ does the search.
#include <nlohmann/json.hpp>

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
  std::string_view name() const override { return "DynamicResources"; }

  PluginStatus pre_enqueue(const PodInfo& pod, const ClusterObjects& objects) const override {
    auto claims = device_claims_of(*pod.pod, objects);
    return claims ? PluginStatus::success() : PluginStatus::unresolvable(std::move(claims.error()));
  }

  PreFilterResult pre_filter(CycleState& state, const PodInfo& pod, const Snapshot& snapshot) const override {
    PodDevices devices(snapshot);
    auto status = devices.read_claims(*pod.pod);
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
    if (!devices->has_claims()) return {PluginStatus::unschedulable("no new claims to deallocate")};
    const auto claim = devices->claim_to_give_up(*input.pod.pod);
    if (!claim) return {PluginStatus::unschedulable("still not schedulable")};
    nlohmann::json patch = {{"status", {{"allocation", nullptr}, {"reservedFor", nullptr}, {"devices", nullptr}}}};
    patch["metadata"]["resourceVersion"] = claim->metadata.resourceVersion;
    return {.status = PluginStatus::unschedulable("deallocation of ResourceClaim completed"),
            .writes = {patch_of(*claim, "status", std::move(patch))}};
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

  // The first write of an allocation names the revision that it is based on. Reservations merge, so that many pods can
  // share a claim without conflicts.
  std::vector<ApiWrite> pre_bind(const CycleState& state, const PodInfo& pod, const std::string&) const override {
    std::vector<ApiWrite> writes;
    const auto* plan = state.find<DevicePlan>();
    if (plan == nullptr) return writes;
    for (const auto& step : plan->steps) {
      const auto& meta = step.claim->metadata;
      if (api::is_reserved_for(*step.claim, *pod.pod)) continue;
      nlohmann::json patch;
      if (!step.allocation_json.empty()) {
        patch["metadata"]["resourceVersion"] = meta.resourceVersion;
        if (std::ranges::count(meta.finalizers, api::kClaimFinalizer) == 0) {
          patch["metadata"]["finalizers"] = {api::kClaimFinalizer};
          writes.push_back(patch_of(*step.claim, "", std::exchange(patch, nullptr)));
        }
        patch["status"]["allocation"] = nlohmann::json::parse(step.allocation_json);
      }
      patch["status"]["reservedFor"][0] = {{"resource", "pods"}, {"name", pod.pod->metadata.name}, {"uid", pod.uid()}};
      writes.push_back(patch_of(*step.claim, "status", std::move(patch)));
    }
    return writes;
  }

  // The cache forgets the plan when the pod is bound. By then its claims must show that the devices are taken.
  PluginStatus progress(const CycleState& state, const Snapshot& snapshot, Duration waited) const override {
    const auto* plan = state.find<DevicePlan>();
    for (std::size_t i = 0; plan != nullptr && i < plan->steps.size(); ++i) {
      const auto& step = plan->steps[i];
      const auto* claim = snapshot.objects.device_claims.find(step.claim_key);
      if (claim != nullptr && claim->status.allocation) continue;
      if (claim == nullptr) return PluginStatus::error("claim " + step.claim_key + " got deleted in the meantime");
      if (waited >= kMaxLag) return PluginStatus::error("claim " + step.claim_key + " has lost its allocation");
      return PluginStatus::of(PluginStatus::Code::kPending);
    }
    return PluginStatus::success();
  }

  Duration poll_period() const override { return std::chrono::milliseconds(10); }

  std::span<const EventInterest> interests() const override {
    static constexpr EventInterest kInterests[] = {
        {EventSource::kDeviceClaim, action::kAny},
        {EventSource::kDevices, action::kAny},
        {EventSource::kPendingPod, action::kUpdatePodClaims},
        {EventSource::kNode, action::kAdd | action::kUpdateNodeLabel},
        {EventSource::kAssignedPod, action::kDelete},
    };
    return kInterests;
  }

  bool is_worth_retrying(const PodInfo& pod, const ClusterEvent& event) const override {
    if (event.source == EventSource::kAssignedPod) {
      // A pod that was only assumed gives back the devices that were planned for it.
      const auto& gone = event.pod_before->pod->spec;
      return gone.nodeName.empty() && !gone.resourceClaims.empty();
    }
    if (event.source != EventSource::kDeviceClaim || (event.actions & action::kFreedDevices) != 0) return true;
    return std::ranges::count(api::device_claim_keys(*pod.pod), event.key) > 0;
  }

 private:
  static constexpr Duration kMaxLag = std::chrono::seconds(30);  // of the informer

  static ApiWrite patch_of(const api::ResourceClaim& claim, const char* subresource, nlohmann::json patch) {
    const auto& meta = claim.metadata;
    patch["metadata"]["uid"] = meta.uid;
    return {ApiWrite::Verb::kStrategicMergePatch,
            api::kResourceClaims,
            meta.namespace_,
            meta.name,
            subresource,
            patch.dump()};
  }
};

template <>
std::unique_ptr<Plugin> make_plugin<DynamicResources>(const PluginArgs&) {
  return std::make_unique<DynamicResources>();
}

}  // namespace kubeloop::scheduler
