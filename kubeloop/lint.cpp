// `kubeloop lint`: checks scenario files without running them. `kubeloop run` does the same before it runs anything.
#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <cstdio>

#include "kubeloop/built_in_files.hpp"
#include "kubeloop/command_runtime.hpp"
#include "kubeloop/commands.hpp"
#include "libs/base/printable.hpp"
#include "scenario-runner/language/input_files.hpp"
#include "scenario-runner/language/lint.hpp"

namespace kubeloop::cli {
namespace {

using namespace simulator;

constexpr int kLintUsage = 2;

std::vector<LintFinding> lint_files(const std::vector<std::string>& files) {
  std::vector<LintFinding> found;
  for (const auto& file : files) {
    for (auto& finding : lint_scenario_file(file)) found.push_back(std::move(finding));
  }
  return found;
}

int explain_codes(const std::vector<std::string>& codes) {
  Terminal terminal;
  bool is_first = true;
  for (const auto& code : codes) {
    const auto* known = find_lint_code(code);
    if (!known) {
      terminal.error("there is no code " + code + "; the codes are in docs/scenarios.md");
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
  Terminal terminal;
  if (command.files.empty()) {
    terminal.error("lint needs a FILE, or --explain CODE");
    return kLintUsage;
  }
  const auto named = with_built_in_scenarios(command.files);
  if (!named) return terminal.fail(named.error());
  auto files = find_scenario_files(*named, [&](const std::string& note) { terminal.line("note: " + note); });
  if (!files) {
    terminal.error(files.error().message);
    return kLintUsage;
  }
  std::vector<std::string> paths;
  for (const auto& file : *files) paths.push_back(file.path);
  auto found = lint_files(paths);
  if (command.output == "json") {
    fmt::print("{}\n", to_json(found, files->size()).dump(2, ' ', false, nlohmann::json::error_handler_t::replace));
  } else {
    print_text(to_text(found) + summary(found, files->size()) + "\n");
  }
  return has_errors(found) ? 1 : 0;
}

bool lint_before_run(const std::vector<std::string>& files) {
  auto found = lint_files(files);
  if (found.empty()) return true;
  fmt::print(stderr, "{}", printable(to_text(found)));
  if (!has_errors(found)) return true;
  Terminal terminal;
  terminal.error(summary(found, files.size()) + ": nothing was run");
  return false;
}

}  // namespace kubeloop::cli
