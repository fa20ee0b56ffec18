// Implements the work queue, and run_reconciler(), which calls a controller for each queued name.
#include "libs/client/work_queue.hpp"

#include <algorithm>
#include <deque>
#include <map>

#include "libs/base/planted.hpp"
#include "libs/base/signal.hpp"

namespace kubeloop::client {

struct WorkQueue::State {
  State(Env e, RetryDelays r) : env(std::move(e)), retry(r) {}

  struct Dirty {
    Cause cause;
    Instant since;
  };
  struct Delayed {
    Instant at;
    TimerId timer = 0;
    Cause cause;
  };

  void push(const std::string& name, Cause cause) {
    auto [it, is_added] = dirty.try_emplace(name);
    it->second.cause.fold(cause);
    if (!is_added) return;
    it->second.since = env.clock.now();
    if (is_planted("work-queue-loses-busy-key") && processing.contains(name)) dirty.erase(it);
    ++counts.adds;
    if (processing.contains(name)) return;  // done() will queue it
    ready.push_back(name);
    filled.notify();
  }

  Env env;
  RetryDelays retry;
  std::deque<std::string> ready;
  std::map<std::string, Dirty> dirty;         // needs processing: is in `ready`, or waits for done()
  std::map<std::string, Instant> processing;  // since when
  std::map<std::string, Delayed> delayed;
  std::map<std::string, int> failures;
  Counts counts;
  Signal filled;
};

WorkQueue::WorkQueue(Env env, RetryDelays retry) : state_(std::make_shared<State>(std::move(env), retry)) {}

WorkQueue::~WorkQueue() {
  for (auto& [name, delayed] : state_->delayed) state_->env.clock.disarm(delayed.timer);
}

void WorkQueue::add(const std::string& name, Cause cause) {
  state_->push(name, cause);
}

void WorkQueue::add_after(const std::string& name, Duration delay, Cause cause) {
  auto& state = *state_;
  if (delay <= Duration::zero()) return state.push(name, cause);
  Instant at = state.env.clock.now() + delay;
  auto it = state.delayed.find(name);
  if (it != state.delayed.end()) {
    it->second.cause.fold(cause);
    if (it->second.at <= at) return;
    state.env.clock.disarm(it->second.timer);
  } else {
    it = state.delayed.try_emplace(name).first;
    it->second.cause = cause;
  }
  it->second.at = at;
  it->second.timer = state.env.clock.arm(at, [weak = std::weak_ptr(state_), name] {
    auto locked = weak.lock();
    if (!locked) return;
    auto due = locked->delayed.extract(name);
    if (!due.empty()) locked->push(name, due.mapped().cause);
  });
}

void WorkQueue::add_rate_limited(const std::string& name, Cause cause) {
  int failed = state_->failures[name]++;
  ++state_->counts.retries;
  Duration delay = state_->retry.first;
  for (int i = 0; i < failed && delay < state_->retry.longest; ++i) delay *= 2;
  add_after(name, std::min(delay, state_->retry.longest), cause);
}

void WorkQueue::forget(const std::string& name) {
  state_->failures.erase(name);
}

awaitable<WorkQueue::Item> WorkQueue::take() {
  auto state = state_;
  while (state->ready.empty()) co_await state->filled.wait();
  Item item(std::move(state->ready.front()), Cause());
  state->ready.pop_front();
  auto dirty = state->dirty.extract(item.name);
  item.cause = dirty.mapped().cause;
  const Instant now = state->processing[item.name] = state->env.clock.now();
  state->counts.waiting.add(now - dirty.mapped().since);
  co_return item;
}

void WorkQueue::done(const std::string& name) {
  auto& state = *state_;
  if (auto taken = state.processing.extract(name)) state.counts.working.add(state.env.clock.now() - taken.mapped());
  if (!state.dirty.contains(name)) return;
  state.ready.push_back(name);
  state.filled.notify();
}

std::size_t WorkQueue::depth() const {
  return state_->ready.size();
}
WorkQueue::Counts WorkQueue::counts() const {
  auto counts = state_->counts;
  for (const auto& [name, since] : state_->processing) {
    const Duration running = state_->env.clock.now() - since;
    counts.unfinished += running;
    counts.longest_unfinished = std::max(counts.longest_unfinished, running);
  }
  return counts;
}

awaitable<void> run_reconciler(const Env& env, WorkQueue& queue, Reconciler& reconciler) {
  while (true) {
    auto item = co_await queue.take();
    auto result = co_await reconciler.reconcile(item.name, item.cause);
    if (!result) {
      // A conflict is normal: another client has changed the object first.
      if (result.error().code() == 409) {
        env.log.info("{}: {}; trying again", item.name, result.error().message());
      } else {
        env.log.warning("{}: {}; trying again", item.name, result.error().message());
      }
      queue.add_rate_limited(item.name, item.cause);
    } else {
      queue.forget(item.name);
      if (result->requeue_after) queue.add_after(item.name, *result->requeue_after, Cause());
    }
    queue.done(item.name);
  }
}

}  // namespace kubeloop::client
