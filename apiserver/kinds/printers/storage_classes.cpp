// Makes the rows that `kubectl get` shows for the kinds of storage.k8s.io.
#include <array>

#include "apiserver/kinds/printers/cells.hpp"
#include "apiserver/kinds/printers/newer_tables.hpp"
#include "apiserver/kinds/printers/table.hpp"

namespace kubeloop::apiserver {
namespace {

using nlohmann::json;

constexpr std::array<TableColumn, 6> kStorageClassColumns{{
    cells::kNameColumn,
    {"Provisioner", "string", "", "The driver that creates the volumes.", 0},
    {"ReclaimPolicy", "string", "", "What happens to a volume when its claim is deleted.", 0},
    {"VolumeBindingMode", "string", "", "When a claim gets its volume.", 0},
    {"AllowVolumeExpansion", "string", "", "Whether the volumes can grow.", 0},
    cells::kAgeColumn,
}};
constexpr std::array<TableColumn, 8> kDriverColumns{{
    cells::kNameColumn,
    {"AttachRequired", "boolean", "", "Whether volumes must be attached before they are mounted.", 0},
    {"PodInfoOnMount", "boolean", "", "Whether the driver gets information about the pod.", 0},
    {"StorageCapacity", "boolean", "", "Whether the scheduler considers the free capacity.", 0},
    {"TokenRequests", "string", "", "The recipients of the tokens that the driver gets.", 0},
    {"RequiresRepublish", "boolean", "", "Whether the driver is called again for mounted volumes.", 0},
    {"Modes", "string", "", "The kinds of volumes that the driver supports.", 0},
    cells::kAgeColumn,
}};
constexpr std::array<TableColumn, 3> kCsiNodeColumns{{
    cells::kNameColumn,
    {"Drivers", "integer", "", "The number of drivers on the node.", 0},
    cells::kAgeColumn,
}};
constexpr std::array<TableColumn, 6> kAttachmentColumns{{
    cells::kNameColumn,
    {"Attacher", "string", "name", "The driver that attaches the volume.", 0},
    {"PV", "string", "", "The volume.", 0},
    {"Node", "string", "", "The node.", 0},
    {"Attached", "boolean", "", "Whether the volume is attached.", 0},
    cells::kAgeColumn,
}};

std::string comma_separated(const json& list, const char* member) {
  std::string out;
  for (const auto& item : list) {
    if (&item != &list.front()) out += ',';
    out += member == nullptr ? item.get<std::string>() : cells::text(item, {member});
  }
  return out;
}

bool has_default_annotation(const json& one) {
  return cells::text(one, {"metadata", "annotations", "storageclass.kubernetes.io/is-default-class"}) == "true" ||
         cells::text(one, {"metadata", "annotations", "storageclass.beta.kubernetes.io/is-default-class"}) == "true";
}

TableRow print_storage_class(const json& one, WallTime now) {
  json row = json::array();
  row.push_back(cells::name(one) + (has_default_annotation(one) ? " (default)" : ""));
  row.push_back(cells::text(one, {"provisioner"}));
  row.push_back(cells::text_or(one, {"reclaimPolicy"}, "Delete"));
  row.push_back(cells::text_or(one, {"volumeBindingMode"}, "Immediate"));
  row.push_back(cells::flag(one, {"allowVolumeExpansion"}));
  row.push_back(cells::age(one, now));
  return {std::move(row), nullptr};
}

TableRow print_driver(const json& driver, WallTime now) {
  const json& tokens = api::nested(driver, {"spec", "tokenRequests"});
  const json& modes = api::nested(driver, {"spec", "volumeLifecycleModes"});
  json row = json::array();
  row.push_back(cells::name(driver));
  row.push_back(cells::flag(driver, {"spec", "attachRequired"}));
  row.push_back(cells::flag(driver, {"spec", "podInfoOnMount"}));
  row.push_back(cells::flag(driver, {"spec", "storageCapacity"}));
  row.push_back(tokens.is_null() ? "<unset>" : comma_separated(tokens, "audience"));
  row.push_back(cells::flag(driver, {"spec", "requiresRepublish"}));
  row.push_back(modes.empty() ? cells::kNone : comma_separated(modes, nullptr));
  row.push_back(cells::age(driver, now));
  return {std::move(row), nullptr};
}

TableRow print_csi_node(const json& node, WallTime now) {
  return {json::array({cells::name(node), cells::size(node, {"spec", "drivers"}), cells::age(node, now)}), nullptr};
}

TableRow print_attachment(const json& one, WallTime now) {
  json row = json::array();
  row.push_back(cells::name(one));
  row.push_back(cells::text(one, {"spec", "attacher"}));
  row.push_back(cells::text(one, {"spec", "source", "persistentVolumeName"}));
  row.push_back(cells::text(one, {"spec", "nodeName"}));
  row.push_back(cells::flag(one, {"status", "attached"}));
  row.push_back(cells::age(one, now));
  return {std::move(row), nullptr};
}

}  // namespace

std::string effective_default_class(const std::vector<json>& classes) {
  const auto created = [](const json& one) { return cells::text(one, {"metadata", "creationTimestamp"}); };
  const json* newest = nullptr;
  for (const json& one : classes) {
    if (has_default_annotation(one) && (newest == nullptr || created(one) > created(*newest))) newest = &one;
  }
  return newest == nullptr ? "" : cells::name(*newest);
}

const TablePrinter kStorageClassPrinter{kStorageClassColumns, &print_storage_class};
const TablePrinter kCsiDriverPrinter{kDriverColumns, &print_driver};
const TablePrinter kCsiNodePrinter{kCsiNodeColumns, &print_csi_node};
const TablePrinter kVolumeAttachmentPrinter{kAttachmentColumns, &print_attachment};

}  // namespace kubeloop::apiserver
