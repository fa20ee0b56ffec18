// Finds the keys of a scenario that reach the machine on which kubeloop runs. A file that the user has not named must
// pass this guard: a scenario in a directory, a lab, a quiz question or .kubeloop.yaml.
// tests/e2e/host_access_test.py fails for each key of the schemas that is not classified.
#pragma once
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "libs/base/result.hpp"
#include "scenario-runner/language/input_file.hpp"
#include "scenario-runner/language/source.hpp"

namespace kubeloop::simulator {

struct HostAccess {
  enum class Kind { kProgram, kServer, kOutsidePath };
  Kind kind;
  std::string pointer;  // of the value in its document
  std::string path{};   // for kOutsidePath, as it is written
};

// Whether a path that the document names, relative to the document, may be read.
using PathRule = std::function<bool(const std::string&)>;

// In a scenario whose matrix is expanded. Reads no file that `is_inside` rejects.
std::vector<HostAccess> host_access_of_scenario(const Source& source, const PathRule& is_inside);

// The top directory of the Git repository that has this path, absolute and without links.
std::optional<std::string> git_root_of(const std::string& path);

// Whether the parser may read this document of `file`: a scenario whose matrix is expanded, a cluster file or a project
// file. If not, `source` gets an error KL404 for each key that needs the host.
[[nodiscard]] bool admit_document(const InputFile& file, Source& source);

// Whether a path stays in the Git repository of `directory`, also through links. Without one, it must stay in
// `directory`. Git's own files are outside, because they can hold credentials.
bool stays_in_repository(const std::string& path, const std::string& directory);

// The first link that leads out of the repository of `directory`, among the files that kubeloop reads as its manifests.
std::optional<std::string> outward_manifest_link(const std::string& directory);
// The same among all files that Helm reads for a chart.
std::optional<std::string> outward_chart_link(const std::string& directory);

// The 403 for what a file that the user has not named would do. The message adds the option that allows it.
Status host_access_refusal(const std::string& deed);

}  // namespace kubeloop::simulator
