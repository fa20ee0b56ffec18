// The tools of a Linux machine that people type on a node. programs.inc has them all; this has what they share.
#pragma once
#include "features/toolbox/console/programs.hpp"
#include "libs/os/commands/process_commands.hpp"

namespace kubeloop::kubelet_sim {

// tools.cpp
NodeProgram run_k, run_strings;
// editors.cpp, pager.cpp
NodeProgram run_editor, run_pager;
// manual.cpp, scripted_tools.cpp, visudo.cpp
NodeProgram run_help, run_man, run_scripted_tool;
// logins.cpp
NodeProgram run_ssh, run_su, run_sudo;
// Runs a process in another container with the streams of `shell`, passes Ctrl-C on, and returns its exit code.
int run_in_container(Shell& shell, const std::shared_ptr<Container>& container, Process::Body body);
// features/toolbox/kubectl/kubectl.cpp
NodeProgram run_node_kubectl;
// features/toolbox/helm/helm.cpp
NodeProgram run_helm;
// yq/yq.cpp
NodeProgram run_yq;
// accounts.cpp
NodeProgram run_useradd, run_usermod, run_groupadd;
// Adds /proc/sys, /proc/modules and /proc/swaps, in which those tools keep their state, and /proc/meminfo and the like.
void add_kernel_files(File& root, Machine& machine);

// The processes as the node sees them. Those of containers have other ids there.
std::vector<NumberedProcess> node_processes(const Machine& machine);

// accounts.cpp
struct Account {
  std::string name, home, shell;
  Credentials credentials;
};
// By /etc/passwd and /etc/group.
std::optional<Account> find_account(FileSystem& files, std::string_view name_or_id);

// The text of a file without asking who may read it; empty if there is none.
std::string node_file_text(FileSystem& files, std::string_view path);
// The words of each line that has any, without comments.
std::vector<Words> rows_of_words(std::string_view text);
inline bool is_root(const Shell& shell) {
  return shell.container().credentials.user == 0;
}

}  // namespace kubeloop::kubelet_sim
