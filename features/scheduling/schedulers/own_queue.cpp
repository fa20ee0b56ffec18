// A queue is only repeatable if nothing enters it while it is being emptied. So the run goes in rounds: the program is
// held, gets all changes and the effects of its last bindings, and then works until it rests.
// kube-scheduler is held by plug_queue(), any other program by a signal.
#include "features/scheduling/schedulers/own_queue.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

#include "apiserver/storage/object_header.hpp"
#include "features/scheduling/schedulers/mirror.hpp"
#include "features/scheduling/schedulers/offer.hpp"
#include "features/scheduling/schedulers/running_program.hpp"
#include "libs/base/real_clock.hpp"

namespace kubeloop::simulator {
namespace {

using apiserver::Change;
using nlohmann::json;

constexpr int kMostQueueRounds = 50;       // of one moment
constexpr Duration kBackOffOver = 2100ms;  // one second, which kube-scheduler rounds up
constexpr Duration kLazyStart = 300ms;     // a plugin may sleep until a new informer has its list
constexpr Duration kVolumePoll = 1200ms;   // VolumeBinding looks every second
constexpr Duration kSilenceIfRefused = 1500ms, kSilenceIfUntried = 5s;  // of a program that may poll

bool is_waiting_pod(const Change& change) {
  return change.kind == Change::Kind::kPut && change.header->resource == "pods" &&
         apiserver::header_field(*change.header, "spec.nodeName").empty();
}

// "namespace/name" for /api/v1/namespaces/NAMESPACE/pods/NAME[/...], and otherwise "".
std::string pod_in_path(std::string_view path) {
  constexpr std::size_t kSpace = 4, kName = 6;
  const auto parts = split(path, '/');
  return parts.size() > kName && parts[kName - 1] == "pods" ? fmt::format("{}/{}", parts[kSpace], parts[kName]) : "";
}

class OwnQueue : private RunningScheduler {
 public:
  explicit OwnQueue(const OwnQueueRun& run) : RunningScheduler(run.launch, run.has_quit), run_(run) {
    launch_.configuration["podInitialBackoffSeconds"] = launch_.configuration["podMaxBackoffSeconds"] = 1;
  }

  Result<QueueTrace> run(const StartState& start) {
    auto opened = MirrorServer::open(launch_.release);
    if (!opened) return failure(opened.error());
    server_ = std::move(*opened);
    std::map<Duration, std::vector<Change>> moments = {{Duration(), begin(start.objects)}};
    for (const auto& [after, change] : start.timeline) moments[after].push_back(change);
    int played = 0;
    for (auto moment = moments.begin(); moment != moments.end() && goes_on(); ++moment) {
      second_ = moment->first / 1s;
      if (++played > run_.moments)
        trace_.cut = fmt::format("only {} of {} batches of changes are simulated; see --own-queue", run_.moments,
                                 moments.size());
      if (goes_on()) play_moment(std::move(moment->second));
    }
    return result_ ? Result<QueueTrace>(trace_) : failure(result_.error());
  }

 private:
  [[nodiscard]] bool goes_on() const { return result_ && trace_.cut.empty(); }
  [[nodiscard]] bool are_all_tried() const {
    return std::ranges::all_of(waiting_, [this](const auto& pod) { return last_try_.contains(pod); });
  }
  template <class T>
  void check(const Result<T>& done) {
    if (result_ && !done) result_ = failure(done.error());
  }
  void pause(Duration time) {
    check(wait_until([] { return false; }, time));
  }
  void rest() {
    const auto rests = wait_until([this] { return wait_until_calm(); }, launch_.command.patience);
    check(rests);
    if (rests && !*rests) trace_.cut = "it does not settle";
  }

