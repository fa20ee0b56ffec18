// The commands that are parts of the shell itself, because they change its variables, its folder or its course.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <unordered_map>

#include "libs/base/text.hpp"
#include "libs/os/shell/bash_builtins.hpp"
#include "libs/os/shell/commands.hpp"
#include "libs/os/shell/counted_bytes.hpp"
#include "libs/os/shell/declarations.hpp"
#include "libs/os/shell/prompt.hpp"
#include "libs/os/shell/prompt_refusals.hpp"
#include "libs/os/shell/quoting.hpp"
#include "libs/os/shell/reading.hpp"
#include "libs/os/shell/scanning.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim {

struct Builtins {
  // The number after `exit`, `return`, `break` or `shift`; nothing after an error.
  static std::optional<int> number(Shell& shell, const Words& line, int otherwise) {
    if (line.size() == 1) return otherwise;
    int value = 0;
    const bool is_code = shell.is_bash() && (line[0] == "exit" || line[0] == "return");
    const char* end = line[1].data() + line[1].size();
    if (std::from_chars(line[1].data(), end, value).ptr == end && (value >= 0 || is_code) && !line[1].empty())
      return value;
    shell.abort(fmt::format("{}: Illegal number: {}", line[0], line[1]));
    return std::nullopt;
  }

  static int exit(Shell& shell, const Words& line) {
    if (shell.is_bash() && line[0] == "return" && shell.calls_.empty())
      return shell.fail(shell.error_prefix() + "return: can only `return' from a function or sourced script", 2);
    if (line.size() == 1) shell.process().rest_on(shell.status_guess_);
    if (auto status = number(shell, line, shell.status_)) {
      shell.status_ = *status & 0xff;
      shell.jump_ = line[0] == "exit" ? Shell::Jump::kExit : Shell::Jump::kReturn;
    }
    return shell.status_;
  }

  static int leave_loop(Shell& shell, const Words& line) {
    auto levels = number(shell, line, 1);
    if (!levels || shell.loops_ == 0) return 0;
    shell.status_ = 0;
    shell.jump_levels_ = std::clamp(*levels, 1, shell.loops_);
    shell.jump_ = line[0] == "break" ? Shell::Jump::kBreak : Shell::Jump::kContinue;
    return 0;
  }

  static int eval(Shell& shell, const Words& line) {
    std::string text;
    for (std::size_t i = 1; i < line.size(); ++i) text += line[i] + " ";
    if (shell.process().guess) shell.unset_guess_ = shell.process().guess;
    if (std::ranges::all_of(text, is_space)) return 0;
    shell.play_text(text);
    return shell.status_;
  }

  static int source(Shell& shell, const Words& line) {
    if (line.size() < 2) return 0;
    if (!shell.has_file(line[1]) || shell.has_folder(line[1])) {
      if (shell.kind_ == ShellKind::kBusybox)
        return shell.abort(fmt::format("{}: can't open '{}': {}", line[0], line[1], kNoSuchFile)), 2;
      if (shell.kind_ == ShellKind::kBash) {
        return shell.fail(fmt::format("{}{}: No such file or directory", shell.error_prefix(), line[1]));
      }
      bool is_path = line[1].contains('/');
      shell.abort(is_path ? fmt::format("{}: cannot open {}: No such file", line[0], line[1])
                          : fmt::format("{}: {}: not found", line[0], line[1]));
      return 2;
    }
    shell.status_ = 0;
    if (!shell.is_text_known(line[1])) {
      shell.container().has_unknown_functions = true;
      assume(shell.process(), fmt::format("{} is assumed to define the functions that the script calls", line[1]));
    }
    const bool has_arguments = line.size() > 2 && shell.kind_ != ShellKind::kDash;
    Words parameters(line.begin() + 1, line.end());
    parameters[0] = shell.variable("0");
    if (has_arguments) std::swap(shell.scope_.parameters, parameters);
    if (shell.is_bash()) shell.calls_.push_back({"source", line[1].substr(0, kMaxPathBytes), shell.line_});
    const std::string text = shell.text_of_file(line[1]);
    if (shell.process().guess) shell.unset_guess_ = shell.process().guess;
    shell.play_text(text, Shell::Text::kFile);
    if (shell.is_bash() && !shell.calls_.empty()) shell.calls_.pop_back();
    if (has_arguments) std::swap(shell.scope_.parameters, parameters);
    if (shell.jump_ == Shell::Jump::kReturn) shell.jump_ = Shell::Jump::kNone;
    return shell.status_;
  }

