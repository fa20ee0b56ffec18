// Finds room for a waiting pod, and the change that has made it. Declared in timeline.hpp.
#include <fmt/format.h>

#include <algorithm>

#include "features/scheduling/check/timeline.hpp"
#include "libs/api/node_rules.hpp"
#include "scenario-runner/language/rules_step.hpp"

namespace kubeloop::simulator {
namespace {

std::string changed_part_of(const api::Node& before, const api::Node& after) {
  const std::string& name = after.metadata.name;
  if (before.spec.unschedulable && !after.spec.unschedulable) return name + " is uncordoned";
  if (before.spec.taints != after.spec.taints) return "the taints of " + name + " change";
  return (before.metadata.labels != after.metadata.labels ? "the labels of " : "the resources of ") + name + " change";
}

std::string changed_part_of(const HeldPod& before, const HeldPod& after) {
  const api::PodSpec &was = before.pod->spec, &is = after.pod->spec;
  if (was.schedulingGates.size() > is.schedulingGates.size()) return "the gate of " + after.name() + " is removed";
  if (was.tolerations.size() < is.tolerations.size()) return after.name() + " gets a toleration";
  if (before.most != after.most) return after.name() + " is resized";
  const bool is_relabelled = before.pod->metadata.labels != after.pod->metadata.labels;
  return is_relabelled ? "the labels of " + after.name() + " change" : after.name() + " is changed";
}

// `held` does not have the change yet.
std::string seen_change_text(const SeenChange& seen, const HeldObjects& held) {
  using enum SeenChange::Kind;
  const apiserver::Header& header = *seen.change.header;
  const std::string name = seen.is_of_pod() ? seen.pod().name() : header.name;
  const bool is_deleted = seen.change.kind == apiserver::Change::Kind::kDelete;
  switch (seen.kind) {
    case kBinding:
    case kPodPlaced:
      return fmt::format("{} comes to {}", name, seen.after->node);
    case kEviction:
    case kPodTerminating:
      return name + " begins to terminate";
    case kPodGone:
    case kNodeGone:
      return name + (is_deleted ? " is deleted" : " ends");
    case kNodeAdded:
      return name + " joins";
    case kOther:
      return header.path() + (is_deleted ? " is deleted" : seen.change.previous == 0 ? " is created" : " changes");
    case kPodChanged:
      return changed_part_of(*seen.before, *seen.after);
    case kNodeChanged:
      return changed_part_of(*find_held(held.nodes, name), *seen.change.object->view<api::Node>().value());
    default:
      return name + " is created";
  }
}

std::string missed_by_pod_affinity(const LiftedObjection& lifted, const HeldPod& pod) {
  using enum SeenChange::Kind;
  const SeenChange& change = *lifted.change;
  if (change.kind == kNodeGone) return "InterPodAffinity overlooks that a node is deleted";
  if (change.is_of(pod)) return "InterPodAffinity overlooks new labels of the waiting pod (kubernetes#135394)";
  if (lifted.objection.detail == kOthersAntiAffinity) {
    return "InterPodAffinity overlooks the end of another pod's anti-affinity (kubernetes#134393)";
  }
  const auto& terms = required_affinity(*pod.pod);
  const bool was_companion = change.before && !change.before->node.empty() && !terms.empty() &&
                             selector_matches(terms.front().labelSelector.value_or(api::SelectorSpec()),
                                              change.before->pod->metadata.labels);
  if (lifted.objection.detail != kOwnAffinity || !was_companion) return "";
  return "InterPodAffinity overlooks that the last pod of a group with an affinity to itself is gone "
         "(kubernetes#141354)";
}

}  // namespace

bool has_scheduler_answer(const HeldPod& pod) {
  const auto* answer = api::find_condition(pod.pod->status.conditions, "PodScheduled");
  return answer != nullptr && answer->reason != "SchedulingGated";
}

bool surely_fits(const HeldObjects& held, const HeldPod& pod, const std::string& node, const SchedulerTraits& traits) {
  if (!objections_to(held, pod, node, BindingStage::kDecided).empty()) return false;
  const api::PodSpec& spec = pod.pod->spec;
  const std::string scheduler = spec.schedulerName.str();
  if (traits.with_default_spread.contains(scheduler) && spec.topologySpreadConstraints.empty() &&
      !pod.pod->metadata.labels.empty()) {
    return false;
  }
  const auto added = traits.added_affinity.find(scheduler);
  if (added != traits.added_affinity.end() &&
      !api::matches_any_term(added->second.nodeSelectorTerms, *find_held(held.nodes, node))) {
    return false;
  }
  std::optional<HeldObjects> with_nominees;
  for (const auto& [key, other] : held.pods()) {
    const bool is_nominee = other->node.empty() && other->pod->status.nominatedNodeName == node;
    if (!is_nominee || key == pod.key || other->priority() < pod.priority()) continue;
    if (!with_nominees) with_nominees = held;
    with_nominees->put_pod(other->pod, node);
  }
  return !with_nominees || objections_to(*with_nominees, pod, node, BindingStage::kDecided).empty();
}

std::string node_that_takes(const HeldObjects& held, const HeldPod& pod, const SchedulerTraits& traits) {
  const auto found =
      std::ranges::find_if(held.nodes, [&](const auto& node) { return surely_fits(held, pod, node.first, traits); });
  return found == held.nodes.end() ? "" : found->first;
}

bool may_fit_somewhere(const HeldObjects& held, const HeldPod& pod) {
  return std::ranges::any_of(
      held.nodes, [&](const auto& node) { return breaches_of(held, pod, node.first, BindingStage::kDecided).empty(); });
}

std::vector<LiftedObjection> lifted_objections(std::span<const SeenChange> all, std::size_t since, const HeldPod& pod,
                                               const std::string& node) {
  std::vector<LiftedObjection> lifted;
  HeldObjects held;
  for (const SeenChange& change : all.first(since)) change.apply_to(held);
  HeldPodPtr own = std::ranges::find_if(all, [&](const SeenChange& one) { return one.is_of(pod); })->after;
  std::vector<Objection> standing = objections_to(held, *own, node, BindingStage::kDecided);
  for (const SeenChange& change : all.subspan(since)) {
    const std::string text = standing.empty() ? "" : seen_change_text(change, held);
    change.apply_to(held);
    if (change.is_of(pod) && change.after) own = change.after;
    if (change.kind == SeenChange::Kind::kMinor) continue;
    auto present = objections_to(held, *own, node, BindingStage::kDecided);
    for (Objection& earlier : standing) {
      const auto is_same = [&](const Objection& one) {
        return one.plugin == earlier.plugin && one.detail == earlier.detail;
      };
      if (std::ranges::none_of(present, is_same)) lifted.push_back({std::move(earlier), &change, text});
    }
    standing = std::move(present);
  }
  return lifted;
}

std::string known_missed_retry(const LiftedObjection& lifted, const HeldPod& pod) {
  using enum SeenChange::Kind;
  if (lifted.objection.plugin == "InterPodAffinity") return missed_by_pod_affinity(lifted, pod);
  const SeenChange::Kind kind = lifted.change->kind;
  const auto* answer = api::find_condition(pod.pod->status.conditions, "PodScheduled");
  if (kind == kNodeAdded && answer != nullptr && answer->message.str().contains("exceed max volume count")) {
    return "NodeVolumeLimits overlooks a new node unless a new CSINode follows";
  }
  if (lifted.objection.plugin != "PodTopologySpread") return "";
  if (kind == kPodTerminating || kind == kEviction) return "PodTopologySpread overlooks that a pod begins to terminate";
  const bool selects_nodes = !pod.pod->spec.nodeSelector.empty() || api::required_terms(*pod.pod) != nullptr;
  if (kind != kNodeChanged || !selects_nodes) return "";
  return "PodTopologySpread overlooks that a node begins or ceases to match the pod's node affinity";
}

RuleViolation left_waiting(const HeldPod& pod, const std::string& node, std::span<const LiftedObjection> lifted) {
  RuleViolation found{kNothingWaits, "a pod was left waiting", "", {}};
  if (!lifted.empty()) {
    found.lines.push_back("At first, " + lifted.back().objection.text);
    found.lines.push_back("Then " + lifted.back().text);
  }
  found.lines.push_back(fmt::format("At rest, {} fits on {}, and is still Pending", pod.name(), node));
  const auto* answer = api::find_condition(pod.pod->status.conditions, "PodScheduled");
  if (!has_scheduler_answer(pod)) {
    found.lines.push_back("The scheduler has never answered it; its schedulerName is " +
                          pod.pod->spec.schedulerName.str());
  } else if (const std::string said = answer->message.str(); !said.empty()) {
    found.lines.push_back("The scheduler last said: " + std::string(trim(said.substr(0, said.find(". ")), ". ")));
  }
  return found;
}

}  // namespace kubeloop::simulator
