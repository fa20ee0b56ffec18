// Makes the row that `kubectl get` shows for a PodDisruptionBudget: its limits, and how many evictions they allow now.
#include <array>

#include "apiserver/kinds/printers/cells.hpp"
#include "apiserver/kinds/printers/table.hpp"

namespace kubeloop::apiserver {
namespace {

using nlohmann::json;

constexpr std::array<TableColumn, 5> kBudgetColumns{{
    cells::kNameColumn,
    {"Min Available", "string", "", "How many pods must stay, as a number or a percentage.", 0},
    {"Max Unavailable", "string", "", "How many pods may be missing, as a number or a percentage.", 0},
    {"Allowed Disruptions", "integer", "", "How many pods may be evicted now.", 0},
    cells::kAgeColumn,
}};

std::string bound(const json& object, const char* name) {
  const json& value = api::nested(object, {"spec", name});
  if (value.is_number_integer()) return std::to_string(value.get<std::int64_t>());
  return value.is_string() ? value.get<std::string>() : "N/A";
}

TableRow print_budget(const json& object, WallTime now) {
  json row = json::array();
  row.push_back(cells::name(object));
  row.push_back(bound(object, "minAvailable"));
  row.push_back(bound(object, "maxUnavailable"));
  row.push_back(cells::number(object, {"status", "disruptionsAllowed"}));
  row.push_back(cells::age(object, now));
  return {std::move(row), nullptr};
}

}  // namespace

const TablePrinter kDisruptionBudgetPrinter{kBudgetColumns, &print_budget};

}  // namespace kubeloop::apiserver