  // Returns the nodes and pods, in the order of their arrival. From a list, kube-scheduler takes them in any order.
  std::vector<Change> begin(const std::vector<Change>& objects) {
    std::multimap<std::string, Change> later;
    for (const auto& one : objects) {
      if (one.header->resource == "nodes" || one.header->resource == "pods") {
        later.emplace(is_waiting_pod(one) ? one.object->copy_document()["metadata"].value("creationTimestamp", "") : "",
                      one);
      } else {
        deliver(one);
      }
    }
    if (run_.is_framework) server_->hold_writes({"/pods/", "/persistentvolume", "/resourceclaims/"});
    check(start_process());
    const auto changes = std::views::values(later);
    return {changes.begin(), changes.end()};
  }

  void deliver(const Change& change) {
    constexpr int kWritesAtOnce = 200;
    if (!is_mirrored(*change.header)) return;
    const std::string pod =
        change.header->resource == "pods" ? change.header->namespace_ + "/" + change.header->name : "";
    if (!pod.empty() || change.kind == Change::Kind::kDelete) check(server_->erase(change.key));
    if (change.kind == Change::Kind::kPut) check(server_->put(change));
    waiting_.erase(pod);
    last_try_.erase(pod);
    if (is_waiting_pod(change) &&
        launch_.names.contains(apiserver::header_field(*change.header, "spec.schedulerName")) &&
        !change.object->text().contains("schedulingGates"))
      waiting_.insert(pod);
    if (process_ && ++delivered_ % kWritesAtOnce == 0) wait_until_calm();
  }

  void play_moment(std::vector<Change> changes) {
    std::size_t arrivals = 0;
    std::erase_if(changes, [&](const Change& one) { return is_waiting_pod(one) && ++arrivals > kMaxOwnQueuePods; });
    run_.is_framework ? play_in_rounds(std::move(changes)) : play_freely(changes);
    if (!goes_on()) return;
    for (auto& [order, step] : std::exchange(outcomes_, {})) trace_.steps.push_back(std::move(step));
    if (arrivals > kMaxOwnQueuePods)
      trace_.cut = fmt::format("only {} of {} waiting pods are shown to it", kMaxOwnQueuePods, arrivals);
  }

  void note_try(const std::string& pod) {
    if (pod != kPlugPod && !last_try_.contains(pod)) trace_.steps.push_back({second_, "tries", pod});
    last_try_[pod] = ++tries_;
    if (pod != kPlugPod) tried_at_ = monotonic_time();
  }

  // Does what kubelets and volume controllers would do after its writes. Returns whether anything has moved.
  bool react() {
    bool has_moved = false;
    for (const auto& written : server_->take_foreign_changes()) {
      for (const auto& change : effects_.react_to(written)) {
        check(server_->put(change));
        has_moved = has_bound_volume_ = true;
      }
      const std::string pod = written.header->namespace_ + "/" + written.header->name;
      if (written.header->resource != "pods" || !waiting_.contains(pod)) continue;
      has_moved = has_moved || !last_try_.contains(pod) || !is_waiting_pod(written);
      if (!run_.is_framework) note_try(pod);
      if (is_waiting_pod(written)) continue;
      waiting_.erase(pod);
      if (written.kind == Change::Kind::kDelete) continue;
      json started = written.object->copy_document();
      outcomes_[{last_try_[pod], pod}] = {second_, "binds", pod, started["spec"]["nodeName"]};
      started["status"]["startTime"] = late_start_time(last_try_[pod]);
      check(server_->put(pod_change(std::move(started))));
    }
    for (const auto& key : effects_.end_victims().taken_away) {
      outcomes_[{INT64_MAX, key}] = {second_, "evicts", key.substr(pod_store_key("").size())};
      check(server_->erase(key));
      has_moved = true;
    }
    return has_moved;
  }

  void play_freely(const std::vector<Change>& changes) {
    process_->freeze(true);
    rest();
    for (const auto& change : changes) deliver(change);
    process_->freeze(false);
    for (bool has_moved = true; has_moved && goes_on() && !waiting_.empty();) {
      const auto moved =
          wait_until([this] { return react(); }, are_all_tried() ? kSilenceIfRefused : kSilenceIfUntried);
      check(moved);
      if (!moved.value_or(true)) rest();
      has_moved = moved.value_or(false) || react();
    }
  }

