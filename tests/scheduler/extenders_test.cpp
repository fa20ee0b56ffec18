// Tests the whole scheduler with an extender in virtual time: each verb, and extenders that hang or talk nonsense.
#include "clusters/sim_loop.hpp"
#include "scheduler/scheduler.hpp"
#include "tests/scheduler/cluster_builder.hpp"
#include "tests/scheduler/fake_hub.hpp"

namespace kubeloop::scheduler {
namespace {

using namespace std::chrono_literals;

// Three nodes, and one extender whose answers the test sets.
struct ExtendedWorld {
  explicit ExtendedWorld(const char* settings) {
    for (const char* name : {"n1", "n2", "n3"}) hub.put("nodes", node_json(name));
    SchedulerOptions options;
    options.extenders.push_back(api::decode_view<ExtenderSpec>(settings).value());
    options.extenders[0].urlPrefix = "http://ext/";
    options.connect_extender = [this](const Env&, const ExtenderSpec&) {
      auto handler = [this](http::Request request) { return extend(std::move(request)); };
      return std::make_unique<http::DirectTransport>(env(), handler, http::Peer(), 1ms);
    };
    scheduler.emplace(env(), to_hub, std::move(options));
    tasks.spawn("scheduler", scheduler->run());
  }
  ~ExtendedWorld() {
    tasks.spawn("stop", scheduler->stop());
    run_for(2min);
    CHECK(tasks.live() + tasks.failures() == 0);
  }

  awaitable<http::Response> extend(http::Request request) {
    asked[request.target].push_back(json::parse(request.body));
    co_await sleep_for(own_env, delay);
    co_return http::Response(answers.contains(request.target) ? 200 : 404, "application/json",
                             answers.value(request.target, ""));
  }

  Env env() { return Env(loop.executor(), loop, Rng(1), Log(), faults); }
  void run_for(Duration span) { loop.run_until(loop.now() + span); }
  // Returns its node, or else its message.
  std::string add_pod(const std::string& name, const json& changes = json::object(), Duration wait = 500ms) {
    hub.put("pods", pod_json(name, changes));
    run_for(wait);
    return fate_of(name);
  }
  const json& pod(const std::string& name) { return hub.get("pods", "default/" + name); }
  std::string fate_of(const std::string& name) {
    return pod(name)["spec"].value("nodeName", pod(name).value("/status/conditions/0/message"_json_pointer, ""));
  }
  std::string explain(const std::string& name) {
    return scheduler->explainer().explain(*to_view<api::Pod>(pod(name)), {}).value();
  }

  json answers = json::object(), asked;  // by path
  Duration delay = 1ms;
  simulator::SimLoop loop;
  NoFaults faults;
  Env own_env = env();
  FakeHub hub{loop};
  http::DirectTransport to_hub{env(), hub.handler(), http::Peer(), 1ms};
  std::optional<Scheduler> scheduler;
  TaskGroup tasks{own_env};
};

TEST_CASE("an extender filters whole nodes, and its scores count ten times its weight") {
  ExtendedWorld world(R"({"filterVerb": "filter", "prioritizeVerb": "score", "weight": 2})");
  world.answers["/filter"] = R"({"Nodes": {"items": [{"metadata": {"name": "n2"}}, {"metadata": {"name": "n3"}}]},
                                 "FailedNodes": {"n1": "too warm"}, "Error": ""})";
  world.answers["/score"] = R"([{"host": "n3", "score": 4}, {"host": "n9", "score": 10}])";
  CHECK(world.add_pod("web") == "n3");
  REQUIRE(world.asked["/filter"].size() == 1);
  CHECK(world.asked["/filter"][0]["Pod"]["spec"]["containers"][0]["image"] == "img");
  CHECK(world.asked["/score"][0]["Nodes"]["items"][0] == world.hub.get("nodes", "n2"));
  CHECK(world.explain("web").contains("n1: too warm"));
  CHECK(world.explain("web").contains("n3 beats n2 by 80 points: http://ext/ +80."));
}

TEST_CASE("a pod that an extender has refused is tried again after any change") {
  ExtendedWorld world(R"({"filterVerb": "filter", "nodeCacheCapable": true})");
  world.answers["/filter"] = R"({"NodeNames": [], "FailedAndUnresolvableNodes": {"n1": "no", "n2": "no", "n3": "no"}})";
  CHECK(world.add_pod("web", json::object(), 1min).starts_with("0/3 nodes are available: 3 no."));
  CHECK(world.asked["/filter"].size() == 1);
  CHECK(world.explain("web").contains("3 nodes: no\n      filter: Extender"));
  world.answers["/filter"] = R"({"NodeNames": ["n2"]})";
  world.hub.put("nodes", node_json("n2", json::parse(R"({"metadata": {"annotations": {"cool": "yes"}}})")));
  world.run_for(1s);
  CHECK(world.fate_of("web") == "n2");
}

