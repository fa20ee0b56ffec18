// The flags of the API server that change its schema. A feature gate that is off by default makes the server drop a
// field; with the gate on, the field is stored, and the controllers act on it without a flag of their own.
#pragma once
#include <string_view>

#include "libs/api/schema/schema.hpp"

namespace kubeloop::apiserver {

struct SchemaFlags {
  std::string_view feature_gates;   // "A=true,B=false"
  std::string_view runtime_config;  // "batch/v1=false"
  bool has_metrics = true;          // false leaves out metrics.k8s.io, as in a cluster without metrics-server
  bool allows_privileged = true;
  KubernetesRelease release;

  bool operator==(const SchemaFlags&) const = default;
};

// The built-in schema with these changes, for Hub::set_schema. 400 for a setting that is wrong or not simulated.
Result<api::SchemaPtr> schema_with_flags(const SchemaFlags& flags);

inline Result<api::SchemaPtr> schema_with_gates(std::string_view settings, bool has_metrics = true) {
  return schema_with_flags({.feature_gates = settings, .has_metrics = has_metrics});
}

}  // namespace kubeloop::apiserver
