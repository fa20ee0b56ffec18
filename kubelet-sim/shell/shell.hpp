// Plays the tree of a script in simulated time. All parts of the simulated shell and all commands work with this class:
// player.cpp plays lists and loops, jobs.cpp pipes, subshells and background commands, simple_command.cpp single
// commands, expansion.cpp words, streams.cpp input and output, container_files.cpp files.
#pragma once
#include <array>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "kubelet-sim/shell/syntax.hpp"
#include "kubelet-sim/shell/timeline.hpp"
#include "kubelet-sim/shell/virtual_files.hpp"

namespace kubeloop::kubelet_sim {

using Words = std::vector<std::string>;

// What a server, a client or a program in another language does (programs.cpp).
struct Effect {
  std::optional<Duration> takes = Duration(0);  // nothing: it runs until it is stopped
  int code = 0;
  std::string output, errors;
  bool is_handling_sigterm = false;
  std::string asks_host;  // it succeeds if that host answers, and nobody here knows
  std::vector<Listener> listeners;
  std::int64_t memory = 0;

  static Effect failed(int code, std::string errors);
  static Effect printing(std::string output);
  static Effect forever();
};

// Where a file descriptor leads.
struct Stream {
  enum class Kind { kNothing, kOutput, kErrors, kFile, kBuffer };
  struct Piece {
    Duration at{};
    std::string text;
  };
  Kind kind = Kind::kNothing;
  std::string path;                   // of a file that is written
  std::vector<Piece> pieces;          // a buffer: a reader gets each piece at its time
  std::size_t piece = 0, offset = 0;  // what has been read of it
  Duration ends_at{};                 // when the reader learns that nothing follows
  bool is_endless = false;            // at the end, the reader waits forever
  bool is_writing_on = false;         // because the writer never stops printing
  bool is_unknown = false;            // nobody knows what a program has printed here
};
using StreamPointer = std::shared_ptr<Stream>;

struct ShellVariable {
  std::string value;
  bool is_exported = false, is_fixed = false;
};

// All that a subshell gets a copy of.
struct ShellScope {
  std::map<std::string, ShellVariable, std::less<>> variables;
  std::map<std::string, ShellTree, std::less<>> functions;
  std::map<std::string, std::string> traps;  // by the signal's name without SIG
  Words parameters;
  std::string folder = "/";
  std::array<StreamPointer, 10> streams;
  bool stops_at_errors = false, stops_at_unset = false, shows_commands = false, has_no_globs = false,
       fails_with_any = false, exports_all = false;  // set -e, -u, -x, -f, -o pipefail, -a
};

class Shell {
 public:
  Shell(const Surroundings& around, std::string name);

  // Each may be called once.
  Timeline play_line(const Words& line);
  Timeline play_typed(std::string_view line, ShellState& state);

  // The state (shell.cpp).
  const Surroundings& around() const { return around_; }
  ShellScope& scope() { return scope_; }
  ShellKind kind() const { return kind_; }
  bool has_busybox() const;
  std::string error_prefix() const;  // "sh: 1: "
  std::string variable(std::string_view name) const;
  bool has_variable(std::string_view name) const;
  void set_variable(const std::string& name, std::string value) { assign(name, std::move(value)); }

  // The course (shell.cpp, simple_command.cpp).
  Duration now() const { return now_; }
  // False once the script has ended or waits forever; then nothing has an effect any more.
  bool is_live() const { return jump_ == Jump::kNone; }
  void pass(Duration time);
  void wait_forever(bool is_handling_sigterm = false);
  // Counts a command. Returns false, and waits forever, if the script has run too many.
  bool has_budget();
  // Somebody looks at the time, so that a loop may end although it changes nothing.
  void look_at_clock();
  // Lets a program's effect happen; returns its exit code.
  int apply(const Effect& effect);
  // Runs a command line; returns its exit code.
  int run(const Words& line);
  // Runs a script in another shell, which gets only the exported variables. `options`: letters as for `set`.
  int run_shell(const std::string& name, std::string_view text, Words parameters, std::string_view options = "");
  // Runs the command for at most this time. Returns 124 if it takes longer.
  int run_limited(const Words& line, Duration limit);
  std::int64_t calculated(std::string_view expression);

  // Input and output (streams.cpp).
  void print(std::string_view text) { write(1, text); }
  void print_forever(std::string_view text);  // again and again
  void write(int descriptor, std::string_view text);
  // Prints an error and returns the exit code.
  int fail(std::string_view text, int code = 1);
  // With its line break, if it has one. Nothing at the end of the input.
  std::optional<std::string> read_line();
  std::string read_all();
  std::string read_bytes(std::size_t count);
  // The beginning of what /dev/zero or /dev/urandom contains; empty for other paths.
  std::string endless_text(std::string_view path) const;
  // Whether a program whose output nobody knows writes the input.
  bool has_unknown_input() const { return scope_.streams[0] && scope_.streams[0]->is_unknown; }
  void print_unknown_text();
  // Prints what is added to the files from now on, forever.
  void follow_files(const Words& files);

  // Files (container_files.cpp). Relative paths begin in the current folder.
  std::string absolute(std::string_view path) const;
  bool has_file(std::string_view path) const;  // or folder
  bool has_folder(std::string_view path) const;
  // Whether it came with a volume or was written by a command.
  bool has_added_file(std::string_view path) const;
  bool is_text_known(std::string_view path) const;
  std::string text_of_file(std::string_view path) const;
  Words names_in(std::string_view folder) const;  // sorted
  // Why a file cannot be written, in the words of the C library; empty if it can.
  std::string reason_against_writing(std::string_view path) const;
  void write_file(std::string_view path, std::string text);
  void append_file(std::string_view path, std::string_view text);
  void remove_file(std::string_view path);
  void make_folder(std::string_view path);
  bool is_executable(std::string_view path) const;
  void set_executable(std::string_view path, bool is_executable);

