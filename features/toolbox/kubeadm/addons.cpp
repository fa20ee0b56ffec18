// Fills in the embedded manifests of the add-ons, and parses them.
#include "features/toolbox/kubeadm/addons.hpp"

#include "features/toolbox/kubeadm/configuration.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/base/invariant.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim::kubeadm {

std::vector<nlohmann::json> addon_objects(std::string_view name, const ClusterPlan& plan, std::string_view version) {
  auto documents = api::parse_yaml(replace_all(addon_manifest(name), "{{address}}", plan.address), name);
  must_hold(documents.has_value(), "the manifest of an add-on is valid YAML");
  const std::string tag = (version.starts_with('v') ? "" : "v") + std::string(version);
  std::vector<nlohmann::json> objects;
  for (auto& document : *documents) {
    auto& object = objects.emplace_back(std::move(document.value));
    if (object["kind"] != "DaemonSet" && object["kind"] != "Deployment") continue;
    auto& image = object["spec"]["template"]["spec"]["containers"][0]["image"];
    image = replace_all(image.get<std::string>(), "{{version}}", name == "coredns" ? bundled_images(tag).coredns : tag);
  }
  return objects;
}

std::vector<std::string> addon_images(std::string_view version) {
  const nlohmann::json::json_pointer image("/spec/template/spec/containers/0/image");
  std::vector<std::string> images;
  for (const char* name : {"kube-proxy", "coredns", "network"}) {
    for (const auto& object : addon_objects(name, ClusterPlan(), version)) {
      if (object.contains(image)) images.push_back(object.at(image).get<std::string>());
    }
  }
  return images;
}

void add_network_plugin_files(FileSystem& files) {
  files.find("/")->add("root/network-plugin.yaml", File::Kind::kRegular, addon_manifest("network"));
}

}  // namespace kubeloop::kubelet_sim::kubeadm
