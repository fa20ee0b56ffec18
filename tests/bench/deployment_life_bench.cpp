// Benchmark: many Deployments of 10 replicas are created, updated and deleted in virtual time. Prints the CPU time and
// the writes that each phase needs for one pod. Never fails for being slow.
#include <fmt/format.h>

#include <cstdlib>
#include <ctime>

#include "scenario-runner/run/run_scenario.hpp"
#include "tests/support/named_scenarios.hpp"

namespace {

using namespace kubeloop;
using namespace kubeloop::simulator;

constexpr int kReplicas = 10;

struct Phase {
  std::string name;
  std::clock_t began = std::clock();
  double pod_writes = 0, event_writes = 0, other_writes = 0;
};

// A step whose name begins with "phase " begins a phase.
std::string life_of_deployments(int nodes, int deployments) {
  std::string creations, updates;
  for (int i = 0; i < deployments; ++i) {
    creations += fmt::format(R"(
  - apply: {{apiVersion: apps/v1, kind: Deployment, metadata: {{name: w{0}}}, spec: {{replicas: {1},
      selector: {{matchLabels: {{app: w{0}}}}}, template: {{metadata: {{labels: {{app: w{0}}}}},
      spec: {{containers: [{{name: c, image: "nginx:1.26", resources: {{requests: {{cpu: 100m}}}}}}]}}}}}}}})",
                             i, kReplicas);
    updates += fmt::format(R"(
  - patch: {{object: deployment/w{},
      with: {{spec: {{template: {{spec: {{containers: [{{name: c, image: "nginx:1.27"}}]}}}}}}}}}})",
                           i);
  }
  return fmt::format(R"(
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {{name: life-of-deployments}}
spec:
  cluster: {{nodes: {0}}}
  steps:
  - {{name: phase create, sleep: 1ms}}{3}
  - wait: {{objects: deployments, matches: {{status: {{availableReplicas: {2}}}}}, count: {1}, within: 1h}}
  - {{name: phase update, sleep: 1ms}}{4}
  - wait: {{objects: deployments, count: {1}, within: 1h, matches: {{status: {{observedGeneration: 2,
      replicas: {2}, updatedReplicas: {2}, availableReplicas: {2}, terminatingReplicas: 0}}}}}}
  - sleep: 10s
  - {{name: phase rest, sleep: 2m}}
  - {{name: phase delete, delete: {{objects: deployments}}}}
  - wait: {{objects: pods, count: 0, within: 1h}}
  - {{name: phase end, sleep: 1ms}}
)",
                     nodes, deployments, kReplicas, creations, updates);
}

}  // namespace

// deployment_life_bench [NODES [DEPLOYMENTS]]
int main(int argc, char** argv) {
  const int nodes = argc > 1 ? std::atoi(argv[1]) : 500, deployments = argc > 2 ? std::atoi(argv[2]) : 1000;
  std::vector<Phase> phases(1);
  VirtualRunOptions options;
  options.detail = Detail::kSteps;
  options.has_checkers = false;
  options.spectator.on_step = [&](const std::string& text) {
    if (auto at = text.find("phase "); at != text.npos)
      phases.push_back({text.substr(at + 6, text.find(':', at) - at - 6)});
  };
  options.spectator.needs_only_commits = true;  // all events would not fit into the record
  options.spectator.on_event = [&](const FlowEvent& event) {
    if (event.kind != FlowKind::kCommit) return;
    const std::string& object = event.object_name();
    if (object.starts_with("leases") || object.starts_with("nodes")) return;
    Phase& phase = phases.back();
    ++(object.starts_with("pods")     ? phase.pod_writes
       : object.starts_with("events") ? phase.event_writes
                                      : phase.other_writes);
  };
  auto scenario = parse_scenario("life-of-deployments", life_of_deployments(nodes, deployments));
  RunReport report = scenario ? run_in_virtual_time(*scenario, options) : RunReport();
  if (!scenario || report.verdict != Verdict::kPassed) {
    fmt::print(stderr, "failed: {}\n", scenario ? report.message : scenario.error().message());
    return 1;
  }
  if (report.is_truncated) fmt::print(stderr, "warning: the record is full, so later writes were not counted\n");
  const double pods = deployments * kReplicas;
  fmt::print("for each of {} pods on {} nodes, without the writes of heartbeats:\n", pods, nodes);
  fmt::print("{:8} {:>8} {:>12} {:>12} {:>12}\n", "phase", "CPU ms", "pod writes", "events", "other writes");
  for (std::size_t i = 1; i + 1 < phases.size(); ++i) {
    const Phase& phase = phases[i];
    double ms = 1000.0 * static_cast<double>(phases[i + 1].began - phase.began) / CLOCKS_PER_SEC;
    fmt::print("{:8} {:8.2f} {:12.2f} {:12.2f} {:12.2f}\n", phase.name, ms / pods, phase.pod_writes / pods,
               phase.event_writes / pods, phase.other_writes / pods);
  }
}
