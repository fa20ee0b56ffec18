// The strategy of Pods: the defaults that the server fills in, the initial status, and what a write of the status may
// change. The validation is in pod_validation.cpp and pod_update_validation.cpp.
#include "apiserver/kinds/strategies/pods/pods.hpp"

#include <span>

#include "apiserver/kinds/strategies/conditions.hpp"
#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/kinds.hpp"

namespace kubeloop::apiserver {
namespace {

// With hostNetwork, hostPort defaults to containerPort.
void set_host_ports(Json& container) {
  auto ports = container.find("ports");
  if (ports == container.end() || !ports->is_array()) return;
  for (auto& port : *ports) {
    if (port.is_object() && !port.contains("hostPort") && member(port, "containerPort").is_number() &&
        port["containerPort"] != 0) {
      Json number = port["containerPort"];
      port["hostPort"] = std::move(number);
    }
  }
}

// The request for a resource defaults to its limit.
void set_requests_from_limits(Json& container) {
  auto resources = container.find("resources");
  if (resources == container.end() || !member(*resources, "limits").is_object()) return;
  Json limits = resources->at("limits");
  for (const auto& [name, amount] : limits.items()) {
    auto& requests = (*resources)["requests"];
    if (!requests.is_object()) requests = Json::object();
    if (!requests.contains(name)) requests[name] = amount;
  }
}

// podIP is the first of podIPs. If they disagree, podIP wins.
void align_pod_ips(Json& status) {
  const Json& ips = member(status, "podIPs");
  const std::string first = ips.empty() ? "" : text_at(ips[0], "ip"), single = text_at(status, "podIP");
  if (single == first) return;
  if (single.empty()) {
    status["podIP"] = first;
  } else {
    status["podIPs"] = Json::array({Json{{"ip", single}}});
  }
}

void set_pod_defaults(Json& object) {
  if (member(object, "status").is_object()) align_pod_ips(object["status"]);
  auto it = object.find("spec");
  if (it == object.end() || !it->is_object()) return;
  auto& spec = *it;
  set_pod_spec_defaults(spec);
  bool is_host_network = member(spec, "hostNetwork") == true;
  for (const char* list : {"containers", "initContainers"}) {
    auto containers = spec.find(list);
    if (containers == spec.end() || !containers->is_array()) continue;
    for (auto& container : *containers) {
      if (!container.is_object()) continue;
      if (is_host_network) set_host_ports(container);
      set_requests_from_limits(container);
    }
  }
  set_pod_level_defaults(spec);
  if (!spec.contains("enableServiceLinks")) spec["enableServiceLinks"] = true;
  if (number_at(spec, "terminationGracePeriodSeconds") < 0) spec["terminationGracePeriodSeconds"] = 1;
}

// Adds the pod's own values of the labels that `keys` of the term names to the selector of the term.
void add_label_keys(Json& term, const char* keys, const char* operator_, const Json& labels) {
  if (member(term, "labelSelector").is_null()) return;
  for (const Json& key : member(term, keys)) {
    const Json& value = member(labels, key.get_ref<const std::string&>());
    if (value.is_null()) continue;
    term["labelSelector"]["matchExpressions"].push_back(
        Json{{"key", key}, {"operator", operator_}, {"values", Json::array({value})}});
  }
}

// The items of a list that may be absent, to change them. Never inserts the list.
std::span<Json> items_of(Json& owner, const char* name) {
  const auto list = owner.find(name);
  if (list == owner.end() || !list->is_array()) return {};
  return list->get_ref<Json::array_t&>();
}

void merge_label_keys(Json& spec, const Json& labels) {
  auto merge = [&](Json& term) {
    add_label_keys(term, "matchLabelKeys", "In", labels);
    add_label_keys(term, "mismatchLabelKeys", "NotIn", labels);
  };
  for (Json& constraint : items_of(spec, "topologySpreadConstraints")) merge(constraint);
  for (const char* kind : {"podAffinity", "podAntiAffinity"}) {
    if (member(member(spec, "affinity"), kind).is_null()) continue;
    Json& affinity = spec["affinity"][kind];
    for (Json& term : items_of(affinity, kRequiredTerms)) merge(term);
    for (Json& weighted : items_of(affinity, kPreferredTerms)) {
      if (weighted.contains("podAffinityTerm")) merge(weighted["podAffinityTerm"]);
    }
  }
}

// A container gets the AppArmor profile of its annotation as a field, unless it has one or the pod has the same.
void take_app_armor_annotations(Json& spec, const Json& annotations) {
  if (annotations.empty() || text_at(member(spec, "os"), "name") == "windows") return;
  for (const char* list : {"initContainers", "containers"}) {
    for (Json& container : items_of(spec, list)) {
      if (member(container, "securityContext").contains("appArmorProfile")) continue;
      const auto key = std::string(kAppArmorPrefix) + text_at(container, "name");
      Json profile = app_armor_profile_of(text_at(annotations, key));
      if (profile.is_null() || member(profile, "localhostProfile") == "") continue;
      if (profile == member(member(spec, "securityContext"), "appArmorProfile")) continue;
      container["securityContext"]["appArmorProfile"] = std::move(profile);
    }
  }
}

void prepare_pod_for_create(Json& object) {
  if (member(object, "spec").is_object()) {
    merge_label_keys(object["spec"], member(member(object, "metadata"), "labels"));
    take_app_armor_annotations(object["spec"], annotations_of(object));
  }
  auto status = Json::object();
  status["phase"] = "Pending";
  status["qosClass"] = pod_qos_class(object);
  if (!member(member(object, "spec"), "schedulingGates").empty()) {
    auto condition = Json::object();
    condition["type"] = "PodScheduled";
    condition["status"] = "False";
    condition["reason"] = "SchedulingGated";
    condition["message"] = "Scheduling is blocked due to non-empty scheduling gates";
    condition["lastProbeTime"] = nullptr;
    condition["lastTransitionTime"] = member(member(object, "metadata"), "creationTimestamp");
    status["conditions"] = Json::array();
    status["conditions"].push_back(std::move(condition));
  }
  object["status"] = std::move(status);
}

// Clients that do not know the field observedGeneration must not remove it.
void keep_observed_generations(Json& status, const Json& old) {
  constexpr const char* kName = "observedGeneration";
  if (!status.contains(kName)) take_member(status, old, kName);
  for (Json& condition : items_of(status, "conditions")) {
    if (!condition.contains(kName)) take_member(condition, find_condition(old, text_at(condition, "type")), kName);
  }
}

void prepare_pod_for_status_update(Json& object, const Json& old) {
  auto& metadata = object["metadata"];
  const auto& owners = member(member(old, "metadata"), "ownerReferences");
  if (owners.is_null()) {
    metadata.erase("ownerReferences");
  } else {
    metadata["ownerReferences"] = owners;
  }
  auto& status = object["status"];
  if (!status.is_object()) status = Json::object();
  if (text_at(status, "qosClass").empty()) status["qosClass"] = pod_qos_class(object);
  keep_observed_generations(status, member(old, "status"));
}

}  // namespace

const Strategy& pod_strategy() {
  static const Strategy kStrategy{
      .resource = "pods",
      .rechecks_metadata = true,
      .set_defaults = set_pod_defaults,
      .prepare_for_create = prepare_pod_for_create,
      .prepare_for_status_update = prepare_pod_for_status_update,
      .validate = validate_pod,
      .validate_update = validate_pod_update,
      .warnings_on_create = warn_of_pod,
      .has_generation = true,
      .deletes_gracefully = true,
      .returns_deleted_object = true,
  };
  return kStrategy;
}

}  // namespace kubeloop::apiserver
