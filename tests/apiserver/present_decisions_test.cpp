// Tests the decisions that the API server keeps, from the notes of components.
#include "apiserver/request/present_decisions.hpp"

#include "apiserver/request/flow_log.hpp"
#include "libs/base/text.hpp"
#include "tests/apiserver/hub_fixture.hpp"

namespace kubeloop::apiserver {
namespace {

Json noted_decision(const std::string& name, const std::string& uid, const std::string& outcome,
                    const std::string& rule) {
  return {{"subject", "configmaps/default/" + name}, {"uid", uid}, {"outcome", outcome}, {"reason", {{"rule", rule}}}};
}

struct DecisionsWorld {
  HubFixture hub;

  std::string create() { return hub.post(kMaps, HubFixture::config_map("a")).json()["metadata"]["uid"]; }
  void post(const Json& decision, const std::string& actor = "controller-manager/test") {
    HeaderList headers;
    headers.emplace_back("Kubeloop-Actor", actor);
    const Json note = {{"decisions", Json::array({decision})}};
    REQUIRE(hub.request("POST", "/kubeloop/v1/flow", note.dump(), headers).code == 201);
  }
  std::vector<Json> held(const std::string& more = "") {
    const auto answer = hub.get("/kubeloop/v1/flow?decisions=configmaps/default/a" + more);
    REQUIRE(answer.code == 200);
    std::vector<Json> all;
    for (const auto line : split(answer.body, '\n')) {
      if (!line.empty()) all.push_back(Json::parse(line));
    }
    return all;
  }
};

TEST_CASE("a decision holds from its first statement until it is over") {
  DecisionsWorld world;
  const std::string uid = world.create();
  world.post(noted_decision("a", uid, "waits", "one"));
  const Json first = world.held().at(0);
  CHECK(first["actor"] == "controller-manager/test (as admin)");
  world.hub.loop.run_until(world.hub.loop.now() + 5s);
  world.post(noted_decision("a", uid, "waits", "one"));
  CHECK(world.held().at(0)["since"] == first["since"]);
  CHECK(world.held().at(0)["stated"] > first["stated"]);
  world.post(noted_decision("a", uid, "waits", "one"), "scheduler");
  world.post(noted_decision("a", uid, "leaves", "two"));
  CHECK(world.held().size() == 3);
  world.post(noted_decision("a", uid, "over", "one"));
  CHECK(world.held().size() == 2);
  CHECK(world.held("&over=true").size() == 3);
}

TEST_CASE("a failed attempt of the scheduler holds until one succeeds") {
  PresentDecisions decisions;
  const auto attempt = [&decisions](const std::string& note) {
    decisions.take({.data = std::make_shared<const std::string>(note)});
    return decisions.lines_about("pods/default/a", false, [](auto, auto) { return true; });
  };
  CHECK(attempt(R"({"attempt":1,"pod":"default/a","selected":"n","uid":"u"})").empty());
  const Json held = Json::parse(attempt(R"({"attempt":1,"pod":"default/a","reason":{"rule":"r"},"verdict":"no"})"));
  CHECK(held["outcome"] == "waits");
  CHECK(held["reason"]["why"]["rule"] == "r");
  CHECK(attempt(R"({"attempt":2,"pod":"default/a","selected":"n"})").empty());
}

TEST_CASE("the decisions about a deleted object are not those of its successor, and are freed") {
  DecisionsWorld world;
  const std::string uid = world.create();
  world.post(noted_decision("a", uid, "waits", "one"));
  const std::size_t of_one = world.hub.hub->flow_log()->decisions().bytes();
  world.hub.remove(kMaps + "/a");
  CHECK(world.held().empty());
  const std::string next = world.create();
  CHECK(world.held().empty());
  world.hub.loop.run_until(world.hub.loop.now() + 20s);
  world.post(noted_decision("a", next, "waits", "two"));
  CHECK(world.held().size() == 1);
  CHECK(world.hub.hub->flow_log()->decisions().bytes() == of_one);
}

TEST_CASE("a kubelet that starts anew has none of its earlier decisions") {
  DecisionsWorld world;
  const std::string uid = world.create();
  world.post(noted_decision("a", uid, "waits", "one"), "kubelet-sim/node-1");
  world.post(noted_decision("a", uid, "waits", "one"), "kubelet-sim/node-2");
  world.hub.loop.run_until(world.hub.loop.now() + 1s);
  HeaderList headers;
  headers.emplace_back("Kubeloop-Actor", "kubelet-sim/node-1");
  world.hub.request("POST", "/api/v1/nodes", R"({"metadata":{"name":"node-1"}})", headers);
  REQUIRE(world.held().size() == 1);
  CHECK(world.held()[0]["actor"] == "kubelet-sim/node-2 (as admin)");
}

TEST_CASE("a decision of any other form is ignored") {
  DecisionsWorld world;
  const std::string uid = world.create();
  for (const Json& odd : {Json(), Json(3), Json("x"), Json::array({1}), Json::object()}) {
    world.post(odd);
    for (const char* member : {"subject", "reason"}) {
      Json decision = noted_decision("a", uid, "waits", "one");
      decision[member] = odd;
      world.post(decision);
    }
  }
  world.post(noted_decision("a", uid, "waits", std::string(20'000, 'x')));
  CHECK(world.held().empty());
  CHECK(world.hub.get("/kubeloop/v1/flow?decisions=a").code == 400);
}

TEST_CASE("beyond their limit, the oldest decisions are dropped") {
  constexpr std::size_t kLimit = 4000;
  PresentDecisions decisions(kLimit);
  for (int i = 0; i < 100; ++i) {
    FlowEvent event;
    const Json note = {{"decisions", Json::array({noted_decision(std::to_string(i), "u", "waits", "one")})}};
    event.data = std::make_shared<const std::string>(note.dump());
    decisions.take(event);
    CHECK(decisions.bytes() <= kLimit);
  }
  const auto exists = [](std::string_view, std::string_view) { return true; };
  CHECK(decisions.lines_about("configmaps/default/0", false, exists).empty());
  CHECK_FALSE(decisions.lines_about("configmaps/default/99", false, exists).empty());
}

}  // namespace
}  // namespace kubeloop::apiserver
