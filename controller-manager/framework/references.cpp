// Creates references to owners and claims, and makes an owner's pod from its template.
#include "controller-manager/framework/references.hpp"

#include "libs/api/codec/json_text.hpp"

#include <fmt/core.h>
#include <nlohmann/json.hpp>

namespace kubeloop::controller_manager {

using nlohmann::json;

json controller_reference(const api::Resource& owner_kind, const api::ObjectMeta& owner) {
  json reference = json::object();
  reference["apiVersion"] = owner_kind.api_version();
  reference["kind"] = owner_kind.kind;
  reference["name"] = owner.name;
  reference["uid"] = owner.uid;
  reference["controller"] = true;
  reference["blockOwnerDeletion"] = true;
  return reference;
}

json owned_pod(json pod_template, const api::Resource& owner_kind, const api::ObjectMeta& owner) {
  constexpr std::size_t kLongestName = 253;
  json pod = {{"apiVersion", "v1"}, {"kind", "Pod"}};
  pod["spec"] = std::move(pod_template["spec"]);
  json& metadata = pod["metadata"];
  metadata["generateName"] = owner.name.size() < kLongestName ? owner.name + "-" : owner.name;
  for (const char* part : {"labels", "annotations", "finalizers"}) {
    if (json& given = pod_template["metadata"][part]; !given.empty()) metadata[part] = std::move(given);
  }
  metadata["ownerReferences"].push_back(controller_reference(owner_kind, owner));
  return pod;
}

json object_from_template(const std::string& name, const api::ObjectTemplate& from) {
  json metadata = {{"name", name}, {"labels", from.metadata.labels}, {"annotations", from.metadata.annotations}};
  return {{"metadata", metadata}, {"spec", api::parse_document(from.spec.text)}};
}

nlohmann::json claim_reference(const api::ObjectMeta& claim) {
  return {{"apiVersion", "v1"},
          {"kind", "PersistentVolumeClaim"},
          {"namespace", claim.namespace_},
          {"name", claim.name},
          {"uid", claim.uid},
          {"resourceVersion", claim.resourceVersion}};
}

const api::OwnerReference* controller_of_kind(const api::ObjectMeta& object, const api::Resource& owner_kind) {
  const auto* reference = api::controller_of(object);
  if (!reference || reference->kind != owner_kind.kind) return nullptr;
  return api::group_of(reference->apiVersion) == owner_kind.group ? reference : nullptr;
}

}  // namespace kubeloop::controller_manager
