// Reads .kubeloop.yaml, which tells a check of manifests what the target cluster provides and which findings to ignore
// (docs/reference/manifest-check.md).
#pragma once
#include "features/manifests/provided/declarations.hpp"
#include "scenario-runner/language/path_contents.hpp"
#include "scenario-runner/language/scenario.hpp"

namespace kubeloop::simulator {

// Directories that go to one cluster.
struct DirectoryGroup {
  std::string name;
  std::vector<std::string> paths;  // relative to the current directory
};

struct ProjectFile {
  std::string path;        // "": there is none
  nlohmann::json cluster;  // valid as spec.cluster of a scenario, or null
  std::vector<std::string> images;
  std::vector<Declaration> declarations;
  std::vector<nlohmann::json> objects;  // of the key `manifests`
  std::vector<IgnoredFinding> ignored;
  nlohmann::json written_ignored;
  std::optional<Deployer> deployer;
  std::vector<std::string> excluded;  // paths or patterns, relative to the current directory
  std::vector<DirectoryGroup> groups;
  std::vector<AcceptedEntry> accepted;
};

// An empty `path` means kProjectFileName in the current directory, if it exists. Errors name file, line and column.
// Since the user has not named that file, it must pass the guard of host_access.hpp, unless `allows_host_access`.
Result<ProjectFile> load_project_file(const std::string& path, bool allows_host_access);

// Gives the scenario a first step that applies what the project provides, and its `diagnose` steps the ignored
// findings. `written_steps` has the same steps as in a file, and is changed likewise. `space` is the default namespace,
// or "".
void add_project_steps(const ProjectFile& project, const std::string& space, Scenario& scenario,
                       nlohmann::json& written_steps);

}  // namespace kubeloop::simulator
