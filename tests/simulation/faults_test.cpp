// Tests that every kind of fault has its effect, that the cluster recovers, and that a repeated run gives the same
// report. Also tests which exit code a failed run gets.
#include <doctest/doctest.h>

#include <algorithm>
#include <functional>
#include <set>

#include "clusters/cluster/virtual_cluster.hpp"
#include "scenario-runner/run/run_scenario.hpp"
#include "tests/scenario-runner/samples.hpp"
#include "tests/simulation/mistakes.hpp"
#include "tests/support/command.hpp"
#include "tests/support/effort.hpp"
#include "tests/support/named_scenarios.hpp"
#include "tests/support/planted.hpp"

namespace kubeloop::simulator {
namespace {

const std::string kBegin = R"(  cluster: {nodes: 2}
  steps:
  - wait: {objects: nodes, condition: Ready, count: 2, within: 60s}
  - wait: {object: serviceaccount/default/default, within: 60s}
  - barrier: {quiet: 500ms, within: 60s}
)";
const std::string kEnd = R"(  - heal: {within: 5m}
  - wait: {objects: nodes, condition: Ready, count: 2, within: 2m}
  - apply:
      inline: {apiVersion: v1, kind: Pod, metadata: {name: last}, spec: {containers: [{name: c, image: "shop/web:1"}]}}
  - wait: {objects: pods, condition: Ready, count: {$gte: 1}, within: 2m}
  - wait: {objects: pods, condition: Ready=False, count: 0, within: 2m}
  - wait: {object: pod/default/last, condition: Ready, within: 2m}
)";
const std::string kApplyPod =
    "  - apply: {inline: {apiVersion: v1, kind: Pod, metadata: {name: one}, spec: {containers: [{name: c, image: "
    "\"shop/web:1\"}]}}}\n";
const std::string kApplyWeb = R"(  - apply:
      inline:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec:
          replicas: 2
          selector: {matchLabels: {app: web}}
          template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: "shop/web:1"}]}}
)";
// Steps that create a pod and check that it is still unscheduled after `time`.
std::string unscheduled_for(const std::string& time) {
  return kApplyPod + "  - sleep: " + time +
         "\n  - assert: {object: pod/default/one, matches: {spec: {nodeName: null}}}\n";
}
const std::string kOneIsReady = "  - wait: {object: pod/default/one, condition: Ready, within: 2m}\n";
const std::string kUnknown = "  - wait: {object: node/node-1, condition: Ready=Unknown, within: 65s}\n";
const std::string kBack = "  - wait: {object: node/node-1, condition: Ready, within: 60s}\n";

struct Run {
  RunReport report;
  std::vector<FlowEvent> events;
};

Run run_in_fidelity(const Scenario& scenario, Fidelity fidelity) {
  Run out;
  VirtualRunOptions options;
  options.fidelity = fidelity;
  options.plays_all_heartbeats = true;  // the measures count them
  out.report =
      run_in_virtual_time(scenario, options, [&out](VirtualCluster&, const auto& events) { out.events = events; });
  return out;
}

// The same scenario without the fault, to show that the effect comes from the fault.
Scenario without_faults(Scenario scenario) {
  std::erase_if(scenario.steps, [](const Step& step) { return std::holds_alternative<FaultStep>(step.action); });
  return scenario;
}

using Measure = std::function<double(const Run&)>;

// One kind of fault and how its effect is tested.
struct Trial {
  FaultKind kind;
  std::string fault;  // without its braces
  std::string steps;  // must fail without the fault, unless there is a `measure`
  // Measures an effect that no step can see. With the fault it must be larger by at least `more`.
  Measure measure = nullptr;
  double more = 0;
};

double seconds(Duration duration) {
  return static_cast<double>(duration.count()) / 1e9;
}

// Counts the scheduler's requests for pods with this verb.
Measure scheduler_requests(const std::string& verb) {
  return [verb](const Run& run) {
    return static_cast<double>(std::ranges::count_if(run.events, [&](const FlowEvent& event) {
      return event.kind == FlowKind::kRequest && event.actor() == "scheduler" && event.verb() == verb &&
             event.object_name().starts_with("pods");
    }));
  };
}

