// The parts of `kubeloop run` for manifests. ManifestRuns in kubeloop/command_features.hpp describes most of them.
#pragma once
#include "features/manifests/provided/needs.hpp"
#include "features/manifests/provided/project_file.hpp"
#include "features/manifests/request.hpp"
#include "kubeloop/run/run.hpp"

namespace kubeloop::cli {

// `terminal` must outlive the result.
simulator::CheckRequest check_request_of(const RunCommand& command, Terminal& terminal);
Result<simulator::Scenario> scenario_of_manifests(const RunCommand& command, Terminal& terminal,
                                                  std::vector<simulator::FileFinding>& findings);
int declare_what_is_missing(const RunCommand& command, const simulator::Scenario& scenario, Terminal& terminal);
// Extends or creates the project file, and returns the lines that tell the user what was declared and what was not. An
// empty `path` means kProjectFileName. The caller has loaded the file, which checks it. On failure it is unchanged.
Result<std::string> declare_needs(const std::string& path, const simulator::Needs& needs,
                                  const std::vector<simulator::LeftOut>& left_out);
void point_to_declare(const RunCommand& command, const SelectedRun& run, Terminal& terminal);
void account_for_files(const RunCommand& command, simulator::Scenario& scenario, ReportFiles& reports);
// The project file of the command; an empty one if there is none yet.
Result<simulator::ProjectFile> project_of(const RunCommand& command);
// What --exclude and a valid project file leave out.
std::vector<std::string> exclusions_of(const RunCommand& command, const Result<simulator::ProjectFile>& project);
std::optional<int> run_if_repository(const RunCommand& command, const ReportFiles& reports, Terminal& terminal);

}  // namespace kubeloop::cli
