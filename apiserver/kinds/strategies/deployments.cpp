// The strategy of Deployments: defaults and validation of the rollout settings. Changes of annotations increment the
// generation too, because annotations are copied to the ReplicaSets.
// Source: k8s.io/kubernetes/pkg/registry/apps/deployment and pkg/apis/apps/validation.
#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/kinds.hpp"
#include "apiserver/kinds/strategies/pods/pods.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"

namespace kubeloop::apiserver {
namespace {

void set_deployment_defaults(Json& object) {
  set_template_defaults(object);
  auto spec = object.find("spec");
  if (spec == object.end() || text_at(member(*spec, "strategy"), "type") != "RollingUpdate") return;
  auto& pace = (*spec)["strategy"]["rollingUpdate"];
  if (!pace.is_object()) pace = Json::object();
  for (const char* name : {"maxUnavailable", "maxSurge"}) {
    if (!pace.contains(name)) pace[name] = "25%";
  }
}

// A write of the status may change annotations, where the controller stores the revision number, but not labels.
void prepare_deployment_for_status_update(Json& object, const Json& old) {
  auto& metadata = object["metadata"];
  const auto& labels = member(member(old, "metadata"), "labels");
  if (labels.is_null()) {
    metadata.erase("labels");
  } else {
    metadata["labels"] = labels;
  }
}

// Whether the value is 0 or 0%.
bool is_zero(const Json& value) {
  if (!value.is_string()) return value.is_null() || value == 0;
  const auto& text = value.get_ref<const std::string&>();
  return api::check_percent(text).empty() && text.find_first_not_of("0%") == std::string::npos;
}

}  // namespace

// maxUnavailable and maxSurge must not both be 0, because the rollout could then never replace a pod.
void check_rolling_update(const api::FieldValue& pace, api::Findings& findings) {
  const auto& unavailable = member(*pace.value, "maxUnavailable");
  if (!is_zero(unavailable) || !is_zero(member(*pace.value, "maxSurge"))) return;
  findings.errors.push_back(
      api::field::invalid(pace.path("maxUnavailable"), unavailable, "may not be 0 when `maxSurge` is 0"));
}

void check_rollout_strategy(const api::FieldValue& strategy, api::Findings& findings) {
  auto type = text_at(*strategy.value, "type");
  const auto& pace = member(*strategy.value, "rollingUpdate");
  if (type == "Recreate" && !pace.is_null()) {
    findings.errors.push_back(api::field::forbidden(strategy.path("rollingUpdate"),
                                                    "may not be specified when strategy `type` is 'Recreate'"));
  } else if (type != "Recreate" && type != "RollingUpdate") {
    findings.errors.push_back(unsupported_struct(strategy.path(), "apps/v1.DeploymentStrategy", *strategy.value,
                                                 R"(supported values: "Recreate", "RollingUpdate")"));
  }
}

void check_deployment_deadline(const api::FieldValue& spec, api::Findings& findings) {
  const auto& deadline = member(*spec.value, "progressDeadlineSeconds");
  if (!deadline.is_number_integer() || deadline.get<std::int64_t>() > number_at(*spec.value, "minReadySeconds")) return;
  findings.errors.push_back(
      api::field::invalid(spec.path("progressDeadlineSeconds"), deadline, "must be greater than minReadySeconds"));
}

const Strategy& deployment_strategy() {
  static const Strategy kStrategy{
      .resource = "deployments.apps",
      .set_defaults = set_deployment_defaults,
      .prepare_for_status_update = prepare_deployment_for_status_update,
      .validate_status_update = check_collision_count,
      .warnings_on_create = warn_of_workload,
      .warnings_on_update = warn_of_pod_template,
      .has_generation = true,
      .annotations_raise_generation = true,
  };
  return kStrategy;
}

}  // namespace kubeloop::apiserver
