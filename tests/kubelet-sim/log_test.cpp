// Tests the logs of containers as the API server asks a kubelet for them.
#include <doctest/doctest.h>

#include "tests/kubelet-sim/kubelet_world.hpp"

namespace kubeloop::kubelet_sim {
namespace {

void create_script(KubeletWorld& world, const std::string& name, const std::string& script) {
  auto pod = world.pod_body(name, "busybox:1.36", "node-1");
  pod["spec"]["containers"][0]["command"] = Json::array({"sh", "-c", script});
  world.create_pod(pod);
}

http::Response ask(const KubeletWorld& world, const std::string& pod, const std::string& options) {
  return serve_log(*world.sim, http::Request("GET", "/containerLogs/default/" + pod + "/c?" + options));
}

awaitable<void> read_all(http::Response response, std::string* text, bool* is_over) {
  for (;;) {
    auto piece = co_await std::get<std::unique_ptr<http::BodyReader>>(response.body)->next();
    if (!piece || piece->text().empty()) break;
    *text += piece->text();
  }
  *is_over = true;
}

}  // namespace

TEST_CASE("the previous log is that of the last instance that has ended, also while the next one waits") {
  KubeletWorld world;
  world.run_for(1s);
  world.give_network();
  create_script(world, "crash", "echo started at $(date +%T); sleep 1; exit 1");
  auto has_reason = [&](int restarts) {
    auto status = world.pod("crash").value("/status/containerStatuses/0"_json_pointer, Json::object());
    return status.value("restartCount", 0) == restarts &&
           status.value("/state/waiting/reason"_json_pointer, "") == "CrashLoopBackOff";
  };
  for (int restarts : {4, 5}) {
    REQUIRE(world.run_until(300s, [&] { return has_reason(restarts); }));
    world.run_for(10ms);
    auto previous = ask(world, "crash", "previous=true");
    CHECK(previous.code == 200);
    CHECK(previous.text().starts_with("started at"));
    CHECK(previous.text() == ask(world, "crash", "").text());
  }
  create_script(world, "calm", "sleep 1000");
  REQUIRE(world.run_until(20s, [&] { return world.has_phase("calm", "Running"); }));
  CHECK(ask(world, "calm", "previous=true").code == 400);
}

TEST_CASE("a loop prints as long as it runs, and a follower sees each line once") {
  KubeletWorld world;
  world.run_for(1s);
  world.give_network();
  create_script(world, "loop", "i=0; while true; do i=$((i+1)); echo line $i; sleep 1; done");
  REQUIRE(world.run_until(20s, [&] { return world.has_phase("loop", "Running"); }));
  world.run_for(1800s);
  auto last = ask(world, "loop", "tailLines=1").text();
  CHECK(std::stoi(last.substr(5)) >= 1798);

  std::string text, limited;
  bool is_over = false, is_limited_over = false;
  TaskGroup tasks(world.hub.env);
  tasks.spawn("follow", read_all(ask(world, "loop", "follow=true&tailLines=1"), &text, &is_over));
  tasks.spawn("limited",
              read_all(ask(world, "loop", "follow=true&tailLines=1&limitBytes=25"), &limited, &is_limited_over));
  world.run_for(10s);
  CHECK(is_limited_over);
  CHECK(limited.size() == 25);
  CHECK_FALSE(is_over);
  int first = std::stoi(last.substr(5));
  std::string expected;
  for (int i = first; expected.size() < text.size(); ++i) expected += "line " + std::to_string(i) + "\n";
  CHECK(text == expected);
  CHECK(text.size() > 80);
  world.hub.remove("/api/v1/namespaces/default/pods/loop", R"({"gracePeriodSeconds": 0})");
  world.run_for(5s);
  CHECK(is_over);
}

TEST_CASE("after a restart of kubelet-sim, containers have their logs and files, and go on where they were") {
  KubeletWorld world;
  world.run_for(1s);
  world.give_network();
  create_script(world, "count",
                "for i in 1 2 3; do echo $i | tee -a /tmp/all; sleep 20; done; wc -l < /tmp/all; sleep 999");
  world.run_for(35s);
  world.stop_sim();
  world.start_sim();
  world.run_for(2s);
  CHECK(ask(world, "count", "").text() == "1\n2\n");
  world.run_for(30s);
  CHECK(ask(world, "count", "").text() == "1\n2\n3\n3\n");
}

}  // namespace kubeloop::kubelet_sim
