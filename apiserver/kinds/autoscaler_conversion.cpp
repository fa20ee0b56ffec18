// Converts HorizontalPodAutoscalers between autoscaling/v1 and autoscaling/v2. In v1, annotations have what its fields
// cannot express. Source: k8s.io/kubernetes/pkg/apis/autoscaling/v1/conversion.go.
#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <string_view>

#include "apiserver/kinds/conversions.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/rules/internal_form.hpp"

namespace kubeloop::apiserver {
namespace {

using nlohmann::json;
using nlohmann::ordered_json;

const std::string kAnnotationPrefix = "autoscaling.alpha.kubernetes.io/";
constexpr int kDefaultCpuPercent = 80;

// Where a value of a metric is in v1 and in v2. "@" stands for `target` in the spec, and for `current` in the status.
struct FieldPaths {
  std::string_view source;
  const char* v1;
  const char* v2;
};
constexpr std::array kFieldPaths{
    FieldPaths{"object", "/target/kind", "/describedObject/kind"},
    FieldPaths{"object", "/target/name", "/describedObject/name"},
    FieldPaths{"object", "/target/apiVersion", "/describedObject/apiVersion"},
    FieldPaths{"object", "/metricName", "/metric/name"},
    FieldPaths{"object", "/@Value", "/@/value"},
    FieldPaths{"object", "/selector", "/metric/selector"},
    FieldPaths{"object", "/averageValue", "/@/averageValue"},
    FieldPaths{"pods", "/metricName", "/metric/name"},
    FieldPaths{"pods", "/@AverageValue", "/@/averageValue"},
    FieldPaths{"pods", "/selector", "/metric/selector"},
    FieldPaths{"resource", "/name", "/name"},
    FieldPaths{"resource", "/@AverageUtilization", "/@/averageUtilization"},
    FieldPaths{"resource", "/@AverageValue", "/@/averageValue"},
    FieldPaths{"containerResource", "/name", "/name"},
    FieldPaths{"containerResource", "/@AverageUtilization", "/@/averageUtilization"},
    FieldPaths{"containerResource", "/@AverageValue", "/@/averageValue"},
    FieldPaths{"containerResource", "/container", "/container"},
    FieldPaths{"external", "/metricName", "/metric/name"},
    FieldPaths{"external", "/metricSelector", "/metric/selector"},
    FieldPaths{"external", "/@Value", "/@/value"},
    FieldPaths{"external", "/@AverageValue", "/@/averageValue"},
};

template <class Tree>
typename Tree::json_pointer pointer(std::string text, std::string_view part) {
  if (auto at = text.find('@'); at != std::string::npos) text.replace(at, 1, part);
  return typename Tree::json_pointer(text);
}

// Whether v1 writes this quantity even if it has no value.
bool is_always_in_v1(const FieldPaths& paths, std::string_view part) {
  const std::string_view path = paths.v1;
  if (path == "/@Value") return paths.source == "object" || part == "current";
  return path == "/@AverageValue" && (paths.source == "pods" || (part == "current" && paths.source != "external"));
}

// `part`: target or current.
ordered_json metric_to_v1(const json& metric, std::string_view part) {
  ordered_json out = ordered_json::object();
  if (metric.contains("type")) out["type"] = metric["type"];
  for (const FieldPaths& paths : kFieldPaths) {
    auto source = metric.find(paths.source);
    if (source == metric.end()) continue;
    const auto from = pointer<json>(paths.v2, part);
    const bool is_set = source->contains(from);
    if (!is_set && !is_always_in_v1(paths, part)) continue;
    out[paths.source][pointer<ordered_json>(paths.v1, part)] = is_set ? (*source)[from] : json("0");
  }
  return out;
}

const char* target_type(const json& target, std::string_view source) {
  if (target.contains("averageUtilization")) return "Utilization";
  return target.contains("averageValue") || source == "pods" ? "AverageValue" : "Value";
}

json metric_from_v1(const json& metric, std::string_view part) {
  if (!metric.is_object()) return metric;
  json out = json::object();
  if (auto type = metric.find("type"); type != metric.end()) out["type"] = *type;
  for (const FieldPaths& paths : kFieldPaths) {
    auto source = metric.find(paths.source);
    if (source == metric.end() || !source->is_object()) continue;
    const auto from = pointer<json>(paths.v1, part);
    if (source->contains(from)) out[paths.source][pointer<json>(paths.v2, part)] = (*source)[from];
    if (part == "target") out[paths.source]["target"]["type"] = target_type(out[paths.source]["target"], paths.source);
  }
  return out;
}

// The average use of CPU time in percent, if this metric measures it; otherwise null.
json cpu_utilization(const json& metric, std::string_view part) {
  const auto at = pointer<json>("/resource/@/averageUtilization", part);
  const json::json_pointer name("/resource/name");
  const bool is_cpu = metric.contains(name) && metric[name] == "cpu" && metric.value("type", json()) == "Resource";
  return is_cpu && metric.contains(at) ? metric[at] : json();
}

json cpu_metric(const json& percent, std::string_view part) {
  json out{{"type", "Resource"}, {"resource", {{"name", "cpu"}}}};
  out[pointer<json>("/resource/@/averageUtilization", part)] = percent;
  if (part == "target") out["resource"]["target"]["type"] = "Utilization";
  return out;
}

json take(json& object, const char* name) {
  auto it = object.find(name);
  if (it == object.end()) return nullptr;
  json value = std::move(*it);
  object.erase(it);
  return value;
}

void annotate(json& object, const char* name, const ordered_json& value) {
  if (!value.empty()) object["metadata"]["annotations"][kAnnotationPrefix + name] = api::json_text(value);
}

// The value of an annotation, which is removed; null if it is absent or malformed.
json take_annotation(json& object, const char* name) {
  json& metadata = object["metadata"];
  if (!metadata.is_object() || !metadata.contains("annotations")) return nullptr;
  json text = take(metadata["annotations"], (kAnnotationPrefix + name).c_str());
  if (metadata["annotations"].empty()) metadata.erase("annotations");
  if (!text.is_string()) return nullptr;
  auto value = api::parse_json(text.get_ref<const std::string&>());
  return value ? std::move(*value) : json();
}

// Go's names of the fields begin with a capital letter, those in JSON do not.
json with_json_names(const json& value) {
  if (value.is_array()) {
    json out = json::array();
    for (const auto& item : value) out.push_back(with_json_names(item));
    return out;
  }
  if (!value.is_object()) return value;
  json out = json::object();
  for (const auto& [name, item] : value.items()) {
    if (item.is_null() || name.empty()) continue;
    std::string own = name;
    own[0] = static_cast<char>(std::tolower(static_cast<unsigned char>(own[0])));
    out[own] = with_json_names(item);
  }
  return out;
}

// The value if it fits this field of autoscaling/v2; otherwise null. An annotation can have any content.
json valid_field(const char* part, const char* field, json value) {
  if (value.is_null()) return value;
  const auto& schema = api::Schema::builtin();
  json document{{"apiVersion", "autoscaling/v2"}, {"kind", "HorizontalPodAutoscaler"}};
  document[part][field] = std::move(value);
  const auto* kind = schema.find_kind("autoscaling", "v2", "HorizontalPodAutoscaler");
  auto decoded = api::decode_document(schema, *kind, std::move(document));
  return decoded ? take(decoded->object[part], field) : json();
}

// The metrics in an annotation, then the one for CPU time, which has a field of its own in v1. The annotation of the
// status has all metrics, so there the field counts only without it.
json restore_metrics(const json& annotation, const json& percent, const char* list, std::string_view part) {
  json metrics = json::array();
  if (annotation.is_array()) {
    for (const auto& metric : annotation) metrics.push_back(metric_from_v1(metric, part));
    metrics = valid_field(part == "target" ? "spec" : "status", list, std::move(metrics));
    if (metrics.is_array() && part == "current") return metrics;
    if (!metrics.is_array()) metrics = json::array();
  }
  const bool has_cpu =
      std::ranges::any_of(metrics, [&](const json& metric) { return !cpu_utilization(metric, part).is_null(); });
  if (!percent.is_null() && !has_cpu) metrics.push_back(cpu_metric(percent, part));
  return metrics;
}

}  // namespace

void autoscaler_to_v2(json& object) {
  object["apiVersion"] = "autoscaling/v2";
  json& spec = object["spec"];
  json& status = object["status"];
  json metrics = restore_metrics(take_annotation(object, "metrics"), take(spec, "targetCPUUtilizationPercentage"),
                                 "metrics", "target");
  json current = restore_metrics(take_annotation(object, "current-metrics"),
                                 take(status, "currentCPUUtilizationPercentage"), "currentMetrics", "current");
  json behavior = valid_field("spec", "behavior", with_json_names(take_annotation(object, "behavior")));
  json conditions = valid_field("status", "conditions", take_annotation(object, "conditions"));
  if (metrics.empty()) metrics.push_back(cpu_metric(kDefaultCpuPercent, "target"));
  spec["metrics"] = std::move(metrics);
  status["currentMetrics"] = current.empty() ? json() : std::move(current);
  if (!behavior.empty()) spec["behavior"] = std::move(behavior);
  for (json& condition : conditions) condition.emplace("lastTransitionTime", nullptr);
  if (!conditions.is_null()) status["conditions"] = std::move(conditions);
  if (status.contains("currentReplicas") && status["currentReplicas"] == 0) status.erase("currentReplicas");
}

void autoscaler_from_v2(json& object) {
  object["apiVersion"] = "autoscaling/v1";
  json& spec = object["spec"];
  json& status = object["status"];
  ordered_json metrics = ordered_json::array(), current = ordered_json::array(), conditions = ordered_json::array();
  for (const auto& metric : take(spec, "metrics")) {
    const json percent = cpu_utilization(metric, "target");
    if (percent.is_null()) {
      metrics.push_back(metric_to_v1(metric, "target"));
    } else if (!spec.contains("targetCPUUtilizationPercentage")) {
      spec["targetCPUUtilizationPercentage"] = percent;
    }
  }
  for (const auto& metric : take(status, "currentMetrics")) {
    current.push_back(metric_to_v1(metric, "current"));
    const json percent = cpu_utilization(metric, "current");
    if (!percent.is_null()) status["currentCPUUtilizationPercentage"] = percent;
  }
  for (const auto& condition : take(status, "conditions")) {
    ordered_json& out = conditions.emplace_back(ordered_json::object());
    for (const char* name : {"type", "status", "lastTransitionTime", "reason", "message"}) {
      if (condition.contains(name)) out[name] = condition[name];
    }
  }
  if (!status.contains("currentReplicas")) status["currentReplicas"] = 0;
  annotate(object, "metrics", metrics);
  annotate(object, "current-metrics", current);
  annotate(object, "conditions", conditions);
  if (const json behavior = take(spec, "behavior"); behavior.is_object()) {
    const auto* type = api::Schema::builtin().find_type("autoscaling/v2.HorizontalPodAutoscalerBehavior");
    annotate(object, "behavior", api::internal_form(*type, behavior));
  }
}

}  // namespace kubeloop::apiserver
