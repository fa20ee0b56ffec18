// Finds the node pools of a dump by the labels that providers give their nodes, and makes their templates. Declared in
// whatif.hpp.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <ranges>
#include <string_view>
#include <utility>

#include "clusters/spec/scaling_pools.hpp"
#include "features/scheduling/whatif/karpenter_pools.hpp"
#include "features/scheduling/whatif/node_templates.hpp"
#include "features/scheduling/whatif/whatif.hpp"
#include "libs/api/codec/json_member.hpp"

namespace kubeloop::simulator {
namespace {

using api::member_of;
using nlohmann::json;

constexpr int kDefaultGrowth = 1000;  // of a pool whose maximum is unknown
constexpr std::array kPoolLabels = {"karpenter.sh/nodepool",
                                    "karpenter.sh/provisioner-name",
                                    "eks.amazonaws.com/nodegroup",
                                    "alpha.eksctl.io/nodegroup-name",
                                    "cloud.google.com/gke-nodepool",
                                    "kubernetes.azure.com/agentpool",
                                    "kops.k8s.io/instancegroup",
                                    "doks.digitalocean.com/node-pool",
                                    "worker.gardener.cloud/pool",
                                    "hcloud/node-group",
                                    "lke.linode.com/pool-id",
                                    "k8s.scaleway.com/pool-name",
                                    kNodePoolLabel};
// Here a pool across zones is one group of the cloud, which chooses the zone of a new node. GKE has one for each zone.
constexpr std::array<std::string_view, 4> kOneGroupForAllZones = {
    "eks.amazonaws.com/nodegroup", "alpha.eksctl.io/nodegroup-name", "kubernetes.azure.com/agentpool",
    "kops.k8s.io/instancegroup"};

struct FoundPool {
  api::StringMap selector;
  std::vector<const json*> nodes;

  [[nodiscard]] bool is_karpenters() const { return selector.begin()->first.starts_with("karpenter.sh/"); }
};

const json& labels_in_dump(const json& object) {
  return member_of(object["metadata"], "labels");
}

// With the NodePools of Karpenter that have no node.
std::map<std::string, FoundPool> pools_by_labels(const Dump& dump, const WhatIfQuestion& question) {
  std::map<std::string, FoundPool> pools;
  for (const auto& [name, object] : karpenter_pools_in(dump, question))
    pools[name].selector[kKarpenterPoolLabel] = name;
  for (const json& node : dump.objects) {
    if (api::text_at(node, "kind") != "Node" || labels_in_dump(node).contains("node-role.kubernetes.io/control-plane"))
      continue;
    const auto [key, name] = pool_label_of(node);
    if (key.empty()) continue;
    FoundPool& pool = pools[name];
    pool.selector = {{key, name}};
    pool.nodes.push_back(&node);
  }
  return pools;
}

FoundPool pool_with_labels(const Dump& dump, const api::StringMap& labels) {
  FoundPool pool{labels};
  for (const json& node : dump.objects) {
    const auto has = [&node](const auto& one) { return member_of(labels_in_dump(node), one.first) == one.second; };
    if (!labels.empty() && dump_kind(node) == "Node" && std::ranges::all_of(labels, has)) pool.nodes.push_back(&node);
  }
  return pool;
}

// Makes the pools of one dump.
class PoolMaker {
 public:
  PoolMaker(const Dump& dump, const WhatIfQuestion& question)
      : templates_(dump), node_pools_(karpenter_pools_in(dump, question)) {
    for (const json& object : dump.objects) {
      const std::string& kind = api::text_at(object, "kind");
      if (kind == "CSINode" || kind == "ResourceSlice") registered_.push_back(&object);
      if (kind == "Node") zones_.insert(api::text_at(labels_in_dump(object), kNodeZoneLabel));
    }
  }

  [[nodiscard]] bool has_node_pool(const std::string& name) const { return node_pools_.contains(name); }

