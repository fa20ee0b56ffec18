// Tries the solutions and mutants of a lab on real daemons, each on a cluster of its own. Declared in trial.hpp.
#include <fmt/format.h>
#include <unistd.h>

#include <boost/asio/this_coro.hpp>

#include <csignal>

#include "features/labs/daemons/daemon_lab.hpp"
#include "features/labs/daemons/handover.hpp"
#include "features/labs/trials/trial.hpp"
#include "libs/base/task_group.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::lab {
namespace {

// The trials of one lab, in batches that share one run of the setup. The setup blocks the event loop, so it must not
// run while a trial waits for a response with a deadline.
class Trials {
 public:
  Trials(Host host, const Lab& lab, const TrialPlan& plan)
      : host_(std::move(host)), lab_(lab), plan_(plan), problems_(plan.solutions.size() + plan.mutants.size()) {}

  awaitable<Result<void>> run() {
    while (next_ < problems_.size() && !pace_.has_failed) {
      const auto situation = run_setup(lab_, plan_.seed, host_.env.clock.wall());
      if (!situation) co_return failure(situation.error());
      co_await run_batch(*situation);
    }
    co_return trials_result(problems_, pace_);
  }

 private:
  awaitable<void> run_batch(const Situation& situation) {
    TaskGroup batch(host_.env, TaskGroup::OnException::kEnd);
    for (int i = 0; i < plan_.jobs && next_ < problems_.size(); ++i) batch.spawn("trial", record(next_++, situation));
    std::exception_ptr error;
    try {
      co_await batch.join();
    } catch (...) {
      error = std::current_exception();
    }
    co_await asio::this_coro::throw_if_cancelled(false);
    co_await batch.stop_and_join();
    co_await asio::this_coro::throw_if_cancelled(true);
    if (error) std::rethrow_exception(error);
    if (batch.failures() > 0) co_await batch.until_stopped();  // throws what a trial has thrown
  }

  awaitable<void> record(std::size_t index, const Situation& situation) {
    const auto tried = co_await try_one(index, situation);
    if (tried) co_return;
    problems_[index] = tried.error().message();
    pace_.has_failed |= index < plan_.solutions.size() && plan_.solutions[index].file == kOwnSolution;
  }

  awaitable<Result<void>> try_one(std::size_t index, const Situation& situation) {
    const std::string cluster = fmt::format("lint-{}-{}", getpid(), index);
    auto attempt = plan_attempt(cluster, lab_.folder, plan_.seed);
    if (!attempt) co_return failure(attempt.error());
    if (auto created = attempt->directory.create(); !created) co_return created;
    attempt->lab.choose_release(lab_.release);
    attempt->lab = with_details(std::move(attempt->lab));
    auto tried = co_await begin_attempt(host_, *attempt, situation);
    DaemonLab daemons(host_, *attempt);
    if (tried) tried = co_await try_script(daemons, index);
    const auto ended = co_await end_attempt(host_, cluster);
    co_return tried ? ended : tried;
  }

  awaitable<Result<void>> try_script(LabCluster& cluster, std::size_t index) {
    if (index < plan_.solutions.size()) co_return co_await try_solution(cluster, plan_.solutions[index], plan_, pace_);
    const std::size_t mutant = index - plan_.solutions.size();
    auto result = co_await grade_mutant(cluster, plan_.mutants[mutant], plan_, pace_);
    plan_.take_grade(mutant, std::move(result));
    co_return Result<void>();
  }

  Host host_;
  const Lab& lab_;
  const TrialPlan& plan_;
  std::vector<std::string> problems_;  // for each solution, then each mutant; "": none
  std::size_t next_ = 0;
  Pace pace_;
};

}  // namespace

awaitable<Result<void>> try_lab(Host host, const Lab& lab, const TrialPlan& plan) {
  if (!lab.play.empty()) {
    if (auto played = run_play(lab, plan.seed); !played) co_return failure(played.error());
  }
  for (const auto& name : attempt_names()) {
    const bool is_left_over =
        name.starts_with("lint-") && kill(leading_number<int>(name.substr(5)), 0) != 0;  // by Ctrl-C
    if (is_left_over) std::ignore = co_await end_attempt(host, name);
  }
  Trials trials(host, lab, plan);
  co_return co_await trials.run();
}

}  // namespace kubeloop::lab
