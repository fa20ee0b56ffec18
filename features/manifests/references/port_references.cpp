// Checks the ports that Services, Ingresses, routes and the monitors of Prometheus name. Declared in pass.hpp.
#include <span>
#include <utility>

#include "features/manifests/references/pass.hpp"
#include "libs/api/schema/custom_groups.hpp"

namespace kubeloop::simulator::references {
namespace {

using diagnosis::has_labels;

// The templates come first. The pods count too, because a webhook may have given them a container with more ports.
std::vector<Part> selected_pods(Pass& pass, const std::string& space, const Part& labels) {
  std::vector<Part> pods = diagnosis::templates_in(pass.evidence, space);
  std::ranges::move(pass.evidence.list("pods", space), std::back_inserter(pods));
  std::erase_if(pods, [&](const Part& pod) { return namespace_of(pod) != space || !has_labels(pod, labels); });
  return pods;
}

std::set<std::string> monitored_namespaces(Pass& pass, const Part& monitor) {
  const Part selector = monitor["spec"]["namespaceSelector"];
  std::set<std::string> spaces;
  for (const Part& manifest : pass.evidence.manifests()) {
    const std::string space = namespace_of(manifest);
    if (*selector["any"] == true || std::ranges::count(*selector["matchNames"], nlohmann::json(space)) > 0)
      spaces.insert(space);
  }
  if ((*selector["matchNames"]).empty()) spaces.insert(namespace_of(monitor));
  return spaces;
}

// The names of the ports of all that a monitor selects; nothing if it selects nothing, or what may have any port.
std::optional<std::vector<std::string>> monitored_ports(Pass& pass, const Part& monitor) {
  const Part labels = monitor["spec"]["selector"]["matchLabels"];
  std::vector<Part> lists;
  for (const std::string& space : monitored_namespaces(pass, monitor)) {
    if (monitor.kind() == "PodMonitor") {
      for (const Part& pod : selected_pods(pass, space, labels)) {
        for (const Part& container : diagnosis::container_parts(pod["spec"])) lists.push_back(container["ports"]);
      }
      continue;
    }
    for (const Part& service : pass.evidence.list("services", space)) {
      if (!has_labels(service, labels)) continue;
      if (service["spec"]["externalName"]) return std::nullopt;
      lists.push_back(service["spec"]["ports"]);
    }
  }
  if (lists.empty()) return std::nullopt;
  std::vector<std::string> names;
  for (const Part& ports : lists) {
    for (const Part& port : ports.items()) names.push_back(port["name"].text());
  }
  return names;
}

}  // namespace

void check_service(Pass& pass, const Part& service) {
  const Part spec = service["spec"];
  if ((*spec["selector"]).empty() || spec["externalName"]) return;
  const std::vector<Part> pods = selected_pods(pass, namespace_of(service), spec["selector"]);
  if (pods.empty()) return;
  std::size_t closed = 0;
  const std::size_t first = pass.found.size();
  for (const Part& port : spec["ports"].items()) {
    const Part target = port[port["targetPort"] ? "targetPort" : "port"];
    const auto cause_in = [&](const Part& pod) {
      return target.text().empty() ? diagnosis::target_port_warning(pass.evidence, target, pod)
                                   : diagnosis::port_name_cause(target, pod);
    };
    if (!std::ranges::all_of(pods, [&](const Part& pod) { return cause_in(pod).has_value(); })) continue;
    pass.found.push_back(*cause_in(pods.front()));
    closed += pass.found.back().is_warning ? 0 : 1;
  }
  // Services often list a port that is switched off, and a headless one may be there only for its DNS names.
  const bool is_usable = closed < (*spec["ports"]).size() || spec["clusterIP"].text() == "None";
  for (RootCause& cause : std::span(pass.found).subspan(first)) cause.is_warning = cause.is_warning || is_usable;
}

void check_backends(Pass& pass, const Part& object) {
  ObjectDiagnosis routed;
  if (object.kind() == "Ingress" && !api::is_custom_group(api::group_of(object["apiVersion"].text())))
    diagnosis::diagnose_ingress(pass.evidence, object, routed);
  diagnosis::add_route_warnings(pass.evidence, object, routed);
  for (RootCause& cause : routed.causes) {
    if (cause.rule != Rule::kMissingBackend || cause.fields.empty()) continue;
    const std::string& pointer = cause.fields.front().pointer;
    if (pointer.contains("/port") || pass.knowledge == Knowledge::kWholeCluster) {
      pass.found.push_back(std::move(cause));
    } else {
      pass.check_name("services", object.below(pointer));
    }
  }
}

void check_monitor(Pass& pass, const Part& monitor) {
  // A monitor without labels is for the whole cluster, of which the manifests show only a part.
  if ((*monitor["spec"]["selector"]["matchLabels"]).empty()) return;
  const auto names = monitored_ports(pass, monitor);
  if (!names) return;
  const bool is_for_pods = monitor.kind() == "PodMonitor";
  for (const Part& endpoint : monitor["spec"][is_for_pods ? "podMetricsEndpoints" : "endpoints"].items()) {
    const Part port = endpoint["port"];
    if (!port || port.shown().empty() || std::ranges::count(*names, port.shown()) > 0) continue;
    pass.warn({Rule::kMonitorPort,
               fmt::format("no {} that it selects has a port named {}, so nothing is scraped there",
                           is_for_pods ? "pod" : "Service", port.shown()),
               diagnosis::choice_remedy(port.shown(), *names, "give a port that name"),
               {port}});
  }
}

}  // namespace kubeloop::simulator::references
