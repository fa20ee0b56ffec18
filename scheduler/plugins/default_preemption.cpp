// DefaultPreemption: when a pod fits nowhere, looks for nodes on which it would fit without some pods of lower
// priority, and chooses the node where evicting them does the least harm. The scheduler then nominates the pod and
// evicts them.
#include <fmt/core.h>

#include <algorithm>

#include "scheduler/framework/profile.hpp"
#include "scheduler/plugins/preemption_order.hpp"

namespace kubeloop::scheduler {

class DefaultPreemption final : public Plugin, public PostFilterPlugin, public RequeuePlugin {
 public:
  DefaultPreemption(DefaultPreemptionArgs args, const api::FeatureGates& gates)
      : args_(args), reports_placement_(gates.is_on("PreemptionPlacementMessage")) {}

  std::string_view name() const override { return "DefaultPreemption"; }

  PostFilterResult post_filter(const PostFilterInput& input) const override {
    PostFilterResult result;
    result.requeue_plugins.emplace(name());
    if (auto reason = ineligibility(input); !reason.empty()) {
      result.status = PluginStatus::unschedulable("preemption: " + reason);
      return result;
    }
    Diagnosis dry_run;
    dry_run.absent_nodes = PluginStatus::unresolvable("Preemption is not helpful for scheduling");
    auto& candidates = result.preemption.candidates = find_candidates(input, dry_run);
    if (!candidates.empty()) {
      if (auto status = review(input, candidates); !status.is_success()) {
        result.requeue_plugins.emplace(kExtenderName);
        return {.status = std::move(status), .requeue_plugins = std::move(result.requeue_plugins)};
      }
      std::iter_swap(candidates.begin(), std::ranges::min_element(candidates, does_less_harm));
      for (auto& one : candidates) one.is_among_best = !does_less_harm(candidates.front(), one);
      if (reports_placement_) {
        result.status.reasons.push_back(
            fmt::format("preemption: found a potential placement for pod on node {}, preempting {} victims",
                        candidates.front().node->name, candidates.front().victims.size()));
      }
      return result;
    }
    // A filter that stood in the way of preemption may relent before the one that rejected the pod first.
    result.requeue_plugins = dry_run.unschedulable_plugins;
    result.is_nomination_cleared = true;
    auto text = fit_error_text(dry_run, input.snapshot.nodes.size());
    result.status = PluginStatus::unschedulable("preemption: " + text);
    return result;
  }

  std::span<const EventInterest> interests() const override {
    static constexpr EventInterest kInterests[] = {
        {EventSource::kAssignedPod, action::kDelete},
        {EventSource::kPendingPod, action::kAny},
        {EventSource::kNode, action::kDelete | action::kUpdateNodeLabel | action::kUpdateNodeTaint |
                                 action::kUpdateNodeAllocatable | action::kUpdateOther},
    };
    return kInterests;
  }

  // A nominated pod waits for what happens on its node, unless its spec changes or it loses its nomination.
  bool is_worth_retrying(const PodInfo& pod, const ClusterEvent& event) const override {
    const auto& nominated = pod.pod->status.nominatedNodeName;
    if (event.source == EventSource::kNode) return event.node_before->metadata.name == nominated;
    const auto& before = *event.pod_before->pod;
    if (event.source == EventSource::kAssignedPod) return !nominated.empty() && before.spec.nodeName == nominated;
    if (nominated.empty()) return !before.status.nominatedNodeName.empty();
    return before.metadata.generation != event.pod_after->pod->metadata.generation;
  }

 private:
  static PluginStatus review(const PostFilterInput& input, std::vector<PreemptionCandidate>& candidates) {
    if (!input.review) return PluginStatus::success();
    const auto status = input.review(candidates);
    if (!status.is_success()) return PluginStatus::error("preemption: " + status.message());
    for (auto& candidate : candidates) std::ranges::stable_sort(candidate.victims, is_more_important);
    return candidates.empty() ? PluginStatus::unschedulable("preemption: no candidate node for preemption") : status;
  }

