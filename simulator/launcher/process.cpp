// Starts daemons, sends them signals, and runs programs with a time limit. Reads /proc to distinguish a process from a
// later one with the same pid.
#include "simulator/launcher/process.hpp"

#include <arpa/inet.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <fstream>
#include <sstream>

extern char** environ;

namespace kubeloop::simulator {
namespace {

struct Stat {
  char state = '?';
  bool is_exiting = false;
  int threads = 0;
  std::uint64_t start_time = 0;
};

std::string read_proc(int pid, const char* file) {
  std::ifstream in("/proc/" + std::to_string(pid) + "/" + file);
  return std::string((std::istreambuf_iterator<char>(in)), std::istreambuf_iterator<char>());
}

// Reads fields 3 (state), 9 (flags), 20 (threads) and 22 (start time) of /proc/PID/stat. The name in field 2 may
// contain anything, so fields are counted from its last ")".
bool read_stat(int pid, Stat& out) {
  constexpr std::uint64_t kExiting = 4;  // PF_EXITING
  std::string line = read_proc(pid, "stat");
  auto close = line.rfind(')');
  if (close == std::string::npos) return false;
  std::istringstream rest(line.substr(close + 1));
  std::string word;
  for (int field = 3; field <= 22 && rest >> word; ++field) {
    if (field == 3) out.state = word[0];
    if (field == 9) out.is_exiting = (std::stoull(word) & kExiting) != 0;
    if (field == 20) out.threads = std::stoi(word);
    if (field == 22) out.start_time = std::stoull(word);
  }
  return out.start_time != 0;
}

// Whether SIGKILL was sent to the process. It stays pending until the process has ended.
bool is_killed(int pid) {
  constexpr std::uint64_t kKillBit = 1u << (SIGKILL - 1);
  std::istringstream lines(read_proc(pid, "status"));
  for (std::string line; std::getline(lines, line);) {
    if (!line.starts_with("SigPnd:") && !line.starts_with("ShdPnd:")) continue;
    if (std::stoull(line.substr(line.find(':') + 1), nullptr, 16) & kKillBit) return true;
  }
  return false;
}

[[noreturn]] void become_daemon(const DaemonStart& start, int log, const int (&permission)[2], int error_pipe) {
  if (start.dies_with_parent) prctl(PR_SET_PDEATHSIG, SIGKILL);
  setsid();
  int null = open("/dev/null", O_RDONLY);
  dup2(null, 0);
  dup2(log, 1);
  dup2(log, 2);
  close_range(3, ~0U, CLOSE_RANGE_CLOEXEC);  // or it would keep our sockets open after our end
  for (const auto& [name, value] : start.environment) setenv(name.c_str(), value.c_str(), 1);
  std::vector<char*> words;
  for (const auto& word : start.argv) words.push_back(const_cast<char*>(word.c_str()));
  words.push_back(nullptr);
  signal(SIGPIPE, SIG_DFL);
  close(permission[1]);  // so that the end of the parent can be noticed
  char granted = 0;
  if (read(permission[0], &granted, 1) != 1) _exit(0);
  execv(words[0], words.data());
  int error = errno;
  [[maybe_unused]] auto written = write(error_pipe, &error, sizeof error);
  _exit(127);
}

constexpr Duration kProgramPoll = std::chrono::milliseconds(5);

std::unexpected<Status> program_failure(const std::string& what, int error) {
  return failure(error == ENOENT ? 404 : 500, error == ENOENT ? "NotFound" : "InternalError",
                 what + ": " + std::strerror(error));
}

struct Pipe {
  ~Pipe() {
    close_end(0);
    close_end(1);
  }
  bool open() { return pipe2(ends, O_CLOEXEC) == 0; }
  void close_end(int which) {
    if (ends[which] >= 0) close(ends[which]);
    ends[which] = -1;
  }
  int ends[2] = {-1, -1};
};

// The environment of this process, with the call's variables taking precedence.
std::vector<std::string> environment_of(const ProgramCall& call) {
  std::vector<std::string> lines;
  for (char** line = environ; *line; ++line) {
    std::string text = *line;
    if (!call.environment.contains(text.substr(0, text.find('=')))) lines.push_back(std::move(text));
  }
  for (const auto& [name, value] : call.environment) lines.push_back(name + "=" + value);
  return lines;
}

std::vector<char*> pointers_to(const std::vector<std::string>& words) {
  std::vector<char*> pointers;
  for (const auto& word : words) pointers.push_back(const_cast<char*>(word.c_str()));
  pointers.push_back(nullptr);
  return pointers;
}

// Runs in the child between fork and exec, so it must not allocate memory.
[[noreturn]] void become_program(char** argv, char** variables, const char* folder, int in, int out, int err,
                                 int error_pipe) {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  setsid();
  dup2(in, 0);
  dup2(out, 1);
  dup2(err, 2);
  signal(SIGPIPE, SIG_DFL);
  if (chdir(folder) == 0) execvpe(argv[0], argv, variables);
  int error = errno;
  [[maybe_unused]] auto written = write(error_pipe, &error, sizeof error);
  _exit(127);
}

// A running program. Its destructor kills whatever is left of its process group.
class RunningProgram {
 public:
  RunningProgram() = default;
  RunningProgram(const RunningProgram&) = delete;
  ~RunningProgram() {
    if (pid_ <= 0) return;
    kill(-pid_, SIGKILL);
    if (!has_ended_) waitpid(pid_, nullptr, 0);
  }

