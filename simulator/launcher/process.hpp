// Starts and stops processes, and finds free ports for them. A daemon is identified by pid and start time, so that a
// pid that the system has reused is never signalled. run_program() runs a program that the user names, and waits until
// it ends. Linux only.
#pragma once
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "libs/base/env.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::simulator {

struct ProcessId {
  int pid = 0;
  std::uint64_t start_time = 0;  // clock ticks after boot, from /proc/PID/stat

  bool operator==(const ProcessId&) const = default;
};

struct DaemonStart {
  std::vector<std::string> argv;                   // argv[0] is a path
  std::map<std::string, std::string> environment;  // added to the environment of this process
  std::string log_path;                            // stdout and stderr are appended to it; "": our stderr
  bool dies_with_parent = false;                   // the kernel kills it when this process ends
};

// Starts a program in its own session, with stdin from /dev/null. `record`, if given, is called before the program
// begins: if it fails, or this process dies before it returns, the program never begins. So there is no daemon that
// nobody knows. 500 when it cannot be started, and the errors of `record`.
Result<ProcessId> spawn_daemon(const DaemonStart& start,
                               const std::function<Result<void>(ProcessId)>& record = nullptr);

enum class ProcessState {
  kRunning,
  kFrozen,  // by SIGSTOP: it does nothing until SIGCONT
  kDying,   // killed or ending, but it may still hold its ports and files
  kGone,    // ended (perhaps a zombie), or the pid now belongs to another process
};
ProcessState state_of(const ProcessId& process);

// True while it is running or frozen: a process that was killed is not alive, even if it has not ended yet.
bool is_alive(const ProcessId& process);

// Waits until the process has ended and its ports and files are free. Returns false if this takes longer than `limit`.
awaitable<bool> wait_until_gone(const Env& env, ProcessId process, Duration limit);

// Returns false when the process is not alive.
bool send_signal(const ProcessId& process, int signal);

// The exit code of a child that has ended, 128 + the signal that killed it, or -1 when unknown. Reaps the child.
int exit_code_of(const ProcessId& process);

// Returns a TCP port that is free on 127.0.0.1 right now, or 0 when there is none.
int find_free_port();

inline constexpr std::size_t kMaxProgramOutput = 1u << 20;  // bytes per stream; the rest is only counted

struct ProgramCall {
  std::vector<std::string> command;                // the program is looked up in $PATH
  std::map<std::string, std::string> environment;  // added to the environment of this process
  std::string folder;                              // working directory
  std::string stdin_file;                          // "" = no input
  Duration within{};

  ProgramCall() = default;
};

struct ProgramEnd {
  int exit_code = 0;  // 128 + the signal that killed it
  bool is_timed_out = false;
  std::string out, err;
  std::size_t bytes_dropped = 0;

  ProgramEnd() = default;
};

// Runs the program without blocking the event loop, by polling: only for real time. Kills its whole process group at
// the deadline, when the caller is cancelled, and also at the normal end, so that nothing is left running. 404 when
// there is no such program, 500 when it cannot be started.
awaitable<Result<ProgramEnd>> run_program(const Env& env, ProgramCall call);

}  // namespace kubeloop::simulator
