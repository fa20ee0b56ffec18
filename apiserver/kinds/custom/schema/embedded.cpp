// Implements embedded.hpp.
#include "apiserver/kinds/custom/schema/embedded.hpp"

#include <algorithm>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/validation.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/codec/json_tree.hpp"
#include "libs/api/field_error.hpp"
#include "libs/api/names.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver::structural {
namespace {

Result<api::Decoded> decode_object_meta(const Json& metadata) {
  static const api::Type& type = *api::Schema::builtin().find_type("meta/v1.ObjectMeta");
  auto tree = api::to_tree(metadata.is_null() ? Json::object() : metadata);
  if (!tree) return failure(std::move(tree.error()));
  auto decoded = api::decode_struct(type, std::move(*tree));
  if (decoded && member(decoded->object, "creationTimestamp").is_null()) decoded->object.erase("creationTimestamp");
  return decoded;
}

// Keeps the members that can be decoded.
void drop_malformed_metadata(Json& metadata) {
  if (!metadata.is_object()) return;
  Json kept = Json::object();
  for (const auto& [name, value] : metadata.get_ref<const Json::object_t&>()) {
    if (const auto decoded = decode_object_meta(Json::object({{name, value}}))) kept.update(decoded->object);
  }
  metadata = std::move(kept);
}

// The path in the decoder's warning `unknown field "a.b"`.
std::string path_in_warning(const std::string& warning) {
  const std::string quoted = warning.substr(std::min(warning.find('"'), warning.size()));
  const auto path = api::parse_json(quoted);
  return path && path->is_string() ? path->get<std::string>() : quoted;
}

std::optional<StatusCause> decode_embedded_metadata(Json& metadata, const Place& place, Malformed malformed,
                                                    Notes& unknown) {
  auto decoded = decode_object_meta(metadata);
  if (decoded) {
    for (const std::string& warning : decoded->warnings) {
      if (!unknown.is_full()) unknown.add(place.text() + "." + path_in_warning(warning));
    }
    metadata = std::move(decoded->object);
  } else if (malformed == Malformed::kFails) {
    return api::field::invalid_text(place.text(), shown(metadata), decoded.error().message());
  } else {
    drop_malformed_metadata(metadata);
  }
  return std::nullopt;
}

std::optional<StatusCause> decode_resource(Json::object_t& members, const Place& place, Malformed malformed,
                                           Notes& unknown) {
  for (const char* name : {"apiVersion", "kind"}) {
    const auto found = members.find(name);
    if (found == members.end() || found->second.is_string()) continue;
    if (malformed == Malformed::kFails) {
      return api::field::invalid_text(place.field(name).text(), shown(found->second), "must be a string");
    }
    members.erase(found);
  }
  const auto metadata = members.find("metadata");
  if (metadata == members.end()) return std::nullopt;
  return decode_embedded_metadata(metadata->second, place.field("metadata"), malformed, unknown);
}

// The defaults of an embedded resource's metadata, and of each of its fields.
void decode_metadata_defaults(Node& metadata) {
  drop_malformed_metadata(metadata.default_value);
  for (Node& property : metadata.properties) {
    if (property.default_value.is_null()) continue;
    Json alone = Json::object({{property.name, property.default_value}});
    drop_malformed_metadata(alone);
    property.default_value = member(alone, property.name);
  }
  std::erase_if(metadata.defaulted, [&](std::size_t i) { return metadata.properties[i].default_value.is_null(); });
}

// Why the value cannot be the apiVersion or the kind of a resource; empty if it can.
std::string type_meta_fault(std::string_view name, const Json& value) {
  if (!value.is_string()) return "must be a string";
  const auto& text = value.get_ref<const std::string&>();
  if (text.empty()) return "must not be empty";
  if (name == "apiVersion") return std::ranges::count(text, '/') > 1 ? "unexpected GroupVersion string: " + text : "";
  const api::Messages messages = api::check_dns1035_label(to_lower(text));
  return messages.empty() ? "" : "may have mixed case, but should otherwise match: " + joined_messages(messages, ",");
}

// Those of a new object of a kind without rules of its own, which needs neither a name nor a namespace.
FieldErrors embedded_metadata_errors(const Json& resource) {
  static const api::Type kNoFields;
  static const api::KindInfo kNamespaced{.is_namespaced = true, .type = &kNoFields, .gates = api::FeatureGates()};
  static const api::KindInfo kClusterWide{.is_namespaced = false, .type = &kNoFields, .gates = api::FeatureGates()};
  static const Strategy kAnyName{.check_name = nullptr};
  const Json& metadata = member(resource, "metadata");
  const api::KindInfo& kind = text_at(metadata, "namespace").empty() ? kClusterWide : kNamespaced;
  FieldErrors errors = validate_built_in({kind, kind, kAnyName, resource}).errors;
  if (text_at(metadata, "name").empty()) {
    std::erase_if(errors, [](const StatusCause& error) { return error.field == "metadata.name"; });
  }
  return errors;
}

void check_embedded_resource(const Json& resource, const Place& place, Findings& findings) {
  for (const char* name : {"apiVersion", "kind"}) {
    if (!resource.contains(name)) findings.add(api::field::required(place.field(name).text()));
  }
  for (const char* name : {"apiVersion", "kind"}) {
    const Json* value = find_member(resource, name);
    const std::string fault = value == nullptr ? "" : type_meta_fault(name, *value);
    if (!fault.empty()) findings.add(api::field::invalid_text(place.field(name).text(), shown(*value), fault));
  }
  for (StatusCause& error : embedded_metadata_errors(resource)) {
    if (findings.is_full()) return;
    error.field = place.field(error.field).text();
    findings.add(std::move(error));
  }
}

}  // namespace

