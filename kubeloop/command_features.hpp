// What features add to the command line: commands of their own, and parts of the core's commands. They fill this table
// before the command line is defined. A part that is absent has no options, so no user can ask for it.
#pragma once
#include <boost/asio/io_context.hpp>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "kubeloop/command_runtime.hpp"
#include "kubeloop/commands.hpp"
#include "libs/base/command_line.hpp"
#include "libs/http/transport.hpp"

namespace kubeloop::simulator {
struct ClusterStart;
struct FileFinding;
struct LintFinding;
struct RunReport;
struct Scenario;
struct UpOptions;
}  // namespace kubeloop::simulator

namespace kubeloop::cli {

class ReportFiles;
struct SelectedRun;

// Runs a command, and returns its exit code; or nothing, if the user has chosen another one. `line` has parsed
// `arguments`, the words after the program's name.
using CommandRunner =
    std::function<std::optional<int>(const CommandLine& line, const std::vector<std::string>& arguments)>;

struct FeatureCommands {
  std::string_view follows;  // the core's command after which the help lists them: "run" or "export"
  // Adds them to `line`. The result owns the values of their options.
  CommandRunner (*define)(CommandLine& line);
};

// How the output of a command differs from ordinary text.
struct OutputRule {
  std::string command;       // "lab solution"
  bool is_verbatim = false;  // a file, or the output of another program: it may look like a workflow command
  bool is_data = false;      // a line break would change it
  bool is_paged = false;     // the command prints its result and ends, and does not read the terminal
};

// A value that is being completed in a shell.
struct OpenValue {
  std::string_view command;  // "kubeloop lab start"
  std::string_view option;   // "--track", or "ID"
  std::function<std::string(const std::string& option)> typed;  // the value of another option; "" if it has none
};

// `kubeloop run` for manifests instead of a scenario. Each int is an exit code.
struct ManifestRuns {
  void (*define_options)(CommandLine& run, ManifestOptions& options);
  // Nothing if the command's paths are one application, or scenarios.
  std::optional<int> (*run_if_repository)(const RunCommand& command, const ReportFiles& reports, Terminal& terminal);
  // The scenario that applies and diagnoses the manifests. Writes it to a file if the command asks for it.
  Result<simulator::Scenario> (*scenario_of)(const RunCommand& command, Terminal& terminal,
                                             std::vector<simulator::FileFinding>& findings);
  // Adds to that scenario the files in its directories that it leaves out, and gives the JSON report the class of each.
  void (*account_for_files)(const RunCommand& command, simulator::Scenario& scenario, ReportFiles& reports);
  // --declare: extends the project file by what the scenario's manifests need.
  int (*declare)(const RunCommand& command, const simulator::Scenario& scenario, Terminal& terminal);
  // After a failed run: says what --declare would add, if there is something.
  void (*point_to_declare)(const RunCommand& command, const SelectedRun& run, Terminal& terminal);
  Result<void> (*check_project_file)(const std::string& path);
};

// `kubeloop run --ui` and `--report html`.
struct RunPages {
  void (*define_options)(CommandLine& run, PageOptions& options);
  std::string (*html_of)(const std::vector<simulator::RunReport>& reports);
  // Serves until Ctrl-C, and returns the exit code.
  int (*serve_recording)(const std::string& page, const PageOptions& options);
  // Serves the live page of the cluster `name` until it is cancelled.
  awaitable<void> (*serve_live)(const Env& env, asio::io_context& context, PageOptions options, std::string name);
};

// `kubeloop run --fault-each-write`.
struct EachWriteRuns {
  void (*define_options)(CommandLine& command, RunCommand& run);
  // Returns the exit code of the worst run.
  int (*run)(const RunCommand& command, const std::vector<SelectedRun>& runs, const ReportFiles& reports,
             Terminal& terminal);
};

// `kubeloop capacity` for a real cluster.
struct DumpCapacity {
  void (*define_options)(CommandLine& capacity, DumpSource& source);
  int (*run)(const ExplainCommand& command);
};

// `kubeloop up --kubernetes-version` on a kubeadm cluster that exists.
struct KubeadmUpgrades {
  // If an upgrade has begun and not ended: a sentence with the command that finishes it. Otherwise "".
  std::string (*describe_unfinished)(const simulator::ClusterRecord& record);
  awaitable<Result<simulator::ClusterRecord>> (*upgrade)(const simulator::ClusterStart& change,
                                                         simulator::ClusterRecord record);
};

// What the core's commands do with the clusters and the files of labs.
struct LabSupport {
  bool (*is_lab)(const std::string& cluster);  // also for the task of an exam
  bool (*is_exam)(const std::string& cluster);
  // The one whose kubeconfig $KUBECONFIG names, which may have ended; "" if there is none.
  std::string (*cluster_in_environment)();
  bool (*is_any_under_way)();
  // Prepares `up` for the cluster, if it is a lab's.
  awaitable<Result<void>> (*resume)(const Env& env, asio::io_context& context, std::string cluster,
                                    simulator::UpOptions& options, Terminal& terminal);
  // Responds to the routes below /lab of the web UI.
  awaitable<http::Response> (*serve_panel)(const Env& env, asio::io_context& context, std::string cluster,
                                           http::Request request);

  // For `kubeloop lint`. The directories of the labs at or below a path; and that of the lab with this file, or "".
  std::vector<std::string> (*directories_at)(const std::string& path);
  std::string (*directory_of_file)(const std::string& path);
  Result<std::vector<simulator::LintFinding>> (*lint_labs)(const std::set<std::string>& directories);
  // Nothing unless the file has the keys of a lab's file or of a cluster file.
  std::optional<std::vector<simulator::LintFinding>> (*lint_file_without_kind)(const std::string& path);
};

struct CommandFeatures {
  std::vector<FeatureCommands> commands;
  std::vector<OutputRule> output_rules;
  // Each returns the values that it can offer.
  std::vector<std::vector<std::string> (*)(const OpenValue& value)> completions;
  // Acts by the name under which the program was started, and returns the exit code. Nothing under its own name.
  std::optional<int> (*run_under_other_name)(int argc, char** argv) = nullptr;

  std::optional<ManifestRuns> manifests;
  std::optional<RunPages> pages;
  std::optional<EachWriteRuns> each_write;
  std::optional<DumpCapacity> dump_capacity;
  std::optional<KubeadmUpgrades> kubeadm;
  std::optional<LabSupport> labs;
};

CommandFeatures& command_features();

// Both are false in a build without labs.
bool is_lab_cluster(const std::string& cluster);
bool is_exam_cluster(const std::string& cluster);

// Says why, and returns true, if `cluster` belongs to a task of an exam: the real exam gives no diagnosis.
bool refuses_in_exam(const std::string& cluster);

// Runs a command that asks the cluster `command.name` for a diagnosis.
template <class Command>
int unless_in_exam(int (*run)(const Command&), const Command& command) {
  return refuses_in_exam(command.name) ? 1 : run(command);
}

}  // namespace kubeloop::cli
