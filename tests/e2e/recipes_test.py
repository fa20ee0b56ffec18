"""Runs the commands of the guides and reference pages that stand outside `console` blocks, and need something first.

Each such block is in RECIPES, with what it needs and what must follow from it, or in NOT_RUN. A block is named by its
page and its first words. By default a sample runs. All of them: recipes_test.py Recipes
"""
import dataclasses
import pathlib
import re
import shlex
import shutil
import sys
import unittest

from tutorials_test import MANUAL, Command, Reader, commands_of, suite

from ports import free_port  # isort: skip


@dataclasses.dataclass
class Recipe:
    before: str = ""
    after: str = ""  # fails unless the block has done its work
    edits: dict[str, str] = dataclasses.field(default_factory=dict)  # of what waits for a person, or leaves the test
    node: str = ""  # on which the block is typed


UP = "kubeloop up --nodes 1"
POD = "kubectl run web --image=nginx:1.27 --dry-run=client -o yaml"
MIRROR_POD = "kubectl wait --for=create pod/web-node-1 --timeout=2m"
EXAMPLES = f"{MANUAL}/examples"
PROVIDER_PORT = free_port()
RECIPES = {
    ("admission", "kubeloop up"): Recipe(
        "echo '{apiVersion: apiserver.config.k8s.io/v1, kind: AdmissionConfiguration, plugins: []}' > admission.yaml"),
    ("authentication", "cat >>"): Recipe(
        f"{UP}; {sys.executable} {suite.ROOT}/tests/authentication/oidc_provider.py {PROVIDER_PORT} > /dev/null 2>&1 &\n"
        f"trap \"kill $!\" EXIT; until curl -sk https://127.0.0.1:{PROVIDER_PORT}; do kill -0 $!; sleep 0.1; done",
        "kubectl --user jane auth whoami | grep oidc:dev",
        {"8443": str(PROVIDER_PORT), "sleep 1; kubectl --user jane auth whoami":
         "timeout 60 sh -c 'until kubectl --user jane auth whoami; do sleep 1; done'"}),
    ("batch-schedulers", "kubeloop sched diff"): Recipe(
        "kubeloop sched generate --jobs 40 --nodes 4 --out day; kubeloop sched record day/replay.yaml --out golden.json"),
    ("clusters", "kubeloop stop"): Recipe(
        f"{UP}; trap 'KUBELOOP_HOME=~/prepared kubeloop down' EXIT", "test -d prepared/kubeloop/data", {"/tmp/": "~/"}),
    ("containers", "$ kubectl run box"): Recipe(UP, edits={
        "kubectl exec": "kubectl wait --for=condition=Ready pod/box --timeout=2m; kubectl exec",
        "kubectl logs box": "timeout 60 sh -c 'until kubectl logs box | grep \"hello from box\"; do sleep 1; done'"}),
    ("etcd", "P="): Recipe(
        "kubeloop up --kubeadm --nodes 1; kubectl create secret generic token --from-literal=a=b",
        "kubeloop ssh controlplane -- test -f /var/lib/etcd-restored/member/snap/db", node="controlplane"),
    ("explain", "$ kubeloop explain cronjob"): Recipe(
        f"{UP}; kubectl create cronjob backup --image=busybox --schedule='0 0 1 1 *'\n"
        "kubectl patch cronjob backup -p '{\"spec\": {\"suspend\": true}}'",
        "timeout 60 sh -c 'until kubeloop explain cronjob/backup | grep \"leaves: .*starts no Job\"; do sleep 1; done'"),
    ("fairness", "kubectl get --raw"): Recipe(UP),
    ("importing", "kinds="): Recipe(
        f"{UP} --kubernetes-version 1.37", "grep node-1 prod/state.json",
        {"kubectl get nodepools.karpenter.sh -o yaml > pools.yaml": "", " pools.yaml --out": " --out"}),
    ("importing", "kubectl get pods -A -w"): Recipe(
        f"{UP}; cp {EXAMPLES}/regression/roomy.yaml .; kubectl get nodes,ns -o yaml > dump.yaml; kubectl run web --image=nginx",
        "test -f day/replay.yaml",
        {"# end it with Ctrl-C": "& until grep -qs Running pods.json; do sleep 1; done; sleep 2; kubectl delete pod web\n"
                                 "until grep -q DELETED pods.json; do sleep 1; done; sleep 1; kill $!"}),
    ("manifest-check", "git worktree"): Recipe(
        "git init -qb main origin; mkdir -p origin/apps/shop\n"
        "echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}' > origin/apps/shop/a.yaml\n"
        "git -C origin add .; git -C origin -c user.name=a -c user.email=a@example.com commit -qm a\n"
        "git clone -q origin work; cd work"),
    ("manifests", "kubeloop run manifests/"): Recipe(
        "mkdir -p manifests overlays/prod chart/templates; echo 'replicas: 1' > prod.yaml\n"
        "echo '{apiVersion: v2, name: shop, version: 1.0.0}' > chart/Chart.yaml\n"
        "echo '{apiVersion: v1, kind: Secret, metadata: {name: a}}' > secrets.yaml\n"
        "echo 'resources: [shop-v2.yaml]' > overlays/prod/kustomization.yaml\n"
        f"sed 's/8080/80/; s/shpo/shop/' {EXAMPLES}/shop.yaml > shop-v2.yaml\n"
        "for to in manifests overlays/prod chart/templates; do cp shop-v2.yaml $to; done", edits={" --ui": ""}),
    ("node-console", "printf"): Recipe(UP, "kubeloop ssh node-1 -- grep 10249 /var/lib/kubelet/config.yaml"),
    ("node-console", "$ kubectl run web"): Recipe(UP, MIRROR_POD),
    ("programs", "$ sort"): Recipe(UP, node="node-1", edits={"sort -M": "sort -M 2>&1 | grep 'unknown or not simulated'"}),
    ("quiz", "kubeloop quiz exam --track kcna\n"): Recipe(edits={"kubeloop": "echo q | kubeloop"}),
    ("quiz", "kubeloop quiz exam --track kcna --seed"): Recipe(
        after="test -s NAME.json", edits={"kubeloop": "yes finish | kubeloop", "NAME.json": "NAME.json || (($? == 4))"}),
    ("simulated-nodes", "kubectl run web"): Recipe(
        UP, edits={"kubectl get pod web --watch": "kubectl wait pod/web --timeout=2m "
                                                  "--for=jsonpath='{.status.containerStatuses[0].restartCount}'=1"}),
    ("simulated-nodes", "kubectl -n kube-system"): Recipe(f"{UP}; {POD} > web.yaml", MIRROR_POD),
    ("teaching", "kubeloop exam start"): Recipe(
        "kubeloop lab new labs/web-is-down; kubeloop lab new labs/give-read-access; kubeloop lab pack labs week-1.zip",
        "kubeloop exam status"),
}
NOT_RUN = {
    ("batch-schedulers", "git clone"): "downloads Volcano or Kueue",
    ("conformance", ""): "needs the tests of a Kubernetes release",
    ("envtest", "KUBEBUILDER_ASSETS="): "needs an operator's suite",
    ("explain", "$ kubeloop explain job/typo"): "needs Kueue",
    ("high-availability", ""): "needs several machines, or the snapshot of a real cluster",
    ("installing", ""): "changes the machine; tests/package/ installs the packages",
    ("kubeadm-commands", "kubeadm reset"): "is a list of lines for different labs and nodes",
    ("playground", "tools/playground"): "builds the playground",
    ("regression-testing", "go build"): "builds kube-scheduler",
    ("regression-testing", "kubeloop run misc/"): "needs the source of Kubernetes",
}


