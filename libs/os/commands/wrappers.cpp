// Programs that run another command: shells, env, timeout, xargs, and those that only pass it on.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"
#include "libs/os/shell/prompt_refusals.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim {
namespace {

Words rest_of(const Words& line, std::size_t first) {
  return {line.begin() + static_cast<std::ptrdiff_t>(std::min(first, line.size())), line.end()};
}

// The words of a text with quotes, as xargs reads them.
Words words_of_input(const std::string& text) {
  Words words;
  std::string word;
  bool has_word = false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] == '\'' || text[i] == '"') {
      std::size_t end = std::min(text.find(text[i], i + 1), text.size());
      word += text.substr(i + 1, end - i - 1);
      has_word = true;
      i = end;
    } else if (is_space(text[i])) {
      if (has_word) words.push_back(std::exchange(word, ""));
      has_word = false;
    } else {
      if (text[i] == '\\' && i + 1 < text.size()) ++i;
      word += text[i];
      has_word = true;
    }
  }
  if (has_word) words.push_back(std::move(word));
  return words;
}

int time_command(Shell& shell, const Words& command, bool is_portable) {
  const Instant began = shell.process().now();
  const int code = shell.process().join(*shell.fork([command](Shell& own) { return own.exec(command); })).value_or(0);
  const Duration took = shell.process().now() - began;
  if (is_portable) return shell.fail(fmt::format("real {:.2f}\nuser 0.00\nsys 0.00", took / 1.0s), code);
  return shell.fail(fmt::format("real\t{}m {:.2f}s\nuser\t0m 0.00s\nsys\t0m 0.00s", took / 1min, took % 1min / 1.0s),
                    code);
}

}  // namespace

// "sh -c TEXT", "sh FILE", or a shell that reads its script from the input.
int play_shell(Shell& shell, const Words& line) {
  const CommandLine given(shell, line);
  const std::string name(base_name(line[0]));
  std::string options = " ";
  for (const auto& [letter, value] : given.options) options += (letter == "o" ? value : letter) + " ";
  Words words = given.operands;
  if (given.has('c')) {
    if (words.empty())
      return shell.fail(fmt::format("{}: {}-c requires an argument", name, name == "sh" ? "0: " : ""), 2);
    return shell.exec_shell(name, words[0], words.size() > 1 ? rest_of(words, 1) : Words{line[0]}, options);
  }
  if (words.empty() || given.has('s')) {
    words.insert(words.begin(), name);
    return shell.exec_shell(name, std::nullopt, std::move(words), options);
  }
  const std::string& file = words[0];
  if (!shell.has_file(file)) {
    if (shell.has_busybox())
      return shell.fail(fmt::format("{}: can't open '{}': No such file or directory", name, file), 2);
    return name == "bash" ? shell.fail(fmt::format("{}: {}: No such file or directory", name, file), 127)
                          : shell.fail(fmt::format("{}: 0: cannot open {}: No such file", name, file), 2);
  }
  // A script whose text nobody knows: probably it starts a server.
  if (!shell.is_text_known(file)) return shell.container().kernel.programs.play_unknown_script(shell);
  return shell.exec_shell(name, shell.text_of_file(file), words, options);
}

int play_env(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  auto& variables = shell.scope().variables;
  const char end = options.has('0') ? '\0' : '\n';
  Words words = options.operands;
  if (base_name(line[0]) == "printenv" && !words.empty()) {
    int status = 0;
    for (const auto& name : words) {
      const auto it = variables.find(name);
      if (it == variables.end() || !it->second.is_exported) {
        status = 1;
      } else {
        shell.print(it->second.value + end);
      }
    }
    return status;
  }
  if (options.has('S') && !words.empty()) {
    const Words parts = words_of_input(words[0]);
    words.insert(words.erase(words.begin()), parts.begin(), parts.end());
  }
  auto word = words.begin();
  if (options.has('i') || (word != words.end() && *word == "-")) variables.clear();
  for (const auto& name : options.values('u')) variables.erase(name);
  for (; word != words.end() && (word->contains('=') || *word == "-"); ++word) {
    if (const auto equals = word->find('='); equals != std::string::npos)
      variables[word->substr(0, equals)] = ShellVariable{word->substr(equals + 1), true};
  }
  if (options.has('C') && !shell.has_folder(options.value('C')))
    return report_problem(shell, line, "change directory to", options.value('C'), kNoSuchFile, 125);
  if (options.has('C')) shell.scope().folder = shell.absolute(options.value('C'));
  if (word != words.end()) return shell.exec({word, words.end()});
  for (const auto& [name, one] : variables) {
    if (one.is_exported) shell.print(name + "=" + one.value + end);
  }
  return 0;
}

int play_wrapper(Shell& shell, const Words& line) {
  const std::string_view name = base_name(line[0]);
  if (name.ends_with("entrypoint.sh")) {  // nobody knows its options
    const auto program = std::find_if(line.begin() + 1, line.end(), [](const std::string& word) {
      return !word.starts_with('-') && !word.contains('=');
    });
    const std::string& before = *std::prev(program);
    const bool may_be_value = before.starts_with('-') && before != "--" && !before.contains('=');
    if (program == line.end() || may_be_value)
      return shell.container().kernel.programs.play_unknown_script(shell);
    return shell.exec({program, line.end()});
  }
  const CommandLine options(shell, line);
  if (options.has("install") || options.has('l')) return not_simulated(shell);
  Words command = rest_of(options.operands, name == "gosu" ? 1 : 0);
  if (command.empty() && name == "sudo" && (options.has('i') || options.has('s')))
    command = {shell.has_program("bash") ? "bash" : "sh"};
  if (command.empty()) return 0;
  if (name == "gosu" || options.has('u')) {
    if (refuses_at_prompt(shell, "changing the user in a container")) return kRefusalExitCode;
    shell.container().guess(fmt::format("{} is assumed to succeed, and the user stays the same", name));
  }
  if (name == "sudo") {
    command.insert(command.begin(), "env");
    return play_env(shell, command);
  }
  if (name == "time") return time_command(shell, command, options.has('p'));
  if (name != "tini" && name != "dumb-init" && name != "catatonit") return shell.exec(command);
  // An init process passes signals on to its child, which is not process 1 and so does not ignore them.
  auto child = shell.fork([command](Shell& own) { return own.exec(command); });
  shell.process().handled.set();
  shell.process().on_signal = [child](int number) { child->signal(number); };
  return shell.process().join(*child).value_or(0);
}

