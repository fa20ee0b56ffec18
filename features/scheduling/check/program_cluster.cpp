// A scheduler program on a private API server, for many histories in turn. Only time in which all its threads sleep
// counts against it, so a busy machine makes the check slower instead of wrong. Declared in bare_cluster.hpp.
#include <algorithm>
#include <deque>
#include <ranges>

#include "features/scheduling/check/bare_cluster.hpp"
#include "features/scheduling/schedulers/running_program.hpp"
#include "libs/base/real_clock.hpp"

namespace kubeloop::simulator {
namespace {

constexpr Duration kBindingLag = 1500ms;  // kube-scheduler looks at the volumes of a binding once a second
constexpr Duration kShortestReaction = 30ms;
constexpr Duration kInformerSync = 350ms;
constexpr Duration kSleepLook = 10ms;

// kube-scheduler, also under another name and with plugins, adds the last part to the User-Agent of client-go:
// "NAME/v1.35.0 (linux/amd64) kubernetes/6645204/scheduler".
bool is_agent_of_kube_scheduler(std::string_view agent) {
  return agent.contains(") kubernetes/") && agent.ends_with("/scheduler");
}

class ProgramCluster final : public BareCluster, private RunningScheduler {
 public:
  ProgramCluster(ProgramLaunch launch, std::unique_ptr<MirrorServer> server, std::function<bool()> has_quit)
      : RunningScheduler(std::move(launch), std::move(has_quit)) {
    launch_.configuration["podInitialBackoffSeconds"] = launch_.configuration["podMaxBackoffSeconds"] = 1;
    server_ = std::move(server);
    server_->listen_to_requests([this](const http::Request& request, const std::string& path, auto revision) {
      if (request.method != "GET") requests_.push_back({request.method, path, revision});
      if (!is_agent_of_kube_scheduler(agent_)) agent_ = request.headers.get("User-Agent");
    });
  }
  ProgramCluster(const ProgramCluster&) = delete;
  ProgramCluster& operator=(const ProgramCluster&) = delete;
  ~ProgramCluster() override { server_->listen_to_requests(nullptr); }

  const Env& env() override { return server_->env(); }
  http::Transport& admin() override { return server_->admin(); }
  void run_until(const std::function<bool()>& is_done) override {
    while (!is_done()) server_->serve(kSleepLook);
  }

  Result<void> start_scheduler() override {
    auto started = start_process();
    // kube-scheduler looks every 100 ms whether its informers have synced. The first history must not find it slower.
    if (started && launch_.takes_flags) {
      const auto waited = wait_until([] { return false; }, kInformerSync);
      if (!waited) return failure(waited.error());
      wait_until_calm();
    }
    lasting_ = server_->take_foreign_changes();
    return started;
  }

  SchedulerTraits traits() const override {
    SchedulerTraits traits = traits_of(launch_.configuration, launch_.names);
    traits.is_kube_scheduler = is_agent_of_kube_scheduler(agent_);
    traits.is_foreign = !traits.is_kube_scheduler && !agent_.ends_with(" kubernetes/kubeloop");
    traits.lag = kBindingLag;
    return traits;
  }

  // "kube-scheduler/v1.30.3 (linux/amd64) ..."
  int scheduler_minor() const override {
    constexpr std::string_view kBeginning = "kube-scheduler/v1.";
    return agent_.starts_with(kBeginning) ? leading_number<int>(agent_.substr(kBeginning.size())) : 0;
  }

  void begin_history(RuleJudge& judge) override {
    requests_.clear();
    judge_ = &judge;
    for (const auto& change : lasting_) judge.committed(change, env().clock.now());
  }

  // Pods first, so that the scheduler has nothing to react to. Twice, for what it has created meanwhile.
  bool end_history() override {
    judge_ = nullptr;
    for (int round = 0; round < 2; ++round) {
      pass_on_changes();
      if (created_.empty()) break;
      std::ranges::stable_partition(created_, [](const auto& key) { return key.starts_with("/registry/pods/"); });
      for (const auto& key : std::exchange(created_, {})) {
        if (!server_->erase(key)) return false;
      }
      wait_until_calm();
    }
    return check_alive().has_value();
  }

