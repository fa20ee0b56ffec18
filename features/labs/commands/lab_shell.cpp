// Takes the learner to the cluster of a task: with a shell, or with a line to paste. Declared in lab_commands.hpp.
#include <fmt/format.h>
#include <poll.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <cstring>
#include <filesystem>

#include "features/labs/commands/exam-machine/exam_machine.hpp"
#include "features/labs/commands/exam_shell.hpp"
#include "features/labs/commands/lab_commands.hpp"
#include "features/labs/transcripts/typed_commands.hpp"
#include "libs/base/shell_word.hpp"
#include "libs/base/text.hpp"
#include "libs/base/whole_files.hpp"

namespace kubeloop::cli {
namespace {

constexpr int kShellOfferMs = 30'000;

std::string export_line(const lab::Attempt& attempt) {
  return fmt::format("export KUBECONFIG={}; cd {}", shell_word(attempt.kubeconfig()),
                     shell_word(attempt.work_folder()));
}

// A script may have a terminal too. But only an interactive shell gives each command a foreground process group of its
// own, and a command that `ssh -t` or `docker run -t` has started leads its session.
bool is_typed_at_prompt() {
  return isatty(STDOUT_FILENO) == 1 && tcgetpgrp(STDIN_FILENO) == getpid() && getsid(0) != getpid();
}

bool has_input_within(int timeout_ms) {
  pollfd input{.fd = STDIN_FILENO, .events = POLLIN};
  return poll(&input, 1, timeout_ms) > 0;
}

// Lines that were typed ahead are for the learner's shell. The offer expires, so that a sourced script goes on.
bool accepts_shell_offer() {
  if (!is_typed_at_prompt() || has_input_within(0)) return false;
  print_text("\nOpen a shell in which kubectl uses this lab? [Y/n] ");
  std::array<char, 4096> line{};  // the longest that a terminal delivers
  const ssize_t size = has_input_within(kShellOfferMs) ? read(STDIN_FILENO, line.data(), line.size()) : 0;
  if (size <= 0) {
    print_text("\nNo answer, so kubectl does not use the lab yet. `kubeloop lab task --shell` opens its shell.\n");
    return false;
  }
  const std::string reply = to_lower(trim({line.data(), static_cast<std::size_t>(size)}));
  return reply.empty() || reply == "y" || reply == "yes";
}

// Returns only after an error. A startup file of the shell may point KUBECONFIG at a real cluster, so bash sets it
// again afterwards, and the users of other shells are told.
Result<int> become_lab_shell(const LabCall& call, const lab::Attempt& attempt) {
  const std::string shell = environment_value("SHELL", "/bin/sh");
  const bool is_bash = std::filesystem::path(shell).filename() == "bash";
  const std::string rcfile = std::filesystem::path(attempt.kubeconfig()).replace_filename("bashrc");
  const std::string programs = attempt.directory.file("bin");
  if (auto written = write_exam_programs(programs); !written) return failure(written.error());
  if (is_bash) {
    const auto written = write_file(
        rcfile, fmt::format("[ -f ~/.bashrc ] && . ~/.bashrc\n{}\nPATH={}:{}:$PATH\nPS1=\"(lab) $PS1\"\n{}",
                            export_line(attempt), shell_word(programs), shell_word(call.host.bin_dir),
                            exam_completion_script()));
    if (!written) return failure(written.error());
  } else {
    print_text("If your shell's startup files set KUBECONFIG, run: " + export_line(attempt) + "\n");
  }
  setenv("KUBECONFIG", attempt.kubeconfig().c_str(), 1);
  setenv("PATH", (programs + ":" + call.host.bin_dir + ":" + environment_value("PATH", "")).c_str(), 1);
  setenv(kLabShellVariable, "1", 1);
  std::signal(SIGPIPE, SIG_DFL);
  if (chdir(attempt.work_folder().c_str()) == 0)
    execlp(shell.c_str(), shell.c_str(), is_bash ? "--rcfile" : nullptr, rcfile.c_str(), nullptr);
  return failure(500, "InternalError", "cannot start " + shell + ": " + std::strerror(errno));
}

// There, a command that is meant for a node would do harm on the learner's computer.
bool gets_simulated_machine(const lab::Attempt& attempt) {
  const lab::Lab& lab = attempt.lab;
  return attempt.is_in_exam() || attempt.is_reopened() || lab.is_kubeadm || lab.is_killercoda || !lab.nodes.empty() ||
         lab.solution.contains("kubeloop ssh") || lab.task.contains("ssh ");
}

bool is_called_from_exam_machine() {
  return environment_value(kLabShellVariable, "") == kOnExamMachine;
}

}  // namespace

std::string for_learners_shell(const LabCall& call, const std::string& text) {
  const bool has_ssh = std::getenv(kLabShellVariable) != nullptr || call.command.opens_shell ||
                       (call.offers_shell && is_typed_at_prompt());
  return has_ssh ? lab::with_plain_ssh(text) : text;
}

awaitable<Result<int>> enter(LabCall& call, const lab::Attempt& attempt, std::string next) {
  if (const std::string loss = lab::describe_loss(attempt); !loss.empty()) print_text("\nWarning: " + loss + "\n");
  const bool has_host = attempt.is_in_exam() || attempt.is_reopened();
  const std::string way_in =
      has_host ? "Solve this task on its host: ssh " + host_of_task(attempt.directory.name()) + "\n" : "";
  if (is_called_from_exam_machine()) {
    print_text("\n" + next + "\n" + way_in);
    co_return 0;
  }
  const bool opens_shell = call.command.opens_shell || (call.offers_shell && accepts_shell_offer());
  const std::string habits = "As in the exam, `k` is kubectl, and `ssh NODE` enters a node.\n" + next + "\n";
  if (opens_shell && gets_simulated_machine(attempt)) {
    print_text("\nThis shell runs on a simulated machine, not on your computer; `exit` leaves it.\n" + habits + way_in);
    co_return co_await run_exam_machine(call.host, attempt.directory.name());
  }
  if (!lab::is_in_path("kubectl") && !attempt.lab.is_killercoda)
    call.terminal.line(
        "\nkubectl is not in your PATH; https://kubernetes.io/docs/tasks/tools/ says how to install it.");
  if (opens_shell) {
    print_text("\nThis shell uses the cluster and the working directory of this task; `exit` leaves it.\n" + habits);
    co_return become_lab_shell(call, attempt);
  }
  if (for_learners_shell(call, attempt.lab.task) != attempt.lab.task)
    print_text("\nOutside the lab's shell, write `kubeloop ssh` where the task says `ssh`.\n");
  fmt::print(
      "\nTo use the cluster and the working directory of this task, run:\n\n  {}\n\n"
      "Or add --shell, for a shell with the exam's `k` and `ssh NODE`.\n{}\n",
      export_line(attempt), next);
  co_return 0;
}

void print_way_back(LabCall& call) {
  if (is_called_from_exam_machine()) return;
  const std::string way_back = std::getenv(kLabShellVariable) ? "exit" : "unset KUBECONFIG";
  call.terminal.line("Run `" + way_back + "` to use your own clusters again.");
}

}  // namespace kubeloop::cli
