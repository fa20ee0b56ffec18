// Consecutive commands on a node share one shell, as they do after `ssh`.
#include "features/labs/transcripts/transcript.hpp"

#include <fmt/format.h>

#include "features/labs/mutants/script_steps.hpp"
#include "libs/base/printable.hpp"
#include "libs/base/shell_word.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::lab {
namespace {

constexpr char kOutputEnd = '\036', kEditBegin = '\035';
// Of a longer output, the end gets more room, since events and errors stand there.
constexpr std::size_t kFirstLinesShown = 10, kLastLinesShown = 25, kLineBytesShown = 400;

// The pause after each command is that of a person who reads.
constexpr std::string_view kRecordingPrelude = R"sh(exec 2>&1
ssh() { local node=$1; shift; kubeloop ssh "$node" -- "$@"; }
_files() { local word; for word in "$@"; do [ ! -f "$word" ] || cat "$word"; done; }
_next() { printf '\036'; sleep 2; }
)sh";

// The words after `sed -i`; "" for any other command.
std::string_view words_of_edit(std::string_view command) {
  constexpr std::string_view kEdit = "sed -i";
  const auto steps = find_steps(command);
  if (!command.starts_with(kEdit) || steps.size() != 1 || steps[0].stages.size() != 1) return "";
  return TextSpan{kEdit.size(), steps[0].stages[0].words.back().span.end}.in(command);
}

std::string recorded_command(const TypedCommand& command) {
  if (command.is_repeated)
    return fmt::format("until _out=$( {{ {}\n}} 2>&1 ); do sleep 1; done; printf %s \"$_out\"", command.text);
  const std::string_view words = words_of_edit(command.text);
  if (words.empty()) return command.text;
  return fmt::format(
      "_files {0} > /tmp/.before\n{1}\nprintf '\\035'; _files {0} | diff -U1 /tmp/.before - | tail -n +4\n"
      "rm /tmp/.before",
      words, command.text);
}

std::string shown_lines(std::string_view text, std::string_view prefix) {
  text = trim(text, "\n");
  if (text.empty()) return "";
  const auto lines = split(text, '\n');
  const bool is_long = lines.size() > kFirstLinesShown + kLastLinesShown + 1;
  std::string shown;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    if (is_long && i == kFirstLinesShown) {
      i = lines.size() - kLastLinesShown;
      shown += fmt::format("[{} lines are left out]\n", i - kFirstLinesShown);
    }
    const std::string_view line = !prefix.empty() && lines[i].starts_with("@@") ? "..." : lines[i];
    shown += concatenated(
        {prefix, printable(line.substr(0, kLineBytesShown)), line.size() > kLineBytesShown ? " [...]\n" : "\n"});
  }
  return shown;
}

std::string shown_output(std::string_view output) {
  const auto parts = split(output, kEditBegin);
  const std::string edit = parts.size() > 1 ? shown_lines(parts[1], "#   ") : "";
  return concatenated({parts.empty() ? "" : shown_lines(parts[0], ""),
                       before_any("# In an editor, that is this change:\n", edit), edit});
}

std::string at_prompt(const std::string& node, std::string_view command) {
  return concatenated({node, before_any(" ", node), "$ ", command, "\n"});
}

}  // namespace

std::string recording_script(const std::vector<TypedCommand>& commands) {
  const std::string prelude(kRecordingPrelude);
  std::string script = prelude + "sleep 30\n";  // to read the task; meanwhile its faults show
  for (std::size_t i = 0; i < commands.size();) {
    const std::string& node = commands[i].node;
    std::string session;
    for (; i < commands.size() && commands[i].node == node; ++i) session += recorded_command(commands[i]) + "\n_next\n";
    // Not as an argument, which `ps` on the node would show.
    const std::string input = shell_word(concatenated({"{ ", prelude, session, "} < /dev/null\n"}));
    script += node.empty() ? session : fmt::format("printf %s {} | kubeloop ssh {}\n", input, shell_word(node));
  }
  return script;
}

std::optional<std::string> transcript_text(const std::vector<TypedCommand>& commands, std::string_view recording) {
  const auto outputs = split(recording, kOutputEnd);
  if (outputs.size() != commands.size() + 1) return std::nullopt;
  std::string text, node;
  for (std::size_t i = 0; i < commands.size(); ++i) {
    const TypedCommand& command = commands[i];
    if (command.node != node && !node.empty()) text += at_prompt(node, "exit");
    if (i > 0 && !command.why.empty()) text += "\n";
    text += command.why;
    if (command.node != node && !command.node.empty()) text += at_prompt("", "ssh " + command.node);
    node = command.node;
    if (command.is_repeated) text += "# Repeat this until it succeeds:\n";
    text += at_prompt(node, command.text) + shown_output(outputs[i]);
  }
  return node.empty() ? text : text + at_prompt(node, "exit");
}

}  // namespace kubeloop::lab
