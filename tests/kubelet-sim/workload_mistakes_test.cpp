// Tests the classic mistakes with mounts, ports, capabilities and probes, and the warnings about logic that is not run.
#include "kubelet-sim/programs/servers/listen_options.hpp"
#include "tests/kubelet-sim/pod_bench.hpp"
#include "tests/kubelet-sim/workload_world.hpp"

namespace kubeloop::kubelet_sim {
namespace {

awaitable<void> send_to_kubelets(KubeletWorld* world, http::Request request) {
  const http::Response answer = co_await world->to_kubelets.handler(std::move(request));
  CHECK(answer.code == 200);
}

std::string start_error_with(const std::string& container, const std::string& volume) {
  return PodBench(pod_of("{" + container + "}", "volumes: [{name: v, " + volume + "}]")).record().message;
}

TEST_CASE("a directory cannot be mounted on a file, nor a file on a directory") {
  const auto error = [](const std::string& mount, const std::string& volume) {
    return start_error_with("image: nginx, volumeMounts: [{name: v, " + mount + "}]", volume);
  };
  const std::string files = "downwardAPI: {items: [{path: a, fieldRef: {fieldPath: metadata.name}}]}";
  CHECK(error("mountPath: /usr/share/nginx/html/index.html", files).contains("not a directory"));
  CHECK(error("mountPath: /usr/share/nginx/html/index.html, subPath: a", files) == "");
  CHECK(error("mountPath: /usr/share/nginx/html/index.html, subPath: typo", files).contains("not a directory"));
  CHECK(error("mountPath: /etc/nginx/conf.d, subPath: a", files).contains("not a directory"));
  CHECK(error("mountPath: /etc/nginx/nginx.conf", "emptyDir: {}").contains("not a directory"));
  // An init container that is not simulated may have written it, and a real node may have it.
  CHECK(error("mountPath: /etc/passwd, subPath: passwd", "emptyDir: {}") == "");
  CHECK(error("mountPath: /etc/os-release", "hostPath: {path: /etc/unlisted}") == "");
}

TEST_CASE("a volume hides the programs below it") {
  const auto error = [](const std::string& container, const std::string& path) {
    return start_error_with(container + ", volumeMounts: [{name: v, mountPath: " + path + "}]", "emptyDir: {}");
  };
  CHECK(error("image: busybox, command: [sleep, '9']", "/bin").ends_with("executable file not found in $PATH"));
  CHECK(error("image: busybox, command: [sleep, '9']", "/usr/bin") == "");
  CHECK(error("image: debian, command: [/bin/sh]", "/usr").ends_with("no such file or directory"));
  CHECK(error("image: debian, command: [sleep, '9']", "/usr/local/bin") == "");
  CHECK(error("image: prom/prometheus", "/bin").contains("stat /bin/prometheus"));
}

TEST_CASE("the files of the downward API are links into ..data, and quote their values") {
  api::Pod pod = pod_of("{image: busybox, command: [sleep, '99'], volumeMounts: [{name: v, mountPath: /v}]}",
                        "volumes: [{name: v, downwardAPI: {items: [{path: notes, fieldRef: {fieldPath: "
                        "metadata.annotations}}, {path: a/name, fieldRef: {fieldPath: metadata.name}}]}}]");
  pod.metadata.annotations["motto"] = "say \"yes\"\n";
  PodBench bench(pod);
  CHECK(bench.exec("cat /v/notes") == R"(motto="say \"yes\"\n")");
  CHECK(bench.exec("ls /v; readlink /v/notes; cat /v/a/name") == "a\nnotes\n..data/notes\npod-0");
  const std::string folder = bench.exec("readlink /v/..data");
  CHECK(folder.starts_with("..20"));
  CHECK(bench.run_for(90s).exec("readlink /v/..data") == folder);
}

TEST_CASE("fsGroup does not open a hostPath volume") {
  WorkloadWorld world;
  world.create("/api/v1/persistentvolumes",
               "{metadata: {name: v}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: "
               "/srv/v}, claimRef: {namespace: default, name: v}}}");
  world.create(
      api::kPersistentVolumeClaims.path("default", ""),
      "{metadata: {name: v}, spec: {volumeName: v, accessModes: [ReadWriteOnce], resources: {requests: {storage: "
      "1Gi}}}}");
  world.start(
      "clerk",
      "image: busybox, command: [sh, -c, 'touch /v/a /e/a; stat -c \"%a %g\" /v /e'], volumeMounts: [{name: v, "
      "mountPath: /v}, {name: e, mountPath: /e}]",
      "securityContext: {runAsUser: 5, fsGroup: 7}, volumes: [{name: v, persistentVolumeClaim: {claimName: v}}, "
      "{name: e, emptyDir: {}}]");
  CHECK(world.log("clerk").ends_with("Permission denied\n755 0\n2777 7\n"));
}

TEST_CASE("hostnameOverride is also the fully qualified name") {
  PodBench bench(pod_of("{image: busybox, command: [sleep, '99']}", "hostnameOverride: other, subdomain: web"));
  CHECK(bench.exec("hostname; hostname -f") == "other\nother\n");
}

TEST_CASE("pods with hostNetwork share the ports of their node") {
  WorkloadWorld world;
  world.start("first", "image: redis", "hostNetwork: true");
  world.start("second", "image: redis", "hostNetwork: true");
  world.start("moved", "image: redis, args: [--port, '6380']", "hostNetwork: true");
  world.start("plain", "image: redis");
  CHECK(world.log("second").contains("Address already in use"));
  CHECK(world.has_phase("second", "Failed"));
  for (const char* name : {"first", "moved", "plain"}) CHECK(world.has_phase(name, "Running"));
}

TEST_CASE("flags say where a server listens") {
  CHECK(listen_options({"s", "--bind", "0.0.0.0", "--port", "81"}).main_port == 81);
  CHECK(listen_options({"s", "--bind", "127.0.0.1", "--port", "81"}).is_loopback_only(81));
  CHECK_FALSE(listen_options({"s", "--bind", "127.0.0.1", "10.0.0.1"}).binds_loopback);
  CHECK(listen_options({"s", "--redis.addr=localhost:6379", "--timeout", "5"}).ports.empty());
  CHECK(listen_options({"s", "-port=81"}, false).ports.contains(81));
  CHECK_FALSE(listen_options({"s", "--host", "localhost"}, false).binds_loopback);
  const auto answers = [](const std::string& server, const std::string& port) {
    PodBench bench(pod_of("{" + server + "}, {image: curlimages/curl, command: [sleep, '99']}"));
    return bench.run_for(20s).exec(
        "for h in localhost $(hostname -i); do curl -so /dev/null -w '%{http_code} ' $h:" + port + "; done");
  };
  CHECK(answers("image: traefik, args: ['--entryPoints.web.address=:8000/tcp']", "8000") == "404 404 ");
  CHECK(answers("image: hashicorp/http-echo, args: [-text=a, '-listen=127.0.0.1:81']", "81") == "200 000 ");
  CHECK(answers("image: team/app, args: ['--metrics-bind-address=127.0.0.1:81']", "81") == "200 000 ");
  CHECK(answers("image: jboss/keycloak, args: [start], ports: [{containerPort: 81}], env: [{name: KC_HTTP_PORT, value: "
                "'81'}]",
                "81") == "200 200 ");
  CHECK(answers("image: httpd, ports: [{containerPort: 81}], env: [{name: A_SERVICE_PORT, value: '81'}]", "81") ==
        "000 000 ");
  CHECK(answers("image: prom/node-exporter, args: ['--web.listen-address=127.0.0.1:81']}, {image: team/proxy, ports: "
                "[{containerPort: 81}]",
                "81") == "200 200 ");
}

TEST_CASE("servers that change their user need the capabilities for it") {
  const auto with = [](const std::string& image, const std::string& added) {
    return pod_of("{image: " + image + ", securityContext: {capabilities: {drop: [ALL], add: [" + added + "]}}}");
  };
  CHECK(PodBench(with("nginx", "")).run_for(1s).log().contains("chown(\"/var/cache/nginx/client_temp\", 101) failed"));
  PodBench without_workers(with("nginx", "CHOWN"));
  CHECK(without_workers.run_for(1s).log().contains("setgid(101) failed"));
  CHECK(without_workers.exec("curl -sm 0.5 localhost; echo $?") == "28\n");
  CHECK(PodBench(with("nginx", "CHOWN, SETGID, SETUID")).run_for(1s).exec("curl -s localhost").contains("Welcome"));
  CHECK(PodBench(with("nginxinc/nginx-unprivileged", "")).run_for(1s).fate() == "runs");
  CHECK(PodBench(with("mongo", "")).run_for(1s).log().contains("failed switching to \"mongodb\""));
}

TEST_CASE("a probe follows a redirect on its own host, and warns of any other") {
  WorkloadWorld world;
  const auto probe = [&](const std::string& name, const std::string& location) {
    world.start(
        name,
        "image: nginx, command: [sh, -c, 'echo ''server { listen 80; return 302 " + location +
            "; }'' > /etc/nginx/conf.d/default.conf; nginx -g \"daemon off;\"'], readinessProbe: {httpGet: {port: "
            "80}, periodSeconds: 2}");
    return world.events(name);
  };
  CHECK(probe("away", "http://example.com/")
            .contains("ProbeWarning: Readiness probe warning: Probe terminated redirects"));
  CHECK(world.condition(world.pod("away"), "Ready") == "True");
  CHECK(probe("secure", "https://$host/")
            .contains("Get \"https://10.128.1.3/\": dial tcp 10.128.1.3:443: connect: conn"));
  CHECK(probe("circle", "/again").contains("stopped after 10 redirects"));
  world.start("local", "image: nginx, readinessProbe: {httpGet: {host: localhost, port: 80}}");
  CHECK(world.condition(world.pod("local"), "Ready") == "False");
}

TEST_CASE("an operator whose logic does not run gets a warning, and an application does not") {
  WorkloadWorld world;
  world.start("named", "image: team/backup-operator");
  world.start("elected", "image: team/app, args: [--leader-elect]");
  world.start("scheduler", "image: 'registry.k8s.io/kube-scheduler:v1.35.0'");
  world.start("plain", "image: team/app");
  world.start("operator-cache", "image: redis");
  for (const char* name : {"named", "elected", "scheduler"})
    CHECK_MESSAGE(world.events(name).contains("NotSimulated: The logic of container c"), std::string(name));
  for (const char* name : {"plain", "operator-cache"}) CHECK_FALSE(world.events(name).contains("NotSimulated"));
}

TEST_CASE("a webhook without rules gets a warning when it is called") {
  WorkloadWorld world;
  world.start("gate", "image: team/gate");
  http::Request review("POST", "/podPort/default/gate/443/validate");
  review.body = R"({"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": {"uid": "1"}})";
  TaskGroup tasks(world.hub.env);
  tasks.spawn("review", send_to_kubelets(&world, std::move(review)));
  world.run_for(2s);
  CHECK(world.events("gate").contains("NotSimulated: The logic of the webhook"));
}

}  // namespace
}  // namespace kubeloop::kubelet_sim
