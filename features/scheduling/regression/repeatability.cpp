// Runs the sides of a diff again, and compares each with itself.
#include "features/scheduling/regression/repeatability.hpp"

#include <fmt/format.h>

#include <array>
#include <optional>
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
  if (!difference.problem.empty() || !difference.illegal.empty() || have_same_decisions(*difference.a, *difference.b))
    return {};
  const auto a_repeats = is_baseline_repeatable(*difference.a, runs, a);
  if (!a_repeats) return failure(a_repeats.error());
  if (*a_repeats == false || difference.b->is_repeatable == false) {
    if (*a_repeats != true) difference.doubt = "two runs of the same program differ";
    return {};
  }
  bool b_repeats = true;
  for (int run = 1; b && run < runs; ++run) {
    const auto next = b();
    if (!next) return failure(next.error());
    if (have_same_decisions(*difference.a, *next)) {
      difference.doubt = "another run of B agrees with A";
      return {};
    }
    b_repeats = b_repeats && have_same_decisions(*difference.b, *next);
  }
  if (b_repeats) return {};
  if (*a_repeats == true) {
    difference.untested.emplace_back("B's exact figures: its runs differ from each other, and all differ from A");
  } else {
    difference.doubt = "two runs of B differ";
  }
  return {};
}

Result<void> check_lockstep_repeatability(RunDifference& difference, int runs, const RunAgain& both) {
  if (difference.changed.empty() || !difference.queue_change.empty()) return {};
  if (!difference.problem.empty() || !difference.illegal.empty()) return {};
  for (int run = 1; both && run < runs && difference.doubt.empty(); ++run) {
    auto next = both();
    if (!next) return failure(next.error());
    const SchedRecording recording = {std::move(*next)};
    if (!compare_in_lockstep(recording).front().differs()) difference.doubt = "in another run, no pod changed";
  }
  return {};
}

Result<void> add_further_runs(RecordedRun& first, int runs, const RunFurther& further) {
  while (std::ssize(first.further) + 1 < runs && first.outcome && !first.is_exact()) {
    if (!first.failure.empty() || first.illegal.count > 0) break;
    const int number = static_cast<int>(first.further.size()) + 1;
    auto next = further(number);
    if (!next) return failure(next.error());
    const std::string which = fmt::format(", in run {} with seed {}", number + 1, next->seed);
    if (!next->failure.empty()) first.failure = next->failure + which;
    if (next->illegal.count > 0) first.illegal = {next->illegal.count, next->illegal.first + which};
    if (first.has_jobs() && !first.is_repeatable) first.is_repeatable = have_same_decisions(first, *next);
    if (!next->outcome || first.is_exact()) break;
    first.further.push_back({.figures = std::move(next->outcome->figures), .batch = std::move(next->outcome->batch)});
  }
  return {};
}

}  // namespace kubeloop::simulator
