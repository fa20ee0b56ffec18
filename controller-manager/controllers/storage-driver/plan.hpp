// The simulated storage drivers: they create, expand, attach and delete volumes, as the pods of a CSI driver do in a
// real cluster. The content of the volumes is in kubelet-sim. Pure. Source of the events: external-provisioner,
// external-resizer and external-attacher of kubernetes-csi.
#pragma once
#include <string_view>

#include "controller-manager/framework/effects.hpp"
#include "libs/api/views/node.hpp"
#include "libs/api/volume_rules.hpp"

namespace kubeloop::controller_manager::storage_driver {

// The driver whose volumes every node can mount at once. The other one is api::kDiskDriver.
inline constexpr const char* kFilesDriver = "files.kubeloop.dev";

struct Provisioner {
  std::string_view name;     // in a StorageClass
  std::string_view driver;   // of its volumes
  const char* topology_key;  // only nodes that share this label with the selected node reach a volume; "" = all do
};

// Null for a provisioner that is not simulated.
const Provisioner* find_provisioner(std::string_view name);

std::string volume_name_for(const api::PersistentVolumeClaim& claim);

// Creates the volume of a claim for which the binder has asked one of our provisioners. `node` is the node that the
// scheduler has selected, or null.
Effects plan_provisioning(const api::PersistentVolumeClaim& claim, const api::StorageClass& class_,
                          const api::Node* node);

// Grows the volume and then the claim. The file system of a disk grows only while a pod has it mounted.
Effects plan_resizing(const api::PersistentVolumeClaim& claim, const api::PersistentVolume& volume, bool is_mounted,
                      WallTime now);

// Deletes a released volume of ours if its reclaim policy says so.
Effects plan_disposal(const api::PersistentVolume& volume);

Effects plan_attaching(const api::VolumeAttachment& attachment);

// Creates the CSIDriver of kFilesDriver, and before it the default class "standard" if the cluster `needs_class`.
Effects plan_installation(bool needs_class);

}  // namespace kubeloop::controller_manager::storage_driver
