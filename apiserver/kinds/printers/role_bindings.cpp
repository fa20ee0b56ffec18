// Makes the row that `kubectl get` shows for a RoleBinding or ClusterRoleBinding: which role it grants, and to whom.
#include <array>

#include "apiserver/kinds/printers/cells.hpp"
#include "apiserver/kinds/printers/table.hpp"

namespace kubeloop::apiserver {
namespace {

using nlohmann::json;

constexpr std::array<TableColumn, 6> kRoleBindingColumns{{
    cells::kNameColumn,
    {"Role", "string", "", "The kind and name of the role.", 0},
    cells::kAgeColumn,
    {"Users", "string", "", "The users who get the permissions.", 1},
    {"Groups", "string", "", "The groups that get the permissions.", 1},
    {"ServiceAccounts", "string", "", "The service accounts that get the permissions, with their namespaces.", 1},
}};

// The subjects of one kind: "jane, joe".
std::string subjects_of(const json& binding, std::string_view kind) {
  std::string out;
  for (const auto& subject : api::nested(binding, {"subjects"})) {
    if (cells::text(subject, {"kind"}) != kind) continue;
    if (!out.empty()) out += ", ";
    if (kind == "ServiceAccount") out += cells::text(subject, {"namespace"}) + "/";
    out += cells::text(subject, {"name"});
  }
  return out;
}

TableRow print_role_binding(const json& object, WallTime now) {
  json row = json::array();
  row.push_back(cells::name(object));
  row.push_back(cells::text(object, {"roleRef", "kind"}) + "/" + cells::text(object, {"roleRef", "name"}));
  row.push_back(cells::age(object, now));
  for (const char* kind : {"User", "Group", "ServiceAccount"}) row.push_back(subjects_of(object, kind));
  return {std::move(row), nullptr};
}

}  // namespace

const TablePrinter kRoleBindingPrinter{kRoleBindingColumns, &print_role_binding};

}  // namespace kubeloop::apiserver
