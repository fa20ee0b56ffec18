// Counts the pods that each disruption budget covers. Informer events keep the counts up to date: a pod event is
// compared only with the budgets that may match, and reading a budget's counts takes the same time however many pods
// it covers. Pure; owned by the disruption controller.
#pragma once
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "controller-manager/framework/label_index.hpp"
#include "libs/api/views/pod.hpp"
#include "libs/api/views/workload.hpp"

namespace kubeloop::controller_manager {

// The pods that one budget covers.
struct BudgetPods {
  std::optional<api::LabelSelector> selector;  // no value: matches no pod
  std::string selector_error;                  // why the selector is invalid; "" if it is valid
  std::int64_t count = 0;
  std::int64_t healthy = 0;  // Ready and not being deleted
  std::int64_t unmanaged = 0;
  struct Owner {
    api::OwnerReference reference;
    std::set<std::string> pods;  // names
  };
  std::map<std::string, Owner> owners;  // the pods' controllers, by uid

  bool matches(const api::Pod& pod) const { return selector && selector->matches(pod.metadata.labels); }
};

class BudgetIndex {
 public:
  using PodPtr = std::shared_ptr<const api::Pod>;
  using Pods = std::map<std::string, PodPtr>;  // by "namespace/name"

  // Adds or updates a budget. Recounts its pods only if its selector has changed.
  void set(const api::PodDisruptionBudget& budget, const Pods& pods);
  void erase(const api::PodDisruptionBudget& budget);
  // Applies one pod event. Returns whether the counts of a budget may have changed.
  bool apply(const PodPtr& before, const PodPtr& after);
  // The names of the budgets that cover the pod, in the order in which they were added.
  std::vector<std::string> covering(const api::Pod& pod) const;
  // Null if there is no such budget. Valid until the next change of the index.
  const BudgetPods* find(const std::string& namespace_, const std::string& name) const;

 private:
  struct Entry {
    std::uint64_t number = 0;
    std::optional<api::SelectorSpec> spec;
    BudgetPods pods;
  };
  std::map<std::string, std::map<std::string, Entry>> by_namespace_;
  LabelIndex index_;
  std::uint64_t last_number_ = 0;
};

}  // namespace kubeloop::controller_manager
