// A request as webhooks and policies see it: the AdmissionRequest, and its objects in the version that has matched
// (matching.hpp). Source: k8s.io/apiserver/pkg/admission/{conversion.go,plugin/webhook/request}.
#pragma once
#include <memory>
#include <string_view>

#include "apiserver/admission/plugins.hpp"

namespace kubeloop::apiserver {

struct ObjectKind {
  std::string_view group, version, kind;
};
// The kind of the request's objects in this version of its resource: that of the resource, or Scale, Eviction, ...
ObjectKind object_kind(const AdmissionAttributes& attributes, const api::KindInfo& version);

// The name and the namespace of the request. The deletion of a collection has no name, and a namespace is in itself.
std::string_view request_name(const AdmissionAttributes& attributes);
std::string_view request_namespace(const AdmissionAttributes& attributes);

// The AdmissionRequest without uid, object and oldObject.
nlohmann::json admission_request(const AdmissionAttributes& attributes, const api::KindInfo& version);

// The objects of a request in one version. They may be those of the attributes, and then live only as long. Their
// metadata.managedFields may be a binary value with its text (api::kept_text).
struct VersionedObjects {
  const nlohmann::json* object = nullptr;                          // null for a delete
  const nlohmann::json* old_object = nullptr;                      // null for a create and a connect
  std::shared_ptr<const nlohmann::json> converted, old_converted;  // own them, if they had to be converted
};
// Copies nothing if the objects have that version. Waits only for a conversion webhook, whose failure is a 500.
awaitable<Result<VersionedObjects>> objects_in_version(std::shared_ptr<HubState> hub,
                                                       const AdmissionAttributes* attributes,
                                                       const api::KindInfo* version);
// The way back: replaces attributes->object by `changed`, which is decoded and of object_kind(), and sets its defaults.
awaitable<Result<void>> replace_object(std::shared_ptr<HubState> hub, AdmissionAttributes* attributes,
                                       const api::KindInfo* version, nlohmann::json changed);

}  // namespace kubeloop::apiserver
