// The parts of spec.cluster that the clusters themselves need: pools of nodes, and components that are off or have
// their own flags. Plain data, shared by scenario.hpp and simulator/cluster/, which must not depend on scenarios.
#pragma once
#include <functional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "libs/api/views/meta.hpp"
#include "libs/api/views/node.hpp"

namespace kubeloop::scheduler {
struct PodInfo;
struct Verdict;
}  // namespace kubeloop::scheduler

namespace kubeloop::simulator {

// `count` equal nodes, named NAME-1 to NAME-count.
struct NodePool {
  std::string name;
  int count = 0;
  std::vector<std::string> zones;  // assigned to the nodes in turn; may be empty
  std::string region;
  api::StringMap capacity;  // replaces the default capacity per resource
  api::StringMap labels;
  std::vector<api::Taint> taints;
};

// Name without leading dashes, and value: {"node-monitor-period", "1s"}.
using Flag = std::pair<std::string, std::string>;

struct ComponentSetup {
  bool is_off = false;  // not running until a step starts it
  std::vector<Flag> flags;
  std::string config;  // scheduler only: the text of a valid KubeSchedulerConfiguration; "" = the defaults
};

// The objects of another cluster, with which this one begins (simulator/import/).
struct StateFile {
  std::string path;                   // "" = the cluster begins empty
  std::set<std::string> rescheduled;  // the pods of these schedulers begin without a node
};

// Called with every decision of the scheduler, in virtual time.
using OnDecision = std::function<void(const scheduler::PodInfo&, const scheduler::Verdict&)>;

}  // namespace kubeloop::simulator
