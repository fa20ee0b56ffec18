// Makes the rows that `kubectl get` shows for the configurations of webhooks, and for admission policies and their
// bindings.
#include <array>

#include "apiserver/kinds/printers/cells.hpp"
#include "apiserver/kinds/printers/table.hpp"

namespace kubeloop::apiserver {
namespace {

using nlohmann::json;

constexpr std::array<TableColumn, 3> kWebhookColumns{{
    cells::kNameColumn,
    {"Webhooks", "integer", "", "The number of webhooks.", 0},
    cells::kAgeColumn,
}};

constexpr std::array<TableColumn, 4> kPolicyColumns{{
    cells::kNameColumn,
    {"Validations", "integer", "", "The number of rules.", 0},
    {"ParamKind", "string", "", "The kind of the objects that contain the parameters.", 0},
    cells::kAgeColumn,
}};

constexpr std::array<TableColumn, 4> kBindingColumns{{
    cells::kNameColumn,
    {"PolicyName", "string", "", "The policy that is applied.", 0},
    {"ParamRef", "string", "", "The object with the parameters.", 0},
    cells::kAgeColumn,
}};

TableRow print_webhooks(const json& object, WallTime now) {
  return {json::array({cells::name(object), cells::size(object, {"webhooks"}), cells::age(object, now)}), nullptr};
}

TableRow print_policy(const json& object, WallTime now) {
  const json& kind = cells::at(object, {"spec", "paramKind"});
  std::string shown = "<unset>";
  if (!kind.is_null()) shown = cells::text(kind, {"apiVersion"}) + "/" + cells::text(kind, {"kind"});
  json row = json::array({cells::name(object), cells::size(object, {"spec", "validations"}), std::move(shown)});
  row.push_back(cells::age(object, now));
  return {std::move(row), nullptr};
}

TableRow print_binding(const json& object, WallTime now) {
  const json& reference = cells::at(object, {"spec", "paramRef"});
  std::string shown = "<unset>";
  if (!reference.is_null()) {
    const auto space = cells::text(reference, {"namespace"});
    const auto name = cells::text_or(reference, {"name"}, "*");
    shown = space.empty() ? name : space + "/" + name;
  }
  json row = json::array({cells::name(object), cells::text(object, {"spec", "policyName"}), std::move(shown)});
  row.push_back(cells::age(object, now));
  return {std::move(row), nullptr};
}

}  // namespace

const TablePrinter kWebhookConfigurationPrinter{kWebhookColumns, &print_webhooks};
const TablePrinter kAdmissionPolicyPrinter{kPolicyColumns, &print_policy};
const TablePrinter kPolicyBindingPrinter{kBindingColumns, &print_binding};

}  // namespace kubeloop::apiserver
