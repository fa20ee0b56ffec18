// Plays what a shell runs beside itself: pipes, subshells, substitutions and commands in the background. They are
// played one after the other, each from the time at which it begins.
#include <algorithm>

#include "kubelet-sim/shell/shell.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr int kRoundsForReader = 2000;  // of an endless loop before a pipe
constexpr int kRoundsForKill = 300;     // of one in the background, which `kill` may end
constexpr Duration kStart = 1us;        // a command in the background begins a little later

StreamPointer make_buffer() {
  auto stream = std::make_shared<Stream>();
  stream->kind = Stream::Kind::kBuffer;
  return stream;
}

}  // namespace

// Whatever the action does to variables, folder and streams is gone afterwards. `exit` ends only the subshell.
void Shell::in_subshell(const std::function<void()>& action) {
  ShellScope saved = scope_;
  Locals locals;
  auto* outer_locals = std::exchange(locals_, locals_ ? &locals : nullptr);
  scope_.traps.clear();
  action();
  if (jump_ != Jump::kForever) run_trap("EXIT");
  if (jump_ != Jump::kForever) jump_ = Jump::kNone;
  locals_ = outer_locals;
  scope_ = std::move(saved);
}

std::string Shell::output_of(const ShellNode& command) {
  StreamPointer buffer = make_buffer();
  int tested = std::exchange(tested_, 0);
  in_subshell([&] {
    scope_.streams[1] = buffer;
    play(command);
  });
  tested_ = tested;
  substituted_status_ = status_;
  std::string output;
  for (const auto& piece : buffer->pieces) output += piece.text;
  while (output.ends_with('\n')) output.pop_back();
  return output;
}

void Shell::play_pipe(const ShellNode& node) {
  Duration began = now_, cycle_from = out_.cycle_from, cycle = out_.cycle;
  StreamPointer input = scope_.streams[0];
  std::vector<std::optional<Duration>> ends;
  std::vector<StreamPointer> buffers;
  int failure = 0;
  for (const auto& part : node.parts) {
    bool is_last = part == node.parts.back();
    StreamPointer output = is_last ? scope_.streams[1] : make_buffer();
    int rounds = std::exchange(least_rounds_, is_last ? least_rounds_ : kRoundsForReader);
    now_ = began;
    in_subshell([&] {
      scope_.streams[0] = input;
      scope_.streams[1] = output;
      play(*part);
    });
    least_rounds_ = rounds;
    if (is_out_of_budget_) return;
    bool is_endless = jump_ == Jump::kForever;
    if (is_endless) jump_ = Jump::kNone;
    ends.push_back(is_endless ? std::nullopt : std::optional(now_));
    if (status_ != 0) failure = status_;
    if (is_last) break;
    output->ends_at = now_;
    output->is_endless = is_endless;
    output->is_writing_on = is_endless && is_writing_on_;
    buffers.push_back(output);
    input = std::move(output);
  }
  // A command that would print forever dies as soon as nobody reads that any more.
  std::optional<Duration> end = ends.back();
  for (std::size_t i = buffers.size(); i-- > 0 && end;) {
    if (ends[i]) {
      end = std::max(*end, *ends[i]);
    } else if (!buffers[i]->is_writing_on) {
      end = std::nullopt;
    }
  }
  if (!end) {
    out_.handles_sigterm = false;
    return wait_forever();
  }
  now_ = *end;
  out_.cycle_from = cycle_from;
  out_.cycle = cycle;
  if (scope_.fails_with_any) status_ = failure;
}

void Shell::play_background(const ShellNode& node) {
  Duration began = now_;
  Job job;
  job.id = ++last_job_ + 6;
  job.from = complete_ = out_.printed.size();
  job.first_listener = out_.listeners.size();
  int outer = std::exchange(job_, job.id), rounds = std::exchange(least_rounds_, may_kill_ ? kRoundsForKill : 0);
  now_ += kStart;
  in_subshell([&] {
    scope_.streams[0] = make_buffer();
    play(node);
  });
  if (is_out_of_budget_) return;
  if (jump_ != Jump::kForever) job.ends_at = now_;
  job.status = status_;
  job.to = complete_ = out_.printed.size();
  job.last_listener = out_.listeners.size();
  jobs_.push_back(job);
  job_ = outer;
  least_rounds_ = rounds;
  now_ = began;
  status_ = 0;
  jump_ = Jump::kNone;
  out_.handles_sigterm = false;
}

// No ids: all. Returns the status of the last.
int Shell::wait_for(const Words& ids) {
  bool is_endless = false;
  int status = 0;
  auto wait = [&](const Job& job) {
    job.ends_at ? now_ = std::max(now_, *job.ends_at) : now_;
    is_endless |= !job.ends_at;
    status = job.status;
  };
  if (ids.empty()) {
    for (const auto& job : jobs_) wait(job);
    status = 0;
  }
  for (const auto& id : ids) {
    status = 127;
    for (const auto& job : jobs_) {
      if (std::to_string(job.id) == id) wait(job);
    }
  }
  if (is_endless) wait_forever(scope_.traps.contains("TERM"));
  return status;
}

// Ends a command in the background: what it would have done later does not happen. Returns false if there is none.
bool Shell::kill_job(std::string_view id, int signal) {
  auto job = std::ranges::find_if(jobs_, [&](const Job& one) { return std::to_string(one.id) == id; });
  if (job == jobs_.end() || (job->ends_at && *job->ends_at <= now_)) return false;
  if (signal == 0) return true;
  for (std::size_t i = job->from; i < job->to; ++i) {
    if (out_.printed[i].at > now_) out_.printed[i].text.clear();
  }
  files_.forget_after(now_, job->id);
  for (std::size_t i = job->first_listener; i < job->last_listener; ++i) out_.listeners[i].from = kLongestRun;
  if (!job->ends_at) out_.cycle = Duration(0);
  job->ends_at = now_;
  job->status = 128 + signal;
  return true;
}

// What `kill` does with the shell itself. As the first process, it ignores signals that it does not trap.
void Shell::take_signal(const std::string& signal, int number) {
  auto trap = scope_.traps.find(signal);
  if (trap != scope_.traps.end()) {
    int status = status_;
    play_text(std::string(trap->second));
    if (is_live()) status_ = status;
  } else if (process_ != 1 && signal != "EXIT") {
    status_ = 128 + number;
    jump_ = Jump::kExit;
  }
}

void Shell::run_trap(const std::string& signal) {
  auto trap = scope_.traps.extract(signal);
  if (trap.empty() || trap.mapped().empty()) return;
  Jump jump = std::exchange(jump_, Jump::kNone);
  int status = status_;
  play_text(trap.mapped());
  if (jump_ != Jump::kNone) return;
  jump_ = jump;
  status_ = status;
}

}  // namespace kubeloop::kubelet_sim