// The longest time without a commit. Usually at most two seconds, because leases are renewed that often.
double longest_silence(const Run& run) {
  std::optional<WallTime> last;
  Duration longest{};
  for (const auto& event : run.events) {
    if (event.kind != FlowKind::kCommit) continue;
    if (last) longest = std::max<Duration>(longest, event.time - *last);
    last = event.time;
  }
  return seconds(longest);
}

double longest_step(const Run& run) {
  Duration longest{};
  for (const auto& step : run.report.steps) {
    if (step.text.starts_with("apply")) longest = std::max<Duration>(longest, step.ended - step.started);
  }
  return seconds(longest);
}

std::vector<Trial> node_trials() {
  using enum FaultKind;
  return {{kNodeStop, "node: node-1, kind: stop, for: 90s", kUnknown + kBack},
          {kNodePartition, "node: node-1, kind: partition, for: 90s", kUnknown + kBack},
          {kNodeFlap, "node: node-1, kind: flap, every: 80s, for: 300s",
           kUnknown + kBack + "  - wait: {object: node/node-1, condition: Ready=Unknown, within: 3m}\n" + kBack},
          {kSlowHeartbeats, "node: node-1, kind: slow-heartbeats, by: 3m, for: 90s",
           kUnknown + "  - wait: {object: node/node-1, condition: Ready, within: 4m}\n"}};
}

std::vector<Trial> component_trials() {
  using enum FaultKind;
  return {{kKill, "component: scheduler, kind: kill, for: 20s", unscheduled_for("19s") + kOneIsReady},
          {kFreeze, "component: scheduler, kind: freeze, for: 8s", unscheduled_for("7s") + kOneIsReady},
          {kClockSkew, "component: kubelet-sim, kind: clock-skew, by: 5h, for: 30s",
           kApplyPod + kOneIsReady +
               "  - assert: {object: pod/default/one, matches: {metadata: {creationTimestamp: {$regex: \"T00:\"}}, "
               "status: {startTime: {$regex: \"T05:\"}}}}\n"}};
}

std::vector<Trial> api_trials() {
  using enum FaultKind;
  std::string api = "api: scheduler, resource: pods, kind: ";
  return {
      {kDelay, api + "delay, by: 1h, for: 20s", unscheduled_for("30s")},
      {kConflict, "api: controller-manager, resource: deployments, kind: conflict, for: 20s",
       kApplyWeb +
           "  - sleep: 19s\n  - assert: {object: deployment/default/web, matches: {status: {readyReplicas: null}}}\n"
           "  - assert: {objects: pods, condition: Ready, count: 2}\n"
           "  - wait: {object: deployment/default/web, matches: {status: {readyReplicas: 2}}, within: 2m}\n"},
      {kTooManyRequests, api + "too-many-requests, for: 20s", unscheduled_for("19s") + kOneIsReady},
      {kServerError, api + "server-error, for: 20s", unscheduled_for("19s") + kOneIsReady},
      {kLostRequest, api + "lost-request, for: 20s", unscheduled_for("19s") + kOneIsReady},
      {kLostReply, "api: controller-manager, resource: pods, kind: lost-reply, for: 20s",
       kApplyWeb + "  - wait: {objects: events, matches: {reason: FailedCreate}, count: {$gte: 1}, within: 20s}\n"
                   "  - wait: {objects: pods, selector: app=web, condition: Ready, count: 2, within: 2m}\n"}};
}

std::vector<Trial> watch_trials() {
  using enum FaultKind;
  std::string watch = "watch: scheduler, resource: pods, kind: ";
  return {{kWatchCut, watch + "cut", kApplyPod + kOneIsReady, scheduler_requests("watch"), 1},
          {kWatchDelay, watch + "delay, by: 1m, for: 20s", unscheduled_for("1s") + kOneIsReady},
          {kWatchStale, watch + "stale, events: 10, by: 20s, for: 60s", unscheduled_for("19s") + kOneIsReady},
          {kWatchSkip, watch + "skip, by: 20s, for: 60s", unscheduled_for("19s") + kOneIsReady},
          {kWatchReorder, watch + "reorder, by: 20s, for: 60s", unscheduled_for("19s") + kOneIsReady},
          {kWatchExpire, watch + "expire, for: 1s", kApplyPod + kOneIsReady, scheduler_requests("list"), 1}};
}

