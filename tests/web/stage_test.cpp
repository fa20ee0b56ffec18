// Tests the pure parts of the stage and of its server: diffs, phases, the order of happenings, the feed, and who may
// enter. tests/simulation/stage_test.cpp has whole runs, tests/web/ the page.
#include <doctest/doctest.h>

#include "features/web/stage/director.hpp"
#include "features/web/stage/pod_progress.hpp"
#include "features/web/stage/yaml_diff.hpp"
#include "features/web/ui/feed.hpp"
#include "features/web/ui/gatekeeper.hpp"
#include "scenario-runner/views/moments/plain_words.hpp"
#include "scenario-runner/views/moments/sequencer.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

TEST_CASE("a rejected request is shown, unless a lab's check has sent it") {
  const auto steps_for = [](std::string_view actor) {
    const ObjectRecord objects;
    int steps = 0;
    Director director(objects, WallTime(), [&steps](const StageStep&) { ++steps; });
    Happening refusal;
    refusal.event.kind = FlowKind::kStage;
    refusal.event.request = std::make_shared<apiserver::FlowRequest>("1", std::string(actor), "create", "pods/a/b", "");
    refusal.request = std::make_shared<ToldRequest>(ToldRequest{.verb = "create", .resource = "pods", .code = 422});
    director.take(refusal);
    return steps;
  };
  CHECK(steps_for(kScenarioActor) == 1);
  CHECK(steps_for(kGraderActor) == 0);
}

TEST_CASE("a diff keeps only what says where the change is") {
  const auto before = json::parse(R"({"metadata":{"name":"a","resourceVersion":"1"},"spec":{"x":1},"status":{
      "conditions":[{"type":"A","status":"True"},{"type":"B","status":"False","reason":"R"}]}})");
  json after = before;
  after["metadata"]["resourceVersion"] = "2";
  CHECK(yaml_diff(before, after).empty());
  after["spec"]["nodeName"] = "n";
  after["status"]["conditions"][1]["status"] = "True";
  CHECK(yaml_diff(before, after) ==
        " spec:\n+  nodeName: \"n\"\n status:\n   conditions:\n   - type: B\n"
        "-    status: \"False\"\n+    status: \"True\"\n");
  CHECK(yaml_diff(nullptr, {{"kind", "Pod"}}) == "+kind: Pod\n");
}

TEST_CASE("the diff of a huge object is short") {
  json huge = {{"data", {{"long", std::string(1'000'000, 'x')}}}};
  for (int i = 0; i < 5000; ++i) huge["data"]["key" + std::to_string(i)] = i;
  const std::string diff = yaml_diff(nullptr, huge);
  CHECK(diff.size() < kMaxDiffLines * kMaxDiffLineBytes);
  CHECK(diff.ends_with("...\n"));
}

TEST_CASE("init containers and wrong configurations are phases of their own") {
  json pod = json::parse(R"({"spec":{"nodeName":"n"},"status":{"phase":"Pending","startTime":"x"}})");
  PodProgress progress;
  auto after_event = [&](const char* reason, const char* field) {
    progress.take_event({{"reason", reason}, {"involvedObject", {{"fieldPath", field}}}});
    return progress.phase();
  };
  progress.take_pod(pod);
  CHECK(progress.phase() == "preparing");
  CHECK(after_event("Pulling", "spec.initContainers{a}") == "pulling");
  progress.take_pod(pod);
  CHECK(progress.phase() == "pulling");
  CHECK(after_event("Started", "spec.initContainers{a}") == "init");
  CHECK(after_event("Pulled", "spec.containers{b}") == "preparing");
  CHECK(after_event("Failed", "spec.containers{b}") == "blocked");
  pod["status"]["containerStatuses"] =
      json::parse(R"([{"state":{"waiting":{"reason":"CreateContainerConfigError"}}}])");
  progress.take_pod(pod);
  CHECK(after_event("Pulled", "spec.containers{b}") == "blocked");
  CHECK(after_event("Started", "spec.containers{b}") == "started");
  // One container of a Job has finished, and the other works on.
  pod["spec"]["restartPolicy"] = "Never";
  pod["status"]["phase"] = "Running";
  pod["status"]["containerStatuses"] =
      json::parse(R"([{"state":{"terminated":{"exitCode":0}}},{"state":{"running":{}}}])");
  progress.take_pod(pod);
  CHECK(progress.phase() == "started");
}

