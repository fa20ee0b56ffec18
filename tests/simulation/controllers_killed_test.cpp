// Tests that killing the controller manager at any moment does no harm: before each write, after each write but before
// its answer, and between any two steps. Its successor must bring the cluster to the same final state.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "clusters/cluster/virtual_cluster.hpp"
#include "libs/base/rng.hpp"
#include "scenario-runner/language/input_files.hpp"
#include "scenario-runner/run/run_scenario.hpp"
#include "tests/simulation/tested_scenarios.hpp"
#include "tests/support/effort.hpp"
#include "tests/support/named_scenarios.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

constexpr const char* kVictim = "controller-manager";
// Multiplies the timeouts of the steps. A new controller manager leads only when the lease of the dead one has expired,
// and it may have to wait for an expectation, a backoff or a quarantine.
constexpr int kPatience = 10;

// The name of an object for comparing two runs. Generated names differ between the runs, so only their prefix is used.
std::string stable_name(const json& metadata) {
  if (metadata.contains("generateName")) return metadata["generateName"].get<std::string>() + "*";
  return metadata.value("name", "");
}

// Removes the fields that may differ between two correct runs: times, uids, revisions, addresses and chosen nodes.
void drop_incidentals(json& value) {
  if (value.is_array()) {
    for (auto& element : value) drop_incidentals(element);
    return;
  }
  if (!value.is_object()) return;
  static const char* kIncidental[] = {"uid",
                                      "resourceVersion",
                                      "creationTimestamp",
                                      "generation",
                                      "observedGeneration",
                                      "time",
                                      "managedFields",
                                      "name",
                                      "lastTransitionTime",
                                      "lastUpdateTime",
                                      "lastProbeTime",
                                      "lastHeartbeatTime",
                                      "startTime",
                                      "startedAt",
                                      "finishedAt",
                                      "completionTime",
                                      "lastScaleTime",
                                      "lastPhaseTransitionTime",
                                      "podIP",
                                      "podIPs",
                                      "hostIP",
                                      "hostIPs",
                                      "nodeName",
                                      "containerID",
                                      "imageID",
                                      "clusterIP",
                                      "clusterIPs",
                                      "addresses",
                                      "notReadyAddresses",
                                      "targetRef",
                                      "zone",
                                      "timeAdded",
                                      "podCIDR",
                                      "podCIDRs",
                                      "message",
                                      "images",
                                      "controller-uid",
                                      "batch.kubernetes.io/controller-uid",
                                      "kubernetes.io/hostname",
                                      "endpoints.kubernetes.io/last-change-trigger-time",
                                      "collisionCount",
                                      "nodeInfo",
                                      "volumesInUse"};
  for (const char* key : kIncidental) value.erase(key);
  for (auto& [key, member] : value.items()) drop_incidentals(member);
  // The order of the conditions is that in which they were added, which may differ too.
  if (value.contains("conditions") && value["conditions"].is_array()) {
    auto& conditions = value["conditions"];
    std::sort(conditions.begin(), conditions.end(),
              [](const json& a, const json& b) { return a.value("type", "") < b.value("type", ""); });
  }
}

// The objects at the end of a run, one line each, sorted. Equal for two runs with the same result.
std::vector<std::string> final_state(const StoredObjects& objects) {
  std::vector<std::string> lines;
  for (const auto& [key, stored] : objects) {
    // Events, nodes ("/minions/") and leases differ between correct runs.
    bool is_left_out = false;
    for (const char* kind : {"/events/", "/minions/", "/leases/"}) {
      is_left_out = is_left_out || key.find(kind) != std::string::npos;
    }
    if (is_left_out) continue;
    json object = stored->copy_document();
    std::string name = object["metadata"].value("namespace", "") + "/" + stable_name(object["metadata"]);
    drop_incidentals(object);
    lines.push_back(object.value("kind", "") + " " + name + " " + object.dump());
  }
  std::ranges::sort(lines);
  return lines;
}

std::string first_difference(const std::vector<std::string>& expected, const std::vector<std::string>& found) {
  for (std::size_t i = 0; i < std::max(expected.size(), found.size()); ++i) {
    std::string a = i < expected.size() ? expected[i] : "nothing";
    std::string b = i < found.size() ? found[i] : "nothing";
    if (a != b) return "expected " + a + "\nfound    " + b;
  }
  return "";
}