  static int exec(Shell& shell, const Words& line) {
    const Words command = CommandLine(shell, line).operands;
    if (command.empty()) return 0;
    if (!shell.has_program(command[0])) {
      shell.abort(fmt::format("exec: {}: not found", command[0]), 127);
      return 127;
    }
    shell.is_program_ = true;  // so that no function or builtin has that name
    return shell.run(command, true);
  }

  // A value as `set` lists it, so that the shell can read it again.
  static std::string listed_value(const Shell& shell, const std::string& value) {
    if (shell.is_bash()) return value.empty() || with_backslashes(value) == value ? value : in_single_quotes(value);
    return "'" + replace_all(value, "'", R"('"'"')") + "'";
  }

  static int set(Shell& shell, const Words& line) {
    auto& scope = shell.scope_;
    if (line.size() == 1) {
      for (const auto& [name, one] : scope.variables) {
        const std::string text = one.array ? declaration_of(name, one) : "";
        if (one.array && !one.is_unset) shell.print(text.substr(text.find(' ', sizeof "declare") + 1) + "\n");
        if (!one.array && !one.is_unset) shell.print(name + "=" + listed_value(shell, one.value) + "\n");
      }
    }
    if (shell.is_bash() && line.size() == 2 && (line[1] == "-o" || line[1] == "+o")) {
      Words listing = {"shopt", line[1] == "-o" ? "-o" : "-op"};
      listing.insert(listing.end(), kSetOptions.begin(), kSetOptions.end());
      return find_bash_builtin("shopt")(shell, listing), 0;
    }
    for (std::size_t i = 1; i < line.size(); ++i) {
      const std::string& word = line[i];
      bool is_option = word.size() > 1 && (word[0] == '-' || word[0] == '+') && word != "--";
      if (!is_option) {
        Words parameters(line.begin() + static_cast<std::ptrdiff_t>(i + (word == "--" ? 1 : 0)), line.end());
        parameters.insert(parameters.begin(), scope.parameters.empty() ? shell.name_ : scope.parameters[0]);
        scope.parameters = std::move(parameters);
        shell.count_scope_bytes();
        break;
      }
      for (char letter : word.substr(1)) {
        std::string name(1, letter);
        if (letter == 'o' && i + 1 < line.size()) name = line[++i];
        if (!shell.set_option(name, word[0] == '-')) {
          const std::string text = fmt::format("set: Illegal option {}{}{}", letter == 'o' ? "-o " : word.substr(0, 1),
                                               name, name == "pipefail" ? "" : ", or one that is not simulated");
          shell.is_bash() ? void(shell.fail(shell.error_prefix() + text)) : shell.abort(text);
          return 2;
        }
      }
    }
    return 0;
  }

  static int unset(Shell& shell, const Words& line) {
    if (shell.is_bash()) return play_bash_unset(shell, line);
    bool is_function = line.size() > 1 && line[1] == "-f";
    for (std::size_t i = 1; i < line.size(); ++i) {
      if (is_function) {
        shell.scope_.functions.erase(line[i]);
      } else if (auto it = shell.scope_.variables.find(line[i]); it != shell.scope_.variables.end()) {
        if (it->second.is_fixed) return shell.abort("unset: " + line[i] + ": is read only"), 2;
        shell.scope_.variables.erase(it);
      }
    }
    return 0;
  }

  static int shift(Shell& shell, const Words& line) {
    auto count = number(shell, line, 1);
    auto& parameters = shell.scope_.parameters;
    if (!count) return 2;
    if (static_cast<std::size_t>(*count) >= parameters.size()) {
      if (shell.kind_ == ShellKind::kDash) shell.abort("shift: can't shift that many");
      return shell.kind_ == ShellKind::kDash ? 2 : 1;
    }
    shell.scan(parameters.size());
    parameters.erase(parameters.begin() + 1, parameters.begin() + 1 + *count);
    return 0;
  }

