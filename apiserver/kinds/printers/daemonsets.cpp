// Makes the row that `kubectl get` shows for a DaemonSet: on how many nodes its pods run.
#include <array>

#include "apiserver/kinds/printers/cells.hpp"
#include "apiserver/kinds/printers/table.hpp"

namespace kubeloop::apiserver {
namespace {

using nlohmann::json;

constexpr std::array<TableColumn, 11> kDaemonSetColumns{{
    cells::kNameColumn,
    {"Desired", "integer", "", "How many nodes should have a pod.", 0},
    {"Current", "integer", "", "How many of these nodes have one.", 0},
    {"Ready", "integer", "", "On how many nodes the pod is ready.", 0},
    {"Up-to-date", "integer", "", "How many nodes have a pod of the current template.", 0},
    {"Available", "integer", "", "On how many nodes the pod has been ready for long enough.", 0},
    {"Node Selector", "string", "", "The labels of the nodes that get a pod.", 0},
    cells::kAgeColumn,
    {"Containers", "string", "", cells::kContainersText, 1},
    {"Images", "string", "", cells::kImagesText, 1},
    {"Selector", "string", "", cells::kSelectorText, 1},
}};

TableRow print_daemon_set(const json& set, WallTime now) {
  json row = json::array();
  row.push_back(cells::name(set));
  for (const char* count : {"desiredNumberScheduled", "currentNumberScheduled", "numberReady", "updatedNumberScheduled",
                            "numberAvailable"}) {
    row.push_back(cells::number(set, {"status", count}));
  }
  row.push_back(cells::labels(set, {"spec", "template", "spec", "nodeSelector"}));
  row.push_back(cells::age(set, now));
  cells::add_containers(set, row);
  row.push_back(cells::selector(set, cells::kNone));
  return {std::move(row), nullptr};
}

}  // namespace

const TablePrinter kDaemonSetPrinter{kDaemonSetColumns, &print_daemon_set};

}  // namespace kubeloop::apiserver
