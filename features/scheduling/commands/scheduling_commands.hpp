// The commands that test scheduling: `import`, `sched` and `whatif`, and `capacity` for a real cluster. Each takes its
// options and returns the exit code.
#pragma once
#include "kubeloop/commands.hpp"
#include "kubeloop/results/reports.hpp"

namespace kubeloop::cli {

struct ImportCommand {
  DumpSource source;
  std::string folder = "imported";
  bool redacts = false, follows_watch = false;
  std::vector<std::string> configs, kept_annotations, kept_kinds;
  std::optional<KubernetesRelease> release;  // absent: that of the dump
  std::string output = "text";
};
int run_import(const ImportCommand& command);

struct GenerateCommand {
  std::string folder = "generated";
  std::uint64_t seed = 1;
  int nodes = 24, pods = 0;
  int jobs = 0;            // if there are any, they take the place of the pods
  std::string job_system;  // --for
  std::optional<KubernetesRelease> release;
};
int run_sched_generate(const GenerateCommand& command);

struct SchedCommand {
  GenerateCommand generate;
  RunCommand selection;  // its files, selector, settings and seed
  DumpSource source;     // its replay is one more scenario
  std::vector<std::string> schedulers, scheduler_names;
  Duration scheduler_timeout = std::chrono::seconds(30);
  int own_queue = 20;
  int runs = 0;  // of each side, at most; 0 = as many as suit the input
  int workers = 0;  // for the further runs of the built-in scheduler; 0 = one for each core
  // record
  std::string file = "-", config, against;
  std::optional<KubernetesRelease> release;
  // diff
  std::vector<std::string> configs, builds, kubernetes_versions, reports, limits;
  std::string format = "text", shrunk;
  bool lists_all = false, is_lockstep = false;
};
// Both return 4 when a scenario fails or tests nothing; diff also when the two sides differ.
int run_sched_record(SchedCommand command);
int run_sched_diff(SchedCommand command);

struct WhatIfCommand {
  std::string removal, namespace_;
  bool tries_each_node = false, tries_each_zone = false, shows_page = false;
  int plays = 0, workers = 0;
  PageOptions page;
  DumpSource source;
  std::vector<std::string> removed_nodes, removed_zones, additions, manifests, limits, reports;
  bool wants_fewest_nodes = false, lists_all = false, autoscales = false;
  std::string upgraded_nodes;  // a label selector, or the name of a pool
  int surge = 0;
  std::string shard, pools_file, config, output = "text";
  std::string accepted_file;
  bool updates_accepted = false;
  std::vector<std::string> words;  // of the command line, after the program's name
  std::optional<KubernetesRelease> release;
};
// Returns 4 when a workload does not survive the change, or a drain does not finish.
int run_what_if(WhatIfCommand command);

int run_capacity_of_dump(const ExplainCommand& command);

const ReportFormats& sched_diff_report_formats();
const ReportFormats& what_if_report_formats();
// For tables with the formats text, json, junit and html. The JSON has `verdict_key` with the value `verdict`.
std::string plain_failure_report(const WantedReport& report, const CommandFailure& failure, const char* verdict_key,
                                 bool verdict);

}  // namespace kubeloop::cli
