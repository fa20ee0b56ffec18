// Tests `kubeloop explain`, `kubeloop capacity` and --scheduler-config with the real programs, and a real extender.
#include <doctest/doctest.h>

#include "tests/e2e/cluster_fixture.hpp"

namespace kubeloop::tests {
namespace {

// Runs the script in the home folder, which has pod.yaml and one.yaml, a scenario that places and explains that pod.
void expect_of_script(const Home& home, const std::string& script, const std::string& pattern) {
  auto environment = home.environment();
  environment["PATH"] = program_folder() + ":" + std::getenv("PATH");
  environment["TESTS"] = source_folder() + "/tests";
  const std::string prelude = R"(cd; exec 2>&1
    echo '{apiVersion: v1, kind: Pod, metadata: {name: web},
           spec: {containers: [{name: a, image: nginx, resources: {limits: {cpu: 2}}}]}}' > pod.yaml
    echo '{apiVersion: kubeloop.dev/v1, kind: Scenario, metadata: {name: one}, spec: {steps: [{apply: {file: pod.yaml}},
           {wait: {object: pod/web, condition: PodScheduled, within: 60s}}, {explain: {pod: web}}]}}' > one.yaml
  )";
  const std::string output = run_command({"bash", "-c", prelude + script}, environment, "", 120).all();
  CHECK_MESSAGE(contains(output, pattern), script, "\n", output);
}

TEST_CASE("explain names the cause and the remedy for every Pending pod, and why the others are where they are") {
  expect_of_script(Home(),
                   "kubeloop run $TESTS/simulation/explain --time virtual > out; echo code $?; grep -A40 FAIL out",
                   "code 0\n");
}

TEST_CASE("a run in virtual time calls a real extender, and outlives one that hangs") {
  const std::string run = " kubeloop run one.yaml --twice --scheduler-config extended.yaml";
  expect_of_script(Home(), "python3 $TESTS/e2e/extender.py last" + run, "web is on node-3[^]*2 nodes: not the last");
  expect_of_script(Home(), "python3 $TESTS/e2e/extender.py hang" + run, "without an extender: .*deadline exceeded");
}

TEST_CASE("a running cluster takes another configuration, explains its pods and counts its room") {
  const RunningCluster cluster;
  REQUIRE(cluster.up.code == 0);
  const Home& home = cluster.home;
  expect_of_script(home, "kubeloop up --scheduler-config pod.yaml; echo $?",
                   "^kubeloop: pod.yaml: no kind \"Pod\" .*\n1\n$");
  expect_of_script(home, R"(python3 $TESTS/e2e/extender.py last sh -c '
      kubeloop up --kubeconfig config --scheduler-config extended.yaml && kubeloop run one.yaml --name kubeloop')",
                   "web is on node-3");
  expect_of_script(home, "kubeloop explain pod/web --node node-1 -o yaml", "- node-1\n  plugin: Extender");
  expect_of_script(home, "kubeloop explain nobody", "^kubeloop: pods \"nobody\" not found in the namespace default\n$");
  expect_of_script(home, "kubeloop capacity pod.yaml",
                   "^5 more pods[^]*3 nodes: Insufficient cpu: requested 2, free 0");
  const auto url = "http://127.0.0.1:" + home.record()["daemons"]["scheduler"]["port"].dump() + "/kubeloop/v1/explain";
  expect_of_script(home, "curl -s --noproxy '*' " + url, "^Unauthorized$");
  expect_of_script(home, "kubeloop down > out 2>&1; find state -type f | wc -l", "^0\n$");
}

TEST_CASE("explain gives one remedy, counts restarts, and warns of an invalid annotation") {
  const RunningCluster cluster;
  REQUIRE(cluster.up.code == 0);
  const Home& home = cluster.home;
  expect_of_script(home, "kubeloop run $TESTS/e2e/troubled-pods.yaml --name kubeloop > out; echo code $?; cat out",
                   "^code 0\n");
  expect_of_script(home, "kubeloop explain big | grep -i remedy:",
                   "^ *remedy:  request less, or use larger [^\n]*\n$");
  expect_of_script(home, "kubeloop explain typo | grep -ic remedy:", "^1\n$");
  expect_of_script(home, "kubeloop explain typo", "\ndefault/typo is on node-.\\.\n");
  expect_of_script(home, "kubeloop explain crash", "Pod crash .*\\([0-9] restart");
  expect_of_script(home, "kubeloop explain invalid", "kubeloop.dev/run is ignored: its value is invalid[^]*5s exit 1");
}

}  // namespace
}  // namespace kubeloop::tests
