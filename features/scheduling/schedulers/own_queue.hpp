// Lets a scheduler that is a program of its own run its own queue on a replay: it sees all waiting pods and the
// cluster's changes, and what it writes stays. This tests its queueSort, its queueing hints and Permit.
#pragma once
#include <functional>
#include <string>
#include <vector>

#include "clusters/spec/program_launch.hpp"
#include "features/scheduling/import/import.hpp"

namespace kubeloop::simulator {

inline constexpr std::size_t kMaxOwnQueuePods = 1000;  // that arrive at one moment

struct QueueStep {
  std::int64_t second = 0;  // of the replay
  std::string verb;         // "tries" (for the first time), "binds" or "evicts"
  std::string pod, node;
  bool operator==(const QueueStep&) const = default;
};

struct QueueTrace {
  std::vector<QueueStep> steps;
  std::string cut;  // why it ends before the replay; "" if it does not
};

struct OwnQueueRun {
  ProgramLaunch launch;
  bool is_framework = false;  // it logs and behaves like kube-scheduler
  int moments = 0;            // with changes, the beginning included; later ones are not played
  std::function<bool()> has_quit;
};
Result<QueueTrace> run_own_queue(const StartState& start, const OwnQueueRun& run);

}  // namespace kubeloop::simulator
