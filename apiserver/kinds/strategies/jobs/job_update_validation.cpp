// Validates an update of a Job. Most fields of its spec are immutable. The labels, annotations and scheduling fields of
// the pod template may change while the job is suspended and has no startTime.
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

// Kubernetes shows the value in its internal form.
void check_immutable_field(const Json& spec, const Json& old, const char* name, FieldErrors& errors) {
  if (member(spec, name) == member(old, name)) return;
  const auto* field = api::Schema::builtin().find_type("batch/v1.JobSpec")->find(name);
  errors.push_back(api::field::invalid_text(std::string("spec.") + name, api::shown_value(field, member(spec, name)),
                                            "field is immutable"));
}

void validate_template_update(const Json& spec, const Json& old, bool is_unstarted, FieldErrors& errors) {
  const auto& wanted = member(spec, "template");
  const auto& before = member(old, "template");
  if (wanted == before) return;
  if (is_unstarted && wanted == with_mutable_parts(before, wanted)) return;
  check_immutable_field(spec, old, "template", errors);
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

void validate_job_update(const Json& job, const Json& old_job, FieldErrors& errors) {
  const auto& spec = member(job, "spec");
  const auto& old = member(old_job, "spec");
  validate_completions_update(spec, old, errors);
  check_immutable_field(spec, old, "selector", errors);
  bool is_unstarted = member(old, "suspend") == true && member(member(old_job, "status"), "startTime").is_null();
  validate_template_update(spec, old, is_unstarted, errors);
  for (const char* name :
       {"completionMode", "podFailurePolicy", "backoffLimitPerIndex", "managedBy", "successPolicy"}) {
    check_immutable_field(spec, old, name, errors);
  }
}

}  // namespace kubeloop::apiserver
