// Runs simulated processes, and lets them sleep, read, write, fork, take signals, and use CPU time and memory. Each has
// at most one timer of the component's clock, which resumes or ends it, so the event loop is the only scheduler.
#include "libs/os/kernel/process.hpp"

#include <algorithm>

#include "libs/os/kernel/call_record.hpp"
#include "libs/os/kernel/confinement.hpp"
#include "libs/os/kernel/container.hpp"
#include "libs/os/kernel/repeatable_run.hpp"
#include "libs/os/kernel/traced_calls.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr Duration kMaxCatchUpWork = 2s;     // a process that needs more CPU time to catch up goes on from where it is
constexpr Duration kMaxCatchUpWait = 200ms;  // in a pod that was not saved, a longer wait is one for the present

}  // namespace

Process::Process(Container& container, int id, Body body)
    : container_(container),
      clock_(container.kernel.clock),
      id_(id),
      body_(std::move(body)),
      memory_(container.memory_) {}

Instant Process::now() const {
  return clock_.now();
}

WallTime Process::wall() const {
  note_unrepeatable();
  return stamp();
}

WallTime Process::stamp() const {
  return clock_.wall() - lag - session->ends_ago;
}

void Process::run_at(Instant at) {
  if (timer_) clock_.disarm(*std::exchange(timer_, std::nullopt));
  timer_at_ = std::min(at, exits_at_);
  if (timer_at_ == Instant::max()) return;
  timer_ = clock_.arm(timer_at_, [weak = weak_from_this()] {
    if (auto self = weak.lock()) self->run_now();
  });
}

void Process::wake() {
  if (fiber_ && !is_on_cpu_ && timer_at_ > now()) run_at(now());
}

void Process::run_body() {
  try {
    returned_code_ = body_(*this);
  } catch (const Exit&) {
    returned_code_ = planned_code_;
    lingers_ = false;
  } catch (const std::exception& error) {
    // A bug in one command must not end all kubelets.
    container_.log.append(std::string("kubeloop: internal error: ") + error.what() + "\n", true, wall());
    returned_code_ = 128 + SIGABRT;
    return;
  }
  if (!after_body || lingers_ || exits_at_ != Instant::max()) return;
  body_ = [next = std::exchange(after_body, nullptr)](Process& self) { return next(self, self.returned_code_); };
  run_body();
}

void Process::run_now() {
  if (exit_code_ || is_on_cpu_) return;
  if (session->is_held && lag == Duration(0) && !container_.has_ended()) return;
  const auto self = shared_from_this();
  const RepeatableRun::Scope scope(session->run);
  note_use(container_.network);
  auto& fibers = container_.kernel.fibers;
  if (!fiber_) {
    if (exits_at_ <= now()) return finish(planned_code_);
    if (!body_) return run_at(Instant::max());
    if (fibers < kMaxFibers) fiber_ = Fiber::create([this] { run_body(); });
    if (!fiber_) {
      container_.log.append("kubeloop: too many simulated processes are running\n", true, wall());
      return finish(128);
    }
    ++fibers;
  }
  if (files) files->is_own_command = container_.main() && container_.main()->session == session;
  is_on_cpu_ = true;
  Rng drawn = container_.rng;
  fiber_->resume();
  if (session->run && drawn.next() != Rng(container_.rng).next()) note_unrepeatable();
  is_on_cpu_ = false;
  if (!fiber_->has_returned()) return;
  fiber_.reset();
  --fibers;
  body_ = nullptr;
  memory_.resize(0);
  if (exits_at_ <= now()) return finish(planned_code_);
  lingers_ ? run_at(Instant::max()) : finish(returned_code_);
}

void Process::finish(int code) {
  exit_code_ = code & 0xff;
  exits_at_ = Instant::max();
  run_at(Instant::max());
  body_ = nullptr;
  on_signal = nullptr;
  if (guess && streams[1]) streams[1]->rest_on(guess);  // also that it has printed nothing
  streams = Streams();
  files = nullptr;
  ended.notify();
  container_.remove(*this);
  if (auto report = std::exchange(on_exit, nullptr)) report(*exit_code_);
}

void Process::end_now(int code) {
  exit_after(Duration(0), code);
  run_now();
}

// What is left of a sleep when the process has caught up as far as it can.
Duration Process::after_lag(Duration time) {
  const Duration skipped = std::min(time, lag);
  lag -= skipped;
  skipped_ += skipped;
  return time - skipped;
}

