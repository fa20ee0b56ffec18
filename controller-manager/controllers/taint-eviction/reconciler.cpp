// Computes when a pod must leave its tainted node, waits until then and deletes the pod.
#include "controller-manager/controllers/taint-eviction/reconciler.hpp"

#include <algorithm>

#include "controller-manager/controllers/factories.hpp"
#include "controller-manager/framework/object_writes.hpp"
#include "controller-manager/framework/plan_controller.hpp"
#include "controller-manager/framework/references.hpp"
#include "libs/api/node_rules.hpp"

namespace kubeloop::controller_manager {
namespace {

// Longer tolerations count as unlimited; they would overflow a Duration.
constexpr std::int64_t kLongestSeconds = 100LL * 365 * 24 * 3600;

Effects plan_taint_eviction(const api::Pod& pod, const Reason& reason, WallTime now) {
  const WantedCondition condition{"DisruptionTarget", "True", "DeletionByTaintManager",
                                  "Taint manager: deleting due to NoExecute taint", pod.metadata.generation};
  Effects effects;
  for (auto& write : set_pod_status(pod, condition, "", now)) effects.append(std::move(write));
  auto deletion = Write::remove(api::kPods, any_revision(pod.metadata)).because(reason);
  deletion.fault_point = "before-eviction";
  return effects.append(std::move(deletion));
}

class TaintEviction final : public PlanController {
 public:
  explicit TaintEviction(const ControllerContext& context)
      : PlanController(context, {"taint_eviction_controller", "taint-eviction-controller"}) {
    read(informers_.nodes).add_handler([this](const auto& before, const auto& after, std::uint64_t revision) {
      if (!after) return;
      const auto taints = no_execute_taints(*after);
      if (before && no_execute_taints(*before) == taints) return;
      for (const auto& [key, pod] : informers_.pods_by_node.on(after->metadata.name)) judge(*pod, taints, revision);
    });
    writes(informers_.pods);
    informers_.pods.add_handler([this](const auto& before, const auto& after, std::uint64_t revision) {
      if (!after) return cancel(*before, revision);
      if (const auto node = informers_.nodes.find(after->spec.nodeName))
        judge(*after, no_execute_taints(*node), revision);
    });
  }

 private:
  struct Eviction {
    Instant due;
    Reason reason;
    bool is_announced = false;
  };

  void judge(const api::Pod& pod, const std::vector<api::Taint>& taints, client::Cause cause) {
    using enum EvictionVerdict::Kind;
    if (!pod.metadata.deletionTimestamp.empty()) return;
    const auto found = plan_eviction(taints, pod.spec.tolerations);
    if (found.kind == kNever) return cancel(pod, cause);
    const auto key = client::key_of(pod);
    const Instant now = context_.env.clock.now();
    // The toleration time runs from the first verdict.
    if (const auto it = evictions_.find(key); it != evictions_.end() && (found.kind == kLater || it->second.due <= now))
      return;
    cancel(pod, cause);
    Reason reason(found.is_tolerated ? "toleration-ended" : "taint-not-tolerated");
    if (found.is_tolerated) reason.with("seconds", found.after / 1s);
    evictions_[key] = {now + found.after, reason.with("taint", found.taint).with("node", pod.spec.nodeName)};
    queue_.add_after(key, found.after, found.kind == kNow ? cause : client::Cause());
  }

  // With an event if the eviction was not due yet.
  void cancel(const api::Pod& pod, client::Cause cause) {
    if (evictions_.empty()) return;
    const auto eviction = evictions_.extract(client::key_of(pod));
    if (!eviction || eviction.mapped().due <= context_.env.clock.now()) return;
    runner_.record(
        {"Normal", "TaintManagerEviction", "Cancelling deletion of Pod " + eviction.key(), reference_to(pod)}, cause);
  }

  Effects plan(const std::string& key) override {
    const auto it = evictions_.find(key);
    if (it == evictions_.end()) return {};
    if (const Duration left = it->second.due - context_.env.clock.now(); left > 0s) return Effects().again_within(left);
    const auto pod = informers_.pods.find(key);
    auto effects = plan_taint_eviction(*pod, it->second.reason, wall());
    if (std::exchange(it->second.is_announced, true))
      return pod->metadata.deletionTimestamp.empty() ? effects : Effects();
    effects.events.push_back({"Normal", "TaintManagerEviction", "Marking for deletion Pod " + key, reference_to(*pod)});
    return effects;
  }

  std::map<std::string, Eviction> evictions_;  // by pod, until it is gone
};

}  // namespace

std::vector<api::Taint> no_execute_taints(const api::Node& node) {
  std::vector<api::Taint> result;
  for (const auto& taint : node.spec.taints) {
    if (taint.effect == "NoExecute") result.push_back(taint);
  }
  return result;
}

EvictionVerdict plan_eviction(const std::vector<api::Taint>& taints, const std::vector<api::Toleration>& tolerations) {
  using Kind = EvictionVerdict::Kind;
  std::int64_t shortest = kLongestSeconds;
  std::string key;
  for (const auto& taint : taints) {
    auto it =
        std::ranges::find_if(tolerations, [&](const auto& toleration) { return api::tolerates(toleration, taint); });
    if (it == tolerations.end()) return {Kind::kNow, {}, taint.key, false};
    if (it->tolerationSeconds.value_or(shortest) >= shortest) continue;
    shortest = *it->tolerationSeconds;
    key = taint.key;
  }
  if (shortest <= 0) return {Kind::kNow, {}, key};
  if (shortest == kLongestSeconds) return {};
  return {Kind::kLater, std::chrono::seconds(shortest), key};
}

std::unique_ptr<Controller> make_taint_eviction(const ControllerContext& context) {
  return std::make_unique<TaintEviction>(context);
}

}  // namespace kubeloop::controller_manager