TEST_CASE("a pod reads a Secret through variables, volumes and projections") {
  for (const char* spec : {R"({"containers":[{"env":[{"valueFrom":{"secretKeyRef":{}}}]}]})",
                           R"({"initContainers":[{"envFrom":[{"secretRef":{}}]}]})", R"({"volumes":[{"secret":{}}]})",
                           R"({"volumes":[{"projected":{"sources":[{"secret":{}}]}}]})"})
    CHECK(reads_secret({{"spec", json::parse(spec)}}));
  CHECK(!reads_secret(json::parse(R"({"spec":{"imagePullSecrets":[{"name":"secret"}]}})")));
}

TEST_CASE("what a pod with a Secret has printed is not recorded") {
  SecretMask mask;
  std::string pod = R"({"spec":{"volumes":[{"secret":{}}]},
      "status":{"containerStatuses":[{"lastState":{"terminated":{"message":"hunter2"}}}]}})";
  mask.hide_output("pods/a/b", pod);
  CHECK(!pod.contains("hunter2"));
  for (const std::string name : {"b", "without-secret"}) {
    std::string event = json{{"reason", "Unhealthy"},
                             {"message", "Readiness probe failed: hunter2"},
                             {"involvedObject", {{"namespace", "a"}, {"name", name}}}}
                            .dump();
    mask.hide_output("events/a/x", event);
    CHECK(event.contains("Readiness probe failed: "));
    CHECK(event.contains("hunter2") == (name != "b"));
  }
}

TEST_CASE("a binding waits for its state and its decision, but not for ever") {
  ObjectRecord objects;
  Sequencer sequencer(objects);
  const WallTime now = WallTime{} + 1h;
  const auto bind = [&](int revision) {
    sequencer.push(*parse_flow_event(R"({"kind":"commit","actor":"scheduler","object":"pods/a/b/binding","revision":)" +
                                     std::to_string(revision) + "}"),
                   now);
  };
  bind(7);
  CHECK(!sequencer.pop(now + Sequencer::kShortPatience));
  std::string version;
  objects.take_line(
      "pods", R"({"type":"ADDED","object":{"metadata":{"namespace":"a","name":"b","resourceVersion":"7"}}})", version);
  CHECK(!sequencer.pop(now));
  sequencer.push(*parse_flow_event(R"({"kind":"note","actor":"scheduler","data":{"pod":"a/b","selected":"n"}})"), now);
  CHECK(sequencer.pop(now).value().event.kind == FlowKind::kNote);
  CHECK(sequencer.pop(now).value().change == objects.find(7));
  bind(8);
  CHECK(sequencer.pop(now + Sequencer::kLongPatience).value().change == nullptr);
}

TEST_CASE("the feed keeps few steps, and gives a tab that is behind the picture before them") {
  Feed feed({.steps = 2, .answer_bytes = 1});
  feed.add({.sets = {{"pods/a/gone", 1}, {"@off/scheduler", 2}}});
  feed.add({.clears = true, .sets = {{"pods/a/b", 3}}});
  feed.add({.text = "third"});
  feed.add({.text = "fourth"});
  for (const auto after : {std::optional<std::uint64_t>(), {1}, {99}}) {
    const json answer = json::parse(feed.answer(after));
    CHECK(answer["picture"] == json({{"@off/scheduler", 2}, {"pods/a/b", 3}}));
    CHECK(answer["steps"][0]["text"] == "third");
    CHECK(answer["more"] == true);
  }
  CHECK(feed.answer(3) == R"({"steps":[{"kind":"state","t":0,"text":"fourth"}],"last":4,"more":false})");
}

TEST_CASE("only the token opens the page, from its own origin, and the ticket leads to it once") {
  Gatekeeper gatekeeper("token", "ticket");
  auto code = [&](const char* target, const char* host, const char* origin = nullptr) {
    http::Request request("GET", target);
    request.headers.add("Host", host);
    if (origin) request.headers.add("Origin", origin);
    const auto stopped = gatekeeper.stop(request);
    return stopped ? stopped->code : 200;
  };
  CHECK(code("/?token=token", "localhost:80", "http://localhost:80") == 200);
  CHECK(code("/?token=token", "[::1]:80") == 200);
  for (const char* host : {"", "localhost.example.com", "127.0.0.1:80@example.com"})
    CHECK(code("/?token=token", host) == 403);
  for (const char* origin : {"null", "http://localhost:81", ""})
    CHECK(code("/?token=token", "localhost:80", origin) == 403);
  CHECK(code("/?token=ticket", "localhost") == 401);
  CHECK(code("/?ticket=ticket", "localhost") == 303);
  CHECK(code("/?ticket=ticket", "localhost") == 401);
  CHECK(code("/?ticket=", "localhost") == 401);
}

}  // namespace
}  // namespace kubeloop::simulator
