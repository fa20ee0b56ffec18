// What a check of manifests is asked to do, and the effects that its caller provides.
#pragma once
#include <functional>

#include "clusters/launcher/process.hpp"
#include "libs/base/kubernetes_release.hpp"
#include "scenario-runner/language/manifest_options.hpp"

namespace kubeloop::simulator {

// For an application whose values or patches an object of Flux or Argo CD has, and that gets them in temporary files.
// It tells where the user has written them.
struct DeployedFrom {
  std::string file;  // of that object; "" if there is none
  int line = 1;
  std::vector<std::string> resources{};  // of a temporary kustomization
};

struct CheckRequest {
  std::vector<std::string> files;  // the paths of the first version
  ManifestOptions manifests;
  std::vector<std::string> settings;  // --set, for Helm
  std::optional<KubernetesRelease> release;
  bool allows_host_access = false;
  bool is_cluster_new = true;
  DeployedFrom deployed_from{};
  std::function<void(const std::string&)> print_line;
  std::function<Result<ProgramEnd>(const ProgramCall&)> run_program;  // helm or kubectl; returns when it has ended
  std::function<Result<void>(std::string text)> save_scenario{};     // for --save
};

}  // namespace kubeloop::simulator
