// kubectl create service, create ingress and expose.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "features/toolbox/kubectl/writing.hpp"
#include "libs/api/names.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

// "PORT[:TARGET]"
Json service_port_from_text(const std::string& text) {
  const auto parts = split(text, ':');
  const auto port = parse_number<std::uint16_t>(parts[0]);
  if (!port) give_up(fmt::format("strconv.ParseUint: parsing \"{}\": invalid syntax", parts[0]));
  const Json target = number_or_name(parts.back());
  if (target.is_number() && (target < 1 || target > UINT16_MAX)) give_up("must be between 1 and 65535, inclusive");
  if (const auto problems = api::check_port_name(parts.back()); target.is_string() && !problems.empty())
    give_up(fmt::format("{}", fmt::join(problems, ",")));
  return {
      {"name", fmt::format("{}", fmt::join(parts, "-"))}, {"port", *port}, {"protocol", "TCP"}, {"targetPort", target}};
}

// "SERVICE:PORT"
Json ingress_backend_from_text(const std::string& text) {
  const Json port = number_or_name(text.substr(text.find(':') + 1));
  Json backend;
  backend["service"]["name"] = text.substr(0, text.find(':'));
  backend["service"]["port"][port.is_number() ? "number" : "name"] = port;
  return backend;
}

// The entry of the list whose `field` has that value, which is added if there is none.
Json& entry_with(Json& list, const std::string& field, const std::string& value) {
  for (Json& entry : list) {
    if (text_at(entry, field) == value) return entry;
  }
  list.push_back({{field, value}});
  return list.back();
}

// "HOST/PATH=SERVICE:PORT[,tls[=SECRET]]". A star after the path makes it a prefix.
void add_ingress_rule(Json& spec, const std::string& rule, std::set<std::string>& hosts_with_tls) {
  const auto slash = rule.find('/'), equals = rule.find('=', slash), colon = rule.find(':', equals);
  const auto comma = std::min(rule.find(',', colon), rule.size());
  if (colon == rule.npos || colon == equals + 1 || colon + 1 == comma)
    give_up(fmt::format("rule {} is invalid and should be in format host/path=svcname:svcport[,tls[=secret]]", rule));
  const std::string host = rule.substr(0, slash);
  const bool is_prefix = rule[equals - 1] == '*';
  entry_with(spec["rules"], "host", host)["http"]["paths"].push_back(
      {{"path", rule.substr(slash, equals - slash - (is_prefix ? 1 : 0))},
       {"pathType", is_prefix ? "Prefix" : "Exact"},
       {"backend", ingress_backend_from_text(rule.substr(equals + 1, comma - equals - 1))}});
  if (comma == rule.size() || !hosts_with_tls.insert(host).second) return;
  const auto mark = rule.find('=', comma);
  const std::string secret = mark == rule.npos ? "" : rule.substr(mark + 1);
  if (host.empty() && secret.empty()) return;
  Json& tls = entry_with(spec["tls"], "secretName", secret);
  if (!host.empty()) tls["hosts"].push_back(host);
}

// The numbers and protocols that a Service or the containers of a workload declare.
std::vector<std::pair<Json, std::string>> declared_ports_of(const Target& source) {
  std::vector<std::pair<Json, std::string>> ports;
  const auto add = [&](const Json& owner, const char* field) {
    for (const Json& port : json_at(owner, "ports"))
      ports.emplace_back(json_at(port, field), port.value("protocol", "TCP"));
  };
  if (const auto where = pod_spec_pointer(source.kind)) {
    for (const Json& container : source.manifest.value(*where / "containers", Json::array()))
      add(container, "containerPort");
  } else {
    add(json_at(source.manifest, "spec"), "port");
  }
  return ports;
}

Json ports_to_expose(Invocation& run, const Target& source) {
  const auto declared = declared_ports_of(source);
  std::vector<Json> numbers;
  for (const auto& text : list_in_flag(run.flags, "port")) {
    numbers.push_back(number_or_name(text));
    if (!numbers.back().is_number()) give_up(fmt::format("strconv.Atoi: parsing \"{}\": invalid syntax", text));
  }
  if (numbers.empty()) {
    for (const auto& port : declared) numbers.push_back(port.first);
  }
  if (numbers.empty() && run.flags.value("cluster-ip") != "None")
    give_up("couldn't find port via --port flag or introspection");
  Json ports = Json::array();
  std::set<Json> seen;
  for (const Json& number : numbers) {
    if (!seen.insert(number).second) continue;
    run.shell.scan(declared.size() * sizeof(Json));
    Words protocols;
    for (const auto& port : declared) {
      if (port.first == number && !run.flags.has("protocol")) protocols.push_back(port.second);
    }
    if (protocols.empty()) protocols = {run.flags.value("protocol", "TCP")};
    for (const auto& protocol : protocols) {
      Json port{{"port", number}, {"protocol", protocol}, {"targetPort", number}};
      if (run.flags.has("target-port")) port["targetPort"] = number_or_name(run.flags.value("target-port"));
      if (numbers.size() > 1) port["name"] = fmt::format("port-{}", seen.size());
      if (protocols.size() > 1) port["name"] = fmt::format("port-{}-{}", seen.size(), to_lower(protocol));
      ports.push_back(std::move(port));
    }
  }
  return ports;
}

