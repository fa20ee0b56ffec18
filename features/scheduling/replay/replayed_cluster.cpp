// Applies the objects and the decisions of a direct replay.
#include "features/scheduling/replay/replayed_cluster.hpp"

#include <algorithm>
#include <utility>

#include "clusters/spec/object_reference.hpp"
#include "features/scheduling/import/import.hpp"
#include "features/scheduling/schedulers/mirror.hpp"
#include "libs/api/device_rules.hpp"
#include "libs/api/patch/apply_patch.hpp"
#include "scheduler/devices/extended_resources.hpp"
#include "scheduler/run_plugins.hpp"

namespace kubeloop::simulator {
namespace {

using apiserver::Change;
using nlohmann::json;

std::string key_of_names(const std::string& namespace_, const std::string& name) {
  return namespace_.empty() ? name : namespace_ + "/" + name;
}

std::string key_of_metadata(const api::ObjectMeta& metadata) {
  return key_of_names(metadata.namespace_, metadata.name);
}

bool is_written_by_plugins(std::string_view plural) {
  return plural.starts_with("persistentvolume") || plural == api::kResourceClaims.plural;
}

}  // namespace

ReplayedCluster::ReplayedCluster(std::span<const scheduler::Profile> profiles, scheduler::QueueOptions options,
                                 const ReplayHooks& hooks)
    : hooks_(hooks), queue_(profiles, options, Instant(), &cache_.objects()) {
  scheduler::DeviceRules& rules = cache_.objects().devices.rules;
  rules = profiles.front().device_rules;
  rules.awaits_drivers = false;
}

void ReplayedCluster::put(const api::KindInfo& kind, std::string key, json object) {
  if (hooks_.observer != nullptr) report(make_change(kind, key, object));
  if (is_custom_object(object)) {
    if (hooks_.on_custom_object) hooks_.on_custom_object(object);
    return;
  }
  if (kind.plural == api::kPods.plural) {
    add_pod(std::make_shared<api::Pod>(api::view_of<api::Pod>(object)));
    return;
  }
  const json& metadata = object["metadata"];
  const std::string names = key_of_names(metadata.value("namespace", ""), metadata.value("name", ""));
  set_other(kind.plural, names, &object);
  if (is_written_by_plugins(kind.plural))
    writable_[kind.plural + "/" + names] = {&kind, std::move(key), std::move(object)};
}

void ReplayedCluster::begin() {
  has_begun_ = true;
  for (auto& change : arriving_.hold_back(std::exchange(first_changes_, {}), first_pods_)) report(std::move(change));
  pods_.reserve(first_pods_.size());
  for (auto& pod : std::exchange(first_pods_, {})) add_pod(std::move(pod));
}

void ReplayedCluster::let_arrive(const api::Pod& pod) {
  for (auto& change : arriving_.take_with(pod)) report(std::move(change));
}

void ReplayedCluster::apply(const Change& change, Instant now) {
  for (auto& late : arriving_.take_all()) report(std::move(late));
  now_ = now;
  const apiserver::Header& header = *change.header;
  const std::string plural = header.resource.substr(0, header.resource.find('.'));
  const std::string names = key_of_names(header.namespace_, header.name);
  json object = change.object->copy_document();
  if (is_custom_object(object)) {
    if (hooks_.on_custom_object && change.kind == Change::Kind::kPut) hooks_.on_custom_object(object);
    report(change);
    return;
  }
  if (plural == api::kPods.plural) remove_pod(names);
  if (change.kind == Change::Kind::kPut) {
    put(*find_served_kind(header.resource), change.key, std::move(object));
  } else if (plural != api::kPods.plural) {
    report(change);
    set_other(plural, names, nullptr);
    writable_.erase(plural + "/" + names);
  }
}

void ReplayedCluster::add_pod(PodPtr pod) {
  if (!has_begun_) {
    first_pods_.push_back(std::move(pod));
    return;
  }
  hooks_.on_new_pod(*pod);
  changes_.on_pod(nullptr, pod, now_, 0);
  std::string key = key_of_metadata(pod->metadata);
  pods_[std::move(key)] = std::move(pod);
}

void ReplayedCluster::remove_pod(const std::string& key) {
  const auto gone = pods_.extract(key);
  if (!gone) return;
  hooks_.on_gone_pod(gone.mapped()->metadata.uid, now_);
  report_pod(*gone.mapped(), Change::Kind::kDelete);
  changes_.on_pod(gone.mapped(), nullptr, now_, 0);
  release_devices(*gone.mapped());
}

void ReplayedCluster::set_other(std::string_view plural, const std::string& key, const json* object) {
  const auto view_as = [object]<class T>(std::type_identity<T>) {
    return object == nullptr ? nullptr : std::make_shared<const T>(api::view_of<T>(*object));
  };
  if (plural == api::kNodes.plural) {
    const auto after = view_as(std::type_identity<api::Node>());
    const auto before = std::exchange(nodes_[key], after);
    if (before || after) changes_.on_node(before, after, now_, 0);
  }
  cache_.objects().for_each_kind([&]<class T>(scheduler::ObjectTable<T>& table, const api::Resource& resource,
                                              scheduler::EventSource source) {
    if (resource.plural != plural) return;
    const auto actions = cache_.objects().set(table, key, view_as(std::type_identity<T>()));
    queue_.move_all(
        {.source = source, .actions = actions, .kind = resource.kind, .key = key, .objects = &cache_.objects()}, now_);
  });
}

void ReplayedCluster::create_device_claim(json claim) {
  json& metadata = claim["metadata"];
  const std::string names = key_of_names(metadata["namespace"], metadata["name"]);
  metadata["uid"] = "claim-" + metadata.value("name", "");
  put(*find_served_kind("ResourceClaim"), "/registry/resourceclaims/" + names, std::move(claim));
}

void ReplayedCluster::erase_device_claim(const std::string& names) {
  const auto gone = writable_.extract(std::string(api::kResourceClaims.plural) + "/" + names);
  if (!gone) return;
  Change change = make_change(*gone.mapped().kind, gone.mapped().key, gone.mapped().object);
  change.kind = Change::Kind::kDelete;
  report(std::move(change));
  set_other(api::kResourceClaims.plural, names, nullptr);
}

void ReplayedCluster::write(const scheduler::ApiWrite& write) {
  using Verb = scheduler::ApiWrite::Verb;
  // Plugins create and delete only the claims for extended resources.
  if (write.verb == Verb::kCreate) return create_device_claim(json::parse(write.body));
  if (write.verb == Verb::kDelete) return erase_device_claim(key_of_names(write.namespace_, write.name));
  const auto found =
      writable_.find(std::string(write.resource.plural) + "/" + key_of_names(write.namespace_, write.name));
  if (found == writable_.end()) return;
  const Document& document = found->second;
  auto patched = api::apply_strategic_merge(document.object, json::parse(write.body), *document.kind->type);
  if (patched) put(*document.kind, document.key, std::move(*patched));
}

void ReplayedCluster::release_devices(const api::Pod& pod) {
  if (const auto own = scheduler::find_extended_claim(pod, cache_.objects())) {
    erase_device_claim(key_of_metadata(own->metadata));
  }
  for (const auto& key : api::device_claim_keys(pod)) {
    const auto found = writable_.find(std::string(api::kResourceClaims.plural) + "/" + key);
    if (found == writable_.end() || !found->second.object["status"].contains("reservedFor")) continue;
    json claim = found->second.object;
    auto& users = claim["status"]["reservedFor"].get_ref<json::array_t&>();
    std::erase_if(users, [&pod](const json& user) { return user.value("uid", "") == pod.metadata.uid; });
    if (users.empty()) claim["status"] = json::object();
    put(*found->second.kind, found->second.key, std::move(claim));
  }
}

bool ReplayedCluster::carry_out(const scheduler::SchedulingQueue::PodPtr& queued, scheduler::Verdict& verdict) {
  if (!verdict.node.empty() && bind(*queued, verdict)) return true;
  refuse(*queued, verdict);
  queued->unschedulable_plugins = std::move(verdict.diagnosis.unschedulable_plugins);
  queued->pending_plugins = std::move(verdict.diagnosis.pending_plugins);
  // Time alone changes nothing here, so after an error the pod waits for any change.
  if (!queued->has_rejectors()) queued->unschedulable_plugins.emplace(scheduler::kExtenderName);
  queue_.put_back(queued, now_);
  return false;
}

bool ReplayedCluster::bind(const scheduler::QueuedPod& queued, scheduler::Verdict& verdict) {
  const scheduler::PodInfoPtr& info = queued.pod;
  if (!scheduler::run_reserve_and_permit(*queued.profile, verdict.state, *info, verdict.node).is_success())
    return false;
  // The view is ours, and what the scheduler has computed from it does not depend on its node.
  api::Pod& pod = *pods_.at(info->key);
  pod.spec.nodeName = verdict.node;
  pod.status.nominatedNodeName.clear();
  if (hooks_.is_one_by_one) pod.status.startTime = late_start_time(++starts_);  // the youngest is the first victim
  cache_.add_pod(info);
  queue_.note_placed(info, verdict.node, now_);
  queue_.done(info->uid());
  for (const auto& entry : queued.profile->pre_bind) {
    for (const auto& one : entry.point->pre_bind(verdict.state, *info, verdict.node)) write(one);
  }
  queue_.move_all(
      {.source = scheduler::EventSource::kAssignedPod, .actions = scheduler::action::kAdd, .pod_after = info}, now_);
  report_pod(pod, Change::Kind::kPut);
  return true;
}

void ReplayedCluster::refuse(const scheduler::QueuedPod& queued, const scheduler::Verdict& verdict) {
  const auto* chosen = verdict.preemption.chosen();
  const std::string node = chosen != nullptr ? chosen->node->name : "";
  if (chosen != nullptr || verdict.is_nomination_cleared) {
    pods_.at(queued.pod->key)->status.nominatedNodeName = node;
    queue_.nominate(queued.pod, node, now_);
  }
  for (const auto& one : verdict.writes) write(one);
  if (chosen == nullptr) return;
  // Less important pods that wait for this node must look again.
  for (const auto& other : std::vector(*queue_.nominator().pods_of(node))) {
    if (other->priority >= queued.pod->priority) continue;
    const auto after = std::make_shared<api::Pod>(*other->pod);
    after->status.nominatedNodeName.clear();
    changes_.on_pod(std::exchange(pods_.at(other->key), after), after, now_, 0);
  }
  for (const auto& victim : chosen->victims) remove_pod(victim->key);
}

void ReplayedCluster::report(Change change) {
  if (hooks_.observer == nullptr) return;
  if (!has_begun_) {
    first_changes_.push_back(std::move(change));
    return;
  }
  hooks_.observer->committed(change, now_);
  if (change.header->resource != api::kPods.plural) return;
  const std::string key = change.key;
  change.kind == Change::Kind::kPut ? void(reported_pods_[key] = std::move(change)) : void(reported_pods_.erase(key));
}

void ReplayedCluster::report_pod(const api::Pod& pod, Change::Kind kind) {
  if (reported_pods_.empty()) return;
  const auto known = reported_pods_.find(pod_store_key(key_of_metadata(pod.metadata)));
  if (known == reported_pods_.end()) return;
  json object = known->second.object->copy_document();
  if (!pod.spec.nodeName.empty()) object["spec"]["nodeName"] = pod.spec.nodeName;
  if (!pod.status.startTime.empty()) object["status"]["startTime"] = std::string_view(pod.status.startTime);
  Change change = pod_change(std::move(object));
  change.kind = kind;
  report(std::move(change));
}

}  // namespace kubeloop::simulator
