// Counts the running and the Ready pods of each workload, commit by commit.
#include "features/scheduling/whatif/census.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "apiserver/storage/object_header.hpp"
#include "controller-manager/framework/effects.hpp"
#include "kubelet-sim/kubelet/node/node_status.hpp"
#include "libs/api/node_rules.hpp"
#include "scenario-runner/diagnosis/evidence.hpp"
#include "scenario-runner/diagnosis/workload_state.hpp"

namespace kubeloop::simulator {
namespace {

using diagnosis::Part;

// Longer ones count as endless.
constexpr std::int64_t kLongestTimerSeconds = 3600, kLongestMinReadySeconds = 86'400;

std::string workload_name(std::string_view kind, std::string_view space, std::string_view name) {
  return fmt::format("{} {}/{}", kind, space, name);
}

std::string workload_name(const api::ObjectMeta& pod) {
  if (const std::string owner = controller_manager::entry_of(pod.annotations, kStandInAnnotation); !owner.empty())
    return workload_name(owner.substr(0, owner.find('/')), pod.namespace_, owner.substr(owner.find('/') + 1));
  const auto* owner = api::controller_of(pod);
  return owner == nullptr ? workload_name("Pod", pod.namespace_, pod.name)
                          : workload_name(owner->kind, pod.namespace_, owner->name);
}

}  // namespace

std::int64_t Census::Workload::wanted() const {
  if (!object) return std::ssize(names);
  if (replicas) return *replicas;
  const Part one(object->document()), spec = one["spec"];
  if (plural == "daemonsets") {  // if it tolerates the taints of a failed node, it still desires a pod there
    const Part status = one["status"];
    return status["desiredNumberScheduled"].number() -
           std::max<std::int64_t>(stranded - status["numberMisscheduled"].number(), 0);
  }
  return *spec["suspend"] == true ? 0 : std::min(spec["parallelism"].number(), spec["completions"].number(INT32_MAX));
}

bool Census::Pod::is_pinned() const {
  return workload->plural == "daemonsets" || view->metadata.annotations.contains(kPinnedAnnotation);
}

bool Census::Pod::has_controller() const {
  return api::controller_of(view->metadata) != nullptr || view->metadata.annotations.contains(kStandInAnnotation);
}

void Census::committed(const apiserver::Change& change, Instant at) {
  now_ = at;
  const auto& header = *change.header;
  const std::string plural = header.resource.substr(0, header.resource.find('.'));
  if (plural == "events" && apiserver::header_field(header, "reason") == "FailedCreate") {
    const Part event(change.object->document()), about = event["involvedObject"];
    workload_named(workload_name(about["kind"].text(), event.space(), about["name"].text())).refusal =
        event["message"].text();
  }
  if (plural == "events" && apiserver::header_field(header, "reason") == "NotTriggerScaleUp") {
    const Part event(change.object->document());
    if (const auto pod = by_uid_.find(event["involvedObject"]["uid"].text()); pod != by_uid_.end())
      pod->second->no_scale_up = " Autoscaler: " + event["message"].text();
  }
  if (change.revision > imported_ && !std::exchange(has_counted_, true)) {
    for (Pod& pod : pods_) count(pod);
  }
  if (plural == "events" || plural == "leases") return;
  if (plural == "pods") {
    last_change_ = at;
    take_pod(change);
    return;
  }
  const std::string key = header.namespace_ + "/" + header.name;
  objects_[plural][key] = change.object;
  if (change.kind == apiserver::Change::Kind::kDelete) objects_[plural].erase(key);
  if (plural == "persistentvolumeclaims" || plural == "volumeattachments") storage_changes_.emplace(plural, key);
  const std::string_view group = std::string_view(header.resource).substr(plural.size());
  if (is_workload_resource(plural) && (group.empty() || group == ".apps" || group == ".batch"))
    take_workload(change, plural);
  if (plural == "nodes") take_node(change);
  if (header.resource == "services" || header.resource == "poddisruptionbudgets.policy")
    take_selector(change, plural != "services");
}

void Census::take_selector(const apiserver::Change& change, bool is_budget) {
  const Part object(change.object->document()), selector = object["spec"]["selector"];
  if (!selector || (!is_budget && (*selector).empty())) return;
  SelectedPods::Selection wanted{object.space(), {}, (*selector).dump(), is_budget};
  wanted.selector = api::view_of<api::SelectorSpec>(is_budget ? *selector : nlohmann::json{{"matchLabels", *selector}});
  wanted.desired = object["status"]["desiredHealthy"].number();
  selected_.set(workload_name(is_budget ? "PDB" : "Service", object.space(), object.name()), wanted, seconds_at(now_));
}

void Census::take_node(const apiserver::Change& change) {
  const auto node = change.object->view<api::Node>().value();
  const std::string& name = node->metadata.name;
  if (change.revision <= imported_ &&
      controller_manager::entry_of(node->metadata.annotations, kubelet_sim::kKubeletAnnotation) == "none")
    dead_.insert(name);
  const std::string pool = controller_manager::entry_of(node->metadata.annotations, scheduler::kAddedToAnnotation);
  zones_[name] = controller_manager::entry_of(node->metadata.labels, "topology.kubernetes.io/zone");
  if (!pool.empty() && change.previous == 0) scaled_.push_back({name, pool, zones_[name], seconds_at(now_)});
  evicting_taints_.erase(name);
  for (const auto& taint : node->spec.taints) {
    if (taint.effect == "NoExecute") evicting_taints_[name].push_back(taint);
  }
  if (is_dead(name) && evicting_taints_.contains(name)) tainted_.try_emplace(name, now_);
}

Census::Workload& Census::workload_named(const std::string& name) {
  const auto parent = parents_.find(name);
  const auto [entry, is_new] = workloads_.try_emplace(parent == parents_.end() ? name : parent->second);
  if (is_new) entry->second = {.name = entry->first, .timeline = {{0, 0}}};
  return entry->second;
}

void Census::take_workload(const apiserver::Change& change, const std::string& plural) {
  const Part object(change.object->document()),
      owner = object["metadata"]["ownerReferences"].find("kind", "Deployment");
  const std::string name = workload_name(object.kind(), object.space(), object.name());
  min_ready_seconds_ = std::max(min_ready_seconds_, object["spec"]["minReadySeconds"].number());
  Workload& workload = parents_.contains(name) ? workloads_[name] : workload_named(name);
  workload.plural = plural;
  workload.object = owner ? nullptr : change.object;
  if (plural != "daemonsets" && plural != "jobs") workload.replicas = object["spec"]["replicas"].number();
  if (!owner || !parents_.emplace(name, workload_name("Deployment", object.space(), owner["name"].text())).second)
    return;
  if (change.previous == 0) return;
  for (Pod& pod : pods_) {  // it is adopted
    if (pod.workload == &workload) count(pod);
  }
}

void Census::take_pod(const apiserver::Change& change) {
  Pod*& pod = by_uid_[change.header->uid];
  const bool is_new = pod == nullptr;
  if (is_new) pod = &pods_.emplace_back(Pod{.created = now_});
  pod->view = change.object->view<api::Pod>().value();
  pod->is_deleted = change.kind == apiserver::Change::Kind::kDelete;
  if (is_new && change.revision <= imported_) {
    pod->fate.from = pod->view->spec.nodeName;
    change.object->forget();
    return;  // it is counted when its owner is there too
  }
  count(*pod);
  if (!is_new) return;
  pod->fate.origin = PodFate::Origin::kNew;
  constexpr std::int64_t kSpareCreations = 100, kCreationsPerPod = 20;
  if (++pod->workload->created > kSpareCreations + (kCreationsPerPod * pod->workload->most_pods))
    runaway_ = workload_name(pod->view->metadata);
}

void Census::count(Pod& pod) {
  const api::Pod& view = *pod.view;
  const auto add = [&pod](int sign) {
    pod.workload->pods += pod.counts ? sign : 0;
    pod.workload->running += pod.is_running ? sign : 0;
    pod.workload->ready += pod.is_ready ? sign : 0;
    pod.workload->stranded += pod.is_stranded ? sign : 0;
    pod.workload->unbound += pod.is_unbound ? sign : 0;
  };
  Workload& workload = workload_named(workload_name(view.metadata));
  if (pod.workload != nullptr) add(-1);
  if (pod.workload != nullptr && pod.workload != &workload) pod.workload->names.erase(view.metadata.name);
  pod.workload = &workload;
  const bool has_counted = pod.counts, is_leaving = leaving_.contains(view.spec.nodeName);
  const auto* ready = api::find_condition(view.status.conditions, "Ready");
  pod.counts =
      !pod.is_deleted && view.metadata.deletionTimestamp.empty() && !view.is_terminal() && !is_dead(view.spec.nodeName);
  pod.is_running = pod.counts && view.status.phase == "Running";
  pod.is_ready = pod.counts && ready != nullptr && ready->status == "True";
  if (is_dead(view.spec.nodeName) && !std::exchange(pod.was_on_dead_node, true)) stranded_.push_back(&pod);
  pod.is_stranded = !pod.is_deleted && is_dead(view.spec.nodeName) && !deleted_.contains(view.spec.nodeName);
  if (!pod.evicted && (pod.is_deleted || !view.metadata.deletionTimestamp.empty())) pod.evicted = now_;
  if (pod.is_unbound) pod.bound = now_;
  pod.is_unbound = pod.counts && view.spec.nodeName.empty();
  add(1);
  count_ready(pod, workload.name);
  if (!workload.object) workload.names.insert(view.metadata.name);
  if (view.status.phase == "Failed" && !view.status.message.empty()) workload.refusal = view.status.message;
  workload.most_pods = std::max(workload.most_pods, workload.pods);
  if (has_begun_) extend_timeline(workload.timeline, seconds_at(now_), workload.ready);
  if (is_leaving && pod.is_pinned()) {  // it goes with its node
    workload.names.erase(view.metadata.name);
  } else if (has_counted != pod.counts) {
    workload.is_touched = true;
    pod.is_displaced = is_leaving && has_counted;
  }
}

void Census::count_ready(Pod& pod, const std::string& workload) {
  const api::ObjectMeta& metadata = pod.view->metadata;
  auto* const peers = pod.is_ready ? &selected_.peers_of(metadata) : nullptr;
  if (peers != nullptr) peers->second.workloads.insert(workload);
  auto* const before = std::exchange(pod.peers, peers);
  if (peers == before) return;
  if (peers != nullptr) selected_.count(metadata.namespace_, *peers, 1, seconds_at(now_));
  if (before != nullptr) selected_.count(metadata.namespace_, *before, -1, seconds_at(now_));
}

void Census::begin_change(Instant now) {
  const bool is_first = !std::exchange(has_begun_, true);
  began_ = now_ = now;
  scaled_.clear();
  selected_.begin();
  for (const auto& [pod, seconds] : pods_before_eviction()) pod->workload->awaited_eviction = true;
  for (auto& [name, workload] : workloads_) {
    if (is_first) workload.original = workload.object;
    workload.timeline = {{0, workload.ready}};
    workload.missing_before = std::max<std::int64_t>(workload.wanted() - workload.running, 0);
    workload.running_before = workload.running;
    workload.unbound_before = workload.unbound;
    workload.is_touched = workload.must_roll_out = false;
  }
  for (Pod& pod : pods_) {
    pod.fate = {.from = pod.fate.origin == PodFate::Origin::kNew ? pod.view->spec.nodeName : pod.fate.from};
    pod.is_displaced = pod.is_victim = false;
    pod.created = now;
  }
}

void Census::note_rollouts_finished() {
  for (auto& [name, workload] : workloads_) workload.has_rolled_out = true;
}

void Census::note_release(const Release& release) {
  const Part one(release.reduced);
  if (!has_rollouts(one.kind())) return;
  Workload& workload = workload_named(workload_name(one.kind(), one.space(), one.name()));
  const Part status = workload.object ? Part(workload.object->document())["status"] : Part();
  const bool is_under_way = one.kind() == "Deployment" && *one["spec"]["paused"] != true &&
                            status["updatedReplicas"].number() < status["replicas"].number();
  workload.must_roll_out = release.rolls_out || is_under_way;
}

void Census::note_removal(const std::set<std::string>& nodes, Instant now, bool are_dead, bool stay) {
  now_ = now;
  leaving_.insert(nodes.begin(), nodes.end());
  if (are_dead) dead_.insert(nodes.begin(), nodes.end());
  if (are_dead && !stay) deleted_.insert(nodes.begin(), nodes.end());
  for (Pod& pod : pods_) {
    if (nodes.contains(pod.view->spec.nodeName)) count(pod);
  }
}

void Census::note_preemption(const std::string& uid, const std::string& victim) {
  by_uid_.at(victim)->is_victim = true;
  by_uid_.at(uid)->fate.victims.insert(by_uid_.at(victim)->key());
}

Duration Census::longest_timer() const {
  std::int64_t seconds = 0;
  for (const Pod& pod : pods_) {
    if (pod.counts || pod.is_deleted) continue;
    const auto& spec = pod.view->spec;
    if (!is_dead(spec.nodeName))
      seconds = std::max<std::int64_t>(seconds, spec.terminationGracePeriodSeconds.value_or(0));
    if (!pod.view->metadata.deletionTimestamp.empty()) continue;
    for (const auto& toleration : spec.tolerations)
      seconds = std::max(seconds, toleration.tolerationSeconds.value_or(0));
  }
  for (const auto& [pod, tolerated] : pods_before_eviction()) seconds = std::max(seconds, tolerated);
  return std::chrono::seconds(
      std::max(std::min(seconds, kLongestTimerSeconds), std::min(min_ready_seconds_, kLongestMinReadySeconds)));
}

std::vector<std::pair<const Census::Pod*, std::int64_t>> Census::pods_before_eviction() const {
  std::vector<std::pair<const Pod*, std::int64_t>> found;
  if (std::ranges::all_of(evicting_taints_, [this](const auto& one) { return is_dead(one.first); })) return found;
  for (const Pod& pod : pods_) {
    if (!pod.counts || !evicting_taints_.contains(pod.view->spec.nodeName)) continue;
    const auto& tolerations = pod.view->spec.tolerations;
    std::int64_t seconds = INT64_MAX;
    for (const auto& taint : evicting_taints_.at(pod.view->spec.nodeName)) {
      const auto used = std::ranges::find_if(tolerations, [&](const auto& one) { return api::tolerates(one, taint); });
      if (used != tolerations.end()) seconds = std::min(seconds, used->tolerationSeconds.value_or(INT64_MAX));
    }
    if (seconds <= kLongestTimerSeconds) found.emplace_back(&pod, seconds);
  }
  return found;
}

}  // namespace kubeloop::simulator
