// Rules about claims and volumes on which the scheduler and the volume controllers must agree: which class they have,
// and which volume can be given to which claim. Pure. Source: storage/volume in Kubernetes' component-helpers.
#pragma once
#include <cstdint>
#include <string>

#include "libs/api/views/storage.hpp"

namespace kubeloop::api {

// On a claim: the binder has finished binding it.
inline constexpr const char* kBindCompleted = "pv.kubernetes.io/bind-completed";
// On a volume or a claim: the control plane chose the other side, not a user.
inline constexpr const char* kBoundByController = "pv.kubernetes.io/bound-by-controller";
// On a claim: the node that the scheduler chose. The provisioner makes a volume that this node can reach.
inline constexpr const char* kSelectedNode = "volume.kubernetes.io/selected-node";
// On a claim: the provisioner that the binder has asked for a volume. On a volume: the one that made it.
inline constexpr const char* kStorageProvisioner = "volume.kubernetes.io/storage-provisioner";
inline constexpr const char* kProvisionedBy = "pv.kubernetes.io/provisioned-by";
// On a class: claims without a class get this one.
inline constexpr const char* kIsDefaultClass = "storageclass.kubernetes.io/is-default-class";
// The simulated CSI driver whose volumes must be attached to a node before its pods can mount them.
inline constexpr const char* kDiskDriver = "disk.kubeloop.dev";
// With this annotation, kubelets also wait for the attachment of a PV of another driver.
inline constexpr const char* kNeedsAttachment = "kubeloop.dev/needs-attachment";
// The provisioner of a class whose volumes are all made by hand.
inline constexpr const char* kNoProvisioner = "kubernetes.io/no-provisioner";

// The name of the storage class, or "". The deprecated beta annotation takes precedence.
std::string class_of(const PersistentVolumeClaim& claim);
std::string class_of(const PersistentVolume& volume);

// What a claim requests and what a volume offers, in bytes.
std::int64_t size_of(const PersistentVolumeClaim& claim);
std::int64_t size_of(const PersistentVolume& volume);

// The name of the claim behind a volume of the pod, also of an ephemeral one; "" for other kinds of volumes.
std::string claim_name_of(const Pod& pod, const Volume& volume);

// "namespace/name" of each claim that the pod uses, and of the volume's claimRef ("" if it has none).
std::vector<std::string> claim_keys_of(const Pod& pod);
std::string claim_key_of(const PersistentVolume& volume);

// Whether the pod controls the claim, as it must for an ephemeral volume.
bool is_made_for(const PersistentVolumeClaim& claim, const Pod& pod);

// Whether the volume offers every access mode that the claim asks for.
bool has_access_modes(const PersistentVolume& volume, const PersistentVolumeClaim& claim);

// Whether the volume's claimRef names this claim.
bool is_reserved_for(const PersistentVolume& volume, const PersistentVolumeClaim& claim);

// What even a reserved volume must fulfil: it is large enough, has the claim's volume mode and attributes class, and
// is not being deleted.
bool can_hold(const PersistentVolume& volume, const PersistentVolumeClaim& claim);

// Whether the volume is free and Available, can hold the claim, and has its class, access modes and selected labels.
bool satisfies(const PersistentVolume& volume, const PersistentVolumeClaim& claim);

}  // namespace kubeloop::api
