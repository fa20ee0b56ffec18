// The options of a node's tools that no program of the testing machine can judge.
#include "tests/toolbox/node_shell.hpp"

namespace kubeloop::kubelet_sim {
namespace {

using doctest::Contains;

TEST_CASE("crictl pulls, filters and inspects") {
  NodeShell node;
  Json body = node.pod_body("p", "busybox:1.36", "node-1");
  body["spec"]["containers"][0]["command"] = {"sh", "-c", "echo early; sleep 60; echo late; sleep 1d"};
  node.create_pod(body);
  node.run_for(70s);
  CHECK(node.run("crictl pull redis:7") == Contains("Image is up to date for sha256:"));
  CHECK(node.run("crictl images redis | awk 'NR > 1 {print $1, $2}'") == "docker.io/library/redis 7\n");
  CHECK(node.run("crictl images --digests redis:6 | xargs") == "IMAGE TAG DIGEST IMAGE ID SIZE\n");
  CHECK(node.run("crictl inspecti redis:7 | jq -r '.status.repoTags[]'") == "docker.io/library/redis:7\n");
  CHECK(node.run("crictl pull ngnix >/dev/null 2>&1; echo $?; crictl images -q ngnix") == "1\n");
  CHECK(node.run("crictl ps -q --image redis; crictl ps -q --image busybox -n 5 | wc -l") == "1\n");
  CHECK(node.run("crictl stats | awk 'NR > 1 {print $2}'") == "c\n");
  CHECK(node.run("crictl inspectp $(crictl pods -q) | jq -r .status.metadata.name") == "p\n");
  CHECK(node.run("ps -o user= -p $(crictl inspect -o go-template --template '{{.info.pid}}' $(crictl ps -q))") ==
        "root\n");
  CHECK(node.run("crictl inspect -o go-template --template '{{json .}}' $(crictl ps -q)") == Contains("not simulated"));
  CHECK(node.run("crictl logs --since 30s $(crictl ps -q)") == "late\n");
  CHECK(node.run("crictl logs -t $(crictl ps -q) | grep -c '^20.*Z [el]'") == "2\n");
  CHECK(node.run("crictl logs -p $(crictl ps -q)") == Contains("not found"));
  CHECK(node.run("crictl stop $(crictl ps -q) >/dev/null; sleep 20; crictl logs -p $(crictl ps -q)") ==
        "early\nlate\n");
  CHECK(node.run("crictl rm -a >/dev/null 2>&1; crictl ps -aq | wc -l") == "1\n");
}

TEST_CASE("journalctl and systemctl select what their options say") {
  NodeShell node;
  node.run("sleep 120; systemctl restart kubelet; sleep 1");
  CHECK(node.run("journalctl -b -u 'kube*' -t systemd -g '^stop+ed' -o cat | cut -d' ' -f1-2") ==
        "Stopped kubelet.service\n");
  CHECK(node.run("journalctl -q -g Stopped --until '1 min ago'") == "");
  CHECK(node.run("journalctl -n1 -t systemd -o short-iso --no-hostname _SYSTEMD_UNIT=kubelet.service") ==
        Contains("+00:00 systemd[1]: "));
  CHECK(node.run("systemctl status -n0 kubelet | grep -c 'systemd.1'") == "0\n");
  CHECK(node.run("systemctl stop kubelet; systemctl try-restart kubelet; systemctl is-active kubelet") == "inactive\n");
  CHECK(node.run("systemctl edit kubelet; echo $?") ==
        "kubeloop: `systemctl edit kubelet` is not simulated\nEdit the unit or a drop-in in /etc/systemd/system with "
        "`vi`, then use `systemctl daemon-reload` and `restart`.\n1\n");
}

TEST_CASE("processes are selected by options, and a refused option does not end the shell") {
  NodeShell node;
  CHECK(node.run("sleep 71 & sleep 72 & sleep 1; pgrep -na sleep | cut -d' ' -f2-; pkill -KILL -of ^sleep; "
                 "wait %1; echo $?; pgrep -c -u nobody; pkill --signal HUP sleep; wait $!; echo $?") ==
        "sleep 72\n137\n0\n129\n");
  CHECK(node.run("{ cd -Z; kill -NOPE 1; ulimit -a; } 2>/dev/null; echo $?; ulimit -n") == "2\n1048576\n");
  CHECK(node.run("stat -fc %T /sys/fs/cgroup/; df -PT / | head -1 | xargs") ==
        "cgroup2fs\nFilesystem Type 1024-blocks Used Available Capacity Mounted on\n");
  CHECK(node.run("echo a > f; touch -d @5 f; scp -p f node-2:; ssh node-2 -q stat -c %Y f") == "5\n");
}

}  // namespace
}  // namespace kubeloop::kubelet_sim
