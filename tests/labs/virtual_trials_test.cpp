// Tests the trials of a lab's solutions and mutants in virtual time.
#include <doctest/doctest.h>

#include "features/labs/mutants/lab_mutants.hpp"
#include "features/labs/virtual-time/mutant_trials.hpp"
#include "features/labs/virtual-time/virtual_trials.hpp"
#include "tests/labs/sloppy_lab.hpp"

namespace kubeloop::lab {
namespace {

TEST_CASE("a trial in virtual time finds a wrong solution that earns all points") {
  const SloppyLab sloppy;
  sloppy.write("solutions/wrong-size.sh", "# Forgets the size.\nkubectl create configmap sizes\n");
  const LabStart start = sloppy.start();
  TrialPlan plan{.solutions = solutions_to_try(start.lab, "").value(), .seed = 1, .note = [](const std::string&) {}};
  const auto tried = try_lab_in_virtual_time(start, plan);
  REQUIRE_FALSE(tried.has_value());
  CHECK(
      tried.error().message().starts_with(sloppy.path() + "/solutions/wrong-size.sh:1: this wrong solution earns all"));
  Lab with_needs = start.lab;
  with_needs.needs = {"helm", "trivy"};
  CHECK(virtual_obstacle(with_needs).starts_with("needs trivy"));
  CHECK(virtual_obstacle(start.lab).empty());
}

TEST_CASE("a mutant survives until the lab records it, and a stale record is an error") {
  const SloppyLab sloppy;
  const LabStart start = sloppy.start();
  const auto quiet = [](const std::string&) {};
  const MutantResults found = try_mutants(start, "", quiet).value();
  CHECK(found.tried == 2);
  REQUIRE(found.survivors.size() == 1);
  CHECK(found.survivors[0].after == "kubectl create configmap sizes --from-literal=size=2");

  const std::string dropped = load_mutants(start.lab, *start.objects).value().all.at(0).id;
  sloppy.write(kMutantRecords,
               "right:\n  " + found.survivors[0].id + ": Any size will do.\noutOfScope:\n  " + dropped + ": No.\n");
  const MutantResults recorded = try_mutants(start, "", quiet).value();
  CHECK(recorded.survivors.empty());
  CHECK(recorded.recorded == 1);
  REQUIRE(recorded.stale_records.size() == 1);
  CHECK(recorded.stale_records[0].contains("mutants.yaml:4: " + dropped + " is recorded, but loses points"));

  sloppy.write(kMutantRecords, "right:\n  drop-000000: It is gone.\n");
  const auto checked = check_mutant_records(start.lab);
  REQUIRE_FALSE(checked.has_value());
  CHECK(checked.error().message().ends_with(
      "mutants.yaml:2: the solutions have no mutant drop-000000; remove its record"));
}

TEST_CASE("compare reads objects, the start of the lab and files") {
  const SloppyLab lab;
  lab.write("checks.yaml", R"(checks:
- name: a
  say: It differs.
  compare:
    with:
      map: {object: configmap/default/sizes}
      before: {objects: configmaps, namespace: default, atStart: true}
      now: {objects: configmaps, namespace: default}
      saved: {file: sizes.yaml}
    expr: size(now) == size(before) + 1 && saved[0].size == map.data.size
)");
  const std::string create = "kubectl create configmap sizes --from-literal=size=3\n";
  const std::string save = "echo 'size: \"3\"' > sizes.yaml\n";
  lab.write("solution.sh", create + save);
  lab.write("solutions/wrong-no-file.sh", "# A\n" + create);
  lab.write("solutions/wrong-no-object.sh", "# A\n" + save);
  lab.write("solutions/wrong-no-yaml.sh", "# A\n" + create + "echo '[' > sizes.yaml\n");
  lab.write("solutions/wrong-size.sh", "# A\n" + create + "echo 'size: \"4\"' > sizes.yaml\n");
  lab.write("solutions/wrong-two.sh", "# A\n" + create + save + "kubectl create configmap other\n");
  const LabStart start = lab.start();
  const TrialPlan plan{.solutions = solutions_to_try(start.lab, "").value(), .note = [](const std::string&) {}};
  REQUIRE(plan.solutions.size() == 6);
  const auto tried = try_lab_in_virtual_time(start, plan);
  CHECK((tried ? "" : tried.error().message()) == "");

  std::string output;
  const std::string script = create + "echo '[' > sizes.yaml; kubeloop lab check";
  REQUIRE(run_virtual_lab(start, [&](VirtualLab& one) { return collect_output(one, script, output); }));
  CHECK_MESSAGE((output.contains("syntax error") && output.contains("sizes.yaml:")), output);
  CHECK_FALSE(output.contains("It differs."));

  lab.write("checks.yaml", "checks:\n- {name: a, say: b, compare: {with: {a: {file: a}}, expr: a == c}}\n");
  CHECK(load_lab(lab.path(), 1).error().message().contains("undeclared reference to 'c'"));
}

}  // namespace
}  // namespace kubeloop::lab
