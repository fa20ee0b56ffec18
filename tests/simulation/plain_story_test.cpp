// Tests the plain story of real runs: its steps and their order, its size, and that it says only what happened.
#include "scenario-runner/views/story/plain_story.hpp"

#include <doctest/doctest.h>

#include <algorithm>

#include "libs/base/text.hpp"
#include "scenario-runner/run/run_scenario.hpp"
#include "tests/support/command.hpp"
#include "tests/support/named_scenarios.hpp"

namespace kubeloop::simulator {
namespace {

Scenario scenario_to_tell(const std::string& name) {
  auto scenario = load_scenario(source_folder() + "/scenarios/" + name + ".yaml");
  REQUIRE(scenario);
  return *scenario;
}

std::string sentences_of(const RunReport& report) {
  std::string text = report.plain_story.given + "\n";
  for (const auto& sentence : report.plain_story.sentences) text += sentence_text(sentence) + "\n";
  return text;
}

void check_told_in_order(const std::string& story, const std::vector<std::string>& phrases) {
  std::size_t at = 0;
  for (const auto& phrase : phrases) {
    at = story.find(phrase, at);
    REQUIRE_MESSAGE(at != std::string::npos, "\"", phrase, "\" is missing or too early in:\n", story);
  }
}

TEST_CASE("the story of pod-creation has the steps of every course, in their order, whatever the order of tasks") {
  const Scenario scenario = scenario_to_tell("pod-creation");
  for (std::uint64_t seed = 1; seed <= 5; ++seed) {
    VirtualRunOptions options;
    options.seed = seed;
    if (seed > 1) options.shuffle_seed = seed;
    const RunReport report = run_in_virtual_time(scenario, options);
    check_told_in_order(sentences_of(report),
                        {"3 nodes have registered", "The user asks the API server to create the pod web",
                         "authenticates the request: it comes from kubernetes-admin", "authorizes", "admits",
                         "stores the pod web, Pending and without a node", "The scheduler watches",
                         "rules out small-1 (Insufficient cpu), which leaves 2",
                         "big-1 (492 points) beats medium-1 (474), mainly because it is emptier", "binds web to big-1",
                         "The kubelet of big-1 watches", "accepts it", "mounts", "sandbox", "pull the image nginx:1.27",
                         "start the container nginx", "postStart", "reports web as Running and Ready"});
    const std::string text = to_text(report, Verbosity::kPlain);
    CHECK(std::ranges::count(text, '\n') <= 30);
    for (const auto line : split(text, '\n')) CHECK_MESSAGE(line.size() <= 100, line);
    CHECK_FALSE(text.contains("works on"));  // the wording for a step of the kubelet that the story does not know
  }
}

TEST_CASE("each level of detail adds to the one before") {
  const RunReport report = run_in_virtual_time(scenario_to_tell("pod-creation"), VirtualRunOptions());
  const std::string plain = to_text(report, Verbosity::kPlain), writes = to_text(report, Verbosity::kWrites),
                    requests = to_text(report, Verbosity::kRequests);
  CHECK_FALSE(plain.contains("-> rev"));
  CHECK(to_text(report, Verbosity::kSteps).contains("assert that pod/default/web"));
  CHECK(writes.contains("bind pods/default/web/binding  -> rev"));
  CHECK(writes.contains("assert that pod/default/web"));
  CHECK_FALSE(writes.contains("mutating-admission/"));
  CHECK_FALSE(writes.contains("ClusterRoleBinding"));
  CHECK(requests.contains("mutating-admission/ServiceAccount"));
  CHECK(requests.contains("ClusterRoleBinding system:kube-scheduler"));
}

TEST_CASE("an Event that is repeated is told once, with its count") {
  const auto scenario = parse_scenario("claim.yaml", R"(
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: claim}
spec:
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: data}
        spec: {storageClassName: fast, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  - sleep: 2m
)");
  REQUIRE(scenario);
  const RunReport report = run_in_virtual_time(*scenario, VirtualRunOptions());
  for (const auto verbosity : {Verbosity::kPlain, Verbosity::kWrites}) {
    const std::string text = to_text(report, verbosity);
    CHECK_MESSAGE(text.contains("\"fast\""), text);
    CHECK_MESSAGE(text.find("\"fast\"") == text.rfind("\"fast\""), text);
  }
  CHECK(to_text(report, Verbosity::kWrites).contains("not found (x"));
}

TEST_CASE("a taint by admission is told only if that plugin has run") {
  Scenario scenario = scenario_to_tell("pod-creation");
  CHECK(to_text(run_in_virtual_time(scenario, VirtualRunOptions())).contains("the taint was added by admission"));
  scenario.components["apiserver"].flags.emplace_back("disable-admission-plugins", "TaintNodesByCondition");
  const RunReport report = run_in_virtual_time(scenario, VirtualRunOptions());
  CHECK_MESSAGE(report.verdict == Verdict::kPassed, report.message);
  CHECK_FALSE(to_text(report).contains("added by admission"));
}

TEST_CASE("without a scheduler or a kubelet, the story ends where the pod does") {
  for (const auto& [missing, last] :
       {std::pair("scheduler", "has since recorded a decision"), std::pair("kubelet-sim", "finds no node")}) {
    Scenario scenario = scenario_to_tell("pod-creation");
    scenario.components[missing].is_off = true;
    scenario.question.clear();  // with one, the failed checks would follow
    const RunReport report = run_in_virtual_time(scenario, VirtualRunOptions());
    REQUIRE_FALSE(report.plain_story.sentences.empty());
    CHECK_MESSAGE(sentence_text(report.plain_story.sentences.back()).contains(last), sentences_of(report));
    CHECK(to_text(report, Verbosity::kPlain).contains("FAIL"));
  }
}

TEST_CASE("the story names controllers, refusals, and what the scenario does past the API server") {
  auto story_of = [](const char* name) {
    return sentences_of(run_in_virtual_time(scenario_to_tell(name), VirtualRunOptions()));
  };
  check_told_in_order(story_of("deployment-rollout"),
                      {"Given: the Deployment web", "The user changes the Deployment web",
                       "The Deployment controller creates the ReplicaSet web-", "(revision 2)",
                       "The ReplicaSet controller creates the pod web-", "The Deployment controller waits",
                       "The Deployment controller scales the ReplicaSet", "The ReplicaSet controller deletes the pod",
                       "from the API", "never had fewer than 3 pods available"});
  check_told_in_order(story_of("node-failure"),
                      {"1 Ready pod on node-2", "node-2 stops without notice", "Ready is Unknown",
                       "waits 300s before it evicts", "The taint eviction controller deletes", "as Running and Ready"});
  check_told_in_order(story_of("access-refused"), {"the Role reader", "confirms: jane cannot list pods",
                                                   "The user creates the RoleBinding readers", "jane can get"});
  check_told_in_order(story_of("lessons/quota-wants-limits"),
                      {"The admission plugin ResourceQuota does not let", "(code 403)", "must specify limits.cpu"});
  check_told_in_order(story_of("drain-with-budget"), {"(code 429)", "The disruption budget web needs 3 healthy pods"});
}

TEST_CASE("each level is the same story with more moments") {
  const Scenario scenario = scenario_to_tell("graceful-deletion");
  std::vector<std::string> before;
  for (const StoryLevel level : {StoryLevel::kShort, StoryLevel::kSteps, StoryLevel::kJourney}) {
    const RunReport report = run_in_virtual_time(scenario, {.story_level = level});
    check_told_in_order(sentences_of(report), before);
    CHECK(report.plain_story.sentences.size() > before.size());
    before.clear();
    for (const auto& sentence : report.plain_story.sentences) before.push_back(sentence.predicate.substr(0, 20));
  }
}

TEST_CASE("repetitions are folded, and the story is told to its end") {
  const tests::TemporaryFolder folder;
  tests::write_text(folder.path() + "/many.yaml", R"(apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: many}
spec:
  templates: {note: {apiVersion: v1, kind: ConfigMap, metadata: {name: note}}}
  steps: [{create: {template: note, count: 400}}, {delete: {object: configmap/note-7}}]
)");
  const auto scenario = load_scenario(folder.path() + "/many.yaml");
  REQUIRE(scenario);
  const RunReport report = run_in_virtual_time(*scenario, VirtualRunOptions());
  CHECK(report.plain_story.sentences.size() == 3);
  check_told_in_order(to_text(report, Verbosity::kPlain),
                      {"400 ConfigMaps", "deletes the ConfigMap note-7", "a decision about 400 ConfigMaps"});
}

TEST_CASE("the story tells what admission adds, and which node the scheduler's strategy prefers") {
  const auto scenario = parse_scenario("packed.yaml", R"(apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: packed}
spec:
  cluster:
    nodePools:
    - {name: small, count: 1, capacity: {cpu: 4, memory: 4Gi}}
    - {name: big, count: 1, capacity: {cpu: 16, memory: 16Gi}}
    components:
      scheduler:
        config:
          apiVersion: kubescheduler.config.k8s.io/v1
          kind: KubeSchedulerConfiguration
          profiles: [{pluginConfig: [{name: NodeResourcesFit, args: {scoringStrategy: {type: MostAllocated}}}]}]
  steps:
  - apply:
    - apiVersion: v1
      kind: LimitRange
      metadata: {name: usual}
      spec: {limits: [{type: Container, default: {cpu: "3", memory: 3Gi}}]}
    - {apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: web, image: nginx}]}}
  - sleep: 5s
)");
  REQUIRE_MESSAGE(scenario.has_value(), scenario.error().message());
  check_told_in_order(sentences_of(run_in_virtual_time(*scenario, VirtualRunOptions())),
                      {"LimitRanger (LimitRange usual) changes the pod web", R"(resources.requests.cpu: "3")",
                       "chooses small-1 for web, because it is fuller"});
  check_told_in_order(sentences_of(run_in_virtual_time(*scenario, {.story_level = StoryLevel::kSteps})),
                      {"LimitRanger (LimitRange usual) changes the pod web", "mainly because it is fuller"});
}

