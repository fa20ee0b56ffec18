// vi, vim and nano on a node. At the terminal of `kubeloop ssh` the user's own editor gets a copy of the text. Without
// a terminal, vi reads ex commands from its input. edit_message.hpp says how the playground's editor runs commands.
#include <fmt/format.h>

#include "features/toolbox/console/ex_commands.hpp"
#include "features/toolbox/console/tools.hpp"
#include "libs/os/terminal/user_terminal.hpp"

namespace kubeloop::kubelet_sim {
namespace {

struct EditorCall {
  std::string program;
  Words files, commands;  // the latter from -c and +
  bool is_ex = false, is_read_only = false;
};

EditorCall read_editor_call(Shell& shell, Words line) {
  const std::string program(base_name(line[0]));
  for (auto& word : line) {
    if (word.starts_with('+') && program != "nano") word = "-c" + (word == "+" ? "$" : word.substr(1));
  }
  const CommandLine options(shell, line);
  EditorCall call{
      program, {}, options.values('c'), program == "ex" || options.has('e'), program == "view" || options.has('R')};
  for (const auto& word : options.operands) {
    word.starts_with('+') ? call.commands.push_back(word.substr(1)) : call.files.push_back(word);
  }
  return call;
}

std::optional<std::string> next_ex_line(Shell& shell) {
  auto line = shell.process().read_line(*shell.input());
  if (!line || line->empty()) return std::nullopt;
  if (line->ends_with('\n')) line->pop_back();
  return line;
}

// Empty for a new file.
FileResult<std::string> text_to_edit(Shell& shell, const std::string& path) {
  if (path.empty() || !shell.find_file(path)) return "";
  const auto stream = shell.open(path);
  if (!stream) return std::unexpected(stream.error());
  return shell.read_all(**stream);
}

// Returns the exit code and the output, with a line break between them.
std::string run_for_editor(Shell& shell, const std::string& command) {
  constexpr std::size_t kMaxOutputBytes = 256U << 10U;
  constexpr Duration kTimeout = 30s;
  const std::string script = "exec </dev/null 2>&1\n" + command;
  const auto child = shell.fork([script](Shell& own) { return own.exec_shell("bash", script, {"bash"}); });
  Pipe pipe;
  child->streams[1] = std::move(pipe.writer);
  child->exit_after(kTimeout, 1);
  // A job in the background may keep the pipe open.
  const Instant deadline = shell.process().now() + kTimeout;
  child->run_now();
  std::string output;
  while (output.size() <= kMaxOutputBytes) {
    const auto piece = shell.process().read(*pipe.reader, kPipeBytes, deadline);
    if (!piece || piece->empty()) break;
    output += *piece;
  }
  pipe.reader.reset();
  const int code = shell.process().join(*child).value_or(1);
  if (output.size() > kMaxOutputBytes) return "1\nkubeloop: the editor reads at most 256 KiB from a command or a file";
  if (shell.process().now() >= deadline) return "1\nkubeloop: the editor waits at most 30 seconds for a command";
  return fmt::format("{}\n{}", code, output);
}

int edit_at_terminal(Shell& shell, UserTerminal& terminal, const EditorCall& call, const std::string& path,
                     std::string before, const std::string& shown) {
  if (path.empty()) return shell.fail(fmt::format("kubeloop: name the file: {} FILE", call.program));
  // The user must not find out only afterwards that their work cannot be saved.
  const auto place = shell.process().files->writable(shell.absolute(path), shell.container().credentials);
  if (!place && !call.is_read_only) return shell.fail(fmt::format("{}: {}: {}", call.program, path, place.error()));
  EditMessage request{call.program, call.is_read_only ? std::string(base_name(path)) : shell.absolute(path), shown};
  const UserTerminal::OnSave save = [&](const std::string& text) {
    if (!call.is_read_only && shell.write_file(path, text)) before = text;
  };
  auto after = terminal.edit(shell.process(), request, save);
  // A file that begins with the mark is not a command.
  while (after && after->starts_with(kEditCommandMark) && !request.text.starts_with(kEditCommandMark)) {
    request.editor = call.program + "\n" + run_for_editor(shell, after->substr(kEditCommandMark.size()));
    before = text_to_edit(shell, path).value_or("");
    request.text = before;
    after = terminal.edit(shell.process(), request, save);
  }
  if (!after) return shell.fail("kubeloop: " + after.error());
  if (*after == before) return 0;
  if (call.is_read_only) return shell.fail(fmt::format("{}: {} was opened read-only, and stays", call.program, path));
  return shell.write_file(path, *after) ? 0 : 1;
}

int edit_file(Shell& shell, const EditorCall& call, const std::string& path) {
  const auto text = text_to_edit(shell, path);
  if (!text) return shell.fail(fmt::format("{}: {}: {}", call.program, path, text.error()));
  ExBuffer buffer(shell, path, *text, call.is_ex, [&shell] { return next_ex_line(shell); });
  bool is_right = true;
  for (const auto& command : call.commands) is_right &= buffer.run(command);
  if (buffer.has_quit()) return is_right ? 0 : 1;
  const auto terminal = UserTerminal::of(shell.input());
  if (terminal && terminal->has_editor() && !call.is_ex)
    return edit_at_terminal(shell, *terminal, call, path, *text, call.commands.empty() ? *text : buffer.text());
  if (call.program == "nano" || (shell.input()->is_terminal && !call.is_ex)) {
    return shell.fail(fmt::format(
        "kubeloop: {} needs the terminal of `kubeloop ssh NODE`; here, use `sed -i` or `vi -c COMMAND`", call.program));
  }
  while (!buffer.has_quit()) {
    const auto command = next_ex_line(shell);
    if (!command) return call.is_ex && is_right ? 0 : shell.fail("Vim: Error reading input, exiting...");
    is_right &= buffer.run(*command);
  }
  return is_right ? 0 : 1;
}

}  // namespace

int run_editor(Machine&, Shell& shell, const Words& line) {
  const EditorCall call = read_editor_call(shell, line);
  for (const auto& path : call.files.empty() ? Words{""} : call.files) {
    if (const int code = edit_file(shell, call, path); code != 0) return code;
  }
  return 0;
}

}  // namespace kubeloop::kubelet_sim
