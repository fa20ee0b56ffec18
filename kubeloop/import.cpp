// `kubeloop import`: writes the start state of a cluster from dumps of a real one, with two small files that use it.
#include "simulator/import/import.hpp"

#include <fmt/format.h>

#include <filesystem>

#include "kubeloop/run.hpp"
#include "simulator/launcher/cluster_directory.hpp"

namespace kubeloop::cli {
namespace {

using namespace simulator;

constexpr const char* kImportedCluster = R"(# The imported cluster, for `kubeloop up --config`.
state: state.json
)";

constexpr const char* kReplayScenario = R"(apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: {}
  description: The scheduler places the pods of the imported cluster once more.
spec:
  times: [virtual]
  cluster:
    state: state.json
    reschedule: [default-scheduler]  # without this line, only the Pending pods are scheduled
    components: {{controller-manager: off, kubelet-sim: off}}
  steps:
  - barrier: {{quiet: 15s, within: 1h}}
)";

// "3 Node, 20 Pod"
std::string counts_text(const std::map<std::string, std::size_t>& counts) {
  std::string text;
  for (const auto& [what, count] : counts) text += fmt::format("{}{} {}", text.empty() ? "" : ", ", count, what);
  return text;
}

Result<void> write_imported(const std::filesystem::path& folder, const std::string& state) {
  std::error_code error;
  std::filesystem::create_directories(folder, error);
  if (error) return failure(500, "InternalError", folder.string() + ": " + error.message());
  const nlohmann::json name = std::filesystem::canonical(folder, error).filename().string() + "-replay";
  const std::map<std::string, std::string> files = {{"cluster.yaml", kImportedCluster},
                                                    {"replay.yaml", fmt::format(kReplayScenario, name.dump())}};
  for (const auto& [file, text] : files) {
    if (std::filesystem::exists(folder / file, error)) continue;  // the user may have edited it
    if (auto written = write_file(folder / file, text, 0644); !written) return written;
  }
  return write_file(folder / "state.json", state, 0644);
}

}  // namespace

int run_import(const ImportCommand& command) {
  Terminal terminal;
  Dump dump;
  for (const auto& file : command.files) {
    if (auto read = read_dump(file, dump); !read) return terminal.fail(read.error());
  }
  if (auto settled = settle_dump(dump); !settled) return terminal.fail(settled.error());
  if (command.redacts) redact(dump);
  std::map<std::string, std::size_t> kinds;
  std::string state = fmt::format(R"({{"apiVersion":"v1","kind":"List","format":{},"items":[)", kStateFormat);
  for (const auto& object : dump.objects) {
    state += (kinds.empty() ? "\n" : ",\n") + object.dump();
    ++kinds[object["kind"].get<std::string>()];
  }
  const std::string left_out = counts_text(dump.left_out);
  if (auto tried = make_start_state(std::move(dump), {}); !tried) return terminal.fail(tried.error());
  const std::filesystem::path folder = command.folder;
  if (auto written = write_imported(folder, state + "\n]}\n"); !written) return terminal.fail(written.error());
  terminal.line("imported: " + counts_text(kinds));
  if (!left_out.empty()) terminal.line("left out: " + left_out);
  fmt::print("kubeloop up --config {}\nkubeloop sched record {} -o golden.json\n", shell_word(folder / "cluster.yaml"),
             shell_word(folder / "replay.yaml"));
  return 0;
}

}  // namespace kubeloop::cli