struct Ending {
  RunReport report;
  std::vector<std::string> state;
  int writes = 0;
  std::uint64_t steps = 0;
};

Ending run_and_kill(const Scenario& scenario, KillPlan kill) {
  VirtualRunOptions options;
  options.detail = Detail::kSteps;
  options.kill = kill;
  options.patience = kPatience;
  Ending ending;
  auto at_end = [&](VirtualCluster& cluster, const std::vector<FlowEvent>&) {
    ending.writes = cluster.writes_of(kVictim);
    ending.steps = cluster.steps_of(kVictim);
    ending.state = final_state(cluster.stored_objects());
  };
  ending.report = run_in_virtual_time(scenario, options, at_end);
  return ending;
}

std::string replaced(std::string text, const std::string& from, const std::string& to) {
  auto at = text.find(from);
  REQUIRE(at != std::string::npos);
  return text.replace(at, from.size(), to);
}

// What no other scenario here covers: the controllers count a quota, delete a Job after its TTL, and delete the pods of
// a deleted node.
constexpr const char* kHousekeeping = R"(apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: housekeeping}
spec:
  cluster: {nodes: 2}
  steps:
  - wait: {objects: nodes, condition: Ready, count: 2, within: 60s}
  - wait: {object: serviceaccount/default/default, within: 60s}
  - apply:
      inline:
        apiVersion: v1
        kind: ResourceQuota
        metadata: {name: quota}
        spec: {hard: {pods: "5", count/jobs.batch: "3"}}
  - wait: {object: resourcequota/default/quota, matches: {status: {used: {pods: "0"}}}, within: 60s}
  - apply:
      inline:
        apiVersion: v1
        kind: Pod
        metadata: {name: stays}
        spec:
          nodeSelector: {kubernetes.io/hostname: node-2}
          containers: [{name: c, image: "nginx:1.27"}]
  - wait: {object: pod/default/stays, condition: Ready, within: 60s}
  - apply:
      inline:
        apiVersion: batch/v1
        kind: Job
        metadata: {name: short}
        spec:
          ttlSecondsAfterFinished: 5
          template:
            metadata: {annotations: {kubeloop.dev/run: 2s}}
            spec: {restartPolicy: Never, containers: [{name: main, image: "busybox:1.36"}]}
  - wait: {object: job/default/short, absent: true, within: 60s}
  - wait:
      object: resourcequota/default/quota
      matches: {status: {used: {pods: "1", count/jobs.batch: "0"}}}
      within: 60s
  - node: {stop: node-2}
  - delete: {object: node/node-2}
  - wait: {object: pod/default/stays, absent: true, within: 120s}
  - wait: {object: resourcequota/default/quota, matches: {status: {used: {pods: "0"}}}, within: 60s}
)";

std::string text_of(const std::string& name) {
  auto text = read_input_file(longest_form_of(name + ".yaml"));
  REQUIRE_MESSAGE(text.has_value(), name);
  return *text;
}

// Adds a sleep that is long enough for delayed work: expectations that expire after five minutes, and the pod garbage
// collector.
Scenario with_final_sleep(Scenario scenario) {
  Step last;
  SleepStep sleep;
  sleep.duration = std::chrono::minutes(6);
  last.action = sleep;
  last.text = "sleep 6m";
  scenario.steps.push_back(std::move(last));
  return scenario;
}

KillPlan no_kill() {
  KillPlan plan;
  plan.component = kVictim;
  return plan;
}

void check_same_end(const std::string& name, const std::string& moment, const Ending& reference, const Ending& ending) {
  std::string where = name + ", killed in " + moment;
  CHECK_MESSAGE(ending.report.verdict == Verdict::kPassed, where, ": ", ending.report.message);
  auto difference = first_difference(reference.state, ending.state);
  CHECK_MESSAGE(difference == "", where, ":\n", difference);
}

