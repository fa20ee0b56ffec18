// The executor, the log and the life of a MemoryProcess.
#include "features/toolbox/static-pods/memory_process.hpp"

#include <fmt/format.h>

#include "clusters/sim_loop.hpp"
#include "features/toolbox/control-plane/daemon_rules.hpp"
#include "libs/api/time.hpp"
#include "libs/base/cancellable.hpp"
#include "libs/base/printable.hpp"

namespace kubeloop::simulator {
namespace {

// A coroutine always continues through its own executor, whoever wakes it.
struct NodeModeExecutor {
  SimLoop* loop;
  const NodeMode* mode;

  template <class F>
  void execute(F task) const {
    loop->post([mode = mode, task = std::move(task)]() mutable {
      const NodeModeScope scope(mode);
      task();
    });
  }
  SimLoop& query(asio::execution::context_t /*property*/) const noexcept { return *loop; }
  static constexpr asio::execution::blocking_t query(asio::execution::blocking_t /*property*/) noexcept {
    return asio::execution::blocking.never;
  }
  NodeModeExecutor require(asio::execution::blocking_t::never_t /*property*/) const noexcept { return *this; }
  bool operator==(const NodeModeExecutor&) const noexcept = default;
};

// In the format of make_spdlog_sink().
std::string daemon_log_line(WallTime time, LogLevel level, std::string_view component, std::string_view text) {
  constexpr std::size_t kUpToMilliseconds = 23;
  return fmt::format("{}Z {} {}: {}\n", api::format_micro_time(time).substr(0, kUpToMilliseconds),
                     "DIWE"[static_cast<int>(level)], component, printable_line(text));
}

}  // namespace

MemoryProcess::MemoryProcess(DaemonSurroundings& around, kubelet_sim::DaemonRequest request, int number)
    : around_(around),
      env_(NodeModeExecutor{&around.loop, &mode_}, around.env.clock, around.env.rng.fork(std::to_string(number)), Log(),
           around.env.faults),
      request_(std::move(request)),
      program_(kubelet_sim::daemon_program(request_.component)),
      memory_{.files = std::exchange(request_.files, {})},
      mode_{.store = request_.store, .version = request_.version, .is_lab = true, .memory = &memory_},
      life_(env_) {}

MemoryProcess::~MemoryProcess() = default;

void MemoryProcess::begin() {
  life_.spawn(program_, live());
}

void MemoryProcess::kill() {
  if (std::exchange(is_killed_, true) || exit_code_) return;
  disconnect();
  gate_->cancel();
}

awaitable<void> MemoryProcess::live() {
  int code = 1;
  try {
    code = co_await run_cancellable(env_.executor, run(), gate_);
  } catch (const std::exception& error) {
    if (!is_killed_) {
      env_.log.error("stopping: {}", error.what());
      around_.on_defect(fmt::format("{} failed: {}", program_, error.what()));
    }
  }
  disconnect();
  exit_code_ = code;
  co_await clean_up();
  memory_.files.clear();
}

std::vector<char*> MemoryProcess::argument_pointers() {
  std::vector<char*> pointers{program_.data()};
  for (auto& word : request_.arguments) pointers.push_back(word.data());
  return pointers;
}

void MemoryProcess::open_log(int verbosity) {
  constexpr int kDebugVerbosity = 4;
  auto sink = std::make_shared<const LogSink>([this](LogLevel level, std::string_view part, std::string_view text) {
    if (is_killed_ || exit_code_) return;
    const NodeModeScope scope(&mode_);  // a timer may log too
    write_daemon_error(daemon_log_line(env_.clock.wall(), level, part, text));
  });
  env_.log = Log(program_, std::move(sink), verbosity >= kDebugVerbosity ? LogLevel::kDebug : LogLevel::kInfo);
}

int MemoryProcess::fail(const Status& error) const {
  env_.log.error("{}", error.message());
  return 1;
}

}  // namespace kubeloop::simulator
