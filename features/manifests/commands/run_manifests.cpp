// Hands the manifests of `kubeloop run` to features/manifests/.
#include "features/manifests/check/manifest_scenario.hpp"
#include "features/manifests/commands/manifest_commands.hpp"
#include "kubeloop/results/result_file.hpp"

namespace kubeloop::cli {
namespace {

awaitable<int> run_renderer(const Env& env, simulator::ProgramCall call, Result<simulator::ProgramEnd>& end) {
  end = co_await simulator::run_program(env, std::move(call));
  co_return 0;
}

Result<simulator::ProgramEnd> run_renderer_to_its_end(const simulator::ProgramCall& call) {
  Result<simulator::ProgramEnd> end = failure(500, kInterruptedReason, "interrupted");
  run_real([&](const Env& env, boost::asio::io_context&) { return run_renderer(env, call, end); });
  return end;
}

}  // namespace

simulator::CheckRequest check_request_of(const RunCommand& command, Terminal& terminal) {
  return {.files = command.files,
          .manifests = command.manifests,
          .settings = command.settings,
          .release = command.release,
          .allows_host_access = command.allows_host_access,
          .is_cluster_new = command.on.empty(),
          .print_line = [&terminal](const std::string& line) { terminal.line(line); },
          .run_program = run_renderer_to_its_end,
          .save_scenario = [path = command.manifests.save_to](std::string text) {
            return postpone_new_file(path, std::move(text), "the scenario is saved as " + path);
          }};
}

Result<simulator::Scenario> scenario_of_manifests(const RunCommand& command, Terminal& terminal,
                                                  std::vector<simulator::FileFinding>& findings) {
  return simulator::scenario_of_manifests(check_request_of(command, terminal), findings);
}

}  // namespace kubeloop::cli
