// Makes the rows that `kubectl get` shows for StatefulSets and for ControllerRevisions.
#include <array>

#include <fmt/format.h>

#include "apiserver/kinds/printers/cells.hpp"
#include "apiserver/kinds/printers/table.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

using nlohmann::json;

constexpr std::array<TableColumn, 5> kStatefulSetColumns{{
    cells::kNameColumn,
    {"Ready", "string", "", "How many of the wanted pods are ready.", 0},
    cells::kAgeColumn,
    {"Containers", "string", "", cells::kContainersText, 1},
    {"Images", "string", "", cells::kImagesText, 1},
}};

TableRow print_stateful_set(const json& set, WallTime now) {
  json row = json::array();
  row.push_back(cells::name(set));
  row.push_back(
      fmt::format("{}/{}", cells::number(set, {"status", "readyReplicas"}), cells::number(set, {"spec", "replicas"})));
  row.push_back(cells::age(set, now));
  cells::add_containers(set, row);
  return {std::move(row), nullptr};
}

constexpr std::array<TableColumn, 4> kControllerRevisionColumns{{
    cells::kNameColumn,
    {"Controller", "string", "", "The StatefulSet or DaemonSet whose template it is.", 0},
    {"Revision", "string", "", "The number of the version; a higher one is newer.", 0},
    cells::kAgeColumn,
}};

// "statefulset.apps/web"
std::string controller_of(const json& revision) {
  for (const auto& owner : api::nested(revision, {"metadata", "ownerReferences"})) {
    if (!cells::flag(owner, {"controller"})) continue;
    const auto version = cells::text(owner, {"apiVersion"});
    const auto slash = version.find('/');
    const auto group = slash == std::string::npos ? "" : "." + version.substr(0, slash);
    return to_lower(cells::text(owner, {"kind"})) + group + "/" + cells::text(owner, {"name"});
  }
  return cells::kNone;
}

TableRow print_controller_revision(const json& revision, WallTime now) {
  json row = json::array({cells::name(revision), controller_of(revision), cells::number(revision, {"revision"}),
                          cells::age(revision, now)});
  return {std::move(row), nullptr};
}

}  // namespace

const TablePrinter kStatefulSetPrinter{kStatefulSetColumns, &print_stateful_set};
const TablePrinter kControllerRevisionPrinter{kControllerRevisionColumns, &print_controller_revision};

}  // namespace kubeloop::apiserver
