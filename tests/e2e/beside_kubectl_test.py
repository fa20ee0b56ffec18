"""Runs generated sequences of apply, scale, delete and wait twice on one cluster: as a scenario, and with real kubectl.

Both must fail at the same step or not at all, and leave the same objects. KUBELOOP names the program. SEQUENCES is
their number: by default four, or 200 with KUBELOOP_THOROUGH=1.
"""
import concurrent.futures
import json
import os
import pathlib
import random
import shutil
import subprocess
import sys
import tempfile
import unittest

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path += [str(TESTS / "released"), str(TESTS / "tools")]
import suite  # noqa: E402
from home import Home, wait_until  # noqa: E402

SEQUENCES = int(os.environ.get("SEQUENCES", 200 if suite.IS_THOROUGH else 0))
# These four have each kind of object and of step, and each way to end.
SEEDS = range(SEQUENCES) or (1, 5, 6, 7)
NODES = 2
ONE_ON_EACH_NODE = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [
    {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"app": "web"}}}]}}
COLLECTIONS = ["/apis/apps/v1/namespaces/{}/deployments", "/apis/apps/v1/namespaces/{}/statefulsets",
               "/api/v1/namespaces/{}/services", "/api/v1/namespaces/{}/configmaps"]


class Generator:
    def __init__(self, seed):
        self.random = random.Random(seed)
        self.kind = self.random.choice(["Deployment", "Deployment", "StatefulSet"])

    def some(self, **fields):
        return {name: value for name, value in fields.items() if self.random.random() < 0.6}

    def any_of(self, *items):
        return self.random.sample(items, self.random.randint(1, len(items)))

    def texts(self):
        return {key: self.random.choice("xy") for key in self.any_of("a", "b", "c")}

    def manifest(self, kind, **fields):
        metadata = {"name": "web", **self.some(labels=self.texts(), annotations=self.texts())}
        return {"apiVersion": "apps/v1" if kind == self.kind else "v1", "kind": kind, "metadata": metadata, **fields}

    def workload(self, image):
        choice = self.random.choice
        container = {"name": "web", "image": image, **self.some(
            env=[{"name": name, "value": value} for name, value in self.texts().items()],
            ports=[{"containerPort": port, **self.some(name=f"p{port}")} for port in self.any_of(80, 81, 82)],
            resources={"requests": self.some(cpu="1m", memory="1Mi")})}
        sources = [{}, {"emptyDir": {"medium": "Memory"}}, {"hostPath": {"path": "/tmp"}}]
        pod = {"containers": [container], "affinity": ONE_ON_EACH_NODE, "terminationGracePeriodSeconds": 1, **self.some(
            nodeSelector={"kubernetes.io/os": "linux"},
            tolerations=[{"key": key, "operator": "Exists"} for key in self.texts()],
            volumes=[{"name": name, **choice(sources)} for name in self.texts()])}
        spec = {"selector": {"matchLabels": {"app": "web"}}, **self.some(replicas=choice([1, NODES])),
                "template": {"metadata": {"labels": {"app": "web", **self.texts()}}, "spec": pod}}
        if self.kind == "Deployment":
            spec["strategy"] = choice([{"type": "Recreate"}, {"rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}}])
        return self.manifest(self.kind, spec=spec)

    def service(self):
        ports = [{"name": f"p{port}", "port": port, **self.some(targetPort=8080)} for port in self.any_of(80, 81)]
        return self.manifest("Service", spec={"ports": ports, **self.some(selector=self.texts(), type="NodePort")})

    def config_map(self):
        made = self.manifest("ConfigMap", **self.some(data=self.texts()))
        made["metadata"] |= self.some(finalizers=[f"example.com/{key}" for key in self.texts()])
        return made

    def steps(self):
        """A wait that is meant to fail has a short time, and is the last step."""
        workload = f"{self.kind.lower()}/web"
        steps = [("apply", self.workload("nginx:1.27")), ("rollout", workload, 100)]
        for _ in range(self.random.randint(2, 4)):
            steps += self.random.choice([
                [("apply", self.workload("nginx:1.27")), ("rollout", workload, 100)],
                [("scale", workload, self.random.randint(1, NODES)), ("apply", self.workload("nginx:1.26")),
                 ("rollout", workload, 100)],
                [("apply", self.service()), ("apply", self.service())],
                [("apply", self.service()), ("delete", "service/web")],
                [("apply", self.config_map()), ("apply", self.config_map())]])
        wait = "available" if self.kind == "Deployment" else "rollout"
        return steps + self.random.choice([[(wait, workload, 100)], [("delete", "service/web")],
                                           [("apply", self.workload("ngnix")), ("rollout", workload, 2)],
                                           [("scale", workload, NODES + 3), (wait, workload, 2)]])


def as_scenario_step(namespace, verb, subject, number=None):
    if verb == "apply":
        return {"apply": {**subject, "metadata": {**subject["metadata"], "namespace": namespace}}}
    target = {"object": subject.replace("/", f"/{namespace}/")}
    return {"scale": {"scale": {**target, "replicas": number}}, "delete": {"delete": target},
            "rollout": {"wait": {**target, "rolledOut": True, "within": f"{number}s"}},
            "available": {"wait": {**target, "condition": "Available", "within": f"{number}s"}}}[verb]


def as_kubectl_words(verb, subject, number=None):
    return {"apply": ["apply", "-f", "-"], "scale": ["scale", subject, f"--replicas={number}"],
            "delete": ["delete", subject], "rollout": ["rollout", "status", subject, f"--timeout={number}s"],
            "available": ["wait", subject, "--for=condition=Available", f"--timeout={number}s"]}[verb]


def without_assigned(value):
    """Without what the server assigns, which differs between two namespaces."""
    assigned = {"uid", "resourceVersion", "creationTimestamp", "managedFields", "status", "clusterIP", "clusterIPs"}
    if isinstance(value, dict):
        return {key: key == "nodePort" or without_assigned(part) for key, part in value.items() if key not in assigned}
    return [without_assigned(part) for part in value] if isinstance(value, list) else value


@unittest.skipUnless(shutil.which("kubectl"), "there is no kubectl")
class BesideKubectl(unittest.TestCase):
    maxDiff = None

    def setUp(self):
        self.home = Home(pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())))
        (self.home.root / "bin").symlink_to(pathlib.Path(os.environ["KUBELOOP"]).resolve().parent)
        self.addCleanup(self.home.remove_clusters)
        # gcloud's kubectl first asks the server which of the versions beside it to run. Take the newest directly.
        kubectl = pathlib.Path(shutil.which("kubectl")).resolve()
        self.kubectl = max(kubectl.parent.glob("kubectl.1.*"), default=kubectl)

    def call(self, *words, stdin=""):
        return subprocess.run(words, env=self.home.environment, cwd=self.home.root, input=stdin, text=True,
                              capture_output=True, check=False)

    def run_with_kubectl(self, namespace, steps):
        """Both return the number of steps that have passed."""
        for passed, step in enumerate(steps):
            if self.call(self.kubectl, "-n", namespace, *as_kubectl_words(*step), stdin=json.dumps(step[1])).returncode:
                return passed
        return len(steps)

    def run_as_scenario(self, namespace, steps):
        self.home.write(f"{namespace}.yaml", {
            "apiVersion": "kubeloop.dev/v1", "kind": "Scenario", "metadata": {"name": namespace},
            "spec": {"applyMode": "kubectl", "cluster": {"nodes": NODES},
                     "steps": [as_scenario_step(namespace, *step) for step in steps]}})
        ended = self.call("kubeloop", "run", f"{namespace}.yaml", "--name=both", f"--report=junit={namespace}.xml")
        self.assertIn(ended.returncode, (0, 1, 5), ended.stderr)
        lines = (self.home.root / f"{namespace}.xml").read_text().splitlines()
        return sum("<testcase" in line and line.endswith("/>") for line in lines)

    def has_last_revision(self, namespace):
        """A short wait can end before the controller has made the new ReplicaSet and written its revision."""
        deployments = self.home.request("both", COLLECTIONS[0].format(namespace))["items"]
        return all(one["status"].get("observedGeneration") == one["metadata"]["generation"]
                   and one["status"].get("updatedReplicas") for one in deployments)

    def outcome(self, run, namespace, steps):
        self.home.request("both", "/api/v1/namespaces", {"metadata": {"name": namespace}})
        wait_until("pods are admitted", lambda: self.home.request(
            "both", f"/api/v1/namespaces/{namespace}/serviceaccounts")["items"])
        passed = run(namespace, steps)
        wait_until("the Deployment has its last revision", lambda: self.has_last_revision(namespace))
        found = [self.home.request("both", path.format(namespace) + "/web") for path in COLLECTIONS]
        return passed, json.loads(json.dumps(without_assigned(found)).replace(namespace, "NAMESPACE"))

    def test_both_have_the_same_verdicts_and_objects(self):
        batch, failing = 20, 0  # the pods of more would not fit on the nodes
        for first in range(0, len(SEEDS), batch):
            self.home.create_cluster("both", f"--nodes={NODES}")
            sequences = {seed: Generator(seed).steps() for seed in SEEDS[first:first + batch]}
            with concurrent.futures.ThreadPoolExecutor(12) as pool:
                runs = {seed: [pool.submit(self.outcome, self.run_with_kubectl, f"real-{seed}", steps),
                               pool.submit(self.outcome, self.run_as_scenario, f"ours-{seed}", steps)]
                        for seed, steps in sequences.items()}
            for seed, (real, ours) in runs.items():
                with self.subTest(seed=seed):
                    self.assertEqual(ours.result(), real.result())
                    failing += real.result()[0] < len(sequences[seed])
            self.home.remove_clusters()
        print(f"{len(SEEDS)} sequences, of which {failing} fail with both")
        self.assertTrue(0 < failing < len(SEEDS))


if __name__ == "__main__":
    suite.main()
