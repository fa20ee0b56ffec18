// Tests that the scheduler can be killed at any moment of a binding: before it is sent, on the way, or after the
// answer. Each pod must be bound only once, and the restarted scheduler must know all bound pods.
#include <doctest/doctest.h>

#include <map>
#include <set>
#include <string>

#include "clusters/cluster/virtual_cluster.hpp"
#include "kubelet-sim/kubelet_sim.hpp"
#include "scenario-runner/run/run_scenario.hpp"
#include "scheduler/scheduler.hpp"
#include "tests/support/effort.hpp"
#include "tests/support/named_scenarios.hpp"
#include "tests/support/planted.hpp"

namespace kubeloop::simulator {
namespace {

constexpr int kPods = 4;
constexpr std::int64_t kMilliPerPod = 300;
// How long the network delays the first binding, so that it arrives before or after the next scheduler leads. That one
// leads when the lease of the dead one has expired: after at most 15 s and a retry of at most 4.4 s.
constexpr Duration kBeforeTheNext = std::chrono::seconds(4);
constexpr Duration kAfterTheNext = std::chrono::seconds(25);

// Creates four pods. The scheduler dies at `place`, and is started again. With an empty place, only an option of the
// run kills it (hold_first_binding).
Scenario killed_scheduler(const std::string& place) {
  std::string text =
      "apiVersion: kubeloop.dev/v1\nkind: Scenario\nmetadata: {name: scheduler-killed}\nspec:\n  steps:\n"
      "  - wait: {object: node/node-1, condition: Ready, within: 30s}\n"
      "  - wait: {object: serviceaccount/default/default, within: 30s}\n"
      "  - barrier: {quiet: 500ms, within: 30s}\n";
  if (!place.empty()) text += "  - component: {kill: scheduler, at: " + place + "}\n";
  text += "  - apply:\n      inline:\n";
  for (int i = 1; i <= kPods; ++i) {
    text += "      - {apiVersion: v1, kind: Pod, metadata: {name: p" + std::to_string(i) +
            "}, spec: {containers: [{name: c, image: \"nginx:1.27\", resources: {requests: {cpu: 300m}}}]}}\n";
  }
  text += "  - component: {start: scheduler}\n";
  // The next scheduler must choose another node, or a second binding would change nothing.
  text += "  - patch: {object: node/node-1, with: {spec: {unschedulable: true}}}\n";
  for (int i = 1; i <= kPods; ++i) {
    text += "  - wait: {object: pod/default/p" + std::to_string(i) + ", condition: Ready, within: 60s}\n";
  }
  text += "  - sleep: 20s\n";
  auto scenario = parse_scenario("scheduler-killed.yaml", text);
  REQUIRE_MESSAGE(scenario.has_value(), scenario.error().message());
  return *scenario;
}

struct Findings {
  std::string violation;  // "" = none
  int bindings = 0;
};

Findings check(const std::string& place, VirtualRunOptions options) {
  Findings findings;
  auto at_end = [&](VirtualCluster& cluster, const std::vector<FlowEvent>& events) {
    std::map<std::string, int> bindings;
    for (const auto& event : events) {
      if (event.kind == FlowKind::kCommit && event.object_name().ends_with("/binding")) ++bindings[event.object_name()];
    }
    for (const auto& [pod, count] : bindings) {
      findings.bindings += count;
      if (count != 1) findings.violation += pod + " was bound " + std::to_string(count) + " times; ";
    }
    if (bindings.size() != kPods) findings.violation += std::to_string(bindings.size()) + " pods were bound; ";
    std::map<std::string, std::set<std::string>> nodes_of;
    for (const auto& start : cluster.kubelet_sim()->runtime().starts()) nodes_of[start.uid].insert(start.node);
    for (const auto& [uid, nodes] : nodes_of) {
      if (nodes.size() != 1) findings.violation += "a pod ran on " + std::to_string(nodes.size()) + " nodes; ";
    }
    std::int64_t cached = 0;
    for (const auto& [name, info] : cluster.scheduler()->cache().nodes()) cached += info->requested.milli_cpu;
    if (cached != kPods * kMilliPerPod)
      findings.violation += "the cache holds " + std::to_string(cached) + "m of CPU; ";
    if (cluster.scheduler()->cache().assumed_count() != 0) findings.violation += "a pod is still assumed; ";
  };
  RunReport report = run_in_virtual_time(killed_scheduler(place), options, at_end);
  if (report.verdict != Verdict::kPassed) findings.violation += report.message;
  return findings;
}

VirtualRunOptions with_seed(std::uint64_t seed) {
  VirtualRunOptions options;
  options.seed = seed;
  options.shuffle_seed = seed;
  return options;
}

TEST_CASE("the scheduler is killed before the binding is sent, and after it was answered") {
  for (const char* place : {"before-bind", "after-bind"}) {
    for (std::uint64_t seed = 1; seed <= seed_count(); ++seed) {
      Findings findings = check(place, with_seed(seed));
      CHECK_MESSAGE(findings.violation == "", place, ", seed ", seed, ": ", findings.violation);
    }
  }
}

TEST_CASE("the scheduler is killed while the binding is on its way, which arrives before or after the restart") {
  for (Duration hold : {kBeforeTheNext, kAfterTheNext}) {
    for (std::uint64_t seed = 1; seed <= seed_count(); ++seed) {
      VirtualRunOptions options = with_seed(seed);
      options.hold_first_binding = hold;
      Findings findings = check("", options);
      CHECK_MESSAGE(findings.violation == "", "seed ", seed, ": ", findings.violation);
    }
  }
}

TEST_CASE("these tests find a hub that binds a pod although it has a node") {
  PlantedMistake mistake("hub-binds-assigned-pod");
  int found = 0;
  for (std::uint64_t seed = 1; seed <= seed_count(); ++seed) {
    VirtualRunOptions options = with_seed(seed);
    options.hold_first_binding = kAfterTheNext;
    std::string violation = check("", options).violation;
    found += violation.find("bound") != std::string::npos ? 1 : 0;
  }
  CHECK(found == static_cast<int>(seed_count()));
}

}  // namespace
}  // namespace kubeloop::simulator
