// Proves that a lab works, for `kubeloop lab lint`: it gives no points at the start, its solution earns all of them
// step by step, and each of its constraints can be broken.
#include <fmt/format.h>

#include <csignal>

#include "kubelet-sim/shell/syntax.hpp"
#include "lab-runner/attempt.hpp"
#include "lab-runner/handover.hpp"
#include "libs/base/text.hpp"
#include "simulator/scenario/lint/lint.hpp"

namespace kubeloop::lab {
namespace {

constexpr Duration kCommandTimeout = 3min, kSettleTimeout = 1min;

struct ScriptCommand {
  int line = 0;
  std::string text;
};

// A command may have several lines.
std::vector<ScriptCommand> commands_of(const std::string& script) {
  std::vector<ScriptCommand> commands;
  bool is_open = false;
  int number = 0;
  for (auto line : split(script, '\n')) {
    ++number;
    if (!is_open && (line.empty() || line.starts_with('#'))) continue;
    if (!is_open) commands.push_back({number, ""});
    const std::string& text = commands.back().text.append(line).append("\n");
    is_open = line.ends_with('\\') || kubelet_sim::parse_script(text, kubelet_sim::ShellKind::kBash).is_unfinished;
  }
  return commands;
}

std::string sentence_of(const CheckResult& check) {
  return check.sentence + (check.detail.empty() ? "" : " (" + check.detail + ")");
}

class Trial {
 public:
  Trial(Host host, Attempt attempt, std::function<void(const std::string&)> note)
      : host_(std::move(host)), attempt_(std::move(attempt)), note_(std::move(note)) {
    for (auto& check : attempt_.lab.checks) check.explains = true;
  }

  awaitable<Result<void>> run() {
    auto done = co_await begin_attempt(host_, attempt_);
    if (done) done = co_await check_start();
    if (done) done = co_await solve();
    for (std::size_t i = 0; done && i < checks().size(); ++i) {
      if (!checks()[i].broken_by.empty()) done = co_await break_constraint(i);
    }
    co_return done;
  }

 private:
  const std::vector<LabCheck>& checks() const { return attempt_.lab.checks; }

  std::unexpected<Status> error_at(std::string_view file, int line, std::string message) const {
    std::ranges::replace(message, '\n', ' ');
    return failure(400, "BadRequest", fmt::format("{}/{}:{}: {}", attempt_.lab.folder, file, line, message));
  }

  // Each command has a shell of its own, and a file carries the variables to the next one.
  awaitable<Result<void>> run_command(std::string_view file, int line, std::string command) {
    const char* path = std::getenv("PATH");
    simulator::ProgramCall call;
    call.command = {"bash", "-ec", "set -a; touch \"$0\"; . \"$0\"\n" + command + "\n(exit $?); export -p >\"$0\"",
                    attempt_.directory.file("variables")};
    call.environment = {{"KUBECONFIG", attempt_.kubeconfig()},
                        {"KUBECACHEDIR", attempt_.directory.file("cache")},
                        {"PATH", host_.bin_dir + ":" + (path ? path : "")}};
    call.folder = attempt_.work_folder();
    call.within = kCommandTimeout;
    const auto end = co_await simulator::run_program(host_.env, call);
    if (!end) co_return failure(end.error());
    if (end->is_timed_out) co_return error_at(file, line, "the command does not end");
    if (end->exit_code == 0) co_return Result<void>();
    co_return error_at(
        file, line, fmt::format("the command ends with {}: {}", end->exit_code, simulator::end_of_text(end->err, 300)));
  }

  // The first result for which `is_reached` holds, or the last one when the time is up.
  awaitable<Result<TaskResult>> grade_until(std::function<bool(const TaskResult&)> is_reached) {
    const Instant deadline = host_.env.clock.now() + kSettleTimeout;
    return grade(host_, attempt_, [this, is_reached, deadline](const TaskResult& result) {
      return !is_reached(result) && host_.env.clock.now() < deadline;
    });
  }

  awaitable<Result<void>> check_start() {
    const auto result = co_await grade(host_, attempt_);
    if (!result) co_return failure(result.error());
    for (std::size_t i = 0; i < checks().size(); ++i) {
      const CheckResult& check = result->checks[i];
      if (check.holds != check.is_constraint) {
        co_return error_at("checks.yaml", checks()[i].line,
                           check.holds ? "\"" + check.name + "\" gives points before the learner has done anything"
                                       : "the constraint is broken at the start: " + check.detail);
      }
      if (!check.holds) note_(sentence_of(check));
    }
    co_return Result<void>();
  }

  awaitable<Result<void>> solve() {
    TaskResult before;
    for (const auto& [line, text] : commands_of(attempt_.lab.solution)) {
      const auto ran = co_await run_command("solution.sh", line, text);
      if (!ran) co_return ran;
      const auto result = co_await grade(host_, attempt_);
      if (!result) co_return failure(result.error());
      for (std::size_t i = 0; i < checks().size(); ++i) {
        const CheckResult& check = result->checks[i];
        const bool is_lost =
            !check.holds && (check.is_constraint || (result->points < before.points && before.checks[i].holds));
        if (is_lost) co_return error_at("solution.sh", line, "this command loses points: " + sentence_of(check));
      }
      before = *result;
    }
    const auto result = co_await grade_until(&TaskResult::is_solved);
    if (!result) co_return failure(result.error());
    for (std::size_t i = 0; i < checks().size(); ++i) {
      if (!result->checks[i].holds)
        co_return error_at("checks.yaml", checks()[i].line,
                           "after solution.sh this check still fails: " + sentence_of(result->checks[i]));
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
    note_(sentence_of(result->checks[index]));
    co_return Result<void>();
  }

  Host host_;
  Attempt attempt_;
  std::function<void(const std::string&)> note_;
};

}  // namespace

Result<void> lint_scenarios(const Lab& lab) {
  for (const auto& [file, text] : {std::pair("/setup.yaml", lab.setup), std::pair("/play.yaml", lab.play)}) {
    if (text.empty()) continue;
    for (const auto& finding : simulator::lint_scenario(lab.folder + file, text)) {
      if (!finding.is_warning) return failure(400, "BadRequest", simulator::to_line(finding));
    }
  }
  return {};
}

awaitable<Result<void>> try_lab(Host host, Attempt attempt, std::function<void(const std::string&)> note) {
  if (!attempt.lab.play.empty()) {
    if (auto played = run_play(attempt.lab, attempt.progress.seed); !played) co_return failure(played.error());
  }
  for (const auto& name : attempt_names()) {
    const bool is_left_over = name.starts_with("lint-") && kill(std::atoi(name.c_str() + 5), 0) != 0;  // by Ctrl-C
    if (is_left_over) co_await end_attempt(host, name);
  }
  const std::string cluster = attempt.directory.name();
  Trial trial(host, std::move(attempt), std::move(note));
  const auto tried = co_await trial.run();
  const auto ended = co_await end_attempt(host, cluster);
  co_return tried ? ended : tried;
}

}  // namespace kubeloop::lab