std::vector<Trial> disk_trials() {
  using enum FaultKind;
  std::string quiet = "  - sleep: 15s\n";
  return {{kDiskFull, "disk: full, for: 6s", quiet, longest_silence, 3},
          {kPowerCut, "disk: power-cut, for: 6s", quiet, longest_silence, 3},
          {kDiskSlow, "disk: slow, by: 1s, for: 6s", kApplyPod + kOneIsReady, longest_step, 0.9}};
}

void check_trial(const Trial& trial, Fidelity fidelity) {
  std::string name(info_of(trial.kind).name);
  std::string shown = std::string(area_name(info_of(trial.kind).area)) + " " + name +
                      (fidelity == Fidelity::kWire ? " on the wire" : "");
  auto scenario = valid_scenario(kScenarioHead + kBegin + "  - fault: {" + trial.fault + "}\n" + trial.steps + kEnd);
  auto faulty = run_in_fidelity(scenario, fidelity);
  CHECK_MESSAGE(faulty.report.verdict == Verdict::kPassed, shown, ": ", faulty.report.message);
  CHECK_MESSAGE(faulty.report.faults.size() == 1, shown);
  auto again = run_in_fidelity(scenario, fidelity);
  CHECK_MESSAGE(to_json_text({faulty.report}) == to_json_text({again.report}), shown);
  if (!trial.measure && fidelity == Fidelity::kWire) return;
  auto calm = run_in_fidelity(without_faults(scenario), fidelity);
  if (trial.measure) {
    CHECK_MESSAGE(calm.report.verdict == Verdict::kPassed, shown, ": ", calm.report.message);
    double with = trial.measure(faulty), without = trial.measure(calm);
    CHECK_MESSAGE(with >= without + trial.more, shown, ": ", with, " instead of ", without);
  } else {
    // The steps that pass under the fault cannot pass without it.
    CHECK_MESSAGE(calm.report.verdict != Verdict::kPassed, shown);
  }
}

void check_trials(const std::vector<Trial>& trials) {
  for (const auto& trial : trials) {
    check_trial(trial, Fidelity::kDirect);
    if (is_thorough()) check_trial(trial, Fidelity::kWire);
  }
}

TEST_CASE("faults of nodes") {
  check_trials(node_trials());
}
TEST_CASE("faults of components") {
  check_trials(component_trials());
}
TEST_CASE("faults of requests") {
  check_trials(api_trials());
}
TEST_CASE("faults of watches") {
  check_trials(watch_trials());
}
TEST_CASE("faults of the disk") {
  check_trials(disk_trials());
}

TEST_CASE("the trials cover every kind of fault") {
  std::set<FaultKind> tried;
  for (const auto& trials : {node_trials(), component_trials(), api_trials(), watch_trials(), disk_trials()}) {
    for (const auto& trial : trials) tried.insert(trial.kind);
  }
  CHECK(tried.size() == fault_kinds().size());
}

TEST_CASE("a component that is killed at a given write or turn comes back") {
  for (const char* when : {"atWrite: 1", "atWrite: 1, arrives: true", "atTurn: 40"}) {
    for (const char* who : {"scheduler", "controller-manager", "kubelet-sim"}) {
      auto scenario = valid_scenario(kScenarioHead + kBegin + "  - fault: {component: " + who +
                                     ", kind: kill, for: 2s, " + when + "}\n" + kApplyWeb + kEnd);
      auto report = run_in_fidelity(scenario, Fidelity::kDirect).report;
      CHECK_MESSAGE(report.verdict == Verdict::kPassed, who, " ", when, ": ", report.message);
    }
  }
}

