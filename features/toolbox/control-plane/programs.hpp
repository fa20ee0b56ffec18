// The programs of the control plane, as the static pods of a kubeadm cluster run them, and what they share.
#pragma once
#include <expected>
#include <optional>
#include <string>

#include "kubelet-sim/runtime/control_plane.hpp"
#include "libs/base/component_flag.hpp"
#include "libs/os/shell/shell.hpp"

namespace kubeloop::kubelet_sim {

// Nothing unless `line` is such a program in such a pod.
std::optional<int> play_control_plane(Shell& shell, const Words& line);

int print_etcd_help(Shell& shell);
int run_etcd_member(Shell& shell, const Words& line);        // etcd_member.cpp
int run_kube_apiserver(Shell& shell, const Words& line);     // api_server.cpp
int run_elected_component(Shell& shell, const Words& line);  // the scheduler and the controller manager

// The error is in the words of Go.
std::expected<std::string, std::string> read_component_file(Shell& shell, const std::string& path);
// Prints a line in the format of klog. `level` is 'I', 'W', 'E' or 'F'.
void print_klog(Shell& shell, char level, std::string_view text);
// The port and the host of "https://127.0.0.1:2379/path"; 0 if it has none.
std::pair<std::string, std::int64_t> host_and_port(std::string_view url);
// Opens a port that answers probes; with `others` a real daemon does. Prints Go's error and returns false if it is in
// use.
bool listen_for_probes(Shell& shell, std::int64_t port, bool is_loopback_only, const WebHandler& others = nullptr);

// Fills ControlPlane::loaded_files (loaded_files.cpp).
void record_loaded_files(Shell& shell, const Words& line);
// With the command line and copies of all mounted files, except those below `without`.
DaemonRequest daemon_request(Shell& shell, Component component, const Words& line, const std::string& without = "");
// Copies what the daemon has printed to the container's log, and returns its errors.
std::string pass_daemon_output(Shell& shell, HostProcess& daemon);

}  // namespace kubeloop::kubelet_sim