TEST_CASE("a run that the user ends reports the steps so far") {
  VirtualRunOptions options;
  int begun = 0;
  options.spectator.on_step = [&begun](const std::string&) { ++begun; };
  options.spectator.has_quit = [&begun] { return begun >= 2; };
  const RunReport report = run_in_virtual_time(scenario_to_tell("pod-creation"), options);
  CHECK(report.message.ends_with(kInterruptedMessage));
  REQUIRE(report.steps.size() == 2);
  CHECK(report.steps[0].verdict == Verdict::kPassed);
  CHECK(report.steps[1].message == kInterruptedMessage);
  CHECK(report.unrun.size() == 3);
  CHECK(sentences_of(report).contains("stores the pod"));
}

TEST_CASE("text from outside cannot steer the terminal, or forge a line of the story") {
  RunReport report;
  report.scenario = "evil\x1b[2J";
  report.message = "bad\x1b]0;title\a";
  report.question = report.answer = report.plain_story.given = "why\x1b[2J\nFORGED";
  report.plain_story.sentences.push_back({{"the client x\nFORGED", "creates \x1b[31m"}});
  report.plain_story.sentences.back().quoted = "output\x1b[31m\nFORGED";
  StoryLine line;
  line.actor = "x\nFORGED";
  line.object = "pods/\x1b[31m\nFORGED";
  line.details = {"a\nFORGED"};
  report.story.push_back(line);
  for (const auto verbosity : {Verbosity::kPlain, Verbosity::kSteps, Verbosity::kWrites, Verbosity::kRequests}) {
    const std::string text = to_text(report, verbosity);
    CHECK_FALSE(text.contains('\x1b'));
    CHECK_FALSE(text.contains("\nFORGED"));
    CHECK(text.contains("\\nFORGED"));
  }
}

}  // namespace
}  // namespace kubeloop::simulator
