// Lists the in-tree disk types, reads their volume sources, and says whether two uses of a disk conflict.
#include "scheduler/framework/disks.hpp"

#include <algorithm>

namespace kubeloop::scheduler {
namespace {

constexpr DiskType kDiskTypes[] = {
    {"kubernetes.io/gce-pd", "pd.csi.storage.gke.io", DiskType::Sharing::kReadOnly},
    {"kubernetes.io/aws-ebs", "ebs.csi.aws.com", DiskType::Sharing::kNever},
    {"kubernetes.io/azure-disk", "disk.csi.azure.com", DiskType::Sharing::kAlways},
    {"kubernetes.io/cinder", "cinder.csi.openstack.org", DiskType::Sharing::kAlways},
    {"kubernetes.io/portworx-volume", "pxd.portworx.com", DiskType::Sharing::kAlways},
    {"kubernetes.io/iscsi", "", DiskType::Sharing::kReadOnly},
    {"kubernetes.io/rbd", "", DiskType::Sharing::kReadOnly},
};

// The fields of all types. Each type names its disk by other ones.
struct DiskSource {
  std::string pdName, volumeID, diskURI, iqn, pool, image;
  std::vector<std::string> monitors;
  bool readOnly = false;
};
BOOST_DESCRIBE_STRUCT(DiskSource, (), (pdName, volumeID, diskURI, iqn, pool, image, monitors, readOnly))

// `sources` are in the order of kDiskTypes.
std::optional<Disk> first_disk(std::initializer_list<const api::RawJson*> sources) {
  const auto given = std::ranges::find_if(sources, [](const api::RawJson* source) { return !source->text.empty(); });
  if (given == sources.end()) return std::nullopt;
  const auto source = api::decode_view<DiskSource>((*given)->text).value_or(DiskSource());
  const std::string id = source.image.empty() ? source.pdName + source.volumeID + source.diskURI + source.iqn
                                              : source.pool + "/" + source.image;
  return Disk{&kDiskTypes[given - sources.begin()], id, source.monitors, source.readOnly};
}

}  // namespace

std::optional<Disk> disk_of(const api::Volume& volume) {
  return first_disk({&volume.gcePersistentDisk, &volume.awsElasticBlockStore, &volume.azureDisk, &volume.cinder,
                     &volume.portworxVolume, &volume.iscsi, &volume.rbd});
}

std::optional<Disk> disk_of(const api::PersistentVolume& volume) {
  const auto& spec = volume.spec;
  return first_disk(
      {&spec.gcePersistentDisk, &spec.awsElasticBlockStore, &spec.azureDisk, &spec.cinder, &spec.portworxVolume});
}

const DiskType* find_disk_type(std::string_view plugin) {
  const auto* type = std::ranges::find(kDiskTypes, plugin, &DiskType::plugin);
  return type == std::end(kDiskTypes) ? nullptr : type;
}

bool are_conflicting(const Disk& a, const Disk& b) {
  if (a.type != b.type || a.id != b.id || a.type->sharing == DiskType::Sharing::kAlways) return false;
  if (!a.monitors.empty() && std::ranges::find_first_of(a.monitors, b.monitors) == a.monitors.end()) return false;
  return a.type->sharing == DiskType::Sharing::kNever || !a.is_read_only || !b.is_read_only;
}

}  // namespace kubeloop::scheduler
