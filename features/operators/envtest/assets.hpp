// The folder that controller-runtime's envtest takes as $KUBEBUILDER_ASSETS. Its `etcd` and `kube-apiserver` are links
// to the program kubeloop, which acts by the name under which it is started (../commands/envtest.cpp). The folder
// holds no state, so any number of suites can use it at once.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "libs/base/kubernetes_release.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::simulator {

// What runs besides the API server.
struct EnvtestParts {
  std::vector<std::string> controllers;  // as in --controllers; none: no controller manager
  bool has_scheduler = false;
  bool has_kubelets = false;

  bool is_empty() const { return controllers.empty() && !has_scheduler && !has_kubelets; }
};

// Reads the value of --with: "controllers,scheduler,kubelets", or names of single controllers. 400 for another word.
// Pure.
Result<EnvtestParts> parse_envtest_parts(std::string_view words);

struct AssetsRequest {
  std::string program;  // the absolute path of kubeloop
  std::string with;     // valid for parse_envtest_parts()
  std::string folder;   // "": one for this program and these parts, below clusters_root()
  KubernetesRelease release;
  std::string reports{};  // the absolute path of a directory for HTML reports; "": none
};

// Makes or renews the folder, and returns its absolute path. 409 if it has a program that is not a link.
Result<std::string> make_envtest_assets(const AssetsRequest& request);
// The parts of the folder that holds this link; none for any other folder.
Result<EnvtestParts> parts_beside(const std::string& link);
KubernetesRelease release_beside(const std::string& link);

// AssetsRequest::reports of the folder that has this link.
std::string reports_beside(const std::string& link);

}  // namespace kubeloop::simulator
