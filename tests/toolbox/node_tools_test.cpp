// The tools of a node: logins, accounts, the network, the kernel, and units.
#include "libs/api/codec/yaml.hpp"
#include "tests/toolbox/node_shell.hpp"

namespace kubeloop::kubelet_sim {
namespace {

using doctest::Contains;

TEST_CASE("ssh and scp reach other nodes") {
  NodeShell node;
  CHECK(node.run("ssh -o StrictHostKeyChecking=no root@node-2 'hostname; exit 3'; echo $?") == "node-2\n3\n");
  CHECK(node.run("echo piped | ssh $(ssh node-2 hostname -I) sudo cat") == "piped\n");
  CHECK(node.run("ssh nope; echo $?") == "ssh: Could not resolve hostname nope: Name or service not known\n255\n");
  CHECK(node.run("ssh jane@node-2 true") == "jane@node-2: Permission denied (publickey).\n");
  CHECK(node.run("mkdir -p d/e; echo x > d/e/f.txt; scp -r d node-2:; scp 'node-2:d/e/*.txt' /tmp; cat /tmp/f.txt") ==
        "x\n");
  CHECK(node.run("scp d node-2:/tmp; scp -r d d/e") ==
        "scp: /root/d: not a regular file\nscp: /root/d: cannot be copied into itself\n");
  CHECK(node.run("timeout 1 ssh node-2 sleep 99; sleep 1; ssh node-2 pgrep sleep; echo $?") == "1\n");
}

TEST_CASE("sudo allows only the commands of a user's rules") {
  NodeShell node;
  node.run(
      "groupadd ops; useradd -G ops kim; cd /etc/sudoers.d; echo 'kim ALL=(ALL) ALL' > skipped.conf; "
      "printf '%s\\n' 'Cmnd_Alias IDS = /bin/id -*, /usr/bin/whoami' '%ops ALL = NOPASSWD: IDS, !/usr/bin/id -g' > "
      "ops");
  CHECK(node.run("su kim -c 'sudo id -u; sudo whoami'") == "0\nroot\n");
  for (const std::string refused : {"id -g", "id", "hostname", "-i", "-u nobody whoami"})
    CHECK(node.run("su kim -c 'sudo " + refused + "'") == Contains("Sorry, user kim is not allowed"));
  CHECK(node.run("sudo -l -U kim") == Contains("    (root) NOPASSWD: /usr/bin/whoami\n"));
  node.run(
      "printf '%s\\n' 'Defaults:kim,ann !env_reset,setenv' 'Defaults:ann insults' 'Defaults!/bin/ls noexec' "
      "'kim ALL = NOPASSWD:SETENV: /bin/ls, PASSWD: /bin/df' > /etc/sudoers.d/tags");
  for (const char* listed : {" !env_reset, setenv\n\nRunas and Command-specific defaults for kim:\n    Defaults!",
                             ") SETENV: NOPASSWD: /bin/ls\n", ") SETENV: PASSWD: /bin/df\n"})
    CHECK(node.run("sudo -l -U kim") == Contains(listed));
  node.run("cd /etc/sudoers.d; rm tags; echo 'kim ALL = NOPASSWD: /usr/bin/echo ^go (a|b)$' > regex");
  CHECK(node.run("su kim -c 'sudo echo go b; sudo echo go b c'") == Contains("go b\nSorry, user kim is not allowed"));
  node.run("echo 'kim ALL = NOPASSWD: /usr/bin/echo ^a{1,2}$, /usr/bin/echo c' > /etc/sudoers.d/regex");
  CHECK(node.run("su kim -c 'sudo echo aa; sudo echo c; sudo echo aaa'") == Contains("aa\nc\nSorry, user kim"));
  CHECK(node.run("echo 'kim ALL = NOPASWD: ALL' > /etc/sudoers.d/typo; su kim -c 'sudo hostname'") ==
        Contains("syntax error at NOPASWD\nSorry, user kim"));
  CHECK(node.run("usermod -rG ops kim; id -Gn kim; gpasswd -a kim ops; id -Gn kim") ==
        "kim\nAdding user kim to group ops\nkim ops\n");
}

TEST_CASE("sudoers names users by ID or alias") {
  NodeShell node;
  node.run(
      "useradd -u 1500 kim; printf '%s\\n' 'Runas_Alias SUPER = root, nobody # not #1' "
      "'#1500 ALL = (#0:#0) /usr/bin/whoami, (SUPER:SUPER) /usr/bin/id' > /etc/sudoers.d/kim");
  CHECK(node.run("su kim -c 'sudo whoami'") == "root\n");
  CHECK(node.run("su kim -c 'sudo -u nobody whoami'") == Contains("is not allowed"));
  CHECK(node.run("sudo -l -U kim") == Contains("(root, nobody : root, nobody) /usr/bin/id\n"));
}

TEST_CASE("date reads the times that crictl prints") {
  CHECK(NodeShell().run("date -d 2026-01-05T10:00:06.118448Z +%s") == "1767607206\n");
}

TEST_CASE("a program sees only the variables that are exported") {
  CHECK(NodeShell().run("TMPDIR=/var/log; dirname $(mktemp); export TMPDIR; dirname $(mktemp)") == "/tmp\n/var/log\n");
}

TEST_CASE("systemd joins the lines of an EnvironmentFile, and refuses what it does not simulate") {
  NodeShell node;
  node.run(R"(cat > /etc/words <<'END'
# Don't add more.
A=one \
  two
B="three
four"
END
printf '%s\n' '[Service]' Type=oneshot EnvironmentFile=/etc/words ExecStartPre=/bin/false 'ExecStart=/bin/echo $A $B' \
  > /etc/systemd/system/words.service; systemctl daemon-reload)");
  CHECK(node.run("systemctl start words") == Contains("ExecStartPre is not simulated"));
  node.run("sed -i /ExecStartPre/d /etc/systemd/system/words.service; systemctl daemon-reload; systemctl start words");
  CHECK(node.run("journalctl -u words") == Contains(": one two three four\n"));
  CHECK(node.run("systemctl status apparmor") == Contains("apparmor.service is not simulated"));
  CHECK(node.run("systemctl mask swap.target") == Contains("the unit swap.target is unknown or not simulated"));
}

TEST_CASE("a program that is not simulated fails on a node") {
  CHECK(NodeShell().run("chage -l root; echo $?") ==
        "kubeloop: `chage -l root` is not simulated\nNobody has a password here; `su USER` and `sudo` need none.\n1\n");
}

TEST_CASE("a node has an identity, room for a swap file, and no simulated ipvsadm") {
  NodeShell node;
  CHECK(node.run("grep -cE '^[0-9a-f]{32}$' /etc/machine-id") == "1\n");
  CHECK(node.run("fallocate -l 4G /swapfile && echo x > /note && stat -c %s /swapfile") == "4294967296\n");
  CHECK(node.run("ipvsadm -ln; echo $?") ==
        "kubeloop: `ipvsadm -ln` is not simulated\n`iptables-save` shows kube-proxy's rules.\n1\n");
}

TEST_CASE("users of a node have their own rights") {
  NodeShell node;
  CHECK(node.run("groupadd ops; useradd -m -s /bin/bash -G ops jane; id jane; stat -c %U /home/jane") ==
        "uid=1000(jane) gid=1001(jane) groups=1001(jane),1000(ops)\njane\n");
  CHECK(node.run("useradd jane; echo $?") == "useradd: user 'jane' already exists\n9\n");
  CHECK(node.run("sudo -u jane whoami; su - jane -c 'pwd; touch /etc/x; systemctl stop kubelet; sudo id'") ==
        "jane\n/home/jane\ntouch: cannot touch '/etc/x': Permission denied\n"
        "Failed to stop: Interactive authentication required.\njane is not in the sudoers file.\n");
  CHECK(node.run("echo '%ops ALL=(ALL) ALL' > /etc/sudoers.d/ops; su jane -c 'sudo whoami'") == "root\n");
  CHECK(node.run("export A=1; cd /tmp; sudo B=2 sh -c 'echo $A$B'; sudo -E printenv A; sudo -i pwd") ==
        "2\n1\n/root\n");
  CHECK(node.run("touch g; chown jane: g; test $(stat -c %g g) = $(id -g jane); echo $?") == "0\n");
  CHECK(
      node.run("touch f; chown jane:ops f; stat -c %U:%G f; userdel -r jane; id jane; ls /home; grep ops /etc/group") ==
      "jane:ops\nid: 'jane': no such user\nops:x:1000:\n");
  CHECK(node.run("echo 'toor:x:0:0::/root:/bin/sh' >> /etc/passwd; userdel toor 2>/dev/null; echo $?; "
                 "userdel -f toor 2>&1; echo $?; grep -c toor /etc/passwd") ==
        "8\nuserdel: user toor is currently used by process 1\n0\n0\n");
}

TEST_CASE("a node shows its addresses, ports and processes") {
  NodeShell node;
  node.create_pod(node.pod_body("web", "nginx", "node-1"));
  REQUIRE(node.run_until(1min, [&] { return node.has_phase("web", "Running"); }));
  CHECK(node.run("ip -4 a s eth0 | grep -c \"inet $(hostname -I)/16\"; ip -br addr show cni0 | tr -s ' '") ==
        "1\ncni0 UP 10.128.1.1/24\n");
  CHECK(node.run("ip route get 10.128.2.7 | grep -c \"via $(ssh node-2 hostname -I)\"") == "1\n");
  CHECK(node.run("ip link set eth0 down") == Contains("only showing"));
  CHECK(node.run("ps aux | grep -c '[n]ginx: master'") == "1\n");
  CHECK(node.run("ss -tlnp | grep 10250") == Contains("users:((\"kubelet\",pid="));
  CHECK(
      node.run("nc -lk -p 7000 & sleep 1; [ $(lsof -t -i:7000) = $! ] && netstat -tlnp | grep -c \":7000 .*$!/nc\"") ==
      "1\n");
  CHECK(node.run("systemctl stop kubelet; ss -tln | grep -c ':102\\|:80 '") == "0\n");
}

TEST_CASE("settings, modules and swap of a node's kernel") {
  NodeShell node;
  const auto& settings = node.sim->machine("node-1")->system->network->sysctls;
  CHECK(node.run("sysctl net.ipv4.ip_forward; echo 0 > /proc/sys/net/ipv4/ip_forward") == "net.ipv4.ip_forward = 1\n");
  CHECK(settings.at("net.ipv4.ip_forward") == "0");
  CHECK(node.run("sysctl -n net.ipv4.conf.all.forwarding") == "0\n");
  CHECK(node.run("modprobe -r br_netfilter; lsmod | grep -c br_net; cd /etc/sysctl.d\n"
                 "printf '# k8s\\nnet.ipv4.ip_forward = 1\\nnet.bridge.bridge-nf-call-iptables=1\\n' > k.conf; sysctl "
                 "-q --system") ==
        "0\nsysctl: cannot stat /proc/sys/net/bridge/bridge-nf-call-iptables: No such file or directory\n");
  CHECK(settings.at("net.ipv4.ip_forward") == "1");
  CHECK(node.run("modprobe br_netfilter; sysctl -n -p /etc/sysctl.d/k.conf; sysctl -w vm.swappiness=x") ==
        "1\n1\nsysctl: setting key \"vm.swappiness\": Invalid argument\n");
  CHECK(node.run("echo install sctp /bin/false > /etc/modprobe.d/no.conf; modprobe sctp || modprobe nope") ==
        Contains("Module nope not found"));
  CHECK(node.run("fallocate -l 2M /swap; echo '/swap none swap sw 0 0' >> /etc/fstab; swapon -a\n"
                 "free -m | awk '{print $2}'; swapoff -a; swapon --show; wc -l < /proc/swaps") == "used\n8192\n2\n1\n");
  CHECK(node.run("sed -i 's/ sw / sw,noauto /' /etc/fstab; swapon -a; wc -l < /proc/swaps") == "1\n");
  CHECK(node.run("whereis kubelet; printf 'ab\\0hello\\1' | strings") == "kubelet: /usr/bin/kubelet\nhello\n");
}

TEST_CASE("a unit file on a node becomes a service") {
  NodeShell node;
  node.run(R"sh(cd /usr/lib/systemd/system
    printf '[Service]\nExecStart=/bin/sh -c "echo hello; exec nc -lk -p 21"\nRestart=on-failure\n' > ftp.service
    printf '[Service]\nType=oneshot\nExecStart=/bin/false\n' > once.service)sh");
  CHECK(node.run("systemctl enable --now ftp 2>/dev/null; ss -tln | grep -c ':21 '; journalctl -u ftp -o cat -n 1") ==
        "1\nhello\n");
  CHECK(node.run("pkill -9 nc; sleep 0.5; systemctl is-active ftp; sleep 2; systemctl is-active ftp") ==
        "activating\nactive\n");
  CHECK(node.run("systemctl mask --now ftp 2>/dev/null; pgrep nc; systemctl daemon-reload; systemctl start ftp") ==
        "Failed to start ftp.service: Unit ftp.service is masked.\n");
  CHECK(node.run("systemctl list-unit-files --state=masked --no-legend") == "ftp.service   masked   enabled\n");
  CHECK(node.run("systemctl unmask ftp 2>/dev/null; systemctl start ftp; systemctl show ftp -p SubState --value") ==
        "running\n");
  CHECK(node.run("systemctl start once 2>/dev/null || systemctl is-failed once") == "failed\n");
  CHECK(node.run("systemctl mask --now gone 2>/dev/null; readlink /etc/systemd/system/gone.service") == "/dev/null\n");
}

TEST_CASE("dmesg shows gVisor in a pod whose handler is runsc") {
  NodeShell node;
  node.run("echo \"[plugins.x.containerd.runtimes.runsc]\" >> /etc/containerd/config.toml");
  const Json sandbox{{"metadata", {{"name", "gvisor"}}}, {"handler", "runsc"}};
  REQUIRE(node.hub.post("/apis/node.k8s.io/v1/runtimeclasses", sandbox).code == 201);
  for (const std::string name : {"gvisor", "plain"}) {
    Json pod = node.pod_body(name, "nginx", "node-1");
    if (name == "gvisor") pod["spec"]["runtimeClassName"] = name;
    node.create_pod(pod);
    REQUIRE(node.run_until(1min, [&] { return node.has_phase(name, "Running"); }));
  }
  node.give_kubeconfig();
  CHECK(node.run("k exec gvisor -- dmesg | head -1") == "[    0.000000] Starting gVisor...\n");
  CHECK(node.run("k exec plain -- dmesg") ==
        "dmesg: read kernel buffer failed: Operation not permitted\ncommand terminated with exit code 1\n");
}

TEST_CASE("Python on a node runs what is simulated, and never guesses") {
  NodeShell node;
  CHECK(node.run("echo 6 > /tmp/n; python3 -c 'print(int(open(\"/tmp/n\").read()) * 7)'") == "42\n");
  for (const std::string words : {"-c 'import ctypes; print(1)'", "-m venv"})
    CHECK(node.run("python3 " + words + " 2>/tmp/said; echo $?; grep -c 'not simulated' /tmp/said") == "1\n1\n");
}

TEST_CASE("a line of prose in a script is no gap of the simulation") {
  NodeShell node;
  CHECK(node.run("kubeloop-strict 2>/dev/null <<< 'Look at it; true'; echo $?") == "0\n");
  CHECK(node.run("kubeloop-strict 2>/dev/null <<< 'cosign verify a; true'; echo $?") == "125\n");
}

}  // namespace
TEST_CASE("kube-proxy answers on each node, and tells a load balancer whether the node has an endpoint") {
  NodeShell node;
  const auto create = [&](const std::string& path, const std::string& yaml) {
    REQUIRE(node.hub.post(path, api::parse_yaml(yaml, "object")->front().value).code == 201);
  };
  create("/api/v1/namespaces/default/services",
         "{metadata: {name: web}, spec: {type: LoadBalancer, externalTrafficPolicy: Local, healthCheckNodePort: 32122, "
         "ports: [{port: 80}]}}");
  create("/apis/discovery.k8s.io/v1/namespaces/default/endpointslices",
         "{metadata: {name: web, labels: {kubernetes.io/service-name: web}}, addressType: IPv4, ports: [{port: 80}], "
         "endpoints: [{addresses: [10.128.1.9], nodeName: node-1}]}");
  node.run_for(1s);
  const std::string other = "$(ssh node-2 hostname -I | tr -d ' ')";
  CHECK(node.run("curl -s localhost:10249/proxyMode") == "iptables");
  CHECK(node.run("curl -s " + other + ":10249/proxyMode; echo $?") == "7\n");
  CHECK(node.run("curl -s " + other + ":10256/healthz | jq .healthy") == "true\n");
  CHECK(node.run("curl -sf localhost:32122/healthz | jq -c '[.service.name, .localEndpoints]'") == "[\"web\",1]\n");
  CHECK(node.run("curl -so /dev/null -w '%{http_code}' " + other + ":32122/healthz") == "503");
}

}  // namespace kubeloop::kubelet_sim
