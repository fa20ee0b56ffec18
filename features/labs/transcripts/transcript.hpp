// A solution as learners are shown it: each command at its prompt, with its reason and its output. Pure.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "features/labs/transcripts/typed_commands.hpp"

namespace kubeloop::lab {

// A script for the simulated machine that types exactly these commands, and marks where the output of each ends.
std::string recording_script(const std::vector<TypedCommand>& commands);
// `recording` is what that script has printed. Nothing if it lacks the output of a command.
std::optional<std::string> transcript_text(const std::vector<TypedCommand>& commands, std::string_view recording);

}  // namespace kubeloop::lab
