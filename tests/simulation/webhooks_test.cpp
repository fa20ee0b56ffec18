// Tests simulated webhooks: their rules, whole runs with them and the stories of those, and who may hand a pod's port
// to a program.
#include <doctest/doctest.h>

#include "kubelet-sim/kubelet/webhooks/rules.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "scenario-runner/run/run_scenario.hpp"
#include "tests/support/command.hpp"
#include "tests/support/named_scenarios.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

// The response with its patch decoded, or the error.
json response_by_rules(const char* text, const char* review) {
  const auto rules = kubelet_sim::parse_webhook_rules(text);
  if (!rules) return rules.error().message();
  const auto answer = kubelet_sim::answer_review(*rules, "/p", json::parse(review));
  if (!answer) return answer.error().message();
  json response = answer->review["response"];
  response.erase("uid");
  if (response.erase("patchType") > 0) {
    response["patch"] = json::parse(crypto::base64_decode(response["patch"].get<std::string>()).value());
  }
  return response;
}

TEST_CASE("the rules of a simulated webhook refuse, warn and patch, and say what is wrong with them") {
  constexpr const char* kReview =
      R"({"kind":"AdmissionReview","request":{"uid":"u","name":"a","object":{"data":{"k":"v"}},"oldObject":null}})";
  constexpr std::pair<const char*, const char*> kCases[] = {
      {"", R"({"allowed":true})"},
      {"[{path: /other, deny: x}, {if: oldObject != null, deny: x}]", R"({"allowed":true})"},
      {"[{warn: w}, {if: object.data.k == 'v', deny: x, code: 422}, {warn: later}]",
       R"({"allowed":false,"warnings":["w"],"status":{"code":422,"message":"x"}})"},
      {"[{patch: [{op: remove, path: /data/k}], merge: {data: {k: null, m: w}}}]",
       R"({"allowed":true,"patch":[{"op":"remove","path":"/data/k"},{"op":"add","path":"/data/m","value":"w"}]})"},
      {R"([{patch: "[{'op': 'add', 'path': '/n', 'value': size(request.name)}]"}])",
       R"({"allowed":true,"patch":[{"op":"add","path":"/n","value":1}]})"},
      {"[{merge: {data: {k: v}}}]", R"({"allowed":true})"},
      {"[{if: object.none == 1, deny: x}]", R"("rule 1: no such key: none")"},
      {"[{}, {if: '1', deny: x}]", R"("rule 2: \"if\" must give a bool")"},
      {"{deny: x}", R"("expected a list of at most 100 rules")"},
      {"[{code: 200}]", R"("rule 1, \"code\": must be a number from 400 to 599")"},
      {"[{denny: x}]", R"("rule 1, \"denny\": is none of path, if, deny, code, warn, patch, merge and delay")"}};
  for (const auto& [rules, response] : kCases) CHECK(response_by_rules(rules, kReview) == json::parse(response));

  constexpr const char* kConversion = R"({"kind":"ConversionReview","request":{"desiredAPIVersion":"a.b/v2",
      "objects":[{"apiVersion":"a.b/v1","old":1}]}})";
  CHECK(response_by_rules("", kConversion)["convertedObjects"] == json::parse(R"([{"apiVersion":"a.b/v2","old":1}])"));
  const char* moves = "[{if: request.desiredAPIVersion.endsWith('v2'), patch: [{op: move, from: /old, path: /new}]}]";
  CHECK(response_by_rules(moves, kConversion)["convertedObjects"][0]["new"] == 1);
  CHECK(response_by_rules("[{deny: x}]", kConversion)["result"] == json{{"status", "Failure"}, {"message", "x"}});
}

