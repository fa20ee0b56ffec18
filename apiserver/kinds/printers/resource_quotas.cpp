// Makes the row that `kubectl get` shows for a ResourceQuota: what is used of each limit.
#include <array>

#include "apiserver/kinds/printers/cells.hpp"
#include "apiserver/kinds/printers/table.hpp"

namespace kubeloop::apiserver {
namespace {

using nlohmann::json;

constexpr std::array<TableColumn, 4> kQuotaColumns{{
    cells::kNameColumn,
    {"Request", "string", "", "What is used of each limit, except those in the next column.", 0},
    {"Limit", "string", "", "What is used of each maximum for the limits of containers.", 0},
    cells::kAgeColumn,
}};

// Writes "cpu: 100m/1" for every limit, sorted by name. Names with "limits." have their own column.
void print_usage(const json& quota, std::string& requests, std::string& limits) {
  const json& hard = api::nested(quota, {"status", "hard"});
  if (!hard.is_object()) return;
  for (const auto& [name, amount] : hard.items()) {
    std::string& column = name.starts_with("limits.") ? limits : requests;
    if (!column.empty()) column += ", ";
    column += name + ": " + cells::text_or(quota, {"status", "used", name.c_str()}, "0") + "/";
    column += amount.is_string() ? amount.get<std::string>() : "0";
  }
}

TableRow print_quota(const json& object, WallTime now) {
  std::string requests, limits;
  print_usage(object, requests, limits);
  json row = json::array({cells::name(object), requests, limits, cells::age(object, now)});
  return {std::move(row), nullptr};
}

}  // namespace

const TablePrinter kResourceQuotaPrinter{kQuotaColumns, &print_quota};

}  // namespace kubeloop::apiserver
