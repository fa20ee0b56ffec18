// The builtins that only bash has, such as shopt and pushd, and those that work otherwise in it.
#pragma once
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim {

CommandFunction find_bash_builtin(std::string_view name);  // null for other names
Command play_bash_unset, play_bash_type;

}  // namespace kubeloop::kubelet_sim
