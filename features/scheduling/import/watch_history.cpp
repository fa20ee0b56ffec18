// Follows the events of watches, and keeps one version of each pod and every different one of other objects.
#include "features/scheduling/import/watch_history.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "apiserver/kinds/strategies/strategy.hpp"
#include "libs/api/time.hpp"

namespace kubeloop::simulator {
namespace {

using apiserver::member;
using apiserver::text_at;
using nlohmann::json;

// The latest time in a field with one of these names, at any depth.
WallTime latest_time_in(const json& object, const std::set<std::string_view>& fields) {
  WallTime latest{};
  for (std::vector<const json*> open = {&object}; !open.empty();) {
    const json& value = *open.back();
    open.pop_back();
    for (const auto& [name, inner] : value.items()) {
      if (inner.is_structured()) open.push_back(&inner);
      if (!inner.is_string() || !fields.contains(name)) continue;
      latest = std::max(latest, api::parse_time(inner.get_ref<const std::string&>()).value_or(WallTime()));
    }
  }
  return latest;
}

WallTime creation_of(const json& object) {
  return api::parse_time(text_at(member(object, "metadata"), "creationTimestamp")).value_or(WallTime());
}

bool has_node(const json& pod) {
  return !text_at(member(pod, "spec"), "nodeName").empty();
}

bool is_finished_pod(const json& pod) {
  const std::string& phase = text_at(member(pod, "status"), "phase");
  return phase == "Succeeded" || phase == "Failed";
}

bool is_gated_pod(const json& pod) {
  return !member(member(pod, "spec"), "schedulingGates").empty();
}

}  // namespace

DumpEvent read_dump_event(std::string type, const json& object) {
  if (!object.is_object()) return {std::move(type)};
  const WallTime changed = latest_time_in(object, {"creationTimestamp", "lastTransitionTime", "lastHeartbeatTime",
                                                   "startTime", "startedAt", "finishedAt", "timeAdded", "time"});
  WallTime ended{};
  if (is_finished_pod(object)) ended = latest_time_in(object, {"finishedAt"});
  if (ended == WallTime() && type == "DELETED") ended = latest_time_in(object, {"deletionTimestamp"});
  return {std::move(type), std::max(changed, ended), ended != WallTime()};
}

void WatchHistory::begin_watch() {
  clock_ = {};
  is_in_first_list_ = true;
  first_unlisted_ = versions_.size();
}

void WatchHistory::add(const DumpEvent& event, json object) {
  const WallTime time = event.is_time_sure ? event.time : std::max(event.time, clock_);
  clock_ = std::max(clock_, event.time);
  if (event.type != "ADDED") is_in_first_list_ = false;
  const std::string key = dump_key(object);
  if (dump_kind(object) == "Pod") {
    add_pod(event, time, key, std::move(object));
    return;
  }
  const auto known = present_.find(key);
  if (known == present_.end()) {
    note_new(event, time, key, std::move(object));
  } else if (event.type == "DELETED") {
    versions_[known->second].leaves = time;
    present_.erase(known);
  } else if (versions_[known->second].object != object) {
    known->second = versions_.size();
    versions_.push_back({std::move(object), time});
  }
}

void WatchHistory::note_new(const DumpEvent& event, WallTime time, const std::string& key, json object) {
  const WallTime created = creation_of(object);
  // A pod with a node has been there for a while, and so has all that is listed before it.
  const bool is_listed = is_in_first_list_ && (dump_kind(object) != "Pod" || has_node(object));
  Version& version = versions_.emplace_back(std::move(object));
  if (event.type == "ADDED") version.arrives = created == WallTime() ? time : created;
  for (; is_listed && first_unlisted_ < versions_.size(); ++first_unlisted_) versions_[first_unlisted_].arrives.reset();
  if (event.type == "DELETED") {
    version.leaves = time;
  } else {
    present_[key] = versions_.size() - 1;
  }
}

// Keeps the pod as it was when it got its node.
void WatchHistory::add_pod(const DumpEvent& event, WallTime time, const std::string& key, json pod) {
  const bool is_over = event.type == "DELETED" || is_finished_pod(pod);
  pod["metadata"].erase("deletionTimestamp");
  if (pod.contains("status")) pod["status"].erase("phase");
  auto known = present_.find(key);
  // The watch was begun again, and meanwhile another pod has taken the name.
  if (known != present_.end() && creation_of(versions_[known->second].object) < creation_of(pod)) {
    versions_[known->second].leaves = creation_of(pod);
    present_.erase(std::exchange(known, present_.end()));
  }
  if (known == present_.end()) {
    // A pod that has ended before is reported again when it is deleted.
    if (!is_over) note_new(event, time, key, std::move(pod));
    return;
  }
  Version& version = versions_[known->second];
  if (!has_node(version.object) && (has_node(pod) || !is_over)) {
    if (is_gated_pod(version.object) && !is_gated_pod(pod)) version.arrives = time;
    version.object = std::move(pod);
  }
  if (!is_over) return;
  version.leaves = std::max(time, version.arrives.value_or(time));
  present_.erase(known);
}

void WatchHistory::move_into(Dump& dump) {
  std::set<std::string> keys;
  for (const auto& version : versions_) keys.insert(dump_key(version.object));
  std::erase_if(dump.objects, [&keys](const json& object) { return keys.contains(dump_key(object)); });
  for (auto& [object, arrives, leaves] : std::exchange(versions_, {})) {
    if (arrives) object["metadata"]["annotations"][kArrivesAnnotation] = api::format_time(*arrives);
    if (leaves) object["metadata"]["annotations"][kLeavesAnnotation] = api::format_time(*leaves);
    dump.objects.push_back(std::move(object));
  }
}

}  // namespace kubeloop::simulator
