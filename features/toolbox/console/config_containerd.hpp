// Reads containerd's config.toml as containerd 2 does at its start. Pure.
#pragma once
#include <expected>
#include <string>
#include <string_view>
#include <vector>

namespace kubeloop::kubelet_sim {

inline constexpr const char* kContainerdConfig = "/etc/containerd/config.toml";

// What `containerd config default` prints: the settings that guides change, with their defaults.
inline constexpr std::string_view kDefaultContainerdConfig = R"(version = 3
root = '/var/lib/containerd'
state = '/run/containerd'
disabled_plugins = []

[grpc]
  address = '/run/containerd/containerd.sock'

[plugins.'io.containerd.cri.v1.images'.pinned_images]
  sandbox = 'registry.k8s.io/pause:3.10'

[plugins.'io.containerd.cri.v1.images'.registry]
  config_path = ''

[plugins.'io.containerd.cri.v1.runtime'.containerd]
  default_runtime_name = 'runc'

[plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc]
  runtime_type = 'io.containerd.runc.v2'

[plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc.options]
  SystemdCgroup = false
)";

struct ContainerdSetup {
  bool serves_cri = true;          // without it, the kubelet fails
  std::vector<std::string> notes;  // for the journal
  int socket_user = 0, socket_group = 0;
};

// The error is the one with which containerd exits.
std::expected<ContainerdSetup, std::string> read_containerd_setup(std::string_view text);

}  // namespace kubeloop::kubelet_sim