int play_chroot(Shell& shell, const Words& line) {
  if (CommandLine(shell, line).operands.empty() || !shell.has_folder(line[1])) {
    return shell.fail(fmt::format("chroot: can't change root directory to '{}': {}", line.back(), kNoSuchFile), 125);
  }
  if (!shell.container().credentials.can(Capability::kSysChroot))
    return shell.fail(fmt::format("chroot: can't change root directory to '{}': Operation not permitted", line[1]),
                      125);
  const auto root = shell.process().files->look_up(shell.absolute(line[1]));
  shell.process().files = std::make_shared<FileSystem>(root->file, root->is_read_only);
  shell.process().files->find("/");  // from now on exec() looks for programs among these files
  shell.scope().folder = "/";
  return shell.exec(line.size() > 2 ? rest_of(line, 2) : Words{"sh"});
}

int play_timeout(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  const Words& words = options.operands;
  auto limit = words.size() > 1 ? sleep_length(words[0]) : std::nullopt;
  if (!limit) return shell.fail(line[0] + ": missing operand", 125);
  Process& process = shell.process();
  auto child = shell.fork([command = rest_of(words, 1)](Shell& own) { return own.exec(command); });
  if (auto code = process.join(*child, *limit > Duration(0) ? process.now() + *limit : Instant::max())) return *code;
  child->signal(signal_number(options.value('s')).value_or(SIGTERM));
  if (options.has('k') && !process.join(*child, process.now() + options.seconds("k", kLongestRun)))
    child->signal(SIGKILL);
  const int code = process.join(*child).value_or(0);
  return shell.has_busybox() || options.has("preserve-status") || code == 128 + SIGKILL ? code : 124;
}

int play_watch(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  if (options.operands.empty()) return shell.fail("Usage: watch [-n SEC] [-t] PROG ARGS");
  const auto pause = std::max<Duration>(sleep_length(options.value('n')).value_or(2s), 100ms);
  const std::string command = fmt::format("{}", fmt::join(options.operands, " "));
  for (;; shell.process().sleep(pause)) {
    if (shell.input()->is_terminal) play_clear(shell, {"clear"});
    if (!options.has('t')) shell.print(fmt::format("Every {:.1f}s: {}\n\n", pause / 1.0s, command));
    shell.run(options.has('x') ? options.operands : Words{"sh", "-c", command});
  }
}

int play_xargs(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  const std::string placeholder =
      options.has('i') && options.value('i').empty() ? "{}" : options.value('I', options.value('i'));
  const std::string separator = options.has('0') ? std::string(1, '\0') : with_escapes(options.value('d'), true).text;
  const std::size_t at_once = std::max<std::size_t>(byte_count(options.value('n', options.value('L', "5000"))), 1);
  const bool is_optional = options.has('r'), is_by_line = options.has('L') && separator.empty();
  Words command = options.operands, items;
  if (command.empty()) command.emplace_back("echo");
  std::string text;
  if (for_each_input(shell, line, {options.value('a', "-")}, [&](Stream& stream) { text = shell.read_all(stream); }) !=
      0)
    return 1;
  shell.use_memory(text.size() * 8);  // for its words
  if (!placeholder.empty() || !separator.empty() || is_by_line) {
    if (text.ends_with(separator.empty() ? '\n' : separator[0])) text.pop_back();
    for (auto item : split(text, separator.empty() ? '\n' : separator[0])) {
      while (separator.empty() && !item.empty() && is_space(item[0])) item.remove_prefix(1);
      if (!item.empty()) items.emplace_back(item);
    }
  } else {
    items = words_of_input(text);
  }
  int status = 0;
  auto run = [&](const Words& words) {
    if (options.has('t')) shell.fail(fmt::format("{}", fmt::join(words, " ")));
    int code = shell.run(words);
    if (code == 255)
      shell.process().exit(shell.fail(fmt::format("xargs: {}: exited with status 255; aborting", words[0]), 124));
    if (code != 0) status = code == 127 ? 127 : 123;
  };
  if (!placeholder.empty()) {
    for (auto item = items.begin(); item != items.end() && shell.take_step(); ++item) {
      Words words = command;
      for (auto& word : words) {
        for (auto at = word.find(placeholder); at != std::string::npos;
             at = word.find(placeholder, at + item->size())) {
          word.replace(at, placeholder.size(), *item);
          shell.use_memory(item->size());
          shell.scan(word.size() / 10);
        }
      }
      run(words);
    }
    return status;
  }
  if (items.empty() && !is_optional) run(command);
  for (std::size_t from = 0; from < items.size() && shell.take_step(); from += at_once) {
    Words words = command;
    for (std::size_t i = from; i < std::min(from + at_once, items.size()); ++i)
      std::ranges::move(is_by_line ? words_of_input(items[i]) : Words{items[i]}, std::back_inserter(words));
    run(words);
  }
  return status;
}

}  // namespace kubeloop::kubelet_sim