std::optional<StatusCause> decode_embedded(const Node& node, Json& value, const Place& place, Malformed malformed,
                                           Notes& unknown) {
  if (!node.has_embedded) return std::nullopt;
  if (auto* members = value.get_ptr<Json::object_t*>()) {
    if (node.is_embedded) {
      if (auto error = decode_resource(*members, place, malformed, unknown)) return error;
    }
    for (auto& [name, inner] : *members) {
      const Node* child = node.schema_of(name);
      if (child == nullptr) continue;
      const Place inner_place = child == node.values.get() ? place.key(name) : place.field(name);
      if (auto error = decode_embedded(*child, inner, inner_place, malformed, unknown)) return error;
    }
  } else if (value.is_array() && node.items) {
    for (std::size_t i = 0; i < value.size(); ++i) {
      if (auto error = decode_embedded(*node.items, value[i], place.item(i), malformed, unknown)) return error;
    }
  }
  return std::nullopt;
}

void decode_embedded_defaults(Node& node) {
  if (!node.has_embedded) return;
  Notes ignored(nullptr);
  decode_embedded(node, node.default_value, Place(), Malformed::kIsDropped, ignored);
  for (Node& property : node.properties) {
    if (node.is_embedded && property.name == "metadata") decode_metadata_defaults(property);
    decode_embedded_defaults(property);
  }
  if (node.values) decode_embedded_defaults(*node.values);
  if (node.items) decode_embedded_defaults(*node.items);
}

void check_embedded(const Node& node, const Json& value, const Place& place, Findings& findings) {
  if (!node.has_embedded || findings.is_full()) return;
  if (const auto* members = value.get_ptr<const Json::object_t*>()) {
    if (node.is_embedded) check_embedded_resource(value, place, findings);
    for (const auto& [name, inner] : *members) {
      const Node* child = node.schema_of(name);
      if (child == nullptr) continue;
      check_embedded(*child, inner, child == node.values.get() ? place.key(name) : place.field(name), findings);
    }
  } else if (value.is_array() && node.items) {
    for (std::size_t i = 0; i < value.size(); ++i) check_embedded(*node.items, value[i], place.item(i), findings);
  }
}

}  // namespace kubeloop::apiserver::structural