void kill_in_writes(const std::string& name, const Scenario& scenario, const Ending& reference) {
  for (int write : sample_of(some_or_all(reference.writes, 3), 3, 1)) {
    for (bool is_committed : {false, true}) {
      KillPlan plan = no_kill();
      plan.write = write;
      plan.is_committed = is_committed;
      std::string moment =
          fmt::format("write {} of {}, which {}", write, reference.writes, is_committed ? "arrived" : "was lost");
      check_same_end(name, moment, reference, run_and_kill(scenario, plan));
    }
  }
}

// A run has thousands of steps: kills the controller manager at a few random ones.
void kill_in_steps(const std::string& name, const Scenario& scenario, const Ending& reference) {
  const std::uint64_t count = effort(1u, 10u);
  std::uint64_t span = std::max<std::uint64_t>(1, reference.steps / count);
  Rng rng(count);
  for (std::uint64_t first = 1; first + span <= reference.steps + 1; first += span) {
    KillPlan plan = no_kill();
    plan.step = first + rng.below(span);
    std::string moment = fmt::format("step {} of {}", plan.step, reference.steps);
    check_same_end(name, moment, reference, run_and_kill(scenario, plan));
  }
}

void kill_everywhere(const std::string& name, const std::string& text) {
  auto parsed = parse_scenario(name, text);
  REQUIRE_MESSAGE(parsed.has_value(), parsed.error().message());
  Scenario scenario = with_final_sleep(*parsed);
  Ending reference = run_and_kill(scenario, no_kill());
  REQUIRE_MESSAGE(reference.report.verdict == Verdict::kPassed, name, ": ", reference.report.message);
  REQUIRE(!reference.state.empty());
  REQUIRE(reference.writes > 10);
  REQUIRE(reference.steps > 100);
  kill_in_writes(name, scenario, reference);
  kill_in_steps(name, scenario, reference);
}

TEST_CASE("the controller manager is killed at any moment of a rollout") {
  kill_everywhere("deployment-rollout", text_of("deployment-rollout"));
}

TEST_CASE("the controller manager is killed at any moment of a rollout that is undone") {
  kill_everywhere("bad-rollout-and-undo", text_of("bad-rollout-and-undo"));
}

TEST_CASE("the controller manager is killed at any moment of volumes, autoscaling and the small controllers") {
  for (const char* name : {"persistent-volumes", "disk-follows-pod", "autoscaling", "small-controllers"})
    kill_everywhere(name, text_of(name));
}

TEST_CASE("the controller manager is killed at any moment in the life of the other workloads") {
  kill_everywhere("stateful-set", text_of("stateful-set"));
  if (!is_thorough()) return;
  for (const char* name : {"daemon-set", "cron-job", "replication-controller"}) kill_everywhere(name, text_of(name));
}

TEST_CASE("the controller manager is killed at any moment of a drain") {
  kill_everywhere("drain-with-budget", text_of("drain-with-budget"));
}

TEST_CASE("the controller manager is killed at any moment while a Service's endpoints change") {
  kill_everywhere("service-endpoints", text_of("service-endpoints"));
}

TEST_CASE("the controller manager is killed at any moment while a namespace is deleted") {
  kill_everywhere("namespace-goes-away", text_of("namespace-goes-away"));
}

TEST_CASE("the controller manager is killed at any moment while owners are deleted") {
  kill_everywhere("owner-chain", text_of("owner-chain"));
}

TEST_CASE("the controller manager is killed at any moment of a Job") {
  // The Job must run until the next controller manager leads, because the scenario waits for its running pods.
  kill_everywhere("job-completes", replaced(text_of("job-completes"), "run: 3s}", "run: 60s}"));
}

TEST_CASE("the controller manager is killed at any moment while a node fails") {
  // The node must not return before the next controller manager leads, or it would keep its pod.
  std::string marked = "  - wait: {object: pod/default/web, condition: DisruptionTarget, within: 320s}\n";
  kill_everywhere("node-failure", replaced(text_of("node-failure"), marked, marked + "  - sleep: 6m\n"));
}

TEST_CASE("the controller manager is killed at any moment of quota, Job and pod cleanup") {
  kill_everywhere("housekeeping", kHousekeeping);
}

}  // namespace
}  // namespace kubeloop::simulator
