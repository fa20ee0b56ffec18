// Runs a solution of a lab on a cluster of either kind, command by command, and grades what it leaves.
#include "features/labs/trials/trial.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <filesystem>

#include "features/labs/grading/settling.hpp"
#include "features/labs/steps.hpp"
#include "features/labs/trials/script_commands.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/language/lint.hpp"

namespace kubeloop::lab {
namespace {

// After a wrong solution: how long nothing must change, and how long that is waited for.
constexpr Duration kRest = 2s, kLongRest = 6s, kLongestUnrest = 10s;

constexpr Duration kMostLostByCrash = 1s;  // as docs/guides/persistence.md promises

// Each command has a shell of its own, and a file carries the variables to the next one.
std::string with_kept_variables(const std::string& command) {
  return "set -a; touch \"$0\"; . \"$0\"\n" + command + "\n(exit $?); export -p >\"$0\"";
}

// Whether it fails for good, now that no script runs any more.
bool stays_failed(const LabCheck& check, const CheckResult& result) {
  if (!check.also.empty()) return false;
  const auto& what = check.what;
  const auto* untouched = std::get_if<UntouchedCheck>(&what);
  if (untouched && untouched->is_about_history) return !result.holds;
  return !result.holds && (std::holds_alternative<AnswerCheck>(what) || std::holds_alternative<Question>(what) ||
                           std::holds_alternative<KeptCheck>(what) || std::holds_alternative<HistoryCheck>(what));
}

// Goes on after one that fails. Returns how long the slowest took.
awaitable<Duration> run_every_command(LabCluster& cluster, std::string script, Duration patience) {
  const Env& env = cluster.env();
  const Solution careless{.is_right = false};
  Duration longest{};
  for (const auto& command : commands_of(script)) {
    if (ends_step(command.text)) {
      std::ignore = co_await pass_step(cluster, careless);
      continue;
    }
    const Instant began = env.clock.now();
    std::ignore = co_await cluster.run_as_learner(with_kept_variables(command.text), patience);
    longest = std::max(longest, env.clock.now() - began);
  }
  co_return longest;
}

// One script on a cluster of its own.
class Trial {
 public:
  Trial(LabCluster& cluster, const Solution& solution, const TrialPlan& plan, Pace& pace)
      : cluster_(cluster), solution_(solution), plan_(plan), pace_(pace) {}

  awaitable<Result<void>> run() {
    Result<void> done;
    if (is_own()) done = co_await check_start();
    if (done && is_own()) done = co_await check_reboot("before");
    const Instant began = now();
    if (done) done = co_await run_script();
    if (!done) co_return done;
    if (!solution_.is_right) co_return co_await expect_missing_points(began);
    const Instant ended = now();
    done = co_await expect_all_points();
    if (!done || !is_own()) co_return done;
    pace_.in_all = now() - began;
    pace_.after_end = now() - ended;
    done = co_await check_reboot("after");
    for (std::size_t i = 0; done && plan_.breaks_constraints && i < checks().size(); ++i) {
      if (!checks()[i].broken_by.empty()) done = co_await break_constraint(i);
    }
    co_return done;
  }

  awaitable<Result<TaskResult>> run_as_mutant() {
    const Instant began = now();
    co_await run_every_command(cluster_, solution_.script, kCommandTimeout);
    co_return co_await grade_when_settled(began);
  }

 private:
  const std::vector<LabCheck>& checks() const { return cluster_.lab().checks; }
  bool is_own() const { return solution_.file == kOwnSolution; }
  Instant now() const { return cluster_.env().clock.now(); }

  std::unexpected<Status> error_at(std::string_view file, int line, std::string message) const {
    std::ranges::replace(message, '\n', ' ');
    return failure(400, "BadRequest", fmt::format("{}/{}:{}: {}", cluster_.lab().folder, file, line, message));
  }

  awaitable<Result<void>> run_command(std::string_view file, int line, std::string command) {
    if (ends_step(command)) co_return co_await pass_step(cluster_, solution_);
    const auto end = co_await cluster_.run_as_learner("set -e; " + with_kept_variables(command), kCommandTimeout);
    if (!end && end.error().code() == 504)
      co_return error_at(file, line, fmt::format("the command does not finish within {} s", kCommandTimeout / 1s));
    if (!end) co_return error_at(file, line, end.error().message());
    if (end->exit_code == 0) co_return Result<void>();
    co_return error_at(
        file, line,
        fmt::format("the command exits with code {}: {}", end->exit_code, simulator::end_of_text(end->err, 300)));
  }

  // The first result for which `is_reached` holds, or the last one when the time is up.
  awaitable<Result<TaskResult>> grade_until(std::function<bool(const TaskResult&)> is_reached) {
    const Instant deadline = now() + kSettleTimeout;
    return grade(cluster_, [this, is_reached, deadline](const TaskResult& result, Instant) {
      return !is_reached(result) && now() < deadline;
    });
  }

