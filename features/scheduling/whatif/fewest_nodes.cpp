// Drains one node after the other on a copy of the scheduler's cache. That is only a guess, which plays must confirm:
// it knows no PDB and no extender. Declared in whatif.hpp.
#include <algorithm>
#include <tuple>
#include <utility>

#include "controller-manager/framework/effects.hpp"
#include "features/scheduling/whatif/whatif.hpp"
#include "scheduler/trial_cluster.hpp"

namespace kubeloop::simulator {
namespace {

double fullness_of(const scheduler::NodeInfo& node) {
  const auto share = [](std::int64_t part, std::int64_t whole) {
    return whole == 0 ? 0 : static_cast<double>(part) / static_cast<double>(whole);
  };
  return std::max(share(node.requested.milli_cpu, node.allocatable.milli_cpu),
                  share(node.requested.memory, node.allocatable.memory));
}

}  // namespace

SpareNodes guess_spare_nodes(scheduler::Cache& cache, const std::vector<scheduler::Profile>& profiles,
                             const std::set<std::string>& candidates, const std::vector<std::string>& added) {
  // Small nodes go before large ones, since fewer large ones suffice.
  std::set<std::tuple<bool, std::int64_t, double, std::string, std::string>> order;
  std::map<std::string, int> in_zone;
  for (const auto* node : cache.snapshot().nodes) {
    if (node->labels().contains("node-role.kubernetes.io/control-plane")) continue;
    const std::string zone = controller_manager::entry_of(node->labels(), "topology.kubernetes.io/zone");
    ++in_zone[zone];
    if (!candidates.contains(node->name)) continue;
    order.emplace(std::ranges::count(added, node->name) == 0, node->allocatable.milli_cpu, fullness_of(*node),
                  node->name, zone);
  }
  SpareNodes spare;
  scheduler::TrialCluster trial(cache, profiles);
  for (const auto& [was_there, cpu, fullness, name, zone] : order) {
    const bool goes = in_zone[zone] > 1 && trial.drain(name);
    in_zone[zone] -= goes ? 1 : 0;
    (goes ? spare.likely : spare.others).push_back(name);
  }
  return spare;
}

}  // namespace kubeloop::simulator
