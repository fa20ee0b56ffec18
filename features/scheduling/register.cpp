// Fills the core's tables, and runs a scenario whose scheduler is a program of its own.
#include "features/scheduling/register.hpp"

#include "clusters/spec/component_options.hpp"
#include "features/scheduling/check/rules_run.hpp"
#include "features/scheduling/import/import.hpp"
#include "features/scheduling/schedulers/scheduler_program.hpp"
#include "features/scheduling/schedulers/verdicts.hpp"
#include "scenario-runner/run/pausable_run.hpp"
#include "scenario-runner/run/rules_runner.hpp"
#include "scenario-runner/run/run_features.hpp"

namespace kubeloop::simulator {
namespace {

Result<RunReport> run_with_scheduler_program(const Scenario& scenario, const VirtualRunOptions& options, AtEnd at_end) {
  const ComponentSetup setup = scheduler_setup(scenario.components);
  auto launch = read_launch(setup);
  if (!launch) return failure(launch.error());
  launch->release = release_of(scenario);
  announce_scheduler_program(setup);
  SchedulerProgram program(*launch, options.spectator.has_quit);
  Scenario driven = scenario;
  driven.components["scheduler"] = driver_setup(setup, launch->names);
  VirtualRunOptions steered = options;
  steered.commit_observer = &program;
  steered.steering.pause_after_plans = kPauseAfterPlans;
  steered.steering.review = [&program](const scheduler::Attempt& attempt, scheduler::Verdict& verdict) {
    adopt_verdict(verdict, program.decide(attempt, true));
    program.note_outcome(attempt.pod, verdict);
  };
  const auto has_quit = options.spectator.has_quit;
  steered.spectator.has_quit = [&] { return program.error() || (has_quit && has_quit()); };
  RunReport report = PausableRun(driven, steered, std::move(at_end)).finish();
  if (const auto& error = program.error()) {
    report.verdict = Verdict::kError;
    report.message = error->message();
  }
  return report;
}

}  // namespace
}  // namespace kubeloop::simulator

void kubeloop::register_scheduling() {
  using namespace simulator;
  state_reader() = {.load = load_start_state, .peek_header = peek_state_header};
  run_features().run_with_scheduler_program = run_with_scheduler_program;
#ifndef __EMSCRIPTEN__  // the playground has no room for it
  rules_runner() = run_with_rules;
#endif
}
