// Writes the AdmissionRequest of a request, and converts its objects to and from the version that has matched.
#include "apiserver/admission/review.hpp"

#include <algorithm>

#include "apiserver/admission/conversion.hpp"
#include "apiserver/hub/hub_state.hpp"
#include "apiserver/kinds/endpoint.hpp"
#include "apiserver/request/write_options.hpp"
#include "libs/api/codec/json.hpp"

namespace kubeloop::apiserver {
namespace {

void put_unless_empty(Json& object, const char* name, std::string_view text) {
  if (!text.empty()) object[name] = text;
}

Json kind_in_review(const ObjectKind& kind) {
  return Json{{"group", kind.group}, {"version", kind.version}, {"kind", kind.kind}};
}

Json resource_in_review(const api::KindInfo& version) {
  return Json{{"group", version.group}, {"version", version.version}, {"resource", version.plural}};
}

Json user_in_review(const User& user) {
  Json info = Json::object();
  put_unless_empty(info, "username", user.name);
  put_unless_empty(info, "uid", user.uid);
  if (!user.groups.empty()) info["groups"] = user.groups;
  if (!user.extra.empty()) info["extra"] = user.extra;
  return info;
}

void put_delete_options(Json& out, const DeleteOptions& options) {
  if (options.grace_seconds) out["gracePeriodSeconds"] = *options.grace_seconds;
  if (options.uid) out["preconditions"]["uid"] = *options.uid;
  if (options.resource_version) out["preconditions"]["resourceVersion"] = *options.resource_version;
  if (options.orphan_dependents) out["orphanDependents"] = *options.orphan_dependents;
  put_unless_empty(out, "propagationPolicy", options.propagation_policy);
}

// A patch has the options of the update or the creation that it becomes.
Json options_in_review(const AdmissionAttributes& a) {
  if (a.operation == Operation::kConnect) return nullptr;
  Json options{{"apiVersion", "meta.k8s.io/v1"}};
  if (a.is_dry_run) options["dryRun"] = Json::array({"All"});
  if (a.operation == Operation::kDelete) {
    options["kind"] = "DeleteOptions";
    if (a.delete_options) put_delete_options(options, *a.delete_options);
    return options;
  }
  options["kind"] = a.operation == Operation::kCreate ? "CreateOptions" : "UpdateOptions";
  for (const char* name : {"fieldManager", "fieldValidation"}) {
    put_unless_empty(options, name, a.request->url.get(name));
  }
  return options;
}

// False for a Binding, an Eviction and the like, which have only one version.
bool has_objects_of_resource(const AdmissionAttributes& a) {
  return object_kind(a, *a.requested).kind == a.kind->kind;
}

Json scale_in_review(const ScaleView& view, const Json& parent) {
  Json scale = view.scale_of(parent);
  if (member(scale["metadata"], "resourceVersion") == "") scale["metadata"].erase("resourceVersion");
  return scale;
}

awaitable<Result<Json>> converted_custom(HubPtr hub, const api::KindInfo* to, Json object) {
  std::vector<Json> one;
  one.push_back(std::move(object));
  auto converted = co_await convert_custom_objects(hub, &custom_kind(*to), &one);
  if (!converted) co_return failure(converted.error());
  co_await compile_aside(hub, &custom_kind(*to));  // a webhook may patch it
  co_return std::move(one.front());
}

awaitable<Result<Json>> converted_to(HubPtr hub, const AdmissionAttributes* a, const api::KindInfo* version,
                                     Json object) {
  if (version->custom) co_return co_await converted_custom(hub, version, std::move(object));
  if (const Conversion* conversion = find_conversion(*version)) conversion->from_stored(object);
  co_return object;
}

awaitable<Result<Json>> converted_from(HubPtr hub, const AdmissionAttributes* a, const api::KindInfo* version,
                                       Json object) {
  if (version->custom) co_return co_await converted_custom(hub, a->kind, std::move(object));
  api::apply_defaults(*version->type, object);
  if (const Conversion* conversion = find_conversion(*version)) conversion->to_stored(object);
  const auto set_defaults = find_strategy(*a->kind).set_defaults;
  if (set_defaults) set_defaults(object);
  co_return object;
}

awaitable<Result<std::shared_ptr<const Json>>> copy_in_version(HubPtr hub, const AdmissionAttributes* a,
                                                               const api::KindInfo* version, const Json* object) {
  if (!object) co_return std::shared_ptr<const Json>();
  if (a->scale) co_return std::make_shared<const Json>(scale_in_review(*a->scale, *object));
  auto converted = co_await converted_to(hub, a, version, *object);
  if (!converted) co_return std::unexpected(converted.error());
  co_return std::make_shared<const Json>(std::move(*converted));
}

}  // namespace

ObjectKind object_kind(const AdmissionAttributes& attributes, const api::KindInfo& version) {
  const auto& all = version.subresources;
  const auto it = std::ranges::find(all, attributes.request->info.subresource, &api::SubresourceInfo::name);
  if (it == all.end() || it->kind == version.kind) return {version.group, version.version, version.kind};
  return {it->group, it->version, it->kind};
}

std::string_view request_name(const AdmissionAttributes& attributes) {
  if (attributes.request->info.verb == "deletecollection") return "";
  return attributes.name;
}

std::string_view request_namespace(const AdmissionAttributes& attributes) {
  return attributes.kind->group_resource() == "namespaces" ? attributes.name : attributes.namespace_;
}

Json admission_request(const AdmissionAttributes& attributes, const api::KindInfo& version) {
  Json request = Json::object();
  request["kind"] = kind_in_review(object_kind(attributes, version));
  request["resource"] = resource_in_review(version);
  request["requestKind"] = kind_in_review(object_kind(attributes, *attributes.requested));
  request["requestResource"] = resource_in_review(*attributes.requested);
  put_unless_empty(request, "subResource", attributes.request->info.subresource);
  put_unless_empty(request, "requestSubResource", attributes.request->info.subresource);
  put_unless_empty(request, "name", request_name(attributes));
  put_unless_empty(request, "namespace", request_namespace(attributes));
  request["operation"] = operation_name(attributes.operation);
  request["userInfo"] = user_in_review(*attributes.user);
  request["dryRun"] = attributes.is_dry_run;
  request["options"] = options_in_review(attributes);
  return request;
}

awaitable<Result<VersionedObjects>> objects_in_version(HubPtr hub, const AdmissionAttributes* attributes,
                                                       const api::KindInfo* version) {
  VersionedObjects objects;
  objects.object = attributes->object;
  objects.old_object = attributes->old_object;
  const bool is_same = version == attributes->kind || !has_objects_of_resource(*attributes);
  if (is_same && !attributes->scale) co_return objects;
  auto converted = co_await copy_in_version(hub, attributes, version, attributes->object);
  if (!converted) co_return std::unexpected(converted.error());
  auto old_converted = co_await copy_in_version(hub, attributes, version, attributes->old_object);
  if (!old_converted) co_return std::unexpected(old_converted.error());
  objects.converted = std::move(*converted);
  objects.old_converted = std::move(*old_converted);
  objects.object = objects.converted.get();
  objects.old_object = objects.old_converted.get();
  co_return objects;
}

awaitable<Result<void>> replace_object(HubPtr hub, AdmissionAttributes* attributes, const api::KindInfo* version,
                                       Json changed) {
  if (attributes->scale) {
    attributes->scale->set_replicas(changed, *attributes->object);
  } else if (has_objects_of_resource(*attributes)) {
    auto converted = co_await converted_from(hub, attributes, version, std::move(changed));
    if (!converted) co_return std::unexpected(converted.error());
    *attributes->object = std::move(*converted);
  } else {
    *attributes->object = std::move(changed);
  }
  co_return Result<void>();
}

}  // namespace kubeloop::apiserver
