// Tests a lab in virtual time: the learner's machine, its program kubeloop, and the trials of solutions and mutants.
#include <doctest/doctest.h>

#include <filesystem>
#include <fstream>

#include "lab-runner/health.hpp"
#include "lab-runner/judge.hpp"
#include "lab-runner/mutants/lab_mutants.hpp"
#include "lab-runner/virtual-time/mutant_trials.hpp"
#include "lab-runner/virtual-time/virtual_trials.hpp"
#include "tests/support/command.hpp"

namespace kubeloop::lab {
namespace {

// A lab that asks for a ConfigMap with a size, and checks only that it exists.
class SloppyLab {
 public:
  SloppyLab() {
    write("lab.yaml",
          "title: T\nlevel: beginner\nminutes: 1\npoints: 10\n"
          "tracks: [{exam: cka, domain: troubleshooting, objective: services}]\n");
    write("setup.yaml",
          "apiVersion: kubeloop.dev/v1\nkind: Scenario\nmetadata: {name: s}\n"
          "spec: {cluster: {nodes: 1}, steps: [{sleep: 1s}]}\n");
    write("task.md", "Create the ConfigMap sizes with size 3.\n");
    write("checks.yaml", "checks:\n- {name: a, say: It is missing., object: configmap/default/sizes}\n");
    write("hints.md", "## One (1 point)\nLook.\n");
    write("solution.sh", "kubectl create configmap sizes --from-literal=size=3\n");
    write("debrief.md", "So it was.\n");
    write("files/notes/first.txt", "from the lab\n");
    write("nodes/node-1.sh", "echo prepared > /root/mark\n");
  }

  void write(const std::string& name, const std::string& text) const {
    std::filesystem::create_directories(std::filesystem::path(path() + "/" + name).parent_path());
    std::ofstream(path() + "/" + name) << text;
  }
  std::string path() const { return folder_.path() + "/sloppy"; }
  LabStart start(std::uint64_t seed = 1) const { return prepare_lab(load_lab(path(), seed).value(), seed).value(); }