  static std::string ineligibility(const PostFilterInput& input) {
    const auto& pod = *input.pod.pod;
    if (pod.spec.preemptionPolicy == "Never") return "not eligible due to preemptionPolicy=Never.";
    const auto* node = input.snapshot.find(pod.status.nominatedNodeName);
    if (node == nullptr || is_unresolvable(input.diagnosis, *node)) return "";
    for (const auto& other : node->pods) {
      if (other->priority < input.pod.priority && is_being_preempted(*other->pod)) {
        return "not eligible due to a terminating pod on the nominated node.";
      }
    }
    return "";
  }

  static bool is_unresolvable(const Diagnosis& diagnosis, const NodeInfo& node) {
    const PluginStatus* status = &diagnosis.absent_nodes;
    for (const auto& verdict : diagnosis.nodes) {
      if (verdict.node == &node) status = &verdict.status;
    }
    return status->code == PluginStatus::Code::kUnschedulableAndUnresolvable;
  }

  static bool is_being_preempted(const api::Pod& pod) {
    const auto* target = api::find_condition(pod.status.conditions, "DisruptionTarget");
    return !pod.metadata.deletionTimestamp.empty() && target != nullptr && target->status == "True" &&
           target->reason == "PreemptionByScheduler";
  }

  // In a large cluster it stops when it has enough candidates, if one of them violates no budget.
  std::vector<PreemptionCandidate> find_candidates(const PostFilterInput& input, Diagnosis& dry_run) const {
    std::vector<const NodeInfo*> nodes;
    for (const auto& verdict : input.diagnosis.nodes) {
      if (verdict.status.code == PluginStatus::Code::kUnschedulable) nodes.push_back(verdict.node);
    }
    const auto enough = std::max<std::int64_t>(std::ssize(nodes) * args_.minCandidateNodesPercentage / 100,
                                               args_.minCandidateNodesAbsolute);
    if (std::ssize(nodes) > enough) std::ranges::rotate(nodes, nodes.begin() + input.rng.below(nodes.size()));
    std::vector<PreemptionCandidate> candidates;
    bool is_one_within_budgets = false;
    for (const NodeInfo* node : nodes) {
      PreemptionCandidate candidate{node};
      if (auto status = select_victims(input, candidate); !status.is_success()) {
        dry_run.add_rejector(status);
        dry_run.nodes.push_back({node, std::move(status)});
        continue;
      }
      is_one_within_budgets = is_one_within_budgets || candidate.budget_violations == 0;
      candidates.push_back(std::move(candidate));
      if (is_one_within_budgets && std::ssize(candidates) >= enough) break;
    }
    return candidates;
  }

  // Removes all pods of lower priority from a copy of the node, then puts back as many as still leave room: first
  // those that a budget protects, and the more important before the less important.
  PluginStatus select_victims(const PostFilterInput& input, PreemptionCandidate& candidate) const {
    std::vector<PodInfoPtr> lower;
    for (const auto& other : candidate.node->pods) {
      if (other->priority < input.pod.priority) lower.push_back(other);
    }
    if (lower.empty()) return no_victims_;
    NodeInfo trial = *candidate.node;
    for (const auto& other : lower) trial.suppose(other, -1);
    if (auto status = input.run_filters(trial); !status.is_success()) return status;
    std::ranges::stable_sort(lower, is_more_important);
    const auto pdbs = exceeded_pdbs(lower, input.snapshot.objects);
    for (const bool protection : {true, false}) {
      for (std::size_t i = 0; i < lower.size(); ++i) {
        if ((pdbs[i] != nullptr) != protection) continue;
        trial.suppose(lower[i], 1);
        if (input.run_filters(trial).is_success()) continue;
        trial.suppose(lower[i], -1);
        candidate.victims.push_back(lower[i]);
        if (protection) ++candidate.budget_violations;
      }
    }
    std::ranges::stable_sort(candidate.victims, is_more_important);
    return candidate.victims.empty() ? no_victims_ : PluginStatus::success();
  }

  const DefaultPreemptionArgs args_;
  const bool reports_placement_;
  const PluginStatus no_victims_ = PluginStatus::unresolvable("No preemption victims found for incoming pod");
};

template <>
std::unique_ptr<Plugin> make_plugin<DefaultPreemption>(const PluginArgs& args) {
  return std::make_unique<DefaultPreemption>(args.DefaultPreemption, args.gates);
}

}  // namespace kubeloop::scheduler
