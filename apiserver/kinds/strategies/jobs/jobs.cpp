// The strategy of Jobs: the defaults, and the generated selector and labels with which a Job finds its own pods.
// Source: k8s.io/kubernetes/pkg/apis/batch/v1 (SetDefaults_Job) and pkg/registry/batch/job (generateSelector).
#include <limits>

#include "apiserver/kinds/strategies/jobs/jobs.hpp"
#include "apiserver/kinds/strategies/kinds.hpp"
#include "apiserver/kinds/strategies/pods/pods.hpp"
#include "apiserver/kinds/strategies/validation.hpp"

namespace kubeloop::apiserver {
namespace {

// An empty status of a pod's condition means True, like an absent one.
void set_pattern_defaults(Json& rules) {
  for (Json& rule : rules) {
    if (member(rule, "onPodConditions").empty()) continue;
    for (Json& pattern : rule["onPodConditions"]) {
      if (text_at(pattern, "status").empty()) pattern["status"] = "True";
    }
  }
}

void set_job_defaults(Json& object) {
  set_template_defaults(object);
  auto it = object.find("spec");
  if (it == object.end() || !it->is_object()) return;
  auto& spec = *it;
  if (!spec.contains("completions") && !spec.contains("parallelism")) spec["completions"] = 1;
  if (!spec.contains("parallelism")) spec["parallelism"] = 1;
  if (!spec.contains("completionMode")) spec["completionMode"] = "NonIndexed";
  for (const char* name : {"manualSelector", "suspend"}) {
    if (!spec.contains(name)) spec[name] = false;
  }
  if (!spec.contains("backoffLimit")) {
    constexpr std::int64_t kUnlimited = std::numeric_limits<std::int32_t>::max();
    constexpr std::int64_t kUsual = 6;
    spec["backoffLimit"] = spec.contains("backoffLimitPerIndex") ? kUnlimited : kUsual;
  }
  if (!member(member(spec, "podFailurePolicy"), "rules").empty())
    set_pattern_defaults(spec["podFailurePolicy"]["rules"]);
  if (!spec.contains("podReplacementPolicy")) {
    spec["podReplacementPolicy"] = spec.contains("podFailurePolicy") ? "Failed" : "TerminatingOrFailed";
  }
}

void set_absent(Json& map, const std::string& key, const std::string& value) {
  if (!map.is_object()) map = Json::object();
  if (!map.contains(key)) map[key] = value;
}

// Keeps values that the client has set; validation refuses them if they are wrong.
void generate_selector(Json& object) {
  const std::string prefix = "batch.kubernetes.io/";
  auto uid = text_at(object["metadata"], "uid");
  auto name = text_at(object["metadata"], "name");
  auto& spec = object["spec"];
  auto& labels = spec["template"]["metadata"]["labels"];
  set_absent(labels, "job-name", name);
  set_absent(labels, prefix + "job-name", name);
  set_absent(labels, "controller-uid", uid);
  set_absent(labels, prefix + "controller-uid", uid);
  set_absent(spec["selector"]["matchLabels"], prefix + "controller-uid", uid);
}

void prepare_job_for_create(Json& object) {
  if (member(member(object, "spec"), "manualSelector") != true) generate_selector(object);
  take_template_labels(object);
}

void prepare_job_for_update(Json& object, const Json&) {
  take_template_labels(object);
}

void validate_job_change(const ObjectWrite& write, FieldErrors& errors) {
  const auto validate = is_status_write(write.subresource) ? validate_job_status_update : validate_job_update;
  validate(write.object, *write.old, write.kind.gates, errors);
}

Warnings warn_of_changed_job(const Json& job) {
  return warn_of_job_spec(member(job, "spec"), "spec");
}

Warnings warn_of_job(const Json& job) {
  auto out = warn_of_names(job, "Pod names and hostnames");
  append(out, warn_of_changed_job(job));
  return out;
}

}  // namespace

void take_template_labels(Json& object) {
  const auto& labels = member(member(member(member(object, "spec"), "template"), "metadata"), "labels");
  if (labels.empty() || !member(member(object, "metadata"), "labels").empty()) return;
  Json copy = labels;
  object["metadata"]["labels"] = std::move(copy);
}

Warnings warn_of_job_spec(const Json& spec, const std::string& path) {
  Warnings out;
  if (is_indexed_job(spec) && number_at(spec, "completions") > 100'000 && number_at(spec, "parallelism") > 10'000) {
    out.push_back(path +
                  ": In Indexed Jobs with a number of completions higher than 10^5 and a parallelism higher than 10^4, "
                  "Kubernetes might not be able to track completedIndexes when a big number of indexes fail");
  }
  append(out, warn_of_template(member(spec, "template"), path + ".template"));
  return out;
}

const Strategy& job_strategy() {
  static const Strategy kStrategy{
      .resource = "jobs.batch",
      .rechecks_metadata = true,
      .rechecks_fields = true,
      .set_defaults = set_job_defaults,
      .prepare_for_create = prepare_job_for_create,
      .prepare_for_update = prepare_job_for_update,
      .validate_change = validate_job_change,
      .warnings_on_create = warn_of_job,
      .warnings_on_update = warn_of_changed_job,
      .has_generation = true,
      .orphans_by_default = true,
  };
  return kStrategy;
}

}  // namespace kubeloop::apiserver