  // export, readonly, local and declare.
  static int declare(Shell& shell, const Words& line) {
    if (shell.is_bash()) return play_declaration(shell, line);
    bool is_export = line[0] == "export", is_fixed = line[0] == "readonly";
    if (line.size() == 1 || line[1] == "-p") {
      for (const auto& [name, one] : shell.scope_.variables) {
        bool is_listed = is_export ? one.is_exported : one.is_fixed;
        if (is_listed) shell.print(fmt::format("{} {}={}\n", line[0], name, listed_value(shell, one.value)));
      }
      return 0;
    }
    for (std::size_t i = 1; i < line.size(); ++i) {
      if (line[i].starts_with('-')) continue;
      auto equals = line[i].find('=');
      std::string name = line[i].substr(0, equals);
      if (!is_variable_name(name)) {
        shell.abort(fmt::format("{}: {}: bad variable name", line[0], name));
        return 2;
      }
      auto old = shell.scope_.variables.find(name);
      bool is_known = old != shell.scope_.variables.end();
      shell.scan(shell.locals_ ? shell.locals_->size() : 0);
      if (!is_export && !is_fixed && shell.locals_ &&
          std::ranges::count(*shell.locals_, name, &Shell::Locals::value_type::first) == 0) {
        shell.local_bytes_ += kTreeBytes + name.size() + shell.variable(name).size();
        shell.locals_->emplace_back(name, is_known ? std::optional(old->second) : std::nullopt);
      }
      if (equals != std::string::npos) shell.assign(name, line[i].substr(equals + 1));
      if (!shell.is_live()) return 2;
      ShellVariable& variable = shell.scope_.variables.try_emplace(name, ShellVariable{.is_unset = true}).first->second;
      (variable.is_unset ? variable.is_for_export : variable.is_exported) |= is_export;
      variable.is_fixed |= is_fixed;
      shell.count_added_bytes(name.size());
    }
    return 0;
  }

  static int trap(Shell& shell, const Words& line) {
    auto& traps = shell.scope_.traps;
    if (line.size() == 1 || (shell.is_bash() && line[1] == "-p")) {
      for (const auto& [number, action] : traps) {
        const std::string_view name = signal_name(number);
        auto is_meant = [&](const std::string& word) { return word == name || signal_number(word) == number; };
        if (line.size() > 2 && std::ranges::none_of(line, is_meant)) continue;
        const bool has_prefix = shell.is_bash() && number > 0 && number < kErrorTrap;
        shell.print(fmt::format("trap -- '{}' {}{}\n", action, has_prefix ? "SIG" : "", name));
      }
      return 0;
    }
    std::size_t first = line[1] == "--" ? 2 : 1;
    if (first == line.size()) return 0;
    bool is_reset = line.size() == first + 1 || line[first] == "-";
    for (std::size_t i = first + (line.size() == first + 1 ? 0 : 1); i < line.size(); ++i) {
      auto number = signal_number(line[i]);
      if (shell.is_bash() && (line[i] == "ERR" || line[i] == "RETURN"))
        number = line[i] == "ERR" ? kErrorTrap : kReturnTrap;
      if (shell.is_bash() && line[i] == "DEBUG") {
        if (!is_reset && refuses_at_prompt(shell, "the trap for DEBUG")) return kRefusalExitCode;
        shell.container().guess("the trap for DEBUG is assumed to have no effect");
        continue;
      }
      if (!number && line[i] == "ERR" && shell.kind_ != ShellKind::kDash) continue;
      if (!number) return shell.fail(fmt::format("trap: {}: bad trap", line[i]));
      traps.erase(*number);
      if (!is_reset) traps[*number] = line[first];
      shell.count_scope_bytes();
      if (*number >= kErrorTrap) continue;
      shell.process().handled[static_cast<std::size_t>(*number)] = !is_reset && !line[first].empty();
      shell.process().ignored[static_cast<std::size_t>(*number)] = !is_reset && line[first].empty();
    }
    return 0;
  }

  static int wait(Shell& shell, const Words& line) {
    const CommandLine options(shell, line);
    return shell.wait_for(options.operands, options.has('n'));
  }

  static int kill(Shell& shell, const Words& given) {
    Words line = given;
    for (auto& word : line) {
      if (auto job = shell.find_job(word)) word = std::to_string(job->id());
    }
    return play_kill(shell, line);
  }

