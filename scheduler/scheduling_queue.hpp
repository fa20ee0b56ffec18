// The pods that wait for a node, in three groups: active pods can be tried now; pods in backoff failed recently;
// unschedulable pods wait for a cluster event that a rejecting plugin considers worth a retry. Pure: time is a
// parameter, and next_wakeup() says when to call flush(). Owned by the Scheduler; `profiles` must outlive it.
#pragma once
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "libs/base/time.hpp"
#include "scheduler/framework/pod_info.hpp"
#include "scheduler/framework/profile.hpp"

namespace kubeloop::scheduler {

// A pod in the queue, with what is remembered between its attempts.
struct QueuedPod {
  PodInfoPtr pod;
  Instant timestamp{};                          // when it was added to the queue or last put back
  std::uint64_t sequence = 0;                   // order of arrival; breaks ties between equal timestamps
  int attempts = 0;                             // number of pops
  Instant attempt_began{};                      // for the metrics, like the next
  std::optional<Instant> first_attempt_began;
  int unschedulable_count = 0;                  // attempts rejected by a plugin
  int consecutive_errors = 0;                   // attempts that ended in an error, since the last rejection
  std::set<std::string> unschedulable_plugins;  // plugins that rejected the last attempt
  std::set<std::string> pending_plugins;
  std::string gating_plugin;         // the PreEnqueue plugin that keeps it out of the active queue; "" if none
  std::uint64_t cause_revision = 0;  // highest revision of the changes that triggered the next attempt
  std::string woken_by;              // the event that triggered it, in words; "" if none did
  const Profile* profile = nullptr;

  bool is_gated() const { return !gating_plugin.empty(); }
  bool has_rejectors() const { return !unschedulable_plugins.empty() || !pending_plugins.empty(); }
};

struct QueueOptions {
  Duration initial_backoff = std::chrono::seconds(1);
  Duration max_backoff = std::chrono::seconds(10);
  Duration max_unschedulable = std::chrono::minutes(5);
  Duration unschedulable_flush_period = std::chrono::seconds(30);
  bool orders_by_creation = false;  // pods that the profiles rank alike; otherwise by their arrival in the queue
  // As if each pod arrived at its creation, after the earlier ones were decided: priority lets none overtake.
  bool is_one_by_one = false;
};

class SchedulingQueue {
 public:
  using PodPtr = std::shared_ptr<QueuedPod>;

  // `start` is the beginning of the first flush period. All profiles sort the queue in the same way.
  // `objects` are what PreEnqueue plugins see, and must outlive the queue; null: none.
  SchedulingQueue(std::span<const Profile> profiles, QueueOptions options, Instant start,
                  const ClusterObjects* objects = nullptr);
  SchedulingQueue(const SchedulingQueue&) = delete;

  // Whether one of the profiles is responsible for the pod. Only such pods may be added.
  bool has_profile_for(const api::Pod& pod) const { return find_profile(profiles_, pod.spec.schedulerName) != nullptr; }
  // Adds a new pending pod; a known one is updated. `cause` is the revision of the triggering change.
  void add(const PodInfoPtr& pod, Instant now, std::uint64_t cause);
  // Replaces a pending pod with a newer version.
  void update(const PodInfoPtr& before, const PodInfoPtr& after, Instant now, std::uint64_t cause);
  // Removes a pod that is gone or bound. Ignores unknown uids.
  void remove(const std::string& uid);

  // Returns the next pod to try, or null. It is in flight until put_back() or done(). If no pod is active, the first
  // one in backoff is returned early, except pods whose last attempt ended in an error. Source:
  // SchedulerPopFromBackoffQ.
  PodPtr pop();
  // Returns a pod to the queue after a failed attempt. The caller must have set the rejecting plugins in `pod`; if
  // there are none, the attempt counts as an error.
  void put_back(const PodPtr& pod, Instant now);
  // Forgets a pod in flight: its binding has begun, or it was dropped.
  void done(const std::string& uid);

