// The disks of the volume types that are built into Kubernetes ("in-tree"), such as gcePersistentDisk and iscsi, in one
// common form. Some cannot be shared by two pods on a node, and most count against the limit of the CSI driver that
// has taken them over. Plain data and pure functions.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "libs/api/views/storage.hpp"

namespace kubeloop::scheduler {

struct DiskType {
  enum class Sharing { kAlways, kReadOnly, kNever };

  std::string_view plugin;      // "kubernetes.io/gce-pd"
  std::string_view csi_driver;  // "" if no driver has taken it over
  Sharing sharing;              // between pods on one node
};

struct Disk {
  const DiskType* type = nullptr;
  std::string id;                     // unique within the type
  std::vector<std::string> monitors;  // of rbd: the id is unique only within a Ceph cluster
  bool is_read_only = false;
};

// No value for other types of volumes.
std::optional<Disk> disk_of(const api::Volume& volume);
std::optional<Disk> disk_of(const api::PersistentVolume& volume);

// The type that a storage class names as its provisioner, or null.
const DiskType* find_disk_type(std::string_view plugin);

// Whether two pods with these disks cannot run on the same node. Source: isVolumeConflict.
bool are_conflicting(const Disk& a, const Disk& b);

}  // namespace kubeloop::scheduler
