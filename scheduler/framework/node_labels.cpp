// Numbers the values of a node label, and matches node selectors by these numbers.
#include "scheduler/framework/node_labels.hpp"

#include <algorithm>
#include <unordered_map>

#include "libs/api/node_rules.hpp"

namespace kubeloop::scheduler {

void NodeLabels::reset(std::vector<const NodeInfo*> by_slot) {
  by_slot_ = std::move(by_slot);
  columns_.clear();
}

LabelColumnPtr NodeLabels::column(const std::string& key) const {
  if (auto known = columns_.find(key); known != columns_.end()) return known->second;
  auto column = std::make_shared<LabelColumn>();
  column->domains.resize(by_slot_.size(), kNoDomain);
  std::unordered_map<std::string_view, Domain> numbers;
  for (const NodeInfo* node : by_slot_) {
    if (node == nullptr) continue;
    const auto label = node->labels().find(key);
    if (label == node->labels().end()) continue;
    Domain& domain = numbers[label->second];
    if (domain == kNoDomain) domain = column->end++;
    column->domains[node->slot] = domain;
  }
  column->empty_value = numbers[""];
  if (columns_.size() == kMaxColumns) columns_.clear();
  return columns_[key] = std::move(column);
}

NodeMatcher::NodeMatcher(const api::Pod& pod, const NodeLabels& labels) {
  api::NodeSelectorTerm selector;
  for (const auto& [key, value] : pod.spec.nodeSelector) selector.matchExpressions.push_back({key, "In", {value}});
  if (!selector.matchExpressions.empty()) require({selector}, labels);
  if (const auto* terms = api::required_terms(pod)) require(*terms, labels);
}

void NodeMatcher::require(const std::vector<api::NodeSelectorTerm>& terms, const NodeLabels& labels) {
  Selector& selector = selectors_.emplace_back();
  for (const auto& term : terms) {
    Term tests;
    for (const auto& expression : term.matchExpressions) {
      Test& test = tests.emplace_back();
      test.part.matchExpressions.push_back(expression);
      test.column = labels.column(expression.key);
      test.answers.resize(test.column->end, Answer::kUnknown);
    }
    if (!term.matchFields.empty()) tests.emplace_back().part.matchFields = term.matchFields;
    if (!tests.empty()) selector.push_back(std::move(tests));  // an empty term matches nothing
  }
}

bool NodeMatcher::Test::passes(const NodeInfo& node) const {
  if (!column) return api::matches_term(part, *node.node);
  Answer& answer = answers[column->domains[node.slot]];
  if (answer == Answer::kUnknown) answer = api::matches_term(part, *node.node) ? Answer::kYes : Answer::kNo;
  return answer == Answer::kYes;
}

bool NodeMatcher::matches_selectors(const NodeInfo& node) const {
  auto is_met = [&](const Term& term) {
    return std::ranges::all_of(term, [&](const Test& test) { return test.passes(node); });
  };
  return std::ranges::all_of(selectors_, [&](const Selector& terms) { return std::ranges::any_of(terms, is_met); });
}

}  // namespace kubeloop::scheduler
