// Validates the metrics of a HorizontalPodAutoscaler. Pure. Source: validateMetricSpec of Kubernetes.
#pragma once
#include "apiserver/kinds/strategies/strategy.hpp"
#include "libs/api/rules/validate.hpp"

namespace kubeloop::apiserver {

// Checks one item of spec.metrics.
void check_metric(const api::FieldValue& metric, FieldErrors& errors);
// Checks the kind and the name of a referenced object.
void check_reference(const api::FieldValue& reference, FieldErrors& errors);

}  // namespace kubeloop::apiserver
