// The rules for the resizePolicy of containers (see rule_functions.hpp). Source: validateResizePolicy and
// validateInitContainers of Kubernetes.
#include <algorithm>
#include <set>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"

namespace kubeloop::apiserver {
namespace {

namespace field = api::field;
using api::FieldValue;
using api::Findings;

// The positions of the policies RestartContainer of an init container, unless it is a sidecar.
std::vector<std::size_t> restarting_init_policies(const Json& container) {
  std::vector<std::size_t> positions;
  if (text_at(container, "restartPolicy") == "Always") return positions;
  const Json& policies = member(container, "resizePolicy");
  for (std::size_t i = 0; i < policies.size(); ++i) {
    if (text_at(policies[i], "restartPolicy") == "RestartContainer") positions.push_back(i);
  }
  return positions;
}

}  // namespace

void check_resize_policy(const FieldValue& policies, Findings& findings) {
  const auto path = policies.value->empty() ? "" : policies.path();
  const bool is_never = member(*policies.up->up->up->value, "restartPolicy") == "Never";
  auto check = [&](const std::string& value, const std::vector<std::string>& legal) {
    if (value.empty()) {
      findings.errors.push_back(field::required(path));
    } else {
      check_one_of(value, legal, path, findings.errors);
    }
  };
  std::set<std::string> seen;
  for (std::size_t i = 0; i < policies.value->size(); ++i) {
    const Json& policy = (*policies.value)[i];
    auto resource = text_at(policy, "resourceName"), restart = text_at(policy, "restartPolicy");
    if (!seen.insert(resource).second) findings.errors.push_back(field::duplicate(indexed(path, i), resource));
    check(resource, {"cpu", "memory"});
    check(restart, {"NotRequired", "RestartContainer"});
    if (!is_never || restart == "NotRequired") continue;
    const char* why = findings.gates.is_on("PodValidationMessages")
                          ? "must be 'NotRequired' when pod `restartPolicy` is 'Never'"
                          : "must be 'NotRequired' when `restartPolicy` is 'Never'";
    findings.errors.push_back(field::invalid(path, restart, why));
  }
}

// An object that had such a policy before the update may keep it.
void check_init_resize_policy(const FieldValue& container, Findings& findings) {
  const auto positions = restarting_init_policies(*container.value);
  if (positions.empty()) return;
  const Json* before = container.up->old;
  const auto had_one = [](const Json& earlier) { return !restarting_init_policies(earlier).empty(); };
  if (before != nullptr && std::ranges::any_of(*before, had_one)) return;
  for (const std::size_t i : positions) {
    findings.errors.push_back(field::invalid(indexed(container.path("resizePolicy"), i) + ".restartPolicy",
                                             "RestartContainer",
                                             "must not be set to 'RestartContainer' for non-sidecar initContainers"));
  }
}

}  // namespace kubeloop::apiserver
