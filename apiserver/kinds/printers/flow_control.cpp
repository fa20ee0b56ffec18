// Makes the rows that `kubectl get` shows for FlowSchemas and PriorityLevelConfigurations.
#include <array>

#include "apiserver/kinds/printers/cells.hpp"
#include "apiserver/kinds/printers/table.hpp"

namespace kubeloop::apiserver {
namespace {

using nlohmann::json;

constexpr std::array<TableColumn, 6> kFlowSchemaColumns{{
    cells::kNameColumn,
    {"PriorityLevel", "string", "", "The priority level of the requests.", 0},
    {"MatchingPrecedence", "string", "", "The position among all flow schemas.", 0},
    {"DistinguisherMethod", "string", "", "How requests are divided into flows.", 0},
    cells::kAgeColumn,
    {"MissingPL", "string", "", "Whether the priority level does not exist.", 0},
}};

constexpr std::array<TableColumn, 7> kPriorityLevelColumns{{
    cells::kNameColumn,
    {"Type", "string", "", "Whether requests are limited.", 0},
    {"NominalConcurrencyShares", "string", "", "The level's share of the server's seats.", 0},
    {"Queues", "string", "", "The number of queues.", 0},
    {"HandSize", "string", "", "How many of the queues each flow uses.", 0},
    {"QueueLengthLimit", "string", "", "How many requests wait in a queue at most.", 0},
    cells::kAgeColumn,
}};

TableRow print_flow_schema(const json& object, WallTime now) {
  json row = json::array();
  row.push_back(cells::name(object));
  row.push_back(cells::text_or(object, {"spec", "priorityLevelConfiguration", "name"}, cells::kNone));
  row.push_back(cells::number(object, {"spec", "matchingPrecedence"}));
  row.push_back(cells::text_or(object, {"spec", "distinguisherMethod", "type"}, cells::kNone));
  row.push_back(cells::age(object, now));
  row.push_back(cells::text_or(cells::condition(object, "Dangling"), {"status"}, "?"));
  return {std::move(row), nullptr};
}

TableRow print_priority_level(const json& object, WallTime now) {
  const json& spec = api::nested(object, {"spec"});
  auto number = [](const json& from, cells::Path path) {
    const json& value = api::nested(from, path);
    return value.is_null() ? json(cells::kNone) : value;
  };
  const bool is_exempt = cells::text(spec, {"type"}) == "Exempt";
  const json& limits = api::nested(spec, {is_exempt ? "exempt" : "limited"});
  const json& queuing = api::nested(limits, {"limitResponse", "queuing"});
  json row = json::array();
  row.push_back(cells::name(object));
  row.push_back(cells::text(spec, {"type"}));
  row.push_back(number(limits, {"nominalConcurrencyShares"}));
  row.push_back(number(queuing, {"queues"}));
  row.push_back(number(queuing, {"handSize"}));
  row.push_back(number(queuing, {"queueLengthLimit"}));
  row.push_back(cells::age(object, now));
  return {std::move(row), nullptr};
}

}  // namespace

const TablePrinter kFlowSchemaPrinter{kFlowSchemaColumns, &print_flow_schema};
const TablePrinter kPriorityLevelPrinter{kPriorityLevelColumns, &print_priority_level};

}  // namespace kubeloop::apiserver
