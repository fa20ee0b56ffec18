// Tests which files of a folder run, the forms of manifests, and the limit on the size of a run.
#include "scenario-runner/language/input_files.hpp"

#include <doctest/doctest.h>

#include <filesystem>

#include "scenario-runner/language/manifest_file.hpp"
#include "scenario-runner/language/scenario.hpp"
#include "scenario-runner/run/run_scenario.hpp"
#include "scenario-runner/run/size_guard.hpp"
#include "tests/support/command.hpp"
#include "tests/support/named_scenarios.hpp"

namespace kubeloop::simulator {
namespace {

std::string scenario_of_steps(const std::string& steps, const std::string& cluster = "{}") {
  return "apiVersion: kubeloop.dev/v1\nkind: Scenario\nmetadata: {name: s}\nspec:\n  cluster: " + cluster +
         "\n  steps:\n" + steps;
}

std::string apply_workload(const std::string& kind, const std::string& name, const std::string& size) {
  return "  - apply: {apiVersion: apps/v1, kind: " + kind + ", metadata: {name: " + name + "}, spec: {" + size + "}}\n";
}

std::string size_problem(const std::string& steps, const std::string& cluster = "{}") {
  const auto scenario = parse_scenario("s.yaml", scenario_of_steps(steps, cluster));
  return scenario ? "" : scenario.error().message();
}

TEST_CASE("in a folder, whatever looks like a scenario is read or named") {
  const kubeloop::tests::TemporaryFolder folder;
  const std::string good = scenario_of_steps("  - sleep: 1s\n");
  std::string wide = "\xff\xfe";
  for (const char c : good) wide += std::string{c, '\0'};
  const std::map<std::string, std::string> files = {{"a.YAML", good},
                                                    {"b.yaml", "kind: scenario\n"},
                                                    {"c.yml", wide},
                                                    {"d.yaml", "apiVersion: kubeloop.dev/v1\nkind: Senario\n"},
                                                    {"e.yaml", "apiVersion: kubeloop.dev/v1\nspec: [\n"},
                                                    {"f.yaml.txt", good},
                                                    {".hidden/g.yaml", good},
                                                    {"1/2/3/4/h.yaml", good},
                                                    {"i.yaml", "\n"},
                                                    {"j.yaml", "{\\rtf1 kind: Scenario}"},
                                                    {"._a.YAML", std::string(4, '\0')},
                                                    {"a.YAML~", good},
                                                    {"README.md", "Write\n\n    apiVersion: kubeloop.dev/v1\n"},
                                                    {"web.yaml", "apiVersion: v1\nkind: Pod\n"}};
  for (const auto& [name, text] : files) {
    std::filesystem::create_directories(std::filesystem::path(folder.path() + "/" + name).parent_path());
    kubeloop::tests::write_text(folder.path() + "/" + name, text);
  }
  std::string read, named;
  const auto found = find_scenario_files({folder.path()}, [&](const std::string& note) {
    const std::string rest = note.substr(folder.path().size());
    named += rest.substr(0, rest.find_first_of(" :"));
  });
  for (const auto& file : found.value()) read += file.path().substr(folder.path().size());
  CHECK(read == "/a.YAML/b.yaml/c.yml/d.yaml/e.yaml");
  CHECK(named == "/.hidden/g.yaml/1/2/3/4/h.yaml/f.yaml.txt/i.yaml/j.yaml");
  CHECK(load_scenario(folder.path() + "/c.yml").has_value());
}

TEST_CASE("a List stands for its items, which keep their lines") {
  const auto listed =
      parse_manifests("apiVersion: v1\nkind: PodList\nitems:\n- metadata: {name: a}\n- metadata:\n    name: b\n", "f");
  REQUIRE(listed.value().size() == 2);
  CHECK(listed->at(1)->document.value == R"({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "b"}})"_json);
  CHECK(listed->at(1)->document.positions.at("/metadata/name").line == 6);
  CHECK(parse_manifests("{\"kind\": \"Pod\"}\n{\"kind\": \"List\", \"items\": [{}, {}]}\n", "f").value().size() == 3);
  CHECK(parse_manifests("{\"kind\": \"Pod\"}\n{\"kind\"", "f").error().message().starts_with("f:2:"));
  const std::string text = scenario_of_steps(
      "  - apply: {apiVersion: v1, kind: List, items: [{apiVersion: v1, kind: ConfigMap, metadata: {name: c}}]}\n"
      "  - assert: {object: configmap/c}\n");
  CHECK(lint_scenario("s.yaml", text).empty());
  CHECK(parse_scenario("s.yaml", text).value().steps[0].text == "apply ConfigMap c");
}

TEST_CASE("a scenario that asks for too many pods is refused at its step") {
  const std::string most = apply_workload("Deployment", "a", "replicas: 150000");
  const std::string million = apply_workload("Deployment", "a", "replicas: 1000000");
  const std::string pod = "object: {apiVersion: v1, kind: Pod}, name: 'p-{i}'";
  CHECK(size_problem(million).starts_with("s.yaml:7:5: with this step the scenario asks for 1000000 pods"));
  for (const std::string& more :
       {apply_workload("StatefulSet", "b", "replicas: 60000"), apply_workload("Job", "b", "parallelism: 60000"),
        std::string("  - scale: {object: deployment/a, replicas: 210000}\n"),
        std::string("  - patch: {object: deployment/default/a, with: {spec: {replicas: 210000}}}\n"),
        "  - create: {count: 60000, " + pod + "}\n", "  - load: {rate: 1000/s, for: 1m, " + pod + "}\n"}) {
    CHECK_MESSAGE(size_problem(most + more).contains("asks for 210000 pods; a run can have at most 200000"),
                  size_problem(most + more));
  }
  CHECK(size_problem(most + most) == "");
  CHECK(size_problem(most + "  - delete: {object: deployment/a}\n" +
                     apply_workload("Deployment", "b", "replicas: 150000")) == "");
  CHECK(size_problem(million, "{components: {controller-manager: off}}") == "");
  CHECK(size_problem(apply_workload("ResourceQuota", "q", "hard: {pods: 3}") + million) == "");
}

TEST_CASE("during a run, the pods that exist at one time are counted") {
  const std::string create =
      "  - create: {count: 3, name: 'p-{i}', object: {apiVersion: v1, kind: Pod, spec: {containers: "
      "[{name: a, image: nginx}]}}}\n";
  const std::string remove = "  - sleep: 10s\n  - delete: {objects: pods, selector: '!a'}\n  - sleep: 1m\n";
  const auto scenario = parse_scenario("s.yaml", scenario_of_steps(create + remove + create, "{nodes: 1}"));
  REQUIRE_MESSAGE(scenario.has_value(), scenario.error().message());
  SizeGuard enough(3, 10'000), few_pods(2, 10'000), few_objects(3, 10);
  Observers guards;
  for (SizeGuard* guard : {&enough, &few_pods, &few_objects}) guards.add(*guard);
  CHECK(run_in_virtual_time(*scenario, {.has_checkers = false, .observer = &guards}).verdict == Verdict::kPassed);
  CHECK_FALSE(enough.is_exceeded());
  CHECK(few_pods.is_exceeded());
  CHECK(few_objects.is_exceeded());
}

}  // namespace
}  // namespace kubeloop::simulator
