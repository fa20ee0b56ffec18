// The parts of the table of programs that have no row in programs.inc.
#pragma once
#include <optional>

#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim {

// languages.cpp. Returns nothing, without any effect, if the command is no interpreter.
std::optional<int> run_as_language(Shell& shell, const Words& line);
// json_tool.cpp
Command run_json_tool;
// program_words.cpp: Programs::next_words
Words words_of_program(Shell& shell, const Words& words);

}  // namespace kubeloop::kubelet_sim
