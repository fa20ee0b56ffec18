// Applies a webhook's patch, and words its errors as Kubernetes' decoder does.
#include "apiserver/admission/webhooks/patching.hpp"

#include <fmt/format.h>

#include "apiserver/kinds/custom/objects.hpp"
#include "apiserver/kinds/metadata.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/patch/json_operations.hpp"
#include "libs/api/status.hpp"
#include "libs/base/worker_thread.hpp"

namespace kubeloop::apiserver {
namespace {

Result<api::Decoded> decode_patched(const api::Schema& schema, const api::KindInfo& kind, Json patched) {
  if (text_at(patched, "apiVersion").empty()) patched["apiVersion"] = kind.api_version();
  if (text_at(patched, "kind").empty()) patched["kind"] = kind.kind;
  if (kind.custom) {  // validation refuses another kind
    auto decoded = decode_custom_object(custom_kind(kind), std::move(patched), /*is_applied=*/true);
    if (!decoded) return failure(api::internal_error(decoded.error().message()));
    decoded->warnings.clear();
    return decoded;
  }
  const auto& api_version = text_at(patched, "apiVersion");
  const auto& name = text_at(patched, "kind");
  if (api_version == kind.api_version() && name != kind.kind && schema.find_kind(kind.group, kind.version, name)) {
    const auto package = kind.group.empty() ? "core" : kind.group.substr(0, kind.group.find('.'));
    return failure(api::plain_error(
        fmt::format("converting ({}.{}) to ({}.{}): unknown conversion", kind.version, name, package, kind.kind)));
  }
  if (api_version != kind.api_version() || name != kind.kind) {
    return failure(api::internal_error(
        fmt::format("no kind {} is registered for version {} in scheme \"pkg/api/legacyscheme/scheme.go:30\"",
                    api::go_quoted(name), api::go_quoted(api_version))));
  }
  auto decoded = api::decode_document(schema, kind, std::move(patched), api::Wording::kPatchedDocument);
  if (!decoded) return failure(api::internal_error(decoded.error().message()));
  return decoded;
}

// "" if they are valid.
std::string managers_problem(const Json& managers) {
  if (!managers.is_null() && !managers.is_array()) return "it is no list";
  for (std::size_t i = 0; i < managers.size(); ++i) {
    const auto& operation = text_at(managers[i], "operation");
    const auto& type = text_at(managers[i], "fieldsType");
    if (operation != "Apply" && operation != "Update") return "operation must be `Apply` or `Update`";
    if (text_at(managers[i], "apiVersion").empty()) return "apiVersion must not be empty";
    if (type.empty()) return fmt::format("missing fieldsType in managed fields entry {}", i);
    if (type != "FieldsV1")
      return fmt::format("invalid FieldsType {} in managed fields entry {}", api::go_quoted(type), i);
  }
  return "";
}

// Puts the managers back, in the form in which they were, unless the webhook has made valid new ones.
void settle_managers(const Json& original, const Json& sent, PatchedObject& patched) {
  const Json& managers = member(member(patched.object, "metadata"), "managedFields");
  if (managers != member(member(sent, "metadata"), "managedFields")) {
    const auto problem = managers_problem(managers);
    if (problem.empty()) return;
    patched.warning =
        ".metadata.managedFields was in an invalid state after admission; this could be caused by an outdated "
        "mutating admission controller; please fix your requests: " +
        problem;
  }
  take_member(patched.object["metadata"], member(original, "metadata"), "managedFields");
}

// The annotation says where the hub connects to, and a webhook may be a lab's.
void keep_kubelet_address(const Json& before, Json& node) {
  constexpr const char* kServedAt = "kubeloop.dev/served-at";
  const Json& annotations = member(member(before, "metadata"), "annotations");
  if (member(member(node["metadata"], "annotations"), kServedAt) == member(annotations, kServedAt)) return;
  Json& patched = node["metadata"]["annotations"];
  if (!patched.is_object()) patched = Json::object();
  take_member(patched, annotations, kServedAt);
}

}  // namespace

Json patchable_form(const Json& object) {
  return Json::parse(api::json_text(object), nullptr, false);
}

Result<PatchedObject> settle_patched_object(const api::Schema& schema, const ObjectKind& kind, const Json& object,
                                            const Json& sent, Json changed) {
  if (!changed.is_object()) return failure(api::internal_error("the patched object is no JSON object"));
  Result<api::Decoded> applied = api::Decoded{.object = std::move(changed)};
  const api::KindInfo* known = schema.find_kind(kind.group, kind.version, kind.kind);  // null: options of a CONNECT
  if (known) applied = decode_patched(schema, *known, std::move(applied->object));
  if (!applied) return std::unexpected(applied.error());
  PatchedObject patched;
  patched.object = std::move(applied->object);
  patched.unknown_fields = std::move(applied->warnings);
  if (known) api::apply_defaults(*known->type, patched.object);
  patched.is_changed = patched.object != sent;
  if (!known) return patched;
  if (!patched.object["metadata"].is_object()) patched.object["metadata"] = Json::object();
  settle_managers(object, sent, patched);
  if (known->group_resource() == "nodes") keep_kubelet_address(sent, patched.object);
  return patched;
}

Result<PatchedObject> apply_webhook_patch(const api::Schema& schema, const ObjectKind& kind, const Json& object,
                                          const Json& operations) {
  const Json sent = patchable_form(object);
  auto changed = api::apply_json_operations(sent, operations);
  if (!changed) return failure(api::internal_error(changed.error()));
  return settle_patched_object(schema, kind, object, sent, std::move(*changed));
}

std::size_t work_of_copies(const Json& operations) {
  const auto is_copy = [](const Json& operation) { return member(operation, "op") == "copy"; };
  return std::ranges::any_of(operations, is_copy) ? kLongWork : 0;
}

Result<void> check_patched_metadata(const AdmissionAttributes& attributes) {
  if (attributes.operation == Operation::kConnect) return {};
  if (auto ok = take_namespace(*attributes.request, *attributes.kind, *attributes.object); !ok) return ok;
  if (attributes.operation != Operation::kCreate || !attributes.subresource.empty()) return {};
  Json& metadata = (*attributes.object)["metadata"];
  for (const char* name : {"deletionTimestamp", "deletionGracePeriodSeconds"}) metadata.erase(name);
  return {};
}

}  // namespace kubeloop::apiserver
