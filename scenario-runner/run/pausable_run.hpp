// A run in virtual time that its owner advances piece by piece. While it pauses, the process can be forked, and each
// copy can continue differently.
#pragma once
#include <functional>
#include <memory>

#include "scenario-runner/run/run_scenario.hpp"

namespace kubeloop::simulator {

class PausableRun {
 public:
  // The arguments must outlive it. It uses kubeloop's own scheduler. Unless it is finished, its end aborts the run.
  PausableRun(const Scenario& scenario, const VirtualRunOptions& options, AtEnd at_end = nullptr);
  ~PausableRun();
  PausableRun(const PausableRun&) = delete;
  PausableRun& operator=(const PausableRun&) = delete;

  // Runs until something in the run sets `is_paused`. False if the run is over first.
  bool run_until(const bool& is_paused);
  // Runs to the end, and stops the cluster. Only once.
  RunReport finish();

 private:
  struct Running;

  RunReport report_;
  std::unique_ptr<Running> running_;  // null if it could not start, or is finished
};

}  // namespace kubeloop::simulator
