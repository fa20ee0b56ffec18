// `kubeloop import`: writes the start state of a cluster from dumps of a real one, with two small files that use it.
#include "simulator/import/import.hpp"

#include <fmt/format.h>

#include <filesystem>

#include "kubeloop/long_work.hpp"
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

// Lets the next phase of the work show its count, in units of `unit`, and end at Ctrl-C.
void begin_import_phase(Dump& dump, Terminal& terminal, const std::string& text, std::size_t unit,
                        const char* unit_name) {
  terminal.begin_briefly(text);
  dump.goes_on = [&terminal, unit, unit_name](std::size_t done, std::size_t all) {
    terminal.count(static_cast<std::int64_t>(done / unit), static_cast<std::int64_t>(all / unit), unit_name);
    return !Interruption::is_requested();
  };
}

int end_interrupted_import(Terminal& terminal, std::size_t objects) {
  terminal.error(fmt::format("interrupted after reading {} objects; nothing was written", objects));
  return kInterrupted;
}

}  // namespace

int run_import(const ImportCommand& command) {
  Terminal terminal;
  const Interruption interruption;
  Dump dump;
  for (const auto& file : command.files) {
    begin_import_phase(dump, terminal, "Reading " + file, 1'000'000, "MB");
    const auto read = read_dump(file, dump);
    if (Interruption::is_requested()) return end_interrupted_import(terminal, dump.objects.size());
    if (!read) return terminal.fail(read.error());
  }
  begin_import_phase(dump, terminal, "Checking", 1, "objects");
  if (auto settled = settle_dump(dump); !settled) return terminal.fail(settled.error());
  if (command.redacts) redact(dump);
  std::map<std::string, std::size_t> kinds;
  std::string state = fmt::format(R"({{"apiVersion":"v1","kind":"List","format":{},"items":[)", kStateFormat);
  for (const auto& object : dump.objects) {
    state += (kinds.empty() ? "\n" : ",\n") + object.dump();
    ++kinds[dump_kind(object)];
  }
  const auto left_out = dump.left_out;
  const std::size_t objects = dump.objects.size();
  const auto tried = make_start_state(std::move(dump), {});
  if (Interruption::is_requested()) return end_interrupted_import(terminal, objects);
  if (!tried) return terminal.fail(tried.error());
  const std::filesystem::path folder = command.folder;
  if (auto written = write_imported(folder, state + "\n]}\n"); !written) return terminal.fail(written.error());
  terminal.done();
  if (command.output == "json") {
    print_json({{"folder", command.folder}, {"imported", kinds}, {"leftOut", left_out}});
    return 0;
  }
  terminal.line("imported: " + counts_text(kinds));
  if (!left_out.empty()) terminal.line("left out: " + counts_text(left_out));
  fmt::print("kubeloop up --config {}\nkubeloop sched record {} -o golden.json\n", shell_word(folder / "cluster.yaml"),
             shell_word(folder / "replay.yaml"));
  return 0;
}

}  // namespace kubeloop::cli