  void play_in_rounds(std::vector<Change> changes) {
    for (int round = 1; goes_on(); ++round) {
      hold_loop();
      const auto bindings =
          std::ranges::count_if(server_->held_writes(), [](const auto& one) { return one.path.ends_with("/binding"); });
      const auto tried = std::ranges::count_if(waiting_, [this](const auto& pod) { return last_try_.contains(pod); });
      if (tried > bindings) pause(tried_at_ + kBackOffOver - monotonic_time());
      for (const auto& change : std::exchange(changes, {})) deliver(change);
      if (round == 1) pause(kLazyStart);
      for (rest(); goes_on() && (release(true) || react()); rest()) {
        if (std::exchange(has_bound_volume_, false)) pause(kVolumePoll);
      }
      if (goes_on() && !read_tried_pods(process_->take_log()).empty())
        trace_.cut = "its scheduling loop cannot be held";
      if (!goes_on() || !run_loop()) return;
      if (round == kMostQueueRounds) trace_.cut = "it does not settle";
    }
  }

  void hold_loop() {
    const auto is_held = plug_queue(launch_.command.patience);
    check(is_held);
    if (!is_held.value_or(true)) trace_.cut = "its scheduling loop cannot be held";
    for (const auto& tried : read_tried_pods(process_->take_log())) note_try(tried);
  }

  // Returns whether the queue had a pod.
  bool run_loop() {
    const auto before = tries_;
    for (bool has_paused = false; goes_on();) {
      if (release(false)) {
        has_paused = false;
      } else if (are_all_tried() || std::exchange(has_paused, true)) {
        break;
      } else {
        pause(kSilenceIfRefused);
      }
      rest();
      for (const auto& pod : read_tried_pods(process_->take_log())) note_try(pod);
      if (tries_ - before > kMostQueueRounds * std::ssize(waiting_)) trace_.cut = "it does not settle";
    }
    return tries_ > before;
  }

  // While the loop runs, only those writes are served for which it may wait. Returns whether there was one.
  bool release(bool is_loop_held) {
    std::multimap<std::pair<std::int64_t, std::string>, std::shared_ptr<Signal>> served;
    std::erase_if(server_->held_writes(), [&](const HeldWrite& one) {
      const std::string pod = pod_in_path(one.path);
      const std::int64_t tried = last_try_.contains(pod) ? last_try_.at(pod) : 0;
      const bool is_refusal = one.body.contains("PodScheduled") && !one.body.contains("DisruptionTarget");
      if (is_refusal && tried != tries_)
        trace_.cut = "it has taken back the node of a pod, as after Permit, and from then on timing decides";
      const bool wakes_others = pod.empty() || one.path.ends_with("/binding");
      if (pod == kPlugPod ? is_loop_held : wakes_others && !is_loop_held) return false;
      served.emplace(std::pair(tried, one.path), one.release);
      return true;
    });
    for (const auto& [order, signal] : served) {
      signal->notify();
      server_->serve(Duration::zero());
    }
    return !served.empty();
  }

  const OwnQueueRun& run_;
  Result<void> result_;
  QueueTrace trace_;
  Offer effects_{{}, [this](const std::string& key) { return server_->find(key); }};
  std::set<std::string> waiting_;                                       // "namespace/name"
  std::map<std::string, std::int64_t> last_try_;                        // the number of that attempt
  std::map<std::pair<std::int64_t, std::string>, QueueStep> outcomes_;  // of this moment, in the order of the attempts
  std::int64_t second_ = 0, tries_ = 0, delivered_ = 0;
  Duration tried_at_{};
  bool has_bound_volume_ = false;
};

}  // namespace

Result<QueueTrace> run_own_queue(const StartState& start, const OwnQueueRun& run) {
  return OwnQueue(run).run(start);
}

}  // namespace kubeloop::simulator
