// Finds an embedded manifest by its name, or by the URL for which it stands in.
#include <algorithm>

#include "features/toolbox/addon_manifests.hpp"
#include "libs/base/invariant.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim {
namespace {

struct StandInSource {
  std::string_view before_version, after_version;  // of the URL
  std::string_view manifest, description;
  std::string_view service_type;
};

constexpr std::string_view kIngressNginxFiles = "https://raw.githubusercontent.com/kubernetes/ingress-nginx/";
constexpr std::string_view kIngressNginxStandIn = "ingress-nginx, without its ConfigMap and admission webhook";
constexpr StandInSource kStandInSources[] = {
    {kIngressNginxFiles, "/deploy/static/provider/cloud/deploy.yaml", "ingress-nginx", kIngressNginxStandIn,
     "LoadBalancer"},
    {kIngressNginxFiles, "/deploy/static/provider/baremetal/deploy.yaml", "ingress-nginx", kIngressNginxStandIn,
     "NodePort"},
    {"https://github.com/kubernetes-sigs/metrics-server/releases/", "/components.yaml", "metrics-server",
     "metrics-server, whose pod and flags do not affect the metrics"},
    {"https://raw.githubusercontent.com/metallb/metallb/", "/config/manifests/metallb-native.yaml", "metallb",
     "MetalLB, whose address pools have no effect"},
    {"https://github.com/kubernetes-sigs/gateway-api/releases/", "/standard-install.yaml", "gateway-api",
     "the Gateway API, with four shortened CRDs"}};

}  // namespace

std::string addon_manifest(std::string_view name) {
  const auto& all = kubeadm::embedded_addons();
  const auto found = std::ranges::find(all, std::string(name) + ".yaml", &kubeadm::EmbeddedAddon::name);
  must_hold(found != all.end(), "the add-on has a manifest");
  return std::string(found->text);
}

std::optional<StandIn> find_stand_in(std::string_view url) {
  for (const auto& source : kStandInSources) {
    if (!url.starts_with(source.before_version) || !url.ends_with(source.after_version)) continue;
    return StandIn{replace_all(addon_manifest(source.manifest), "{{type}}", source.service_type),
                   concatenated({"a built-in stand-in for ", source.description})};
  }
  return std::nullopt;
}

}  // namespace kubeloop::kubelet_sim
