// Finds the scenario files that the simulation tests run.
//
// A built-in scenario makes one point, in few steps. Many have a long form, with the same path below
// tests/simulation/scenarios/long/, which goes through more features. Tests run that in its place.
#pragma once
#include <filesystem>
#include <string>
#include <vector>

#include "scenario-runner/language/input_files.hpp"
#include "tests/support/command.hpp"

namespace kubeloop::simulator {

// The path of the long form of a built-in scenario, or its own if it has none. `file` is like "lessons/NAME.yaml".
inline std::string longest_form_of(const std::string& file) {
  const std::string long_form = source_folder() + "/tests/simulation/scenarios/long/" + file;
  return std::filesystem::exists(long_form) ? long_form : source_folder() + "/scenarios/" + file;
}

enum class ScenarioForms { kLongest, kBoth };

// The paths of all built-in scenarios, each in its longest form or in both.
inline std::vector<std::string> tested_scenario_files(ScenarioForms forms = ScenarioForms::kLongest) {
  const std::string directory = source_folder() + "/scenarios";
  const auto built_in = find_scenario_files({directory});
  std::vector<std::string> paths;
  for (const auto& file : built_in.value()) {
    paths.push_back(longest_form_of(file.path().substr(directory.size() + 1)));
    if (forms == ScenarioForms::kBoth && paths.back() != file.path()) paths.push_back(file.path());
  }
  return paths;
}

}  // namespace kubeloop::simulator
