// kube-bench, Trivy, bom and dockerd on a node, the releases of images, and what a node says instead of misleading.
#include "tests/toolbox/node_shell.hpp"

namespace kubeloop::kubelet_sim {
namespace {

using doctest::Contains;

TEST_CASE("kube-bench follows the running kubelet and the modes of files") {
  NodeShell node;
  const std::string check = "kube-bench run --check 4.1.9,4.2.1 2> /dev/null | grep -oE '^.(PASS|FAIL). [0-9.]+'";
  CHECK(node.run(check) == "[FAIL] 4.1.9\n[PASS] 4.2.1\n");
  node.run(
      "chmod 400 /var/lib/kubelet/config.yaml; echo KUBELET_EXTRA_ARGS=--anonymous-auth=true > /etc/default/kubelet");
  CHECK(node.run(check) == "[PASS] 4.1.9\n[PASS] 4.2.1\n");
  CHECK(node.run("systemctl restart kubelet; " + check) == "[PASS] 4.1.9\n[FAIL] 4.2.1\n");
  CHECK(node.run("kube-bench --check 4.2.1 --json 2> /dev/null | jq .Totals.total_fail") == "1\n");
  CHECK(node.run("kube-bench --exit-code 7 > /dev/null 2>&1; echo $?") == "7\n");
  CHECK(node.run("kube-bench --check 1.2.2") == Contains("Found: kube-apiserver is not running"));
  CHECK(node.run("kube-bench --check 9.9") == Contains("the check 9.9 is unknown or not simulated"));
  CHECK(node.run("kube-bench run --targets policies") == Contains("is unknown or not simulated"));
}

TEST_CASE("kube-bench refuses the options that choose other checks") {
  NodeShell node;
  for (const std::string option : {"--benchmark cis-1.20", "--version 1.20", "-D /opt/cfg", "--config /opt/c.yaml"})
    CHECK(node.run("kube-bench " + option + " || echo refused") == Contains("find the check by its text\nrefused\n"));
  CHECK(node.run("kube-bench --benchmark cis-1.11 --check 4.2.1") == Contains("[PASS] 4.2.1"));
}

TEST_CASE("every saved report says that it is simulated") {
  NodeShell node;
  for (const std::string report :
       {"trivy image -s CRITICAL nginx", "trivy image -f json nginx", "trivy image -f cyclonedx nginx",
        "trivy image -f spdx nginx", "bom generate -i nginx", "kube-bench", "kube-bench --json",
        "kube-bench --noresults --noremediations"})
    CHECK_MESSAGE(node.run(report + " > r 2> /dev/null; grep -c kubeloop r") == "1\n", report);
}

TEST_CASE("an image whose packages are only guessed is not scanned") {
  NodeShell node;
  for (const std::string image : {"solr:8.11.0", "elasticsearch:7.10.1", "wordpress:4.7", "openjdk:8", "fedora:20"}) {
    INFO(image);
    CHECK(node.run("trivy image -o r " + image) == Contains("are not simulated"));
    CHECK(node.run("bom generate -o r -i " + image + " 2> /dev/null; echo $?; ls") == "1\n");
  }
  for (const std::string image : {"openjdk:8-buster", "mysql:5.7", "registry.k8s.io/kube-apiserver:v1.18.0"})
    CHECK(node.run("trivy image " + image) == Contains("invented: "));
}

TEST_CASE("programs have no checksum, and are not compared") {
  NodeShell node;
  for (const std::string line : {"sha512sum /usr/bin/kubelet", "md5sum /bin/ls", "cmp /usr/bin/kubelet /usr/bin/crictl",
                                 "cp /usr/bin/kubelet k; echo 0 k | sha256sum -c"})
    CHECK(node.run(line + "; echo $?") == Contains("none of the real one's bytes\n2\n"));
}

TEST_CASE("docker run does not wait for the result of a program that is not simulated") {
  NodeShell node;
  CHECK(node.run("docker run -i tools/scanner:2 scan /dev/stdin < /etc/hosts || echo refused") ==
        Contains("taken for a server\nrefused\n"));
  CHECK(node.run("docker run -d tools/server:2 > /dev/null 2>&1; docker ps -q | wc -l") == "1\n");
}

TEST_CASE("trivy finds invented flaws by the age of an image") {
  NodeShell node;
  const auto critical = [&](const std::string& image) {
    return node.run("trivy image -s critical --exit-code 3 " + image + " > /dev/null 2>&1; echo $?");
  };
  for (const char* old : {"nginx:1.19", "nginx:1.16-alpine", "alpine:3.12", "httpd:2.4.49", "debian:buster"})
    CHECK_MESSAGE(critical(old) == "3\n", std::string(old));
  for (const char* current : {"nginx", "nginx:1.27", "nginx:alpine", "httpd:2.4", "registry.k8s.io/pause:3.10"})
    CHECK_MESSAGE(critical(current) == "0\n", std::string(current));
  CHECK(node.run("trivy -q image nginx:1.19") == Contains("all findings are invented"));
  CHECK(node.run("trivy image nginx:1.19 2>&1 | grep -c CVE-") == "0\n");
  CHECK(node.run("trivy image -s LOW --ignore-unfixed debian:12") == Contains("Total: 0 "));
  CHECK(node.run("trivy image -f json alpine:3.19 2> /dev/null | jq -r '.Results[0].Vulnerabilities[0].PkgName'") ==
        "busybox\n");
  CHECK(node.run("trivy image acme/shop:1") == Contains("the packages of acme/shop:1 are not simulated"));
  CHECK(node.run("trivy image -s HUGE nginx") == Contains("the severity 'HUGE'"));
  CHECK(node.run("trivy config .") == Contains("is not simulated"));
  node.run(
      "echo FROM alpine:3.12 | podman build -t registry.example/a:1 -f - /mnt; podman save -o a.tar "
      "registry.example/a:1");
  CHECK(critical("registry.example/a:1") == "3\n");
  CHECK(critical("--input a.tar") == "3\n");
}

TEST_CASE("trivy and bom read each other's SBOMs") {
  NodeShell node;
  for (const std::string make : {"bom generate -o s -i", "bom generate --format json -o s --image",
                                 "trivy image -f cyclonedx -o s", "trivy image -f spdx-json -o s"}) {
    INFO(make);
    node.run("rm -f s; " + make + " alpine:3.19.1");
    CHECK(node.run("bom document outline s") == Contains("libcrypto3@3.1.4-r5"));
    CHECK(node.run("bom document query s name:musl 2>/dev/null") == "musl\n");
    CHECK(node.run("trivy sbom s") == Contains("Total: 4 "));
  }
  CHECK(node.run("trivy sbom /etc/hosts") == Contains("neither SPDX nor CycloneDX"));
}

TEST_CASE("the release in a container follows the tag of its image") {
  NodeShell node;
  const auto inside = [&](const std::string& line) { return node.run("podman run --rm " + line + " 2> /dev/null"); };
  CHECK(inside("alpine:3.16.1 cat /etc/alpine-release") == "3.16.1\n");
  CHECK(inside("alpine:3 cat /etc/alpine-release") == "3.22.1\n");
  CHECK(inside("python:3.12-alpine3.18 cat /etc/alpine-release") == "3.18.0\n");
  CHECK(inside("ubuntu:focal grep VERSION_ID /etc/os-release") == "VERSION_ID=\"20.04\"\n");
  CHECK(inside("centos:7 grep VERSION_ID /etc/os-release") == "VERSION_ID=\"7\"\n");
  CHECK(inside("debian:11-slim cat /etc/os-release") == Contains("11 (bullseye)"));
  CHECK(inside("nginx:1.19 cat /etc/os-release") == Contains("10 (buster)"));
  CHECK(inside("alpine:3.19.1 apk list -I 'libcr*'") == "libcrypto3-3.1.4-r5 x86_64 [installed]\n");
}

TEST_CASE("dockerd listens where its unit and daemon.json say") {
  NodeShell node;
  const std::string state = "systemctl daemon-reload; systemctl restart docker; ss -tln | grep -c :2375; docker ps -q";
  node.run(
      "cd /etc/docker; echo '{\"hosts\": [\"tcp://0.0.0.0:2375\", \"unix:///var/run/docker.sock\"]}' > daemon.json");
  CHECK(node.run(state) == Contains("Job for docker.service failed"));
  CHECK(node.run("docker ps") == Contains("Cannot connect to the Docker daemon"));
  CHECK(node.run("journalctl -u docker") == Contains("both as a flag and in the configuration file: hosts"));
  CHECK(node.run("sed -i 's, -H fd://,,' /lib/systemd/system/docker.service; " + state) == "1\n");
  CHECK(node.run("curl -s localhost:2375/_ping") == "OK");
  CHECK(node.run("dockerd") == Contains("is still running"));
  CHECK(node.run("echo '{\"icc\": false}' > /etc/docker/daemon.json; " + state) == "0\n");
  CHECK(node.run("echo '{\"ic\": 1}' > /tmp/d; dockerd --validate --config-file /tmp/d") == Contains("ic is unknown"));
}

TEST_CASE("the group of Docker's socket may use docker") {
  NodeShell node;
  node.run("groupadd docker; useradd -G docker kim; useradd ann");
  CHECK(node.run("su kim -c 'docker ps -q'; test -S /run/docker.sock && stat -c '%a %G' /var/run/docker.sock") ==
        "660 docker\n");
  CHECK(node.run("ls -l /run/docker.sock | cut -c1-10; stat -c %F /run/docker.sock") == "srw-rw----\nsocket\n");
  CHECK(node.run("su ann -c 'docker ps'") == Contains("permission denied while trying to connect"));
  node.run("sed -i s/Group=docker/Group=root/ /lib/systemd/system/docker.socket; systemctl restart docker");
  CHECK(node.run("stat -c %G /run/docker.sock") == "docker\n");
  CHECK(node.run("systemctl restart docker.socket; stat -c %G /var/run/docker.sock") == "root\n");
  CHECK(node.run("su kim -c 'docker ps'") == Contains("permission denied"));
  CHECK(node.run("systemctl stop docker.socket; systemctl is-active docker docker.socket") == "inactive\ninactive\n");
}

TEST_CASE("a download on a node fails and says why, but a page can be looked at") {
  NodeShell node;
  for (const std::string download : {"curl -fsSLO https://example.com/a.deb", "wget -q https://example.com/v1/kubectl",
                                     "curl -s https://example.com/get.sh", "curl -so a.deb https://example.com/a"}) {
    INFO(download);
    CHECK(node.run(download + " > /tmp/out && echo saved") == Contains("nothing is downloaded"));
    CHECK(node.run(download + " > /tmp/out 2> /dev/null; echo $(($? > 0)); cat /tmp/out; ls") == "1\n");
  }
  CHECK(node.run("curl -s https://example.com | sh") == Contains("nothing is downloaded"));
  CHECK(node.run("curl -s https://example.com 2> /dev/null | grep -c '<h1>'") == "1\n");
  CHECK(node.run("curl -so /dev/null -w '%{http_code}' https://example.com/a.deb") == "200");
}

TEST_CASE("python3 -m json.tool checks and indents JSON") {
  NodeShell node;
  CHECK(node.run("echo '{\"b\": [1.0, \"é\"], \"a\": {}}' | python3 -m json.tool") ==
        "{\n    \"b\": [\n        1.0,\n        \"\\u00e9\"\n    ],\n    \"a\": {}\n}\n");
  CHECK(node.run("echo '{\"b\": 1, \"a\": 2}' > j; python3 -m json.tool --sort-keys --compact j") ==
        "{\"a\":2,\"b\":1}\n");
  CHECK(node.run("for text in '' '{a: 1}' '1 2'; do python3 -m json.tool <<< $text 2> /dev/null; echo $?; done") ==
        "1\n1\n1\n");
}

TEST_CASE("Istio, Cilium, kubesec and Gatekeeper name what works in their place") {
  NodeShell node;
  for (const std::string program : {"istioctl", "cilium", "kubesec", "gator"}) {
    CHECK(node.run(program + " version") == Contains("is not simulated\n"));
    CHECK(node.run(program + " version") == Contains("he lab "));
  }
  node.give_kubeconfig();
  CHECK(node.run("echo '{apiVersion: cilium.io/v2, kind: CiliumNetworkPolicy, metadata: {name: a}}' | yq -P > c; "
                 "k apply -f c") == Contains("NetworkPolicies work"));
  for (const std::string kind : {"cep", "ciliumnetworkpolicies", "peerauthentications", "constrainttemplates"})
    CHECK(node.run("k get " + kind) == Contains("not simulated"));
  CHECK(node.run("k get pots") == "error: the server doesn't have a resource type \"pots\"\n");
}

}  // namespace
}  // namespace kubeloop::kubelet_sim
