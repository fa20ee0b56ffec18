// Builds the JSON bodies that create pods for a Job and update the Job's status.
#include "controller-manager/controllers/job/request_bodies.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "controller-manager/framework/field_values.hpp"
#include "controller-manager/framework/references.hpp"
#include "libs/api/resource.hpp"
#include "libs/api/views/meta.hpp"

namespace kubeloop::controller_manager {
namespace {

using nlohmann::json;

constexpr std::size_t kLongestJobPodName = 63;
constexpr std::size_t kRandomLetters = 5;
constexpr const char* kIndexVariable = "JOB_COMPLETION_INDEX";

// "<job>-<index>-", shortened so that the pod's name is a valid DNS label. Source: podGenerateNameWithIndex.
std::string name_prefix(const api::Job& job, std::optional<std::int64_t> index) {
  if (!index) return job.metadata.name + "-";
  std::string suffix = "-" + std::to_string(*index) + "-";
  return job.metadata.name.substr(0, kLongestJobPodName - kRandomLetters - suffix.size()) + suffix;
}

void add_index_variable(json& spec) {
  json field = json::object();
  field["fieldRef"]["fieldPath"] = std::string("metadata.labels['") + kIndexKey + "']";
  json variable = json::object();
  variable["name"] = kIndexVariable;
  variable["valueFrom"] = std::move(field);
  for (const char* list : {"initContainers", "containers"}) {
    auto containers = spec.find(list);
    if (containers == spec.end() || !containers->is_array()) continue;
    for (auto& container : *containers) {
      auto& variables = container["env"];
      if (!variables.is_array()) variables = json::array();
      bool has_it = std::ranges::any_of(variables, [](const json& v) { return v.value("name", "") == kIndexVariable; });
      if (!has_it) variables.push_back(variable);
    }
  }
}

void add_index(const Assessment& a, std::int64_t index, json& metadata, json& spec) {
  const api::Job& job = *a.job;
  metadata["annotations"][kIndexKey] = std::to_string(index);
  metadata["labels"][kIndexKey] = std::to_string(index);
  spec["hostname"] = job.metadata.name + "-" + std::to_string(index);
  add_index_variable(spec);
  if (!job.spec.backoffLimitPerIndex) return;
  std::int64_t failures = 0, ignored = 0;
  auto last = a.last_failed.find(index);
  if (last != a.last_failed.end()) {
    bool is_counted = judge_failure(a.failure_policy, *last->second).is_counted;
    failures = failure_count(*last->second, kIndexFailures) + (is_counted ? 1 : 0);
    ignored = failure_count(*last->second, kIndexIgnoredFailures) + (is_counted ? 0 : 1);
  }
  metadata["annotations"][kIndexFailures] = std::to_string(failures);
  if (ignored > 0) metadata["annotations"][kIndexIgnoredFailures] = std::to_string(ignored);
}

}  // namespace

Result<nlohmann::json> job_pod_body(const Assessment& a, std::optional<std::int64_t> index) {
  const api::Job& job = *a.job;
  json pattern = json::parse(job.spec.template_.text.str(), nullptr, false);
  if (!pattern.is_object()) return failure(400, "BadRequest", "the template is not a JSON object");
  json pod = owned_pod(std::move(pattern), api::kJobs, job.metadata);
  json& metadata = pod["metadata"];
  metadata["generateName"] = name_prefix(job, index);
  auto& finalizers = metadata["finalizers"];
  if (!finalizers.is_array()) finalizers = json::array();
  if (std::ranges::find(finalizers, json(kTrackingFinalizer)) == finalizers.end())
    finalizers.push_back(kTrackingFinalizer);
  if (index) add_index(a, *index, metadata, pod["spec"]);
  return pod;
}

bool is_claimed_by(const api::Job& job, const api::Pod& pod) {
  if (!job.spec.selector || job.spec.selector->is_empty()) return false;
  // Fast path: usually one label decides, without parsing the selector.
  for (const auto& [key, value] : job.spec.selector->matchLabels) {
    auto it = pod.metadata.labels.find(key);
    if (it == pod.metadata.labels.end() || it->second != value) return false;
  }
  if (job.spec.selector->matchExpressions.empty()) return true;
  auto selector = api::to_label_selector(*job.spec.selector);
  return selector && selector->matches(pod.metadata.labels);
}

nlohmann::json job_status_patch(const api::Job& job, const api::JobStatus& status,
                                const std::string& resource_version) {
  json patch = json::object();
  patch["metadata"]["uid"] = job.metadata.uid;
  patch["metadata"]["resourceVersion"] = resource_version;
  auto& s = patch["status"] = json::object();
  s["conditions"] = conditions_json(status.conditions);
  s["startTime"] = null_if_empty(status.startTime);
  s["completionTime"] = null_if_empty(status.completionTime);
  s["active"] = null_if_zero(status.active);
  s["succeeded"] = null_if_zero(status.succeeded);
  s["failed"] = null_if_zero(status.failed);
  s["ready"] = status.ready.value_or(0);
  s["terminating"] = status.terminating.value_or(0);
  s["completedIndexes"] = null_if_empty(status.completedIndexes);
  if (job.spec.backoffLimitPerIndex) s["failedIndexes"] = status.failedIndexes;
  s["uncountedTerminatedPods"]["succeeded"] = null_if_empty(status.uncountedTerminatedPods.succeeded);
  s["uncountedTerminatedPods"]["failed"] = null_if_empty(status.uncountedTerminatedPods.failed);
  return patch;
}

}  // namespace kubeloop::controller_manager
