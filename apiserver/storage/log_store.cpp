// Implements LogStore: writes commits to the disk in groups, keeps the latest changes in memory for readers, and
// compacts the log in steps between the groups.
#include "apiserver/storage/log_store.hpp"

#include <fmt/format.h>
#include <boost/asio/post.hpp>

#include <algorithm>
#include <deque>
#include <map>
#include <optional>

#include "apiserver/storage/pending_answer.hpp"
#include "libs/api/status.hpp"
#include "libs/base/invariant.hpp"
#include "libs/base/signal.hpp"

namespace kubeloop::apiserver {
namespace {

template <class T>
using Pending = std::shared_ptr<PendingAnswer<T>>;

constexpr std::size_t kReadBytes = 16u << 20;

Status too_old(Revision wanted, Revision compacted) {
  return api::watch_expired(wanted, compacted);
}

Status closed() {
  return Status(500, "InternalError", "the store was closed");
}

std::size_t change_bytes(const Change& change) {
  return change.key.size() + (change.object ? change.object->weight() : 0);
}

}  // namespace

struct LogStore::State : std::enable_shared_from_this<LogStore::State> {
  State(asio::any_io_executor e, std::unique_ptr<Disk> d, std::unique_ptr<DiskRunner> r, const DiskContents& contents,
        LogStoreLimits l)
      : executor(std::move(e)),
        limits(l),
        committer(l.commit, contents),
        compacted(contents.compacted),
        compact_target(contents.compacted),
        recent_after(contents.current),
        disk(std::move(d)),
        runner(std::move(r)) {}

  struct Compaction {
    Revision target = 0;
    Pending<void> answer;
  };

  asio::any_io_executor executor;
  LogStoreLimits limits;
  Committer committer;
  std::map<Committer::WriteId, Pending<Revision>> writers;
  bool is_group_scheduled = false;

  Revision compacted = 0;
  Revision compact_target = 0;
  bool is_compacting = false;
  std::vector<Compaction> compactions;

  std::deque<Change> recent;  // all changes after revision recent_after, in order
  std::size_t recent_bytes = 0;
  Revision recent_after = 0;
  Signal changed;

  // The waiting reads, each with the function that answers it when the store closes.
  std::map<std::uint64_t, std::function<void()>> reads;
  std::uint64_t last_read = 0;
  bool is_closed = false;
  Counts counts;

  std::unique_ptr<Disk> disk;
  std::unique_ptr<DiskRunner> runner;  // destroyed before the disk that it uses

