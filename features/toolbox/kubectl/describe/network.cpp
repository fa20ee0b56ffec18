// Describes Services with their endpoints, Ingresses, NetworkPolicies and the objects of IP allocation.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "features/toolbox/kubectl/describe/describers.hpp"
#include "libs/base/text.hpp"
#include "libs/http/url.hpp"

namespace kubeloop::kubelet_sim::kubectl::describe {
namespace {

// `beside` is any object in the Service's namespace.
Json slices_of_service(const Page& page, const Json& beside, const std::string& name) {
  return page.list(collection_beside(beside, "/apis/discovery.k8s.io/v1", "endpointslices"),
                   "labelSelector=kubernetes.io/service-name=" + name);
}

// "10.0.0.1:80,10.0.0.2:80,10.0.0.3:80 + 2 more..."
std::string ready_endpoints(const Page& page, const Json& slices, const std::string& port_name) {
  constexpr std::size_t kMostShown = 3;
  if (slices.empty()) return "<none>";
  Words shown;
  std::size_t hidden = 0;
  bool has_more = false;  // also if the further ones are not ready
  for (const Json& slice : slices) {
    const Json &ports = json_at(slice, "ports"), &port = element_with(ports, "name", port_name);
    if (!ports.empty() && port.is_null()) continue;
    for (const Json& endpoint : json_at(slice, "endpoints")) {
      has_more = has_more || shown.size() == kMostShown;
      if (json_at(endpoint, "conditions.ready") == false) continue;
      const std::string address = json_at(endpoint, "addresses").at(0);
      if (has_more) {
        ++hidden;
      } else {
        shown.push_back(ports.empty() ? address : host_and_port(address, page.filled("{port}", port)));
      }
    }
  }
  return joined(shown, ",") + (has_more ? fmt::format(" + {} more...", hidden) : "");
}

std::string backend_text(const Page& page, const Json& ingress, const Json& backend) {
  if (backend.contains("resource"))
    return page.filled("APIGroup: {apiGroup|<none>}, Kind: {kind}, Name: {name}", backend["resource"]);
  const std::string name = text_at(backend, "service.name");
  const std::string port = page.filled("{service.port.number}{service.port.name}", backend);
  std::string endpoints;
  const auto refusal = refusal_of([&] {
    const Json slices = slices_of_service(page, ingress, name);
    const Json service = page.get(collection_beside(ingress, "/api/v1", "services/") + http::url_encode(name));
    const char* field = json_at(backend, "service.port").contains("number") ? "port" : "name";
    endpoints =
        ready_endpoints(page, slices, text_at(element_with(json_at(service, "spec.ports"), field, port), "name"));
  });
  return fmt::format("{}:{} ({})", name, port, refusal ? "<error: " + refusal->message + ">" : endpoints);
}

void add_policy_peer(Page& page, const Json& peer) {
  if (peer.contains("namespaceSelector"))
    page.add("      NamespaceSelector: {namespaceSelector:selector|<none>}\n", peer);
  if (peer.contains("podSelector")) page.add("      PodSelector: {podSelector:selector|<none>}\n", peer);
  if (peer.contains("ipBlock"))
    page.add("      IPBlock:\n        CIDR: {cidr}\n        Except: {except:list}\n", peer["ipBlock"]);
}

struct PolicyDirection {
  std::string_view type, peers_title, other_end;
};

void add_policy_rules(Page& page, const Json& spec, const PolicyDirection& direction) {
  const std::string field = to_lower(direction.type);
  if (std::ranges::count(element_texts(json_at(spec, "policyTypes")), direction.type) == 0)
    return page.add_text(fmt::format("  Not affecting {} traffic\n", field));
  page.add_text(fmt::format("  Allowing {} traffic:\n", field));
  const Json& rules = json_at(spec, field);
  if (rules.empty()) page.add_text(fmt::format("    <none> (Selected pods are isolated for {} connectivity)\n", field));
  for (const Json& rule : rules) {
    if (&rule != &rules.front()) page.add_text("    ----------\n");
    if (json_at(rule, "ports").empty()) page.add_text("    To Port: <any> (traffic allowed to all ports)\n");
    for (const Json& port : json_at(rule, "ports")) {
      page.add(port.contains("endPort") ? "    To Port Range: {port}-{endPort}" : "    To Port: {port|<nil>}", port);
      page.add("/{protocol|TCP}\n", port);
    }
    const Json& peers = json_at(rule, to_lower(direction.peers_title));
    if (peers.empty()) {
      page.add_text(
          fmt::format("    {}: <any> (traffic not restricted by {})\n", direction.peers_title, direction.other_end));
    }
    for (const Json& peer : peers) {
      page.add_text(fmt::format("    {}:\n", direction.peers_title));
      add_policy_peer(page, peer);
    }
  }
}

}  // namespace

void add_service(Page& page, const Json& service) {
  const Json& spec = json_at(service, "spec");
  page.add_name_and_labels(service);
  page.add(
      "Selector:\t{selector:commas|<none>}\n"
      "Type:\t{type}\n"
      "?IP Family Policy:\t{ipFamilyPolicy}\n"
      "IP Families:\t{ipFamilies:commas|<none>}\n"
      "IP:\t{clusterIP}\n"
      "IPs:\t{clusterIPs:commas|<none>}\n"
      "?External IPs:\t{externalIPs:commas}\n"
      "?Desired LoadBalancer IP:\t{loadBalancerIP}\n"
      "?External Name:\t{externalName}\n",
      spec);
  Words balancers;
  for (const Json& one : json_at(service, "status.loadBalancer.ingress"))
    balancers.push_back(page.filled(one.contains("ip") ? "{ip}" : "{hostname}", one) +
                        page.filled("? ({ipMode})", one));
  page.add("?LoadBalancer Ingress:\t{:list}\n", balancers);
  Json slices;
  refusal_of([&] { slices = slices_of_service(page, service, text_at(service, "metadata.name")); });
  for (const Json& port : json_at(spec, "ports")) {
    page.add("Port:\t{name|<unset>}\t{port}/{protocol}\nTargetPort:\t{targetPort|0}/{protocol}\n", port);
    if (port.contains("nodePort")) page.add("NodePort:\t{name|<unset>}\t{nodePort}/{protocol}\n", port);
    page.add_text(fmt::format("Endpoints:\t{}\n", ready_endpoints(page, slices, text_at(port, "name"))));
  }
  page.add(
      "Session Affinity:\t{sessionAffinity}\n"
      "?External Traffic Policy:\t{externalTrafficPolicy}\n"
      "?Internal Traffic Policy:\t{internalTrafficPolicy}\n"
      "?HealthCheck NodePort:\t{healthCheckNodePort}\n"
      "?LoadBalancer Source Ranges:\t{loadBalancerSourceRanges:commas}\n"
      "?Traffic Distribution:\t{trafficDistribution}\n",
      spec);
}

void add_endpoints(Page& page, const Json& endpoints) {
  page.add_name_and_labels(endpoints);
  page.add_text("Subsets:\n");
  for (const Json& subset : json_at(endpoints, "subsets")) {
    page.add("  Addresses:\t{:commas|<none>}\n", page.filled_for_each("{ip}", json_at(subset, "addresses")));
    page.add("  NotReadyAddresses:\t{:commas|<none>}\n",
             page.filled_for_each("{ip}", json_at(subset, "notReadyAddresses")));
    page.add_table("  Ports:\n    Name\tPort\tProtocol\n    ----\t----\t--------\n",
                   "    {name|<unset>}\t{port}\t{protocol}\n", json_at(subset, "ports"));
    page.add_text("\n");
  }
}

void add_endpoint_slice(Page& page, const Json& slice) {
  page.add_name_and_labels(slice);
  page.add("AddressType:\t{addressType}\n", slice);
  if (json_at(slice, "ports").empty()) page.add_text("Ports: <unset>\n");
  page.add_table("Ports:\n  Name\tPort\tProtocol\n  ----\t----\t--------\n",
                 "  {name|<unset>}\t{port|<unset>}\t{protocol}\n", json_at(slice, "ports"));
  if (json_at(slice, "endpoints").empty()) page.add_text("Endpoints: <none>\n");
  page.add_table("Endpoints:\n",
                 "  - Addresses:\t{addresses:list|<none>}\n"
                 "    Conditions:\n"
                 "      Ready:\t{conditions.ready|<unset>}\n"
                 "    Hostname:\t{hostname|<unset>}\n"
                 "?    TargetRef:\t{targetRef.kind}/{targetRef.name}\n"
                 "    NodeName:\t{nodeName|<unset>}\n"
                 "    Zone:\t{zone|<unset>}\n",
                 json_at(slice, "endpoints"));
}

void add_ingress(Page& page, const Json& ingress) {
  const Json& spec = json_at(ingress, "spec");
  std::set<std::string> addresses;
  for (const Json& one : json_at(ingress, "status.loadBalancer.ingress"))
    addresses.insert(text_at(one, one.contains("ip") ? "ip" : "hostname"));
  page.add("Name:\t{name}\nLabels:\t{labels:labels|<none>}\nNamespace:\t{namespace}\n", json_at(ingress, "metadata"));
  page.add("Address:\t{:commas}\n", addresses);
  page.add("Ingress Class:\t{ingressClassName|<none>}\n", spec);
  const std::string fallback =
      spec.contains("defaultBackend") ? backend_text(page, ingress, spec["defaultBackend"]) : "<default>";
  page.add_text(fmt::format("Default backend:\t{}\n", fallback));
  if (!json_at(spec, "tls").empty()) page.add_text("TLS:\n");
  for (const Json& tls : json_at(spec, "tls"))
    page.add(
        tls.contains("secretName") ? "  {secretName} terminates {hosts:commas}\n" : "  SNI routes {hosts:commas}\n",
        tls);
  page.add_text("Rules:\n  Host\tPath\tBackends\n  ----\t----\t--------\n");
  bool has_rule = false;
  for (const Json& rule : json_at(spec, "rules")) {
    if (!rule.contains("http")) continue;
    has_rule = true;
    page.add("  {host|*}\t\n", rule);
    for (const Json& path : json_at(rule, "http.paths")) {
      const std::string backend = backend_text(page, ingress, json_at(path, "backend"));
      page.add_text(fmt::format("    \t{} \t{}\n", text_at(path, "path"), backend));
    }
  }
  if (!has_rule) page.add_text(fmt::format("  *\t*\t{}\n", fallback));
  page.add("Annotations:\t{metadata.annotations:annotations|<none>}\n", ingress);
}

void add_ingress_class(Page& page, const Json& object) {
  page.add_name_and_labels(object);
  page.add("Controller:\t{spec.controller}\n", object);
  if (const Json& parameters = json_at(object, "spec.parameters"); !parameters.is_null())
    page.add("Parameters:\n?  APIGroup:\t{apiGroup}\n  Kind:\t{kind}\n  Name:\t{name}\n", parameters);
}

void add_network_policy(Page& page, const Json& policy) {
  const Json& spec = json_at(policy, "spec");
  page.add(kNameLines, policy);
  page.add("Created on:\t{metadata.creationTimestamp:time}\n", policy);
  page.add(kLabelLines, policy);
  page.add(
      "Spec:\n"
      "  PodSelector:     {podSelector:selector|<none> (Allowing the specific traffic to all pods in this "
      "namespace)}\n",
      spec);
  add_policy_rules(page, spec, {"Ingress", "From", "source"});
  add_policy_rules(page, spec, {"Egress", "To", "destination"});
  page.add("  Policy Types: {policyTypes:list|<none>}\n", spec);
}

void add_service_cidr(Page& page, const Json& range) {
  page.add_name_and_labels(range);
  page.add("CIDRs:\t{spec.cidrs:list}\n", range);
  page.add_table(concatenated({"Status:\n", kTimedConditionsHead}), kTimedConditionRow,
                 json_at(range, "status.conditions"));
}

void add_ip_address(Page& page, const Json& address) {
  page.add_name_and_labels(address);
  page.add(
      "Parent Reference:\n  Group:\t{group}\n  Resource:\t{resource}\n  Namespace:\t{namespace}\n  Name:\t{name}\n",
      json_at(address, "spec.parentRef"));
}

}  // namespace kubeloop::kubelet_sim::kubectl::describe
