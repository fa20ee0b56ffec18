// Plays shopt, pushd, popd, dirs, builtin, caller, compgen, disown, jobs and hash, and the unset and type of bash.
#include "libs/os/shell/bash_builtins.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <unordered_map>

#include "libs/base/text.hpp"
#include "libs/os/shell/counted_bytes.hpp"
#include "libs/os/shell/expansion.hpp"
#include "libs/os/shell/prompt.hpp"
#include "libs/os/shell/prompt_refusals.hpp"
#include "libs/os/shell/reading.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::string_view kSimulatedShellOptions =
    "dotglob extglob failglob globstar inherit_errexit lastpipe nocaseglob nocasematch nullglob";
// These concern only the typing at a prompt.
constexpr std::string_view kTypingShellOptions =
    "cdspell checkhash checkjobs checkwinsize cmdhist complete_fullquote direxpand dirspell expand_aliases "
    "force_fignore histappend histreedit histverify hostcomplete lithist mailwarn no_empty_cmd_completion progcomp "
    "progcomp_alias promptvars";
constexpr std::string_view kOtherShellOptions =
    "assoc_expand_once autocd cdable_vars compat31 compat32 compat40 compat41 compat42 compat43 compat44 execfail "
    "extdebug extquote globasciiranges globskipdots gnu_errfmt huponexit interactive_comments localvar_inherit "
    "localvar_unset login_shell noexpand_translation patsub_replacement restricted_shell shift_verbose sourcepath "
    "varredir_close xpg_echo";
constexpr std::string_view kBashKeywords =
    "! [[ ]] case do done elif else esac fi for function if in then time until while { }";

bool is_among_names(std::string_view names, std::string_view name) {
  return std::ranges::count(split(names, ' '), name) > 0;
}

int builtin_complaint(Shell& shell, const Words& line, std::string_view text) {
  return shell.fail(fmt::format("{}{}: {}", shell.error_prefix(), line[0], text));
}

}  // namespace

struct BashBuiltins {
  static int shopt(Shell& shell, const Words& line) {
    CommandLine options(shell, line);
    const bool is_changed = (options.has('s') || options.has('u')) && !options.operands.empty();
    if (options.operands.empty()) {
      for (const auto name : split(kSimulatedShellOptions, ' ')) options.operands.emplace_back(name);
    }
    int status = 0;
    for (const auto& name : options.operands) {
      const bool is_on = shell.has_option(name), is_simulated = is_among_names(kSimulatedShellOptions, name);
      const bool is_other = is_among_names(kOtherShellOptions, name);
      shell.take_step();
      if (!options.has('o') && !is_simulated && !is_other && !is_among_names(kTypingShellOptions, name)) {
        status = builtin_complaint(shell, line, name + ": invalid shell option name");
      } else if (is_changed && options.has('o')) {
        if (!shell.set_option(name, options.has('s')))
          status = builtin_complaint(shell, line, name + ": invalid option name");
      } else if (is_changed && is_other && refuses_at_prompt(shell, "the option " + name + " of bash")) {
        status = kRefusalExitCode;
      } else if (is_changed) {
        options.has('s') ? void(shell.scope_.options.insert(name)) : void(shell.scope_.options.erase(name));
        if (!is_simulated)
          shell.container().guess(fmt::format("the option {} of bash is assumed to have no effect", name));
      } else {
        if (!is_on && line.back() == options.operands.back()) status = 1;
        if (options.has('q')) continue;
        const char* command = options.has('o') ? (is_on ? "set -o" : "set +o") : is_on ? "shopt -s" : "shopt -u";
        shell.print(options.has('p') ? fmt::format("{} {}\n", command, name)
                                     : fmt::format("{:<15}\t{}\n", name, is_on ? "on" : "off"));
      }
    }
    return status;
  }

  static int unset(Shell& shell, const Words& line) {
    const CommandLine options(shell, line);
    VariableAccess access(shell);
    auto& variables = shell.scope_.variables;
    int status = 0;
    for (const auto& name : options.operands) {
      const auto place = options.has('f') ? std::nullopt : access.place_of(name);
      if (!place || (!options.has('v') && !variables.contains(place->name))) {
        shell.scope_.functions.erase(name);
        shell.scope_.function_files.erase(name);
      } else if (!options.has('n')) {
        access.unset(*place);
      } else if (const auto found = variables.find(name); found != variables.end() && found->second.is_reference) {
        variables.erase(found);
      }
      status = shell.recovered(status);
    }
    return status;
  }

