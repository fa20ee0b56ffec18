// Joins simulated processes of this program with sessions and ports of a kubelet-sim that runs as a daemon. A coroutine
// in `tasks` has the real connection.
#pragma once
#include <memory>
#include <string>

#include "libs/base/task_group.hpp"
#include "libs/http/transport.hpp"
#include "libs/os/shell/shell.hpp"

namespace kubeloop::cli {

struct RelayedSession {
  std::shared_ptr<http::Transport> server;
  http::Request request;  // of simulator::exec_request()
  bool has_input = true;
  bool has_terminal = false;  // only if the input of the shell is a UserTerminal; then it gets every key
};

// For the body of the shell's process. Returns the exit code, or the errors of simulator::run_exec(). The session ends
// when that process does.
Result<int> relay_session(const Env& env, TaskGroup& tasks, kubelet_sim::Shell& shell, RelayedSession session);

// A connection to the pod's port through the API server. It ends at once if that is impossible.
kubelet_sim::Connection relay_port(const Env& env, TaskGroup& tasks, std::shared_ptr<http::Transport> hub,
                                   const std::string& pod_path, std::int64_t port);

}  // namespace kubeloop::cli
