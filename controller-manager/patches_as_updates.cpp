// Lists what each controller has to update instead of patching it, and does so: read, apply, write, and again after a
// conflict.
#include "controller-manager/patches_as_updates.hpp"

#include <fmt/core.h>

#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/object.hpp"
#include "libs/api/patch/apply_patch.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::controller_manager {
namespace {

using nlohmann::json;

constexpr int kMaxUpdateTries = 5;

// By service account. A resource includes its subresources. This follows from apiserver/authorization/tables/.
constexpr std::pair<std::string_view, std::string_view> kUpdatedResources[] = {
    {"", "secrets"},
    {"bootstrap-signer", "configmaps"},
    {"certificate-controller", "certificatesigningrequests"},
    {"cronjob-controller", "cronjobs"},
    {"daemon-set-controller", "daemonsets"},
    {"deployment-controller", "deployments"},
    {"disruption-controller", "poddisruptionbudgets"},
    {"endpoint-controller", "endpoints"},
    {"endpointslice-controller", "endpointslices"},
    {"endpointslicemirroring-controller", "endpointslices"},
    {"horizontal-pod-autoscaler", "horizontalpodautoscalers scale"},
    {"job-controller", "jobs"},
    {"namespace-controller", "namespaces"},
    {"persistent-volume-binder", "persistentvolumeclaims persistentvolumes"},
    {"pv-protection-controller", "persistentvolumes"},
    {"pvc-protection-controller", "persistentvolumeclaims"},
    {"replicaset-controller", "replicasets"},
    {"replication-controller", "replicationcontrollers"},
    {"resourcequota-controller", "resourcequotas"},
    {"root-ca-cert-publisher", "configmaps"},
    {"statefulset-controller", "statefulsets persistentvolumeclaims"},
    {"volumeattributesclass-protection-controller", "volumeattributesclasses"},
};

// Within one process, the hub's own object, which need not be parsed.
api::ObjectPtr object_in(const http::Response& response) {
  const auto* body = std::get_if<http::Body>(&response.body);
  const auto* shared = body ? dynamic_cast<const api::ObjectBody*>(body->content().get()) : nullptr;
  return shared ? shared->object : api::Object::received(response.text());
}

// Without what the hub keeps anyway, which is most of the text: the managers, and the spec in a write of the status.
json writable_part(const json& object, bool is_status) {
  json part = json::object();
  if (!object.is_object()) return part;
  for (auto it = object.begin(); it != object.end(); ++it) {
    if (!is_status || it.key() != "spec") part[it.key()] = *it;
  }
  if (part["metadata"].is_object()) part["metadata"].erase("managedFields");
  return part;
}

Result<json> with_patch(json object, const json& patch, std::string_view content_type, std::string_view resource) {
  if (patch.is_array()) return api::apply_json_patch(std::move(object), patch);
  if (!content_type.contains("strategic")) return api::apply_merge_patch(std::move(object), patch);
  for (const auto& kind : api::Schema::builtin().kinds()) {
    if (kind->plural == resource) return api::apply_strategic_merge(std::move(object), patch, *kind->type);
  }
  return failure(415, "UnsupportedMediaType", "a strategic merge patch needs a built-in kind");
}

http::Request request_like(const http::Request& original, const char* method, std::string_view target) {
  http::Request request(method, std::string(target));
  request.headers = original.headers;
  request.headers.set("Content-Type", "application/json");
  return request;
}

}  // namespace

PatchesAsUpdates::Target::Target(std::string_view path) {
  const auto parts = split(path, '/');
  std::size_t at = path.starts_with("/api/") ? 3 : 4;
  if (parts.size() > at + 3) at += 2;  // namespaces/NAME
  if (parts.size() < at + 2) return;
  resource = parts[at];
  name = parts[at + 1];
  if (parts.size() > at + 2) subresource = parts[at + 2];
  collection = {path.begin(), resource.end()};
  object = subresource == "scale" ? path : std::string_view(path.begin(), name.end());
}

PatchesAsUpdates::PatchesAsUpdates(http::Transport& hub, std::string_view account) : hub_(hub) {
  for (const auto& [owner, resources] : kUpdatedResources) {
    if (owner == account) updated_ = split(resources, ' ');
  }
}

awaitable<Result<http::Response>> PatchesAsUpdates::send(http::Request request) {
  if (request.method != "PATCH") return hub_.send(std::move(request));
  const Target target(request.target);
  const bool is_updated =
      std::ranges::any_of(updated_, [&](auto one) { return one == target.resource || one == target.subresource; });
  return is_updated ? send_as_update(std::move(request)) : hub_.send(std::move(request));
}

awaitable<Result<http::Response>> PatchesAsUpdates::read(const http::Request& patch, const Target& target) {
  auto request = request_like(patch, "GET", target.object);
  // Two roles lack even `get`. The controller manager may get ConfigMaps, and quotas may be listed.
  if (target.resource == "configmaps") request.headers.erase("Impersonate-User");
  if (target.resource != "resourcequotas") co_return co_await hub_.send(std::move(request));
  request.target = fmt::format("{}?fieldSelector=metadata.name%3D{}", target.collection, target.name);
  auto response = co_await hub_.send(std::move(request));
  if (!response || response->code != 200) co_return response;
  const json items = api::member_of(api::parse_document(response->text()), "items");
  if (items.empty()) co_return http::status_response(404, "NotFound", "the quota does not exist");
  co_return http::Response(200, "application/json", api::json_text(items.front()));
}

awaitable<Result<http::Response>> PatchesAsUpdates::send_as_update(http::Request request) {
  const Target target(request.target);
  const json patch = api::parse_document(request.body);
  const bool is_conditional = api::member_of(patch, "metadata").contains("resourceVersion");
  for (int tries = 1;; ++tries) {
    auto found = co_await read(request, target);
    if (!found || found->code != 200) co_return found;
    const auto current = object_in(*found);
    auto wanted = with_patch(writable_part(current->document(), target.subresource == "status"), patch,
                             request.headers.get("Content-Type"), target.resource);
    if (!wanted) co_return failure(std::move(wanted.error()));
    auto update = request_like(request, "PUT", request.target);
    update.body = api::json_text(*wanted);
    auto response = co_await hub_.send(std::move(update));
    if (!response || response->code != 409 || is_conditional || tries == kMaxUpdateTries) co_return response;
  }
}

}  // namespace kubeloop::controller_manager
