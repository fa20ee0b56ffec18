// Finds the PodDisruptionBudgets that would not let all pods go at once. Declared in whatif.hpp.
#include <algorithm>
#include <cstdlib>

#include "apiserver/kinds/strategies/strategy.hpp"
#include "libs/api/codec/view.hpp"
#include "scenario-runner/scheduling/whatif/whatif.hpp"
#include "scheduler/framework/pod_index.hpp"

namespace kubeloop::simulator {
namespace {

using apiserver::member;
using nlohmann::json;

// A number, or a percentage of `all`, rounded up.
std::int64_t pods_meant_by(const json& amount, std::int64_t all) {
  constexpr std::int64_t kWhole = 100;
  constexpr int kDecimal = 10;
  if (!amount.is_string()) return amount.is_number_integer() ? amount.get<std::int64_t>() : 0;
  const std::int64_t percent = std::strtol(amount.get_ref<const std::string&>().c_str(), nullptr, kDecimal);
  return ((std::min(percent, kWhole) * all) + kWhole - 1) / kWhole;
}

// The status knows which pods were Ready. Without one, all that have a node count as healthy.
std::int64_t allowed_disruptions(const json& budget, std::int64_t all, std::int64_t healthy) {
  const json &spec = member(budget, "spec"), &status = member(budget, "status");
  if (member(status, "expectedPods") > 0) return status.value("disruptionsAllowed", std::int64_t{0});
  const std::int64_t wanted = spec.contains("maxUnavailable") ? all - pods_meant_by(spec["maxUnavailable"], all)
                                                              : pods_meant_by(member(spec, "minAvailable"), all);
  return std::max<std::int64_t>(healthy - wanted, 0);
}

}  // namespace

std::vector<ProtectedPods> protected_pods(const Dump& dump) {
  std::multimap<std::string, std::pair<const json*, api::StringMap>> pods;  // with their labels, by namespace
  std::vector<ProtectedPods> budgets;
  // A settled dump has its pods before its budgets.
  for (const json& object : dump.objects) {
    const std::string kind = dump_kind(object);
    const std::string& namespace_ = apiserver::text_at(object["metadata"], "namespace");
    if (kind == "Pod")
      pods.emplace(namespace_, std::pair(&object, object["metadata"].value("labels", api::StringMap())));
    if (kind != "PodDisruptionBudget" || !member(object, "spec").contains("selector")) continue;
    const auto selector = api::view_of<api::SelectorSpec>(object["spec"]["selector"]);
    ProtectedPods& budget = budgets.emplace_back(names_in_dump(object));
    std::int64_t all = 0;
    for (auto [one, end] = pods.equal_range(namespace_); one != end; ++one) {
      const auto& [pod, labels] = one->second;
      if (!scheduler::selects(selector, labels)) continue;
      ++all;
      const bool has_run = (*pod)["spec"].contains("nodeName") || !annotation_of(*pod, kWasOnAnnotation).empty();
      if (has_run) budget.pods.insert(names_in_dump(*pod));
    }
    budget.allowed = allowed_disruptions(object, all, std::ssize(budget.pods));
  }
  return budgets;
}

std::vector<BudgetObjection> find_objections(const std::vector<ProtectedPods>& budgets,
                                             const std::map<std::string, PodFate>& pods) {
  std::vector<BudgetObjection> objections;
  for (const auto& budget : budgets) {
    BudgetObjection objection{.budget = budget.budget, .allowed = budget.allowed};
    for (const auto& key : budget.pods) {
      const auto fate = pods.find(key);
      if (fate == pods.end() || fate->second.from.empty()) continue;
      ++objection.leaving;
      if (fate->second.to.empty()) ++objection.homeless;
    }
    if (objection.leaving > objection.allowed) objections.push_back(std::move(objection));
  }
  return objections;
}

}  // namespace kubeloop::simulator
