// Decides whether a node accepts a pod: resources, node selector and affinity, host ports and taints. Returns the
// kubelet's reason and message when it refuses. Also decides whether a resize fits, and which pods must end to make
// room for a critical one.
#include "kubelet-sim/kubelet/node/node_pods.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "kubelet-sim/kubelet/lifecycle/pod_status.hpp"
#include "libs/api/node_rules.hpp"
#include "libs/api/quantity.hpp"
#include "libs/api/selectors/label_selector.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

using Amounts = std::map<std::string, std::int64_t>;  // cpu in millicores, everything else in whole units

std::int64_t amount_of(const std::string& resource, const std::string& quantity) {
  return resource == "cpu" ? api::quantity_milli(quantity) : api::quantity_value(quantity);
}

// Whether the scheduler has allocated devices for it, of which the node's capacity says nothing.
bool is_provided_by_claim(const api::Pod& pod, const std::string& container, const std::string& resource) {
  const auto& claim = pod.status.extendedResourceClaimStatus;
  return claim && std::ranges::any_of(claim->requestMappings, [&](const api::ExtendedResourceRequest& one) {
           return one.containerName == container && one.resourceName == resource;
         });
}

Amounts requests_of(const api::Pod& pod, const api::Container& container) {
  Amounts amounts;
  for (const auto& [resource, quantity] : container.resources.requests) {
    if (!is_provided_by_claim(pod, container.name, resource)) amounts[resource] = amount_of(resource, quantity);
  }
  return amounts;
}

void add(Amounts& to, const Amounts& more) {
  for (const auto& [resource, amount] : more) to[resource] += amount;
}

void raise_to(Amounts& to, const Amounts& least) {
  for (const auto& [resource, amount] : least) to[resource] = std::max(to[resource], amount);
}

// The most that the pod needs at any time: all regular containers with all sidecars, or one init container with the
// sidecars before it.
Amounts requested_by(const api::Pod& pod) {
  Amounts sidecars, most_init;
  for (const auto& container : pod.spec.initContainers) {
    Amounts step = requests_of(pod, container);
    add(step, sidecars);
    if (is_sidecar(container)) sidecars = step;
    raise_to(most_init, step);
  }
  Amounts total = sidecars;
  for (const auto& container : pod.spec.containers) add(total, requests_of(pod, container));
  raise_to(total, most_init);
  if (pod.spec.resources) {
    for (const auto& [resource, quantity] : pod.spec.resources->requests)
      total[resource] = amount_of(resource, quantity);
  }
  for (const auto& [resource, quantity] : pod.spec.overhead) total[resource] += amount_of(resource, quantity);
  return total;
}

Rejection rejection(std::string reason, std::string message) {
  Rejection result;
  result.reason = std::move(reason);
  result.message = std::move(message);
  return result;
}

Rejection out_of(const std::string& resource, std::int64_t requested, std::int64_t used, std::int64_t capacity) {
  return rejection("OutOf" + resource,
                   fmt::format("Node didn't have enough resource: {}, requested: {}, used: {}, capacity: {}", resource,
                               requested, used, capacity));
}

Rejection predicate_failed(const std::string& name, std::string_view why) {
  return rejection(name, fmt::format("Predicate {} failed: {}", name, why));
}

std::optional<Rejection> check_resources(const api::Pod& pod, const PodList& others,
                                         const api::StringMap& allocatable) {
  auto capacity_of = [&](const std::string& resource) {
    auto it = allocatable.find(resource);
    return it == allocatable.end() ? 0 : amount_of(resource, it->second);
  };
  auto count = static_cast<std::int64_t>(others.size());
  if (count + 1 > capacity_of("pods")) return out_of("pods", 1, count, capacity_of("pods"));
  Amounts wanted = requested_by(pod);
  if (wanted.empty()) return std::nullopt;
  Amounts used;
  for (const auto* other : others) add(used, requested_by(*other));
  std::vector<std::string> order = {"cpu", "memory", "ephemeral-storage"};
  for (const auto& [resource, amount] : wanted) {
    if (std::ranges::find(order, resource) == order.end()) order.push_back(resource);
  }
  for (const auto& resource : order) {
    auto it = wanted.find(resource);
    if (it == wanted.end() || it->second == 0) continue;
    // A resource that the node does not know is left to whoever provides it.
    if (resource.find('/') != std::string::npos && !allocatable.contains(resource)) continue;
    if (it->second + used[resource] > capacity_of(resource)) {
      return out_of(resource, it->second, used[resource], capacity_of(resource));
    }
  }
  return std::nullopt;
}

std::optional<api::LabelOperator> operator_of(const std::string& text) {
  using enum api::LabelOperator;
  static const std::map<std::string, api::LabelOperator> kOperators = {
      {"In", kIn},          {"NotIn", kNotIn}, {"Exists", kExists}, {"DoesNotExist", kDoesNotExist},
      {"Gt", kGreaterThan}, {"Lt", kLessThan}};
  auto it = kOperators.find(text);
  return it == kOperators.end() ? std::nullopt : std::optional(it->second);
}

