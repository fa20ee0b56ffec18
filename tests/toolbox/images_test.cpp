// Tests the mistakes that learners make with containers: what is broken on a real cluster must be broken here, and what
// works there must work here.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "libs/os/images/mistakes.hpp"
#include "tests/kubelet-sim/pod_bench.hpp"

namespace kubeloop::kubelet_sim {
namespace {

Behaviour last_of(const api::Pod& pod) {
  return behaviour_of(pod, pod.spec.containers.back());
}

std::string seconds(Duration time) {
  return format_go_duration(std::chrono::round<std::chrono::seconds>(time));
}

// What becomes of the last container.
std::string fate_of(const std::string& containers) {
  Behaviour behaviour = last_of(pod_of(containers));
  if (behaviour.pulls[0].error == PullError::kDenied) return "denied";
  if (behaviour.pulls[0].error == PullError::kNotFound) return "not found";
  PodBench bench(pod_of(containers));
  const std::string error = bench.record().message;
  if (auto at = error.find("exec: "); at != std::string::npos) return error.substr(at);
  return error.empty() ? bench.run_for(61min).fate() : "cannot start";
}

// What the readiness probe of the last container gets when it runs at that time.
std::string reply_at(const api::Pod& pod, Duration at) {
  using Kind = ProbeReply::Kind;
  PodBench bench(pod);
  if (pod.spec.containers.back().lifecycle) bench.apply(RunHandler{bench.name(), HookKind::kPostStart});
  bench.run_for(at).apply(RunHandler{bench.name(), ProbeKind::kReadiness});
  const ProbeReply* reply = bench.run_for(1s).record().reply(ProbeKind::kReadiness);
  REQUIRE(reply);
  if (reply->kind == Kind::kFails && pod.spec.containers.back().readinessProbe->exec) return "fails";
  if (reply->kind == Kind::kFails) return reply->http_error.empty() ? std::to_string(reply->code) : reply->http_error;
  return reply->kind == Kind::kRefuses  ? "refused"
         : reply->kind == Kind::kErrors ? "error"
         : reply->kind == Kind::kHangs  ? "hangs"
                                        : "";
}

// The same over time: "refused 0s-2s", "404 0s-".
std::string readiness_of(const std::string& containers) {
  const api::Pod pod = pod_of(containers);
  std::string text, before;
  for (Duration at{}; at < 32s; at += at == Duration(0) ? 400ms : 1000ms) {
    const std::string word = reply_at(pod, at);
    if (word != before && !before.empty()) text += seconds(at);
    if (word != before && !word.empty()) text += fmt::format("{}{} {}-", text.empty() ? "" : ", ", word, seconds(at));
    before = word;
  }
  return text.empty() ? "ok" : text;
}

struct Expected {
  const char* containers;
  const char* outcome;
};

}  // namespace

TEST_CASE("every line in the tables of images is valid") {
  for (const auto& error : image_table_errors()) FAIL_CHECK(error);
  CHECK(known_images().size() > 200);
  auto wrong = read_image_tables({{"x.images", "a | 1\nb | 1 | nosystem | x\n  needs\nc | 1 | any | 5M | /a"}});
  CHECK(wrong.errors.size() == 4);
  for (const auto& image : known_images()) {
    CHECK_MESSAGE((tag_mistake(image, "latest").empty() || image.tags.size() > 1), image.name);
    if (!image.has_every_program && !image.command.empty() && !image.runs_arguments) {
      CHECK_MESSAGE(image.has_program(image.entrypoint.empty() ? image.command[0] : image.entrypoint[0]), image.name);
    }
  }
}

TEST_CASE("images exist with the names and tags that they have in public") {
  for (const char* name : {"nginx",
                           "nginx:1.7.9",
                           "nginx:1.14.2",
                           "nginx:1.27-alpine",
                           "nginx:alpine",
                           "nginx:1.25.3-alpine3.18-slim",
                           "nginx:stable-alpine",
                           "nginx:mainline",
                           "docker.io/library/nginx:1.27",
                           "docker.io/nginx",
                           "library/nginx",
                           "public.ecr.aws/docker/library/nginx:1.27",
                           "busybox:1.28",
                           "busybox:1.31.0",
                           "redis:7.4",
                           "redis:alpine",
                           "postgres:16.2-bookworm",
                           "mysql:8.0.36",
                           "python:3.12-slim-bookworm",
                           "python:3-alpine",
                           "node:20-alpine",
                           "eclipse-temurin:17-jre-alpine",
                           "openjdk:8-jdk-alpine",
                           "ubuntu:22.04",
                           "ubuntu:jammy-20240111",
                           "debian:bookworm-slim",
                           "httpd:2.4-alpine",
                           "mongo:4.4.6",
                           "perl:5.34.0",
                           "wordpress:6.2.1-apache",
                           "k8s.gcr.io/pause:3.9",
                           "registry.k8s.io/e2e-test-images/agnhost:2.39",
                           "gcr.io/google-samples/hello-app:1.0",
                           "registry.k8s.io/nginx-slim:0.24",
                           "polinux/stress",
                           "kodekloud/webapp-color:v2",
                           "bitnami/redis:7.2.4-debian-11-r5",
                           "registry.k8s.io/kube-apiserver:v1.35.1",
                           "quay.io/prometheus/node-exporter:v1.8.2",
                           "nginx@sha256:12ab"}) {
    CHECK_MESSAGE(find_known_image(name), std::string(name));
    CHECK_MESSAGE(fate_of(fmt::format("{{image: '{}'}}", name)).find("found") == std::string::npos, std::string(name));
  }
  for (const char* name : {"nginx:1.91", "nginx:9.99", "nginx:latst", "nginx:1.27-alpne", "nginx:v1.27", "busybox:2",
                           "redis:99", "ubuntu:21.99", "gcr.io/google-samples/hello-app:3.0",
                           "gcr.io/google-samples/hello-app", "postgres:missing"}) {
    CHECK_MESSAGE(fate_of(fmt::format("{{image: '{}'}}", name)) == "not found", std::string(name));
  }
  for (const char* name : {"ngnix", "ngnix:1.27", "docker.io/library/ngnix", "bussybox", "web:v1", "nosuch/thing:1"}) {
    CHECK_MESSAGE(fate_of(fmt::format("{{image: '{}'}}", name)) == "denied", std::string(name));
  }
  for (const char* name : {"shop/web:v1", "registry.example/web", "localhost:5000/ngnix", "ghcr.io/team/api:sha-1"}) {
    CHECK_MESSAGE(fate_of(fmt::format("{{image: '{}'}}", name)) == "runs", std::string(name));
  }
}

TEST_CASE("containers end or cannot start for the same mistakes as on a real cluster") {
  const Expected cases[] = {
      // Commands.
      {"{image: nginx, command: [ngnix, -g, daemon off;]}", "exec: \"ngnix\": executable file not found in $PATH"},
      {"{image: nginx, command: [/bin/ngnix]}", "exec: \"/bin/ngnix\": stat /bin/ngnix: no such file or directory"},
      {"{image: nginx, command: [/start.sh]}", "exec: \"/start.sh\": stat /start.sh: no such file or directory"},
      {"{image: alpine, command: [bash]}", "exec: \"bash\": executable file not found in $PATH"},
      {"{image: 'nginx:alpine', command: [bash]}", "exec: \"bash\": executable file not found in $PATH"},
      {"{image: busybox, command: [sleep 3600]}", "exec: \"sleep 3600\": executable file not found in $PATH"},
      {"{image: busybox, args: [slep, '5']}", "exec: \"slep\": executable file not found in $PATH"},
      {"{image: 'registry.k8s.io/pause:3.9', command: [sh]}", "exec: \"sh\": executable file not found in $PATH"},
      {"{image: nginx, args: [ngnix]}", "exit 127 after 0s"},   // there, a script runs the arguments
      {"{image: nginx, args: [-g, 'daemon off;']}", "exit 127 after 0s"},
      {"{image: nginx, command: [nginx]}", "exit 0 after 0s"},  // it goes to the background
      {"{image: busybox, command: [sh, -c, slep 5]}", "exit 127 after 0s"},
      {"{image: busybox, command: [sh, -c, sleep, '3600']}", "exit 1 after 0s"},
      {"{image: busybox}", "exit 0 after 0s"},
      {"{image: ubuntu}", "exit 0 after 0s"},
      {"{image: ubuntu, stdin: true, tty: true}", "runs"},  // kubectl run -it
      {"{image: python, command: [python, app.py]}", "exit 2 after 0s"},
      {"{image: 'team/app:1', command: [/anything]}", "runs"},
      // What works.
      {"{image: nginx, command: [sh, -c, \"sleep 5 && nginx -g 'daemon off;'\"]}", "runs"},
      {"{image: busybox, command: [sleep], args: ['3600']}", "exit 0 after 1h0m0s"},
      {"{image: busybox, command: [sh, -c, 'for i in 1 2 3; do echo $i; sleep 2; done; exit 4']}", "exit 4 after 6s"},
      {"{image: busybox, command: [sh, -c, 'i=0; while [ $i -lt 5 ]; do i=$((i+1)); sleep 1; done']}",
       "exit 0 after 5s"},
      {"{image: busybox, command: [sh, -c, 'i=0; while true; do echo \"$i: $(date)\"; i=$((i+1)); sleep 1; done']}",
       "runs"},
      {"{image: busybox, command: [sh, -c, 'if [ -f /nothing ]; then sleep 100; else exit 3; fi']}", "exit 3 after 0s"},
      {"{image: busybox, command: [sh, -c, 'until nslookup db; do echo waiting; sleep 2; done']}", "runs"},
      {"{image: busybox, command: [httpd, -f, -p, '8080']}", "runs"},
      {"{image: mysql, command: [bash, -c, '[[ $HOSTNAME =~ -([0-9]+)$ ]] || exit 1; if [[ 0 -eq 0 && a == a ]]; then "
       "exit 7; fi']}",
       "exit 7 after 0s"},
      {"{image: 'python:3', command: [python, -m, http.server, '8080']}", "runs"},
      {"{image: debian, command: [sh, -c, 'apt-get update && apt-get install -y curl && curl localhost']}",
       "exit 7 after 6s"},
      {"{image: 'perl:5.34', command: [perl, -Mbignum=bpi, -wle, print bpi(2000)]}", "exit 0 after 6s"},
      {"{image: redis, args: [--port, '6380']}", "runs"},
      {"{image: redis, args: [/usr/local/etc/redis/redis.conf], volumeMounts: [{name: a, mountPath: "
       "/usr/local/etc/redis}]}",
       "runs"},
      {"{image: curlimages/curl, args: ['http://localhost']}", "exit 7 after 0s"},
      {"{image: minio/minio, args: [server, /data]}", "runs"},
      {"{image: minio/minio}", "exit 1 after 0s"},
      {"{image: hello-world}", "exit 0 after 0s"},
      // What an image needs.
      {"{image: postgres}", "exit 1 after 0s"},
      {"{image: postgres, env: [{name: POSTGRES_PASSWORD, value: x}]}", "runs"},
      {"{image: postgres, env: [{name: POSTGRES_PASSWORD, valueFrom: {fieldRef: {fieldPath: metadata.uid}}}]}", "runs"},
      {"{image: postgres, envFrom: [{secretRef: {name: empty}}]}", "exit 1 after 0s"},
      {"{image: 'mysql:8', env: [{name: MYSQL_PASSWORD, value: x}]}", "exit 1 after 0s"},
      {"{image: 'mysql:8', env: [{name: MYSQL_ROOT_PASSWORD, value: x}]}", "runs"},
      {"{image: mariadb, env: [{name: MARIADB_ALLOW_EMPTY_ROOT_PASSWORD, value: '1'}]}", "runs"},
      {"{image: nginx, securityContext: {runAsUser: 1000}}", "exit 1 after 0s"},
      {"{image: nginx, securityContext: {readOnlyRootFilesystem: true}}", "exit 1 after 0s"},
      {"{image: nginxinc/nginx-unprivileged, securityContext: {runAsUser: 1000}}", "runs"},
      {"{image: nginx}, {image: 'nginx:alpine'}", "exit 1 after 2s"},  // both listen on port 80
      {"{image: nginx}, {image: redis}", "runs"},
      // Memory.
      {"{image: polinux/stress, command: [stress], args: [--vm, '1', --vm-bytes, 150M], resources: {limits: {memory: "
       "100Mi}}}",
       "oom"},
      {"{image: polinux/stress, command: [stress], args: [--vm, '1', --vm-bytes, 150M], resources: {limits: {memory: "
       "200Mi}}}",
       "runs"},
      {"{image: polinux/stress, command: [stress], args: [--vm, '2', --vm-bytes, 150M], resources: {limits: {memory: "
       "200Mi}}}",
       "oom"},
      {"{image: vish/stress, args: [-mem-total, 950Mi, -mem-alloc-size, 100Mi], resources: {limits: {memory: 800Mi}}}",
       "oom"},
      {"{image: mysql, env: [{name: MYSQL_ROOT_PASSWORD, value: x}], resources: {limits: {memory: 64Mi}}}", "oom"},
      {"{image: nginx, resources: {limits: {memory: 128Mi}}}", "runs"},
      {"{image: nginx, resources: {limits: {memory: 100m}}}", "cannot start"},
      {"{image: busybox, command: [tail, /dev/zero], resources: {limits: {memory: 50Mi}}}", "oom"},
  };
  for (const auto& one : cases) CHECK_MESSAGE(fate_of(one.containers) == one.outcome, std::string(one.containers));
}

TEST_CASE("probes succeed only on ports and paths that the container serves, once it listens") {
  const Expected cases[] = {
      {"{image: nginx, readinessProbe: {httpGet: {path: /, port: 80}}}", "refused 0s-0s"},
      {"{image: nginx, readinessProbe: {httpGet: {path: /healthz, port: 80}}}", "refused 0s-0s, 404 0s-"},
      {"{image: nginx, readinessProbe: {httpGet: {path: /, port: 8080}}}", "refused 0s-"},
      {"{image: nginx, readinessProbe: {tcpSocket: {port: 81}}}", "refused 0s-"},
      {"{image: nginx, ports: [{name: web, containerPort: 8080}], readinessProbe: {httpGet: {port: web}}}",
       "refused 0s-"},
      {"{image: nginx, readinessProbe: {httpGet: {port: web}}}", "error 0s-"},
      {"{image: nginx, readinessProbe: {httpGet: {port: 80, scheme: HTTPS}}}",
       "refused 0s-0s, http: server gave HTTP response to HTTPS client 0s-"},
      {"{image: redis, readinessProbe: {httpGet: {port: 6379}}}", "refused 0s-0s, EOF 0s-"},
      {"{image: postgres, env: [{name: POSTGRES_PASSWORD, value: x}], readinessProbe: {tcpSocket: {port: 5432}}}",
       "refused 0s-2s"},
      {"{image: postgres, env: [{name: POSTGRES_PASSWORD, value: x}], readinessProbe: {exec: {command: [pg_isready]}}}",
       "fails 0s-2s"},
      {"{image: 'team/app:1', readinessProbe: {httpGet: {path: /ready, port: 9999}}}", "ok"},
      {"{image: 'team/app:1', ports: [{containerPort: 80}], readinessProbe: {httpGet: {port: 9999}}}", "ok"},
      {"{image: redis}, {image: busybox, command: [sleep, '99'], readinessProbe: {tcpSocket: {port: 6379}}}",
       "refused 0s-0s"},  // the containers of a pod share their address
      {"{image: nginx, command: [sh, -c, \"sleep 5 && nginx -g 'daemon off;'\"], readinessProbe: {httpGet: {port: "
       "80}}}",
       "refused 0s-5s"},
      {"{image: 'python:3', command: [python, -m, http.server, '8080'], readinessProbe: {httpGet: {port: 8080}}}",
       "refused 0s-0s"},
      {"{image: 'gcr.io/google-samples/hello-app:1.0', env: [{name: PORT, value: '9000'}], "
       "readinessProbe: {httpGet: {port: 9000}}}",
       "refused 0s-0s"},
      {"{image: 'registry.k8s.io/e2e-test-images/agnhost:2.40', args: [liveness], readinessProbe: {httpGet: {path: "
       "/healthz, port: 8080}}}",
       "500 10s-"},
      // Commands.
      {"{image: busybox, args: [/bin/sh, -c, touch /tmp/healthy; sleep 30; rm -f /tmp/healthy; sleep 600], "
       "readinessProbe: {exec: {command: [cat, /tmp/healthy]}}}",
       "fails 30s-"},
      {"{image: busybox, command: [sh, -c, sleep 20; touch /tmp/ready; sleep 99], readinessProbe: {exec: {command: "
       "[test, "
       "-f, /tmp/ready]}}}",
       "fails 0s-20s"},
      {"{image: nginx, lifecycle: {postStart: {exec: {command: [touch, /tmp/ready]}}}, readinessProbe: {exec: "
       "{command: "
       "[ls, /tmp/ready]}}}",
       "ok"},
      {"{image: nginx, readinessProbe: {exec: {command: [cat, /tmp/healthy]}}}", "fails 0s-"},
      {"{image: team/web, readinessProbe: {exec: {command: [cat, /tmp/healthy]}}}", "ok"},  // it may have written it
      {"{image: nginx, readinessProbe: {exec: {command: [ls]}}}", "ok"},
      {"{image: nginx, readinessProbe: {exec: {command: [wget, localhost]}}}", "error 0s-"},
      {"{image: nginx, readinessProbe: {exec: {command: [curl, -f, 'http://localhost:80/']}}}", "fails 0s-0s"},
      {"{image: nginx, readinessProbe: {exec: {command: [sleep, '5']}}}", "hangs 0s-"},
  };
  for (const auto& one : cases) CHECK_MESSAGE(readiness_of(one.containers) == one.outcome, std::string(one.containers));
}

TEST_CASE("who says how a container runs replaces its program") {
  auto pod = pod_of("{image: nginx, command: [ngnix], readinessProbe: {httpGet: {port: 8080}}}");
  pod.metadata.annotations["kubeloop.dev/run"] = "forever";
  CHECK(PodBench(pod).run_for(1h).fate() == "runs");
  CHECK(reply_at(pod, 1s) == "");
  auto web = pod_of("{image: 'web:1'}");
  CHECK(last_of(web).pulls[0].error == PullError::kDenied);
  CHECK(behaviour_of(web, web.spec.containers[0], {{"web:*", {{"stop", "2s"}}}}).pulls[0].error == PullError::kNone);
}

}  // namespace kubeloop::kubelet_sim
