// Follows the first container's mounts to the keys of ConfigMaps, and gives them to the simulation's own parser.
#include "features/labs/grading/stored_corefile.hpp"

#include <map>

#include "kubelet-sim/traffic/corefile.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/os/shell/commands.hpp"
#include "scenario-runner/language/object_state.hpp"

namespace kubeloop::lab {
namespace {

using api::member_of;
using nlohmann::json;

// Null if no element has this value in that member.
json element_with(const json& list, const char* member, const std::string& value) {
  for (const json& element : list) {
    if (member_of(element, member) == value) return element;
  }
  return nullptr;
}

json with_final_dots(const kubelet_sim::traffic::Zones& zones) {
  json names = json::array();
  for (const std::string& zone : zones) names.push_back(zone + ".");
  return names;
}

struct MountedConfigMaps {
  std::optional<std::string> operator()(const std::string& path) const {
    // A mount hides those with shorter paths.
    std::multimap<std::string, const json*, std::greater<>> mounts;
    for (const json& mount : member_of(container, "volumeMounts"))
      mounts.emplace(api::text_at(mount, "mountPath"), &mount);
    for (const auto& [place, found] : mounts) {
      const json& mount = *found;
      const std::string folder = place.ends_with('/') ? place : place + "/";
      if (path != place && !path.starts_with(folder)) continue;
      const json volume = element_with(member_of(pod, "volumes"), "name", api::text_at(mount, "name"));
      const json& source = member_of(volume, "configMap");
      std::string key = path == place ? api::text_at(mount, "subPath") : path.substr(folder.size());
      if (source.contains("items")) key = api::text_at(element_with(source["items"], "path", key), "key");
      const json* map = view.find("configmaps", namespace_ + "/" + api::text_at(source, "name"));
      if (map && member_of(*map, "data").contains(key)) return api::text_at((*map)["data"], key);
    }
    // The kubelet provides these.
    if (path == "/etc/resolv.conf") return "nameserver 192.0.2.53\n";
    return path == "/etc/hosts" ? std::optional<std::string>("") : std::nullopt;
  }

  const json &pod, &container;
  const simulator::ClusterView& view;
  std::string namespace_;
};

Result<void> add_server_blocks(const json& workload, const simulator::ClusterView& view, json& blocks) {
  const json& pod = workload.at("spec").at("template").at("spec");
  const json& container = pod.at("containers").at(0);
  kubelet_sim::Words line = {"coredns"};
  for (const char* list : {"command", "args"}) {
    for (const json& word : member_of(container, list)) line.push_back(word);
  }
  const std::string path(kubelet_sim::option_value(line, {"-conf", "--conf"}, "/Corefile"));
  const MountedConfigMaps read{pod, container, view, simulator::namespace_of(workload)};
  const auto text = read(path);
  if (!text) return failure(422, "Invalid", "no ConfigMap provides " + path);
  const auto corefile = kubelet_sim::traffic::parse_corefile(*text, path, read);
  if (!corefile) return failure(422, "Invalid", corefile.error());
  for (const auto& block : corefile->blocks) {
    blocks.push_back({{"zones", with_final_dots(block.zones)},
                      {"port", block.port},
                      {"plugins", block.plugins},
                      {"kubernetes", block.kubernetes ? with_final_dots(block.kubernetes->zones) : json::array()},
                      {"forwards", !block.forwards.empty()}});
  }
  return {};
}

bool selects_template(const json& service, const json& workload) {
  const json& selector = member_of(member_of(service, "spec"), "selector");
  const json& labels = member_of(member_of(workload.at("spec").at("template"), "metadata"), "labels");
  for (const auto& [key, value] : selector.items()) {
    if (member_of(labels, key) != value) return false;
  }
  return !selector.empty() && simulator::namespace_of(service) == simulator::namespace_of(workload);
}

}  // namespace

Result<json> read_stored_corefile(const json& service, const simulator::ClusterView& view) {
  json blocks = json::array();
  for (const char* plural : {"deployments", "daemonsets"}) {
    for (const auto& [key, workload] : view.objects(plural)) {
      if (!selects_template(service, workload) || member_of(workload.at("spec"), "replicas") == 0) continue;
      if (const auto added = add_server_blocks(workload, view, blocks); !added) return failure(added.error());
    }
  }
  return blocks;
}

}  // namespace kubeloop::lab
