// The paths /dev/tcp/HOST/PORT and /dev/udp/HOST/PORT, which are connections in the redirections of bash.
#pragma once
#include "libs/os/shell/shell.hpp"

namespace kubeloop::kubelet_sim {

bool is_socket_path(std::string_view path);
// A stream for both directions. Null after printing why there is none.
StreamPointer open_socket_path(Shell& shell, const std::string& path);

}  // namespace kubeloop::kubelet_sim