  // Requeues the unschedulable pods for which the event makes a retry worthwhile.
  void move_all(const ClusterEvent& event, Instant now);

  // flush() activates pods whose backoff has expired, and periodically pods that have been unschedulable for too long.
  // next_wakeup() is when to call it next; no value if no pod waits for time to pass.
  void flush(Instant now);
  std::optional<Instant> next_wakeup() const;

  std::size_t active_count() const { return active_.size(); }
  std::size_t backoff_count() const { return backoff_.size() + error_backoff_.size(); }
  std::size_t unschedulable_count() const;  // without gated pods
  std::size_t gated_count() const;
  bool contains(const std::string& uid) const { return entries_.contains(uid); }
  std::size_t recorded_event_count() const { return events_.size(); }

  // Keeps room for the pod on `node`; "" ends its nomination. Wakes the pods that can use the room which it gives up.
  void nominate(const PodInfoPtr& pod, const std::string& node, Instant now);
  // The pod is now on `node`, so it needs no nomination.
  void note_placed(const PodInfoPtr& pod, const std::string& node, Instant now);
  const Nominator& nominator() const { return nominator_; }

  // When the backoff of the pod's last attempt ends: its timestamp plus 1 s, doubling up to 10 s, rounded down to a
  // second. The pod leaves backoff when the current second is later than that.
  Instant backoff_expiry(const QueuedPod& pod) const;
  bool is_backing_off(const QueuedPod& pod, Instant now) const;

 private:
  enum class SubQueue { kActive, kBackoff, kErrorBackoff, kUnschedulable };
  enum class Strategy { kSkip, kAfterBackoff, kImmediately };
  struct Entry {
    PodPtr pod;
    SubQueue sub_queue;
  };
  struct ActiveOrder {
    const SchedulingQueue* queue;
    bool operator()(const PodPtr& a, const PodPtr& b) const { return queue->is_before(*a, *b); }
  };
  struct BackoffOrder {
    const SchedulingQueue* queue;
    bool operator()(const PodPtr& a, const PodPtr& b) const;
  };
  struct ArrivalOrder {
    bool operator()(const PodPtr& a, const PodPtr& b) const;
  };

  bool is_before(const QueuedPod& a, const QueuedPod& b) const;
  bool pass_pre_enqueue(QueuedPod& pod) const;
  bool is_gate_interested(const QueuedPod& pod, const ClusterEvent& event) const;
  Strategy judge(const QueuedPod& pod, const ClusterEvent& event) const;
  Strategy judge_missed_events(QueuedPod& pod) const;
  void requeue(const PodPtr& pod, Strategy strategy, Instant now);
  void insert(const PodPtr& pod, SubQueue sub_queue);
  PodPtr extract(const std::string& uid);
  void count_unschedulable(const PodPtr& pod, int change);
  void record(const ClusterEvent& event);
  void trim_events();
  void check_invariants() const;

  std::span<const Profile> profiles_;
  QueueOptions options_;
  Instant start_;
  const ClusterObjects* objects_;
  std::int64_t last_flush_ = 0;  // number of the last flush period that was processed
  std::uint64_t last_sequence_ = 0;
  std::map<std::string, Entry> entries_;  // by uid
  std::set<PodPtr, ActiveOrder> active_;
  std::set<PodPtr, BackoffOrder> backoff_;
  std::set<PodPtr, BackoffOrder> error_backoff_;
  std::set<PodPtr, ArrivalOrder> unschedulable_;
  std::map<std::string, std::set<PodPtr, ArrivalOrder>> unschedulable_by_claim_;
  std::map<std::string, int, std::less<>> rejections_;  // how many of these each plugin has rejected; without zeros
  // Events that arrived while pods were in flight; they are evaluated when these pods are put back.
  std::deque<ClusterEvent> events_;
  std::uint64_t first_event_ = 0;                   // sequence number of events_.front()
  std::map<std::string, std::uint64_t> in_flight_;  // uid -> sequence number of the first event that the pod missed
  Nominator nominator_;
};

}  // namespace kubeloop::scheduler
