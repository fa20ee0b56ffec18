// Gives rendered manifests the way back to the lines that the user edits. The files are read only when a finding needs
// its line, and none is written. origins/matching.hpp has the method.
#pragma once
#include <functional>
#include <string>
#include <vector>

#include "features/manifests/request.hpp"
#include "scenario-runner/language/manifest_file.hpp"
#include "scenario-runner/language/path_kind.hpp"

namespace kubeloop::simulator {

// What Helm or Kustomize was given.
struct Rendering {
  Package package;
  std::vector<std::string> values_files{};  // the overriding ones last
  DeployedFrom deployed_from{};
};

// Parses the output of that program. What `warn` gets, and a syntax error, are at lines of the user's files.
Result<Manifests> parse_rendered(const std::string& text, const Rendering& rendering, const ManifestWarning& warn);

// Passes a failure of that program to `warn`, at the line that has caused it, and returns it with that line added.
// `invalid_output` runs `helm template --debug`.
Status place_rendering_error(Status error, const Rendering& rendering, const ManifestWarning& warn,
                             const std::function<std::string()>& invalid_output);

// Reads manifests from a pipe. `name` is where they come from: a chart, a kustomization, a file, or "" if that is
// unknown. Helm's output names its chart, which is then looked for below the current directory.
Result<Manifests> read_piped_manifests(const std::string& pipe, const std::string& name, const ManifestWarning& warn);

}  // namespace kubeloop::simulator