  void submit(Write write, const Pending<Revision>& answer);
  void deliver();
  void schedule_next_group();
  void write_next_group();
  void finish_group_write(std::vector<Change> group, const Result<bool>& outcome);
  void remember(std::vector<Change> group);
  void checkpoint();
  void start_compaction_step();
  void finish_compaction_step(Revision target, const Result<bool>& outcome);
  void fail(const Status& reason);
  void close();
  // Runs `read` on the disk's thread and gives its result to `answer`.
  template <class T, class Read>
  void start_read(const Pending<T>& answer, Read read);
  std::vector<Change> recent_changes(Revision revision, std::size_t limit) const;
};

void LogStore::State::submit(Write write, const Pending<Revision>& answer) {
  if (is_closed) return answer->give(failure(closed()));
  if (write.object && disk->keeps_text()) write.object->stored();  // made here: the disk may run on another thread
  writers.emplace(committer.submit(std::move(write)), answer);
  deliver();
  schedule_next_group();
}

void LogStore::State::deliver() {
  for (auto& [id, result] : committer.take_answers()) {
    auto node = writers.extract(id);
    if (!node.empty()) node.mapped()->give(std::move(result));
  }
}

// Starts the next group only after all handlers that are ready now have run, so that writers that were answered
// together get their next writes into the same group. Heartbeats do not wait, or they would decide where it ends.
void LogStore::State::schedule_next_group() {
  if (is_group_scheduled || !committer.has_work()) return;
  if (committer.has_only_heartbeats()) return write_next_group();
  is_group_scheduled = true;
  asio::post(executor, [weak = weak_from_this()] {
    auto self = weak.lock();
    if (!self || self->is_closed) return;
    self->is_group_scheduled = false;
    self->write_next_group();
  });
}

void LogStore::State::write_next_group() {
  const auto kind = committer.has_only_heartbeats() ? DiskRunner::Work::kAppendHeartbeats : DiskRunner::Work::kAppend;
  auto group = std::make_shared<std::vector<Change>>(committer.start_group());
  if (group->empty()) return;
  auto outcome = std::make_shared<Result<bool>>();
  auto work = [disk = disk.get(), group, outcome] { *outcome = disk->append(*group); };
  auto done = [weak = weak_from_this(), group, outcome] {
    if (auto self = weak.lock(); self && !self->is_closed) self->finish_group_write(std::move(*group), *outcome);
  };
  runner->run(kind, std::move(work), std::move(done));
}

void LogStore::State::finish_group_write(std::vector<Change> group, const Result<bool>& outcome) {
  if (!outcome) return fail(outcome.error());
  if (!committer.error().empty()) return;  // another disk call has failed, and these writers were answered 500
  committer.finish_group();
  ++counts.groups;
  counts.rows += group.size();
  counts.largest_group = std::max<std::uint64_t>(counts.largest_group, group.size());
  remember(std::move(group));
  changed.notify();
  deliver();
  schedule_next_group();
  if (*outcome) checkpoint();
}

void LogStore::State::remember(std::vector<Change> group) {
  for (Change& change : group) {
    recent_bytes += change_bytes(change);
    recent.push_back(std::move(change));
  }
  while (recent.size() > limits.recent_changes || (recent_bytes > limits.recent_bytes && recent.size() > 1)) {
    recent_after = recent.front().revision;
    recent_bytes -= change_bytes(recent.front());
    recent.pop_front();
  }
}

void LogStore::State::checkpoint() {
  auto outcome = std::make_shared<Result<void>>();
  auto work = [disk = disk.get(), outcome] { *outcome = disk->checkpoint(); };
  auto done = [weak = weak_from_this(), outcome] {
    if (auto self = weak.lock(); self && !self->is_closed && !*outcome) self->fail(outcome->error());
  };
  runner->run(DiskRunner::Work::kCheckpoint, std::move(work), std::move(done));
}

// Starts the next step only when the previous one is done, so that a waiting group is written between them.
void LogStore::State::start_compaction_step() {
  if (is_compacting || is_closed) return;
  is_compacting = true;
  auto outcome = std::make_shared<Result<bool>>();
  auto work = [disk = disk.get(), target = compact_target, rows = limits.compaction_rows, outcome] {
    *outcome = disk->compact_step(target, rows);
  };
  auto done = [weak = weak_from_this(), target = compact_target, outcome] {
    if (auto self = weak.lock(); self && !self->is_closed) self->finish_compaction_step(target, *outcome);
  };
  runner->run(DiskRunner::Work::kCompact, std::move(work), std::move(done));
}

void LogStore::State::finish_compaction_step(Revision target, const Result<bool>& outcome) {
  is_compacting = false;
  if (!outcome) return fail(outcome.error());
  ++counts.compaction_steps;
  must_hold(target <= committer.current(), "only durable revisions are compacted");
  compacted = std::max(compacted, target);
  bool has_more = *outcome;
  if (!has_more) {
    std::vector<Compaction> left;
    for (auto& compaction : compactions) {
      if (compaction.target <= target) {
        compaction.answer->give(Result<void>());
      } else {
        left.push_back(std::move(compaction));
      }
    }
    compactions = std::move(left);
  }
  if (has_more || compact_target > target) start_compaction_step();
}

void LogStore::State::fail(const Status& reason) {
  committer.abort(reason);
  deliver();
  for (auto& compaction : compactions) compaction.answer->give(failure(500, "InternalError", reason.message()));
  compactions.clear();
}

void LogStore::State::close() {
  if (is_closed) return;
  is_closed = true;
  runner.reset();
  disk.reset();
  auto lost = std::move(writers);
  for (auto& [id, answer] : lost) answer->give(failure(closed()));
  for (auto& compaction : compactions) compaction.answer->give(failure(closed()));
  auto abandoned = std::move(reads);
  for (auto& [id, abandon] : abandoned) abandon();
  changed.notify();
}

template <class T, class Read>
void LogStore::State::start_read(const Pending<T>& answer, Read read) {
  if (is_closed) return answer->give(failure(closed()));
  if (reads.size() >= limits.waiting_reads) {
    return answer->give(failure(429, "TooManyRequests", "too many reads are waiting for the disk"));
  }
  auto id = ++last_read;
  reads.emplace(id, [answer] { answer->give(failure(closed())); });
  auto outcome = std::make_shared<std::optional<Result<T>>>();
  auto work = [disk = disk.get(), outcome, read = std::move(read)] { outcome->emplace(read(*disk)); };
  auto done = [weak = weak_from_this(), outcome, answer, id] {
    auto self = weak.lock();
    if (!self || self->is_closed) return;
    self->reads.erase(id);
    answer->give(std::move(**outcome));
  };
  runner->run(DiskRunner::Work::kRead, std::move(work), std::move(done));
}

std::vector<Change> LogStore::State::recent_changes(Revision revision, std::size_t limit) const {
  auto from = std::upper_bound(recent.begin(), recent.end(), revision,
                               [](Revision r, const Change& change) { return r < change.revision; });
  auto count = std::min<std::size_t>(limit, static_cast<std::size_t>(recent.end() - from));
  return {from, from + static_cast<std::ptrdiff_t>(count)};
}

LogStore::LogStore(asio::any_io_executor executor, std::unique_ptr<Disk> disk, std::unique_ptr<DiskRunner> runner,
                   const DiskContents& contents, LogStoreLimits limits)
    : state_(std::make_shared<State>(std::move(executor), std::move(disk), std::move(runner), contents, limits)) {
  if (contents.is_compacting) state_->start_compaction_step();
}

LogStore::~LogStore() {
  state_->close();
}

Revision LogStore::current() const {
  return state_->committer.current();
}
Revision LogStore::compacted() const {
  return state_->compacted;
}
std::string LogStore::write_error() const {
  return state_->committer.error();
}

LogStore::Counts LogStore::counts() const {
  return state_->counts;
}

// None of the coroutines below owns the state while it waits, so the store can be destroyed before its readers.
awaitable<Result<Revision>> LogStore::commit(Write write) {
  auto answer = std::make_shared<PendingAnswer<Revision>>();
  state_->submit(std::move(write), answer);
  co_return co_await PendingAnswer<Revision>::wait(std::move(answer));
}

// The disk is asked after all calls that were queued before, so no result of an earlier write arrives later.
awaitable<Result<void>> LogStore::recover() {
  if (state_->committer.error().empty()) co_return Result<void>();
  auto answer = std::make_shared<PendingAnswer<void>>();
  state_->start_read(answer, [current = current()](Disk& disk) { return disk.recover(current); });
  std::weak_ptr<State> weak = state_;
  auto recovered = co_await PendingAnswer<void>::wait(answer);
  auto state = weak.lock();
  if (recovered && state) state->committer.resume();
  co_return recovered;
}

awaitable<Result<Base>> LogStore::base() {
  auto answer = std::make_shared<PendingAnswer<Base>>();
  state_->start_read(answer, [](Disk& disk) { return disk.read_base(); });
  co_return co_await PendingAnswer<Base>::wait(answer);
}

awaitable<Result<std::vector<Change>>> LogStore::changes_after(Revision revision, std::size_t limit) {
  std::weak_ptr<State> weak = state_;
  for (;;) {
    auto state = weak.lock();
    if (!state || state->is_closed) co_return failure(closed());
    if (revision < state->compacted) co_return failure(too_old(revision, state->compacted));
    if (revision < state->committer.current()) {
      if (revision >= state->recent_after) co_return state->recent_changes(revision, limit);
      break;
    }
    Signal* changed = &state->changed;
    state.reset();
    co_await changed->wait();
  }
  auto answer = std::make_shared<PendingAnswer<std::vector<Change>>>();
  Revision last = state_->committer.current();
  state_->start_read(answer, [=](Disk& disk) { return disk.read_after(revision, last, limit, kReadBytes); });
  auto changes = co_await PendingAnswer<std::vector<Change>>::wait(answer);
  // Changes may be missing if they were compacted while the read waited.
  auto state = weak.lock();
  if (state && revision < state->compacted) co_return failure(too_old(revision, state->compacted));
  co_return changes;
}

// The key is not needed: a revision has only one.
awaitable<Result<Change>> LogStore::change_at(Revision revision, std::string) {
  State& state = *state_;
  if (revision > state.committer.current()) {
    co_return failure(
        504, "Timeout",
        fmt::format("Timeout: Too large resource version: {}, current: {}", revision, state.committer.current()));
  }
  if (revision > state.recent_after && revision > state.compacted) {
    auto found = state.recent_changes(revision - 1, 1);
    if (!found.empty() && found.front().revision == revision) co_return std::move(found.front());
  }
  auto answer = std::make_shared<PendingAnswer<Change>>();
  state.start_read(answer, [revision](Disk& disk) { return disk.read(revision); });
  co_return co_await PendingAnswer<Change>::wait(answer);
}

awaitable<Result<void>> LogStore::compact(Revision revision) {
  State& state = *state_;
  Revision target = std::min(revision, state.committer.current());
  if (!state.committer.error().empty()) co_return failure(500, "InternalError", state.committer.error());
  if (target <= state.compacted && !state.is_compacting) co_return Result<void>();
  auto answer = std::make_shared<PendingAnswer<void>>();
  state.compactions.push_back(State::Compaction{target, answer});
  state.compact_target = std::max(state.compact_target, target);
  state.start_compaction_step();
  co_return co_await PendingAnswer<void>::wait(answer);
}

}  // namespace kubeloop::apiserver
