// Gives a new container its seccomp and AppArmor profiles.
#pragma once
#include "kubelet-sim/runtime/node_needs.hpp"
#include "libs/os/kernel/container.hpp"

namespace kubeloop::kubelet_sim {

// `files` is null for a node of which nothing is known. `has_seccomp_default` is the setting of its kubelet. Returns
// why `program` cannot start under the profiles, in the words of runc; "" if it can.
std::string apply_security_profiles(Container& inside, const api::Pod& pod, const api::Container& container,
                                    std::string_view program, const NodeFiles& files, bool has_seccomp_default);

}  // namespace kubeloop::kubelet_sim
