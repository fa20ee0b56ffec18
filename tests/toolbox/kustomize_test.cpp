// What the simulated Kustomize refuses, and its limits. tests/e2e/kustomize_test.py compares its output with kubectl's.
#include "tests/toolbox/node_shell.hpp"

namespace kubeloop::kubelet_sim {
namespace {

using doctest::Contains;

doctest::String build_kustomization(NodeShell& node, const std::string& text, const std::string& flags = "") {
  return node.run("mkdir -p /k; cd /k; cat > kustomization.yaml <<'END'\n" + text + "\nEND\nk kustomize " + flags);
}

TEST_CASE("Kustomize names what is not simulated") {
  NodeShell node;
  CHECK(build_kustomization(node, "resources: ['https://example.invalid/base']") ==
        Contains("remote resources are not simulated: https://example.invalid/base"));
  for (const std::string field : {"helmCharts", "transformers", "generators", "crds", "buildMetadata"}) {
    CHECK(build_kustomization(node, field + ": [a]") ==
          Contains((field + " in a kustomization is not simulated").c_str()));
  }
  CHECK(build_kustomization(node, "images: [{tag: a}]") == Contains("unknown field \"tag\""));
  CHECK(node.run("k kustomize --enable-helm") == Contains("kubeloop: the flag --enable-helm is not simulated; "));
}

TEST_CASE("a kustomization reads only its own directory, unless a flag allows more") {
  NodeShell node;
  node.run("mkdir /k; echo outside > /note; ln -s /note /k/link");
  const std::string text = "configMapGenerator: [{name: a, files: [link]}]";
  CHECK(build_kustomization(node, text) == "error: security; file '/note' is not in or below '/k'\n");
  CHECK(build_kustomization(node, text, "--load-restrictor LoadRestrictionsNone -o /out; cat /out") ==
        Contains("  link: |\n    outside\n"));
}

TEST_CASE("a kustomization without an end stops at a limit") {
  NodeShell node;
  node.run("for i in $(seq 25); do mkdir -p /d/$i; echo \"resources: [../$((i+1))]\" > /d/$i/kustomization.yaml; done");
  CHECK(node.run("k kustomize /d/1") == Contains("nested more than 20 levels deep"));
  node.run("echo 'resources: [../23]' > /d/25/kustomization.yaml");
  CHECK(node.run("k kustomize /d/23") == Contains("cycle detected"));
  node.run("touch /d/25/a; echo \"resources: [$(printf 'a,%.0s' $(seq 2000))]\" > /d/25/kustomization.yaml");
  CHECK(node.run("k kustomize /d/25") == Contains("reads more than 2000 files"));

  // Each replacement copies the map `data` into itself.
  const auto copy_data = [&](const std::string& value, const std::function<std::string(int)>& place) {
    std::string text = "configMapGenerator: [{name: a, literals: [a=" + value + "]}]\nreplacements:\n";
    for (int i = 0; i < 120; ++i) {
      text += "- {source: {fieldPath: data}, targets: [{select: {}, options: {create: true}, fieldPaths: [data." +
              place(i) + "]}]}\n";
    }
    return build_kustomization(node, text);
  };
  CHECK(copy_data(std::string(10'000, 'x'), [](int i) { return "b" + std::to_string(i); }) ==
        Contains("larger than 16 MiB"));
  CHECK(copy_data("x", [](int) { return "b"; }) == Contains("nested more than 100 levels deep"));

  node.run("echo \"{apiVersion: v1, kind: Pod, metadata: {name: a, finalizers: [$(seq -s, 5000)]}}\" > /k/pod.yaml");
  CHECK(build_kustomization(node, "resources: [pod.yaml]\npatches: [{path: pod.yaml}]") ==
        Contains("needs more than 2000000 comparisons"));
}

}  // namespace
}  // namespace kubeloop::kubelet_sim
