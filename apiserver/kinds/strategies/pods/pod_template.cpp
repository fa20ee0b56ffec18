// Implements the defaults and selectors of workloads, and the functions that the schema's rules call for pod templates
// (see rule_functions.hpp), such as the check that the selector matches the labels of the template. Also warns about
// the names of workloads.
#include "apiserver/kinds/strategies/pods/pods.hpp"

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"

namespace kubeloop::apiserver {
using api::FieldValue;
using api::Findings;

api::SelectorSpec read_selector_spec(const Json& selector) {
  api::SelectorSpec spec;
  for (const auto& [key, value] : member(selector, "matchLabels").items()) {
    if (value.is_string()) spec.matchLabels.emplace(key, value.get<std::string>());
  }
  // A ReplicationController has a plain map of labels instead. The members of a LabelSelector are never strings.
  for (const auto& [key, value] : selector.items()) {
    if (value.is_string()) spec.matchLabels.emplace(key, value.get<std::string>());
  }
  for (const auto& one : member(selector, "matchExpressions")) {
    api::SelectorExpression expression;
    expression.key = text_at(one, "key");
    expression.operator_ = text_at(one, "operator");
    for (const auto& value : member(one, "values")) {
      if (value.is_string()) expression.values.push_back(value.get<std::string>());
    }
    spec.matchExpressions.push_back(std::move(expression));
  }
  return spec;
}

void set_template_defaults(Json& workload) {
  auto spec = workload.find("spec");
  if (spec == workload.end() || !member(member(*spec, "template"), "spec").is_object()) return;
  set_pod_spec_defaults((*spec)["template"]["spec"]);
}

bool TemplateSelector::matches(const Json& labels) const {
  if (is_absent) return false;
  std::map<std::string, std::string> plain;
  for (const auto& [key, value] : labels.items()) {
    if (value.is_string()) plain.emplace(key, value.get<std::string>());
  }
  return selector.matches(plain);
}

Result<TemplateSelector> read_selector(const Json& selector) {
  TemplateSelector out;
  out.is_absent = selector.is_null();
  auto parsed = api::to_label_selector(read_selector_spec(selector));
  if (!parsed) return std::unexpected(std::move(parsed.error()));
  out.selector = std::move(*parsed);
  return out;
}

void check_template_metadata(const FieldValue& pod_template, Findings& findings) {
  check_labels_and_annotations(member(*pod_template.value, "metadata"), pod_template.path(), findings.errors);
  if (annotations_of(*pod_template.value).empty()) return;
  validate_pod_annotations(*pod_template.value, pod_template.path("annotations"), findings.errors);
}

void check_template_profiles(const FieldValue& pod_template, Findings& findings) {
  validate_profiles_agree(pod_template, findings.errors);
}

void check_no_ephemeral_containers(const FieldValue& pod_template, Findings& findings) {
  if (member(member(*pod_template.value, "spec"), "ephemeralContainers").empty()) return;
  findings.errors.push_back(api::field::forbidden(pod_template.path("spec.ephemeralContainers"),
                                                  "ephemeral containers not allowed in pod template"));
}

void check_workload_selector(const FieldValue& selector, Findings& findings) {
  if (selector.value->is_null()) return;
  if (member(*selector.value, "matchLabels").empty() && member(*selector.value, "matchExpressions").empty()) {
    // Kubernetes' message says "deployment" for ReplicaSets too.
    const auto& kind = text_at(selector.object(), "kind");
    const char* shown = kind == "StatefulSet" ? "statefulset" : kind == "DaemonSet" ? "daemonset" : "deployment";
    findings.errors.push_back(invalid_struct(selector.path(), "meta/v1.LabelSelector", *selector.value,
                                             std::string("empty selector is invalid for ") + shown));
  }
}

// Reports a selector that cannot be parsed. check_template_labels() then reports nothing.
void check_readable_selector(const FieldValue& pod_template, Findings& findings) {
  const auto& selector = member(*pod_template.up->value, "selector");
  if (read_selector(selector)) return;
  const bool is_explained = text_at(pod_template.object(), "kind") != "StatefulSet";
  findings.errors.push_back(invalid_struct(pod_template.up->path("selector"), "meta/v1.LabelSelector", selector,
                                           is_explained ? "invalid label selector" : ""));
}

void check_template_labels(const FieldValue& pod_template, Findings& findings) {
  auto selector = read_selector(member(*pod_template.up->value, "selector"));
  const auto& labels = member(member(*pod_template.value, "metadata"), "labels");
  // An unreadable selector is reported elsewhere, but not the plain one of a ReplicationController.
  const bool is_plain = text_at(pod_template.object(), "kind") == "ReplicationController";
  if (selector ? selector->matches(labels) : !is_plain) return;
  findings.errors.push_back(
      api::field::invalid(pod_template.path("metadata.labels"), labels, "`selector` does not match template `labels`"));
}

// The selector of a Job, and the labels that it must match. The template of a CronJob has no selector yet.
void check_job_labels(const FieldValue& spec, Findings& findings) {
  const FieldValue selector(spec, "selector");
  if (selector.value->is_null()) findings.errors.push_back(api::field::required(selector.path()));
  check_template_labels(FieldValue(spec, "template"), findings);
}

// The pods of all workloads but Jobs must run until they are deleted: restartPolicy Always, no deadline.
void check_restarts_always(const FieldValue& pod_template, Findings& findings) {
  const auto& spec = member(*pod_template.value, "spec");
  check_one_of(text_at(spec, "restartPolicy"), {"Always"}, pod_template.path("spec.restartPolicy"), findings.errors);
  if (member(spec, "activeDeadlineSeconds").is_null()) return;
  const auto& kind = text_at(pod_template.object(), "kind");
  const std::string shown = kind == "Deployment" ? "ReplicaSet" : kind;
  findings.errors.push_back(api::field::forbidden(pod_template.path("spec.activeDeadlineSeconds"),
                                                  "activeDeadlineSeconds in " + shown + " is not Supported"));
}

std::vector<std::string> warn_of_names(const Json& object, const char* use) {
  auto messages = api::check_dns1123_label(text_at(member(object, "metadata"), "name"));
  if (messages.empty()) return {};
  std::string all;
  for (const auto& message : messages) all += (all.empty() ? "" : " ") + message;
  return {std::string("metadata.name: this is used in ") + use +
          ", which can result in surprising behavior; a DNS label is recommended: [" + all + "]"};
}

}  // namespace kubeloop::apiserver
