// Tells from the text of one file whether it has manifests, may have some, or plainly has none. It is the first half of
// a file's class; file_classes.hpp adds whether an application has read the file.
#pragma once
#include <string>
#include <vector>

#include "libs/api/codec/yaml_reader.hpp"

namespace kubeloop::simulator {

struct SurveyedFile {
  std::string why_skipped{};  // "" for manifests
  bool is_foreign = false;    // a reader of plain manifests would fail on it, or pass over it
  bool is_left_out = false;   // it may have manifests, or decide what is deployed
  bool is_scenario = false;
  std::vector<api::YamlDocument> documents{};  // of manifests
  std::vector<std::string> keys{};             // of valid YAML without an object: those at its top
  bool is_invalid = false;                     // its text is no YAML
};

inline constexpr const char* kHasNoObject = "it has no Kubernetes object";
inline constexpr const char* kIsNoYaml = "it is no YAML or JSON file";

// Whether the name ends in .yaml, .yml or .json, in any case.
bool has_manifest_extension(const std::string& path);

// For the text of a file with such a name.
SurveyedFile survey_text(const std::string& text, const std::string& path);

// For a file with any other name, such as web.yaml.j2 or main.go. It reads only the beginning, unless the name is that
// of a template. `why_skipped` is never empty.
SurveyedFile survey_other_file(const std::string& path);

}  // namespace kubeloop::simulator
