// `kubeloop import`: writes the start state of a cluster from dumps of a real one, with two small files that use it.
#include "features/scheduling/commands/dump_reading.hpp"
#include "features/scheduling/import/import.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/base/user_file.hpp"

#include <fmt/format.h>

#include <filesystem>

#include "clusters/launcher/cluster_directory.hpp"
#include "features/scheduling/commands/scheduling_commands.hpp"
#include "features/scheduling/import/newer_parts.hpp"
#include "kubeloop/long_work.hpp"
#include "kubeloop/results/result_file.hpp"
#include "kubeloop/run/run.hpp"

namespace kubeloop::cli {
namespace {

using namespace simulator;

constexpr const char* kImportedCluster = R"(# The imported cluster, for `kubeloop up --cluster-config`.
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
    state: {}
    reschedule: all  # the pods of every profile; without this line, only the Pending pods are scheduled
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

// They may have plugins that only another scheduler knows.
Result<std::vector<nlohmann::json>> read_configurations(const ImportCommand& command) {
  std::vector<nlohmann::json> configurations;
  for (const auto& file : command.configs) {
    if (!command.redacts)
      return failure(400, "BadRequest", "--scheduler-config is redacted with the dump, so it needs --redact");
    const auto copy = std::filesystem::path(command.folder) / std::filesystem::path(file).filename();
    const std::set<std::string> taken = {"state.json", "cluster.yaml", "replay.yaml"};
    if (std::error_code ignored; std::filesystem::equivalent(file, copy, ignored) || taken.contains(copy.filename())) {
      return failure(400, "BadRequest", file + ": its copy would replace " + copy.string());
    }
    const auto text = read_user_file(file);
    auto documents = text ? api::parse_yaml(*text, file) : failure(text.error());
    if (!documents) return failure(documents.error());
    if (documents->size() != 1 || !documents->front().value.is_object() ||
        documents->front().value["kind"] != "KubeSchedulerConfiguration") {
      return failure(400, "BadRequest", file + ": expected one KubeSchedulerConfiguration");
    }
    configurations.push_back(std::move(documents->front().value));
  }
  return configurations;
}

void print_import(const ImportCommand& command, const std::map<std::string, std::size_t>& kinds, const Dump& summary,
                  Terminal& terminal) {
  for (const auto& gap : summary.header.gaps) {
    if (gap.starts_with(kNotUnderstood)) terminal.line("warning: " + gap);
  }
  if (command.output == "json") {
    print_json({{"folder", command.folder},
                {"kubernetesVersion", summary.header.release.text()},
                {"imported", kinds},
                {"leftOut", summary.left_out},
                {"notTested", summary.header.gaps}});
    return;
  }
  if (const auto release = summary.header.release; release != KubernetesRelease()) {
    terminal.line("Kubernetes: " + release.text());
  }
  terminal.line("imported: " + counts_text(kinds));
  if (!summary.left_out.empty()) terminal.line("left out: " + counts_text(summary.left_out));
  for (const auto& gap : summary.header.gaps) {
    if (!gap.starts_with(kNotUnderstood)) terminal.line("cannot be tested: " + gap);
  }
  const std::filesystem::path folder = command.folder;
  const bool has_pods = kinds.contains("Pod");
  terminal.line(has_pods ? "Next, start the cluster or record its scheduling:"
                         : "It has no pods to schedule again. Next, start the cluster, whose controllers create them:");
  fmt::print("kubeloop up --cluster-config {}\n", shell_word((folder / "cluster.yaml").string()));
  if (!has_pods) return;
  fmt::print("kubeloop sched record {} --out golden.json\n", shell_word((folder / "replay.yaml").string()));
}

}  // namespace

int run_import(const ImportCommand& command) {
  Terminal terminal;
  DumpSource source = command.source;
  if (!source.is_given()) return refuse_missing_dump("import", terminal);
  if (command.redacts && !command.kept_kinds.empty()) {
    terminal.error("--redact keeps no content of custom resources, so it cannot be used with --keep-kind");
    return static_cast<int>(Verdict::kUsage);
  }
  if (auto checked = check_result_directory(command.folder); !checked) return terminal.fail(checked.error());
  if (auto fetched = fetch_context(source, terminal, command.kept_annotations); !fetched)
    return terminal.fail(fetched.error());
  const Interruption interruption;
  auto configurations = read_configurations(command);
  if (!configurations) return terminal.fail(configurations.error());
  Dump dump;
  dump.header.kept_annotations.insert(command.kept_annotations.begin(), command.kept_annotations.end());
  const auto read = read_dumps(std::move(source), command.follows_watch, command.release, dump, terminal);
  if (!read) return terminal.fail(read.error());
  if (command.redacts) {
    redact(dump, *configurations);
  } else if (auto kept = keep_listed_content(dump, command.kept_kinds, terminal); !kept) {
    return terminal.fail(kept.error());
  }
  // The codes sort differently.
  if (auto settled = command.redacts ? settle_dump(dump) : Result<void>(); !settled)
    return terminal.fail(settled.error());
  const std::string state = state_text(dump);
  std::map<std::string, std::size_t> kinds;
  for (const auto& object : dump.objects) ++kinds[dump_kind(object)];
  const Dump summary{.header = dump.header, .left_out = dump.left_out};
  const std::size_t objects = dump.objects.size();
  // Reading has validated the objects, but redaction changes them.
  const auto tried = command.redacts ? make_start_state(std::move(dump), {}) : StartState();
  if (Interruption::is_requested()) return terminal.fail(interrupted_after(objects));
  if (!tried) return terminal.fail(tried.error());
  std::vector<DirectoryFile> copies;
  copies.reserve(configurations->size());
  for (std::size_t i = 0; i < configurations->size(); ++i) {
    copies.push_back({std::filesystem::path(command.configs[i]).filename(), api::to_yaml((*configurations)[i]),
                      DirectoryFile::IfItExists::kReplace});
  }
  const auto written = write_imported(command.folder, state, std::move(copies));
  if (!written) return terminal.fail(written.error());
  terminal.done();
  print_import(command, kinds, summary, terminal);
  return 0;
}

std::string replay_scenario_text(const std::filesystem::path& folder, const std::string& state_file) {
  return fmt::format(kReplayScenario, nlohmann::json(own_name_of_directory(folder) + "-replay").dump(), state_file);
}

Result<void> write_imported(const std::filesystem::path& folder, const std::string& state,
                            std::vector<DirectoryFile> others) {
  using enum DirectoryFile::IfItExists;
  others.push_back({"cluster.yaml", kImportedCluster, kKeep});  // the user may have edited these two
  others.push_back({"replay.yaml", replay_scenario_text(folder, "state.json"), kKeep});
  others.push_back({"state.json", state, kReplace});
  return write_result_directory(folder, others);
}

std::string own_name_of_directory(const std::filesystem::path& folder) {
  std::error_code ignored;
  return (std::filesystem::weakly_canonical(std::filesystem::absolute(folder, ignored), ignored) / "")
      .parent_path()
      .filename();
}

Result<void> check_has_no_state(const std::filesystem::path& folder) {
  for (const char* name : {"state.json", "state.yaml"}) {
    if (std::error_code ignored; !std::filesystem::exists(folder / name, ignored)) continue;
    return failure(409, "AlreadyExists",
                   (folder / name).string() + " already exists; remove it, or choose another directory");
  }
  return {};
}

}  // namespace kubeloop::cli
