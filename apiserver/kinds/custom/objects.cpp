// Decodes, prepares and validates custom objects; schema/ does all that depends on their schema.
#include "apiserver/kinds/custom/objects.hpp"

#include <fmt/format.h>

#include <limits>
#include <set>

#include "apiserver/kinds/custom/schema/structural.hpp"
#include "libs/api/codec/json_tree.hpp"
#include "libs/api/codec/nested_member.hpp"
#include "libs/api/status.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

Result<void> decode_custom_metadata(Json& metadata, std::vector<std::string>& warnings) {
  static const api::Type& type = *api::Schema::builtin().find_type("meta/v1.ObjectMeta");
  if (metadata.is_null()) metadata = Json::object();
  Json managers;
  if (member(metadata, "managedFields").is_binary()) managers = std::exchange(metadata["managedFields"], Json());
  if (!metadata.is_object() || !api::decode_clean(type, metadata)) {
    auto tree = api::to_tree(std::move(metadata));
    if (!tree) return failure(tree.error());
    auto decoded = api::decode_struct(type, std::move(*tree), api::Wording::kPatchedDocument);
    if (!decoded) return failure(decoded.error());
    metadata = std::move(decoded->object);
    for (auto& one : decoded->warnings) warnings.push_back(one.insert(one.find('"') + 1, "metadata."));
  }
  if (!managers.is_null()) metadata["managedFields"] = std::move(managers);
  return {};
}

void count_change_beside_spec(Json& object, const Json& old) {
  if (is_same_but(object, old, "metadata")) return;
  object["metadata"]["generation"] = number_at(member(old, "metadata"), "generation") + 1;
}

void restore_custom_metadata(Json& object, const Json& old) {
  Json metadata = member(old, "metadata");
  take_member(metadata, member(object, "metadata"), "managedFields");
  object["metadata"] = std::move(metadata);
}

void check_scale_replicas(const Json& object, const std::string& path, FieldErrors& errors) {
  const Json& value = value_at_path(object, path);
  if (value.is_null()) return;
  if (!value.is_number_integer()) {
    const char* type = value.is_string() ? "string" : value.is_boolean() ? "bool" : "float64";
    const auto shown = value.is_string() ? value.get<std::string>() : api::printed_value(value);
    errors.push_back(api::field::invalid(
        path, 0, fmt::format("{} accessor error: {} is of the type {}, expected int64", path, shown, type)));
  } else if (value < 0) {
    errors.push_back(api::field::invalid(path, value, "should be a non-negative integer"));
  } else if (value > std::numeric_limits<std::int32_t>::max()) {
    errors.push_back(api::field::invalid(path, value, "should be less than or equal to 2147483647"));
  }
}

void warn_of_new_finalizers(const ObjectWrite& write, std::vector<std::string>& warnings) {
  auto finalizers = [](const Json& object) -> const Json& { return member(member(object, "metadata"), "finalizers"); };
  std::set<Json> added(finalizers(write.object).begin(), finalizers(write.object).end());
  for (const Json& known : write.old ? finalizers(*write.old) : Json()) added.erase(known);
  for (const Json& one : added) {
    const std::string name = one.is_string() ? one.get<std::string>() : "/";
    if (name.contains('/') || name == "orphan" || name == "foregroundDeletion" || name == "kubernetes") continue;
    warnings.push_back(fmt::format(
        "metadata.finalizers: {}: prefer a domain-qualified finalizer name {}to avoid accidental conflicts with other "
        "finalizer writers",
        api::go_quoted(name), name.contains('.') ? "including a path (/) " : ""));
  }
}

}  // namespace

