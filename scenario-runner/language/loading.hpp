// Loads scenarios and cluster files, and validates all of a file before anything runs. One that the user has not named
// is refused if it needs the host, before any file that it names is read. parse.cpp defines these.
#pragma once
#include <string_view>
#include <vector>

#include "scenario-runner/language/input_file.hpp"
#include "scenario-runner/language/scenario.hpp"

namespace kubeloop::simulator {

// Parse a scenario file and return one scenario for each combination of its matrix. Manifest files that it names are
// read relative to it. Errors are 400 with path:line:column; the load functions also return those of read_input.
// `installed` has the custom kinds of the running cluster on which they will run, if they do.
Result<std::vector<Scenario>> parse_scenarios(const InputFile& file, std::string_view text, const Settings& settings,
                                              const Definitions* installed = nullptr);
Result<std::vector<Scenario>> load_scenarios(const InputFile& file, const Settings& settings,
                                             const Definitions* installed = nullptr);
// The same for a file with only one combination; 400 when there are several.
Result<Scenario> parse_scenario(const InputFile& file, std::string_view text);
Result<Scenario> load_scenario(const InputFile& file);

// Reads a cluster file, which contains what spec.cluster of a scenario contains. The result has no steps.
Result<Scenario> load_cluster_file(const InputFile& file);

}  // namespace kubeloop::simulator
