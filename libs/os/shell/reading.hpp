// The builtins that read their input into variables.
#pragma once
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim {

Command play_read, play_mapfile;

}  // namespace kubeloop::kubelet_sim
