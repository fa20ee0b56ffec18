// The manifests in addons/manifests/. Some stand in for the download of an add-on whose work the simulation does by
// itself: they have the objects that scripts wait for, patch or connect to. Pure.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace kubeloop::kubelet_sim {

// `name` must be that of a file there, without ".yaml".
std::string addon_manifest(std::string_view name);

struct StandIn {
  std::string manifest;
  std::string description;  // "a built-in stand-in for MetalLB, whose address pools have no effect"
};
// Nothing unless the URL is that of such an add-on's official manifest. All versions get the same stand-in.
std::optional<StandIn> find_stand_in(std::string_view url);

namespace kubeadm {

struct EmbeddedAddon {
  std::string_view name, text;
};
// cmake/embed_tables.cmake generates this function.
const std::vector<EmbeddedAddon>& embedded_addons();

}  // namespace kubeadm
}  // namespace kubeloop::kubelet_sim
