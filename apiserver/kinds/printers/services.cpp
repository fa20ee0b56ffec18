// Makes the row that `kubectl get` shows for a Service: how it can be reached.
#include <array>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "apiserver/kinds/printers/cells.hpp"
#include "apiserver/kinds/printers/table.hpp"

namespace kubeloop::apiserver {
namespace {

using nlohmann::json;

constexpr std::array<TableColumn, 7> kServiceColumns{{
    cells::kNameColumn,
    {"Type", "string", "", "How the service is reached.", 0},
    {"Cluster-IP", "string", "", "The virtual address within the cluster.", 0},
    {"External-IP", "string", "", "The addresses outside the cluster, or the external name.", 0},
    {"Port(s)", "string", "", "The ports, each with its node port when it has one.", 0},
    cells::kAgeColumn,
    {"Selector", "string", "", "The labels of the pods behind the service.", 1},
}};

std::vector<std::string> strings_in(const json& list) {
  std::vector<std::string> out;
  if (!list.is_array()) return out;
  for (const auto& one : list) {
    if (one.is_string()) out.push_back(one);
  }
  return out;
}

// The addresses of the load balancer, sorted and without duplicates.
std::vector<std::string> load_balancer_addresses(const json& service) {
  std::set<std::string> points;
  for (const auto& point : api::nested(service, {"status", "loadBalancer", "ingress"})) {
    auto shown = cells::text_or(point, {"ip"}, cells::text(point, {"hostname"}));
    if (!shown.empty()) points.insert(shown);
  }
  return {points.begin(), points.end()};
}

std::string external_ip(const json& service) {
  auto type = cells::text(service, {"spec", "type"});
  if (type == "ExternalName") return cells::text(service, {"spec", "externalName"});
  bool is_balanced = type == "LoadBalancer";
  if (type != "ClusterIP" && type != "NodePort" && !is_balanced) return cells::kUnknown;
  auto all = is_balanced ? load_balancer_addresses(service) : std::vector<std::string>();
  for (auto& ip : strings_in(api::nested(service, {"spec", "externalIPs"}))) all.push_back(std::move(ip));
  if (!all.empty()) return fmt::format("{}", fmt::join(all, ","));
  return is_balanced ? "<pending>" : cells::kNone;
}

std::string service_ports(const json& service) {
  std::string out;
  for (const auto& port : api::nested(service, {"spec", "ports"})) {
    if (!out.empty()) out += ',';
    out += std::to_string(cells::number(port, {"port"}));
    if (auto node = cells::number(port, {"nodePort"}); node > 0) out += fmt::format(":{}", node);
    out += "/" + cells::text(port, {"protocol"});
  }
  return out.empty() ? cells::kNone : out;
}

std::string service_selector(const json& service) {
  std::string out;
  const auto& labels = api::nested(service, {"spec", "selector"});
  for (const auto& [key, value] : labels.items()) {
    if (!out.empty()) out += ',';
    out += key + "=" + (value.is_string() ? value.get<std::string>() : std::string());
  }
  return out.empty() ? cells::kNone : out;
}

TableRow print_service(const json& service, WallTime now) {
  auto ips = strings_in(api::nested(service, {"spec", "clusterIPs"}));
  json row = json::array();
  row.push_back(cells::name(service));
  row.push_back(cells::text(service, {"spec", "type"}));
  row.push_back(ips.empty() ? cells::kNone : ips[0]);
  row.push_back(external_ip(service));
  row.push_back(service_ports(service));
  row.push_back(cells::age(service, now));
  row.push_back(service_selector(service));
  return {std::move(row), nullptr};
}

}  // namespace

const TablePrinter kServicePrinter{kServiceColumns, &print_service};

}  // namespace kubeloop::apiserver
