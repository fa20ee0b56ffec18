// Builds the JSON of the Node object, its labels and conditions, and the patches that update them.
#include "kubelet-sim/kubelet/node/node_status.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "kubelet-sim/kubelet/lifecycle/kubelet_features.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/time.hpp"
#include "libs/base/rng.hpp"

namespace kubeloop::kubelet_sim {
namespace {

using nlohmann::json;

constexpr const char* kAttachAnnotation = "volumes.kubernetes.io/controller-managed-attach-detach";
constexpr std::size_t kMaxImages = 50;  // nodeStatusMaxImages
constexpr int kKubeletPort = 10250;

json strings_json(const api::StringMap& map) {
  json object = json::object();
  for (const auto& [key, value] : map) object[key] = value;
  return object;
}

api::StringMap node_annotations(const NodeProfile& profile) {
  api::StringMap annotations = {{kAttachAnnotation, "true"}};
  if (!profile.served_at.empty()) annotations[kServedAtAnnotation] = profile.served_at;
  return annotations;
}

json images_json(const std::map<std::string, CachedImage>& images, Instant now) {
  std::vector<const CachedImage*> present;
  for (const auto& [name, image] : images) {
    if (image.present_from <= now) present.push_back(&image);
  }
  std::ranges::stable_sort(present, [](auto* a, auto* b) { return a->size_bytes > b->size_bytes; });
  if (present.size() > kMaxImages) present.resize(kMaxImages);
  json list = json::array();
  for (const auto* image : present) {
    json one = json::object();
    one["names"] = json::array();
    one["names"].push_back(image->digest);
    if (image->name != image->digest) one["names"].push_back(image->name);
    one["sizeBytes"] = image->size_bytes;
    list.push_back(std::move(one));
  }
  return list;
}

json node_info_json(const NodeProfile& profile) {
  // Derived from the name, so that the node keeps its identity when the process restarts.
  Rng rng = Rng(1).fork("machine/" + profile.name);
  json info = json::object();
  info["machineID"] = rng.word(32, "0123456789abcdef");
  info["systemUUID"] = rng.uuid();
  info["bootID"] = rng.uuid();
  info["kernelVersion"] = "6.12.0-kubeloop";
  info["osImage"] = "Debian GNU/Linux 12 (bookworm)";
  info["containerRuntimeVersion"] = std::string("containerd://") + kContainerdVersion;
  info["kubeletVersion"] = profile.kubelet_version;
  info["kubeProxyVersion"] = "";
  info["operatingSystem"] = "linux";
  info["architecture"] = "amd64";
  return info;
}

json facts_json(const NodeProfile& profile, const std::map<std::string, CachedImage>& images, Instant now) {
  json facts = json::object();
  json addresses = json::array();
  for (auto [type, address] : {std::pair("InternalIP", &profile.address), std::pair("Hostname", &profile.name)}) {
    json one = json::object();
    one["type"] = type;
    one["address"] = *address;
    addresses.push_back(std::move(one));
  }
  facts["addresses"] = std::move(addresses);
  facts["capacity"] = strings_json(profile.whole_capacity.empty() ? profile.capacity : profile.whole_capacity);
  facts["allocatable"] = strings_json(profile.capacity);
  facts["nodeInfo"] = node_info_json(profile);
  facts["daemonEndpoints"]["kubeletEndpoint"]["Port"] =
      profile.server_configuration.empty()
          ? json(kKubeletPort)
          : json::parse(profile.server_configuration).value("port", json(kKubeletPort));
  facts["images"] = images_json(images, now);
  json handlers = json::array();
  for (const char* name : {"", "runc"}) {
    json one = json::object();
    one["name"] = name;
    one["features"]["recursiveReadOnlyMounts"] = true;
    one["features"]["userNamespaces"] = true;
    handlers.push_back(std::move(one));
  }
  facts["runtimeHandlers"] = std::move(handlers);
  facts["features"]["supplementalGroupsPolicy"] = true;
  const auto& declared = kubelet_features(profile.release()).declared;
  if (!declared.empty()) facts["declaredFeatures"] = declared;
  if (!profile.is_adopted) return facts;
  json missing = json::object();
  for (const auto& name : profile.missing_facts) {
    if (facts.contains(name)) missing[name] = std::move(facts[name]);
  }
  return missing;
}

json node_condition_json(const api::Condition& from) {
  json one = json::object();
  one["type"] = from.type;
  one["status"] = from.status;
  one["reason"] = from.reason;
  one["message"] = from.message;
  one["lastHeartbeatTime"] = from.lastHeartbeatTime;
  one["lastTransitionTime"] = from.lastTransitionTime;
  return one;
}

json conditions_json(const std::vector<api::Condition>& conditions) {
  json list = json::array();
  for (const auto& condition : conditions) list.push_back(node_condition_json(condition));
  return list;
}

}  // namespace

NodeProfile adopted_profile(const api::Node& node) {
  NodeProfile profile;
  profile.name = node.metadata.name;
  profile.is_adopted = true;
  if (node.status.allocatable.empty()) {
    profile.missing_facts = {"capacity", "allocatable", "nodeInfo", "declaredFeatures"};
  } else {
    profile.capacity = node.status.allocatable;
  }
  const auto internal = std::ranges::find(node.status.addresses, "InternalIP", &api::NodeAddress::type);
  if (internal == node.status.addresses.end()) {
    profile.missing_facts.emplace_back("addresses");
  } else {
    profile.address = internal->address;
  }
  profile.missing_facts.emplace_back("daemonEndpoints");
  return profile;
}

api::StringMap node_labels(const NodeProfile& profile) {
  if (profile.is_adopted) return {};
  api::StringMap labels = {{"beta.kubernetes.io/arch", "amd64"},
                           {"beta.kubernetes.io/os", "linux"},
                           {"kubernetes.io/arch", "amd64"},
                           {"kubernetes.io/hostname", profile.name},
                           {"kubernetes.io/os", "linux"}};
  for (const auto& [key, value] : profile.labels) labels[key] = value;
  return labels;
}

std::string not_ready_message(const NodeHealth& health) {
  if (health.is_shutting_down) return "node is shutting down";
  if (health.is_network_ready) return "";
  return "container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin "
         "returns error: cni plugin not initialized";
}

std::vector<api::Condition> node_conditions(const std::vector<api::Condition>& previous, const std::string& not_ready,
                                            const NodeHealth& health, WallTime wall) {
  struct Text {
    const char *type, *status, *reason, *message;
  };
  const Text ready = not_ready.empty() ? Text{"Ready", "True", "KubeletReady", "kubelet is posting ready status"}
                                       : Text{"Ready", "False", "KubeletNotReady", not_ready.c_str()};
  const Text texts[] = {
      health.has_memory_pressure
          ? Text{"MemoryPressure", "True", "KubeletHasInsufficientMemory", "kubelet has insufficient memory available"}
          : Text{"MemoryPressure", "False", "KubeletHasSufficientMemory", "kubelet has sufficient memory available"},
      health.has_disk_pressure
          ? Text{"DiskPressure", "True", "KubeletHasDiskPressure", "kubelet has disk pressure"}
          : Text{"DiskPressure", "False", "KubeletHasNoDiskPressure", "kubelet has no disk pressure"},
      {"PIDPressure", "False", "KubeletHasSufficientPID", "kubelet has sufficient PID available"},
      ready};
  std::vector<api::Condition> conditions;
  std::string now = api::format_time(wall);
  for (const auto& text : texts) {
    api::Condition condition;
    condition.type = text.type;
    condition.status = text.status;
    condition.reason = text.reason;
    condition.message = text.message;
    condition.lastHeartbeatTime = now;
    const auto* before = api::find_condition(previous, text.type);
    const bool is_same = before && before->status == text.status && !before->lastTransitionTime.empty();
    condition.lastTransitionTime = is_same ? before->lastTransitionTime.str() : now;
    conditions.push_back(std::move(condition));
  }
  return conditions;
}

api::StringMap advertised_resources(const NodeProfile& profile, const api::Node& node) {
  api::StringMap advertised;
  for (const auto& [name, amount] : node.status.capacity) {
    if (!profile.is_adopted && !profile.capacity.contains(name)) advertised[name] = amount;
  }
  return advertised;
}

std::string allocatable_patch(const api::StringMap& before, const api::StringMap& advertised) {
  json patch = json::object();
  json& allocatable = patch["status"]["allocatable"] = strings_json(advertised);
  for (const auto& [name, amount] : before) {
    if (!advertised.contains(name)) allocatable[name] = nullptr;
  }
  return api::json_text(patch);
}

std::string machine_id(const NodeProfile& profile) {
  return node_info_json(profile)["machineID"];
}

bool have_conditions_changed(const std::vector<api::Condition>& before, const std::vector<api::Condition>& after) {
  return std::ranges::any_of(after, [&](const api::Condition& condition) {
    const auto* old = api::find_condition(before, condition.type);
    return !old || old->status != condition.status || old->reason != condition.reason ||
           old->message != condition.message;
  });
}

std::string node_object(const NodeProfile& profile, const std::map<std::string, CachedImage>& images, Instant now,
                        WallTime wall) {
  json node = json::object();
  node["apiVersion"] = "v1";
  node["kind"] = "Node";
  node["metadata"]["name"] = profile.name;
  node["metadata"]["labels"] = strings_json(node_labels(profile));
  node["metadata"]["annotations"] = strings_json(node_annotations(profile));
  node["spec"] = json::object();
  for (const auto& taint : profile.taints) {
    json one = json::object();
    one["key"] = taint.key;
    if (!taint.value.empty()) one["value"] = taint.value;
    one["effect"] = taint.effect;
    node["spec"]["taints"].push_back(std::move(one));
  }
  json status = facts_json(profile, images, now);
  status["conditions"] = conditions_json(node_conditions({}, "CSINode is not yet initialized", NodeHealth(), wall));
  node["status"] = std::move(status);
  return api::json_text(node);
}

std::string node_facts(const NodeProfile& profile, const std::map<std::string, CachedImage>& images, Instant now) {
  return api::json_text(facts_json(profile, images, now));
}

std::string node_status_patch(const std::string& reported_facts, const std::string& facts,
                              const std::vector<api::Condition>& conditions) {
  bool is_unchanged = facts == reported_facts;
  json status = is_unchanged ? json::object() : api::parse_document(facts);
  if (!is_unchanged && !reported_facts.empty()) {
    json reported = api::parse_document(reported_facts);
    for (const auto& [name, value] : reported.items()) {
      if (status.contains(name) && status[name] == value) status.erase(name);
    }
  }
  json order = json::array();
  for (const auto& condition : conditions) {
    json one = json::object();
    one["type"] = condition.type;
    order.push_back(std::move(one));
  }
  status["$setElementOrder/conditions"] = std::move(order);
  status["conditions"] = conditions_json(conditions);
  json patch = json::object();
  patch["status"] = std::move(status);
  return api::json_text(patch);
}

std::string node_labels_patch(const NodeProfile& profile, const api::Node& node) {
  json metadata = json::object();
  for (const auto& [key, value] : node_labels(profile)) {
    auto it = node.metadata.labels.find(key);
    if (it == node.metadata.labels.end() || it->second != value) metadata["labels"][key] = value;
  }
  for (const auto& [key, value] : node_annotations(profile)) {
    auto it = node.metadata.annotations.find(key);
    if (it == node.metadata.annotations.end() || it->second != value) metadata["annotations"][key] = value;
  }
  if (metadata.empty()) return "";
  json patch = json::object();
  patch["metadata"] = std::move(metadata);
  return api::json_text(patch);
}

}  // namespace kubeloop::kubelet_sim
