// Runs the scheduling cycle on a ReplayedCluster, and collects its decisions.
#include "features/scheduling/batch/built_in_placer.hpp"

#include "clusters/spec/program_launch.hpp"
#include "features/scheduling/import/import.hpp"
#include "scheduler/config/configuration.hpp"

namespace kubeloop::simulator {
namespace {

scheduler::SchedulerOptions placer_options(const Scenario& scenario) {
  auto options = scheduler::options_of(scheduler_setup(scenario.components).config, release_of(scenario));
  options.queue.orders_by_creation = true;
  // The clock moves only when a job arrives or ends, which would make a back-off of a second last for minutes. The
  // queue rounds up, so even one of zero would.
  options.queue.initial_backoff = options.queue.max_backoff = -1s;
  return options;
}

ReplayHooks placer_hooks() {
  ReplayHooks hooks;
  hooks.on_new_pod = [](const api::Pod&) {};
  hooks.on_gone_pod = [](const std::string&, Instant) {};
  hooks.is_one_by_one = true;
  return hooks;
}

}  // namespace

BuiltInPlacer::BuiltInPlacer(const Scenario& scenario)
    : options_(placer_options(scenario)),
      hooks_(placer_hooks()),
      cluster_(options_.profiles, options_.queue, hooks_),
      rng_(scenario.seed) {
  cluster_.begin();
}

BuiltInPlacer::Decisions BuiltInPlacer::decide() {
  Decisions decisions;
  auto& queue = cluster_.queue();
  queue.flush(cluster_.now());
  while (decisions.victims.empty()) {
    const auto queued = queue.pop();
    if (!queued) break;
    const auto& snapshot = cluster_.cache().snapshot(&queue.nominator());
    auto verdict = scheduler::schedule_pod(*queued->profile, snapshot, *queued->pod, rng_, next_start_);
    next_start_ = verdict.next_start;
    if (const auto* chosen = verdict.preemption.chosen()) {
      for (const auto& victim : chosen->victims) decisions.victims.push_back(victim->key);
    }
    if (cluster_.carry_out(queued, verdict)) decisions.bindings.emplace_back(queued->pod->key, verdict.node);
  }
  return decisions;
}

}  // namespace kubeloop::simulator