  static std::string folder_without_links(Shell& shell) {
    const auto entry = shell.process().files->look_up(shell.scope_.folder);
    return entry ? entry->path : shell.scope_.folder;
  }

  static int change_folder(Shell& shell, const Words& line) {
    const CommandLine options(shell, line);
    std::string target = options.operands.empty() ? shell.variable("HOME") : options.operands[0];
    if (target == "-") target = shell.variable("OLDPWD");
    const auto folder = shell.find_file(target);
    const bool is_folder = folder && folder->is_folder();
    if (is_folder ? !folder->allows(shell.container().credentials, File::kExecute) : !shell.is_assumed(target)) {
      const auto why = is_folder ? kDenied : shell.why_missing(target);
      if (shell.kind_ == ShellKind::kBash)
        return shell.fail(fmt::format("{}cd: {}: {}", shell.error_prefix(), target, why));
      return shell.fail(fmt::format("{}cd: can't cd to {}{}", shell.error_prefix(), target,
                                    shell.has_busybox() ? concatenated({": ", why}) : ""),
                        2);
    }
    shell.assign("OLDPWD", shell.scope_.folder);
    shell.scope_.folder = shell.absolute(target);
    if (options.has('P')) shell.scope_.folder = folder_without_links(shell);
    shell.assign("PWD", shell.scope_.folder);
    if (line.size() > 1 && line[1] == "-") shell.print(shell.scope_.folder + "\n");
    return 0;
  }

  static int print_folder(Shell& shell, const Words& line) {
    shell.print((CommandLine(shell, line).has('P') ? folder_without_links(shell) : shell.scope_.folder) + "\n");
    return 0;
  }

  // command, type.
  static int command(Shell& shell, const Words& line) {
    bool is_type = line[0] == "type";
    if (is_type && shell.is_bash()) return play_bash_type(shell, line);
    const CommandLine options(shell, line);
    if (!is_type && options.options.empty())
      return options.operands.empty() ? 0 : shell.run_without_functions(options.operands);
    int status = 0;
    for (const auto& name : options.operands) {
      bool is_long = (is_type && options.options.empty()) || options.has('V');
      bool is_function = shell.scope_.functions.contains(name);
      static constexpr std::array<std::string_view, 10> kWords = {"if",    "then", "else", "fi",   "for",
                                                                  "while", "do",   "done", "case", "esac"};
      bool is_word = std::ranges::find(kWords, name) != kWords.end();
      bool is_own = is_word || find_special_builtin(name, shell.kind_) || find_builtin(name, shell.kind_);
      std::string path = shell.program_path(name);
      if (is_function || is_own) {
        shell.print(!is_long ? name + "\n"
                             : name + (is_word       ? " is a shell keyword\n"
                                       : is_function ? " is a shell function\n"
                                                     : " is a shell builtin\n"));
      } else if (shell.has_program(name)) {
        shell.print(!is_long ? path + "\n" : name + " is " + path + "\n");
      } else {
        if (is_long) shell.print(name + ": not found\n");
        status = shell.is_bash() ? 1 : 127;
      }
    }
    return status;
  }

  static int getopts(Shell& shell, const Words& line) {
    if (line.size() < 3) return 2;
    Words all = line.size() > 3 ? Words(line.begin() + 2, line.end()) : shell.scope_.parameters;
    for (const auto& one : all) shell.scan(kBytesOfWord + one.size());
    auto index = static_cast<std::size_t>(std::max<std::int64_t>(whole_number(shell.variable("OPTIND")), 1));
    if (index == 1 && shell.option_at_ == 0) shell.option_at_ = 1;
    auto finish = [&](const std::string& letter, int status) {
      shell.assign(line[2], letter);
      shell.assign("OPTIND", std::to_string(index));
      return status;
    };
    if (index >= all.size() || all[index].size() < 2 || all[index][0] != '-' || all[index] == "--") {
      if (index < all.size() && all[index] == "--") ++index;
      shell.option_at_ = 0;
      return finish("?", 1);
    }
    const std::string& word = all[index];
    std::size_t at = std::clamp<std::size_t>(shell.option_at_, 1, word.size() - 1);
    char letter = word[at];
    std::size_t known = line[1].find(letter);
    bool takes_value = known != std::string::npos && letter != ':' && line[1].substr(known + 1).starts_with(':');
    bool is_last = at + 1 == word.size(), is_quiet = line[1].starts_with(':');
    shell.option_at_ = is_last || takes_value ? 1 : at + 1;
    if (is_last || takes_value) ++index;
    shell.scope_.variables.erase("OPTARG");
    if (known == std::string::npos || letter == ':') {
      if (is_quiet) shell.assign("OPTARG", std::string(1, letter));
      if (!is_quiet) shell.fail(fmt::format("Illegal option -{}", letter));
      return finish("?", 0);
    }
    if (takes_value && is_last && index >= all.size()) {
      if (is_quiet) shell.assign("OPTARG", std::string(1, letter));
      if (!is_quiet) shell.fail(fmt::format("No arg for -{} option", letter));
      return finish(is_quiet ? ":" : "?", 0);
    }
    if (takes_value) shell.assign("OPTARG", is_last ? all[index++] : word.substr(at + 1));
    return finish(std::string(1, letter), 0);
  }

