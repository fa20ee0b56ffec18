// Sees every attempt of one run. It lets the side that leads decide, notes that decision, and in lockstep asks the
// other side too.
#pragma once
#include <map>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

#include "features/scheduling/regression/binding_guard.hpp"
#include "features/scheduling/regression/coverage.hpp"
#include "features/scheduling/regression/deciders.hpp"
#include "features/scheduling/regression/outcome_meter.hpp"

namespace kubeloop::simulator {

class Recorder {
 public:
  // `program` decides in the place of our scheduler; `follower` is B. Both may be null, and must outlive this.
  Recorder(RecordedRun run, const RecordOptions& options, Decider* program, Decider* follower);

  void review(const scheduler::Attempt& attempt, scheduler::Verdict& verdict);
  // At the end of the steps. `configurations` are those of the sides.
  void measure(const scheduler::Cache& cache, Instant now, const std::vector<nlohmann::json>& configurations);
  RecordedRun finish(const std::set<std::string>& served);

  OutcomeMeter& meter() { return meter_; }
  Coverage& coverage() { return coverage_; }
  BindingGuard& guard() { return guard_; }

 private:
  using Decisions = std::unordered_map<std::string_view, const PodDecision*>;  // by pod

  Choice follow_recording(const scheduler::Attempt& attempt, scheduler::Verdict& verdict, const Choice& b);
  bool is_early(const scheduler::Attempt& attempt, const PodDecision& recorded, const Choice& b);
  bool evicts_as_recorded(const scheduler::Attempt& attempt, const PodDecision& recorded, const Choice& b);
  static Choice take(scheduler::Verdict& verdict, Choice choice);
  // Whether they agree. `recorded` is A's decision, if A is a recording.
  bool compare(const scheduler::Attempt& attempt, const Choice& a, const Choice& b, Decider* b_decider,
               const PodDecision* recorded);
  void note(const scheduler::Attempt& attempt, const Choice& choice, std::size_t number);
  void add_missed_pods();
  // `decider` is null for our own scheduler.
  void check_binding(const scheduler::Attempt& attempt, const Choice& choice, const Decider* decider, bool leads);

  RecordedRun run_;
  const RecordOptions& options_;
  Decider *program_, *follower_;
  Decisions rivals_, leading_;
  PodNames names_;
  Coverage coverage_;
  std::vector<Instant> first_attempts_;            // like run_.pods
  std::set<std::size_t> homeless_;                 // positions in run_.pods
  std::map<std::size_t, Divergence> divergences_;  // by such a position
  OutcomeMeter meter_;
  BindingGuard guard_;
  std::set<std::string> plugin_names_;
};

}  // namespace kubeloop::simulator
