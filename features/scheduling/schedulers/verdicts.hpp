// Puts what another scheduler has answered into the form of our own verdicts, and such a verdict into the place of
// ours. Pure.
#pragma once
#include <map>
#include <set>
#include <string>
#include <vector>

#include "features/scheduling/schedulers/score_log.hpp"
#include "scheduler/review.hpp"

namespace kubeloop::simulator {

// For Steering::pause_after_plans, whenever a program is asked.
inline constexpr Duration kPauseAfterPlans = std::chrono::milliseconds(50);

struct SchedulerAnswer {
  std::string node;                                // "" = refused. With victims: where the pod goes when they are gone
  std::string message;                             // of a refusal
  bool keeps_nomination = false;                   // of a refusal
  std::vector<std::string> victims;                // their uids
  std::map<std::string, std::string> allocations;  // status.allocation as JSON, by "namespace/name" of the claim
  LoggedScores scores;
};

// It points into the snapshot, and into `plugin_names`, to which it adds. Its scores include their weights, which are
// given as 0.
scheduler::Verdict verdict_of_answer(const SchedulerAnswer& answer, const scheduler::Attempt& attempt,
                                     std::set<std::string>& plugin_names);
scheduler::Verdict refusing_verdict(std::string message);

// Of `own`, there stays what our plugins need to bind the pod, and where the next search begins.
void adopt_verdict(scheduler::Verdict& own, scheduler::Verdict other);

}  // namespace kubeloop::simulator
