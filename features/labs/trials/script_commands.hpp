// Splits a script into the commands that a learner would type one after another. Pure.
#pragma once
#include <string>
#include <string_view>
#include <vector>

namespace kubeloop::lab {

struct ScriptCommand {
  int line = 0;
  std::string text;  // may have several lines
};

// Leaves out empty lines and comments between the commands.
std::vector<ScriptCommand> commands_of(std::string_view script, int first_line = 1);

}  // namespace kubeloop::lab