TEST_CASE("the hub stays down for the duration of the fault, however it was killed") {
  for (const char* fault : {"component: apiserver, kind: kill, for: 6s", "disk: power-cut, carriedOut: true, for: 6s",
                            "component: apiserver, kind: kill, atWrite: 2, for: 6s"}) {
    auto out =
        run_in_fidelity(valid_scenario(kScenarioHead + kBegin + "  - fault: {" + fault + "}\n  - sleep: 15s\n" + kEnd),
                        Fidelity::kDirect);
    CHECK_MESSAGE(out.report.verdict == Verdict::kPassed, fault, ": ", out.report.message);
    CHECK_MESSAGE(longest_silence(out) >= 6, fault);
    CHECK_MESSAGE(longest_silence(out) < 9.5, fault);
  }
}

TEST_CASE("a failed pod is counted once, although the watch holds its states back while those of others arrive") {
  std::string steps = kBegin + R"(  - apply:
    - apiVersion: v1
      kind: Pod
      metadata: {name: adopted, labels: &labels {app: fails}}
      spec: &pod {restartPolicy: Never, containers: [{name: c, image: busybox, command: [sh, -c, "sleep 60; false"]}]}
    - apiVersion: batch/v1
      kind: Job
      metadata: {name: fails}
      spec:
        manualSelector: true
        selector: {matchLabels: *labels}
        template: {metadata: {labels: *labels}, spec: *pod}
  - fault: {watch: controller-manager, kind: skip, by: 5s, resource: pods}
  - wait: {object: job/fails, matches: {status: {failed: 1}}, within: 2m}
)" + kApplyPod;
  for (const std::string value : {"a", "b", "c", "d", "e", "f"}) {
    steps += "  - patch: {object: pod/adopted, with: {metadata: {labels: {turn: " + value + "}}}}\n  - sleep: 3s\n";
  }
  steps += "  - assert: {object: job/fails, matches: {status: {failed: 1}}}\n";
  const auto report = run_in_fidelity(valid_scenario(kScenarioHead + steps), Fidelity::kDirect).report;
  CHECK_MESSAGE(report.verdict == Verdict::kPassed, report.message);
}

TEST_CASE("a restarted kubelet does not go by a copy of a pod that is older than its last write") {
  const std::string steps = kBegin + R"(  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: one, finalizers: [example.com/keep]}
      spec:
        nodeName: node-1
        terminationGracePeriodSeconds: 5
        containers: [{name: c, image: busybox, command: [sleep, 1h]}]
)" + kOneIsReady + R"(  - delete: {object: pod/one}
  - sleep: 1s
  - fault: {watch: kubelet-sim, kind: stale, events: 100, by: 1m}
  - wait: {object: pod/one, matches: {status: {phase: Failed}}, within: 20s}
  - never: {object: pod/one, matches: {status: {conditions: [{reason: ContainersNotReady}]}}}
  - sleep: 5s
  - node: {stop: node-1}
  - node: {start: node-1}
  - sleep: 2m
)";
  const auto report = run_in_fidelity(valid_scenario(kScenarioHead + steps), Fidelity::kDirect).report;
  CHECK_MESSAGE(report.verdict == Verdict::kPassed, report.message);
}

TEST_CASE("a fault on a node that does not exist is an error") {
  auto message_of = [](const std::string& fault) {
    auto report =
        run_in_fidelity(valid_scenario(kScenarioHead + kBegin + "  - fault: {" + fault + "}\n"), Fidelity::kDirect)
            .report;
    CHECK(report.verdict == Verdict::kError);
    return report.message;
  };
  CHECK(message_of("node: node-9, kind: stop").find("the cluster has no node \"node-9\"") != std::string::npos);
  CHECK(message_of("node: node-9, kind: partition").find("the cluster has no node \"node-9\"") != std::string::npos);
}

// --- the exit code of a run

const std::string kPlan = "  faults: [{at: 1s, node: node-1, kind: stop, for: 5s}]\n";

TEST_CASE("exit code 4: an assertion fails") {
  auto report = run_in_fidelity(valid_scenario(kScenarioHead + kBegin + "  - assert: {objects: nodes, count: 3}\n"),
                                Fidelity::kDirect)
                    .report;
  CHECK(static_cast<int>(report.verdict) == 4);
}