bool matches(const api::NodeSelectorRequirement& wanted, const std::string* value) {
  auto op = operator_of(wanted.operator_);
  if (!op) return false;
  api::LabelRequirement requirement;
  requirement.key = wanted.key;
  requirement.op = *op;
  requirement.values = wanted.values;
  std::ranges::sort(requirement.values);
  if (!wanted.values.empty()) requirement.number = leading_number(wanted.values.front(), requirement.number);
  return requirement.matches(value ? std::optional<std::string_view>(*value) : std::nullopt);
}

bool matches(const api::NodeSelectorTerm& term, const api::Node& node) {
  if (term.matchExpressions.empty() && term.matchFields.empty()) return false;
  auto label_matches = [&](const auto& wanted) {
    auto it = node.metadata.labels.find(wanted.key);
    return matches(wanted, it == node.metadata.labels.end() ? nullptr : &it->second);
  };
  auto field_matches = [&](const auto& wanted) {
    return wanted.key == "metadata.name" && matches(wanted, &node.metadata.name);
  };
  return std::ranges::all_of(term.matchExpressions, label_matches) &&
         std::ranges::all_of(term.matchFields, field_matches);
}

bool matches_affinity(const api::Pod& pod, const api::Node& node) {
  for (const auto& [key, value] : pod.spec.nodeSelector) {
    auto it = node.metadata.labels.find(key);
    if (it == node.metadata.labels.end() || it->second != value) return false;
  }
  if (!pod.spec.affinity || !pod.spec.affinity->nodeAffinity) return true;
  const auto& required = pod.spec.affinity->nodeAffinity->requiredDuringSchedulingIgnoredDuringExecution;
  if (!required) return true;
  return std::ranges::any_of(required->nodeSelectorTerms, [&](const auto& term) { return matches(term, node); });
}

bool ports_clash(const api::ContainerPort& a, const api::ContainerPort& b) {
  auto protocol = [](const api::ContainerPort& port) { return port.protocol.empty() ? "TCP" : port.protocol; };
  auto is_any = [](const std::string& ip) { return ip.empty() || ip == "0.0.0.0" || ip == "::"; };
  return a.hostPort == b.hostPort && protocol(a) == protocol(b) &&
         (is_any(a.hostIP) || is_any(b.hostIP) || a.hostIP == b.hostIP);
}

std::vector<api::ContainerPort> host_ports(const api::Pod& pod) {
  std::vector<api::ContainerPort> ports;
  auto take = [&](const api::Container& container) {
    for (auto port : container.ports) {
      if (pod.spec.hostNetwork && port.hostPort == 0) port.hostPort = port.containerPort;
      if (port.hostPort != 0) ports.push_back(port);
    }
  };
  for (const auto& container : pod.spec.containers) take(container);
  for (const auto& container : pod.spec.initContainers) {
    if (is_sidecar(container)) take(container);
  }
  return ports;
}

bool has_free_ports(const api::Pod& pod, const PodList& others) {
  auto wanted = host_ports(pod);
  return wanted.empty() || std::ranges::none_of(others, [&](const api::Pod* other) {
           for (const auto& taken : host_ports(*other)) {
             if (std::ranges::any_of(wanted, [&](const auto& port) { return ports_clash(port, taken); })) return true;
           }
           return false;
         });
}

// The sysctls that every node allows: those that affect only the pod itself.
std::optional<Rejection> check_sysctls(const api::Pod& pod, std::string_view unsafe) {
  static const std::set<std::string> kSafe = {"kernel.shm_rmid_forced",           "net.ipv4.ip_local_port_range",
                                              "net.ipv4.ip_local_reserved_ports", "net.ipv4.ip_unprivileged_port_start",
                                              "net.ipv4.ping_group_range",        "net.ipv4.tcp_fin_timeout",
                                              "net.ipv4.tcp_keepalive_intvl",     "net.ipv4.tcp_keepalive_probes",
                                              "net.ipv4.tcp_keepalive_time",      "net.ipv4.tcp_rmem",
                                              "net.ipv4.tcp_syncookies",          "net.ipv4.tcp_wmem"};
  if (!pod.spec.securityContext) return std::nullopt;
  for (const auto& sysctl : pod.spec.securityContext->sysctls) {
    std::string name = sysctl.name;
    std::ranges::replace(name, '/', '.');
    const auto allows = [&](std::string_view one) {
      return one.ends_with('*') ? name.starts_with(trim(one, "*")) : one == name;
    };
    if (kSafe.contains(name) || std::ranges::any_of(split(unsafe, ','), allows)) continue;
    return rejection("SysctlForbidden", fmt::format("forbidden sysctl: \"{}\" not allowlisted", sysctl.name));
  }
  return std::nullopt;
}

