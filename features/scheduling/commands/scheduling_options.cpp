// Defines the options of the commands that test scheduling, import, sched and whatif, and registers them.
#include <fmt/format.h>

#include <array>
#include <span>

#include "features/scheduling/commands/register.hpp"
#include "features/scheduling/commands/sched_check.hpp"
#include "features/scheduling/commands/scheduling_commands.hpp"
#include "features/scheduling/regression/outcome.hpp"
#include "features/scheduling/whatif/whatif.hpp"
#include "features/web/commands/ui.hpp"
#include "kubeloop/options.hpp"
#include "kubeloop/results/reports.hpp"
#include "kubeloop/version_option.hpp"
#include "scenario-runner/language/job_trace.hpp"

namespace kubeloop::cli {
namespace {

constexpr const char* kDumpArgument =
    "output of `kubectl get nodes,pods,... -A -o yaml` (or json) or of `kubectl cluster-info dump`: a file, which may "
    "be compressed with gzip, a directory, or - for stdin";

template <class T>
std::string problem_in(const Result<T>& parsed) {
  return parsed ? "" : parsed.error().message();
}

void add_context_option(CommandLine& command, DumpSource& source, const std::string& use) {
  command
      .add("--context", source.context,
           "the cluster of this kubeconfig context, only read: " + use + " a copy")
      .named("NAME");
}

// `use` begins their help: "count in".
void add_dump_options(CommandLine& command, DumpSource& source, const std::string& use) {
  command.add("--dump", source.paths, use + " this output of `kubectl get -o yaml`, or directory of `kubeloop import`")
      .named("PATH")
      .repeatable();
  add_context_option(command, source, use);
}

void define_import(CommandLine& line, ImportCommand& import) {
  auto command =
      line.add_command("import", "convert a dump of a real cluster for scheduling tests; Secrets are left out");
  command.set_examples("kubectl get nodes,pods,rs,svc,pv,pvc -A -o yaml | kubeloop import - --out prod");
  command.add("FILE", import.source.paths, kDumpArgument).named("FILE...");
  add_context_option(command, import.source, "import");
  command.add("--out", import.folder, "directory for state.json, cluster.yaml and replay.yaml")
      .named("DIR")
      .shows_default();
  command.add("--output", import.output, "output format").one_of({"text", "json"}).shows_default();
  add_version_option(command, import.release, "override the Kubernetes version of the newest node");
  command.add("--redact", import.redacts, "anonymize names, labels, taints and images; selectors still match");
  command
      .add("--scheduler-config", import.configs,
           "with --redact: also write an anonymized copy of this KubeSchedulerConfiguration")
      .named("FILE")
      .repeatable();
  command.add("--keep-annotation", import.kept_annotations, "also import this annotation, for a plugin that reads it")
      .named("KEY")
      .repeatable();
  command.add("--keep-kind", import.kept_kinds, "import these custom resources whole, with any passwords in them")
      .named("KIND")
      .repeatable();
  command.add("--watch-events", import.follows_watch,
              "also read `kubectl get -w --output-watch-events -o json`, to replay pod creations and deletions");
}

void add_program_options(CommandLine& command, SchedCommand& sched, const std::string& runs_help) {
  command.begin_group("Programs");
  command
      .add("--scheduler-name", sched.scheduler_names,
           "a schedulerName that the program serves (default: those of its configuration)")
      .named("NAME")
      .repeatable();
  command.add("--scheduler-timeout", sched.scheduler_timeout,
              "how long the program may take to start or to respond (default: 30s)");
  command
      .add("--own-queue", sched.own_queue,
           "test an external scheduler's queue on the first N batches of changes; 0 turns it off")
      .in_range(0, 100'000)
      .shows_default();
  command.add("--runs", sched.runs, runs_help).in_range(1, 100);
  add_workers_option(command, sched.workers);
}

void define_sched_diff(CommandLine& parent, SchedCommand& sched) {
  auto diff =
      parent.add_command("diff", "compare two recordings or runs, A and B, and list the pods that move (exit code 4)");
  diff.set_examples(
      "kubeloop sched diff golden.json preemption\n"
      "kubeloop sched diff prod/replay.yaml --scheduler \"./my-scheduler --config c.yaml\"\n"
      "kubeloop sched diff golden.json day/replay.yaml --fail-if 'job-wait-max>+10%'");
  define_selection(diff, sched.selection);
  diff.begin_group("");
  add_dump_options(diff, sched.source, "schedule all pods of");
  diff.add("--scheduler-config", sched.configs, "KubeSchedulerConfiguration for B; give two to set A and B")
      .named("FILE")
      .repeatable();
  diff.add("--scheduler", sched.schedulers, "scheduler command for B, or `kubeloop`; give two to set A and B")
      .named("COMMAND")
      .repeatable();
  const auto lockstep =
      diff.add("--lockstep", sched.is_lockstep, "only let B schedule each pod on A's state; never run it by itself");
  diff.add("--fail-if", sched.limits, "fail only beyond this limit and the noise: 'pending>+0'")
      .checked([](const std::string& text) { return problem_in(simulator::parse_outcome_limit(text)); }, "LIMIT")
      .repeatable()
      .excludes(lockstep);
  diff.add("-o,--output", sched.format, "output format").one_of({"text", "json", "junit"}).shows_default();
  add_report_option(diff, sched.reports, sched_diff_report_formats());
  diff.begin_group("Other sides");
  diff.add("--build", sched.builds, "another build of kubeloop for B; give two to set A and B")
      .named("PATH")
      .repeatable();
  diff.add("--kubernetes-version", sched.kubernetes_versions,
           "Kubernetes version for B; give two to set A and B. With --scheduler-config, --build or --scheduler and no "
           "recording, a single version applies to both")
      .checked(release_problem, "VERSION")
      .repeatable();
  add_program_options(diff, sched, "run each side at most this often, to tell a change from chance (default: 24)");
  diff.begin_group("Details");
  diff.add("--shrink", sched.shrunk,
           "reduce a replay to a few nodes and pods that still differ, and write it to this directory")
      .named("DIR");
  diff.add("--all", sched.lists_all,
           "list all pods that changed (default: 20 per scenario), all metrics, and all that was not tested");
}

void define_sched_generate(CommandLine& parent, GenerateCommand& generate) {
  auto command = parent.add_command("generate", "generate a random cluster with pods, or a day of batch jobs");
  command.set_examples(
      "kubeloop sched generate --seed 7 --out random\n"
      "kubeloop sched generate --jobs 300 --nodes 20 --for volcano --out day");
  command.add("--out", generate.folder, "directory for replay.yaml and its files").named("DIR").shows_default();
  command.add("--seed", generate.seed, "the same seed gives the same files").shows_default();
  command.add("--nodes", generate.nodes, "number of nodes").in_range(1, 5000).shows_default();
  const auto pods = command.add("--pods", generate.pods, "number of pods, for all plugins (default: 10 per node)")
                        .in_range(1, 150'000);
  command.add("--jobs", generate.jobs, "number of GPU jobs that arrive in a day, instead of pods")
      .in_range(1, simulator::kMaxTraceJobs)
      .excludes(pods);
  command.add("--for", generate.job_system, "the program that gets the jobs")
      .one_of({"coscheduling", "volcano", "kueue"})
      .excludes(pods);
  add_version_option(command, generate.release, "the version of Kubernetes");
}

void define_sched(CommandLine& line, SchedCommand& sched, SchedCheckCommand& check) {
  auto command = line.add_command("sched", "check a scheduler, or record and compare its decisions");
  command.set_examples(
      "kubeloop sched record preemption --out golden.json\nkubeloop sched diff golden.json preemption");
  define_sched_check(command, check);
  auto record = command.add_command("record", "run scenarios in virtual time, and record each pod's node and scores");
  record.set_examples("kubeloop sched record preemption --out golden.json");
  define_selection(record, sched.selection);
  record.begin_group("");
  add_dump_options(record, sched.source, "schedule all pods of");
  record.add("--out", sched.file, "file for the recording (default: stdout)").named("FILE");
  record.add("--scheduler-config", sched.config, "a KubeSchedulerConfiguration").named("FILE");
  record.add("--scheduler", sched.schedulers, "use this scheduler program: \"./my-scheduler --config c.yaml\"")
      .named("COMMAND")
      .repeatable();
  add_version_option(record, sched.release, "override the Kubernetes version of the scenario");
  add_program_options(record, sched, "keep the metrics of this many runs, for --fail-if (default: up to 24)");
  record.begin_group("Details");
  record.add("--against", sched.against, "also score the nodes chosen in FILE, so that a diff against it is exact")
      .named("FILE");
  define_sched_diff(command, sched);
  define_sched_generate(command, sched.generate);
}

void add_rare_what_if_options(CommandLine& command, WhatIfCommand& what_if, std::span<CommandOption> each,
                              CommandOption autoscale) {
  command.begin_group("More changes");
  command
      .add("--removal", what_if.removal,
           "how the nodes are removed: they fail, are drained and deleted, or are only deleted")
      .one_of({"outage", "drain", "delete"});
  const auto fewest =
      command.add("--fewest-nodes", what_if.wants_fewest_nodes, "after other changes, drain as many nodes as possible");
  command.add("--upgrade-nodes", what_if.upgraded_nodes, "replace the nodes of this pool or label selector, one by one")
      .named("SELECTOR")
      .excludes(fewest);
  command.add("--surge", what_if.surge, "with --upgrade-nodes: the nodes to boot before each drain, if not 1")
      .in_range(0, simulator::kMaxAddedNodes);
  command.add("-n,--namespace", what_if.namespace_, "the namespace of the manifests of --apply").named("NAME");
  command.begin_group("The simulated cluster");
  command
      .add("--node-pools", what_if.pools_file,
           "let the nodePools of this file grow, with their max, bootTime and price")
      .named("FILE")
      .excludes(fewest);
  command.add("--scheduler-config", what_if.config, "a KubeSchedulerConfiguration").named("FILE");
  add_version_option(command, what_if.release, "override the Kubernetes version of the dump");
  command.begin_group("Runs");
  command
      .add("--runs", what_if.plays,
           "number of runs with different tie-breaks and timing (default: 16, fewer for large clusters)")
      .in_range(1, 1000);
  add_shard_option(command, what_if.shard, "failures of --each-node and --each-zone");
  add_workers_option(command, what_if.workers);
  command.begin_group("Web UI");
  const auto page = command.add("--ui", what_if.shows_page, "show the simulation in the web UI");
  add_page_options(command, what_if.page);
  for (auto& option : each) option.excludes(fewest).excludes(page);
  autoscale.excludes(fewest);
}

void define_what_if(CommandLine& line, WhatIfCommand& what_if) {
  auto command =
      line.add_command("whatif", "simulate a change on a copy of a cluster (exit code 4 if a workload loses pods)");
  command.set_examples(
      "kubeloop whatif dump.yaml --remove-zone east\n"
      "kubeloop whatif prod --apply web.yaml --each-zone --fail-if 'downtime>+0'");
  command.add("DUMP", what_if.source.paths, "`kubectl get -o yaml` output, or a directory of `kubeloop import`")
      .named("DUMP...");
  add_context_option(command, what_if.source, "simulate on");
  command.add("--apply", what_if.manifests, "apply a file, a directory or - (stdin), with its rollouts")
      .named("FILE")
      .repeatable();
  command.add("--remove-node", what_if.removed_nodes, "drain and delete this node").named("NAME").repeatable();
  command.add("--remove-zone", what_if.removed_zones, "simulate an outage of this zone").named("NAME").repeatable();
  command.add("--add-nodes", what_if.additions, "add nodes: 3, 3:NODE (its copies), or 3:zone=east,cpu=8")
      .checked([](const std::string& text) { return problem_in(simulator::parse_node_addition(text)); }, "COUNT")
      .repeatable();
  std::array each = {
      command.add("--each-node", what_if.tries_each_node, "then simulate an outage of each node in turn"),
      command.add("--each-zone", what_if.tries_each_zone, "then simulate an outage of each zone in turn")};
  const auto autoscale =
      command.add("--autoscale", what_if.autoscales, "let node pools grow, as Cluster Autoscaler does");
  command
      .add("--fail-if", what_if.limits,
           "fail only at this limit: 'downtime>30s', 'missing[shop/*]>0'; with a sign, only if it gets worse: "
           "'downtime>+0'. Others: below-pdb, ready, pending, added-nodes, wait, cost")
      .checked([](const std::string& text) { return problem_in(simulator::parse_what_if_limit(text)); }, "LIMIT")
      .repeatable();
  command.add("--accepted", what_if.accepted_file, "do not fail on the weaknesses that this file lists").named("FILE");
  command.add("--update-accepted", what_if.updates_accepted, "write that file, so that this question passes");
  add_report_option(command, what_if.reports, what_if_report_formats());
  add_output_option(command, what_if.output);
  command.add("--all", what_if.lists_all, "list all weaknesses, workloads and pods");
  add_rare_what_if_options(command, what_if, each, autoscale);
}

CommandRunner define_scheduling_commands(CommandLine& line) {
  struct Options {
    ImportCommand import;
    SchedCommand sched;
    SchedCheckCommand check;
    WhatIfCommand what_if;
  };
  const auto options = std::make_shared<Options>();
  line.begin_group("Test scheduling");
  define_import(line, options->import);
  define_sched(line, options->sched, options->check);
  define_what_if(line, options->what_if);
  return [options](const CommandLine& parsed, const std::vector<std::string>& arguments) -> std::optional<int> {
    if (parsed.has_command("import")) return run_import(options->import);
    if (parsed.has_command("sched check")) return run_sched_check(options->check);
    if (parsed.has_command("sched record")) return run_sched_record(options->sched);
    if (parsed.has_command("sched generate")) return run_sched_generate(options->sched.generate);
    if (parsed.has_command("sched diff")) return run_sched_diff(options->sched);
    if (!parsed.has_command("whatif")) return std::nullopt;
    options->what_if.words = arguments;
    return run_what_if(options->what_if);
  };
}

std::vector<std::string> complete_limit(const OpenValue& value) {
  std::vector<std::string> names;
  if (value.option != "--fail-if") return names;
  const bool is_what_if = value.command == "kubeloop whatif";
  for (const auto& figure : is_what_if ? simulator::what_if_figures() : simulator::outcome_figures())
    names.emplace_back(figure.name);
  return names;
}

}  // namespace

void register_scheduling_commands(CommandFeatures& features) {
  features.commands.push_back({"export", define_scheduling_commands});
  features.output_rules.insert(features.output_rules.end(), {{.command = "sched record", .is_data = true},
                                                             {.command = "sched diff", .is_paged = true},
                                                             {.command = "whatif", .is_paged = true}});
  features.completions.push_back(complete_limit);
  features.dump_capacity = DumpCapacity{
      .define_options = [](CommandLine& capacity,
                           DumpSource& source) { add_dump_options(capacity, source, "count in"); },
      .run = run_capacity_of_dump};
}

}  // namespace kubeloop::cli
