// Tests the view that a check reads from the API server repeatedly: it must always equal a view that is read for the
// first time.
#include "scenario-runner/checks/read_view.hpp"

#include <fmt/format.h>

#include "clusters/sim_loop.hpp"
#include "libs/base/rng.hpp"
#include "libs/base/task_group.hpp"
#include "scenario-runner/checks/track.hpp"
#include "tests/scenario-runner/check_world.hpp"

namespace kubeloop::simulator {
namespace {

// Answers each request with the present objects of its kind.
class MockHub final : public http::Transport {
 public:
  awaitable<Result<http::Response>> send(http::Request request) override {
    if (is_away) co_return failure(503, "ServiceUnavailable", "away");
    if (is_broken) co_return http::Response(200, "application/json", R"({"items":[{]})");
    std::string items;
    for (const auto& [name, text] : request.target.find("/pods") != std::string::npos ? pods : nodes) {
      items += (items.empty() ? "" : ",") + text;
    }
    std::string body = items.empty() ? R"({"items":null})" : R"({"items":[)" + items + "]}";
    co_return http::Response(200, "application/json", std::move(body));
  }

  std::map<std::string, std::string> pods, nodes;
  bool is_away = false, is_broken = false;
};

struct ReadWorld {
  SimLoop loop;
  NoFaults faults;
  Env env{loop.executor(), loop, Rng(1), Log(), faults};
  MockHub hub;
  client::ApiClient client{hub, client::ClientIdentity()};
  Check check = parse_one_check("placement: {selector: app=web, on: {zone: a}}");

  Result<void> read(ReadView& view) {
    Result<void> outcome = failure(500, "", "it did not end");
    TaskGroup tasks(env);
    tasks.spawn("read", [](ReadWorld& world, ReadView& into, Result<void>& done) -> awaitable<void> {
      done = co_await into.read(world.client, world.check);
    }(*this, view, outcome));
    loop.run_ready();
    return outcome;
  }
};

void check_same(const ReadView& reused, const ReadView& fresh, int turn) {
  CHECK(reused.objects() == fresh.objects());
  for (const char* plural : {"pods", "nodes"}) {
    CHECK_MESSAGE(reused.view().objects(plural) == fresh.view().objects(plural), plural, " in turn ", turn);
  }
}

TEST_CASE("objects that are created, changed and deleted") {
  ReadWorld world;
  Rng rng(3);
  ReadView reused;
  for (int turn = 1; turn <= 300; ++turn) {
    for (auto changes = rng.below(4); changes > 0; --changes) {
      auto& objects = rng.below(3) == 0 ? world.hub.nodes : world.hub.pods;
      std::string name = fmt::format("a{}", rng.below(6));
      if (rng.below(4) == 0) {
        objects.erase(name);
      } else {
        std::string in = &objects == &world.hub.pods ? R"("namespace":"default",)" : "";
        objects[name] = fmt::format(R"({{"metadata":{{{}"name":"{}","n":{}}}}})", in, name, rng.below(3));
      }
    }
    ReadView fresh;
    REQUIRE(world.read(reused).has_value());
    REQUIRE(world.read(fresh).has_value());
    check_same(reused, fresh, turn);
  }
}

TEST_CASE("a view is empty after a failed read, and complete after the next one") {
  ReadWorld world;
  world.hub.pods["a"] = R"({"metadata":{"name":"a","namespace":"default"}})";
  ReadView view;
  REQUIRE(world.read(view).has_value());
  CHECK(view.view().find("pods", "default/a") != nullptr);
  for (bool* trouble : {&world.hub.is_away, &world.hub.is_broken}) {
    *trouble = true;
    CHECK_FALSE(world.read(view).has_value());
    CHECK(view.objects() == 0);
    CHECK(view.view().find("pods", "default/a") == nullptr);
    *trouble = false;
    REQUIRE(world.read(view).has_value());
    CHECK(view.objects() == 1);
    CHECK(view.view().find("pods", "default/a") != nullptr);
  }
}

TEST_CASE("of very many objects that are only counted, the view keeps what decides") {
  ReadWorld world;
  world.check = parse_one_check("objects: pods, condition: Ready, matches: {spec: {priority: 1}}, count: 6000");
  for (int i = 1000; i < 7000; ++i) {
    world.hub.pods[std::to_string(i)] = fmt::format(
        R"({{"metadata":{{"name":"a{}","namespace":"default"}},"spec":{{"nodeName":"n","priority":1}},"status":)"
        R"({{"conditions":[{{"type":"Initialized"}},{{"status":"{}","type":"Ready"}}],"containerStatuses":)"
        R"([{{"name":"c","state":{{"waiting":{{"reason":"ErrImagePull"}}}}}}]}}}})",
        i, i == 6900 ? "False" : "True");
  }
  ReadView read;
  REQUIRE(world.read(read).has_value());
  CHECK(at(*read.view().find("pods", "default/a6999"), {"spec", "nodeName"}) == nullptr);
  CHECK(evaluate(read.view(), world.check) ==
        "5999 of 6000 pods match, expected 6000; a6900: condition Ready is False, expected True (container c: "
        "ErrImagePull)");
}

TEST_CASE("of very many objects, the view keeps the labels only for a selector") {
  ReadWorld world;
  for (int i = 1000; i < 3000; ++i) {
    world.hub.pods[std::to_string(i)] =
        fmt::format(R"({{"metadata":{{"name":"a{}","namespace":"default","labels":{{"app":"web"}}}}}})", i);
  }
  for (const std::string selector : {"", "selector: app=web, "}) {
    world.check = parse_one_check("objects: pods, " + selector + "count: 2000");
    ReadView read;
    REQUIRE(world.read(read).has_value());
    CHECK(evaluate(read.view(), world.check) == "");
    CHECK((at(*read.view().find("pods", "default/a2999"), {"metadata", "labels"}) == nullptr) == selector.empty());
  }
}

}  // namespace
}  // namespace kubeloop::simulator
