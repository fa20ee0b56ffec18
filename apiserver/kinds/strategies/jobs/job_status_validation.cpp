// Validates an update of a Job's status: its counters, times and lists of indexes. The conditions are checked in
// job_conditions_validation.cpp.
#include <set>

#include "apiserver/kinds/strategies/conditions.hpp"
#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/jobs/jobs.hpp"

namespace kubeloop::apiserver {
namespace {

void validate_uncounted(const Json& uncounted, FieldErrors& errors) {
  std::set<std::string> seen;
  for (const char* list : {"succeeded", "failed"}) {
    const auto& uids = member(uncounted, list);
    for (std::size_t i = 0; i < uids.size(); ++i) {
      auto at = indexed(std::string("status.uncountedTerminatedPods.") + list, i);
      if (uids[i] == "") {
        errors.push_back(api::field::invalid(at, "", "must not be empty"));
      } else if (!seen.insert(uids[i].get<std::string>()).second) {
        errors.push_back(api::field::duplicate(at, uids[i]));
      }
    }
  }
}

void check_not_decreased(const Json& status, const Json& old, const char* name, FieldErrors& errors) {
  if (number_at(status, name) >= number_at(old, name)) return;
  errors.push_back(api::field::invalid(std::string("status.") + name, number_at(status, name),
                                       std::string("cannot decrease the ") + name + " counter"));
}

void validate_times(const Json& job, const Json& old_job, const api::FeatureGates& gates, FieldErrors& errors) {
  const auto& status = member(job, "status");
  const auto& old = member(old_job, "status");
  const auto& start = member(status, "startTime");
  const auto& end = member(status, "completionTime");
  bool is_start_changed = start != member(old, "startTime");
  bool is_end_changed = end != member(old, "completionTime");
  if (is_end_changed && !end.is_null() && !member(old, "completionTime").is_null()) {
    errors.push_back(api::field::invalid("status.completionTime", end, "field is immutable"));
  }
  bool is_suspended = member(member(job, "spec"), "suspend") == true;
  const bool is_resuming =
      has_true_condition(old_job, "Suspended") && text_at(find_condition(status, "Suspended"), "status") == "False";
  if (!is_start_changed || member(old, "startTime").is_null() || is_suspended || is_resuming) return;
  if (gates.is_on("RevisedValidationErrors")) {
    errors.push_back(api::field::invalid("status.startTime", start, "field is immutable for unsuspended job once set"));
  } else {
    errors.push_back(api::field::required("status.startTime", "startTime cannot be removed for unsuspended job"));
  }
}

}  // namespace

void validate_status_indexes(const Json& job, const Json& old_job, FieldErrors& errors) {
  const auto& spec = member(job, "spec");
  const auto& status = member(job, "status");
  const auto& old = member(old_job, "status");
  auto completed = text_at(status, "completedIndexes");
  const auto& failed = member(status, "failedIndexes");
  bool is_completed_changed = completed != text_at(old, "completedIndexes");
  bool is_failed_changed = failed != member(old, "failedIndexes");
  const auto& completions = member(spec, "completions");
  bool has_limit = !member(spec, "backoffLimitPerIndex").is_null();
  auto check_format = [&](const char* name, const Json& text) {
    auto problem = count_indexes(text.get<std::string>(), completions.get<std::int64_t>()).problem;
    if (problem.empty()) return;
    errors.push_back(api::field::invalid(std::string("status.") + name, text,
                                         std::string("error parsing ") + name + ": " + problem));
  };
  if (is_completed_changed && completions.is_number_integer()) check_format("completedIndexes", completed);
  if (is_failed_changed && failed.is_string() && has_limit && completions.is_number_integer()) {
    check_format("failedIndexes", failed);
  }
  if (is_completed_changed && !completed.empty() && !is_indexed_job(spec)) {
    errors.push_back(api::field::invalid("status.completedIndexes", completed,
                                         "cannot set non-empty completedIndexes when non-indexed completion mode"));
  }
  if (is_failed_changed && !failed.is_null() && !has_limit) {
    errors.push_back(api::field::invalid("status.failedIndexes", failed,
                                         "cannot set non-null failedIndexes when backoffLimitPerIndex is null"));
  }
  if ((!is_failed_changed && !is_completed_changed) || !failed.is_string() || !completions.is_number_integer()) return;
  auto shared = first_shared_index(completed, failed.get<std::string>(), completions.get<std::int64_t>());
  if (shared) {
    errors.push_back(
        api::field::invalid("status.failedIndexes", failed,
                            "failedIndexes and completedIndexes overlap at index: " + std::to_string(*shared)));
  }
}

void validate_job_status_update(const Json& job, const Json& old, const api::FeatureGates& gates, FieldErrors& errors) {
  const auto& spec = member(job, "spec");
  const auto& status = member(job, "status");
  const auto& old_status = member(old, "status");
  validate_uncounted(member(status, "uncountedTerminatedPods"), errors);
  validate_job_conditions(job, old, errors);
  check_not_decreased(status, old_status, "failed", errors);
  // completions of an Indexed job can be reduced when they equal parallelism. The number of succeeded pods can then
  // decrease.
  bool can_shrink = is_indexed_job(spec) && member(spec, "completions") == member(spec, "parallelism");
  if (!can_shrink) check_not_decreased(status, old_status, "succeeded", errors);
  validate_times(job, old, gates, errors);
}

}  // namespace kubeloop::apiserver
