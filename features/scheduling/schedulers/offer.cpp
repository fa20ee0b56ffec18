// Reads bindings, refusals, evictions and allocations from the writes of a scheduler.
#include "features/scheduling/schedulers/offer.hpp"

#include <algorithm>
#include <utility>

#include "apiserver/kinds/strategies/strategy.hpp"
#include "apiserver/storage/object_header.hpp"
#include "clusters/spec/object_reference.hpp"
#include "features/scheduling/import/import.hpp"
#include "libs/api/volume_rules.hpp"

namespace kubeloop::simulator {
namespace {

using apiserver::Change;
using apiserver::member;
using nlohmann::json;

// What a provisioner would make for the claim. Every node reaches it.
json provisioned_volume(const json& claim) {
  const json& metadata = claim["metadata"];
  json volume = {{"apiVersion", "v1"}, {"kind", "PersistentVolume"}};
  volume["metadata"] = {{"name", "pvc-" + apiserver::text_at(metadata, "uid")},
                        {"uid", "volume-" + apiserver::text_at(metadata, "uid")}};
  volume["spec"]["hostPath"]["path"] = "/volumes";
  volume["spec"]["claimRef"] = {
      {"namespace", metadata["namespace"]}, {"name", metadata["name"]}, {"uid", metadata["uid"]}};
  return volume;
}

Change volume_change(const json& volume) {
  return make_change(*find_served_kind("PersistentVolume"),
                     "/registry/persistentvolumes/" + apiserver::text_at(volume["metadata"], "name"), volume);
}

// What the drivers would report when they have met the binding conditions; empty if there are none.
json ready_devices(const json& allocation) {
  json reports = json::array();
  for (const json& device : member(member(allocation, "devices"), "results")) {
    if (!device.contains("bindingConditions")) continue;
    json report = {{"driver", device["driver"]}, {"pool", device["pool"]}, {"device", device["device"]}};
    for (const json& type : device["bindingConditions"]) {
      report["conditions"].push_back({{"type", type}, {"status", "True"}});
    }
    reports.push_back(std::move(report));
  }
  return reports;
}

// For the simulation, where no driver meets them.
json without_binding_conditions(json allocation) {
  if (!member(allocation, "devices").contains("results")) return allocation;
  for (json& device : allocation["devices"]["results"]) {
    device.erase("bindingConditions");
    device.erase("bindingFailureConditions");
  }
  return allocation;
}

std::vector<Change> prepare_devices(const std::string& key, json claim) {
  json reports = ready_devices(claim["status"]["allocation"]);
  if (reports.empty()) return {};
  claim["status"]["devices"] = std::move(reports);
  return {make_change(*find_served_kind("ResourceClaim"), key, std::move(claim))};
}

}  // namespace

Offer::Offer(const std::vector<Change>& pods, Find find) : find_(std::move(find)) {
  for (const auto& pod : pods)
    pods_[pod.key].nominated = apiserver::header_field(*pod.header, "status.nominatedNodeName");
}

void Offer::read_answer(Offered& offered, const json& pod) const {
  SchedulerAnswer& answer = offered.answer;
  answer.node = apiserver::text_at(pod["spec"], "nodeName");
  offered.is_answered = !answer.node.empty();
  for (const json& condition : member(pod["status"], "conditions")) {
    if (offered.is_answered || apiserver::text_at(condition, "type") != "PodScheduled") continue;
    if (apiserver::text_at(condition, "status") != "False") continue;
    answer.message = apiserver::text_at(condition, "message");
    const std::string& nominated = apiserver::text_at(pod["status"], "nominatedNodeName");
    answer.keeps_nomination = !nominated.empty() && nominated == offered.nominated;
    // After a preemption, the answer is the binding that follows when the victims are gone.
    offered.is_answered = nominated.empty() || (answer.keeps_nomination && leaving_.empty());
  }
}

std::vector<Change> Offer::bind_claim(const json& volume, const Change* claim) const {
  if (claim == nullptr) return {};
  json bound = claim->object->copy_document();
  if (!annotation_of(bound, api::kBindCompleted).empty()) return {};
  bound["spec"]["volumeName"] = volume["metadata"]["name"];
  bound["metadata"]["annotations"][api::kBindCompleted] = "yes";
  bound["status"]["phase"] = "Bound";
  return {volume_change(volume), make_change(*find_served_kind("PersistentVolumeClaim"), claim->key, std::move(bound))};
}

std::vector<Change> Offer::react_to(const Change& written) {
  const std::string& resource = written.header->resource;
  const json object = written.object->copy_document();
  const bool is_gone = written.kind == Change::Kind::kDelete;
  if (const auto offered = pods_.find(written.key); offered != pods_.end()) {
    read_answer(offered->second, object);
  } else if (resource == "pods" && (is_gone || object["metadata"].contains("deletionTimestamp"))) {
    if (!victims_.emplace(written.header->uid, apiserver::text_at(object["spec"], "nodeName")).second) return {};
    for (auto& [key, pod] : pods_) pod.is_answered = pod.is_answered && !pod.answer.keeps_nomination;
    leaving_.push_back(written.key);
  } else if (resource == "resourceclaims.resource.k8s.io" && member(object, "status").contains("allocation")) {
    allocations_[written.header->namespace_ + "/" + written.header->name] =
        without_binding_conditions(object["status"]["allocation"]).dump();
    return prepare_devices(written.key, object);
  } else if (resource == "persistentvolumes" && member(object, "spec").contains("claimRef")) {
    const json& claim = object["spec"]["claimRef"];
    return bind_claim(object, find_("/registry/persistentvolumeclaims/" + apiserver::text_at(claim, "namespace") + "/" +
                                    apiserver::text_at(claim, "name")));
  } else if (resource == "persistentvolumeclaims" && !annotation_of(object, api::kSelectedNode).empty()) {
    return bind_claim(provisioned_volume(object), find_(written.key));
  }
  return {};
}

Offer::NextTry Offer::end_victims() {
  NextTry next;
  for (auto& [key, offered] : pods_) {
    const Change* present = find_(key);
    if (offered.is_answered || present == nullptr) continue;
    offered = {.nominated = apiserver::header_field(*present->header, "status.nominatedNodeName")};
    if (offered.nominated.empty()) continue;
    json pod = present->object->copy_document();
    pod["status"].erase("conditions");
    next.taken_away.push_back(key);
    next.put_back.push_back(make_change(*find_served_kind("Pod"), key, std::move(pod)));
  }
  std::ranges::move(std::exchange(leaving_, {}), std::back_inserter(next.taken_away));
  return next;
}

bool Offer::is_answered() const {
  return std::ranges::all_of(pods_, [](const auto& entry) { return entry.second.is_answered; });
}

bool Offer::may_still_evict() const {
  return std::ranges::any_of(pods_, [](const auto& entry) {
    return entry.second.answer.node.empty() && entry.second.answer.keeps_nomination;
  });
}

std::map<std::string, SchedulerAnswer> Offer::answers() const {
  std::map<std::string, SchedulerAnswer> answers;
  for (const auto& [key, pod] : pods_) {
    SchedulerAnswer& answer = answers[key] = pod.answer;
    answer.allocations = allocations_;
    if (!pod.is_answered) answer.message = "the scheduler waits for more pods of its gang";
  }
  // In a gang, a victim counts for the first pod that goes to its node.
  for (const auto& [uid, node] : victims_) {
    auto taker = std::ranges::find(answers, node, [](const auto& entry) { return entry.second.node; });
    if (taker == answers.end()) taker = answers.begin();
    taker->second.victims.push_back(uid);
  }
  return answers;
}

}  // namespace kubeloop::simulator