Result<api::Decoded> decode_custom_object(const CustomKind& kind, Json document, bool is_applied) {
  if (!document.is_object()) return failure(api::bad_request("Object 'Kind' is missing"));
  api::Decoded out;
  if (auto ok = decode_custom_metadata(document["metadata"], out.warnings); !ok) return failure(ok.error());
  // Validation refuses another kind or version.
  if (text_at(document, "kind") == kind.info().kind) {
    static const Structural kKnowsNothing(Json{{"type", "object"}});
    const Structural& schema =
        kind.definition().find(text_at(document, "apiVersion")) ? kind.structural() : kKnowsNothing;
    std::vector<std::string> unknown;
    if (auto ok = is_applied ? Result<void>() : schema.prune(document, &unknown); !ok) return failure(ok.error());
    for (const auto& path : unknown) {
      if (out.warnings.size() < api::kMaxWarnings) out.warnings.push_back(fmt::format("unknown field \"{}\"", path));
    }
    schema.apply_defaults(document);
  }
  out.object = std::move(document);
  return out;
}

Result<api::Decoded> decode_custom_body(const CustomKind& kind, Json document, std::string_view body) {
  const api::KindInfo& info = kind.info();
  const std::string given_kind = text_at(document, "kind"), given_version = text_at(document, "apiVersion");
  if (given_kind.empty()) {
    return failure(api::unrecognized(info, fmt::format("Object 'Kind' is missing in '{}'", body), body));
  }
  if (given_version != info.api_version()) {
    return failure(
        api::bad_request(fmt::format("the API version in the data ({}) does not match the expected API version ({})",
                                     given_version, info.api_version())));
  }
  auto decoded = decode_custom_object(kind, std::move(document));
  if (!decoded) return failure(api::cannot_be_handled(given_kind, info.version, info, decoded.error().message()));
  return decoded;
}

const Strategy& custom_strategy(const CustomKind& kind) {
  static const Strategy kWithoutStatus{.has_core_finalizers = false,
                                       .prepare_for_update = count_change_beside_spec,
                                       .prepare_for_status_update = restore_custom_metadata,
                                       .takes_given_status = true,
                                       .has_generation = true,
                                       .needs_revision = true};
  static const Strategy kWithStatus = [] {
    Strategy strategy = kWithoutStatus;
    strategy.prepare_for_create = [](Json& object) { object.erase("status"); };
    return strategy;
  }();
  return kind.has_status() ? kWithStatus : kWithoutStatus;
}

api::Findings validate_custom_object(const ObjectWrite& write) {
  const CustomKind& kind = custom_kind(write.kind);
  api::Findings findings;
  findings.gates = write.kind.gates;
  FieldErrors& errors = findings.errors;
  for (const auto& [name, wanted] : {std::pair("kind", write.kind.kind), {"apiVersion", write.kind.api_version()}}) {
    const auto& given = text_at(write.object, name);
    if (given != wanted) errors.push_back(api::field::invalid(name, given, "must be " + wanted));
  }
  if (!errors.empty()) return findings;
  check_metadata(write, write.old ? nullptr : api::check_dns1123_subdomain, errors);
  if (write.old) check_metadata_change(write.object, *write.old, errors);
  if (write.old && !errors.empty()) check_metadata_change(write.object, *write.old, errors);  // as Kubernetes does
  const bool is_status = write.subresource == "status";
  const auto part = is_status ? Structural::Part::kStatus : Structural::Part::kWhole;
  kind.structural().validate(write.object, write.old, part, errors, findings.warnings);
  if (const auto& scale = kind.version().subresources.scale) {
    if (!is_status) check_scale_replicas(write.object, scale->specReplicasPath, errors);
    check_scale_replicas(write.object, scale->statusReplicasPath, errors);
  }
  if (!is_status && errors.empty()) warn_of_new_finalizers(write, findings.warnings);
  return findings;
}

const Json& value_at_path(const Json& object, std::string_view path) {
  return api::json_at(object, path.substr(path.starts_with('.') ? 1 : 0));
}

void set_value_at_path(Json& object, std::string_view path, Json value) {
  Json* at = &object;
  for (const auto name : split(path.substr(path.starts_with('.') ? 1 : 0), '.')) {
    if (!at->is_object()) *at = Json::object();
    at = &(*at)[std::string(name)];
  }
  *at = std::move(value);
}

}  // namespace kubeloop::apiserver
