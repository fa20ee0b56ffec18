// Starts and stops daemons, and finds free ports for them. A daemon is identified by pid and start time, so that a pid
// that the system has reused is never signalled. Linux only, and only for real time.
#pragma once
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "libs/base/env.hpp"
#include "libs/base/result.hpp"

namespace kubeloop {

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
  bool inherits_environment = true;                // false: it has only `environment`
  std::string input_path = "/dev/null";
  std::string output_path;  // takes stdout in place of the log
  std::string folder;       // its working directory; "": ours
};

// Starts a program in its own session. `record`, if given, is called before the program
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

// Sends SIGKILL to a child, and blocks until it has ended.
void kill_child(const ProcessId& process);

// Returns a TCP port that is free on 127.0.0.1, or 0 when there is none. For a minute, the kernel does not choose it
// for any other socket. The server that binds it must set SO_REUSEADDR, as ours and those written in Go do.
int find_free_port();

// Keeps a port of 127.0.0.1 for a server that has not started yet, or is restarting. While the reservation exists, no
// process can reserve the port, and the kernel does not choose it for any socket. A server that sets SO_REUSEADDR can
// listen on it; until one does, connections are refused.
// 409 AddressInUse if the port is reserved or has a server, 500 if it cannot be bound for another reason.
struct PortReservation;
Result<std::shared_ptr<PortReservation>> reserve_port(int port);

// While the result exists, this process tells all others that it is the server at `port` and has `key`. A client asks
// before it connects to a port that it has learnt from a source that it does not trust.
std::shared_ptr<void> announce_server(int port, const std::string& key);
bool is_server_announced(int port, const std::string& key);

}  // namespace kubeloop
