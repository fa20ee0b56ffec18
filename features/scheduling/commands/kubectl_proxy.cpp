// Starts kubectl in our own session and process group, unlike run_program(): a prompt needs /dev/tty.
#include "features/scheduling/commands/kubectl_proxy.hpp"

#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <system_error>
#include <utility>
#include <vector>

#include "libs/http/local_socket.hpp"

namespace kubeloop::cli {
namespace {

constexpr int kProgramNotFound = 127;
// For the start and for each response. Some builds of kubectl log in before they listen, others at the first request.
constexpr Duration kLoginTimeout = 10min;
constexpr std::size_t kMaxPageBytes = std::size_t{256} << 20U;

std::unexpected<Status> proxy_system_failure(const std::string& what) {
  return failure(500, "InternalError", what + ": " + std::generic_category().message(errno));
}

}  // namespace

KubectlProxy::~KubectlProxy() {
  if (pid_ > 0) {
    kill(pid_, SIGKILL);
    waitpid(pid_, nullptr, 0);
  }
  if (std::error_code ignored; !directory_.empty()) std::filesystem::remove_all(directory_, ignored);
}

Result<void> KubectlProxy::spawn(const std::string& context) {
  std::vector<std::string> words = {"kubectl",
                                    "--context=" + context,
                                    "proxy",
                                    "--unix-socket=" + socket_path(),
                                    "--append-server-path",
                                    "--reject-methods=^(POST|PUT|PATCH|DELETE)$"};
  std::vector<char*> arguments;
  arguments.reserve(words.size() + 1);
  for (auto& word : words) arguments.push_back(word.data());
  arguments.push_back(nullptr);
  const int output = open(output_path().c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, S_IRUSR | S_IWUSR);
  if (output < 0) return proxy_system_failure(output_path());
  pid_ = fork();
  if (pid_ == 0) {
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    dup2(output, STDOUT_FILENO);
    execvp(arguments.front(), arguments.data());
    _exit(kProgramNotFound);
  }
  close(output);
  return pid_ < 0 ? proxy_system_failure("fork") : Result<void>();
}

awaitable<Result<void>> KubectlProxy::start(const Env& env, std::string context) {
  std::error_code ignored;
  std::string directory = std::filesystem::temp_directory_path(ignored) / "kubeloop-XXXXXX";
  if (mkdtemp(directory.data()) == nullptr) co_return proxy_system_failure(directory);
  directory_ = std::move(directory);
  auto streams = http::local_socket_streams(env, socket_path());
  if (!streams) co_return failure(400, "BadRequest", streams.error().message() + "; set TMPDIR to a shorter one");
  if (auto spawned = spawn(context); !spawned) co_return spawned;
  const Instant deadline = env.clock.now() + kLoginTimeout;
  while (std::filesystem::is_empty(output_path(), ignored)) {  // kubectl prints a line when it listens
    if (int status = 0; waitpid(pid_, &status, WNOHANG) == pid_) {
      pid_ = 0;
      const bool is_missing = WIFEXITED(status) && WEXITSTATUS(status) == kProgramNotFound;
      co_return failure(400, "BadRequest", is_missing ? "kubectl is not in PATH" : "kubectl cannot use this context");
    }
    if (env.clock.now() > deadline) co_return failure(400, "BadRequest", "`kubectl proxy` did not start within 10m");
    co_await sleep_for(env, 5ms);
  }
  http::ClientOptions options;
  options.response_timeout = kLoginTimeout;
  options.body_bytes = kMaxPageBytes;
  transport_ = std::make_unique<http::HttpClient>(env.child("kubectl"), std::move(*streams), std::move(options));
  co_return Result<void>();
}

}  // namespace kubeloop::cli
