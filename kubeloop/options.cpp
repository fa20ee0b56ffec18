// Defines the options of every command, with the checks of their values.
#include "kubeloop/options.hpp"

#include "kubeloop/play.hpp"
#include "libs/base/text.hpp"
#include "simulator/faults/fault.hpp"
#include "simulator/launcher/cluster_up.hpp"

namespace kubeloop::cli {
namespace {

// A seed is a whole number from 0 to 2^64 - 1. strtoull would accept "-1" and clip larger numbers.
std::string check_seed(const std::string& text) {
  bool is_number = !text.empty() && text.find_first_not_of("0123456789") == std::string::npos;
  bool fits = text.size() < 20 || (text.size() == 20 && text <= "18446744073709551615");
  return is_number && fits ? std::string() : "\"" + text + "\" is not a seed: use a whole number from 0 to 2^64 - 1";
}

std::string check_speed(const std::string& text) {
  return parse_speed(text) ? std::string() : "\"" + text + "\" is not a speed: use 10x or 0.5x, for example";
}

// The words between the commas, or nothing when one of them is not a fault area.
std::optional<std::vector<std::string>> areas_in(const std::string& text) {
  std::vector<std::string> areas;
  for (auto word : split(text, ',')) {
    areas.emplace_back(word);
    if (!simulator::find_area(areas.back())) return std::nullopt;
  }
  return areas;
}

std::string check_areas(const std::string& text) {
  return areas_in(text) ? std::string()
                        : "\"" + text + "\" is not a list of fault areas such as node,component,api,watch,disk";
}

std::string check_optional_seed(const std::string& text) {
  return text.empty() ? "" : check_seed(text);
}

void take_shuffle(RunCommand& run, const std::string& text) {
  run.shuffles = text.empty();
  if (!text.empty()) run.shuffle_seed = std::stoull(text);
}

void define_up(CommandLine& line, UpCommand& up) {
  auto command = line.add_command("up", "start a cluster, or the missing parts of a running one");
  command.add("--name", up.name, "name of the cluster").shows_default();
  auto nodes = command.add("--nodes", up.nodes, "how many nodes to simulate").in_range(0, 5000);
  command.add("--config", up.cluster_file, "file that describes the cluster, like `cluster:` in a scenario")
      .excludes(nodes);
  command.add("--without", up.without, "do not start this component, so that yours can take its place")
      .one_of({"scheduler", "controller-manager", "kubelet-sim"})
      .repeatable();
  command.add("--data", up.data_dir, "directory for the data; `down` does not delete it");
  command.add("--store", up.store, "storage of the API server, instead of etcd")
      .one_of({"sqlite", "memory"})
      .shows_default();
  command.add("--port", up.port, "port of the API server on 127.0.0.1 (default: its previous one, 6443, or a free one)")
      .in_range(1, 65535);
  command.add("--kubeconfig", up.kubeconfig,
              "file for the context kubeloop-NAME (default: $KUBECONFIG, else ~/.kube/config)");
  command.add("--no-switch-context", up.keeps_context, "do not make the new context the current one");
  command
      .add("--scheduler-config", up.scheduler_config,
           "a KubeSchedulerConfiguration; a running scheduler restarts with it")
      .named("FILE");
  command
      .add("--apiserver-flag", up.apiserver_flags,
           "a flag of `apiserver --help`; a running API server restarts with it; NAME= removes it")
      .named("NAME=VALUE")
      .repeatable();
  command.add("--insecure", up.is_insecure, "plain HTTP without authentication");
  command.add("--serve", up.serves, "let node ports and Ingresses answer on 127.0.0.1");
  command.add("--ingress-port", up.ingress_port, "like --serve, with Ingresses at this port instead of a free one")
      .in_range(1, 65535);
}

void define_selection(CommandLine& command, RunCommand& run) {
  command.add("FILE", run.files, "scenario files, or folders that contain them").required().named("FILE...");
  command.add("-l,--selector", run.selector, "run only scenarios whose labels match, like suite=flow,speed!=slow");
  command.add("--set", run.settings, "NAME=VALUE: use only this value of a parameter of the matrix").repeatable();
  command.add("--seed", run.seed, "use this seed instead of the scenario's own").checked(check_seed, "SEED");
}

void define_run(CommandLine& line, RunCommand& run) {
  auto command = line.add_command("run", "run scenario files, each on its own cluster, and report what happened");
  define_selection(command, run);
  command
      .add("--time", run.time,
           "real: separate processes; virtual: one process and a simulated clock, reproducible by the seed")
      .one_of({"real", "virtual"});
  auto seeds = command.add("--seeds", run.seeds,
                           "virtual time: run each scenario with this many seeds, starting from --seed (or 1)");
  seeds.in_range(1, 1'000'000);
  // The value is optional, so FILE must not directly follow this option.
  command
      .add_reader(
          "--shuffle", [&run](const std::string& text) { take_shuffle(run, text); },
          "virtual time: run concurrent tasks in a random order, drawn from this seed (default: the seed of the run)")
      .value_may_be_missing()
      .named("[SEED]")
      .checked(check_optional_seed);
  command.add("--faults", run.draws_faults,
              "virtual time: inject faults drawn from the seed; after they have ended, the cluster must recover");
  command
      .add_reader(
          "--fault-areas",
          [&run](const std::string& text) { run.fault_areas = areas_in(text).value_or(std::vector<std::string>()); },
          "like --faults, but only in these areas: node,component,api,watch,disk")
      .named("AREA,...")
      .checked(check_areas);
  command.add("--wire", run.is_wire, "virtual time: send real HTTP between the components");
  command.add("--sqlite", run.has_sqlite,
              "virtual time: the API server uses SQLite, on a simulated disk that loses unsynced data");
  command.add("--workers", run.workers, "number of processes for --seeds (default: one per core)").in_range(1, 256);
  command.add("--shrink", run.shrink_to,
              "when a run in virtual time fails: write the smallest scenario that still fails to this file");
  command.add("--speed", run.speed, "virtual time: show the run live, at this multiple of real time: 10x")
      .checked(check_speed, "SPEED");
  command.add("--pause", run.is_paused,
              "virtual time: step by step; keys: n next event, w next write, c continue, q quit");
  command.add("--break", run.break_at,
              "virtual time: show the run live, and stop at events whose line contains this text");
  command.add("--twice", run.is_twice,
              "virtual time: run it twice and compare the histories (exit code 6 if they differ)");
  auto keep = command.add("--keep", run.keeps_cluster, "real time: keep the cluster running after the run");
  auto on = command.add("--on", run.on, "real time: use this running cluster instead of a new one").excludes(keep);
  command.add("--scheduler-config", run.scheduler_config, "a KubeSchedulerConfiguration, instead of the scenario's own")
      .named("FILE")
      .excludes(on);
  command
      .add("--report", run.reports,
           "text, json=FILE, html=FILE (a self-contained page), mermaid=FILE (a sequence diagram; "
           "Markdown when FILE ends in .md), junit=FILE; may be repeated (default: text)")
      .repeatable();
}

void define_import(CommandLine& line, ImportCommand& import) {
  auto command = line.add_command("import", "make a start state from the dump of a real cluster; Secrets are left out");
  command.add("FILE", import.files, "output of `kubectl get nodes,pods,... -A -o yaml` (or json); - is stdin")
      .required()
      .named("FILE...");
  command.add("-o,--out", import.folder, "folder for state.json, cluster.yaml and replay.yaml").shows_default();
  command.add("--redact", import.redacts, "replace all names and labels, so that the same things still match");
}

std::string check_diff_report(const std::string& text) {
  const bool is_known = text.starts_with("json=") || text.starts_with("junit=") || text.starts_with("text=");
  return is_known && !text.ends_with('=') ? "" : "use text=FILE, json=FILE or junit=FILE";
}

void define_sched(CommandLine& line, SchedCommand& sched) {
  auto command = line.add_command("sched", "regression tests of scheduling: record and compare where pods go");
  auto record = command.add_command("record", "run scenarios in virtual time, and record each pod's node and scores");
  define_selection(record, sched.selection);
  record.add("-o,--out", sched.file, "file for the recording (default: stdout)");
  record.add("--config", sched.config, "a KubeSchedulerConfiguration");
  record.add("--against", sched.against, "also rate the nodes that this recording has chosen, for an exact diff");
  auto diff = command.add_command("diff",
                                  "list the pods whose node differs (exit code 4): between two recordings, a recording "
                                  "and scenarios, or two runs of scenarios");
  define_selection(diff, sched.selection);
  diff.add("--config", sched.configs, "a KubeSchedulerConfiguration: twice for A and B, once for B").repeatable();
  diff.add("--build", sched.builds, "another kubeloop, or its folder: twice for A and B, once for B").repeatable();
  diff.add("-o,--output", sched.format, "text, json or junit").one_of({"text", "json", "junit"}).shows_default();
  diff.add("--report", sched.reports, "also write text=FILE, json=FILE or junit=FILE")
      .checked(check_diff_report)
      .repeatable();
  diff.add("--all", sched.lists_all, "list all pods that changed, not only the first of each scenario");
}

void define_lint(CommandLine& line, LintCommand& lint) {
  auto command = line.add_command("lint", "find errors in scenario files without running them");
  command.add("FILE", lint.files, "scenario files, or folders that contain them").named("FILE...");
  command.add("-o,--output", lint.output, "text or json").one_of({"text", "json"}).shows_default();
  command.add("--explain", lint.explained, "explain what a code like KL101 means and how to fix it").repeatable();
}

void define_check(CommandLine& line, CheckCommand& check) {
  auto command =
      line.add_command("check", "evaluate the checks of a file on a running cluster (exit code 4 if one fails)");
  command.add("FILE", check.file, "a Scenario with spec.checks, or a file of kind Checks").required();
  command.add("--on", check.on, "name of the cluster").shows_default();
  command.add("--watch", check.is_watching, "evaluate again on every change, until all checks hold or Ctrl-C");
  command.add("-o,--output", check.output, "text or json (one line per check)")
      .one_of({"text", "json"})
      .shows_default();
}

void define_flow(CommandLine& line, FlowCommand& flow) {
  auto command = line.add_command("flow", "show who called whom and what was written, from the hub's flow log");
  command.add("--name", flow.name, "name of the cluster").shows_default();
  command.add("--pod", flow.pod, "show only events about this pod: NAMESPACE/NAME");
  command.add("--follow", flow.is_following, "keep printing new events");
  command.add("-o,--output", flow.output, "text or json").one_of({"text", "json"}).shows_default();
}

void define_reach(CommandLine& line, ReachCommand& reach) {
  auto command = line.add_command("reach", "say whether a pod can reach a Service, and why (exit code 4 if not)");
  command.add("POD", reach.pod, "where the connection starts; - is a pod without labels").required();
  command.add("TARGET", reach.target, "SERVICE:PORT, another name or address with :PORT[/UDP], or a URL").required();
  command.add("-n,--namespace", reach.namespace_, "namespace of the pod").shows_default();
  command.add("--name", reach.name, "name of the cluster").shows_default();
  command.add("-o,--output", reach.output, "text or json").one_of({"text", "json"}).shows_default();
}

void define_why(CommandLine& line, WhyCommand& why) {
  auto command = line.add_command("why", "say which roles allow a user something, or what is missing (exit code 4)");
  command.add("USER", why.user, "a name such as jane or system:serviceaccount:NAMESPACE:NAME").required();
  command.add("VERB", why.verb, "get, list, create, delete, ...").required();
  command.add("TARGET", why.target, "RESOURCE[.GROUP][/NAME], or a path such as /metrics").required();
  command.add("-n,--namespace", why.namespace_, "namespace of the resource").shows_default();
  command.add("-A,--all-namespaces", why.is_cluster_wide, "in all namespaces");
  command.add("--group,--as-group", why.groups, "a group in the user's certificate or token").repeatable();
  command.add("--subresource", why.subresource, "log, exec, scale, ...");
  command.add("--name", why.name, "name of the cluster").shows_default();
}

void define_explain(CommandLine& line, ExplainCommand& command) {
  auto& question = command.question;
  auto explain = line.add_command("explain", "say why a pod is on its node, or why it is Pending");
  explain.add("POD", question.pod, "name of the pod").required();
  explain.add("--node", question.node, "only this node, beside the winner");
  explain.add("--all-filters", question.wants_all_filters, "every filter that refuses a node, not only the first");
  explain.add("--would-fit", question.wants_changes, "the smallest single changes that would place a Pending pod");
  auto capacity = line.add_command("capacity", "say how many more pods like this fit, and what stops the next one");
  capacity.add("FILE", command.file, "the manifest of a pod, or of a workload such as a Deployment").required();
  capacity.add("--max", question.max_pods, "stop counting here").in_range(1, scheduler::kMaxCapacity).shows_default();
  for (auto* both : {&explain, &capacity}) {
    both->add("-n,--namespace", question.namespace_, "namespace of the pod").shows_default();
    both->add("--name", command.name, "name of the cluster").shows_default();
    both->add("-o,--output", question.output, "table (or text), json or yaml")
        .one_of({"table", "text", "json", "yaml"})
        .shows_default();
  }
}

void define_ssh(CommandLine& line, SshCommand& ssh) {
  auto command = line.add_command("ssh", "open a shell on a simulated node, with systemctl, journalctl and crictl");
  command.add("NODE", ssh.node, "name of the node").required();
  command.add("COMMAND", ssh.words, "after --: run this instead of a shell, and exit with its code");
  command.add("--name", ssh.name, "name of the cluster").shows_default();
}

void define_logs(CommandLine& line, LogsCommand& logs) {
  auto command = line.add_command("logs", "show the log of one of a cluster's daemons");
  command.add("COMPONENT", logs.component, "apiserver, scheduler, controller-manager or kubelet-sim")
      .required()
      .one_of(std::vector<std::string>(std::begin(simulator::kDaemons), std::end(simulator::kDaemons)));
  command.add("--name", logs.name, "name of the cluster").shows_default();
  command.add("-f,--follow", logs.is_following, "keep printing new lines");
  command.add("--tail", logs.tail, "only the last N lines").at_least(0);
}

void define_completion(CommandLine& line, CompletionCommand& completion) {
  auto command = line.add_command("completion", "print a script for shell completion");
  command.add("SHELL", completion.shell, "bash, zsh or fish").required().one_of({"bash", "zsh", "fish"});
}

}  // namespace

void define_commands(CommandLine& line, Commands& commands) {
  line.set_version("v1.35.0+kubeloop");
  define_up(line, commands.up);
  auto down = line.add_command("down", "stop a cluster and remove what `up` created");
  down.add("--name", commands.down.name, "name of the cluster").shows_default();
  down.add("--kubeconfig", commands.down.kubeconfig,
           "remove the context kubeloop-NAME from this file (default: from the files that `up` changed)");
  auto status = line.add_command("status", "show which daemons run and are ready; exit code 1 unless all are");
  status.add("--name", commands.status.name, "name of the cluster").shows_default();
  auto repair = line.add_command("repair", "rebuild the damaged data of a stopped cluster, and list what is lost");
  repair.add("--name", commands.repair.name, "name of the cluster").shows_default();
  repair.add("--data-dir", commands.repair.data_dir, "the data directory (default: that of the cluster)");
  define_lab_commands(line, commands.lab);
  define_run(line, commands.run);
  define_import(line, commands.import);
  define_sched(line, commands.sched);
  define_lint(line, commands.lint);
  define_check(line, commands.check);
  define_flow(line, commands.flow);
  define_reach(line, commands.reach);
  define_why(line, commands.why);
  define_explain(line, commands.explain);
  define_ssh(line, commands.ssh);
  define_logs(line, commands.logs);
  define_completion(line, commands.completion);
}

}  // namespace kubeloop::cli
