// Tests a lab in virtual time: the learner's machine, and its program kubeloop.
#include <doctest/doctest.h>

#include "features/labs/grading/judge.hpp"
#include "tests/labs/sloppy_lab.hpp"

namespace kubeloop::lab {
namespace {

std::string learner_sees(const std::string& script, std::uint64_t seed = 1) {
  std::string output;
  const auto ran =
      run_virtual_lab(SloppyLab().start(seed), [&](VirtualLab& lab) { return collect_output(lab, script, output); });
  return ran ? output : "failure: " + ran.error().message();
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

TEST_CASE("the learner's machine reaches a pod only through port-forward, and says so") {
  CHECK(learner_sees(R"(
{ kubectl run shop --image nginx; kubectl wait --for condition=Ready pod/shop; } >/dev/null
curl -sS 10.96.0.1 2>&1 | grep -o 'use `kubectl port-forward`'
kubectl port-forward shop 8080:80 >/dev/null & sleep 1
curl -s localhost:8080 | grep title; kill %1
help | grep '^  ' | grep -ow -e envsubst -e kubeloop -e crictl)") ==
        "use `kubectl port-forward`\n<title>Welcome to nginx!</title>\nenvsubst\nkubeloop\n");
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

TEST_CASE("a lab that protects the default bindings has them in the record of its start") {
  const SloppyLab lab;
  lab.write("checks.yaml", R"(checks:
- {name: a, say: It is missing., object: configmap/default/sizes}
- {name: b, say: b, untouched: {objects: clusterrolebindings}}
)");
  CHECK(lab.start().objects->objects("clusterrolebindings").size() > 30);
}

TEST_CASE("the processes of many containers have different PIDs on their node") {
  CHECK(learner_sees(R"x(
kubectl create deployment a --replicas=50 --image=busybox --dry-run=client -o json -- sleep 999 |
  jq '.spec.template.spec.containers |= [range(10) as $i | .[0] | .name = "c\($i)" | .image += ":1.36"]' |
  kubectl create -f - > /dev/null
sleep 45; kubeloop ssh node-1 -- 'pgrep -x sleep | sort -u | wc -l')x") == "500\n");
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

}  // namespace
}  // namespace kubeloop::lab
