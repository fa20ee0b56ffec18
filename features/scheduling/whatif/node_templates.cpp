// Copies a node with its companions, and compares it with the other nodes of its pool.
#include "features/scheduling/whatif/node_templates.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "libs/api/codec/json_member.hpp"
#include "scheduler/autoscaling/node_registration.hpp"
#include "scheduler/framework/pod_info.hpp"

namespace kubeloop::simulator {
namespace {

using api::member_of;
using nlohmann::json;

// A label or a taint that a node of the same type lacks was set by hand.
void keep_what_is_shared(json& node, NodeTemplates::Objects pool) {
  const json type = machine_type_of(node);
  for (const json* other : pool) {
    if (machine_type_of(*other) != type) continue;
    const json& labels = member_of(member_of(*other, "metadata"), "labels");
    std::erase_if(node["metadata"]["labels"].get_ref<json::object_t&>(),
                  [&labels](const auto& label) { return !labels.contains(label.first); });
    if (!member_of(member_of(node, "spec"), "taints").is_array()) continue;
    std::erase_if(node["spec"]["taints"].get_ref<json::array_t&>(), [other](const json& taint) {
      const auto is_same = [&taint](const json& one) { return member_of(one, "key") == member_of(taint, "key"); };
      return std::ranges::none_of(member_of(member_of(*other, "spec"), "taints"), is_same);
    });
  }
}

bool is_companion_of(const json& object, const std::string& node) {
  const std::string& kind = api::text_at(object, "kind");
  if (kind == "CSINode") return api::text_at(member_of(object, "metadata"), "name") == node;
  return kind == "ResourceSlice" && api::text_at(member_of(object, "spec"), "nodeName") == node;
}

// Without what the API server or a kubelet has added.
void keep_only(json& object, const char* part, const std::set<std::string>& fields) {
  std::erase_if(object[part].get_ref<json::object_t&>(),
                [&fields](const auto& field) { return !fields.contains(field.first); });
}

}  // namespace

json machine_type_of(const json& node) {
  return {member_of(member_of(member_of(node, "metadata"), "labels"), "node.kubernetes.io/instance-type"),
          member_of(member_of(member_of(node, "status"), "allocatable"), "cpu")};
}

NodeTemplates::NodeTemplates(const Dump& dump) : own_labels_(labels_of_local_disks(dump)) {
  for (const json& object : dump.objects) {
    if (annotation_of(object, kPinnedAnnotation).empty()) continue;
    const auto is_daemon_set = [](const json& owner) { return api::text_at(owner, "kind") == "DaemonSet"; };
    if (std::ranges::any_of(member_of(object["metadata"], "ownerReferences"), is_daemon_set)) continue;
    const auto pod = api::view_of<api::Pod>(object);
    const auto requests = scheduler::compute_pod_requests(pod).real;
    const auto taken = api::read_amounts(
        {{"cpu", fmt::format("{}m", requests.milli_cpu)}, {"memory", std::to_string(requests.memory)}, {"pods", "1"}});
    for (const auto& [name, amount] : taken) reserved_[pod.spec.nodeName][name] += amount;
  }
}

json NodeTemplates::like(const json& model, Objects pool, Objects registered, const NodeAddition& changes) const {
  const std::string& name = api::text_at(model["metadata"], "name");
  json shared = model;
  keep_what_is_shared(shared, pool);
  std::vector<const json*> originals = {&shared};
  for (const json* object : registered) {
    if (is_companion_of(*object, name)) originals.push_back(object);
  }
  std::vector<json> copies = copy_node(originals, scheduler::kNewNodeName, changes, own_labels_);
  json node = std::move(copies.front());
  keep_only(node, "metadata", {"labels"});
  keep_only(node, "status", {"allocatable", "capacity", "declaredFeatures"});
  for (json& companion : std::span(copies).subspan(1)) {
    keep_only(companion, "metadata", {"name", "annotations"});
    node[scheduler::kCompanions].push_back(std::move(companion));
  }
  if (const auto reserved = reserved_.find(name); reserved != reserved_.end()) {
    auto amounts = api::read_amounts(node["status"]["allocatable"].get<api::StringMap>());
    for (const auto& [resource, amount] : reserved->second)
      amounts[resource] = std::max(amounts[resource] - amount, api::Quantity());
    node["status"]["allocatable"] = api::write_amounts(amounts);
  }
  let_everything_run(node);
  return node;
}

}  // namespace kubeloop::simulator
