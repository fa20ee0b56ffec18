// The placed pods in groups of equals, with the nodes that they are on. A plugin that looks at other pods matches its
// selector once per group, and then only adds numbers: 5,000 replicas cost one comparison of labels. Owned by the
// cache.
#pragma once
#include <map>
#include <set>
#include <string>
#include <vector>

#include "scheduler/framework/node_info.hpp"

namespace kubeloop::scheduler {

// Whether the labels match the selector. An empty selector matches all labels.
bool selects(const api::SelectorSpec& selector, const api::StringMap& labels);

struct PodGroup {
  struct Placement {
    NodeSlot slot;  // may be that of a ghost
    std::int32_t pods;
  };
  PodInfoPtr sample;                  // stands for all members; may itself be gone
  std::vector<Placement> placements;  // sorted by slot
};

class PodIndex {
 public:
  void add(const PodInfoPtr& pod, NodeSlot slot) { count(pod, slot, 1); }
  void remove(const PodInfoPtr& pod, NodeSlot slot) { count(pod, slot, -1); }

  // The groups in all namespaces whose labels match, in no particular order. The members of a group have the same
  // namespace and labels, and either all or none of them are terminating.
  std::vector<const PodGroup*> select(const api::SelectorSpec& selector) const;
  // The pods that have affinity terms. The members of a group have the same namespace and terms.
  const std::map<std::string, PodGroup>& with_affinity() const { return by_terms_; }
  // `key` is "namespace/name".
  bool is_claim_used(const std::string& key) const { return claim_users_.contains(key); }

 private:
  using Label = std::pair<std::string, std::string>;

  void count(const PodInfoPtr& pod, NodeSlot slot, int change);
  void count_by_labels(const PodInfoPtr& pod, NodeSlot slot, int change);

  std::map<std::string, PodGroup> by_labels_, by_terms_;   // the keys spell out what the members share
  std::map<Label, std::set<const PodGroup*>> with_label_;  // points into by_labels_
  std::map<std::string, int> claim_users_;
};

}  // namespace kubeloop::scheduler
