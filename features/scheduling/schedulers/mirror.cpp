// Keeps the cluster's objects, and makes of each what a program is shown.
#include "features/scheduling/schedulers/mirror.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "apiserver/storage/object_header.hpp"
#include "clusters/spec/object_reference.hpp"
#include "features/scheduling/import/import.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/time.hpp"

namespace kubeloop::simulator {
namespace {

using apiserver::Change;
using nlohmann::json;

// How the coscheduling plugin, Volcano and Koordinator name the group of a pod; "" if it has none.
std::string gang_name(const json& pod) {
  constexpr std::array kMarks = {"scheduling.x-k8s.io/pod-group", "pod-group.scheduling.sigs.k8s.io",
                                 "pod-group.scheduling.sigs.k8s.io/name", "scheduling.k8s.io/group-name",
                                 "gang.scheduling.koordinator.sh/name"};
  const json& metadata = pod["metadata"];
  for (const char* mark : kMarks) {
    for (const char* place : {"labels", "annotations"}) {
      const json& name = api::member_of(api::member_of(metadata, place), mark);
      if (name.is_string()) return metadata.value("namespace", "") + "/" + name.get<std::string>();
    }
  }
  return "";
}

}  // namespace

std::string pod_store_key(const std::string& key) {
  return "/registry/pods/" + key;
}

Change pod_change(json pod) {
  static const api::KindInfo& kKind = *find_served_kind("Pod");
  std::string key = pod_store_key(pod["metadata"].value("namespace", "") + "/" + pod["metadata"].value("name", ""));
  return make_change(kKind, std::move(key), std::move(pod));
}

void Mirror::note_change(const Change& change, Instant at) {
  if (!change.header || !is_mirrored(*change.header)) return;
  if (change.header->resource == "pods" || change.header->resource == "nodes") {
    unseen_.emplace_back(at, change);
  } else {
    apply(change);
  }
  // No watch is so late.
  for (; !unseen_.empty() && unseen_.front().first + std::chrono::seconds(1) < at; unseen_.pop_front()) {
    apply(unseen_.front().second);
  }
}

void Mirror::apply(const Change& change) {
  const std::string& key = change.key;
  const bool is_gone = change.kind == Change::Kind::kDelete;
  mark_stale(key);
  if (const auto member = gang_by_key_.extract(key)) {
    gangs_[member.mapped()].erase(key);
    if (gangs_[member.mapped()].empty()) gangs_.erase(member.mapped());
  }
  if (is_gone) {
    objects_.erase(key);
    start_times_.erase(key);
  } else {
    objects_[key] = change;
  }
  if (change.header->resource != "pods") return;
  if (is_gone || !apiserver::header_field(*change.header, "spec.nodeName").empty()) {
    assumed_.erase(key);
    return;
  }
  const json pod = change.object->copy_document();
  const std::string gang = gang_name(pod);
  if (gang.empty() || pod["spec"].contains("schedulingGates") || pod["metadata"].contains("deletionTimestamp")) return;
  gangs_[gang].insert(key);
  gang_by_key_[key] = gang;
}

void Mirror::assume(const std::string& key, const std::string& uid, const std::string& node) {
  if (node.empty()) {
    assumed_.erase(key);
  } else {
    assumed_[key] = {uid, node};
  }
  mark_stale(key);
}

void Mirror::mark_stale(const std::string& key) {
  if (is_stale_.insert(key).second) stale_.push_back(key);
}

void Mirror::advance_to(const scheduler::Attempt& attempt) {
  for (auto& [at, change] : std::exchange(unseen_, {})) {
    const bool is_pod = change.header->resource == "pods";
    if (change.revision <= (is_pod ? attempt.pod_revision : attempt.node_revision)) {
      apply(change);
    } else {
      unseen_.emplace_back(at, std::move(change));
    }
  }
  std::map<std::string, std::string> nominated;
  if (attempt.snapshot.nominator != nullptr) {
    for (const auto& [node, pods] : attempt.snapshot.nominator->by_node()) {
      for (const auto& pod : pods) nominated[pod_store_key(pod->key)] = node;
    }
  }
  std::vector<std::pair<std::string, std::string>> differing;
  std::ranges::set_symmetric_difference(nominated, nominated_, std::back_inserter(differing));
  for (const auto& [key, node] : differing) mark_stale(key);
  nominated_ = std::move(nominated);
}

std::vector<std::string> Mirror::take_stale_keys() {
  is_stale_.clear();
  return std::exchange(stale_, {});
}

std::string Mirror::node_of(const Change& pod) const {
  const auto assumed = assumed_.find(pod.key);
  const bool is_assumed = assumed != assumed_.end() && assumed->second.first == pod.header->uid;
  return is_assumed ? assumed->second.second : apiserver::header_field(*pod.header, "spec.nodeName");
}

std::optional<Change> Mirror::shown(const std::string& key) {
  const auto found = objects_.find(key);
  if (found == objects_.end() || hidden_.contains(found->second.header->uid)) return std::nullopt;
  if (found->second.header->resource != "pods") return found->second;
  const std::string node = node_of(found->second);
  const auto nominated = nominated_.find(key);
  if (node.empty() && nominated == nominated_.end()) return std::nullopt;
  json pod = found->second.object->copy_document();
  if (node.empty()) {
    pod["spec"]["schedulingGates"] = json::array({{{"name", "kubeloop.dev/not-offered"}}});
    pod["status"]["nominatedNodeName"] = nominated->second;
    return pod_change(std::move(pod));
  }
  pod["spec"]["nodeName"] = node;
  pod["metadata"]["finalizers"] = json::array({"kubeloop.dev/ends-with-the-other-victims"});
  if (!pod["status"].contains("startTime")) {
    // Otherwise kube-scheduler reads its clock when it compares victims.
    const auto [time, is_new] = start_times_.try_emplace(key);
    if (is_new) time->second = late_start_time(++starts_);
    pod["status"]["startTime"] = time->second;
  }
  return pod_change(std::move(pod));
}

std::optional<Change> Mirror::offered(const std::string& key) const {
  const auto found = objects_.find(key);
  if (found == objects_.end()) return std::nullopt;
  json pod = found->second.object->copy_document();
  pod["spec"].erase("nodeName");
  pod["status"].erase("conditions");
  pod["status"].erase("nominatedNodeName");
  if (const auto nominated = nominated_.find(key); nominated != nominated_.end()) {
    pod["status"]["nominatedNodeName"] = nominated->second;
  }
  return pod_change(std::move(pod));
}

bool Mirror::is_node_or_pod(const std::string& key) const {
  const auto found = objects_.find(key);
  if (found == objects_.end()) return false;
  return found->second.header->resource == "nodes" || found->second.header->resource == "pods";
}

std::vector<std::string> Mirror::gang_of(const std::string& key) const {
  std::vector<std::string> keys = {key};
  const auto gang = gang_by_key_.find(key);
  if (gang == gang_by_key_.end()) return keys;
  std::ranges::copy_if(gangs_.at(gang->second), std::back_inserter(keys),
                       [&](const std::string& other) { return other != key && node_of(objects_.at(other)).empty(); });
  return keys;
}

// No scheduler reads these, or they would make the server itself act.
bool is_mirrored(const apiserver::Header& header) {
  constexpr std::array<std::string_view, 9> kResources = {"secrets",
                                                          "events",
                                                          "endpoints",
                                                          "serviceaccounts",
                                                          "podtemplates",
                                                          "controllerrevisions.apps",
                                                          "endpointslices.discovery.k8s.io",
                                                          "ipaddresses.networking.k8s.io",
                                                          "servicecidrs.networking.k8s.io"};
  constexpr std::array<std::string_view, 7> kGroups = {
      ".coordination.k8s.io",       ".events.k8s.io",       ".admissionregistration.k8s.io", ".apiregistration.k8s.io",
      ".rbac.authorization.k8s.io", ".certificates.k8s.io", ".flowcontrol.apiserver.k8s.io"};
  if (header.resource == "services" && header.namespace_ == "default" && header.name == "kubernetes") return false;
  return std::ranges::count(kResources, header.resource) == 0 &&
         std::ranges::none_of(kGroups, [&header](std::string_view group) { return header.resource.ends_with(group); });
}

std::string late_start_time(std::int64_t number) {
  constexpr std::chrono::sys_days kLateDay = std::chrono::year(2100) / 1 / 1;
  return api::format_time(kLateDay + std::chrono::seconds(number));
}

}  // namespace kubeloop::simulator
