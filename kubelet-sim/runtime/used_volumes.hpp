// The kubelet sets up only the volumes that a container uses, so the source of any other volume may be missing.
#pragma once
#include <algorithm>

#include "libs/api/views/pod.hpp"
#include "libs/api/volume_rules.hpp"

namespace kubeloop::kubelet_sim {

inline bool is_in_volume_mounts(const api::Pod& pod, const api::Volume& volume) {
  const auto mounts_it = [&](const api::Container& container) {
    return std::ranges::count(container.volumeMounts, volume.name, &api::VolumeMount::name) > 0;
  };
  return std::ranges::any_of(pod.spec.containers, mounts_it) || std::ranges::any_of(pod.spec.initContainers, mounts_it);
}

// A PVC always counts, because it may be in volumeDevices, which api::Container lacks.
inline bool is_used_volume(const api::Pod& pod, const api::Volume& volume) {
  return is_in_volume_mounts(pod, volume) || !api::claim_name_of(pod, volume).empty();
}

}  // namespace kubeloop::kubelet_sim