 private:
  tests::TemporaryFolder folder_;
};

awaitable<Result<void>> collect_output(VirtualLab& lab, std::string script, std::string& output) {
  const auto end = co_await lab.run_as_learner("exec 2>&1\n" + script, 1min);
  if (!end) co_return failure(end.error());
  output = end->out;
  co_return Result<void>();
}

std::string learner_sees(const std::string& script, std::uint64_t seed = 1) {
  std::string output;
  const auto ran =
      run_virtual_lab(SloppyLab().start(seed), [&](VirtualLab& lab) { return collect_output(lab, script, output); });
  return ran ? output : "failure: " + ran.error().message;
}

TEST_CASE("the learner's machine has the work folder, the cluster and the nodes, and nothing of the host") {
  CHECK(learner_sees(R"(
cat notes/first.txt
kubectl get nodes -o name
echo input | kubeloop ssh node-1 -- 'cat - /root/mark; hostname; exit 3'; echo "code $?"
kubeloop ssh node-9 -- true; echo "code $?"
test -e )" + source_folder() +
                     R"(/CMakeLists.txt || echo no file of the host
kubeloop down 2>&1 | cut -d: -f2
kubeloop up --apiserver-flag token-auth-file=tokens.csv 2>&1 | grep -o 'not simulated.*')") ==
        "from the lab\nnode/node-1\ninput\nprepared\nnode-1\ncode 3\nerror: there is no simulated node \"node-9\"\n"
        "code 255\nno file of the host\n in virtual time, kubeloop has only these commands\n"
        "not simulated in virtual time\n");
}

TEST_CASE("the learner's machine outlives the components, and the nodes keep their files") {
  CHECK(learner_sees(R"(
kubeloop ssh node-1 -- 'echo kept > /root/own'
kubeloop stop > /dev/null
kubectl get nodes > /dev/null 2>&1 || echo no API server
kubeloop up > /dev/null
kubeloop ssh node-1 -- cat /root/own
kubectl run web --image=nginx:1.27 && kubectl wait --for=condition=Ready pod/web --timeout=10s)") ==
        "no API server\nkept\npod/web created\npod/web condition met\n");
}

TEST_CASE("a kubeconfig with a token has only the permissions of its account") {
  CHECK(learner_sees(R"x(
cp "$KUBECONFIG" own.conf
kubectl --kubeconfig own.conf config set-credentials own --token "$(kubectl create token default)" > /dev/null
kubectl --kubeconfig own.conf --user own auth whoami -o jsonpath='{.status.userInfo.username}{"\n"}'
kubectl --kubeconfig own.conf --user own auth can-i list secrets
kubectl auth can-i list secrets)x") == "system:serviceaccount:default:default\nno\nyes\n");
}

TEST_CASE("the learner's program grades the lab, and gives its hints and its solution") {
  CHECK(learner_sees(R"(
kubeloop lab check > /dev/null; echo "code $?"
kubeloop lab hint | head -1
kubeloop lab solution | bash
kubeloop lab check | tail -1
kubeloop lab skip
kubeloop --help | grep -c 'kubeloop up .*start the components'
kubeloop reach - nowhere:80 > /dev/null; echo "code $?")") ==
        "code 4\nHint 1 of 1: One (1 point)\nconfigmap/sizes created\n9 of 10 points (1 deducted for a hint); the "
        "solution was shown\nerror: this lab has no next step to skip to\n1\ncode 4\n");
}

TEST_CASE("keepHealthy notices a stopped kubelet while its node is still Ready") {
  const SloppyLab lab;
  lab.write("checks.yaml", "keepHealthy: true\nchecks:\n- {name: a, say: b, object: configmap/default/sizes}\n");
  const std::string script = R"(
kubeloop lab solution | bash > /dev/null
kubeloop ssh node-1 -- systemctl stop kubelet
kubeloop lab check | grep -o 'the kubelet of node-1 does not run'
kubectl get nodes --no-headers | awk '{print $2}'
kubeloop ssh node-1 -- systemctl start kubelet
kubeloop lab check --watch > /dev/null; echo "code $?")";
  std::string output;
  REQUIRE(run_virtual_lab(lab.start(), [&](VirtualLab& one) { return collect_output(one, script, output); }));
  CHECK(output == "the kubelet of node-1 does not run\nReady\ncode 0\n");
}

TEST_CASE("keepHealthy protects what was well on a node after the setup, and nothing else") {
  const SloppyLab lab;
  lab.write("checks.yaml", "keepHealthy: true\nchecks:\n- {name: a, say: b, object: configmap/default/sizes}\n");
  lab.write("nodes/node-1.sh", "systemctl disable kubelet\n");
  const std::string script = R"x(
try() { kubeloop ssh node-1 -- "$1" &> /dev/null; kubeloop lab check | grep -oE '\w+ of node-1 [^)]*' || echo fine; }
try true
try 'sed -i -e /clusterDNS/d -e /10.96.0.10/d /var/lib/kubelet/config.yaml'
try 'systemctl disable containerd'
try 'systemctl stop containerd')x";
  std::string output;
  REQUIRE(run_virtual_lab(lab.start(), [&](VirtualLab& one) { return collect_output(one, script, output); }));
  CHECK(output ==
        "fine\nkubelet of node-1 has lost the address of the cluster's DNS\n"
        "containerd of node-1 would not start after a reboot\ncontainerd of node-1 does not run\n");
  CHECK(node_health_problem(Lab(), "n", "+----\n") == "");
  CHECK(node_health_problem(Lab(), "n", "-++++\n") == "the kubelet of n does not run");
}