Json selector_to_expose(const Invocation& run, const Target& source) {
  if (run.flags.has("selector")) return pairs_in_flag(run.flags, "selector");
  const std::string problem = "couldn't retrieve selectors via --selector flag or introspection: ";
  const Json& selector = json_at(source.manifest, source.kind.name == "Pod" ? "metadata.labels" : "spec.selector");
  if (selector.empty())
    give_up(fmt::format("{}the {} has no labels and cannot be exposed", problem, to_lower(source.kind.name)));
  if (source.kind.group != "apps") return selector;
  if (selector.contains("matchExpressions")) give_up(problem + "couldn't convert expressions to map-based selector");
  return json_at(selector, "matchLabels");
}

void expose_object(Invocation& run, const Target& source) {
  constexpr std::size_t kLongestServiceName = 63;
  static const std::set<std::string> kKinds = {"Pod", "Service", "ReplicationController", "Deployment", "ReplicaSet"};
  if (!kKinds.contains(source.kind.name)) give_up("cannot expose a " + source.kind.with_group(source.kind.name));
  Target service =
      new_object(run, {run.flags.value("name", source.name.substr(0, kLongestServiceName))}, "", "Service");
  service.manifest["metadata"]["labels"] =
      run.flags.has("labels") ? pairs_in_flag(run.flags, "labels") : json_at(source.manifest, "metadata.labels");
  Json& spec = service.manifest["spec"];
  spec["selector"] = selector_to_expose(run, source);
  spec["ports"] = ports_to_expose(run, source);
  spec["type"] = run.flags.value("type");
  spec["clusterIP"] = run.flags.value("cluster-ip");
  spec["externalIPs"] = run.flags.all("external-ip");
  if (spec["type"] == "LoadBalancer") spec["loadBalancerIP"] = run.flags.value("load-balancer-ip");
  const std::string affinity = run.flags.value("session-affinity");
  if (!affinity.empty() && affinity != "None" && affinity != "ClientIP")
    give_up("unknown session affinity: " + affinity);
  spec["sessionAffinity"] = affinity;
  apply_overrides(run, service);
  create_object(run, service, "kubectl-expose", "exposed");
}

}  // namespace

void create_service(Invocation& run, const Words& words) {
  static const std::map<std::string, std::string> kTypes = {{"clusterip", "ClusterIP"},
                                                            {"nodeport", "NodePort"},
                                                            {"loadbalancer", "LoadBalancer"},
                                                            {"externalname", "ExternalName"}};
  Target made = new_object(run, words, "", "Service");
  const std::string& type = kTypes.at(run.flags.operands.at(2));
  Json& spec = made.manifest["spec"];
  spec["type"] = type;
  spec["selector"] = made.manifest["metadata"]["labels"] = {{"app", made.name}};
  spec["clusterIP"] = run.flags.value("clusterip");
  if (type == "ExternalName") {
    const std::string name = run.flags.required("external-name");
    if (!api::check_dns1123_subdomain(name).empty()) give_up("invalid service external name " + name);
    spec["externalName"] = name;
  } else if (!run.flags.has("tcp") && spec["clusterIP"] != "None") {
    give_up("at least one tcp port specifier must be provided");
  }
  for (const auto& text : list_in_flag(run.flags, "tcp")) {
    spec["ports"].push_back(service_port_from_text(text));
    spec["ports"].back()["nodePort"] = run.flags.number("node-port", 0);
  }
  create_from_flags(run, made, type + " service:");
}

void create_ingress(Invocation& run, const Words& words) {
  Target made = new_object(run, words, "networking.k8s.io", "Ingress");
  Json& spec = made.manifest["spec"];
  if (!run.flags.has("rule") && !run.flags.has("default-backend")) {
    give_up(
        "not enough information provided: every ingress has to either specify a default-backend (which catches all "
        "traffic) or a list of rules (which catch specific paths)");
  }
  std::set<std::string> hosts_with_tls;
  for (const auto& rule : run.flags.all("rule")) add_ingress_rule(spec, rule, hosts_with_tls);
  if (const std::string backend = run.flags.value("default-backend"); !backend.empty()) {
    if (split(backend, ':').size() != 2) give_up("default-backend should be in format servicename:serviceport");
    spec["defaultBackend"] = ingress_backend_from_text(backend);
  }
  if (run.flags.has("class")) spec["ingressClassName"] = run.flags.value("class");
  for (const auto& pair : run.flags.all("annotation")) {
    if (!pair.contains('=')) give_up(fmt::format("annotation {} is invalid and should be in format key=[value]", pair));
    made.manifest["metadata"]["annotations"][pair.substr(0, pair.find('='))] = pair.substr(pair.find('=') + 1);
  }
  create_from_flags(run, made, "ingress:");
}

void expose_objects(Invocation& run, const Words& words) {
  // Here --selector is that of the Service, and does not choose the objects.
  Invocation finder(run.shell, run.flags.without("selector"), run.api, run.machine);
  for (const auto& named : finder.targets(words))
    run.attempt([&] { expose_object(run, named.file.empty() ? finder.fetch(named).at(0) : named); });
  run.exit_code = std::max(run.exit_code, finder.exit_code);
}

}  // namespace kubeloop::kubelet_sim::kubectl
