// Plays the scenario in either way, and turns a violation into the outcome of its step.
#include "features/scheduling/check/rules_run.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "clusters/spec/program_launch.hpp"
#include "clusters/spec/start_state.hpp"
#include "features/scheduling/check/history_player.hpp"
#include "features/scheduling/schedulers/running_program.hpp"

namespace kubeloop::simulator {
namespace {

constexpr Duration kSchedulerCatchUp = 5s;
constexpr Duration kLongestWayToRest = 30min;

std::string violation_sentences(const RuleViolation& violation) {
  return fmt::format("{} ({}). {}.", violation.headline, violation.rule, fmt::join(violation.lines, ". "));
}

void end_with_step(RunReport& report, Verdict verdict, const std::string& message) {
  StepOutcome& step = report.steps.back();
  report.verdict = step.verdict = verdict;
  step.message = message;
  report.message = fmt::format("line {}: {}: {}", step.line, step.text, message);
}

void note_idle_scheduler(RunReport& report, const RuleReach& reach) {
  if (reach.arrivals > 0 || report.verdict != Verdict::kPassed) return;
  report.left_out.push_back(
      {.subject = "the scheduler", .cause = "no-pods", .text = "no pod with its schedulerName has needed a node"});
  settle_verdict(report);
}

Result<RunReport> run_bare(const Scenario& scenario, const VirtualRunOptions& options) {
  const ComponentSetup setup = scheduler_setup(scenario.components);
  if (!setup.program.line.empty()) announce_scheduler_program(setup);
  const std::span all(scenario.steps);
  HistoryPlayer player({setup, release_of(scenario), options.seed, options.spectator.has_quit},
                       all.first(scenario.setup_steps));
  const auto played = player.play(all.subspan(scenario.setup_steps), {.waits_at_end = true});
  if (!played) return failure(played.error());
  RunReport report{.scenario = scenario.name, .description = scenario.description};
  report.setup_steps = scenario.setup_steps;
  report.is_virtual = true;
  report.release = release_of(scenario);
  report.seed = options.seed;
  for (const Step& step : all.first(scenario.setup_steps + played->steps)) {
    report.steps.push_back({.text = step.text, .line = step.line});
  }
  if (played->violation) end_with_step(report, Verdict::kAssertion, violation_sentences(*played->violation));
  if (played->refusal) end_with_step(report, Verdict::kError, played->refusal->message());
  note_unrun_steps(report, scenario);
  if (report.verdict == Verdict::kPassed && !report.unrun.empty()) {
    end_with_step(report, Verdict::kCannotTell, "the scheduler never comes to rest; `knownBugs: true` tells why");
  }
  note_idle_scheduler(report, played->reach);
  return report;
}

struct WatchedRules {
  RuleJudge judge;
  bool is_broken = false;
};

awaitable<Result<void>> judge_watched_run(const Env* env, WatchedRules* watched, RuleChoice choice, Duration patience) {
  const Instant end = env->clock.now() + kLongestWayToRest;
  for (std::int64_t seen = -1; std::exchange(seen, watched->judge.progress()) != watched->judge.progress();) {
    if (env->clock.now() > end) co_return failure(504, "Timeout", "pods or nodes keep changing");
    co_await sleep_for(*env, patience);
  }
  const auto violation = watched->judge.judge_rest(choice);
  if (!violation) co_return Result<void>();
  watched->is_broken = true;
  co_return failure(409, "Conflict", violation_sentences(*violation));
}

Result<RunReport> run_watched(const Scenario& scenario, const VirtualRunOptions& options, AtEnd at_end) {
  const ComponentSetup setup = scheduler_setup(scenario.components);
  const auto configuration = configuration_of(setup);
  if (!configuration) return failure(configuration.error());
  SchedulerTraits traits = traits_of(*configuration, served_names(setup).value());
  const auto is_fault = [](const Step& step) { return std::holds_alternative<FaultStep>(step.action); };
  if (planned_faults(scenario, options).empty() && std::ranges::none_of(scenario.steps, is_fault)) {
    traits.catch_up = kSchedulerCatchUp;
  }
  WatchedRules watched{RuleJudge(std::move(traits))};
  Scenario played = scenario;
  for (Step& step : played.steps) {
    const RuleChoice* choice = rule_choice_of(step);
    if (choice == nullptr) continue;
    const Duration patience = choice->patience.value_or(built_in_patience(setup));
    step.is_skipped_under_faults = true;
    step.action = CodeStep{std::make_shared<const StepCode>(
        StepCode{[&watched, own = *choice, patience](const StepContext& context) {
          return judge_watched_run(&context.env, &watched, own, patience);
        }})};
  }
  Observers observers;
  observers.add(watched.judge);
  if (options.observer != nullptr) observers.add(*options.observer);
  VirtualRunOptions observed = options;
  observed.observer = &observers;
  RunReport report = run_in_virtual_time(played, observed, std::move(at_end));
  if (watched.is_broken && report.verdict == Verdict::kError && !report.steps.empty()) {
    report.verdict = report.steps.back().verdict = Verdict::kAssertion;
  }
  note_idle_scheduler(report, watched.judge.reach());
  return report;
}

}  // namespace

Result<RunReport> run_with_rules(const Scenario& scenario, const VirtualRunOptions& options, AtEnd at_end) {
  const bool is_bare = is_bare_scenario(scenario) && planned_faults(scenario, options).empty();
  return is_bare ? run_bare(scenario, options) : run_watched(scenario, options, std::move(at_end));
}

}  // namespace kubeloop::simulator
