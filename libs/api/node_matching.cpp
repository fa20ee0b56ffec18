// Evaluates node selectors, the expressions of node affinity, and tolerations.
#include <algorithm>
#include <optional>

#include "libs/api/node_rules.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::api {
namespace {

bool lists_value(const std::vector<std::string>& values, const std::string& value) {
  return std::find(values.begin(), values.end(), value) != values.end();
}

bool matches_expression(const NodeSelectorRequirement& requirement, const StringMap& labels) {
  const auto& op = requirement.operator_;
  auto label = labels.find(requirement.key);
  bool is_there = label != labels.end();
  if (op == "In") return is_there && lists_value(requirement.values, label->second);
  if (op == "NotIn") return !is_there || !lists_value(requirement.values, label->second);
  if (op == "Exists") return is_there;
  if (op == "DoesNotExist") return !is_there;
  if (!is_there) return false;
  auto value = parse_go_integer(label->second);
  auto bound = parse_go_integer(requirement.values[0]);
  if (!value || !bound) return false;
  return op == "Gt" ? *value > *bound : *value < *bound;
}

bool is_field_well_formed(const NodeSelectorRequirement& requirement) {
  bool is_known = requirement.operator_ == "In" || requirement.operator_ == "NotIn";
  return is_known && requirement.values.size() == 1;
}

// Only metadata.name is supported; any other field reads as "".
bool matches_field(const NodeSelectorRequirement& requirement, const Node& node) {
  bool is_equal = requirement.values[0] == (requirement.key == "metadata.name" ? node.metadata.name : std::string());
  return requirement.operator_ == "In" ? is_equal : !is_equal;
}

}  // namespace

bool is_well_formed(const NodeSelectorRequirement& requirement) {
  const auto& op = requirement.operator_;
  if (op == "In" || op == "NotIn") return !requirement.values.empty();
  if (op == "Exists" || op == "DoesNotExist") return requirement.values.empty();
  if (op == "Gt" || op == "Lt")
    return requirement.values.size() == 1 && parse_go_integer(requirement.values[0]).has_value();
  return false;
}

bool matches_term(const NodeSelectorTerm& term, const Node& node) {
  if (term.matchExpressions.empty() && term.matchFields.empty()) return false;
  if (!std::all_of(term.matchExpressions.begin(), term.matchExpressions.end(), is_well_formed)) return false;
  if (!std::all_of(term.matchFields.begin(), term.matchFields.end(), is_field_well_formed)) return false;
  for (const auto& requirement : term.matchExpressions) {
    if (!matches_expression(requirement, node.metadata.labels)) return false;
  }
  for (const auto& requirement : term.matchFields) {
    if (!matches_field(requirement, node)) return false;
  }
  return true;
}

bool matches_any_term(const std::vector<NodeSelectorTerm>& terms, const Node& node) {
  return std::any_of(terms.begin(), terms.end(), [&](const auto& term) { return matches_term(term, node); });
}

const std::vector<NodeSelectorTerm>* required_terms(const Pod& pod) {
  if (!pod.spec.affinity || !pod.spec.affinity->nodeAffinity) return nullptr;
  const auto& required = pod.spec.affinity->nodeAffinity->requiredDuringSchedulingIgnoredDuringExecution;
  return required ? &required->nodeSelectorTerms : nullptr;
}

bool matches_node_affinity(const Pod& pod, const Node& node) {
  for (const auto& [key, value] : pod.spec.nodeSelector) {
    auto label = node.metadata.labels.find(key);
    if (label == node.metadata.labels.end() || label->second != value) return false;
  }
  const auto* terms = required_terms(pod);
  return terms == nullptr || matches_any_term(*terms, node);
}

const Taint* find_untolerated(const std::vector<Taint>& taints, const std::vector<Toleration>& tolerations) {
  for (const auto& taint : taints) {
    if (taint.effect != "NoSchedule" && taint.effect != "NoExecute") continue;
    if (!is_tolerated(taint, tolerations)) return &taint;
  }
  return nullptr;
}

}  // namespace kubeloop::api
