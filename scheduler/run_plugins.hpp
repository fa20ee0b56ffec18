// Runs a profile's plugins at the extension points PreFilter, Filter, Reserve and Permit, and combines their answers as
// Kubernetes' scheduling framework does. Pure.
#pragma once
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "scheduler/framework/profile.hpp"

namespace kubeloop::scheduler {

class FilterRun {
 public:
  FilterRun(const Profile& profile, const Snapshot& snapshot, const PodInfo& pod, CycleState& state);

  // Runs all PreFilter plugins. If the result is a rejection or an error, the pod cannot be scheduled in this cycle.
  PluginStatus pre_filter();
  // After pre_filter(): the only nodes that can be feasible (no value: all nodes), and the plugins that restricted
  // them.
  const std::optional<std::set<std::string>>& narrowed_nodes() const { return nodes_; }
  const std::set<std::string>& narrowing_plugins() const { return narrowing_plugins_; }

  // Runs the Filter plugins on a node; the first one that rejects it decides. The pod must fit both with and without
  // the pods of equal or higher priority that are nominated to the node. Source: RunFilterPluginsWithNominatedPods.
  PluginStatus filter(const NodeInfo& node) const;
  // The answers of all filters that reject the node, without nominated pods.
  std::vector<PluginStatus> all_rejections(const NodeInfo& node) const;

 private:
  PluginStatus run_filters(const NodeInfo& node) const;

  const Profile& profile_;
  const Snapshot& snapshot_;
  const PodInfo& pod_;
  CycleState& state_;
  Profile::Entries<FilterPlugin> filters_;            // without those that their PreFilter has skipped
  Profile::Entries<FilterPlugin> open_node_filters_;  // also without those that pass open nodes
  std::optional<std::set<std::string>> nodes_;
  std::set<std::string> narrowing_plugins_;
};

// Formats names as "[A B]", as in upstream messages.
std::string bracketed(const std::set<std::string>& names);

// For a pod that has just been assumed on `node`: runs all Reserve plugins, then all Permit plugins. Stops at the first
// that does not succeed; the returned status names that plugin.
PluginStatus run_reserve_and_permit(const Profile& profile, CycleState& state, const PodInfo& pod,
                                    const std::string& node);

// Calls unreserve() on all Reserve plugins, in reverse order.
void run_unreserve(const Profile& profile, CycleState& state, const PodInfo& pod, const std::string& node);

// The message for a pod that was rejected by run_reserve_and_permit(): the fit error for a single node.
std::string late_rejection_message(const PluginStatus& status);

}  // namespace kubeloop::scheduler
