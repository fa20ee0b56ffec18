// Finds the node pools of a dump by the labels that providers give their nodes, and makes their templates. Declared in
// whatif.hpp.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <ranges>

#include "clusters/spec/scaling_pools.hpp"
#include "libs/api/codec/json_member.hpp"
#include "scenario-runner/scheduling/whatif/whatif.hpp"
#include "scheduler/framework/pod_info.hpp"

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

struct FoundPool {
  api::StringMap selector;
  std::vector<const json*> nodes;

  [[nodiscard]] bool is_karpenters() const { return selector.begin()->first.starts_with("karpenter.sh/"); }
};

const json& labels_in_dump(const json& object) {
  return member_of(object["metadata"], "labels");
}

std::map<std::string, FoundPool> pools_by_labels(const Dump& dump) {
  std::map<std::string, FoundPool> pools;
  for (const json& node : dump.objects) {
    const json& labels = labels_in_dump(node);
    if (api::text_at(node, "kind") != "Node" || labels.contains("node-role.kubernetes.io/control-plane")) continue;
    const auto* key =
        std::ranges::find_if(kPoolLabels, [&](const char* one) { return !api::text_at(labels, one).empty(); });
    if (key == kPoolLabels.end()) continue;
    FoundPool& pool = pools[api::text_at(labels, *key)];
    pool.selector = {{*key, api::text_at(labels, *key)}};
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

// No controller would start them on a new node, but they would be there: static pods, and those of DaemonSets that the
// dump lacks.
void reserve_for_ownerless_pods(const Dump& dump, const std::string& model, json& node) {
  auto amounts = api::read_amounts(node["status"]["allocatable"].get<api::StringMap>());
  for (const json& object : dump.objects) {
    if (api::text_at(member_of(object, "spec"), "nodeName") != model ||
        annotation_of(object, kPinnedAnnotation).empty())
      continue;
    const auto pod = api::view_of<api::Pod>(object);
    if (const auto* owner = api::controller_of(pod.metadata); owner != nullptr && owner->kind == "DaemonSet") continue;
    const auto requests = scheduler::compute_pod_requests(pod).real;
    const auto taken = api::read_amounts(
        {{"cpu", fmt::format("{}m", requests.milli_cpu)}, {"memory", std::to_string(requests.memory)}, {"pods", "1"}});
    for (const auto& [name, amount] : taken) amounts[name] = std::max(amounts[name] - amount, api::Quantity());
  }
  node["status"]["allocatable"] = api::write_amounts(amounts);
}

json machine_type_of(const json& node) {
  return {member_of(labels_in_dump(node), "node.kubernetes.io/instance-type"),
          member_of(member_of(member_of(node, "status"), "allocatable"), "cpu")};
}

// A label or a taint that a node of the same type lacks was set by hand.
void keep_what_is_shared(json& node, const FoundPool& pool) {
  const json type = machine_type_of(node);
  for (const json* other : pool.nodes) {
    if (machine_type_of(*other) != type) continue;
    std::erase_if(node["metadata"]["labels"].get_ref<json::object_t&>(),
                  [other](const auto& label) { return !labels_in_dump(*other).contains(label.first); });
    if (!member_of(member_of(node, "spec"), "taints").is_array()) continue;
    std::erase_if(node["spec"]["taints"].get_ref<json::array_t&>(), [other](const json& taint) {
      const auto is_same = [&taint](const json& one) { return member_of(one, "key") == member_of(taint, "key"); };
      return std::ranges::none_of(member_of(member_of(*other, "spec"), "taints"), is_same);
    });
  }
}

// One for each zone and machine type, changed by what the file says.
std::vector<json> templates_like(const Dump& dump, const FoundPool& found, const NodePool& given) {
  std::map<json, std::pair<const json*, std::string>> models;
  for (const json* node : found.nodes) {
    const std::vector<std::string> own = {api::text_at(labels_in_dump(*node), "topology.kubernetes.io/zone")};
    for (const auto& zone : given.zones.empty() ? own : given.zones)
      models.try_emplace({zone, machine_type_of(*node)}, node, zone);
  }
  const auto own_labels = labels_of_local_disks(dump);
  std::vector<json> templates;
  for (const auto& [model, zone] : std::views::values(models)) {
    json node = *model;
    keep_what_is_shared(node, found);
    make_new_node(node, "new", {.zone = zone, .allocatable = given.capacity}, own_labels);
    node["metadata"] = {{"labels", node["metadata"]["labels"]}};
    for (const auto& [key, value] : given.labels) node["metadata"]["labels"][key] = value;
    if (!given.taints.empty()) node["spec"] = scaling_pool_of(given).templates.front()["spec"];
    reserve_for_ownerless_pods(dump, api::text_at((*model)["metadata"], "name"), node);
    templates.push_back(std::move(node));
  }
  return templates;
}

scheduler::ScalingPool pool_for_dump(const Dump& dump, const FoundPool& found, const NodePool& given) {
  scheduler::ScalingPool pool = scaling_pool_of(given);
  pool.min = pool.max;  // so no node is removed
  if (!found.nodes.empty()) {
    pool.selector = found.selector;
    pool.templates = templates_like(dump, found, given);
  }
  for (json& node : pool.templates) let_everything_run(node);
  return pool;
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
    return api::text_at(one, "kind") == "Pod" && api::text_at(one["metadata"], "name").contains("cluster-autoscaler");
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

Result<std::vector<scheduler::ScalingPool>> find_scaling_pools(const Dump& dump, const WhatIfQuestion& question,
                                                               WhatIfAnswer& answer) {
  auto found = pools_by_labels(dump);
  answer.autoscaler = unsimulated_autoscaler(dump, found, question.autoscales || !question.node_pools.empty());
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
    if (own.nodes.empty() && given.capacity.empty()) {
      return failure(400, "BadRequest",
                     fmt::format("--node-pools: the dump has no pool \"{}\"{}. Give it the \"labels\" of its nodes, or "
                                 "a \"capacity\" if it is new",
                                 given.name, known.empty() ? "" : "; it has: " + known));
    }
    if (std::ssize(own.nodes) < given.count)
      answer.notes.push_back(
          fmt::format("the \"count\" or \"min\" of the pool {}: it begins with the {} nodes of the dump", given.name,
                      own.nodes.size()));
    std::erase_if(found, [&](const auto& one) { return std::ranges::count(own.nodes, one.second.nodes.front()) > 0; });
    pools.push_back(pool_for_dump(dump, own, given));
  }
  if (!question.autoscales) return pools;
  if (found.empty() && pools.empty())
    return failure(400, "BadRequest", "--autoscale: no node has a provider's label for its pool; use --node-pools");
  for (const auto& [name, pool] : found) {
    const PoolScaling scaling{.max = static_cast<int>(pool.nodes.size()) + kDefaultGrowth};
    pools.push_back(pool_for_dump(dump, pool, {.name = name, .scaling = scaling}));
  }
  if (!found.empty()) {
    answer.notes.push_back(fmt::format(
        "the maximum and the boot time of {}: assumed are {} more nodes and {}; see --node-pools",
        fmt::join(std::views::keys(found), ", "), kDefaultGrowth, format_duration(PoolScaling().boot_time)));
  }
  return pools;
}

}  // namespace kubeloop::simulator
