// Starts, observes and ends a program of the user.
#include "clusters/launcher/program_process.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <system_error>
#include <thread>

#include "clusters/launcher/cluster_directory.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::simulator {
namespace {

namespace fs = std::filesystem;

// `states` are those letters of /proc/PID/stat that count.
bool is_working_task(const fs::path& task, std::string_view states) {
  std::string line;
  std::getline(std::ifstream(task / "stat"), line);
  const auto end_of_name = line.rfind(") ");  // the name may contain anything
  return end_of_name != std::string::npos && states.contains(line[end_of_name + 2]);
}

// Processes come and go meanwhile, so errors only end the search.
bool has_task(const fs::path& folder, const auto& is_wanted) {
  std::error_code error;
  for (fs::directory_iterator entry(folder, error); !error && entry != fs::end(entry); entry.increment(error)) {
    if (is_digit(entry->path().filename().string().front()) && is_wanted(entry->path())) return true;
  }
  return false;
}

// Whether a thread of the process, or of one of its descendants, has work to do.
bool is_working_tree(const fs::path& process, std::string_view states) {
  return has_task(process / "task", [states](const fs::path& task) {
    if (is_working_task(task, states)) return true;
    std::ifstream children(task / "children");
    for (std::string child; children >> child;) {
      if (is_working_tree("/proc/" + child, states)) return true;
    }
    return false;
  });
}

}  // namespace

ProgramProcess::~ProgramProcess() {
  if (process_.pid > 0) {
    kill(-process_.pid, SIGKILL);  // its process group is its own
    constexpr int kMaxWaits = 1000;
    for (int i = 0; i < kMaxWaits && how_it_ended().empty(); ++i)
      std::this_thread::sleep_for(std::chrono::milliseconds(2));
  }
  if (guard_.pid > 0) kill_child(guard_);
  std::error_code ignored;
  if (!folder_.empty()) fs::remove_all(folder_, ignored);
}

Result<void> ProgramProcess::prepare(const std::string& kubeconfig) {
  std::error_code error;
  std::string folder = fs::temp_directory_path(error) / "kubeloop-program-XXXXXX";
  if (mkdtemp(folder.data()) == nullptr) {
    return failure(500, "InternalError", folder + ": " + std::generic_category().message(errno));
  }
  folder_ = folder;
  return write_file(file("kubeconfig"), kubeconfig);
}

// The kernel kills only our own child with us, and not what `go run` or a script has started.
Result<void> ProgramProcess::start_guard(ProcessId process) {
  if (!lifeline_.open()) return failure(500, "InternalError", "pipe: " + std::generic_category().message(errno));
  DaemonStart start;
  start.argv = {"/bin/sh", "-c", R"(read -r _; kill -9 "-$0"; rm -rf "$1")", std::to_string(process.pid), folder_};
  start.input_path = fmt::format("/proc/self/fd/{}", lifeline_.ends[0]);
  start.log_path = "/dev/null";
  const auto guard = spawn_daemon(start);
  if (!guard) return failure(guard.error());
  guard_ = *guard;
  return {};
}

Result<void> ProgramProcess::start(const std::vector<std::string>& command, const std::string& directory,
                                   std::map<std::string, std::string> environment) {
  DaemonStart start;
  // Inside a pod, the two variables would lead it to that pod's cluster.
  start.argv = {"/usr/bin/env", "--chdir=" + directory, "--unset=KUBERNETES_SERVICE_HOST",
                "--unset=KUBERNETES_SERVICE_PORT", "--"};
  std::ranges::copy(command, std::back_inserter(start.argv));
  start.environment = std::move(environment);
  start.environment.insert({{"KUBECONFIG", file("kubeconfig")},
                            {"KUBECACHEDIR", file("cache")},
                            {"PYTHONUNBUFFERED", "1"}});  // or a killed program would have no log
  start.log_path = folder_ + "/log";
  start.dies_with_parent = true;
  const auto process = spawn_daemon(start, [this](ProcessId started) { return start_guard(started); });
  if (!process) return failure(process.error());
  process_ = *process;
  return {};
}

std::string ProgramProcess::how_it_ended() {
  constexpr int kBySignal = 128;
  if (ending_.empty() && state_of(process_) == ProcessState::kGone) {
    exit_code_ = exit_code_of(process_);
    ending_ = exit_code_ > kBySignal ? fmt::format("was killed by signal {}", exit_code_ - kBySignal)
                                     : fmt::format("ended with exit code {}", exit_code_);
  }
  return ending_;
}

// A replay asks this thousands of times, so it looks at all processes only if the kernel does not list children.
bool ProgramProcess::is_busy() const {
  static const bool kListsChildren = access("/proc/thread-self/children", R_OK) == 0;
  // Somebody else may have stopped it, such as a tool that limits its share of the CPU.
  const std::string_view states = is_frozen_ ? "RD" : "RDT";
  if (kListsChildren) return is_working_tree(fmt::format("/proc/{}", process_.pid), states);
  return has_task("/proc", [&](const fs::path& process) {
    const auto pid = static_cast<pid_t>(std::strtol(process.filename().c_str(), nullptr, 10));
    return getsid(pid) == process_.pid &&
           has_task(process / "task", [states](const fs::path& task) { return is_working_task(task, states); });
  });
}

std::string ProgramProcess::take_log(std::size_t min_bytes) {
  constexpr std::size_t kKeptBytes = 16U << 10U;
  const std::string path = folder_ + "/log";
  std::error_code error;
  const std::size_t size = fs::file_size(path, error);
  if (error || size < min_bytes) return "";
  std::string text(std::min(size, kMaxLogBytes), '\n');
  std::ifstream(path).seekg(static_cast<std::streamoff>(size - text.size())).read(text.data(), std::ssize(text));
  fs::resize_file(path, 0, error);
  for (const auto line : split(text, '\n')) {
    if (!line.empty() && !(is_noise_ && is_noise_(line))) log_end_.append(line).append("\n");
  }
  if (log_end_.size() > kKeptBytes) log_end_.erase(0, log_end_.size() - kKeptBytes);
  return text;
}

void ProgramProcess::freeze(bool is_frozen) {
  is_frozen_ = is_frozen;
  signal_all(is_frozen ? SIGSTOP : SIGCONT);
}

void ProgramProcess::signal_all(int signal) const {
  if (process_.pid > 0) kill(-process_.pid, signal);
}

}  // namespace kubeloop::simulator
