// Classifies creations, deletions and changes of an object's spec and metadata.
#include "scenario-runner/views/moments/classify.hpp"

#include <algorithm>
#include <set>

#include "libs/api/codec/json_member.hpp"
#include "scenario-runner/diagnosis/workload_state.hpp"
#include "scenario-runner/language/object_state.hpp"
#include "scenario-runner/views/moments/plain_words.hpp"
#include "scenario-runner/views/moments/traits.hpp"

namespace kubeloop::simulator {
namespace {

using api::member_of;
using nlohmann::json;

constexpr std::size_t kMaxDifferingFields = 20;

bool are_all_named(const json& list) {
  const auto is_named = [](const json& element) { return member_of(element, "name").is_string(); };
  return list.is_array() && !list.empty() && std::ranges::all_of(list, is_named);
}

json elements_by_name(const json& list) {
  json elements = json::object();
  for (const json& element : list) {
    json& copy = elements[api::text_at(element, "name")] = element;
    copy.erase("name");
  }
  return elements;
}

json elements_beyond(const json& list, const json& other) {
  json elements = json::array();
  for (const json& element : list) {
    if (std::ranges::count(other, element) == 0) elements.push_back(element);
  }
  return elements;
}

bool has_only_grown(const json& before, const json& after) {
  return before.is_array() && after.is_array() && after.size() > before.size() && after.size() <= kMaxDifferingFields &&
         elements_beyond(before, after).empty();
}

void add_differences(const json& before, const json& after, const std::string& path, json& out) {
  if (before == after || out.size() >= kMaxDifferingFields) return;
  const bool are_lists = are_all_named(before) && are_all_named(after);
  const bool are_maps = (before.is_object() || before.is_null()) && (after.is_object() || after.is_null());
  // A new or removed element of a list is told as a whole.
  const bool is_whole_element = path.ends_with(']') && (before.is_null() || after.is_null());
  if (!are_lists && has_only_grown(before, after)) {
    out.push_back({{"path", path}, {"gains", elements_beyond(after, before)}});
    return;
  }
  if (!are_lists && has_only_grown(after, before)) {
    out.push_back({{"path", path}, {"loses", elements_beyond(before, after)}});
    return;
  }
  if ((!are_lists && !are_maps) || is_whole_element) {
    out.push_back({{"path", path}, {"from", before}, {"to", after}});
    return;
  }
  const json was = are_lists ? elements_by_name(before) : before;
  const json is = are_lists ? elements_by_name(after) : after;
  std::set<std::string> names;
  for (const json* side : {&was, &is}) {
    for (const auto& member : side->items()) names.insert(member.key());
  }
  for (const std::string& name : names) {
    const bool is_plain = !are_lists && name.find_first_of("./ ") == std::string::npos;
    const std::string inner = is_plain ? path + (path.empty() ? "" : ".") + name : path + "[" + name + "]";
    add_differences(member_of(was, name), member_of(is, name), inner, out);
  }
}

// Without what has a moment of its own, and what Kubernetes changes with every write.
json comparable_fields(json object, bool is_by_client) {
  if (!object.is_object()) return object;
  for (const char* field : {"apiVersion", "kind", "status"}) object.erase(field);
  json metadata = {{"labels", nested(object, {"metadata", "labels"})}};
  if (is_by_client) {
    metadata["finalizers"] = nested(object, {"metadata", "finalizers"});
    json& annotations = metadata["annotations"] = nested(object, {"metadata", "annotations"});
    if (annotations.is_object()) annotations.erase("kubectl.kubernetes.io/last-applied-configuration");
  }
  object["metadata"] = std::move(metadata);
  return object;
}

const std::string& rollout_revision(const json& object) {
  return api::text_at(nested(object, {"metadata", "annotations"}), "deployment.kubernetes.io/revision");
}

// "KEY=VALUE:EFFECT" of the taints that `other` lacks.
json taints_beyond(const json& node, const json& other) {
  const auto text_of = [](const json& taint) {
    const std::string& value = api::text_at(taint, "value");
    return api::text_at(taint, "key") + (value.empty() ? "" : "=" + value) + ":" + api::text_at(taint, "effect");
  };
  json taints = json::array();
  for (const json& taint : nested(node, {"spec", "taints"})) {
    const auto is_same = [&](const json& one) { return text_of(one) == text_of(taint); };
    if (std::ranges::none_of(nested(other, {"spec", "taints"}), is_same)) taints.push_back(text_of(taint));
  }
  return taints;
}

DraftMoment classify_creation(const ObjectWrite& write) {
  DraftMoment draft{MomentKind::kCreated};
  if (is_client(write.actor)) draft.facts["traits"] = traits_of(write.name.resource, write.after);
  if (write.name.resource == "pods") draft.facts["node"] = nested(write.after, {"spec", "nodeName"});
  if (is_mirror_pod(write.after)) draft.facts["is_mirror"] = true;
  if (write.name.resource == "controllerrevisions") draft.facts["number"] = member_of(write.after, "revision");
  if (write.name.resource == "replicasets" && !rollout_revision(write.after).empty()) {
    draft.facts["revision"] = rollout_revision(write.after);
    draft.facts["pods"] = nested(write.after, {"spec", "replicas"});
  }
  return draft;
}

DraftMoment classify_removal(const ObjectWrite& write) {
  DraftMoment draft{MomentKind::kRemoved};
  const json& finalizers = nested(write.before, {"metadata", "finalizers"});
  const bool is_pod = write.name.resource == "pods";
  const bool is_by_kubelet = write.actor.starts_with("kubelet-sim");
  draft.facts["how"] = "at-once";
  if (is_terminating(write.before) && !write.verb.starts_with("delete") && !finalizers.empty()) {
    draft.facts["how"] = "finalizer";
    draft.facts["finalizer"] = finalizers.front();
  } else if (is_terminating(write.before) && !(is_pod && is_client(write.actor))) {
    draft.facts["how"] = "confirmed";
  }
  draft.facts["was_running"] = is_pod && !is_by_kubelet && nested(write.before, {"status", "phase"}) == "Running";
  draft.facts["is_owner"] = !is_pod && is_workload_resource(write.name.resource);
  return draft;
}

DraftMoment classify_change(const ObjectWrite& write) {
  DraftMoment draft{MomentKind::kChanged};
  json was = comparable_fields(write.before, is_client(write.actor));
  json is = comparable_fields(write.after, is_client(write.actor));
  const auto leave_out = [&](const char* field) {
    for (json* side : {&was, &is}) {
      if (member_of(*side, "spec").is_object()) (*side)["spec"].erase(field);
    }
  };
  const json& had = nested(write.before, {"spec", "replicas"});
  const json& has = nested(write.after, {"spec", "replicas"});
  if (had.is_number() && has.is_number() && had != has) {
    draft = {MomentKind::kScaled, {{"from", had}, {"to", has}}};
    leave_out("replicas");
  }
  if (write.name.resource == "replicasets" && !rollout_revision(write.after).empty()) {
    draft.facts["revision"] = rollout_revision(write.after);
    if (rollout_revision(write.before) != rollout_revision(write.after))
      draft.facts["was_revision"] = rollout_revision(write.before);
  }
  if (write.name.resource == "nodes") {
    draft.facts["taints_added"] = taints_beyond(write.after, write.before);
    draft.facts["taints_removed"] = taints_beyond(write.before, write.after);
    const bool is_cordoned = nested(write.after, {"spec", "unschedulable"}) == true;
    if (is_cordoned != (nested(write.before, {"spec", "unschedulable"}) == true)) draft.facts["cordoned"] = is_cordoned;
    leave_out("taints");
    leave_out("unschedulable");
  }
  const json& claim = nested(write.after, {"spec", "claimRef"});
  if (claim.contains("uid") && !nested(write.before, {"spec", "claimRef"}).contains("uid"))
    draft.facts["claim"] = api::text_at(claim, "name");
  draft.facts["changes"] = differing_fields(was, is, "");
  return draft;
}

// The first owner of `object` that `other` lacks; null if there is none.
json owner_beyond(const json& object, const json& other) {
  for (const json& owner : nested(object, {"metadata", "ownerReferences"})) {
    const auto is_same = [&owner](const json& one) { return member_of(one, "uid") == member_of(owner, "uid"); };
    if (std::ranges::none_of(nested(other, {"metadata", "ownerReferences"}), is_same))
      return {{"kind", api::text_at(owner, "kind")}, {"owner", api::text_at(owner, "name")}};
  }
  return nullptr;
}

}  // namespace

json differing_fields(const json& before, const json& after, const std::string& path) {
  json fields = json::array();
  add_differences(before, after, path, fields);
  return fields;
}

std::vector<DraftMoment> classify_write(const ObjectWrite& write) {
  if (write.after.is_null()) return {classify_removal(write)};
  if (write.name.resource == "endpointslices" && !is_client(write.actor)) return {classify_slice(write)};
  if (write.before.is_null()) return {classify_creation(write)};
  const json& metadata = member_of(write.after, "metadata");
  if (is_terminating(write.after) && !is_terminating(write.before)) {
    return {{MomentKind::kTerminating,
             {{"grace", member_of(metadata, "deletionGracePeriodSeconds")},
              {"finalizers", member_of(metadata, "finalizers")}}}};
  }
  if (is_terminating(write.before) && write.verb.starts_with("delete")) return {};
  if (write.name.subresource == "binding")
    return {{MomentKind::kBound, {{"node", nested(write.after, {"spec", "nodeName"})}}}};
  if (write.name.subresource == "status" || write.name.subresource == "approval") return classify_status(write);
  if (json owner = owner_beyond(write.after, write.before); !owner.is_null())
    return {{MomentKind::kAdopted, std::move(owner)}};
  if (json owner = owner_beyond(write.before, write.after); !owner.is_null())
    return {{MomentKind::kReleased, std::move(owner)}};
  DraftMoment change = classify_change(write);
  // A kind without the subresource has its status written with the rest.
  const bool is_only_status = change.kind == MomentKind::kChanged && change.facts["changes"].empty() &&
                              member_of(write.before, "status") != member_of(write.after, "status");
  if (is_only_status && write.name.resource != "nodes") return classify_status(write);
  return {std::move(change)};
}

bool is_mirror_pod(const json& pod) {
  return nested(pod, {"metadata", "annotations"}).contains("kubernetes.io/config.mirror");
}

}  // namespace kubeloop::simulator
