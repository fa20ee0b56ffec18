// Makes the cards of pods, nodes, Services and their slices, and the part that all kinds have.
#include "features/web/stage/cards.hpp"

#include <algorithm>
#include <array>

#include "clusters/flow/object_record.hpp"
#include "controller-manager/framework/field_values.hpp"
#include "features/web/stage/step.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/view.hpp"
#include "libs/api/quota/amounts.hpp"
#include "libs/api/time.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/language/object_state.hpp"
#include "scenario-runner/views/moments/classify.hpp"
#include "scenario-runner/views/moments/plain_words.hpp"
#include "scenario-runner/views/moments/traits.hpp"
#include "scenario-runner/views/questions/problems.hpp"

namespace kubeloop::simulator {
namespace {

using api::member_of;
using nlohmann::json;

constexpr std::size_t kMaxListed = 50;  // containers, volumes, taints or ports on one card

void add_listed(json& list, json entry) {
  if (list.size() < kMaxListed) list.push_back(std::move(entry));
}

void set_word(json& card, const char* name, const std::string& word) {
  if (!word.empty()) card[name] = word;
}

// From "back-off 40s restarting failed container=...", and the end of the last instance.
void add_back_off(json& card, const json& status) {
  constexpr std::string_view kBegins = "back-off ";
  const std::string message = text_at(status, {"state", "waiting", "message"});
  if (!message.starts_with(kBegins)) return;
  const std::string rest = message.substr(kBegins.size());
  const auto wait = api::parse_signed_duration(rest.substr(0, rest.find(' ')));
  const auto ended = api::parse_time(text_at(status, {"lastState", "terminated", "finishedAt"}));
  if (wait && ended) card["backOff"] = {stage_time(*ended), stage_time(*ended + *wait)};
}

json container_card(const json& container, const json& status, bool is_init) {
  json card = {
      {"name", api::text_at(container, "name")}, {"image", api::text_at(container, "image")}, {"state", "waiting"}};
  if (is_init) card["init"] = true;
  if (is_init && member_of(container, "restartPolicy") == "Always") card["sidecar"] = true;
  for (const auto& [state, facts] : member_of(status, "state").items()) {
    card["state"] = state;
    set_word(card, "reason", api::text_at(facts, "reason"));
    if (facts.contains("exitCode")) card["code"] = facts["exitCode"];
  }
  if (member_of(status, "ready") == true) card["ready"] = true;
  if (member_of(status, "restartCount") > 0) card["restarts"] = status["restartCount"];
  for (const char* probe : {"startup", "liveness", "readiness"}) {
    if (container.contains(std::string(probe) + "Probe")) card["probes"].push_back(probe);
  }
  add_back_off(card, status);
  return card;
}

// As "app=web".
void add_labels(json& card, const char* name, const json& labels) {
  for (const auto& label : labels.items()) add_listed(card[name], label.key() + "=" + brief_value(label.value()));
}

void add_pod_fields(json& card, const json& pod) {
  const json &spec = member_of(pod, "spec"), &status = member_of(pod, "status");
  add_labels(card, "labels", nested(pod, {"metadata", "labels"}));
  set_word(card, "statusPhase", api::text_at(status, "phase"));
  if (is_mirror_pod(pod)) card["mirror"] = true;
  set_word(card, "node", api::text_at(spec, "nodeName"));
  set_word(card, "nominated", api::text_at(status, "nominatedNodeName"));
  if (!member_of(spec, "schedulingGates").empty()) card["held"] = "is gated";
  if (const auto& name = api::text_at(spec, "schedulerName"); name != "default-scheduler" && !name.empty())
    card["held"] = "for " + name;
  set_word(card, "address", api::text_at(status, "podIP"));
  const json& disruption = element_with(member_of(status, "conditions"), "type", "DisruptionTarget");
  if (api::text_at(disruption, "status") == "True") set_word(card, "victim", api::text_at(disruption, "reason"));
  api::Pod view;  // without a status, which has other amounts during a resize
  view.spec = api::view_of<api::PodSpec>(spec);
  api::Amounts requests = api::pod_requests(view);
  card["cpu"] = requests["cpu"].milli_value();
  card["memory"] = requests["memory"].value();
  json& containers = card["containers"] = json::array();
  for (const bool is_init : {true, false}) {
    const json& statuses = member_of(status, is_init ? "initContainerStatuses" : "containerStatuses");
    for (const auto& one : member_of(spec, is_init ? "initContainers" : "containers"))
      add_listed(containers, container_card(one, element_with(statuses, "name", api::text_at(one, "name")), is_init));
  }
  for (const auto& volume : member_of(spec, "volumes")) add_listed(card["volumes"], api::text_at(volume, "name"));
  if (reads_secret(pod)) card["readsSecret"] = true;
}

void add_node_fields(json& card, const json& node) {
  const json& allocatable = member_of(member_of(node, "status"), "allocatable");
  auto amount = [&](const char* name) {
    return api::parse_quantity(api::text_at(allocatable, name)).value_or(api::Quantity());
  };
  card["cpu"] = amount("cpu").milli_value();
  card["memory"] = amount("memory").value();
  card["pods"] = amount("pods").value();
  set_word(card, "zone", text_at(node, {"metadata", "labels", "topology.kubernetes.io/zone"}));
  for (const auto& taint : member_of(member_of(node, "spec"), "taints"))
    add_listed(card["taints"], api::text_at(taint, "key") + ":" + api::text_at(taint, "effect"));
}

// A ReplicaSet that is used again gets a new number, and keeps the colour of its first one.
void add_revision(json& card, const json& set) {
  const json& annotations = nested(set, {"metadata", "annotations"});
  const auto revision = leading_number<std::int64_t>(api::text_at(annotations, "deployment.kubernetes.io/revision"));
  if (revision == 0) return;
  card["revision"] = revision;
  card["firstRevision"] =
      leading_number(api::text_at(annotations, "deployment.kubernetes.io/revision-history"), revision);
}

// Of a rolling update: the most pods in all, and the fewest that are available.
void add_surge_limits(json& card, const json& deployment) {
  const json& limits = nested(deployment, {"spec", "strategy", "rollingUpdate"});
  const std::int64_t replicas = api::number_at(member_of(deployment, "spec"), "replicas");
  const auto pods_for = [&](const char* field, bool rounds_up) {
    const json& value = member_of(limits, field);
    return controller_manager::int_or_percent(brief_value(value), replicas, rounds_up).value_or(0);
  };
  if (!limits.is_object()) return;
  const std::int64_t more = pods_for("maxSurge", true);
  const std::int64_t fewer = pods_for("maxUnavailable", false);
  card["most"] = replicas + more;
  card["least"] = std::max<std::int64_t>(0, replicas - (more == 0 && fewer == 0 ? 1 : fewer));
}

// What the picture of the short story says about an object.
void add_story_fields(json& card, const ObjectParts& name, const json& object) {
  const json& spec = member_of(object, "spec");
  const bool is_replica = name.resource == "pods" && card.contains("owner");
  if (!is_replica && name.resource != "nodes" && name.resource != "secrets" && !card.contains("system")) {
    for (std::string& trait : listed_traits(name.resource, object)) card["traits"].push_back(std::move(trait));
  }
  if (const json& replicas = member_of(spec, "replicas"); replicas.is_number()) card["replicas"] = replicas;
  if (name.resource == "replicasets") {
    add_revision(card, object);
    for (const json& container : nested(spec, {"template", "spec", "containers"}))
      add_listed(card["images"], api::text_at(container, "image"));
  }
  if (name.resource == "controllerrevisions") card["revision"] = member_of(object, "revision");
  if (name.resource == "deployments") {
    add_surge_limits(card, object);
    card["deadline"] = member_of(spec, "progressDeadlineSeconds");
  }
  if (name.resource == "services") add_labels(card, "selector", member_of(spec, "selector"));
  if (name.resource == "networkpolicies" && !member_of(spec, "podSelector").contains("matchExpressions")) {
    card["selector"] = json::array();
    add_labels(card, "selector", nested(spec, {"podSelector", "matchLabels"}));
  }
}

void add_slice_fields(json& card, const ObjectParts& name, const json& slice) {
  const std::string service = text_at(slice, {"metadata", "labels", "kubernetes.io/service-name"});
  if (!service.empty()) card["service"] = "services/" + name.namespace_ + "/" + service;
  for (const auto& endpoint : member_of(slice, "endpoints")) {
    const json& addresses = member_of(endpoint, "addresses");
    card["endpoints"].push_back({{"address", addresses.empty() ? json("") : addresses.front()},
                                 {"pod", text_at(endpoint, {"targetRef", "name"})},
                                 {"ready", member_of(member_of(endpoint, "conditions"), "ready") != false}});
  }
}

}  // namespace

const json& element_with(const json& list, const char* member, const std::string& value) {
  static const json kNone;
  const auto found = std::ranges::find_if(list, [&](const json& one) { return api::text_at(one, member) == value; });
  return found == list.end() ? kNone : *found;
}

std::string owner_on_card(const json& object) {
  std::string uid;
  for (const auto& owner : nested(object, {"metadata", "ownerReferences"})) {
    if (member_of(owner, "controller") == true || uid.empty()) uid = api::text_at(owner, "uid");
  }
  return uid;
}

json card_of(const ObjectParts& name, const json& object, const PrintedRow& row, std::string_view phase) {
  const json& metadata = member_of(object, "metadata");
  json card = {{"kind", api::text_at(object, "kind")}, {"uid", api::text_at(metadata, "uid")}};
  card["columns"] = row.columns;
  card["cells"] = row.cells;
  set_word(card, "owner", owner_on_card(object));
  if (is_system_object(name, object)) card["system"] = true;
  if (metadata.contains("deletionTimestamp")) card["deleting"] = true;
  if (name.resource == "pods") {
    card["phase"] = phase;
    add_pod_fields(card, object);
  }
  add_story_fields(card, name, object);
  if (name.resource == "nodes") add_node_fields(card, object);
  if (name.resource == "endpointslices") add_slice_fields(card, name, object);
  if (name.resource == "services") {
    for (const auto& port : member_of(member_of(object, "spec"), "ports")) {
      const bool is_udp = api::text_at(port, "protocol") == "UDP";
      add_listed(card["ports"], member_of(port, "port").dump() + (is_udp ? "/UDP" : ""));
    }
  }
  return card;
}

}  // namespace kubeloop::simulator
