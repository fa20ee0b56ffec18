// Expands the parameters of a scenario file: spec.matrix lists values for each parameter, every combination of values
// is a separate scenario, and ${name} in the file is replaced by the value. Values are inserted into the parsed
// document, so errors keep their position in the file. Pure.
#pragma once
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "libs/api/codec/yaml.hpp"
#include "scenario-runner/language/scenario.hpp"
#include "scenario-runner/language/source.hpp"

namespace kubeloop::simulator {

inline constexpr std::size_t kMaxParameters = 10;
inline constexpr std::size_t kMaxCombinations = 100;
inline constexpr std::size_t kMaxCombinedValues = 1'000'000;  // YAML values in all combinations together

struct Combination {
  api::YamlDocument document;                                   // with the parameters replaced by their values
  std::vector<std::pair<std::string, std::string>> parameters;  // sorted by name
};

// Returns all combinations, with the last parameter (by name) changing fastest; just the document when it has no
// matrix. `settings` fixes parameters to one value; names that are not parameters are ignored. `source` must have the
// original document and receives the errors. In a file with a matrix an unknown ${name} is an error; a literal "${" is
// written "$${".
std::vector<Combination> expand_matrix(Source& source, const Settings& settings);

// "web[replicas=3,image=a]"
std::string name_with_parameters(const std::string& name,
                                 const std::vector<std::pair<std::string, std::string>>& parameters);

}  // namespace kubeloop::simulator
