// Describes each version of a definition as a kind, and compiles its parts when they are first needed.
#include "apiserver/kinds/custom/custom_kind.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "apiserver/kinds/custom/columns.hpp"
#include "apiserver/kinds/custom/merge_types.hpp"
#include "apiserver/kinds/custom/schema/structural.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/version_order.hpp"
#include "libs/base/crypto/encoding.hpp"

namespace kubeloop::apiserver {
namespace {

api::KindInfo describe_version(const Outline& outline, const DefinedVersion& version) {
  const DefinedNames& names = outline.status.acceptedNames;
  api::KindInfo info;
  info.group = outline.spec.group;
  info.version = version.name;
  info.kind = names.kind;
  info.list_kind = names.listKind;
  info.plural = names.plural;
  info.singular = names.singular;
  info.full_name = names.plural + "." + info.group;
  info.short_names = names.shortNames;
  info.categories = names.categories;
  info.verbs = {"delete", "deletecollection", "get", "list", "patch", "create", "update", "watch"};
  if (outline.is_terminating()) info.verbs = {"delete", "deletecollection", "get", "list", "watch"};
  info.is_namespaced = outline.spec.scope == "Namespaced";
  info.is_served = version.served;
  info.storage_prefix = info.group + "/" + names.plural;
  for (const auto& field : version.selectableFields) {
    info.selectable_fields.push_back(field.jsonPath.substr(field.jsonPath.starts_with('.') ? 1 : 0));
  }
  const std::vector<std::string> verbs{"get", "patch", "update"};
  if (!version.subresources.status.text.empty()) {
    info.subresources.push_back({"status", info.group, info.version, info.kind, verbs});
  }
  if (version.subresources.scale) info.subresources.push_back({"scale", "autoscaling", "v1", "Scale", verbs});
  return info;
}

std::string deprecation_of(const DefinitionSpec& spec, const DefinedVersion& version) {
  if (!version.deprecated) return "";
  if (version.deprecationWarning) return *version.deprecationWarning;
  const DefinedVersion* best = &version;
  for (const auto& other : spec.versions) {
    if (other.served && !other.deprecated && api::is_preferred_version(other.name, best->name)) best = &other;
  }
  auto text = fmt::format("{}/{} {} is deprecated", spec.group, version.name, spec.names.kind);
  if (best != &version) text += fmt::format("; use {}/{} {}", spec.group, best->name, spec.names.kind);
  return text;
}

}  // namespace

CustomKind::CustomKind(const ServedDefinition& definition, const DefinedVersion& version,
                       const api::FeatureGates& gates)
    : definition_(definition),
      version_(version),
      info_(describe_version(definition.outline(), version)),
      deprecation_(deprecation_of(definition.outline().spec, version)) {
  info_.custom = this;
  info_.gates = gates;
  info_.type = &type_;
}

CustomKind::~CustomKind() = default;

const std::string& CustomKind::storage_version() const {
  return definition_.storage().info().version;
}

std::string_view CustomKind::schema_text() const {
  const auto& schemas = definition_.outline().schemas;
  const auto number = static_cast<std::size_t>(version_.schema.openAPIV3Schema);
  return number < schemas.size() ? schemas[number] : R"({"type":"object","x-kubernetes-preserve-unknown-fields":true})";
}

nlohmann::json CustomKind::read_schema() const {
  return api::parse_document(schema_text());
}

const std::string& CustomKind::fingerprint() const {
  std::call_once(fingerprint_once_, [this] {
    constexpr std::size_t kDigits = 16;
    const auto text = fmt::format("{} {} {} {} {} {} {} {}", info_.api_version(), info_.kind, info_.list_kind,
                                  info_.is_namespaced, has_status(), version_.subresources.scale.has_value(),
                                  fmt::join(info_.selectable_fields, " "), crypto::sha256_hex(schema_text()));
    fingerprint_ = crypto::sha256_hex(text).substr(0, kDigits);
  });
  return fingerprint_;
}

const CustomColumns& CustomKind::columns() const {
  std::call_once(columns_once_, [this] {
    const std::string& text = version_.additionalPrinterColumns.text;
    columns_ = std::make_unique<const CustomColumns>(text.empty() ? nlohmann::json() : api::parse_document(text));
  });
  return *columns_;
}

const Structural& CustomKind::structural() const {
  std::call_once(compile_once_, [this] {
    const nlohmann::json schema = read_schema();
    structural_ = std::make_unique<const Structural>(schema, info_.gates);
    merge_types_ = std::make_unique<const MergeTypes>(schema, type_);
    is_compiled_ = true;
  });
  return *structural_;
}

ServedDefinition::ServedDefinition(std::shared_ptr<const Outline> outline, const api::FeatureGates& gates)
    : outline_(std::move(outline)) {
  for (const auto& version : outline_->spec.versions) {
    versions_.push_back(std::make_unique<const CustomKind>(*this, version, gates));
    if (version.storage) storage_ = versions_.back().get();
  }
}

const CustomKind* ServedDefinition::find(std::string_view api_version) const {
  const std::string& group = outline_->spec.group;
  if (!api_version.starts_with(group) || !api_version.substr(group.size()).starts_with('/')) return nullptr;
  for (const auto& kind : versions_) {
    if (kind->info().version == api_version.substr(group.size() + 1)) return kind.get();
  }
  return nullptr;
}

std::vector<api::KindPtr> served_kinds(const std::shared_ptr<const ServedDefinition>& definition) {
  std::vector<api::KindPtr> kinds;
  for (const auto& kind : definition->versions()) {
    if (kind->info().is_served) kinds.emplace_back(definition, &kind->info());
  }
  return kinds;
}

}  // namespace kubeloop::apiserver
