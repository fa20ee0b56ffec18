// Tests when Events go in batches, and what their senders get when the API server refuses or loses a batch.
#include "libs/client/batching_transport.hpp"

#include <doctest/doctest.h>

#include "clusters/sim_loop.hpp"
#include "libs/client/event_recorder.hpp"
#include "libs/http/batch.hpp"

namespace kubeloop::client {
namespace {

// Takes a millisecond for each request.
struct BatchServer final : http::Transport {
  explicit BatchServer(const Env& e) : env(e) {}
  awaitable<Result<http::Response>> send(http::Request request) override {
    co_await sleep_for(env, 1ms);
    if (request.target != http::kBatchPath) co_return create(request);
    if (++batches == 1) co_await sleep_for(env, first_batch_takes);
    if (std::exchange(loses_next_batch, false)) co_return failure(503, "ServiceUnavailable", "connection reset");
    if (!knows_batches) co_return http::status_response(403, "Forbidden", "no such path");
    const auto parts = http::read_batched_requests(request.body).value();
    std::string body;
    for (const auto& part : parts) http::append_to_batch(body, create(part));
    co_return http::Response(200, http::kBatchType, body);
  }
  http::Response create(const http::Request& request) {
    const auto at = request.body.find(R"("name":"pod-)");
    created.push_back(std::stoi(request.body.substr(at + 12)));
    return {201, "application/json", "{}"};
  }

  const Env& env;
  bool knows_batches = true, loses_next_batch = false;
  int batches = 0;
  Duration first_batch_takes{};
  std::vector<int> created;
};

struct BatchWorld {
  ~BatchWorld() {
    tasks.stop();
    loop.run_ready();
  }
  // Returns the numbers of the pods.
  std::vector<int> record(int count, Duration pause) {
    std::vector<int> numbers;
    for (int i = 0; i < count; ++i) {
      api::ObjectReference about;
      about.namespace_ = "ns";
      about.name = "pod-" + std::to_string(numbers.emplace_back(i));
      recorder.event(about, "Normal", "Started", "Started", Cause());
      loop.run_until(loop.now() + pause);
    }
    loop.run_until(loop.now() + 1min);
    return numbers;
  }

  simulator::SimLoop loop;
  NoFaults faults;
  Env env{loop.executor(), loop, Rng(7), Log(), faults};
  BatchServer server{env};
  BatchingTransport batching{env.child("batches"), server};
  TaskGroup tasks{env};
  EventRecorder recorder{env.child("events"), tasks, ApiClient(batching, {"kubelet-sim"}), "kubelet", "node-1"};
};

TEST_CASE("a few Events go by themselves, and many in batches, in their order") {
  BatchWorld quiet, busy;
  const auto few = quiet.record(200, 20ms), many = busy.record(900, 0ms);
  CHECK(quiet.server.created == few);
  CHECK(quiet.server.batches == 0);
  CHECK(busy.server.created == many);
  CHECK(busy.server.batches == 7);
  CHECK_FALSE(busy.batching.is_gathering());
}

TEST_CASE("a slow batch holds up only its own requests") {
  BatchWorld world;
  world.server.first_batch_takes = 10min;
  world.record(900, 0ms);
  CHECK(world.server.batches == 1);
  CHECK(world.server.created.size() > BatchingTransport::kBusyRate + http::kMaxBatchRequests);
  world.loop.run_until(world.loop.now() + 10min);
  CHECK(world.server.created.size() == 900);
}

TEST_CASE("no Event is lost when a server knows no batches, or one does not arrive") {
  for (const bool knows_batches : {false, true}) {
    BatchWorld world;
    world.server.knows_batches = world.server.loses_next_batch = knows_batches;
    const auto all = world.record(500, 0ms);
    std::ranges::sort(world.server.created);
    CHECK(world.server.created == all);
    CHECK((knows_batches || world.server.batches <= 2));
  }
}

}  // namespace
}  // namespace kubeloop::client
