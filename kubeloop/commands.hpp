// The core's commands: each takes its options and returns the exit code (manual.cpp lists them). Data goes to
// stdout, everything else to stderr. Where a command has the `name` of a cluster, main() has filled it in.
#pragma once
#include <cstdint>
#include <memory>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <vector>

#include "clusters/launcher/store_options.hpp"
#include "libs/base/command_line.hpp"
#include "scenario-runner/language/input_file.hpp"
#include "scenario-runner/language/manifest_options.hpp"
#include "scenario-runner/views/questions/why.hpp"
#include "scheduler/explain/question.hpp"

namespace kubeloop::simulator {
class Definitions;
struct Dump;
}  // namespace kubeloop::simulator

namespace kubeloop::cli {

struct UpCommand {
  std::string name;
  std::optional<int> nodes;  // default 3
  std::optional<KubernetesRelease> release;
  std::string cluster_file;
  std::vector<std::string> without;  // components that are not started
  std::string data_dir;
  simulator::StoreOptions store;
  int port = -1;
  std::string kubeconfig;      // "": found by client-go's rules
  bool keeps_context = false;  // do not switch the current context
  bool is_insecure = false;
  bool is_kubeadm = false;
  bool serves = false;           // node ports and Ingresses answer on 127.0.0.1
  int ingress_port = 0;          // 0: a free one
  std::string scheduler_config;  // a file
  std::string pace;              // "real", "unlimited", or "": that of the cluster file
  std::vector<std::string> apiserver_flags;
  int owner_pid = 0;  // the cluster is deleted when this process ends; 0: none
  std::string output = "text";
};
int run_up(const UpCommand& command);

struct DownCommand {
  std::string name;
  std::string kubeconfig;  // "": the files that `up` changed
  bool is_for_all = false;
  bool ignores_not_found = false;
};
int run_down(const DownCommand& command);

struct StopCommand {
  std::string name;
  bool is_forced = false;
};
int run_stop(const StopCommand& command);

struct ListCommand {
  std::string output = "text";
};
int run_list(const ListCommand& command);
// "running", "stopped", or "degraded" when only some of its daemons are alive.
std::string cluster_state(const simulator::ClusterRecord& record);
// What `up`, `list` and `status` all say about a cluster with -o json.
nlohmann::ordered_json cluster_json(const simulator::ClusterRecord& record);

struct KubeconfigCommand {
  std::string name;
  std::string output = "yaml";
};
int run_kubeconfig(const KubeconfigCommand& command);

struct StatusCommand {
  std::string name;
  std::string output = "text";
};
// Returns 0 when every daemon runs and is ready, otherwise 1.
int run_status(const StatusCommand& command);
// Returns the message of the last line of `log` if it is an error; otherwise "", as after a kill.
std::string reason_of_end(const std::string& log);

struct RepairCommand {
  std::string name;
  std::string data_dir;  // "": that of the cluster
  std::string output = "text";
};
// Prints what is lost. Returns 0 when the data can be used again.
int run_repair(const RepairCommand& command);

// How the page of `ui` and of `run --ui` is served.
struct PageOptions {
  int port = 0;  // 0: a free one
  bool opens_nothing = false;
  bool listens_everywhere = false;
  bool follows_run = false;
};

using simulator::ManifestOptions;

struct RunCommand {
  ManifestOptions manifests;
  bool fails_on_warnings = false;
  bool allows_host_access = false;    // also to the files that kubeloop finds by itself
  bool means_scenarios = false;       // whatever else a directory has
  std::vector<std::string> files;     // files, directories, or the names of built-in scenarios
  std::string selector;               // selects scenarios by their labels
  std::vector<std::string> settings;  // "replicas=3": values for parameters of the matrix
  std::string time;                   // "real", "virtual", or "": virtual unless something needs real time
  bool measures_throughput = true;    // of scheduler_perf workloads
  std::optional<std::uint64_t> seed;
  std::optional<std::uint64_t> shuffle_seed;
  bool shuffles = false;    // the shuffle seed is the seed of the run
  std::uint64_t seeds = 0;  // a sweep with this many seeds, from `seed` on; 0 = a single run
  bool draws_faults = false;
  std::vector<std::string> fault_areas;  // empty = all
  std::string faulted_program;           // --fault-each-write
  std::vector<std::string> fault_points;
  bool is_wire = false;                  // virtual time: send real HTTP between the components
  bool has_sqlite = false;               // virtual time: use SQLite on a simulated disk that loses unsynced data
  bool plays_all_heartbeats = false;     // virtual time: also those that nothing can see
  int workers = 0;                       // of a sweep; 0 = one per core
  std::string shard;                     // of its seeds: "2/5"
  std::string shrink_to;                 // file for the smallest scenario that still fails; "" = do not shrink
  std::string speed;                     // "10x": show the run live at this speed; "" = do not show it
  bool is_paused = false;
  std::string break_at;              // stop the live view at events whose line contains this text
  bool is_twice = false;             // run twice and compare the histories
  bool keeps_cluster = false;        // real time: do not stop the cluster after the run
  std::string on;                    // real time: the name of a running cluster to use instead of a new one
  simulator::StoreOptions store;     // replaces what the scenarios say
  std::optional<KubernetesRelease> release;  // likewise
  std::vector<std::string> reports;  // as given to --report
  std::string scheduler_config;      // a file that replaces the scenarios' own
  std::string output = "text";
  int verbosity = 0;
  bool is_raw = false;  // the raw log instead of the story
  bool lists_built_in = false;
  bool shows_page = false;  // --ui
  PageOptions page;
};
int run_run(const RunCommand& command);
// `selector` is a label selector; "" lists all.
int list_scenarios(const std::string& selector, bool is_json);

struct CopyCommand {
  std::string scenario;
  std::string folder = ".";
};
int run_copy(const CopyCommand& command);

// A real cluster, as files or as a context of the kubeconfig.
struct DumpSource {
  std::vector<std::string> paths;  // dumps, or directories of `kubeloop import`
  std::string context;
  std::shared_ptr<simulator::Dump> listed;  // the objects of that context

