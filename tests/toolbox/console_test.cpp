// The console of a node: what its commands print, and what they do to the cluster.
#include "features/toolbox/console/machine.hpp"
#include "kubelet-sim/kubelet/requests/session.hpp"
#include "tests/kubelet-sim/kubelet_world.hpp"

namespace kubeloop::kubelet_sim {
namespace {

using doctest::Contains;

const std::string kWebManifest =
    "{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: c, image: nginx}]}}";

struct ConsoleWorld : KubeletWorld {
  ConsoleWorld() {
    run_for(1s);
    give_network();
  }
  // Runs a script on node-1 and returns its output and errors.
  doctest::String ssh(const std::string& script) {
    ChannelRequest wanted;
    wanted.has_output = true;
    const auto session =
        UserSession::exec(sim->machine("node-1")->system, {"bash", "-c", "exec 2>&1\n" + script}, wanted);
    REQUIRE(run_until(5min, [&] { return session->final_status().has_value(); }));
    std::string all;
    for (auto piece = session->take_output(); !piece.empty(); piece = session->take_output()) all += piece.printed;
    return all.c_str();
  }
  // Starts a pod that sees the node's files in /host.
  void start(const std::string& name, const std::string& script) {
    Json body = pod_body(name, "busybox", "node-1");
    body["spec"]["containers"][0]["command"] = {"sh", "-c", script};
    body["spec"]["containers"][0]["volumeMounts"][0] = {{"name", "host"}, {"mountPath", "/host"}};
    body["spec"]["volumes"][0] = {{"name", "host"}, {"hostPath", {{"path", "/"}}}};
    create_pod(body);
    REQUIRE(comes_to_run(name));
  }
  bool comes_to_run(const std::string& name) {
    return run_until(1min, [&] { return exists(name) && has_phase(name, "Running"); });
  }
  bool goes(const std::string& name) {
    return run_until(1min, [&] { return !exists(name); });
  }
  bool sends_heartbeats() {
    const Instant from = hub.loop.now();
    run_for(25s);
    return count_sent("PUT", "/leases/node-1", from) > 0;
  }
  int restarts(const std::string& name) { return pod(name)["status"]["containerStatuses"][0]["restartCount"]; }
};

TEST_CASE("a stopped kubelet is silent while its containers go on") {
  ConsoleWorld world;
  world.start("clock", "i=0; while sleep 1; do echo $((i += 1)); done");
  CHECK(world.ssh("systemctl status kubelet") == Contains("Active: active (running)"));
  CHECK(world.ssh("sudo systemctl stop kubelet; systemctl is-active kubelet; echo $?") == "inactive\n3\n");
  CHECK_FALSE(world.sends_heartbeats());
  CHECK(world.ssh("crictl logs $(crictl ps -q)") == Contains("\n25\n"));
  CHECK(world.ssh("systemctl disable kubelet; systemctl enable --now kubelet.service") == Contains("Created symlink"));
  CHECK(world.ssh("systemctl reenable kubelet 2>&1 | cut -d' ' -f1") == "Removed\nCreated\n");
  CHECK(world.ssh("/sbin/swapoff -a && /usr/sbin/sysctl -n net.ipv4.ip_forward && /bin/systemctl is-enabled kubelet") ==
        "1\nenabled\n");
  CHECK(world.ssh("echo echo own > /sbin/sysctl; chmod +x /sbin/sysctl; /sbin/sysctl") == "own\n");
  CHECK(world.ssh("stat -c %a /var/lib/kubelet/pki/kubelet-client-current.pem") == "600\n");
  CHECK(world.sends_heartbeats());
  CHECK(world.restarts("clock") == 0);
  CHECK(world.ssh("kill -9 1; pkill kubelet; for i in 1 10; do sleep $i; systemctl is-active kubelet; done") ==
        "activating\nactive\n");
  REQUIRE(world.sim->stop_node("node-1"));
  CHECK(world.ssh("service kubelet status") == Contains("inactive (dead)"));
  CHECK(world.ssh("systemctl status postfix; echo $?") == "Unit postfix.service could not be found.\n4\n");
}

TEST_CASE("the jobs of systemctl go on when their caller is killed") {
  ConsoleWorld world;
  world.ssh(R"(printf '[Service]\nExecStart=/bin/sleep 1d\n' > /etc/systemd/system/own.service; systemctl start own)");
  for (const std::string verb : {"restart", "stop", "start"}) {
    CAPTURE(verb);
    CHECK(world.ssh("timeout -s KILL 0.05 systemctl " + verb + " containerd kubelet own; echo $?") == Contains("137"));
    CHECK(world.ssh("sleep 1; systemctl is-active containerd kubelet own") ==
          (verb == "stop" ? "inactive\ninactive\ninactive\n" : "active\nactive\nactive\n"));
  }
}

TEST_CASE("a mistake in the kubelet's files silences the node, the journal names it, and a repair helps") {
  const std::string config = "/var/lib/kubelet/config.yaml", kubeconfig = "/etc/kubernetes/kubelet.conf";
  const std::string drop_in = "/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf";
  const std::array<std::string, 3> mistakes[] = {
      {config, "echo 'a: [' >>", "failed to decode: yaml"},
      {config, "printf '[%.0s' $(seq 5000) >", "failed to decode: yaml"},
      {config, "rm", "config.yaml: no such file or directory"},
      {config, "sed -i s/KubeletConf/Conf/", "no kind"},
      {config, "sed -i s/ca.crt/WRONG.crt/", "unable to load client CA file"},
      {config, "sed -i s/containerd.sock/docker.sock/", "docker.sock: connect"},
      {kubeconfig, "sed -i s/6443/6553/", "6553: connect: connection refused"},
      {kubeconfig, "echo 5 >", "invalid kubeconfig"},
      {"/var/lib/kubelet/kubeadm-flags.env", "sed -i s/node-ip/fast/", "unknown flag: --fast"},
      {drop_in, "sed -i s,usr/bin,usr/local/bin,", "status=203/EXEC"}};
  ConsoleWorld world;
  const std::string restart =
      "; systemctl daemon-reload; systemctl restart kubelet; journalctl -xeu kubelet -n 2 --no-pager";
  for (const auto& [file, change, message] : mistakes) {
    CHECK(world.ssh(fmt::format("cp {0} good; {1} {0}", file, change) + restart) == Contains(message.c_str()));
    CHECK_FALSE(world.sends_heartbeats());
    world.ssh("cp good " + file + (file == config ? "" : restart));  // systemd tries again by itself
    CHECK(world.sends_heartbeats());
  }
  CHECK(world.ssh("echo ExecStart=/none >>" + drop_in + "; systemctl restart kubelet") == Contains("daemon-reload"));
  CHECK(world.sends_heartbeats());
  CHECK(world.ssh("(sleep 1; systemctl stop containerd) & timeout 5 journalctl -fu containerd -n0 -o cat") ==
        "Stopped containerd.service - containerd container runtime.\n");
  CHECK(world.ssh("journalctl -u containerd --since '1 minute ago' | wc -l") == "1\n");
  CHECK(world.ssh("crictl ps") == Contains("code = Unavailable"));
  CHECK_FALSE(world.sends_heartbeats());
}

TEST_CASE("static pods follow the files in staticPodPath") {
  ConsoleWorld world;
  world.ssh("echo '" + kWebManifest + "' > /etc/kubernetes/manifests/web.yaml");
  CHECK(world.comes_to_run("web-node-1"));
  const Json uid = world.pod("web-node-1")["metadata"]["uid"];
  world.ssh("systemctl restart kubelet; sleep 20");
  CHECK(world.pod("web-node-1")["metadata"]["uid"] == uid);
  CHECK(world.ssh("sed -i s/nginx/httpd/ /etc/kubernetes/manifests/*; sleep 20; crictl ps -q | wc -l") == "1\n");
  CHECK(world.pod("web-node-1")["spec"]["containers"][0]["image"] == "httpd");
  world.ssh("mv /etc/kubernetes/manifests /etc/pods");
  CHECK(world.goes("web-node-1"));
  world.ssh("sed -i s,kubernetes/manifests,pods, /var/lib/kubelet/config.yaml; systemctl restart kubelet");
  CHECK(world.comes_to_run("web-node-1"));
  const auto journal = world.ssh(
      "cd /etc/pods; sed -i \"s/name: c/name: $(printf '\\377')/\" web.yaml; echo no > x; sleep 9; journalctl -p err");
  CHECK(journal == Contains("/etc/pods/x: not a single Pod"));
  CHECK(journal == Contains("web"));
  CHECK(world.goes("web-node-1"));
}

TEST_CASE("the manifests of a node's ConfigMap are files in its folder") {
  ConsoleWorld world;
  const std::string maps = "/api/v1/namespaces/kube-system/configmaps";
  Json map{{"metadata", {{"name", "m"}, {"labels", {{"kubeloop.dev/manifests-of", "node-1"}}}}}};
  map["data"]["web.yaml"] = kWebManifest;
  REQUIRE(world.hub.post(maps, map).code == 201);
  REQUIRE(world.comes_to_run("web-node-1"));
  const Json uid = world.pod("web-node-1")["metadata"]["uid"];
  CHECK(world.ssh("cd /etc/kubernetes/manifests; touch mine; sleep 9; ls") == "mine\nweb.yaml\n");
  CHECK(world.pod("web-node-1")["metadata"]["uid"] == uid);
  REQUIRE(world.hub.request("DELETE", maps + "/m").code == 200);
  CHECK(world.goes("web-node-1"));
  CHECK(world.ssh("ls /etc/kubernetes/manifests") == "mine\n");
}

TEST_CASE("crictl and /var/log show the containers of the node, and pods see the node's files") {
  ConsoleWorld world;
  world.start("p", "chroot /host systemctl is-active kubelet | tee /host/tmp/seen; sleep 20; echo late >&2; sleep 1d");
  CHECK(world.ssh("cat /tmp/seen; cut -d' ' -f2- /var/log/pods/default_p_*/c/0.log") == "active\nstdout F active\n");
  CHECK(world.ssh("timeout 30 tail -f /var/log/containers/p_default_c-*.log") == Contains("stderr F late\n"));
  CHECK(world.ssh("crictl pods --name p") == Contains("Ready   p      default"));
  CHECK(world.ssh("mv /usr/bin/crictl /usr/local/bin; crictl images") == Contains("docker.io/library/busybox "));
  CHECK(world.ssh("echo hostname | crictl exec -i $(crictl ps -q --name c) sh") == "p\n");
  CHECK(world.ssh("id=$(crictl ps -q); timeout 1 crictl exec $id sleep 77; crictl exec $id ps | grep -c 77") == "0\n");
  CHECK(world.ssh("crictl logs xyz") == Contains("not found"));
  CHECK(world.ssh("crictl rm $(crictl ps -q)") == Contains("please stop it first"));
  CHECK(world.ssh("crictl inspect $(crictl stop $(crictl ps -q)); sleep 20") == Contains("\"exitCode\": 137"));
  CHECK(world.restarts("p") == 1);
  CHECK(world.ssh("crictl rm $(crictl ps -q --state exited) >/dev/null; ls /var/log/pods/*/c") == "1.log\n");
  const std::string log = world.hub.get(api::kPods.path("default", "p") + "/log?previous=true").body;
  CHECK(log.starts_with("unable to retrieve container logs for containerd://"));
}

}  // namespace
}  // namespace kubeloop::kubelet_sim
