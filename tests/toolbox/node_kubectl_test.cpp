// kubectl on a node: its kubeconfig, and the commands that exams ask for there.
#include "tests/kubelet-sim/api_script.hpp"
#include "tests/toolbox/node_shell.hpp"

namespace kubeloop::kubelet_sim {
namespace {

using doctest::Contains;

TEST_CASE("kubectl on a node needs a kubeconfig, and can change it") {
  NodeShell node;
  CHECK(node.run("kubectl get nodes") ==
        "The connection to the server localhost:8080 was refused - did you specify the right host or port?\n");
  node.give_kubeconfig();
  CHECK(node.run("k get nodes -o name") == "node/node-1\nnode/node-2\n");
  CHECK(node.run("k config set-context --current --namespace shop; k config view --minify -o jsonpath={..namespace}") ==
        "Context \"own\" modified.\nshop");
  CHECK(node.run("k config view") == Contains("client-certificate-data: DATA+OMITTED"));
  CHECK(node.run(
            "export KUBECONFIG=/tmp/more:$HOME/.kube/config; k config set-context bot --cluster own --user bot\n"
            "k config set-credentials bot --client-key /nope; k config get-contexts -o name; k --context bot get ns") ==
        "Context \"bot\" created.\nUser \"bot\" set.\nbot\nown\n"
        "error: unable to read client-key /nope for bot due to open /nope: no such file or directory\n");
  CHECK(node.run("k config use-context nope") == "error: no context exists with the name: \"nope\"\n");
  CHECK(node.run("k proxy") == Contains("kubectl proxy is not simulated; use `kubectl get --raw PATH`"));
}

TEST_CASE("kubectl on a node makes objects from flags") {
  NodeShell node;
  node.give_kubeconfig();
  const auto made = [&](const std::string& command, const std::string& path) {
    return node.run("k -o jsonpath='{" + path + "}' " + command);
  };
  CHECK(made("create role r --verb=get,list --resource=deploy,pods/log", ".rules[*].resources") ==
        R"(["pods/log"] ["deployments"])");
  CHECK(made("create rolebinding b --role r --user jane --serviceaccount default:bot", ".subjects[*].kind") ==
        "User ServiceAccount");
  CHECK(node.run("k auth can-i --list --as jane | grep -c deployments.apps") == "1\n");
  CHECK(made("create ingress i --rule='a.test/x*=web:80,tls=s'", ".spec.tls[0].secretName}{..pathType}{..number") ==
        "sPrefix80");
  CHECK(made("create cj c --image busybox --schedule '1 * * * *' -- date", "..command") == R"(["date"])");
  CHECK(made("create svc nodeport n --tcp 80:8080 --node-port 30080", "..nodePort") == "30080");
  CHECK(made("create quota q --hard pods=9,secrets=2 --dry-run=server", ".spec.hard.secrets") == "2");
  CHECK(made("create pc high --value 7", ".value") == "7");
  CHECK(made("run p --image nginx --env A=b -l x=y --dry-run=client --command -- sleep 1", "..command}{..labels") ==
        R"(["sleep","1"]{"x":"y"})");
  CHECK(node.run("k create deploy web --image nginx --port 80; k expose deploy web; k autoscale deploy web --max 3") ==
        "deployment.apps/web created\nservice/web exposed\nhorizontalpodautoscaler.autoscaling/web autoscaled\n");
  CHECK(made("get svc web", ".spec.selector}{..targetPort") == R"({"app":"web"}80)");
  CHECK(made("set env deploy/web A=1", "..env") == R"([{"name":"A","value":"1"}])");
  CHECK(made("set resources deploy web --limits cpu=1", "..limits") == R"({"cpu":"1"})");
  CHECK(node.run("KUBE_EDITOR='sed -i s/nginx$/httpd/' k edit deploy web; EDITOR=true k edit deploy web") ==
        "deployment.apps/web edited\nEdit cancelled, no changes made.\n");
  CHECK(made("get deploy web", "..image") == "httpd");
  CHECK(node.run("printf ':%%s/replicas: 1/replicas: -1/\\n:wq\\n' | k edit deploy web") ==
        Contains("A copy of your changes"));
}

TEST_CASE("kubectl on a node runs, enters and drains pods") {
  NodeShell node;
  node.give_kubeconfig();
  const std::string here = R"( --overrides '{"spec":{"nodeName":"node-2"}}')";
  CHECK(node.run("echo 'echo $((6 * 7))' | k run once --rm -it --restart Never --image busybox" + here + " -- sh") ==
        "42\npod \"once\" deleted from default namespace\n");
  CHECK(node.run("k run once --rm -i --restart Never --image busybox" + here + " -- sh -c 'exit 3'; echo $?") ==
        "pod \"once\" deleted from default namespace\npod default/once terminated (Error)\n3\n");
  node.run("k run web --image nginx" + here + "; k wait --for condition=Ready pod/web");
  CHECK(node.run("echo in | k exec -i web -- sh -c 'hostname; cat'") == "web\nin\n");
  CHECK(node.run("k create role r --verb get --resource pods; k create rolebinding r --role r --user jane\n"
                 "k exec web --as jane -- id") == Contains("cannot create resource \"pods/exec\""));
  CHECK(node.run("k drain node-2") == Contains("declare no controller (use --force to override): default/web"));
  CHECK(node.run("k create pdb keep --selector run=web --min-available 1; k drain node-2 --force --timeout 3s") ==
        Contains("(will retry after 5s)"));
  CHECK(node.run("k delete pdb keep; k drain node-2 --force") == Contains("pod/web evicted\nnode/node-2 drained\n"));
  CHECK(node.node("node-2")["spec"]["unschedulable"] == true);
}

TEST_CASE("kubectl's help describes every command and flag, and its examples use only flags that are accepted") {
  NodeShell node;
  const std::string walk = R"sh(walk() {
      kubectl help "$@"
      for below in $(kubectl "$@" -h | sed -n '/^Available Commands:/,/^$/s/^  \([a-z-]*\) .*/\1/p'); do
        walk "$@" $below
      done
    }
    cd /tmp; { walk; kubectl options; } > help
  )sh";
  CHECK(node.run(walk + "grep -B1 'no description' help") == "");
  CHECK(node.run("grep -A1 -e '--rule=..:' /tmp/help") == Contains("The pathType is Exact"));
  CHECK(node.run("k create svc nodeport --help") == Contains("kubectl create service nodeport web --tcp=80:8080"));
  const auto errors =
      node.run("cd /tmp; grep '^  kubectl' help | grep -v options] > examples; bash examples </dev/null");
  CHECK(errors == Contains("The connection to the server"));
  for (const char* refusal : {"unknown flag", "unknown shorthand", "unknown command", "not simulated"})
    CHECK_FALSE(errors == Contains(refusal));
}

