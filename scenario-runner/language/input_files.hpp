// Reads the files that users name on the command line or in a scenario (scenarios, manifests, checks), and finds the
// scenario files in a folder.
#pragma once
#include <expected>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "libs/api/codec/yaml.hpp"
#include "libs/base/result.hpp"
#include "scenario-runner/language/input_file.hpp"
#include "scenario-runner/language/lint.hpp"

namespace kubeloop::simulator {

// The text of a file that the command line names; it may be a pipe or "-". Errors: those of read_user_file.
Result<std::string> read_input_file(const std::string& path);
// The same for a file that another file names. That must be a regular file, since a pipe might never end.
Result<std::string> read_referenced_file(const std::string& path);
// The first of these for a named file, and the second for a found one. 403 if that is a link that leads out of its
// repository.
Result<std::string> read_input(const InputFile& file);
// The finding for an error of these three.
LintFinding unreadable_finding(const std::string& path, const Status& error);

// Parses the text of a scenario file, which must be a single YAML document. Otherwise returns a finding for the error
// in its syntax, size, encoding, or number of documents.
std::expected<api::YamlDocument, LintFinding> read_scenario_document(const std::string& path, std::string_view text);

inline constexpr std::size_t kMaxScenarioFiles = 1000;

// Replaces each folder in `named` by its scenarios: the *.yaml and *.yml files that are meant to be one, sorted by
// path, also those in folders at most three levels below. Files with mistakes are included, so that the caller reports
// them. `note` gets a line for everything else that may be a scenario. 400 when a folder has no scenario, 413 when
// there are more than kMaxScenarioFiles.
Result<std::vector<InputFile>> find_scenario_files(const std::vector<std::string>& named,
                                                   const std::function<void(const std::string&)>& note = nullptr);

}  // namespace kubeloop::simulator
