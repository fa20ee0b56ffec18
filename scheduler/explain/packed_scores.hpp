// A ScoreTable that outlives its snapshot, in a tenth of the memory: the scheduler keeps thousands of them.
#pragma once
#include <string>
#include <vector>

#include "scheduler/schedule_pod.hpp"

namespace kubeloop::scheduler {

class PackedScores {
 public:
  PackedScores() = default;
  explicit PackedScores(const ScoreTable& table);

  std::size_t node_count() const { return node_count_; }
  std::vector<std::string> node_names() const;
  ScoreTable table() const;  // its `nodes` are null

 private:
  std::size_t node_count_ = 0;
  std::vector<ScoreTable::Column> columns_;
  std::string names_, numbers_;
};

}  // namespace kubeloop::scheduler
