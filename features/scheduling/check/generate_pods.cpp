// Makes the pods of a history, with their Deployments, gangs, volumes and devices. Declared in history_maker.hpp.
#include "features/scheduling/check/history_maker.hpp"

namespace kubeloop::simulator {
namespace {

constexpr const char* kRequiredTerms = "requiredDuringSchedulingIgnoredDuringExecution";
constexpr const char* kVolcanoGroup = "scheduling.volcano.sh";

nlohmann::json history_container(const char* name, int cpu) {
  nlohmann::json container = {{"name", name}, {"image", "app"}};
  if (cpu > 0) container["resources"]["requests"]["cpu"] = std::to_string(cpu);
  return container;
}

nlohmann::json terms_with(nlohmann::json expression) {
  nlohmann::json terms;
  terms["nodeSelectorTerms"][0]["matchExpressions"][0] = std::move(expression);
  return terms;
}

}  // namespace

void HistoryMaker::add_requests(json& spec) {
  const int cpu = uses("requests", is_roomy_ ? 15 : 95) ? std::stoi(pick({"1", "1", "1", "2", "2", "3"})) : 0;
  spec["containers"] = json::array({history_container("app", cpu)});
  json& app = spec["containers"][0];
  if (cpu > 0 && chance(15)) app["resources"]["requests"]["memory"] = pick({"2Gi", "3Gi"});
  if (uses("extended-resources", 60)) {
    app["resources"]["limits"]["example.com/gpu"] = "1";
    app["resources"]["requests"]["cpu"] = "1";
  }
  if (uses("host-ports", 70)) {
    json& port = app["ports"][0] = {{"containerPort", 80}, {"hostPort", chance(80) ? 80 : 81}};
    if (chance(15)) port["protocol"] = "UDP";
    if (chance(25)) port["hostIP"] = pick({"10.0.0.1", "10.0.0.2"});
  }
  if (uses("sidecars", 60)) {
    json sidecar = history_container("sidecar", 1);
    sidecar["restartPolicy"] = "Always";
    if (!app.contains("ports") && uses("host-ports", 70))
      sidecar["ports"][0] = {{"containerPort", 80}, {"hostPort", 80}};
    spec["initContainers"].push_back(std::move(sidecar));
  }
  if (uses("init-containers", 60)) spec["initContainers"].push_back(history_container("init", between(1, 3)));
  if (uses("overhead", 60)) spec["runtimeClassName"] = "sandbox";
  if (!spec.contains("initContainers") && uses("pod-level-resources", 60)) {
    spec["resources"]["requests"]["cpu"] = std::to_string(cpu + 1);
  }
}

void HistoryMaker::add_node_choice(json& spec) {
  if (uses("taints", 35)) {
    json& toleration = spec["tolerations"][0] = {{"key", "dedicated"}};
    if (chance(60)) toleration["value"] = pick({"db", "web"});
    if (!toleration.contains("value")) toleration["operator"] = "Exists";
    if (chance(40)) toleration["effect"] = pick({"NoSchedule", "NoExecute"});
  }
  if (uses("cordons", 15)) {
    spec["tolerations"].push_back({{"key", "node.kubernetes.io/unschedulable"}, {"operator", "Exists"}});
  }
  if (!uses("node-affinity", 70)) return;
  if (chance(40)) {
    spec["nodeSelector"]["disk"] = pick({"ssd", "hdd"});
    return;
  }
  json expression = {{"key", "disk"}, {"operator", pick({"In", "NotIn", "Exists", "DoesNotExist"})}};
  if (expression["operator"].get<std::string>().ends_with("In")) expression["values"][0] = pick({"ssd", "hdd"});
  spec["affinity"]["nodeAffinity"][kRequiredTerms] = terms_with(std::move(expression));
}

HistoryMaker::json HistoryMaker::new_spread(const json& labels) {
  json constraint = {{"maxSkew", 1}, {"whenUnsatisfiable", "DoNotSchedule"}};
  constraint["topologyKey"] = pick({kZoneKey, kHostKey});
  constraint["labelSelector"]["matchLabels"]["app"] = chance(85) ? labels["app"] : json(pick({"web", "db"}));
  if (uses("spread-options", 40)) constraint["minDomains"] = between(2, 3);
  if (uses("spread-options", 40)) constraint["matchLabelKeys"][0] = "version";
  if (uses("spread-options", 30)) constraint["nodeTaintsPolicy"] = "Honor";
  if (uses("spread-options", 20)) constraint["nodeAffinityPolicy"] = "Ignore";
  return constraint;
}

void HistoryMaker::add_neighbours(json& pod) {
  json& labels = pod["metadata"]["labels"];
  labels["app"] = pick({"web", "web", "db"});
  if (has("spread-options")) labels["version"] = pick({"old", "new"});
  const auto term = [this] {
    json one = {{"topologyKey", pick({kZoneKey, kHostKey})}};
    one["labelSelector"]["matchLabels"]["app"] = pick({"web", "db"});
    return one;
  };
  json& spec = pod["spec"];
  if (uses("pod-affinity", 50)) spec["affinity"]["podAffinity"][kRequiredTerms][0] = term();
  if (uses("pod-anti-affinity", 50)) spec["affinity"]["podAntiAffinity"][kRequiredTerms][0] = term();
  if (uses("spread", 70) || uses("spread-options", 70)) spec["topologySpreadConstraints"][0] = new_spread(labels);
}

HistoryMaker::json HistoryMaker::zone_affinity() {
  json changes;
  changes["spec"]["nodeAffinity"]["required"] =
      terms_with({{"key", kZoneKey}, {"operator", "In"}, {"values", json::array({pick({"a", "b"})})}});
  return changes;
}

// `changes` are for its volume, which may come later.
std::string HistoryMaker::add_volume_claim(const std::string& mode, const json& changes) {
  const std::string name = new_name("data");
  json volume;
  volume["spec"] = {{"capacity", {{"storage", "1Gi"}}}, {"accessModes", json::array({mode})}};
  volume["spec"]["csi"] = {{"driver", kDriver}, {"volumeHandle", name}};
  volume.merge_patch(changes);
  json claim = {{"accessModes", json::array({mode})}, {"resources", {{"requests", {{"storage", "1Gi"}}}}}};
  if (volume["spec"].contains("storageClassName")) {
    claim["storageClassName"] = volume["spec"]["storageClassName"];
  } else {
    claim["volumeName"] = name;
  }
  apply("v1", "PersistentVolume", name, std::move(volume));
  apply("v1", "PersistentVolumeClaim", name, {{"spec", std::move(claim)}});
  if (chance(20)) {
    delayed_.push_back(std::move(made_.steps.back()));
    made_.steps.erase(made_.steps.size() - 1);
  }
  return name;
}

void HistoryMaker::add_claims(json& spec) {
  std::string claim;
  if (uses("volumes", 50)) {
    claim = add_volume_claim("ReadWriteOnce", zone_affinity());
  } else if (uses("volume-zones", 50)) {
    claim = add_volume_claim("ReadWriteOnce", {{"metadata", {{"labels", {{kZoneKey, pick({"a", "b"})}}}}}});
  } else if (uses("volume-limits", 95)) {
    claim = add_volume_claim("ReadWriteOnce", json::object());
  } else if (uses("exclusive-volumes", 60)) {
    if (exclusive_claim_.empty()) exclusive_claim_ = add_volume_claim("ReadWriteOncePod", json::object());
    claim = exclusive_claim_;
  } else if (numbers_["data"] < 2 && uses("late-volumes", 50)) {
    json changes = zone_affinity();
    changes["spec"]["storageClassName"] = "late";
    claim = add_volume_claim("ReadWriteOnce", changes);
  }
  if (!claim.empty()) spec["volumes"][0] = {{"name", "data"}, {"persistentVolumeClaim", {{"claimName", claim}}}};
  if (!uses("devices", 50)) return;
  const std::string name = new_name("gpu");
  json devices;
  devices["spec"]["devices"]["requests"][0] = {{"name", "gpu"}, {"exactly", {{"deviceClassName", "gpu"}}}};
  apply("resource.k8s.io/v1", "ResourceClaim", name, std::move(devices));
  spec["resourceClaims"][0] = {{"name", "gpu"}, {"resourceClaimName", name}};
}

HistoryMaker::json HistoryMaker::new_pod(bool is_template) {
  json pod;
  json& spec = pod["spec"];
  add_requests(spec);
  add_node_choice(spec);
  add_neighbours(pod);
  // The first pods are the less important ones, so that later ones have victims.
  if (uses("priorities", numbers_["pod"] <= 3 ? 15 : 65)) {
    spec["priorityClassName"] = pick({"middle", "middle", "high", "high", "polite"});
  }
  const std::string& scheduler = *any_of(options_.scheduler_names);
  if (scheduler != "default-scheduler") spec["schedulerName"] = scheduler;
  if (!is_template) add_claims(spec);
  return pod;
}

void HistoryMaker::add_group(const std::string& name, int minimum) {
  const bool is_volcano = options_.gang_group == kVolcanoGroup;
  const std::string version = options_.gang_group + (is_volcano ? "/v1beta1" : "/v1alpha1");
  json spec = {{"minMember", minimum}};
  if (is_volcano) spec["queue"] = "default";
  apply(version.c_str(), "PodGroup", name, {{"spec", std::move(spec)}});
}

void HistoryMaker::add_pod(const std::string& gang) {
  const std::string name = new_name("pod");
  json pod = new_pod(false);
  json& spec = pod["spec"];
  if (!gang.empty()) {
    // Nobody selects it: while it waits for its gang, only the scheduler knows its node.
    pod = {{"spec", {{"containers", json::array({history_container("app", 2)})}}}};
    if (options_.scheduler_names.front() != "default-scheduler")
      pod["spec"]["schedulerName"] = options_.scheduler_names.front();
  } else if (uses("gates", 50)) {
    spec["schedulingGates"][0]["name"] = "example.com/wait";
    patch("pod/default/" + name, {{"spec", {{"schedulingGates", nullptr}}}});
    delayed_.push_back(std::move(made_.steps.back()));
    made_.steps.erase(made_.steps.size() - 1);
  } else if (!nodes_.empty() && !spec.contains("volumes") && !spec.contains("resourceClaims") && chance(10)) {
    const std::string& node = any_of(nodes_)->first;
    if (!spec.dump().contains("hostPort")) spec["nodeName"] = node;  // a kubelet would refuse a port that is taken
  }
  if (gang.empty() && chance(slow_percent_)) {
    spec["terminationGracePeriodSeconds"] = 3600;
    slow_pods_.insert(name);
  } else if (gang.empty() && chance(25)) {
    spec["terminationGracePeriodSeconds"] = 0;
  }
  if (options_.gang_group == kVolcanoGroup) {
    if (gang.empty()) add_group(name, 1);
    pod["metadata"]["annotations"]["scheduling.k8s.io/group-name"] = gang.empty() ? name : gang;
  } else if (!gang.empty()) {
    pod["metadata"]["labels"]["scheduling.x-k8s.io/pod-group"] = gang;
  }
  if (gang.empty()) pods_[name] = pod;
  newest_pod_ = name;
  apply("v1", "Pod", name, std::move(pod));
}

void HistoryMaker::add_gang() {
  const std::string name = new_name("gang");
  const int size = between(2, 3);
  add_group(name, size);
  for (int i = 0; i < size; ++i) add_pod(name);
}

void HistoryMaker::add_deployment() {
  const std::string name = new_name("set");
  json pod = new_pod(true);
  pod["metadata"]["labels"]["set"] = name;
  json spec = {{"replicas", between(2, 3)}, {"template", std::move(pod)}};
  spec["selector"]["matchLabels"]["set"] = name;
  apply("apps/v1", "Deployment", name, {{"spec", std::move(spec)}});
  deployments_.insert(name);
}

void HistoryMaker::add_pods() {
  if (uses("gangs", 35)) return add_gang();
  // Volcano takes only pods that have a PodGroup.
  if (deployments_.size() < 2 && options_.gang_group != kVolcanoGroup && uses("deployments", 40)) {
    return add_deployment();
  }
  add_pod();
}

}  // namespace kubeloop::simulator
