// Tests the key `expr` of checks: what holds, and what a failure says.
#include "scenario-runner/language/pattern.hpp"
#include "tests/scenario-runner/check_world.hpp"

namespace kubeloop::simulator {
namespace {

CheckWorld world_for_expressions() {
  CheckWorld world;
  world.put("{kind: Deployment, metadata: {name: web}, spec: {replicas: 3}, status: {readyReplicas: 2}}");
  world.put("{kind: Deployment, metadata: {name: db}, spec: {replicas: 1}}");
  world.put("{kind: Secret, metadata: {name: key}, data: {word: c2VzYW1l}}");
  return world;
}

TEST_CASE("an expression holds, or says why not") {
  const std::pair<const char*, const char*> cases[] = {
      {"object: deploy/web, expr: self.spec.replicas == 3 && object.status.readyReplicas < 3", ""},
      {"object: deploy/web, expr: self.status.readyReplicas == self.spec.replicas",
       "deploy/web: `self.status.readyReplicas == self.spec.replicas` is false: status.readyReplicas is 2, "
       "spec.replicas is 3"},
      {"object: deploy/db, expr: self.status.readyReplicas > 0",
       "deploy/db: `self.status.readyReplicas > 0` fails with \"no such key: status\": status is not set"},
      {"object: deploy/db, expr: self.spec.replicas",
       "deploy/db: `self.spec.replicas` is neither true nor false: its type is int: spec.replicas is 1"},
      {"object: deploy/db, expr: self.metadata.name.startsWith('self.x')",
       "deploy/db: `self.metadata.name.startsWith('self.x')` is false: metadata.name is \"db\""},
      {"object: deploy/none, expr: 'true'", "deploy/none does not exist"},
      {"objects: deployments.apps, expr: self.spec.replicas > 1, count: 1", ""},
      {"objects: deploy, expr: 'objects.map(d, d.spec.replicas).sum() == 4'", ""},
      {"objects: deploy, expr: size(objects) == 3", "`size(objects) == 3` is false: the objects are db, web"},
      {"objects: pods, expr: size(objects) > 0", "`size(objects) > 0` is false: no object is selected"},
      {"object: secret/key, expr: self.data.word == 'b3Blbg=='", "secret/key: the expression is false"},
      {"object: secret/key, expr: int(self.data.word) == 1", "secret/key: the expression is neither true nor false"},
  };
  const CheckWorld world = world_for_expressions();
  for (const auto& [check, problem] : cases) CHECK(world.says(check) == problem);
  CHECK(parse_one_check("object: secret/key, expr: self.data.word == 'b3Blbg=='").text ==
        "secret/key satisfies the expression");
}

TEST_CASE("an expression about all objects follows their changes") {
  CheckWorld world = world_for_expressions();
  const auto& tracker = world.follow("objects: deploy, expr: 'objects.all(d, d.spec.replicas < 5)'");
  CHECK(tracker.problem(world.view) == "");
  world.put("{kind: Deployment, metadata: {name: big}, spec: {replicas: 9}}");
  CHECK(tracker.problem(world.view) != "");
  world.remove("deploy", "default/big");
  CHECK(tracker.problem(world.view) == "");
}

TEST_CASE("an expression that costs too much decides nothing") {
  const std::string problem = world_for_expressions().says(
      "object: deploy/web, expr: 'lists.range(3000).all(a, lists.range(3000).all(b, a + b + self.spec.replicas > 0))'");
  CHECK_MESSAGE(is_undecided(problem), problem);
}

}  // namespace
}  // namespace kubeloop::simulator