  // Programs and servers.
  bool has_program(std::string_view name) const;
  // From now on, the container contains every program.
  void install_programs() { out_.has_installed = true; }
  bool has_installed() const { return out_.has_installed || (around_.main && around_.main->has_installed); }
  // The listeners at this time, of the container's own command too.
  std::vector<Listener> listeners() const;

 private:
  friend struct Builtins;
  friend class Expander;
  enum class Jump { kNone, kBreak, kContinue, kReturn, kExit, kForever };
  using Locals = std::vector<std::pair<std::string, std::optional<ShellVariable>>>;  // with their outer values
  struct Job {                                                                       // a command in the background
    int id = 0;
    std::optional<Duration> ends_at;
    int status = 0;
    std::size_t from = 0, to = 0;                       // what it has printed
    std::size_t first_listener = 0, last_listener = 0;  // its servers
  };
  struct Follower {
    std::string path;
    Duration from{};
    bool is_error = false;
  };

  // shell.cpp
  ShellKind kind_of(std::string_view name) const;
  Timeline finish();
  void play_text(std::string_view text);
  void report_syntax(const ParsedScript& script);
  void abort(std::string_view text, int code = 2);  // an error that ends the shell
  void use_memory(std::size_t bytes);               // ends a script that uses too much

  // player.cpp
  void play(const ShellNode& node);
  void play_block(const ShellNode& node);
  void play_list(const ShellNode& node);
  void play_and_or(const ShellNode& node);
  void play_if(const ShellNode& node);
  void play_loop(const ShellNode& node);
  void play_for(const ShellNode& node);
  void play_case(const ShellNode& node);
  void play_condition(const ShellNode& node);
  bool leaves_loop();
  void check_status();
  std::size_t fingerprint() const;
  bool is_later_different(Duration from) const;

  // jobs.cpp
  void play_pipe(const ShellNode& node);
  void play_background(const ShellNode& node);
  void in_subshell(const std::function<void()>& action);
  std::string output_of(const ShellNode& command);
  void run_trap(const std::string& signal);
  void take_signal(const std::string& signal, int number);
  int wait_for(const Words& ids);
  bool kill_job(std::string_view id, int signal);

  // simple_command.cpp
  void play_simple(const ShellNode& node);
  int call_function(ShellTree function, const Words& line);
  int run_without_functions(const Words& line);
  bool set_option(std::string_view name, bool is_on);
  void assign(const std::string& name, std::string value);

  // streams.cpp, container_files.cpp
  bool redirect(const std::vector<Redirect>& redirects);
  StreamPointer open(const std::string& arrow, const std::string& target);
  const FileChange* change_by_main(const std::string& path) const;

  Surroundings around_;
  std::string name_;
  ShellKind kind_ = ShellKind::kDash;
  Timeline out_;
  VirtualFiles files_;
  std::set<std::string> executables_;
  ShellScope scope_;
  Locals* locals_ = nullptr;  // of the function that runs

  Duration now_{};
  int status_ = 0, substituted_status_ = 0;  // of the last command, and of the last $(command)
  int line_ = 1;
  Jump jump_ = Jump::kNone;
  int jump_levels_ = 0;  // how many loops `break` or `continue` leaves
  int loops_ = 0;        // around the present command
  int tested_ = 0;       // conditions around it, in which `set -e` does not count
  int depth_ = 0;
  int process_ = 0;            // $$; 0: no shell runs yet
  std::size_t option_at_ = 0;  // of getopts
  mutable std::uint32_t random_ = 1;
  bool is_typed_ = false, has_aborted_ = false;  // somebody types the lines, so that errors do not end the shell
  bool traps_sigterm_ = false;

  std::int64_t steps_ = 0;
  std::size_t memory_ = 0;
  mutable std::size_t read_ = 0;
  bool is_out_of_budget_ = false;
  int least_rounds_ = 0;  // how far endless loops are played, because somebody reads what they print or may kill them
  std::size_t written_ = 0;
  bool is_writing_on_ = false;  // what waits forever would have printed more
  std::string asked_host_;
  Duration looked_at_clock_{-1};

  std::vector<Job> jobs_;
  int job_ = 0, last_job_ = 0;
  bool may_kill_ = false;
  std::size_t complete_ = 0;  // the entries of out_.printed before that one get no more text
  std::vector<Follower> followers_;
};

// Any other program (programs.cpp).
Effect run_program(Shell& shell, const Words& line);
// A shell or a language without a script: it waits for what somebody types, or ends at once if nobody can.
Effect run_interactive(const Shell& shell);

// The variables of a container, with those in their values replaced.
std::map<std::string, std::string, std::less<>> variables_of(const api::Container& container);

std::int64_t user_of(const Surroundings& around);

// What takes longer never ends. Sums of such times stay far below what a Duration can hold.
inline constexpr Duration kLongestRun = std::chrono::hours(24 * 3650);

// "5", "1.5", "5s", "2m", "1h" or "1d", at most kLongestRun. Nothing for "infinity" and invalid text.
std::optional<Duration> sleep_length(std::string text);

// "/usr/bin/env" -> "env".
std::string_view base_name(std::string_view path);

}  // namespace kubeloop::kubelet_sim