TEST_CASE("exit code 8: a safety rule is violated; the report has the checker, the commit and its causes") {
  const Mistake* mistake = find_mistake("hub-binds-assigned-pod");
  REQUIRE(mistake != nullptr);
  auto scenario = load_scenario(source_folder() + "/" + std::string(mistake->scenario));
  REQUIRE(scenario.has_value());
  PlantedMistake planted{std::string(mistake->name)};
  RunReport report;
  for (std::uint64_t seed = 1; seed <= mistake->seeds && report.verdict == Verdict::kPassed; ++seed) {
    report = run_once(*scenario, options_of(*mistake), seed);
  }
  CHECK(static_cast<int>(report.verdict) == 8);
  REQUIRE(report.violation.has_value());
  CHECK(report.violation->checker == mistake->found_by);
  CHECK(report.message.starts_with(report.violation->checker + ": "));
  REQUIRE(report.causes.size() >= 1);
  CHECK_MESSAGE(report.causes[0].find("rev " + std::to_string(report.violation->revision)) != std::string::npos,
                report.causes[0]);
}

TEST_CASE("exit code 9: a step fails after faults; without faults, a timeout has exit code 5") {
  std::string never = kBegin + "  - wait: {objects: nodes, count: 3, within: 30s}\n";
  CHECK(static_cast<int>(
            run_in_fidelity(valid_scenario(kScenarioHead + kPlan + never), Fidelity::kDirect).report.verdict) == 9);
  CHECK(static_cast<int>(run_in_fidelity(valid_scenario(kScenarioHead + never), Fidelity::kDirect).report.verdict) ==
        5);
  std::string wrong = kBegin + "  - assert: {objects: nodes, count: 3}\n";
  CHECK(static_cast<int>(
            run_in_fidelity(valid_scenario(kScenarioHead + kPlan + wrong), Fidelity::kDirect).report.verdict) == 9);
}

TEST_CASE("exit code 9: the cluster does not come to rest after a heal step, or at the end") {
  std::string crashing = kBegin + R"(  - apply:
      inline:
        apiVersion: v1
        kind: Pod
        metadata: {name: one, annotations: {kubeloop.dev/run: 1s exit 1}}
        spec: {containers: [{name: c, image: "shop/web:1"}]}
  - sleep: 5s
)";
  auto healing =
      run_in_fidelity(valid_scenario(kScenarioHead + crashing + "  - heal: {within: 2s}\n"), Fidelity::kDirect).report;
  CHECK(static_cast<int>(healing.verdict) == 9);
  // At the end of a run, the cluster must come to rest only if the scenario plans faults.
  CHECK(run_in_virtual_time(valid_scenario(kScenarioHead + crashing), VirtualRunOptions()).verdict == Verdict::kPassed);
  auto resting = run_in_virtual_time(valid_scenario(kScenarioHead + kPlan + crashing), VirtualRunOptions());
  CHECK(static_cast<int>(resting.verdict) == 9);
  CHECK_MESSAGE(resting.message.starts_with("the cluster never settled"), resting.message);
  CHECK_MESSAGE(resting.message.find("its last write was kubelet-sim") != std::string::npos, resting.message);
}

TEST_CASE("the report has the time of each planned fault and the time of the healing") {
  auto scenario = valid_scenario(kScenarioHead + kPlan + kBegin);
  scenario.starts_cold = true;
  auto report = run_in_virtual_time(scenario, VirtualRunOptions());
  CHECK_MESSAGE(report.verdict == Verdict::kPassed, report.message);
  REQUIRE(report.faults.size() == 1);
  CHECK(report.faults[0].text == "node-1 stops reporting, for 5s");
  // The times of the plan count from the start of the steps, which begin as soon as the hub runs.
  CHECK(report.faults[0].time - report.began >= 1s);
  CHECK(report.faults[0].time - report.began < 1100ms);
  CHECK(report.healed > report.faults[0].time + 5s);
}

}  // namespace
}  // namespace kubeloop::simulator