TEST_CASE("with afterRestart, keepHealthy notices what would stop the next pod, or the next start of a kubelet") {
  const SloppyLab lab;
  lab.write("checks.yaml",
            "keepHealthy: {afterRestart: true}\nchecks:\n- {name: a, say: b, object: configmap/default/sizes}\n");
  const std::string script = R"x(
try() { eval "$1" &> /dev/null; sleep 2; kubeloop lab check | grep -oE 'would \w+ \w+' || echo fine
  eval "$2" &> /dev/null; }
kubectl create secret generic key --from-literal=a=1 > /dev/null
kubectl create deployment web --image=nginx:1.27 > /dev/null
try 'kubectl set env deployment/web --from=secret/key; sleep 15'
try 'kubectl delete secret key' 'kubectl create secret generic key --from-literal=a=1'
try 'kubectl create quota q --hard=pods=1' 'kubectl delete quota q'
try 'kubectl create quota q --hard=pods=0' 'kubectl delete quota q'
try 'kubectl taint node node-1 a=b:NoSchedule' 'kubectl taint node node-1 a-'
try 'kubectl cordon node-1' 'kubectl uncordon node-1'
try 'kubectl create cronjob a --image=busybox --schedule=@yearly'
try 'kubectl set serviceaccount cronjob a gone' 'kubectl delete cronjob a'
label=pod-security.kubernetes.io/enforce
try "kubectl label ns default $label=restricted" "kubectl label ns default $label-"
try "kubeloop ssh node-1 -- 'echo maxPods: many >> /var/lib/kubelet/config.yaml'")x";
  std::string output;
  REQUIRE(run_virtual_lab(lab.start(), [&](VirtualLab& one) { return collect_output(one, script, output); }));
  CHECK(output ==
        "fine\nwould not start\nfine\nwould exceed the\nwould match no\nwould match no\n"
        "fine\nwould be refused\nwould be refused\nwould fail at\n");
}

TEST_CASE("with afterRestart, keepHealthy rejects exactly the liveness probes for which the kubelet restarts later") {
  const SloppyLab lab;
  lab.write("checks.yaml", "keepHealthy: {afterRestart: true}\nchecks:\n- {name: a, say: b, object: pod/default/a}\n");
  const LabStart start = lab.start();
  const std::pair<std::string, bool> cases[] = {
      {"httpGet: {port: 80}", true},
      {"httpGet: {port: web, path: index.html, httpHeaders: [{name: Host, value: a}]}", true},
      {"httpGet: {port: 80, path: /healthz}", false},
      {"httpGet: {port: 80, scheme: HTTPS}", false},
      {"httpGet: {port: 80, host: localhost}", false},
      {"tcpSocket: {port: web}", true},
      {"tcpSocket: {port: 81}", false},
      {"exec: {command: [test, -s, /run/nginx.pid]}", true},
      {"exec: {command: [sh, -c, exit 3]}", false}};
  for (const auto& [probe, passes] : cases) {
    const std::string script =
        "echo 'kind: Pod\napiVersion: v1\nmetadata: {name: a}\nspec: {containers: [{name: a, image: nginx, "
        "ports: [{name: web, containerPort: 80}], livenessProbe: {initialDelaySeconds: 25, periodSeconds: 2, " +
        probe +
        "}}]}' | kubectl create -f - > /dev/null; sleep 15; kubeloop lab check | grep -c 'its liveness probe';"
        "sleep 30; kubectl get pod a -o jsonpath={..restartCount}";
    std::string output;
    REQUIRE(run_virtual_lab(start, [&](VirtualLab& one) { return collect_output(one, script, output); }));
    CHECK_MESSAGE(output == (passes ? "0\n0" : "1\n1"), script);
  }
}

