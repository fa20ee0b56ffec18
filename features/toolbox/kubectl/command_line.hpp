// Reads a command line of the simulated kubectl without running it. Defined in kubectl.cpp, which has the table of the
// commands and their flags. Pure.
#pragma once
#include <expected>

#include "features/toolbox/kubectl/flags.hpp"

namespace kubeloop::kubelet_sim::kubectl {

struct CommandLineParts {
  std::string command;  // in its usual spelling: "create secret generic"; "" if the line names none
  Flags flags;          // its operands begin with the words of the command
};

// `line` begins with the program's name. The error is what kubectl prints for a command or a flag that is unknown or
// not simulated.
std::expected<CommandLineParts, Refusal> read_command_line(const Words& line);

}  // namespace kubeloop::kubelet_sim::kubectl
