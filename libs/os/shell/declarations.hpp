// The builtins of bash that give variables attributes and list them: declare, typeset, local, export and readonly.
#pragma once
#include "libs/os/shell/shell.hpp"

namespace kubeloop::kubelet_sim {

int play_declaration(Shell& shell, const Words& line);

std::string attribute_letters(const ShellVariable& variable);  // "rx"
// As `declare -p` prints it, without the line break.
std::string declaration_of(const std::string& name, const ShellVariable& variable);

}  // namespace kubeloop::kubelet_sim
