// The rare fields of a pod's spec, which its typed view lacks so that all other pods stay small. The kubelet reads them
// from the JSON of the pod. Most of them are not simulated, and get a warning. Pure.
#pragma once
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace kubeloop::kubelet_sim {

struct FileKeyRef {
  std::string volume, path, key;
  bool is_optional = false;
};

struct SpecExtras {
  std::vector<std::string> warnings;                                    // "spec.hostPID is not simulated: ..."
  std::map<std::pair<std::string, std::size_t>, FileKeyRef> file_keys;  // by container, and position in its `env`
  std::vector<std::string> pull_secrets;
  bool has_own_users = false;       // hostUsers is false
  bool trusts_volume_root = false;  // fsGroupChangePolicy is OnRootMismatch
  bool has_strict_groups = false;   // supplementalGroupsPolicy is Strict
};

// `pod` is compact JSON, as the API server sends it. Null if it has none of these fields, or is no JSON.
std::shared_ptr<const SpecExtras> read_spec_extras(std::string_view pod);

}  // namespace kubeloop::kubelet_sim
