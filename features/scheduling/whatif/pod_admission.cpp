// Compares each pod of the dump with its template, keeps what all pods of a workload agree on, and repeats that.
#include "features/scheduling/whatif/pod_admission.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "features/scheduling/import/start_times.hpp"
#include "features/scheduling/whatif/other_schedulers.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/diagnosis/evidence.hpp"
#include "scenario-runner/diagnosis/workload_state.hpp"
#include "scenario-runner/views/questions/explain.hpp"
#include "scheduler/config/configuration.hpp"

namespace kubeloop::simulator {
namespace {

using api::member_of;
using diagnosis::Part;
using nlohmann::json;

std::string admitted_name(const json& object) {
  return dump_kind(object) + " " + names_in_dump(object);
}

std::string namespace_in_name(const std::string& workload) {
  const auto begin = workload.find(' ') + 1;
  return workload.substr(begin, workload.find('/') - begin);
}

// "" if it has no controller.
std::string controller_name(const json& object) {
  for (const json& owner : member_of(member_of(object, "metadata"), "ownerReferences")) {
    if (member_of(owner, "controller") == true)
      return fmt::format("{} {}/{}", api::text_at(owner, "kind"), Part(object).space(), api::text_at(owner, "name"));
  }
  return "";
}

std::int64_t annotated_seconds(const json& object, const char* annotation) {
  return std::max<std::int32_t>(leading_number<std::int32_t>(annotation_of(object, annotation)), 0);
}

std::string unlike_template(std::string_view key, const std::string& workload) {
  return fmt::format("the {} that pods of {} have unlike their template, as from a webhook or a VPA",
                     name_of_change(key), workload);
}

bool asks_for_resource(const json& spec, const std::string& resource) {
  const auto asks = [&resource](const json& container) {
    return member_of(member_of(container, "resources"), "limits").contains(resource);
  };
  return resource.contains('/') && (std::ranges::any_of(member_of(spec, "containers"), asks) ||
                                    std::ranges::any_of(member_of(spec, "initContainers"), asks));
}

// The lower of two middle values, since a pod that has lost its readiness once looks slower than it was.
std::int64_t median_seconds(std::vector<std::int64_t> values) {
  std::ranges::sort(values);
  return values.empty() ? 0 : values[(values.size() - 1) / 2];
}

}  // namespace

PodAdmission::PodAdmission(Dump& dump, std::vector<Release>& releases, const WhatIfQuestion& question) {
  const auto configuration =
      question.config.empty() ? scheduler::Configuration() : scheduler::parse_configuration(question.config).value();
  for (const auto& profile : configuration.profiles) profiles_.push_back(profile.schedulerName);
  std::map<std::string, const json*> owners;
  std::set<std::string> limited;  // namespaces
  for (const json& object : dump.objects) {
    const std::string kind = dump_kind(object);
    if (kind == "Node") learn_node(object);
    if (kind == "LimitRange") limited.insert(Part(object).space());
    if (kind == "Pod" || is_custom_object(object) || pod_like(object).is_null()) continue;
    owners[admitted_name(object)] = &object;
    learn_owner(object);
  }
  for (json& object : dump.objects) {
    if (dump_kind(object) != "Pod") continue;
    const auto owner = owners.find(controller_name(object));
    learn_pod(object, owner == owners.end() ? nullptr : owner->second);
    // A pod that waits in the real cluster waits here too, and takes no room.
    const bool is_of_gke = api::text_at(object["spec"], "schedulerName").starts_with("gke.io/");
    if (object["spec"].contains("nodeName") || (is_of_gke && !object["spec"].contains("schedulingGates")))
      is_needed_ |= hand_to_our_scheduler(object, profiles_, "");
  }
  for (auto& [name, workload] : workloads_)
    workload.start_seconds = std::max(workload.probe_delay, median_seconds(workload.ready_after));
  learn_namespaces();
  for (Release& release : releases) learn_release(release, limited.contains(Part(release.written).space()));
  const auto changes_pods = [](const auto& one) {
    return one.second.start_seconds > 0 || (one.second.changes && !one.second.changes->empty());
  };
  const auto may_be_resource = [](const std::string& key) { return key.contains('/'); };
  is_needed_ |= std::ranges::any_of(workloads_, changes_pods) ||
                (tolerates_extended_resources_ && std::ranges::any_of(taint_keys_, may_be_resource));
}

void PodAdmission::learn_node(const json& node) {
  tolerates_extended_resources_ |= is_of_managed_cluster(node);
  for (const json& taint : lasting_taints(node)) {
    const std::string& key = api::text_at(taint, "key");
    if (api::text_at(taint, "effect") == "NoSchedule" && !key.starts_with("node-role.")) taint_keys_.insert(key);
  }
}

void PodAdmission::learn_owner(const json& owner) {
  std::string name = admitted_name(owner);
  if (dump_kind(owner) == "ReplicaSet") {
    const std::string parent = controller_name(owner);
    parents_[name] = parent.starts_with("Deployment ") ? parent : name;
    name = parents_[name];
  }
  Workload& workload = workloads_[name];
  workload.probe_delay = std::max(workload.probe_delay, annotated_seconds(owner, kProbeDelayAnnotation));
  json pod = pod_like(owner);
  is_needed_ |= hand_to_our_scheduler(pod, profiles_, "");
}

void PodAdmission::learn_pod(const json& pod, const json* owner) {
  const std::string name = workload_of(pod);
  Workload& workload = workloads_[name];
  workload.probe_delay = std::max(workload.probe_delay, annotated_seconds(pod, kProbeDelayAnnotation));
  if (!annotation_of(pod, kReadyAfterAnnotation).empty())
    workload.ready_after.push_back(annotated_seconds(pod, kReadyAfterAnnotation));
  if (owner == nullptr) return;
  const std::string kind = dump_kind(*owner);
  AdmittedChanges changes = changes_between(*Part(*owner)["spec"]["template"]["spec"], pod["spec"]);
  std::erase_if(changes, [&](const auto& one) {
    const auto& [key, change] = one;
    if (key.starts_with("tolerations/") && asks_for_resource(pod["spec"], api::text_at(change.after, "key"))) {
      tolerates_extended_resources_ = true;
      return true;
    }
    if (kind == "DaemonSet" && name_of_change(key) != "requests") return true;  // its controller places the pods
    // The template of any other kind may be newer than the pod.
    const bool may_be_outdated = !kind.starts_with("Replica") && !change.before.is_null();
    if (may_be_outdated) scoped_notes_[unlike_template(key, name)].insert(name);
    return may_be_outdated;
  });
  if (!workload.changes) workload.changes = changes;
  for (const auto& [key, change] : AdmittedChanges(*workload.changes)) {
    if (changes.contains(key) && changes.at(key) == change) continue;
    workload.changes->erase(key);
    scoped_notes_[unlike_template(key, name)].insert(name);
  }
  for (const auto& [key, change] : changes) {
    if (!workload.changes->contains(key)) scoped_notes_[unlike_template(key, name)].insert(name);
  }
}

// PodNodeSelector, Fargate profiles and many policies work by namespace.
void PodAdmission::learn_namespaces() {
  for (const auto& [name, workload] : workloads_) {
    if (!workload.changes || name.starts_with("DaemonSet ")) continue;
    AdmittedChanges& shared = namespaces_.try_emplace(namespace_in_name(name), *workload.changes).first->second;
    std::erase_if(shared, [&own = *workload.changes](const auto& one) {
      const auto& [key, change] = one;
      const bool is_of_workload =
          name_of_change(key) == "requests" || key.starts_with("affinity/pod") || key == "topologySpreadConstraints";
      return is_of_workload || !change.before.is_null() || !own.contains(key) || own.at(key) != change;
    });
  }
}

void PodAdmission::learn_release(Release& release, bool has_limit_range) {
  json pod = pod_like(release.written);
  if (pod.is_null() || (has_rollouts(dump_kind(release.written)) && !release.rolls_out)) return;
  const std::string name = admitted_name(release.written);
  Workload& workload = workloads_[name];
  // A shorter delay saves at most the difference.
  const std::int64_t delay = probe_delay_seconds(pod["spec"]);
  const std::int64_t saved = std::max<std::int64_t>(workload.probe_delay - delay, 0);
  workload.start_seconds = std::max(delay, workload.start_seconds - saved);
  workload.probe_delay = delay;
  const json reduced = pod_like(release.reduced);
  for (const auto& [key, change] : changes_that_miss(changes_for(name), member_of(reduced, "spec"))) {
    if (key.starts_with("tolerations/") || (has_limit_range && name_of_change(key) == "requests")) continue;
    notes_.insert(
        fmt::format("what admission makes of the new {} of {}: it has changed the old", name_of_change(key), name));
  }
  if (!workload.changes) {
    for (const auto& [key, change] : changes_for(name)) {
      notes_.insert(fmt::format("whether admission gives {} the {} of the other pods in its namespace: it does here",
                                name, name_of_change(key)));
    }
  }
  workload.queue = Part(release.written)["metadata"]["labels"][kQueueNameLabel].text();
  if (dump_kind(release.written) == "Job" && *Part(release.written)["spec"]["suspend"] == true) {
    if (workload.queue.empty()) notes_.insert("the pods of " + name + ": it is suspended");
    if (!workload.queue.empty()) release.reduced["spec"]["suspend"] = false;
  }
  is_needed_ |= hand_to_our_scheduler(pod, profiles_, workload.queue);
  if (const std::string& doubt = annotation_of(pod, kDoubtAnnotation); release.is_dry && !doubt.empty())
    notes_.insert(name + ": " + doubt);
}

std::string PodAdmission::workload_of(const json& pod) const {
  const Part one(pod);
  if (std::string owner = annotation_of(pod, kStandInAnnotation); owner.contains('/'))
    return owner.insert(owner.find('/'), " " + one.space());
  std::string name = controller_name(pod);
  if (name.empty()) return "Pod " + names_in_dump(pod);
  if (parents_.contains(name)) return parents_.at(name);
  const std::string suffix = "-" + one["metadata"]["labels"]["pod-template-hash"].text();
  if (!name.starts_with("ReplicaSet ") || !name.ends_with(suffix)) return name;
  const auto space = name.find(' ');
  return "Deployment" + name.substr(space, name.size() - suffix.size() - space);
}

const AdmittedChanges& PodAdmission::changes_for(const std::string& workload) const {
  static const AdmittedChanges kNone;
  const auto own = workloads_.find(workload);
  if (own != workloads_.end() && own->second.changes) return *own->second.changes;
  const auto shared = namespaces_.find(namespace_in_name(workload));
  return shared == namespaces_.end() || workload.starts_with("DaemonSet ") ? kNone : shared->second;
}

bool PodAdmission::knows_start_of(const std::string& workload) const {
  const auto found = workloads_.find(workload);
  return found != workloads_.end() && (found->second.probe_delay > 0 || !found->second.ready_after.empty());
}

// As ExtendedResourceToleration does, which EKS, GKE and AKS enable. Kueue may add any, from a ResourceFlavor.
void PodAdmission::tolerate(json& spec, bool is_queued) const {
  for (const std::string& key : taint_keys_) {
    if (!is_queued && !(tolerates_extended_resources_ && asks_for_resource(spec, key))) continue;
    const json toleration = {{"key", key}, {"operator", "Exists"}, {"effect", "NoSchedule"}};
    if (std::ranges::count(member_of(spec, "tolerations"), toleration) == 0) spec["tolerations"].push_back(toleration);
  }
}

json PodAdmission::admit(json pod) const {
  constexpr std::int64_t kMostProbes = 600;  // before the first that counts; each costs time here
  const std::string name = workload_of(pod);
  static const Workload kUnknown;
  const Workload& workload = workloads_.contains(name) ? workloads_.at(name) : kUnknown;
  json& spec = pod["spec"];
  const bool is_copy_of_admitted = !annotation_of(pod, kStandInAnnotation).empty();
  if (!is_copy_of_admitted) repeat_changes(changes_for(name), spec);
  tolerate(spec, !workload.queue.empty());
  hand_to_our_scheduler(pod, profiles_, workload.queue);
  if (workload.start_seconds > 0 && !member_of(spec, "containers").empty()) {
    spec["containers"][0]["readinessProbe"] = {{"tcpSocket", {{"port", 1}}},
                                               {"initialDelaySeconds", workload.start_seconds},
                                               {"periodSeconds", 1 + (workload.start_seconds / kMostProbes)}};
  }
  return pod;
}

}  // namespace kubeloop::simulator
