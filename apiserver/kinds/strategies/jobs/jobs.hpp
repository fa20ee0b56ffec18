// Validates updates of a Job and of its status, with Kubernetes' field paths and messages. Each part has a file of its
// own (job_*_validation.cpp); the schema's rules validate the spec of a new Job. Also counts and compares sets of
// completion indexes, such as "1,3-5,7". Pure. Source: k8s.io/kubernetes/pkg/apis/batch/validation.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "apiserver/kinds/strategies/strategy.hpp"

namespace kubeloop::apiserver {

// A job without labels gets the labels of its template.
void take_template_labels(Json& object);

// Most of the spec is immutable. Parts of the template may change while the job is suspended.
void validate_job_update(const Json& job, const Json& old, const api::FeatureGates& gates, FieldErrors& errors);
// Counters never decrease, and final conditions are never removed. A rule is checked only when one of its fields has
// changed.
void validate_job_status_update(const Json& job, const Json& old, const api::FeatureGates& gates, FieldErrors& errors);

// Parts of validate_job_status_update().
void validate_job_conditions(const Json& job, const Json& old, FieldErrors& errors);
void validate_status_indexes(const Json& job, const Json& old, FieldErrors& errors);

bool is_indexed_job(const Json& spec);
// Warnings about the JobSpec at `path`, and its pod template.
std::vector<std::string> warn_of_job_spec(const Json& spec, const std::string& path);

// The status of an Indexed Job has sets of indexes as texts, such as "1,3-5,7". This is the number of indexes in the
// text, or what is wrong with it. They must be below `completions` and in increasing order.
struct IndexCount {
  std::int64_t total = 0;
  std::string problem;  // "" when there is none
};
IndexCount count_indexes(std::string_view text, std::int64_t completions);

// The first index that is in both texts; nothing when there is none. Skips intervals that cannot be parsed.
std::optional<std::int64_t> first_shared_index(std::string_view a, std::string_view b, std::int64_t completions);

}  // namespace kubeloop::apiserver