TEST_CASE("nonsense fails the attempt with one line, unless the extender is ignorable") {
  const std::pair<std::string, const char*> cases[] = {
      {"<html>\n", R"(does not answer with JSON, but with "<html>\n")"},
      {R"({"NodeNames": 7})", "answers with a JSON number where an array belongs"},
      {std::string(20'000, '[') + std::string(20'000, ']'), "a JSON array where an object belongs"},
      {R"({"NodeNames": ["n9"]})", R"(claims a filtered node "n9" which is not found in the input node list)"},
      {R"({"Error": "out of\ncoffee"})", "out of coffee"},
      {"", "failed filter with extender at URL http://ext/filter, code 404"}};
  for (const auto& [answer, line] : cases) {
    ExtendedWorld strict(R"({"filterVerb": "filter", "nodeCacheCapable": true})");
    ExtendedWorld lenient(
        R"({"filterVerb": "filter", "prioritizeVerb": "filter", "nodeCacheCapable": true, "ignorable": true})");
    if (!answer.empty()) strict.answers["/filter"] = lenient.answers["/filter"] = answer;
    CHECK_MESSAGE(strict.add_pod("web").ends_with(line), strict.fate_of("web"));
    CHECK(strict.explain("web").contains(line));
    CHECK(lenient.add_pod("web") == "n1");
    CHECK(lenient.explain("web").contains(line));
    strict.answers["/filter"] = R"({"NodeNames": ["n2"]})";
    strict.run_for(5s);
    CHECK(strict.fate_of("web") == "n2");
  }
}

TEST_CASE("an extender that hangs costs its timeout, and pods that it does not manage are still placed") {
  ExtendedWorld world(R"({"filterVerb": "filter", "httpTimeout": "2s", "managedResources": [{"name": "a.io/gpu"}]})");
  world.delay = 1min;
  CHECK(world.add_pod("gpu", spec(R"({"containers": [{"resources": {"limits": {"a.io/gpu": "1"}}}]})"), 1900ms) == "");
  CHECK(world.add_pod("web") == "n1");
  CHECK(world.fate_of("gpu").starts_with(R"(Post "http://ext/filter": context deadline exceeded)"));
}

TEST_CASE("what changes while an extender thinks is respected") {
  ExtendedWorld world(R"({"filterVerb": "filter", "nodeCacheCapable": true})");
  world.answers["/filter"] = R"({"NodeNames": ["n1", "n2", "n3"]})";
  world.delay = 1s;
  world.add_pod("deleted");
  world.hub.remove("pods", "default/deleted");
  world.add_pod("web", asking("1", ""), 1s);
  world.hub.remove("nodes", "n1");
  world.add_pod("large", asking("4", "", "n2"), 1s);
  CHECK(world.fate_of("web") == "n3");
  CHECK(world.hub.binds.size() == 1);
}

TEST_CASE("an extender binds instead of the scheduler") {
  ExtendedWorld world(R"({"bindVerb": "bind"})");
  world.answers["/bind"] = R"({"Error": "not now"})";
  CHECK(world.add_pod("web") == "not now");
  CHECK(world.scheduler->cache().assumed_count() == 0);
  CHECK(world.explain("web").contains("the attempt failed: not now"));
  world.answers["/bind"] = "{}";
  world.run_for(5s);
  CHECK(world.asked["/bind"].at(1).dump() ==
        R"({"Node":"n1","PodName":"web","PodNamespace":"default","PodUID":"web"})");
  CHECK(world.scheduler->cache().assumed_count() == 1);
  CHECK(world.hub.binds.empty());
}

TEST_CASE("an extender chooses among the candidates of a preemption") {
  const std::pair<const char*, const char*> cases[] = {
      {R"({"NodeNameToMetaVictims": {"n2": {"Pods": [{"UID": "on-n2"}]}}})",
       "nominated n2, of 1 candidate, and evicted default/on-n2"},
      {R"({"NodeNameToMetaVictims": {"n2": {"Pods": [{"UID": "on-n1"}]}}})", "but the pod is not found on that node"},
      {"{}", "preemption: no candidate node for preemption"}};
  for (const auto& [answer, expected] : cases) {
    ExtendedWorld world(R"({"preemptVerb": "preempt"})");
    world.answers["/preempt"] = answer;
    for (const std::string node : {"n1", "n2", "n3"}) world.add_pod("on-" + node, asking("4", "", node));
    json urgent = asking("4", "");
    urgent["spec"]["priority"] = 10;
    auto text = world.add_pod("urgent", urgent);
    text += world.explain("urgent");
    CHECK_MESSAGE(text.contains(expected), text);
    CHECK(world.asked["/preempt"][0]["NodeNameToVictims"]["n3"]["Pods"][0] == world.pod("on-n3"));
  }
}

}  // namespace
}  // namespace kubeloop::scheduler
