// Accounts for the files in the directories of a single application, as the check of a repository does for all.
#include <filesystem>
#include <iterator>

#include "features/manifests/commands/manifest_commands.hpp"
#include "features/manifests/find/application_inputs.hpp"
#include "features/manifests/find/file_classes.hpp"

namespace kubeloop::cli {

void account_for_files(const RunCommand& command, simulator::Scenario& scenario, ReportFiles& reports) {
  using namespace simulator;
  const auto& next = command.manifests.next;
  std::vector<std::string> paths = next.empty() ? command.files : std::vector{next.back()};
  std::erase_if(paths, [is_alone = paths.size() == 1](const std::string& path) {
    std::error_code ignored;
    return !std::filesystem::is_directory(path, ignored) && (!is_alone || path.ends_with(".tgz") || !package_at(path));
  });
  if (paths.empty()) return;
  const auto repository = survey_repository(paths, exclusions_of(command, project_of(command)));
  if (!repository) {
    scenario.left_out.push_back(
        {LeftOut::Stage::kNotRead, paths.front(), "not-read", "", repository.error().message()});
    return;
  }
  FileUse use = use_of_values(*repository, command.manifests.values);
  for (const std::string& named : repository->named) {
    const auto package = package_at(named);
    if (!package) continue;
    Application application{.sources = {{package->kind, package->path}}};
    inspect_inputs(*repository, {true, true}, application);
    use.read.merge(application.inputs);
  }
  for (const Step& step : scenario.steps) {
    const auto* apply = std::get_if<ApplyStep>(&step.action);
    for (std::size_t i = 0; apply != nullptr && i < apply->origins.size(); ++i)
      use.read.insert(normal_path(apply->origins[i]->path));
  }
  const auto files = classify_files(*repository, use);
  std::ranges::move(files_left_out(files), std::back_inserter(scenario.left_out));
  reports.set_files(files_json(files));
}

}  // namespace kubeloop::cli
