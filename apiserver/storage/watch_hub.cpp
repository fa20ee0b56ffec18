// Implements the window of the latest changes, and the watches that read from it.
#include "apiserver/storage/watch_hub.hpp"

#include <algorithm>
#include <deque>
#include <functional>
#include <limits>
#include <map>
#include <unordered_map>

#include "apiserver/storage/flow_object.hpp"
#include "libs/api/status.hpp"
#include "libs/base/invariant.hpp"
#include "libs/base/planted.hpp"
#include "libs/base/ticks.hpp"

namespace kubeloop::apiserver {
namespace {

std::size_t buffered_bytes(const WatchChange& entry) {
  constexpr std::size_t kPerChange = 256;
  return kPerChange + entry.change.key.size() + (entry.change.object ? entry.change.object->weight() : 0);
}

}  // namespace

api::ObjectPtr WatchChange::last() const {
  if (change.kind == Change::Kind::kDelete || !before) return change.object;
  if (!last_) last_ = std::make_shared<const api::Object>(before->object->stored(), change.revision);
  return last_;
}

const std::shared_ptr<const std::string>& WatchChange::flow_object() const {
  if (!flow_object_) flow_object_ = std::make_shared<const std::string>(flow_object_of(*change.header));
  return flow_object_;
}

namespace {

// The watches of one prefix.
template <class Watch>
struct WatchGroup {
  std::size_t watches = 0;
  std::vector<Revision> ends;   // the revisions at which its watches were ended
  std::vector<Watch*> waiting;  // in the order in which they started to wait
};

struct TextHash {
  using is_transparent = void;
  std::size_t operator()(std::string_view text) const { return std::hash<std::string_view>()(text); }
};

}  // namespace

struct WatchHub::Subscription::State {
  std::weak_ptr<WatchHub::State> hub;
  std::string prefix;
  WatchGroup<State>* group = nullptr;  // valid while the hub exists
  std::size_t ends_at_join = 0;
  std::uint64_t restarts_at_join = 0;
  bool is_closed = false;
  Revision position = 0;  // all changes of the prefix up to here have been returned
  bool is_waiting = false;
  Signal wake;
  std::function<bool(Instant)> is_idle;  // may be null
  Duration idle_period{};
};

struct WatchHub::State {
  using Watch = Subscription::State;

  Limits limits;
  std::deque<WatchChangePtr> window;
  std::size_t bytes = 0;
  Revision oldest = 0;
  Revision head = 0;
  Revision lost_until = 0;  // the highest head before a restart
  std::uint64_t restarts = 0;
  std::size_t subscriptions = 0;
  bool is_closed = false;
  // By prefix, to find the watches that a change must wake.
  std::unordered_map<std::string, WatchGroup<Watch>, TextHash, std::equal_to<>> groups;
  std::vector<Watch*> woken;  // only used inside wake_for()

  void join(Watch& watch) {
    auto it = groups.try_emplace(watch.prefix).first;
    ++it->second.watches;
    watch.group = &it->second;
    watch.ends_at_join = watch.group->ends.size();
    watch.restarts_at_join = restarts;
  }
  bool has_missed(const Watch& watch) const { return watch.position < oldest || watch.restarts_at_join != restarts; }
  // A watch that has been ended still gets the changes up to then.
  static Revision last_revision(const Watch& watch) {
    const auto& ends = watch.group->ends;
    return watch.ends_at_join < ends.size() ? ends[watch.ends_at_join] : std::numeric_limits<Revision>::max();
  }
  bool has_ended(const Watch& watch) const {
    return watch.is_closed || is_closed || watch.position >= last_revision(watch);
  }

  void leave(Watch& watch) {
    stop_waiting(watch);
    if (--watch.group->watches > 0) return;
    groups.erase(watch.prefix);
  }

  void wait(Watch& watch) {
    watch.group->waiting.push_back(&watch);
    watch.is_waiting = true;
  }

  void stop_waiting(Watch& watch) {
    if (!watch.is_waiting) return;
    watch.is_waiting = false;
    watch.position = std::max(watch.position, head);
    std::erase(watch.group->waiting, &watch);
  }

