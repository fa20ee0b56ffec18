// Compiles the schemas of custom kinds, and runs the pruning, defaults and validation of the API server.
#include "scenario-runner/lint/custom_schemas.hpp"

#include <algorithm>

#include "apiserver/kinds/custom/schema/structural.hpp"
#include "clusters/spec/cluster_view.hpp"
#include "libs/api/names.hpp"
#include "scenario-runner/lint/custom_type.hpp"

namespace kubeloop::simulator {

struct CustomSchemas::Compiled {
  explicit Compiled(const CustomKind& kind) : type(kind), structural(schema_of(kind)) {}
  CustomType type;
  apiserver::Structural structural;
};

const CustomSchemas::Compiled& CustomSchemas::compiled(const CustomKindPtr& kind) {
  auto& known = compiled_[kind];
  if (!known) known = std::make_shared<const Compiled>(*kind);
  return *known;
}

const api::Type& CustomSchemas::type_of(const CustomKindPtr& kind) {
  return compiled(kind).type.root();
}

std::vector<StatusCause> CustomSchemas::find_refusals(const CustomKindPtr& kind, nlohmann::json object) {
  const apiserver::Structural& schema = compiled(kind).structural;
  std::vector<StatusCause> errors;
  for (const auto& message : api::check_dns1123_subdomain(text_at(object, {"metadata", "name"}))) {
    errors.push_back({"FieldValueInvalid", message, "metadata.name"});
  }
  std::vector<std::string> unknown;
  if (const auto pruned = schema.prune(object, &unknown); !pruned) {
    errors.push_back({"FieldValueInvalid", pruned.error().message(), ""});
    return errors;
  }
  for (const auto& path : unknown)
    errors.push_back({"FieldValueUnknown", "the field is unknown, and is dropped", path});
  schema.apply_defaults(object);
  if (std::ranges::count(kind->info.subresources, "status", &api::SubresourceInfo::name) > 0) object.erase("status");
  std::vector<std::string> warnings;
  schema.validate(object, nullptr, apiserver::Structural::Part::kWhole, errors, warnings);
  return errors;
}

}  // namespace kubeloop::simulator
