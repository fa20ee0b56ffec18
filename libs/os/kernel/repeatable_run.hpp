// Notes what a short run of simulated processes, such as a probe, has used and what it has left behind. While nobody
// else has used the same, running it again would end in the same way, so its traces can be repeated without it
// (docs/decisions/0018-skipped-heartbeats.md). The sessions of its processes share it with whoever started them.
#pragma once
#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

#include "libs/base/time.hpp"

namespace kubeloop::kubelet_sim {

struct Kernel;

// The times at which a run is repeated.
struct Repeats {
  Instant first{};
  int rank = 0;  // orders the log lines of runs that are repeated at the same instant
  std::int64_t count = 1;
  Duration period{};
};

class RepeatableRun : public std::enable_shared_from_this<RepeatableRun> {
 public:
  using Trace = std::function<void(const Repeats&)>;
  // What a run leaves behind for only a while, such as the use of a CPU, has faded after this time. Several repeats at
  // once leave none of that.
  static constexpr Duration kFadingTime = 30s;

  // While it exists, what the kernel does belongs to `run`; with null, to none.
  class Scope {
   public:
    explicit Scope(std::shared_ptr<RepeatableRun> run);
    Scope(const Scope&) = delete;
    Scope& operator=(const Scope&) = delete;
    ~Scope();

   private:
    std::shared_ptr<RepeatableRun> run_;
    RepeatableRun* outer_;
  };

  explicit RepeatableRun(const Kernel& kernel);

  // That of the innermost Scope; null also if it cannot be repeated any more.
  static RepeatableRun* current();

  // Whether all its processes have ended at the instant at which it began, and nothing that they used has changed.
  [[nodiscard]] bool can_repeat() const;
  // Only if can_repeat(), which implies that its containers still exist.
  void repeat(const Repeats& repeats) const;

  void note_process_start() { ++processes_; }
  void note_process_end() { --processes_; }
  void note_input(std::shared_ptr<std::uint64_t> uses);
  void note_trace(Trace trace) { traces_.push_back(std::move(trace)); }
  // From now on it counts as anybody else, who may have changed all that it has used.
  void give_up();

 private:
  struct Input {
    std::shared_ptr<std::uint64_t> uses;
    std::uint64_t seen = 0;
  };

  const Kernel& kernel_;
  Instant began_;
  int processes_ = 0;
  bool has_given_up_ = false;
  std::vector<Input> inputs_;
  std::vector<Trace> traces_;
};

// What happens now changes something, or depends on something whose changes are not counted, such as the time.
void note_unrepeatable();

// A disk or the processes and ports of a pod are used. Outside a run, each use counts as a change. `used` may be null.
template <class Counted>
void note_use(const std::shared_ptr<Counted>& used) {
  if (!used) return;
  if (RepeatableRun* run = RepeatableRun::current()) {
    run->note_input({used, &used->uses});
  } else {
    ++used->uses;
  }
}

}  // namespace kubeloop::kubelet_sim