  // Wakes the watches of the key. They were waiting, so they have seen all changes of earlier revisions.
  void wake_for(const std::string& key, Revision revision) {
    for (auto slash = key.find('/'); slash != key.npos; slash = key.find('/', slash + 1)) {
      auto found = groups.find(std::string_view(key).substr(0, slash + 1));
      if (found == groups.end()) continue;
      auto& waiting = found->second.waiting;
      woken.insert(woken.end(), waiting.begin(), waiting.end());
      waiting.clear();
    }
    for (Watch* watch : woken) {
      watch->is_waiting = false;
      watch->position = std::max(watch->position, std::min(head, revision - 1));
      watch->wake.notify();
    }
    woken.clear();
  }

  // Sorted by prefix, so that every run wakes them in the same order.
  void wake_all() {
    std::map<std::string_view, WatchGroup<Watch>*> ordered;
    for (auto& [prefix, group] : groups) ordered.emplace(prefix, &group);
    for (auto& [prefix, group] : ordered) {
      for (auto* watch : group->waiting) {
        watch->is_waiting = false;
        watch->wake.notify();
      }
      group->waiting.clear();
    }
  }

  void trim() {
    while (!window.empty() && (window.size() > limits.changes || bytes > limits.bytes)) {
      oldest = window.front()->change.revision;
      bytes -= buffered_bytes(*window.front());
      window.pop_front();
    }
  }

  // Searches only as many changes as there are newer revisions, which are few for a watch that keeps up; all
  // of them if some revision had several.
  std::deque<WatchChangePtr>::const_iterator first_after(Revision revision) const {
    const auto newer = std::min<std::size_t>(head - std::min(revision, head), window.size());
    auto from = window.end() - static_cast<std::ptrdiff_t>(newer);
    if (from != window.begin() && (*std::prev(from))->change.revision > revision) from = window.begin();
    return std::upper_bound(from, window.end(), revision,
                            [](Revision r, const WatchChangePtr& entry) { return r < entry->change.revision; });
  }

  // Advances `watch` through the window and returns the changes of its prefix.
  std::vector<WatchChangePtr> scan(Watch& watch, std::size_t limit) const {
    std::vector<WatchChangePtr> out;
    if (watch.position >= head) return out;
    auto it = first_after(watch.position);
    bool is_at_edge = oldest > 0 && it == window.begin() && it != window.end();
    if (is_planted("watch-drops-after-compaction") && is_at_edge) ++it;
    for (; it != window.end(); ++it) {
      const Revision revision = (*it)->change.revision;
      must_hold(revision >= watch.position, "a watch only moves forward");
      if (revision > watch.position && (out.size() >= limit || has_ended(watch))) break;
      watch.position = revision;
      if (watch.position > last_revision(watch)) break;
      if ((*it)->change.key.starts_with(watch.prefix)) out.push_back(*it);
    }
    if (it == window.end() || is_planted("watch-loses-rest-of-chunk")) watch.position = head;
    return out;
  }

