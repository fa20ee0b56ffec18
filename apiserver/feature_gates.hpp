// The flag --feature-gates of the API server. A gate that is off by default makes the server drop a field; with the
// gate on, the field is stored, and the controllers act on it without a flag of their own.
#pragma once
#include <algorithm>
#include <string>
#include <string_view>

#include "libs/api/schema/schema.hpp"
#include "libs/api/schema/table_parser.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {

struct FeatureGate {
  std::string_view name, type, field;
};

// Only the gates whose behaviour exists.
inline constexpr FeatureGate kFeatureGates[] = {
    {"MaxUnavailableStatefulSet", "apps/v1.RollingUpdateStatefulSetStrategy", "maxUnavailable"},
};

// The built-in schema with the gates of "A=true,B=false", for Hub::set_schema. `has_metrics` false leaves out
// metrics.k8s.io, as in a cluster without metrics-server.
inline Result<api::SchemaPtr> schema_with_gates(std::string_view settings, bool has_metrics = true) {
  auto tables = api::embedded_tables();
  if (!has_metrics) std::erase_if(tables, [](const auto& table) { return table.first == "metrics.schema"; });
  auto schema = api::Schema::parse(tables).value();
  for (auto setting : split(settings, ',')) {
    if (setting.empty()) continue;
    auto parts = split(setting, '=');
    const auto* gate = std::ranges::find(kFeatureGates, parts[0], &FeatureGate::name);
    if (gate == std::end(kFeatureGates))
      return failure(400, "BadRequest", "unrecognized feature gate: " + std::string(parts[0]));
    if (parts.size() != 2 || (parts[1] != "true" && parts[1] != "false"))
      return failure(400, "BadRequest", "missing bool value for " + std::string(gate->name));
    for (auto& field : schema->types().find(gate->type)->second->fields) {
      if (field.name == gate->field) field.is_disabled = parts[1] == "false";
    }
  }
  return api::SchemaPtr(std::move(schema));
}

}  // namespace kubeloop::apiserver
