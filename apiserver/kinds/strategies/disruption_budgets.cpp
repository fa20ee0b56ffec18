// The strategy of PodDisruptionBudgets: only one of minAvailable and maxUnavailable may be set. Every PUT must have a
// resourceVersion, because evictions change the status at any time. Source:
// k8s.io/kubernetes/pkg/apis/policy/validation.
#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/kinds.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"

namespace kubeloop::apiserver {
void check_budget_bounds(const api::FieldValue& spec, api::Findings& findings) {
  bool has_both = !member(*spec.value, "minAvailable").is_null() && !member(*spec.value, "maxUnavailable").is_null();
  if (!has_both) return;
  findings.errors.push_back(invalid_struct(spec.path(), "policy/v1.PodDisruptionBudgetSpec", *spec.value,
                                           "minAvailable and maxUnavailable cannot be both set"));
}

const Strategy& disruption_budget_strategy() {
  static const Strategy kStrategy{
      .resource = "poddisruptionbudgets.policy",
      .check_name = nullptr,
      .rechecks_metadata_change = false,
      .has_generation = true,
      .needs_revision = true,
  };
  return kStrategy;
}

}  // namespace kubeloop::apiserver
