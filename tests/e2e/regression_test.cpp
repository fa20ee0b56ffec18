// Tests docs/guides/regression-testing.md with the real program: import, record, diff, and scheduler_perf. All but
// the last test run in virtual time.
#include <doctest/doctest.h>

#include <filesystem>

#include "tests/e2e/cluster_fixture.hpp"

namespace kubeloop::tests {
namespace {

const std::string kRegressionExample = source_folder() + "/docs/examples/regression/";
const std::string kWorkloadsDump = source_folder() + "/tests/golden/workloads-dump.yaml";

struct RegressionHome : Home {
  std::string run(int code, const std::vector<std::string>& arguments) const {
    const auto result = kubeloop(arguments);
    REQUIRE_MESSAGE(result.code == code, result.all());
    return result.all();
  }
  void expect(int code, const std::vector<std::string>& arguments, const std::string& part) const {
    const std::string output = run(code, arguments);
    CHECK_MESSAGE(output.contains(part), output);
  }
  std::string write(const std::string& name, const std::string& text) const {
    write_text(file(name), text);
    return file(name);
  }
  std::string scenario(const std::string& spec) const {
    return write("s.yaml", "apiVersion: kubeloop.dev/v1\nkind: Scenario\nmetadata: {name: s}\nspec:" + spec);
  }
  std::string profile(const std::string& text) const {
    return write("p.yaml",
                 "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\nprofiles:\n- " + text);
  }
};

}  // namespace

TEST_CASE_FIXTURE(RegressionHome, "all ways to compare name the pod that a weight moves, as the manual shows") {
  const std::string replay = file("prod/replay.yaml"), roomy = kRegressionExample + "roomy.yaml";
  const std::string a = file("a.json"), b = file("b.json");
  run(0, {"import", kRegressionExample + "dump.yaml", "--out", file("prod")});
  run(0, {"sched", "record", replay, "--out", a});
  run(0, {"sched", "record", replay, "--out", b, "--scheduler-config", roomy});
  expect(0, {"sched", "diff", a, replay}, "the same decisions for 2 pods");

  const auto moved_pods = [](const std::string& output) {
    const std::size_t start = output.find("prod-replay:");
    return output.substr(start, output.find("  outcome of one run") - start);
  };
  std::string change = run(4, {"sched", "diff", a, b, "--report", "junit=" + file("junit.xml")});
  change.erase(0, change.find("prod-replay:"));
  CHECK(change.contains("shop/search: small -> large\n    NodeResourcesFit: "));
  const std::string in_lockstep = run(4, {"sched", "diff", replay, "--scheduler-config", roomy});
  CHECK(in_lockstep.contains(", in lockstep\n"));
  const std::string manual = read_text(source_folder() + "/docs/tutorials/scheduling-check-in-ci.md");
  CHECK(manual.contains(moved_pods(in_lockstep)));
  expect(4, {"whatif", kRegressionExample + "shop.yaml", "--remove-zone", "east"}, "runs only ");
  expect(0, {"whatif", kRegressionExample + "shop.yaml", "--remove-zone=east", "--removal=delete"},
         "PASS: no workload");
  CHECK(read_text(file("junit.xml")).contains(R"(tests="1" failures="1")"));
  expect(4, {"sched", "diff", a, replay, "--scheduler-config", roomy}, change);
  expect(4, {"sched", "diff", replay, "--scheduler-config", profile("{}"), "--scheduler-config", roomy}, change);
  const auto other =
      write("other", "#!/bin/sh\nexec '" + program("kubeloop") + "' \"$@\" --scheduler-config '" + roomy + "'\n");
  std::filesystem::permissions(other, std::filesystem::perms::owner_all);
  expect(4, {"sched", "diff", replay, "--build", program_folder(), "--build", other}, change);
  const auto report = nlohmann::json::parse(run(4, {"sched", "diff", a, b, "-o", "json"}));
  CHECK(report["runs"][0]["changed"][0]["b"]["totals"].size() == 2);

  expect(2, {"sched", "diff", replay}, "needs exactly two things to compare");
  expect(1, {"sched", "diff", a, write("cut.json", read_text(a).substr(0, 150))}, "cut.json: not a recording");
  expect(1, {"sched", "diff", replay, "--build", "/bin/false"}, "has recorded nothing");
}

TEST_CASE_FIXTURE(RegressionHome, "in a large cluster the filter is named exactly, and random names are numbered") {
  const auto large = scenario(R"(
  cluster: {nodes: 21, nodePools: [{name: big, count: 1, capacity: {cpu: 64}, taints: [{key: t, effect: NoSchedule}]}]}
  steps:
  - apply: {apiVersion: v1, kind: ReplicationController, metadata: {name: web}, spec: {template: {
      metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: nginx, resources: {requests: {cpu: 3}}}]}}}}
  - sleep: 1s)");
  const auto blind = profile("plugins: {multiPoint: {disabled: [{name: TaintToleration}]}}");
  const std::string output = run(4, {"sched", "diff", large, "--scheduler-config", blind});
  CHECK_MESSAGE(contains(output, "default/web-#1: node-\\d+ -> big-1\n    TaintToleration: A rejects big-1"), output);
}

