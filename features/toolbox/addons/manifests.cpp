// Finds an embedded manifest by its name.
#include <algorithm>

#include "features/toolbox/addon_manifests.hpp"
#include "libs/base/invariant.hpp"

namespace kubeloop::kubelet_sim {

std::string addon_manifest(std::string_view name) {
  const auto& all = kubeadm::embedded_addons();
  const auto found = std::ranges::find(all, std::string(name) + ".yaml", &kubeadm::EmbeddedAddon::name);
  must_hold(found != all.end(), "the add-on has a manifest");
  return std::string(found->text);
}

}  // namespace kubeloop::kubelet_sim
