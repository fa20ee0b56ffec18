// Judges the workloads, and pairs each pod that had to leave with its replacement. Declared in census.hpp.
#include <fmt/format.h>

#include <algorithm>

#include "controller-manager/framework/effects.hpp"
#include "scenario-runner/diagnosis/workload_state.hpp"
#include "scenario-runner/scheduling/whatif/census.hpp"

namespace kubeloop::simulator {
namespace {

std::string why_not_running(const api::Pod& pod) {
  if (!pod.spec.nodeName.empty())
    return "it does not start on " + pod.spec.nodeName +
           ": a volume may still be attached to another node, or its driver is missing";
  if (const auto* tried = api::find_condition(pod.status.conditions, "PodScheduled")) return tried->message;
  return fmt::format("it was not tried: \"{}\" has no profile here (see --config), or a ResourceClaim is missing",
                     pod.spec.schedulerName);
}

}  // namespace

std::vector<std::string> Census::problems() const {
  std::vector<std::string> found;
  if (has_runaway()) found.push_back(runaway_ + " creates pods that fail or are evicted, without end");
  for (const auto& [name, workload] : workloads_) {
    // The status of a DaemonSet can count a failed node for ever.
    const bool has_stale_status = workload.plural == "daemonsets" && workload.stranded > 0 && !leaving_.empty();
    const auto rollout = workload.must_roll_out && workload.object && !has_stale_status
                             ? workload_state(workload.plural, workload.object->document())
                             : WorkloadState{"", true};
    if (!rollout.is_complete) {
      found.push_back(fmt::format("the rollout of {} does not finish: it {}", name, rollout.text));
    } else if (workload.is_short()) {
      found.push_back(name.starts_with("Pod ")
                          ? name + " does not run"
                          : fmt::format("{} runs only {} of {} pods", name, workload.running, workload.wanted()));
    }
  }
  for (const auto& [pod, seconds] : pods_before_eviction()) {
    if (has_begun_ && !pod->workload->awaited_eviction)
      found.push_back(fmt::format("the pod {} tolerates a taint of {} for only {}s", pod->key(),
                                  pod->view->spec.nodeName, seconds));
  }
  return found;
}

std::string Census::why_not_replaced(const Pod& pod) const {
  if (!pod.has_controller()) return "it has no controller, so nothing replaces it";
  if (!pod.workload->refusal.empty()) return pod.workload->refusal;
  if (pod.is_deleted || !is_dead(pod.view->spec.nodeName)) return "its controller has created no replacement";
  if (pod.view->metadata.deletionTimestamp.empty())
    return "it is not evicted: it tolerates an unreachable node, or too many nodes are down";
  return "it stays Terminating, and is not replaced until its node returns or is deleted (see --removal delete)";
}

// `pods` are those of one workload.
void Census::describe_pods(const std::vector<const Pod*>& pods, WhatIfAnswer& answer) const {
  using enum PodFate::Origin;
  const auto fate_of = [](const Pod& pod, const Pod* now) {
    PodFate fate = pod.fate;
    fate.has_controller = pod.has_controller();
    if (now == nullptr) return fate;
    fate.victims = now->fate.victims;
    if (now->is_running) fate.to = now->view->spec.nodeName;
    if (!now->is_running) fate.why = why_not_running(*now->view);
    return fate;
  };
  std::map<std::string, const Pod*> successors;
  for (const Pod* pod : pods) {
    if (pod->counts && pod->fate.origin == kNew) successors[pod->key()] = pod;
    if (pod->counts && pod->fate.origin == kPending && pod->fate.from.empty())
      answer.pods[pod->key()] = fate_of(*pod, pod);
  }
  for (const Pod* pod : pods) {
    if (pod->counts || pod->fate.from.empty() || !(pod->is_displaced || pod->is_victim)) continue;
    const bool keeps_name = !pod->workload->object || pod->workload->plural == "statefulsets";
    const auto next = keeps_name ? successors.find(pod->key()) : successors.begin();
    const Pod* successor = next == successors.end() ? nullptr : successors.extract(next).mapped();
    PodFate& fate = answer.pods[pod->key()] = fate_of(*pod, successor);
    fate.origin = pod->is_victim ? kEvicted : kRemovedNode;
    if (successor == nullptr) fate.why = why_not_replaced(*pod);
  }
  for (const auto& [key, pod] : successors) answer.pods[key] = fate_of(*pod, pod);
}

void Census::describe(WhatIfAnswer& answer) const {
  std::unordered_map<const Workload*, std::vector<const Pod*>> members;
  for (const Pod& pod : pods_) members[pod.workload].push_back(&pod);
  for (const auto& [name, workload] : workloads_) {
    describe_pods(members[&workload], answer);
    const auto is_about_it = [&name](const std::string& problem) { return problem.contains(name + " "); };
    if (!workload.refusal.empty() && std::ranges::any_of(answer.problems, is_about_it))
      answer.refusals.push_back(name + ": " + workload.refusal);
    const bool is_foreign = !workload.object && !name.starts_with("Pod ") && !name.starts_with("Replica") &&
                            !name.starts_with("StatefulSet ");
    if (is_foreign && workload.is_touched)
      answer.notes.push_back("whether " + name + " replaces its pods: a placeholder controller does that here");
    if (workload.must_roll_out && workload.plural == "daemonsets" && workload.wanted() == 0)
      answer.notes.push_back("the pods of " + name + ": it fits on no node");
    if (workload.is_touched || workload.must_roll_out)
      answer.workloads[name] = {workload.availability.before, workload.availability.lowest, workload.ready,
                                workload.wanted()};
  }
}

}  // namespace kubeloop::simulator