def blocks_of(page: pathlib.Path) -> list[str]:
    """The `sh` blocks, and those without a language that begin with a prompt or a script of the source tree."""
    return [block for language, block in re.findall(r"^```(\w*)\n(.*?)^```$", page.read_text(), re.MULTILINE | re.DOTALL)
            if language == "sh" or (language in ("", "text") and block.startswith(("$ ", "tools/")))]


BLOCKS = [(page.stem, block) for part in ("guides", "reference") for page in sorted(MANUAL.glob(f"{part}/*.md"))
          for block in blocks_of(page)]


def blocks_named(page: str, beginning: str) -> list[str]:
    return [block for stem, block in BLOCKS if stem == page and block.startswith(beginning)]


class Lists(unittest.TestCase):
    def test_each_block_is_run_or_has_a_reason(self) -> None:
        named = [blocks_named(*name) for name in (*RECIPES, *NOT_RUN)]
        self.assertNotIn([], named)
        self.assertCountEqual([block for blocks in named for block in blocks], [block for _, block in BLOCKS])


class Recipes(Reader):
    oldest_kubectl = 31  # for `wait --for=create`

    def follow(self, name: tuple[str, str]) -> None:
        recipe, [block] = RECIPES[name], blocks_named(*name)
        if "helm " in block and not shutil.which("helm"):
            self.skipTest("needs helm")
        if block.startswith("$ "):
            block = "\n".join(command.text for command in commands_of(f"```console\n{block}```"))
        for shown, typed in recipe.edits.items():
            self.assertIn(shown, block)
            block = block.replace(shown, typed)
        if recipe.node:
            block = f"kubeloop ssh {recipe.node} -- {shlex.quote('set -e\n' + block)}"
        self.run_commands([Command("kubectl version --client", "..."),
                           Command(f"(set -e\n{recipe.before}\n{block}\n{recipe.after}\n)", "...")])


for number, key in enumerate(RECIPES):
    if sys.argv[1:] or key in suite.sample_of(list(RECIPES), 5):
        setattr(Recipes, f"test_{key[0].replace('-', '_')}_{number}", lambda self, name=key: self.follow(name))

if __name__ == "__main__":
    suite.main()
