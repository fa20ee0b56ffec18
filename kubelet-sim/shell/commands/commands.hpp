// The commands that the simulated shell knows. Each prints to the shell, reads from it, and returns its exit code.
// A command that is no builtin is the last thing that its process does, so it may linger or exec another one.
#pragma once
#include <string_view>

#include "kubelet-sim/shell/shell.hpp"

namespace kubeloop::kubelet_sim {

using Command = int(Shell& shell, const Words& line);
using CommandFunction = Command*;

// Programs that work with text, files and time (commands.cpp lists them). Null for others.
CommandFunction find_command(std::string_view name);

// Parts of the shell itself (builtins.cpp). The special ones come before functions, the others after them.
CommandFunction find_special_builtin(std::string_view name, ShellKind kind);
CommandFunction find_builtin(std::string_view name, ShellKind kind);

// The options and operands of a command line: "-n 5 -rk2 file". `with_value` lists the letters that take a value.
struct CommandLine {
  CommandLine(const Words& line, std::string_view with_value);
  bool has(char letter) const { return options.contains(letter); }
  // The last value of that option, or `otherwise`.
  std::string value(char letter, std::string otherwise = "") const;

  std::multimap<char, std::string> options;
  Words operands;
};

// For programs with long options. The value in "--port 80", "--port=80" or "-p80".
std::string_view option_value(const Words& line, std::initializer_list<std::string_view> options,
                              std::string_view otherwise = "");
// Whether an argument contains that text.
bool has_word(const Words& line, std::string_view part);

// Calls `use` for each of the files, else for the input. Returns 1 if a file cannot be read.
int for_each_input(Shell& shell, const Words& line, const Words& files, const std::function<void(Stream&)>& use);
// Prints the stream piece by piece, at most `limit` bytes. Returns their number.
std::size_t print_stream(Shell& shell, Stream& stream, std::size_t limit = SIZE_MAX);
// Calls `use` for each line of the files, else of the input, without its line break. Returns 1 if a file is missing.
int for_each_line(Shell& shell, const Words& line, const Words& files,
                  const std::function<void(std::string&& text, bool has_end)>& use);

// "NAME: FILE: No such file or directory", in the words of the system. Returns 1.
int report_missing(Shell& shell, const Words& line, const std::string& file);

// For a program that exists but whose work is not simulated: says so on stderr, and returns 0.
int not_simulated(Shell& shell);

// "5", "1.5", "5s", "2m", "1h" or "1d", at most kLongestRun. Nothing for "infinity" and invalid text.
std::optional<Duration> sleep_length(std::string text);
std::int64_t whole_number(std::string_view text);  // at its beginning; 0 if there is none

// text_commands.cpp
Command play_cat, play_head, play_tail, play_tee, play_wc, play_tac, play_rev, play_nl, play_cut, play_tr, play_paste,
    play_fold;
// sorting.cpp
Command play_sort, play_uniq;
// grep.cpp, sed.cpp, awk.cpp
Command play_grep, play_sed, play_awk;
// printing.cpp
Command play_echo, play_printf, play_seq, play_yes, play_basename, play_dirname, play_base64;
// comparing.cpp
Command play_checksum, play_diff;
// test_command.cpp
Command play_test, play_expr;
// file_commands.cpp
Command play_ls, play_touch, play_rm, play_rmdir, play_mkdir, play_copy, play_chmod, play_mktemp, play_readlink,
    play_stat, play_find, play_dd;
// tar.cpp
Command play_tar;
// system_commands.cpp
Command play_true, play_false, play_sleep, play_date, play_hostname, play_id, play_whoami, play_nproc, play_uname,
    play_install, play_top, play_which;
// wrappers.cpp: programs that run another command
Command play_shell, play_env, play_wrapper, play_timeout, play_xargs, play_chroot;
// process_commands.cpp
Command play_ps, play_kill, play_find_process;
// kubelet-sim/clients/
Command play_curl, play_wget, play_netcat, play_telnet, play_nslookup, play_dig, play_host, play_getent, play_ping,
    play_netstat, play_ip, play_ifconfig, play_database_client;
// programs.cpp: any program that find_command() does not know
Command play_program;

}  // namespace kubeloop::kubelet_sim
