// What the tasks of kubernetes.io do on a node: the kubelet's configuration and certificates, /proc, logs, iptables.
#include "features/toolbox/console/kubelet_settings.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "tests/toolbox/node_shell.hpp"
#include "tests/toolbox/setup_world.hpp"

namespace kubeloop::kubelet_sim {
namespace {

using doctest::Contains;

std::string restart_with(const std::string& flags) {
  return fmt::format("echo 'KUBELET_EXTRA_ARGS={}' > /etc/default/kubelet; systemctl restart kubelet; sleep 1; ",
                     flags);
}

struct AdministeredNode : NodeShell {
  AdministeredNode() { give_kubeconfig(); }
  doctest::String journal_with(const std::string& flags) { return run(restart_with(flags) + "journalctl -n 4"); }
  doctest::String configz(const std::string& filter) {
    return run("curl -sk https://localhost:10250/configz | jq -c '.kubeletconfig | " + filter + "'");
  }
  void run_web(const std::string& cpu = "") {
    Json body = pod_body("web", "nginx", "node-1");
    if (!cpu.empty()) body["spec"]["containers"][0]["resources"]["limits"] = {{"cpu", cpu}, {"memory", "100Mi"}};
    create_pod(body);
    REQUIRE(run_until(1min, [&] { return has_phase("web", "Running"); }));
  }
};

const std::string kOpenKubelet = "--anonymous-auth --authorization-mode=AlwaysAllow ";

TEST_CASE("drop-in files override the kubelet's configuration in the order of their names, and flags override both") {
  AdministeredNode node;
  CHECK(node.journal_with("--config-dir=/etc/k.d") == Contains("lstat /etc/k.d: no such file or directory"));
  node.run(R"(mkdir /etc/k.d; cd /etc/k.d; head='apiVersion: kubelet.config.k8s.io/v1beta1, kind: KubeletConfiguration'
    echo "{$head, maxPods: 20, clusterDNS: [10.0.0.1], featureGates: {EventedPLEG: true}}" > 10-a.conf
    echo "{$head, maxPods: 30, hairpinMode: none}" > 20-b.conf; echo "{$head, maxPods: 40}" > 30-c.yaml)");
  node.run(restart_with(kOpenKubelet + "--config-dir=/etc/k.d --hairpin-mode=hairpin-veth --pod-max-pids=7 " +
                        "--feature-gates=NodeSwap=true"));
  CHECK(node.configz("[.maxPods, .clusterDNS, .hairpinMode, .podPidsLimit, .cgroupDriver, .registryBurst]") ==
        "[30,[\"10.0.0.1\"],\"hairpin-veth\",7,\"systemd\",10]\n");
  CHECK(node.configz(".featureGates") == "{\"EventedPLEG\":true,\"NodeSwap\":true}\n");
  CHECK(node.run("curl -sk https://localhost:10250/metrics | grep EventedPLEG") ==
        "kubernetes_feature_enabled{name=\"EventedPLEG\",stage=\"ALPHA\"} 1\n");
  CHECK(node.run("sleep 15; k get node node-1 -o jsonpath='{.status.capacity.pods}'") == "30");
  node.run("echo 'maxPods: 50' > /etc/k.d/40-d.conf");
  CHECK(node.journal_with("--config-dir=/etc/k.d") == Contains("dropin file, path: /etc/k.d/40-d.conf"));
}

TEST_CASE("the kubelet refuses an unknown feature gate, and names one that has no effect") {
  AdministeredNode node;
  CHECK(node.journal_with("--feature-gates=Nope=true") == Contains("unrecognized feature gate: Nope"));
  CHECK(node.journal_with("--feature-gates=NodeSwap=false") == Contains("NodeSwap=false is not simulated"));
}

TEST_CASE("a relative path in the kubelet's file starts at its directory") {
  AdministeredNode node;
  node.run("sed -i 's,/etc/kubernetes/manifests,own,' /var/lib/kubelet/config.yaml; " + restart_with(kOpenKubelet));
  CHECK(node.configz(".staticPodPath") == "\"/var/lib/kubelet/own\"\n");
}

TEST_CASE("the grace period of critical pods must fit into that of the shutdown") {
  const auto error = [](const char* whole) {
    return kubelet_value_error({{"shutdownGracePeriod", whole}, {"shutdownGracePeriodCriticalPods", "90s"}}, {});
  };
  CHECK(error("30s").ends_with("shutdownGracePeriodCriticalPods {1m30s} must be <= shutdownGracePeriod {30s}"));
  CHECK(error("1m30s") == "");
}

TEST_CASE("reserved CPUs replace the other reservations, and the static policy records exclusive CPUs") {
  AdministeredNode node;
  const std::string state = "cat /var/lib/kubelet/cpu_manager_state", policy = "--cpu-manager-policy=static ";
  CHECK(node.journal_with("--reserved-cpus=3-4") == Contains("3-4 is not a subset of online-cpus: 0-3"));
  node.run(restart_with("--reserved-cpus=0,2 --kube-reserved=cpu=500m"));
  CHECK(node.run("sleep 15; nproc; k get node node-1 -o jsonpath='{.status.allocatable.cpu}'") == "4\n2");
  CHECK(node.journal_with(policy) == Contains("to be greater than zero"));
  CHECK(node.journal_with(policy + "--reserved-cpus=1") == Contains("differs from state checkpoint policy"));
  node.run("rm /var/lib/kubelet/cpu_manager_state; systemctl restart kubelet; sleep 15");
  CHECK(node.run(state) == R"({"policyName":"static","defaultCpuSet":"0-3","checksum":611748604})");
  node.run_web("2");
  CHECK(node.run("sleep 2; " + state + " | jq -c '[.defaultCpuSet, .entries[][]]'") == "[\"1,3\",\"0,2\"]\n");
  CHECK(node.run("k delete pod web --now >/dev/null; sleep 9; " + state + " | jq .checksum") == "611748604\n");
  CHECK(node.run("sed -i s/0-3/0-2/ /var/lib/kubelet/cpu_manager_state; systemctl restart kubelet; journalctl -n 3") ==
        Contains("checkpoint is corrupted"));
}

TEST_CASE("the kubelet runs the pod behind --manifest-url") {
  AdministeredNode node;
  node.run_web();
  const std::string url = "http://" + node.pod("web")["status"]["podIP"].get<std::string>() + "/own.yaml";
  CHECK(node.journal_with("--manifest-url=" + url) == Contains("404 Not Found"));
  node.run(
      "k run own --image=httpd --dry-run=client -o yaml > /proc/$(pgrep -o nginx)/root/usr/share/nginx/html/own.yaml; "
      "sleep 40");
  REQUIRE(node.has_phase("own-node-1", "Running"));
  CHECK(node.pod("own-node-1")["metadata"]["annotations"]["kubernetes.io/config.source"] == "http");
  CHECK(node.journal_with("--manifest-url=https://example.com/web.yaml") == Contains("are not simulated"));
  CHECK(node.run(restart_with("") + "sleep 40; crictl ps -q --name own") == "");
}

TEST_CASE("a node's /proc and pgrep have the processes of the node and of its containers") {
  AdministeredNode node;
  node.run_web();
  CHECK(node.run(R"sh(tr \\0 ' ' < /proc/"$(pgrep kubelet)"/cmdline)sh") == Contains("/usr/bin/kubelet --bootstrap"));
  CHECK(node.run("p=$(pgrep -o nginx); grep -c \"^Pid:.$p$\" /proc/$p/status; ls /proc/$p/root/etc/nginx/conf.d") ==
        "1\ndefault.conf\n");
  CHECK(node.run("sleep 9 & sleep 1; cat /proc/$!/comm; wait; test -e /proc/$!; echo $?") == "sleep\n1\n");
  node.run("modprobe dummy; ls /proc/1");
  const Json saved = node.sim->machine("node-1")->saved(false)["root"]["entries"]["proc"]["entries"];
  CHECK(saved.contains("modules"));
  CHECK_FALSE(saved.contains("1"));
  CHECK(node.run("cat /proc/1/comm; pkill -o nginx; sleep 20; crictl ps -aq | wc -l") == "init\n2\n");
}

TEST_CASE("syslog has the journal and the kernel's log, and grows while it is read") {
  NodeShell node;
  CHECK(node.run("head -1 /var/log/syslog") == Contains("node-1 kernel: [0] Linux version"));
  CHECK(node.run("(sleep 1; systemctl stop kubelet) & timeout 3 tail -fn0 /var/log/syslog") ==
        Contains("node-1 systemd[1]: Stopped kubelet.service"));
}

// The names of the chains are those of real clusters.
TEST_CASE("iptables shows the rules of Services") {
  AdministeredNode node;
  node.run(R"(k create service nodeport web --tcp 80:8080 --node-port 30080; k create service clusterip none --tcp 81
    echo '{apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, addressType: IPv4,
      metadata: {name: web, labels: {kubernetes.io/service-name: web}}, ports: [{name: 80-8080, port: 8080}],
      endpoints: [{addresses: [10.1.0.1]}, {addresses: [10.1.0.2]}, {addresses: [10.1.0.3]},
        {addresses: [10.1.0.4], conditions: {ready: false}}]}' | k apply -f -; sleep 1)");
  CHECK(node.run("iptables-save | grep 'kubernetes:https cluster IP'") ==
        "-A KUBE-SERVICES -d 10.96.0.1/32 -p tcp -m comment --comment \"default/kubernetes:https cluster IP\" -m tcp "
        "--dport 443 -j KUBE-SVC-NPX46M4PTMTKRN6Y\n");
  CHECK(node.run("iptables-save | grep -o 'probability [0-9.]*'") ==
        "probability 0.33333333349\nprobability 0.50000000000\n");
  CHECK(node.run("iptables -t nat -S | grep -o '10.1.0.[0-9]:8080$' | sort") ==
        "10.1.0.1:8080\n10.1.0.2:8080\n10.1.0.3:8080\n");
  CHECK(node.run("iptables -t nat -nL KUBE-NODEPORTS") == Contains("/* default/web:80-8080 */ tcp dpt:30080"));
  CHECK(node.run("iptables-save -t filter") == Contains("none:81 has no endpoints\" -m tcp --dport 81 -j REJECT"));
  CHECK(node.run("iptables -A INPUT -j DROP") == Contains("not simulated"));
}

TEST_CASE("systemctl loads kernel settings from their files, and reverts a unit") {
  SetupWorld world;
  world.expect("echo vm.swappiness=7 > /etc/sysctl.d/a.conf; systemctl restart systemd-sysctl && sysctl vm.swappiness",
               "vm.swappiness = 7");
  world.expect("echo sctp > /etc/modules-load.d/a.conf; systemctl restart systemd-modules-load && lsmod", "\nsctp ");
  world.expect("echo 'profile mine { file, }' > /etc/apparmor.d/a; systemctl reload apparmor && aa-status", " mine\n");
  world.expect("systemctl reload kubelet", "is not simulated");
  world.expect(
      "cd /etc/systemd/system; mkdir -p kubelet.service.d; echo '# mine' > kubelet.service.d/a.conf;"
      "systemctl daemon-reload; systemctl revert kubelet && systemctl status kubelet | grep -c /a.conf",
      "Removed \"/etc/systemd/system/kubelet.service.d\".\n0\n");
}

TEST_CASE("root's home is closed to other users") {
  SetupWorld world;
  CHECK(world.on("controlplane", "stat -c %a /root") == "700\n");
}

TEST_CASE("shred overwrites a file, and can remove it") {
  SetupWorld world;
  CHECK(world.on("controlplane", "echo a > f; shred -zx f; xxd -p f; shred -u f; shred f; echo $?") ==
        "0000\nshred: f: failed to open for writing: No such file or directory\n1\n");
}

TEST_CASE("update-ca-certificates makes the node's clients trust a CA") {
  SetupWorld world;
  world.run_for(10s);
  const std::string curl = "curl -s https://127.0.0.1:6443/version >/dev/null; echo $?";
  CHECK(world.on("controlplane", curl) == "60\n");
  world.expect("cp /etc/kubernetes/pki/ca.crt /usr/local/share/ca-certificates/; update-ca-certificates", "1 added");
  CHECK(world.on("controlplane", curl) == "0\n");
  world.expect("update-ca-certificates", "0 added");
}

TEST_CASE("kubeadm writes certificate requests with their keys") {
  SetupWorld world;
  world.expect("kubeadm certs generate-csr", "file already exists: key or CSR /etc/kubernetes/pki/apiserver");
  world.expect("kubeadm certs generate-csr --cert-dir /tmp/pki --kubeconfig-dir /tmp", "  etcd/peer\n");
  world.expect("openssl req -in /tmp/pki/apiserver.csr -noout -text", "DNS:kubernetes.default.svc");
  world.expect("openssl req -in /tmp/kubelet.conf.csr -noout -subject", "system:node:controlplane");
  CHECK(world.on("controlplane", "grep -o '[a-z-]*-data' /tmp/admin.conf") == "client-key-data\n");
}

struct CertifiedWorld : SetupWorld {
  CertifiedWorld() {
    REQUIRE(run_until(1min, [&] { return plane().trust.has_value(); }));
  }
  ControlPlane& plane() { return *sim->machine("controlplane")->system->kernel.control_plane; }
  // Gives node-1 a client certificate for so long.
  void certify(Duration lifetime, const std::string& flags) {
    const auto own = crypto::make_client_certificate(plane().plan.ca, "system:node:node-1", {"system:nodes"},
                                                     crypto::Validity(hub.loop.wall(), lifetime));
    on("node-1", fmt::format("echo '{}{}' > {}; {}", own->certificate_pem, own->key_pem, kRotatedClientFile,
                             restart_with(flags)));
  }
  Json requests() { return hub.get(kPath).json()["items"]; }
  const std::string kPath = "/apis/certificates.k8s.io/v1/certificatesigningrequests";
};

TEST_CASE("the kubelet renews its client certificate before it expires, unless rotation is off") {
  CertifiedWorld world;
  world.certify(100s, "");
  world.run_for(60s);
  CHECK(world.requests().empty());
  world.run_for(30s);
  const Json request = world.requests().at(0);
  CHECK(request["spec"]["signerName"] == "kubernetes.io/kube-apiserver-client-kubelet");
  const auto issued = crypto::sign_request(world.plane().plan.ca,
                                           crypto::base64_decode(request["spec"]["request"].get<std::string>()).value(),
                                           {"client auth"}, crypto::Validity(world.hub.loop.wall()), "1");
  Json signing;
  signing["status"]["certificate"] = crypto::base64_encode(issued.value());
  world.hub.patch(world.kPath + "/" + request["metadata"]["name"].get<std::string>() + "/status", signing);
  world.run_for(20s);
  CHECK(world.sim->is_node_running("node-1"));
  world.expect(fmt::format("readlink {}", kRotatedClientFile), "pki/kubelet-client-20", "node-1");

  world.certify(20s, "--rotate-certificates=false");
  CHECK(world.sim->is_node_running("node-1"));
  world.run_for(25s);
  CHECK(world.requests().size() == 1);
  CHECK_FALSE(world.sim->is_node_running("node-1"));
  world.expect("journalctl -u kubelet", "certificate has expired", "node-1");
}

TEST_CASE("kubelets and kubectl trust an API server with a new CA once their files have that CA") {
  CertifiedWorld world;
  world.on("controlplane", R"(cd /etc/kubernetes/pki; cp ca.crt old.crt
    openssl req -x509 -newkey ec -nodes -keyout ca.key -subj /CN=new -out new.crt; cat new.crt old.crt > ca.crt
    kubeadm certs renew apiserver; crictl stop $(crictl ps -q --name kube-apiserver); sleep 15)");
  CHECK_FALSE(world.sim->is_node_running("node-1"));
  world.expect("journalctl -u kubelet", "certificate signed by unknown authority", "node-1");
  world.expect("kubectl get --raw /version", "certificate signed by unknown authority");
  world.expect("kubectl get --raw /version --certificate-authority /etc/kubernetes/pki/new.crt", "gitVersion");
  world.on("controlplane", "scp /etc/kubernetes/pki/ca.crt node-1:/etc/kubernetes/pki/; sleep 1");
  CHECK_FALSE(world.sim->is_node_running("node-1"));
  world.on("node-1", restart_with(""));
  CHECK(world.sim->is_node_running("node-1"));
}

}  // namespace
}  // namespace kubeloop::kubelet_sim
