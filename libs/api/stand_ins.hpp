// The marks of stand-ins: objects that take the place of what a real cluster provides. A stand-in is assumed to work,
// and what depends on it is a guess (docs/reference/manifest-check.md).
#pragma once
#include <string>
#include <string_view>

#include "libs/api/views/meta.hpp"

namespace kubeloop::api {

// The annotation that marks a stand-in. For some kinds, its value is one of those below.
inline constexpr const char* kAssumed = "kubeloop.dev/assumed";

// Of a Secret or ConfigMap that may have other keys too.
inline constexpr const char* kAssumedKeys = "keys and values";
// Of a PersistentVolume that may hold files which kubeloop does not know.
inline constexpr const char* kAssumedContent = "content";
// Of a StorageClass: what its volumes are like.
inline constexpr const char* kAssumedDisks = "disks";      // a ReadWriteOnce volume is attached to one node
inline constexpr const char* kAssumedShared = "shared";    // every node can mount it, whatever its access mode
inline constexpr const char* kAssumedLocal = "local";      // it stays on one node, and draws its pods there
inline constexpr const char* kAssumedVolumes = "volumes";  // nobody knows; they are simulated as shared

// Annotations of a Node. Each lists, with commas, what the node is assumed to have or allow.
inline constexpr const char* kAssumedSysctls = "kubeloop.dev/assumed-sysctls";
inline constexpr const char* kAssumedHostPaths = "kubeloop.dev/assumed-host-paths";
inline constexpr const char* kAssumedHandlers = "kubeloop.dev/assumed-runtime-handlers";

// The value of one of these annotations, which `metadata` owns; "" if it is absent.
inline std::string_view assumption_of(const ObjectMeta& metadata, const char* annotation = kAssumed) {
  if (metadata.annotations.empty()) return "";
  const auto found = metadata.annotations.find(annotation);
  return found == metadata.annotations.end() ? std::string_view() : std::string_view(found->second);
}

}  // namespace kubeloop::api
