// Tests the mutation operators: which mistakes they make in a script, which they leave out, and the ids of the mutants.
#include <doctest/doctest.h>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "features/labs/mutants/mutants.hpp"

namespace kubeloop::lab {
namespace {

using Scripts = std::vector<std::string>;

std::vector<Mutant> mutants_in(const std::string& script, const std::string& task = "",
                               const std::map<std::string, std::string>& variables = {}) {
  return derive_mutants({{{"solution.sh", script}}, task, variables});
}

// The scripts of one kind of mutants, with a line "==" between them.
std::string mutated(const std::string& kind, const std::string& script, const std::string& task = "") {
  Scripts scripts;
  for (const auto& mutant : mutants_in(script, task)) {
    if (mutant.kind() == kind) scripts.push_back(mutant.script);
  }
  return fmt::format("{}", fmt::join(scripts, "\n==\n"));
}

std::string joined(const Scripts& scripts) {
  return fmt::format("{}", fmt::join(scripts, "\n==\n"));
}

Scripts ids_of(const std::vector<Mutant>& mutants) {
  Scripts ids;
  for (const auto& mutant : mutants) ids.push_back(mutant.id);
  return ids;
}

TEST_CASE("what only looks or waits has no mutants") {
  CHECK(mutants_in(R"(# kubectl delete pod web --now=true
kubectl -n shop get pods -l app=web 2> /dev/null | grep -c 3
kubectl wait --for=condition=Ready=true pod/web --timeout=120s; sleep 5
until kubectl get --raw /readyz > /dev/null 2>&1; do sleep 1; done
for node in a b; do
  kubeloop ssh $node -- 'systemctl status kubelet; sed -n 1p /etc/hosts'
done
kubectl create --dry-run=server -f web.yaml
kubectl kustomize web; helm get values web --revision 3
)",
                   "`web` 3")
            .empty());
}

TEST_CASE("each step is dropped, with its here-document") {
  CHECK(mutated("drop", "mkdir a && touch a/b\nkubectl get pods > list") ==
        joined({"true && touch a/b\nkubectl get pods > list", "mkdir a && true\nkubectl get pods > list",
                "mkdir a && touch a/b\ntrue"}));
  CHECK(mutated("drop", "kubectl apply -f - <<'END'\nkind: A\n---\nkind: B\nEND\nls") ==
        joined({"true\nls", "kubectl apply -f - <<'END'\n---\nkind: B\nEND\nls",
                "kubectl apply -f - <<'END'\nkind: A\n---\nEND\nls"}));
  CHECK(mutated("drop", "rm -f a b") == joined({"true", "rm -f  b", "rm -f a "}));
}

TEST_CASE("the steps that run on a node are dropped too, but not twice") {
  CHECK(mutated("drop", "kubeloop ssh a -- 'ls; touch x'") == "true");
  CHECK(mutated("drop", "kubeloop ssh a -- 'touch x\n  touch y'") ==
        joined({"true", "kubeloop ssh a -- 'true\n  touch y'", "kubeloop ssh a -- 'touch x\n  true'"}));
  CHECK(mutated("restart", "kubeloop ssh a <<END\ntouch x\nsystemctl restart kubelet\nEND") ==
        "kubeloop ssh a <<END\ntouch x\ntrue\nEND");
  CHECK(mutated("restart", "kubeloop ssh a -- systemctl disable --now old") ==
        "kubeloop ssh a -- systemctl disable old");
  const std::string sed = R"(kubeloop ssh a -- "sed -i \"\$(cat)\" file" <<END)";
  CHECK(mutated("drop", sed + "\n/a/d\n/b/d\nEND") == joined({"true\n", sed + "\n/b/d\nEND", sed + "\n/a/d\nEND"}));
  CHECK(mutated("restart", "systemctl daemon-reload").empty());
}

TEST_CASE("values change as far as the task gives them") {
  const std::string script = "kubectl create deployment web --image=nginx:1.27 --replicas 3 --timeout=30s";
  CHECK(mutated("value", script, "Run 3 copies of `nginx:1.27` as `web`, within 30s.") ==
        joined({"kubectl create deployment webx --image=nginx:1.27 --replicas 3 --timeout=30s",
                "kubectl create deployment web --image=nginx:1.26 --replicas 3 --timeout=30s",
                "kubectl create deployment web --image=nginx:1.27 --replicas 2 --timeout=30s"}));
  CHECK(mutated("value", "kubectl create rolebinding jane --user jane", "`jane`") ==
        "kubectl create rolebinding jane --user janex");
  CHECK(mutated("value", script, "Run a web server.") ==
        "kubectl create deployment web --image=nginx:1.27 --replicas 0 --timeout=30s");
  CHECK(mutated("value", R"(kubectl patch pv a -p '{"a":true,"policy":"Retain"}')") ==
        joined({R"(kubectl patch pv a -p '{"a":false,"policy":"Retain"}')",
                R"(kubectl patch pv a -p '{"a":true,"policy":"Delete"}')"}));
}

