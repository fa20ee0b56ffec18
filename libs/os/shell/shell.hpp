// The shell of simulated containers. Each process has its own Shell, a copy of its parent's, which is also all that a
// command (commands/) sees of the world. shell.cpp runs scripts, control_flow.cpp lists and loops, jobs.cpp forks,
// simple_command.cpp plays commands, program_start.cpp starts programs, expansion.cpp expands words, redirection.cpp
// reads and writes.
#pragma once
#include <array>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "libs/os/kernel/container.hpp"
#include "libs/os/shell/syntax.hpp"
#include "libs/os/shell/scope_variables.hpp"
#include "libs/os/shell/variables.hpp"

namespace kubeloop::kubelet_sim {

// The body of a process that runs this command line with the variables of its container.
Process::Body command_body(Words line);
// Why the container runtime cannot start that program, in its words: `exec: "x": ...`. Empty if it can.
std::string exec_error(Container& container, const std::string& program);

inline constexpr std::array<std::string_view, 8> kSetOptions = {"allexport", "errexit", "errtrace", "noclobber",
                                                                "noglob",    "nounset", "pipefail", "xtrace"};
inline constexpr int kErrorTrap = 32, kReturnTrap = 33;

// What a script can set.
struct ShellScope {
  ScopeVariables variables;
  std::map<std::string, ShellTree, std::less<>> functions;
  std::map<int, std::string> traps;            // by signal; 0: EXIT; also kErrorTrap and kReturnTrap
  std::set<std::string, std::less<>> options;  // those of `shopt` and `set -o` that are on and have no member below
  std::set<std::string, std::less<>> exported_functions;
  std::map<std::string, std::string, std::less<>> function_files;  // of those that `source` has defined
  Words pushed_folders;
  Words parameters;
  std::string folder = "/";
  int umask = 022;
  bool stops_at_errors = false, stops_at_unset = false, shows_commands = false, has_no_globs = false,
       fails_with_any = false, exports_all = false;  // set -e, -u, -x, -f, -o pipefail, -a
};

class Shell {
 public:
  Shell(Process& process, std::string name);

  // The state (shell.cpp).
  Process& process() const { return *process_; }
  Container& container() const { return process_->container(); }
  ShellScope& scope() { return scope_; }
  ShellKind kind() const { return kind_; }
  bool has_busybox() const;
  // Whether it descends from the container's own command, rather than from a probe, a hook or `kubectl exec`.
  bool is_in_main_session() const;
  std::string error_prefix() const;  // "sh: 1: "
  bool is_bash() const { return kind_ == ShellKind::kBash; }
  bool has_option(std::string_view name) const;  // "errexit", "nullglob"
  std::string variable(std::string_view name) const { return value_of(name).value_or(""); }
  bool has_variable(std::string_view name) const { return value_of(name).has_value(); }
  std::optional<std::string> value_of(std::string_view name) const;  // of an array: its element 0
  std::string separators() const;                                    // $IFS
  void set_variable(const std::string& name, std::string value) { assign(name, std::move(value)); }
  std::int64_t calculated(std::string_view expression);

  // False while `break`, `continue`, `return` or `exit` skips commands.
  bool is_live() const { return jump_ == Jump::kNone; }
  // Uses the CPU time of one command, and returns is_live(). Each round of a loop must call it.
  bool take_step();
  // Counts bytes that the present command keeps until it ends. Too many end the container.
  void use_memory(std::size_t bytes);
  // The same for a program that also frees memory: says how much it keeps in all.
  void set_memory(std::size_t bytes);
  // Uses the CPU time for looking at so many bytes.
  void scan(std::size_t bytes) const { process_->work(kScanCost * static_cast<std::int64_t>(bytes)); }

  // Running commands (simple_command.cpp, jobs.cpp). All return the exit code.
  // Runs a builtin or a function, or waits for a program in a new process.
  int run(const Words& line);
  // This process becomes that program. The caller must return the result at once, since the process may linger.
  int exec(const Words& line);
  // This process becomes a new shell. Without `text`, it reads its commands from its input. `options`: as for `set`.
  int exec_shell(const std::string& name, std::optional<std::string> text, Words parameters,
                 std::string_view options = "");
  // Creates a process with a copy of this shell. Ends this one if there are too many.
  ProcessPointer fork(std::function<int(Shell&)> body);
  bool has_program(std::string_view name) const { return !program_path(name).empty(); }
  std::string program_path(std::string_view name) const;  // empty: there is none

