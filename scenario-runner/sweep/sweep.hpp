// Runs many scenarios with many seeds in parallel (a sweep). Each worker is a process of its own, so that a crash
// counts as a failed run and the sweep continues. The parent process distributes the runs and collects their results.
#pragma once
#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <vector>

#include "scenario-runner/run/run_scenario.hpp"
#include "scenario-runner/sweep/shard.hpp"

namespace kubeloop::simulator {

struct SweepOptions {
  std::uint64_t first_seed = 1;
  std::uint64_t seeds = 20;  // per scenario
  Shard shard;               // of the seeds
  bool shuffles = false;     // the order of ready tasks is drawn from the seed too
  bool draws_faults = false;
  std::set<FaultArea> fault_areas;
  bool is_twice = false;  // make each run twice and require equal reports
  bool plays_all_heartbeats = false;
  Fidelity fidelity = Fidelity::kDirect;
  Medium medium = Medium::kMemory;
  int workers = 0;              // 0: one per core
  bool stops_at_first = false;  // per scenario: skip the remaining seeds once one has failed
  std::function<bool()> has_quit;  // then the sweep ends at once, with the runs that are complete; may be null
};

// One run that did not pass.
struct SweepFailure {
  std::size_t scenario = 0;  // index into the given scenarios
  std::uint64_t seed = 0;
  Verdict verdict = Verdict::kPassed;
  std::string message;
  std::string violation;  // name of the violated checker, if there is one
  std::vector<std::string> causes;
};

struct SweepResult {
  std::uint64_t runs = 0;
  std::uint64_t faults = 0;
  Duration virtual_time{};
  std::uint64_t loop_steps = 0;
  std::vector<std::pair<std::size_t, std::uint64_t>> passes;  // scenario and seed, ordered
  std::map<std::pair<std::size_t, std::string>, std::uint64_t> skipped;  // runs, by scenario and step or check
  std::vector<SweepFailure> failures;  // ordered by scenario and seed

  Verdict verdict() const;  // the worst of all runs
};

// The options of a single run of the sweep.
VirtualRunOptions options_of(const SweepOptions& options, std::uint64_t seed);
// After each run, calls `progress` with the numbers of finished runs, of all runs and of failed runs. The process must
// have a single thread, because the workers are forked. Fails with 500 when no worker can be started.
Result<SweepResult> sweep(const std::vector<Scenario>& scenarios, const SweepOptions& options,
                          const std::function<void(std::uint64_t, std::uint64_t, std::size_t)>& progress);

// Makes the run that the sweep would make with this seed, in this process.
RunReport run_once(const Scenario& scenario, const SweepOptions& options, std::uint64_t seed);

}  // namespace kubeloop::simulator