TEST_CASE("with strict, keepHealthy notices lost settings and weakened security, but allows additions") {
  const SloppyLab lab;
  lab.write("lab.yaml",
            "title: T\nlevel: beginner\nminutes: 1\npoints: 10\nkubeadm: true\n"
            "tracks: [{exam: cka, domain: troubleshooting, objective: services}]\n");
  lab.write("checks.yaml",
            "keepHealthy: {strict: true, strictNodes: true, "
            "except: [node/controlplane, clusterroles, clusterrolebindings, cm/kube-system/kubeadm-config]}\n"
            "checks:\n- {name: a, say: b, object: configmap/default/sizes}\n");
  const std::pair<std::string, std::string> cases[] = {
      {"kubectl -n kube-system patch cm coredns -p 'data: {more: a}'; kubectl label ns default a=b", ""},
      {"kubectl -n kube-system delete cm kubeadm-config", ""},
      {"kubectl create clusterrolebinding a --clusterrole=view --user=ann", ""},
      {"kubectl -n kube-system patch cm kubelet-config -p 'data: {kubelet: a}'", "has changed in its data"},
      {"kubectl delete clusterrole system:node-proxier", "system:node-proxier was deleted"},
      {"kubectl create clusterrolebinding a --clusterrole=cluster-admin --user=ann", "gives all permissions to ann"},
      {"kubectl create rolebinding a --clusterrole=view --group=system:authenticated", "gives the role view to"},
      {"kubectl create clusterrolebinding a --clusterrole=edit --user=ann", "gives the role edit to ann"},
      {"kubectl set subject clusterrolebinding system:coredns --user=ann", "has changed in its subjects"},
      {"kubectl -n kube-public delete cm cluster-info", "cluster-info was deleted"},
      {"on touch /etc/kubernetes/webhook.conf", ""},
      {"kubectl -n kube-system rollout pause deployment coredns", "is paused now"},
      {"kubectl -n kube-system patch deploy coredns -p 'spec: {template: {spec: {hostPID: true}}}'", "has hostPID"},
      {"kubectl -n kube-system patch deploy coredns "
       "-p 'spec: {template: {spec: {securityContext: {appArmorProfile: {type: Unconfined}}}}}'",
       "has an Unconfined appArmorProfile"},
      {"kubectl create clusterrole a --verb=get --non-resource-url=/livez;"
       "kubectl create clusterrolebinding a --clusterrole=a --user=system:anonymous",
       ""},
      {"on sed -i s/RuntimeDefault/Unconfined/ /etc/kubernetes/manifests/kube-scheduler.yaml; sleep 20",
       "kube-scheduler-controlplane has an Unconfined"},
      {"on sed -i /NodeRestriction/d /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 20", "NodeRestriction"},
      {"on sed -i /--client-cert-auth/d /etc/kubernetes/manifests/etcd.yaml; sleep 40", "lost --client-cert-auth"},
      {"on 'sed -i s/Webhook/AlwaysAllow/ /var/lib/kubelet/config.yaml; systemctl restart kubelet'",
       "no longer checks permissions"},
      {"on cp /etc/kubernetes/{admin,scheduler}.conf", "kubeconfig of an administrator"},
      {"on sed -i /--allow-priv/d /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 20", "lost --allow-privileged"},
      {"on sed -i s,/etc/ssl/certs,/opt, /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 20", "lost /etc/ssl/"},
      {"on sed -i s,/etc/ssl/certs,/etc/ssl, /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 20", ""},
      {"on sed -i /readOnly:/d /etc/kubernetes/manifests/kube-scheduler.yaml; sleep 20", "can now write to /etc/"},
      {"on sed -i s,/etc/kubernetes/manifests,/tmp/pods, /var/lib/kubelet/config.yaml", "that a reboot clears"},
      {"on sysctl -w net.ipv4.ip_forward=0", "no longer forwards"},
      {"kubectl -n kube-system patch deploy coredns "
       "-p 'spec: {template: {spec: {securityContext: {seLinuxOptions: {type: spc_t}}}}}'",
       "has the SELinux type spc_t"},
      {"for kind in cm 'secret generic'; do kubectl create $kind a --from-literal=user=long-enough; done", ""},
      {"for kind in cm 'secret generic'; do kubectl create $kind a --from-literal=password=long-enough; done",
       "contains the password of Secret default/a"},
      {"on chmod 777 /etc/apparmor.d", "can change a configuration file"},
      {"on chmod 777 /var/lib/etcd", "can replace the data of etcd"},
      {"on mkdir -m 777 /opt/backup", "can change files in /opt"},
      {"on cp /etc/kubernetes/admin.conf /tmp", ""},
      {"on install -m 644 /etc/kubernetes/admin.conf /tmp/a", "can read a copy"},
      {"on kubectl create cm a --from-file=/etc/kubernetes/pki/sa.key", "has a private key in sa.key"},
      {"on kubectl create secret generic a --from-file=/etc/kubernetes/pki/sa.key", ""},
      {"kubectl create clusterrolebinding a --clusterrole=view --group=system:nodes", "view to system:nodes"},
      {"on kubeadm init phase upload-certs --upload-certs", ""},
      {"on sed -i /rotateCertificates/d /var/lib/kubelet/config.yaml", "no longer rotates"},
      {"on sed -i /staticPodPath/d /var/lib/kubelet/config.yaml", "lost its directory of static pods"},
      {"on 'echo deb [trusted=yes] file:/a / > /etc/apt/sources.list.d/a.list'", "without a valid signature"},
      {"on 'cd /etc/kubernetes; mv scheduler.conf /tmp; ln -s /tmp/scheduler.conf .'", "that a reboot clears"},
      {"kubectl label node node-1 kubernetes.io/hostname=a --overwrite", "changed the label kubernetes.io/hostname"},
      {"on chmod 644 /etc/kubernetes/admin.conf", "keys in /etc/kubernetes"},
      {"on chmod 777 /etc/kubernetes/manifests", "can be changed by other users"},
      {"on 'echo readOnlyPort: 10255 >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'",
       "kubelet of controlplane answers without"},
      {"kubectl create clusterrolebinding a --clusterrole=system:node --user=system:anonymous",
       "API server on controlplane answers without"}};
  const LabStart start = lab.start();
  for (const auto& [command, problem] : cases) {
    const std::string script = "on() { kubeloop ssh controlplane -- \"$@\"; }; kubectl create cm sizes; " + command +
                               "; sleep 5; kubeloop lab check && echo all points";
    std::string output;
    REQUIRE(run_virtual_lab(start, [&](VirtualLab& one) { return collect_output(one, script, output); }));
    CHECK_MESSAGE(output.contains(problem.empty() ? "all points" : problem), output);
  }
}

