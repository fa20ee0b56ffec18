// The control plane whose static pods start their daemons as tasks, with files and stores in memory.
#pragma once
#include "clusters/cluster/manifest_control_plane.hpp"
#include "clusters/sim_loop.hpp"

namespace kubeloop::simulator {

// KubeadmSupport::make_control_plane.
std::unique_ptr<ManifestControlPlane> make_memory_control_plane(SimLoop& loop, const Env& env,
                                                                http::Transport& kubelets,
                                                                ManifestControlPlaneOptions options);

}  // namespace kubeloop::simulator
