// Takes the place of what a browser lacks or must not do: it starts no programs, and opens no connections.
#include <sys/random.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cerrno>

#include "clusters/launcher/process.hpp"

// Emscripten's own would open a WebSocket.
extern "C" int socket(int /*domain*/, int /*type*/, int /*protocol*/) {
  errno = ENETUNREACH;
  return -1;
}

extern "C" ssize_t getrandom(void* buffer, size_t bytes, unsigned /*flags*/) {
  return getentropy(buffer, bytes) == 0 ? static_cast<ssize_t>(bytes) : -1;
}

namespace kubeloop {
namespace {

std::unexpected<Status> no_programs() {
  return failure(501, "NotImplemented", "the playground cannot start programs; that needs the installed kubeloop");
}

}  // namespace

Result<ProcessId> spawn_daemon(const DaemonStart& /*start*/, const std::function<Result<void>(ProcessId)>& /*record*/) {
  return no_programs();
}

ProcessState state_of(const ProcessId& /*process*/) {
  return ProcessState::kGone;
}

int exit_code_of(const ProcessId& /*process*/) {
  return -1;
}

void kill_child(const ProcessId& /*process*/) {}

awaitable<Result<simulator::ProgramEnd>> simulator::run_program(const Env& /*env*/, ProgramCall /*call*/) {
  co_return no_programs();
}

}  // namespace kubeloop
