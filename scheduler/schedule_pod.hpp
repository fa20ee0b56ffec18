// The scheduling decision: which node a pod is assigned to, or why it fits on none. Pure: the same profile, snapshot,
// pod, start index and random numbers give the same verdict. Equivalent to Kubernetes' schedulePod with a parallelism
// of 1.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "libs/base/rng.hpp"
#include "scheduler/framework/profile.hpp"

namespace kubeloop::scheduler {

// The unweighted scores of the feasible nodes: one row per node, one column per plugin. Empty if fewer than two nodes
// were feasible.
struct ScoreTable {
  struct Column {
    std::string_view plugin;
    std::int64_t weight;
  };
  std::vector<Column> columns;
  std::vector<const NodeInfo*> nodes;
  std::vector<std::int64_t> raw_scores, scores;  // before and after normalising; column after column
  std::vector<std::int64_t> totals;              // weighted sum for each node

  std::int64_t score(std::size_t node, std::size_t column) const { return scores[column * nodes.size() + node]; }
  std::int64_t raw_score(std::size_t node, std::size_t column) const {
    return raw_scores[column * nodes.size() + node];
  }
};

struct Verdict {
  enum class Outcome {
    kScheduled,
    kUnschedulable,  // rejected by plugins; `message` is shown to the user
    kError,          // a plugin failed
  };
  Outcome outcome = Outcome::kError;
  std::string node;            // the chosen node, for kScheduled
  std::string message;         // for the other outcomes
  std::size_t node_count = 0;  // nodes in the snapshot
  std::size_t feasible_count = 0;
  std::size_t next_start = 0;          // start index for the next pod's search
  bool is_nomination_cleared = false;  // status.nominatedNodeName must be removed
  Diagnosis diagnosis;                 // points into the snapshot
  Preemption preemption;               // for kUnschedulable; points into the snapshot
  std::vector<ApiWrite> writes;        // for kUnschedulable: what PostFilter plugins want written
  ScoreTable scores;
  CycleState state;  // for Reserve, Permit and binding

  // The nodes that share the highest total, if there are several.
  std::vector<std::string> tied() const;
};

class ExtenderRound;

// Filters nodes in snapshot order from index `start` until enough are feasible (nodes_to_find), scores them, and takes
// the one with the highest total. A single feasible node is not scored. Among equals it takes the one that v1.35 takes:
// the root of a binary heap of the feasible nodes, which is the first node if that is one of them. `rng` says where
// preemption begins its search. If `extenders` has an open call afterwards, the verdict is void.
Verdict schedule_pod(const Profile& profile, const Snapshot& snapshot, const PodInfo& pod, Rng& rng, std::size_t start,
                     ExtenderRound* extenders = nullptr);

// How many feasible nodes to find before the search stops: all of them below 100 nodes; otherwise `percentage` of them,
// but at least 100. A `percentage` of 0 means 50 % minus 1 % per 125 nodes, at least 5 %. Source:
// numFeasibleNodesToFind.
std::size_t nodes_to_find(std::size_t node_count, int percentage);

}  // namespace kubeloop::scheduler
