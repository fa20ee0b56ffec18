// `kubeloop capacity` for a dump: loads it into an API server and a scheduler in virtual time, and asks those. Declared
// in scheduling_commands.hpp.
#include "clusters/cluster/virtual_cluster.hpp"
#include "features/scheduling/commands/dump_reading.hpp"
#include "features/scheduling/commands/scheduling_commands.hpp"
#include "kubeloop/long_work.hpp"
#include "libs/client/api_client.hpp"
#include "scenario-runner/language/input_files.hpp"
#include "scenario-runner/views/questions/explain.hpp"
#include "scenario-runner/views/questions/workload.hpp"
#include "scheduler/scheduler.hpp"

namespace kubeloop::cli {
namespace {

awaitable<Result<void>> count_on_dump(const ExplainCommand* command, const std::string* manifests,
                                      Result<std::string>* answer, const simulator::StepContext& context) {
  auto& cluster = dynamic_cast<simulator::VirtualCluster&>(context.cluster);
  co_await sleep_for(context.env, 1min);  // the scheduler places the Pending pods of the dump first
  simulator::AskedCluster asked{context.env, cluster.admin()};
  asked.ask_scheduler = [&cluster](const http::Request& sent) { return cluster.ask_capacity(sent.target, sent.body); };
  // Admission needs this account. A dump without the namespace "default" lacks it; for others, the request fails.
  client::ApiClient client(asked.hub, {.actor = "kubeloop"});
  const std::string account = R"({"metadata": {"name": "default"}})";
  std::ignore = co_await client.create(api::kServiceAccounts, "default", account, client::Cause());
  *answer = *manifests;
  if (counts_stored_workload(*command))
    *answer = co_await simulator::read_workload(asked.hub, command->file, command->question.namespace_);
  if (*answer) *answer = co_await simulator::explain_capacity(asked, command->question, **answer, command->file);
  co_return Result<void>();
}

Result<std::string> capacity_of_dump(ExplainCommand command, Terminal& terminal) {
  const auto manifests =
      counts_stored_workload(command) ? Result<std::string>() : simulator::read_input_file(command.file);
  if (!manifests) return manifests;
  if (auto fetched = fetch_context(command.source, terminal); !fetched) return failure(fetched.error());
  const Interruption interruption;
  simulator::Dump dump;
  if (auto read = read_dumps(std::move(command.source), false, {}, dump, terminal); !read) return failure(read.error());
  for (const auto& gap : dump.header.gaps) terminal.line("not tested: " + gap);
  auto start = simulator::make_start_state(std::move(dump), {});
  if (!start) return failure(start.error());
  start->timeline.clear();
  simulator::Scenario scenario;
  scenario.nodes = 0;
  scenario.release = start->header.release;
  for (const char* component : {"controller-manager", "kubelet-sim"}) scenario.components[component].is_off = true;
  Result<std::string> answer;
  const simulator::StepCode code{std::bind_front(count_on_dump, &command, &*manifests, &answer)};
  scenario.steps.push_back({.action = simulator::CodeStep{std::make_shared<simulator::StepCode>(code)}});
  simulator::VirtualRunOptions options{.start = &*start, .has_checkers = false, .detail = simulator::Detail::kSteps};
  options.spectator.has_quit = Interruption::is_requested;
  const auto report = simulator::run_in_virtual_time(scenario, options);
  if (Interruption::is_requested()) return failure(500, kInterruptedReason, "interrupted");
  return report.verdict == simulator::Verdict::kPassed ? answer : failure(500, "InternalError", report.message);
}

}  // namespace

int run_capacity_of_dump(const ExplainCommand& command) {
  Terminal terminal;
  const auto answer = capacity_of_dump(command, terminal);
  terminal.done();
  if (!answer) return terminal.fail(answer.error());
  print_text(*answer);
  return 0;
}

}  // namespace kubeloop::cli
