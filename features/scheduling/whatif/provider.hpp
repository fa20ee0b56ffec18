// Stands in for the cloud of a managed cluster during one play. It replaces the failed machines of pools, boots the
// nodes of an upgrade, and gives each pod of Fargate a node. It acts only in serve().
#pragma once
#include <nlohmann/json.hpp>

#include <map>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "features/scheduling/whatif/managed_cluster.hpp"
#include "libs/client/api_client.hpp"

namespace kubeloop::scheduler {
class Autoscaler;
}

namespace kubeloop::simulator {

class Provider {
 public:
  // The arguments must outlive it. It notes its nodes and its assumptions in `answer`.
  Provider(const ManagedCluster& cluster, std::span<const scheduler::ScalingPool> pools, Census& census,
           WhatIfAnswer& answer)
      : cluster_(cluster), pools_(pools), census_(census), answer_(answer) {}

  // Before each stage. `autoscaler` is null without pools. From now on, it adds nodes only
  // while the real one has a Ready pod, if that runs in the cluster.
  void begin(const Env& env, scheduler::Autoscaler* autoscaler);

  // A new node that is to take the place of an existing one.
  struct Successor {
    std::string name, model;
    nlohmann::json node_template;
    Duration boot_time{};
  };
  // Its name begins with `prefix`.
  Successor successor_of(const std::string& node, const std::string& prefix);
  void boot(Successor successor);

  // The node will be replaced if it is of a pool that scales, unless its zone is closed by then.
  void note_failure(const std::string& node);
  void close_zone(const std::string& zone);
  // While nodes are being replaced anyway, pods wait for those, and not for a lucky choice of the zone.
  void set_upgrading(bool is_upgrading) { is_upgrading_ = is_upgrading; }

  // Does what is due. Call it about every second.
  awaitable<void> serve(client::ApiClient& client);
  [[nodiscard]] bool awaits_nodes() const { return !orders_.empty(); }
  [[nodiscard]] bool awaits_repairs() const { return !repairs_.empty(); }

 private:
  struct Order {
    Successor node;
    Instant due;
    const Census::Pod* pod = nullptr;  // of Fargate, for which alone the node is
    bool is_registered = false;
  };

  [[nodiscard]] const scheduler::ScalingPool* pool_of(const std::string& node) const;
  [[nodiscard]] bool has_running_autoscaler(const scheduler::ScalingPool& pool) const;
  std::string free_name(const std::string& prefix);
  awaitable<void> repair(std::string node, client::ApiClient& client);
  awaitable<void> order_for_fargate(const Census::Pod& pod, client::ApiClient& client);
  // Returns whether the order is finished.
  awaitable<bool> advance(Order& order, client::ApiClient& client);

  const ManagedCluster& cluster_;
  std::span<const scheduler::ScalingPool> pools_;
  Census& census_;
  WhatIfAnswer& answer_;
  const Env* env_ = nullptr;
  scheduler::Autoscaler* autoscaler_ = nullptr;
  std::map<ScalingProgram, std::set<const Census::Workload*>> programs_;  // that run in the cluster
  std::map<std::string, Instant> repairs_;                                // by node: when it is due
  std::vector<Order> orders_;
  std::set<std::string> closed_zones_;
  std::map<std::string, int> numbers_;  // the last one after each prefix of names
  std::size_t seen_pods_ = 0;           // of the census
  bool is_upgrading_ = false;
};

}  // namespace kubeloop::simulator