  [[nodiscard]] bool is_given() const { return !paths.empty() || !context.empty(); }
};

struct LintCommand {
  std::vector<std::string> files;
  std::string output = "text";         // or json
  std::vector<std::string> explained;  // lint codes
  std::string schema;                  // the name of one to print
  bool allows_host_access = false;
};
int run_lint(const LintCommand& command);
// Prints the findings of the linter to stderr. Returns false if one of them is an error.
bool lint_before_run(const std::vector<simulator::InputFile>& files, const simulator::Definitions* installed);

struct CheckCommand {
  std::string file;
  std::string name;
  bool is_watching = false;
  std::string output = "text";
};
// Returns 4 when one of the checks fails.
int run_check(const CheckCommand& command);

struct FlowCommand {
  std::string name;
  std::string pod;  // NS/NAME; main() has added the namespace
  std::string actor;
  std::string kind;
  std::string object;  // NAME; main() has moved its kind and namespace to their members
  std::string subject;  // of a story, in the forms of `object`; main() has moved it there
  int verbosity = 0;
  bool is_raw = false;
  bool shows_all = false;
  std::string namespace_ = "default";
  bool is_following = false;
  std::string output = "text";
};
int run_flow(const FlowCommand& command);
void define_flow(CommandLine& line, FlowCommand& flow);

struct ImageCommand {
  std::string name;
  std::vector<std::string> images;
  std::vector<std::string> nodes;  // none: all
};
int run_image_load(const ImageCommand& command);

struct ReachCommand {
  std::string name;
  std::string namespace_ = "default";
  std::string pod, target;
  std::string output = "text";
};
// Returns 4 when the pod does not reach the target.
int run_reach(const ReachCommand& command);

struct WhyCommand : simulator::AccessQuestion {
  std::string name;
};
// Returns 4 when the user may not do it.
int run_why(const WhyCommand& command);

// `explain`, or with a file `capacity`. With neither a file nor a pod, `explain` is about the question's namespace, or
// if that is "" about the whole cluster.
struct ExplainCommand {
  std::string name;
  std::string file;
  scheduler::Question question;
  DumpSource source;  // `capacity` counts there, instead of on a running cluster
};
int run_explain(const ExplainCommand& command);
// Whether A/B means a custom resource in that cluster: A is a custom kind, and no namespace with a pod B.
bool names_custom_resource(const std::string& cluster, const std::string& word);
// Whether the argument of `capacity` is KIND/NAME of a workload. A file of that name has priority.
bool counts_stored_workload(const ExplainCommand& command);

struct LogsCommand {
  std::string name;
  std::string component;
  bool is_following = false;
  std::optional<std::size_t> tail;  // lines
};
int run_logs(const LogsCommand& command);

struct CompletionCommand {
  std::string shell;  // bash, zsh or fish
};
int run_completion(const CompletionCommand& command);

struct HelpCommand {
  std::vector<std::string> words;  // "lab", "start"
  bool wants_man_page = false, wants_markdown = false;
};

struct VersionCommand {
  std::string output = "text";
};
int run_version(const VersionCommand& command);

// The directory of this program, from which the daemons are found.
std::string program_folder();

}  // namespace kubeloop::cli
