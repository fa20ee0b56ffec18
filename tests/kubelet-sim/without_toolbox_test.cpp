// Tests what nodes do without the toolbox, which this test program does not link.
#include <doctest/doctest.h>

#include "kubelet-sim/persistence.hpp"
#include "tests/kubelet-sim/kubelet_world.hpp"
#include "tests/kubelet-sim/pod_bench.hpp"

namespace kubeloop::kubelet_sim {

TEST_CASE("without the toolbox, its programs fail and say why, and no guess excuses that") {
  const std::pair<std::string, std::string> programs[] = {{"bitnami/kubectl", "kubectl"},
                                                          {"dtzar/helm-kubectl", "helm"},
                                                          {"python", "python3"},
                                                          {"node", "npm"},
                                                          {"team/app", "java"},
                                                          {"registry.k8s.io/e2e-test-images/agnhost:2.45", "agnhost"}};
  for (const auto& one : programs) {
    const std::string& program = one.second;
    CAPTURE(program);
    PodBench bench(pod_of("{image: '" + one.first + "', command: [" + program + ", start]}", "restartPolicy: Never"));
    CHECK(bench.run_for(1min).fate() == "exit 1 after 0s");
    CHECK(bench.log() == "kubeloop: " + program + " needs the feature \"toolbox\", which this build lacks\n");
    CHECK(bench.record().inside->main()->guess == nullptr);
  }
}

TEST_CASE("without the toolbox, a node has no console") {
  KubeletWorld world;
  const auto response = serve_console(*world.sim, "node-1", http::Request("GET", "/console?command=ls"));
  CHECK(response.code == 501);
  CHECK(response.text().contains("toolbox"));
}

TEST_CASE("without the toolbox, the files of hostPath volumes are kept, and a saved machine is refused") {
  simulator::SimLoop loop;
  NoFaults faults;
  const Env env(loop.executor(), loop, Rng(1), Log(), faults);
  const auto run_with = [&](SavedRecords records, const std::function<void(File& root)>& use) {
    Runtime runtime(loop, kAllPrograms, Rng(1), Timings());
    Persistence persistence(env, runtime, {.records = std::move(records)});
    persistence.follow_disk("node-1", runtime.machine("node-1"));
    use(*runtime.machine("node-1"));
    persistence.finish();
    return persistence.take_records();
  };
  auto records = run_with({}, [](File& root) { root.add("/data/note", File::Kind::kRegular, "kept"); });
  CHECK(check_saved_machines(records));
  records = run_with(records, [](File& /*root*/) {});
  std::string text;
  run_with(records, [&](File& root) { text = root.entries().at("data")->entries().at("note")->text(); });
  CHECK(text == "kept");

  records.at("node-node-1")["sysctls"] = nlohmann::json::object();
  CHECK(check_saved_machines(records).error().code() == 501);
}

}  // namespace kubeloop::kubelet_sim