TEST_CASE_FIXTURE(RegressionHome, "a pod that no longer preempts is a difference") {
  const auto full = scenario(R"(
  cluster: {nodes: 1}
  steps:
  - apply: {apiVersion: v1, kind: Pod, metadata: {name: low},
            spec: {containers: &big [{name: c, image: nginx, resources: {requests: {cpu: 3}}}]}}
  - sleep: 5s
  - apply: {apiVersion: v1, kind: Pod, metadata: {name: high},
            spec: {priorityClassName: system-cluster-critical, containers: *big}}
  - sleep: 15s)");
  expect(4, {"sched", "diff", full, "--scheduler-config", profile("plugins: {postFilter: {disabled: [{name: '*'}]}}")},
         "default/high: nominated -> Pending\n    DefaultPreemption: it preempts [default/low] in A, [] in B");
}

TEST_CASE_FIXTURE(RegressionHome, "an imported cluster stays as it was and replaces pods, also when it is redacted") {
  const auto alive = scenario(R"(
  cluster: {state: state.json}
  steps:
  - always: {objects: pods, namespace: "*", count: 3, condition: Ready, for: 70s}
  - sleep: 71s
  - assert: {objects: events, namespace: "*", count: 0, matches: {involvedObject: {kind: Pod}}}
  - assert: {objects: nodes, count: 2, condition: Ready}
  - delete: {objects: pods, namespace: "*", selector: pod-template-hash}
  - wait: {objects: pods, namespace: "*", count: 4, within: 1s}
  - sleep: 30s
  - assert: {objects: pods, namespace: "*", count: 3, condition: Ready})");
  for (const std::string option : {"--", "--redact"}) {
    expect(0, {"import", "--out", path(), option, kWorkloadsDump},
           "left out: 1 Pod (finished), 1 Pod (its node is missing), 1 Secret");
    const std::string state = read_text(file("state.json"));
    CHECK_FALSE(state.contains("hunter2"));
    for (const char* name : {"acme", "77-3"}) CHECK(state.contains(name) == (option == "--"));
    run(0, {"run", alive, "--time", "virtual"});
    expect(0, {"sched", "record", file("replay.yaml")}, "2 placed, 0 Pending");
  }
}

TEST_CASE_FIXTURE(RegressionHome, "the fast reader of dumps agrees with the parsers of YAML and JSON") {
  std::string dump = read_text(kRegressionExample + "dump.yaml");
  run(0, {"import", write("fast.yaml", dump), "--out", file("fast")});
  run(0, {"import", write("slow.yaml", dump.insert(dump.find("hunter2"), "&anchor ")), "--out", file("slow")});
  run(0, {"import", file("fast/state.json"), "--out", path()});
  CHECK(read_text(file("fast/state.json")) == read_text(file("slow/state.json")));
  CHECK(read_text(file("fast/state.json")) == read_text(file("state.json")));
}

