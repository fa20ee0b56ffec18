// What people type on a node without thinking: port-forward, visudo, help, man and small tools, and what they are told
// when something is missing.
#include "tests/toolbox/node_shell.hpp"

namespace kubeloop::kubelet_sim {
namespace {

using doctest::Contains;

// The pod web on node-2 serves nginx's page at port 80 and a large file at 9090. Nothing may connect to it.
void create_forwarded_pod(NodeShell& node) {
  node.give_kubeconfig();
  REQUIRE(node.run(R"(k apply -f - >/dev/null <<'END'
apiVersion: v1
kind: Pod
metadata: {name: web, labels: {app: web}}
spec:
  nodeName: node-2
  containers:
  - {name: nginx, image: nginx, ports: [{name: http, containerPort: 80}]}
  - {name: files, image: busybox, command: [sh, -c, 'yes | head -c 500000 > /tmp/big; httpd -f -p 9090 -h /tmp']}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  selector: {app: web}
  ports: [{name: www, port: 8000, targetPort: http}, {name: files, port: 9000, targetPort: 9090}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: closed}
spec: {podSelector: {}}
END
k create deploy web --image nginx; k wait --for condition=Ready pod/web)") == Contains("condition met"));
}

TEST_CASE("port-forward reaches a pod by itself, its Service or its Deployment") {
  NodeShell node;
  create_forwarded_pod(node);
  const auto forwarded = [&](const std::string& arguments, const std::string& commands) {
    return node.run("k port-forward " + arguments + " >/tmp/log & sleep 1\n" + commands + "\nkill %1; wait");
  };
  const std::string title = "curl -s localhost:8080 | grep -o '<title>[A-Za-z]*'";
  for (const char* arguments : {"web 8080:80", "pod/web 8080:http", "deploy/web 8080:80", "svc/web 8080:www"}) {
    CAPTURE(arguments);
    CHECK(forwarded(arguments, title) == "<title>Welcome\n");
  }
  CHECK(forwarded("svc/web 8080:8000 files", "curl -s localhost:9000/big | wc -c; cat /tmp/log") ==
        "500000\nForwarding from 127.0.0.1:8080 -> 80\nForwarding from [::1]:8080 -> 80\n"
        "Forwarding from 127.0.0.1:9000 -> 9090\nForwarding from [::1]:9000 -> 9090\nHandling connection for 9000\n");
  CHECK(forwarded("web :80", "curl -sI localhost:$(grep -om1 ':[0-9]*' /tmp/log | cut -c2-)") == Contains(" 200 OK"));
  const std::string from_outside = "ssh node-2 curl -so /dev/null node-1:8080; echo $?";
  CHECK(forwarded("web 8080:80", from_outside) == "7\n");
  CHECK(forwarded("web 8080:80 --address 0.0.0.0", from_outside) == "0\n");
  CHECK(forwarded("web 8080:80", "k port-forward web 8080:80") == Contains("address already in use"));
  CHECK(node.run("curl -s localhost:8080 2>/dev/null; echo $?") == "7\n");
}

TEST_CASE("port-forward needs the permission, a known port and a pod that listens") {
  NodeShell node;
  create_forwarded_pod(node);
  CHECK(node.run("k port-forward svc/web 80") == "error: Service web does not have a service port 80\n");
  CHECK(node.run("k port-forward web dns") == "error: Pod 'web' does not have a named port 'dns'\n");
  CHECK(node.run("k port-forward web 70000:80") == "error: error parsing local port '70000'\n");
  CHECK(node.run("k run late --image nginx; k port-forward late 80") == Contains("Current status=Pending"));
  node.run("k create role r --verb get --resource pods; k create rolebinding r --role r --user jane");
  CHECK(node.run("k port-forward web 80 --as jane") == Contains("cannot create resource \"pods/portforward\""));
  node.run("k create role f --verb create --resource pods/portforward; k create rolebinding f --role f --user jane");
  CHECK(node.run("timeout 1 k port-forward web 80 --as jane") == Contains("Forwarding from"));
  CHECK(node.run("k port-forward web 81 & sleep 1; curl -s localhost:81; wait $!; echo $?") ==
        Contains("connection refused\nerror: lost connection to pod\n1\n"));
  CHECK(node.run("k port-forward web 80 & sleep 1; k delete pod web --now; curl -s localhost; wait $!; echo $?") ==
        Contains("failed to find sandbox\nerror: lost connection to pod\n1\n"));
}

TEST_CASE("port-forward at a prompt goes to the background and back") {
  NodeShell node;
  create_forwarded_pod(node);
  node.open_terminal();
  CHECK(node.type("k port-forward web 8080:80\r") == Contains("press Ctrl-C, and type `!! &`"));
  node.type("\x03");
  CHECK(node.type("!! &\r") == Contains("\n[1] "));
  node.type("sleep 9\r");
  node.type("\x03");
  CHECK(node.type("curl -sI localhost:8080\r") == Contains(" 200 OK"));
  node.type("kill %%\r");
  CHECK(node.type("k port-forward web 8080:80 &\r") == Contains("\n[1] "));
  CHECK(node.type("fg\r") == "fg\nkubectl port-forward web 8080:80\n");
  node.type("\x03");
  CHECK(node.type("jobs; fg\r") == "jobs; fg\nbash: fg: current: no such job\nroot@node-1:~# ");
}

TEST_CASE("visudo accepts and rejects what that of sudo 1.9.13 does") {
  NodeShell node;
  const auto checked = [&](const std::string& line) { return node.run("visudo -cf - <<'END'\n" + line + "\nEND"); };
  for (const char* line :
       {"jane ALL=(root) NOPASSWD:SETENV: /usr/bin/systemctl restart kubelet, \\\n /usr/bin/journalctl -u *",
        "%ops, #7 ALL=(ALL:ALL) /usr/bin/cat ^/var/log/[a-z]+$, !/bin/su # no", "jane ALL=(:ops) sudoedit /etc/hosts",
        "Defaults:jane !requiretty, secure_path=\"/bin:/sbin\"", "Cmnd_Alias A = /bin/ls : B = /bin/cat"}) {
    CHECK(checked(line) == "stdin: parsed OK\n");
  }
  for (const char* line :
       {"jane ALL=(ALL) NOPASSWD ALL", "jane ALL=(ALL) NOPASWD: ALL", "jane (ALL) ALL", "jane ALL=(ALL) /bin/ls,",
        "Cmnd_Alias lower = /bin/ls", "Defaults", "jane ALL=(ALL:) ALL"}) {
    CAPTURE(line);
    CHECK(checked(line) == Contains("syntax error"));
  }
  CHECK(checked("\njane ALL=systemctl") == Contains("stdin:2:19: expected a fully-qualified path name"));
}

TEST_CASE("visudo saves only a valid file") {
  NodeShell node;
  node.run("useradd jane");
  CHECK(node.run("echo 'jane ALL=(ALL ALL' | EDITOR='tee -a' visudo") == Contains("/etc/sudoers:4:15: syntax error"));
  CHECK(node.run("grep -c jane /etc/sudoers*") == Contains("/etc/sudoers:0\n"));
  node.run("echo 'jane ALL=(ALL) ALL' | EDITOR=tee visudo -f /etc/sudoers.d/jane");
  CHECK(node.run("visudo -c; su jane -c 'sudo whoami'") ==
        "/etc/sudoers: parsed OK\n/etc/sudoers.d/jane: parsed OK\nroot\n");
  CHECK(node.run("su jane -c visudo") == "visudo: /etc/sudoers: Permission denied\n");
  CHECK(node.run("chmod 644 /etc/sudoers.d/jane; visudo -c") == Contains("jane: bad permissions, should be mode 0440"));
}

TEST_CASE("a node's /proc and small tools agree with free and nproc") {
  NodeShell node;
  CHECK(node.run("awk '/MemTotal/ {print $2}' /proc/meminfo") == node.run("free | awk '/Mem/ {print $2}'"));
  CHECK(node.run("fallocate -l 1M /swap; swapon /swap; grep SwapTotal /proc/meminfo") ==
        "SwapTotal:          1024 kB\n");
  CHECK(node.run("grep -c ^processor /proc/cpuinfo") == node.run("nproc"));
  CHECK(node.run("lscpu | awk '/^CPU/ {print $2}'") == node.run("nproc"));
  CHECK(node.run("arch; lsb_release -cs; A=1 envsubst <<< 'x$A'") == "x86_64\nbookworm\nx1\n");
  CHECK(node.run("hostnamectl") == Contains("Static hostname: node-1\n"));
  CHECK(node.run("printf 'a,bb\\nccc,d\\n' | column -t -s,") == "a    bb\nccc  d\n");
  CHECK(node.run("mkdir -p /t/a/b; touch /t/a/b/c /t/z; tree -L 2 /t") ==
        "/t\n├── a\n│   └── b\n└── z\n\n3 directories, 1 file\n");
}

TEST_CASE("help lists the programs that work, and man describes them") {
  NodeShell node;
  CHECK(node.run("help | grep '^  ' | grep -ow -e crictl -e visudo -e sed -e lsblk -e kubeloop-strict") ==
        "crictl\nvisudo\nsed\n");
  CHECK(node.run("man 1 grep") == Contains("--ignore-case"));
  CHECK(node.run("man kubectl port-forward") == Contains("--address"));
  CHECK(node.run("help cd") == Contains("Usage: cd"));
  CHECK(node.run("man sudoers; echo $?") == Contains("https://manpages.debian.org/sudoers\n16\n"));
}

TEST_CASE("a refusal names a way that works in this shell") {
  NodeShell node;
  node.give_kubeconfig();
  const std::string url = "https://k8s.io/examples/application/deployment.yaml";
  const std::string advice = "\n  " + url + "\nThen type `cat > FILE`, paste";
  CHECK(node.run("k apply -f " + url) == Contains(advice.c_str()));
  CHECK(node.run("k delete -i pod x") == Contains("`kubectl help delete` lists what is"));
  CHECK(node.run("taskset 1 true") == Contains("`help` lists the programs"));
  CHECK(node.run("tmux") == "bash: line 2: tmux: command not found\n");
  node.open_terminal();
  CHECK(node.type("tmux\r") == Contains("command not found\nkubeloop: Run a command in the background"));
  CHECK(node.type("curl -sO " + url + "\r") == Contains(advice.c_str()));
}

}  // namespace
}  // namespace kubeloop::kubelet_sim