void Process::exit_after(Duration time, int code) {
  if (exit_code_ || time >= kLongestRun) return;
  note_unrepeatable();
  const Instant at = now() + (is_on_cpu_ ? after_lag(time) : time);
  if (at >= exits_at_) return;
  exits_at_ = at;
  planned_code_ = code;
  if (!is_on_cpu_ && at < timer_at_) run_at(at);
}

void Process::exit(int code) {
  planned_code_ = code;
  throw Exit();
}

void Process::signal(int number) {
  const auto bit = static_cast<std::size_t>(number);
  if (exit_code_ || number <= 0 || bit >= handled.size()) return;
  note_unrepeatable();
  note_use(container_.network);
  if (this == container_.main().get() || container_.was_entered) session->is_interrupted = true;
  if (number == SIGKILL) return exit_after(Duration(0), 128 + number);
  if (handled[bit] && on_signal) return on_signal(number);
  if (handled[bit]) return pending.set(bit), wake();
  const bool is_harmless = number == SIGWINCH || (number >= SIGCHLD && number <= SIGURG);
  if (!ignored[bit] && !is_harmless && id_ != 1) exit_after(Duration(0), 128 + number);
}

bool Process::wait(Instant deadline) {
  if (exits_at_ <= now()) throw Exit();
  if (deadline <= now() || (is_interruptible && pending.any())) return false;
  const Instant began = now();
  run_at(deadline);
  fiber_->pause();
  const bool is_replaying = container_.calls && container_.calls->is_replaying();
  if (!is_replaying && now() - began > kMaxCatchUpWait) lag = Duration(0);
  if (exits_at_ <= now()) throw Exit();
  return true;
}

bool Process::wait(WaitList& list, Instant deadline) {
  list.add(shared_from_this());
  return wait(deadline);
}

void Process::pause_until(Instant at) {
  const bool was_interruptible = std::exchange(is_interruptible, false);
  while (wait(at)) {
  }
  is_interruptible = was_interruptible;
}

void Process::sleep(Duration time) {
  pause_until(time >= kLongestRun ? Instant::max() : now() + after_lag(time));
}

void Process::work(Duration cost) {
  if (files && files->unpaid_names > 0) cost += kNameCost * std::exchange(files->unpaid_names, 0);
  for (; cost > kTimeSlice; cost -= kTimeSlice) work(kTimeSlice);  // or it would keep the shared CPU from all others
  if (exits_at_ != Instant::max() && exits_at_ <= now()) throw Exit();
  if (lag > kMaxCatchUpWait || session->is_held) ++container_.kernel.catch_up_steps;
  Session& own = *session;
  own.unpaid += cost;
  if (own.unpaid < kTimeSlice) return;
  const Duration used = std::exchange(own.unpaid, Duration(0));
  const Instant began = now();
  own.credit = std::min(own.credit + (began - std::exchange(own.credit_at, began)) / kBusyShare, kCpuBurst);
  if (!own.is_attended) own.credit -= used;
  if (lag > used && own.credit > kCpuBurst - kMaxCatchUpWork) {
    after_lag(used);
    return;
  }
  lag = Duration(0);
  Instant& cpu_free_at = container_.kernel.cpu_free_at;
  cpu_free_at = std::max(cpu_free_at, began) + used;
  pause_until(std::max(cpu_free_at, began - own.credit * kBusyShare));
  container_.count_busy(began);
}

std::optional<std::string> Process::read(Stream& stream, std::size_t limit, Instant deadline) {
  do {
    if (auto bytes = stream.take(limit)) {
      rest_on(stream.guess());
      work(kCommandCost / 5 + kCopyCost * std::ssize(*bytes));
      return bytes;
    }
    stream.watch(shared_from_this());
  } while (wait(deadline));
  return std::nullopt;
}

std::optional<std::string> Process::read_line(Stream& stream, Instant deadline) {
  const std::size_t held = held_;
  std::string text;
  while (!text.ends_with('\n')) {
    auto part = stream.take_line();
    if (!part) {
      stream.watch(shared_from_this());
      if (!wait(deadline)) return std::nullopt;
      continue;
    }
    work(kCommandCost / 5 + kScanCost * std::ssize(*part));
    rest_on(stream.guess());
    if (part->empty()) break;
    text += *part;
    if (text.size() > kPipeBytes) hold(held + text.size());
  }
  if (held_ != held) hold(held);
  return text;
}