TEST_CASE("both stories say who has changed an object and how, and who has refused it") {
  constexpr std::tuple<const char*, const char*, const char*> kTold[] = {
      {"sidecar-injection", R"(the webhook "inject.example.com" of "sidecars")", "+ spec.containers[1]: proxy"},
      {"dead-webhook", R"(the webhook "pods.example.com" of "gate")", R"(no endpoints available for service "gate")"},
      {"policy-refuses-pod", R"(the policy "no-latest")", "an image must name its version"}};
  for (const auto& [name, who, what] : kTold) {
    const auto scenario = load_scenario(source_folder() + "/scenarios/" + name + ".yaml");
    REQUIRE(scenario);
    const RunReport report = run_in_virtual_time(*scenario, VirtualRunOptions());
    std::string plain, complete;
    for (const auto& sentence : report.plain_story.sentences) plain += sentence.subject + " " + sentence.predicate;
    for (const auto& line : report.story) {
      for (const auto& detail : line.details) complete += detail;
    }
    for (const std::string& story : {plain, complete}) {
      const bool is_told = story.contains(who) && story.contains(what);
      CHECK_MESSAGE(is_told, story);
    }
  }
}

TEST_CASE("an annotated pod is a webhook that can hang, and virtual time calls no url") {
  const auto scenario = parse_scenario("webhooks.yaml", R"(
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: webhooks}
spec:
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata:
          name: hook
          labels: {app: hook}
          annotations: {kubeloop.dev/webhook: "[{if: \"request.name == 'slow'\", delay: 1m}, {deny: not today}]"}
        spec: {containers: [{name: c, image: "example.com/hook:1"}]}
      - {apiVersion: v1, kind: Service, metadata: {name: hook}, spec: {selector: {app: hook}, ports: [{port: 443}]}}
      - apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingWebhookConfiguration
        metadata: {name: c}
        webhooks:
        - name: maps.example.com
          clientConfig: {service: {namespace: default, name: hook}}
          rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [configmaps]}]
          admissionReviewVersions: [v1]
          sideEffects: None
          timeoutSeconds: 2
        - name: secrets.example.com
          clientConfig: {url: "https://127.0.0.1:1"}
          rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [secrets]}]
          admissionReviewVersions: [v1]
          sideEffects: None
  - wait:
      objects: endpointslices
      count: 1
      matches: {endpoints: [{targetRef: {name: hook}, conditions: {ready: true}}]}
      within: 1m
  - apply: {apiVersion: v1, kind: ConfigMap, metadata: {name: a}}
    refused: {code: 403, message: not today}
  - apply: {apiVersion: v1, kind: ConfigMap, metadata: {name: slow}}
    refused: {code: 500, message: context deadline exceeded}
  - apply: {apiVersion: v1, kind: Secret, metadata: {name: a}}
    refused: {code: 500, message: this cluster calls no url}
)");
  REQUIRE_MESSAGE(scenario, scenario.error().message());
  const RunReport report = run_in_virtual_time(*scenario, VirtualRunOptions());
  CHECK_MESSAGE(report.verdict == Verdict::kPassed, to_text(report));
}

TEST_CASE("a cluster file can hand over the port of a pod, and a scenario cannot") {
  const tests::TemporaryFolder folder;
  const std::string path = folder.path() + "/file.yaml";
  const std::string ports = "podPorts: [{selector: app=hook, port: 443, localPort: 9443, tls: false}]";
  tests::write_text(path, ports);
  auto cluster = load_cluster_file(path);
  REQUIRE(cluster);
  CHECK(cluster->components["apiserver"].flags.at(0).second == "default:app=hook:443:9443:http");
  for (const std::string& setup : {ports, std::string("components: {apiserver: {flags: {pod-ports: 'a:b:1:2'}}}"),
                                   std::string("components: {apiserver: {flags: {call-webhook-urls: 'true'}}}")}) {
    tests::write_text(path, "{apiVersion: kubeloop.dev/v1, kind: Scenario, metadata: {name: a}, spec: {cluster: {" +
                                setup + "}, steps: [{sleep: 1s}]}}");
    CHECK_FALSE(load_scenario(path));
    CHECK_FALSE(load_cluster_file(path));
  }
}

}  // namespace
}  // namespace kubeloop::simulator
