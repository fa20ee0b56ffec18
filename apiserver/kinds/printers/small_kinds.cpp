// Makes the rows that `kubectl get` shows for kinds with few columns, which are read from the object as they are.
#include <array>

#include "apiserver/kinds/printers/cells.hpp"

namespace kubeloop::apiserver {
namespace {

using nlohmann::json;

constexpr std::array<TableColumn, 3> kNamespaceColumns{{
    cells::kNameColumn,
    {"Status", "string", "", "Active, or Terminating while its contents are being removed.", 0},
    cells::kAgeColumn,
}};

TableRow print_namespace(const json& object, WallTime now) {
  json row = json::array({cells::name(object), cells::text(object, {"status", "phase"}), cells::age(object, now)});
  return {std::move(row), nullptr};
}

constexpr std::array<TableColumn, 3> kConfigMapColumns{{
    cells::kNameColumn,
    {"Data", "string", "", "How many keys there are, text and binary together.", 0},
    cells::kAgeColumn,
}};

TableRow print_config_map(const json& object, WallTime now) {
  std::int64_t keys = cells::size(object, {"data"}) + cells::size(object, {"binaryData"});
  json row = json::array({cells::name(object), keys, cells::age(object, now)});
  return {std::move(row), nullptr};
}

constexpr std::array<TableColumn, 4> kSecretColumns{{
    cells::kNameColumn,
    {"Type", "string", "", "What the content is for.", 0},
    {"Data", "string", "", "How many keys there are.", 0},
    cells::kAgeColumn,
}};

TableRow print_secret(const json& object, WallTime now) {
  json row = json::array(
      {cells::name(object), cells::text(object, {"type"}), cells::size(object, {"data"}), cells::age(object, now)});
  return {std::move(row), nullptr};
}

constexpr std::array<TableColumn, 4> kPodTemplateColumns{{
    cells::kNameColumn,
    {"Containers", "string", "", cells::kContainersText, 0},
    {"Images", "string", "", cells::kImagesText, 0},
    {"Pod Labels", "string", "", "The labels of the pods.", 0},
}};

TableRow print_pod_template(const json& object, WallTime) {
  json workload = json::object();
  workload["spec"]["template"] = api::nested(object, {"template"});
  json row = json::array({cells::name(object)});
  cells::add_containers(workload, row);
  row.push_back(cells::labels(object, {"template", "metadata", "labels"}));
  return {std::move(row), nullptr};
}

constexpr std::array<TableColumn, 8> kReplicaSetColumns{{
    cells::kNameColumn,
    {"Desired", "integer", "", "How many pods should run.", 0},
    {"Current", "integer", "", "How many pods there are.", 0},
    {"Ready", "integer", "", "How many of them are ready.", 0},
    cells::kAgeColumn,
    {"Containers", "string", "", cells::kContainersText, 1},
    {"Images", "string", "", cells::kImagesText, 1},
    {"Selector", "string", "", cells::kSelectorText, 1},
}};

TableRow print_replica_set(const json& set, WallTime now) {
  json row = json::array();
  row.push_back(cells::name(set));
  row.push_back(cells::number(set, {"spec", "replicas"}));
  row.push_back(cells::number(set, {"status", "replicas"}));
  row.push_back(cells::number(set, {"status", "readyReplicas"}));
  row.push_back(cells::age(set, now));
  cells::add_containers(set, row);
  row.push_back(cells::selector(set, cells::kNone));
  return {std::move(row), nullptr};
}

constexpr std::array<TableColumn, 4> kScaleColumns{{
    {"Name", "string", "", cells::kNameText, 0},
    {"Desired", "integer", "", "How many replicas should run.", 0},
    {"Available", "integer", "", "How many replicas there are.", 0},
    cells::kAgeColumn,
}};

TableRow print_scale(const json& scale, WallTime now) {
  json row = json::array();
  row.push_back(cells::name(scale));
  row.push_back(cells::number(scale, {"spec", "replicas"}));
  row.push_back(cells::number(scale, {"status", "replicas"}));
  row.push_back(cells::age(scale, now));
  return {std::move(row), nullptr};
}

constexpr std::array<TableColumn, 3> kLeaseColumns{{
    cells::kNameColumn,
    {"Holder", "string", "", "Who holds the lease; empty when nobody does.", 0},
    cells::kAgeColumn,
}};

TableRow print_lease(const json& object, WallTime now) {
  json row =
      json::array({cells::name(object), cells::text(object, {"spec", "holderIdentity"}), cells::age(object, now)});
  return {std::move(row), nullptr};
}

constexpr std::array<TableColumn, 5> kPriorityClassColumns{{
    cells::kNameColumn,
    {"Value", "integer", "", "The priority that pods of this class get.", 0},
    {"Global-Default", "boolean", "", "Whether pods that name no class get this one.", 0},
    cells::kAgeColumn,
    {"PreemptionPolicy", "string", "", "Whether pods of this class may preempt pods of lower priority.", 0},
}};

TableRow print_priority_class(const json& object, WallTime now) {
  json row = json::array();
  row.push_back(cells::name(object));
  row.push_back(cells::number(object, {"value"}));
  row.push_back(cells::flag(object, {"globalDefault"}));
  row.push_back(cells::age(object, now));
  row.push_back(cells::text(object, {"preemptionPolicy"}));
  return {std::move(row), nullptr};
}

}  // namespace

const TablePrinter kNamespacePrinter{kNamespaceColumns, &print_namespace};
const TablePrinter kConfigMapPrinter{kConfigMapColumns, &print_config_map};
const TablePrinter kSecretPrinter{kSecretColumns, &print_secret};
const TablePrinter kPodTemplatePrinter{kPodTemplateColumns, &print_pod_template};
const TablePrinter kReplicaSetPrinter{kReplicaSetColumns, &print_replica_set};
const TablePrinter kScalePrinter{kScaleColumns, &print_scale};
const TablePrinter kLeasePrinter{kLeaseColumns, &print_lease};
const TablePrinter kPriorityClassPrinter{kPriorityClassColumns, &print_priority_class};

}  // namespace kubeloop::apiserver
