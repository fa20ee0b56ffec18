// Adds lines to a command until the shell's parser says that it is complete.
#include "features/labs/trials/script_commands.hpp"

#include "libs/base/text.hpp"
#include "libs/os/shell/syntax.hpp"

namespace kubeloop::lab {
namespace {

constexpr std::size_t kMaxCommandLines = 1000;  // each line parses the command again

}  // namespace

std::vector<ScriptCommand> commands_of(std::string_view script, int first_line) {
  std::vector<ScriptCommand> commands;
  std::size_t open_lines = 0;
  int number = first_line - 1;
  for (const auto line : split(script, '\n')) {
    ++number;
    if (open_lines == 0 && (trim(line).empty() || trim(line).starts_with('#'))) continue;
    if (open_lines == 0) commands.push_back({number, ""});
    const std::string& text = commands.back().text.append(line).append("\n");
    // A command that is longer takes the rest of the script with it, so that it is never cut in two.
    const bool is_open = open_lines >= kMaxCommandLines || line.ends_with('\\') ||
                         kubelet_sim::parse_script(text, kubelet_sim::ShellKind::kBash).is_unfinished;
    open_lines = is_open ? open_lines + 1 : 0;
  }
  return commands;
}

}  // namespace kubeloop::lab
