// Socket units of systemd, such as docker.socket. Such a unit is active while its file exists. The file has the owner
// and mode of a socket, but nothing connects through it.
#pragma once
#include "features/toolbox/console/programs.hpp"

namespace kubeloop::kubelet_sim {

// Replaces the file. /run and /var/run are separate directories here, so a file in one of them is put into both.
void make_socket_file(FileSystem& files, const std::string& path, std::int64_t user, std::int64_t group, int mode);
void remove_socket_file(FileSystem& files, const std::string& path);
// By /etc/group; nothing for an unknown name.
std::optional<std::int64_t> find_group_id(FileSystem& files, std::string_view name);

// Creates the file of NAME.socket unless it exists, and returns its path; "" if there is no such unit.
std::string open_socket_unit(FileSystem& files, const std::string& name);
// `systemctl VERB NAME.socket`. Nothing if there is no such unit with a file.
std::optional<int> run_socket_command(Machine& machine, Shell& shell, const CommandLine& options,
                                      const std::string& unit);

}  // namespace kubeloop::kubelet_sim
