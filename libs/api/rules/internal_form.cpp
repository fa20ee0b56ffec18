// Implements internal_form(), which converts a struct with the help of the schema, and shown_value().
#include "libs/api/rules/internal_form.hpp"

#include <algorithm>
#include <array>

#include "libs/api/codec/go_texts.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/field_error.hpp"
#include "libs/api/schema/either.hpp"

namespace kubeloop::api {
namespace {

using nlohmann::json;
using nlohmann::ordered_json;

// "hostPath" is HostPath and "nfs" is NFS: Go writes abbreviations in capitals.
std::string go_name(const std::string& name) {
  static constexpr std::array<std::pair<std::string_view, std::string_view>, 22> kOwnNames{
      {{"cephfs", "CephFS"},
       {"cel", "CEL"},
       {"id", "ID"},
       {"url", "URL"},
       {"$schema", "Schema"},
       {"$ref", "Ref"},
       {"x-kubernetes-preserve-unknown-fields", "XPreserveUnknownFields"},
       {"x-kubernetes-embedded-resource", "XEmbeddedResource"},
       {"x-kubernetes-int-or-string", "XIntOrString"},
       {"x-kubernetes-list-map-keys", "XListMapKeys"},
       {"x-kubernetes-list-type", "XListType"},
       {"x-kubernetes-map-type", "XMapType"},
       {"x-kubernetes-validations", "XValidations"},
       {"iqn", "IQN"},
       {"wwids", "WWIDs"},
       {"pdName", "PDName"},
       {"diskURI", "DataDiskURI"},
       {"gmsaCredentialSpec", "GMSACredentialSpec"},
       {"gmsaCredentialSpecName", "GMSACredentialSpecName"},
       {"storageos", "StorageOS"},
       {"seLinuxOptions", "SELinuxOptions"},
       {"seLinuxChangePolicy", "SELinuxChangePolicy"}}};
  static constexpr std::array<std::string_view, 19> kAbbreviations{"json", "api",  "aws",  "csi", "dns",   "fc",  "fs",
                                                                   "gce",  "grpc", "http", "ip",  "iscsi", "nfs", "os",
                                                                   "rbd",  "ssl",  "tcp",  "tty", "uid"};
  for (const auto& [json_name, own] : kOwnNames) {
    if (name == json_name) return std::string(own);
  }
  auto word_end = std::ranges::find_if(name, [](char c) { return c >= 'A' && c <= 'Z'; });
  const std::string_view word(name.data(), static_cast<std::size_t>(word_end - name.begin()));
  const bool is_abbreviation = std::ranges::find(kAbbreviations, word) != kAbbreviations.end();
  std::string out = name;
  for (std::size_t i = 0; i < (is_abbreviation ? word.size() : 1); ++i) {
    out[i] = static_cast<char>(std::toupper(static_cast<unsigned char>(out[i])));
  }
  return out;
}

ordered_json empty_value(const Field& field) {
  if (field.is_pointer || field.shape != Shape::kOne) return nullptr;
  switch (field.scalar) {
    case Scalar::kNone:
      return internal_form(*field.type, json::object());
    case Scalar::kInt32:
    case Scalar::kInt64:
    case Scalar::kDouble:
    case Scalar::kIntOrString:
      return 0;
    case Scalar::kBool:
      return false;
    case Scalar::kQuantity:
      return "0";
    case Scalar::kTime:
    case Scalar::kMicroTime:
    case Scalar::kRaw:
      return nullptr;
    default:
      return "";
  }
}

ordered_json internal_value(const Field& field, const json& value) {
  if (value.is_null()) return empty_value(field);
  if (field.type == nullptr) return ordered_json(value);
  if (field.shape == Shape::kOne) return internal_form(*field.type, value);
  ordered_json out = field.shape == Shape::kList ? ordered_json::array() : ordered_json::object();
  for (const auto& [key, item] : value.items()) {
    if (field.shape == Shape::kList) {
      out.push_back(internal_form(*field.type, item));
    } else {
      // The keys differ, and operator[] would search all of them.
      out.get_ref<ordered_json::object_t&>().emplace_back(key, internal_form(*field.type, item));
    }
  }
  return out;
}

void add_members(const Type& type, const json& value, ordered_json& out) {
  const bool is_meta = type.name.starts_with("meta/");
  for (const Field& field : type.fields) {
    const bool is_embedded = field.is_inline || (field.name == "metadata" && !is_meta);
    auto found = value.find(field.name);
    const json member = field.is_inline ? value : found == value.end() ? json() : *found;
    if (is_embedded) {
      if (member.is_object()) add_members(*field.type, member, out);
    } else if (is_meta) {
      const bool is_omitted = member.is_null() || (member.is_structured() && member.empty());
      if (!is_omitted || !field.is_omitted_when_empty) out[field.name] = internal_value(field, member);
    } else if (field.internal_owner.empty()) {
      out[go_name(field.name)] = internal_value(field, member);
    }
  }
}

// Moves fields into the struct that contains them in the internal type (Field::internal_owner), before its own fields.
void move_members(const Type& type, const json& value, ordered_json& out) {
  for (const Field& owner : type.fields) {
    if (owner.is_inline) continue;
    ordered_json moved;
    for (const Field& field : type.fields) {
      if (field.internal_owner != owner.name) continue;
      auto found = value.find(field.name);
      moved[go_name(field.name)] = internal_value(field, found == value.end() ? json() : *found);
    }
    if (moved.is_null()) continue;
    ordered_json& target = out[go_name(owner.name)];
    if (target.is_object()) moved.update(target);
    target = std::move(moved);
  }
}

// The struct that the value of an either type stands for.
json either_as_struct(const Type& type, const json& value) {
  json fields = json::object();
  if (const Field* flag = alternative_for(type, json::value_t::boolean)) fields[flag->name] = true;
  if (const Field* field = alternative_for(type, value.type())) fields[field->name] = value;
  return fields;
}

}  // namespace

ordered_json internal_form(const Type& type, const json& value) {
  ordered_json out = ordered_json::object();
  if (type.is_either) {
    add_members(type, either_as_struct(type, value), out);
    return out;
  }
  add_members(type, value, out);
  move_members(type, value, out);
  return out;
}

std::string shown_value(const Field* field, const json& value) {
  const bool has_structs = field != nullptr && field->type != nullptr && value.is_structured();
  if (field != nullptr && value.is_null()) return json_text(empty_value(*field));
  return has_structs ? html_escaped_json(json_text(internal_value(*field, value))) : printed_value(value);
}

}  // namespace kubeloop::api