  Result<void> start(const ProgramCall& call) {
    Pipe error_pipe;
    int in = open(call.stdin_file.empty() ? "/dev/null" : call.stdin_file.c_str(), O_RDONLY | O_CLOEXEC);
    if (in < 0) return program_failure(call.stdin_file, errno);
    if (!out_.open() || !err_.open() || !error_pipe.open()) {
      int error = errno;
      close(in);
      return program_failure("pipe", error);
    }
    auto lines = environment_of(call);
    auto argv = pointers_to(call.command), variables = pointers_to(lines);
    pid_ = fork();
    if (pid_ == 0) {
      become_program(argv.data(), variables.data(), call.folder.c_str(), in, out_.ends[1], err_.ends[1],
                     error_pipe.ends[1]);
    }
    int fork_error = errno;
    close(in);
    for (Pipe* pipe : {&out_, &err_, &error_pipe}) pipe->close_end(1);
    if (pid_ < 0) return program_failure("fork", fork_error);
    int error = 0;
    if (read(error_pipe.ends[0], &error, sizeof error) > 0)
      return program_failure("cannot start " + call.command[0], error);
    for (int fd : {out_.ends[0], err_.ends[0]}) fcntl(fd, F_SETFL, fcntl(fd, F_GETFL) | O_NONBLOCK);
    return {};
  }

  // Appends the output that is available.
  void read_all(ProgramEnd& end) {
    read_from(out_.ends[0], end.out, end.bytes_dropped);
    read_from(err_.ends[0], end.err, end.bytes_dropped);
  }

  // True when the program has ended; then sets its exit code.
  bool has_ended(ProgramEnd& end) {
    int status = 0;
    if (waitpid(pid_, &status, WNOHANG) != pid_) return false;
    has_ended_ = true;
    end.exit_code = WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
    return true;
  }

 private:
  static void read_from(int fd, std::string& text, std::size_t& dropped) {
    char buffer[16 * 1024];
    // A limited number of rounds, so that a program which never stops writing does not block us.
    for (int round = 0; round < 64; ++round) {
      auto got = read(fd, buffer, sizeof buffer);
      if (got <= 0) return;
      auto size = static_cast<std::size_t>(got);
      std::size_t kept = std::min(size, kMaxProgramOutput - text.size());
      text.append(buffer, kept);
      dropped += size - kept;
    }
  }

