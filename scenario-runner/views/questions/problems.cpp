// Ranks the objects of a cluster for the diagnosis, and gives its findings the keys of the diagram.
#include "scenario-runner/views/questions/problems.hpp"

#include "clusters/spec/cluster_view.hpp"
#include "clusters/spec/object_reference.hpp"
#include "scenario-runner/diagnosis/evidence.hpp"
#include "scenario-runner/diagnosis/workload_state.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

std::string key_in_diagram(const std::string& plural, const std::string& space, const std::string& name) {
  return plural + "/" + (space.empty() ? "" : space + "/") + name;
}

void add_diagram_key(json& named) {
  if (const auto resource = find_resource(named["kind"].get<std::string>()))
    named["key"] = key_in_diagram(std::string(resource->plural), named["namespace"], named["name"]);
}

bool is_node_unwell(const json& node) {
  const auto has = [&node](const char* type) { return has_condition(node, type); };
  return !has("Ready") || has("MemoryPressure") || has("DiskPressure") || has("PIDPressure") ||
         *diagnosis::Part(node)["spec"]["unschedulable"] == true;
}

}  // namespace

bool is_system_object(const ObjectParts& name, const nlohmann::json& object) {
  static constexpr auto kOwnResources = std::to_array<std::string_view>(
      {"apiservices", "controllerrevisions", "csidrivers", "csinodes", "endpoints", "ipaddresses", "servicecidrs"});
  const std::string& resource = name.resource;
  if (resource == "pods" || resource == "nodes") return false;
  if (std::ranges::count(kOwnResources, resource) > 0 || name.namespace_.starts_with("kube-")) return true;
  if (name.name.starts_with("system:") || name.name == "kube-root-ca.crt") return true;
  if (resource == "namespaces") return name.name == "default" || name.name.starts_with("kube-");
  if (resource == "serviceaccounts") return name.name == "default";
  if (resource == "storageclasses") return name.name == "standard";
  if (resource == "priorityclasses") return name.name.starts_with("system-");
  if (name.namespace_ == "default" && name.name == "kubernetes") return true;
  return at(object, {"metadata", "labels", "kubernetes.io/bootstrapping"}) != nullptr ||
         at(object, {"metadata", "annotations", "apf.kubernetes.io/autoupdate-spec"}) != nullptr;
}

std::span<const char* const> Suspects::resources() {
  static constexpr auto kResources = std::to_array(
      {"nodes", "deployments", "statefulsets", "daemonsets", "cronjobs", "jobs", "replicationcontrollers",
       "replicasets", "pods", "persistentvolumeclaims", "services", "ingresses", "horizontalpodautoscalers",
       "poddisruptionbudgets", "networkpolicies", "rolebindings", "clusterrolebindings"});
  return kResources;
}

void Suspects::consider(const std::string& plural, const json& object) {
  const diagnosis::Part part(object);
  const bool is_workload = is_workload_resource(plural);
  if (plural == "nodes" && !is_node_unwell(object)) return;
  if (!is_workload && is_system_object({plural, part.space(), part.name()}, object)) return;
  const bool is_unready = plural == "nodes" || (is_workload && !workload_state(plural, object).is_complete);
  const auto owner = part["metadata"]["ownerReferences"].find("controller", "true");
  const bool is_owned = is_workload && is_workload_resource(to_lower(owner["kind"].text()) + "s");
  if (is_owned && !is_unready) return;
  if (is_owned) owned_.insert(key_in_diagram(plural, part.space(), part.name()));
  const auto resource = find_resource(plural).value();
  json manifest = {{"apiVersion", resource.api_version()}, {"kind", resource.kind}};
  manifest["metadata"] = {{"name", part.name()}, {"namespace", part.space()}};
  const Rank rank = is_unready ? kUnready : kOther;
  ranked_[is_owned ? kOwned : rank].push_back({.manifest = std::move(manifest), .may_be_gone = true});
}

std::vector<Patient> Suspects::patients() const {
  std::vector<Patient> all;
  for (const auto& rank : ranked_)
    std::ranges::copy(std::span(rank).first(std::min(rank.size(), kMaxSuspects - all.size())), std::back_inserter(all));
  return all;
}

json Suspects::problems(const Diagnosis& found) const {
  json objects = json::array();
  for (json& object : keyed_diagnosis(found)) {
    if (object["causes"].empty()) continue;
    if (owned_.contains(object.value("key", ""))) object["owned"] = true;
    object.erase("guesses");
    objects.push_back(std::move(object));
  }
  const std::size_t wanted = ranked_[kUnready].size() + ranked_[kOther].size();
  return {{"objects", std::move(objects)}, {"unexamined", wanted - std::min(wanted, kMaxSuspects)}};
}

json keyed_diagnosis(const Diagnosis& found) {
  json objects(diagnosis_json(found));
  for (json& object : objects) {
    add_diagram_key(object);
    for (json& cause : object["causes"]) std::ranges::for_each(cause["fields"], add_diagram_key);
  }
  return objects;
}

json recorded_problems(const ChangesByObject& stored, const apiserver::PresentDecisions& decisions, WallTime now,
                       std::size_t& cost) {
  const auto visit = [&](const std::string& prefix, const std::function<void(json)>& take) {
    for (auto at = stored.lower_bound(prefix); at != stored.end() && at->first.starts_with(prefix); ++at) {
      if (at->first.starts_with("clusterrolebindings/system:")) continue;
      cost += at->second->object.text().size();
      take(at->second->parsed());
    }
  };
  Suspects suspects;
  for (const std::string plural : Suspects::resources())
    visit(plural + "/", [&](const json& object) { suspects.consider(plural, object); });
  const auto list = [&](const std::string& plural, const std::string& space) {
    json items = json::array();
    visit(key_in_diagram(plural, space, ""), [&items](json object) { items.push_back(std::move(object)); });
    return items;
  };
  const auto exists = [&stored](std::string_view key, std::string_view uid) {
    const auto found = stored.find(std::string(key));
    return found != stored.end() && found->second->object.text().contains(uid);
  };
  const auto decided = [&](std::string_view key) { return decisions.lines_about(key, false, exists); };
  return suspects.problems(diagnose_stored(list, decided, suspects.patients(), now));
}

}  // namespace kubeloop::simulator
