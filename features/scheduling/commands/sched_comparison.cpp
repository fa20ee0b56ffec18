// Obtains the runs of both sides, and has them compared and judged.
#include "features/scheduling/commands/sched_comparison.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "clusters/spec/program_launch.hpp"
#include "scenario-runner/language/job_trace.hpp"

namespace kubeloop::cli {
namespace {

using namespace simulator;

// A program that is not kube-scheduler may answer only once about each pod, which lockstep cannot work with.
constexpr Duration kPatienceWithLockstep = std::chrono::seconds(10);
// Chance may explain which node a pod gets. Without limits of the user, these say what it does not explain.
constexpr std::array kHarmLimits = {"pending>+0", "evictions>+0", "partial-groups>+0", "unfinished-jobs>+0"};

bool has_estimates(const std::vector<RunDifference>& runs) {
  return std::ranges::any_of(
      runs, [](const auto& run) { return std::ranges::any_of(run.changed, &PodDifference::is_estimated); });
}

bool places_any_pod(const RecordedRun& run) {
  return std::ranges::any_of(run.pods, [](const PodDecision& one) { return !one.node.empty(); });
}

bool is_run_here(const Side& side) {
  return side.recording.empty() && side.build.empty();
}

// Empty if its configuration is wrong, which its run will say.
std::set<std::string> names_served_by(const Side& side, const Scenario& scenario) {
  const auto setup = setup_of_side(side, scenario);
  return setup ? served_names(*setup).value_or(std::set<std::string>()) : std::set<std::string>();
}

}  // namespace

Result<Comparison::Differences> Comparison::run() {
  // Before anything runs.
  for (const auto& side : sides_) {
    if (!is_run_here(side)) continue;
    if (auto setup = setup_of_side(side, runs_.front().scenario); !setup) return failure(setup.error());
  }
  is_in_lockstep_ = command_.is_lockstep || can_use_lockstep();
  if (!sides_[0].recording.empty() || (command_.is_lockstep && !sides_[0].build.empty())) {
    if (auto obtained = obtain(sides_[0], {}, a_); !obtained) return failure(obtained.error());
  }
  if (command_.is_lockstep) return in_lockstep(sides_);
  is_in_lockstep_ = is_in_lockstep_ && std::ranges::none_of(a_, &RecordedRun::has_jobs);
  if (!is_in_lockstep_) return freely();
  std::array<Side, 2> sides = sides_;
  bool may_be_unable = false;
  for (Side& side : sides) {
    if (!side.program.line.contains("{kubeconfig}")) continue;
    side.program.patience = std::min(side.program.patience, kPatienceWithLockstep);
    may_be_unable = true;
  }
  auto differences = in_lockstep(sides);
  if (differences) {
    const auto added = add_outcomes(*differences);
    return added ? std::move(differences) : failure(added.error());
  }
  if (!may_be_unable || differences.error().reason() != "InternalError") return differences;
  terminal_.line("note: a program has not answered in lockstep, so each side runs by itself");
  is_in_lockstep_ = false;
  return freely();
}

Result<void> Comparison::obtain(const Side& side, const SchedRecording& other, SchedRecording& into) {
  const int runs_of_build = command_.limits.empty() && command_.runs == 0 ? 2 : command_.runs;
  auto recording = !side.recording.empty() ? load_recording(side.recording)
                   : side.build.empty()    ? record_here(runs_of(side), side, {.other = &other}, terminal_)
                                           : record_by_build(command_.selection, side, other, runs_of_build);
  if (!recording) return failure(recording.error());
  into = std::move(*recording);
  if (side.recording.empty()) return {};
  share_name_of_jobs(into);
  take_releases_of(into);
  return {};
}

// If each side is one replay of jobs, B gets A's name: `sched generate` names a scenario after its directory.
void Comparison::share_name_of_jobs(SchedRecording& loaded) {
  const auto is_one_replay = [](const SchedRecording& runs) { return runs.size() == 1 && runs.front().has_jobs(); };
  if (!is_one_replay(a_) || !is_one_replay(loaded)) return;
  loaded.front().scenario = a_.front().scenario;
  if (runs_.size() == 1 && sides_[1].build.empty() && job_trace_of(runs_.front().scenario) != nullptr)
    runs_.front().scenario.name = a_.front().scenario;
}

// A scenario that names no version runs with the one that its recording names.
void Comparison::take_releases_of(const SchedRecording& recording) {
  for (auto& run : runs_) {
    const RecordedRun* recorded = find_run(recording, run.scenario.name);
    if (recorded != nullptr && !run.scenario.release) run.scenario.release = recorded->release;
  }
}

// Two scenarios that are a side each are compared under the name of the first.
std::vector<SelectedRun> Comparison::runs_of(const Side& side) const {
  if (side.scenario.empty()) return runs_;
  SelectedRun own = runs_.at(&side == sides_.data() ? 0 : 1);
  own.scenario.name = runs_.front().scenario.name;
  return {std::move(own)};
}

// Runs one scenario once more, to see whether its programs repeat their decisions. Null if it has none.
RunAgain Comparison::again(const Side& side, const std::string& scenario, Counterpart counterpart) {
  for (const auto& run : runs_of(side)) {
    if (run.scenario.name != scenario) continue;
    const Side* follower = counterpart.follower;
    if (!runs_programs(side, run.scenario) && (follower == nullptr || !runs_programs(*follower, run.scenario))) break;
    Side own = side;
    own.own_queue = 0;
    counterpart.is_repetition = true;
    return [this, run, own, counterpart]() -> Result<RecordedRun> {
      auto recording = record_here({run}, own, counterpart, terminal_);
      return recording ? Result<RecordedRun>(std::move(recording->front())) : failure(recording.error());
    };
  }
  return nullptr;
}

Result<Comparison::Differences> Comparison::freely() {
  std::vector<OutcomeLimit> limits;
  limits.reserve(command_.limits.size());
  for (const auto& text : command_.limits) limits.push_back(parse_outcome_limit(text).value());
  auto& [side_a, side_b] = sides_;
  if (!limits.empty()) side_a.own_queue = side_b.own_queue = 0;  // no metric comes from that run
  auto done = side_a.recording.empty() ? obtain(side_a, {}, a_) : Result<void>();
  if (done) done = obtain(side_b, a_, b_);
  if (done) done = check_comparable(a_, b_);
  // Only now is it known which other nodes A should rate. A program might decide otherwise a second time.
  const bool can_repeat = side_a.recording.empty() && side_a.program.line.empty();
  if (done && can_repeat && has_estimates(compare_recordings(a_, b_))) done = obtain(side_a, b_, a_);
  if (!done) return failure(done.error());
  auto differences = compare_recordings(a_, b_);
  for (auto& one : differences) {
    if (one.a == nullptr || one.b == nullptr) continue;
    done = limits.empty() ? judge_changes(one) : judge_limits(one, limits);
    if (!done) return failure(done.error());
  }
  return differences;
}

Result<void> Comparison::judge_limits(RunDifference& difference, const std::vector<OutcomeLimit>& limits) {
  const std::array recorded = {&*std::ranges::find(a_, difference.scenario, &RecordedRun::scenario),
                               &*std::ranges::find(b_, difference.scenario, &RecordedRun::scenario)};
  const int usual = difference.jobs ? kUsualJobRuns : kMostUsualRuns;
  int most = command_.runs > 0 ? command_.runs : usual;
  for (std::size_t i = 0; i < sides_.size(); ++i) {
    const int kept = static_cast<int>(recorded.at(i)->further.size()) + 1;
    if (is_run_here(sides_.at(i)) || recorded.at(i)->is_exact()) continue;
    most = kept == 1 ? std::min(most, kRunsOfRound) : command_.runs > 0 ? std::min(most, kept) : kept;
  }
  // A metric that cannot be measured is refused before the further runs.
  auto done = apply_limits(difference, limits);
  for (int runs = 0; done && runs < most && difference.problem.empty() && difference.illegal.empty();) {
    runs = std::min(runs + kRunsOfRound, most);
    for (std::size_t i = 0; done && i < sides_.size(); ++i) {
      for (const auto& run : is_run_here(sides_.at(i)) ? runs_of(sides_.at(i)) : std::vector<SelectedRun>()) {
        if (run.scenario.name == difference.scenario)
          done = add_runs_here(*recorded.at(i), runs, run, sides_.at(i), terminal_);
      }
    }
    note_faults_of_sides(difference);
    if (done) done = apply_limits(difference, limits);
    if (difference.worst_limit() != LimitAnswer::kUnclear || difference.without_profile > 0) break;
  }
  // That keeps every limit on what placed pods take.
  const bool is_idle = places_any_pod(*difference.a) && !places_any_pod(*difference.b);
  if (is_idle && difference.problem.empty() && difference.worst_limit() != LimitAnswer::kBroken)
    difference.problem = "B places no pod";
  return done;
}

Result<void> Comparison::judge_changes(RunDifference& difference) {
  RunAgain repeat_a = again(sides_[0], difference.scenario, {});
  // Our own scheduler always repeats itself.
  if (!repeat_a && is_run_here(sides_[0])) repeat_a = [&difference] { return *difference.a; };
  const RunAgain repeat_b = again(sides_[1], difference.scenario, {.other = &a_});
  auto done = check_repeatability(difference, repetitions(), repeat_a, repeat_b);
  if (!done || difference.doubt.empty()) return done;
  std::vector<OutcomeLimit> limits;
  for (const char* text : kHarmLimits) {
    const OutcomeLimit limit = parse_outcome_limit(text).value();
    if (const auto [a, b] = figures_in(difference, *limit.figure); a && b && *b > *a) limits.push_back(limit);
  }
  if (!limits.empty()) done = judge_limits(difference, limits);
  std::erase_if(difference.limits, [](const LimitResult& result) { return result.answer != LimitAnswer::kBroken; });
  if (!difference.limits.empty()) difference.doubt.clear();
  return done;
}

bool Comparison::can_use_lockstep() const {
  if (!command_.limits.empty() || !sides_[0].build.empty() || !is_run_here(sides_[1])) return false;
  return std::ranges::all_of(runs_, [this](const SelectedRun& run) {
    if (job_trace_of(run.scenario) != nullptr) return false;
    // B would never be asked about the pods of a profile that A lacks.
    return !is_run_here(sides_[0]) ||
           std::ranges::includes(names_served_by(sides_[0], run.scenario), names_served_by(sides_[1], run.scenario));
  });
}

Result<Comparison::Differences> Comparison::in_lockstep(const std::array<Side, 2>& sides) {
  const auto& [side_a, side_b] = sides;
  const bool is_recorded = !is_run_here(side_a);
  std::vector<SelectedRun> selected = runs_;
  const Differences unmatched = is_recorded ? take_unmatched(selected) : Differences();
  const Side& driver = is_recorded ? side_b : side_a;
  const Counterpart counterpart = is_recorded ? Counterpart{.leader = &a_} : Counterpart{.follower = &side_b};
  auto runs = record_here(std::move(selected), driver, counterpart, terminal_);
  if (!runs) return failure(runs.error());
  both_ = std::move(*runs);
  if (auto checked = check_comparable(a_, both_); !checked) return failure(checked.error());
  auto differences = compare_in_lockstep(both_);
  for (auto& one : differences) {
    const RecordedRun* recorded = find_run(a_, one.scenario);
    if (recorded != nullptr && !recorded->failure.empty() && one.problem.empty())
      one.problem = "the scenario fails in A: " + recorded->failure;
    const auto checked = check_lockstep_repeatability(one, repetitions(), again(driver, one.scenario, counterpart));
    if (!checked) return failure(checked.error());
  }
  differences.insert(differences.end(), unmatched.begin(), unmatched.end());
  return differences;
}

// Leaves the runs that A has too.
Comparison::Differences Comparison::take_unmatched(std::vector<SelectedRun>& runs) const {
  Differences unmatched;
  for (const auto& run : a_) {
    const auto is_it = [&run](const SelectedRun& one) { return one.scenario.name == run.scenario; };
    if (std::ranges::none_of(runs, is_it)) unmatched.push_back({run.scenario, "only A has this scenario"});
  }
  std::erase_if(runs, [&](const SelectedRun& run) {
    if (find_run(a_, run.scenario.name) != nullptr) return false;
    unmatched.push_back({run.scenario.name, "only B has this scenario"});
    return true;
  });
  return unmatched;
}

// In lockstep, B's decisions are never carried out. So where they differ, B runs once by itself.
Result<void> Comparison::add_outcomes(Differences& differences) {
  std::vector<SelectedRun> changed = runs_;
  std::erase_if(changed, [&differences](const SelectedRun& run) {
    return std::ranges::find(differences, run.scenario.name, &RunDifference::scenario)->changed.empty();
  });
  Side side = sides_[1];
  side.own_queue = 0;
  auto runs = record_here(std::move(changed), side, {.is_repetition = true}, terminal_);
  if (!runs) return failure(runs.error());
  b_ = std::move(*runs);
  for (auto& one : differences) {
    one.b = find_run(b_, one.scenario);
    if (one.b == nullptr && one.ties == 0) one.b = one.a;
    if (one.b == nullptr) continue;
    if (const RecordedRun* recorded = find_run(a_, one.scenario)) one.a = recorded;
    if (!one.changed.empty()) note_faults_of_sides(one);
  }
  return {};
}

}  // namespace kubeloop::cli
