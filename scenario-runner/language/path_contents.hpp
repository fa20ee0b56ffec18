// Decides what a path on the command line is, for `run`, `lint`, `check` and `whatif --apply`. What a directory has
// besides is returned too, so that no command leaves it out in silence. Nothing is started.
#pragma once
#include <string>
#include <vector>

#include "scenario-runner/language/path_kind.hpp"

namespace kubeloop::simulator {

inline constexpr const char* kProjectFileName = ".kubeloop.yaml";

struct PathContents {
  std::string path;  // as it was given
  PathKind kind = PathKind::kUnknown;
  // The rest is only for directories. The lists are sorted.
  std::vector<std::string> scenarios;
  // If there are scenarios: the manifests, charts and kustomizations that are not theirs. None of them names these, or
  // the directory is the top of a Git repository, and these lie outside the directory of each scenario.
  std::vector<std::string> other_manifests;
  // The directory has scenarios, but the user may have meant its manifests.
  bool is_mixed = false;

  // Whether `kubeloop run` checks it as manifests, after rendering if need be.
  [[nodiscard]] bool gives_manifests() const {
    return kind == PathKind::kChart || kind == PathKind::kKustomization || kind == PathKind::kManifests;
  }
};

// The first rule that applies decides:
//   1. A marker file makes a chart or a kustomization, whatever else the directory has.
//   2. A file is what its content says.
//   3. A directory without scenarios has manifests. So has one whose scenarios are all in subdirectories, if it has a
//      manifest of its own that they do not use.
//   4. Any other directory has scenarios.
// A pipe is read, and keeps its bytes for later readers. Errors are left to those readers.
PathContents contents_of(const std::string& path);

}  // namespace kubeloop::simulator
