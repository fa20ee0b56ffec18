// Loads and lints scenarios by their paths alone. A test names the files that it uses, so they may reach the host.
#pragma once
#include "scenario-runner/language/lint.hpp"
#include "scenario-runner/language/loading.hpp"

namespace kubeloop::simulator {

inline Result<std::vector<Scenario>> parse_scenarios(const std::string& path, std::string_view text,
                                                     const Settings& settings, const Definitions* installed = nullptr) {
  return parse_scenarios(InputFile::named(path), text, settings, installed);
}
inline Result<std::vector<Scenario>> load_scenarios(const std::string& path, const Settings& settings,
                                                    const Definitions* installed = nullptr) {
  return load_scenarios(InputFile::named(path), settings, installed);
}
inline Result<Scenario> parse_scenario(const std::string& path, std::string_view text) {
  return parse_scenario(InputFile::named(path), text);
}
inline Result<Scenario> load_scenario(const std::string& path) {
  return load_scenario(InputFile::named(path));
}
inline Result<Scenario> load_cluster_file(const std::string& path) {
  return load_cluster_file(InputFile::named(path));
}
inline std::vector<LintFinding> lint_scenario(const std::string& path, std::string_view text) {
  return lint_scenario(InputFile::named(path), text);
}
inline std::vector<LintFinding> lint_scenario_file(const std::string& path) {
  return lint_scenario_file(InputFile::named(path));
}

}  // namespace kubeloop::simulator
