// Fills the tables of clusters and scenarios. programs/toolbox_table.cpp fills those of kubelet-sim.
#include "features/toolbox/register.hpp"

#include "clusters/spec/kubeadm_support.hpp"
#include "features/toolbox/clusters/kubeadm_objects.hpp"
#include "features/toolbox/clusters/kubeadm_up.hpp"
#include "features/toolbox/static-pods/manifest_control_plane.hpp"
#include "features/toolbox/steps/kubectl_step.hpp"

void kubeloop::register_toolbox() {
  using namespace simulator;
  register_toolbox_programs();
  kubectl_steps() = {.parse = parse_kubectl_step,
                     .paths_of = paths_of_kubectl_step,
                     .step_of = step_of_typed_kubectl,
                     .run = run_kubectl_step};
  KubeadmSupport& kubeadm = kubeadm_support();
  kubeadm.complete_cluster = complete_kubeadm_cluster;
  kubeadm.make_control_plane = make_memory_control_plane;
#ifndef __EMSCRIPTEN__  // the playground has no processes
  kubeadm.check_options = check_kubeadm_options;
  kubeadm.start_cluster = start_kubeadm_cluster;
#endif
}
