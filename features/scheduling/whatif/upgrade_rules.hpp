// How each provider replaces the nodes of a pool with its default settings. docs/guides/managed-clusters.md has the
// same table. Pure.
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "features/scheduling/whatif/census.hpp"

namespace kubeloop::simulator {

struct UpgradeRules {
  std::string_view provider;
  std::string_view label;                 // that its nodes have
  int surge = 1;                          // the new nodes that boot before old ones are drained
  std::optional<Duration> drain_limit{};  // for one node
  std::string_view at_limit{};            // what the provider then does; "": it deletes the remaining pods, and goes on
  std::string_view blocker{};             // an annotation that keeps a node, on it or on one of its pods
  bool cordons_all = false;               // once the first new nodes have booted, and not only those that it drains
  std::size_t surge_is_sure_up_to = SIZE_MAX;  // nodes; for larger pools, the provider's documents disagree
};

// The terminationGracePeriod of each NodePool of Karpenter that has one, by its name.
using GracePeriods = std::map<std::string, Duration>;
GracePeriods grace_periods_of(const Dump& dump);

// Returns the rules of the node's provider. A grace period becomes the limit of a drain. The census must have the node.
UpgradeRules upgrade_rules_of(Census& census, const std::string& node, const GracePeriods& periods);

struct UpgradeObstacles {
  std::string blocker{};              // why the provider does not even begin to drain the node; "" if it does
  std::vector<std::string> doubts{};  // what may hold the drain up, but is not simulated; each begins with its workload
};
// The simulated pods of `releases` lack the annotations of their templates.
UpgradeObstacles upgrade_obstacles_of(Census& census, const std::string& node, const UpgradeRules& rules,
                                      const std::vector<Release>& releases);

}  // namespace kubeloop::simulator
