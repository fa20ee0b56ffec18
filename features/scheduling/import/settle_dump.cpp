// Makes a dump consistent. A dump is only a part of a cluster: as it is, the garbage collector would delete the pods
// whose owners are missing, and admission would refuse pods without a namespace. Declared in import.hpp.
#include <algorithm>
#include <functional>
#include <tuple>

#include "apiserver/kinds/strategies/strategy.hpp"
#include "features/scheduling/import/import.hpp"
#include "features/scheduling/import/redacted_images.hpp"
#include "kubelet-sim/kubelet/node/node_status.hpp"

namespace kubeloop::simulator {
namespace {

using apiserver::member;
using apiserver::text_at;
using nlohmann::json;

bool dump_has(const DumpIndex& index, const std::string& prefix) {
  const auto next = index.lower_bound(prefix);
  return next != index.end() && next->first.starts_with(prefix);
}

bool has_node_named(const DumpIndex& index, const std::string& name) {
  return index.contains("Node//" + name) || dump_has(index, "Node//" + name + "@");
}

// "" = the object stays.
std::string why_left_out(const json& object, const DumpIndex& index) {
  const std::string kind = dump_kind(object);
  const json& spec = member(object, "spec");
  if (kind == "Pod") {
    const std::string& phase = text_at(member(object, "status"), "phase");
    const std::string& node = text_at(spec, "nodeName");
    if (phase == "Succeeded" || phase == "Failed") return "finished";
    if (object["metadata"].contains("deletionTimestamp")) return "terminating";
    if (!node.empty() && !has_node_named(index, node)) return "its node is missing";
  }
  if (kind == "ResourceSlice" && !spec.contains("nodeName") && !spec.contains("nodeSelector") &&
      !spec.contains("allNodes") && !spec.contains("perDeviceNodeSelection")) {
    return "perDeviceNodeSelection";
  }
  if (kind == "Job" && object["metadata"].contains("ownerReferences")) return "has an owner";
  if (kind == "Service" && member(spec, "selector").empty()) return "no selector";
  if (kind == "HorizontalPodAutoscaler" && is_custom_object(member(spec, "scaleTargetRef"))) return "custom target";
  if (kind == "HorizontalPodAutoscaler" && member(spec, "minReplicas") == 0) return "scales to zero";
  if (kind == "ReplicaSet" && member(spec, "replicas") == 0) return "no replicas";
  // It would not recognise its pods, and create them once more.
  if (kind == "Deployment" && dump_has(index, "Pod/") && !dump_has(index, "ReplicaSet/")) return "no ReplicaSets";
  return "";
}

void drop_entries(json& object, const char* list, const std::function<bool(const json&)>& is_dropped) {
  if (!object.contains(list)) return;
  std::erase_if(object[list].get_ref<json::array_t&>(), is_dropped);
  if (object[list].empty()) object.erase(list);
}

// A kubelet would heal a node that is not Ready.
void settle_node(json& node) {
  node.emplace("status", json::object());
  for (const json& condition : member(member(node, "status"), "conditions")) {
    if (text_at(condition, "type") != "Ready" || text_at(condition, "status") == "True") continue;
    node["metadata"]["annotations"][kubelet_sim::kKubeletAnnotation] = "none";
  }
  drop_entries(node["status"], "conditions", [](const json& condition) {
    static const std::set<std::string> kKnown = {"Ready", "MemoryPressure", "DiskPressure", "PIDPressure",
                                                 "NetworkUnavailable"};
    return !kKnown.contains(text_at(condition, "type"));
  });
}

// The reference goes if the dump lacks the owner, but an operator's PDB must still be known as that.
void settle_budget(json& budget) {
  for (const json& owner : member(budget["metadata"], "ownerReferences")) {
    if (is_custom_object(owner))
      budget["metadata"]["annotations"][kStandInAnnotation] = text_at(owner, "kind") + "/" + text_at(owner, "name");
  }
}

// False when the dump has no definition for it.
bool settle_custom_object(json& object, const Definitions& definitions) {
  const auto kind = kind_in_dump(object, definitions);
  if (!kind) return false;
  if (kind->info.is_namespaced) {
    object["metadata"].emplace("namespace", "default");
  } else {
    object["metadata"].erase("namespace");
  }
  return true;
}

// Among equal totals, the order in which the scheduler has learnt of the nodes decides. The nodes must be in one row.
void order_nodes_by_arrival(std::vector<json>& objects) {
  const auto is_node = [](const json& object) { return !is_custom_object(object) && dump_kind(object) == "Node"; };
  const auto first = std::ranges::find_if(objects, is_node);
  std::ranges::stable_sort(first, std::find_if_not(first, objects.end(), is_node), {}, [](const json& node) {
    const std::string& version = text_at(node["metadata"], "resourceVersion");
    return std::tuple(text_at(node["metadata"], "creationTimestamp"), version.size(), version);
  });
}

}  // namespace

std::string dump_kind(const json& object) {
  const std::string& kind = text_at(object, "kind");
  return is_custom_object(object) ? kind + "." + std::string(api::group_of(text_at(object, "apiVersion"))) : kind;
}

std::string dump_key(const json& object) {
  const json& metadata = object["metadata"];
  return dump_kind(object) + "/" + text_at(metadata, "namespace") + "/" + text_at(metadata, "name");
}

const std::string& annotation_of(const json& object, const char* name) {
  return text_at(member(member(object, "metadata"), "annotations"), name);
}

void add_missing(DumpIndex& index, const char* version, const char* kind, const std::string& name, json object) {
  if (name.empty()) return;
  object["apiVersion"] = version;
  object["kind"] = kind;
  object["metadata"]["name"] = name;
  index.emplace(dump_key(object), object);
}

std::string owner_key(const json& object, const json& reference, const Definitions& definitions) {
  const auto custom = kind_in_dump(reference, definitions);
  const std::string namespace_ = custom && !custom->info.is_namespaced ? "" : text_at(object["metadata"], "namespace");
  return dump_kind(reference) + "/" + namespace_ + "/" + text_at(reference, "name");
}

Result<void> settle_dump(Dump& dump) {
  fit_to_release(dump);
  add_karpenter_definition(dump);
  Definitions definitions;
  for (json& object : dump.objects) {
    if (is_definition(object)) settle_definition(object);
    if (dump.header.is_redacted) repair_redacted_images(object);
    definitions.add(object);
  }
  DumpIndex index;
  for (json& object : std::exchange(dump.objects, {})) {
    if (is_custom_object(object) && !settle_custom_object(object, definitions)) {
      ++dump.left_out[text_at(object, "kind")];
      continue;
    }
    const std::string& arrives = annotation_of(object, kArrivesAnnotation);
    const std::string key = dump_key(object) + (arrives.empty() ? "" : "@" + arrives);
    if (!index.insert_or_assign(key, std::move(object)).second) ++dump.left_out["listed twice"];
  }
  if (!dump_has(index, "Node/")) {
    return failure(400, "BadRequest",
                   "the dump has no nodes. If it is a manifest, apply it to a cluster (`kubeloop up` makes one), and "
                   "use --context. `kubeloop help importing` says how to make a dump");
  }
  std::erase_if(index, [&](const auto& entry) {
    const std::string why = why_left_out(entry.second, index);
    if (!why.empty()) ++dump.left_out[text_at(entry.second, "kind") + " (" + why + ")"];
    return !why.empty();
  });
  // Only their digests are imported, so they cannot own pods.
  DumpIndex jobs;
  while (dump_has(index, "Job/")) jobs.insert(index.extract(index.lower_bound("Job/")));
  for (auto& entry : index) {
    json& object = entry.second;
    if (dump_kind(object) == "Pod") drop_plain_parts(object);
    if (dump_kind(object) == "Pod") settle_pod(object, index);
    if (dump_kind(object) == "Node") settle_node(object);
    if (dump_kind(object) == "PodDisruptionBudget") settle_budget(object);
    if (dump_kind(object) == "CronJob") drop_plain_parts(object["spec"]["jobTemplate"]["spec"]["template"]);
    if (!is_custom_object(object) && member(object, "spec").contains("template"))
      drop_plain_parts(object["spec"]["template"]);
    json& metadata = object["metadata"];
    metadata.erase("deletionTimestamp");
    drop_entries(metadata, "ownerReferences", [&](const json& owner) {
      const bool is_unserved = is_custom_object(owner) && !kind_in_dump(owner, definitions);
      const std::string key = owner_key(object, owner, definitions);
      return is_unserved || !(index.contains(key) || dump_has(index, key + "@"));
    });
    add_missing(index, "v1", "Namespace", text_at(metadata, "namespace"), nullptr);
  }
  index.merge(jobs);
  for (auto& [key, object] : index) dump.objects.push_back(std::move(object));
  order_nodes_by_arrival(dump.objects);
  return {};
}

void drop_plain_parts(json& pod) {
  pod.emplace("spec", json::object());
  drop_entries(pod["spec"], "volumes", [](const json& volume) { return volume.size() <= 1; });
  for (const char* list : {"containers", "initContainers"}) {
    if (!member(pod["spec"], list).is_array()) continue;
    for (json& container : pod["spec"][list])
      drop_entries(container, "restartPolicyRules", std::not_fn(is_restart_of_all));
  }
}

}  // namespace kubeloop::simulator
