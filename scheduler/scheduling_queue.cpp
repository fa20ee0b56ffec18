// Moves pods between the three groups: on cluster events, when their backoff ends, and after failed attempts.
#include "scheduler/scheduling_queue.hpp"

#include <algorithm>
#include <vector>

#include "libs/base/invariant.hpp"

namespace kubeloop::scheduler {
namespace {

Instant whole_second(Instant t) {
  return Instant(std::chrono::floor<std::chrono::seconds>(t.time_since_epoch()));
}

bool is_rejector(const QueuedPod& pod, std::string_view plugin) {
  return std::ranges::count(pod.unschedulable_plugins, plugin) + std::ranges::count(pod.pending_plugins, plugin) > 0;
}

bool is_interested(const RequeuePlugin& point, const ClusterEvent& event) {
  auto interests = point.interests();
  return std::any_of(interests.begin(), interests.end(),
                     [&](const EventInterest& interest) { return interest.matches(event); });
}

bool is_of_any_interest(std::span<const Profile> profiles, const ClusterEvent& event, const auto& rejectors) {
  for (const auto& profile : profiles) {
    for (const auto& entry : profile.requeue) {
      if (rejectors.contains(entry.plugin->name()) && is_interested(*entry.point, event)) return true;
    }
  }
  return event.source == EventSource::kWildcard;
}

void note_waker(QueuedPod& pod, const ClusterEvent& event) {
  pod.cause_revision = std::max(pod.cause_revision, event.revision);
  pod.woken_by = event_text(event);
}

}  // namespace

SchedulingQueue::SchedulingQueue(std::span<const Profile> profiles, QueueOptions options, Instant start,
                                 const ClusterObjects* objects)
    : profiles_(profiles),
      options_(options),
      start_(start),
      objects_(objects),
      active_(ActiveOrder{this}),
      backoff_(BackoffOrder{this}),
      error_backoff_(BackoffOrder{this}) {}

bool SchedulingQueue::is_before(const QueuedPod& a, const QueuedPod& b) const {
  if (options_.is_one_by_one) {
    const auto arrival = [](const QueuedPod& one) {
      return one.attempts > 0 ? std::string_view() : std::string_view(one.pod->pod->metadata.creationTimestamp);
    };
    if (const auto order = arrival(a) <=> arrival(b); order != 0) return order < 0;
  }
  for (const auto& sort : profiles_.front().queue_sort) {
    if (sort.point->less(a, b)) return true;
    if (sort.point->less(b, a)) return false;
  }
  if (options_.orders_by_creation) {
    // Stored times are in UTC and sort as text.
    const auto order = a.pod->pod->metadata.creationTimestamp <=> b.pod->pod->metadata.creationTimestamp;
    if (order != 0) return order < 0;
  }
  return a.sequence < b.sequence;
}

bool SchedulingQueue::BackoffOrder::operator()(const PodPtr& a, const PodPtr& b) const {
  auto expiry_a = queue->backoff_expiry(*a);
  auto expiry_b = queue->backoff_expiry(*b);
  return expiry_a != expiry_b ? expiry_a < expiry_b : queue->is_before(*a, *b);
}

bool SchedulingQueue::ArrivalOrder::operator()(const PodPtr& a, const PodPtr& b) const {
  return a->timestamp != b->timestamp ? a->timestamp < b->timestamp : a->sequence < b->sequence;
}

Instant SchedulingQueue::backoff_expiry(const QueuedPod& pod) const {
  int count = pod.consecutive_errors > 0 ? pod.consecutive_errors : pod.unschedulable_count;
  if (count == 0) return whole_second(pod.timestamp);
  Duration backoff = options_.initial_backoff;
  for (int i = 1; i < count && backoff < options_.max_backoff; ++i) backoff *= 2;
  return whole_second(pod.timestamp + std::min(backoff, options_.max_backoff));
}

bool SchedulingQueue::is_backing_off(const QueuedPod& pod, Instant now) const {
  if (pod.consecutive_errors == 0 && pod.unschedulable_count == 0) return false;
  return backoff_expiry(pod) >= whole_second(now);
}

bool SchedulingQueue::pass_pre_enqueue(QueuedPod& pod) const {
  static const ClusterObjects kNoObjects;
  pod.gating_plugin.clear();
  for (const auto& entry : pod.profile->pre_enqueue) {
    auto status = entry.point->pre_enqueue(*pod.pod, objects_ ? *objects_ : kNoObjects);
    if (status.is_success()) continue;
    pod.gating_plugin = entry.plugin->name();
    pod.unschedulable_plugins.insert(pod.gating_plugin);
    return false;
  }
  return true;
}

void SchedulingQueue::insert(const PodPtr& pod, SubQueue sub_queue) {
  Entry entry;
  entry.pod = pod;
  entry.sub_queue = sub_queue;
  entries_[pod->pod->uid()] = std::move(entry);
  if (sub_queue == SubQueue::kActive) active_.insert(pod);
  if (sub_queue == SubQueue::kBackoff) backoff_.insert(pod);
  if (sub_queue == SubQueue::kErrorBackoff) error_backoff_.insert(pod);
  if (sub_queue == SubQueue::kUnschedulable && unschedulable_.insert(pod).second) count_unschedulable(pod, 1);
  check_invariants();
}

// The sets are sorted by fields of the pods, so they lose track of a pod that is changed while it is in one.
void SchedulingQueue::check_invariants() const {
  must_hold(entries_.size() == active_.size() + backoff_count() + unschedulable_.size(),
            "a queued pod is in exactly one part of the queue");
  must_hold(!unschedulable_.empty() || rejections_.empty(), "only unschedulable pods count as rejected");
}

void SchedulingQueue::count_unschedulable(const PodPtr& pod, int change) {
  for (const PodClaim& claim : pod->pod->claims) {
    auto& users = unschedulable_by_claim_[claim.key];
    if (change > 0) users.insert(pod);
    if (change < 0) users.erase(pod);
    if (users.empty()) unschedulable_by_claim_.erase(claim.key);
  }
  for (const auto* plugins : {&pod->unschedulable_plugins, &pod->pending_plugins}) {
    for (const auto& plugin : *plugins) {
      if ((rejections_[plugin] += change) == 0) rejections_.erase(plugin);
    }
  }
}

SchedulingQueue::PodPtr SchedulingQueue::extract(const std::string& uid) {
  auto it = entries_.find(uid);
  if (it == entries_.end()) return nullptr;
  auto [pod, sub_queue] = std::move(it->second);
  entries_.erase(it);
  if (sub_queue == SubQueue::kActive) active_.erase(pod);
  if (sub_queue == SubQueue::kBackoff) backoff_.erase(pod);
  if (sub_queue == SubQueue::kErrorBackoff) error_backoff_.erase(pod);
  if (sub_queue == SubQueue::kUnschedulable && unschedulable_.erase(pod) > 0) count_unschedulable(pod, -1);
  check_invariants();
  return pod;
}

// Precondition: the pod is in none of the sets.
void SchedulingQueue::requeue(const PodPtr& pod, Strategy strategy, Instant now) {
  const bool is_next = options_.is_one_by_one && pod->has_rejectors() && !nominator_.node_of(pod->pod->uid()).empty();
  if (strategy == Strategy::kSkip || !pass_pre_enqueue(*pod)) {
    insert(pod, SubQueue::kUnschedulable);
  } else if (strategy == Strategy::kAfterBackoff && !is_next && is_backing_off(*pod, now)) {
    insert(pod, pod->has_rejectors() ? SubQueue::kBackoff : SubQueue::kErrorBackoff);
  } else {
    insert(pod, SubQueue::kActive);
  }
}

void SchedulingQueue::add(const PodInfoPtr& pod, Instant now, std::uint64_t cause) {
  if (contains(pod->uid()) || in_flight_.contains(pod->uid())) {
    update(pod, pod, now, cause);
    return;
  }
  auto queued = std::make_shared<QueuedPod>();
  queued->pod = pod;
  queued->profile = find_profile(profiles_, pod->pod->spec.schedulerName);
  must_hold(queued->profile != nullptr, "a queued pod has a profile");
  queued->timestamp = now;
  queued->sequence = ++last_sequence_;
  queued->cause_revision = cause;
  nominator_.set(pod, pod->pod->status.nominatedNodeName);
  requeue(queued, Strategy::kImmediately, now);
}

void SchedulingQueue::update(const PodInfoPtr& before, const PodInfoPtr& after, Instant now, std::uint64_t cause) {
  ClusterEvent event;
  event.source = EventSource::kPendingPod;
  event.actions = pod_actions(*before, *after);
  event.pod_before = before;
  event.pod_after = after;
  event.revision = cause;

  const auto& old_nomination = before->pod->status.nominatedNodeName;
  const auto& nomination = after->pod->status.nominatedNodeName;
  if (old_nomination != nomination || !nomination.empty()) nominate(after, nomination, now);
  // For less important pods, a nominated pod counts as if it were on its node.
  if (!nomination.empty() && event.actions != action::kUpdateOther) {
    ClusterEvent for_others = event;
    for_others.source = EventSource::kAssignedPod;
    move_all(for_others, now);
  }

  auto it = entries_.find(after->uid());
  if (it == entries_.end()) {
    if (in_flight_.contains(after->uid())) {
      record(event);
    } else {
      add(after, now, cause);
    }
    return;
  }
  SubQueue sub_queue = it->second.sub_queue;
  PodPtr pod = extract(after->uid());
  pod->pod = after;
  if (sub_queue != SubQueue::kUnschedulable) {
    insert(pod, sub_queue);
    return;
  }
  bool is_held = pod->is_gated() && !is_gate_interested(*pod, event);
  Strategy strategy = is_held ? Strategy::kSkip : judge(*pod, event);
  if (strategy == Strategy::kSkip) {
    insert(pod, sub_queue);
    return;
  }
  note_waker(*pod, event);
  requeue(pod, strategy, now);
}

void SchedulingQueue::remove(const std::string& uid) {
  extract(uid);
  nominator_.remove(uid);
}

void SchedulingQueue::nominate(const PodInfoPtr& pod, const std::string& node, Instant now) {
  const std::string before = nominator_.node_of(pod->uid());
  nominator_.set(pod, node);
  if (!before.empty() && before != node) move_all(departure_of(pod, pod->pod->metadata.revision()), now);
}

void SchedulingQueue::note_placed(const PodInfoPtr& pod, const std::string& node, Instant now) {
  if (nominator_.node_of(pod->uid()) == node) nominator_.remove(pod->uid());
  nominate(pod, "", now);
}

SchedulingQueue::PodPtr SchedulingQueue::pop() {
  PodPtr pod;
  if (!active_.empty()) {
    pod = *active_.begin();
  } else if (!backoff_.empty()) {
    pod = *backoff_.begin();
  } else {
    return nullptr;
  }
  extract(pod->pod->uid());
  ++pod->attempts;
  pod->unschedulable_plugins.clear();
  pod->pending_plugins.clear();
  in_flight_[pod->pod->uid()] = first_event_ + events_.size();
  return pod;
}

void SchedulingQueue::put_back(const PodPtr& pod, Instant now) {
  const std::string uid = pod->pod->uid();
  if (contains(uid)) return;
  if (pod->has_rejectors()) {
    ++pod->unschedulable_count;
    pod->consecutive_errors = 0;
  } else {
    ++pod->consecutive_errors;
  }
  pod->timestamp = now;
  pod->cause_revision = 0;
  pod->woken_by.clear();
  Strategy strategy = pod->has_rejectors() ? judge_missed_events(*pod) : Strategy::kAfterBackoff;
  done(uid);
  requeue(pod, strategy, now);
}

void SchedulingQueue::done(const std::string& uid) {
  in_flight_.erase(uid);
  trim_events();
}

void SchedulingQueue::record(const ClusterEvent& event) {
  if (!in_flight_.empty()) events_.push_back(event);
}

void SchedulingQueue::trim_events() {
  std::uint64_t oldest = first_event_ + events_.size();
  for (const auto& [uid, number] : in_flight_) oldest = std::min(oldest, number);
  while (first_event_ < oldest) {
    events_.pop_front();
    ++first_event_;
  }
}

bool SchedulingQueue::is_gate_interested(const QueuedPod& pod, const ClusterEvent& event) const {
  if (event.source == EventSource::kWildcard) return true;
  return std::any_of(pod.profile->requeue.begin(), pod.profile->requeue.end(), [&](const auto& entry) {
    return entry.plugin->name() == pod.gating_plugin && is_interested(*entry.point, event);
  });
}

SchedulingQueue::Strategy SchedulingQueue::judge(const QueuedPod& pod, const ClusterEvent& event) const {
  if (!pod.has_rejectors() || event.source == EventSource::kWildcard) return Strategy::kAfterBackoff;
  // An update of a pending pod matters only to that pod; the room that a pod gives up matters only to the others.
  const bool is_about_itself = event.pod_before && event.pod_before->uid() == pod.pod->uid();
  if (is_about_itself != (event.source == EventSource::kPendingPod)) return Strategy::kSkip;
  // An extender may wait for any change except the status in which the scheduler has just quoted it.
  const bool is_own_status = is_about_itself && event.actions == action::kUpdateOther &&
                             event.pod_before->pod->metadata.annotations == event.pod_after->pod->metadata.annotations;
  Strategy strategy = is_rejector(pod, kExtenderName) && !is_own_status ? Strategy::kAfterBackoff : Strategy::kSkip;
  for (const auto& entry : pod.profile->requeue) {
    const auto name = entry.plugin->name();
    if (!is_rejector(pod, name) || !is_interested(*entry.point, event)) continue;
    if (!entry.point->is_worth_retrying(*pod.pod, event)) continue;
    if (pod.pending_plugins.contains(std::string(name))) return Strategy::kImmediately;
    strategy = Strategy::kAfterBackoff;
  }
  return strategy;
}

SchedulingQueue::Strategy SchedulingQueue::judge_missed_events(QueuedPod& pod) const {
  auto it = in_flight_.find(pod.pod->uid());
  if (it == in_flight_.end()) return Strategy::kSkip;
  must_hold(it->second >= first_event_, "the events that a pod in flight has missed are kept");
  Strategy strategy = Strategy::kSkip;
  for (std::size_t i = it->second - first_event_; i < events_.size(); ++i) {
    auto found = judge(pod, events_[i]);
    if (found != Strategy::kSkip) note_waker(pod, events_[i]);
    if (found == Strategy::kImmediately) return found;
    if (found == Strategy::kAfterBackoff) strategy = found;
  }
  return strategy;
}

void SchedulingQueue::move_all(const ClusterEvent& event, Instant now) {
  // Most events are changes of a status, about which no plugin needs to be asked.
  const bool is_for_plugins = !rejections_.empty() && is_of_any_interest(profiles_, event, rejections_);
  if (!is_for_plugins && !rejections_.contains(kExtenderName)) return record(event);
  const auto* concerned = &unschedulable_;
  if (!event.only_claim().empty() && !rejections_.contains(kExtenderName)) {
    const auto users = unschedulable_by_claim_.find(event.only_claim());
    if (users == unschedulable_by_claim_.end()) return record(event);
    concerned = &users->second;
  }
  std::vector<std::pair<PodPtr, Strategy>> moved;
  for (const auto& pod : *concerned) {
    if (!is_for_plugins && !is_rejector(*pod, kExtenderName)) continue;
    if (pod->is_gated() && !is_gate_interested(*pod, event)) continue;
    auto strategy = judge(*pod, event);
    if (strategy != Strategy::kSkip) moved.emplace_back(pod, strategy);
  }
  for (const auto& [pod, strategy] : moved) {
    extract(pod->pod->uid());
    note_waker(*pod, event);
    requeue(pod, strategy, now);
  }
  record(event);
}

void SchedulingQueue::flush(Instant now) {
  for (auto* waiting : {&backoff_, &error_backoff_}) {
    while (!waiting->empty() && !is_backing_off(**waiting->begin(), now)) {
      auto pod = extract((*waiting->begin())->pod->uid());
      insert(pod, SubQueue::kActive);
    }
  }
  auto period = (now - start_) / options_.unschedulable_flush_period;
  if (period <= last_flush_) return;
  last_flush_ = period;
  // The caller may wake up at any time within the period, but kube-scheduler looks at its beginning.
  const Instant looked_at = start_ + period * options_.unschedulable_flush_period;
  std::vector<PodPtr> overdue;
  for (const auto& pod : unschedulable_) {
    if (looked_at - pod->timestamp <= options_.max_unschedulable) break;
    overdue.push_back(pod);
  }
  for (const auto& pod : overdue) {
    extract(pod->pod->uid());
    requeue(pod, Strategy::kAfterBackoff, now);
  }
}

std::optional<Instant> SchedulingQueue::next_wakeup() const {
  std::optional<Instant> next;
  auto consider = [&](Instant at) { next = next ? std::min(*next, at) : at; };
  for (const auto* waiting : {&backoff_, &error_backoff_}) {
    if (!waiting->empty()) consider(backoff_expiry(**waiting->begin()) + std::chrono::seconds(1));
  }
  for (const auto& pod : unschedulable_) {
    // Flushing a gated pod has no effect, so do not wake up for it.
    if (pod->is_gated()) continue;
    auto overdue = pod->timestamp + options_.max_unschedulable - start_;
    auto period = std::max(overdue / options_.unschedulable_flush_period, last_flush_) + 1;
    consider(start_ + period * options_.unschedulable_flush_period);
    break;
  }
  return next;
}

std::size_t SchedulingQueue::gated_count() const {
  return static_cast<std::size_t>(
      std::count_if(unschedulable_.begin(), unschedulable_.end(), [](const PodPtr& pod) { return pod->is_gated(); }));
}

std::size_t SchedulingQueue::unschedulable_count() const {
  return unschedulable_.size() - gated_count();
}

}  // namespace kubeloop::scheduler
