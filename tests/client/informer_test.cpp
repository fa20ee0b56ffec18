// Tests the informer, which keeps a local copy of a resource by LIST and WATCH, against a scripted server in virtual
// time. Source: client-go's reflector (page size, watch timeouts, backoff) and Kubernetes' watch (error 410 inside a
// 200).
#include "libs/client/informer.hpp"

#include <doctest/doctest.h>
#include <fmt/core.h>

#include "clusters/sim_loop.hpp"
#include "libs/api/views/core.hpp"
#include "libs/base/task_group.hpp"
#include "libs/http/url.hpp"
#include "tests/client/scripted_server.hpp"
#include "tests/support/aborts.hpp"

using namespace kubeloop;
using namespace kubeloop::client;

namespace {

std::string map_json(std::string_view name, int revision, std::string_view uid = "", std::string_view extra = "") {
  return fmt::format(R"({{"apiVersion":"v1","kind":"ConfigMap",)"
                     R"("metadata":{{"name":"{}","namespace":"ns","uid":"{}","resourceVersion":"{}"}}{}}})",
                     name, uid.empty() ? name : uid, revision, extra);
}
std::string list_json(int revision, std::vector<std::string> items, std::string_view token = "") {
  std::string joined;
  for (auto& item : items) joined += (joined.empty() ? "" : ",") + item;
  return fmt::format(R"({{"kind":"ConfigMapList","apiVersion":"v1",)"
                     R"("metadata":{{"resourceVersion":"{}","continue":"{}"}},"items":[{}]}})",
                     revision, token, joined);
}
std::string event_json(std::string_view type, const std::string& object) {
  return fmt::format(R"({{"type":"{}","object":{}}})", type, object) + "\n";
}
const std::string kGone = R"J({"kind":"Status","apiVersion":"v1","status":"Failure",)J"
                          R"J("message":"too old resource version: 5 (9)","reason":"Expired","code":410})J";

struct InformerWorld {
  simulator::SimLoop loop;
  NoFaults faults;
  Env env{loop.executor(), loop, Rng(7), Log(), faults};
  ScriptedServer server{env};
  TaskGroup tasks{env};
  Informer<api::ConfigMap> informer{env, ApiClient(server, ClientIdentity{"test/maps", "", {}}), api::kConfigMaps,
                                    ListOptions()};
  std::vector<std::string> changes;  // the calls of the handler: + added, ~ changed, - deleted, @revision

  InformerWorld() {
    informer.add_handler({[this](const auto& before, const auto& after, std::uint64_t revision) {
      std::string_view name = after ? after->metadata.name : before->metadata.name;
      changes.push_back(fmt::format("{}{}@{}", !before ? '+' : !after ? '-' : '~', name, revision));
    }});
  }
  ~InformerWorld() {
    tasks.stop();
    loop.run_ready();
  }
  void start() {
    tasks.spawn("informer", informer.run());
    loop.run_ready();
  }
  void run_for(Duration d) { loop.run_until(loop.now() + d); }
};

using Strings = std::vector<std::string>;

}  // namespace

TEST_CASE("the first list is read in pages and delivered in revision order; then a watch begins at its revision") {
  InformerWorld world;
  world.server.reply(200, list_json(9, {map_json("a", 8), map_json("b", 3)}, "next&page"));
  world.server.reply(200, list_json(9, {map_json("c", 5)}));
  world.server.reply_stream();
  world.start();
  CHECK(world.changes == Strings{"+b@3", "+c@5", "+a@8"});
  CHECK(world.informer.is_synced());
  CHECK(world.informer.revision() == 9);
  CHECK(world.informer.objects().size() == 3);
  CHECK(world.informer.find("ns/a") != nullptr);
  CHECK(world.informer.find("ns/z") == nullptr);

  REQUIRE(world.server.requests.size() == 3);
  auto first = http::parse_url(world.server.requests[0].target);
  CHECK(first.path == "/api/v1/configmaps");
  CHECK(first.get("limit") == "500");
  CHECK_FALSE(first.has("continue"));
  CHECK(http::parse_url(world.server.requests[1].target).get("continue") == "next&page");
  auto watch = http::parse_url(world.server.requests[2].target);
  CHECK(watch.get("watch") == "true");
  CHECK(watch.get("allowWatchBookmarks") == "true");
  CHECK(watch.get("resourceVersion") == "9");
  int seconds = std::stoi(std::string(watch.get("timeoutSeconds")));
  CHECK(seconds >= 300);
  CHECK(seconds <= 600);
}