// A node in trouble takes only critical pods, and with little memory also those that have requested some.
std::optional<Rejection> check_health(const api::Pod& pod, const NodeHealth& health) {
  if (health.is_shutting_down) return rejection("NodeShutdown", "Pod was rejected as the node is shutting down.");
  if (is_critical(pod)) return std::nullopt;
  if (health.has_disk_pressure) return rejection("Evicted", "The node had condition: [DiskPressure]. ");
  api::Taint pressure;
  pressure.key = "node.kubernetes.io/memory-pressure";
  pressure.effect = "NoSchedule";
  bool may_stay = pod.status.qosClass != "BestEffort" || api::is_tolerated(pressure, pod.spec.tolerations);
  if (health.has_memory_pressure && !may_stay) {
    return rejection("Evicted", "The node had condition: [MemoryPressure]. ");
  }
  return std::nullopt;
}

std::optional<Rejection> check_feasibility(const api::Pod& pod, const api::StringMap& allocatable) {
  for (const auto& [resource, amount] : requested_by(pod)) {
    auto capacity = allocatable.find(resource);
    if (capacity == allocatable.end() || amount <= amount_of(resource, capacity->second)) continue;
    return rejection("Infeasible", fmt::format("Node didn't have enough capacity: {}, requested: {}, capacity: {}",
                                               resource, amount, amount_of(resource, capacity->second)));
  }
  return std::nullopt;
}

}  // namespace

std::optional<Rejection> check_declared_features(const api::Pod& pod, const std::vector<std::string>& declared) {
  if (declared.empty()) return std::nullopt;
  auto missing = api::required_node_features(pod.spec);
  for (const auto& feature : declared) std::erase(missing, feature);
  if (missing.empty()) return std::nullopt;
  return rejection("PodFeatureUnsupported",
                   fmt::format("Pod requires node features that are not available: {}", fmt::join(missing, ", ")));
}

std::optional<Rejection> check_resize(const api::Pod& pod, const PodList& others, const api::StringMap& allocatable,
                                      const KubeletFeatures& features) {
  if (!features.defers_infeasible_resizes) {
    if (auto infeasible = check_feasibility(pod, allocatable)) return infeasible;
  }
  auto refused = check_resources(pod, others, allocatable);
  if (refused) refused->reason = "Deferred";
  return refused;
}

PodList pods_to_preempt(const api::Pod& critical, const PodList& others, const api::StringMap& allocatable) {
  auto quality = [](const api::Pod* pod) {
    return pod->status.qosClass == "BestEffort" ? 0 : pod->status.qosClass == "Burstable" ? 1 : 2;
  };
  PodList candidates, staying;
  for (const auto* pod : others) (is_critical(*pod) ? staying : candidates).push_back(pod);
  std::ranges::stable_sort(candidates, {}, quality);
  auto fits_beside = [&](const PodList& ending) {
    PodList left = staying;
    for (const auto* pod : candidates) {
      if (std::ranges::find(ending, pod) == ending.end()) left.push_back(pod);
    }
    return !check_resources(critical, left, allocatable);
  };
  if (fits_beside({}) || !fits_beside(candidates)) return {};
  // Spare as many as possible, the best ones first.
  PodList ending = candidates;
  for (auto it = candidates.rbegin(); it != candidates.rend(); ++it) {
    PodList fewer = ending;
    std::erase(fewer, *it);
    if (fits_beside(fewer)) ending = std::move(fewer);
  }
  return ending;
}

std::optional<Rejection> check_admission(const api::Pod& pod, const PodList& others, const api::Node& node,
                                         const api::StringMap& allocatable, const NodeHealth& health,
                                         std::string_view unsafe_sysctls) {
  if (auto refused = check_health(pod, health)) return refused;
  if (auto refused = check_sysctls(pod, unsafe_sysctls)) return refused;
  if (pod.spec.os && !pod.spec.os->name.empty() && pod.spec.os->name != "linux") {
    return rejection("PodOSNotSupported", "Failed to admit pod as the OS field doesn't match node OS");
  }
  if (auto refused = check_resources(pod, others, allocatable)) return refused;
  if (!matches_affinity(pod, node)) {
    return predicate_failed("NodeAffinity", "node(s) didn't match Pod's node affinity/selector");
  }
  if (!has_free_ports(pod, others)) {
    return predicate_failed("NodePorts", "node(s) didn't have free ports for the requested pod ports");
  }
  for (const auto& taint : node.spec.taints) {
    if (taint.effect == "NoExecute" && !api::is_tolerated(taint, pod.spec.tolerations)) {
      return predicate_failed("TaintToleration", "node(s) had taints that the pod didn't tolerate");
    }
  }
  return std::nullopt;
}

}  // namespace kubeloop::kubelet_sim
