// Defines the options of the core's commands, with the checks of their values.
#include "kubeloop/options.hpp"

#include <fmt/format.h>

#include "apiserver/faults/fault.hpp"
#include "clusters/launcher/cluster_up.hpp"
#include "kubeloop/cluster_choice.hpp"
#include "kubeloop/editor_schemas.hpp"
#include "kubeloop/habits.hpp"
#include "kubeloop/results/reports.hpp"
#include "kubeloop/run/play.hpp"
#include "kubeloop/version_option.hpp"
#include "libs/base/text.hpp"
#include "libs/base/version.hpp"
#include "scenario-runner/language/did_you_mean.hpp"
#include "scenario-runner/sweep/shard.hpp"

namespace kubeloop::cli {
namespace {

constexpr const char* kHostAccessHelp =
    "let files that you did not name start programs, call servers and read any file";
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

constexpr const char* kScenarioArgument =
    "a file, a directory, or the name of a built-in scenario (`scenarios`: all of them; `lessons`: those about "
    "common misunderstandings)";

CommandOption add_changed_cluster(CommandLine& command, std::string& name) {
  return command.add("--name", name, "name of the cluster (default: the current lab, or kubeloop)").named("NAME");
}

void add_etcd_options(CommandLine& command, simulator::StoreOptions& store) {
  const auto members = command.add("--etcd-members", store.etcd_members, "number of etcd members to start (default: 1)")
                           .in_range(1, simulator::kMaxEtcdMembers);
  command
      .add("--apiservers", store.apiservers, "number of API servers (default: 1); more than one implies --store etcd")
      .in_range(1, simulator::kMaxApiservers);
  const auto take_servers = [&store](const std::string& text) {
    for (const auto server : split(text, ',')) store.etcd.servers.emplace_back(server);
  };
  command.add_reader("--etcd-servers", take_servers, "use this etcd instead of starting one")
      .named("URL,...")
      .excludes(members);
  command.add("--etcd-cafile", store.etcd.ca_file, "with --etcd-servers: the CA of their certificates").named("FILE");
  command.add("--etcd-certfile", store.etcd.certificate_file, "with --etcd-servers: a client certificate")
      .named("FILE");
  command.add("--etcd-keyfile", store.etcd.key_file, "with --etcd-servers: the key of that certificate").named("FILE");
}

void define_up(CommandLine& line, UpCommand& up) {
  auto command = line.add_command("up", "start a cluster for kubectl: a new one, or a stopped one with its data");
  command.set_examples(
      "kubeloop up\n"
      "kubeloop up --name two --nodes 5\n"
      "kubeloop up --name three --store etcd --etcd-members 3 --apiservers 3");
  add_changed_cluster(command, up.name);
  auto nodes = command.add("--nodes", up.nodes, "number of nodes (default: 3); adds nodes to an existing cluster")
                   .in_range(0, 5000);
  command.add("--cluster-config", up.cluster_file, "a file like `cluster:` in a scenario: nodePools, podStart: instant")
      .excludes(nodes);
  add_version_option(command, up.release, "Kubernetes version; upgrades or downgrades an existing cluster");
  command.add("--kubeadm", up.is_kubeadm,
              "create a kubeadm-style cluster with static pods; --nodes sets the number of workers (default: 2)");
  command.add("--serve", up.serves, "expose NodePorts and Ingresses on 127.0.0.1");
  command.add("--owner-pid", up.owner_pid, "delete the cluster when this process ends, even if it is killed")
      .in_range(1, 1 << 22)
      .named("PID");
  add_output_option(command, up.output);
  command.begin_group("Configure the components");
  command.add("--without", up.without, "do not start this component, so that you can run your own")
      .one_of({"scheduler", "controller-manager", "kubelet-sim"})
      .repeatable();
  command.add("--pace", up.pace, "unlimited: the components have no rate limits, for load tests (default: real)")
      .one_of({"real", "unlimited"});
  command
      .add("--scheduler-config", up.scheduler_config,
           "a KubeSchedulerConfiguration; a running scheduler restarts with it")
      .named("FILE");
  command
      .add("--apiserver-flag", up.apiserver_flags,
           "a flag for the API server, which restarts if it is running; NAME= removes the flag")
      .named("NAME=VALUE")
      .repeatable();
  command.begin_group("Store the objects");
  command.add("--data-dir", up.data_dir, "directory for the data; `down` does not delete it");
  command.add("--store", up.store.store, "where the API server keeps the objects (default: sqlite)")
      .one_of({"sqlite", "memory", "etcd"});
  add_etcd_options(command, up.store);
  command.add("--etcd-prefix", up.store.etcd.prefix, "with --etcd-servers: the prefix of all keys (default: /registry)")
      .named("PREFIX");
  command.begin_group("Connect to the cluster");
  command.add("--port", up.port, "port of the API server on 127.0.0.1 (default: its previous one, 6443, or a free one)")
      .in_range(1, 65535)
      .named("PORT");
  command.add("--kubeconfig", up.kubeconfig,
              "kubeconfig file to add the context to (default: $KUBECONFIG, else ~/.kube/config)");
  command.add("--no-switch-context", up.keeps_context, "do not make the new context the current one");
  command.add("--insecure", up.is_insecure, "plain HTTP without authentication");
  command.add("--ingress-port", up.ingress_port, "like --serve, with Ingresses at this port instead of a free one")
      .in_range(1, 65535)
      .named("PORT");
}

void define_virtual_time(CommandLine& command, RunCommand& run) {
  command.begin_group("Look for failures, in virtual time");
  auto seeds = command.add("--seeds", run.seeds, "run each scenario with this many seeds, starting from --seed (or 1)");
  seeds.in_range(1, 1'000'000);
  // The value is optional, so a scenario must not directly follow this option.
  command
      .add_reader(
          "--shuffle", [&run](const std::string& text) { take_shuffle(run, text); },
          "run concurrent tasks in a random order, determined by this seed (default: the seed of the "
          "run)")
      .value_may_be_missing()
      .named("[SEED]")
      .checked(check_optional_seed);
  command.add("--faults", run.draws_faults,
              "inject random faults, determined by the seed; the cluster must then recover");
  command
      .add_reader(
          "--fault-areas",
          [&run](const std::string& text) { run.fault_areas = areas_in(text).value_or(std::vector<std::string>()); },
          "like --faults, but only in these areas: node,component,api,watch,disk")
      .named("AREA,...")
      .checked(check_areas);
  command.add("--wire", run.is_wire, "send real HTTP between the components");
  command.add("--sqlite", run.has_sqlite, "the API server uses SQLite, on a simulated disk that loses unsynced data");
  command.add("--all-heartbeats", run.plays_all_heartbeats,
              "also send the heartbeats that no step or check can see");
  command.add("--workers", run.workers, "runs at once (default: one per core; 1 for --fault-each-write)")
      .in_range(1, 256);
  add_shard_option(command, run.shard, "seeds");
  command
      .add("--shrink", run.shrink_to,
           "when a run in virtual time fails: write the smallest scenario that still fails to this file")
      .named("FILE");
  command.add("--twice", run.is_twice, "run twice, and check that both runs are identical (exit code 6 if not)");
  command.begin_group("Watch a run, in virtual time");
  command.add("--speed", run.speed, "show the run live, at this multiple of real time: 10x")
      .checked(check_speed, "SPEED");
  command.add("--pause", run.is_paused, "step by step; keys: n next line, w next write, c continue, q quit");
  command.add("--break", run.break_at, "show the run live, and stop where the story or the raw log contains this text")
      .named("WORDS");
}

void define_run(CommandLine& line, RunCommand& run) {
  auto command =
      line.add_command("run", "run your manifests or a scenario on a new cluster, and show what happens and why");
  command.set_examples(
      "kubeloop run pod-creation\n"
      "kubeloop run shop.yaml --then shop-v2.yaml\n"
      "kubeloop run -- kubectl create deployment web --image=nginx\n"
      "kubeloop run ./chart -f prod.yaml --set replicas=2\n"
      "kubeloop run shop.yaml -- kubectl scale deployment shop --replicas=3\n"
      "kubeloop run preemption --ui\n"
      "kubeloop run deployment-rollout -v --report text --report html=rollout.html\n"
      "kubeloop run lessons --seeds 5 --shuffle");
  auto files = define_selection(
      command, run, "manifests (files, directories, charts, kustomizations, - for stdin), or scenarios: ");
  command.add("--list", run.lists_built_in, "list the built-in scenarios").excludes(files);
  const CommandFeatures& features = command_features();
  if (features.pages)
    command.add("--ui", run.shows_page, "show the run in the web UI");
  command.add_counter("-v,--verbose", run.verbosity, "tell each step; -vv adds kubectl, etcd, CRI, CNI and kube-proxy");
  command.add("--time", run.time, "virtual: a simulated clock, the default where possible; real: separate processes")
      .one_of({"real", "virtual"});
  add_output_option(command, run.output);
  if (features.manifests) features.manifests->define_options(command, run.manifests);
  define_virtual_time(command, run);
  if (features.each_write) features.each_write->define_options(command, run);
  command.begin_group("Choose the cluster");
  command.add("--store", run.store.store, "keep the objects in etcd").one_of({"etcd"});
  add_etcd_options(command, run.store);
  auto keep = command.add("--keep", run.keeps_cluster, "real time: keep the cluster running after the run");
  auto on = command.add("--name", run.on, "real time: use this running cluster instead of a new one")
                .named("NAME")
                .excludes(keep);
  add_version_option(command, run.release, "the version of Kubernetes, instead of the scenario's own").excludes(on);
  command.add("--scheduler-config", run.scheduler_config, "a KubeSchedulerConfiguration, instead of the scenario's own")
      .named("FILE")
      .excludes(on);
  command.begin_group("Report the result");
  command.add("--fail-on-warnings", run.fails_on_warnings, "exit with code 4 if the diagnosis has a warning");
  add_report_option(command, run.reports, run_report_formats());
  command.add("--raw", run.is_raw,
              "show every write and its cause instead of the story; -v adds the stages of requests");
  if (features.pages) features.pages->define_options(command, run.page);
}

void define_lint(CommandLine& line, LintCommand& lint) {
  auto command = line.add_command("lint", "find errors in scenarios, labs and cluster files without running them");
  command.set_examples("kubeloop lint pod-creation.yaml\nkubeloop lint my-lab cluster.yaml");
  command.add("SCENARIO", lint.files, kScenarioArgument).named("SCENARIO...");
  command.add("--allow-host-access", lint.allows_host_access, kHostAccessHelp);
  add_output_option(command, lint.output);
  command.add("--explain", lint.explained, "explain what a code like KL101 means and how to fix it")
      .named("CODE")
      .repeatable();
  command.add("--schema", lint.schema, "print the JSON schema of a kind of file, for editors")
      .one_of(editor_schema_names());
}

void define_check(CommandLine& line, CheckCommand& check) {
  auto command =
      line.add_command("check", "run the checks in a file against a running cluster (exit code 4 if one fails)");
  command.set_examples("kubeloop check pod-creation.yaml");
  command.add("FILE", check.file, "a Scenario with spec.checks, or a file of kind Checks").required();
  add_asked_cluster(command, check.name);
  command.add("--watch", check.is_watching, "evaluate again on every change, until all checks pass or Ctrl-C");
  command.add("-o,--output", check.output, "output format; json prints one line per check")
      .one_of({"text", "json"})
      .shows_default();
}

void define_image(CommandLine& line, ImageCommand& image) {
  auto command = line.add_command("image", "mark images as available on the nodes");
  command.set_examples("kubeloop image load controller:latest");
  auto load = command.add_command("load", "declare that images exist on the nodes, so that pods can use them");
  load.set_examples("kubeloop image load controller:latest\nkubeloop image load shop:v2 --node node-1");
  load.add("IMAGE", image.images, "the image name, as in the pod spec").required().named("IMAGE...");
  load.add("--node", image.nodes, "only this node (default: all that exist now)").named("NODE").repeatable();
  add_asked_cluster(load, image.name);
}

std::string check_daemon(const std::string& text) {
  const simulator::ControlPlane largest = {true, simulator::kMaxEtcdMembers, simulator::kMaxApiservers};
  if (text == simulator::kBalancer || !simulator::processes_of(largest, own_component_name(text)).empty()) return "";
  return "unknown component \"" + text +
         "\"; use apiserver, scheduler, controller-manager, kubelet-sim, apiserver-N, etcd-N or balancer. For the logs "
         "of a pod, use `kubectl logs`";
}

void define_logs(CommandLine& line, LogsCommand& logs) {
  auto command = line.add_command("logs", "show the log of a cluster component");
  command.set_examples("kubeloop logs kube-scheduler --tail 20");
  command
      .add("COMPONENT", logs.component,
           "a component that `kubeloop status` lists, or its name in Kubernetes: scheduler, kube-apiserver, kubelet, "
           "etcd-2")
      .required()
      .checked(check_daemon, "COMPONENT");
  add_asked_cluster(command, logs.name);
  command.add("-f,--follow", logs.is_following, "keep printing new lines");
  command.add("--tail", logs.tail, "show only the last N lines").at_least(0);
}

void define_completion(CommandLine& line, CompletionCommand& completion) {
  auto command = line.add_command("completion", "print a script for shell completion");
  command.set_examples("source <(kubeloop completion bash)");
  command.add("SHELL", completion.shell, "bash, zsh or fish").required().one_of({"bash", "zsh", "fish"});
}

void define_copy(CommandLine& line, CopyCommand& copy) {
  auto command = line.add_command("copy", "copy a built-in scenario and its manifests, so that you can edit them");
  command.set_examples("kubeloop copy pod-creation");
  command.add("SCENARIO", copy.scenario, "a name from `kubeloop run --list`").required();
  command.add("DIR", copy.folder, "the destination; existing files are not overwritten").shows_default();
}

void define_cluster_commands(CommandLine& line, Commands& commands) {
  define_up(line, commands.up);
  auto stop = line.add_command("stop", "stop a cluster and keep its data; `up` resumes it");
  stop.set_examples("kubeloop stop --name two");
  add_changed_cluster(stop, commands.stop.name);
  stop.add("--force", commands.stop.is_forced, "stop even if the files of nodes and volumes cannot be saved");
  auto down = line.add_command("down", "delete a cluster, its data and its kubeconfig context");
  down.set_examples("kubeloop down --name two");
  const auto name = add_changed_cluster(down, commands.down.name);
  down.add("--all", commands.down.is_for_all, "all clusters, except those of labs and exams").excludes(name);
  down.add("--ignore-not-found", commands.down.ignores_not_found, "exit with code 0 if the cluster does not exist");
  down.add("--kubeconfig", commands.down.kubeconfig,
           "remove the context kubeloop-NAME from this file (default: from the files that `up` changed)");
  auto list = line.add_command("list", "list the clusters, and mark the one in kubectl's current context");
  list.set_examples("kubeloop list -o json");
  add_output_option(list, commands.list.output);
  auto status = line.add_command("status", "show which components are running and ready (exit code 1 unless all are)");
  status.set_examples("kubeloop status");
  add_asked_cluster(status, commands.status.name);
  add_output_option(status, commands.status.output);
  auto kubeconfig = line.add_command("kubeconfig", "print a kubeconfig for the administrator of a cluster");
  kubeconfig.set_examples("kubeloop kubeconfig > admin.yaml");
  add_asked_cluster(kubeconfig, commands.kubeconfig.name);
  kubeconfig.add("-o,--output", commands.kubeconfig.output, "output format").one_of({"yaml", "json"}).shows_default();
  define_image(line, commands.image);
  define_snapshot(line, commands.snapshot);
  auto repair = line.add_command("repair", "rebuild the damaged data of a stopped cluster, and list what is lost");
  repair.set_examples("kubeloop stop && kubeloop repair");
  add_changed_cluster(repair, commands.repair.name);
  repair.add("--data-dir", commands.repair.data_dir, "the data directory (default: the cluster's)");
  add_output_option(repair, commands.repair.output);
}

void define_feature_commands(CommandLine& line, std::string_view after, Commands& commands) {
  for (const FeatureCommands& entry : command_features().commands) {
    if (entry.follows == after) commands.of_features.push_back(entry.define(line));
  }
}

void define_help_and_version(CommandLine& line, Commands& commands) {
  auto help = line.add_command("help", "show the help of a command, or a page of the manual");
  help.set_examples(
      "kubeloop help lab start\nkubeloop help topics\nkubeloop help quota\nkubeloop help troubleshooting");
  help.add("TOPIC", commands.help.words,
           "a command, a page of the manual, words to search it for, or `topics` for a list of the pages")
      .named("TOPIC...");
  const auto man = help.add("--man", commands.help.wants_man_page, "print the help of all commands as a man page");
  help.add("--markdown", commands.help.wants_markdown, "print the help of all commands as Markdown").excludes(man);
  auto version =
      line.add_command("version", "print the version of kubeloop, its commit, and the version of Kubernetes");
  version.set_examples("kubeloop version -o json");
  add_output_option(version, commands.version.output);
}

}  // namespace

// Returns the argument that names the scenarios.
CommandOption define_selection(CommandLine& command, RunCommand& run, const std::string& help_prefix) {
  auto files = command.add("SCENARIO", run.files, help_prefix + kScenarioArgument).named("SCENARIO...");
  command.begin_group("Choose scenarios and their settings");
  command.add("-l,--selector", run.selector, "only scenarios whose labels match, such as suite=flow,speed!=slow")
      .named("LABELS");
  command.add("--set", run.settings, "set a scenario's matrix parameter, or a chart's value")
      .named("NAME=VALUE")
      .repeatable();
  command.add("--seed", run.seed, "use this seed instead of the scenario's own").checked(check_seed, "SEED");
  command.add("--allow-host-access", run.allows_host_access, kHostAccessHelp);
  command.begin_group("");
  return files;
}

void add_workers_option(CommandLine& command, int& workers) {
  command.add("--workers", workers, "number of processes (default: one per core)").in_range(1, 256);
}

void add_shard_option(CommandLine& command, std::string& shard, const std::string& items) {
  const auto check = [](const std::string& text) {
    return simulator::parse_shard(text)
               ? ""
               : fmt::format("write it like 2/5: the second of five parts, at most {}", simulator::kMaxShards);
  };
  command.add("--shard", shard, "take only this part of the " + items + ", for one job of a CI matrix")
      .checked(check, "I/N");
}

void add_output_option(CommandLine& command, std::string& output) {
  command.add("-o,--output", output, "output format").one_of({"text", "json"}).shows_default();
}

CommandLine define_commands(Commands& commands) {
  CommandLine line("kubeloop simulates a Kubernetes cluster, and explains what happens in it", "kubeloop");
  line.set_examples(
      "kubeloop run pod-creation    # see how a pod is created, scheduled and started\n"
      "kubeloop help topics         # list the pages of the manual");
  line.set_version(kKubernetesVersion, "print the default Kubernetes version; `version` also prints kubeloop's");
  line.set_guess([](const auto& word, const auto& known) { return simulator::did_you_mean(word, known); });
  line.begin_group("See what happens");
  define_run(line, commands.run);
  define_feature_commands(line, "run", commands);
  define_copy(line, commands.copy);
  define_lint(line, commands.lint);
  line.begin_group("Run a cluster");
  define_cluster_commands(line, commands);
  define_balance(line, commands.balance);
  line.begin_group("Inspect a cluster");
  define_questions(line, commands);
  define_flow(line, commands.flow);
  define_check(line, commands.check);
  define_logs(line, commands.logs);
  define_export(line, commands.export_logs);
  define_feature_commands(line, "export", commands);
  line.begin_group("About kubeloop");
  define_help_and_version(line, commands);
  define_completion(line, commands.completion);
  return line;
}

}  // namespace kubeloop::cli
