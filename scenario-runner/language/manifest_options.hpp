// The options of `kubeloop run` that only manifests take.
#pragma once
#include <optional>
#include <string>
#include <vector>

namespace kubeloop::simulator {

struct ManifestOptions {
  std::string stdin_filename;       // the file, chart or kustomization that piped manifests come from
  std::vector<std::string> next;    // --then
  std::vector<std::string> images;  // that exist, although kubeloop does not know them
  std::vector<std::string> values;  // files for Helm
  std::vector<std::string> kubectl;  // the command after "--", which begins with "kubectl"
  std::vector<std::string> excluded;           // paths or patterns that the search for applications leaves out
  std::vector<std::string> helm_options;       // further words for `helm template`
  std::vector<std::string> kustomize_options;  // and for `kubectl kustomize`
  std::optional<int> nodes;
  std::string cluster_file, namespace_, save_to, release_name;
  std::string project_file;  // "": .kubeloop.yaml, if there is one
  std::string deployed_by;   // as Deployer::text() writes it; "": as the project file says, or as the input suggests
  bool declares = false;     // --declare: extend the project file, and run nothing
  bool operator==(const ManifestOptions&) const = default;
};

}  // namespace kubeloop::simulator