  static int list_folders(Shell& shell, const Words& /*line*/) {
    const std::string home = shell.variable("HOME");
    auto shown = [&](const std::string& path) {
      return home.size() > 1 && is_within(path, home) ? "~" + path.substr(home.size()) : path;
    };
    std::string text = shown(shell.scope_.folder);
    const Words& pushed = shell.scope_.pushed_folders;
    for (auto folder = pushed.rbegin(); folder != pushed.rend(); ++folder) text += " " + shown(*folder);
    shell.scan(text.size());
    shell.print(text + "\n");
    return 0;
  }

  // pushd and popd.
  static int change_folders(Shell& shell, const Words& line) {
    const Words operands = CommandLine(shell, line).operands;
    Words& pushed = shell.scope_.pushed_folders;
    const bool goes_back = line[0] == "popd" || operands.empty();
    if (goes_back && pushed.empty()) return builtin_complaint(shell, line, "directory stack empty");
    const std::string before = shell.scope_.folder;
    if (find_builtin("cd", ShellKind::kBash)(shell, {"cd", "--", goes_back ? pushed.back() : operands[0]}) != 0)
      return 1;
    if (goes_back) pushed.pop_back();
    if (line[0] == "pushd") pushed.push_back(before);
    shell.count_added_bytes(before.size());
    return list_folders(shell, line);
  }

  static int builtin(Shell& shell, const Words& line) {
    if (line.size() < 2) return 0;
    if (!find_special_builtin(line[1], shell.kind_) && !find_builtin(line[1], shell.kind_))
      return builtin_complaint(shell, line, line[1] + ": not a shell builtin");
    shell.use_memory(line.size() * kBytesOfWord);
    return shell.run_without_functions({line.begin() + 1, line.end()});
  }

  static int caller(Shell& shell, const Words& line) {
    const auto frame = static_cast<std::size_t>(line.size() > 1 ? whole_number(line[1]) : 0);
    auto element = [&](const char* name, std::size_t index) {
      return VariableAccess(shell).get({name, std::to_string(index)});
    };
    const auto file = frame < shell.calls_.size() ? element("BASH_SOURCE", frame + 1) : std::nullopt;
    if (!file) return 1;
    const std::string function = line.size() > 1 ? element("FUNCNAME", frame + 1).value_or("main") + " " : "";
    shell.print(fmt::format("{} {}{}\n", element("BASH_LINENO", frame).value_or("0"), function, *file));
    return 0;
  }

  // Lists the names of variables (-v), exported ones (-e), functions (-A function) or files (-G PATTERN).
  static int compgen(Shell& shell, const Words& line) {
    const CommandLine options(shell, line);
    const std::string what = options.value('A'), prefix = options.operands.empty() ? "" : options.operands[0];
    const bool has_exported = options.has('e') || what == "export", has_all = options.has('v') || what == "variable";
    Words names;
    for (const auto& [name, variable] : shell.scope_.variables) {
      if ((has_all && !variable.is_unset) || (has_exported && variable.is_exported)) names.push_back(name);
    }
    for (const auto& function : shell.scope_.functions) {
      if (what == "function") names.push_back(function.first);
    }
    if (options.has('G')) {
      ShellWord pattern(1);
      pattern[0].text = options.value('G');
      for (auto& path : Expander(shell).fields({pattern})) {
        if (shell.find_file(path, false)) names.push_back(std::move(path));
      }
    }
    add_words(names, options.value('W'), ' ');
    shell.scan(20 * (shell.scope_.variables.copied().size() + shell.scope_.functions.size()));
    std::erase_if(names, [&](const std::string& name) { return !name.starts_with(prefix); });
    for (const auto& name : names) shell.print(name + "\n");
    return names.empty() ? 1 : 0;
  }