  Status too_old(Revision revision) const { return api::watch_expired(revision, oldest); }
};

WatchHub::WatchHub(Limits limits) : state_(std::make_shared<State>()) {
  state_->limits = limits;
}
WatchHub::~WatchHub() {
  close();
}

void WatchHub::publish(WatchChangePtr change) {
  State& s = *state_;
  if (s.is_closed) return;
  s.wake_for(change->change.key, change->change.revision);
  advance(change->change.revision);
  s.bytes += buffered_bytes(*change);
  s.window.push_back(std::move(change));
  s.trim();
}

void WatchHub::advance(Revision revision) {
  must_hold(revision >= state_->head, "watches get the changes in revision order");
  state_->head = revision;
}

void WatchHub::restart_at(Revision revision) {
  State& s = *state_;
  s.window.clear();
  s.bytes = 0;
  s.lost_until = std::max(s.lost_until, s.head);
  s.oldest = revision;
  s.head = revision;
  ++s.restarts;
  s.wake_all();
}

void WatchHub::end(std::string_view prefix) {
  std::map<std::string_view, WatchGroup<State::Watch>*> ordered;  // so that every run wakes them in the same order
  for (auto& [known, group] : state_->groups) {
    if (known.starts_with(prefix)) ordered.emplace(known, &group);
  }
  for (auto& [known, group] : ordered) {
    group->ends.push_back(state_->head);
    for (auto* watch : group->waiting) {
      watch->is_waiting = false;
      watch->wake.notify();
    }
    group->waiting.clear();
  }
}

void WatchHub::close() {
  State& s = *state_;
  if (s.is_closed) return;
  s.is_closed = true;
  s.wake_all();
}

Result<std::unique_ptr<WatchHub::Subscription>> WatchHub::subscribe(std::string prefix, Revision revision) {
  const bool is_lost = revision > state_->head && revision <= state_->lost_until;
  if (revision < state_->oldest || is_lost) return failure(state_->too_old(revision));
  auto watch = std::make_unique<Subscription::State>();
  watch->hub = state_;
  watch->prefix = std::move(prefix);
  watch->position = revision;
  state_->join(*watch);
  ++state_->subscriptions;
  return std::unique_ptr<Subscription>(new Subscription(std::move(watch)));
}

Revision WatchHub::oldest() const {
  return state_->oldest;
}
std::size_t WatchHub::subscriptions() const {
  return state_->subscriptions;
}

void WatchHub::set_oldest(Revision revision) {
  State& s = *state_;
  s.oldest = std::max(s.oldest, revision);
  s.head = std::max(s.head, revision);
  while (!s.window.empty() && s.window.front()->change.revision <= s.oldest) {
    s.bytes -= buffered_bytes(*s.window.front());
    s.window.pop_front();
  }
}

WatchHub::Subscription::Subscription(std::unique_ptr<State> state) : state_(std::move(state)) {}

WatchHub::Subscription::~Subscription() {
  if (auto hub = state_->hub.lock()) {
    hub->leave(*state_);
    --hub->subscriptions;
  }
}

void WatchHub::Subscription::close() {
  state_->is_closed = true;
  state_->wake.notify();
}

void WatchHub::Subscription::wait_on_while(std::function<bool(Instant)> is_idle, Duration period) {
  state_->is_idle = std::move(is_idle);
  state_->idle_period = period;
}

bool WatchHub::Subscription::is_closed() const {
  auto hub = state_->hub.lock();
  return !hub || hub->has_ended(*state_);
}

bool WatchHub::Subscription::is_ready() const {
  auto hub = state_->hub.lock();
  if (!hub || hub->has_ended(*state_)) return true;
  if (state_->is_waiting) return false;
  if (hub->has_missed(*state_)) return true;
  auto it = hub->first_after(state_->position);
  return std::any_of(it, hub->window.cend(),
                     [this](const WatchChangePtr& entry) { return entry->change.key.starts_with(state_->prefix); });
}

Revision WatchHub::Subscription::progress() const {
  auto hub = state_->hub.lock();
  return hub && state_->is_waiting ? std::max(state_->position, hub->head) : state_->position;
}

awaitable<Result<std::vector<WatchChangePtr>>> WatchHub::Subscription::next(const Env& env, std::size_t limit,
                                                                            Instant deadline) {
  // Removes the watch from the list of waiting watches, however this coroutine ends.
  struct Waiting {
    explicit Waiting(State& w) : watch(w) {}
    ~Waiting() {
      if (auto hub = watch.hub.lock(); hub && !hub->is_closed) hub->stop_waiting(watch);
    }
    State& watch;
  };
  State& watch = *state_;
  for (;;) {
    auto hub = watch.hub.lock();
    if (!hub || hub->has_ended(watch)) co_return std::vector<WatchChangePtr>();
    if (hub->has_missed(watch)) co_return failure(hub->too_old(watch.position));
    auto found = hub->scan(watch, limit);
    if (!found.empty() || limit == 0 || hub->has_ended(watch)) co_return found;
    if (env.clock.now() >= deadline) co_return std::vector<WatchChangePtr>();
    hub->wait(watch);
    hub.reset();
    Waiting waiting(watch);
    if (!watch.is_idle) {
      co_await watch.wake.wait_until(env, deadline);
      continue;
    }
    const auto on_tick = [&watch, &env] {
      const bool is_idle = watch.is_idle(env.clock.now());
      if (!is_idle) watch.wake.notify();
      return is_idle;
    };
    Ticks ticks(env.clock, deadline, watch.idle_period, on_tick,
                Idleness{.catch_up = [&watch](const SkippedRings& rings) { watch.is_idle(rings.last); }});
    co_await watch.wake.wait();
  }
}

}  // namespace kubeloop::apiserver
