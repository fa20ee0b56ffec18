// Makes the pods of a dump consistent with what else it has, and says what it lacks for them. Declared in import.hpp.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "apiserver/kinds/strategies/strategy.hpp"
#include "features/scheduling/import/import.hpp"
#include "libs/api/device_rules.hpp"

namespace kubeloop::simulator {
namespace {

using apiserver::member;
using apiserver::text_at;
using nlohmann::json;

std::string key_beside(const json& pod, const std::string& kind, const std::string& name) {
  return kind + "/" + text_at(pod["metadata"], "namespace") + "/" + name;
}

void settle_owners(json& pod, const DumpIndex& index) {
  for (const json& owner : member(pod["metadata"], "ownerReferences")) {
    const std::string& kind = text_at(owner, "kind");
    const std::string& name = text_at(owner, "name");
    if (kind == "DaemonSet" || kind == "Node") {
      pod["metadata"]["annotations"][kPinnedAnnotation] = "true";
    } else if (member(owner, "controller") == true &&
               (is_custom_object(owner) || !index.contains(key_beside(pod, kind, name)))) {
      pod["metadata"]["annotations"][kStandInAnnotation] = fmt::format("{}/{}", kind, name);
    }
  }
}

// Admission would refuse a replacement whose classes are missing.
void settle_classes(json& spec, DumpIndex& index) {
  json runtime = {{"handler", "imported"}};
  if (spec.contains("overhead")) runtime["overhead"]["podFixed"] = spec["overhead"];
  add_missing(index, "node.k8s.io/v1", "RuntimeClass", text_at(spec, "runtimeClassName"), std::move(runtime));
  const std::string& name = text_at(spec, "priorityClassName");
  if (name.empty() || name.starts_with("system-")) return;
  json priority = {{"value", spec.value("priority", 0)}};
  if (text_at(spec, "preemptionPolicy") == "Never") priority["preemptionPolicy"] = "Never";
  add_missing(index, "scheduling.k8s.io/v1", "PriorityClass", name, std::move(priority));
  spec.emplace("priority", index["PriorityClass//" + name].value("value", 0));
}

// Of the containers' statuses and the conditions, only a resize in progress matters.
void settle_resize(json& pod) {
  if (!pod.contains("status")) return;
  json& status = pod["status"];
  const auto keep = [&status](const char* list, const auto& is_kept) {
    if (!status.contains(list)) return;
    std::erase_if(status[list].get_ref<json::array_t&>(), [&](const json& one) { return !is_kept(one); });
    if (status[list].empty()) status.erase(list);
  };
  keep("conditions", [](const json& one) { return text_at(one, "type") == "PodResizePending"; });
  for (const auto& [statuses, containers] :
       {std::pair("containerStatuses", "containers"), std::pair("initContainerStatuses", "initContainers")}) {
    const json& specs = member(pod["spec"], containers);
    keep(statuses, [&specs](const json& one) {
      return one.contains("resources") && std::ranges::any_of(specs, [&one](const json& container) {
               const json& wanted = member(member(container, "resources"), "requests");
               const json& allocated = member(one, "allocatedResources");
               return text_at(container, "name") == text_at(one, "name") &&
                      (member(one["resources"], "requests") != wanted || (!allocated.is_null() && allocated != wanted));
             });
    });
  }
}

// The same for the pod as a whole, whose status has resources even if its spec has none.
void settle_pod_level_resize(json& pod) {
  if (!pod.contains("status")) return;
  json& status = pod["status"];
  const json& wanted = member(member(pod["spec"], "resources"), "requests");
  bool is_resizing = false;
  for (const json* held : {&member(member(status, "resources"), "requests"), &member(status, "allocatedResources")}) {
    for (const auto& [name, amount] : wanted.items()) is_resizing |= held->contains(name) && held->at(name) != amount;
  }
  if (is_resizing) return;
  for (const char* field : {"resources", "allocatedResources"}) status.erase(field);
}

// Makes the claims that the claim controller has made or would make, if the dump has only their templates.
void settle_device_claims(json& pod, DumpIndex& index) {
  for (const json& entry : member(pod["spec"], "resourceClaims")) {
    const auto model =
        index.find(key_beside(pod, "ResourceClaimTemplate", text_at(entry, "resourceClaimTemplateName")));
    if (model == index.end()) continue;
    const std::string& own = text_at(entry, "name");
    json& statuses = pod["status"]["resourceClaimStatuses"];
    const auto is_own = [&own](const json& one) { return text_at(one, "name") == own; };
    if (std::ranges::none_of(statuses, is_own)) {
      statuses.push_back({{"name", own}, {"resourceClaimName", text_at(pod["metadata"], "name") + "-" + own}});
    }
    json claim = {{"spec", member(member(model->second, "spec"), "spec")}};
    claim["metadata"]["namespace"] = pod["metadata"]["namespace"];
    claim["metadata"]["annotations"][api::kPodClaimNameAnnotation] = own;
    claim["metadata"]["ownerReferences"][0] = {
        {"apiVersion", "v1"}, {"kind", "Pod"}, {"name", pod["metadata"]["name"]}, {"controller", true}};
    const std::string name = text_at(*std::ranges::find_if(statuses, is_own), "resourceClaimName");
    add_missing(index, "resource.k8s.io/v1", "ResourceClaim", name, std::move(claim));
  }
}

// The gaps of one pod. `keys` are those of all objects.
std::set<std::string> gaps_of_pod(const json& pod, const std::set<std::string>& keys) {
  std::set<std::string> gaps;
  const std::string& owner = annotation_of(pod, kStandInAnnotation);
  for (const std::string kind : {"ReplicaSet", "StatefulSet", "ReplicationController"}) {
    if (owner.starts_with(kind + "/"))
      gaps.insert("the default spreading of pods whose " + kind + " is not in the dump");
  }
  for (const json& volume : member(pod["spec"], "volumes")) {
    const std::string& claim = text_at(member(volume, "persistentVolumeClaim"), "claimName");
    if (claim.empty() || keys.contains(key_beside(pod, "PersistentVolumeClaim", claim))) continue;
    gaps.insert("pods whose PersistentVolumeClaim is not in the dump; they find no node");
  }
  const std::string& extended =
      text_at(member(member(pod, "status"), "extendedResourceClaimStatus"), "resourceClaimName");
  if (!extended.empty() && !keys.contains(key_beside(pod, "ResourceClaim", extended))) {
    gaps.insert("the DRA devices that pods hold as extended resources: the dump lacks their ResourceClaims");
  }
  if (!pod["spec"].contains("resourceClaims")) return gaps;
  const auto view = api::view_of<api::Pod>(pod);
  for (const auto& entry : view.spec.resourceClaims) {
    const auto name = api::device_claim_name(view, entry);
    if (name && (name->empty() || keys.contains(key_beside(pod, "ResourceClaim", *name)))) continue;
    gaps.insert("pods whose ResourceClaim is not in the dump; they find no node");
  }
  return gaps;
}

}  // namespace

void settle_pod(json& pod, DumpIndex& index) {
  settle_owners(pod, index);
  settle_classes(pod["spec"], index);
  for (const json& condition : member(member(pod, "status"), "conditions")) {
    if (text_at(condition, "type") == "Ready" && text_at(condition, "status") == "False")
      pod["metadata"]["annotations"][kWasUnreadyAnnotation] = "true";
  }
  settle_resize(pod);
  settle_pod_level_resize(pod);
  settle_device_claims(pod, index);
}

std::vector<std::string> find_gaps(const Dump& dump) {
  std::set<std::string> keys;
  for (const json& object : dump.objects) keys.insert(dump_key(object));
  std::map<std::string, std::size_t> counts;
  for (const json& object : dump.objects) {
    const auto must_be_prepared = [](const json& device) { return device.contains("bindingConditions"); };
    if (dump_kind(object) == "ResourceSlice" &&
        std::ranges::any_of(member(member(object, "spec"), "devices"), must_be_prepared)) {
      ++counts["the preparation of devices with binding conditions, in ResourceSlices"];
    }
    if (dump_kind(object) != "Pod") continue;
    for (const auto& gap : gaps_of_pod(object, keys)) ++counts[gap];
  }
  for (const auto& [what, count] : dump.left_out) {
    if (what == "MutatingAdmissionPolicy") counts["the changes that MutatingAdmissionPolicies make"] = count;
    if (what == "Pod (terminating)") counts["the room that terminating pods still took"] = count;
    if (what == "Pod (its node is missing)") counts["pods whose node is not in the dump"] = count;
    if (what.starts_with("file with errors ")) counts["the objects of a " + what + ": listing them failed"] = count;
    if (what.contains(" of ") && !what.starts_with("empty file") && !what.starts_with("file with errors "))
      counts["objects in a version that is not served: " + what] = count;
    if (what == "ResourceSlice (perDeviceNodeSelection)") counts["ResourceSlices with perDeviceNodeSelection"] = count;
  }
  std::vector<std::string> gaps;
  gaps.reserve(counts.size());
  for (const auto& [gap, count] : counts) gaps.push_back(fmt::format("{} ({})", gap, count));
  return gaps;
}

}  // namespace kubeloop::simulator
