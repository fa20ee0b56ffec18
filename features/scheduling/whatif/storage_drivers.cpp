// Stands in for the CSI drivers of an imported cluster, by what its CSINodes and CSIStorageCapacities say. Declared in
// play.hpp.
#include <algorithm>

#include "controller-manager/controllers/storage-driver/plan.hpp"
#include "features/scheduling/whatif/play.hpp"
#include "libs/api/quantity.hpp"
#include "libs/api/volume_rules.hpp"
#include "scenario-runner/diagnosis/evidence.hpp"
#include "scheduler/framework/pod_index.hpp"

namespace kubeloop::simulator {
namespace {

using diagnosis::Part;
using nlohmann::json;

struct StorageWrite {
  const char* method;
  std::string path;
  json body;
};

Part played_object(Census& census, const std::string& plural, const std::string& key) {
  const auto found = census.objects(plural).find(key);
  return found == census.objects(plural).end() ? Part() : Part(found->second->document());
}

std::int64_t storage_bytes(const Part& quantity) {
  return api::parse_quantity(quantity.text()).value_or(api::Quantity()).value();
}

// With the binding mode Immediate, the driver chooses without regard to any pod.
Part any_allowed_node(Census& census, const Part& class_, Rng& rng) {
  std::vector<Part> nodes;
  for (const auto& [key, object] : census.objects("nodes")) {
    const Part node(object->document());
    const auto allows = [&node](const Part& term) {
      return std::ranges::all_of(term["matchLabelExpressions"].items(), [&node](const Part& one) {
        return std::ranges::count(*one["values"], *node["metadata"]["labels"][one["key"].text()]) > 0;
      });
    };
    if (!class_["allowedTopologies"] || std::ranges::any_of(class_["allowedTopologies"].items(), allows))
      nodes.push_back(node);
  }
  return nodes.empty() ? Part() : nodes[rng.below(nodes.size())];
}

json volume_of_driver(Census& census, const Part& claim, const Part& class_, const Part& node) {
  std::string driver = class_["provisioner"].text();
  std::ranges::replace(driver, '/', '.');
  json volume = {{"metadata", {{"name", "pvc-" + claim.uid()}}}};
  json& spec =
      volume["spec"] = {{"capacity", *claim["spec"]["resources"]["requests"]},
                        {"storageClassName", class_.name()},
                        {"csi", {{"driver", driver}, {"volumeHandle", claim.uid()}}},
                        {"claimRef", {{"namespace", claim.space()}, {"name", claim.name()}, {"uid", claim.uid()}}}};
  for (const char* field : {"accessModes", "volumeMode", "volumeAttributesClassName"})
    spec[field] = *claim["spec"][field];
  if (*played_object(census, "csidrivers", "/" + driver)["spec"]["attachRequired"] == true)
    volume["metadata"]["annotations"][api::kNeedsAttachment] = "true";
  const Part known = played_object(census, "csinodes", "/" + node.name())["spec"]["drivers"].find("name", driver);
  const bool is_zonal = !known && (class_["allowedTopologies"] || *class_["volumeBindingMode"] != "Immediate");
  for (const json& key : is_zonal ? json::array({"topology.kubernetes.io/zone"}) : *known["topologyKeys"]) {
    if (const Part value = node["metadata"]["labels"][key]) {
      spec["nodeAffinity"]["required"]["nodeSelectorTerms"][0]["matchExpressions"].push_back(
          {{"key", key}, {"operator", "In"}, {"values", json::array({*value})}});
    }
  }
  return volume;
}

std::vector<StorageWrite> plan_foreign_volume(Census& census, const Part& claim, Rng& rng) {
  const Part class_ = played_object(census, "storageclasses", "/" + claim["spec"]["storageClassName"].text());
  const std::string &provisioner = class_["provisioner"].text(), &selected = annotation_of(*claim, api::kSelectedNode);
  const bool is_foreign = class_ && provisioner != "kubernetes.io/no-provisioner" &&
                          controller_manager::storage_driver::find_provisioner(provisioner) == nullptr;
  if (!is_foreign || claim["spec"]["volumeName"] || claim["spec"]["selector"] ||
      played_object(census, "persistentvolumes", "/pvc-" + claim.uid()))
    return {};
  const Part node = *class_["volumeBindingMode"] == "Immediate" ? any_allowed_node(census, class_, rng)
                                                                : played_object(census, "nodes", "/" + selected);
  const StorageWrite reschedule{"PATCH",
                                api::kPersistentVolumeClaims.path(claim.space(), claim.name()),
                                {{"metadata", {{"annotations", {{api::kSelectedNode, nullptr}}}}}}};
  if (!node) return selected.empty() ? std::vector<StorageWrite>() : std::vector{reschedule};
  const StorageWrite create{"POST", api::kPersistentVolumes.path("", ""),
                            volume_of_driver(census, claim, class_, node)};
  const auto labels = (*node["metadata"]).value("labels", api::StringMap());
  bool is_full = false;
  for (const auto& [key, object] : census.objects("csistoragecapacities")) {
    const Part pool(object->document());
    if (*pool["storageClassName"] != class_.name() || !pool["capacity"] || !pool["nodeTopology"] ||
        !scheduler::selects(api::view_of<api::SelectorSpec>(*pool["nodeTopology"]), labels))
      continue;
    const auto left =
        storage_bytes(pool["capacity"]) - storage_bytes(claim["spec"]["resources"]["requests"]["storage"]);
    is_full = left < 0;
    if (is_full) continue;
    json less = {{"capacity", std::to_string(left)}};
    if (storage_bytes(pool["maximumVolumeSize"]) > left) less["maximumVolumeSize"] = std::to_string(left);
    return {{"PATCH", api::kCSIStorageCapacities.path(pool.space(), pool.name()), less}, create};
  }
  if (!is_full) return {create};
  // A scheduler that does not look at capacities would choose the node again and again.
  const bool is_tracked = *played_object(census, "csidrivers", "/" + provisioner)["spec"]["storageCapacity"] == true;
  return is_tracked ? std::vector{reschedule} : std::vector<StorageWrite>();
}

std::vector<StorageWrite> plan_foreign_attachment(Census& census, const Part& attachment) {
  const Part node = played_object(census, "csinodes", "/" + attachment["spec"]["nodeName"].text());
  if (node && !node["spec"]["drivers"].find("name", attachment["spec"]["attacher"].text())) return {};
  if (*attachment["status"]["attached"] != false) return {};
  return {
      {"PATCH", api::kVolumeAttachments.path("", attachment.name()) + "/status", {{"status", {{"attached", true}}}}}};
}

}  // namespace

awaitable<void> serve_storage(Census& census, client::ApiClient& client, Rng& rng) {
  const auto changes = census.take_storage_changes();
  for (const auto& [plural, key] : changes) {
    const Part object = played_object(census, plural, key);
    const auto writes = plural == "volumeattachments" ? plan_foreign_attachment(census, object)
                                                      : plan_foreign_volume(census, object, rng);
    for (const auto& write : writes) {
      const char* type = std::string_view(write.method) == "POST" ? "application/json" : "application/merge-patch+json";
      const auto done = co_await client.raw(write.method, write.path, type, write.body.dump(), client::Cause());
      if (!done) break;  // the pod stays Pending, and the answer says so
    }
  }
}

}  // namespace kubeloop::simulator
