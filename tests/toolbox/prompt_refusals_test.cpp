// What could change an answer but is not simulated: a prompt refuses it, and a workload goes on with a guess.
#include "tests/toolbox/node_shell.hpp"
#include "tests/toolbox/setup_world.hpp"

namespace kubeloop::kubelet_sim {
namespace {

using doctest::Contains;

void check_refusals(NodeShell& node, std::initializer_list<std::pair<std::string, const char*>> lines_and_causes) {
  for (const auto& [line, cause] : lines_and_causes) {
    const std::string answer = node.run(line + " || echo FAILED").c_str();
    CHECK_MESSAGE((answer.contains(cause) && answer.contains("not simulated") && answer.ends_with("FAILED\n")), line,
                  "\n", answer);
  }
}

TEST_CASE("a prompt refuses the options that only workloads may pass") {
  NodeShell node;
  check_refusals(node, {{"ps aux --sort=-%cpu", "--sort"},
                        {"dig +tcp kubernetes", "+tcp"},
                        {"curl --interface lo localhost", "--interface"},
                        {"docker run -d --restart=always nginx", "--restart"},
                        {"useradd -p secret kim", "-p"},
                        {"aa-status --json", "--json"},
                        {"curl 'localhost/[1-9]'", "RANGE"},
                        {"curl -sw '%{num_redirects}' localhost", "num_redirects"},
                        {"ss -tnp", "connections"},
                        {"date -s 2030-01-01", "the clock"},
                        {"ulimit -n 5", "limit"},
                        {"shopt -s xpg_echo", "xpg_echo"},
                        {"set -v", "-v"},
                        {"echo a | sed 's/a/\\U&/'", "\\U"},
                        {"echo a | sed '1r /etc/hosts'", "`r'"},
                        {"echo a | awk -v RS=, 1", "RS"},
                        {"awk 'BEGIN {OFMT = \"%d\"}'", "OFMT"},
                        {"echo a b | tr -c a-z '[\\n*]'", "[CHAR*COUNT]"},
                        {"echo abc | tr abc '[x*2]y'", "[CHAR*COUNT]"},
                        {"date -d 'first friday'", "notation"},
                        {"trap 'echo x' DEBUG", "DEBUG"}});
  CHECK(node.run("ps --help | grep -c sort; shopt -s histappend checkwinsize; echo $?") == "0\n0\n");
  CHECK(node.run("netstat -an >/dev/null") == "kubeloop: only the listening ports are listed\n");
}

TEST_CASE("a node does not deny that a process has open files or a program") {
  NodeShell node;
  check_refusals(node, {{"sleep 9 & readlink /proc/$!/exe", "/exe"}, {"ls -l /proc/*/fd", "/proc/*/fd"}});
  CHECK(node.run("ls /proc/99999/fd") == Contains("No such file"));
}

TEST_CASE("a workload goes on where the prompt of its container refuses") {
  NodeShell node;
  const std::string script = "nice -n 5 echo low; TZ=Asia/Tokyo date +%Z; ulimit -n 5; echo $?";
  Json body = node.pod_body("p", "debian:12", "node-1");
  body["spec"]["containers"][0]["command"] = {"bash", "-c", script + "; sleep 1d"};
  node.create_pod(body);
  node.run_for(30s);
  CHECK(node.run("crictl logs $(crictl ps -q)") == "low\nUTC\n0\n");
  CHECK(node.run("crictl exec $(crictl ps -q) bash -c '" + script + "' 2>&1 | grep -c 'not simulated'") == "3\n");
}

TEST_CASE("a program refuses to run with a variable or file that only the real one reads") {
  NodeShell node;
  check_refusals(node, {{"TZ=Asia/Tokyo date", "variable TZ"},
                        {"http_proxy=localhost:3128 curl localhost", "variable http_proxy"},
                        {"DOCKER_HOST=tcp://localhost:2375 docker ps", "variable DOCKER_HOST"},
                        {"TRIVY_SEVERITY=LOW trivy image nginx", "variable TRIVY_SEVERITY"},
                        {"CONTAINER_RUNTIME_ENDPOINT=unix:///run/crio.sock crictl ps", "CONTAINER_RUNTIME_ENDPOINT"},
                        {"echo SIM-0011 > .trivyignore; trivy image nginx", "/root/.trivyignore"},
                        {"mkdir .ssh; echo 'User kim' > .ssh/config; ssh node-2 id", "/root/.ssh/config"},
                        {"echo 'runtime-endpoint: unix:///run/crio.sock' > /etc/crictl.yaml; crictl ps", "crio.sock"}});
  // These change nothing in the real programs either.
  CHECK(node.run("TZ=Etc/UTC date -d @0 +%H; TZ=Asia/Tokyo date -ud @0 +%H; TZ=Asia/Tokyo; date -d @0 +%H") ==
        "00\n00\n00\n");
  CHECK(node.run("crictl -r unix:///run/containerd/containerd.sock ps -q; : > .ssh/config; ssh node-2 hostname") ==
        "node-2\n");
}

TEST_CASE("kubectl refuses the fields of a kubeconfig that it would not follow") {
  NodeShell node;
  node.give_kubeconfig();
  check_refusals(node, {{"k config set-cluster own --proxy-url http://localhost:3128; k get ns", "proxy-url"}});
}

TEST_CASE("sudo and systemctl refuse the settings that they lack, and a login names the files that it skips") {
  NodeShell node;
  node.run("echo 'export A=1' > .bash_profile");
  node.open_terminal();
  CHECK(node.type("bash\n") == Contains("reads only ~/.bashrc, not /root/.bash_profile"));
  CHECK(node.run("echo 'Defaults env_reset,requiretty' >> /etc/sudoers; sudo true") ==
        "kubeloop: these Defaults of sudoers are not simulated: requiretty\n");
  CHECK(node.run("sudo echo ran 2>/dev/null; echo $?") == "1\n");
  CHECK(node.run("printf '[Service]\\n#Nice=1\\nUser=nobody\\nExecStart=/bin/sleep \\\\\\n 1d\\nLimitCORE=0\\n' "
                 "> /etc/systemd/system/own.service; systemctl start own") ==
        "kubeloop: User is not simulated; remove it from the unit\n");
  CHECK(node.run("systemctl is-active own") == "inactive\n");
  CHECK(node.run("sed -i 's/nobody/root/; 1i[Unit]\\nWants=docker.service' /etc/systemd/system/own.service; "
                 "systemctl daemon-reload; systemctl start own; systemctl is-active own") ==
        "kubeloop: Wants is not simulated; start the other unit yourself\nactive\n");
}

TEST_CASE("a command fails without the option that the real one needs") {
  NodeShell node;
  node.run("useradd kim; echo 'kim ALL=(ALL) /usr/bin/id, NOPASSWD: /usr/bin/whoami' >> /etc/sudoers");
  CHECK(node.run("su kim -c 'sudo -n whoami; sudo -n id -u; sudo id -u'") == "root\nsudo: a password is required\n0\n");
  CHECK(node.run("printf 'profile p {\\n /** r,\\n}\\n' > p; apparmor_parser p && apparmor_parser -r p") == "");
  CHECK(node.run("apparmor_parser p") == Contains("Profile already exists"));
  node.create_pod(node.pod_body("p", "nginx", "node-1"));
  node.run_for(30s);
  CHECK(node.run("crictl rmp $(crictl pods -q)") == Contains("is running, please stop it first"));
  CHECK(node.run("crictl rmp -f $(crictl pods -q)") == Contains("Removed sandbox"));
}

TEST_CASE("each saved report of a scanner says that it is simulated, and a foreign SBOM is not scanned") {
  NodeShell node;
  for (const std::string command :
       {"trivy image -o r nginx", "trivy image -f json -o r nginx", "trivy image -f cyclonedx -o r nginx",
        "trivy image -f spdx -o r nginx", "trivy image -f spdx-json nginx > r", "bom generate -i nginx -o r",
        "bom generate -i nginx --format json > r", "bom generate -i nginx -o s; bom document outline s > r",
        "trivy sbom s > r", "kube-bench > r", "kube-bench --json --outputfile r",
        "kube-bench --noresults --nosummary > r"}) {
    CHECK_MESSAGE(node.run("rm -f r; { " + command + "; } 2>/dev/null; grep -c kubeloop r") == "1\n", command);
  }
  CHECK(node.run("bom document query s name:nginx >/dev/null") == Contains("Simulated by kubeloop"));
  check_refusals(node, {{"printf 'SPDXVersion: SPDX-2.3\\nPackageName: log4j\\n' > f; trivy sbom f", "other SBOMs"}});
}

TEST_CASE("openssl keeps the last serial number of an authority in a file") {
  SetupWorld world;
  const std::string sign = "openssl x509 -req -in r -CA own.crt -CAkey k -noout -serial 2>/dev/null";
  world.on("controlplane", "openssl ecparam -name prime256v1 -genkey -out k; openssl req -new -key k -subj /CN=a -out r"
                           "; openssl req -x509 -key k -subj /CN=own -out own.crt");
  CHECK(world.on("controlplane", sign + " >/dev/null; ls | grep -c srl") == "0\n");
  CHECK(world.on("controlplane", sign + " -CAcreateserial > s; cut -d= -f2 s | cmp - own.srl; echo $?") == "0\n");
  CHECK(world.on("controlplane", "echo 09FF > own.srl; " + sign + "; cat own.srl") == "serial=0A00\n0A00\n");
}

TEST_CASE("openssl, kubeadm and etcdutl refuse what would give another result") {
  SetupWorld world;
  world.on("controlplane", "openssl ecparam -name prime256v1 -genkey -out k; openssl req -new -key k -subj /CN=a -out r"
                           "; printf '[req]\\ndefault_bits = 4096\\n' > c");
  const std::string init = "echo '{apiVersion: kubeadm.k8s.io/v1beta4, kind: ClusterConfiguration, ";
  for (const auto& [line, cause] : std::initializer_list<std::pair<std::string, std::string>>{
           {"openssl x509 -req -in r -key k -sha512", "signing with -sha512 is not simulated"},
           {"openssl req -new -nodes -config c -subj /CN=a", "default_bits is not simulated"},
           {"openssl req -x509 -key k -subj /CN=a -extensions v3_req", "v3_req of the default configuration is not"},
           {"openssl req -in r -subj /CN=b", "changing a request is not simulated"},
           {"openssl genpkey -algorithm RSA -pkeyopt rsa_keygen_pubexp:3", "pubexp:3 is not simulated"},
           {"openssl x509 -noout /etc/kubernetes/pki/ca.crt", "Extra option"},
           {"etcdutl snapshot restore db --bump-revision 9 --mark-compacted", "--mark-compacted are not simulated"},
           {"etcdutl snapshot restore db --name a --initial-cluster a=http://a,b=http://b", "several members is not"},
           {init + "encryptionAlgorithm: RSA-4096}' > f; kubeadm init --config f", "ECDSA-P256 is not simulated"},
           {init + "featureGates: {RootlessControlPlane: true}}' > f; kubeadm init --config f", "featureGates is not"},
           {"echo '{apiVersion: kubeproxy.config.k8s.io/v1alpha1, kind: KubeProxyConfiguration, mode: ipvs}' > f; "
            "kubeadm init --config f",
            "KubeProxyConfiguration is not simulated"}})
    world.expect(line, cause);
}

}  // namespace
}  // namespace kubeloop::kubelet_sim
