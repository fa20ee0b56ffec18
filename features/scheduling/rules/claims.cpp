// The objections that come from a pod's claims for volumes and devices.
#include <fmt/format.h>

#include <algorithm>

#include "features/scheduling/rules/legal_binding.hpp"
#include "libs/api/device_rules.hpp"
#include "libs/api/node_rules.hpp"
#include "libs/api/volume_rules.hpp"

namespace kubeloop::simulator {
namespace {

bool node_reaches(const api::Node& node, const api::PersistentVolume& volume) {
  const auto& required = volume.spec.nodeAffinity.required;
  return !required || api::matches_any_term(required->nodeSelectorTerms, node);
}

// Older volumes name their zones by a label, joined with two underscores.
void check_zone_labels(Placement& at, const api::PersistentVolume& volume) {
  const api::StringMap& labels = at.node.metadata.labels;
  for (const std::string part : {"zone", "region"}) {
    const std::string current = "topology.kubernetes.io/" + part;
    for (const std::string& key : {current, "failure-domain.beta.kubernetes.io/" + part}) {
      const auto allowed = volume.metadata.labels.find(key);
      if (allowed == volume.metadata.labels.end() || allowed->second.empty()) continue;
      const auto own = labels.find(labels.contains(key) ? key : current);
      if (own != labels.end() && ("__" + allowed->second + "__").contains("__" + own->second + "__")) continue;
      at.objections.push_back({"VolumeZone",
                               fmt::format("the volume {} of {} is in the {} {}, and {} is not", volume.metadata.name,
                                           at.pod.name(), part, allowed->second, at.node_name()),
                               own != labels.end()});
    }
  }
}

bool can_provision_for(const api::StorageClass& storage_class, const api::Node& node) {
  const auto is_met = [&](const api::TopologyRequirement& requirement) {
    const auto label = node.metadata.labels.find(requirement.key);
    return label != node.metadata.labels.end() && std::ranges::count(requirement.values, label->second) > 0;
  };
  const auto allows = [&](const auto& term) { return std::ranges::all_of(term.matchLabelExpressions, is_met); };
  return storage_class.provisioner != api::kNoProvisioner &&
         (storage_class.allowedTopologies.empty() || std::ranges::any_of(storage_class.allowedTopologies, allows));
}

void check_unbound_claim(Placement& at, const api::PersistentVolumeClaim& claim, bool is_only_one) {
  const std::string named = fmt::format("the claim {} of {}", claim.metadata.name, at.pod.name());
  const auto* storage_class = find_held(at.held.storage_classes, api::class_of(claim));
  const bool is_delayed = storage_class != nullptr && storage_class->volumeBindingMode == "WaitForFirstConsumer";
  if (at.stage == BindingStage::kWritten || !is_delayed) return at.object("VolumeBinding", named + " has no volume");
  bool has_free = false, has_reserved = false;
  for (const auto& [name, volume] : at.held.volumes) {
    has_reserved = has_reserved || api::is_reserved_for(*volume, claim);
    has_free = has_free || (api::satisfies(*volume, claim) && node_reaches(at.node, *volume));
  }
  if (!has_free && !has_reserved && !can_provision_for(*storage_class, at.node)) {
    return at.object("VolumeBinding", fmt::format("{} can get no volume that {} reaches", named, at.node_name()));
  }
  const auto* driver = find_held(at.held.csi_drivers, storage_class->provisioner);
  const bool needs_capacity = !has_free && driver != nullptr && driver->spec.storageCapacity;
  if (!is_only_one || has_reserved || needs_capacity || claim.metadata.annotations.contains(api::kSelectedNode)) {
    at.doubt("VolumeBinding", named + " has no volume yet");
  }
}

void check_volume_claim(Placement& at, const std::string& key, bool is_only_one) {
  const auto* claim = find_held(at.held.claims, key);
  const std::string named = fmt::format("the claim {} of {}", key.substr(key.find('/') + 1), at.pod.name());
  if (claim == nullptr) return at.object("VolumeBinding", named + " does not exist");
  if (std::ranges::count(claim->spec.accessModes, "ReadWriteOncePod") > 0) {
    for (const HeldPod* other : at.held.users_of_claim(key)) {
      at.objections.push_back({"VolumeRestrictions",
                               fmt::format("{} is ReadWriteOncePod, and {} uses it", named, other->name()),
                               at.held.nodes.contains(other->node)});
    }
  }
  if (!claim->metadata.deletionTimestamp.empty()) at.doubt("VolumeBinding", named + " is being deleted");
  if (claim->spec.volumeName.empty()) return check_unbound_claim(at, *claim, is_only_one);
  const auto* volume = find_held(at.held.volumes, claim->spec.volumeName);
  const bool is_bound = claim->status.phase != "Lost" && claim->metadata.annotations.contains(api::kBindCompleted);
  if (volume == nullptr || !is_bound) at.doubt("VolumeBinding", named + " is not bound");
  if (volume == nullptr) return;
  if (!node_reaches(at.node, *volume)) {
    at.object("VolumeBinding", fmt::format("{} does not match the node affinity of the volume {}, which {} uses",
                                           at.node_name(), volume->metadata.name, at.pod.name()));
  }
  check_zone_labels(at, *volume);
}

struct DriverVolumes {
  std::set<std::string> sure;      // the handles
  std::set<std::string> possible;  // the claims whose volumes the driver may still make, or has taken over
};

void add_driver_volumes(const HeldObjects& held, const api::Pod& pod, const std::string& driver, DriverVolumes& found) {
  for (const auto& key : api::claim_keys_of(pod)) {
    const auto* claim = find_held(held.claims, key);
    const auto* volume = claim == nullptr ? nullptr : find_held(held.volumes, claim->spec.volumeName);
    if (volume == nullptr || (!volume->spec.csi && !volume->spec.local && !volume->spec.hostPath)) {
      found.possible.insert(key);
    } else if (volume->spec.csi && volume->spec.csi->driver == driver) {
      found.sure.insert(volume->spec.csi->volumeHandle);
    }
  }
}

void check_volume_limit(Placement& at, const std::string& driver, std::int64_t limit) {
  DriverVolumes own, all;
  add_driver_volumes(at.held, *at.pod.pod, driver, own);
  if (own.sure.empty() && own.possible.empty()) return;
  for (const auto& [key, other] : at.held.load_of(at.node_name()).pods) {
    add_driver_volumes(at.held, *other->pod, driver, all);
  }
  const std::size_t before = all.sure.size();
  add_driver_volumes(at.held, *at.pod.pod, driver, all);
  const bool is_certain = all.sure.size() > before && std::ssize(all.sure) > limit;
  const auto is_here = [&](const auto& entry) { return entry.second->spec.nodeName == at.node_name(); };
  const auto attached = std::ranges::count_if(at.held.attachments, is_here);
  if (std::ssize(all.sure) + std::ssize(all.possible) + attached <= limit) return;
  at.objections.push_back({"NodeVolumeLimits",
                           fmt::format("{} takes {} volumes of {}, and with {} its pods have {}", at.node_name(), limit,
                                       driver, at.pod.name(), all.sure.size()),
                           is_certain});
}

void check_volumes(Placement& at) {
  for (const auto& volume : at.pod.pod->spec.volumes) {
    for (const auto* disk : {&volume.gcePersistentDisk, &volume.awsElasticBlockStore, &volume.azureDisk, &volume.cinder,
                             &volume.portworxVolume, &volume.iscsi, &volume.rbd}) {
      if (!disk->text.empty()) at.doubt("VolumeRestrictions", "the pod names the disk " + volume.name + " directly");
    }
  }
  const std::vector<std::string> keys = api::claim_keys_of(*at.pod.pod);
  if (keys.empty()) return;
  const auto unbound = std::ranges::count_if(keys, [&](const std::string& key) {
    const auto* claim = find_held(at.held.claims, key);
    return claim != nullptr && claim->spec.volumeName.empty();
  });
  for (const auto& key : keys) check_volume_claim(at, key, unbound == 1);
  for (const auto& [name, driver] : at.held.csi_drivers) {
    if (driver->spec.preventPodSchedulingIfMissing) at.doubt("NodeVolumeLimits", "the node may lack " + name);
  }
  const auto* csi_node = find_held(at.held.csi_nodes, at.node_name());
  if (csi_node == nullptr) return;
  for (const auto& driver : csi_node->spec.drivers) {
    if (driver.allocatable.count) check_volume_limit(at, driver.name, *driver.allocatable.count);
  }
}

// Whether free devices would suffice is not worked out here.
void check_device_claim(Placement& at, const api::PodResourceClaim& entry) {
  constexpr const char* kPlugin = "DynamicResources";
  const auto name = api::device_claim_name(*at.pod.pod, entry);
  if (name && name->empty()) return;
  const std::string key = at.pod.pod->metadata.namespace_ + "/" + name.value_or("");
  const std::string named = fmt::format("the ResourceClaim {} of {}", name.value_or(entry.name), at.pod.name());
  const bool is_written = at.stage == BindingStage::kWritten;
  const auto* claim = find_held(at.held.device_claims(), key);
  if (claim == nullptr || !claim->status.allocation) {
    return at.objections.push_back({kPlugin, named + " has no devices", is_written});
  }
  const api::DeviceAllocation& allocation = *claim->status.allocation;
  if (allocation.nodeSelector && !api::matches_any_term(allocation.nodeSelector->nodeSelectorTerms, at.node)) {
    at.object(kPlugin, fmt::format("{} has devices that {} does not reach", named, at.node_name()));
  }
  for (const auto& device : allocation.devices.results) {
    if (device.adminAccess || !device.shareID.empty()) continue;
    for (const auto& owner : at.held.owners_of_device(device.id())) {
      if (owner != key) at.object(kPlugin, fmt::format("{} has the device {}, as has {}", named, device.id(), owner));
    }
  }
  if (!is_written) at.doubt(kPlugin, named + " may have devices that are tainted or not ready");
}

}  // namespace

void check_claims(Placement& placement) {
  check_volumes(placement);
  for (const auto& entry : placement.pod.pod->spec.resourceClaims) check_device_claim(placement, entry);
}

}  // namespace kubeloop::simulator
