// Conversions for kinds that are served in several versions but stored in only one. The table in conversions.cpp has a
// line for each version that is not stored. Pure. Source: the conversion functions of k8s.io/kubernetes/pkg/apis.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include <string>
#include <string_view>

#include "libs/api/schema/schema.hpp"

namespace kubeloop::apiserver {

struct Conversion {
  std::string_view group, version, plural;        // as served
  std::string_view stored_group, stored_version;  // of the same plural
  void (*to_stored)(nlohmann::json& object);
  void (*from_stored)(nlohmann::json& object);
  // Returns the name that a field in a field selector has in the stored version.
  std::string (*stored_field)(std::string_view field);
};

// Null for a kind that is stored as it is served.
const Conversion* find_conversion(const api::KindInfo& kind);

// An Event of events.k8s.io/v1 is stored as one of core/v1.
void event_to_core(nlohmann::json& event);
void event_from_core(nlohmann::json& event);

// A HorizontalPodAutoscaler of autoscaling/v1 is stored as one of autoscaling/v2 (autoscaler_conversion.cpp).
void autoscaler_to_v2(nlohmann::json& autoscaler);
void autoscaler_from_v2(nlohmann::json& autoscaler);

}  // namespace kubeloop::apiserver
