// Starts the programs of a replay of jobs, measures how long they sleep, and pauses the scheduler.
#include "features/scheduling/schedulers/paced_programs.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "apiserver/storage/object_header.hpp"
#include "features/scheduling/schedulers/score_log.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/real_clock.hpp"

namespace kubeloop::simulator {
namespace {

constexpr const char* kPausingGroup = "kubeloop-pause-";
constexpr Duration kMomentToRead = 8ms;  // in which a program that is not busy has taken in all of its watches
constexpr Duration kMomentToTidyUp = 30ms;  // in which a controller has repeated a write that had a conflict
constexpr Duration kShortestLook = 2ms;
constexpr Duration kLongestLook = 200ms;
constexpr int kLooksWhileQuiet = 4;
constexpr int kIdleCycles = 3;
constexpr Duration kNeverQuiet = 2min;  // of real time, in addition to the time for which they must sleep
constexpr std::size_t kLogToDrain = 1U << 20U;

// Programs write these all the time, without deciding anything.
bool is_heartbeat_write(const apiserver::Change& change) {
  return change.header->resource == "leases.coordination.k8s.io";
}

}  // namespace

PacedPrograms::PacedPrograms(std::unique_ptr<MirrorServer> server, ProgramLaunch launch, Pace pace,
                             std::function<bool()> has_quit)
    : RunningScheduler(std::move(launch), std::move(has_quit)), pace_(pace) {
  server_ = std::move(server);
  launch_.configuration["podInitialBackoffSeconds"] = launch_.configuration["podMaxBackoffSeconds"] = 1;
}

Result<void> PacedPrograms::start(const ProgramSpec& program) {
  Controller& controller = controllers_.emplace_back();
  controller.name = program.name;
  const auto prepared = controller.process.prepare(server_->kubeconfig());
  return prepared ? controller.process.start(program.command, program.directory, program.environment) : prepared;
}

Result<void> PacedPrograms::start_scheduler(MakeGroup group, ProgramWork& work) {
  if (launch_.words.empty()) return {};
  make_group_ = std::move(group);
  if (auto started = start_process(); !started) return started;
  return make_group_ ? run_one_cycle(work) : pause_scheduler();
}

Result<bool> PacedPrograms::give_turn(ProgramWork& work) {
  if (controllers_.empty() && (!process_ || !work.is_waiting())) return false;
  has_moved_group_ = false;
  const bool wakes_scheduler = process_ && work.is_waiting();
  Result<void> done;
  if (wakes_scheduler && make_group_) {
    done = run_one_cycle(work);
  } else if (wakes_scheduler) {
    done = wait_for(work, kMomentToRead, nullptr);
    for (const auto& held : std::exchange(server_->held_writes(), {})) held.release->notify();
    process_->freeze(false);
  }
  const auto patience = [&]() -> Patience {
    if (!work.is_waiting()) return {std::min(kMomentToTidyUp, pace_.quiet), kMomentToTidyUp / kLooksWhileQuiet};
    const Duration step = std::max(pace_.quiet, delay_left_) / kLooksWhileQuiet;
    return {delay_left_ > Duration::zero() ? Duration::max() : pace_.quiet, step};
  };
  if (done) done = wait(work, patience, nullptr);
  if (done && wakes_scheduler && !make_group_) done = pause_scheduler();
  if (!done) return failure(done.error());
  return has_moved_group_;
}

Result<void> PacedPrograms::wait_for(ProgramWork& work, Duration longest, const std::function<bool()>& is_done) {
  return wait(work, [longest] { return Patience{longest, longest / kLooksWhileQuiet}; }, is_done);
}

Result<void> PacedPrograms::wait(ProgramWork& work, const std::function<Patience()>& patience,
                                 const std::function<bool()>& is_done) {
  const Duration longest = kNeverQuiet + launch_.command.patience + pace_.quiet + pace_.requeue_delay;
  const Duration deadline = monotonic_time() + longest;
  Duration slept{};
  Duration step = kShortestLook;
  Duration last_change = monotonic_time();
  int naps = 0;  // since the timers that this change may have started have run out
  for (bool is_asleep = false;;) {
    const auto has_written = pass_on_writes(work);
    if (!has_written) return failure(has_written.error());
    const bool has_freed_room = work.take_freed_room();
    if (has_freed_room) delay_left_ = pace_.requeue_delay;
    if (*has_written || has_freed_room) {
      slept = {};
      naps = 0;
      last_change = monotonic_time();
    }
    // Kueue repeats its cycle every 10 ms while a victim still runs, or the head of a StrictFIFO queue does not fit. On
    // a busy machine, so little of its sleep is seen that only the number of cycles tells that it has nothing to do.
    if (naps >= kIdleCycles && !is_done && !controllers_.empty() && work.is_waiting()) {
      delay_left_ = {};
      return {};
    }
    const auto [quiet, longest_step] = patience();
    if ((is_asleep && slept >= quiet) || (is_done && is_done())) return {};
    // Short at first, or a program that polls would seldom be seen asleep.
    step = is_asleep ? std::clamp(std::min(2 * step, longest_step), kShortestLook, kLongestLook) : kShortestLook;
    const bool was_asleep = is_asleep;
    const Duration began = monotonic_time();
    // The second serve() finds a request that was sent while we looked at the threads.
    const bool has_served = server_->serve(step);
    is_asleep = !has_served && !is_any_busy() && !server_->serve(Duration::zero());
    const Duration last_timer = last_change + pace_.quiet + (delay_left_ > 0s ? pace_.requeue_delay : Duration());
    if (is_asleep && !was_asleep && began > last_timer) ++naps;
    // They may have worked unseen between two looks, so each counts only for a part of the time that is needed.
    if (was_asleep && (is_asleep || has_served)) {
      const Duration passed = std::min({monotonic_time() - began, has_served ? step : longest_step, kLongestLook});
      slept += passed;
      delay_left_ -= std::min(passed, delay_left_);
    }
    if (auto alive = has_served ? Result<void>() : check_alive(); !alive) return alive;
    if (monotonic_time() > deadline) {
      return failure(504, "Timeout",
                     "the programs keep working or writing while nothing changes, so the clock cannot move on");
    }
  }
}

Result<bool> PacedPrograms::pass_on_writes(ProgramWork& work) {
  bool has_written = false;
  for (const auto& written : server_->take_foreign_changes()) {
    if (!written.header || is_heartbeat_write(written)) continue;
    has_written = true;
    if (make_group_ && written.header->resource.starts_with("podgroups.")) {
      const nlohmann::json group = written.object->copy_document();
      const std::string& phase = api::text_at(api::member_of(group, "status"), "phase");
      has_moved_group_ = std::exchange(phases_[written.header->uid], phase) != phase || has_moved_group_;
    }
    if (auto taken = work.take(written); !taken) return failure(taken.error());
  }
  return has_written;
}

Result<void> PacedPrograms::check_alive() {
  if (has_quit_ && has_quit_()) return failure(500, "Interrupted", "interrupted");
  if (process_) {
    process_->take_log(kLogToDrain);
    if (const auto ending = process_->how_it_ended(); !ending.empty()) return failed(ending);
  }
  for (auto& [name, process] : controllers_) {
    const std::string ending = process.how_it_ended();
    process.take_log(ending.empty() ? kLogToDrain : 1);
    if (ending.empty()) continue;
    const std::string end = end_of_log(process.log_end());
    return failure(500, "InternalError",
                   fmt::format("the program {} {}; {}", name, ending,
                               end.empty() ? "it has logged nothing" : "its log ends with: " + end));
  }
  return {};
}

bool PacedPrograms::is_any_busy() const {
  return (process_ && process_->is_busy()) ||
         std::ranges::any_of(controllers_, [](const Controller& one) { return one.process.is_busy(); });
}

// The scheduler's informers go on while its cycle is held, so the next cycle begins with all changes.
Result<void> PacedPrograms::run_one_cycle(ProgramWork& work) {
  const std::string name = fmt::format("{}{}", kPausingGroup, ++cycles_);
  const apiserver::Change group = make_group_(name);
  server_->hold_writes({fmt::format("/podgroups/{}", kPausingGroup)});
  const auto of_last_cycle = std::exchange(server_->held_writes(), {});
  auto done = server_->erase(std::exchange(group_key_, group.key));
  if (done) done = server_->put(group);
  if (done) done = wait_for(work, kMomentToRead, nullptr);
  for (const auto& held : of_last_cycle) held.release->notify();
  const auto is_held = [this] { return !server_->held_writes().empty(); };
  if (done) done = wait_for(work, launch_.command.patience, is_held);
  if (!done || is_held()) return done;
  return failed(fmt::format("has not written the status of the new PodGroup {} within {}; does the queue of the first "
                            "job exist, and are all of Volcano's CRDs applied?",
                            name, format_go_duration(launch_.command.patience)));
}

Result<void> PacedPrograms::pause_scheduler() {
  if (launch_.takes_flags) {
    const auto is_held = plug_queue(launch_.command.patience);
    if (!is_held) return failure(is_held.error());
    if (*is_held) return {};
    launch_.takes_flags = false;  // it does not behave like kube-scheduler
  }
  process_->freeze(true);
  return {};
}

}  // namespace kubeloop::simulator
