// Decides to which nodes a CSI volume is attached: to those whose pods use it, but to only one at a time unless its
// access modes allow more. A VolumeAttachment asks the driver to attach it. Pure. Source: the reconciler of Kubernetes'
// attach/detach controller.
#pragma once
#include <map>
#include <vector>

#include "controller-manager/framework/effects.hpp"
#include "libs/api/views/node.hpp"
#include "libs/api/volume_rules.hpp"

namespace kubeloop::controller_manager::attach_detach {

// A node that is not ready may still write to a volume, so the volume is taken from it only after this time, or when
// the node is marked as out of service.
inline constexpr Duration kLongestUnmount = std::chrono::minutes(6);

// What one node has to do with the volume.
struct NodeUse {
  const api::Node* node = nullptr;                    // null if it has been deleted
  const api::VolumeAttachment* attachment = nullptr;  // null if there is none
  std::vector<const api::Pod*> pods;                  // those that use the volume and have not ended
  Duration unused_for{};                              // how long the attachment has been without pods
};
using Uses = std::map<std::string, NodeUse>;  // by the name of the node

// How long an attachment without pods must still stay; zero or less if it may go.
Duration time_until_detach(const NodeUse& use);

// A node that needs the volume and may have it now, or "".
std::string node_to_attach(const api::PersistentVolume& volume, const Uses& uses);

// Creates the attachment for that node, or tells the pods that the volume is attached to their node or to another one.
Effects plan_attachments(const api::PersistentVolume& volume, const Uses& uses);

// Writes the node's status.volumesAttached.
Effects report_attached(const api::Node& node, const std::vector<api::CSIVolume>& volumes);

// The same in every controller manager, so an attachment is never created twice.
std::string attachment_name(const api::CSIVolume& volume, const std::string& node);

}  // namespace kubeloop::controller_manager::attach_detach
