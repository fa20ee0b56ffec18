// Looks for changes once a second, and keeps the gradings within a budget.
#include "features/playground/engine/live_grades.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "kubelet-sim/kubelet_sim.hpp"
#include "libs/base/text.hpp"
#include "libs/os/kernel/saved_files.hpp"

namespace kubeloop::playground {
namespace {

constexpr Duration kChangePoll = 1s;
constexpr Duration kSecondLook = 15s;  // after a change; some of its effects are no writes
constexpr Duration kLongestGradingPause = 2min;
// The budget: so many gradings in a row, and one more for each period that passes.
constexpr int kGradingBurst = 60;
constexpr Duration kGradingPeriod = 1min;
constexpr int kSpareGradings = 10;  // once more than these are used, there is no second look

}  // namespace

awaitable<void> LiveGrades::run() {
  const Env& env = lab_.env();
  active_at_ = env.clock.now();
  seen_machines_ = hash_of_machines();
  Instant graded_at{};
  Instant due{};
  Instant spent_until{};
  for (bool is_stale = true;;) {
    const Instant now = env.clock.now();
    is_stale |= take_change();
    // A cluster that changes by itself, long after the last command, must not use up the budget.
    const Duration pause = std::min<Duration>((now - active_at_) / 3, kLongestGradingPause);
    const bool is_wanted = now >= due || (is_stale && now >= graded_at + pause);
    if (is_wanted && spent_until < now + kGradingBurst * kGradingPeriod) {
      spent_until = std::max(spent_until, now) + kGradingPeriod;
      const bool looks_again = std::exchange(is_stale, false) && spent_until < now + kSpareGradings * kGradingPeriod;
      due = now + (looks_again ? std::max(pause, kSecondLook) : kLongestGradingPause);
      graded_at = now;
      co_await grade_now();
    }
    co_await sleep_for(env, kChangePoll);
  }
}

void LiveGrades::note_activity() {
  active_at_ = lab_.env().clock.now();
  has_new_activity_ = true;
}

bool LiveGrades::take_change() {
  bool has_changed = false;
  while (seen_step_ < feed_.last()) {
    const auto told = nlohmann::json::parse(feed_.answer(seen_step_));
    for (const auto& step : told.at("steps")) has_changed |= step.at("kind") == "write" && !step.contains("quiet");
    seen_step_ = told.at("last");
  }
  if (!std::exchange(has_new_activity_, false)) return has_changed;
  const std::uint64_t machines = hash_of_machines();
  return std::exchange(seen_machines_, machines) != machines || has_changed;
}

std::uint64_t LiveGrades::hash_of_machines() {
  const lab::Progress& progress = lab_.own_progress();
  std::string state =
      fmt::format("{} {} {} {}", progress.hints, progress.saw_solution, progress.saw_play, progress.steps.present());
  for (const auto& [number, answer] : progress.answers) state += number + answer;
  std::size_t visited = 0;
  if (const auto work = lab_.machine().system()->files->find(lab_.work_folder()))
    state += std::to_string(kubelet_sim::hash_of_changes(*work, visited));
  if (auto* kubelets = lab_.cluster().kubelet_sim()) {
    for (const auto& node : kubelets->node_names()) {
      if (const auto* machine = kubelets->machine(node)) state += std::to_string(machine->hash_of_state(true, visited));
    }
  }
  return fnv1a(state);
}

awaitable<void> LiveGrades::grade_now() {
  latest_ = co_await lab::grade(lab_);
  ++count_;
}

}  // namespace kubeloop::playground
