// `kubeloop run` for paths with several applications, or with the objects of Flux or Argo CD.
#include <fmt/format.h>

#include <algorithm>
#include <csignal>
#include <filesystem>
#include <utility>

#include "clusters/spec/component_options.hpp"
#include "features/manifests/check/repository_check.hpp"
#include "features/manifests/commands/manifest_commands.hpp"
#include "features/manifests/provided/declare.hpp"
#include "features/manifests/report/repository_report.hpp"
#include "kubeloop/long_work.hpp"
#include "kubeloop/run/time_choice.hpp"
#include "libs/base/text.hpp"
#include "libs/base/whole_files.hpp"
#include "scenario-runner/language/path_contents.hpp"

namespace kubeloop::cli {
namespace {

// The first option of the command that only a single application can take; null if there is none.
const char* option_for_one_application(const RunCommand& command, const ReportFiles& reports) {
  const std::pair<bool, const char*> options[] = {
      {!command.manifests.next.empty(), "--then"},
      {!command.manifests.kubectl.empty(), "a kubectl command"},
      {!command.manifests.save_to.empty(), "--save"},
      {needs_real_time(command), "real time"},
      {command.shows_page, "--ui"},
      {command.seeds > 0, "--seeds"},
      {!command.speed.empty() || command.is_paused || !command.break_at.empty(), "watching a run"},
      {command.is_raw, "--raw"},
      {!command.shrink_to.empty(), "--shrink"},
      {!command.selector.empty(), "--selector"},
      {!command.faulted_program.empty() || !command.fault_points.empty(), "a fault of a program"},
      {command.store.store || command.store.apiservers || command.store.etcd_members, "another control plane"},
      {reports.has_format("mermaid") || reports.has_format("svg"), "a sequence diagram"}};
  const auto* given = std::ranges::find_if(options, [](const auto& option) { return option.first; });
  return given == std::end(options) ? nullptr : given->second;
}

bool has_package_below(const simulator::Repository& repository) {
  return std::ranges::any_of(repository.named, [&repository](const std::string& named) {
    const auto is_below = [&named](const auto& package) { return simulator::is_at_or_below(package.path, named); };
    return !simulator::package_at(named) && std::ranges::any_of(repository.packages, is_below);
  });
}

// Not for pipes and built-in scenarios.
bool are_files_or_directories(const std::vector<std::string>& paths) {
  return !paths.empty() && std::ranges::all_of(paths, [](const std::string& path) {
    std::error_code ignored;
    return !path.starts_with("/dev/") && !path.starts_with("/proc/") && path != "-" &&
           (std::filesystem::is_directory(path, ignored) || std::filesystem::is_regular_file(path, ignored));
  });
}

Result<void> write_repository_reports(const ReportFiles& reports, const simulator::RepositoryReport& report,
                                      bool is_verbose) {
  if (reports.has_text()) print_text(repository_text(report, is_verbose));
  return reports.write_with(report.runs(), [&](std::string_view format) -> std::optional<std::string> {
    if (format == "diagnosis") return reports.has_text() ? "" : repository_text(report, is_verbose);
    if (format == "json") return repository_json(report);
    return format == "html" ? std::optional(repository_html(report)) : std::nullopt;
  });
}

int check_applications(const RunCommand& command, simulator::Repository repository, simulator::ProjectFile project,
                       const ReportFiles& reports, Terminal& terminal) {
  const auto config = command.scheduler_config.empty()
                          ? std::nullopt
                          : std::optional(simulator::load_scheduler_config(command.scheduler_config));
  if (config && !*config) return terminal.fail(config->error());
  if (!project.path.empty()) terminal.line("note: using " + project.path);
  if (project.cluster.is_object() && project.cluster.value("podStart", nlohmann::json()) == "instant")
    terminal.line(simulator::kInstantStartNote);
  simulator::RepositoryRequest request{check_request_of(command, terminal), std::move(project),
                                       command.fails_on_warnings};
  request.run = [&](simulator::Scenario& scenario) {
    if (config) scenario.components["scheduler"].config = **config;
    for (simulator::Step& step : scenario.steps) {
      if (auto* diagnose = std::get_if<simulator::DiagnoseStep>(&step.action))
        diagnose->fails_on_warnings = command.fails_on_warnings;
    }
    simulator::VirtualRunOptions options = virtual_options(command, scenario);
    options.detail = simulator::Detail::kSteps;
    return run_and_compare(scenario, options, command.is_twice);
  };
  const Interruption interruption;
  std::signal(SIGPIPE, SIG_IGN);
  request.workers = {command.workers, Interruption::is_requested,
                     [&terminal](const std::string& what, std::size_t done, std::size_t all) {
                       terminal.count(static_cast<std::int64_t>(done), static_cast<std::int64_t>(all), what);
                     }};
  terminal.begin_briefly("applications");
  const auto report = check_repository(std::move(repository), request);
  terminal.done();
  if (Interruption::is_requested()) return terminal.fail(failure(500, kInterruptedReason, "interrupted").error());
  if (!report) return terminal.fail(report.error());
  if (command.manifests.declares) {
    const auto summary = declare_needs(command.manifests.project_file, report->needs, report->judgement().left_out);
    if (!summary) return terminal.fail(summary.error());
    print_text(*summary + errors_text(*report, false));
    return 0;
  }
  if (!reports.has_text() && !reports.has_format("diagnosis")) terminal.line(report->judgement().headline());
  if (const auto written = write_repository_reports(reports, *report, command.verbosity > 0); !written)
    return terminal.fail(written.error());
  if (const std::string hint = simulator::declare_hint(report->needs); !hint.empty())
    terminal.line(std::string(trim(hint)));
  return report->judgement().exit_code();
}

}  // namespace

Result<simulator::ProjectFile> project_of(const RunCommand& command) {
  const std::string& named = command.manifests.project_file;
  if (command.manifests.declares && !named.empty() && !path_exists(named)) return simulator::ProjectFile();
  return simulator::load_project_file(named, command.allows_host_access);
}

std::vector<std::string> exclusions_of(const RunCommand& command, const Result<simulator::ProjectFile>& project) {
  std::vector<std::string> exclusions = command.manifests.excluded;
  if (project) exclusions.insert(exclusions.end(), project->excluded.begin(), project->excluded.end());
  return exclusions;
}

std::optional<int> run_if_repository(const RunCommand& command, const ReportFiles& reports, Terminal& terminal) {
  if (!are_files_or_directories(command.files)) return std::nullopt;
  // Scenarios do not read the project file, so its errors must wait.
  auto project = project_of(command);
  auto repository = simulator::survey_repository(command.files, exclusions_of(command, project));
  if (!repository || !needs_repository_check(*repository)) return std::nullopt;
  const auto gives_manifests = [](const std::string& path) { return simulator::contents_of(path).gives_manifests(); };
  const bool may_be_scenarios = repository->has_scenarios && command.manifests == simulator::ManifestOptions();
  if (may_be_scenarios && !std::ranges::all_of(command.files, gives_manifests)) return std::nullopt;
  if (const char* option = option_for_one_application(command, reports)) {
    if (!has_package_below(*repository) && command.manifests.excluded.empty()) return std::nullopt;
    terminal.error(fmt::format("{} is for a single application; name its directory", option));
    return static_cast<int>(simulator::Verdict::kUsage);
  }
  if (!project) return terminal.fail(project.error());
  return check_applications(command, std::move(*repository), std::move(*project), reports, terminal);
}

}  // namespace kubeloop::cli
