// The strategy of DaemonSets: defaults and validation of the update settings, and the annotation that counts the
// changes of the template. Source: k8s.io/kubernetes/pkg/registry/apps/daemonset and pkg/apis/apps/validation.
#include <algorithm>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/kinds.hpp"
#include "apiserver/kinds/strategies/pods/pods.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr const char* kTemplateGeneration = "deprecated.daemonset.template.generation";

void set_daemon_set_defaults(Json& object) {
  set_template_defaults(object);
  auto spec = object.find("spec");
  if (spec == object.end() || text_at(member(*spec, "updateStrategy"), "type") != "RollingUpdate") return;
  auto& pace = (*spec)["updateStrategy"]["rollingUpdate"];
  if (!pace.is_object()) pace = Json::object();
  if (!pace.contains("maxUnavailable")) pace["maxUnavailable"] = 1;
  if (!pace.contains("maxSurge")) pace["maxSurge"] = 0;
}

std::int64_t template_generation(const Json& object) {
  return leading_number<std::int64_t>(text_at(member(member(object, "metadata"), "annotations"), kTemplateGeneration));
}

void set_template_generation(Json& object, std::int64_t generation) {
  auto& annotations = object["metadata"]["annotations"];
  if (!annotations.is_object()) annotations = Json::object();
  annotations[kTemplateGeneration] = std::to_string(generation);
}

void prepare_daemon_set_for_create(Json& object) {
  set_template_generation(object, std::max<std::int64_t>(template_generation(object), 1));
}

void prepare_daemon_set_for_update(Json& object, const Json& old) {
  const bool is_changed = member(member(object, "spec"), "template") != member(member(old, "spec"), "template");
  set_template_generation(object, template_generation(old) + (is_changed ? 1 : 0));
}

void prepare_daemon_set_for_status_update(Json& object, const Json& old) {
  set_template_generation(object, template_generation(old));
}

bool is_zero_amount(const Json& amount) {
  return amount.is_string() ? leading_number<std::int64_t>(amount.get_ref<const std::string&>()) == 0 : amount == 0;
}

}  // namespace

void check_daemon_set_update(const api::FieldValue& strategy, api::Findings& findings) {
  const auto& type = text_at(*strategy.value, "type");
  if (type == "RollingUpdate" || type == "OnDelete") return;
  findings.errors.push_back(unsupported_struct(strategy.path(), "apps/v1.DaemonSetUpdateStrategy", *strategy.value,
                                               R"(supported values: "RollingUpdate", "OnDelete")"));
}

void check_daemon_set_pace(const api::FieldValue& pace, api::Findings& findings) {
  const api::FieldValue unavailable(pace, "maxUnavailable"), surge(pace, "maxSurge");
  if (is_zero_amount(*unavailable.value) != is_zero_amount(*surge.value)) return;
  findings.errors.push_back(
      is_zero_amount(*surge.value)
          ? api::field::required(unavailable.path(), "cannot be 0 when maxSurge is 0")
          : api::field::invalid(surge.path(), *surge.value, "may not be set when maxUnavailable is non-zero"));
}

const Strategy& daemon_set_strategy() {
  static const Strategy kStrategy{
      .resource = "daemonsets.apps",
      .set_defaults = set_daemon_set_defaults,
      .prepare_for_create = prepare_daemon_set_for_create,
      .prepare_for_update = prepare_daemon_set_for_update,
      .prepare_for_status_update = prepare_daemon_set_for_status_update,
      .validate_status_update = check_collision_count,
      .warnings_on_create = warn_of_pod_template,
      .warnings_on_update = warn_of_pod_template,
      .has_generation = true,
  };
  return kStrategy;
}

}  // namespace kubeloop::apiserver
