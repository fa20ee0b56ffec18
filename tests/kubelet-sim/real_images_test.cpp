// Tests that what is right in the world runs in a simulated container, that what is broken fails, and that guesses are
// noted.
#include <doctest/doctest.h>

#include "kubelet-sim/kubelet/node/scratch_space.hpp"
#include "libs/os/kernel/confinement.hpp"
#include "tests/kubelet-sim/pod_bench.hpp"

namespace kubeloop::kubelet_sim {
namespace {

PullError pull_error_for(const std::string& image) {
  const api::Pod pod = pod_of("{image: '" + image + "'}");
  return behaviour_of(pod, pod.spec.containers[0]).pulls[0].error;
}

// What a script prints in a container with these further fields.
std::string printed_with(const std::string& fields, const std::string& script, const std::string& more = "") {
  PodBench bench(pod_of("{command: [sleep, '999'], " + fields + "}", more));
  return bench.output_of(*bench.session({"sh", "-c", script}), 1min);
}

bool has_guessed(PodBench& bench, std::string_view part) {
  return std::ranges::any_of(bench.record().inside->guesses, [&](const auto& one) { return one.contains(part); });
}

}  // namespace

TEST_CASE("the next releases of a known image and its rebuilds can be pulled, and far ones cannot") {
  for (const char* name : {"busybox:1.38.0", "redis:8.8.0", "redis:10.2", "postgres:20", "nginx:1.33-alpine",
                           "node:28-slim", "httpd:2.4.38-4", "registry.k8s.io/e2e-test-images/busybox:1.37.0-1",
                           "registry.k8s.io/metrics-server/metrics-server:v1.0.0", "quay.io/argoproj/argocd:v4.1.0-rc1",
                           "nginx:1.91@sha256:12ab", "ubuntu:26.04", "hashicorp/vault:2.0.4", "python:4", "caddy:3.1",
                           "traefik:v4.0", "grafana/grafana:v13.0"}) {
    CHECK_MESSAGE(pull_error_for(name) == PullError::kNone, std::string(name));
  }
  for (const char* name :
       {"nginx:1.91", "nginx:2.0", "redis:8.88", "redis:80", "postgres:160", "centos:9", "nginx:1.27-x"})
    CHECK_MESSAGE(pull_error_for(name) == PullError::kNotFound, std::string(name));
}

TEST_CASE("an unknown image is trusted to do what its manifest implies") {
  SUBCASE("it is not root if that is forbidden") {
    CHECK(printed_with("image: team/app, securityContext: {runAsNonRoot: true}", "id -u") == "65532\n");
    CHECK(printed_with("image: team/app", "id -u") == "0\n");
    const api::Pod known = pod_of("{image: nginx, securityContext: {runAsNonRoot: true}}");
    CHECK(behaviour_of(known, known.spec.containers[0]).user == 0);
  }
  SUBCASE("it ends in a Job, and only there") {
    api::Pod pod = pod_of("{image: team/migrate}", "restartPolicy: Never");
    CHECK(PodBench(pod).run_for(1min).fate() == "runs");
    pod.metadata.ownerReferences.emplace_back().kind = "Job";
    PodBench bench(pod);
    CHECK(bench.run_for(1min).fate() == "exit 0 after 2s");
    CHECK(has_guessed(bench, "assumed to succeed"));
  }
  SUBCASE("it listens where it is probed") {
    PodBench bench(
        pod_of("{image: team/app, ports: [{containerPort: 9443}], livenessProbe: {tcpSocket: {port: 8081}}}"));
    CHECK(bench.exec("for p in 9443 8081 80; do nc -z localhost $p; echo $?; done") == "0\n0\n1\n");
    CHECK(has_guessed(bench, "assumed to be a server"));
  }
}

TEST_CASE("only an image that is simulated in full can lack a program") {
  const auto job = [](const std::string& image, const std::string& script) {
    api::Pod pod = pod_of("{image: '" + image + "', command: [sh, -c, '" + script + "']}", "restartPolicy: Never");
    pod.metadata.ownerReferences.emplace_back().kind = "Job";
    return pod;
  };
  const std::pair<const char*, const char*> unlisted[] = {
      {"eclipse-mosquitto:2.0", "mosquitto_passwd -b -c /tmp/p a b"},
      {"httpd:2.4", "htpasswd -nb a b && true"},
      {"postgres:17", "vacuumdb shop"},
      {"python:3.13", "uvx ruff"},
      {"bitnami/kubectl", "echo 1 | jq ."},
      {"redis:7", "/opt/tools/check"}};
  for (const auto& [image, script] : unlisted) {
    INFO(std::string(script));
    PodBench bench(job(image, script));
    CHECK(bench.run_for(1min).fate().starts_with("exit 0"));
    CHECK(has_guessed(bench, "is assumed to contain"));
  }
  for (const char* image : {"busybox", "alpine", "debian", "ubuntu", "nginx", "nginx:alpine"})
    CHECK_MESSAGE(PodBench(job(image, "htpasswd")).run_for(1min).fate() == "exit 127 after 0s", std::string(image));
  for (const std::string component : {"kube-apiserver", "kube-controller-manager", "kube-scheduler", "etcd"})
    CHECK_FALSE(find_known_image("registry.k8s.io/" + component)->may_have_program(component + "r"));
  CHECK_FALSE(find_known_image("redis")->may_have_program("sleep 3600"));
  CHECK_FALSE(find_known_image("coredns/coredns")->may_have_program("/bin/sh"));
  CHECK(PodBench(job("gcr.io/kaniko-project/executor:debug", "true")).run_for(1min).fate() == "exit 0 after 0s");
}

TEST_CASE("a token that is not mounted is never assumed to exist") {
  const std::string script = "test -e /var/run/secrets/kubernetes.io/serviceaccount/token; echo $?";
  CHECK(printed_with("image: team/app", script) == "1\n");
}

TEST_CASE("what is only assumed about an image fails no script") {
  CHECK(printed_with("image: team/app", "set -euo pipefail; false | true || echo $?") == "1\n");
  CHECK(printed_with("image: 'python:3.13'", "set -o pipefail; echo $?") == "0\n");
  CHECK(printed_with("image: 'docker:cli'", "sh -c 'echo hello'; nc -z localhost 2375; echo $?") == "hello\n1\n");
  const auto fate_with = [](const std::string& image, const std::string& script) {
    const auto pod = pod_of("{image: " + image + ", command: [sh, -c, '" + script + "']}", "restartPolicy: Never");
    return PodBench(pod).run_for(1min).fate();
  };
  for (const char* of_bash : {"a=(1 2)", "x=a; echo ${x//a/b}"}) {
    CHECK(fate_with("team/app", of_bash) == "exit 0 after 0s");
    CHECK(fate_with("debian", of_bash) == "exit 2 after 0s");
  }
  CHECK(fate_with("team/app", "if true; then") == "exit 2 after 0s");
  for (const KnownImage& image : known_images())
    CHECK_MESSAGE((!image.servers.contains("sh") && !image.servers.contains("bash")), image.name);
}

TEST_CASE("a name may be a function after an unknown file has been read, and a copied program runs") {
  const std::string wordpress = "image: bitnami/wordpress";
  CHECK(printed_with(wordpress, ". /opt/bitnami/scripts/liblog.sh; warn x; echo $?") == "0\n");
  CHECK(printed_with("image: debian", "warn x 2>&-; echo $?") == "127\n");
  CHECK(printed_with("image: debian", "cp /bin/echo /tmp/say && /tmp/say hello") == "hello\n");
  CHECK(printed_with("image: busybox", "cp /bin/busybox /tmp/echo && /tmp/echo hello") == "hello\n");
  CHECK(printed_with("image: quay.io/argoproj/argocd", "cp /usr/local/bin/argocd /tmp/a; test -x /tmp/a; echo $?") ==
        "0\n");
}

TEST_CASE("capabilities decide what root may do") {
  const std::string tries =
      "exec 2>&-; touch /tmp/f; chown 7 /tmp/f; echo -n $?; date -s 2026-01-01 >/dev/null; echo -n $?; "
      "mount -t tmpfs x /mnt; echo -n $?; sysctl -w vm.max_map_count=1 >/dev/null; echo $?; grep CapEff /proc/1/status";
  auto with = [&](const std::string& context) {
    return printed_with("image: busybox, securityContext: " + context, tries);
  };
  CHECK(with("{}") == "0111\nCapEff:\t00000000a80425fb\n");
  CHECK(with("{capabilities: {drop: [ALL], add: [SYS_TIME]}}") == "1011\nCapEff:\t0000000002000000\n");
  CHECK(with("{privileged: true}") == "0000\nCapEff:\t000001ffffffffff\n");
  CHECK(with("{runAsUser: 5, capabilities: {add: [SYS_TIME]}}") == "1111\nCapEff:\t0000000000000000\n");
}

TEST_CASE("nginx with a read-only root needs a place for its cache and one for its process id") {
  auto log_with = [](const std::string& mounts) {
    return PodBench(
               pod_of("{image: nginx, securityContext: {readOnlyRootFilesystem: true}, volumeMounts: [" + mounts + "]}",
                      "volumes: [{name: v, emptyDir: {}}]"))
        .run_for(1s)
        .printed(true);
  };
  const std::string cache = "{name: v, mountPath: /var/cache/nginx}";
  CHECK(log_with("").contains("client_temp\" failed (30: Read-only file system)"));
  CHECK(log_with("{name: v, mountPath: /var/cache}").contains("client_temp\" failed (2: No such file"));
  CHECK(log_with(cache).contains("nginx.pid\" failed (30: Read-only file system)"));
  CHECK(log_with(cache + ", {name: v, mountPath: /var/run}").empty());
}

TEST_CASE("a server without its database ends, or answers 500") {
  const std::string database = "{image: mariadb, env: [{name: MARIADB_ROOT_PASSWORD, value: x}]}, ";
  const std::string blog = "{image: bitnami/wordpress, env: [{name: WORDPRESS_DATABASE_HOST, value: localhost}]}";
  CHECK(PodBench(pod_of(blog)).run_for(2min).fate() == "exit 1 after 1m0s");
  CHECK(PodBench(pod_of(database + blog)).run_for(2min).fate() == "runs");
  const std::string plain =
      "{image: wordpress, env: [{name: WORDPRESS_DB_HOST, value: 'localhost:3306'}]}, {image: curlimages/curl, "
      "command: [sleep, '99']}";
  const std::string ask = "curl -so /dev/null -w '%{http_code}' localhost";
  CHECK(PodBench(pod_of(plain)).run_for(10s).exec(ask) == "500");
  CHECK(PodBench(pod_of(database + plain)).run_for(10s).exec(ask) == "200");
}

TEST_CASE("requests make load") {
  PodBench bench(
      pod_of("{image: busybox, command: [sh, -c, 'sleep 30; while true; do wget -qO- localhost; done']}, {image: "
             "registry.k8s.io/hpa-example}"));
  CHECK(bench.run_for(20s).record().inside->millicores() == 0);
  CHECK(bench.run_for(1min).record().inside->millicores() > 800);
}

TEST_CASE("the load of a busy loop stays when the simulation slows the loop down") {
  for (const std::string pause : {"", "sleep 0.002; "}) {
    PodBench bench(pod_of("{image: busybox, command: [sh, -c, 'while true; do wget -qO /dev/null localhost; " + pause +
                          "done']}, {image: nginx}"));
    const auto at_first = bench.run_for(10s).record().inside->millicores();
    const auto later = bench.run_for(3min).record().inside->millicores();
    CHECK(later > at_first / 2);
    CHECK(later < at_first * 2);
  }
}

TEST_CASE("scratch space is measured against its limits, also above what the simulation stores") {
  auto excess = [](const std::string& limits, const std::string& volume, const std::string& script) {
    PodBench bench(pod_of(
        "{image: busybox, command: [sleep, '99'], volumeMounts: [{name: v, mountPath: /v}], resources: {limits: {" +
            limits + "}}}",
        "volumes: [{name: v, emptyDir: {" + volume + "}}]"));
    bench.exec(script);
    api::Reason why;
    return scratch_excess(bench.pod, bench.runtime.pod("", bench.pod), why);
  };
  CHECK(excess("", "sizeLimit: 5Mi", "dd if=/dev/zero of=/v/a bs=1M count=4").empty());
  CHECK(excess("", "sizeLimit: 1Gi", "fallocate -l 2G /v/a").contains("volume \"v\" exceeds the limit \"1Gi\""));
  CHECK(excess("", "sizeLimit: 1Gi", "fallocate -l 2G /v/a; rm /v/a").empty());
  CHECK(excess("ephemeral-storage: 10Mi", "", "head -c 11M /dev/zero > /tmp/a")
            .contains("total limit of containers 10Mi"));
  CHECK(printed_with("image: busybox, volumeMounts: [{name: v, mountPath: /v}]",
                     "dd if=/dev/zero of=/v/a bs=1M count=2",
                     "volumes: [{name: v, emptyDir: {medium: Memory, sizeLimit: 1Mi}}]")
            .contains("No space left on device"));
}

TEST_CASE("a pod needs its host paths, profiles and runtime handler on its node") {
  const auto root = std::make_shared<File>(File::Kind::kFolder, nullptr, WallTime());
  const NodeFiles files = [&](const std::string& path) { return FileSystem(root).find(path); };
  const api::Pod pod = pod_of(
      "{image: a, securityContext: {appArmorProfile: {type: Localhost, localhostProfile: quiet}}, "
      "volumeMounts: [{name: v, mountPath: /v}, {name: w, mountPath: /w}]}",
      "runtimeClassName: safe, securityContext: {seccompProfile: {type: Localhost, localhostProfile: a/b.json}}, "
      "volumes: [{name: v, hostPath: {path: /data, type: Directory}}, {name: w, hostPath: {path: /new}}]");
  const auto& container = pod.spec.containers[0];
  ReferencedObjects objects;
  objects.runtime_classes["safe"] = std::make_shared<RuntimeClass>(RuntimeClass{{}, "runsc"});

  REQUIRE(missing_host_paths(pod, &objects, files).size() == 1);
  CHECK(missing_host_paths(pod, &objects, files)[0].error == "hostPath type check failed: /data is not a directory");
  root->add("/data", File::Kind::kFolder);
  CHECK(missing_host_paths(pod, &objects, files).empty());

  CHECK(runtime_handler_error(pod, objects, files).ends_with("no runtime for \"runsc\" is configured"));
  root->add("/etc/containerd/config.toml", File::Kind::kRegular, "[plugins.x.containerd.runtimes.runsc]\n");
  CHECK(runtime_handler_error(pod, objects, files).empty());

  CHECK(profile_error(pod, container, files).ends_with("apparmor profile not found quiet"));
  root->add(kAppArmorProfiles, File::Kind::kRegular, "quiet (enforce)\n");
  CHECK(profile_error(pod, container, files)
            .contains("cannot load seccomp profile \"/var/lib/kubelet/seccomp/a/b.json\""));
  root->add("/var/lib/kubelet/seccomp/a/b.json", File::Kind::kRegular, "{");
  CHECK(profile_error(pod, container, files).contains("decoding seccomp profile failed"));
  root->add("/var/lib/kubelet/seccomp/a/b.json", File::Kind::kRegular, "{}");
  CHECK(profile_error(pod, container, files).empty());
}

TEST_CASE("packages are installed by root, and bring their own programs") {
  CHECK(printed_with("image: debian", "apt-get install -y curl") == "E: Unable to locate package curl\n");
  CHECK(printed_with("image: debian", "apt-get update && apt-get install -y curl >/dev/null; which curl dig") ==
        "/usr/bin/curl\n");
  CHECK(printed_with("image: alpine, securityContext: {runAsUser: 5}", "apk add curl").contains("Permission denied"));
  CHECK(printed_with("image: alpine, securityContext: {readOnlyRootFilesystem: true}", "apk add curl")
            .contains("Read-only"));
}

}  // namespace kubeloop::kubelet_sim