  Pipe out_, err_;
  pid_t pid_ = 0;
  bool has_ended_ = false;
};

}  // namespace

Result<ProcessId> spawn_daemon(const DaemonStart& start, const std::function<Result<void>(ProcessId)>& record) {
  int log = start.log_path.empty() ? fcntl(STDERR_FILENO, F_DUPFD_CLOEXEC, STDERR_FILENO + 1)
                                   : open(start.log_path.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
  if (log < 0) return failure(500, "InternalError", start.log_path + ": " + std::strerror(errno));
  Pipe permission, errors;
  bool has_pipes = permission.open() && errors.open();
  pid_t pid = has_pipes ? fork() : -1;
  if (pid == 0) become_daemon(start, log, permission.ends, errors.ends[1]);
  int fork_error = errno;
  close(log);
  if (pid < 0) return failure(500, "InternalError", std::string("fork: ") + std::strerror(fork_error));
  errors.close_end(1);
  Stat stat;
  read_stat(pid, stat);
  ProcessId process;
  process.pid = pid;
  process.start_time = stat.start_time;
  auto recorded = record ? record(process) : Result<void>();
  if (recorded) [[maybe_unused]]
    auto written = write(permission.ends[1], "", 1);
  permission.close_end(1);
  int error = 0;
  bool has_begun = recorded && read(errors.ends[0], &error, sizeof error) <= 0;
  if (has_begun) return process;
  waitpid(pid, nullptr, 0);
  if (!recorded) return std::unexpected(recorded.error());
  return failure(500, "InternalError", "cannot start " + start.argv[0] + ": " + std::strerror(error));
}

ProcessState state_of(const ProcessId& process) {
  Stat stat;
  if (process.pid <= 0 || !read_stat(process.pid, stat)) return ProcessState::kGone;
  if (stat.start_time != process.start_time) return ProcessState::kGone;
  // The first thread can be a zombie while the others still hold the ports and files.
  bool is_zombie = stat.state == 'Z' || stat.state == 'X';
  if (is_zombie && stat.threads <= 1) return ProcessState::kGone;
  if (is_zombie || stat.is_exiting || is_killed(process.pid)) return ProcessState::kDying;
  return stat.state == 'T' ? ProcessState::kFrozen : ProcessState::kRunning;
}

bool is_alive(const ProcessId& process) {
  ProcessState state = state_of(process);
  return state == ProcessState::kRunning || state == ProcessState::kFrozen;
}

awaitable<bool> wait_until_gone(const Env& env, ProcessId process, Duration limit) {
  Instant deadline = env.clock.now() + limit;
  while (state_of(process) != ProcessState::kGone) {
    if (env.clock.now() >= deadline) co_return false;
    co_await sleep_for(env, kProgramPoll);
  }
  co_return true;
}

bool send_signal(const ProcessId& process, int signal) {
  return is_alive(process) && kill(process.pid, signal) == 0;
}

int exit_code_of(const ProcessId& process) {
  int status = 0;
  if (waitpid(process.pid, &status, WNOHANG) != process.pid) return -1;
  if (WIFEXITED(status)) return WEXITSTATUS(status);
  return WIFSIGNALED(status) ? 128 + WTERMSIG(status) : -1;
}

int find_free_port() {
  int socket_fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  socklen_t size = sizeof address;
  int port = 0;
  if (bind(socket_fd, reinterpret_cast<sockaddr*>(&address), size) == 0 &&
      getsockname(socket_fd, reinterpret_cast<sockaddr*>(&address), &size) == 0) {
    port = ntohs(address.sin_port);
  }
  close(socket_fd);
  return port;
}

awaitable<Result<ProgramEnd>> run_program(const Env& env, ProgramCall call) {
  RunningProgram program;
  ProgramEnd end;
  Instant deadline = env.clock.now() + call.within;
  if (auto started = program.start(call); !started) co_return failure(started.error());
  for (;;) {
    bool is_over = program.has_ended(end);
    program.read_all(end);
    if (is_over) co_return end;
    if (env.clock.now() >= deadline) break;
    co_await sleep_for(env, kProgramPoll);
  }
  end.is_timed_out = true;
  end.exit_code = 128 + SIGKILL;
  co_return end;
}

}  // namespace kubeloop::simulator
