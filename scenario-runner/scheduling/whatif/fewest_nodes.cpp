// Drains one node after the other on the scheduler's cache, and takes a drain back if a pod finds no other node. That
// is only a guess, which plays must confirm: it knows no PDB and no extender. Declared in whatif.hpp.
#include <algorithm>
#include <tuple>
#include <utility>

#include "controller-manager/framework/effects.hpp"
#include "libs/api/device_rules.hpp"
#include "scenario-runner/scheduling/whatif/whatif.hpp"
#include "scheduler/config/configuration.hpp"
#include "scheduler/devices/pod_devices.hpp"
#include "scheduler/scheduler.hpp"

namespace kubeloop::simulator {
namespace {

using scheduler::PodInfoPtr;

class NodeDrains {
 public:
  NodeDrains(scheduler::Cache& cache, const std::string& config, KubernetesRelease release) : cache_(cache) {
    profiles_ = scheduler::options_of(config, release).profiles;
    for (auto& profile : profiles_) profile.post_filter.clear();  // nobody is evicted for this
  }

  // If all its pods find other nodes, the node is gone.
  bool drain(const std::string& name) {
    const scheduler::NodeInfo info = *cache_.nodes().at(name);
    auto movable = info.pods;
    std::erase_if(movable, [](const auto& pod) { return pod->pod->metadata.annotations.contains(kPinnedAnnotation); });
    std::ranges::stable_sort(movable, std::greater(), [](const PodInfoPtr& pod) {
      return std::tuple(pod->requests.real.scalars.size(), pod->requests.real.milli_cpu, pod->requests.real.memory);
    });
    for (const auto& pod : info.pods) cache_.remove_pod(pod->uid());
    cache_.remove_node(*info.node);
    claims_before_.clear();
    release_claims(movable);
    std::vector<PodInfoPtr> placed;
    const bool all_fit = std::ranges::all_of(movable, [&](const PodInfoPtr& pod) { return place(*pod, placed); });
    if (all_fit) return true;
    for (const auto& pod : placed) cache_.remove_pod(pod->uid());
    for (const auto& [key, claim] : claims_before_) cache_.objects().set(cache_.objects().device_claims, key, claim);
    cache_.add_node(info.node);
    for (const auto& pod : info.pods) cache_.add_pod(pod);
    return false;
  }

 private:
  void set_allocation(const scheduler::ClaimPtr& claim, std::optional<api::DeviceAllocation> allocation) {
    const std::string key = claim->metadata.namespace_ + "/" + claim->metadata.name;
    claims_before_.emplace(key, claim);
    auto changed = std::make_shared<api::ResourceClaim>(*claim);
    changed->status.allocation = std::move(allocation);
    cache_.objects().set(cache_.objects().device_claims, key, scheduler::ClaimPtr(std::move(changed)));
  }

  // Those that no pod on another node uses.
  void release_claims(const std::vector<PodInfoPtr>& pods) {
    for (const auto& pod : pods) {
      if (const auto own = scheduler::find_extended_claim(*pod->pod, cache_.objects())) {
        const std::string key = pod->namespace_() + "/" + own->metadata.name;
        claims_before_.emplace(key, own);
        cache_.objects().set(cache_.objects().device_claims, key, scheduler::ClaimPtr());
      }
      const auto claims = scheduler::device_claims_of(*pod->pod, cache_.objects());
      for (const auto& claim : claims.value_or(std::vector<scheduler::ClaimPtr>())) {
        const auto is_placed = [this](const api::ClaimConsumer& user) { return cache_.find_pod(user.uid) != nullptr; };
        if (std::ranges::none_of(claim->status.reservedFor, is_placed)) set_allocation(claim, std::nullopt);
      }
    }
  }

  bool place(const scheduler::PodInfo& old, std::vector<PodInfoPtr>& placed) {
    const auto* profile = scheduler::find_profile(profiles_, old.pod->spec.schedulerName);
    if (profile == nullptr) return false;
    const auto pod = std::make_shared<api::Pod>(*old.pod);
    pod->spec.nodeName.clear();
    const auto info = scheduler::make_pod_info(pod);
    const auto verdict = scheduler::schedule_pod(*profile, cache_.snapshot(), *info, rng_, next_start_);
    next_start_ = verdict.next_start;
    if (verdict.node.empty()) return false;
    if (const auto* devices = verdict.state.find<scheduler::PodDevices>(); devices && devices->has_claims()) {
      const auto plan = devices->plan_on(verdict.node).value_or(scheduler::DevicePlan());
      for (const auto& step : plan.steps) {
        if (step.creates_claim()) claims_before_.emplace(step.claim_key, nullptr);
        if (!step.allocation_json.empty()) set_allocation(step.claim, step.allocation);
      }
    }
    pod->spec.nodeName = verdict.node;
    cache_.add_pod(info);
    placed.push_back(info);
    return true;
  }

  scheduler::Cache& cache_;
  std::vector<scheduler::Profile> profiles_;
  std::map<std::string, scheduler::ClaimPtr> claims_before_;  // this drain
  Rng rng_{1};
  std::size_t next_start_ = 0;
};

double fullness_of(const scheduler::NodeInfo& node) {
  const auto share = [](std::int64_t part, std::int64_t whole) {
    return whole == 0 ? 0 : static_cast<double>(part) / static_cast<double>(whole);
  };
  return std::max(share(node.requested.milli_cpu, node.allocatable.milli_cpu),
                  share(node.requested.memory, node.allocatable.memory));
}

}  // namespace

SpareNodes guess_spare_nodes(scheduler::Cache& cache, const std::string& config, KubernetesRelease release,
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
  NodeDrains drains(cache, config, release);
  for (const auto& [was_there, cpu, fullness, name, zone] : order) {
    const bool goes = in_zone[zone] > 1 && drains.drain(name);
    in_zone[zone] -= goes ? 1 : 0;
    (goes ? spare.likely : spare.others).push_back(name);
  }
  return spare;
}

}  // namespace kubeloop::simulator
