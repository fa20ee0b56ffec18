// The commands that the simulated shell knows. Each prints to the shell, reads from it, and returns its exit code.
// A command that is no builtin is the last thing that its process does, so it may linger or exec another one.
#pragma once
#include <string_view>

#include "libs/os/shell/shell.hpp"

namespace kubeloop::kubelet_sim {

// Parts of the shell itself (builtins.cpp). The special ones come before functions, the others after them.
CommandFunction find_special_builtin(std::string_view name, ShellKind kind);
CommandFunction find_builtin(std::string_view name, ShellKind kind);

// The options and operands of a command line: "-n 5 -rk2 file". An option goes by its name in Programs::find_options.
struct CommandLine {
  // Ends the process for --help, and for an option that the program does not declare.
  CommandLine(Shell& shell, const Words& line);

  bool has(std::string_view name) const;
  Words values(std::string_view name) const;
  std::string value(std::string_view name, std::string otherwise = "") const;  // the last one
  Duration seconds(std::string_view name, Duration otherwise) const;           // `otherwise` for 0, too
  bool has(char letter) const { return has({&letter, 1}); }
  Words values(char letter) const { return values({&letter, 1}); }
  std::string value(char letter, std::string otherwise = "") const { return value({&letter, 1}, std::move(otherwise)); }

  std::vector<std::pair<std::string, std::string>> options;  // names and values, in the order of the line
  Words operands;
};
// A builtin must not end the shell, so this comes before it. Returns an exit code if it has printed help or a refusal.
std::optional<int> check_builtin_options(Shell& shell, const Words& line);
// For what a row of options cannot declare: ends the process with "PROGRAM: WHAT is unknown or not simulated".
[[noreturn]] void refuse_unknown(Shell& shell, std::string_view program, std::string_view what);

// For servers, whose flags are not all known. The value in "--port 80", "--port=80" or "-p80".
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

// For a program that exists but whose work is not simulated: says so on stderr, and returns 0; on a node, 1.
int not_simulated(Shell& shell);

// "5", "1.5", "5s", "2m", "1h" or "1d", at most kLongestRun. Nothing for "infinity" and invalid text.
std::optional<Duration> sleep_length(std::string text);
std::int64_t whole_number(std::string_view text);  // at its beginning; 0 if there is none
std::int64_t first_number(std::string_view text);  // anywhere in it; 0 if there is none

// "512", "4k", "1G" or "1MB", at most kMaxByteCount. A sign is ignored.
std::size_t byte_count(std::string_view text);
inline constexpr std::size_t kMaxByteCount = std::size_t{1} << 50;

// "NAME: cannot WHAT 'FILE': PROBLEM", in the words of the system. Returns `code`.
int report_problem(Shell& shell, const Words& line, std::string_view what, const std::string& file,
                   std::string_view problem, int code = 1);
std::string path_below(const std::string& folder, std::string_view name);
bool may_list(const Shell& shell, const File& folder);
// Visits a file and, if `before` returns true, all that is below it. A `path` that ends with a slash is followed even
// without `follows_links`. A directory that may not be read is reported in the name of `program`; then the result is
// false.
using FileVisit = std::function<bool(const std::string& path, File& file, int depth)>;
[[nodiscard]] bool walk_files(Shell& shell, std::string_view program, const std::string& path, const FileVisit& before,
                              const FileVisit& after = nullptr, bool follows_links = false, int depth = 0);
// listing.cpp: the sockets of a node are empty files whose names end with ".sock".
bool is_socket_file(std::string_view path, const File& file);
// What "%letter" means to stat. Ends the process for a letter that is not simulated.
std::string file_property(Shell& shell, const std::string& path, File& file, char letter);

// permissions.cpp. `table` is "/etc/passwd" or "/etc/group". An id without a name is returned as a number.
std::string account_name(Shell& shell, std::string_view table, std::int64_t id);
// Applies "644" or "u+x,go-w". Nothing if the text is invalid.
std::optional<int> changed_mode(int mode, std::string_view change, bool is_folder, int umask = 0);
// dates.cpp: "@1700000000", "2026-01-31 12:00" or "2 days ago". Nothing if the text is invalid.
std::optional<WallTime> parse_date(const std::string& text, WallTime now);

// text_commands.cpp
Command play_cat;
// bytes.cpp
Command play_gzip;
// sorting.cpp
Command play_sort;
// printing.cpp
Command play_echo, play_printf;
// test_command.cpp
Command play_test;
// file_commands.cpp
Command play_copy, play_install_files, play_ln;
// permissions.cpp
Command play_chmod, play_chown, play_umask;
// bc.cpp: pi, rounded to so many digits
std::string digits_of_pi(Shell& shell, std::size_t digits);
// plain_code.cpp: runs a program in Python, JavaScript, Perl or Ruby that only prints literals, sleeps and exits.
// Returns its exit code; nothing, without any effect, for other programs.
std::optional<int> run_plain_code(Shell& shell, std::string_view code, bool print_ends_line);
// system_commands.cpp
Command play_true, play_false, play_free, play_uptime, play_clear;
// What `id` prints about that user.
int print_ids(Shell& shell, const Words& line, const Credentials& who);
// wrappers.cpp: programs that run another command
Command play_shell, play_env, play_wrapper;
// process_commands.cpp
Command play_ps, play_kill;
struct ShownProcess {
  int id = 0, parent = 0;
  std::int64_t user = 0;
  Words line;
};
// What `ps` prints about these processes.
int print_processes(Shell& shell, const Words& line, const std::vector<ShownProcess>& processes);

}  // namespace kubeloop::kubelet_sim
