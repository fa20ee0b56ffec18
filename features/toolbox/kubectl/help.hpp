// The help of the simulated kubectl. The table of commands says which commands and flags there are, and the files
// *.help say what they do.
#pragma once
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace kubeloop::kubelet_sim::kubectl {

// What the table declares about a command or a group of commands.
struct CommandHelp {
  std::string command;  // "create secret"; empty for kubectl itself
  std::string flags;    // as Flags takes them
  std::set<std::string> subcommands;
};

// What --help prints. A command or flag that lacks its text shows "(no description)".
std::string help_text(const CommandHelp& declared);
// What `kubectl options` prints.
std::string global_flags_help(std::string_view flags);
// Whether the real command has that subcommand or flag ("--edit", "-k"), which is not simulated.
bool is_only_in_real_kubectl(std::string_view command, std::string_view word);
// What to do instead of such a subcommand or flag, as the second half of a sentence.
std::string way_around(std::string_view command, std::string_view word);

struct EmbeddedHelp {
  std::string_view name;
  std::string_view text;
};
const std::vector<EmbeddedHelp>& embedded_kubectl_help();

}  // namespace kubeloop::kubelet_sim::kubectl
