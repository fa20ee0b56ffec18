// What the step `apply` does with a field that an object's last manifest had, and the present one lacks.
#pragma once
#include <cstdint>

namespace kubeloop::simulator {

enum class ApplyMode : std::uint8_t {
  kKubectl,      // removes it. The annotation last-applied-configuration has the last manifest
  kUnannotated,  // removes it. Only the run remembers the last manifest, so that the object does not show it
  kMerge,        // keeps it
};

}  // namespace kubeloop::simulator
