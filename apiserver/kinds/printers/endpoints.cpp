// Makes the row that `kubectl get` shows for an Endpoints: the first addresses and ports.
#include <array>

#include "apiserver/kinds/printers/cells.hpp"
#include "apiserver/kinds/printers/table.hpp"

namespace kubeloop::apiserver {
namespace {

using nlohmann::json;

constexpr std::array<TableColumn, 3> kEndpointsColumns{{
    cells::kNameColumn,
    {"Endpoints", "string", "", "The first addresses and ports that take traffic, and how many more there are.", 0},
    cells::kAgeColumn,
}};

// IPv6 addresses are put in brackets.
std::string with_port(const std::string& ip, std::int64_t port) {
  bool is_v6 = ip.find(':') != std::string::npos;
  return (is_v6 ? "[" + ip + "]" : ip) + ":" + std::to_string(port);
}

std::string addresses(const json& endpoints) {
  cells::ShortList list;
  for (const auto& subset : api::nested(endpoints, {"subsets"})) {
    const auto& ports = api::nested(subset, {"ports"});
    const auto& ready = api::nested(subset, {"addresses"});
    if (ports.empty()) {
      for (const auto& address : ready) list.add(cells::text(address, {"ip"}));
    }
    for (const auto& port : ports) {
      for (const auto& address : ready)
        list.add(with_port(cells::text(address, {"ip"}), cells::number(port, {"port"})));
    }
  }
  return list.text(cells::kNone);
}

TableRow print_endpoints(const json& object, WallTime now) {
  json row = json::array({cells::name(object), addresses(object), cells::age(object, now)});
  return {std::move(row), nullptr};
}

}  // namespace

const TablePrinter kEndpointsPrinter{kEndpointsColumns, &print_endpoints};

}  // namespace kubeloop::apiserver