TEST_CASE("kubectl tells a mistake from what is not simulated") {
  NodeShell node;
  CHECK(node.run("k apply --nope") == "error: unknown flag: --nope\nSee 'kubectl apply --help' for usage.\n");
  CHECK(node.run("k apply --openapi-patch") ==
        Contains("error: kubeloop: the flag --openapi-patch is not simulated; "));
  CHECK(node.run("k auth reconcile -f -") == Contains("kubectl auth reconcile is not simulated"));
  CHECK(node.run("k aply") == "error: unknown command \"aply\" for \"kubectl\"\n");
}

TEST_CASE("yq says what it cannot keep, and then leaves the file alone") {
  NodeShell node;
  CHECK(node.run("cd /tmp; echo 'a: 1 # why' > f; yq .a f; yq -i '.a = 2' f; echo $?; cat f") ==
        "1\nError: kubeloop: the file has comments, and keeping them is not simulated; it is unchanged. Use sed -i or "
        "vi\n"
        "1\na: 1 # why\n");
  CHECK(node.run("yq /tmp/f") == Contains("the output lacks those of the input"));
  CHECK(node.run("printf 'a: &x 1\\nb: *x\\n' | yq .b") == Contains("anchors, aliases and tags are not simulated"));
  CHECK(node.run("yq 'group_by(.a)' /tmp/f") == Contains("not simulated"));
  CHECK(node.run("yq -o xml /tmp/f") == Contains("not simulated"));
}

TEST_CASE("kubectl has stand-ins for the manifests of a few add-ons, and says so") {
  NodeShell node;
  node.give_kubeconfig();
  const std::string files = "k apply -f https://raw.githubusercontent.com/";
  const std::string releases = "k apply -f https://github.com/kubernetes-sigs/";
  for (const auto& command : {files + "kubernetes/ingress-nginx/main/deploy/static/provider/baremetal/deploy.yaml",
                              files + "metallb/metallb/v0.15.2/config/manifests/metallb-native.yaml",
                              releases + "metrics-server/releases/latest/download/components.yaml",
                              releases + "gateway-api/releases/download/v1.3.0/standard-install.yaml"}) {
    CHECK(node.run(command + " >/dev/null 2>/tmp/said; echo $?; grep -c stand-in /tmp/said") == "0\n1\n");
  }
  CHECK(node.run("k -n ingress-nginx get svc -o jsonpath={..type}") == "NodePort");
  CHECK(node.run(releases + "other/releases/latest/download/components.yaml") == Contains("not simulated"));
}

}  // namespace
TEST_CASE("a container without a record of its calls ends before it repeats a write") {
  KubeletWorld world;
  allow_pods_everything(world);
  start_api_script(world, "kubectl create configmap early; sleep 3600");
  const std::string maps = "/api/v1/namespaces/default/configmaps/";
  world.run_for(30s);
  REQUIRE(world.hub.request("DELETE", maps + "early").code == 200);
  world.stop_sim();
  world.start_sim();
  CHECK(world.run_until(1min, [&] { return world.has_phase("asker", "Failed"); }));
  CHECK(world.hub.get(maps + "early").code == 404);
}

}  // namespace kubeloop::kubelet_sim
