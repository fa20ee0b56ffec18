// Counts the pods of each owner while steps are skipped, so that the chart of a rollout still has its course. Pure.
#pragma once
#include <map>
#include <string>
#include <utility>

#include "features/web/stage/step.hpp"

namespace kubeloop::simulator {

class PodTally {
 public:
  void take(const StageStep& step);
  // {UID of an owner: [pods, ready ones]}, without Terminating pods. Null if nothing is new, or if it is too soon.
  [[nodiscard]] nlohmann::json sample(WallTime now);

 private:
  void count(const std::string& key, int by);

  std::map<std::string, std::pair<std::string, bool>> pods_;  // by key: its owner, and whether it is ready
  std::map<std::string, std::pair<int, int>> owners_;
  std::map<std::string, std::pair<int, int>> sampled_;
  WallTime sampled_at_{};
  std::size_t bytes_ = 0;
};

}  // namespace kubeloop::simulator
