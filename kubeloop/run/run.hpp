// The parts of `kubeloop run`, in the order in which they act: the selection of what to run, the report files, a sweep
// over many seeds, the command that repeats a run, and the shrinking of a failure. run.cpp puts them together.
#pragma once
#include <cstdint>
#include <expected>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "kubeloop/command_runtime.hpp"
#include "kubeloop/commands.hpp"
#include "kubeloop/results/reports.hpp"
#include "libs/base/result.hpp"
#include "libs/base/shell_word.hpp"
#include "scenario-runner/language/scenario.hpp"
#include "scenario-runner/run/run_scenario.hpp"
#include "scenario-runner/views/report/formats.hpp"

namespace kubeloop::cli {

// --- What to run (run_selection.cpp).

struct SelectedRun {
  std::string file;  // "" for manifests
  simulator::Scenario scenario;
  bool is_virtual = false;
};

struct RunSelection {
  std::vector<SelectedRun> runs;
  std::vector<simulator::SkippedScenario> skipped{};  // in a directory, and made for the other kind of time
};

// Selects what to run: which files, which combinations of their parameters, and in which kind of time. Reads and checks
// everything before anything runs. The runs are ordered by file, then by combination. On failure, prints the error and
// returns the exit code; `findings` then gets the places in manifests that are at fault.
std::expected<RunSelection, int> select_runs(const RunCommand& command, Terminal& terminal,
                                             std::vector<simulator::FileFinding>* findings = nullptr);

// --- The files that --report asks for (report_files.cpp). They are checked before anything runs and written at the
// end.

class ReportFiles {
 public:
  // Checks the paths of the command's results. On failure, prints the error and returns the exit code.
  static std::expected<ReportFiles, int> open(const RunCommand& command);

  // The JUnit and JSON reports will list them.
  void set_skipped(std::vector<simulator::SkippedScenario> skipped) { skipped_ = std::move(skipped); }
  [[nodiscard]] const std::vector<simulator::SkippedScenario>& skipped() const { return skipped_; }
  // The member `files` of the JSON report, for manifests.
  void set_files(nlohmann::ordered_json files) { files_ = std::move(files); }

  // Writes all reports, even if one of them fails, and returns the first failure. With `why_unfinished`, they show a
  // failure also if the runs so far have passed.
  Result<void> write(std::vector<simulator::RunReport> reports, const std::string& why_unfinished = "") const;
  // The same for a result that has its own text in some formats. `own` returns nothing for the others.
  using OwnReport = std::function<std::optional<std::string>(std::string_view format)>;
  Result<void> write_with(const std::vector<simulator::RunReport>& reports, const OwnReport& own) const;
  // Ends the command. If nothing was written, the reports get the last error and the findings. Returns `exit_code`.
  int finish(int exit_code, std::vector<simulator::FileFinding> findings = {}) const;

  bool has_text() const { return has_text_; }
  bool has_format(std::string_view name) const;
  bool has_other_than_junit() const;
  // The most detail that one of the reports needs.
  simulator::Detail detail() const;

 private:
  explicit ReportFiles(Reports reports) : reports_(std::move(reports)) {}

  Reports reports_;
  std::vector<simulator::SkippedScenario> skipped_;
  nlohmann::ordered_json files_;
  bool has_text_ = false;
};

// Adds the key "skippedScenarios", if there are any.
void add_skipped_scenarios(nlohmann::ordered_json& result, const std::vector<simulator::SkippedScenario>& skipped);

// --- Many runs in virtual time: --seeds (sweep.cpp).

// Runs a sweep and returns the exit code of the worst run.
int run_sweep(const RunCommand& command, const std::vector<SelectedRun>& runs, const ReportFiles& reports,
              Terminal& terminal);

// The options for a single run in virtual time.
simulator::VirtualRunOptions virtual_options(const RunCommand& command, const simulator::Scenario& scenario);

// Says which programs the scenario will start, because it may come from somebody else.
void announce_programs(const simulator::Scenario& scenario, Terminal& terminal);

// --- The command that repeats a run (repeat.cpp).

// Returns the command that repeats a run: "kubeloop run FILE --time virtual --seed 7 --shuffle 7 --faults --set
// replicas=3". `command` is what the user typed; `scenario` has the parameters of the run.
std::string repeating_command(const RunCommand& command, const std::string& file, const simulator::Scenario& scenario,
                              bool is_virtual, std::uint64_t seed, std::optional<std::uint64_t> shuffle_seed);
// The options that a scenario file cannot contain: " --wire --sqlite".
std::string fidelity_options(const RunCommand& command);

// --- The smallest failing scenario: --shrink (shrink.cpp).

// Writes the smallest scenario that still fails in the same way as `failure`, the report of a run with `options`. Fails
// when the run does not fail again or the file cannot be written.
Result<void> shrink_failure(const RunCommand& command, const SelectedRun& run,
                            const simulator::VirtualRunOptions& options, const simulator::RunReport& failure,
                            Terminal& terminal);

}  // namespace kubeloop::cli
