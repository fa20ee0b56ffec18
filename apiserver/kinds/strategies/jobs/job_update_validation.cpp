// Validates an update of a Job. Most fields of its spec are immutable. The labels, annotations and scheduling fields of
// the pod template may change while the job is suspended, and with a feature gate the resources of its containers.
#include "apiserver/kinds/strategies/conditions.hpp"
#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/jobs/jobs.hpp"
#include "libs/api/rules/internal_form.hpp"

namespace kubeloop::apiserver {
namespace {

// Only nodeAffinity may change. If there is nothing else in `affinity`, the whole field may be added or removed.
void take_node_affinity(Json& spec, const Json& from) {
  const auto& wanted = member(from, "affinity");
  Json affinity = member(spec, "affinity");
  if (!affinity.is_object()) affinity = Json::object();
  take_member(affinity, wanted, "nodeAffinity");
  if (affinity.empty() && wanted.is_null()) {
    spec.erase("affinity");
  } else {
    spec["affinity"] = std::move(affinity);
  }
}

// The old template, in which everything that may change before the job starts is replaced with the values of the new
// one.
Json with_mutable_parts(const Json& old_template, const Json& new_template) {
  Json out = old_template;
  take_member(out["metadata"], member(new_template, "metadata"), "labels");
  take_member(out["metadata"], member(new_template, "metadata"), "annotations");
  const auto& spec = member(new_template, "spec");
  for (const char* name : {"nodeSelector", "tolerations", "schedulingGates"}) take_member(out["spec"], spec, name);
  take_node_affinity(out["spec"], spec);
  return out;
}

// The same for the resources of the containers that have kept their place and name.
void take_container_resources(Json& spec, const Json& from) {
  for (const char* list : {"containers", "initContainers"}) {
    const Json& wanted = member(from, list);
    if (wanted.size() != member(spec, list).size()) continue;
    for (std::size_t i = 0; i < wanted.size(); ++i) {
      Json& container = spec[list][i];
      if (text_at(container, "name") == text_at(wanted[i], "name")) take_member(container, wanted[i], "resources");
    }
  }
}

// Kubernetes shows the value in its internal form.
StatusCause immutable_job_field(const std::string& path, std::string_view type, std::string_view name,
                                const Json& value, const api::FeatureGates& gates) {
  const auto* field = api::Schema::of(gates.release())->find_type(type)->find(name);
  return api::field::invalid_text(path, api::shown_value(field, value), "field is immutable");
}

void check_immutable_field(const Json& spec, const Json& old, const char* name, const api::FeatureGates& gates,
                           FieldErrors& errors) {
  if (member(spec, name) == member(old, name)) return;
  errors.push_back(
      immutable_job_field(std::string("spec.") + name, "batch/v1.JobSpec", name, member(spec, name), gates));
}

void validate_template_update(const Json& spec, const Json& old_job, const api::FeatureGates& gates,
                              FieldErrors& errors) {
  const Json &old = member(old_job, "spec"), &status = member(old_job, "status");
  const Json &wanted = member(spec, "template"), &before = member(old, "template");
  if (wanted == before) return;
  const bool is_suspended = member(old, "suspend") == true;
  const bool is_unstarted = is_suspended && member(status, "startTime").is_null();
  const bool has_stopped = is_suspended && has_true_condition(old_job, "Suspended");
  const bool is_idle = (is_unstarted || has_stopped) && number_at(status, "active") == 0;
  const bool may_move = gates.is_on("MutableSchedulingDirectivesForSuspendedJobs") ? is_idle : is_unstarted;
  Json allowed = may_move ? with_mutable_parts(before, wanted) : before;
  if (!is_idle || !gates.is_on("MutablePodResourcesForSuspendedJobs")) {
    if (wanted != allowed) check_immutable_field(spec, old, "template", gates, errors);
    return;
  }
  const Json& pod = member(wanted, "spec");
  take_container_resources(allowed["spec"], pod);
  if (pod == allowed["spec"]) return;
  errors.push_back(immutable_job_field("spec.template.spec", "core/v1.PodTemplateSpec", "spec", pod, gates));
}

// completions of an Indexed job may change together with its parallelism.
void validate_completions_update(const Json& spec, const Json& old, FieldErrors& errors) {
  if (!is_indexed_job(spec)) return check_immutable(spec, old, "completions", "spec", errors);
  const auto& completions = member(spec, "completions");
  if (completions.is_null() || completions == member(old, "completions")) return;
  if (completions == member(spec, "parallelism")) return;
  errors.push_back(
      api::field::invalid("spec.completions", completions, "can only be modified in tandem with spec.parallelism"));
}

}  // namespace

void validate_job_update(const Json& job, const Json& old_job, const api::FeatureGates& gates, FieldErrors& errors) {
  const auto& spec = member(job, "spec");
  const auto& old = member(old_job, "spec");
  validate_completions_update(spec, old, errors);
  check_immutable_field(spec, old, "selector", gates, errors);
  validate_template_update(spec, old_job, gates, errors);
  for (const char* name :
       {"completionMode", "podFailurePolicy", "backoffLimitPerIndex", "managedBy", "successPolicy"}) {
    check_immutable_field(spec, old, name, gates, errors);
  }
}

}  // namespace kubeloop::apiserver
