// The objections that need only the pod, its node and the pods on that node.
#include "features/scheduling/rules/legal_binding.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/api/node_rules.hpp"

namespace kubeloop::simulator {
namespace {

void check_node_choice(Placement& at) {
  const api::Pod& pod = *at.pod.pod;
  for (const auto& gate : pod.spec.schedulingGates) {
    at.object("SchedulingGates", fmt::format("{} has the scheduling gate {}", at.pod.name(), gate.name));
  }
  const api::Taint cordon{.key = std::string(api::kTaintNodeUnschedulable), .effect = "NoSchedule"};
  if (at.node.spec.unschedulable && !api::is_tolerated(cordon, pod.spec.tolerations)) {
    at.object("NodeUnschedulable", at.node_name() + " is cordoned");
  }
  for (const auto& taint : at.node.spec.taints) {
    if (taint.effect == "PreferNoSchedule" || api::is_tolerated(taint, pod.spec.tolerations)) continue;
    if (taint == cordon && at.node.spec.unschedulable) continue;
    at.object("TaintToleration",
              fmt::format("{} has the taint {}{}{}:{}, which {} does not tolerate", at.node_name(), taint.key,
                          before_any("=", taint.value), taint.value, taint.effect, at.pod.name()));
  }
  for (const auto& [key, value] : pod.spec.nodeSelector) {
    const auto label = at.node.metadata.labels.find(key);
    if (label != at.node.metadata.labels.end() && label->second == value) continue;
    at.object("NodeAffinity", fmt::format("{} lacks the label {}={}, which the nodeSelector of {} asks for",
                                          at.node_name(), key, value, at.pod.name()));
  }
  if (const auto* terms = api::required_terms(pod); terms != nullptr && !api::matches_any_term(*terms, at.node)) {
    at.object("NodeAffinity",
              fmt::format("{} does not match the required node affinity of {}", at.node_name(), at.pod.name()));
  }
  for (const auto& feature : api::required_node_features(pod.spec)) {
    if (std::ranges::count(at.node.status.declaredFeatures, feature) > 0) continue;
    at.doubt("NodeDeclaredFeatures", fmt::format("{} does not declare the feature {}", at.node_name(), feature));
  }
}

// Whether devices, or somebody whom the scheduler's configuration names, may provide the resource instead of the node.
bool is_provided_elsewhere(const HeldObjects& held, const std::string& resource, const api::Quantity& allocatable) {
  const auto slash = resource.find('/');
  if (slash == std::string::npos) return false;
  if (held.ignored_resources.contains(resource) || held.ignored_resources.contains(resource.substr(0, slash))) {
    return true;
  }
  const auto provides = [&](const auto& entry) { return entry.second->spec.extendedResourceName == resource; };
  return allocatable.is_zero() && (resource.starts_with("deviceclass.resource.kubernetes.io/") ||
                                   std::ranges::any_of(held.device_classes, provides));
}

api::Quantity held_amount(const api::Amounts& amounts, const std::string& name) {
  const auto found = amounts.find(name);
  return found == amounts.end() ? api::Quantity() : found->second;
}

// A node may be overcommitted in a resource that the pod does not request.
void check_room(Placement& at) {
  const HeldObjects::Load& load = at.held.load_of(at.node_name());
  for (const auto& [name, most] : at.pod.most) {
    const auto listed = at.node.status.allocatable.find(name);
    api::Quantity has;
    if (listed != at.node.status.allocatable.end()) has = api::parse_quantity(listed->second).value_or(has);
    if (most.is_zero() || most + held_amount(load.most, name) <= has) continue;
    const api::Quantity wanted = held_amount(at.pod.least, name), taken = held_amount(load.least, name);
    std::string text = fmt::format("{} requests {} of {}, and {} has {}", at.pod.name(), wanted.text(), name,
                                   at.node_name(), has.is_zero() ? "none" : has.text());
    if (!taken.is_zero()) text += fmt::format(", of which its other pods request {}", taken.text());
    if (name == "pods") text = fmt::format("{} takes {} pods, and has {}", at.node_name(), has.text(), taken.text());
    const bool is_certain = !wanted.is_zero() && wanted + taken > has && !is_provided_elsewhere(at.held, name, has);
    at.objections.push_back({"NodeResourcesFit", std::move(text), is_certain});
  }
}

std::vector<const api::ContainerPort*> host_ports_of(const api::Pod& pod) {
  std::vector<const api::ContainerPort*> ports;
  for (const auto* containers : {&pod.spec.containers, &pod.spec.initContainers}) {
    for (const auto& container : *containers) {
      if (containers == &pod.spec.initContainers && container.restartPolicy != "Always") continue;
      for (const auto& port : container.ports) {
        if (port.hostPort > 0) ports.push_back(&port);
      }
    }
  }
  return ports;
}

void check_host_ports(Placement& at) {
  const auto protocol = [](const api::ContainerPort* port) { return port->protocol.empty() ? "TCP" : port->protocol; };
  const auto is_everywhere = [](const api::ContainerPort* one) {
    return one->hostIP.empty() || one->hostIP == "0.0.0.0";
  };
  for (const auto* own : host_ports_of(*at.pod.pod)) {
    for (const auto& [key, other] : at.held.load_of(at.node_name()).pods) {
      for (const auto* taken : host_ports_of(*other->pod)) {
        if (taken->hostPort != own->hostPort || protocol(taken) != protocol(own)) continue;
        if (taken->hostIP != own->hostIP && !is_everywhere(taken) && !is_everywhere(own)) continue;
        return at.object("NodePorts", fmt::format("{} needs the host port {}/{}, which {} has on {}", at.pod.name(),
                                                  own->hostPort, protocol(own), other->name(), at.node_name()));
      }
    }
  }
}

}  // namespace

std::vector<Objection> objections_to(const HeldObjects& held, const HeldPod& pod, const std::string& node,
                                     BindingStage stage) {
  const api::Node* found = find_held(held.nodes, node);
  if (found == nullptr) return {{"NodeName", "there is no node " + node}};
  Placement placement{held, pod, *found, stage, {}};
  check_node_choice(placement);
  check_room(placement);
  check_host_ports(placement);
  check_neighbours(placement);
  check_claims(placement);
  return std::move(placement.objections);
}

std::vector<Objection> breaches_of(const HeldObjects& held, const HeldPod& pod, const std::string& node,
                                   BindingStage stage) {
  auto objections = objections_to(held, pod, node, stage);
  std::erase_if(objections, [](const Objection& one) { return !one.is_certain; });
  return objections;
}

}  // namespace kubeloop::simulator