TEST_CASE("selectors, rules and roles become wider") {
  const auto policy = [](const std::string& selector, const std::string& from, const std::string& ports) {
    return fmt::format("kubectl apply -f - <<END\npodSelector:{}\ningress:\n- from:{}\n  ports: {}\nEND", selector,
                       from, ports);
  };
  const std::string selector = "\n  matchLabels: {a: b}", from = "\n  - ipBlock: {cidr: 10.0.0.0/8}",
                    ports = "[{port: x}]";
  CHECK(mutated("widen", policy(selector, from, ports)) ==
        joined({policy(" {}", from, ports), policy(selector, " null", ports),
                policy(selector, "\n  - ipBlock: {cidr: \"0.0.0.0/0\"}", ports), policy(selector, from, "null")}));
  CHECK(mutated("widen", "kubectl create role r --verb get --resource=pods --resource-name a") ==
        joined({R"(kubectl create role r --verb=\* --resource=pods --resource-name a)",
                R"(kubectl create role r --verb get --resource=\* --resource-name a)",
                "kubectl create role r --verb get --resource=pods "}));
  CHECK(mutated("widen", "kubectl create rolebinding b --role r") ==
        "kubectl create rolebinding b --clusterrole=cluster-admin");
  CHECK(mutated("widen", "kubectl patch role r -p \"[{op: add, path: /rules/0/verbs, value: [get]}]\"") ==
        "kubectl patch role r -p \"[{op: add, path: /rules/0/verbs, value: ['*']}]\"");
}

TEST_CASE("a mutant keeps its id with another seed, and when other lines change") {
  const std::string script = "kubectl scale deployment {{app}} --replicas={{count}}\n";
  const auto first = mutants_in(script, "", {{"app", "shop"}, {"count", "3"}});
  REQUIRE(first.size() == 2);
  CHECK(first[1].line == 1);
  CHECK(first[1].before == "kubectl scale deployment shop --replicas=3");
  CHECK(first[1].after == "kubectl scale deployment shop --replicas=2");
  auto second = mutants_in("# new\nkubectl cordon a\n" + script, "", {{"app", "blog"}, {"count", "1"}});
  REQUIRE(second.size() == 3);
  second.erase(second.begin());
  CHECK(ids_of(second) == ids_of(first));
  CHECK(second[1].line == 3);
  CHECK(second[1].after == "kubectl scale deployment blog --replicas=2");
}

TEST_CASE("a mistake that two solutions share is made once, and the limit keeps every kind and every record") {
  const std::string shared = "touch a\ntouch b\ntouch c\nsystemctl restart kubelet\n";
  const auto all = derive_mutants({{{"solution.sh", shared}, {"right-more.sh", shared + "touch d\n"}}, "", {}, "rm x"});
  REQUIRE(all.size() == 6);
  CHECK(all[4].script == shared + "\nrm x");
  CHECK(all[5].file == "right-more.sh");
  Scripts kinds;
  for (const auto& mutant : choose_mutants(all, {}, 3)) kinds.push_back(mutant.kind());
  std::ranges::sort(kinds);
  CHECK(kinds == Scripts{"damage", "drop", "restart"});
  CHECK(ids_of(choose_mutants(all, {all[1].id}, 0)) == Scripts{all[1].id});
}

Scripts scripts_for_host(const std::string& script) {
  Scripts scripts;
  for (const auto& mutant : mutants_in(script)) {
    if (mutant.may_run_on_host) scripts.push_back(mutant.script);
  }
  return scripts;
}

TEST_CASE("on the host, only what goes to the cluster is changed") {
  const std::string files = "mkdir a && cd a && rm -f b c\n";
  CHECK(scripts_for_host(files + "helm upgrade web . --set count=3") ==
        Scripts{files + "true", files + "helm upgrade web . --set count=0"});
  CHECK(scripts_for_host("cat > a/b.yaml <<END\ncount: 3\nEND") ==
        Scripts{"true\n", "cat > a/b.yaml <<END\ncount: 0\nEND"});
  for (const char* script :
       {"echo count=3 > run.sh", "echo count=3 > /etc/a.yaml", "echo count=3 > ../a.yaml", "kubectl cp web:a b",
        "helm pull web --untar", "kubectl apply -f a --server=127.0.0.1:6443", "sed -i -e 1d -e 2d a",
        "cat > a.yaml <<END\ncount: $(head --lines=3 b)\nEND"}) {
    INFO(script);
    CHECK_FALSE(mutants_in(script).empty());
    CHECK(scripts_for_host(script).empty());
  }
}

TEST_CASE("a script that acts on the host with what a command prints has no mutants there") {
  const std::string create = "kubectl create namespace a\n";
  CHECK(scripts_for_host(create + "name=$(kubectl get ns a)\nkubectl get $name").size() == 1);
  for (const char* rest : {"name=$(kubectl get ns a)\nrm -r /tmp/$name", "cd $(kubectl get ns a)",
                           "kubectl get ns a | xargs rm", "ls > $(kubectl get ns a)/b", "export KUBECONFIG=b"}) {
    INFO(rest);
    CHECK(scripts_for_host(create + rest).empty());
  }
}

TEST_CASE("no beginning of a script makes the operators fail") {
  const std::string script = R"x(f() { a=$(b "$(c ')')" `d`) 2>&1 | e <<-"E" && kubeloop ssh n "sed -e {{v}} \" > x"; }
	from:
	- {op: add, "path":"/a/verbs/-", value: [{{v}}, 'b']}
	E
kubectl set selector a b=c,d --verb)x";
  for (std::size_t length = 0; length <= script.size(); ++length) {
    for (const auto& mutant : mutants_in(script.substr(0, length))) CHECK(mutant.script != script.substr(0, length));
  }
}

}  // namespace
}  // namespace kubeloop::lab
