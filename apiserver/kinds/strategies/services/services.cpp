// The strategy of Services: their defaults, their warnings, and which fields an update removes when the type changes.
// service_allocation.cpp allocates the addresses; the validation is in the files service_*validation.cpp.
#include "apiserver/kinds/strategies/services/services.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/kinds.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"
#include "apiserver/kinds/strategies/strict_addresses.hpp"
#include "apiserver/kinds/strategies/warnings.hpp"
#include "libs/api/rules/ip_forms.hpp"
#include "libs/api/status.hpp"

namespace kubeloop::apiserver {
namespace {

namespace form = service_form;

constexpr int kAffinitySeconds = 10800;

void set_if_absent(Json& object, const char* name, const Json& value) {
  const auto& now = member(object, name);
  if (now.is_null() || now == "") object[name] = value;
}

void set_affinity(Json& spec) {
  set_if_absent(spec, "sessionAffinity", "None");
  if (spec["sessionAffinity"] == "None") spec.erase("sessionAffinityConfig");
  if (spec["sessionAffinity"] != "ClientIP") return;
  const auto& seconds = member(member(member(spec, "sessionAffinityConfig"), "clientIP"), "timeoutSeconds");
  if (!seconds.is_null()) return;
  auto config = Json::object();
  config["clientIP"]["timeoutSeconds"] = kAffinitySeconds;
  spec["sessionAffinityConfig"] = std::move(config);
}

void set_target_ports(Json& spec) {
  auto ports = spec.find("ports");
  if (ports == spec.end() || !ports->is_array()) return;
  for (auto& port : *ports) {
    if (!port.is_object()) continue;
    const auto& target = member(port, "targetPort");
    if (target.is_null() || target == 0 || target == "") port["targetPort"] = number_at(port, "port");
  }
}

// Source: SetDefaults_Service. Sets empty structs where Kubernetes' encoder writes them.
void set_service_defaults(Json& object) {
  auto& spec = object["spec"];
  if (!spec.is_object()) spec = Json::object();
  set_affinity(spec);
  set_if_absent(spec, "type", "ClusterIP");
  set_target_ports(spec);
  if (form::is_reached_from_outside(spec)) set_if_absent(spec, "externalTrafficPolicy", "Cluster");
  if (form::needs_cluster_ip(spec)) set_if_absent(spec, "internalTrafficPolicy", "Cluster");
  bool is_alias = form::type(spec) == "ExternalName";
  if (is_alias &&
      (text_at(spec, "internalTrafficPolicy") == "Cluster" || text_at(spec, "internalTrafficPolicy") == "Local"))
    spec.erase("internalTrafficPolicy");
  bool is_balanced = form::type(spec) == "LoadBalancer";
  if (is_balanced) set_if_absent(spec, "allocateLoadBalancerNodePorts", true);
  auto& status = object["status"];
  if (!status.is_object()) status = Json::object();
  auto& balancer = status["loadBalancer"];
  if (!balancer.is_object()) balancer = Json::object();
  if (!is_balanced || !balancer.contains("ingress")) return;
  for (auto& point : balancer["ingress"]) {
    if (point.is_object() && !text_at(point, "ip").empty()) set_if_absent(point, "ipMode", "VIP");
  }
}

void drop_unchanged(Json& spec, const Json& old, std::initializer_list<const char*> names) {
  for (const char* name : names) {
    if (form::is_same(spec, old, name)) spec.erase(name);
  }
}

std::set<std::int64_t> node_ports(const Json& spec) {
  std::set<std::int64_t> out;
  for (const auto& port : form::ports(spec)) out.insert(number_at(port, "nodePort"));
  out.erase(0);
  return out;
}

// Removes fields that the old type needed and the new one does not, unless the client has changed them; validation then
// refuses them. Source: dropTypeDependentFields.
void drop_fields_of_old_type(Json& spec, const Json& old) {
  if (form::needs_cluster_ip(old) && form::type(spec) == "ExternalName") {
    if (form::is_same(spec, old, "clusterIP") && form::is_same(spec, old, "clusterIPs")) {
      spec.erase("clusterIP");
      spec.erase("clusterIPs");
    }
    drop_unchanged(spec, old, {"ipFamilies", "ipFamilyPolicy"});
  }
  if (form::may_have_node_ports(old) && !form::may_have_node_ports(spec) &&
      std::ranges::includes(node_ports(old), node_ports(spec))) {
    auto ports = spec.find("ports");
    for (std::size_t i = 0; ports != spec.end() && i < ports->size(); ++i) ports->at(i).erase("nodePort");
  }
  if (form::needs_health_check_port(old) && !form::needs_health_check_port(spec)) {
    drop_unchanged(spec, old, {"healthCheckNodePort"});
  }
  if (form::type(old) == "LoadBalancer" && form::type(spec) != "LoadBalancer") {
    drop_unchanged(spec, old, {"allocateLoadBalancerNodePorts", "loadBalancerClass"});
  }
  if (form::is_reached_from_outside(old) && !form::is_reached_from_outside(spec)) {
    drop_unchanged(spec, old, {"externalTrafficPolicy"});
  }
}

void prepare_service_for_update(Json& object, const Json& old) {
  auto& spec = object["spec"];
  drop_fields_of_old_type(spec, member(old, "spec"));
  if (form::type(spec) != "LoadBalancer") object["status"]["loadBalancer"] = Json::object();
}

// Refuses an ambiguous cluster IP with its own error, before the allocation finds it unreadable.
Result<void> allocate_unambiguous_addresses(Json& object, const Json* old, AddressReservation& reservation) {
  const Json& spec = member(object, "spec");
  auto ips = form::texts(member(spec, "clusterIPs"));
  if (ips.empty()) ips.push_back(text_at(spec, "clusterIP"));
  FieldErrors errors;
  for (std::size_t i = 0; i < ips.size() && errors.size() < api::field::kEnoughErrors; ++i) {
    add_errors(errors, indexed("spec.clusterIPs", i), ips[i], api::check_unambiguous_ip(ips[i]));
  }
  if (errors.empty() || form::type(spec) == "ExternalName") return allocate_service_addresses(object, old, reservation);
  return failure(api::invalid("Service", text_at(member(object, "metadata"), "name"), std::move(errors)));
}

void adapt_service_strategy(Strategy& strategy, const api::FeatureGates& gates) {
  if (gates.is_on("RelaxedServiceNameValidation")) strategy.check_name = api::check_dns1123_label;
  if (gates.is_on("StrictIPCIDRValidation")) strategy.allocate = allocate_unambiguous_addresses;
}

}  // namespace

// Warns about fields that have no effect for this type or for headless services. Source: GetWarningsForService.
void check_service_warnings(const api::FieldValue& at, api::Findings& findings) {
  const Json& service = *at.value;
  Warnings& out = findings.warnings;
  const auto& spec = member(service, "spec");
  if (annotations_of(service).contains(kTopologyHints)) {
    out.push_back(fmt::format("annotation {} is deprecated, please use {} instead", kTopologyHints, kTopologyMode));
  }
  const Json& external = member(spec, "externalIPs");
  if (form::is_headless(spec)) {
    if (spec.contains("loadBalancerIP")) out.emplace_back("spec.loadBalancerIP is ignored for headless services");
    if (!external.empty()) out.emplace_back("spec.externalIPs is ignored for headless services");
    if (member(spec, "sessionAffinity") != "None")
      out.emplace_back("spec.SessionAffinity is ignored for headless services");
  }
  const AddressCheck warn_of_ip = ip_warner(findings.gates);
  warn_of_each(external, "spec.externalIPs", warn_of_ip, out);
  const bool uses_external = !external.empty() && !form::is_headless(spec) && form::type(spec) != "ExternalName";
  if (uses_external && findings.gates.is_on("ExternalIPsWarning")) {
    out.emplace_back("spec.externalIPs is deprecated and may no longer be implemented in some clusters");
  }
  add_field_warnings("spec.loadBalancerIP", warn_of_ip(text_at(spec, "loadBalancerIP")), out);
  warn_of_each(member(spec, "loadBalancerSourceRanges"), "spec.loadBalancerSourceRanges", cidr_warner(findings.gates),
               out);
  if (form::type(spec) == "ExternalName") {
    if (!external.empty()) out.emplace_back(R"(spec.externalIPs is ignored when spec.type is "ExternalName")");
  } else if (spec.contains("externalName")) {
    out.emplace_back(R"(spec.externalName is ignored when spec.type is not "ExternalName")");
  }
  if (text_at(spec, "trafficDistribution") == "PreferClose") {
    out.emplace_back(R"(spec.trafficDistribution: "PreferClose" is deprecated; use "PreferSameZone")");
  }
}

const Strategy& service_strategy() {
  static const Strategy kStrategy{
      .resource = "services",
      .check_name = api::check_dns1035_label,
      .set_defaults = set_service_defaults,
      .allocate = allocate_service_addresses,
      .prepare_for_update = prepare_service_for_update,
      .creates_on_update = true,
      .returns_deleted_object = true,
      .adapt = adapt_service_strategy,
  };
  return kStrategy;
}

}  // namespace kubeloop::apiserver
