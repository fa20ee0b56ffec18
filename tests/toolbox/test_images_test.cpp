// Tests the programs of Kubernetes' test images, and what its tests read in a container.
#include <doctest/doctest.h>

#include "tests/kubelet-sim/pod_bench.hpp"

namespace kubeloop::kubelet_sim {
namespace {

api::Pod agnhost_pod(const std::string& fields, const std::string& more = "") {
  return pod_of("{image: 'registry.k8s.io/e2e-test-images/agnhost:2.59', " + fields + "}", more);
}

std::string asked_of_agnhost(const std::string& fields, const std::string& script) {
  return PodBench(agnhost_pod(fields)).run_for(1s).exec(script);
}

// Posts a review to the webhook, and returns its response.
nlohmann::json reviewed_by_agnhost(const std::string& path, const std::string& kind, const std::string& request) {
  const auto answer = asked_of_agnhost(
      "args: [webhook, --port=8444, --tls-cert-file=/localhost.crt, --tls-private-key-file=/localhost.key]",
      fmt::format(R"(curl -s localhost:8444{} -d '{{"kind":"{}","request":{}}}')", path, kind, request));
  REQUIRE_MESSAGE(answer.starts_with('{'), answer);
  return nlohmann::json::parse(answer)["response"];
}

}  // namespace

TEST_CASE("agnhost's small commands print what they see, and end") {
  CHECK(PodBench(agnhost_pod("command: [/agnhost-2], args: [entrypoint-tester, a, b]")).log() ==
        "[/agnhost-2 entrypoint-tester a b]\n");
  CHECK(asked_of_agnhost("", "/agnhost dns-server-list; /agnhost nonsense") ==
        "10.96.0.10\nError: unknown command \"nonsense\" for \"app\"\n");
  PodBench lines(agnhost_pod("args: [logs-generator, --log-lines-total, '4', --run-duration, 8s]"));
  CHECK(lines.run_for(1min).fate() == "exit 0 after 8s");
  CHECK(std::ranges::count(lines.log(), '\n') == 4);
  PodBench pause(agnhost_pod(""));
  CHECK(pause.log() == "Paused\n");
  pause.apply(StopContainer{"c0", 30s});
  CHECK(pause.run_for(1s).fate() == "exit 2 after 0s");
}

TEST_CASE("mounttest shows the types, modes and content of volumes") {
  PodBench bench(agnhost_pod(
      "args: [mounttest, --file_perm=/v/f, --new_file_0660=/v/f, --fs_type=/v, --file_mode=/d/name, "
      "--file_content=/none], "
      "volumeMounts: [{name: v, mountPath: /v}, {name: d, mountPath: /d}]",
      "volumes: [{name: v, emptyDir: {medium: Memory}}, "
      "{name: d, downwardAPI: {defaultMode: 0400, items: [{path: name, fieldRef: {fieldPath: metadata.name}}]}}]"));
  CHECK(bench.run_for(1s).printed() ==
        "mount type of \"/v\": tmpfs\ncontent of file \"/v/f\": mount-tester new file\n\n"
        "mode of file \"/d/name\": -r--------\nperms of file \"/v/f\": -rw-rw----\n");
  CHECK(bench.fate() == "exit 1 after 0s");
}

TEST_CASE("agnhost's servers answer as their flags and variables say") {
  CHECK(asked_of_agnhost("args: [netexec]",
                         "curl -s 'localhost:8080/dial?request=hostname&host=localhost&port=8080&tries=2'") ==
        R"({"responses":["pod-0","pod-0"]})");
  CHECK(asked_of_agnhost("args: [porter, --json-response], env: [{name: SERVE_PORT_81, value: a}]",
                         "curl -sX PUT localhost:81") == R"({"Method":"PUT","Body":"a"})");
  CHECK(asked_of_agnhost("args: [test-webserver]",
                         "echo hi > /f; curl -s localhost/f; rm /f; curl -sf localhost/f; echo $?") == "hi\n22\n");
  CHECK(asked_of_agnhost("args: [guestbook]", "curl -s 'localhost/set?key=k&value=v' 'localhost/get?key=k'") ==
        R"({"message":"Updated"}{"data":"v"})");
  CHECK(asked_of_agnhost("args: [port-forward-tester], env: [{name: BIND_PORT, value: '80'}, {name: CHUNKS, value: "
                         "'1'}, {name: CHUNK_SIZE, value: '3'}]}, {image: busybox, command: [sleep, '9']",
                         "nc localhost 80") == "xxx");
  PodBench slow(agnhost_pod("args: [netexec, --delay-shutdown=9]"));
  slow.apply(StopContainer{"c0", 30s});
  CHECK(slow.exec("curl -s localhost:8080/readyz") == "shutting down");
  CHECK(slow.run_for(20s).fate() == "exit 0 after 9s");
  PodBench health(
      agnhost_pod("args: [grpc-health-checking, --delay-unhealthy-sec, '5'], livenessProbe: {grpc: {port: 5000}}"));
  for (const auto wanted : {ProbeReply::Kind::kOk, ProbeReply::Kind::kFails}) {
    health.run_for(3s).apply(RunHandler{"c0", ProbeKind::kLiveness});
    CHECK(health.run_for(1s).record().reply(ProbeKind::kLiveness)->kind == wanted);
  }
}

TEST_CASE("a probe follows a redirect within its pod, and no other") {
  for (const auto& [target, wanted] :
       {std::pair("/healthz", ProbeReply::Kind::kFails), {"http://a.test/", ProbeReply::Kind::kOk}}) {
    PodBench bench(agnhost_pod(
        fmt::format("args: [liveness], livenessProbe: {{httpGet: {{port: 8080, path: '/redirect?loc={}'}}}}", target)));
    bench.run_for(11s).apply(RunHandler{"c0", ProbeKind::kLiveness});
    CHECK(bench.run_for(1s).record().reply(ProbeKind::kLiveness)->kind == wanted);
  }
}

TEST_CASE("agnhost's webhook refuses, patches and converts") {
  const std::string marked = R"({"object":{"data":{"webhook-e2e-test":"webhook-disallow"}}})";
  CHECK(reviewed_by_agnhost("/configmaps", "AdmissionReview", marked)["allowed"] == false);
  CHECK(reviewed_by_agnhost("/configmaps", "AdmissionReview", R"({"object":{}})")["allowed"] == true);
  CHECK(
      reviewed_by_agnhost("/mutating-configmaps", "AdmissionReview", R"({"object":{"data":{"mutation-start":"yes"}}})")
          .contains("patch"));
  const auto converted = reviewed_by_agnhost("/crdconvert", "ConversionReview",
                                             R"({"desiredAPIVersion":"a/v2","objects":[{"hostPort":"h:1"}]})");
  CHECK(converted["convertedObjects"][0].dump() == R"({"apiVersion":"a/v2","host":"h","port":"1"})");
}

TEST_CASE("the sample API server keeps flunders") {
  PodBench bench(
      pod_of("{image: 'registry.k8s.io/e2e-test-images/sample-apiserver:1.29.2'}, {image: curlimages/curl, command: "
             "[sleep, '9']}"));
  CHECK(bench.exec("u=localhost:443/apis/wardle.example.com/v1alpha1/namespaces/a/flunders; c='curl -so /dev/null -w "
                   "%{http_code},'; "
                   R"($c $u/x; $c $u -d '{"metadata":{"name":"x"}}'; $c $u/x; $c -X DELETE $u; $c $u/x)") ==
        "404,201,200,200,404,");
}

TEST_CASE("a container reads its limits, sysctls and bytes as on Linux") {
  PodBench bench(
      pod_of("{image: busybox, command: [sleep, '99'], resources: {requests: {cpu: 100m}, limits: {cpu: 250m}}}",
             "securityContext: {sysctls: [{name: kernel.shm_rmid_forced, value: '1'}]}"));
  const std::string read = "cd $(mount -t cgroup2 | cut -d' ' -f3); cat cpu.max cpu.weight memory.max";
  CHECK(bench.exec(read) == "25000 100000\n4\nmax\n");
  bench.apply(ResizeContainer{"c0", {{{"cpu", "1"}}, {{"memory", "20Mi"}}}});
  CHECK(bench.exec(read) == "max 100000\n39\n20971520\n");
  CHECK(bench.exec("sysctl kernel.shm_rmid_forced") == "kernel.shm_rmid_forced = 1\n");
  CHECK(bench.exec("sysctl kernel/shm_rmid_forced") == "kernel.shm_rmid_forced = 1\n");
  CHECK(bench.exec("printf 'hello, w\\377' | hexdump -C") ==
        "00000000  68 65 6c 6c 6f 2c 20 77  ff                       |hello, w.|\n00000009\n");
}

TEST_CASE("a limit that is not set is what the node has, and a subPathExpr must stay in its volume") {
  api::Node node;
  node.status.allocatable = {{"cpu", "4"}};
  api::Pod pod = pod_of(
      "{env: [{name: CPUS, valueFrom: {resourceFieldRef: {resource: limits.cpu}}}, {name: UP, value: ..}, "
      "{name: TOP, value: /a}], volumeMounts: [{name: v}]}");
  auto& container = pod.spec.containers[0];
  const InputSources sources{pod, nullptr, "", "", &node};
  CHECK(variables_of(sources, container, {})["CPUS"] == "4");
  auto error_for = [&](const char* expression) {
    container.volumeMounts[0].subPathExpr = expression;
    return sub_path_error(sources, container);
  };
  CHECK(error_for("a/$(CPUS)").empty());
  CHECK(error_for("$(NONE)") == "missing value for NONE");
  CHECK(error_for("$(UP)/a").ends_with("must not contain '..'"));
  CHECK(error_for("$(TOP)").ends_with("must not be an absolute path"));
}

}  // namespace kubeloop::kubelet_sim
