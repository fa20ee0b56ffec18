// Asks our own plugins, or a program, about one attempt.
#include "features/scheduling/regression/deciders.hpp"

#include <utility>

#include "scheduler/config/configuration.hpp"
#include "scheduler/scheduler.hpp"

namespace kubeloop::simulator {

Result<Decider> Decider::make(const ComponentSetup& setup, KubernetesRelease release, std::function<bool()> has_quit) {
  Decider decider;
  if (!setup.program.line.empty()) {
    auto launch = read_launch(setup);
    if (!launch) return failure(launch.error());
    launch->release = release;
    decider.program_ = std::make_unique<SchedulerProgram>(std::move(*launch), std::move(has_quit));
    return decider;
  }
  if (auto valid = scheduler::check_configuration(setup.config, release); !valid) return failure(valid.error());
  decider.profiles_ = scheduler::options_of(setup.config, release).profiles;
  return decider;
}

Choice Decider::choose(const scheduler::Attempt& attempt, bool leads) {
  const std::string& name = attempt.pod.pod->spec.schedulerName;
  if (program_) {
    last_ = program_->decide(attempt, leads);
  } else if (const auto* profile = scheduler::find_profile(profiles_, name)) {
    Rng rng = attempt.rng;
    last_ = scheduler::schedule_pod(*profile, attempt.snapshot, attempt.pod, rng, attempt.start);
  } else {
    last_ = refusing_verdict("the scheduler has no profile \"" + name + "\"");
  }
  Choice choice = choice_of(last_);
  choice.is_foreign = choice.is_by_program = program_ != nullptr;
  choice.tells_scores = !program_ || program_->tells_scores();
  return choice;
}

// If it takes any of N nodes by chance, it misses one of them in 12 N answers about once in 160,000 pods. Once
// two pods have surely changed, the verdict stands, and a pod more in the list does less harm than the time would.
bool Decider::takes_by_chance(const scheduler::Attempt& attempt, const scheduler::Verdict& other) {
  const auto essence = [](const scheduler::Verdict& verdict) {
    std::set<std::string> taken;
    if (!verdict.node.empty()) taken.insert(verdict.node);
    if (const auto* chosen = verdict.preemption.chosen()) {
      for (const auto& victim : chosen->victims) taken.insert(victim->uid());
    }
    return taken;
  };
  constexpr std::size_t kMostAnswers = 2000;
  const std::size_t answers_per_node = sure_changes_ < 2 ? 12 : 3;
  std::set<std::set<std::string>> seen = {essence(last_)};
  for (std::size_t asked = 0; asked < std::min(answers_per_node * (seen.size() + 1), kMostAnswers); ++asked) {
    const auto answer = essence(program_->decide(attempt, false));
    if (answer == essence(other)) return true;
    if (answer.empty()) break;
    seen.insert(answer);
  }
  ++sure_changes_;
  return false;
}

}  // namespace kubeloop::simulator
