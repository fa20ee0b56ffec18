// Chooses the fields of a history, makes its nodes, and changes them and its pods. Declared in history_maker.hpp.
#include <utility>

#include "features/scheduling/check/history_maker.hpp"
#include "libs/api/codec/json_member.hpp"

namespace kubeloop::simulator {
namespace {

constexpr HistoryField kHistoryFields[] = {{"requests"},
                                           {"taints"},
                                           {"priorities"},
                                           {"pod-anti-affinity"},
                                           {"spread"},
                                           {"node-affinity"},
                                           {"host-ports"},
                                           {"cordons"},
                                           {"pod-affinity"},
                                           {"volumes"},
                                           {"volume-zones"},
                                           {"volume-limits"},
                                           {"exclusive-volumes", 27},
                                           {"late-volumes"},
                                           {"devices", 34},
                                           {"deployments"},
                                           {"gates", 27},
                                           {"spread-options", 27},
                                           {"init-containers"},
                                           {"sidecars", 29},
                                           {"overhead"},
                                           {"pod-level-resources", 34},
                                           {"extended-resources"},
                                           {"resize", 33},
                                           {"gangs"}};

constexpr std::size_t kMaxHistoryNodes = 4;

}  // namespace

std::span<const HistoryField> history_fields() {
  return kHistoryFields;
}

GeneratedHistory generate_history(const HistoryOptions& options, std::int64_t number) {
  return HistoryMaker(options, number).make();
}

// The fields take turns, so that few histories reach them all. After that, half of the histories are about the fields
// with which pods act on each other.
HistoryMaker::HistoryMaker(const HistoryOptions& options, std::int64_t number)
    : options_(options), rng_(Rng(options.seed).fork("history " + std::to_string(number))) {
  std::string first = options.fields[static_cast<std::size_t>(number - 1) % options.fields.size()];
  const bool is_focused = number > std::ssize(options.fields) && chance(50);
  if (is_focused) first = pick({"priorities", "priorities", "pod-anti-affinity", "pod-affinity", "spread", "resize"});
  for (const std::string& field : options.fields) {
    const bool is_slow = field == "late-volumes";  // kube-scheduler takes a second for each
    const int percent = field == "requests" ? 100 : field == "priorities" ? 40 : is_slow ? 0 : is_focused ? 3 : 10;
    if (chance(percent) || field == first) fields_.insert(field);
  }
  const std::set<std::string> about_room = {"requests", "priorities", "init-containers",     "sidecars",
                                            "overhead", "resize",     "pod-level-resources", "gangs"};
  slow_percent_ = has("priorities") && chance(40) ? 90 : 10;
  is_roomy_ = !about_room.contains(first) && chance(has("priorities") ? 30 : 70);
}

bool HistoryMaker::uses(const char* field, int percent) {
  if (!has(field) || !chance(percent)) return false;
  made_.fields.insert(field);
  return true;
}

void HistoryMaker::apply(const char* version, const char* kind, const std::string& name, json object) {
  object["apiVersion"] = version;
  object["kind"] = kind;
  object["metadata"]["name"] = name;
  made_.steps.push_back({{"apply", std::move(object)}});
}

void HistoryMaker::patch(const std::string& object, json with, const char* subresource) {
  json step = {{"object", object}, {"with", std::move(with)}};
  if (subresource != nullptr) step["subresource"] = subresource;
  made_.steps.push_back({{"patch", std::move(step)}});
}

void HistoryMaker::rest() {
  if (made_.steps.back() != options_.rest) made_.steps.push_back(options_.rest);
}

void HistoryMaker::add_classes() {
  if (has("priorities")) {
    apply("scheduling.k8s.io/v1", "PriorityClass", "middle", {{"value", 10}});
    apply("scheduling.k8s.io/v1", "PriorityClass", "high", {{"value", 20}});
    apply("scheduling.k8s.io/v1", "PriorityClass", "polite", {{"value", 30}, {"preemptionPolicy", "Never"}});
  }
  if (has("overhead")) {
    apply("node.k8s.io/v1", "RuntimeClass", "sandbox",
          {{"handler", "sandbox"}, {"overhead", {{"podFixed", {{"cpu", "1"}}}}}});
  }
  if (has("late-volumes")) {
    apply("storage.k8s.io/v1", "StorageClass", "late",
          {{"provisioner", "kubernetes.io/no-provisioner"}, {"volumeBindingMode", "WaitForFirstConsumer"}});
  }
  if (has("devices")) apply("resource.k8s.io/v1", "DeviceClass", "gpu", {{"spec", json::object()}});
}

HistoryMaker::json HistoryMaker::new_taints() {
  const std::string effect = pick({"NoSchedule", "NoSchedule", "NoExecute", "PreferNoSchedule"});
  return json::array({{{"key", "dedicated"}, {"value", pick({"db", "web"})}, {"effect", effect}}});
}

HistoryMaker::json HistoryMaker::new_node(const std::string& name) {
  json node;
  json& allocatable = node["status"]["allocatable"];
  allocatable = {{"cpu", std::to_string(between(2, 4))}, {"memory", "4Gi"}, {"pods", chance(10) ? "2" : "110"}};
  if (uses("extended-resources", 60)) allocatable["example.com/gpu"] = std::to_string(between(1, 2));
  if (chance(90)) node["metadata"]["labels"][kZoneKey] = pick({"a", "b"});
  if (uses("node-affinity", 60)) node["metadata"]["labels"]["disk"] = pick({"ssd", "hdd"});
  for (const auto& labels : options_.pools) {
    if (!labels.empty() && chance(70)) node["metadata"]["labels"].update(labels);
  }
  if (uses("taints", 60)) node["spec"]["taints"] = new_taints();
  if (uses("cordons", 50)) node["spec"]["unschedulable"] = true;
  if (has("volume-limits")) {
    const json driver = {{"name", kDriver}, {"nodeID", name}, {"allocatable", {{"count", 1}}}};
    apply("storage.k8s.io/v1", "CSINode", name, {{"spec", {{"drivers", json::array({driver})}}}});
  }
  if (has("devices") && chance(70)) {
    json spec = {{"driver", kDriver}, {"nodeName", name}, {"devices", json::array({{{"name", "gpu-1"}}})}};
    spec["pool"] = {{"name", name}, {"generation", 1}, {"resourceSliceCount", 1}};
    apply("resource.k8s.io/v1", "ResourceSlice", name, {{"spec", spec}});
  }
  return node;
}

// A later node often joins as real ones do: with a taint that goes when it is ready.
void HistoryMaker::add_node() {
  if (!removed_nodes_.empty() && chance(70)) {
    const auto node = nodes_.insert(removed_nodes_.extract(any_of(removed_nodes_))).position;
    return apply("v1", "Node", node->first, node->second);
  }
  const std::string name = new_name("node");
  json node = nodes_[name] = new_node(name);
  if (pods_.empty() || chance(50)) return apply("v1", "Node", name, node);
  const json taints = api::member_of(api::member_of(node, "spec"), "taints");
  node["spec"]["taints"] = json::array({{{"key", "node.kubernetes.io/not-ready"}, {"effect", "NoSchedule"}}});
  apply("v1", "Node", name, node);
  if (chance(70)) rest();
  patch("node/" + name, {{"spec", {{"taints", taints}}}});
}

void HistoryMaker::remove_node() {
  const auto node = removed_nodes_.insert(nodes_.extract(any_of(nodes_))).position;
  made_.steps.push_back({{"delete", {{"object", "node/" + node->first}}}});
  if (!chance(60)) return;
  if (chance(70)) rest();
  add_node();
}

void HistoryMaker::change_node() {
  auto& [name, node] = *any_of(nodes_);
  const json spec = api::member_of(node, "spec");
  json with;
  if (uses("taints", 60)) {
    with["spec"]["taints"] = spec.contains("taints") ? json() : new_taints();
  } else if (uses("cordons", 70)) {
    with["spec"]["unschedulable"] = api::member_of(spec, "unschedulable") != true;
  } else if (uses("node-affinity", 60)) {
    with["metadata"]["labels"]["disk"] = chance(20) ? json() : json(pick({"ssd", "hdd"}));
  } else if (chance(is_roomy_ ? 90 : 40)) {
    with["metadata"]["labels"][kZoneKey] = chance(15) ? json() : json(pick({"a", "b", "c"}));
  } else {
    with["status"]["allocatable"]["cpu"] = with["status"]["capacity"]["cpu"] = std::to_string(between(1, 5));
  }
  node.merge_patch(with);
  patch("node/" + name, with, with.contains("status") ? "status" : nullptr);
}

void HistoryMaker::change_pod() {
  // The newest pod is the most likely to wait, or to be nominated.
  const auto chosen = pods_.contains(newest_pod_) && chance(25) ? pods_.find(newest_pod_) : any_of(pods_);
  const std::string object = "pod/default/" + chosen->first;
  json& spec = chosen->second["spec"];
  const bool minds_labels = has("pod-affinity") || has("pod-anti-affinity") || has("spread") || has("spread-options");
  const bool is_resizable = spec["containers"][0].contains("resources") && !spec.contains("resources");
  if (minds_labels && chance(50)) {
    json& app = chosen->second["metadata"]["labels"]["app"];
    app = app == "web" ? "db" : "web";
    return patch(object, {{"metadata", {{"labels", {{"app", app}}}}}});
  }
  if (!spec.contains("tolerations") && uses("taints", 30)) {
    spec["tolerations"] = json::array({{{"key", "dedicated"}, {"operator", "Exists"}}});
    return patch(object, {{"spec", {{"tolerations", spec["tolerations"]}}}});
  }
  if (is_resizable && uses("resize", 70)) {
    json container = {{"name", "app"}};
    container["resources"]["requests"]["cpu"] = pick({"500m", "1", "2"});
    return patch(object, {{"spec", {{"containers", json::array({container})}}}}, "resize");
  }
  if (chance(20)) {
    patch(object, {{"status", {{"phase", "Succeeded"}}}}, "status");
  } else {
    json step = {{"object", object}};
    if (chance(30)) step["gracePeriodSeconds"] = 0;
    made_.steps.push_back({{"delete", step}});
  }
  pods_.erase(chosen);
}

void HistoryMaker::change_deployment() {
  const std::string object = "deployment/default/" + *any_of(deployments_);
  if (chance(50)) return made_.steps.push_back({{"scale", {{"object", object}, {"replicas", between(0, 4)}}}});
  json with;
  with["spec"]["template"]["metadata"]["labels"]["version"] = new_name("v");
  patch(object, with);
}

void HistoryMaker::change_something() {
  if (!delayed_.empty() && chance(30)) {
    made_.steps.push_back(std::move(delayed_.front()));
    delayed_.erase(delayed_.begin());
    return;
  }
  if (!slow_pods_.empty() && chance(10)) {
    const std::string name = slow_pods_.extract(any_of(slow_pods_)).value();
    pods_.erase(name);
    return made_.steps.push_back({{"delete", {{"object", "pod/default/" + name}, {"gracePeriodSeconds", 0}}}});
  }
  if (!deployments_.empty() && chance(25)) return change_deployment();
  const int drawn = between(1, 100);
  if (nodes_.empty() || (drawn <= 7 && nodes_.size() < kMaxHistoryNodes)) return add_node();
  if (drawn > 7 && drawn <= 14) return remove_node();
  if (drawn <= 32) return change_node();
  if (drawn <= 62 && !pods_.empty()) return change_pod();
  add_pods();
}

GeneratedHistory HistoryMaker::make() {
  add_classes();
  for (int i = between(1, 3); i > 0; --i) add_node();
  rest();
  for (int i = between(2, 5); i > 0; --i) {
    add_pods();
    if (chance(30)) rest();
  }
  rest();
  for (int i = between(6, 12); i > 0; --i) {
    change_something();
    if (chance(75)) rest();
  }
  rest();
  return std::move(made_);
}

}  // namespace kubeloop::simulator
