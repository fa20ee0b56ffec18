// Keeps the groups of pods up to date, and finds those that a selector matches by way of its rarest label.
#include "scheduler/framework/pod_index.hpp"

#include <fmt/core.h>

#include <algorithm>

namespace kubeloop::scheduler {
namespace {

std::string labels_signature(const PodInfo& pod) {
  std::string text = pod.namespace_() + (pod.is_terminating() ? " terminating" : "");
  for (const auto& [key, value] : pod.labels()) text.append(" ").append(key).append("=").append(value);
  return text;
}

std::string terms_signature(const PodInfo& pod) {
  auto text_of = [](const std::optional<api::SelectorSpec>& selector) {
    return selector ? api::selector_text(*selector) : "-";
  };
  std::string text = pod.namespace_();
  for (const auto& [kind, weight, term] : pod.affinity_terms) {
    text += fmt::format("\n{};{};{};{};{}", static_cast<int>(kind), weight, term->topologyKey,
                        text_of(term->labelSelector), text_of(term->namespaceSelector));
    for (const auto& name : term->namespaces) text += ";" + name;
  }
  return text;
}

void count_in_group(PodGroup& group, const PodInfoPtr& pod, NodeSlot slot, int change) {
  if (!group.sample) group.sample = pod;
  auto it = std::ranges::lower_bound(group.placements, slot, {}, &PodGroup::Placement::slot);
  if (it == group.placements.end() || it->slot != slot) it = group.placements.insert(it, {slot, 0});
  it->pods += change;
  if (it->pods == 0) group.placements.erase(it);
}

}  // namespace

bool selects(const api::SelectorSpec& selector, const api::StringMap& labels) {
  for (const auto& [key, value] : selector.matchLabels) {
    const auto label = labels.find(key);
    if (label == labels.end() || label->second != value) return false;
  }
  return std::ranges::all_of(selector.matchExpressions, [&](const api::SelectorExpression& expression) {
    const auto label = labels.find(expression.key);
    if (expression.operator_ == "Exists") return label != labels.end();
    if (expression.operator_ == "DoesNotExist") return label == labels.end();
    const bool is_listed = label != labels.end() && std::ranges::count(expression.values, label->second) > 0;
    return expression.operator_ == (is_listed ? "In" : "NotIn");
  });
}

void PodIndex::count(const PodInfoPtr& pod, NodeSlot slot, int change) {
  count_by_labels(pod, slot, change);
  for (const auto& claim : pod->claims) {
    if ((claim_users_[claim.key] += change) == 0) claim_users_.erase(claim.key);
  }
  if (pod->affinity_terms.empty()) return;
  const auto group = by_terms_.try_emplace(terms_signature(*pod)).first;
  count_in_group(group->second, pod, slot, change);
  if (group->second.placements.empty()) by_terms_.erase(group);
}

void PodIndex::count_by_labels(const PodInfoPtr& pod, NodeSlot slot, int change) {
  const auto [entry, is_new] = by_labels_.try_emplace(labels_signature(*pod));
  PodGroup& group = entry->second;
  count_in_group(group, pod, slot, change);
  if (is_new) {
    for (const auto& label : pod->labels()) with_label_[label].insert(&group);
  }
  if (!group.placements.empty()) return;
  for (const auto& label : group.sample->labels()) {
    const auto groups = with_label_.find(label);
    groups->second.erase(&group);
    if (groups->second.empty()) with_label_.erase(groups);
  }
  by_labels_.erase(entry);
}

std::vector<const PodGroup*> PodIndex::select(const api::SelectorSpec& selector) const {
  std::vector<Label> required(selector.matchLabels.begin(), selector.matchLabels.end());
  for (const auto& [key, operator_, values] : selector.matchExpressions) {
    if (operator_ == "In" && values.size() == 1) required.emplace_back(key, values.front());
  }
  const std::set<const PodGroup*>* fewest = nullptr;
  for (const auto& label : required) {
    const auto groups = with_label_.find(label);
    if (groups == with_label_.end()) return {};
    if (fewest == nullptr || groups->second.size() < fewest->size()) fewest = &groups->second;
  }
  std::vector<const PodGroup*> found;
  if (fewest != nullptr) {
    found.assign(fewest->begin(), fewest->end());
  } else {
    for (const auto& [signature, group] : by_labels_) found.push_back(&group);
  }
  std::erase_if(found, [&](const PodGroup* group) { return !selects(selector, group->sample->labels()); });
  return found;
}

}  // namespace kubeloop::scheduler
