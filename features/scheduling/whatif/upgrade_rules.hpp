// How each provider replaces the nodes of a pool with its default settings. docs/guides/managed-clusters.md has the
// same table. Pure.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "features/scheduling/whatif/census.hpp"

namespace kubeloop::simulator {

struct UpgradeRules {
  std::string_view provider;
  std::string_view label;                // that its nodes have
  int surge = 1;                         // the new nodes that boot before old ones are drained
  std::optional<Duration> drain_limit{};  // for one node
  std::string_view at_limit{};           // what the provider then does
  std::string_view blocker{};            // an annotation that keeps a node, on it or on one of its pods
};

// The census must have the node.
const UpgradeRules& upgrade_rules_of(Census& census, const std::string& node);
// Why the provider does not even begin to drain the node; "" if it does. The simulated pods of `releases` lack
// the annotations of their templates.
std::string upgrade_blocker_of(Census& census, const std::string& node, const std::vector<Release>& releases);

}  // namespace kubeloop::simulator
