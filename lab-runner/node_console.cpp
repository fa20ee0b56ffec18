// Opens sessions on the consoles of nodes. Scripts and files travel as input, so that they leave no trace there.
#include "lab-runner/node_console.hpp"

#include <fmt/format.h>

#include "clusters/launcher/credentials.hpp"
#include "libs/base/cancellable.hpp"
#include "scenario-runner/checks/exec_client.hpp"
#include "scenario-runner/language/scenario.hpp"
#include "scenario-runner/language/text_check.hpp"

namespace kubeloop::lab {
namespace {

using simulator::CommandEnd;

constexpr Duration kNodeScriptTimeout = 2min;
constexpr std::size_t kQuotedOutput = 300;  // bytes

struct ConsoleCall {
  std::string node;
  std::vector<std::string> command;
  std::string input;
  Duration within{};
};

awaitable<std::string> take_input(std::string_view& unsent) {
  std::string message(unsent.substr(0, simulator::kStdinMessageBytes));
  unsent.remove_prefix(message.size());
  co_return message;
}

awaitable<Result<CommandEnd>> call_console(const Host& host, const simulator::ClusterDirectory& directory,
                                           const ConsoleCall& call) {
  auto record = directory.read();
  if (!record) co_return failure(record.error());
  const simulator::Daemon& daemon = record->daemons["kubelet-sim"];
  if (simulator::state_of(daemon.process) != simulator::ProcessState::kRunning)
    co_return failure(503, "ServiceUnavailable", "kubelet-sim, which simulates the nodes, does not run");
  const auto transport = simulator::connect_to_daemon(host.env, host.context, daemon.port);
  if (!transport) co_return failure(transport.error());
  CommandEnd end;
  std::string_view unsent = call.input;
  simulator::ExecStreams streams;
  streams.read_input = [&unsent] { return take_input(unsent); };
  streams.take_output = [&end](std::string_view bytes, bool is_error) -> Result<void> {
    (is_error ? end.err : end.out) += bytes;
    if (end.out.size() + end.err.size() <= kMaxNodeOutput) return {};
    return failure(413, "RequestEntityTooLarge", fmt::format("it prints more than {} MiB", kMaxNodeOutput >> 20));
  };
  const std::string path = simulator::node_control_path(directory, daemon.port, call.node);
  const auto request = simulator::exec_request(path + "/console?input=1&output=1&error=1", call.command);
  const auto code = co_await with_deadline(host.env, call.within, run_exec(host.env, **transport, request, streams));
  if (!code) co_return failure(504, "Timeout", "it does not end within " + format_duration(call.within));
  if (!*code) co_return failure(code->error());
  end.exit_code = **code;
  co_return end;
}

// `file` is the one in nodes/ that the command came from.
Result<void> check_end(const Lab& lab, const std::string& file, const Result<CommandEnd>& end) {
  if (end && end->exit_code == 0) return {};
  std::string problem = end ? fmt::format("it ends with {}: {}", end->exit_code,
                                          simulator::end_of_text(end->out + end->err, kQuotedOutput))
                            : end.error().message;
  std::ranges::replace(problem, '\n', ' ');
  return failure(400, "BadRequest", fmt::format("{}/nodes/{}:1: {}", lab.folder, file, problem));
}

}  // namespace

awaitable<Result<CommandEnd>> run_in_console(Host host, simulator::ClusterDirectory directory, std::string node,
                                             std::string script, Duration within) {
  const ConsoleCall call{std::move(node), {"bash", "-c", "eval \"$(cat)\""}, std::move(script), within};
  co_return co_await call_console(host, directory, call);
}

awaitable<Result<void>> prepare_nodes(Host host, const Attempt& attempt) {
  for (const auto& [node, setup] : attempt.lab.nodes) {
    for (const auto& [path, file] : setup.files) {
      // A folder comes before the files in it.
      const char* write = file.is_executable ? R"(cat > "$0" && chmod +x "$0")" : R"(cat > "$0")";
      const ConsoleCall call{
          node, {"bash", "-c", path.ends_with('/') ? R"(mkdir -p "$0")" : write, path}, file.bytes, kNodeScriptTimeout};
      const auto end = co_await call_console(host, attempt.directory, call);
      if (auto written = check_end(attempt.lab, node + path, end); !written) co_return written;
    }
    if (setup.script.empty()) continue;
    const auto end =
        co_await run_in_console(host, attempt.directory, node, "set -e; " + setup.script, kNodeScriptTimeout);
    if (auto ran = check_end(attempt.lab, node + ".sh", end); !ran) co_return ran;
  }
  co_return Result<void>();
}

}  // namespace kubeloop::lab
