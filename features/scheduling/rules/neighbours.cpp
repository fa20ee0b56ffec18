// The objections that come from pods in the same domain: required affinity and anti-affinity, and a DoNotSchedule
// spread. A pod whose node is gone is in no domain.
#include <fmt/format.h>

#include <algorithm>

#include "features/scheduling/rules/legal_binding.hpp"
#include "libs/api/node_rules.hpp"

namespace kubeloop::simulator {
namespace {

// Null if the node lacks the label, or is null.
const std::string* domain_of_node(const api::Node* node, const std::string& key) {
  if (node == nullptr) return nullptr;
  const auto label = node->metadata.labels.find(key);
  return label == node->metadata.labels.end() ? nullptr : &label->second;
}

bool shares_domain(const Placement& at, const HeldPod& other, const std::string& key) {
  const std::string* own = domain_of_node(&at.node, key);
  const std::string* theirs = domain_of_node(find_held(at.held.nodes, other.node), key);
  return own != nullptr && theirs != nullptr && *own == *theirs;
}

enum class TermMatch : std::uint8_t { kNo, kPerhaps, kYes };

TermMatch match_term(const HeldObjects& held, const api::PodAffinityTerm& term, const HeldPod& owner,
                     const HeldPod& other) {
  const api::ObjectMeta& metadata = other.pod->metadata;
  if (!term.labelSelector || !selector_matches(*term.labelSelector, metadata.labels)) return TermMatch::kNo;
  if (std::ranges::count(term.namespaces, metadata.namespace_) > 0) return TermMatch::kYes;
  if (!term.namespaceSelector) {
    const bool is_own = term.namespaces.empty() && metadata.namespace_ == owner.pod->metadata.namespace_;
    return is_own ? TermMatch::kYes : TermMatch::kNo;
  }
  if (term.namespaceSelector->is_empty()) return TermMatch::kYes;
  const auto* known = find_held(held.namespaces, metadata.namespace_);
  if (known == nullptr) return TermMatch::kPerhaps;
  if (selector_matches(*term.namespaceSelector, known->metadata.labels)) return TermMatch::kYes;
  // Some releases of kube-scheduler also try the selector on no labels at all.
  return selector_matches(*term.namespaceSelector, {}) ? TermMatch::kPerhaps : TermMatch::kNo;
}

void check_repulsion(Placement& at, const api::PodAffinityTerm& term, const HeldPod& owner, const HeldPod& target) {
  const HeldPod& other = &owner == &at.pod ? target : owner;
  if (!shares_domain(at, other, term.topologyKey)) return;
  const TermMatch match = match_term(at.held, term, owner, target);
  if (match == TermMatch::kNo) return;
  at.objections.push_back({"InterPodAffinity",
                           fmt::format("the anti-affinity of {} forbids {} in the same {}, and {} is on {}",
                                       owner.name(), target.name(), term.topologyKey, other.name(), other.node),
                           match == TermMatch::kYes, &owner == &at.pod ? kOwnAntiAffinity : kOthersAntiAffinity});
}

void check_anti_affinity(Placement& at) {
  const std::size_t before = at.objections.size();
  const auto is_settled = [&] { return at.objections.size() > before && at.objections.back().is_certain; };
  for (const auto& term : required_anti_affinity(*at.pod.pod)) {
    if (!term.labelSelector) continue;
    for (const HeldPod* other : at.held.pods_selected_by(*term.labelSelector)) {
      if (!is_settled()) check_repulsion(at, term, at.pod, *other);
    }
  }
  for (const HeldPod* other : at.held.pods_that_repel(at.pod.pod->metadata.labels)) {
    for (const auto& term : required_anti_affinity(*other->pod)) {
      if (!is_settled()) check_repulsion(at, term, *other, at.pod);
    }
  }
}

// The API asks for a matching pod for each term. kube-scheduler counts only pods that match all terms. While there is
// none, the first pod of a group that matches itself may go anywhere.
void check_affinity(Placement& at) {
  const auto& terms = required_affinity(*at.pod.pod);
  const auto match_all = [&](const HeldPod& other) {
    TermMatch least = TermMatch::kYes;
    for (const auto& term : terms) least = std::min(least, match_term(at.held, term, at.pod, other));
    return least;
  };
  TermMatch anywhere = TermMatch::kNo;
  const api::PodAffinityTerm *unmet = nullptr, *unsure = nullptr;
  for (const auto& term : terms) {
    if (domain_of_node(&at.node, term.topologyKey) == nullptr) {
      return at.object("InterPodAffinity", fmt::format("{} lacks the label {}, which the pod affinity of {} needs",
                                                       at.node_name(), term.topologyKey, at.pod.name()));
    }
    bool is_met = false, is_surely_met = false;
    for (const HeldPod* other : at.held.pods_selected_by(term.labelSelector.value_or(api::SelectorSpec()))) {
      if (domain_of_node(find_held(at.held.nodes, other->node), term.topologyKey) == nullptr) continue;
      const TermMatch whole = match_all(*other);
      anywhere = std::max(anywhere, whole);
      if (!shares_domain(at, *other, term.topologyKey)) continue;
      is_met = is_met || match_term(at.held, term, at.pod, *other) != TermMatch::kNo;
      is_surely_met = whole == TermMatch::kYes;
      if (is_surely_met) break;
    }
    if (!is_met) unmet = &term;
    if (!is_surely_met) unsure = &term;
  }
  if (unsure == nullptr) return;
  const TermMatch self = match_all(at.pod);
  if (self == TermMatch::kYes && anywhere == TermMatch::kNo) return;
  const api::PodAffinityTerm& term = unmet != nullptr ? *unmet : *unsure;
  const std::string labels = api::selector_text(term.labelSelector.value_or(api::SelectorSpec()));
  at.objections.push_back({"InterPodAffinity",
                           fmt::format("the affinity of {} needs a pod with {} in the same {}, and {} has none there",
                                       at.pod.name(), labels, term.topologyKey, at.node_name()),
                           unmet != nullptr && (self == TermMatch::kNo || anywhere == TermMatch::kYes),
                           kOwnAffinity});
}

bool is_hard_spread(const api::TopologySpreadConstraint& constraint) {
  return constraint.whenUnsatisfiable == "DoNotSchedule";
}

// Whether the node and its pods count for the constraint.
bool counts_for_spread(const api::TopologySpreadConstraint& constraint, const api::Pod& pod, const api::Node* node) {
  const auto lacks_key = [&](const api::TopologySpreadConstraint& one) {
    return is_hard_spread(one) && domain_of_node(node, one.topologyKey) == nullptr;
  };
  if (std::ranges::any_of(pod.spec.topologySpreadConstraints, lacks_key)) return false;
  if (constraint.nodeAffinityPolicy != "Ignore" && !api::matches_node_affinity(pod, *node)) return false;
  return constraint.nodeTaintsPolicy != "Honor" ||
         api::find_untolerated(node->spec.taints, pod.spec.tolerations) == nullptr;
}

void check_skew(Placement& at, const api::TopologySpreadConstraint& constraint, const std::string& own_domain) {
  const api::Pod& pod = *at.pod.pod;
  api::SelectorSpec selector = *constraint.labelSelector;
  for (const auto& key : constraint.matchLabelKeys) {
    const auto label = pod.metadata.labels.find(key);
    if (label != pod.metadata.labels.end()) selector.matchExpressions.push_back({key, "In", {label->second}});
  }
  std::map<std::string_view, std::int64_t> counts;
  for (const HeldPod* other : at.held.pods_selected_by(selector)) {
    const api::ObjectMeta& metadata = other->pod->metadata;
    if (metadata.namespace_ != pod.metadata.namespace_ || other->is_terminating()) continue;
    const api::Node* node = find_held(at.held.nodes, other->node);
    if (!selector_matches(selector, metadata.labels) || !counts_for_spread(constraint, pod, node)) continue;
    ++counts[*domain_of_node(node, constraint.topologyKey)];
  }
  const auto own = counts.find(own_domain);
  const std::int64_t here =
      (own == counts.end() ? 0 : own->second) + (selector_matches(selector, pod.metadata.labels) ? 1 : 0);
  if (here <= constraint.maxSkew) return;
  for (const auto& [name, node] : at.held.nodes) {
    const std::string* domain = domain_of_node(node.get(), constraint.topologyKey);
    if (domain == nullptr || counts.contains(*domain) || !counts_for_spread(constraint, pod, node.get())) continue;
    counts[*domain] = 0;
    break;
  }
  const auto fewest = std::ranges::min_element(counts, {}, [](const auto& entry) { return entry.second; });
  const bool lacks_domains = std::ssize(counts) < constraint.minDomains;
  if (!lacks_domains && (fewest == counts.end() || here - fewest->second <= constraint.maxSkew)) return;
  const std::string elsewhere = fewest == counts.end() || here - fewest->second <= constraint.maxSkew
                                    ? fmt::format("there are fewer domains than minDomains, {}", constraint.minDomains)
                                    : fmt::format("{} has {}", fewest->first, fewest->second);
  // kube-scheduler counts no pods for an empty selector.
  at.objections.push_back({"PodTopologySpread",
                           fmt::format("{} allows a skew of {} over {}: with it, {} has {} matching pods, and {}",
                                       at.pod.name(), constraint.maxSkew, constraint.topologyKey, own_domain, here,
                                       elsewhere),
                           !selector.is_empty()});
}

}  // namespace

void check_neighbours(Placement& placement) {
  check_affinity(placement);
  check_anti_affinity(placement);
  for (const auto& constraint : placement.pod.pod->spec.topologySpreadConstraints) {
    if (!is_hard_spread(constraint)) continue;
    const std::string* domain = domain_of_node(&placement.node, constraint.topologyKey);
    if (domain == nullptr) {
      placement.object("PodTopologySpread", fmt::format("{} lacks the label {}, over which {} must be spread",
                                                        placement.node_name(), constraint.topologyKey,
                                                        placement.pod.name()));
    } else if (constraint.labelSelector) {
      check_skew(placement, constraint, *domain);
    }
  }
}

}  // namespace kubeloop::simulator
