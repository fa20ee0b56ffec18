// Updates the pod counts of each PodDisruptionBudget when a pod or a budget changes.
#include "controller-manager/controllers/disruption/budget_index.hpp"

#include <algorithm>
#include <ranges>
#include <tuple>

#include "controller-manager/framework/owned_pods.hpp"

namespace kubeloop::controller_manager {
namespace {

void count(BudgetPods& budget, const api::Pod& pod, int sign) {
  budget.count += sign;
  if (is_ready(pod) && pod.metadata.deletionTimestamp.empty()) budget.healthy += sign;
  const auto* controller = api::controller_of(pod.metadata);
  if (!controller) {
    budget.unmanaged += sign;
    return;
  }
  auto& owner = budget.owners[controller->uid];
  if (sign > 0) {
    owner.reference = *controller;
    owner.pods.insert(pod.metadata.name);
    return;
  }
  owner.pods.erase(pod.metadata.name);
  if (owner.pods.empty()) budget.owners.erase(controller->uid);
}

// Compares everything that influences a budget's counts.
bool has_same_counts(const api::Pod& a, const api::Pod& b) {
  auto controller = [](const api::Pod& pod) {
    const auto* reference = api::controller_of(pod.metadata);
    return reference ? reference->uid.str() : std::string();
  };
  return a.metadata.deletionTimestamp.empty() == b.metadata.deletionTimestamp.empty() && is_ready(a) == is_ready(b) &&
         a.metadata.labels == b.metadata.labels && controller(a) == controller(b);
}

bool is_same_for_budgets(const api::SelectorExpression& a, const api::SelectorExpression& b) {
  return std::tie(a.key, a.operator_, a.values) == std::tie(b.key, b.operator_, b.values);
}

bool is_same_for_budgets(const std::optional<api::SelectorSpec>& a, const std::optional<api::SelectorSpec>& b) {
  if (!a || !b) return a.has_value() == b.has_value();
  return a->matchLabels == b->matchLabels &&
         std::ranges::equal(a->matchExpressions, b->matchExpressions,
                            [](const auto& one, const auto& other) { return is_same_for_budgets(one, other); });
}

}  // namespace

void BudgetIndex::set(const api::PodDisruptionBudget& budget, const Pods& pods) {
  auto& budgets = by_namespace_[budget.metadata.namespace_];
  auto [it, is_new] = budgets.try_emplace(budget.metadata.name);
  auto& entry = it->second;
  if (is_new) entry.number = ++last_number_;
  if (!is_new && is_same_for_budgets(entry.spec, budget.spec.selector)) return;
  entry.spec = budget.spec.selector;
  entry.pods = BudgetPods();
  index_.erase_selector(budget.metadata);
  if (!entry.spec) return;
  auto selector = api::to_label_selector(*entry.spec);
  if (!selector) {
    entry.pods.selector_error = selector.error().message();
    return;
  }
  entry.pods.selector = std::move(*selector);
  index_.set_selector(budget.metadata, entry.spec->matchLabels);
  for (const PodPtr& pod : index_.pods_for(budget.metadata, pods)) {
    if (entry.pods.matches(*pod)) count(entry.pods, *pod, 1);
  }
}

void BudgetIndex::erase(const api::PodDisruptionBudget& budget) {
  auto it = by_namespace_.find(budget.metadata.namespace_);
  if (it == by_namespace_.end()) return;
  it->second.erase(budget.metadata.name);
  index_.erase_selector(budget.metadata);
  if (it->second.empty()) by_namespace_.erase(it);
}

bool BudgetIndex::apply(const PodPtr& before, const PodPtr& after) {
  index_.apply(before, after);
  auto it = by_namespace_.find((after ? after : before)->metadata.namespace_);
  if (it == by_namespace_.end() || (before && after && has_same_counts(*before, *after))) return false;
  for (const auto& [pod, sign] : {std::pair(before.get(), -1), std::pair(after.get(), 1)}) {
    for (const auto& name : pod ? index_.selectors_for(*pod) : std::set<std::string>()) {
      BudgetPods& budget = it->second.at(name).pods;
      if (budget.matches(*pod)) count(budget, *pod, sign);
    }
  }
  return true;
}

std::vector<std::string> BudgetIndex::covering(const api::Pod& pod) const {
  std::map<std::uint64_t, std::string> names;
  for (const auto& name : index_.selectors_for(pod)) {
    const Entry& entry = by_namespace_.at(pod.metadata.namespace_).at(name);
    if (entry.pods.matches(pod)) names.emplace(entry.number, name);
  }
  auto in_order = std::views::values(names);
  return {in_order.begin(), in_order.end()};
}

const BudgetPods* BudgetIndex::find(const std::string& namespace_, const std::string& name) const {
  auto it = by_namespace_.find(namespace_);
  if (it == by_namespace_.end()) return nullptr;
  auto entry = it->second.find(name);
  return entry == it->second.end() ? nullptr : &entry->second.pods;
}

}  // namespace kubeloop::controller_manager
