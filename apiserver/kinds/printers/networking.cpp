// Make the rows that `kubectl get` shows for the kinds of networking.k8s.io.
#include <array>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "apiserver/kinds/printers/cells.hpp"
#include "apiserver/kinds/printers/table.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

using nlohmann::json;

constexpr std::array<TableColumn, 6> kIngressColumns{{
    cells::kNameColumn,
    {"Class", "string", "", "The ingress class, which says which controller implements the ingress.", 0},
    {"Hosts", "string", "", "The hosts of the rules.", 0},
    {"Address", "string", "", "The addresses of the load balancer.", 0},
    {"Ports", "string", "", "The ports; 443 only if there are certificates.", 0},
    cells::kAgeColumn,
}};
constexpr std::array<TableColumn, 4> kIngressClassColumns{{
    cells::kNameColumn,
    {"Controller", "string", "", "The controller that implements ingresses of this class.", 0},
    {"Parameters", "string", "", "The object with the controller's settings.", 0},
    cells::kAgeColumn,
}};
constexpr std::array<TableColumn, 3> kNetworkPolicyColumns{{
    cells::kNameColumn,
    {"Pod-Selector", "string", "", "The labels of the pods that the policy restricts.", 0},
    cells::kAgeColumn,
}};
// Like Kubernetes, which has no column for the age in the rows.
constexpr std::array<TableColumn, 2> kIpAddressColumns{{
    cells::kNameColumn,
    {"ParentRef", "string", "", "The object that uses the address.", 0},
}};
constexpr std::array<TableColumn, 3> kServiceCidrColumns{{
    cells::kNameColumn,
    {"CIDRs", "string", "", "The networks from which services get their addresses.", 0},
    cells::kAgeColumn,
}};

std::string ingress_hosts(const json& ingress) {
  cells::ShortList hosts;
  for (const auto& rule : api::nested(ingress, {"spec", "rules"})) {
    if (auto host = cells::text(rule, {"host"}); !host.empty()) hosts.add(host);
  }
  return hosts.text("*");
}

std::string ingress_addresses(const json& ingress) {
  std::set<std::string> points;
  for (const auto& point : api::nested(ingress, {"status", "loadBalancer", "ingress"})) {
    auto shown = cells::text_or(point, {"ip"}, cells::text(point, {"hostname"}));
    if (!shown.empty()) points.insert(shown);
  }
  return fmt::format("{}", fmt::join(points, ","));
}

TableRow print_ingress(const json& object, WallTime now) {
  json row = json::array();
  row.push_back(cells::name(object));
  row.push_back(cells::text_or(object, {"spec", "ingressClassName"}, cells::kNone));
  row.push_back(ingress_hosts(object));
  row.push_back(ingress_addresses(object));
  row.push_back(cells::size(object, {"spec", "tls"}) > 0 ? "80, 443" : "80");
  row.push_back(cells::age(object, now));
  return {std::move(row), nullptr};
}

std::string class_parameters(const json& object) {
  const json& parameters = api::nested(object, {"spec", "parameters"});
  if (parameters.is_null()) return cells::kNone;
  const auto group = parameters.contains("apiGroup") ? "." + cells::text(parameters, {"apiGroup"}) : "";
  return cells::text(parameters, {"kind"}) + group + "/" + cells::text(parameters, {"name"});
}

TableRow print_ingress_class(const json& object, WallTime now) {
  json row = json::array({cells::name(object), cells::text(object, {"spec", "controller"}), class_parameters(object),
                          cells::age(object, now)});
  return {std::move(row), nullptr};
}

TableRow print_marked_ingress_class(const json& object, WallTime now) {
  TableRow row = print_ingress_class(object, now);
  if (cells::text(object, {"metadata", "annotations", "ingressclass.kubernetes.io/is-default-class"}) == "true") {
    row.cells[0].get_ref<std::string&>() += " (default)";
  }
  return row;
}

TableRow print_network_policy(const json& object, WallTime now) {
  json selected = json::object();
  selected["spec"]["selector"] = api::nested(object, {"spec", "podSelector"});
  json row = json::array({cells::name(object), cells::selector(selected, cells::kNone), cells::age(object, now)});
  return {std::move(row), nullptr};
}

// "services/default/web"
std::string address_user(const json& object) {
  const json& parent = api::nested(object, {"spec", "parentRef"});
  if (parent.is_null()) return cells::kNone;
  auto part = [&](const char* before, const char* name) {
    auto text = cells::text(parent, {name});
    return text.empty() ? text : before + text;
  };
  return to_lower(part("", "resource") + part(".", "group")) + part("/", "namespace") + part("/", "name");
}

TableRow print_ip_address(const json& object, WallTime now) {
  return {json::array({cells::name(object), address_user(object), cells::age(object, now)}), nullptr};
}

TableRow print_service_cidr(const json& object, WallTime now) {
  std::string networks;
  for (const auto& one : api::nested(object, {"spec", "cidrs"})) {
    networks += (networks.empty() ? "" : ",") + cells::text(one, {});
  }
  return {json::array({cells::name(object), networks, cells::age(object, now)}), nullptr};
}

}  // namespace

const TablePrinter kIngressPrinter{kIngressColumns, &print_ingress};
const TablePrinter kIngressClassPrinter{kIngressClassColumns, &print_ingress_class};
const TablePrinter kIngressClassMarkerPrinter{kIngressClassColumns, &print_marked_ingress_class};
const TablePrinter kNetworkPolicyPrinter{kNetworkPolicyColumns, &print_network_policy};
const TablePrinter kIpAddressPrinter{kIpAddressColumns, &print_ip_address};
const TablePrinter kServiceCidrPrinter{kServiceCidrColumns, &print_service_cidr};

}  // namespace kubeloop::apiserver
