// The manifests in addons/manifests/. Pure.
#pragma once
#include <string>
#include <string_view>
#include <vector>

namespace kubeloop::kubelet_sim {

// `name` must be that of a file there, without ".yaml".
std::string addon_manifest(std::string_view name);

namespace kubeadm {

struct EmbeddedAddon {
  std::string_view name, text;
};
// cmake/embed_tables.cmake generates this function.
const std::vector<EmbeddedAddon>& embedded_addons();

}  // namespace kubeadm
}  // namespace kubeloop::kubelet_sim
