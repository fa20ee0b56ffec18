// Tests when faults begin and end: after their duration, or when a heal step ends all of them.
#include "clusters/cluster/fault_driver.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

#include <set>

#include "clusters/sim_loop.hpp"

namespace kubeloop::simulator {
namespace {

// Records the calls that begin and end faults, each with its second.
class RecordingCluster final : public Cluster {
 public:
  explicit RecordingCluster(const SimLoop& loop) : loop_(loop) {}

  http::Transport& admin() override { throw std::logic_error("the test sends no requests to the hub"); }
  awaitable<Result<std::string>> ask_scheduler(std::string target) override { co_return ""; }
  awaitable<Result<void>> start_node(std::string) override { return refuse(); }
  awaitable<Result<void>> stop_node(std::string) override { return refuse(); }
  awaitable<Result<void>> kill_component(std::string, std::string) override { return refuse(); }
  awaitable<Result<void>> start_component(std::string) override { return refuse(); }
  awaitable<Result<std::uint64_t>> begin_fault(Fault fault) override {
    if (fault.target == "nobody") co_return failure(404, "NotFound", "no such node");
    note("begin", ++last_);
    active_.insert(last_);
    co_return last_;
  }
  awaitable<void> end_fault(std::uint64_t id) override {
    if (active_.erase(id) > 0) note("end", id);
    co_return;
  }
  awaitable<void> heal() override {
    note("heal", active_.size());
    active_.clear();
    co_return;
  }
  std::string ended() const override { return ""; }
  awaitable<void> stop() override { co_return; }
  std::string store_name() const override { return "none"; }

  std::string notes;

 private:
  static awaitable<Result<void>> refuse() { co_return failure(501, "NotImplemented", "not here"); }
  void note(const char* what, std::uint64_t number) {
    auto second = (loop_.now() - Instant{}) / 1s;
    notes += fmt::format("{}{}s {} {}", notes.empty() ? "" : ", ", second, what, number);
  }

  const SimLoop& loop_;
  std::set<std::uint64_t> active_;
  std::uint64_t last_ = 0;
};

struct FaultWorld {
  SimLoop loop;
  NoFaults no_faults;
  Env env{loop.executor(), loop, Rng(1), Log(), no_faults};
  RecordingCluster cluster{loop};
  FaultDriver driver{env, cluster};
  TaskGroup tasks{env};
  Result<void> last;

  ~FaultWorld() {
    tasks.spawn("stop", driver.stop());
    loop.run_until(loop.now() + 24h);
  }
  void begin(Fault fault) {
    tasks.spawn("begin", keep(*this, std::move(fault)));
    loop.run_ready();
  }
  void heal() {
    tasks.spawn("heal", driver.heal());
    loop.run_ready();
  }
  void run_until(Duration second) { loop.run_until(Instant{} + second); }

  static awaitable<void> keep(FaultWorld& world, Fault fault) {
    world.last = co_await world.driver.begin(std::move(fault));
  }
};

Fault stop_of(const std::string& node, Duration duration = Duration::zero()) {
  Fault fault;
  fault.kind = FaultKind::kNodeStop;
  fault.target = node;
  fault.duration = duration;
  return fault;
}

Fault scheduler_fault(FaultKind kind, Duration duration = Duration::zero()) {
  Fault fault = stop_of("scheduler", duration);
  fault.kind = kind;
  return fault;
}

TEST_CASE("a fault ends after its duration, or without one when the cluster is healed") {
  FaultWorld w;
  w.begin(stop_of("a", 5s));
  w.begin(stop_of("b"));
  w.run_until(10s);
  w.heal();
  CHECK(w.cluster.notes == "0s begin 1, 0s begin 2, 5s end 1, 10s heal 1");
  w.run_until(20s);
  REQUIRE(w.driver.attempts().size() == 2);
  CHECK(w.driver.attempts()[0].error == "");
  CHECK(w.driver.attempts()[1].fault == stop_of("b"));
}

TEST_CASE("momentary faults end at once, and the driver does not end a power cut") {
  FaultWorld w;
  w.begin(scheduler_fault(FaultKind::kKill, 9s));
  w.begin(scheduler_fault(FaultKind::kWatchCut));
  w.begin(scheduler_fault(FaultKind::kWatchCut, 2s));
  w.begin(scheduler_fault(FaultKind::kPowerCut, 2s));
  w.run_until(10s);
  CHECK(w.cluster.notes == "0s begin 1, 0s end 1, 0s begin 2, 0s end 2, 0s begin 3, 0s begin 4, 2s end 3");
}

TEST_CASE("planned faults begin at their times after the start") {
  FaultWorld w;
  w.run_until(10s);
  w.driver.start({{1s, stop_of("a", 3s)}, {2s, stop_of("nobody", 3s)}, {7s, stop_of("c")}}, w.loop.now());
  CHECK(w.driver.pending() == 3);
  w.run_until(16s);
  CHECK(w.driver.pending() == 1);
  CHECK(w.cluster.notes == "11s begin 1, 14s end 1");
  REQUIRE(w.driver.attempts().size() == 2);
  CHECK(w.driver.attempts()[0].at == Instant{} + 11s);
  CHECK(w.driver.attempts()[1].error == "no such node");
  w.run_until(18s);
  CHECK(w.cluster.notes == "11s begin 1, 14s end 1, 17s begin 2");
}

TEST_CASE("healing also cancels the planned faults, even if another fault begins afterwards") {
  FaultWorld w;
  w.driver.start({{1s, stop_of("a")}, {20s, stop_of("b")}}, w.loop.now());
  w.run_until(5s);
  w.heal();
  w.begin(stop_of("c", 30s));
  w.run_until(40s);
  CHECK(w.cluster.notes == "1s begin 1, 5s heal 1, 5s begin 2, 35s end 2");
  CHECK(w.driver.pending() == 0);
}

TEST_CASE("a fault that cannot begin is an error, and attempts() has it") {
  FaultWorld w;
  w.begin(stop_of("nobody"));
  REQUIRE_FALSE(w.last.has_value());
  CHECK(w.last.error().code() == 404);
  REQUIRE(w.driver.attempts().size() == 1);
  CHECK(w.driver.attempts()[0].error == "no such node");
}

}  // namespace
}  // namespace kubeloop::simulator