  [[nodiscard]] scheduler::ScalingPool make(const FoundPool& found, NodePool given) const {
    static const json kNoObject;
    scheduler::ScalingPool pool = scaling_pool_of(given);
    pool.min = pool.max;  // so no node is removed
    for (json& node : pool.templates) let_everything_run(node);
    if (found.nodes.empty() && !given.capacity.empty()) return pool;
    const std::string& name = found.selector.begin()->second;
    const json& node_pool = found.is_karpenters() && has_node_pool(name) ? *node_pools_.at(name) : kNoObject;
    const std::set<std::string> zones = given.zones.empty() ? zones_ : std::set(given.zones.begin(), given.zones.end());
    if (given.zones.empty()) given.zones = required_zones(node_pool);
    pool.selector = found.selector;
    pool.templates = templates_like(found, given);
    if (found.is_karpenters()) describe_karpenter_pool(pool, node_pool, zones);
    if (pool.karpenter && !given.capacity.empty()) pool.karpenter->blanks.clear();
    pool.cloud_picks_zone =
        !found.nodes.empty() && std::ranges::count(kOneGroupForAllZones, pool_label_of(*found.nodes.front()).first) > 0;
    return pool;
  }

 private:
  // One for each zone and machine type, changed by what the file says.
  [[nodiscard]] std::vector<json> templates_like(const FoundPool& found, const NodePool& given) const {
    std::map<json, std::pair<const json*, std::string>> models;
    for (const json* node : found.nodes) {
      const std::vector<std::string> own = {api::text_at(labels_in_dump(*node), kNodeZoneLabel)};
      for (const auto& zone : given.zones.empty() ? own : given.zones)
        models.try_emplace({zone, machine_type_of(*node)}, node, zone);
    }
    std::vector<json> templates;
    for (const auto& [model, zone] : std::views::values(models)) {
      json node = templates_.like(*model, found.nodes, registered_, {.zone = zone, .allocatable = given.capacity});
      for (const auto& [key, value] : given.labels) node["metadata"]["labels"][key] = value;
      if (!given.taints.empty()) node["spec"] = scaling_pool_of(given).templates.front()["spec"];
      templates.push_back(std::move(node));
    }
    return templates;
  }

