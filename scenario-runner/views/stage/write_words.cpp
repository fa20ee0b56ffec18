// Chooses the words for a write by its kind and by what it has changed.
#include "scenario-runner/views/stage/write_words.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "libs/api/codec/json_member.hpp"
#include "libs/api/schema/schema.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/language/object_state.hpp"
#include "scenario-runner/views/stage/printed_row.hpp"
#include "scenario-runner/views/story/plain_words.hpp"

namespace kubeloop::simulator {
namespace {

using api::member_of;
using nlohmann::json;

std::string condition_reason(const json& object, std::string_view type) {
  for (const auto& condition : member_of(member_of(object, "status"), "conditions")) {
    if (api::text_at(condition, "type") == type) return api::text_at(condition, "reason");
  }
  return "";
}

std::string pod_status_in_words(const std::string& pod, const json& before, const json& after) {
  auto became = [&](std::string_view type) {
    const std::string reason = condition_reason(after, type);
    return reason == condition_reason(before, type) ? "" : reason;
  };
  const std::string nominated = text_at(after, {"status", "nominatedNodeName"});
  if (!nominated.empty() && nominated != text_at(before, {"status", "nominatedNodeName"}))
    return fmt::format("nominates {} for {}: it would fit there after lower-priority pods are preempted", nominated,
                       pod);
  if (const auto reason = became("DisruptionTarget"); !reason.empty()) {
    return reason == "PreemptionByScheduler" ? fmt::format("marks {} as a victim of preemption", pod)
                                             : fmt::format("marks {} for eviction ({})", pod, reason);
  }
  if (became("PodScheduled") == "Unschedulable") return fmt::format("marks {} as Unschedulable: it stays Pending", pod);
  const std::string state = pod_state_in_words(after);
  if (state != pod_state_in_words(before) && is_just_starting(after) && at(after, {"status", "startTime"}))
    return fmt::format("reports that it is setting {} up; the pod stays Pending until its containers run", pod);
  return state == pod_state_in_words(before) ? "" : fmt::format("reports {} as {}", pod, state);
}

// Only for the object that a user has made: its ReplicaSets would say the same once more.
std::string readiness_in_words(const ObjectParts& name, const json& before, const json& after) {
  if (at(after, {"metadata", "ownerReferences"})) return "";
  for (const char* field : {"readyReplicas", "numberReady"}) {
    const json& ready = member_of(member_of(after, "status"), field);
    const json& earlier = member_of(member_of(before, "status"), field);
    const int count = ready.is_number() ? ready.get<int>() : 0;
    if (count == (earlier.is_number() ? earlier.get<int>() : 0)) continue;
    return fmt::format("reports that {} has {} ready {}", object_in_words(name), count, count == 1 ? "pod" : "pods");
  }
  return "";
}

}  // namespace

bool is_client(std::string_view actor) {
  const std::string_view program = actor.substr(0, actor.find('/'));
  return !program.empty() && program != "apiserver" && program != "scheduler" && program != "controller-manager" &&
         program != "kubelet-sim";
}

std::string write_in_words(const ObjectParts& name, const json& before, const json& after) {
  const std::string object = object_in_words(name);
  if (after.is_null())
    return is_terminating(before) ? "removes " + object + " for good" : deletion_in_words(name, before);
  if (is_terminating(after) && !is_terminating(before))
    return deletion_in_words(name, after) + ", which is now Terminating";
  // A further deletion only shortens the grace period.
  if (text_at(before, {"metadata", "deletionTimestamp"}) != text_at(after, {"metadata", "deletionTimestamp"}))
    return "";
  if (name.resource == "endpointslices") {
    const std::string listed = slice_in_words(after);
    return !before.is_null() && listed == slice_in_words(before) ? "" : listed;
  }
  if (before.is_null()) return "creates " + object;
  if (name.subresource == "binding") {
    return fmt::format("binds {} to {}: the API server stores the name of the node in the pod", short_name(name),
                       text_at(after, {"spec", "nodeName"}));
  }
  if (name.resource == "pods" && name.subresource == "status")
    return pod_status_in_words(short_name(name), before, after);
  const bool has_fallen_silent = name.resource == "nodes" && condition_reason(after, "Ready") == "NodeStatusUnknown" &&
                                 condition_reason(before, "Ready") != "NodeStatusUnknown";
  if (has_fallen_silent)
    return fmt::format("receives no heartbeats from {}, and sets its condition Ready to Unknown", name.name);
  const std::string ready = readiness_in_words(name, before, after);
  return ready.empty() ? update_in_words(name, before, after) : ready;
}

std::string storing_in_words(const ObjectParts& name, const json& before, const json& after) {
  const std::string object = object_in_words(name);
  if (after.is_null()) return "removes " + object + " from the store";
  if (is_terminating(after) && !is_terminating(before)) return "marks " + object + " for deletion: it is Terminating";
  if (!before.is_null()) return "stores the change of " + object;
  const bool lacks_node = name.resource == "pods" && text_at(after, {"spec", "nodeName"}).empty();
  return "stores " + object + (lacks_node ? ", Pending and without a node" : "");
}

std::vector<std::string> admission_facts(const ToldRequest& request) {
  std::vector<std::string> facts;
  for (const auto& note : request.notes) {
    std::string fact = fmt::format("{}", fmt::join(admission_details(note), "\n"));
    if (note.kind == AdmissionNote::Kind::kRefused) fact = "rejected " + fact;
    if (std::ranges::count(facts, fact) == 0) facts.push_back(std::move(fact));  // an update may take several attempts
  }
  return facts;
}

std::vector<std::string> request_facts(const ToldRequest& request) {
  auto facts = admission_facts(request);
  if (!request.user.empty()) facts.insert(facts.begin(), {"sent by " + request.user, "authorization: " + request.rule});
  return facts;
}

std::string short_kind(const ObjectParts& name) {
  const auto* kind = served_kind(name.resource);
  if (kind) return kind->singular;
  return name.custom_kind.empty() ? name.resource.substr(0, name.resource.find('.')) : to_lower(name.custom_kind);
}

std::string request_label(const std::string& verb, const ObjectParts& name) {
  if (name.subresource == "binding") return "bind pod";
  if (name.subresource == "eviction") return "evict pod";
  if (!name.subresource.empty()) return verb + " " + name.subresource;
  const bool is_for_many = verb == "list" || verb == "watch";
  return verb + " " + (is_for_many ? name.resource.substr(0, name.resource.find('.')) : short_kind(name));
}

}  // namespace kubeloop::simulator
