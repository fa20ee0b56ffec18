// Walks the objects of a dump along the schema, as documents or as lines of YAML.
#include "features/scheduling/import/newer_parts.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <unordered_map>

#include "libs/api/codec/json_member.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

constexpr std::size_t kMaxNewerParts = 100;  // a release adds about thirty fields
constexpr std::size_t kMaxApiNameBytes = 63;
constexpr std::string_view kKubeletVersionPath = "Node.status.nodeInfo.kubeletVersion";

// 36 for "v1.36.4-eks-1"; 0 if it is no version of Kubernetes.
int minor_version_of(std::string_view version) {
  constexpr std::string_view kMajor = "v1.";
  return version.starts_with(kMajor) ? leading_number<int>(version.substr(kMajor.size())) : 0;
}

// What is not spelt like a name of the API may be the user's data in a wrong place.
std::string_view shown_api_name(std::string_view name) {
  const auto is_plain = [](char c) { return is_digit(c) || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); };
  return !name.empty() && name.size() <= kMaxApiNameBytes && std::ranges::all_of(name, is_plain) ? name : "?";
}

// Without a version, any will do. Null if there is none.
const api::Type* type_of_dumped_kind(std::string_view api_version, std::string_view name) {
  for (const auto& kind : api::Schema::newest().kinds()) {
    if (kind->kind == name && (api_version.empty() || kind->api_version() == api_version)) return kind->type;
  }
  return nullptr;
}

// Null if the values of the field have no fields of their own.
const api::Type* struct_below(const api::Field* field) {
  return field != nullptr && field->type != nullptr && !field->type->is_either ? field->type : nullptr;
}

// The fields of the newest release that an earlier one lacks or has disabled, with the release from which on all have
// them.
const std::unordered_map<const api::Field*, KubernetesRelease>& later_fields() {
  static const auto kFields = [] {
    std::unordered_map<const api::Field*, KubernetesRelease> fields;
    for (std::size_t i = 0; i + 1 < std::size(kReleases); ++i) {
      for (const auto& [name, type] : api::Schema::newest().types()) {
        const api::Type* earlier = api::Schema::of(kReleases[i])->find_type(name);
        if (earlier == nullptr) continue;  // the field that has this type is noted
        for (const api::Field& field : type->fields) {
          const api::Field* same = field.is_inline ? &field : earlier->find(field.name);
          if (same == nullptr || same->is_disabled) fields[&field] = kReleases[i + 1];
        }
      }
    }
    return fields;
  }();
  return kFields;
}

// A key of YAML whose lines are being read.
struct OpenKey {
  std::size_t indent = 0;
  const api::Type* type = nullptr;  // of what is below it; null: not looked at
  bool is_map = false;              // the keys below it are free, and their values have `type`
  std::size_t path_size = 0;
};

// The dashes of list entries count as indentation.
BlockLine without_dashes(BlockLine line) {
  while (line.text.starts_with("- ")) {
    const std::size_t width = std::min(line.text.find_first_not_of(' ', 1), line.text.size());
    line = {line.indent + width, line.text.substr(width)};
  }
  return line;
}

}  // namespace

void NewerParts::look_at(const json& object) {
  std::string path = api::text_at(object, "kind");
  const api::Type* type = type_of_dumped_kind(api::text_at(object, "apiVersion"), path);
  if (type != nullptr) look_at_struct(object, *type, path);
}

void NewerParts::look_at_struct(const json& value, const api::Type& type, std::string& path) {
  if (!value.is_object()) return;
  const std::size_t path_size = path.size();
  for (const auto& [name, inner] : value.get_ref<const json::object_t&>()) {
    const api::Field* field = inner.is_null() ? nullptr : find_field(type, name, path);
    if (field == nullptr) continue;
    path.append(".").append(name);
    if (path == kKubeletVersionPath) look_at_version(api::text_at(value, name));
    const api::Type* below = struct_below(field);
    if (below != nullptr && field->shape == api::Shape::kOne) {
      look_at_struct(inner, *below, path);
    } else if (below != nullptr) {
      for (const json& item : inner) look_at_struct(item, *below, path);
    }
    path.resize(path_size);
  }
}

bool NewerParts::look_at_lines(BlockLines lines, const std::string& api_version, const std::string& kind) {
  std::string path = kind;
  std::vector<OpenKey> open = {{.type = type_of_dumped_kind(api_version, kind), .path_size = path.size()}};
  for (const BlockLine& written : lines) {
    const auto [indent, text] = without_dashes(written);
    while (open.size() > 1 && open.back().indent >= indent) open.pop_back();
    const OpenKey parent = open.back();
    if (parent.type == nullptr || text == "{}") continue;
    const std::size_t colon = text.ends_with(':') ? std::min(text.find(": "), text.size() - 1) : text.find(": ");
    if (colon == std::string_view::npos) return false;
    const std::string_view name = text.substr(0, colon), value = trim(text.substr(colon + 1));
    OpenKey key{.indent = indent};
    path.resize(parent.path_size);
    if (parent.is_map) {
      key.type = parent.type;
    } else if (parent.type->find(name) == nullptr && shown_api_name(name) != name) {
      return false;  // quotes, braces or a merge key
    } else if (const api::Field* field = value == "null" ? nullptr : find_field(*parent.type, name, path)) {
      key.type = struct_below(field);
      key.is_map = field->shape == api::Shape::kMap;
      path.append(".").append(name);
      if (path == kKubeletVersionPath) look_at_version(trim(value, "\"'"));
    }
    if (key.type != nullptr && !value.empty() && value != "{}" && value != "[]") return false;
    key.path_size = path.size();
    open.push_back(key);
  }
  return true;
}

void NewerParts::look_at_kind(const std::string& kind) {
  if (type_of_dumped_kind("", kind) == nullptr) note(fmt::format("the kind {}", shown_api_name(kind)));
}

const api::Field* NewerParts::find_field(const api::Type& type, std::string_view name, const std::string& path) {
  const api::Field* field = type.find(name);
  if (field == nullptr || field->is_disabled) {
    note(fmt::format("the field {}.{}", path, shown_api_name(name)));
    return nullptr;
  }
  if (const auto later = later_fields().find(field); later != later_fields().end()) {
    found_.fields.emplace(concatenated({path, ".", name}), later->second);
  }
  return field;
}

void NewerParts::look_at_version(std::string_view version) {
  found_.minor = std::max(found_.minor, minor_version_of(version));
}

void NewerParts::note(const std::string& what) {
  const bool has_room = found_.unknown.size() < kMaxNewerParts || found_.unknown.contains(what);
  found_.unknown.insert(has_room ? what : "yet more");
}

}  // namespace kubeloop::simulator
