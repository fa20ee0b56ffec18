// Where the API server is and who asks it, as a kubeconfig among the files of a container or node says. All functions
// give up (flags.hpp) in the words of client-go.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include "features/toolbox/kubectl/flags.hpp"
#include "libs/os/shell/shell.hpp"

namespace kubeloop::kubelet_sim::kubectl {

struct ApiAccess {
  std::string server;  // a URL
  std::string token;
  std::string ca;                // PEM
  std::string certificate, key;  // PEM
  bool trusts_any_server = false;
  std::string namespace_ = "default";
  bool has_other_credentials = false;  // which are not simulated, such as a plugin
};

// The files that count, in their order: --kubeconfig, else those of $KUBECONFIG, else ~/.kube/config.
Words kubeconfig_paths(Shell& shell, const Flags& flags);
// Those of them that exist, merged: the first entry with a name wins. Relative paths in them are made absolute,
// unless it `keeps_paths`.
nlohmann::json merged_kubeconfig(Shell& shell, const Words& paths, bool keeps_paths = false);
// The body of the "cluster", "user" or "context" with that name; null if there is none.
const nlohmann::json& kubeconfig_entry(const nlohmann::json& config, const std::string& kind, const std::string& name);

// By the current context of that file, which must exist.
ApiAccess access_by_kubeconfig(Shell& shell, const std::string& path);
// As kubectl finds it: flags, then the kubeconfig, then the pod's service account, else localhost:8080.
ApiAccess access_by_flags(Shell& shell, const Flags& flags);

}  // namespace kubeloop::kubelet_sim::kubectl
