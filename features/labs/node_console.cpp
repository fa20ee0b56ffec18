// Turns scripts and files into calls of a node's console. They travel as input, so that they leave no trace there.
#include "features/labs/node_console.hpp"

#include <fmt/format.h>

#include <set>

#include "features/labs/grading/health/health_reader.hpp"
#include "features/labs/grading/node_files.hpp"
#include "scenario-runner/language/text_check.hpp"

namespace kubeloop::lab {
namespace {

using simulator::CommandEnd;

constexpr Duration kNodeScriptTimeout = 2min;
constexpr std::size_t kQuotedOutput = 300;  // bytes

// `file` is the one in nodes/ that the command came from.
Result<void> check_end(const Lab& lab, const std::string& file, const Result<CommandEnd>& end) {
  if (end && end->exit_code == 0) return {};
  std::string problem = end ? fmt::format("it exits with code {}: {}", end->exit_code,
                                          simulator::end_of_text(end->out + end->err, kQuotedOutput))
                            : end.error().message();
  std::ranges::replace(problem, '\n', ' ');
  return failure(400, "BadRequest", fmt::format("{}/nodes/{}:1: {}", lab.folder, file, problem));
}

std::set<std::string> nodes_with_watched_files(const Lab& lab) {
  std::set<std::string> nodes;
  for (const LabCheck& check : lab.checks) {
    if (const auto* files = std::get_if<NodeFilesCheck>(&check.what))
      nodes.insert(files->nodes.begin(), files->nodes.end());
  }
  return nodes;
}

}  // namespace

awaitable<Result<CommandEnd>> run_in_console(LabCluster& cluster, std::string node, std::string script,
                                             Duration within) {
  const CommandCall call{{"bash", "-c", "eval \"$(cat)\""}, std::move(script), within};
  co_return co_await cluster.run_on_node(std::move(node), call);
}

awaitable<Result<void>> prepare_nodes(LabCluster& cluster) {
  const Lab& lab = cluster.lab();
  for (const auto& [node, setup] : lab.nodes) {
    for (const auto& [path, file] : setup.files) {
      // A folder comes before the files in it.
      const char* write = file.is_executable ? R"(cat > "$0" && chmod +x "$0")" : R"(cat > "$0")";
      const CommandCall call{
          {"bash", "-c", path.ends_with('/') ? R"(mkdir -p "$0")" : write, path}, file.bytes, kNodeScriptTimeout};
      const auto end = co_await cluster.run_on_node(node, call);
      if (auto written = check_end(lab, node + path, end); !written) co_return written;
    }
    if (setup.script.empty()) continue;
    const auto end = co_await run_in_console(cluster, node, "set -e; " + setup.script, kNodeScriptTimeout);
    if (auto ran = check_end(lab, node + ".sh", end); !ran) co_return ran;
  }
  co_await record_node_health(cluster);
  const auto watched = nodes_with_watched_files(lab);
  for (const std::string& node : watched) {
    const auto end = co_await run_in_console(cluster, node, script_to_record_files(), kNodeScriptTimeout);
    if (!end) co_return failure(400, "BadRequest", lab.folder + "/checks.yaml:1: filesOn: " + end.error().message());
  }
  co_return Result<void>();
}

}  // namespace kubeloop::lab
