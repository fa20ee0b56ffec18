// Gives the real commands and daemons files as people save them, and pipes; and starts a lab from somebody else.
#include <doctest/doctest.h>

#include "tests/e2e/cluster_fixture.hpp"

namespace kubeloop::tests {
namespace {

// `powershell` saves its input as Windows PowerShell 5 does.
constexpr const char* kUsersPrelude = R"sh(cd; exec 2>&1
powershell() { printf '\xff\xfe'; sed 's/$/\r/' | iconv -f UTF-8 -t UTF-16LE; }
scenario() {
  echo "{apiVersion: kubeloop.dev/v1, kind: Scenario, metadata: {name: s}, spec: {cluster: {nodes: 1}, $1}}"
}
)sh";

void expect_in_shell(const Home& home, const std::string& script, const std::string& pattern) {
  auto environment = home.environment();
  environment["PATH"] = program_folder() + ":" + std::getenv("PATH");
  const std::string output = run_command({"bash", "-c", kUsersPrelude + script}, environment, "", 120).all();
  CHECK_MESSAGE(contains(output, pattern), script, "\n", output);
}

TEST_CASE("scenarios, dumps and recordings may be UTF-16 and come through pipes") {
  const Home home;
  expect_in_shell(home, R"sh(
    echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: c}}' | powershell > map.yaml
    scenario 'steps: [{apply: {file: map.yaml}}, {assert: {object: configmap/c}}]' | powershell > s.yaml
    kubeloop run --time virtual - < s.yaml > out && kubeloop run --time virtual <(cat s.yaml) > out && echo ran
    echo '[{kind: Node, metadata: {name: a}, status: {allocatable: {pods: "9"}}},
           {kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, image: i}]}}]' \
      | powershell | kubeloop import - --out prod > out
    kubeloop sched record prod/replay.yaml --out - | powershell > GOLDEN.JSON
    kubeloop sched diff GOLDEN.JSON <(cat GOLDEN.JSON) > out && echo same)sh",
                  "ran\nimported: .*1 Node[^]*same\n");
  expect_in_shell(
      home, "mkdir suite; cp s.yaml map.yaml suite; cp s.yaml suite/t.yaml.txt; kubeloop run --time virtual suite",
      "suite/t.yaml.txt is left out");
}

TEST_CASE("the API server reads its files in UTF-16, and capacity reads a List from a pipe") {
  const RunningCluster cluster;
  expect_in_shell(cluster.home, R"sh(
    printf 'Token,User,UID\nsecret, ada, 1\n' | powershell > tokens.csv
    echo '{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: Metadata}]}' | powershell > policy.yaml
    kubeloop up --apiserver-flag token-auth-file=tokens.csv --apiserver-flag audit-policy-file=policy.yaml \
      > out 2>&1 && echo up
    echo '{kind: List, items: [{kind: Pod, spec: {containers: [{name: a, image: nginx}]}}]}' |
      kubeloop capacity - > out && echo asked)sh",
                  "^up\nasked\n$");
}

TEST_CASE("a line comes before a program of the host runs") {
  const Home home;
  expect_in_shell(home, R"sh(
    scenario 'times: [real], steps: [{exec: {command: [touch, made], within: 9s}}]' > s.yaml; kubeloop run s.yaml
    kubeloop lab new small > out; echo 'exit 3' > small/solution.sh
    kubeloop lab lint small --allow-host-access)sh",
                  "runs a program on this machine: touch made[^]*solution.sh.* on this machine[^]*exits with code 3");
}

TEST_CASE("a lab has its files in the work folder, signs in only to its own cluster, and says what is down") {
  const Home home;
  expect_in_shell(home, R"sh(
    trap 'kubeloop lab stop --all' EXIT
    kubeloop lab new labs/small > out; mkdir -p labs/small/files/bin
    echo 'echo it runs' > labs/small/files/bin/run; chmod +x labs/small/files/bin/run
    echo '  - component: {kill: scheduler}' >> labs/small/setup.yaml
    echo '- {name: a, say: b, signsIn: {kubeconfig: own.conf, user: kubernetes-admin}}' >> labs/small/checks.yaml
    kubeloop lab start small --labs labs > out; cd state/lab-small/work; bin/run
    sed 's/server: .*/server: https:\/\/127.0.0.1:1/' ../kubeconfig > own.conf; kubeloop lab check
    cp ../kubeconfig own.conf; kubeloop lab check)sh",
                  "it runs\n[^]*is not the cluster of this lab[^]*The scheduler of this lab is down[^]*✓ a\n");
}

}  // namespace
}  // namespace kubeloop::tests
