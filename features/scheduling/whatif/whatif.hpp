// `kubeloop whatif`: plays a change on an imported cluster in virtual time, and says whether its workloads survive it.
#pragma once
#include <nlohmann/json.hpp>

#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "features/scheduling/import/import.hpp"
#include "features/scheduling/whatif/answer.hpp"
#include "features/scheduling/whatif/limits.hpp"
#include "scenario-runner/sweep/shard.hpp"
#include "scheduler/autoscaling/scaling_pool.hpp"
#include "scheduler/review.hpp"

namespace kubeloop::simulator {

inline constexpr const char* kNodeZoneLabel = "topology.kubernetes.io/zone";

struct Spectator;

inline constexpr int kMaxAddedNodes = 5000;

// "3", "3:NODE", or "3:like=NODE,zone=east,cpu=8,memory=32Gi".
struct NodeAddition {
  int count = 0;
  std::string like, zone;  // "" = the most common sort of node, spread over its zones
  api::StringMap allocatable;
};

struct WhatIfQuestion {
  std::set<std::string> removed_nodes, removed_zones;
  std::optional<Removal> removal;  // without it, a removed node is drained, and everything else is an outage
  std::vector<NodeAddition> additions;
  std::vector<nlohmann::json> manifests;
  std::string namespace_;  // of the manifests; may be empty
  std::string upgraded_nodes;  // a label selector, or the name of a pool; "" = no upgrade
  std::optional<int> surge;    // the new nodes that an upgrade boots before it drains old ones; else the provider's
  bool wants_fewest_nodes = false, tries_each_node = false, tries_each_zone = false;
  Shard shard;                       // of those single failures
  bool autoscales = false;           // all pools that the labels of the nodes show
  std::vector<NodePool> node_pools;  // these scale in any case
  std::vector<WhatIfLimit> limits;   // with any, the loss of pods is no problem by itself
  std::vector<AcceptedWeakness> accepted;
  bool accepts_all = false;  // also what `accepted` lacks, to write the file
  bool wants_page = false;
  std::string command, cluster;  // as the page names them
  int plays = 0;       // 0: by the size of the cluster
  int workers = 0;     // 0: one for each core
  std::string config;  // the text of a valid KubeSchedulerConfiguration; "" = the defaults
};

// whatif.cpp. `dump` must be settled, and the process must have one thread. 400 for a node or zone that the dump lacks,
// and for a manifest that is refused.
Result<WhatIfAnswer> answer_what_if(Dump dump, const WhatIfQuestion& question, const Spectator& spectator);

// left_out_inputs.cpp. Call last: fills `left_out` from the unknowns, and from the notes that tell of lost input. Those
// that the question does not accept are the unknowns afterwards.
void settle_left_out(const WhatIfQuestion& question, WhatIfAnswer& answer);

// node_changes.cpp.
Result<NodeAddition> parse_node_addition(std::string_view text);
// Notes the nodes and their models in `answer`.
Result<void> add_copied_nodes(Dump& dump, const WhatIfQuestion& question, WhatIfAnswer& answer);
api::StringMap zones_by_node(const Dump& dump);
Result<std::map<std::string, Removal>> removed_nodes(const api::StringMap& zones, const WhatIfQuestion& question);
// The labels by which a volume is tied to one machine: storage selects by them, and no two nodes share the value.
using OwnLabels = std::set<std::pair<std::string, nlohmann::json>>;
OwnLabels labels_of_local_disks(const Dump& dump);
// Those of its type. The others tell of its state, such as a cordon.
nlohmann::json lasting_taints(const nlohmann::json& node);
// Also changes the labels that repeat the zone. Does nothing for "".
void move_to_zone(nlohmann::json& node, const std::string& zone);
// `originals` are a Node and what belongs to it. Returns those that a new node would have too, in the same order. The
// new node is healthy, and has neither the images nor the disks of its model.
std::vector<nlohmann::json> copy_node(std::span<const nlohmann::json* const> originals, const std::string& name,
                                      const NodeAddition& addition, const OwnLabels& own);

// node_pools.cpp. `dump` must be settled. Says in `answer` what is assumed, and which autoscaler is not simulated.
Result<std::vector<scheduler::ScalingPool>> find_scaling_pools(const Dump& dump, const WhatIfQuestion& question,
                                                               WhatIfAnswer& answer);
// The label by which a provider names the pool of the node, and its value; both are "" if it has none.
std::pair<std::string, std::string> pool_label_of(const nlohmann::json& node);
// Whether the labels of the node are those of EKS, GKE or AKS.
bool is_of_managed_cluster(const nlohmann::json& node);
enum class ScalingProgram : std::uint8_t { kClusterAutoscaler, kKarpenter };
// Which of them the pod runs, if any.
std::optional<ScalingProgram> scaling_program_of(const api::Pod& pod);

// applied_manifests.cpp. Reduces the manifests as an import would, and prepares the dump for their three-way merge.
struct Release {
  nlohmann::json written, reduced;
  bool rolls_out = false;
  bool is_dry = false;  // the API server only checks the change
};
// A CronJob or a Helm hook. Its pod runs only for a while, so it is enough that one would find a node.
struct Errand {
  nlohmann::json manifest;
  bool is_hook = false;
};
using Errands = std::map<std::string, Errand>;  // by "CronJob shop/backup"
struct PreparedManifests {
  std::vector<Release> releases;
  Errands errands_before, errands_after;
};
// Adds its notes and unknowns to `answer`.
Result<PreparedManifests> prepare_manifests(Dump& dump, const WhatIfQuestion& question, WhatIfAnswer& answer);

// manifest_references.cpp. The references among the manifests that are wrong, whatever else the cluster has. Pure.
std::vector<Weakness> wrong_references(const WhatIfQuestion& question);

// real_conditions.cpp. Puts back what an import smooths over, or names it: sidecars, pods that are not Ready, disks.
// Returns the notes that concern only some workloads, with their names.
using NoteScopes = std::map<std::string, std::set<std::string>>;
NoteScopes restore_real_conditions(Dump& dump, std::vector<Release>& releases, std::vector<std::string>& notes);
// On this node, every image can be pulled, and every volume attached.
void let_everything_run(nlohmann::json& node);

// fewest_nodes.cpp. Which nodes are worth a drain, by a trial on a copy of the scheduler's cache.
SpareNodes guess_spare_nodes(scheduler::Cache& cache, const std::vector<scheduler::Profile>& profiles,
                             const std::set<std::string>& candidates, const std::vector<std::string>& added);

// "namespace/name" of an object of a dump.
std::string names_in_dump(const nlohmann::json& object);

}  // namespace kubeloop::simulator
