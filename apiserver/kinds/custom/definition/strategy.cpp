// The strategy of CustomResourceDefinitions. Source: apiextensions-apiserver, registry/customresourcedefinition.
#include "apiserver/kinds/custom/definition/strategy.hpp"

#include <algorithm>
#include <array>

#include "apiserver/kinds/custom/schema/checks.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

// Adds the storage version to status.storedVersions, unless it is there.
void note_storage_version(Json& definition) {
  for (const Json& version : member(member(definition, "spec"), "versions")) {
    if (member(version, "storage") != true) continue;
    const Json& name = member(version, "name");
    Json& stored = definition["status"]["storedVersions"];
    if (std::find(stored.begin(), stored.end(), name) == stored.end()) stored.push_back(name);
    return;
  }
}

void set_definition_defaults(Json& definition) {
  Json& spec = definition["spec"];
  Json& names = spec["names"];
  const std::string kind = text_at(names, "kind");
  if (!kind.empty() && text_at(names, "singular").empty()) names["singular"] = to_lower(kind);
  if (!kind.empty() && text_at(names, "listKind").empty()) names["listKind"] = kind + "List";
  if (member(spec, "conversion").is_null()) spec["conversion"]["strategy"] = "None";
  // A webhook with nothing in it does not survive Kubernetes' conversion to its internal form.
  const Json& webhook = member(spec["conversion"], "webhook");
  if (std::all_of(webhook.begin(), webhook.end(), [](const Json& part) { return part.is_null(); })) {
    spec["conversion"].erase("webhook");
  }
  if (member(member(definition, "status"), "storedVersions").empty()) note_storage_version(definition);
}

bool is_known_string_format(std::string format) {
  static constexpr std::array<std::string_view, 26> kFormats{
      "bsonobjectid", "uri",   "email",    "hostname", "ipv4",     "ipv6",     "cidr",         "mac",        "uuid",
      "uuid3",        "uuid4", "uuid5",    "isbn",     "isbn10",   "isbn13",   "creditcard",   "ssn",        "hexcolor",
      "rgbcolor",     "byte",  "password", "date",     "duration", "datetime", "k8sshortname", "k8slongname"};
  std::erase(format, '-');
  return std::ranges::find(kFormats, format) != kFormats.end();
}

bool is_unknown_format(const std::string& type, const std::string& format, bool has_number_formats) {
  if (!has_number_formats) return type == "string" && !is_known_string_format(format);
  if (type == "integer") return format != "int32" && format != "int64";
  if (type == "number") return format != "float" && format != "double";
  return (!type.empty() && type != "string") || !is_known_string_format(format);
}

std::vector<std::string> unknown_format_warnings(const Json& spec, const api::FeatureGates& gates) {
  const bool has_number_formats = gates.is_on("CRDNumberFormats");
  std::vector<std::string> warnings;
  auto check = [&](const Json& schema) {
    const auto& format = text_at(schema, "format");
    if (format.empty() || !is_unknown_format(text_at(schema, "type"), format, has_number_formats)) return;
    auto warning = "unrecognized format " + api::go_quoted(format);
    if (warnings.size() >= api::kMaxWarnings || std::ranges::find(warnings, warning) != warnings.end()) return;
    warnings.push_back(std::move(warning));
  };
  for (const Json& version : member(spec, "versions")) {
    definition_checks::for_each_schema(member(member(version, "schema"), "openAPIV3Schema"), check);
  }
  return warnings;
}

void validate_new_definition(const Json& definition, FieldErrors& errors) {
  definition_checks::check_definition(definition, nullptr, errors);
}

void validate_changed_definition(const Json& definition, const Json& old, FieldErrors& errors) {
  definition_checks::check_definition(definition, &old, errors);
}

void validate_definition_status(const Json& definition, const Json&, FieldErrors& errors) {
  definition_checks::check_resource_names(member(member(definition, "status"), "acceptedNames"), "status.acceptedNames",
                                          errors);
}

}  // namespace

// An update is warned only of the unknown formats that it adds.
void check_definition_formats(const api::FieldValue& spec, api::Findings& findings) {
  if (spec.old != nullptr && *spec.old == *spec.value) return;
  std::vector<std::string> known;
  if (spec.old != nullptr) known = unknown_format_warnings(*spec.old, findings.gates);
  for (auto& warning : unknown_format_warnings(*spec.value, findings.gates)) {
    if (std::ranges::find(known, warning) == known.end()) findings.warnings.push_back(std::move(warning));
  }
}

const Strategy& definition_strategy() {
  static const Strategy kStrategy{
      .resource = "customresourcedefinitions.apiextensions.k8s.io",
      .has_core_finalizers = false,
      .set_defaults = set_definition_defaults,
      .prepare_for_create = note_storage_version,
      .prepare_for_update = [](Json& definition, const Json&) { note_storage_version(definition); },
      .validate = validate_new_definition,
      .validate_update = validate_changed_definition,
      .validate_status_update = validate_definition_status,
      .has_generation = true,
      .needs_revision = true,
      .is_slow_to_validate = true,
  };
  return kStrategy;
}

}  // namespace kubeloop::apiserver
