// The programs that a node has and containers do not. Each is a file in /usr/bin of the node that knows its Machine, so
// it also works after `chroot /host` in the pod of `kubectl debug node/NAME`.
#pragma once
#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "features/toolbox/console/machine.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim {

// `line` begins with the program's name. Returns the exit code.
using NodeProgram = int(Machine& machine, Shell& shell, const Words& line);
// Adds all of them to the root folder of the machine (features/toolbox/programs/toolbox_table.cpp).
void add_node_programs(File& root, Machine& machine);
// systemctl.cpp
NodeProgram run_systemctl;
// features/toolbox/docker/engine.cpp: also podman
NodeProgram run_docker;

// "kubelet.service" and "kubelet" -> "kubelet".
std::string service_name(std::string unit);

// Prints the last `count` entries of a service, for `systemctl status` (journalctl.cpp).
void print_journal_of(const Machine& machine, Shell& shell, const std::string& service, std::size_t count);

// "5 minutes ago", as crictl and docker say it.
std::string created_ago(Duration age);

// In UTC. `format` is as for strftime: "%b %d %T".
std::string node_time_text(WallTime at, const char* format);

}  // namespace kubeloop::kubelet_sim