TEST_CASE("watch events change the local copy and are delivered once, even if they are repeated") {
  InformerWorld world;
  world.server.reply(200, list_json(9, {map_json("a", 8)}));
  auto stream = world.server.reply_stream();
  world.start();
  world.changes.clear();
  std::string added = event_json("ADDED", map_json("b", 10));
  // An event may be split between chunks, and a chunk may contain several events.
  stream->push(added.substr(0, 25));
  world.loop.run_ready();
  CHECK(world.changes.empty());
  stream->push(added.substr(25) + added + event_json("MODIFIED", map_json("a", 11, "", R"(,"data":{"k":"}\"{"})")));
  world.loop.run_ready();
  CHECK(world.changes == Strings{"+b@10", "~a@11"});
  CHECK(world.informer.find("ns/a")->data.at("k") == "}\"{");
  stream->push(event_json("DELETED", map_json("b", 12)) + event_json("MODIFIED", map_json("a", 11)));
  world.loop.run_ready();
  CHECK(world.changes == Strings{"+b@10", "~a@11", "-b@12"});
  CHECK(world.informer.revision() == 12);
}

TEST_CASE("handlers are called in the order they were added, after the copy has changed") {
  InformerWorld world;
  Strings order;
  for (int i = 0; i < 2; ++i) {
    world.informer.add_handler({[&order, &world, i](const auto&, const auto& after, std::uint64_t) {
      order.push_back(fmt::format("{}:{}", i, world.informer.find("ns/a") == after));
    }});
  }
  world.server.reply(200, list_json(9, {map_json("a", 8)}));
  world.start();
  CHECK(order == Strings{"0:true", "1:true"});
}

TEST_CASE("a watch that ends cleanly is resumed at once from the last revision, which may come from a bookmark") {
  InformerWorld world;
  world.server.reply(200, list_json(9, {}));
  auto stream = world.server.reply_stream();
  world.server.reply_stream();
  world.start();
  stream->push(event_json("BOOKMARK", R"({"kind":"ConfigMap","apiVersion":"v1","metadata":{"resourceVersion":"40"}})"));
  stream->end();
  world.loop.run_ready();
  REQUIRE(world.server.requests.size() == 3);
  CHECK(http::parse_url(world.server.requests[2].target).get("resourceVersion") == "40");
  CHECK(world.server.times[2] == Instant());
  CHECK(world.changes.empty());
  CHECK_FALSE(stream->is_open);
}

TEST_CASE("a broken watch is resumed from the last revision, after a pause and without a new list") {
  InformerWorld world;
  world.server.reply(200, list_json(9, {}));
  auto stream = world.server.reply_stream();
  auto second = world.server.reply_stream();
  world.start();
  stream->push(event_json("ADDED", map_json("a", 10)));
  stream->fail(Status(503, "ServiceUnavailable", "connection reset"));
  world.run_for(1700ms);
  REQUIRE(world.server.requests.size() == 3);
  CHECK(http::parse_url(world.server.requests[2].target).get("resourceVersion") == "10");
  CHECK(world.server.times[2] >= Instant(800ms));
  CHECK(world.server.times[2] < Instant(1600ms));
  second->push(event_json("MODIFIED", map_json("a", 11)));
  world.loop.run_ready();
  CHECK(world.changes == Strings{"+a@10", "~a@11"});
}

TEST_CASE("the pause does not grow when quiet watches break one after the other") {
  InformerWorld world;
  world.server.reply(200, list_json(9, {}));
  auto stream = world.server.reply_stream();
  world.start();
  for (std::size_t requests = 3; requests < 7; ++requests) {
    auto next = world.server.reply_stream();
    world.run_for(2s);
    stream->fail(Status(503, "ServiceUnavailable", "connection reset"));
    world.run_for(1700ms);
    REQUIRE(world.server.requests.size() == requests);
    stream = next;
  }
}

TEST_CASE("after 410, as an ERROR event or an HTTP code, it lists again at once and delivers the differences") {
  for (bool is_event : {true, false}) {
    CAPTURE(is_event);
    InformerWorld world;
    world.server.reply(200,
                       list_json(9, {map_json("a", 3), map_json("b", 4), map_json("c", 5), map_json("d", 6, "old")}));
    if (is_event) {
      auto stream = world.server.reply_stream();
      stream->push(event_json("ERROR", kGone));
    } else {
      world.server.reply(410, kGone);
    }
    world.server.reply(
        200, list_json(30, {map_json("a", 3), map_json("c", 25), map_json("d", 22, "new"), map_json("e", 21)}));
    world.server.reply_stream();
    world.start();
    // a: unchanged; b: deleted; c: changed; d: deleted and created again; e: new.
    CHECK(world.changes == Strings{"+a@3", "+b@4", "+c@5", "+d@6", "+e@21", "-d@22", "+d@22", "~c@25", "-b@30"});
    REQUIRE(world.server.requests.size() == 4);
    CHECK_FALSE(http::parse_url(world.server.requests[2].target).has("resourceVersion"));
    CHECK(http::parse_url(world.server.requests[3].target).get("resourceVersion") == "30");
    CHECK(world.loop.now() == Instant());
  }
}

