// Tests the cost of a constraint, and the feedback of a check with several conditions.
#include <doctest/doctest.h>

#include "features/labs/grading/judge.hpp"
#include "features/labs/steps.hpp"
#include "tests/labs/sloppy_lab.hpp"

namespace kubeloop::lab {
namespace {

Lab lab_with_costs() {
  const SloppyLab lab;
  lab.write("checks.yaml", R"(
keepHealthy: {cost: 3}
checks:
- {name: Done, say: Not done., object: pod/web}
- {name: Tidy, say: Untidy., cost: 2, objects: pods, count: 0}
- {name: Kept, say: Destroyed., untouched: {objects: nodes}}
)");
  return load_lab(lab.path(), 1).value();
}

TEST_CASE("a broken constraint costs its points, or all if it has no cost") {
  const Lab lab = lab_with_costs();
  CHECK(lab.task_with_rules() == lab.task + "\nBreaking anything else that works now costs 3 points.\n");
  const TaskResult untidy = score(lab, {"", "x", "", ""}, 0);
  CHECK_FALSE(untidy.is_solved());
  CHECK(to_text(untidy, false) ==
        " ✓ Done\n ✗ Constraint: Untidy. (costs 2 points)\n ✓ 2 constraints hold\n8 of 10 points\n");
  CHECK(score(lab, {"", "x", "", "x"}, 1).points == 4);
  CHECK(score(lab, {"x", "x", "", ""}, 0).points == 0);
  CHECK(score(lab, {"", "x", "x", ""}, 0).is_void());
  CHECK(to_text(score(lab, {"", "", "", ""}, 0), false).contains("✓ Constraint: Tidy"));
}

TEST_CASE("a result keeps the cost of a broken constraint") {
  Outcome outcome{.tasks = {score(lab_with_costs(), {"", "x", "", ""}, 0)}, .release = "1"};
  CHECK(to_json_text(outcome).contains(R"("format": 4)"));
  CHECK(parse_outcome(to_json_text(outcome)).value().tasks[0].checks == outcome.tasks[0].checks);
  outcome.tasks = {score(lab_with_costs(), {"x", "", "", ""}, 0)};
  CHECK(to_json_text(outcome).contains(R"("format": 3)"));
}

TEST_CASE("a constraint with a cost holds up only the last step") {
  Lab lab = lab_with_costs();
  const TaskResult untidy = score(lab, {"", "x", "", ""}, 0);
  CHECK(find_open_check(lab, {}, untidy) == &untidy.checks[1]);
  lab.steps.resize(2);
  CHECK(find_open_check(lab, {}, untidy) == nullptr);
}

TEST_CASE("the learner sees the first condition that fails") {
  const SloppyLab lab;
  lab.write("checks.yaml", R"(
checks:
- name: Done
  say: No ConfigMap.
  object: configmap/default/sizes
  also:
  - {say: No node., object: node/node-1}
  - {say: No file., onNode: {node: node-1, run: test -e /done}}
)");
  const std::string script = R"(
first() { kubeloop lab check | head -1; }
first; kubectl create configmap sizes > /dev/null
first; kubeloop ssh node-1 -- touch /done
first)";
  std::string output;
  REQUIRE(run_virtual_lab(lab.start(), [&](VirtualLab& one) { return collect_output(one, script, output); }));
  CHECK(output == " ✗ No ConfigMap.\n ✗ No file.\n ✓ Done\n");
}

}  // namespace
}  // namespace kubeloop::lab
