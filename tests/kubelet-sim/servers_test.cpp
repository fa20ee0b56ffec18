// Tests what users see of simulated servers: their processes, their programs and files, and their pages.
#include "tests/kubelet-sim/pod_bench.hpp"
#include "tests/kubelet-sim/workload_world.hpp"

namespace kubeloop::kubelet_sim {
namespace {

ProbeReply::Kind readiness_now(PodBench& bench) {
  bench.apply(RunHandler{bench.name(), ProbeKind::kReadiness});
  return bench.run_for(1s).record().reply(ProbeKind::kReadiness)->kind;
}

TEST_CASE("nginx has a worker process, which it replaces at SIGHUP and when it is killed") {
  PodBench bench(pod_of("{image: nginx}, {image: busybox, command: [sleep, '99']}", "shareProcessNamespace: true"));
  const auto worker = [&] { return bench.exec("pgrep -f 'nginx: [w]orker'"); };
  CHECK(bench.run_for(1s).exec("ps").contains(" 101       0:00 nginx: worker process\n"));
  const std::string first = worker();
  bench.exec("pkill -HUP -f 'nginx: [m]aster'");
  const std::string second = worker();
  bench.exec("kill " + second);
  const std::string third = worker();
  CHECK(std::set{first, second, third}.size() == 3);
  CHECK(std::ranges::count(first + second + third, '\n') == 3);
}

TEST_CASE("the worker of nginx ends with a master that runs in the background") {
  PodBench bench(pod_with_script("nginx; pgrep -c nginx; nginx -s stop; sleep 1; pgrep -c nginx", "nginx:alpine"));
  CHECK(bench.run_for(5s).log().contains("\n2\n"));
  CHECK(bench.log().ends_with("\n0\n"));
}

TEST_CASE("nginx has a PID file while it runs") {
  for (const std::string first : {"", "touch /a; "}) {
    PodBench bench(pod_with_script(
        first + "nginx; kill $(cat /var/run/nginx.pid); sleep 1; pgrep -c nginx; test -e /run/nginx.pid; echo $?",
        "nginx:alpine"));
    CHECK(bench.run_for(5s).log().ends_with("\n0\n1\n"));
  }
}

TEST_CASE("a probe cannot run while its program is moved away") {
  PodBench bench(
      pod_of("{image: 'mysql:5.7', env: [{name: MYSQL_ALLOW_EMPTY_PASSWORD, value: '1'}], readinessProbe: {exec: "
             "{command: [mysql, -h, 127.0.0.1, -e, 'SELECT 1']}}}"));
  CHECK(readiness_now(bench.run_for(10s)) == ProbeReply::Kind::kOk);
  bench.exec("mv /usr/bin/mysql /usr/bin/mysql.off");
  CHECK(readiness_now(bench) == ProbeReply::Kind::kErrors);
  CHECK(bench.exec("/bin/mysql; echo $?").starts_with("127\n"));
  bench.exec("mv /usr/bin/mysql.off /usr/bin/mysql");
  CHECK(readiness_now(bench) == ProbeReply::Kind::kOk);
}

TEST_CASE("a server says that it writes no data, and loses its probe and its Java process when they are removed") {
  PodBench bench(
      pod_of("{image: 'registry.k8s.io/kubernetes-zookeeper:1.0-3.4.10', volumeMounts: [{name: v, mountPath: "
             "/var/lib/zookeeper}], readinessProbe: {exec: {command: [sh, -c, 'zookeeper-ready 2181']}}}",
             "volumes: [{name: v, emptyDir: {}}]"));
  CHECK(readiness_now(bench.run_for(10s)) == ProbeReply::Kind::kOk);
  CHECK(bench.exec("cat /var/lib/zookeeper/data/myid").contains("is not simulated, and writes no data files"));
  CHECK(bench.exec("ls -ld /var/lib/zookeeper/data").contains("is not simulated, and writes no data files"));
  CHECK(bench.exec("cat /tmp/myid") == "cat: /tmp/myid: No such file or directory\n");
  bench.exec("rm /opt/zookeeper/bin/zookeeper-ready");
  CHECK(readiness_now(bench) == ProbeReply::Kind::kFails);
  bench.exec("pkill java");
  CHECK(bench.fate().starts_with("exit"));
}

TEST_CASE("the servers of the tutorials answer with their pages") {
  const auto page_of = [](const std::string& image, const std::string& address) {
    PodBench bench(pod_of("{image: '" + image + "'}, {image: busybox, command: [sleep, '99']}"));
    return bench.run_for(2s).exec("wget -qO- " + address);
  };
  CHECK(page_of("gcr.io/google-samples/hello-go-gke:1.0", "localhost") == "{\"message\":\"Hello\"}\n");
  CHECK(page_of("gcr.io/google-samples/node-hello:1.0", "localhost:8080") == "Hello Kubernetes!");
  CHECK(page_of("registry.k8s.io/echoserver:1.4", "localhost:8080").contains("client_address=127.0.0.1\n"));
  CHECK(page_of("bprashanth/nginxhttps:1.0", "localhost").contains("Welcome to nginx!"));
}

TEST_CASE("an image with its own configuration of nginx needs the upstream that this names") {
  WorkloadWorld world;
  world.start("frontend", "image: 'gcr.io/google-samples/hello-frontend:1.0'");
  CHECK(world.log("frontend").contains("host not found in upstream \"hello\""));
}

}  // namespace
}  // namespace kubeloop::kubelet_sim