TEST_CASE_FIXTURE(RegressionHome, "a broken dump gives one line and no files") {
  const std::string node = "{kind: Node, metadata: {name: a}}", list = "kind: List\nitems:\n- " + node + "\n";
  const std::pair<std::string, std::string> cases[] = {
      {"", "has no nodes"},
      {"NAME STATUS\nweb Running\n", "dump:1: expected an object with a kind"},
      {"\x1f\x8b\x08", "dump: the gzip file is damaged or cut off"},
      {read_text(kRegressionExample + "dump.yaml").substr(0, 700), "cut off"},
      {R"({"items": [{"kind": "No)", "cut off"},
      {R"({"items":)" + std::string(100'000, '['), "nested too deeply"},
      {list + "- kind: Pod\n  metadata: [\n", "dump:5: invalid YAML"},
      {list + "Error: timeout\n- " + node, "dump:5: invalid YAML"},
      {list + list, "separate several dumps"},
      {list + "- 5", "dump:4: expected an object"},
      {list + "- {kind: Pod}", "a Pod has no name"},
      {list + "- {kind: Pod, metadata: {name: p}, spec: {containers: 3}}", "dump:4: Pod \"p\": "},
      {list + "- {kind: Node, metadata: {name: b}, status: {capacity: {cpu: lots}}}", "quantities must match"}};
  for (const auto& [text, part] : cases) {
    const std::string output = run(1, {"import", write("dump", text), "--out", file("out")});
    CHECK_MESSAGE(output.contains(part), output);
    CHECK(output.find('\n') == output.size() - 1);
  }
  CHECK_FALSE(std::filesystem::exists(file("out")));
}

TEST_CASE_FIXTURE(RegressionHome, "a workload file of scheduler_perf runs and can be recorded") {
  const std::string workloads = source_folder() + "/tests/golden/scheduler-perf/performance-config.yaml";
  expect(0, {"run", workloads, "--twice", "-l", "short"}, "9 steps\n  2 pods scheduled\n");
  expect(0, {"run", workloads, "--time", "virtual", "-l", "short"}, "its threshold is not checked");
  expect(5, {"run", workloads, "--time", "virtual", "--set", "workload=TooFew"}, "pod set-0/pod-2-1 has no node");
  const std::string recording = run(0, {"sched", "record", workloads, "-l", "short"});
  CHECK(recording.contains(R"("namespace-4/pod-4-1","node":"node-0-1")"));  // by its zone
  CHECK(recording.contains("namespace-3/pod-3-0#2"));                       // created again by the churn
  CHECK(recording.contains("namespace-5/pod-5-2"));                         // a replacement in the steady state
}

TEST_CASE_FIXTURE(RegressionHome, "up starts the cluster of a file, with imported nodes and without a scheduler") {
  const auto config =
      write("cluster.yaml",
            "state: " + kRegressionExample + "dump.yaml\nnodePools: [{name: gpu, count: 1, capacity: {a.com/gpu: 2}}]");
  const RunningCluster cluster({"--cluster-config", config, "--without", "scheduler"});
  REQUIRE_MESSAGE(cluster.up.code == 0, cluster.up.all());
  CHECK(cluster.home.pid_of("scheduler") == 0);
  const auto ran = cluster.home.kubeloop({"run", "--name", "kubeloop", scenario(R"(
  steps:
  - wait: {objects: nodes, count: 1, condition: Ready, matches: {status: {capacity: {a.com/gpu: "2"}}}, within: 1m}
  - wait: {objects: leases, namespace: kube-node-lease, count: 3, within: 1m}
  - assert: {objects: pods, namespace: shop, count: 2, condition: Ready})")});
  CHECK_MESSAGE(ran.code == 0, ran.all());
  CHECK(cluster.home.kubeloop({"up", "--without", "kubelet-sim"}).err.contains("was created with a kubelet-sim"));
}

}  // namespace kubeloop::tests
