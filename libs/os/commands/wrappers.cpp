// Programs that run another command: shells, env, timeout, xargs, and those that only pass it on.
#include <fmt/format.h>

#include <algorithm>

#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"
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

}  // namespace

// "sh -c TEXT", "sh FILE", or a shell that reads its script from the input.
int play_shell(Shell& shell, const Words& line) {
  std::string name(base_name(line[0])), options;
  std::size_t i = 1;
  for (; i < line.size() && line[i].size() > 1 && (line[i][0] == '-' || line[i][0] == '+'); ++i) {
    if (line[i] == "--") {
      ++i;
      break;
    }
    if (line[i].starts_with("--")) continue;
    options += line[i].substr(1);
    if (line[i].ends_with('o') && i + 1 < line.size()) options += line[++i] == "pipefail" ? "P" : "";
  }
  if (options.contains('c')) {
    if (i >= line.size())
      return shell.fail(fmt::format("{}: {}-c requires an argument", name, name == "sh" ? "0: " : ""), 2);
    Words parameters = rest_of(line, i + 1);
    if (parameters.empty()) parameters.push_back(line[0]);
    return shell.exec_shell(name, line[i], std::move(parameters), options);
  }
  if (i >= line.size() || options.contains('s')) {
    Words parameters = rest_of(line, i);
    parameters.insert(parameters.begin(), name);
    return shell.exec_shell(name, std::nullopt, std::move(parameters), options);
  }
  const std::string& file = line[i];
  if (!shell.has_file(file)) {
    if (shell.has_busybox())
      return shell.fail(fmt::format("{}: can't open '{}': No such file or directory", name, file), 2);
    return name == "bash" ? shell.fail(fmt::format("{}: {}: No such file or directory", name, file), 127)
                          : shell.fail(fmt::format("{}: 0: cannot open {}: No such file", name, file), 2);
  }
  // A script whose text nobody knows: probably it starts a server.
  if (!shell.is_text_known(file)) return shell.container().kernel.programs.play_unknown_script(shell);
  return shell.exec_shell(name, shell.text_of_file(file), rest_of(line, i), options);
}

int play_env(Shell& shell, const Words& line) {
  auto& variables = shell.scope().variables;
  if (base_name(line[0]) == "printenv" && line.size() > 1) {
    int status = 0;
    for (const auto& name : rest_of(line, 1)) {
      const auto it = variables.find(name);
      if (it == variables.end() || !it->second.is_exported) {
        status = 1;
      } else {
        shell.print(it->second.value + "\n");
      }
    }
    return status;
  }
  std::size_t i = 1;
  for (; i < line.size(); ++i) {
    auto equals = line[i].find('=');
    if (line[i] == "-i" || line[i] == "-") {
      variables.clear();
    } else if (line[i] == "-u" && i + 1 < line.size()) {
      variables.erase(line[++i]);
    } else if (equals != std::string::npos && equals > 0) {
      variables[line[i].substr(0, equals)] = ShellVariable{line[i].substr(equals + 1), true};
    } else if (!line[i].starts_with('-')) {
      break;
    }
  }
  if (i < line.size()) return shell.exec(rest_of(line, i));
  for (const auto& [name, one] : variables) {
    if (one.is_exported) shell.print(name + "=" + one.value + "\n");
  }
  return 0;
}

int play_wrapper(Shell& shell, const Words& line) {
  std::size_t first = 1;
  while (first < line.size() && (line[first].starts_with('-') || line[first].contains('='))) {
    first += line[first] == "-n" || line[first] == "-u" ? 2 : 1;
  }
  if (base_name(line[0]) == "gosu") ++first;
  if (first >= line.size()) return 0;
  const std::string_view name = base_name(line[0]);
  if (name != "tini" && name != "dumb-init" && name != "catatonit") return shell.exec(rest_of(line, first));
  // An init process passes signals on to its child, which is not process 1 and so does not ignore them.
  auto child = shell.fork([command = rest_of(line, first)](Shell& own) { return own.exec(command); });
  shell.process().handled.set();
  shell.process().on_signal = [child](int number) { child->signal(number); };
  return shell.process().join(*child).value_or(0);
}

int play_chroot(Shell& shell, const Words& line) {
  if (line.size() < 2 || !shell.has_folder(line[1])) {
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
  std::size_t first = 1;
  while (first < line.size() && line[first].starts_with('-')) {
    first += line[first] == "-s" || line[first] == "-k" ? 2 : 1;
  }
  auto limit = first < line.size() ? sleep_length(line[first]) : std::nullopt;
  if (!limit || first + 1 >= line.size()) return shell.fail(line[0] + ": missing operand", 125);
  Process& process = shell.process();
  auto child = shell.fork([command = rest_of(line, first + 1)](Shell& own) { return own.exec(command); });
  if (auto code = process.join(*child, *limit > Duration(0) ? process.now() + *limit : Instant::max())) return *code;
  const Words options(line.begin(), line.begin() + static_cast<std::ptrdiff_t>(first));
  child->signal(signal_number(option_value(options, {"-s", "--signal"})).value_or(SIGTERM));
  const int code = process.join(*child).value_or(0);
  return shell.has_busybox() || code == 128 + SIGKILL ? code : 124;
}

int play_watch(Shell& shell, const Words& line) {
  std::size_t first = 1;
  while (first < line.size() && line[first].starts_with('-')) first += line[first] == "-n" ? 2 : 1;
  if (first >= line.size()) return shell.fail("Usage: watch [-n SEC] [-t] PROG ARGS");
  const CommandLine options(Words(line.begin(), line.begin() + static_cast<std::ptrdiff_t>(first)), "n");
  const auto pause = std::max<Duration>(sleep_length(options.value('n')).value_or(2s), 100ms);
  const std::string command = fmt::format("{}", fmt::join(rest_of(line, first), " "));
  for (;; shell.process().sleep(pause)) {
    if (shell.input()->is_terminal) play_clear(shell, line);
    if (!options.has('t')) shell.print(fmt::format("Every {:.1f}s: {}\n\n", pause / 1.0s, command));
    shell.run({"sh", "-c", command});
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
  std::string text = shell.read_all();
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
