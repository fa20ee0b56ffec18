// Classifies the writes of a status, and of EndpointSlices. Declared in classify.hpp.
#include <algorithm>
#include <array>
#include <set>

#include "controller-manager/controllers/endpointslice-mirroring/plan.hpp"
#include "controller-manager/controllers/endpointslice/slice_object.hpp"
#include "libs/api/codec/json_member.hpp"
#include "scenario-runner/language/object_state.hpp"
#include "scenario-runner/views/moments/classify.hpp"
#include "scenario-runner/views/moments/plain_words.hpp"
#include "scenario-runner/views/moments/traits.hpp"

namespace kubeloop::simulator {
namespace {

using api::member_of;
using nlohmann::json;

// A condition whose type has one of these words is bad news when it is True, and any other when it is not.
constexpr auto kWordsOfBadConditions = std::to_array<std::string_view>(
    {"Fail", "Pressure", "Remaining", "Limited", "Unavailable", "Error", "Denied", "Degraded", "Suspended", "Pending"});
// Conditions of a Job that a story leaves out, because they only announce the condition that follows.
constexpr auto kInterimConditions = std::to_array<std::string_view>({"SuccessCriteriaMet", "FailureTarget"});

const json& container_in(const json& pod, const char* list, const std::string& name) {
  static const json kNoContainer;
  for (const json& container : nested(pod, {"status", list})) {
    if (api::text_at(container, "name") == name) return container;
  }
  return kNoContainer;
}

fact::KubeletStep step_seen_in_status(const char* name, const std::string& container, const char* detail) {
  return {.name = name, .subject = container, .detail = detail};
}

std::string command_in_words(const json& container) {
  std::string line;
  for (const char* list : {"command", "args"}) {
    for (const json& word : member_of(container, list)) line += (line.empty() ? "" : " ") + brief_value(word);
  }
  return brief_value(line);
}

// A kubelet notes no container that ends well, and its note of a readiness probe follows the status.
void add_steps_of_containers(const ObjectWrite& write, std::vector<fact::Any>& drafts) {
  if (is_terminating(write.after) || !write.actor.starts_with("kubelet-sim")) return;
  for (const auto& [specs, statuses] :
       {std::pair("initContainers", "initContainerStatuses"), std::pair("containers", "containerStatuses")}) {
    for (const json& container : nested(write.after, {"spec", specs})) {
      const std::string& name = api::text_at(container, "name");
      const json& was = container_in(write.before, statuses, name);
      const json& is = container_in(write.after, statuses, name);
      const json& end = nested(is, {"state", "terminated"});
      const bool is_sidecar = std::string_view(specs) == "initContainers" && container.contains("restartPolicy");
      if (member_of(end, "exitCode") == 0 && end != nested(was, {"state", "terminated"}) && !is_sidecar)
        drafts.emplace_back(fact::KubeletStep{"exited", name, "0", "", command_in_words(container)});
      const bool is_ready = member_of(is, "ready") == true;
      const bool has_turned = is_ready != (member_of(was, "ready") == true) && at(is, {"state", "running"}) != nullptr;
      const bool was_restarted = member_of(was, "restartCount") != member_of(is, "restartCount");
      if (has_turned && container.contains("readinessProbe") && (is_ready || !was_restarted))
        drafts.emplace_back(step_seen_in_status(is_ready ? "probed" : "probe-failed", name, "readiness"));
    }
  }
}

bool has_exited_container(const json& status) {
  const auto has_exited = [](const json& container) { return at(container, {"state", "terminated"}) != nullptr; };
  const auto has_failed = [](const json& container) {
    return api::number_at(nested(container, {"state", "terminated"}), "exitCode") != 0;
  };
  return std::ranges::any_of(member_of(status, "containerStatuses"), has_exited) ||
         std::ranges::any_of(member_of(status, "initContainerStatuses"), has_failed);
}

fact::Any classify_pod_status(const ObjectWrite& write) {
  const auto new_reason = [&write](std::string_view type) {
    const auto reason_in = [type](const json& pod) {
      const json* condition = find_condition(pod, type);
      return condition ? api::text_at(*condition, "reason") : "";
    };
    const std::string reason = reason_in(write.after);
    return reason == reason_in(write.before) ? "" : reason;
  };
  const json& status = member_of(write.after, "status");
  const json& nominated = member_of(status, "nominatedNodeName");
  const bool lacks_room = find_condition(write.after, "PodScheduled") && !has_condition(write.after, "PodScheduled");
  if (nominated.is_string() && nominated != nested(write.before, {"status", "nominatedNodeName"}) && lacks_room)
    return fact::Nominated{nominated.get<std::string>()};
  if (const auto why = new_reason("DisruptionTarget"); !why.empty()) return fact::Marked{why};
  if (new_reason("PodScheduled") == "Unschedulable") return fact::Marked{"Unschedulable"};
  const std::string state = pod_state_in_words(write.after);
  if (state == pod_state_in_words(write.before)) return fact::Status();
  return fact::PodState{.state = state,
                        .phase = api::text_at(status, "phase"),
                        .trouble = container_trouble(status),
                        .is_ready = has_condition(write.after, "Ready"),
                        .is_starting = is_just_starting(write.after),
                        .is_terminating = is_terminating(write.after),
                        .has_exited = has_exited_container(status)};
}

void add_conditions(const ObjectWrite& write, std::vector<fact::Any>& drafts) {
  const bool is_owned = at(write.after, {"metadata", "ownerReferences"}) != nullptr;
  for (const json& condition : nested(write.after, {"status", "conditions"})) {
    const std::string& type = api::text_at(condition, "type");
    const std::string& status = api::text_at(condition, "status");
    const json* earlier = find_condition(write.before, type);
    if (earlier ? api::text_at(*earlier, "status") == status : std::ranges::count(kInterimConditions, type) > 0)
      continue;
    const auto is_in_type = [&type](std::string_view word) { return type.contains(word); };
    const bool is_bad = std::ranges::any_of(kWordsOfBadConditions, is_in_type) ? status == "True" : status != "True";
    fact::Condition draft{.type = type,
                          .status = status,
                          .why = api::text_at(condition, "reason"),
                          .message = is_bad ? api::text_at(condition, "message") : "",
                          .is_bad = is_bad,
                          .is_new = earlier == nullptr,
                          .is_owned = is_owned};
    // A silent node changes all its conditions, and Ready stands for them.
    if (type == "Ready") {
      drafts = {std::move(draft)};
      return;
    }
    drafts.emplace_back(std::move(draft));
  }
}

// The names of the pods, or else the addresses.
std::set<std::string> endpoints_that_are(const json& slice, bool ready) {
  std::set<std::string> names;
  for (const json& endpoint : member_of(slice, "endpoints")) {
    if ((nested(endpoint, {"conditions", "ready"}) == true) != ready) continue;
    const std::string pod = text_at(endpoint, {"targetRef", "name"});
    const json& addresses = member_of(endpoint, "addresses");
    names.insert(pod.empty() && !addresses.empty() ? brief_value(addresses.front()) : pod);
  }
  return names;
}

fact::Names names_beyond(const std::set<std::string>& names, const std::set<std::string>& others) {
  fact::Names beyond;
  std::ranges::set_difference(names, others, std::back_inserter(beyond));
  return beyond;
}

}  // namespace

std::vector<fact::Any> classify_status(const ObjectWrite& write) {
  std::vector<fact::Any> drafts;
  if (write.name.resource == "pods") {
    add_steps_of_containers(write, drafts);
    drafts.push_back(classify_pod_status(write));
    return drafts;
  }
  const json& was = member_of(write.before, "status");
  const json& is = member_of(write.after, "status");
  add_conditions(write, drafts);
  if (const json& phase = member_of(is, "phase"); phase.is_string() && phase != member_of(was, "phase"))
    drafts.emplace_back(fact::Condition{.type = "phase", .status = phase.get<std::string>()});
  // Only for the object that a user has made: its ReplicaSets would say the same once more.
  for (const char* field : {"readyReplicas", "numberReady"}) {
    const bool is_news = api::number_at(is, field) != api::number_at(was, field);
    if (is_news && !at(write.after, {"metadata", "ownerReferences"}))
      drafts.emplace_back(fact::Progress{api::number_at(is, field)});
  }
  if (!drafts.empty()) return drafts;
  auto changes = write.name.resource == "nodes" ? fact::FieldChanges() : differing_fields(was, is, "status");
  std::erase_if(changes, [](const fact::FieldChange& change) {
    return change.path == "status.conditions" || change.path == "status.observedGeneration";
  });
  return {fact::Status{std::move(changes)}};
}

std::int64_t ready_endpoints_of_slice(const json& slice) {
  return std::ssize(endpoints_that_are(slice, true));
}

fact::Any classify_slice(const ObjectWrite& write) {
  const auto was_ready = endpoints_that_are(write.before, true);
  const auto ready = endpoints_that_are(write.after, true);
  const auto unready = endpoints_that_are(write.after, false);
  const bool was_empty = member_of(write.before, "endpoints").empty();
  if (!write.before.is_null() && ready == was_ready && (!was_empty || unready.empty())) return fact::Status();
  const json& labels = nested(write.after, {"metadata", "labels"});
  fact::Endpoints facts{
      .service = api::text_at(labels, "kubernetes.io/service-name"),
      .ready = std::ssize(ready),
      .added = names_beyond(ready, was_ready),
      .removed = names_beyond(was_ready, ready),
      .unready = {unready.begin(), unready.end()},
      .is_mirrored = member_of(labels, controller_manager::kSliceManagedByLabel) == controller_manager::kMirrorManager};
  facts.has_ports = !member_of(write.after, "ports").empty();
  for (const json& endpoint : member_of(write.after, "endpoints")) {
    const json& addresses = member_of(endpoint, "addresses");
    if (nested(endpoint, {"conditions", "ready"}) == true && !addresses.empty())
      facts.address = brief_value(addresses.front());
  }
  return facts;
}

}  // namespace kubeloop::simulator
