// Programs that would change the cluster, and are not simulated. They fail, since whoever runs them relies on the
// effect.
#include <fmt/format.h>

#include "kubelet-sim/programs/program_table.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim {

int play_cluster_installer(Shell& shell, const Words& line) {
  return shell.fail(fmt::format("kubeloop: {} is not simulated inside the cluster", base_name(line[0])));
}

}  // namespace kubeloop::kubelet_sim
