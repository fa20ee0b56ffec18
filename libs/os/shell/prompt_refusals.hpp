// What the simulation leaves out, but what could change an answer. A workload goes on with a guess, so that real
// manifests run. At a prompt it is refused, because whoever typed it would believe the answer.
#pragma once
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim {

inline constexpr int kRefusalExitCode = 2;

// On a node, and in a container while somebody waits with `kubectl exec` or `attach`.
bool is_at_prompt(const Shell& shell);
// At a prompt, prints "kubeloop: WHAT is not simulated" and returns true.
bool refuses_at_prompt(Shell& shell, std::string_view what);
// The same for ss and netstat without -l, because they know only the listening ports.
bool refuses_connection_list(Shell& shell, const CommandLine& options);
// At a prompt, names a variable or file that is set, and that only the real program of this line reads. Otherwise "".
std::string refusal_of_unread_setting(Shell& shell, const Words& line);
// Names the files that a real login would read. A login is never refused, since nobody could then remove them.
void note_unread_login_files(Shell& shell);

}  // namespace kubeloop::kubelet_sim
