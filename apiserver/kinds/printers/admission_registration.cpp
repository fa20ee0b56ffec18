// Makes the rows that `kubectl get` shows for the configurations of webhooks, and for admission policies and their
// bindings.
#include <array>

#include "apiserver/kinds/printers/cells.hpp"
#include "apiserver/kinds/printers/table.hpp"
#include "apiserver/kinds/strategies/pods/pods.hpp"
#include "libs/api/selector_printing.hpp"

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

constexpr std::array<TableColumn, 4> kMutatingPolicyColumns{{
    cells::kNameColumn,
    {"Mutations", "integer", "", "The number of changes.", 0},
    kPolicyColumns[2],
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
  const json& kind = api::nested(object, {"spec", "paramKind"});
  std::string shown = "<unset>";
  if (!kind.is_null()) shown = cells::text(kind, {"apiVersion"}) + "/" + cells::text(kind, {"kind"});
  const auto count = cells::size(object, {"spec", "validations"}) + cells::size(object, {"spec", "mutations"});
  json row = json::array({cells::name(object), count, std::move(shown), cells::age(object, now)});
  return {std::move(row), nullptr};
}

TableRow print_binding(const json& object, WallTime now) {
  const json& reference = api::nested(object, {"spec", "paramRef"});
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

TableRow print_mutating_binding(const json& object, WallTime now) {
  constexpr std::size_t kParamRefCell = 2;
  TableRow row = print_binding(object, now);
  const json& reference = api::nested(object, {"spec", "paramRef"});
  if (const json& selector = api::nested(reference, {"selector"}); !selector.is_null()) {
    row.cells[kParamRefCell] = api::go_printed_selector(read_selector_spec(selector));
  } else if (!reference.is_null()) {
    row.cells[kParamRefCell] = cells::text_or(reference, {"namespace"}, "*") + "/" + cells::text(reference, {"name"});
  }
  return row;
}

}  // namespace

const TablePrinter kWebhookConfigurationPrinter{kWebhookColumns, &print_webhooks};
const TablePrinter kAdmissionPolicyPrinter{kPolicyColumns, &print_policy};
const TablePrinter kPolicyBindingPrinter{kBindingColumns, &print_binding};
const TablePrinter kMutatingPolicyPrinter{kMutatingPolicyColumns, &print_policy};
const TablePrinter kMutatingBindingPrinter{kBindingColumns, &print_mutating_binding};

}  // namespace kubeloop::apiserver
