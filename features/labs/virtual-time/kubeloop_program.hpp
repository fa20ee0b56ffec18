// The program `kubeloop` on the learner's machine in virtual time, with the commands that solutions need: ssh, explain,
// capacity, why, up, stop, lab answer and lab play. Any other command or flag fails, and says so.
#pragma once
#include "libs/os/shell/shell.hpp"

namespace kubeloop::lab {

class VirtualLab;

// The body of its process. Returns the exit code.
int run_kubeloop_program(VirtualLab& lab, kubelet_sim::Shell& shell, const kubelet_sim::Words& line);

}  // namespace kubeloop::lab
