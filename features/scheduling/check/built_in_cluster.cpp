// Our scheduler and a hub in virtual time. It never tries a pod again just because minutes have passed, so that a
// missed retry shows. Declared in bare_cluster.hpp.
#include "apiserver/hub/hub.hpp"
#include "apiserver/storage/memory_store.hpp"
#include "clusters/cluster/component_instance.hpp"
#include "clusters/sim_loop.hpp"
#include "clusters/spec/program_launch.hpp"
#include "features/scheduling/check/bare_cluster.hpp"
#include "features/scheduling/schedulers/mirror_server.hpp"
#include "scheduler/config/configuration.hpp"
#include "scheduler/scheduler.hpp"

namespace kubeloop::simulator {
namespace {

constexpr Duration kBareLatency = 200us;  // so that the steps of one burst meet the scheduler at work
constexpr Duration kBareCalm = 100ms;
constexpr Duration kLongestBareCall = 10min;

class BuiltInCluster final : public BareCluster {
 public:
  BuiltInCluster(const BareSetup& setup, SchedulerTraits traits)
      : setup_(setup),
        traits_(std::move(traits)),
        env_(loop_.executor(), loop_, Rng(setup.seed), Log(), no_faults_, setup.release),
        hub_(env_.child("hub"), store_, mirror_hub_options(MirrorServer::Use::kHistories)) {}
  BuiltInCluster(const BuiltInCluster&) = delete;
  BuiltInCluster& operator=(const BuiltInCluster&) = delete;

  ~BuiltInCluster() override {
    judge_ = nullptr;
    TaskGroup last(env_);
    if (scheduler_) last.spawn("scheduler", scheduler_->stop());
    run_until([&] { return last.live() == 0; });
    tasks_.stop();
    last.spawn("hub", hub_.stop());
    run_until([&] { return last.live() == 0 && tasks_.live() == 0; });
    loop_.run_until(loop_.now() + kBareCalm);
  }

  Result<void> start() {
    tasks_.spawn("start", start_hub());
    run_until([this] { return tasks_.live() == 0; });
    tasks_.spawn("store", follow_store());
    return started_;
  }

  const Env& env() override { return env_; }
  http::Transport& admin() override { return link_; }
  void run_until(const std::function<bool()>& is_done) override {
    loop_.run_until(loop_.now() + kLongestBareCall, is_done);
  }

  Result<void> start_scheduler() override {
    auto options = scheduler::options_of(setup_.scheduler.config, setup_.release);
    options.election.reset();
    options.queue.max_unschedulable = 1000h;
    options.connect_extender = connect_real_extender;
    options.steering.review = [](const scheduler::Attempt&, scheduler::Verdict&) {};  // saves the notes
    options.steering.skips_normal_events = true;
    scheduler_ = std::make_unique<scheduler::Scheduler>(env_.child("scheduler"), own_link_, std::move(options));
    tasks_.spawn("scheduler", scheduler_->run());
    run_until([this] { return scheduler_->is_ready(); });
    return check_tasks();
  }
  SchedulerTraits traits() const override { return traits_; }

  void begin_history(RuleJudge& judge) override {
    judge_ = &judge;
    for (const auto& change : std::exchange(early_, {})) judge.committed(change, loop_.now());
  }
  bool end_history() override {
    judge_ = nullptr;
    return false;
  }

  Result<void> calm_down() override {
    const Instant end = loop_.now() + kLongestBareCall;
    for (std::int64_t seen = -1; std::exchange(seen, judge_->progress()) != judge_->progress() && loop_.now() < end;) {
      loop_.run_until(loop_.now() + kBareCalm);
    }
    return check_tasks();
  }

  // Virtual time costs nothing, so it always waits in full.
  Result<bool> await_progress(const RuleJudge::Outlook& /*outlook*/, std::optional<Duration> patience) override {
    const std::int64_t seen = judge_->progress();
    if (!usual_patience_) usual_patience_ = built_in_patience(setup_.scheduler);
    return loop_.run_until(loop_.now() + patience.value_or(*usual_patience_),
                           [&] { return judge_->progress() != seen; });
  }

 private:
  awaitable<void> start_hub() { started_ = co_await hub_.start(); }

  awaitable<http::Response> serve_scheduler(http::Request request) {
    const std::string_view path = std::string_view(request.target).substr(0, request.target.find('?'));
    if (judge_ != nullptr) judge_->note_request(request.method, path);
    return hub_.handle(std::move(request));
  }

  awaitable<void> follow_store() {
    constexpr std::size_t kBatch = 1000;
    for (apiserver::Revision seen = 0;;) {
      auto changes = co_await store_.changes_after(seen, kBatch);
      if (!changes) co_return;
      for (auto& change : *changes) {
        seen = change.revision;
        judge_ != nullptr ? judge_->committed(change, loop_.now()) : early_.push_back(std::move(change));
      }
    }
  }

  Result<void> check_tasks() const {
    if (tasks_.failures() == 0) return {};
    return failure(500, "InternalError", "the built-in scheduler has ended with an exception");
  }

  BareSetup setup_;
  SchedulerTraits traits_;
  SimLoop loop_;
  NoFaults no_faults_;
  Env env_;
  apiserver::MemoryStore store_{env_};
  apiserver::Hub hub_;
  http::DirectTransport link_{env_.child("link"), std::bind_front(&apiserver::Hub::handle, &hub_), mirror_peer(),
                              kBareLatency};
  http::DirectTransport own_link_{env_.child("own link"), std::bind_front(&BuiltInCluster::serve_scheduler, this),
                                  mirror_peer(), kBareLatency};
  std::unique_ptr<scheduler::Scheduler> scheduler_;
  TaskGroup tasks_{env_};
  Result<void> started_;
  std::optional<Duration> usual_patience_;
  RuleJudge* judge_ = nullptr;
  std::vector<apiserver::Change> early_;
};

}  // namespace

Duration built_in_patience(const ComponentSetup& scheduler) {
  const auto parsed = scheduler.config.empty() ? scheduler::Configuration()
                                               : scheduler::parse_configuration(scheduler.config);
  return (parsed ? parsed->queue : scheduler::QueueOptions()).max_backoff + 2s;
}

Result<std::unique_ptr<BareCluster>> open_built_in_cluster(const BareSetup& setup) {
  const auto valid = scheduler::check_configuration(setup.scheduler.config, setup.release);
  if (!valid) return failure(valid.error());
  auto cluster = std::make_unique<BuiltInCluster>(
      setup, traits_of(configuration_of(setup.scheduler).value(), served_names(setup.scheduler).value()));
  if (const auto started = cluster->start(); !started) return failure(started.error());
  return cluster;
}

}  // namespace kubeloop::simulator
