// Writes the changes of a timeline into the store.
#include "scenario-runner/run/timeline.hpp"

#include <utility>

namespace kubeloop::simulator {

Timeline::Timeline(std::vector<TimedChange> changes) : changes_(std::move(changes)) {
  for (const auto& timed : changes_) stored_[timed.change.key];
}

void Timeline::committed(const apiserver::Change& change, Instant /*at*/) {
  const auto known = stored_.find(change.key);
  if (known == stored_.end()) return;
  known->second = change.kind == apiserver::Change::Kind::kPut ? change : apiserver::Change();
}

awaitable<Result<void>> Timeline::play(const Env* env, VirtualCluster* cluster) {
  constexpr int kMaxTries = 100;  // others write these objects too
  for (const auto& timed : changes_) {
    const Instant due = Instant() + timed.after;
    if (due > env->clock.now()) co_await sleep_until(*env, due);
    const bool leaves = timed.change.kind == apiserver::Change::Kind::kDelete;
    for (int tries = 1;; ++tries) {
      const apiserver::Change& stored = stored_.at(timed.change.key);
      if (leaves && stored.revision == 0) break;  // it was evicted
      apiserver::Change change = leaves ? stored : timed.change;
      change.kind = timed.change.kind;
      const auto written = co_await cluster->write_directly(std::move(change), stored.revision);
      if (written) break;
      if (tries == kMaxTries) co_return failure(written.error());
      co_await sleep_for(*env, std::chrono::milliseconds(1));
    }
  }
  co_return Result<void>();
}

}  // namespace kubeloop::simulator