  Result<void> calm_down() override {
    // One that never sleeps would make each look take seconds.
    if (never_sleeps_) server_->serve(kSleepLook);
    never_sleeps_ = never_sleeps_ ? process_->is_busy() : !wait_until_calm();
    pass_on_changes();
    return check_alive();
  }

  Result<bool> await_progress(const RuleJudge::Outlook& outlook, std::optional<Duration> patience) override {
    if (!outlook.is_owed && !outlook.is_unanswered && !outlook.is_excused) return false;
    Duration longest = patience.value_or(kProgramPatience);
    const bool is_known = slowest_answer_ || judge_->reach().bindings > 0;
    if (is_known && !slowest_answer_) slowest_answer_ = Duration::zero();
    if (!outlook.is_owed && is_known) longest = std::min(longest, std::max(2 * *slowest_answer_, kShortestReaction));
    const std::int64_t seen = judge_->progress();
    const Duration deadline = monotonic_time() + longest + launch_.command.patience;
    Duration slept{};
    while (slept < longest && monotonic_time() < deadline && judge_->progress() == seen) {
      const Duration began = monotonic_time();
      server_->serve(kSleepLook);
      if (never_sleeps_ || !process_->is_busy()) slept += std::min(monotonic_time() - began, kSleepLook);
      pass_on_changes();
      if (auto alive = check_alive(); !alive) return failure(alive.error());
    }
    if (judge_->progress() == seen) return false;
    // The first answer includes the program's start.
    if (outlook.is_unanswered) slowest_answer_ = std::max(slowest_answer_.value_or(Duration::zero()), slept);
    return true;
  }

 private:
  struct SeenRequest {
    std::string method, path;
    apiserver::Revision after = 0;
  };

  void pass_on_requests(apiserver::Revision before) {
    for (; !requests_.empty() && requests_.front().after < before; requests_.pop_front()) {
      if (judge_ != nullptr) judge_->note_request(requests_.front().method, requests_.front().path);
    }
  }

  // In their order: to delete a pod that somebody else has deleted is no eviction.
  void pass_on_changes() {
    for (const auto& change : server_->take_foreign_changes()) {
      pass_on_requests(change.revision);
      if (judge_ != nullptr) judge_->committed(change, env().clock.now());
      const bool is_new = change.kind == apiserver::Change::Kind::kPut && change.previous == 0;
      if (is_new && !change.key.starts_with("/registry/leases/")) created_.push_back(change.key);
    }
    pass_on_requests(UINT64_MAX);
  }

  Result<void> check_alive() {
    constexpr std::size_t kLogWorthDraining = 1U << 20U;
    if (has_quit_ && has_quit_()) return failure(500, "Interrupted", "interrupted");
    process_->take_log(kLogWorthDraining);
    const std::string ending = process_->how_it_ended();
    return ending.empty() ? Result<void>() : failed(ending);
  }

  RuleJudge* judge_ = nullptr;
  std::vector<apiserver::Change> lasting_;
  std::vector<std::string> created_;
  std::deque<SeenRequest> requests_;
  std::string agent_;
  std::optional<Duration> slowest_answer_;  // to a new pod
  bool never_sleeps_ = false;
};

}  // namespace

Result<std::unique_ptr<BareCluster>> open_program_cluster(const BareSetup& setup) {
  auto launch = read_launch(setup.scheduler);
  if (!launch) return failure(launch.error());
  launch->release = setup.release;
  auto server = MirrorServer::open(setup.release, MirrorServer::Use::kHistories);
  if (!server) return failure(server.error());
  return std::make_unique<ProgramCluster>(std::move(*launch), std::move(*server), setup.has_quit);
}

}  // namespace kubeloop::simulator
