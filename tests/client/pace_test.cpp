// Tests the token bucket against the arithmetic of client-go's limiter, and which requests wait for it.
#include "libs/client/pace.hpp"

#include <doctest/doctest.h>

#include <algorithm>

#include "clusters/sim_loop.hpp"
#include "libs/base/task_group.hpp"

namespace kubeloop::client {
namespace {

struct TimingServer final : http::Transport {
  explicit TimingServer(const Env& e) : env(e) {}
  awaitable<Result<http::Response>> send(http::Request request) override {
    arrivals[std::string(request.headers.get("Kubeloop-Actor"))].push_back(env.clock.now() - Instant());
    co_return http::Response(200, "application/json", "{}");
  }
  const Env& env;
  std::map<std::string, std::vector<Duration>> arrivals;
};

struct PacedWorld {
  explicit PacedWorld(Pace pace) : paced(env, server, pace) {}
  ~PacedWorld() {
    tasks.stop();
    loop.run_ready();
  }
  awaitable<void> send(std::string actor) {
    http::Request request("POST", "/api/v1/namespaces/default/pods");
    request.headers.add("Kubeloop-Actor", std::move(actor));
    CHECK((co_await paced.send(std::move(request))).has_value());
  }
  // When the last of them has arrived.
  Duration send_many(const std::string& actor, int count) {
    for (int i = 0; i < count; ++i) tasks.spawn("request", send(actor));
    const Duration began = loop.now() - Instant();
    loop.run_until(loop.now() + 1min);
    return server.arrivals.at(actor).back() - began;
  }

  simulator::SimLoop loop;
  NoFaults faults;
  Env env{loop.executor(), loop, Rng(1), Log(), faults};
  TimingServer server{env};
  PacedTransport paced;
  TaskGroup tasks{env};
};

TEST_CASE("a bucket gives its burst at once, then its rate, and never saves more than its burst") {
  Rng rng(5);
  for (int round = 0; round < 50; ++round) {
    const Pace pace{.qps = static_cast<double>(1 << rng.below(7)), .burst = 1 + static_cast<int>(rng.below(40))};
    TokenBucket bucket(pace);
    double tokens = pace.burst;
    Instant now;
    for (int request = 0; request < 300; ++request) {
      const std::chrono::milliseconds pause(rng.below(20) == 0 ? rng.below(9000) : rng.below(30));
      now += pause;
      tokens = std::min<double>(tokens + std::chrono::duration<double>(pause).count() * pace.qps, pace.burst) - 1;
      const std::chrono::duration<double> waited = bucket.take(now) - now;
      REQUIRE(waited.count() == doctest::Approx(std::max(-tokens / pace.qps, 0.0)));
    }
  }
}

TEST_CASE("each actor has a bucket of its own") {
  PacedWorld world({.qps = 20, .burst = 30});
  world.paced.set_pace("fast", {.qps = 40, .burst = 30});
  for (int i = 0; i < 400; ++i) world.tasks.spawn("request", world.send("other"));
  CHECK(world.send_many("one", 30) == 0s);
  CHECK(world.server.arrivals.at("other").back() == 18500ms);
  CHECK(world.send_many("fast", 430) == 10s);
}

TEST_CASE("a negative rate and an unlimited pace hold nothing back") {
  CHECK(PacedWorld({.qps = -1}).send_many("one", 1000) == 0s);
  CHECK(PacedWorld({.is_unlimited = true}).send_many("one", 1000) == 0s);
}

TEST_CASE("lists, watches, Events, Leases, Nodes and kubeloop's own paths take no token") {
  const auto takes = [](const char* method, const char* target) { return takes_token(http::Request(method, target)); };
  CHECK(takes("GET", "/api/v1/namespaces/default/pods/web"));
  CHECK(takes("DELETE", "/api/v1/namespaces/events"));
  CHECK(takes("DELETE", "/api/v1/namespaces/events/pods/events"));
  CHECK(takes("PUT", "/apis/apps/v1/namespaces/default/deployments/web/status"));
  CHECK_FALSE(takes("GET", "/api/v1/pods?watch=true"));
  CHECK_FALSE(takes("POST", "/api/v1/namespaces/default/events"));
  CHECK_FALSE(takes("POST", "/apis/events.k8s.io/v1/namespaces/default/events"));
  CHECK_FALSE(takes("PUT", "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/node-1"));
  CHECK_FALSE(takes("PATCH", "/api/v1/nodes/node-1"));
  CHECK_FALSE(takes("POST", "/kubeloop/v1/flow"));
}

TEST_CASE("the flags of the pace refuse what is no rate") {
  const auto set = [](std::string_view name, const std::string& value) {
    Pace pace;
    return std::ranges::find(pace_flags(), name, &PaceFlag::name)->set(pace, value);
  };
  CHECK(set("kube-api-qps", "0.5").empty());
  CHECK(set("kube-api-qps", "nan") == "\"nan\" is not a number");
  CHECK(set("kube-api-burst", "0") == "\"0\" is not a whole number of at least 1");
  CHECK(set("pace", "fast") == "\"fast\" is neither real nor unlimited");
}

}  // namespace
}  // namespace kubeloop::client
