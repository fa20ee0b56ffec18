// Implements the validation of metrics: their source, their name and their target.
#include "apiserver/kinds/strategies/autoscaler_metrics.hpp"

#include <algorithm>
#include <array>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/resource_list_validation.hpp"

namespace kubeloop::apiserver {
namespace {

namespace field = api::field;
using api::FieldValue;

// The sources in the order in which Kubernetes looks at them.
struct Source {
  std::string_view type, name;
};
constexpr std::array<Source, 5> kSources{{{"Object", "object"},
                                          {"External", "external"},
                                          {"Pods", "pods"},
                                          {"Resource", "resource"},
                                          {"ContainerResource", "containerResource"}}};

void check_amount(const FieldValue& target, const char* name, FieldErrors& errors) {
  const auto& amount = member(*target.value, name);
  if (amount.is_null() || amount_of(amount).milli_value() > 0) return;
  errors.push_back(field::invalid(target.path(name), amount, "must be positive"));
}

void check_metric_target(const FieldValue& target, FieldErrors& errors) {
  const auto& type = text_at(*target.value, "type");
  if (type.empty()) errors.push_back(field::required(target.path("type"), "must specify a metric target type"));
  if (type != "Utilization" && type != "Value" && type != "AverageValue") {
    errors.push_back(field::invalid(target.path("type"), type, "must be either Utilization, Value, or AverageValue"));
  }
  check_amount(target, "value", errors);
  check_amount(target, "averageValue", errors);
  const auto& utilization = member(*target.value, "averageUtilization");
  if (utilization.is_number_integer() && utilization.get<std::int64_t>() < 1) {
    errors.push_back(field::invalid(target.path("averageUtilization"), utilization, "must be greater than 0"));
  }
}

void check_metric_name(const FieldValue& metric, FieldErrors& errors) {
  const auto& name = text_at(*metric.value, "name");
  if (name.empty()) errors.push_back(field::required(metric.path("name"), "must specify a metric name"));
  add_errors(errors, metric.path("name"), name, api::check_path_segment(name));
}

// Exactly one of two members of the target must be set. Each error is at the path of one of them.
struct Choice {
  const char* one;
  const char* other;
  const char* missing_at;
  const char* missing;
  const char* both_at = nullptr;
  const char* both = nullptr;
};

void check_choice(const FieldValue& target, const Choice& choice, FieldErrors& errors) {
  const bool has_one = !member(*target.value, choice.one).is_null();
  const bool has_other = !member(*target.value, choice.other).is_null();
  if (!has_one && !has_other) errors.push_back(field::required(target.path(choice.missing_at), choice.missing));
  if (has_one && has_other && choice.both != nullptr) {
    errors.push_back(field::forbidden(target.path(choice.both_at), choice.both));
  }
}

void check_resource(const FieldValue& source, bool has_container, FieldErrors& errors) {
  const auto& name = text_at(*source.value, "name");
  if (name.empty()) {
    errors.push_back(field::required(source.path("name"), "must specify a resource name"));
  } else if (has_container) {
    validate_container_resource_name(name, source.path("name"), errors);
  }
  if (!has_container) return;
  const auto& container = text_at(*source.value, "container");
  if (container.empty()) {
    errors.push_back(field::required(source.path("container"), "must specify a container"));
  } else {
    add_errors(errors, source.path("container"), container, api::check_dns1123_label(container));
  }
}

void check_source(const FieldValue& source, FieldErrors& errors) {
  static constexpr Choice kObject{"value", "averageValue", "averageValue",
                                  "must set either a target value or averageValue"};
  static constexpr Choice kExternal{"value",        "averageValue",
                                    "averageValue", "must set either a target value for metric or a per-pod target",
                                    "value",        "may not set both a target value for metric and a per-pod target"};
  static constexpr Choice kPods{"averageValue", "averageValue", "averageValue",
                                "must specify a positive target averageValue"};
  static constexpr Choice kResource{
      "averageUtilization", "averageValue",
      "averageUtilization", "must set either a target raw value or a target utilization",
      "averageValue",       "may not set both a target raw value and a target utilization"};
  const bool is_container = source.name == "containerResource", is_resource = is_container || source.name == "resource";
  if (source.name == "object") check_reference(FieldValue(source, "describedObject"), errors);
  if (is_resource) {
    check_resource(source, is_container, errors);
  } else {
    check_metric_name(FieldValue(source, "metric"), errors);
  }
  const FieldValue target(source, "target");
  check_metric_target(target, errors);
  check_choice(target,
               is_resource                 ? kResource
               : source.name == "object"   ? kObject
               : source.name == "external" ? kExternal
                                           : kPods,
               errors);
}

}  // namespace

void check_metric(const FieldValue& metric, FieldErrors& errors) {
  const auto& type = text_at(*metric.value, "type");
  if (type.empty()) errors.push_back(field::required(metric.path("type"), "must specify a metric source type"));
  auto is_known = [&] {
    return check_one_of(type, {"ContainerResource", "External", "Object", "Pods", "Resource"}, metric.path("type"),
                        errors);
  };
  const bool has_type = is_known();
  // Only the first source is checked in detail. The others must not be there.
  std::vector<const Source*> present;
  for (const Source& source : kSources) {
    const FieldValue at(metric, source.name);
    if (at.value->is_null()) continue;
    present.push_back(&source);
    if (present.size() == 1) check_source(at, errors);
  }
  if (!has_type) is_known();  // Kubernetes reports it twice
  auto named = std::ranges::find(kSources, type, &Source::type);
  if (named != kSources.end() && member(*metric.value, named->name).is_null()) {
    errors.push_back(
        field::required(metric.path(named->name), "must populate information for the given metric source"));
  }
  if (present.size() == 1) return;
  for (const Source* source : present) {
    if (type == source->type) continue;
    errors.push_back(field::forbidden(metric.path(source->name), "must populate the given metric source only"));
  }
}

}  // namespace kubeloop::apiserver