TEST_CASE("a 410 after a broken connection also leads to a new list at once") {
  InformerWorld world;
  world.server.reply(200, list_json(9, {}));
  world.server.reply_unreachable();
  world.server.reply(410, kGone);
  world.server.reply(200, list_json(30, {map_json("a", 21)}));
  world.server.reply_stream();
  world.start();
  world.run_for(1700ms);
  CHECK(world.changes == Strings{"+a@21"});
}

TEST_CASE("repeated 410 responses are retried with backoff") {
  InformerWorld world;
  for (int i = 0; i < 20; ++i) {
    world.server.reply(200, list_json(9, {}));
    world.server.reply(410, kGone);
  }
  world.start();
  world.run_for(10s);
  CHECK(world.server.requests.size() > 4);
  CHECK(world.server.requests.size() < 16);
}

TEST_CASE("an unreachable server is retried with exponential backoff: at most 30 s, and up to 60 s with jitter") {
  InformerWorld world;
  for (int i = 0; i < 9; ++i) world.server.reply_unreachable();
  world.start();
  world.run_for(10min);
  REQUIRE(world.server.times.size() == 10);
  std::vector<int> least = {800, 1600, 3200, 6400, 12800, 25600, 30000, 30000, 30000};
  for (std::size_t i = 0; i < least.size(); ++i) {
    CAPTURE(i);
    Duration pause = world.server.times[i + 1] - world.server.times[i];
    CHECK(pause >= std::chrono::milliseconds(least[i]));
    CHECK(pause < std::chrono::milliseconds(2 * least[i]));
  }
  CHECK_FALSE(world.informer.is_synced());
}

TEST_CASE("if a continue token expires, it reads the list again without pages; a partial list is never delivered") {
  InformerWorld world;
  world.server.reply(200, list_json(9, {map_json("a", 3)}, "t"));
  world.server.reply(410, kGone);
  world.server.reply(200, list_json(12, {map_json("b", 11)}));
  world.start();
  CHECK(world.changes == Strings{"+b@11"});
  CHECK_FALSE(http::parse_url(world.server.requests[2].target).has("limit"));
}

TEST_CASE("an event that cannot be parsed leads to a new list") {
  InformerWorld world;
  world.server.reply(200, list_json(9, {}));
  auto stream = world.server.reply_stream();
  stream->push("{\"type\":\"ADDED\",\"object\":{\"metadata\":nonsense}}\n");
  world.server.reply(200, list_json(12, {map_json("b", 11)}));
  world.start();
  world.run_for(5s);
  CHECK(world.changes == Strings{"+b@11"});
}

TEST_CASE("wait_until_synced returns after the first list; nothing is delivered after the group was stopped") {
  InformerWorld world;
  bool is_synced = false;
  world.tasks.spawn("waiter", [](Informer<api::ConfigMap>& informer, bool& flag) -> awaitable<void> {
    co_await informer.wait_until_synced();
    flag = true;
  }(world.informer, is_synced));
  world.loop.run_ready();
  CHECK_FALSE(is_synced);
  world.server.reply(200, list_json(9, {}));
  auto stream = world.server.reply_stream();
  world.start();
  CHECK(is_synced);
  world.tasks.stop();
  stream->push(event_json("ADDED", map_json("b", 10)));
  world.run_for(5s);
  CHECK(world.changes == Strings{});
  CHECK(world.tasks.live() == 0);
  CHECK_FALSE(stream->is_open);
}

TEST_CASE("a handler that adds another one to its informer breaks an invariant") {
  InformerWorld world;
  world.informer.add_metadata_handler([&](auto...) { world.informer.add_metadata_handler([](auto...) {}); });
  world.server.reply(200, list_json(9, {map_json("a", 8)}));
  world.server.reply_stream();
  CHECK(tests::abort_message([&] { world.start(); }).contains("a handler adds no handler"));
}

TEST_CASE("a list with an item that is newer than the list itself breaks no invariant") {
  InformerWorld world;
  world.server.reply(200, list_json(5, {map_json("a", 6)}));
  world.server.reply_stream();
  world.start();
  CHECK(world.changes == Strings{"+a@6"});
}