  static int let(Shell& shell, const Words& line) {
    std::int64_t value = 0;
    for (std::size_t i = 1; i < line.size(); ++i) value = shell.calculated(line[i]);
    return value != 0 ? 0 : 1;
  }

  // Shows the limits of containerd.
  static int ulimit(Shell& shell, const Words& line) {
    const CommandLine options(shell, line);
    if (options.operands.empty()) shell.print(options.has('n') ? "1048576\n" : "unlimited\n");
    if (!options.operands.empty() && refuses_at_prompt(shell, "changing a limit")) return kRefusalExitCode;
    if (!options.operands.empty()) shell.container().guess("ulimit is assumed to succeed, and changes nothing");
    return 0;
  }
};

CommandFunction find_special_builtin(std::string_view name, ShellKind kind) {
  static const std::unordered_map<std::string_view, CommandFunction> kAll = {
      {"exit", Builtins::exit},   {"return", Builtins::exit},    {"break", Builtins::leave_loop},
      {"eval", Builtins::eval},   {".", Builtins::source},       {"continue", Builtins::leave_loop},
      {"exec", Builtins::exec},   {"set", Builtins::set},        {"unset", Builtins::unset},
      {"shift", Builtins::shift}, {"export", Builtins::declare}, {"readonly", Builtins::declare},
      {"trap", Builtins::trap},   {"source", Builtins::source},  {":", play_true}};
  auto it = kAll.find(name);
  bool is_known = it != kAll.end() && (kind != ShellKind::kDash || name != "source");
  return is_known ? it->second : nullptr;
}

CommandFunction find_builtin(std::string_view name, ShellKind kind) {
  static constexpr std::array<std::string_view, 4> kUnknownToDash = {"[[", "let", "declare", "typeset"};
  static const std::unordered_map<std::string_view, CommandFunction> kAll = {{"local", Builtins::declare},
                                                                             {"declare", Builtins::declare},
                                                                             {"typeset", Builtins::declare},
                                                                             {"read", play_read},
                                                                             {"wait", Builtins::wait},
                                                                             {"kill", Builtins::kill},
                                                                             {"cd", Builtins::change_folder},
                                                                             {"pwd", Builtins::print_folder},
                                                                             {"command", Builtins::command},
                                                                             {"type", Builtins::command},
                                                                             {"getopts", Builtins::getopts},
                                                                             {"let", Builtins::let},
                                                                             {"umask", play_umask},
                                                                             {"ulimit", Builtins::ulimit},
                                                                             {"alias", play_alias},
                                                                             {"hash", play_true},
                                                                             {"jobs", play_true},
                                                                             {"unalias", play_unalias},
                                                                             {"echo", play_echo},
                                                                             {"printf", play_printf},
                                                                             {"test", play_test},
                                                                             {"[", play_test},
                                                                             {"[[", play_test},
                                                                             {"true", play_true},
                                                                             {"false", play_false}};
  if (kind == ShellKind::kDash && std::ranges::find(kUnknownToDash, name) != kUnknownToDash.end()) return nullptr;
  if (const auto own = kind == ShellKind::kBash ? find_bash_builtin(name) : nullptr) return own;
  auto it = kAll.find(name);
  return it == kAll.end() ? nullptr : it->second;
}

}  // namespace kubeloop::kubelet_sim
