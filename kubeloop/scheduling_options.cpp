// Defines the options of the commands that test scheduling: import, sched and whatif. Declared in options.hpp.
#include <algorithm>
#include <array>

#include "kubeloop/options.hpp"
#include "scenario-runner/scheduling/regression/outcome.hpp"
#include "scenario-runner/scheduling/whatif/whatif.hpp"

namespace kubeloop::cli {
namespace {

constexpr const char* kDumpArgument =
    "output of `kubectl get nodes,pods,... -A -o yaml` (or json) or of `kubectl cluster-info dump`: a file, which may "
    "be packed with gzip, a folder, or - for stdin";

template <class T>
std::string problem_in(const Result<T>& parsed) {
  return parsed ? "" : parsed.error().message;
}

void define_import(CommandLine& line, ImportCommand& import) {
  auto command = line.add_command("import", "make a start state from the dump of a real cluster; Secrets are left out");
  command.set_examples("kubectl get nodes,pods,rs,svc,pv,pvc -A -o yaml | kubeloop import - --out prod");
  command.add("FILE", import.files, kDumpArgument).required().named("FILE...");
  command.add("-o,--out", import.folder, "folder for state.json, cluster.yaml and replay.yaml")
      .named("DIR")
      .shows_default();
  command.add("--output", import.output, "the form of the result").one_of({"text", "json"}).shows_default();
  command.add("--redact", import.redacts, "replace all names and labels, so that the same things still match");
  command
      .add("--config", import.configs,
           "with --redact: write a copy of this KubeSchedulerConfiguration with the same names")
      .named("FILE")
      .repeatable();
  command.add("--keep-annotation", import.kept_annotations, "also import this annotation, for a plugin that reads it")
      .named("KEY")
      .repeatable();
  command.add("--watch", import.follows_watch,
              "also read `kubectl get -w --output-watch-events -o json`; the replay then has arrivals and deletions");
}

std::string check_diff_report(const std::string& text) {
  constexpr std::array kFormats = {"text=", "json=", "junit=", "html="};
  const bool is_known = std::ranges::any_of(kFormats, [&text](const char* format) { return text.starts_with(format); });
  return is_known && !text.ends_with('=') ? "" : "use text=FILE, json=FILE, junit=FILE or html=FILE";
}

void add_program_options(CommandLine& command, SchedCommand& sched, const std::string& help) {
  command.add("--scheduler", sched.schedulers, help).named("COMMAND").repeatable();
  command
      .add("--scheduler-name", sched.scheduler_names,
           "a schedulerName that the program serves (default: those of its configuration)")
      .named("NAME")
      .repeatable();
  command.add("--scheduler-timeout", sched.scheduler_timeout,
              "how long the program may take to start or to answer (30s)");
}

void define_sched_diff(CommandLine& parent, SchedCommand& sched) {
  auto diff = parent.add_command("diff",
                                 "list the pods whose node differs (exit code 4): between two recordings, a recording "
                                 "and scenarios, or two runs of scenarios");
  diff.set_examples(
      "kubeloop sched diff golden.json preemption\n"
      "kubeloop sched diff prod/replay.yaml --lockstep --scheduler \"./my-scheduler --config c.yaml\"");
  define_selection(diff, sched.selection).required();
  diff.add("--config", sched.configs, "a KubeSchedulerConfiguration: twice for A and B, once for B").repeatable();
  diff.add("--build", sched.builds, "another kubeloop, or its folder: twice for A and B, once for B")
      .named("PATH")
      .repeatable();
  add_program_options(diff, sched, "a scheduler's command, or `kubeloop` for ours: twice for A and B, once for B");
  const auto lockstep =
      diff.add("--lockstep", sched.is_lockstep, "let B decide each pod on A's state; only changes fail, not ties");
  diff.add("--fail-if", sched.limits, "fail by this limit of the outcome, not because pods move: 'pending>+0'")
      .checked([](const std::string& text) { return problem_in(simulator::parse_outcome_limit(text)); }, "LIMIT")
      .repeatable()
      .excludes(lockstep);
  diff.add("-o,--output", sched.format, "the form of the result").one_of({"text", "json", "junit"}).shows_default();
  diff.add("--report", sched.reports, "also write text=FILE, json=FILE, junit=FILE or html=FILE")
      .checked(check_diff_report, "FORMAT=FILE")
      .repeatable();
  diff.add("--all", sched.lists_all, "list all pods that changed, not only the first of each scenario");
}

void define_sched(CommandLine& line, SchedCommand& sched) {
  auto command = line.add_command("sched", "regression tests of scheduling: record and compare where pods go");
  command.set_examples(
      "kubeloop sched record preemption --out golden.json\nkubeloop sched diff golden.json preemption");
  auto record = command.add_command("record", "run scenarios in virtual time, and record each pod's node and scores");
  record.set_examples("kubeloop sched record preemption --out golden.json");
  define_selection(record, sched.selection).required();
  record.add("-o,--out", sched.file, "file for the recording (default: stdout)").named("FILE");
  record.add("--config", sched.config, "a KubeSchedulerConfiguration");
  record.add("--against", sched.against, "also rate the nodes that this recording has chosen, for an exact diff")
      .named("FILE");
  add_program_options(record, sched, "let this program decide: \"./my-scheduler --config c.yaml\"");
  define_sched_diff(command, sched);
}

void define_what_if(CommandLine& line, WhatIfCommand& what_if) {
  auto command =
      line.add_command("whatif", "say where pods would go if a cluster changed (exit code 4 if not all can)");
  command.set_examples(
      "kubeloop whatif dump.yaml --remove-zone east\nkubeloop whatif prod --apply web.yaml --add-nodes 2");
  command.add("DUMP", what_if.dumps, "what `kubeloop import` reads, or the folder that it has written")
      .required()
      .named("DUMP...");
  command.add("--remove-node", what_if.removed_nodes, "this node is gone").named("NAME").repeatable();
  command.add("--remove-zone", what_if.removed_zones, "all nodes of this zone are gone").named("NAME").repeatable();
  command
      .add("--add-nodes", what_if.additions,
           "more nodes of the most common sort: 3; like one node: 3:NODE; or 3:zone=east,cpu=8,memory=32Gi")
      .checked([](const std::string& text) { return problem_in(simulator::parse_node_addition(text)); }, "COUNT")
      .repeatable();
  command.add("--apply", what_if.manifests, "these manifests are applied").named("FILE").repeatable();
  command.add("--fewest-nodes", what_if.wants_fewest_nodes, "then remove every node whose pods find room elsewhere");
  command.add("--config", what_if.config, "a KubeSchedulerConfiguration").named("FILE");
  add_output_option(command, what_if.output);
  command.add("--all", what_if.lists_all, "list all pods, not only the first");
}

}  // namespace

void define_scheduling_commands(CommandLine& line, Commands& commands) {
  define_import(line, commands.import);
  define_sched(line, commands.sched);
  define_what_if(line, commands.what_if);
}

}  // namespace kubeloop::cli
