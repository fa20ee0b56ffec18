// Makes the rows that `kubectl get` shows for PersistentVolumes and PersistentVolumeClaims: state, size and use.
#include <array>
#include <utility>

#include "apiserver/kinds/printers/cells.hpp"
#include "apiserver/kinds/printers/table.hpp"

namespace kubeloop::apiserver {
namespace {

using nlohmann::json;

constexpr std::string_view kModesText = "How the volume can be mounted, in short: RWO is ReadWriteOnce.";
constexpr std::string_view kClassText = "The storage class.";
constexpr std::string_view kAttributesText = "The VolumeAttributesClass.";
constexpr std::string_view kVolumeModeText = "Whether the volume is a file system or a raw block device.";

constexpr std::array<TableColumn, 9> kClaimColumns{{
    cells::kNameColumn,
    {"Status", "string", "", "Whether the claim is bound to a volume.", 0},
    {"Volume", "string", "", "The volume to which the claim is bound.", 0},
    {"Capacity", "string", "", "The size of that volume.", 0},
    {"Access Modes", "string", "", kModesText, 0},
    {"StorageClass", "string", "", kClassText, 0},
    {"VolumeAttributesClass", "string", "", kAttributesText, 0},
    cells::kAgeColumn,
    {"VolumeMode", "string", "", kVolumeModeText, 1},
}};

constexpr std::array<TableColumn, 11> kVolumeColumns{{
    cells::kNameColumn,
    {"Capacity", "string", "", "The size of the volume.", 0},
    {"Access Modes", "string", "", kModesText, 0},
    {"Reclaim Policy", "string", "", "What happens to the volume when its claim is deleted.", 0},
    {"Status", "string", "", "Whether the volume is in use.", 0},
    {"Claim", "string", "", "The claim to which the volume is bound, as NAMESPACE/NAME.", 0},
    {"StorageClass", "string", "", kClassText, 0},
    {"VolumeAttributesClass", "string", "", kAttributesText, 0},
    {"Reason", "string", "", "Why the volume has failed.", 0},
    cells::kAgeColumn,
    {"VolumeMode", "string", "", kVolumeModeText, 1},
}};

// "RWO,ROX", each mode once and always in this order.
std::string short_modes(const json& modes) {
  static constexpr std::array<std::pair<std::string_view, std::string_view>, 4> kShort{
      {{"ReadWriteOnce", "RWO"}, {"ReadOnlyMany", "ROX"}, {"ReadWriteMany", "RWX"}, {"ReadWriteOncePod", "RWOP"}}};
  std::string out;
  for (const auto& [mode, name] : kShort) {
    if (std::find(modes.begin(), modes.end(), mode) == modes.end()) continue;
    if (!out.empty()) out += ',';
    out += name;
  }
  return out;
}

// The storage class; an old annotation has precedence.
std::string class_of(const json& object) {
  return cells::text_or(object, {"metadata", "annotations", "volume.beta.kubernetes.io/storage-class"},
                        cells::text(object, {"spec", "storageClassName"}));
}

std::string text_or_unset(const json& object, cells::Path path) {
  return api::nested(object, path).is_null() ? "<unset>" : cells::text(object, path);
}

std::string claim_state(const json& object) {
  const bool is_terminating = !cells::text(object, {"metadata", "deletionTimestamp"}).empty();
  return is_terminating ? "Terminating" : cells::text(object, {"status", "phase"});
}

TableRow print_claim(const json& claim, WallTime now) {
  const bool is_bound = !cells::text(claim, {"spec", "volumeName"}).empty();
  json row = json::array();
  row.push_back(cells::name(claim));
  row.push_back(claim_state(claim));
  row.push_back(cells::text(claim, {"spec", "volumeName"}));
  row.push_back(is_bound ? cells::text(claim, {"status", "capacity", "storage"}) : "");
  row.push_back(is_bound ? short_modes(api::nested(claim, {"status", "accessModes"})) : "");
  row.push_back(class_of(claim));
  row.push_back(text_or_unset(claim, {"spec", "volumeAttributesClassName"}));
  row.push_back(cells::age(claim, now));
  row.push_back(text_or_unset(claim, {"spec", "volumeMode"}));
  return {std::move(row), nullptr};
}

TableRow print_volume(const json& volume, WallTime now) {
  const bool is_claimed = !api::nested(volume, {"spec", "claimRef"}).is_null();
  json row = json::array();
  row.push_back(cells::name(volume));
  row.push_back(cells::text(volume, {"spec", "capacity", "storage"}));
  row.push_back(short_modes(api::nested(volume, {"spec", "accessModes"})));
  row.push_back(cells::text(volume, {"spec", "persistentVolumeReclaimPolicy"}));
  row.push_back(claim_state(volume));
  row.push_back(is_claimed ? cells::text(volume, {"spec", "claimRef", "namespace"}) + "/" +
                                 cells::text(volume, {"spec", "claimRef", "name"})
                           : "");
  row.push_back(class_of(volume));
  row.push_back(text_or_unset(volume, {"spec", "volumeAttributesClassName"}));
  row.push_back(cells::text(volume, {"status", "reason"}));
  row.push_back(cells::age(volume, now));
  row.push_back(text_or_unset(volume, {"spec", "volumeMode"}));
  return {std::move(row), nullptr};
}

}  // namespace

const TablePrinter kPersistentVolumeClaimPrinter{kClaimColumns, &print_claim};
const TablePrinter kPersistentVolumePrinter{kVolumeColumns, &print_volume};

}  // namespace kubeloop::apiserver
