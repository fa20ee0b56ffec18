// Turns a Helm chart or a kustomization into manifests, with the user's own helm or kubectl.
#pragma once
#include <string>
#include <vector>

#include "features/manifests/render/tracing.hpp"
#include "features/manifests/request.hpp"
#include "scenario-runner/language/manifest_file.hpp"
#include "scenario-runner/language/path_kind.hpp"

namespace kubeloop::simulator {

// What a chart may ask about the cluster.
struct ChartTarget {
  KubernetesRelease release;
  std::vector<nlohmann::json> objects;  // that exist; a later one replaces an earlier one
  int revision = 1;                     // of the release; above 1, it is an upgrade
  bool can_look_up = true;              // not with Argo CD and kubectl, which get the output of `helm template`
  bool drops_default_values = false;
};

// Reads the values of --values that come through a pipe, so that each chart of the command gets them. Fails if they
// cannot be read, or if standard input is wanted for manifests too. Returns the pipes that were empty.
Result<std::vector<std::string>> read_piped_values(const CheckRequest& request);

// The manifests of a chart or a kustomization. The error has what the program has printed.
Result<Manifests> render_manifests(const Package& package, const CheckRequest& request, const ChartTarget& target,
                                   const ManifestWarning& warn);

// Whether the path is standard input or another pipe.
bool is_piped(const std::string& name);

}  // namespace kubeloop::simulator
