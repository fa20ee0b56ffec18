// Joins the accounts of all scenarios of a diff, and finds the configured parts without work. Declared in
// recording.hpp.
#include <algorithm>
#include <iterator>

#include "features/scheduling/regression/recording.hpp"

namespace kubeloop::simulator {
namespace {

// In lockstep, the run of A has asked B too.
const RecordedRun* run_of_candidate(const RunDifference& run) {
  return run.b != nullptr ? run.b : run.a;
}

// An extender counts as idle only if it is that in every scenario.
std::vector<LeftOut> extenders_idle_in_all(const std::vector<RunDifference>& runs, const RecordedRun& own) {
  std::vector<LeftOut> entries = own.idle_extenders;
  for (const RunDifference& other : runs) {
    for (const RecordedRun* side : {other.a, other.b}) {
      if (side == nullptr || side->scenario == own.scenario || !side->settings.contains(scheduling::kExtendersSetting))
        continue;
      std::erase_if(entries, [side](const LeftOut& entry) {
        return std::ranges::count(side->idle_extenders, entry.subject, &LeftOut::subject) == 0;
      });
    }
  }
  return entries;
}

}  // namespace

void note_idle_parts(std::vector<RunDifference>& runs) {
  scheduling::Reach reach;
  scheduling::ChangedDecisions changed;
  for (const RunDifference& run : runs) {
    for (const RecordedRun* side : {run.a, run.b}) {
      if (side != nullptr) reach.add(side->reach);
    }
    changed.has_any |= run.has_changes();
    for (const PodDifference& change : run.changed) changed.plugins.insert(change.plugin);
  }
  for (RunDifference& run : runs) {
    if (run.a == nullptr) continue;
    const RecordedRun& candidate = *run_of_candidate(run);
    reach.served = candidate.reach.served;
    run.left_out = extenders_idle_in_all(runs, candidate.idle_extenders.empty() ? *run.a : candidate);
    std::vector<std::string> settings = run.settings;
    if (!run.left_out.empty()) std::erase(settings, scheduling::kExtendersSetting);
    std::ranges::move(scheduling::idle_profiles(reach), std::back_inserter(run.left_out));
    std::ranges::move(scheduling::idle_settings(reach, settings, changed), std::back_inserter(run.left_out));
  }
}

}  // namespace kubeloop::simulator
