// `kubeloop check`: judges the checks of a file on a running cluster, once or on every change.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <nlohmann/json.hpp>

#include "clusters/launcher/credentials.hpp"
#include "clusters/launcher/several_hubs.hpp"
#include "kubeloop/command_runtime.hpp"
#include "kubeloop/commands.hpp"
#include "kubeloop/run/path_advice.hpp"
#include "scenario-runner/checks/check_runner.hpp"
#include "scenario-runner/language/parse_check.hpp"
#include "scenario-runner/steps/engine.hpp"

namespace kubeloop::cli {
namespace {

using namespace simulator;

constexpr int kFailed = static_cast<int>(Verdict::kAssertion);
// With --watch, checks are judged after each change, at most every kMinInterval and at least every kPollInterval.
constexpr Duration kPollInterval = std::chrono::seconds(5);
constexpr Duration kMinInterval = std::chrono::milliseconds(200);

// What is kept between two judgements.
struct Session {
  const CheckCommand& command;
  const CheckFile& file;
  int code = kFailed;  // of the latest judgement
  std::vector<CheckOutcome> last;

  Session(const CheckCommand& c, const CheckFile& f) : command(c), file(f) {}

  // Prints the outcomes that differ from the previous ones.
  void show(std::vector<CheckOutcome> outcomes) {
    for (std::size_t i = 0; i < outcomes.size(); ++i) {
      bool is_same = i < last.size() && last[i].problem == outcomes[i].problem;
      if (is_same) continue;
      std::string line = command.output == "json" ? to_json(outcomes[i]).dump() : to_line(outcomes[i]);
      print_text(line + "\n");
    }
    Verdict verdict = Verdict::kPassed;
    for (const auto& outcome : outcomes) verdict = worse(verdict, outcome.verdict());
    code = exit_code_for(verdict);
    last = std::move(outcomes);
    std::fflush(stdout);
  }
};

awaitable<std::vector<CheckOutcome>> judge_all(CheckRunner& runner, const CheckFile& file) {
  std::vector<CheckOutcome> outcomes;
  for (const auto& check : file.checks) {
    auto outcome = co_await runner.judge(check);
    outcomes.push_back(std::move(outcome));
  }
  co_return outcomes;
}

awaitable<Result<void>> judge(const Env& env, CheckRunner& runner, FlowRecord& flow, Session& session) {
  std::vector<const Check*> checks;
  for (const auto& named : session.file.checks) checks.push_back(&named.check);
  auto remembered = co_await runner.follow_history(checks);
  if (!remembered) co_return remembered;
  for (;;) {
    auto outcomes = co_await judge_all(runner, session.file);
    session.show(std::move(outcomes));
    if (!session.command.is_watching || session.code == 0) break;
    Instant now = env.clock.now();
    co_await flow.changed().wait_until(env, now + kPollInterval);
    co_await sleep_until(env, now + kMinInterval);
  }
  for (const Check* check : checks) {
    for (const std::string& warning : runner.warnings(*check)) Terminal().line("warning: " + warning);
  }
  co_return Result<void>();
}

awaitable<int> check(const Env& env, boost::asio::io_context& context, Session& session, Terminal& terminal) {
  auto hub = connect_to_cluster(env, context, session.command.name);
  if (!hub) {
    terminal.error(hub.error().message());
    co_return 1;
  }
  auto hubs = connect_to_apiservers(env, context, session.command.name);
  if (!hubs) co_return terminal.fail(hubs.error());
  client::ClientIdentity identity;
  identity.actor = "kubeloop";
  TaskGroup tasks(env);
  FlowRecord flow(env);
  // `true`: also judge what happened earlier, as far as the hub still has it.
  CheckRunner runner(env, **hub, client::ApiClient(**hub, identity), flow, tasks, true);
  tasks.spawn("flow log", record_flow_of(env, std::move(*hubs), flow));
  Result<void> judged;
  std::exception_ptr error;
  try {
    co_await flow.changed().wait_until(env, env.clock.now() + kMinInterval);
    judged = co_await judge(env, runner, flow, session);
  } catch (...) {
    error = std::current_exception();
  }
  co_await asio::this_coro::throw_if_cancelled(false);
  co_await tasks.stop_and_join();
  if (error) std::rethrow_exception(error);
  if (judged) co_return session.code;
  terminal.error(judged.error().message());
  co_return 1;
}

}  // namespace

int run_check(const CheckCommand& command) {
  Terminal terminal;
  const PathContents contents = contents_of(command.file);
  // The parser says best what a file without a header lacks.
  constexpr std::array kOwnKinds = {PathKind::kChecks, PathKind::kScenarios, PathKind::kOtherYaml, PathKind::kUnknown};
  if (std::ranges::count(kOwnKinds, contents.kind) == 0 || !contents.scenarios.empty()) {
    terminal.error(path_advice(contents));
    return 1;
  }
  auto file = load_check_file(command.file);
  if (!file) {
    terminal.error(file.error().message());
    return 1;
  }
  Session session(command, *file);
  int code = run_real(
      [&](const Env& env, boost::asio::io_context& context) { return check(env, context, session, terminal); });
  bool is_interrupted = code == kInterrupted && command.is_watching && !session.last.empty();
  if (is_interrupted) code = session.code;
  if (command.output == "text" && !session.last.empty()) terminal.line(summary(session.last));
  return code;
}

}  // namespace kubeloop::cli
