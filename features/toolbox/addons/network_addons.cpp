// Tells the network's add-ons from other programs, and lets a network plugin put its configuration on the node.
// flannel is not listed, since its manifest copies that from a ConfigMap.
#include "features/toolbox/addons/network_addons.hpp"

#include <fmt/format.h>

#include <array>

#include "kubelet-sim/programs/clients/clients.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr const char* kMountedCniFolder = "/host/etc/cni/net.d";

struct NetworkPlugin {
  std::string_view image;  // the end of its name
  std::string_view file, type;
};
constexpr std::array<NetworkPlugin, 4> kNetworkPlugins{
    {{"kubeloop.dev/network-plugin", "10-kubeloop.conflist", "kubeloop"},
     {"calico/cni", "10-calico.conflist", "calico"},
     {"cilium/cilium", "05-cilium.conflist", "cilium-cni"},
     {"/weave-kube", "10-weave.conflist", "weave-net"}}};

const NetworkPlugin* network_plugin_of(std::string_view image) {
  image = image.substr(0, image.find('@'));
  image = image.substr(0, image.find(':', image.rfind('/') + 1));
  for (const auto& plugin : kNetworkPlugins) {
    if (image.ends_with(plugin.image)) return &plugin;
  }
  return nullptr;
}

void install_cni_configuration(Shell& shell, const NetworkPlugin& plugin) {
  if (!shell.process().files->is_in_volume(kMountedCniFolder) || !shell.make_folders(kMountedCniFolder)) return;
  const auto path = fmt::format("{}/{}", kMountedCniFolder, plugin.file);
  const auto text = fmt::format(
      "{{\n  \"cniVersion\": \"1.0.0\",\n  \"name\": \"pod-network\",\n  \"plugins\": [\n"
      "    {{\"type\": \"{}\"}},\n    {{\"type\": \"portmap\", \"capabilities\": {{\"portMappings\": true}}}}\n  "
      "]\n}}\n",
      plugin.type);
  if (shell.write_file(path, text)) shell.print("Wrote the CNI configuration to " + path + "\n");
}

// flanneld exits if its range lacks that of its node.
std::optional<int> check_flannel_range(Shell& shell, const Words& line) {
  const std::string path(option_value(line, {"--net-config-path"}, "/etc/kube-flannel/net-conf.json"));
  if (!shell.is_text_known(path)) return std::nullopt;
  const auto settings = api::parse_json(shell.text_of_file(path));
  if (!settings)
    return shell.fail("Failed to create SubnetManager: error parsing subnet config: " + settings.error().message());
  const auto* node = cluster_network(shell)->cluster().nodes.find(shell.container().network->node);
  if (node == nullptr || node->spec.podCIDR.empty()) return std::nullopt;
  const std::string& range = api::text_at(*settings, "Network");
  const auto own = split(node->spec.podCIDR, '/');
  if (traffic::is_in_network(own.front(), range) && whole_number(split(range, '/').back()) <= whole_number(own.back()))
    return std::nullopt;
  return shell.fail(
      fmt::format("Error registering network: failed to acquire lease: subnet \"{}\" specified in the "
                  "flannel net config doesn't contain \"{}\" PodCIDR of the \"{}\" node",
                  range, node->spec.podCIDR, node->metadata.name));
}

}  // namespace

std::optional<int> run_network_addon(Shell& shell, const Words& line) {
  const Container& container = shell.container();
  if (line[0] == "/opt/bin/install-conf" && line.size() == 3) return play_copy(shell, {"cp", "-f", line[1], line[2]});
  if (!container.kernel.control_plane || !shell.is_in_main_session() || !cluster_network(shell)) return std::nullopt;
  if (base_name(line[0]) == "coredns") return run_coredns(shell, line);
  if (base_name(line[0]) == "kube-proxy") return run_kube_proxy(shell, line);
  if (base_name(line[0]) == "flanneld") return check_flannel_range(shell, line);
  if (const auto* plugin = network_plugin_of(container.image_name)) install_cni_configuration(shell, *plugin);
  return std::nullopt;
}

}  // namespace kubeloop::kubelet_sim