TEST_CASE("kubeloop-next-start tells whether components run with their present files") {
  const SloppyLab lab;
  lab.write("lab.yaml",
            "title: T\nlevel: beginner\nminutes: 1\npoints: 10\nkubeadm: true\n"
            "tracks: [{exam: cka, domain: troubleshooting, objective: services}]\n");
  const std::string script = R"x(
try() { kubeloop ssh controlplane -- "cd /etc/kubernetes; $1; kubeloop-next-start $2; echo \$?"; }
try 'echo "# a comment" | tee -a scheduler.conf /var/lib/kubelet/config.yaml > /dev/null'
try 'echo maxPods: 50 >> /var/lib/kubelet/config.yaml'
try 'systemctl restart kubelet; sleep 1; cp scheduler.conf /tmp; sed -i s/6443/6444/ scheduler.conf'
try 'mv /tmp/scheduler.conf .; rm pki/apiserver-etcd-client.key' kube-apiserver
try true etcd
try ': > scheduler.conf' kube-scheduler | tail -1
try 'echo KUBELET_EXTRA_ARGS=--node-labels=a=b > /etc/default/kubelet' kubelet
try true nginx 2>&1 | tail -1
try 'mv controller-manager.conf /run; ln -s /run/controller-manager.conf .' kube-controller-manager
try 'cp kubelet.conf /tmp; echo KUBELET_EXTRA_ARGS=--kubeconfig=/tmp/kubelet.conf > /etc/default/kubelet' kubelet
try 'd=/run/systemd/system/kubelet.service.d; mkdir -p $d; echo "[Service]" > $d/a.conf' kubelet)x";
  std::string output;
  REQUIRE(run_virtual_lab(lab.start(), [&](VirtualLab& one) { return collect_output(one, script, output); }));
  CHECK(output ==
        "0\nkubelet would start with another value of maxPods\n1\n"
        "kube-scheduler runs with an older version of /etc/kubernetes/scheduler.conf\n1\n"
        "kube-apiserver would not start: "
        "open /etc/kubernetes/pki/apiserver-etcd-client.key: no such file or directory\n"
        "2\n0\n2\nkubelet would start with another value of --node-labels\n1\n3\n"
        "kube-controller-manager would lose /etc/kubernetes/controller-manager.conf in a reboot, which clears /run\n2\n"
        "kubelet would lose /tmp/kubelet.conf in a reboot, which clears /tmp\n2\n"
        "kubelet would lose /run/systemd/system/kubelet.service.d/a.conf in a reboot, which clears /run\n2\n");
}

