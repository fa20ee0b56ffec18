// How objects refer to each other: the ObjectReference in an event, and the controller's ownerReference, which
// controllers add to an object when they adopt it and remove when they release it. Also makes a volume's claimRef, and
// an owner's pod from its template. Source: ControllerRefManager in Kubernetes' controller_ref_manager.
#pragma once
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>

#include "libs/api/resource.hpp"
#include "libs/api/views/apps.hpp"
#include "libs/api/views/core.hpp"
#include "libs/api/views/meta.hpp"
#include "libs/api/views/node.hpp"
#include "libs/api/views/pod.hpp"

namespace kubeloop::controller_manager {

inline api::ObjectReference reference_to(const api::Resource& kind, const api::ObjectMeta& metadata) {
  api::ObjectReference about;
  about.apiVersion = kind.api_version();
  about.kind = kind.kind;
  about.namespace_ = metadata.namespace_;
  about.name = metadata.name;
  about.uid = metadata.uid;
  return about;
}

inline api::ObjectReference reference_to(const api::Pod& pod) {
  return reference_to(api::kPods, pod.metadata);
}
inline api::ObjectReference reference_to(const api::Node& node) {
  return reference_to(api::kNodes, node.metadata);
}

// The spec.claimRef of a volume that is bound to this claim.
nlohmann::json claim_reference(const api::ObjectMeta& claim);

// The metadata.ownerReferences entry for an object that `owner` creates or adopts.
nlohmann::json controller_reference(const api::Resource& owner_kind, const api::ObjectMeta& owner);

// The pod that `owner` makes of its template; the hub appends five random letters to the owner's name. Source:
// GetPodFromTemplate in Kubernetes' controller_utils.
nlohmann::json owned_pod(nlohmann::json pod_template, const api::Resource& owner_kind, const api::ObjectMeta& owner);

// A new object with the labels, the annotations and the spec of the template.
nlohmann::json object_from_template(const std::string& name, const api::ObjectTemplate& from);

// The reference to the controller of `object` if that controller is an `owner_kind`; otherwise null.
const api::OwnerReference* controller_of_kind(const api::ObjectMeta& object, const api::Resource& owner_kind);

}  // namespace kubeloop::controller_manager
