"""Runs the command lines in kubectl-writing/*.txt with the real kubectl, and with the simulated one on a node.

Each file gets twin namespaces of one cluster. Both kubectls must have the same stdout and exit code for each line, and
leave the same objects. A line is a bash script; `k` is kubectl, and $NS its namespace. "[1.34] " before a line names
the oldest kubectl that behaves like the simulated one; with an older one, neither runs that line. "? " marks a line on
which no other depends: every fourth of these runs, and all of them with KUBELOOP_THOROUGH=1.

KUBELOOP names the program, and KUBECTL the real kubectl if it is not the one in PATH. With SHOW_STDERR=1, the test also
prints where stderr differs.
"""
import concurrent.futures
import json
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import unittest

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path += [str(TESTS / "released"), str(TESTS / "tools")]
import suite  # noqa: E402
from home import Home, wait_until  # noqa: E402

CASES = TESTS / "e2e/kubectl-writing"
CLUSTER = "twins"
FILE_TIMEOUT_SECONDS = 1200
END_OF_PART = "\n@@@\n"
NAMESPACED = {"/api/v1": "configmaps secrets services serviceaccounts resourcequotas pods",
              "/apis/apps/v1": "deployments daemonsets statefulsets", "/apis/batch/v1": "jobs cronjobs",
              "/apis/rbac.authorization.k8s.io/v1": "roles rolebindings", "/apis/networking.k8s.io/v1": "ingresses",
              "/apis/policy/v1": "poddisruptionbudgets", "/apis/autoscaling/v2": "horizontalpodautoscalers"}
CLUSTER_SCOPED = ["/apis/rbac.authorization.k8s.io/v1/clusterroles", "/apis/scheduling.k8s.io/v1/priorityclasses",
                  "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings"]
# What the cluster chooses, or what depends on the time.
ASSIGNED = {"uid", "resourceVersion", "creationTimestamp", "managedFields", "status", "clusterIP", "clusterIPs",
            "nodePort", "nodeName", "controller-uid", "batch.kubernetes.io/controller-uid",
            "kubectl.kubernetes.io/restartedAt"}


def without_assigned(value):
    if isinstance(value, list):
        return [without_assigned(item) for item in value]
    if isinstance(value, dict):
        return {key: without_assigned(item) for key, item in value.items() if key not in ASSIGNED}
    return value


def comparable(text, namespace):
    return re.sub(r"kube-api-access-\w{5}", "kube-api-access", text.replace(namespace, "NAMESPACE"))


def real_kubectl():
    if "KUBECTL" in os.environ:
        return pathlib.Path(shutil.which(os.environ["KUBECTL"])).resolve()
    # gcloud's kubectl first asks the server which of the versions beside it to run. Take the newest directly.
    kubectl = pathlib.Path(shutil.which("kubectl")).resolve()
    return max(kubectl.parent.glob("kubectl.1.*"), default=kubectl)


def lines_for_version(path, minor):
    needed, optional = {}, {}
    for number, line in enumerate(path.read_text().replace("\\\n", "").splitlines()):
        oldest, mark, command = re.fullmatch(r"(?:\[1\.(\d+)\] )?(\? )?(.*)", line).groups()
        if command and not command.startswith("#") and int(oldest or 0) <= minor:
            (optional if mark else needed)[number] = command
    return [command for _, command in sorted([*needed.items(), *suite.sample_of(list(optional.items()), 4)])]


