// Makes the rows that `kubectl get` shows for APIServices and ComponentStatuses.
#include <array>

#include "apiserver/kinds/printers/cells.hpp"
#include "apiserver/kinds/printers/table.hpp"

namespace kubeloop::apiserver {
namespace {

using nlohmann::json;

constexpr std::array<TableColumn, 4> kApiServiceColumns{{
    cells::kNameColumn,
    {"Service", "string", "", "The service that serves the group and version, or Local.", 0},
    {"Available", "string", "", "Whether the group and version can be used.", 0},
    cells::kAgeColumn,
}};

constexpr std::array<TableColumn, 4> kComponentColumns{{
    cells::kNameColumn,
    {"Status", "string", "", "Whether the component is healthy.", 0},
    {"Message", "string", "", "What the component has answered.", 0},
    {"Error", "string", "", "An error code.", 0},
}};

TableRow print_api_service(const json& object, WallTime now) {
  const json& service = api::nested(object, {"spec", "service"});
  const json& available = cells::condition(object, "Available");
  auto status = cells::text_or(available, {"status"}, "Unknown");
  if (const auto reason = cells::text(available, {"reason"}); status != "True" && !reason.empty()) {
    status += " (" + reason + ")";
  }
  json row = json::array();
  row.push_back(cells::name(object));
  row.push_back(service.is_null() ? "Local"
                                  : cells::text(service, {"namespace"}) + "/" + cells::text(service, {"name"}));
  row.push_back(std::move(status));
  row.push_back(cells::age(object, now));
  return {std::move(row), nullptr};
}

TableRow print_component(const json& object, WallTime) {
  const json& conditions = api::nested(object, {"conditions"});
  const json health = conditions.empty() ? json::object() : conditions[0];
  const bool is_healthy = cells::text(health, {"status"}) == "True";
  json row = json::array({cells::name(object), is_healthy ? "Healthy" : "Unhealthy"});
  row.push_back(cells::text(health, {"message"}));
  row.push_back(cells::text(health, {"error"}));
  return {std::move(row), nullptr};
}

}  // namespace

const TablePrinter kApiServicePrinter{kApiServiceColumns, &print_api_service};
const TablePrinter kComponentStatusPrinter{kComponentColumns, &print_component};

}  // namespace kubeloop::apiserver
