// Loads an imported state into a ReplayedCluster, and schedules until its queue and its timeline are at an end.
#include "features/scheduling/replay/direct_replay.hpp"

#include <algorithm>
#include <memory>
#include <utility>

#include "apiserver/storage/object_header.hpp"
#include "clusters/spec/object_reference.hpp"
#include "clusters/spec/program_launch.hpp"
#include "features/scheduling/import/import.hpp"
#include "features/scheduling/replay/replayed_cluster.hpp"
#include "libs/api/codec/json_member.hpp"
#include "scheduler/config/configuration.hpp"
#include "scheduler/scheduler.hpp"

namespace kubeloop::simulator {
namespace {

scheduler::SchedulerOptions scheduler_options_in(const Scenario& scenario) {
  return scheduler::options_of(scheduler_setup(scenario.components).config, release_of(scenario));
}

struct ArrivingPod {
  std::string key;  // of the store
  nlohmann::json object;
};

// The queue orders pods by their creation, and then by their arrival in it. So both change.
void shuffle_arrivals(std::vector<ArrivingPod>& pods, Rng& rng) {
  std::vector<nlohmann::json> times;
  times.reserve(pods.size());
  for (auto& pod : pods) times.push_back(pod.object["metadata"]["creationTimestamp"]);
  rng.shuffle(pods);
  for (std::size_t i = 0; i < pods.size(); ++i) pods[i].object["metadata"]["creationTimestamp"] = std::move(times[i]);
}

void shuffle_timeline(std::vector<TimedChange>& timeline, Rng& rng) {
  const auto is_arrival = [](const TimedChange& one) {
    return one.change.kind == apiserver::Change::Kind::kPut && one.change.header->resource == "pods" &&
           apiserver::header_field(*one.change.header, "spec.nodeName").empty();
  };
  for (auto next = timeline.begin(); (next = std::find_if(next, timeline.end(), is_arrival)) != timeline.end();) {
    std::vector<ArrivingPod> pods;
    for (auto one = next; one != timeline.end() && one->after == next->after && is_arrival(*one); ++one)
      pods.push_back({one->change.key, one->change.object->copy_document()});
    shuffle_arrivals(pods, rng);
    for (auto& [key, object] : pods) (next++)->change = make_change(*find_served_kind("Pod"), key, std::move(object));
  }
}

class DirectReplay {
 public:
  DirectReplay(const Scenario& scenario, const ReplayHooks& hooks)
      : scenario_(scenario), hooks_(hooks), options_(scheduler_options_in(scenario)), rng_(scenario.seed) {}

  Result<void> run() {
    options_.queue.orders_by_creation = true;
    options_.queue.is_one_by_one = hooks_.is_one_by_one;
    if (hooks_.spectator.on_step) hooks_.spectator.on_step("replay");
    const auto timeline = load();
    if (!timeline) return failure(timeline.error());
    cluster_->begin();
    all_ = static_cast<std::int64_t>(cluster_->queue().active_count() + timeline->size());
    schedule_all();
    for (auto next = timeline->begin(); !has_quit() && next != timeline->end(); ++next) {
      if (Instant() + next->after > cluster_->now()) hooks_.before_jump(cluster_->cache(), cluster_->now());
      cluster_->apply(next->change, Instant() + next->after);
      if (next + 1 == timeline->end() || (next + 1)->after != next->after) schedule_all();
    }
    if (has_quit()) return failure(500, "Interrupted", kInterruptedMessage);
    hooks_.at_end(cluster_->cache(), cluster_->now());
    return {};
  }

 private:
  bool has_quit() const { return hooks_.spectator.has_quit && hooks_.spectator.has_quit(); }

  // Returns the timeline.
  Result<std::vector<TimedChange>> load() {
    auto rescheduled = rescheduled_names(scenario_.state, scheduler_setup(scenario_.components));
    if (!rescheduled) return failure(rescheduled.error());
    std::vector<ArrivingPod> waiting;
    const auto take = [&](const api::KindInfo& kind, std::string key, nlohmann::json object) {
      const bool is_pod = kind.full_name == "pods";
      if (hooks_.shuffles_arrivals && is_pod && !api::member_of(object, "spec").contains("nodeName")) {
        waiting.push_back({std::move(key), std::move(object)});
      } else {
        cluster_->put(kind, std::move(key), std::move(object));
      }
    };
    const StateOptions options{std::move(*rescheduled), take};
    cluster_ = std::make_unique<ReplayedCluster>(options_.profiles, options_.queue, hooks_);
    auto start = load_written_state(scenario_.state, options);
    if (!start) {
      waiting.clear();
      cluster_ = std::make_unique<ReplayedCluster>(options_.profiles, options_.queue, hooks_);
      auto checked = load_start_state(scenario_.state, options);
      if (!checked) return failure(checked.error());
      start = std::move(*checked);
    }
    if (options.rescheduled.empty()) start->timeline.clear();
    if (hooks_.shuffles_arrivals) {
      Rng rng = rng_.fork("arrivals");
      shuffle_arrivals(waiting, rng);
      shuffle_timeline(start->timeline, rng);
    }
    for (auto& [key, object] : waiting) cluster_->put(*find_served_kind("Pod"), std::move(key), std::move(object));
    return std::move(start->timeline);
  }

  void schedule_all() {
    auto& queue = cluster_->queue();
    queue.flush(cluster_->now());
    while (const auto queued = queue.pop()) {
      if (has_quit()) return;
      attempt(queued);
      if (hooks_.spectator.on_progress && done_ < all_) hooks_.spectator.on_progress(++done_, all_);
    }
  }

  void attempt(const scheduler::SchedulingQueue::PodPtr& queued) {
    const scheduler::PodInfo& pod = *queued->pod;
    cluster_->let_arrive(*pod.pod);
    const auto& snapshot = cluster_->cache().snapshot(&cluster_->queue().nominator());
    const Rng stream(rng_.next());
    Rng rng = stream;
    auto verdict = scheduler::schedule_pod(*queued->profile, snapshot, pod, rng, next_start_);
    hooks_.review({*queued->profile, cluster_->cache(), snapshot, pod, stream, next_start_, cluster_->now()}, verdict);
    next_start_ = verdict.next_start;
    cluster_->carry_out(queued, verdict);
  }

  const Scenario& scenario_;
  const ReplayHooks& hooks_;
  scheduler::SchedulerOptions options_;
  Rng rng_;
  std::unique_ptr<ReplayedCluster> cluster_;
  std::size_t next_start_ = 0;
  std::int64_t done_ = 0, all_ = 0;
};

}  // namespace

bool is_direct_replay(const Scenario& scenario) {
  const auto is_off = [&scenario](const char* name) {
    const auto found = scenario.components.find(name);
    return found != scenario.components.end() && found->second.is_off;
  };
  const auto is_barrier = [](const Step& step) { return std::holds_alternative<BarrierStep>(step.action); };
  return !scenario.state.path.empty() && is_off("controller-manager") && is_off("kubelet-sim") &&
         !is_off("scheduler") && scenario.faults.empty() && scenario.checks.empty() && !scenario.shuffle_seed &&
         std::ranges::all_of(scenario.steps, is_barrier) && scheduler_options_in(scenario).extenders.empty();
}

Result<void> replay_directly(const Scenario& scenario, const ReplayHooks& hooks) {
  return DirectReplay(scenario, hooks).run();
}

}  // namespace kubeloop::simulator