  awaitable<Result<void>> check_start() {
    const auto result = co_await grade(cluster_);
    if (!result) co_return failure(result.error());
    for (std::size_t i = 0; i < checks().size(); ++i) {
      const CheckResult& check = result->checks[i];
      if (check.holds != check.is_constraint) {
        co_return error_at("checks.yaml", checks()[i].line,
                           check.holds ? "\"" + check.name + "\" gives points before the learner has done anything"
                                       : "the constraint is broken at the start: " + check.detail);
      }
      if (!check.holds) plan_.note("says: " + sentence_of(check));
    }
    co_return Result<void>();
  }

  // `when` is "before" or "after" the solution.
  awaitable<Result<void>> check_reboot(std::string_view when) {
    co_await sleep_for(cluster_.env(), kMostLostByCrash);
    const auto revived = co_await cluster_.reboot();
    if (!revived)
      co_return error_at("lab.yaml", 1, "the lab does not continue after a reboot: " + revived.error().message());
    const auto has_changed = [when](const CheckResult& check) {
      return check.holds != (check.is_constraint || when == "after");
    };
    // It must be the same at once, and stay so while the components find their objects again.
    const GoesOn goes_on = [&, end = now() + kRest](const TaskResult& result, Instant) {
      return std::ranges::none_of(result.checks, has_changed) && now() < end;
    };
    const auto result = co_await grade(cluster_, goes_on);
    if (!result) co_return failure(result.error());
    for (std::size_t i = 0; i < checks().size(); ++i) {
      const CheckResult& check = result->checks[i];
      if (!has_changed(check)) continue;
      co_return error_at("checks.yaml", checks()[i].line,
                         fmt::format("a reboot {} the solution changes the grade: {}", when,
                                     check.holds ? '"' + check.name + "\" gives points" : sentence_of(check)));
    }
    plan_.note(fmt::format("a reboot {} the solution keeps the grade", when));
    co_return Result<void>();
  }

  // Only the lab's own solution, which learners are shown, must never lose points on its way.
  awaitable<Result<void>> run_script() {
    TaskResult before;
    for (const auto& [line, text] : commands_of(solution_.script)) {
      const auto ran = co_await run_command(solution_.file, line, text);
      if (!ran) co_return ran;
      if (!is_own()) continue;
      const auto result = co_await grade(cluster_);
      if (!result) co_return failure(result.error());
      // Checks of objects fail while an API server restarts.
      const bool has_fewer = result->points < before.points && !cluster_.lab().is_kubeadm;
      for (std::size_t i = 0; i < checks().size(); ++i) {
        const CheckResult& check = result->checks[i];
        if (std::holds_alternative<HealthCheck>(checks()[i].what)) continue;  // a drain or a restart breaks it briefly
        const bool is_lost = !check.holds && (check.is_constraint || (has_fewer && before.checks[i].holds));
        if (is_lost) co_return error_at(kOwnSolution, line, "this command loses points: " + sentence_of(check));
      }
      before = *result;
    }
    co_return Result<void>();
  }

  awaitable<Result<void>> expect_all_points() {
    const auto is_done = [](const TaskResult& result) { return result.is_solved() && !result.is_api_down; };
    const auto result = co_await grade_until(is_done);
    if (!result) co_return failure(result.error());
    for (std::size_t i = 0; i < checks().size(); ++i) {
      if (result->checks[i].holds) continue;
      co_return error_at(
          "checks.yaml", checks()[i].line,
          fmt::format("after {} this check still fails: {}", solution_.file, sentence_of(result->checks[i])));
    }
    co_return Result<void>();
  }

  // Waits as long as solution.sh took, and then until neither the checks nor the objects change. A cluster with a
  // crashing pod never rests, so that second wait has a limit.
  awaitable<Result<TaskResult>> grade_when_settled(Instant began) {
    const Instant ended = now();
    Instant changed = ended;
    std::vector<bool> held;
    const GoesOn goes_on = [&](const TaskResult& result, Instant last_change) {
      std::vector<bool> holds;
      for (std::size_t i = 0; i < checks().size(); ++i) {
        if (stays_failed(checks()[i], result.checks[i])) return false;
        holds.push_back(result.checks[i].holds);
      }
      changed = std::exchange(held, holds) == holds ? std::max(changed, last_change) : now();
      if (!pace_.in_all || !pace_.after_end) return !pace_.has_failed;
      const Instant earliest = std::max(began + *pace_.in_all, ended + *pace_.after_end);
      // All points are a finding, and an API server may be about to come back: neither is believed at once.
      const Duration rest = result.is_solved() || result.is_api_down ? kLongRest : kRest;
      return now() < std::clamp(changed, earliest, earliest + kLongestUnrest) + rest;
    };
    co_return co_await grade(cluster_, goes_on);
  }

