// Validates how a Job relates to its pods: the generated labels and selector, the restart policy, and the host names.
// The schema's rules call these functions (see rule_functions.hpp).
#include "apiserver/kinds/strategies/jobs/jobs.hpp"

#include <algorithm>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/pods/pods.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"

namespace kubeloop::apiserver {
namespace {

void check_label(const Json& labels, const std::string& key, const std::string& expected, FieldErrors& errors) {
  auto path = "spec.template.metadata.labels[" + key + "]";
  auto must_be = "must be '" + expected + "'";
  const auto& actual = member(labels, key);
  if (actual.is_null()) {
    errors.push_back(api::field::required(path, must_be));
  } else if (actual != expected) {
    errors.push_back(api::field::invalid(path, labels, must_be));
  }
}

void validate_restart_policy(const api::FieldValue& pod_template, FieldErrors& errors) {
  const auto path = pod_template.path("spec.restartPolicy");
  const auto& policy = text_at(member(*pod_template.value, "spec"), "restartPolicy");
  if (policy.empty() || policy == "Always") {
    errors.push_back(api::field::required(path, "valid values: \"OnFailure\", \"Never\""));
  } else if (policy != "OnFailure" && policy != "Never") {
    errors.push_back(api::field::not_supported(path, policy, {"OnFailure", "Never"}));
  } else if (policy != "Never" && !member(*pod_template.up->value, "podFailurePolicy").is_null()) {
    errors.push_back(
        api::field::invalid(path, policy, "only \"Never\" is supported when podFailurePolicy is specified"));
  }
}

}  // namespace

bool is_indexed_job(const Json& spec) {
  return text_at(spec, "completionMode") == "Indexed";
}

// The labels and the selector that the server generates must be unchanged, because a selector written by a client could
// select pods of others.
void check_generated_selector(const api::FieldValue& at, api::Findings& findings) {
  const Json& job = *at.value;
  auto& errors = findings.errors;
  const auto& spec = member(job, "spec");
  const auto& selector = member(spec, "selector");
  if (member(spec, "manualSelector") == true || selector.is_null()) return;
  // An update is checked twice, but these errors are listed once.
  auto is_from_here = [](const StatusCause& error) {
    return error.field.starts_with("spec.template.metadata.labels[") || error.message.ends_with("not auto-generated");
  };
  if (std::ranges::any_of(errors, is_from_here)) return;
  auto uid = text_at(member(job, "metadata"), "uid");
  auto name = text_at(member(job, "metadata"), "name");
  const auto& labels = member(member(member(spec, "template"), "metadata"), "labels");
  Json expected = Json::object();
  for (const char* prefix : {"", "batch.kubernetes.io/"}) {
    for (const auto& [key, value] : {std::pair{"controller-uid", uid}, std::pair{"job-name", name}}) {
      check_label(labels, prefix + std::string(key), value, errors);
      expected[prefix + std::string(key)] = value;
    }
  }
  auto parsed = read_selector(selector);
  auto error = api::field::invalid("spec.selector", selector, "`selector` not auto-generated");
  // The other rules are checked twice in an update, but not this one.
  const bool is_known = std::ranges::find(errors, error.message, &StatusCause::message) != errors.end();
  if (parsed && !parsed->matches(expected) && !is_known) errors.push_back(std::move(error));
}

// The host name of a pod of an Indexed job is the job's name followed by the index. It must be a valid DNS label.
void check_job_host_names(const api::FieldValue& at, api::Findings& findings) {
  const Json& job = *at.value;
  const auto& spec = member(job, "spec");
  const auto& completions = member(spec, "completions");
  if (!is_indexed_job(spec) || !completions.is_number_integer() || completions.get<std::int64_t>() <= 0) return;
  auto name = text_at(member(job, "metadata"), "name");
  auto last = name + "-" + std::to_string(completions.get<std::int64_t>() - 1);
  if (api::check_dns1123_label(last).empty()) return;
  findings.errors.push_back(
      api::field::invalid("metadata.name", name, "will not able to create pod with invalid DNS label: " + last));
}

void check_job_pod(const api::FieldValue& pod_template, api::Findings& findings) {
  validate_restart_policy(pod_template, findings.errors);
}

}  // namespace kubeloop::apiserver
