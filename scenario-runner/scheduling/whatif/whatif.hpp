// `kubeloop whatif`: plays a change on an imported cluster in virtual time, and says whether its workloads survive it.
#pragma once
#include <nlohmann/json.hpp>

#include <array>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "clusters/import/import.hpp"
#include "scheduler/review.hpp"

namespace kubeloop::simulator {

struct Spectator;

inline constexpr int kMaxAddedNodes = 5000;

// "3", "3:NODE", or "3:like=NODE,zone=east,cpu=8,memory=32Gi".
struct NodeAddition {
  int count = 0;
  std::string like, zone;  // "" = the most common sort of node, spread over its zones
  api::StringMap allocatable;
};

enum class Removal : std::uint8_t { kDrain, kDelete, kOutage };
inline constexpr std::array kRemovalNames = {"drain", "delete", "outage"};

struct WhatIfQuestion {
  std::set<std::string> removed_nodes, removed_zones;
  std::optional<Removal> removal;  // without it, a removed node is drained, and everything else is an outage
  std::vector<NodeAddition> additions;
  std::vector<nlohmann::json> manifests;
  std::string namespace_;  // of the manifests; may be empty
  bool wants_fewest_nodes = false, tries_each_node = false, tries_each_zone = false;
  bool wants_page = false;
  int plays = 0;       // 0: by the size of the cluster
  std::string config;  // the text of a valid KubeSchedulerConfiguration; "" = the defaults
};

struct PodFate {
  enum class Origin : std::uint8_t { kRemovedNode, kNew, kPending, kEvicted };
  Origin origin = Origin::kPending;
  std::string from, to;  // nodes; `to` is that of its replacement, and "" if none runs
  std::string why;       // none runs
  std::set<std::string> victims;
  bool has_controller = true;
};

struct BudgetObjection {
  std::string budget;  // "namespace/name"
  std::int64_t leaving = 0, allowed = 0;
  bool blocks = false;  // otherwise the pods only leave a few at a time
};

// The Ready pods of a workload.
struct Availability {
  std::int64_t before = 0, lowest = 0, after = 0, wanted = 0;
};

struct WhatIfAnswer {
  std::vector<std::string> played;  // in words
  std::size_t nodes_before = 0;
  std::vector<std::string> added, spare;  // nodes; --fewest-nodes has found the latter
  std::vector<std::string> needed;        // why --fewest-nodes has not even tried a node
  std::map<std::string, Removal> removed;
  std::map<std::string, PodFate> pods;            // by "namespace/name"
  std::map<std::string, Availability> workloads;  // those that the change touches, by "Deployment shop/web"
  std::vector<BudgetObjection> budgets;
  std::vector<std::string> refusals;  // of pods that controllers want
  std::vector<std::string> problems;  // why it does not work
  std::vector<std::string> notes;
  int plays = 0, good_plays = 0;         // the rest is of the first play that has failed, or else of the first
  std::vector<WhatIfAnswer> failures;    // one for each of --each-node and --each-zone
  std::string failed_kind, failed_name;  // in those: "node" or "zone", and its name
  std::string page;

  [[nodiscard]] std::size_t nodes_after() const { return nodes_before + added.size() - removed.size() - spare.size(); }
  [[nodiscard]] bool is_fine() const { return problems.empty(); }
  [[nodiscard]] bool depends_on_chance() const { return good_plays > 0 && good_plays < plays; }
};

// whatif.cpp. `dump` must be settled. 400 for a node or zone that it lacks, and for a manifest that is refused.
Result<WhatIfAnswer> answer_what_if(Dump dump, const WhatIfQuestion& question, const Spectator& spectator);

// node_changes.cpp.
Result<NodeAddition> parse_node_addition(std::string_view text);
Result<std::vector<std::string>> add_copied_nodes(Dump& dump, const WhatIfQuestion& question);
api::StringMap zones_by_node(const Dump& dump);
Result<std::map<std::string, Removal>> removed_nodes(const api::StringMap& zones, const WhatIfQuestion& question);

// applied_manifests.cpp. Reduces the manifests as an import would, and prepares the dump for their three-way merge.
struct Release {
  nlohmann::json written, reduced;
  bool rolls_out = false;
};
Result<std::vector<Release>> prepare_releases(Dump& dump, const WhatIfQuestion& question,
                                              std::vector<std::string>& notes);

// real_conditions.cpp. Puts back what an import smooths over, or names it: sidecars, pods that are not Ready, disks.
void restore_real_conditions(Dump& dump, std::vector<Release>& releases, std::vector<std::string>& notes);

// fewest_nodes.cpp. Which nodes are worth a drain, by a trial on a copy of the scheduler's cache.
struct SpareNodes {
  std::vector<std::string> likely, others;
};
SpareNodes guess_spare_nodes(scheduler::Cache& cache, const std::string& config, KubernetesRelease release,
                             const std::set<std::string>& candidates, const std::vector<std::string>& added);

// answer_formats.cpp. The text lists at most `limit` pods of each sort.
std::string what_if_text(const WhatIfAnswer& answer, std::size_t limit);
nlohmann::ordered_json what_if_json(const WhatIfAnswer& answer);

// "namespace/name" of an object of a dump.
std::string names_in_dump(const nlohmann::json& object);

}  // namespace kubeloop::simulator
