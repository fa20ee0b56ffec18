// Makes the rows that `kubectl get` shows for NodeMetrics and PodMetrics. (`kubectl top` formats its own table.)
#include <array>

#include "apiserver/kinds/printers/cells.hpp"
#include "apiserver/kinds/printers/table.hpp"
#include "libs/api/quantity.hpp"

namespace kubeloop::apiserver {
namespace {

using nlohmann::json;

constexpr std::array<TableColumn, 4> kUsageColumns{{
    cells::kNameColumn,
    {"cpu", "string", "quantity", "The cores in use.", 0},
    {"memory", "string", "quantity", "The bytes in use.", 0},
    {"Window", "string", "duration", "The time that the sample stands for.", 0},
}};

api::Quantity used_by(const json& user, const char* resource) {
  return api::parse_quantity(cells::text(user, {"usage", resource})).value_or(api::Quantity());
}

// A node has a usage of its own; that of a pod is the sum over its containers.
TableRow print_resource_usage(const json& object, WallTime) {
  json row = json::array({cells::name(object)});
  for (const char* resource : {"cpu", "memory"}) {
    api::Quantity sum = used_by(object, resource);
    for (const json& container : api::nested(object, {"containers"})) sum += used_by(container, resource);
    row.push_back(sum.text());
  }
  row.push_back(cells::text(object, {"window"}));
  return {std::move(row), nullptr};
}

}  // namespace

const TablePrinter kUsagePrinter{kUsageColumns, &print_resource_usage};

}  // namespace kubeloop::apiserver
