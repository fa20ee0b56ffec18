// Tests what a run reports when a component ends by itself. An exception inside a component fails the run. A component
// that loses its leader lease ends too, and the next step that fails because of it says so.
#include <doctest/doctest.h>

#include <algorithm>

#include "scenario-runner/run/run_scenario.hpp"
#include "tests/support/named_scenarios.hpp"

namespace kubeloop::simulator {
namespace {

Scenario failing_scenario(const std::string& steps) {
  std::string text =
      "apiVersion: kubeloop.dev/v1\nkind: Scenario\nmetadata: {name: failure}\nspec:\n  cluster: {nodes: 1}\n  steps:\n"
      "  - wait: {object: node/node-1, condition: Ready, within: 30s}\n"
      "  - wait: {object: serviceaccount/default/default, within: 30s}\n" +
      steps;
  auto scenario = parse_scenario("failure.yaml", text);
  REQUIRE_MESSAGE(scenario.has_value(), scenario.error().message());
  return *scenario;
}

const std::string kApplyWebPod =
    "  - apply: {inline: {apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: c, image: "
    "\"nginx:1.27\"}]}}}\n";
const std::string kPodIsReady = "  - wait: {object: pod/default/web, condition: Ready, within: 60s}\n";

RunReport run_steps(const std::string& steps, const std::string& throws_at = "") {
  VirtualRunOptions options;
  options.throws_at = throws_at;
  return run_in_virtual_time(failing_scenario(steps), options);
}

TEST_CASE("an exception in an inner task of a component fails the run") {
  struct {
    std::string place, message;
  } cases[] = {
      {"scheduler/before-bind", "scheduler failed: task bind failed: injected failure at before-bind"},
      {"scheduler/before-renew", "scheduler failed: task leader election failed: injected failure at before-renew"},
      {"controller-manager/before-renew",
       "controller-manager failed: task leader election failed: injected failure at before-renew"},
      {"kubelet-sim/before-status-patch",
       "kubelet-sim failed: task pod default/web failed: injected failure at before-status-patch"},
  };
  for (const auto& c : cases) {
    auto report = run_steps(kApplyWebPod + kPodIsReady + "  - sleep: 10s\n", c.place);
    CHECK(report.verdict == Verdict::kError);
    CHECK_MESSAGE(report.message == c.message, report.message);
  }
  CHECK(run_steps(kApplyWebPod + kPodIsReady).verdict == Verdict::kPassed);
}

const std::string kHubIsDown = "  - component: {kill: apiserver}\n  - sleep: 30s\n  - component: {start: apiserver}\n";

TEST_CASE("the leaders end when the hub is down for longer than the renew deadline") {
  auto report = run_steps(kHubIsDown + kApplyWebPod + kPodIsReady);
  CHECK(report.verdict == Verdict::kTimeout);
  std::string expected = "(ended by itself: controller-manager: leaderelection lost, scheduler: leaderelection lost)";
  CHECK_MESSAGE(report.message.find(expected) != std::string::npos, report.message);

  std::string restarts = "  - component: {start: scheduler}\n  - component: {start: controller-manager}\n";
  report = run_steps(kHubIsDown + restarts + kApplyWebPod + kPodIsReady);
  CHECK_MESSAGE(report.verdict == Verdict::kPassed, report.message);
}

TEST_CASE("the leaders go on when the hub is back before the renew deadline") {
  auto report = run_steps("  - component: {kill: apiserver}\n  - sleep: 6s\n  - component: {start: apiserver}\n" +
                          kApplyWebPod + kPodIsReady + "  - sleep: 30s\n");
  CHECK_MESSAGE(report.verdict == Verdict::kPassed, report.message);
}

TEST_CASE("the story goes on when the hub has restarted, and counts its events from 1 again") {
  const std::string restart = "  - component: {kill: apiserver}\n  - component: {start: apiserver}\n";
  const auto report = run_steps("  - sleep: 10m\n" + kApplyWebPod + restart + kPodIsReady);
  REQUIRE_MESSAGE(report.verdict == Verdict::kPassed, report.message);
  CHECK(std::ranges::any_of(report.story, [](const StoryLine& line) {
    return std::ranges::count(line.details, "status.phase = Running") == 1;
  }));
}

}  // namespace
}  // namespace kubeloop::simulator