  // Input and output (redirection.cpp).
  void print(std::string_view text) { write(1, text); }
  void write(int descriptor, std::string_view text);
  void write(Stream& stream, std::string_view text);
  // Prints an error and returns the exit code.
  int fail(std::string_view text, int code = 1);
  // With its line break, if it has one. Nothing at the end of the input.
  std::optional<std::string> read_line() { return read_line(*input()); }
  std::optional<std::string> read_line(Stream& stream);
  // The next piece; empty at the end.
  std::string read(Stream& stream, std::size_t limit = kPipeBytes);
  // Fewer bytes only at the end.
  std::string read_exactly(Stream& stream, std::size_t bytes);
  std::string read_all() { return read_all(*input()); }
  std::string read_all(Stream& stream);
  StreamPointer input() const;
  StreamPointer stream_of(std::string_view descriptor) const;  // null if it is not open

  // Files (file_access.cpp). Relative paths begin in the current folder. What changes a file prints an error and
  // returns false if it fails.
  std::string absolute(std::string_view path) const { return absolute_path(scope_.folder, path); }
  FilePointer find_file(std::string_view path, bool follows_link = true) const;
  // kDenied if a folder on the way to `path` is closed to the user; otherwise kNoSuchFile.
  std::string_view why_missing(std::string_view path) const;
  // Of many images nobody knows all files. Where one could be, it is taken to exist, so that real manifests run.
  bool is_assumed(std::string_view path) const;
  bool has_file(std::string_view path) const { return find_file(path) || is_assumed(path); }  // or folder
  bool has_folder(std::string_view path) const;
  bool is_text_known(std::string_view path) const;
  bool is_executable(std::string_view path) const;
  Words names_in(std::string_view folder) const;  // sorted
  FileResult<StreamPointer> open(std::string_view path, Process::Open how = Process::Open::kRead);
  std::string text_of_file(std::string_view path);  // empty if it cannot be read
  bool write_file(std::string_view path, std::string_view text, Process::Open how = Process::Open::kTruncate);
  bool append_file(std::string_view path, std::string_view text) {
    return write_file(path, text, Process::Open::kAppend);
  }
  // These print nothing.
  FileResult<FilePointer> create(std::string_view path, File::Kind kind);
  FileResult<void> make_folders(std::string_view path);  // as `mkdir -p`
  FileResult<void> remove_file(std::string_view path);

 private:
  friend struct Builtins;
  friend struct BashBuiltins;
  friend class Declaration;
  friend class Expander;
  friend class VariableAccess;
  enum class Jump { kNone, kBreak, kContinue, kReturn, kExit, kToPrompt, kToNextLine };
  struct Call {  // of a function, or of `source`
    std::string name, file;
    int line = 0;
  };
  struct Substitution;
  using Locals = std::vector<std::pair<std::string, std::optional<ShellVariable>>>;  // with their outer values

  // shell.cpp
  ShellKind kind_of(std::string_view name) const;
  enum class Text { kWholeProcess, kInput, kFile, kEvaluated };
  void play_text(std::string_view text, Text origin = Text::kEvaluated);
  void play_input();
  std::string prompt() const;
  void report_syntax(const ParsedScript& script);
  void abort(std::string_view text, int code = 2);  // an error that ends the script
  void drop_line(std::string_view text);            // the same, but bash goes on with the next line
  void abort_for_unset(const std::string& name, std::string_view text = "");
  int recovered(int status);  // after a builtin, bash goes on at once
  void assign(const std::string& name, std::string value);
  void count_added_bytes(std::size_t bytes);
  void restore(Locals& locals);
  bool set_option(std::string_view name, bool is_on);
  void count_scope_bytes();

  // special_variables.cpp
  std::optional<std::string> special_value(std::string_view name) const;
  std::shared_ptr<const ShellArray> special_array(std::string_view name) const;

  // control_flow.cpp
  void play(const ShellNode& node);
  void play_last(const ShellNode& node);
  void play_block(const ShellNode& node);
  void play_list(const ShellNode& node);
  void play_and_or(const ShellNode& node);
  void play_if(const ShellNode& node);
  void play_loop(const ShellNode& node);
  void play_for(const ShellNode& node);
  void play_counting(const ShellNode& node);
  void play_calculation(const ShellNode& node);
  void play_timed(const ShellNode& node);
  void play_case(const ShellNode& node);
  void play_condition(const ShellNode& node);
  bool leaves_loop();
  void begin_command(const ShellNode& node);
  void end_command();
  void check_status();
  void descend();

