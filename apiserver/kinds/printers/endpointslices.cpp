// Makes the row that `kubectl get` shows for an EndpointSlice: the first ports and addresses.
#include <array>

#include "apiserver/kinds/printers/cells.hpp"
#include "apiserver/kinds/printers/table.hpp"

namespace kubeloop::apiserver {
namespace {

using nlohmann::json;

constexpr const char* kUnset = "<unset>";

constexpr std::array<TableColumn, 5> kEndpointSliceColumns{{
    cells::kNameColumn,
    {"AddressType", "string", "", "What kind of addresses the slice has.", 0},
    {"Ports", "string", "", "The first ports, and how many more there are.", 0},
    {"Endpoints", "string", "", "The first addresses, and how many more there are.", 0},
    cells::kAgeColumn,
}};

std::string slice_ports(const json& slice) {
  cells::ShortList list;
  for (const auto& port : api::nested(slice, {"ports"})) {
    if (api::nested(port, {"port"}).is_number()) {
      list.add(std::to_string(cells::number(port, {"port"})));
    } else {
      list.add(api::nested(port, {"name"}).is_null() ? "*" : cells::text(port, {"name"}));
    }
  }
  return list.text(kUnset);
}

std::string endpoints(const json& slice) {
  cells::ShortList list;
  for (const auto& endpoint : api::nested(slice, {"endpoints"})) {
    for (const auto& address : api::nested(endpoint, {"addresses"})) {
      list.add(address.is_string() ? address.get<std::string>() : std::string());
    }
  }
  return list.text(kUnset);
}

TableRow print_endpoint_slice(const json& slice, WallTime now) {
  json row = json::array({cells::name(slice), cells::text(slice, {"addressType"}), slice_ports(slice), endpoints(slice),
                          cells::age(slice, now)});
  return {std::move(row), nullptr};
}

}  // namespace

const TablePrinter kEndpointSlicePrinter{kEndpointSliceColumns, &print_endpoint_slice};

}  // namespace kubeloop::apiserver