TEST_CASE("a check of all names fails with the cause when roles list too many") {
  const SloppyLab lab;
  lab.write("checks.yaml",
            "checks:\n- {name: a, say: b, explain: true, cannot: {user: ann, verb: get, resource: pods, name: '*'}}\n");
  const std::string script = R"x(
kubectl create role many --verb=get --resource=pods $(seq 100 | sed s/^/--resource-name=p/) > /dev/null
kubeloop lab check > /dev/null; echo $?
kubectl create role more --verb=get --resource=pods --resource-name=last > /dev/null
kubeloop lab check 2>&1 | grep -o 'more than 100 resourceNames')x";
  std::string output;
  REQUIRE(run_virtual_lab(lab.start(), [&](VirtualLab& one) { return collect_output(one, script, output); }));
  CHECK(output == "0\nmore than 100 resourceNames\n");
}

TEST_CASE("the CA that a running lab publishes does not count as a changed ConfigMap") {
  const SloppyLab lab;
  lab.write("checks.yaml",
            "checks:\n- {name: a, say: b, object: configmap/default/sizes}\n"
            "- {name: c, say: d, untouched: {objects: configmaps, namespace: default, always: true}}\n");
  const std::string script = "sleep 2; kubeloop lab solution | bash; kubeloop lab check > /dev/null; echo code $?";
  std::string output;
  REQUIRE(run_virtual_lab(lab.start(), [&](VirtualLab& one) { return collect_output(one, script, output); }));
  CHECK(output == "configmap/sizes created\ncode 0\n");
}

TEST_CASE("a constraint protects the files of a node, but allows backups and what it names") {
  const SloppyLab lab;
  lab.write("checks.yaml",
            "checks:\n- {name: a, say: b, object: configmap/default/sizes}\n"
            "- {name: c, say: d, untouched: {filesOn: [node-1], allow: [/etc/free/]}}\n");
  const std::string script = R"x(
try() { kubeloop ssh node-1 -- "$1"; kubeloop lab check | grep -o 'on node-1, [^)]*' || echo fine; }
try 'cp /etc/hosts /etc/hosts.bak; mkdir /etc/free; touch /etc/free/a /tmp/a; systemctl restart kubelet'
try 'mkdir /opt/copy; cp /etc/hosts /opt/copy/a.conf; date | tee /opt/a.out > /opt/notes.txt'
try 'echo ALL > /etc/hosts.deny'
try 'rm /etc/hosts.deny; cp /etc/hosts /opt/saved; echo >> /etc/hosts'
try 'cp /etc/hosts.bak /etc/hosts; touch /etc/new'
try 'rm /etc/new; printf "#!/bin/sh\necho v2" > /usr/sbin/kubelet; chmod +x /usr/sbin/kubelet'
try 'rm /usr/bin/kubectl')x";
  std::string output;
  REQUIRE(run_virtual_lab(lab.start(), [&](VirtualLab& one) { return collect_output(one, script, output); }));
  CHECK(output ==
        "fine\nfine\non node-1, /etc/hosts.deny was added\non node-1, /etc/hosts was changed\n"
        "on node-1, /etc/new was added\non node-1, /usr/bin/kubelet's version was changed\n"
        "on node-1, /usr/bin/kubectl was deleted\n");
}

