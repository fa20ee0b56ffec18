// Notes during a run what it could have tested but has not, so that "the same decisions" is not taken for more than it
// is.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include <map>
#include <set>
#include <string>
#include <vector>

#include "scheduler/review.hpp"

namespace kubeloop::simulator {

class Coverage {
 public:
  // Every pod, when it first exists.
  void note_pod(const std::string& scheduler_name, bool has_node, bool is_pinned);
  void note_attempt(const scheduler::PodInfo& pod, const scheduler::Verdict& verdict, bool is_first);
  // Call it at the end. `configuration` is a KubeSchedulerConfiguration.
  void note_resources(const nlohmann::json& configuration, const scheduler::Snapshot& snapshot);

  // `served` are the scheduler names of the run's profiles.
  std::vector<std::string> untested(const std::set<std::string>& served) const;

 private:
  struct Pods {
    std::size_t placed = 0, waiting = 0, tried = 0;
  };

  std::map<std::string, Pods> by_scheduler_;
  std::size_t pinned_ = 0;
  std::set<std::string, std::less<>> scoring_, deciding_;  // plugins; the latter have told nodes apart
  std::set<std::string> missing_resources_;
};

}  // namespace kubeloop::simulator
