// The validation of a CustomResourceDefinition, for the files of this folder. Pure. All functions take decoded values,
// whose depth kMaxJsonDepth limits, and add Kubernetes' errors in its order. Source: apiextensions-apiserver,
// pkg/apis/apiextensions/validation and pkg/apiserver/schema.
#pragma once
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "apiserver/kinds/strategies/strategy.hpp"
#include "libs/api/rules/validate.hpp"

namespace kubeloop::apiserver::definition_checks {

// `old` is null on creation.
void check_definition(const Json& definition, const Json* old, FieldErrors& errors);
void check_resource_names(const Json& names, const std::string& path, FieldErrors& errors);

// Kubernetes validates its internal form of a definition, where a setting that all versions share (schema,
// subresources, additionalPrinterColumns, selectableFields) is in the spec and not in the versions.
struct Settings {
  const Json* schema;  // the parent of openAPIV3Schema; like the others a null value where it is not set
  const Json* subresources;
  const Json* columns;
  const Json* selectable_fields;
};

void check_deprecation(const Json& version, const std::string& path, FieldErrors& errors);
// Subresources and columns. `path` is that of the spec or version.
void check_subresources_and_columns(const Settings& settings, const std::string& path, FieldErrors& errors);
void check_selectable_fields(const Json& fields, const Json& schema, const std::string& path, FieldErrors& errors);
// `old` is the stored definition, or null.
void check_conversion(const Json& conversion, const Json* old, FieldErrors& errors);
bool is_established(const Json& definition);

// What the subresource `status` allows at the root of a schema.
void check_root_with_status(const Json& schema, const std::string& path, FieldErrors& errors);
// All else about a schema. `old_spec` is null on creation.
void check_schema(const Json& schema, const Json* old_spec, const std::string& path, FieldErrors& errors);
// Why a schema cannot even be read as a structural one; "" if it can.
std::string find_unsupported(const Json& schema);
// Whether a schema that can be read is structural. The errors are sorted.
FieldErrors check_structure(const api::FieldValue& root);

// Calls `visit` for a schema and all schemas in it.
void for_each_schema(const Json& schema, const std::function<void(const Json&)>& visit);
// Calls `visit` for each member of the map `keyword` of a schema, or each item of that list, until there are enough
// errors.
void for_each_under(const api::FieldValue& schema, std::string_view keyword, const FieldErrors& errors,
                    const std::function<void(const api::FieldValue&)>& visit);

// A path such as ".spec.size", followed through a schema.
struct FoundField {
  std::vector<std::string> steps;
  const Json* schema = nullptr;  // never null; a boolean below `additionalProperties: true`
};
enum class Brackets { kAllowed, kRefused };  // ".labels['a.b']"
// The error has only a message.
Result<FoundField> find_field(std::string_view path, const Json& schema, Brackets brackets);

}  // namespace kubeloop::apiserver::definition_checks
