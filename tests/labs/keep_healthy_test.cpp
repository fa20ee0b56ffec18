// Tests `keepHealthy` and `kubeloop-next-start` on a cluster in virtual time.
#include <doctest/doctest.h>

#include "features/labs/grading/health/health.hpp"
#include "tests/labs/sloppy_lab.hpp"

namespace kubeloop::lab {
namespace {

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
try 'kubectl set resources cronjob a --requests=cpu=999' 'kubectl set resources cronjob a --requests=cpu=1m'
try 'kubectl set serviceaccount cronjob a gone' 'kubectl delete cronjob a'
label=pod-security.kubernetes.io/enforce
try "kubectl label ns default $label=restricted" "kubectl label ns default $label-"
try "kubeloop ssh node-1 -- 'echo maxPods: many >> /var/lib/kubelet/config.yaml'")x";
  std::string output;
  REQUIRE(run_virtual_lab(lab.start(), [&](VirtualLab& one) { return collect_output(one, script, output); }));
  CHECK(output ==
        "fine\nwould not start\nfine\nwould exceed the\nwould match no\nwould match no\n"
        "fine\nwould request more\nwould be refused\nwould be refused\nwould fail at\n");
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
      {"grpc: {port: 81}", false},
      {"exec: {command: [sleep, \"3\"]}", false},
      {"exec: {command: [no-such-program]}", true},
      {"exec: {command: [test, -d, $(FOLDER)]}", true},
      {"exec: {command: [test, -n, $(POD)]}", false},
      {"exec: {command: [sh, -c, exit 3]}", false}};
  for (const auto& [probe, passes] : cases) {
    const std::string script =
        "echo 'kind: Pod\napiVersion: v1\nmetadata: {name: a}\nspec: {containers: [{name: a, image: nginx, "
        "env: [{name: FOLDER, value: /etc}, {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}], "
        "ports: [{name: web, containerPort: 80}], livenessProbe: {initialDelaySeconds: 25, periodSeconds: 2, " +
        probe +
        "}}]}' | kubectl create -f - > /dev/null; sleep 15; kubeloop lab check | grep -c 'its liveness probe';"
        "sleep 30; kubectl get pod a -o jsonpath={..restartCount}";
    std::string output;
    REQUIRE(run_virtual_lab(start, [&](VirtualLab& one) { return collect_output(one, script, output); }));
    CHECK_MESSAGE(output == (passes ? "0\n0" : "1\n1"), script);
  }
}

TEST_CASE("kubeloop-next-start runs the liveness probe of a sidecar") {
  const SloppyLab lab;
  lab.write("checks.yaml", "keepHealthy: {afterRestart: true}\nchecks:\n- {name: a, say: b, object: pod/default/a}\n");
  const std::string script = R"x(
echo 'kind: Pod
apiVersion: v1
metadata: {name: a}
spec:
  containers: [{name: main, image: redis}]
  initContainers:
  - {name: side, image: nginx, restartPolicy: Always, livenessProbe: {initialDelaySeconds: 99, tcpSocket: {port: 81}}}
' | kubectl create -f - > /dev/null
sleep 30; kubeloop lab check | grep -c 'container side of Pod'
for name in main side gone; do kubeloop ssh node-1 -- kubeloop-next-start default/a/$name; echo $?; done)x";
  std::string output;
  REQUIRE(run_virtual_lab(lab.start(), [&](VirtualLab& one) { return collect_output(one, script, output); }));
  CHECK(output == "1\n0\ndefault/a/side would fail its liveness probe\n2\ndefault/a/gone does not run\n1\n");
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
      {"on \"sed -i '/readOnly:/d; /mountPath/s,$,/,' /etc/kubernetes/manifests/kube-apiserver.yaml\"; sleep 20",
       "can now write to /etc/"},
      {"on 'echo KUBELET_EXTRA_ARGS=--pod-manifest-path=/run/pods > /etc/default/kubelet'", "that a reboot clears"},
      {"on sysctl -w net.bridge.bridge-nf-call-iptables=0", "no longer passes bridged packets"},
      {"on sysctl -w net.ipv4.ip_forward=0", "no longer forwards"},
      {"kubectl -n kube-system patch deploy coredns "
       "-p 'spec: {template: {spec: {securityContext: {seLinuxOptions: {type: spc_t}}}}}'",
       "has the SELinux type spc_t"},
      {"for kind in cm 'secret generic'; do kubectl create $kind a --from-literal=user=long-enough; done", ""},
      {"for kind in cm 'secret generic'; do kubectl create $kind a --from-literal=password='long\\enough'; done",
       "contains the password of Secret default/a"},
      {"on install -m 644 /etc/kubernetes/scheduler.conf /etc/kubernetes/pki/a", "can read the key of a component"},
      {"on chmod -R a+rX /var/lib/kubelet/pki", "can read the key of a component"},
      {"on chmod -R a+rX /var/lib/etcd", "or the data of etcd"},
      {"on cp -r /etc/kubernetes/{pki,saved}", ""},
      {"kubectl -n kube-system patch deploy coredns "
       "-p 'spec: {template: {spec: {volumes: [{name: a, hostPath: {path: /}}]}}}'",
       "has the node's root directory"},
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

}  // namespace
}  // namespace kubeloop::lab