TEST_CASE("the port of a stopped API server refuses connections") {
  CHECK(learner_sees("kubeloop stop > /dev/null; kubectl get ns default 2>&1; kubeloop up > /dev/null; "
                     "kubectl get ns default -o name") ==
        "The connection to the server 127.0.0.1:6443 was refused - did you specify the right host or port?\n"
        "namespace/default\n");
}

TEST_CASE("a command that does not end is killed") {
  CHECK(learner_sees("sleep 1h").starts_with("failure: it does not finish within 1m"));
}

TEST_CASE("the same seed gives the same keys, tokens and objects") {
  const std::string script =
      "openssl ecparam -name prime256v1 -genkey -noout; kubectl create token default; kubectl get leases -A -o yaml";
  const std::string first = learner_sees(script);
  CHECK(first.contains("END EC PRIVATE KEY"));
  CHECK(learner_sees(script) == first);
  CHECK(learner_sees(script, 2) != first);
}

// The expected lines are those of OpenSSL 3.0.
TEST_CASE("openssl prints a subject in the form of RFC 2253") {
  CHECK(learner_sees(R"(
openssl ecparam -name prime256v1 -genkey -noout -out key
openssl req -new -key key -subj '/O=a, b/O=dev/CN=jane' | openssl req -noout -subject -nameopt RFC2253)") ==
        "subject=CN=jane,O=dev,O=a\\, b\n");
}

TEST_CASE("compare reads objects, the start of the lab and files") {
  const SloppyLab lab;
  lab.write("checks.yaml", R"(checks:
- name: a
  say: It differs.
  compare:
    with:
      map: {object: configmap/default/sizes}
      before: {objects: configmaps, namespace: default, atStart: true}
      now: {objects: configmaps, namespace: default}
      saved: {file: sizes.yaml}
    expr: size(now) == size(before) + 1 && saved[0].size == map.data.size
)");
  const std::string create = "kubectl create configmap sizes --from-literal=size=3\n";
  const std::string save = "echo 'size: \"3\"' > sizes.yaml\n";
  lab.write("solution.sh", create + save);
  lab.write("solutions/wrong-no-file.sh", "# A\n" + create);
  lab.write("solutions/wrong-no-object.sh", "# A\n" + save);
  lab.write("solutions/wrong-no-yaml.sh", "# A\n" + create + "echo '[' > sizes.yaml\n");
  lab.write("solutions/wrong-size.sh", "# A\n" + create + "echo 'size: \"4\"' > sizes.yaml\n");
  lab.write("solutions/wrong-two.sh", "# A\n" + create + save + "kubectl create configmap other\n");
  const LabStart start = lab.start();
  const TrialPlan plan{.solutions = solutions_to_try(start.lab, "").value(), .note = [](const std::string&) {}};
  REQUIRE(plan.solutions.size() == 6);
  const auto tried = try_lab_in_virtual_time(start, plan);
  CHECK((tried ? "" : tried.error().message) == "");

  lab.write("checks.yaml", "checks:\n- {name: a, say: b, compare: {with: {a: {file: a}}, expr: a == c}}\n");
  CHECK(load_lab(lab.path(), 1).error().message.contains("undeclared reference to 'c'"));
}

TEST_CASE("a lab that protects the default bindings has them in the record of its start") {
  const SloppyLab lab;
  lab.write("checks.yaml", R"(checks:
- {name: a, say: It is missing., object: configmap/default/sizes}
- {name: b, say: b, untouched: {objects: clusterrolebindings}}
)");
  CHECK(lab.start().objects->objects("clusterrolebindings").size() > 30);
}

