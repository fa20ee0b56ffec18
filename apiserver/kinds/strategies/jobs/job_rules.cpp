// Functions that the schema's rules for Jobs call (see rule_functions.hpp): limits for jobs with many indexes,
// managedBy, and the policies by which a job fails or succeeds before all its pods have finished. Source:
// k8s.io/kubernetes/pkg/apis/batch/validation.
#include <fmt/format.h>

#include <algorithm>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/jobs/jobs.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"

namespace kubeloop::apiserver {
namespace {

namespace field = api::field;
using api::FieldValue;
using api::Findings;

void check_most(const FieldValue& at, std::int64_t limit, const std::string& message, Findings& findings) {
  if (!at.value->is_number_integer() || at.value->get<std::int64_t>() <= limit) return;
  findings.errors.push_back(field::invalid(at.path(), *at.value, message));
}

bool is_path_character(unsigned char c) {
  return std::isalnum(c) != 0 || std::string_view("/-._~%!$&'()*+,;=:").contains(static_cast<char>(c));
}

// An error that shows no value: "Invalid value: DETAIL".
void refuse_as_a_whole(const FieldValue& at, const std::string& detail, Findings& findings) {
  findings.errors.push_back(field::invalid_text(at.path(), detail, ""));
}

}  // namespace

// managedBy must look like acme.io/foo.
void check_job_manager(const FieldValue& at, Findings& findings) {
  if (!at.value->is_string()) return;
  const auto path = at.path(), text = at.value->get<std::string>();
  const auto slash = text.find('/');
  auto& errors = findings.errors;
  if (slash == std::string::npos || slash == 0 || slash + 1 == text.size()) {
    errors.push_back(field::invalid(path, text, "must be a domain-prefixed path (such as \"acme.io/foo\")"));
  } else {
    auto host = text.substr(0, slash), rest = text.substr(slash + 1);
    add_errors(errors, path, host, api::check_dns1123_subdomain(host));
    if (!std::ranges::all_of(rest, is_path_character)) {
      errors.push_back(
          field::invalid(path, rest, "Invalid path (regex used for validation is '[A-Za-z0-9/\\-._~%!$&'()*+,;=:]+')"));
    }
  }
}

// Jobs with more than kMany completions have lower limits, because their status would grow too long otherwise.
void check_job_indexes(const FieldValue& spec, Findings& findings) {
  constexpr std::int64_t kMany = 100'000, kLimitOfMany = 10'000;
  const auto& completions = member(*spec.value, "completions");
  if (text_at(*spec.value, "completionMode") != "Indexed" || !completions.is_number_integer()) return;
  const auto count = completions.get<std::int64_t>();
  const FieldValue failed(spec, "maxFailedIndexes");
  check_most(failed, count, "must be less than or equal to completions", findings);
  if (count <= kMany || member(*spec.value, "backoffLimitPerIndex").is_null()) return;
  if (failed.value->is_null()) {
    findings.errors.push_back(
        field::required(failed.path(), fmt::format("must be specified when completions is above {}", kMany)));
  }
  const auto message = fmt::format(
      "must be less than or equal to {} when completions are above {} and used with backoff limit per index",
      kLimitOfMany, kMany);
  check_most(FieldValue(spec, "parallelism"), kLimitOfMany, message, findings);
  check_most(failed, kLimitOfMany, message, findings);
}

void check_failure_action(const FieldValue& action, Findings& findings) {
  if (*action.value != "FailIndex" || !action.find_in_parents("backoffLimitPerIndex").is_null()) return;
  findings.errors.push_back(field::invalid(action.path(), "FailIndex", "requires the backoffLimitPerIndex to be set"));
}

void check_failure_rule(const FieldValue& rule, Findings& findings) {
  const bool has_codes = !member(*rule.value, "onExitCodes").is_null();
  const bool has_patterns = !member(*rule.value, "onPodConditions").empty();
  if (has_codes && has_patterns) {
    refuse_as_a_whole(rule, "specifying both OnExitCodes and OnPodConditions is not supported", findings);
  } else if (!has_codes && !has_patterns) {
    refuse_as_a_whole(rule, "specifying one of OnExitCodes and OnPodConditions is required", findings);
  }
}

void check_known_container(const FieldValue& name, Findings& findings) {
  const auto& pod = member(name.find_in_parents("template"), "spec");
  auto has_it = [&](const char* list) {
    const auto& all = member(pod, list);
    return std::any_of(all.begin(), all.end(), [&](const Json& one) { return member(one, "name") == *name.value; });
  };
  if (name.value->is_null() || has_it("containers") || has_it("initContainers")) return;
  findings.errors.push_back(field::invalid(name.path(), *name.value,
                                           "must be one of the container or initContainer names in the pod template"));
}

void check_exit_codes(const FieldValue& values, Findings& findings) {
  const Json& codes = *values.value;
  auto refuse = [&](const std::string& path, const Json& value, const char* why) {
    findings.errors.push_back(field::invalid(path, value, why));
  };
  if (codes.empty()) refuse(values.path(), codes, "at least one value is required");
  const bool is_in = text_at(*values.up->value, "operator") == "In";
  for (std::size_t i = 0; is_in && i < codes.size(); ++i) {
    if (codes[i] == 0) refuse(FieldValue(values, i).path(), 0, "must not be 0 for the In operator");
  }
  if (!std::is_sorted(codes.begin(), codes.end())) refuse(values.path(), codes, "must be ordered");
}

void check_success_rule(const FieldValue& rule, Findings& findings) {
  const auto& completions = member(*rule.up->up->up->value, "completions");
  if (!completions.is_number_integer()) return;
  const auto all = completions.get<std::int64_t>();
  const FieldValue count(rule, "succeededCount"), indexes(rule, "succeededIndexes");
  IndexCount named;
  if (indexes.value->is_string()) named = count_indexes(indexes.value->get_ref<const std::string&>(), all);
  if (!named.problem.empty()) {
    findings.errors.push_back(
        field::invalid(indexes.path(), *indexes.value, "error parsing succeededIndexes: " + named.problem));
  }
  auto check_bound = [&](std::int64_t bound, const char* what) {
    check_most(count, bound, fmt::format("must be less than or equal to {} ({})", bound, what), findings);
  };
  check_bound(all, "the number of specified completions");
  if (!indexes.value->is_string()) return;
  check_bound(named.total, "the number of indexes in the specified succeededIndexes field");
}

}  // namespace kubeloop::apiserver
