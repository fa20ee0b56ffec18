// Lists the failures of --each-node and --each-zone on the cluster as a change has left it. Declared in play.hpp.
#include <fmt/format.h>

#include <algorithm>

#include "controller-manager/framework/effects.hpp"
#include "features/scheduling/whatif/play.hpp"

namespace kubeloop::simulator {

api::StringMap zones_of_present_nodes(Census& census) {
  api::StringMap zones;
  for (const auto& [key, object] : census.objects("nodes")) {
    const auto node = object->view<api::Node>().value();
    zones[node->metadata.name] = controller_manager::entry_of(node->metadata.labels, "topology.kubernetes.io/zone");
  }
  return zones;
}

std::vector<SingleFailure> single_failures(Census& census, const WhatIfQuestion& question, const WhatIfAnswer& change) {
  api::StringMap scaled;  // their keys
  for (const auto& node : change.scaled) scaled[node.name] = fmt::format("~{:06}", scaled.size());
  std::map<std::string, SingleFailure> all;
  const auto add = [&all](const std::string& key, const char* kind, const std::string& name, const std::string& node) {
    all.try_emplace(key, key, kind, name).first->second.nodes.insert(node);
  };
  for (const auto& [node, zone] : zones_of_present_nodes(census)) {
    if (change.removed.contains(node)) continue;
    if (question.tries_each_node) add(scaled.contains(node) ? scaled.at(node) : "node " + node, "node", node, node);
    if (question.tries_each_zone && !zone.empty()) add("zone " + zone, "zone", zone, node);
  }
  std::vector<SingleFailure> failures;
  failures.reserve(all.size());
  for (auto& [key, failure] : all) failures.push_back(std::move(failure));
  return failures;
}

WhatIfAnswer answer_before(const SingleFailure& failure, Removal removal, const WhatIfAnswer& change) {
  WhatIfAnswer answer{.played = change.played, .nodes_before = change.nodes_before, .scaled = change.scaled};
  std::tie(answer.added, answer.models, answer.removed) = std::tie(change.added, change.models, change.removed);
  for (auto& node : answer.scaled) node.second = 0;
  for (const auto& node : failure.nodes) answer.removed[node] = removal;
  answer.has_limits = change.has_limits;
  std::tie(answer.failed_key, answer.failed_kind, answer.failed_name) =
      std::tie(failure.key, failure.kind, failure.name);
  return answer;
}

}  // namespace kubeloop::simulator
