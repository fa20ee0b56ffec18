// Decides when a volume is attached and detached, and what its pods are told. Also lists the attached volumes in a
// node's status.
#include "controller-manager/controllers/attach-detach/plan.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "controller-manager/framework/references.hpp"
#include "libs/base/crypto/encoding.hpp"

namespace kubeloop::controller_manager::attach_detach {
namespace {

// Why no further node can have the volume; "" if it can.
std::string why_exclusive(const api::PersistentVolume& volume, const Uses& uses) {
  if (std::ranges::any_of(volume.spec.accessModes, [](const auto& mode) { return mode.ends_with("Many"); })) return "";
  for (const auto& [node, use] : uses) {
    if (!use.attachment) continue;
    if (use.pods.empty()) return "Volume is already exclusively attached to one node and can't be attached to another";
    std::vector<std::string> names;
    for (const auto* pod : use.pods) names.push_back(pod->metadata.name);
    return fmt::format("Volume is already used by pod(s) {}", fmt::join(names, ", "));
  }
  return "";
}

}  // namespace

std::string attachment_name(const api::CSIVolume& volume, const std::string& node) {
  return "csi-" + crypto::sha256_hex(volume.volumeHandle + volume.driver + node);
}

Duration time_until_detach(const NodeUse& use) {
  if (!use.node) return {};
  const auto* ready = api::find_condition(use.node->status.conditions, "Ready");
  if (ready && ready->status == "True") return {};
  if (std::ranges::count(use.node->spec.taints, "node.kubernetes.io/out-of-service", &api::Taint::key) > 0) return {};
  return kLongestUnmount - use.unused_for;
}

std::string node_to_attach(const api::PersistentVolume& volume, const Uses& uses) {
  const auto waiting = std::ranges::find_if(uses, [](const auto& one) { return !one.second.attachment; });
  return waiting != uses.end() && why_exclusive(volume, uses).empty() ? waiting->first : "";
}

Effects plan_attachments(const api::PersistentVolume& volume, const Uses& uses) {
  const auto& name = volume.metadata.name;
  Effects effects;
  if (const auto node = node_to_attach(volume, uses); !node.empty()) {
    return effects
        .create(api::kVolumeAttachments, "", attachment_name(*volume.spec.csi, node),
                {{"spec.attacher", volume.spec.csi->driver},
                 {"spec.nodeName", node},
                 {"spec.source.persistentVolumeName", name}})
        .because(Reason("volume-needed").with("volume", name).with("node", node));
  }
  const auto obstacle = why_exclusive(volume, uses);
  for (const auto& [node, use] : uses) {
    for (const auto* pod : use.pods) {
      if (!use.attachment) {
        effects.warning(reference_to(*pod), "FailedAttachVolume",
                        fmt::format("Multi-Attach error for volume \"{}\" {}", name, obstacle));
      } else if (use.attachment->status.attached && pod->status.phase == "Pending") {
        effects.normal(reference_to(*pod), "SuccessfulAttachVolume",
                       fmt::format("AttachVolume.Attach succeeded for volume \"{}\" ", name));
      }
    }
  }
  return effects;
}

Effects report_attached(const api::Node& node, const std::vector<api::CSIVolume>& volumes) {
  nlohmann::json list;
  for (const auto& [driver, handle] : volumes)
    list.push_back({{"name", fmt::format("kubernetes.io/csi/{}^{}", driver, handle)}, {"devicePath", ""}});
  return Effects().patch(api::kNodes, any_revision(node.metadata), {{"status.volumesAttached", list}}, "status");
}

}  // namespace kubeloop::controller_manager::attach_detach
