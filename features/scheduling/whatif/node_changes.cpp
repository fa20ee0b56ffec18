// Finds the nodes that a question names, and copies nodes with their static pods, CSINodes, ResourceSlices and
// the claims of those pods. Declared in whatif.hpp.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <ranges>

#include "apiserver/kinds/strategies/strategy.hpp"
#include "features/scheduling/whatif/whatif.hpp"
#include "libs/api/quantity.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/diagnosis/evidence.hpp"
#include "scenario-runner/language/did_you_mean.hpp"
#include "scheduler/autoscaling/node_registration.hpp"

namespace kubeloop::simulator {
namespace {

using apiserver::member;
using nlohmann::json;

const std::string& zone_in_dump(const json& node) {
  return apiserver::text_at(member(node["metadata"], "labels"), kNodeZoneLabel);
}

// The node to which the object belongs, or that it is; "" if none.
const std::string& node_in_dump(const json& object) {
  static const std::string kNone;
  const std::string kind = dump_kind(object);
  if (kind == "Node" || kind == "CSINode") return apiserver::text_at(object["metadata"], "name");
  const bool has_one = kind == "Pod" || kind == "ResourceSlice" || kind == "VolumeAttachment";
  return has_one ? apiserver::text_at(member(object, "spec"), "nodeName") : kNone;
}

std::map<std::string, const json*> nodes_in_dump(const Dump& dump) {
  std::map<std::string, const json*> nodes;
  for (const json& object : dump.objects) {
    if (dump_kind(object) == "Node") nodes[node_in_dump(object)] = &object;
  }
  return nodes;
}

std::unexpected<Status> not_in_dump(const char* what, const std::string& name, const std::set<std::string>& known) {
  constexpr std::size_t kMaxListed = 10;
  std::string text = fmt::format("the dump has no {} \"{}\"", what, name);
  if (const std::string guess = did_you_mean(name, known); !guess.empty()) {
    text += "; did you mean " + guess + "?";
  } else if (known.size() <= kMaxListed) {
    const char* separator = "; it has: ";
    for (const auto& one : known) {
      if (!one.empty()) text += std::exchange(separator, ", ") + one;
    }
  }
  return failure(400, "BadRequest", text);
}

std::set<std::string> names_of_nodes(const auto& nodes) {
  std::set<std::string> names;
  for (const auto& [name, node] : nodes) names.insert(name);
  return names;
}

// The nodes to copy, in turn: of the largest group with the same CPUs and taints, the first of each zone.
std::vector<const json*> usual_nodes(const std::map<std::string, const json*>& nodes, const WhatIfQuestion& question) {
  std::map<json, std::vector<const json*>> sorts;
  for (const auto& [name, node] : nodes) {
    sorts[{lasting_taints(*node), member(member(member(*node, "status"), "allocatable"), "cpu")}].push_back(node);
  }
  const auto rank = [](const auto& sort) { return std::pair(sort.first[0].empty(), sort.second.size()); };
  std::map<std::string, const json*> by_zone;
  for (const json* node : std::ranges::max_element(sorts, {}, rank)->second) by_zone.emplace(zone_in_dump(*node), node);
  std::vector<const json*> models;
  for (const auto& [zone, node] : by_zone) {
    if (!question.removed_zones.contains(zone)) models.push_back(node);
  }
  if (models.empty()) models.push_back(by_zone.begin()->second);
  return models;
}

// By the names of the nodes. A ResourceClaim is among them if it was made for a pod that is tied to its node.
std::multimap<std::string, const json*> belongings_by_node(const Dump& dump) {
  std::multimap<std::string, const json*> belongings;
  std::map<std::string, std::string> nodes_of_pinned;
  for (const json& object : dump.objects) {
    belongings.emplace(node_in_dump(object), &object);
    if (dump_kind(object) == "Pod" && !annotation_of(object, kPinnedAnnotation).empty())
      nodes_of_pinned[names_in_dump(object)] = node_in_dump(object);
  }
  for (const json& object : dump.objects) {
    if (dump_kind(object) != "ResourceClaim") continue;
    const diagnosis::Part claim(object), owner = claim["metadata"]["ownerReferences"].find("kind", "Pod");
    const auto found = nodes_of_pinned.find(claim.space() + "/" + owner["name"].text());
    if (found != nodes_of_pinned.end()) belongings.emplace(found->second, &object);
  }
  return belongings;
}

// The copy of a pod, a claim, a slice or a pool has the name of the original, followed by that of the new node.
void name_after_node(json& holder, const char* field, const std::string& node) {
  const std::string old_name = apiserver::text_at(holder, field);
  if (!old_name.empty()) holder[field] = old_name + "-" + node;
}

void name_each_after_node(json& object, const char* list, const char* field, const std::string& node) {
  const json::json_pointer place(list);
  if (!object.contains(place)) return;
  for (json& entry : object[place]) name_after_node(entry, field, node);
}

void refer_to_copied_claims(json& pod, const std::string& node) {
  name_each_after_node(pod, "/status/resourceClaimStatuses", "resourceClaimName", node);
  if (member(pod, "status").contains("extendedResourceClaimStatus"))
    name_after_node(pod["status"]["extendedResourceClaimStatus"], "resourceClaimName", node);
}

// The copy holds the same devices in the pools of the new node.
void move_claim_to_node(json& claim, const std::string& node) {
  name_each_after_node(claim, "/metadata/ownerReferences", "name", node);
  name_each_after_node(claim, "/status/reservedFor", "name", node);
  name_each_after_node(claim, "/status/allocation/devices/results", "pool", node);
  if (!member(member(claim, "status"), "allocation").contains("nodeSelector")) return;
  const json by_name = {{"key", "metadata.name"}, {"operator", "In"}, {"values", json::array({node})}};
  json selector;
  selector["nodeSelectorTerms"][0]["matchFields"][0] = by_name;
  claim["status"]["allocation"]["nodeSelector"] = std::move(selector);
}

// The taints of a device tell of its health.
void move_slice_to_node(json& slice, const std::string& node) {
  slice["metadata"].erase("ownerReferences");
  name_after_node(slice["spec"]["pool"], "name", node);
  if (!slice["spec"].contains("devices")) return;
  for (json& device : slice["spec"]["devices"]) device.erase("taints");
}

// Notes where the copies of this node may have other devices than real new nodes.
void note_device_guesses(Dump& dump, const std::string& model) {
  std::set<std::string> notes;
  for (const json& object : dump.objects) {
    if (dump_kind(object) != "ResourceSlice") continue;
    for (const json& device : member(member(object, "spec"), "devices")) {
      if (node_in_dump(object) == model && device.contains("taints"))
        notes.insert("whether added nodes would have the device taints of " + model + ": here they have none");
      if (apiserver::text_at(device, "nodeName") == model)
        notes.insert("the devices of " + model + " in slices with perDeviceNodeSelection: added nodes lack them");
    }
  }
  dump.header.gaps.insert(dump.header.gaps.end(), notes.begin(), notes.end());
}

// Nothing for what a new node would not have.
std::optional<json> copy_for_node(json object, const std::string& name) {
  const std::string kind = dump_kind(object);
  json& metadata = object["metadata"];
  if (kind == "Node" || kind == "CSINode") {
    metadata["name"] = name;
    metadata.erase("ownerReferences");  // a CSINode would go with the old node
    return object;
  }
  const bool is_about_devices = kind == "ResourceSlice" || kind == "ResourceClaim";
  if (!is_about_devices && annotation_of(object, kPinnedAnnotation).empty()) return std::nullopt;
  name_after_node(metadata, "name", name);
  if (kind == "ResourceClaim") {
    move_claim_to_node(object, name);
    return object;
  }
  object["spec"]["nodeName"] = name;
  if (kind == "Pod") {
    refer_to_copied_claims(object, name);
  } else {
    move_slice_to_node(object, name);
  }
  return object;
}

// `node` has its new name already.
void make_new_node(json& node, const std::string& model, const NodeAddition& addition, const OwnLabels& own) {
  json& metadata = node["metadata"];
  const json name = metadata["name"];
  metadata.erase("annotations");
  metadata["labels"]["kubernetes.io/hostname"] = name;
  for (const auto& label : metadata["labels"].items()) {
    // If the model is itself a copy, its own labels have its name.
    const auto same_key = own.lower_bound({label.key(), nullptr});
    const bool is_of_copy = same_key != own.end() && same_key->first == label.key() && label.value() == model;
    if (is_of_copy || own.contains({label.key(), label.value()})) label.value() = name;
  }
  move_to_zone(node, addition.zone);
  const json taints = lasting_taints(node);
  node["spec"] = taints.empty() ? json::object() : json{{"taints", taints}};
  json& status = node["status"];
  for (const char* part : {"images", "conditions"}) status.erase(part);
  if (!status.contains("allocatable")) status["allocatable"] = status.value("capacity", json::object());
  if (!status.contains("capacity")) status["capacity"] = status["allocatable"];
  for (const auto& [resource, amount] : addition.allocatable) {
    status["allocatable"][resource] = amount;
    status["capacity"][resource] = amount;
  }
}

bool read_node_setting(std::string_view setting, NodeAddition& addition) {
  const auto equals = setting.find('=');
  const std::string key(equals == std::string_view::npos ? "like" : setting.substr(0, equals));
  const std::string value(setting.substr(equals == std::string_view::npos ? 0 : equals + 1));
  if (key == "like" || key == "zone") {
    (key == "like" ? addition.like : addition.zone) = value;
    return !value.empty();
  }
  const auto amount = api::parse_quantity(value);
  if (!amount || value.starts_with('-')) return false;
  addition.allocatable[key] = amount->text();
  return key == "cpu" || key == "memory" || key == "pods" || key == "ephemeral-storage" || key.contains('/');
}

}  // namespace

OwnLabels labels_of_local_disks(const Dump& dump) {
  std::set<std::string> keys;
  std::map<OwnLabels::value_type, int> uses;
  for (const json& object : dump.objects) {
    const diagnosis::Part one(object);
    for (const auto& driver : one["spec"]["drivers"].items()) {
      for (const auto& key : driver["topologyKeys"].items()) keys.insert(key.text());
    }
    for (const auto& term : one["spec"]["nodeAffinity"]["required"]["nodeSelectorTerms"].items()) {
      for (const auto& expression : term["matchExpressions"].items()) keys.insert(expression["key"].text());
    }
    if (one.kind() != "Node") continue;
    for (const auto& label : one["metadata"]["labels"].items()) ++uses[{label.key(), *label}];
  }
  OwnLabels own;
  for (const auto& [label, count] : uses) {
    const bool is_wide = label.first.contains("zone") || label.first.contains("region") || label.first.ends_with("/os");
    if (count == 1 && keys.contains(label.first) && !is_wide) own.insert(label);
  }
  return own;
}

json lasting_taints(const json& node) {
  constexpr std::array kOfState = {"node.kubernetes.io/", "node.cloudprovider.kubernetes.io/", "karpenter.sh/",
                                   "status-taint.cluster-autoscaler.kubernetes.io/"};
  json taints = json::array();
  for (json taint : member(member(node, "spec"), "taints")) {
    const std::string key = apiserver::text_at(taint, "key");
    const bool is_starting = scheduler::is_startup_taint(key) || key.ends_with("/agent-not-ready");
    const bool is_pressure = key.starts_with("kubeloop.dev/") && key.ends_with("Pressure");
    if (is_starting || is_pressure || key.ends_with("ClusterAutoscaler") ||
        std::ranges::any_of(kOfState, [&key](const char* prefix) { return key.starts_with(prefix); }))
      continue;
    taint.erase("timeAdded");
    taints.push_back(std::move(taint));
  }
  return taints;
}

void move_to_zone(json& node, const std::string& zone) {
  if (zone.empty()) return;
  const json old_zone = zone_in_dump(node);
  for (const auto& label : node["metadata"]["labels"].items()) {
    if (label.key().contains("zone") && label.value() == old_zone) label.value() = zone;
  }
  node["metadata"]["labels"][kNodeZoneLabel] = zone;
}

std::vector<json> copy_node(std::span<const json* const> originals, const std::string& name,
                            const NodeAddition& addition, const OwnLabels& own) {
  std::vector<json> copies;
  for (const json* original : originals) {
    auto copy = copy_for_node(*original, name);
    if (copy && dump_kind(*copy) == "Node") make_new_node(*copy, node_in_dump(*original), addition, own);
    if (copy) copies.push_back(std::move(*copy));
  }
  return copies;
}

Result<NodeAddition> parse_node_addition(std::string_view text) {
  NodeAddition addition;
  const std::string_view count = text.substr(0, text.find(':'));
  addition.count = parse_number<decltype(addition.count)>(count).value_or(0);
  bool is_valid = addition.count >= 1 && addition.count <= kMaxAddedNodes;
  if (count.size() < text.size()) {
    for (const auto setting : split(text.substr(count.size() + 1), ',')) {
      is_valid = is_valid && read_node_setting(setting, addition);
    }
  }
  if (is_valid) return addition;
  return failure(
      400, "BadRequest",
      fmt::format("\"{}\" is not a number from 1 to {}, alone or like 3:NODE or 3:zone=east,cpu=8,memory=32Gi", text,
                  kMaxAddedNodes));
}

Result<void> add_copied_nodes(Dump& dump, const WhatIfQuestion& question, WhatIfAnswer& answer) {
  if (question.additions.empty()) return {};
  const auto nodes = nodes_in_dump(dump);
  const OwnLabels own_labels = labels_of_local_disks(dump);
  const auto belongings = belongings_by_node(dump);
  std::set<std::string> copied;
  std::vector<json> made;
  std::size_t number = 0;
  for (const auto& addition : question.additions) {
    if (!addition.like.empty() && !nodes.contains(addition.like)) {
      return not_in_dump("node", addition.like, names_of_nodes(nodes));
    }
    const auto models = addition.like.empty() ? usual_nodes(nodes, question) : std::vector{nodes.at(addition.like)};
    for (std::size_t i = 0; std::cmp_less(i, addition.count); ++i) {
      std::string name;
      while (name.empty() || nodes.contains(name)) name = fmt::format("added-{}", ++number);
      const std::string& model = node_in_dump(*models[i % models.size()]);
      if (copied.insert(model).second) note_device_guesses(dump, model);
      const auto [first, last] = belongings.equal_range(model);
      const auto originals = std::views::values(std::ranges::subrange(first, last));
      const std::vector<const json*> listed(originals.begin(), originals.end());
      std::ranges::move(copy_node(listed, name, addition, own_labels), std::back_inserter(made));
      answer.models[name] = model;
      answer.added.push_back(std::move(name));
    }
  }
  std::ranges::move(made, std::back_inserter(dump.objects));
  return {};
}

api::StringMap zones_by_node(const Dump& dump) {
  api::StringMap zones;
  for (const auto& [name, node] : nodes_in_dump(dump)) zones[name] = zone_in_dump(*node);
  return zones;
}

Result<std::map<std::string, Removal>> removed_nodes(const api::StringMap& zones, const WhatIfQuestion& question) {
  std::map<std::string, Removal> removed;
  std::set<std::string> known;
  for (const auto& [name, zone] : zones) {
    if (!zone.empty()) known.insert(zone);
    if (question.removed_zones.contains(zone)) removed[name] = question.removal.value_or(Removal::kOutage);
  }
  for (const auto& name : question.removed_nodes) {
    if (!zones.contains(name)) return not_in_dump("node", name, names_of_nodes(zones));
    removed[name] = question.removal.value_or(Removal::kDrain);
  }
  for (const auto& zone : question.removed_zones) {
    if (!known.contains(zone)) return not_in_dump("zone", zone, known);
  }
  return removed;
}

}  // namespace kubeloop::simulator
