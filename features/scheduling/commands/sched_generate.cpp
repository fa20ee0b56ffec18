// `kubeloop sched generate`: writes a random cluster with pods, or a day of batch jobs. Declared in commands.hpp.
#include <fmt/format.h>

#include <filesystem>
#include <string>
#include <vector>

#include "features/scheduling/cases/cases.hpp"
#include "features/scheduling/commands/dump_reading.hpp"
#include "features/scheduling/commands/scheduling_commands.hpp"
#include "kubeloop/results/result_file.hpp"
#include "kubeloop/run/run.hpp"

namespace kubeloop::cli {
namespace {

using namespace simulator;

Result<void> generate_pods(const GenerateCommand& command, Terminal& terminal) {
  constexpr int kPodsPerNode = 10;
  const int pods = command.pods > 0 ? command.pods : command.nodes * kPodsPerNode;
  Dump dump{.header = {.format = kStateFormat}};
  auto done = check_has_no_state(command.folder);
  if (done) done = check_result_directory(command.folder);
  if (done) done = parse_dump(nlohmann::json(generate_cluster(command.seed, command.nodes, pods)).dump(), "", dump);
  dump.header.release = command.release.value_or(KubernetesRelease());
  if (done) done = settle_dump(dump);
  if (done) done = write_imported(command.folder, state_text(dump));
  if (!done) return done;
  terminal.line(fmt::format("generated: {} nodes and {} pods, with seed {}", command.nodes, pods, command.seed));
  terminal.line("Next, record its scheduling:");
  return {};
}

// What the user must add, because it belongs to the program under test.
std::string missing_for_jobs(const std::string& system) {
  if (system == "volcano") return "Volcano's CRDs in volcano-crds/, and vc-scheduler in PATH";
  if (system == "kueue") return "Kueue's manifests.yaml, a certificate in certs/, and kueue in PATH";
  return "the PodGroup CRD as podgroup-crd.yaml, and the plugin's kube-scheduler in PATH";
}

Result<void> generate_jobs(const GenerateCommand& command, Terminal& terminal) {
  constexpr int kUsualJobs = 300;
  if (auto checked = check_result_directory(command.folder); !checked) return checked;
  const JobDay day{own_name_of_directory(command.folder),
                   command.job_system,
                   command.seed,
                   command.nodes,
                   command.jobs > 0 ? command.jobs : kUsualJobs,
                   command.release};
  std::vector<DirectoryFile> files;
  for (const auto& [name, text] : generate_job_day(day)) files.push_back({name, text});
  if (auto written = write_result_directory(command.folder, files); !written) return written;
  terminal.line(fmt::format("generated: a day of {} jobs for {} nodes with 8 GPUs each, with seed {}", day.jobs,
                            day.nodes, day.seed));
  if (!day.system.empty()) {
    terminal.line(fmt::format("It still needs {}.", missing_for_jobs(day.system)));
    terminal.line("`kubeloop help batch-schedulers` shows how to get them.");
  }
  terminal.line("Next, record its scheduling:");
  return {};
}

}  // namespace

int run_sched_generate(const GenerateCommand& command) {
  Terminal terminal;
  const bool has_jobs = command.jobs > 0 || !command.job_system.empty();
  const auto done = has_jobs ? generate_jobs(command, terminal) : generate_pods(command, terminal);
  if (!done) return terminal.fail(done.error());
  fmt::print("kubeloop sched record {} --out golden.json\n",
             shell_word((std::filesystem::path(command.folder) / "replay.yaml").string()));
  return 0;
}

}  // namespace kubeloop::cli
