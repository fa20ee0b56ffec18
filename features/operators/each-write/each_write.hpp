// `kubeloop run --fault-each-write`: runs a scenario without faults, then again with one fault at one write of a
// program, for each fault and write, and compares the objects at the end and the numbers of creations. Real time; each
// run has a new cluster.
#pragma once
#include "scenario-runner/run/run_scenario.hpp"

namespace kubeloop::simulator {

struct FaultPoint {
  std::string fault;        // "kill"; in a selection, "" means all
  std::uint64_t write = 0;  // from 1; in a selection, 0 means all

  [[nodiscard]] std::string text() const { return fault + ":" + std::to_string(write); }
};
// Parses "kill:3,stale,5". 400 names the known faults.
Result<std::vector<FaultPoint>> parse_fault_points(const std::string& text);

struct PointResult {
  FaultPoint point;                  // without a fault for the first run
  std::string request;               // the write at which the fault began; "" if this run did not have it
  std::string missed_change;         // what that write would have changed, if anything
  std::string fewer_creations;       // than without faults, in words; "" if there were not
  bool has_hit = false;              // false also for a stale cache of a resource that the program does not watch
  bool is_nothing_selected = false;  // that is all that is wrong with the first run
  RunReport report;                  // a difference from the runs without faults is a failed check
};

struct EachWriteOptions {
  RealRunOptions run;
  std::string program;               // one of the scenario's
  std::vector<FaultPoint> selected;  // none: all
  int workers = 1;
  // Gets the result of the runs without faults first. Only if that has passed, those of the points follow.
  std::function<void(PointResult)> on_result;
  std::function<void(const std::string&)> on_note;
};

// Both arguments must outlive it.
awaitable<void> fault_each_write(const Env& env, boost::asio::io_context& context, const Scenario& scenario,
                                 const EachWriteOptions& options);

}  // namespace kubeloop::simulator
