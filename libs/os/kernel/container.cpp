// Starts, signals and ends the processes of a simulated container, sends their output to its log, and measures the
// memory and CPU time that they use.
#include "libs/os/kernel/container.hpp"

#include <algorithm>

#include "libs/os/kernel/repeatable_run.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr Duration kBusyWindow = 5s;  // over which the use of the CPU is averaged

// What still counts of `busy` when `passed` has passed.
Duration faded(Duration busy, Duration passed) {
  return busy / (kBusyWindow / 1ms) * ((kBusyWindow - std::min(passed, kBusyWindow)) / 1ms);
}

class LogStream final : public Stream {
 public:
  LogStream(ContainerLog& log, bool is_error) : log_(log), is_error_(is_error) {}
  Written put(std::string_view bytes, WallTime now) override {
    log_.append(bytes, is_error_, now);
    return Written::kOk;
  }
  void repeat_line(std::function<std::string(WallTime)> text_at, const Clock& clock) override {
    RepeatableRun* run = RepeatableRun::current();
    if (run == nullptr) return;
    const std::size_t bytes = text_at(clock.wall()).size();
    const auto line = std::make_shared<const DatedLine>(std::move(text_at), bytes, is_error_);
    run->note_trace([&log = log_, &clock, line](const Repeats& repeats) {
      log.repeat(line, clock.wall_at(repeats.first), repeats.rank, repeats.count, repeats.period);
    });
  }

 private:
  ContainerLog& log_;
  bool is_error_;
};

}  // namespace

FilePointer Kernel::new_disk() const {
  return std::make_shared<File>(File::Kind::kFolder, std::make_shared<Space>(kMaxDiskBytes, disks), clock.wall());
}

Network* Kernel::network() const {
  note_unrepeatable();
  return network_;
}

Container::Container(Kernel& shared, Rng random)
    : kernel(shared), rng(random), log(shared.logs), memory_(std::make_shared<Space>(kMaxMemoryBytes, shared.memory)) {}

StreamPointer Container::log_stream(bool is_error) {
  return std::make_shared<LogStream>(log, is_error);
}

ProcessPointer Container::start(Process::Body body, bool has_input, bool has_terminal) {
  main_ = spawn(std::move(body));
  auto& streams = main_->streams;
  streams = {std::make_shared<Stream>(), log_stream(false), log_stream(!has_terminal)};
  if (has_input || has_terminal) {
    Pipe pipe;
    input = pipe.writer;
    streams[0] = pipe.reader;
  }
  streams[0]->is_terminal = streams[1]->is_terminal = streams[2]->is_terminal = has_terminal;
  return main_;
}

int Container::take_process_id() {
  constexpr int kFirstChild = 7, kLastId = 4'000'000;  // the threads of runc take the numbers between
  int& next = processes->next_id;
  while (processes->by_id.contains(next)) ++next;
  return std::exchange(next, next < kFirstChild || next >= kLastId ? kFirstChild : next + 1);
}

ProcessPointer Container::spawn(Process::Body body) {
  auto& all = processes->by_id;
  if (has_ended_ || (main_ && all.size() >= kMaxProcesses)) return nullptr;
  auto process = std::make_shared<Process>(*this, take_process_id(), std::move(body));
  all[process->id()] = process;
  process->files = files;
  process->session = std::make_shared<Session>();
  process->session->began = process->session->credit_at = kernel.clock.now();
  if (confinement) note_unrepeatable();  // its profile may be loaded anew
  if (RepeatableRun* run = RepeatableRun::current()) {
    process->session->run = run->shared_from_this();
    run->note_process_start();
    run->note_trace([this](const Repeats& repeats) {
      for (std::int64_t i = 0; i < repeats.count; ++i) take_process_id();
    });
  }
  process->run_at(kernel.clock.now());
  return process;
}

std::vector<ProcessPointer> Container::own_processes() const {
  std::vector<ProcessPointer> own;
  for (const auto& [id, process] : processes->by_id) {
    if (&process->container() == this) own.push_back(process);
  }
  return own;
}

void Container::remove(Process& process) {
  processes->by_id.erase(process.id());
  if (network) network->close_listeners(process);
  if (RepeatableRun* run = RepeatableRun::current()) {
    run->note_process_end();
    if (files)
      run->note_trace([own = files.get(), left = files->unpaid_names](const Repeats&) { own->unpaid_names = left; });
  }
  if (&process != main_.get()) return;
  has_ended_ = true;
  for (const auto& other : own_processes()) other->end_now(128 + SIGKILL);
  input = nullptr;
  log.changed.notify();
}

void Container::kill() {
  has_ended_ = true;
  if (main_) main_->on_exit = nullptr;
  for (const auto& process : own_processes()) process->end_now(128 + SIGKILL);
}

void Container::signal(const Session& session, int number) {
  for (const auto& process : own_processes()) {
    if (process->session.get() == &session) process->signal(number);
  }
}

void Container::run_out_of_memory(Duration after) {
  is_oom_killed_ = true;
  if (main_) main_->exit_after(after, 128 + SIGKILL);
}

void Container::end_catching_up() {
  const bool was_held = main_ && std::exchange(main_->session->is_held, false);
  if (was_held) main_->session->ends_ago = Duration(0);
  for (const auto& process : own_processes()) {
    process->lag = Duration(0);
    if (was_held) process->run_at(kernel.clock.now());
  }
}

void Container::guess(std::string_view text) {
  text = text.substr(0, kMaxGuessBytes);
  if (guesses.size() < kMaxGuesses && std::ranges::count(guesses, text) == 0) guesses.emplace_back(text);
}

void Container::pretend_work(Duration time) {
  const auto work = [this, time](const Repeats& repeats) {
    constexpr int kMostCores = 64;
    if (repeats.count > 1) return;
    const Duration passed = std::max(repeats.first - std::exchange(pretended_until_, repeats.first), Duration());
    pretended_ = std::min(faded(pretended_, passed) + time, kBusyWindow * kMostCores);
  };
  if (RepeatableRun* run = RepeatableRun::current()) run->note_trace(work);
  work({.first = kernel.clock.now()});
}

std::int64_t Container::memory_bytes() const {
  auto bytes = static_cast<std::int64_t>(memory_->used);
  for (const auto& process : own_processes()) bytes += process->pretended_memory_;
  return bytes;
}

void Container::count_busy(Instant since) {
  const Instant now = kernel.clock.now();
  busy_ = std::min(faded(busy_, now - busy_until_) + (now - std::max(since, busy_until_)), kBusyWindow);
  busy_until_ = now;
}

std::int64_t Container::millicores() const {
  if (has_ended_) return 0;
  std::int64_t sum = faded(busy_, kernel.clock.now() - busy_until_) * 1000 / kBusyWindow;
  sum += faded(pretended_, kernel.clock.now() - pretended_until_) * 1000 / kBusyWindow;
  for (const auto& process : own_processes()) sum += process->pretended_millicores;
  return sum;
}

}  // namespace kubeloop::kubelet_sim
