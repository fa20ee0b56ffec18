// One play of a change, on a cluster in virtual time that has all controllers and kubelets.
#pragma once
#include <map>
#include <string>
#include <vector>

#include "features/scheduling/whatif/census.hpp"
#include "features/scheduling/whatif/managed_cluster.hpp"
#include "libs/client/api_client.hpp"

namespace kubeloop::scheduler {
class Scheduler;
}

namespace kubeloop::simulator {

struct RunReport;

// What all plays of one command share.
struct PlayedCluster {
  const WhatIfQuestion& question;
  const Spectator& spectator;
  StartState start;
  PreparedManifests manifests;
  std::vector<scheduler::ScalingPool> pools;
  ManagedCluster managed;
  std::size_t most_failed_nodes = 0;  // at once, in any shard
};

// One of --each-node and --each-zone.
struct SingleFailure {
  // The same in every play, although the autoscaler names its nodes at random. Those sort last, since their number can
  // vary too.
  std::string key;
  std::string kind, name;  // "node" or "zone"
  std::set<std::string> nodes;
};

struct PlayOptions {
  int number = 1;  // later plays break ties at random, and vary the order in which displaced pods arrive
  RunReport* report = nullptr;  // gets all that a page shows
  bool guesses_spare_nodes = false;
  // If set and the change works, each single failure of the shard follows it in a process of its own, and its answer
  // is among the `failures`. Called after each, with their number.
  std::function<void(std::size_t)> on_failure_played;
};

// `answer` comes with the nodes that are added, removed and spare.
Result<WhatIfAnswer> play_change(const PlayedCluster& cluster, WhatIfAnswer answer, const PlayOptions& options);

// storage_drivers.cpp. Does what the CSI drivers of the real cluster would do now: provisions and attaches volumes.
awaitable<void> serve_storage(Census& census, client::ApiClient& client, Rng& rng);
// stand_ins.cpp. Removes the Terminating pods on failed nodes whose owner is not in the dump and would replace them.
awaitable<void> release_stand_ins(Census& census, client::ApiClient& client);

// play_releases.cpp. By the "namespace/name" of a ResourceQuota: its usage by objects that are not imported.
using HiddenUsage = std::map<std::string, api::Amounts>;
// Lowers the limits of the imported quotas by that usage, and notes it in `answer`.
awaitable<HiddenUsage> lower_quotas(const Env& env, const StartState& start, Census& census, client::ApiClient& client,
                                    WhatIfAnswer& answer);
// As `kubectl apply`. A quota or a webhook that rejects a manifest is a problem of `answer`; anything else is a 400.
awaitable<Result<void>> apply_releases(const Env& env, const std::vector<Release>& releases, HiddenUsage& hidden_usage,
                                       Census& census, client::ApiClient& client, WhatIfAnswer& answer);

// single_failures.cpp.
api::StringMap zones_of_present_nodes(Census& census);
std::vector<SingleFailure> single_failures(Census& census, const WhatIfQuestion& question, const WhatIfAnswer& change);
// What is known of the failure before it is played.
WhatIfAnswer answer_before(const SingleFailure& failure, Removal removal, const WhatIfAnswer& change);

// errands.cpp. What would become of a pod of the errand now.
struct ErrandFate {
  std::string obstacle;                          // why it would not start, or ""
  const scheduler::ScalingPool* pool = nullptr;  // that would add a node for it
  std::string guess;                             // what that assumes about the real autoscaler, or ""
};
awaitable<ErrandFate> try_errand(const Errand& errand, client::ApiClient& client, scheduler::Scheduler& scheduler);

// drained_budgets.cpp.
struct DrainedBudget {
  BudgetObjection objection;
  std::vector<const Census::Pod*> pods;  // on the nodes
  std::string owner;                     // a custom object: "Cluster shop/db"
};
std::vector<DrainedBudget> budgets_on(Census& census, const std::set<std::string>& nodes);
// Adds to `needed` why the others are not.
std::set<std::string> drainable_nodes(Census& census, std::vector<std::string>& needed);

}  // namespace kubeloop::simulator
