// Turns each workload into a demand, tries the demands on the nodes, and describes a pool for each that fails.
#include "features/manifests/provided/node_needs.hpp"

#include <algorithm>
#include <bit>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "clusters/spec/component_options.hpp"
#include "clusters/spec/object_reference.hpp"
#include "features/manifests/provided/references.hpp"
#include "libs/api/names.hpp"
#include "libs/api/node_rules.hpp"
#include "libs/api/quota/amounts.hpp"
#include "scenario-runner/diagnosis/causes.hpp"

namespace kubeloop::simulator {
namespace {

using diagnosis::Part;
using nlohmann::json;

constexpr const char* kPoolZoneKey = "topology.kubernetes.io/zone";
constexpr const char* kPoolHostKey = "kubernetes.io/hostname";
constexpr const char* kRequiredAtScheduling = "requiredDuringSchedulingIgnoredDuringExecution";
constexpr std::int64_t kPoolGibibyte = std::int64_t{1} << 30;

struct NodeDemand {
  std::string user;
  api::Pod pod;
  std::vector<std::vector<api::NodeSelectorTerm>> choices{};  // a node must match one term of each
  std::set<std::string> topology_keys{};                      // labels that a node must have, with any value
  api::Amounts requests{};
  std::int64_t replicas = 1;
  bool is_one_per_node = false;
  bool is_daemon = false;
};

struct NodeWithRoom {
  api::Node node;
  api::Amounts room;
};

api::Amounts written_requests(const Part& resources) {
  api::StringMap texts;
  for (const char* list : {"limits", "requests"}) {  // a limit is the default of its request
    for (const Part& amount : resources[list].items()) texts[amount.key()] = amount.shown();
  }
  return api::read_amounts(texts);
}

api::Amounts written_pod_requests(const Part& spec) {
  api::Amounts sum = {{"pods", api::Quantity::from_value(1)}};
  api::Amounts largest = written_requests(spec["resources"]);
  for (const Part& container : spec["containers"].items())
    api::add_amounts(sum, written_requests(container["resources"]));
  for (const Part& container : spec["initContainers"].items()) {
    const api::Amounts own = written_requests(container["resources"]);
    container["restartPolicy"] ? api::add_amounts(sum, own) : api::raise_amounts(largest, own);
  }
  api::raise_amounts(sum, largest);
  std::erase_if(sum, [](const auto& amount) { return amount.second.is_zero(); });
  return sum;
}

void add_class_topologies(const Part& class_name, const std::vector<json>& all, NodeDemand& demand) {
  for (const json& value : all) {
    const Part storage_class(value);
    if (storage_class.kind() != "StorageClass" || storage_class.name() != class_name.text()) continue;
    std::vector<api::NodeSelectorTerm> terms;
    for (const Part& topology : storage_class["allowedTopologies"].items()) {
      terms.emplace_back();
      for (const Part& expression : topology["matchLabelExpressions"].items()) {
        auto requirement = api::view_of<api::NodeSelectorRequirement>(*expression);
        requirement.operator_ = "In";
        terms.back().matchExpressions.push_back(std::move(requirement));
      }
    }
    if (!terms.empty()) demand.choices.push_back(std::move(terms));
  }
}

// The nodes that the classes of its PVCs allow, and the PersistentVolumes that these will be bound to.
void add_volume_terms(const Part& workload, const std::vector<json>& all, NodeDemand& demand) {
  std::vector<WrittenClaim> claims = claims_of_manifest(workload);
  for (const Part& volume : diagnosis::template_of(workload)["spec"]["volumes"].items()) {
    for (const json& value : all) {
      const Part claim(value);
      if (claim.kind() == "PersistentVolumeClaim" && claim.space() == workload.space() &&
          claim.name() == volume["persistentVolumeClaim"]["claimName"].text())
        claims.push_back({claim.name(), claim["spec"]});
    }
  }
  for (const WrittenClaim& claim : claims) {
    add_class_topologies(claim.spec["storageClassName"], all, demand);
    const auto fits = [&](const json& value) {
      const Part volume(value);
      if (volume.kind() != "PersistentVolume") return false;
      if (claim.spec["volumeName"]) return claim.spec["volumeName"].text() == volume.name();
      if (const Part owner = volume["spec"]["claimRef"]["name"]) return owner.text() == claim.name;
      return *volume["spec"]["storageClassName"] == *claim.spec["storageClassName"] &&
             diagnosis::has_labels(volume, claim.spec["selector"]["matchLabels"]);
    };
    const auto volume = std::ranges::find_if(all, fits);
    const Part required = volume == all.end() ? Part() : Part(*volume)["spec"]["nodeAffinity"]["required"];
    if (required) demand.choices.push_back(api::view_of<api::NodeSelector>(*required).nodeSelectorTerms);
  }
}

NodeDemand demand_of(const Part& workload, const std::vector<json>& all) {
  constexpr std::int64_t kMostReplicas = 2000;  // that are tried
  const Part model = diagnosis::template_of(workload);
  const Part spec = model["spec"];
  NodeDemand demand{.user = manifest_user_name(workload), .pod = api::view_of<api::Pod>(*model)};
  demand.requests = written_pod_requests(spec);
  demand.is_daemon = workload.kind() == "DaemonSet";
  demand.replicas =
      std::min(workload["spec"][workload.kind() == "Job" ? "parallelism" : "replicas"].number(1), kMostReplicas);
  if (const auto* terms = api::required_terms(demand.pod)) demand.choices.push_back(*terms);
  add_volume_terms(workload, all, demand);
  for (const json& value : all) {
    const Part runtime(value);
    if (runtime.kind() != "RuntimeClass" || runtime.name() != spec["runtimeClassName"].text()) continue;
    for (const Part& label : runtime["scheduling"]["nodeSelector"].items())
      demand.pod.spec.nodeSelector[label.key()] = label.text();
  }
  for (const Part& spread : spec["topologySpreadConstraints"].items()) {
    if (spread["whenUnsatisfiable"].text() == "DoNotSchedule")
      demand.topology_keys.insert(spread["topologyKey"].text());
  }
  for (const Part& term : spec["affinity"]["podAffinity"][kRequiredAtScheduling].items())
    demand.topology_keys.insert(term["topologyKey"].text());
  for (const Part& term : spec["affinity"]["podAntiAffinity"][kRequiredAtScheduling].items()) {
    demand.is_one_per_node |= term["topologyKey"].text() == kPoolHostKey &&
                              diagnosis::has_labels(model, term["labelSelector"]["matchLabels"]);
  }
  for (const Part& container : spec["containers"].items()) {
    for (const Part& port : container["ports"].items())
      demand.is_one_per_node |= port["hostPort"] || *spec["hostNetwork"] == true;
  }
  return demand;
}

bool selects_node(const NodeDemand& demand, const api::Node& node) {
  const auto& labels = node.metadata.labels;
  return api::matches_node_affinity(demand.pod, node) &&
         std::ranges::all_of(demand.choices, [&](const auto& terms) { return api::matches_any_term(terms, node); }) &&
         std::ranges::all_of(demand.topology_keys, [&](const std::string& key) { return labels.contains(key); });
}

// Takes the room of its pods from the nodes with the most room. Returns whether all have found a node.
bool place_demand(const NodeDemand& demand, std::vector<NodeWithRoom>& nodes) {
  std::vector<NodeWithRoom*> usable;
  for (NodeWithRoom& candidate : nodes) {
    if (selects_node(demand, candidate.node) &&
        api::find_untolerated(candidate.node.spec.taints, demand.pod.spec.tolerations) == nullptr)
      usable.push_back(&candidate);
  }
  const auto is_full = [&](NodeWithRoom* candidate) {
    return std::ranges::any_of(demand.requests,
                               [&](const auto& amount) { return candidate->room[amount.first] < amount.second; });
  };
  for (std::int64_t placed = 0; demand.is_daemon || placed < demand.replicas; ++placed) {
    std::erase_if(usable, is_full);
    if (usable.empty()) return demand.is_daemon && placed > 0;
    const auto roomiest = std::ranges::max_element(usable, {}, [](NodeWithRoom* candidate) {
      return std::tuple(candidate->room["cpu"], candidate->room["memory"], candidate->room["pods"]);
    });
    api::subtract_amounts((*roomiest)->room, demand.requests);
    if (demand.is_one_per_node || demand.is_daemon) usable.erase(roomiest);
  }
  return true;
}

// Labels that satisfy the demand, without those that every node has anyway.
api::StringMap labels_for_demand(const NodeDemand& demand) {
  api::StringMap labels = demand.pod.spec.nodeSelector;
  const api::StringMap usual = kubelet_sim::node_labels({});
  for (const auto& terms : demand.choices) {
    if (terms.empty()) continue;
    for (const auto& wanted : terms.front().matchExpressions) {
      const std::string first = wanted.values.empty() ? "true" : wanted.values.front();
      const auto has = usual.find(wanted.key);
      if (has != usual.end() && (wanted.operator_ == "Exists" || std::ranges::count(wanted.values, has->second) > 0))
        continue;
      if (wanted.operator_ == "In" || wanted.operator_ == "Exists") labels.emplace(wanted.key, first);
      if (wanted.operator_ == "Gt") labels.emplace(wanted.key, std::to_string(leading_number<int>(first) + 1LL));
      if (wanted.operator_ == "Lt") labels.emplace(wanted.key, "0");
    }
  }
  for (const std::string& key : demand.topology_keys) {
    if (key != kPoolZoneKey && !usual.contains(key)) labels.emplace(key, "a");
  }
  std::erase_if(
      labels, [&](const auto& label) { return usual.contains(label.first) && usual.at(label.first) == label.second; });
  return labels;
}

// The next power of two, in cores, gibibytes or pieces.
std::string pool_amount(const std::string& resource, const api::Quantity& amount) {
  constexpr std::int64_t kLargest = std::int64_t{1} << 20;
  const bool is_bytes = resource == "memory" || resource == "ephemeral-storage" || resource.starts_with("hugepages-");
  const std::int64_t units = is_bytes ? (amount.value() - 1) / kPoolGibibyte + 1 : amount.value();
  const auto rounded = std::bit_ceil(static_cast<std::uint64_t>(std::clamp<std::int64_t>(units, 1, kLargest)));
  return std::to_string(rounded) + (is_bytes ? "Gi" : "");
}

// `total` is what the whole application requests.
json pool_for_demand(const NodeDemand& demand, const api::Amounts& total) {
  const api::StringMap labels = labels_for_demand(demand);
  json pool = {{"count", demand.is_one_per_node ? demand.replicas : 1}};
  if (!labels.empty()) pool["labels"] = labels;
  if (demand.topology_keys.contains(kPoolZoneKey) && !labels.contains(kPoolZoneKey)) {
    pool["zones"] = {"a", "b", "c"};
    pool["count"] = std::max(pool["count"], json(pool["zones"].size()));
  }
  const api::Amounts usual = api::read_amounts(kubelet_sim::NodeProfile().capacity);
  for (const auto& [resource, amount] : total) {
    const auto has = usual.find(resource);
    if (has == usual.end() ? demand.requests.contains(resource) : has->second < amount)
      pool["capacity"][resource] = pool_amount(resource, amount);
  }
  // Nodes that are set aside by a label or a resource usually have a taint of the same name.
  for (const api::Toleration& toleration : demand.pod.spec.tolerations) {
    const std::string key = toleration.key.str();
    if (!labels.contains(key) && !demand.requests.contains(key)) continue;
    json taint = {{"key", key}, {"effect", toleration.effect.empty() ? "NoSchedule" : toleration.effect.str()}};
    if (!toleration.value.empty()) taint["value"] = toleration.value.str();
    if (!pool.contains("taints")) pool["taints"].push_back(std::move(taint));
  }
  return pool;
}

std::string pool_doubt(const NodeDemand& demand, const json& pool, const std::vector<NodeWithRoom>& nodes) {
  // More than this for one pod is rather a wrong unit than a large machine.
  const api::Amounts largest = api::read_amounts({{"cpu", "99"}, {"memory", "127Gi"}});
  for (const auto& [resource, amount] : demand.requests) {
    if (largest.contains(resource) && largest.at(resource) < amount)
      return fmt::format("one pod requests {} of {}; is the unit right?", amount.text(), resource);
    std::vector<std::string> known = {"nvidia.com/gpu"};
    for (const NodeWithRoom& candidate : nodes) {
      for (const auto& entry : candidate.node.status.capacity) known.push_back(entry.first);
    }
    if (std::string doubt = typo_doubt(resource, known); !doubt.empty()) return doubt;
    if (!resource.contains('/') && !resource.starts_with("hugepages-") && std::ranges::count(known, resource) == 0)
      return fmt::format("{} is no resource of a node", resource);
  }
  const api::Taint* obstacle = nullptr;
  std::map<std::string, std::vector<std::string>> values;
  for (const NodeWithRoom& candidate : nodes) {
    for (const auto& [key, value] : candidate.node.metadata.labels) values[key].push_back(value);
    if (!selects_node(demand, candidate.node)) continue;
    obstacle = api::find_untolerated(candidate.node.spec.taints, demand.pod.spec.tolerations);
    if (obstacle == nullptr) return "";
  }
  if (obstacle != nullptr) return "such nodes exist, but it does not tolerate their taint " + obstacle->key;
  std::vector<std::string> keys = {kPoolZoneKey};
  for (const auto& entry : values) keys.push_back(entry.first);
  for (const Part& label : Part(pool)["labels"].items()) {
    const std::string key = label.key();
    if (!api::check_qualified_name(key).empty() || !api::check_label_value(label.text()).empty())
      return fmt::format("{}={} is not a valid label", key, label.text());
    std::string doubt = values.contains(key) ? typo_doubt(label.text(), values[key]) : typo_doubt(key, keys);
    if (!doubt.empty()) return doubt;
  }
  return "";
}

// A pool that scales counts with all the nodes that it can have.
std::vector<NodeWithRoom> nodes_with_room(ClusterSpec cluster) {
  for (NodePool& pool : cluster.node_pools) pool.count = pool.scaling ? pool.scaling->max : pool.count;
  std::vector<NodeWithRoom> nodes;
  for (const kubelet_sim::NodeProfile& profile : machines_of(cluster).nodes) {
    api::Node node;
    node.metadata.name = profile.name;
    node.metadata.labels = kubelet_sim::node_labels(profile);
    node.spec.taints = profile.taints;
    node.status.capacity = profile.capacity;
    nodes.push_back({std::move(node), api::read_amounts(profile.capacity)});
  }
  return nodes;
}

}  // namespace

Needs missing_nodes(const std::vector<json>& manifests, const std::vector<json>& all, const ClusterSpec& cluster) {
  std::map<std::string, NodeDemand> by_workload;  // a later version replaces an earlier one
  for (const json& manifest : manifests) {
    const Part spec = diagnosis::template_of(Part(manifest))["spec"];
    if (!spec["containers"] || spec["nodeName"] || !target_of(manifest)) continue;
    NodeDemand demand = demand_of(Part(manifest), all);
    // The diagnosis only warns that a DaemonSet for Windows has no pods.
    if (!demand.is_daemon || spec["nodeSelector"]["kubernetes.io/os"].text() != "windows")
      by_workload.insert_or_assign(manifest_user_name(Part(manifest)), std::move(demand));
  }
  std::vector<NodeDemand> demands;
  api::Amounts total;
  for (auto& [name, demand] : by_workload) {
    const std::int64_t on_one_node = demand.is_one_per_node || demand.is_daemon ? 1 : demand.replicas;
    for (std::int64_t i = 0; i < on_one_node; ++i) api::add_amounts(total, demand.requests);
    demands.push_back(std::move(demand));
  }
  // The scheduler may take the small pods first, and spread them so that no node has room for a large one.
  std::ranges::stable_sort(demands, {}, [](const NodeDemand& demand) {
    const auto cpu = demand.requests.find("cpu");
    return std::pair(!demand.is_daemon, cpu == demand.requests.end() ? api::Quantity() : cpu->second);
  });
  std::vector<NodeWithRoom> nodes = nodes_with_room(cluster);
  Needs needs;
  for (const NodeDemand& demand : demands) {
    if (place_demand(demand, nodes)) continue;
    const json pool = pool_for_demand(demand, total);
    json identity = pool;
    identity.erase("count");
    identity.erase("capacity");
    for (const Part& amount : Part(pool)["capacity"].items()) {
      if (amount.key().contains('/')) identity["resources"].push_back(amount.key());
    }
    needs.push_back({.kind = kDeclaredNodePool,
                     .name = identity.dump(),
                     .pool = pool,
                     .users = {demand.user},
                     .doubt = pool_doubt(demand, pool, nodes)});
  }
  return needs;
}

void enlarge_pool(json& pool, const json& other) {
  pool["count"] = std::max(pool["count"], other["count"]);
  for (const Part& amount : Part(other)["capacity"].items()) {
    json& own = pool["capacity"][amount.key()];
    if (own.is_null() || api::quantity_value(own.get<std::string>()) < api::quantity_value(amount.text()))
      own = *amount;
  }
}

}  // namespace kubeloop::simulator