  awaitable<Result<void>> expect_missing_points(Instant began) {
    const auto result = co_await grade_when_settled(began);
    if (!result) co_return failure(result.error());
    if (result->is_solved() && !pace_.has_failed)
      co_return error_at(solution_.file, 1,
                         "this wrong solution earns all points; a check or a constraint must notice it");
    for (const auto& check : result->checks) {
      if (!check.holds) plan_.note(solution_.file + " fails: " + sentence_of(check));
    }
    co_return Result<void>();
  }

  awaitable<Result<void>> break_constraint(std::size_t index) {
    const LabCheck& check = checks()[index];
    const auto ran = co_await run_command("checks.yaml", check.line, check.broken_by);
    if (!ran) co_return ran;
    auto is_broken = [index](const TaskResult& result) { return !result.checks[index].holds; };
    const auto result = co_await grade_until(is_broken);
    if (!result) co_return failure(result.error());
    if (!is_broken(*result))
      co_return error_at("checks.yaml", check.line, "the command of \"brokenBy\" does not break this constraint");
    plan_.note("says: " + sentence_of(result->checks[index]));
    co_return Result<void>();
  }

  LabCluster& cluster_;
  const Solution& solution_;
  const TrialPlan& plan_;
  Pace& pace_;
};

}  // namespace

Result<std::vector<Solution>> solutions_to_try(const Lab& lab, const std::string& only) {
  auto all = load_other_solutions(lab);
  if (!all) return all;
  all->insert(all->begin(), {.file = kOwnSolution, .script = lab.solution});
  if (only.empty()) return all;
  std::vector<std::string> names;
  for (const auto& one : *all) {
    const std::string& name = names.emplace_back(std::filesystem::path(one.file).stem());
    if (name != only && name + ".sh" != std::filesystem::path(only).filename()) continue;
    return one.is_right ? std::vector{one} : std::vector{all->front(), one};
  }
  return failure(
      404, "NotFound",
      fmt::format("{}: there is no script \"{}\"; choose one of: {}", lab.folder, only, fmt::join(names, ", ")));
}

Result<void> lint_scenarios(const Lab& lab) {
  for (const auto& [file, text] : {std::pair("/setup.yaml", lab.setup), std::pair("/play.yaml", lab.play)}) {
    if (text.empty()) continue;
    const auto input = simulator::InputFile::found(lab.folder + file, lab.folder);
    for (const auto& finding : simulator::lint_scenario(input, text)) {
      if (!finding.is_warning) return failure(400, "BadRequest", simulator::to_line(finding));
    }
  }
  return {};
}

Lab with_details(Lab lab) {
  for (auto& check : lab.checks) {
    check.explains = true;
    for (auto& further : check.also) further.explains = true;
  }
  return lab;
}

std::string sentence_of(const CheckResult& check) {
  return check.sentence + (check.detail.empty() ? "" : " (" + check.detail + ")");
}

awaitable<Result<void>> try_solution(LabCluster& cluster, const Solution& solution, const TrialPlan& plan, Pace& pace) {
  Trial trial(cluster, solution, plan, pace);
  co_return co_await trial.run();
}

awaitable<Result<TaskResult>> grade_mutant(LabCluster& cluster, const Solution& mutant, const TrialPlan& plan,
                                           Pace& pace) {
  Trial trial(cluster, mutant, plan, pace);
  co_return co_await trial.run_as_mutant();
}

Result<void> trials_result(const std::vector<std::string>& problems, const Pace& pace) {
  std::vector<std::string> lines;
  for (const auto& problem : problems) {
    if (!problem.empty() && std::ranges::count(lines, problem) == 0) lines.push_back(problem);
    if (pace.has_failed) break;  // the others may only repeat its mistake
  }
  if (lines.empty()) return {};
  return failure(400, "BadRequest", fmt::format("{}", fmt::join(lines, "\n")));
}

awaitable<CarelessRun> run_carelessly(LabCluster& cluster, std::string script, Duration patience) {
  CarelessRun run;
  run.longest_command = co_await run_every_command(cluster, std::move(script), patience);
  run.grade = co_await grade(cluster);
  for (std::size_t i = 0; run.grade && i < run.grade->checks.size(); ++i) {
    if (stays_failed(cluster.lab().checks[i], run.grade->checks[i])) co_return run;
  }
  co_await sleep_for(cluster.env(), kSettleTimeout);
  run.grade = co_await grade(cluster);
  co_return run;
}

}  // namespace kubeloop::lab
