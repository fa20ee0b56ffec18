// Follows the gangs among the pods of a run, to find those that are placed in part: some of their pods hold nodes,
// but fewer than the gang needs, and others wait. Pure.
#pragma once
#include <cstdint>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <set>
#include <string>
#include <unordered_map>

#include "scheduler/framework/pod_info.hpp"

namespace kubeloop::simulator {

// A GPU is an extended resource with "gpu" in its name.
bool is_gpu_resource(const std::string& name);
std::int64_t gpus_in(const scheduler::ResourceAmounts& amounts);

// The pod's gang with a digest of its requests, "NAMESPACE/GROUP:1a2b", so that a launcher is not taken for one of the
// workers. "" if it is in no gang.
std::string peers_of(const scheduler::PodInfo& pod);

class PodGroups {
 public:
  // Takes the minimum size of a gang from a PodGroup, and ignores other kinds. A gang for which neither a PodGroup nor
  // its pods state a minimum needs all its pods.
  void note_object(const nlohmann::json& object);
  // The scheduler tries the pod. It waits until end_wait().
  void note_waiting(const scheduler::PodInfo& pod);
  void end_wait(const std::string& uid);
  // `sign` is 1 when the pod comes to a node, and -1 when it leaves.
  void count_placed(const scheduler::PodInfo& pod, int sign);

  struct Partial {
    std::set<std::string> groups;
    std::int64_t gpus = 0;  // that they hold
  };
  Partial partial() const;
  // Whether no pod has belonged to a gang.
  bool is_empty() const { return groups_.empty(); }

 private:
  struct Group {
    std::int64_t placed = 0;
    std::int64_t gpus = 0;
  };
  std::map<std::string, Group> groups_;
  std::map<std::string, std::int64_t> minimums_;
  std::unordered_map<std::string, std::string> waiting_;  // the group, by the pod's uid
};

}  // namespace kubeloop::simulator