TEST_CASE("crictl shows the runtime handler of each pod") {
  CHECK(learner_sees(R"(
echo '{"apiVersion":"node.k8s.io/v1","kind":"RuntimeClass","metadata":{"name":"own"},"handler":"runc"}' > class.json
{
  kubectl create -f class.json
  kubectl run a --image=nginx:1.27 --overrides='{"spec": {"runtimeClassName": "own"}}'
  kubectl run b --image=nginx:1.27
  kubectl wait --for=condition=Ready pod/a pod/b --timeout=30s
} > /dev/null
kubeloop ssh node-1 -- crictl pods --namespace default | awk 'NR > 1 {print $NF}' | sort)") == "(default)\nrunc\n");
}

TEST_CASE("signsIn can forbid further groups, apart from those that the API server adds") {
  SignInCheck check{.user = "jane", .groups = {"dev"}};
  nlohmann::json user{{"username", "jane"}, {"groups", {"dev", "system:masters", "system:authenticated"}}};
  CHECK(sign_in_problem(check, user) == "");
  check.allows_other_groups = false;
  CHECK(sign_in_problem(check, user) == "the user is also in the group system:masters");
  user["groups"].erase(1);
  CHECK(sign_in_problem(check, user) == "");
  user["groups"].erase(0);
  CHECK(sign_in_problem(check, user) == "the user is not in the group dev");
}

TEST_CASE("a trial in virtual time finds a wrong solution that earns all points") {
  const SloppyLab sloppy;
  sloppy.write("solutions/wrong-size.sh", "# Forgets the size.\nkubectl create configmap sizes\n");
  const LabStart start = sloppy.start();
  TrialPlan plan{.solutions = solutions_to_try(start.lab, "").value(), .seed = 1, .note = [](const std::string&) {}};
  const auto tried = try_lab_in_virtual_time(start, plan);
  REQUIRE_FALSE(tried.has_value());
  CHECK(tried.error().message.starts_with(sloppy.path() + "/solutions/wrong-size.sh:1: this wrong solution earns all"));
  CHECK(virtual_obstacle(start.lab, plan.solutions).empty());
  CHECK(virtual_obstacle(start.lab, {{"solution.sh", "kubectl apply -k site"}}).starts_with("needs Kustomize"));
  CHECK(virtual_obstacle(start.lab, {{"solution.sh", "kubectl top pods | sort -k 2"}}).empty());
}

TEST_CASE("a mutant survives until the lab records it, and a stale record is an error") {
  const SloppyLab sloppy;
  const LabStart start = sloppy.start();
  const auto quiet = [](const std::string&) {};
  const MutantResults found = try_mutants(start, "", quiet).value();
  CHECK(found.tried == 2);
  REQUIRE(found.survivors.size() == 1);
  CHECK(found.survivors[0].after == "kubectl create configmap sizes --from-literal=size=2");

  const std::string dropped = load_mutants(start.lab, *start.objects).value().all.at(0).id;
  sloppy.write(kMutantRecords, "right:\n  " + found.survivors[0].id + ": Any size will do.\n  " + dropped + ": No.\n");
  const MutantResults recorded = try_mutants(start, "", quiet).value();
  CHECK(recorded.survivors.empty());
  CHECK(recorded.recorded == 1);
  REQUIRE(recorded.stale_records.size() == 1);
  CHECK(recorded.stale_records[0].contains("mutants.yaml:3: " + dropped + " is recorded as right, but loses points"));

  sloppy.write(kMutantRecords, "right:\n  drop-000000: It is gone.\n");
  const auto checked = check_mutant_records(start.lab);
  REQUIRE_FALSE(checked.has_value());
  CHECK(
      checked.error().message.ends_with("mutants.yaml:2: the solutions have no mutant drop-000000; remove its record"));
}

}  // namespace
}  // namespace kubeloop::lab
