// The table of what can be declared, and the parser that follows it.
#include "features/manifests/provided/declarations.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <utility>

#include "libs/api/names.hpp"
#include "libs/api/stand_ins.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

constexpr DeclarableKind kDeclarableKinds[] = {
    {"Namespace", "namespaces"},
    {"Secret", "secrets", true, "keys"},
    {"ConfigMap", "configMaps", true, "keys"},
    {"ServiceAccount", "serviceAccounts", true},
    {"Service", "services", true, "ports"},
    {"StorageClass", "storageClasses"},
    {"PersistentVolumeClaim", "persistentVolumeClaims", true},
    {"PersistentVolume", "persistentVolumes"},
    {kVolumeForClaim, "volumesForClaims", true},
    {"PriorityClass", "priorityClasses"},
    {"RuntimeClass", "runtimeClasses"},
    {"IngressClass", "ingressClasses"},
    {"Node", "nodeNames"},
    {kDeclaredSysctl, "sysctls", false, nullptr, api::kAssumedSysctls},
    {kDeclaredHostPath, "hostPaths", false, nullptr, api::kAssumedHostPaths},
    {kDeclaredHandler, "runtimeHandlers", false, nullptr, api::kAssumedHandlers},
    {kDeclaredImage, "images"},
};

Declaration parse_declared_mapping(Source& source, const DeclarableKind& kind, const json& value,
                                   const std::string& pointer) {
  Fields entry(source, value, pointer, concatenated({"a provided ", kind.kind}));
  Declaration declared{std::string(kind.kind), kind.is_namespaced ? entry.text("namespace") : "",
                       entry.required_text("name")};
  if (kind.kind == "StorageClass") {
    declared.provisioner = entry.text("provisioner");
    declared.is_default = entry.boolean("default");
  } else if (kind.kind == "Service") {
    for (const auto& port : entry.list(kind.details, kMaxProjectEntries))
      declared.details.insert(port.first->is_string() ? port.first->get<std::string>() : short_json(*port.first));
  } else if (kind.details != nullptr) {
    for (auto& key : parse_project_names(source, entry, kind.details)) declared.details.insert(std::move(key));
  }
  entry.finish();
  return declared;
}

std::string detail_error(const std::string& kind, const std::string& detail) {
  if (kind == "Service") {
    const auto port = parse_number<std::uint16_t>(detail);
    return port > 0 && std::to_string(*port) == detail ? "" : fmt::format("{} is no port from 1 to 65535", detail);
  }
  return api::check_config_key(detail).empty() ? "" : fmt::format("\"{}\" is not a valid key", detail);
}

}  // namespace

std::span<const DeclarableKind> declarable_kinds() {
  return kDeclarableKinds;
}

const DeclarableKind* find_declarable_kind(std::string_view kind) {
  const auto* found = std::ranges::find(kDeclarableKinds, kind, &DeclarableKind::kind);
  return found == std::end(kDeclarableKinds) ? nullptr : found;
}

std::vector<std::string> parse_project_names(Source& source, Fields& fields, const std::string& key,
                                             std::size_t max_size) {
  std::vector<std::string> names;
  for (const auto& [value, pointer] : fields.list(key, max_size)) {
    if (value->is_string() && *value != "") {
      names.push_back(*value);
    } else {
      source.fail("KL103", pointer, "\"" + key + "\" is a list of names");
    }
  }
  return names;
}

std::string declaration_error(const Declaration& declared) {
  const DeclarableKind* kind = find_declarable_kind(declared.kind);
  if (kind == nullptr || kind->kind == kDeclaredImage) return "";
  const std::string& name = declared.name;
  if (kind->kind == kDeclaredHostPath && !name.starts_with('/')) return fmt::format("{} is no absolute path", name);
  if (kind->node_annotation != nullptr) return name.contains(',') ? fmt::format("\"{}\" has a comma", name) : "";
  const bool is_label = kind->kind == "Namespace" || kind->kind == "Service";
  if (!(is_label ? api::check_dns1123_label(name) : api::check_dns1123_subdomain(name)).empty() ||
      (kind->kind == "PriorityClass" && name.starts_with("system-")))
    return fmt::format("\"{}\" is not a valid name for a {}", name, kind->kind);
  if (!declared.namespace_.empty() && !api::check_dns1123_label(declared.namespace_).empty())
    return fmt::format("\"{}\" is not a valid name for a namespace", declared.namespace_);
  for (const std::string& detail : declared.details) {
    if (std::string error = detail_error(declared.kind, detail); !error.empty()) return error;
  }
  return "";
}

std::vector<Declaration> parse_declarations(Source& source, Fields& project) {
  std::vector<Declaration> all;
  for (const DeclarableKind& kind : kDeclarableKinds) {
    if (kind.kind == kDeclaredImage) continue;
    for (const auto& [value, pointer] : project.list(kind.key, kMaxProjectEntries)) {
      const bool may_be_mapping = kind.is_namespaced || kind.kind == "StorageClass";
      if (value->is_string() ? *value == "" : !value->is_object() || !may_be_mapping) {
        source.fail("KL103", pointer, fmt::format("\"{}\" is a list of names", kind.key));
        continue;
      }
      Declaration declared = value->is_string() ? Declaration{std::string(kind.kind), "", value->get<std::string>()}
                                                : parse_declared_mapping(source, kind, *value, pointer);
      declared.is_open = declared.details.empty();
      const std::string error = declaration_error(declared);
      if (!error.empty() && !source.has_error_at(pointer)) source.fail(pointer, error);
      all.push_back(std::move(declared));
    }
  }
  return all;
}

}  // namespace kubeloop::simulator