Stream::Written Process::write(Stream& stream, std::string_view bytes) {
  if (guess) stream.rest_on(guess);
  while (!bytes.empty()) {
    while (stream.is_full()) {
      stream.watch(shared_from_this());
      if (!wait()) break;
    }
    const auto piece = bytes.substr(0, kPipeBytes);
    const auto written = stream.put(piece, stamp());
    work(kCommandCost / 10 + kCopyCost * std::ssize(piece));
    if (written != Stream::Written::kOk) return written;
    bytes.remove_prefix(piece.size());
  }
  return Stream::Written::kOk;
}

StreamPointer Process::open_device(std::string_view name) {
  if (name == "zero") return endless_stream(std::nullopt);
  if (name == "random") return endless_stream(Rng(container_.rng.next()));
  if (name == "log1" || name == "log2") return container_.log_stream(name == "log2");
  const auto own = name == "fd0" ? streams[0] : name == "fd1" ? streams[1] : name == "fd2" ? streams[2] : nullptr;
  return own ? own : std::make_shared<Stream>();
}

FileResult<StreamPointer> Process::open(std::string_view path, Open how) {
  using enum TracedCall::Kind;
  auto stream = open_untraced(path, how);
  const auto write_kind = how == Open::kAppend ? kAppend : kTruncate;
  trace_call(*this, {how == Open::kRead ? kRead : write_kind, path, stream ? "" : stream.error()});
  return stream;
}

FileResult<StreamPointer> Process::open_untraced(std::string_view path, Open how) {
  work(kCommandCost);
  FilePointer file;
  if (how == Open::kRead) {
    auto entry = files->look_up_as(container_.credentials, path);
    if (!entry || !entry->file) return std::unexpected(entry ? kNoSuchFile : entry.error());
    file = entry->file;
    if (file->is_folder()) return std::unexpected(kIsFolder);
    if (!file->allows(container_.credentials, File::kRead)) return std::unexpected(kDenied);
    if (!check_file_access(*this, path, 'r')) return std::unexpected(kDenied);
    rest_on(file->guess);
    if (auto load = file->load) load(*file, *this);
  } else {
    if (!check_file_access(*this, path, how == Open::kAppend ? 'a' : 'w')) return std::unexpected(kDenied);
    auto created = files->create(path, File::Kind::kRegular, container_.credentials, stamp());
    if (!created) return std::unexpected(created.error());
    file = *created;
  }
  if (file->kind == File::Kind::kDevice) return open_device(file->text());
  if (file->kind == File::Kind::kFifo) return open_fifo(*file, how != Open::kRead);
  if (how == Open::kTruncate) {
    file->kind = File::Kind::kRegular;
    file->set_text("", wall());
    file->guess = guess;
  }
  return file_stream(std::move(file));
}

ProcessPointer Process::fork(Body body) {
  work(kForkCost);
  constexpr std::size_t kReserved = 16;  // on a node, so that another login can end those of a greedy one
  const auto& all = container_.processes->by_id;
  const auto is_ours = [this](const auto& one) { return one.second->session == session; };
  if (container_.is_machine && all.size() + kReserved >= kMaxProcesses &&
      std::cmp_greater(std::ranges::count_if(all, is_ours), kReserved))
    return nullptr;
  auto child = container_.spawn(std::move(body));
  if (!child) return nullptr;
  child->line = line;
  child->parent = id_;
  child->streams = streams;
  child->files = files;
  child->session = session;
  child->ignored = ignored;
  child->lag = lag;
  child->guess = guess;
  return child;
}

std::optional<int> Process::join(Process& child, Instant deadline) {
  while (!child.exit_code_ && wait(child.ended, deadline)) {
  }
  lag = child.exit_code_ ? std::min(lag, child.lag) : Duration(0);
  rest_on(child.exit_guess());
  return child.exit_code_;
}

void Process::hold(std::size_t bytes) {
  held_ = bytes;
  if (!memory_.resize(bytes)) run_out_of_memory();
}

void Process::run_out_of_memory() {
  if (!container_.is_machine) container_.run_out_of_memory(Duration(0));
  exit(128 + SIGKILL);
}

void Process::pretend_memory(std::int64_t bytes) {
  pretended_memory_ = std::clamp<std::int64_t>(bytes, 0, std::int64_t{1} << 52);
  const auto limit = container_.memory_limit;
  if (limit > 0 && container_.memory_bytes() > limit) container_.run_out_of_memory(1s);
}

}  // namespace kubeloop::kubelet_sim