  NodeTemplates templates_;
  std::map<std::string, const json*> node_pools_;  // of Karpenter
  std::vector<const json*> registered_;
  std::set<std::string> zones_;
};

void note_assumed_limits(const std::map<std::string, FoundPool>& found, const PoolMaker& maker, WhatIfAnswer& answer) {
  std::vector<std::string> groups;
  std::vector<std::string> karpenters;
  for (const auto& [name, pool] : found) {
    if (!pool.is_karpenters()) groups.push_back(name);
    if (pool.is_karpenters() && !maker.has_node_pool(name)) karpenters.push_back(name);
  }
  if (!groups.empty()) {
    answer.notes.push_back(
        fmt::format("the maximum and the boot time of {}: assumed are {} more nodes and {}; see --node-pools",
                    fmt::join(groups, ", "), kDefaultGrowth, format_duration(PoolScaling().boot_time)));
  }
  if (!karpenters.empty()) {
    answer.notes.push_back(
        fmt::format("Karpenter's limits for {}: the dump has no such NodePool", fmt::join(karpenters, ", ")));
  }
}

std::string unsimulated_autoscaler(const Dump& dump, const std::map<std::string, FoundPool>& found, bool scales) {
  std::vector<std::string> karpenters;
  for (const auto& [name, pool] : found) {
    if (pool.is_karpenters()) karpenters.push_back(name);
  }
  if (!karpenters.empty()) {
    return fmt::format("Karpenter manages the nodes of {}, and was not simulated. {}", fmt::join(karpenters, ", "),
                       scales ? "New nodes are chosen as by Cluster Autoscaler, among the machine types of the dump."
                              : "It may add nodes for Pending pods; --autoscale approximates that.");
  }
  if (scales) return "";
  const auto is_autoscaler = [](const json& one) {
    return api::text_at(one, "kind") == "Pod" && api::text_at(one["metadata"], "name").contains("autoscaler") &&
           scaling_program_of(api::view_of<api::Pod>(one)) == ScalingProgram::kClusterAutoscaler;
  };
  if (std::ranges::any_of(dump.objects, is_autoscaler)) {
    return fmt::format("the cluster runs Cluster Autoscaler, which was not simulated. For that, use {}.",
                       found.empty() ? "--node-pools" : "--autoscale");
  }
  if (found.empty()) return "";
  return fmt::format("no autoscaler was simulated. If the node pools grow ({}), use --autoscale.",
                     fmt::join(std::views::keys(found), ", "));
}

}  // namespace

std::pair<std::string, std::string> pool_label_of(const json& node) {
  for (const char* key : kPoolLabels) {
    if (const std::string& name = api::text_at(labels_in_dump(node), key); !name.empty()) return {key, name};
  }
  return {};
}

bool is_of_managed_cluster(const json& node) {
  constexpr std::array kPrefixes = {"eks.amazonaws.com/", "alpha.eksctl.io/", "cloud.google.com/gke-",
                                    "kubernetes.azure.com/"};
  return std::ranges::any_of(labels_in_dump(node).items(), [&kPrefixes](const auto& label) {
    return std::ranges::any_of(kPrefixes, [&label](const char* prefix) { return label.key().starts_with(prefix); });
  });
}

// By its image or the usual labels. A name says less: placeholder pods and operators are often named after the program.
std::optional<ScalingProgram> scaling_program_of(const api::Pod& pod) {
  std::vector<std::string> names;
  for (const auto& container : pod.spec.containers) {
    std::string image = container.image;
    image = image.substr(0, image.find_first_of(":@", image.substr(0, image.find('@')).rfind('/') + 1));
    if (image.ends_with("pause")) return std::nullopt;
    names.push_back(std::move(image));
  }
  for (const char* key : {"app", "k8s-app", "app.kubernetes.io/name"}) {
    if (pod.metadata.labels.contains(key)) names.push_back(pod.metadata.labels.at(key));
  }
  for (const std::string& name : names) {
    if (name.ends_with("cluster-autoscaler")) return ScalingProgram::kClusterAutoscaler;
    if (name == "karpenter" || name.ends_with("karpenter/controller")) return ScalingProgram::kKarpenter;
  }
  return std::nullopt;
}

Result<std::vector<scheduler::ScalingPool>> find_scaling_pools(const Dump& dump, const WhatIfQuestion& question,
                                                               WhatIfAnswer& answer) {
  auto found = pools_by_labels(dump, question);
  answer.autoscaler = unsimulated_autoscaler(dump, found, question.autoscales || !question.node_pools.empty());
  if (!question.autoscales && question.node_pools.empty()) return std::vector<scheduler::ScalingPool>();
  const PoolMaker maker(dump, question);
  const std::string known = fmt::format("{}", fmt::join(std::views::keys(found), ", "));
  const auto zones = zones_by_node(dump);
  std::vector<scheduler::ScalingPool> pools;
  for (const NodePool& given : question.node_pools) {
    for (const auto& zone : given.zones) {
      if (std::ranges::count(std::views::values(zones), zone) == 0)
        answer.notes.push_back(
            fmt::format("whether the zone {} of the pool {} exists: no node of the dump is there", zone, given.name));
    }
    const auto named = found.extract(given.name);
    const FoundPool own = named ? named.mapped() : pool_with_labels(dump, given.labels);
    if (!named && own.nodes.empty() && given.capacity.empty()) {
      return failure(400, "BadRequest",
                     fmt::format("--node-pools: the dump has no pool \"{}\"{}. Give it the \"labels\" of its nodes, or "
                                 "a \"capacity\" if it is new",
                                 given.name, known.empty() ? "" : "; it has: " + known));
    }
    if (std::ssize(own.nodes) < given.count)
      answer.notes.push_back(
          fmt::format("the \"count\" or \"min\" of the pool {}: it begins with the {} nodes of the dump", given.name,
                      own.nodes.size()));
    std::erase_if(found, [&](const auto& one) {
      return !one.second.nodes.empty() && std::ranges::count(own.nodes, one.second.nodes.front()) > 0;
    });
    pools.push_back(maker.make(own, given));
  }
  if (!question.autoscales) return pools;
  if (found.empty() && pools.empty())
    return failure(400, "BadRequest", "--autoscale: no node has a provider's label for its pool; use --node-pools");
  for (const auto& [name, pool] : found) {
    const PoolScaling scaling{.max = static_cast<int>(pool.nodes.size()) + kDefaultGrowth};
    pools.push_back(maker.make(pool, {.name = name, .scaling = scaling}));
  }
  note_assumed_limits(found, maker, answer);
  return pools;
}

}  // namespace kubeloop::simulator
