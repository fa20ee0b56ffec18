// Plays what an imported watch has seen on a cluster in virtual time: objects arrive, change and leave at their times.
#pragma once
#include <map>
#include <string>
#include <vector>

#include "clusters/cluster/virtual_cluster.hpp"
#include "clusters/spec/start_state.hpp"

namespace kubeloop::simulator {

// It must observe the cluster from its start.
class Timeline final : public Observer {
 public:
  explicit Timeline(std::vector<TimedChange> changes);

  Duration length() const { return changes_.empty() ? Duration::zero() : changes_.back().after; }
  // Returns after the last change. Times count from the start of the clock.
  awaitable<Result<void>> play(const Env* env, VirtualCluster* cluster);

  void committed(const apiserver::Change& change, Instant at) override;

 private:
  std::vector<TimedChange> changes_;
  std::map<std::string, apiserver::Change> stored_;  // for each key of `changes_`; revision 0 while it is absent
};

}  // namespace kubeloop::simulator
