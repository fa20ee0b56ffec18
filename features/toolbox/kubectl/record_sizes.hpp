// The bytes that kubectl's records count for, in simulated memory and CPU time. sizeof differs between standard
// libraries, so it would give the playground other virtual times than the native program.
#pragma once
#include <cstddef>

namespace kubeloop::kubelet_sim::kubectl {

inline constexpr std::size_t kBytesOfKind = 240;
inline constexpr std::size_t kBytesOfTarget = 352;
inline constexpr std::size_t kBytesOfRecord = 128;  // any other, with a few texts

}  // namespace kubeloop::kubelet_sim::kubectl
