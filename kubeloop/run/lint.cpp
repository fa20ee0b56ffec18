// `kubeloop lint`: checks scenarios, labs and cluster files without running them. `kubeloop run` checks its
// scenarios in the same way before it runs anything.
#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <cstdio>
#include <filesystem>

#include "kubeloop/built_in_files.hpp"
#include "kubeloop/command_features.hpp"
#include "kubeloop/command_runtime.hpp"
#include "kubeloop/commands.hpp"
#include "kubeloop/editor_schemas.hpp"
#include "kubeloop/run/path_advice.hpp"
#include "libs/base/printable.hpp"
#include "scenario-runner/language/input_files.hpp"
#include "scenario-runner/language/lint.hpp"
#include "scenario-runner/lint/finding_of_line.hpp"

namespace kubeloop::cli {
namespace {

using namespace simulator;

constexpr int kLintUsage = 2;

std::vector<LintFinding> lint_files(const std::vector<InputFile>& files, const Definitions* installed) {
  std::vector<LintFinding> found;
  for (const auto& file : files) {
    for (auto& finding : lint_scenario_file(file, installed)) found.push_back(std::move(finding));
  }
  return found;
}

// A lab is checked as a whole and once, however many of its files are named or found.
struct LintTargets {
  std::vector<InputFile> files;
  std::set<std::string> labs;

  void add_lab(const std::string& folder) { labs.insert((std::filesystem::path(folder) / "").parent_path()); }
};

// Fails for a directory that has nothing but manifests, and names those that lie beside scenarios.
Result<void> advise_on_directory(const PathContents& contents, Terminal& terminal) {
  if (std::error_code ignored; !std::filesystem::is_directory(contents.path, ignored)) return {};
  if (contents.gives_manifests()) {
    if (contents.scenarios.empty()) return failure(400, "BadRequest", path_advice(contents));
    terminal.line("note: only its scenarios are linted: " + path_advice(contents));
  } else if (!contents.other_manifests.empty()) {
    terminal.line("note: to check these manifests, which no scenario checks, give them to `kubeloop run`: " +
                  first_paths(contents.other_manifests));
  }
  return {};
}

std::vector<LintFinding> lint_single_file(const InputFile& input) {
  if (!input.is_named()) return lint_scenario_file(input);
  const std::string& file = input.path();
  const PathContents contents = contents_of(file);
  const CommandFeatures& features = command_features();
  if (features.manifests && contents.kind == PathKind::kProjectFile) {
    const auto project = features.manifests->check_project_file(file);
    if (project) return {};
    return {finding_of_line(file, project.error().message())};
  }
  if (contents.gives_manifests() || contents.kind == PathKind::kSchedulerConfig) {
    return {{.code = "KL106",
             .path = file,
             .message = fmt::format("this is no scenario: it {}", what_path_is(contents)),
             .suggestion = right_command(contents)}};
  }
  auto own = features.labs ? features.labs->lint_file_without_kind(file) : std::nullopt;
  return own ? std::move(*own) : lint_scenario_file(input);
}

Result<LintTargets> find_lint_targets(const std::vector<std::string>& named, bool allows_host_access,
                                      Terminal& terminal) {
  LintTargets targets;
  const auto& lab_support = command_features().labs;
  for (const auto& path : named) {
    const auto labs = lab_support ? lab_support->directories_at(path) : std::vector<std::string>();
    for (const auto& folder : labs) targets.add_lab(folder);
    if (labs.empty()) {
      if (auto named_well = advise_on_directory(contents_of(path), terminal); !named_well)
        return failure(named_well.error());
    }
    const auto files = find_scenario_files({path}, [&](const std::string& note) { terminal.line("note: " + note); });
    if (!files && labs.empty()) return failure(files.error());
    for (const auto& file : files.value_or(std::vector<InputFile>())) {
      const std::string folder = lab_support ? lab_support->directory_of_file(file.path()) : "";
      const bool is_template = !file.is_named() && std::filesystem::path(folder).filename().string().starts_with('_');
      if (folder.empty()) {
        const bool is_built_in = name_or_path(file.path()) != file.path();
        targets.files.push_back(file.with_host_access(allows_host_access || is_built_in));
      } else if (!is_template) {
        targets.add_lab(folder);
      }
    }
  }
  if (targets.files.size() + targets.labs.size() > kMaxScenarioFiles)
    return failure(413, "RequestEntityTooLarge", fmt::format("more than {} files", kMaxScenarioFiles));
  return targets;
}

Result<std::vector<LintFinding>> lint_targets(const LintTargets& targets) {
  std::vector<LintFinding> found;
  for (const auto& file : targets.files) std::ranges::move(lint_single_file(file), std::back_inserter(found));
  if (targets.labs.empty()) return found;
  auto of_labs = command_features().labs.value().lint_labs(targets.labs);
  if (!of_labs) return of_labs;
  std::ranges::move(*of_labs, std::back_inserter(found));
  return found;
}

int explain_codes(const std::vector<std::string>& codes) {
  Terminal terminal;
  bool is_first = true;
  for (const auto& code : codes) {
    const auto* known = find_lint_code(code);
    if (!known) {
      terminal.error("there is no code " + code + "; `kubeloop help lint-codes` lists them");
      return kLintUsage;
    }
    fmt::print("{}{}", is_first ? "" : "\n", explain(*known));
    is_first = false;
  }
  return 0;
}

}  // namespace

int run_lint(const LintCommand& command) {
  if (!command.explained.empty()) return explain_codes(command.explained);
  if (!command.schema.empty()) {
    print_text(editor_schema(command.schema));
    return 0;
  }
  Terminal terminal;
  if (command.files.empty()) {
    terminal.error("lint needs a FILE, or --explain CODE");
    return kLintUsage;
  }
  const auto named = with_built_in_scenarios(command.files);
  if (!named) return terminal.fail(named.error());
  const auto targets = find_lint_targets(*named, command.allows_host_access, terminal);
  if (!targets) {
    terminal.error(targets.error().message());
    return kLintUsage;
  }
  const auto found = lint_targets(*targets);
  if (!found) return terminal.fail(found.error());
  const std::size_t count = targets->files.size() + targets->labs.size();
  if (command.output == "json") {
    fmt::print("{}\n", to_json(*found, count).dump(2, ' ', false, nlohmann::json::error_handler_t::replace));
  } else {
    print_text(to_text(*found) + summary(*found, count) + "\n");
  }
  return has_errors(*found) ? 1 : 0;
}

bool lint_before_run(const std::vector<InputFile>& files, const Definitions* installed) {
  auto found = lint_files(files, installed);
  if (found.empty()) return true;
  fmt::print(stderr, "{}", printable(to_text(found)));
  if (!has_errors(found)) return true;
  Terminal terminal;
  terminal.error(summary(found, files.size()) + ": nothing was run");
  return false;
}

}  // namespace kubeloop::cli