  // Lists those that run. A subshell sees the jobs of its parent, for `kill $(jobs -p)`.
  static int jobs(Shell& shell, const Words& line) {
    const bool shows_ids = CommandLine(shell, line).has('p');
    int number = 0;
    for (const auto& job : std::vector(shell.jobs_.empty() ? shell.outer_jobs_ : shell.jobs_)) {
      shell.scan(10);
      ++number;
      if (job->exit_code()) continue;
      shell.print(shows_ids ? fmt::format("{}\n", job->id())
                            : fmt::format("[{}]   {:<24}{} &\n", number, "Running", fmt::join(job->line, " ")));
    }
    return 0;
  }

  // Waits for the job, which Ctrl-C then reaches.
  static int foreground(Shell& shell, const Words& line) {
    const std::string id = line.size() > 1 ? line[1] : "%";
    const auto job = shell.find_job(id.starts_with('%') ? id : "%" + id);
    if (!job || job->exit_code()) return builtin_complaint(shell, line, (id == "%" ? "current" : id) + ": no such job");
    shell.print(fmt::format("{}\n", fmt::join(job->line, " ")));
    job->ignored.reset(SIGINT);
    return shell.wait_for({std::to_string(job->id())}, false);
  }

  static int hash(Shell& shell, const Words& line) {
    int status = 0;
    const CommandLine options(shell, line);
    for (const auto& name : options.operands) {
      if (!shell.has_program(name) && !shell.scope_.functions.contains(name) && !find_builtin(name, shell.kind_))
        status = builtin_complaint(shell, line, name + ": not found");
    }
    return status;
  }

  static int disown(Shell& shell, const Words& line) {
    const CommandLine options(shell, line);
    if (options.has('a')) shell.jobs_.clear();
    if (options.options.empty() && options.operands.empty() && !shell.jobs_.empty()) shell.jobs_.pop_back();
    for (const auto& id : options.operands) std::erase(shell.jobs_, shell.find_job(id));
    return 0;
  }
};

int play_bash_unset(Shell& shell, const Words& line) {
  return BashBuiltins::unset(shell, line);
}

int play_bash_type(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  int status = 0;
  for (const auto& name : options.operands) {
    const std::string path = shell.program_path(name);
    std::string kind = path.empty() ? "" : "file";
    if (!options.has('P')) {
      if (find_special_builtin(name, shell.kind()) || find_builtin(name, shell.kind())) kind = "builtin";
      if (shell.scope().functions.contains(name)) kind = "function";
      if (is_among_names(kBashKeywords, name)) kind = "keyword";
    }
    if (kind.empty()) {
      status = options.options.empty() ? builtin_complaint(shell, line, name + ": not found") : 1;
    } else if (options.has('t')) {
      shell.print(kind + "\n");
    } else if (options.has('p') || options.has('P')) {
      if (kind == "file") shell.print(path + "\n");
    } else {
      shell.print(fmt::format("{} is {}\n", name,
                              kind == "file"       ? path
                              : kind == "function" ? "a function"
                                                   : "a shell " + kind));
    }
  }
  return status;
}

CommandFunction find_bash_builtin(std::string_view name) {
  static const std::unordered_map<std::string_view, CommandFunction> kAll = {{"shopt", BashBuiltins::shopt},
                                                                             {"mapfile", play_mapfile},
                                                                             {"readarray", play_mapfile},
                                                                             {"pushd", BashBuiltins::change_folders},
                                                                             {"popd", BashBuiltins::change_folders},
                                                                             {"dirs", BashBuiltins::list_folders},
                                                                             {"builtin", BashBuiltins::builtin},
                                                                             {"caller", BashBuiltins::caller},
                                                                             {"compgen", BashBuiltins::compgen},
                                                                             {"complete", play_true},
                                                                             {"history", play_history},
                                                                             {"jobs", BashBuiltins::jobs},
                                                                             {"fg", BashBuiltins::foreground},
                                                                             {"hash", BashBuiltins::hash},
                                                                             {"disown", BashBuiltins::disown}};
  const auto found = kAll.find(name);
  return found == kAll.end() ? nullptr : found->second;
}

}  // namespace kubeloop::kubelet_sim
