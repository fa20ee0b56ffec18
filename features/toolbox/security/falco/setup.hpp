// Reads falco.yaml, its drop-ins, the options -o and -r, and the rules files that they name.
#pragma once
#include "features/toolbox/security/falco/rules.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim::falco {

struct Setup {
  nlohmann::json configuration;
  // Only the enabled ones with enough priority, and with the output that append_output adds.
  std::vector<Rule> rules;
  Words messages;  // for the log: the files that were loaded, and warnings

  // A key such as "json_output" or "file_output.enabled"; null if it is not set.
  const nlohmann::json& setting(std::string_view key) const;
};

// Adds to `paths` each file and directory on which the result depends, also after an error.
Parsed<Setup> read_setup(Shell& shell, const CommandLine& options, Words& paths);
// The files with these paths, and the YAML files in these directories. Adds to `paths` likewise.
Parsed<std::vector<RulesFile>> read_yaml_files(Shell& shell, const Words& given, bool may_be_missing, Words& paths);

}  // namespace kubeloop::kubelet_sim::falco