class KubectlWriting(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        cls.home = Home(pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory())))
        (cls.home.root / "bin").symlink_to(pathlib.Path(os.environ["KUBELOOP"]).resolve().parent)
        cls.addClassCleanup(cls.home.remove_clusters)
        cls.home.create_cluster(CLUSTER, "--nodes=2")
        cls.home.environment.update(GOGC="off", GOMAXPROCS="1")  # the real kubectl starts faster
        cls.kubectl = cls.home.root / "kubectl"  # --record saves the name of the program
        cls.kubectl.symlink_to(real_kubectl())
        version = json.loads(cls.home.run(cls.kubectl, "version", "--client", "-o", "json"))
        cls.minor = int(version["clientVersion"]["gitVersion"].split(".")[1])
        cls.home.run(cls.kubectl, "create", "serviceaccount", "twin")
        cls.home.run(cls.kubectl, "create", "clusterrolebinding", "twin", "--clusterrole=cluster-admin",
                     "--serviceaccount=default:twin")
        cls.token = cls.home.run(cls.kubectl, "create", "token", "twin").strip()

    def script(self, kubectl, server, namespace, lines):
        directory = self.home.root / namespace
        config = {"apiVersion": "v1", "kind": "Config", "current-context": "own",
                  "clusters": [{"name": "own", "cluster": {"server": server, "insecure-skip-tls-verify": True}}],
                  "users": [{"name": "own", "user": {"token": self.token}}],
                  "contexts": [{"name": "own", "context": {"cluster": "own", "user": "own", "namespace": namespace}}]}
        start = [f"mkdir -p {directory}; cd {directory}; echo {shlex.quote(json.dumps(config))} > kubeconfig",
                 f'export NS={namespace} KUBECONFIG=$PWD/kubeconfig; k() {{ {kubectl} "$@"; }}',
                 (CASES / "files.sh").read_text()]
        end = shlex.quote(END_OF_PART)
        steps = [f"( {line}\n) </dev/null 2>stderr; printf '[%s]%s' $? {end}; cat stderr; printf %s {end}"
                 for line in lines]
        return "\n".join(start + steps)

    def objects_of(self, namespace):
        paths = [f"{prefix}/namespaces/{namespace}/{plural}"
                 for prefix, plurals in NAMESPACED.items() for plural in plurals.split()]
        found = {}
        for path in paths + CLUSTER_SCOPED:
            for item in self.home.request(CLUSTER, path)["items"]:
                metadata = item["metadata"]
                is_own = path in paths or metadata["name"].startswith(namespace)
                if is_own and "generateName" not in metadata and "deletionTimestamp" not in metadata:
                    text = json.dumps(without_assigned(item), indent=1, sort_keys=True)
                    found[comparable(f"{path}/{metadata['name']}", namespace)] = comparable(text, namespace)
        return found

    def outcome(self, is_real, name, lines):
        """Returns stdout with the exit code and stderr of each line, and the objects."""
        namespace = f"{name}-{'real' if is_real else 'ours'}"
        self.home.request(CLUSTER, "/api/v1/namespaces", {"metadata": {"name": namespace}})
        wait_until("the namespace has its first objects", lambda: all(
            self.home.request(CLUSTER, f"/api/v1/namespaces/{namespace}/{plural}")["items"]
            for plural in ("serviceaccounts", "configmaps")))
        if is_real:
            port = self.home.read(f"state/{CLUSTER}/cluster.json")["port"]
            script = self.script(self.kubectl, f"https://127.0.0.1:{port}", namespace, lines)
            words = ["bash"]
        else:
            script = self.script("kubectl", "https://10.96.0.1", namespace, lines)
            words = ["kubeloop", "ssh", "--name", CLUSTER, "node-1", "--", f"cat > /tmp/{name}; bash /tmp/{name}"]
        ended = subprocess.run(words, env=self.home.environment, cwd=self.home.root, input=script, capture_output=True,
                               encoding="utf-8", timeout=FILE_TIMEOUT_SECONDS, check=False)
        self.assertEqual(ended.returncode, 0, ended.stdout + ended.stderr)
        parts = comparable(ended.stdout, namespace).split(END_OF_PART)[:-1]
        return parts[::2], parts[1::2], self.objects_of(namespace)

    def compare(self, name, at_once=2):
        lines = lines_for_version(CASES / f"{name}.txt", self.minor)
        with concurrent.futures.ThreadPoolExecutor(at_once) as pool:
            real, ours = pool.map(lambda is_real: self.outcome(is_real, name, lines), (True, False))
        for line, real_output, real_error, output, error in zip(lines, *real[:2], *ours[:2], strict=True):
            with self.subTest(line=line):
                self.assertEqual(real_output, output, f"stderr of the real one: {real_error}\nof ours: {error}")
            if os.environ.get("SHOW_STDERR") == "1" and error != real_error:
                print(f"$ {line}\n  real: {real_error.strip()}\n  ours: {error.strip()}")
        for path in sorted(real[2] | ours[2]):
            with self.subTest(object=path):
                self.assertEqual(real[2].get(path), ours[2].get(path))
        succeeded = sum(output.endswith("[0]") for output in real[0])
        print(f"{name}: {len(lines)} lines with kubectl 1.{self.minor}, of which {succeeded} succeed")
        self.assertGreater(succeeded, len(lines) / 3)

    def test_generators(self):
        self.compare("generators")

    def test_changes(self):
        self.compare("changes")

    def test_manifests(self):
        self.compare("manifests")

    def test_rollouts(self):
        self.compare("rollouts")

    def test_pods(self):
        self.compare("pods")

    def test_config(self):
        self.compare("config")

    def test_cluster(self):
        self.compare("cluster", at_once=1)  # both change the same nodes


if __name__ == "__main__":
    suite.main()
