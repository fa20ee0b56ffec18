// `kubectl __complete WORDS...`, which Tab calls. As in cobra, it prints what the last word may be, one to a line, and
// then a colon with a CompletionDirective.
#pragma once
#include "features/toolbox/kubectl/help.hpp"
#include "libs/os/shell/shell.hpp"

namespace kubeloop::kubelet_sim::kubectl {

enum class CompletionDirective { kAlsoPaths = 0, kNoPaths = 4, kPathsWithExtensions = 8 };

// `line` begins with "__complete". `command` is what its words name; its flags include the global ones.
void print_completions(Shell& shell, Words line, const CommandHelp& command);

}  // namespace kubeloop::kubelet_sim::kubectl