  // guessed_flow.cpp
  void take_branch();
  void leave_branch(const ShellNode& node, const Guess& outer);
  bool gives_up_waiting(const ShellNode& loop, const Guess& outer, WallTime& since);

  // jobs.cpp
  ProcessPointer fork_subshell(ShellTree command);
  int run_child(const ProcessPointer& child);
  void play_pipe(const ShellNode& node);
  void play_background(ShellTree command);
  std::string output_of(ShellTree command);
  int wait_for(const Words& ids, bool is_any_enough);
  ProcessPointer find_job(std::string_view id) const;
  void keep_past_job(ProcessPointer job);
  void run_traps();
  void run_trap(int number);
  int finish();

  // simple_command.cpp, redirection.cpp, file_access.cpp
  void play_simple(const ShellNode& node);
  std::string play_assignment(const Assignment& assignment);
  int run(const Words& line, bool is_last);
  int call_function(ShellTree function, const Words& line);
  bool may_calculate();
  int run_without_functions(const Words& line);
  int exec_script(const std::string& path, Words line);
  bool redirect(const std::vector<Redirect>& redirects);
  StreamPointer open_target(const std::string& arrow, const std::string& target);
  StreamPointer* descriptor_of(const Redirect& redirect, bool is_closing);
  void make_assumed_parent(const std::string& path);

  // substitution.cpp
  std::string substitute_process(const WordPart& part);
  StreamPointer substituted_stream(std::string_view name) const;

  Process* process_;
  std::string name_;
  ShellKind kind_ = ShellKind::kDash;
  ShellScope scope_;
  Locals* locals_ = nullptr;         // of the function that runs
  const ShellNode* last_ = nullptr;  // the process ends after this command, which therefore needs no process of its own

  int status_ = 0, substituted_status_ = 0;  // of the last command, and of the last $(command)
  int line_ = 1;
  Jump jump_ = Jump::kNone;
  int jump_levels_ = 0;  // how many loops `break` or `continue` leaves
  int loops_ = 0;        // around the present command
  int tested_ = 0;       // conditions around it, in which `set -e` does not count
  int depth_ = 0;
  int shell_id_ = 0, last_job_ = 0;  // $$ and $!
  WallTime began_{};
  std::size_t option_at_ = 0;  // of getopts
  bool is_interactive_ = false;
  bool is_program_ = false;  // exec() has replaced the shell
  bool has_write_error_ = false;
  std::vector<ProcessPointer> jobs_;

  Guess branch_guess_;  // without it, the present command might not run, or have other arguments
  Guess status_guess_;  // of $?
  Guess unset_guess_;   // code that is not known has run, and may have set any variable

  // For what bash has beyond dash.
  std::vector<Call> calls_;  // the innermost is last
  std::vector<int> pipe_statuses_;
  std::string script_file_, last_word_, command_text_;        // $BASH_SOURCE, $_ and $BASH_COMMAND
  std::map<std::size_t, AssignedList> declared_lists_;        // of `declare a=(1 2)`, by the number of the argument
  std::map<int, std::size_t> high_descriptors_;               // a process has ten, so "200" stands for a free one
  std::vector<std::shared_ptr<Substitution>> substitutions_;  // of the commands that run
  std::vector<ProcessPointer> outer_jobs_;                    // of the parent
  std::vector<ProcessPointer> past_jobs_;                     // only `wait ID` knows them
  bool has_listeners_ = false;                                // >(command) may still have something to print
  bool is_in_trap_ = false;
  int calculations_ = 0;  // in each other

  std::size_t scope_bytes_ = 0, added_bytes_ = 0;    // of the variables when they were last counted, and since then
  std::size_t local_bytes_ = 0, command_bytes_ = 0;  // of the values that `local` hides, and of the commands that run
  std::shared_ptr<Allocation> code_;                 // for the tree of the present script; its functions keep it
};

// "SIGTERM", "TERM" and "15" -> 15; "EXIT" -> 0. Nothing for other texts.
std::optional<int> signal_number(std::string_view text);
std::string_view signal_name(int number);

}  // namespace kubeloop::kubelet_sim
