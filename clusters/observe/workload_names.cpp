// Checkers "one-pod-per-ordinal" and "scheduled-once". StatefulSets and CronJobs avoid duplicates in the same way: they
// name what they create after its ordinal or its time, and the hub refuses a name that is taken.
#include <fmt/core.h>

#include <set>

#include "clusters/observe/checker.hpp"
#include "clusters/observe/rest_state.hpp"

namespace kubeloop::simulator {
namespace {

// The metadata of the object that the commit creates, if its controller is an `owner_kind`.
std::optional<api::ObjectMeta> created_for(const Commit& commit, std::string_view owner_kind) {
  if (commit.before || !commit.part("metadata").contains(owner_kind)) return std::nullopt;
  auto metadata = api::decode_view<api::ObjectMeta>(commit.part("metadata"));
  const auto* owner = metadata ? api::controller_of(*metadata) : nullptr;
  return owner && owner->kind == owner_kind ? std::optional(*metadata) : std::nullopt;
}

class OnePodPerOrdinal final : public Checker {
 public:
  std::string_view name() const override { return "one-pod-per-ordinal"; }
  std::string_view rule() const override {
    return "a pod of a StatefulSet is named after its ordinal; at rest, a set that has enough pods, all of them ready, "
           "has exactly one for each ordinal";
  }

  void check(const Commit& commit) override {
    auto pod = commit.is_of("pods") ? created_for(commit, "StatefulSet") : std::nullopt;
    if (!pod) return;
    const std::string& ordinal = pod->labels["apps.kubernetes.io/pod-index"];
    if (ordinal.empty() || pod->name == api::controller_of(*pod)->name + "-" + ordinal) return;
    report_violation(fmt::format("{} has the ordinal {}, which belongs to another name", commit.name(), ordinal),
                     commit.change.revision, commit.at);
  }

  void check_rest(const RestState& state) override {
    for (const auto& set : state.stateful_sets) {
      auto pods = state.pods_of.find(set.metadata.uid);
      if (pods == state.pods_of.end() || std::ssize(pods->second) < set.spec.replicas ||
          !set.metadata.deletionTimestamp.empty())
        continue;
      if (!std::ranges::all_of(pods->second, [](const auto* pod) { return is_active(*pod) && is_ready(*pod); }))
        continue;
      std::set<std::string> wanted;
      for (std::int64_t i = 0; i < set.spec.replicas; ++i)
        wanted.insert(fmt::format("{}-{}", set.metadata.name, set.spec.ordinals.start + i));
      for (const auto* pod : pods->second) {
        if (wanted.contains(pod->metadata.name)) continue;
        report_violation(
            fmt::format("pods/{}/{} is outside the ordinals of its set", set.metadata.namespace_, pod->metadata.name),
            0, state.at);
      }
    }
  }
};

class ScheduledOnce final : public Checker {
 public:
  std::string_view name() const override { return "scheduled-once"; }
  std::string_view rule() const override {
    return "a CronJob creates one Job for a scheduled time, even if that Job is deleted";
  }

  void check(const Commit& commit) override {
    if (commit.is_of("cronjobs.batch")) {
      // Whoever turns lastScheduleTime back asks for a second run.
      auto time_in = [](std::string_view status) { return client::find_member(status, "lastScheduleTime"); };
      if (commit.is_delete() || time_in(commit.part("status")) < time_in(commit.part_before("status")))
        times_.erase(commit.header().uid);
    }
    auto job = commit.is_of("jobs.batch") ? created_for(commit, "CronJob") : std::nullopt;
    if (!job) return;
    const std::string& time = job->annotations["batch.kubernetes.io/cronjob-scheduled-timestamp"];
    auto& times = times_[api::controller_of(*job)->uid];
    if (!time.empty() && !times.insert(time).second) {
      report_violation(fmt::format("{} is the second Job for {}", commit.name(), time), commit.change.revision,
                       commit.at);
    }
    if (times.size() > kRememberedTimes) times.erase(times.begin());
  }

 private:
  static constexpr std::size_t kRememberedTimes = 100;
  std::map<std::string, std::set<std::string>> times_;  // by uid of the CronJob
};

}  // namespace

std::unique_ptr<Checker> make_one_pod_per_ordinal() {
  return std::make_unique<OnePodPerOrdinal>();
}

std::unique_ptr<Checker> make_scheduled_once() {
  return std::make_unique<ScheduledOnce>();
}

}  // namespace kubeloop::simulator
