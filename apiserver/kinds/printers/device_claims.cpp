// Makes the rows that `kubectl get` shows for the kinds of resource.k8s.io: the state of claims, the origin of devices.
#include <array>

#include "apiserver/kinds/printers/cells.hpp"
#include "apiserver/kinds/printers/table.hpp"

namespace kubeloop::apiserver {
namespace {

using nlohmann::json;

constexpr std::array<TableColumn, 2> kDeviceClassColumns{{
    cells::kNameColumn,
    cells::kAgeColumn,
}};
constexpr std::array<TableColumn, 3> kResourceClaimColumns{{
    cells::kNameColumn,
    {"State", "string", "", "Whether the claim has its devices, and whether a pod uses them.", 0},
    cells::kAgeColumn,
}};
constexpr std::array<TableColumn, 5> kResourceSliceColumns{{
    cells::kNameColumn,
    {"Node", "string", "", "The node that has the devices.", 0},
    {"Driver", "string", "", "The driver that offers the devices.", 0},
    {"Pool", "string", "", "The pool to which the devices belong.", 0},
    cells::kAgeColumn,
}};

std::string devices_state(const json& claim) {
  const bool is_deleted = !cells::text(claim, {"metadata", "deletionTimestamp"}).empty();
  if (api::nested(claim, {"status", "allocation"}).is_null()) return is_deleted ? "deleted" : "pending";
  std::string state = is_deleted ? "deleted,allocated" : "allocated";
  return cells::size(claim, {"status", "reservedFor"}) > 0 ? state + ",reserved" : state;
}

TableRow print_name_and_age(const json& object, WallTime now) {
  return {json::array({cells::name(object), cells::age(object, now)}), nullptr};
}

TableRow print_resource_claim(const json& claim, WallTime now) {
  return {json::array({cells::name(claim), devices_state(claim), cells::age(claim, now)}), nullptr};
}

TableRow print_resource_slice(const json& slice, WallTime now) {
  json row = json::array();
  row.push_back(cells::name(slice));
  row.push_back(cells::text(slice, {"spec", "nodeName"}));
  row.push_back(cells::text(slice, {"spec", "driver"}));
  row.push_back(cells::text(slice, {"spec", "pool", "name"}));
  row.push_back(cells::age(slice, now));
  return {std::move(row), nullptr};
}

}  // namespace

const TablePrinter kDeviceClassPrinter{kDeviceClassColumns, &print_name_and_age};
const TablePrinter kResourceClaimPrinter{kResourceClaimColumns, &print_resource_claim};
const TablePrinter kResourceSlicePrinter{kResourceSliceColumns, &print_resource_slice};

}  // namespace kubeloop::apiserver
