// What somebody sees who runs a command in a container: kubectl exec. Takes what they type, and says what the command
// prints and when it ends. Knows no connection and no clock: each call says what time it is.
#pragma once
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "kubelet-sim/requests/terminal.hpp"
#include "kubelet-sim/shell/timeline.hpp"
#include "libs/base/time.hpp"

namespace kubeloop::kubelet_sim {

// Plays commands in the container.
class CommandPlayer {
 public:
  virtual ~CommandPlayer() = default;
  // `until`: how long an endless loop is played.
  virtual Timeline run(const std::vector<std::string>& line, const std::string& input, Duration until) = 0;
  virtual Timeline type(std::string_view line, const std::string& shell, ShellState& state, Duration until) = 0;
  // A file has changed now, and stays so in the container.
  virtual void keep(const FileChange& change) = 0;
  // The command has ended. That of a container takes the container with it.
  virtual void end(int code) = 0;
  // What a shell shows when it waits for a line.
  virtual std::string prompt(const std::string& shell, const ShellState& state) const = 0;
};

// What runs at the other end of `kubectl exec` or `kubectl attach`.
class Session {
 public:
  virtual ~Session() = default;
  virtual void receive(std::string_view input, Instant now) = 0;
  virtual void end_input(Instant now) = 0;

  struct Output {
    std::string printed, errors;
    bool empty() const { return printed.empty() && errors.empty(); }
  };
  // What came since the last call.
  virtual Output take_output(Instant now) = 0;
  // When the next output is due, without further input.
  virtual Instant wakes_at() const = 0;
  // At the end, after which nothing is printed: the Status for the client, as JSON.
  virtual std::optional<std::string> final_status() const = 0;
};

// The Status of a command that has ended.
std::string status_of_exit(int code);

// A command that is being played.
struct RunningCommand {
  std::function<Timeline(Duration until)> play;
  Timeline timeline;
  Instant began{};
  Duration played{};                  // how far an endless loop is known
  std::size_t printed = 0, kept = 0;  // of the timeline's lines and file changes
};

struct ExecOptions {
  std::vector<std::string> command;
  bool has_input = false;
  bool has_terminal = false;
};

class ExecSession final : public Session {
 public:
  ExecSession(ExecOptions options, std::shared_ptr<CommandPlayer> player, Instant now);
  // Whether the command is a shell into which somebody can type.
  static bool is_shell(const ExecOptions& options) { return kind_of(options) == Kind::kShell; }

  void receive(std::string_view input, Instant now) override;
  void end_input(Instant now) override;
  Output take_output(Instant now) override;
  Instant wakes_at() const override;
  std::optional<std::string> final_status() const override;

 private:
  // How the command uses its input.
  enum class Kind {
    kShell,   // each line is a command
    kCopy,    // `cat`: it prints it
    kAtEnd,   // it needs all of it first
    kWithout  // it does not read it
  };

  static Kind kind_of(const ExecOptions& options);
  void start(std::function<Timeline(Duration until)> play, Instant now);
  void start_command(Instant now);
  void advance(Instant now);
  bool advance_running(Instant now);
  void start_next_line(Instant now);
  void interrupt();
  void end(int code);
  void print(std::string_view text, bool is_error);

  ExecOptions options_;
  std::shared_ptr<CommandPlayer> player_;
  Kind kind_;
  Terminal terminal_;
  ShellState shell_;
  std::string input_;              // that nobody has used yet
  std::deque<std::string> lines_;  // that were typed while a command ran
  bool is_input_over_ = false;
  std::optional<RunningCommand> running_;
  Output output_;
  std::optional<int> exit_code_;
  std::string start_error_;
};

}  // namespace kubeloop::kubelet_sim
