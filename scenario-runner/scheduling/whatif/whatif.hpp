// `kubeloop whatif`: changes the dump of a cluster, lets the scheduler place the pods that this leaves without a node,
// and says what comes of it. All other pods stay where they are.
#pragma once
#include <nlohmann/json.hpp>

#include <map>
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

struct WhatIfQuestion {
  std::set<std::string> removed_nodes, removed_zones;
  std::vector<NodeAddition> additions;
  std::vector<nlohmann::json> manifests;
  bool wants_fewest_nodes = false;
  std::string config;  // the text of a valid KubeSchedulerConfiguration; "" = the defaults
};

struct PodFate {
  enum class Origin : std::uint8_t { kRemovedNode, kNew, kPending, kEvicted };
  Origin origin = Origin::kPending;
  std::string from, to;  // nodes; `to` is "" if it has none
  std::string why;       // it has none
  std::set<std::string> victims;
  bool has_controller = true;
};

struct BudgetObjection {
  std::string budget;  // "namespace/name"
  std::int64_t leaving = 0, allowed = 0, homeless = 0;
  // Otherwise the pods must only leave a few at a time.
  bool blocks() const { return allowed == 0 || homeless >= allowed; }
};

struct WhatIfAnswer {
  std::size_t nodes_before = 0;
  std::vector<std::string> added, removed, spare;  // nodes; --fewest-nodes has found the last
  std::map<std::string, PodFate> pods;             // by "namespace/name"
  std::vector<BudgetObjection> budgets;
  std::vector<std::string> refusals;  // of pods that the manifests' controllers want
  std::vector<std::string> notes;

  std::size_t nodes_after() const { return nodes_before + added.size() - removed.size() - spare.size(); }
  // No pod that ran or is new is without a node, and no budget blocks.
  bool is_fine() const;
};

// whatif.cpp. `dump` must be settled. 400 for a node or zone that it lacks, and for a manifest that is refused.
Result<WhatIfAnswer> answer_what_if(Dump dump, const WhatIfQuestion& question, const Spectator& spectator);

// node_changes.cpp. Both return the names of the nodes. The pods of a removed node get kWasOnAnnotation.
Result<NodeAddition> parse_node_addition(std::string_view text);
Result<std::vector<std::string>> add_copied_nodes(Dump& dump, const WhatIfQuestion& question);
Result<std::vector<std::string>> remove_nodes(Dump& dump, const WhatIfQuestion& question,
                                              const std::vector<std::string>& added);

// applied_manifests.cpp. Lets the API server and the controllers make the pods of the manifests, and puts them into
// the dump, in the place of those that the same workloads had. Returns their keys, "namespace/name".
Result<std::set<std::string>> apply_manifests(Dump& dump, std::vector<nlohmann::json> manifests, WhatIfAnswer& answer);

// fewest_nodes.cpp. Removes node after node from the cache, small and empty ones first, where the scheduler finds room
// for its pods elsewhere. Those in `answer.added` go first. Fills in `spare` and the pods that move.
void remove_spare_nodes(scheduler::Cache& cache, const std::string& config, const std::function<bool()>& has_quit,
                        WhatIfAnswer& answer);

// budgets.cpp. The disruption budgets of a dump with the pods that they protect.
struct ProtectedPods {
  std::string budget;
  std::int64_t allowed = 0;
  std::set<std::string> pods;
};
std::vector<ProtectedPods> protected_pods(const Dump& dump);
std::vector<BudgetObjection> find_objections(const std::vector<ProtectedPods>& budgets,
                                             const std::map<std::string, PodFate>& pods);

// answer_formats.cpp. The text lists at most `limit` pods of each sort.
std::string what_if_text(const WhatIfAnswer& answer, std::size_t limit);
nlohmann::ordered_json what_if_json(const WhatIfAnswer& answer);

// "namespace/name" of an object of a dump.
std::string names_in_dump(const nlohmann::json& object);

}  // namespace kubeloop::simulator
