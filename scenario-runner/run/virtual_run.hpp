// Runs the phases of one run in virtual time: the cluster starts, the steps run while faults are active, the faults are
// healed, and the cluster comes to rest. Used by run_in_virtual_time only.
#pragma once
#include "clusters/cluster/fault_driver.hpp"
#include "clusters/cluster/virtual_cluster.hpp"
#include "clusters/flow/flow_record.hpp"
#include "clusters/flow/object_record.hpp"
#include "clusters/observe/checkers.hpp"
#include "libs/base/task_group.hpp"
#include "scenario-runner/run/run_scenario.hpp"
#include "scenario-runner/run/timeline.hpp"

namespace kubeloop::simulator {

class VirtualRun {
 public:
  // All arguments must outlive the run.
  VirtualRun(SimLoop& loop, const Env& env, VirtualCluster& cluster, Checkers& checkers, ObjectRecord& objects,
             const Scenario& scenario, const VirtualRunOptions& options, RunReport& report, AtEnd at_end);

  // Does the whole run. At the end it stops the readers and then the cluster, also after an exception and when the run
  // is aborted.
  awaitable<void> drive();
  bool is_done() const { return is_done_; }
  // It is played before the first step, and must outlive the run.
  void set_timeline(Timeline& timeline) { timeline_ = &timeline; }

 private:
  awaitable<void> run_phases();
  // Begins the faults and returns when they must be healed; nothing = there are none.
  std::optional<Instant> begin_faults();
  awaitable<void> heal_at(Instant at);
  // Waits until the cluster is at rest, then checks that it stays quiet. Sets the verdict when it does not come to
  // rest.
  awaitable<void> wait_for_rest(Instant deadline);
  void fill_report();

  const Env& env_;
  VirtualCluster& cluster_;
  Checkers& checkers_;
  const Scenario& scenario_;
  const VirtualRunOptions& options_;
  RunReport& report_;
  AtEnd at_end_;
  Timeline* timeline_ = nullptr;
  Env observer_env_;  // for tasks that only observe
  FlowRecord flow_;
  ObjectRecord& objects_;
  FaultDriver faults_;
  TaskGroup readers_;
  TaskGroup healing_;
  std::vector<StepOutcome> begun_steps_;  // also when the run is aborted
  bool is_report_filled_ = false;
  bool is_done_ = false;
};

}  // namespace kubeloop::simulator
