// Runs the sides of a diff again, and compares each with itself.
#include "features/scheduling/regression/repeatability.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <set>
#include <string>
#include <utility>

namespace kubeloop::simulator {
namespace {

// Nothing if that is not known.
Result<std::optional<bool>> is_baseline_repeatable(const RecordedRun& first, int runs, const RunAgain& again) {
  if (!again) {
    const bool is_built_in = first.decided_by == DecidedBy::kKubeloop && !(first.outcome && first.outcome->batch);
    return is_built_in ? std::optional(true) : first.is_repeatable;
  }
  for (int run = 1; run < runs; ++run) {
    const auto next = again();
    if (!next) return failure(next.error());
    if (!have_same_decisions(first, *next)) return std::optional(false);
  }
  return runs > 1 ? std::optional(true) : std::nullopt;
}

}  // namespace

bool have_same_decisions(const RecordedRun& first, const RecordedRun& second) {
  std::array<SchedRecording, 2> sides = {SchedRecording{first}, SchedRecording{second}};
  sides[1].front().scenario = first.scenario;
  RunDifference difference = compare_recordings(sides[0], sides[1]).front();
  difference.queue_change.clear();  // record_own_queue() has its own second run
  return !difference.has_changes();
}

Result<void> check_repeatability(RunDifference& difference, int runs, const RunAgain& a, const RunAgain& b) {
  if (!difference.differs() || !difference.problem.empty() || have_same_decisions(*difference.a, *difference.b))
    return {};
  const auto a_repeats = is_baseline_repeatable(*difference.a, runs, a);
  if (!a_repeats) return failure(a_repeats.error());
  if (*a_repeats == false || difference.b->is_repeatable == false) {
    if (*a_repeats != true) difference.unrepeatable = "not repeatable: two runs of the same program differ";
    return {};
  }
  bool b_repeats = true;
  for (int run = 1; b && run < runs; ++run) {
    const auto next = b();
    if (!next) return failure(next.error());
    if (have_same_decisions(*difference.a, *next)) {
      difference.unrepeatable = "not repeatable: another run of B agrees with A";
      return {};
    }
    b_repeats = b_repeats && have_same_decisions(*difference.b, *next);
  }
  if (b_repeats) return {};
  if (*a_repeats == true) {
    difference.untested.emplace_back("B's exact figures: its runs differ from each other, and all differ from A");
  } else {
    difference.unrepeatable = "not repeatable: two runs of B differ";
  }
  return {};
}

Result<void> check_lockstep_repeatability(RunDifference& difference, int runs, const RunAgain& both) {
  if (difference.changed.empty() || !difference.problem.empty() || !difference.queue_change.empty()) return {};
  std::set<std::string> always;
  for (const auto& change : difference.changed) always.insert(change.pod());
  for (int run = 1; both && run < runs && !always.empty(); ++run) {
    auto next = both();
    if (!next) return failure(next.error());
    const SchedRecording recording = {std::move(*next)};
    const auto again = compare_in_lockstep(recording);
    std::erase_if(always, [&again](const std::string& pod) {
      return std::ranges::count(again.front().changed, pod, &PodDifference::pod) == 0;
    });
  }
  if (always.empty()) difference.unrepeatable = "not repeatable: in another run, none of these pods changed";
  return {};
}

}  // namespace kubeloop::simulator
