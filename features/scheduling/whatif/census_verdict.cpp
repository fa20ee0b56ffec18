// Judges the workloads, and pairs each pod that had to leave with its replacement. Declared in census.hpp.
#include <fmt/format.h>

#include <algorithm>

#include "controller-manager/framework/effects.hpp"
#include "features/scheduling/whatif/census.hpp"
#include "scenario-runner/diagnosis/workload_state.hpp"
#include "scenario-runner/diagnosis/evidence.hpp"
#include "scheduler/framework/pod_index.hpp"

namespace kubeloop::simulator {
namespace {

Availability availability_of_workload(const Census::Workload& workload, double end) {
  Availability one = availability_of(workload.timeline, end);
  one.wanted = workload.wanted();
  one.pending = std::max<std::int64_t>(workload.unbound - workload.unbound_before, 0);
  one.missing = std::max<std::int64_t>({one.wanted - workload.running - workload.missing_before,
                                        std::min(one.wanted, workload.running_before) - workload.running, 0});
  const bool starts_from_zero =
      workload.object && !workload.must_roll_out && workload.running_before + workload.missing_before == 0;
  if (starts_from_zero && one.missing > 0 && one.after == 0 && !one.down) one.down = {{{0, end}}, true};
  // Nobody waits for the pods of a Job, or for those that are no longer wanted.
  // A DaemonSet wants none if it has no node left, which is no decision to scale it down.
  if (workload.name.starts_with("Job ") || (one.wanted == 0 && workload.plural != "daemonsets")) one.down = {};
  return one;
}

}  // namespace

std::string Census::why_not_running(const api::Pod& pod) {
  const auto is_disk = [](const api::Volume& volume) { return volume.persistentVolumeClaim || volume.ephemeral; };
  if (!pod.spec.nodeName.empty()) {
    return "it does not start on " + pod.spec.nodeName +
           (std::ranges::any_of(pod.spec.volumes, is_disk)
                ? ": a volume may still be attached to another node, or its driver is missing"
                : "");
  }
  if (const auto* tried = api::find_condition(pod.status.conditions, "PodScheduled")) return tried->message;
  return fmt::format(
      "it was not tried: \"{}\" has no profile here (see --scheduler-config), or a ResourceClaim is missing",
      pod.spec.schedulerName);
}

std::vector<Census::Problem> Census::problems() const {
  std::vector<Problem> found;
  if (has_runaway()) found.push_back({runaway_ + " creates pods that fail or are evicted, without end"});
  for (const auto& [name, workload] : workloads_) {
    // The status of a DaemonSet can count a failed node for ever.
    const bool has_stale_status = workload.plural == "daemonsets" && workload.stranded > 0 && !leaving_.empty();
    const auto rollout = workload.must_roll_out && workload.object && !has_stale_status
                             ? workload_state(workload.plural, workload.object->document())
                             : WorkloadState{"", true};
    if (!rollout.is_complete) {
      found.push_back(
          {fmt::format("the rollout of {} does not finish: it {}", name, rollout.text), workload.has_rolled_out, name});
    } else if (workload.is_short()) {
      found.push_back({name.starts_with("Pod ")
                           ? name + " does not run"
                           : fmt::format("{} runs only {} of {} pods", name, workload.running, workload.wanted()),
                       true, name});
    }
  }
  for (const auto& [name, service] : selected_.all()) {
    const bool is_expected = service.before > 0 || (service.is_new && !excuses_new_services);
    if (service.ready == 0 && is_expected && !service.is_budget)
      found.push_back({name + " has no endpoint", true, name});
  }
  for (const auto& [pod, seconds] : pods_before_eviction()) {
    if (has_begun_ && !pod->workload->awaited_eviction)
      found.push_back({fmt::format("the pod {} tolerates a taint of {} for only {}s", pod->key(),
                                   pod->view->spec.nodeName, seconds)});
  }
  return found;
}

std::vector<std::string> Census::subjects() const {
  std::vector<std::string> names;
  for (const auto& [name, workload] : workloads_) {
    if (!parents_.contains(name)) names.push_back(name);
  }
  for (const auto& [name, selection] : selected_.all()) {
    if (!selection.is_budget) names.push_back(name);
  }
  return names;
}

std::vector<std::string> Census::subjects_with_budgets() const {
  std::set<std::string> names;
  for (const auto& [name, selection] : selected_.all()) {  // the PDBs sort before the Services
    auto members = selected_.workloads_in(selection);
    if (selection.is_budget) {
      names.merge(members);
    } else if (std::ranges::any_of(members, [&names](const std::string& member) { return names.contains(member); })) {
      names.insert(name);
    }
  }
  return {names.begin(), names.end()};
}

bool Census::has_lost_endpoints(const std::string& service) const {
  const auto found = selected_.all().find(service);
  if (found == selected_.all().end() || !has_begun_) return false;
  return found->second.ready == 0 && (found->second.was_ready || !found->second.is_new);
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
    if (!now->is_running) fate.why = why_not_running(*now->view) + (now->is_unbound ? now->no_scale_up : "");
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

void Census::describe(WhatIfAnswer& answer, Instant now) const {
  answer.length = seconds_at(now);
  answer.scaled.insert(answer.scaled.end(), scaled_.begin(), scaled_.end());
  std::set<std::string_view> scaled;
  for (const auto& node : scaled_) scaled.insert(node.name);
  std::unordered_map<const Workload*, std::vector<const Pod*>> members;
  for (const Pod& pod : pods_) {
    const bool has_stayed = pod.counts && !pod.workload->is_touched && !pod.fate.from.empty();
    if (has_stayed) continue;
    members[pod.workload].push_back(&pod);
    if (scaled.contains(pod.view->spec.nodeName) && !pod.is_pinned())
      answer.longest_wait = std::max(answer.longest_wait, seconds_at(pod.bound) - seconds_at(pod.created));
  }
  for (const auto& [name, workload] : workloads_) {
    if (members.contains(&workload)) describe_pods(members[&workload], answer);
    const auto is_about_it = [&name](const std::string& problem) { return problem.contains(name + " "); };
    if (!workload.refusal.empty() &&
        (std::ranges::any_of(answer.problems, is_about_it) || std::ranges::any_of(answer.accepted, is_about_it)))
      answer.refusals.push_back(name + ": " + workload.refusal);
    const bool is_foreign = !workload.object && !name.starts_with("Pod ") && !name.starts_with("Replica") &&
                            !name.starts_with("StatefulSet ");
    if (is_foreign && workload.is_touched)
      answer.notes.push_back("whether " + name + " replaces its pods: a placeholder controller does that here");
    if (workload.must_roll_out && workload.plural == "daemonsets" && workload.wanted() == 0)
      answer.notes.push_back("the pods of " + name + ": it fits on no node");
    const bool loses_daemons = workload.plural == "daemonsets" && workload.timeline.size() > 1 &&
                               (describes_daemons || time_below(workload.timeline, 1, answer.length));
    if (workload.is_touched || workload.must_roll_out || workload.is_short() || loses_daemons)
      answer.workloads[name] = availability_of_workload(workload, answer.length);
    if (!answer.workloads.contains(name)) continue;
    answer.workloads[name].story = story_of(workload, members[&workload]);
  }
  describe_selections(answer);
  if (answer.is_fine() && !excuses_new_services) describe_emptied_budgets(answer);
}

// No simulated failure needs to show this mistake, because a drain only gets faster.
void Census::describe_emptied_budgets(WhatIfAnswer& answer) const {
  for (const auto& [name, selection] : selected_.all()) {
    if (!selection.is_budget || !selected_.workloads_in(selection).empty()) continue;
    if (selection.has_new_selector && selection.before > 0) {
      answer.problem_subjects[name + " no longer selects any pod"] = name;
      continue;
    }
    const auto would_select = [&its = selection](const auto& workload) {
      if (!workload.second.object) return false;
      const diagnosis::Part owner(workload.second.object->document());
      const auto labels = owner["spec"]["template"]["metadata"]["labels"];
      return owner.space() == its.namespace_ && labels &&
             scheduler::selects(its.selector, (*labels).template get<api::StringMap>());
    };
    if (selection.is_new && !excuses_new_services && std::ranges::none_of(workloads_, would_select))
      answer.problem_subjects[name + " selects no pod"] = name;
  }
}

void Census::describe_selections(WhatIfAnswer& answer) const {
  constexpr double kBudgetDelay = 0.5;  // until the status of a PDB follows a scale-down
  const auto keep_worse = [](Availability& one, const Shortage& below, const std::string& budget) {
    if (below.weight() > one.below_budget.weight()) std::tie(one.below_budget, one.budget) = std::tie(below, budget);
  };
  for (const auto& [name, selection] : selected_.all()) {  // the PDBs sort before the Services
    if (selection.timeline.size() <= 1 && !selection.is_new) continue;
    const Shortage below =
        selection.is_budget ? time_below(selection.timeline, 0, answer.length, kBudgetDelay) : Shortage();
    if (selection.is_budget && !below) continue;
    Availability service = selection.is_budget ? Availability() : availability_of(selection.timeline, answer.length);
    for (const auto& member : selected_.workloads_in(selection)) {
      if (!workloads_.contains(member) || parents_.contains(member)) continue;
      if (below && !answer.workloads.contains(member) && workloads_.at(member).timeline.size() > 1)
        answer.workloads[member] = availability_of_workload(workloads_.at(member), answer.length);
      const auto workload = answer.workloads.find(member);
      if (workload == answer.workloads.end()) continue;
      if (!selection.has_new_selector) service.story.workloads.push_back(member);
      keep_worse(workload->second, below, name.substr(name.find(' ') + 1));
      keep_worse(service, workload->second.below_budget, workload->second.budget);
    }
    if (selection.is_budget) continue;
    const bool stays_empty = selection.is_new && !selection.was_ready && !excuses_new_services;
    if (stays_empty) service.down = {{{selection.timeline.front().first, answer.length}}, true};
    answer.services[name] = std::move(service);
  }
}

}  // namespace kubeloop::simulator
