#!/usr/bin/env python3
"""An imported cluster must decide like its original.

usage: after_import.py [CLUSTERS [FIRST_SEED]]      (20, 0)
Fills a running cluster with random objects, dumps and imports it, and gives both clusters the same 100 further pods.
"""
import contextlib
import json
import os
import pathlib
import random
import sys
import tempfile
import time
import urllib.error
import urllib.request

import clusters
from clusters import kubeloop, thing

KINDS = ["Node", "Namespace", "Pod", "Service", "LimitRange", "PersistentVolume", "PersistentVolumeClaim",
         "apps/Deployment", "apps/ReplicaSet", "scheduling.k8s.io/PriorityClass", "node.k8s.io/RuntimeClass",
         "storage.k8s.io/StorageClass", "storage.k8s.io/CSINode", "storage.k8s.io/CSIDriver",
         "resource.k8s.io/DeviceClass", "resource.k8s.io/ResourceSlice", "resource.k8s.io/ResourceClaim",
         "resource.k8s.io/ResourceClaimTemplate"]


def collection(version, kind, namespace=None):
    plural = kind.lower() + ("es" if kind.endswith("ss") else "s")
    return f"/{'apis' if '/' in version else 'api'}/{version}/{f'namespaces/{namespace}/' if namespace else ''}{plural}"


class Cluster:
    def __init__(self, url):
        self.url = url

    def send(self, method, path, body=None):
        request = urllib.request.Request(self.url + path, body and json.dumps(body).encode(), method=method,
                                         headers={"Content-Type": "application/json"})
        try:
            with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request) as answer:
                return json.load(answer)
        except urllib.error.HTTPError as error:
            raise SystemExit(f"{method} {path}: {error.read()}") from None

    def create(self, one):
        return self.send("POST", collection(one["apiVersion"], one["kind"], one["metadata"].get("namespace")), one)

    def wait(self, path, holds):
        for _ in range(6000):
            if holds(found := self.send("GET", path)):
                return found
            time.sleep(0.005)
        raise SystemExit(f"{path} stays {str(found)[:2000]}")

    def place(self, pod):
        """Its node, or why it has none. Then it is deleted, so that it cannot come back at another moment."""
        self.create(pod)
        path = f"/api/v1/namespaces/default/pods/{pod['metadata']['name']}"

        def refusal(one):
            messages = [c.get("message", "") for c in one["status"].get("conditions", [])]
            return next((text for text in messages if "nodes are available" in text), None)

        placed = self.wait(path, lambda one: one["spec"].get("nodeName") or refusal(one))
        if "nodeName" not in placed["spec"]:
            self.send("DELETE", path)
        return placed["spec"].get("nodeName") or refusal(placed)

    def dump(self):
        items = []
        for group, _, kind in (name.rpartition("/") for name in KINDS):
            version = f"{group}/v1" if group else "v1"
            items += [{"apiVersion": version, "kind": kind, **one}
                      for one in self.send("GET", collection(version, kind))["items"]]
        return items


@contextlib.contextmanager
def running(name, config):
    options = ["--cluster-config", config, "--insecure", "-o", "json"]
    try:
        yield Cluster(json.loads(kubeloop("up", "--name", name, *options))["server"])
    finally:
        kubeloop("down", "--name", name, codes=(0, 1))


def join_nodes(rng, cluster):
    """Not by name, and each in a second of its own, so that the dump tells their order, by which ties fall."""
    for number in rng.sample(range(12), 12):
        name = cluster.create(clusters.node(rng, number))["metadata"]["name"]
        cluster.create(thing("resource.k8s.io/v1", "ResourceSlice", name, spec={
            "driver": clusters.DRIVER, "nodeName": name, "pool": {"name": name, "generation": 1, "resourceSliceCount": 1},
            "devices": [clusters.device(rng, i) for i in range(rng.randrange(3))]}))
        time.sleep(1)


def surroundings(rng):
    template = clusters.pod(rng, 0)
    labels = template["metadata"]["labels"]
    return [
        *clusters.storage_classes(), *clusters.mixed_cluster(0, 0, 0),
        thing("v1", "LimitRange", "defaults", "default",
              spec={"limits": [{"type": "Container", "defaultRequest": {"cpu": "700m", "memory": "1Gi"}}]}),
        thing("node.k8s.io/v1", "RuntimeClass", "heavy", handler="runc", overhead={"podFixed": {"cpu": "300m"}},
              scheduling={"tolerations": [{"key": "team", "operator": "Exists"}]}),
        thing("scheduling.k8s.io/v1", "PriorityClass", "usual", value=5, globalDefault=True),
        thing("resource.k8s.io/v1", "DeviceClass", clusters.DRIVER, spec={}),
        thing("apps/v1", "Deployment", "web", "default", spec={
            "replicas": 3, "selector": {"matchLabels": labels},
            "template": {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "main", "image": "nginx"}]}}})]


def random_pod(rng, number):
    """The pod, and its claims and volumes."""
    pod, chance = clusters.pod(rng, number), rng.random()
    spec = pod["spec"]
    if chance < 0.1:
        del spec["containers"][0]["resources"]
    elif chance < 0.2:
        spec["runtimeClassName"] = "heavy"
    elif chance < 0.3:
        spec["initContainers"] = [{"name": "side", "image": "nginx", "restartPolicy": "Always"}]
    needs = clusters.add_volume(rng, pod, ["disk", "bound", "free"]) if 0.3 <= chance < 0.45 else []
    if 0.45 <= chance < 0.52:
        spec["resourceClaims"] = [{"name": "card", "resourceClaimName": f"card-{number}"}]
        request = {"name": "card", "exactly": {"deviceClassName": clusters.DRIVER}}
        needs.append(thing("resource.k8s.io/v1", "ResourceClaim", f"card-{number}", "default",
                           spec={"devices": {"requests": [request]}}))
    return pod, needs


def compare(seed, folder):
    rng = random.Random(seed)
    (folder / "cluster.yaml").write_text("nodes: 0")
    pods = [random_pod(rng, number) for number in range(160)]
    with running("original", folder / "cluster.yaml") as original:
        join_nodes(rng, original)
        for one in surroundings(rng) + [need for _, needs in pods for need in needs]:
            original.create(one)
        for pod, _ in pods[:60]:
            original.place(pod)
        kubeloop("import", clusters.write_list(folder / "dump.json", original.dump()), "--out", folder / "prod")
        expected = [original.place(pod) for pod, _ in pods[60:]]
    with running("imported", folder / "prod/cluster.yaml") as imported:
        for (pod, _), decision in zip(pods[60:], expected, strict=True):
            found = imported.place(pod)
            assert found == decision, f"seed {seed}: {found} instead of {decision} for {json.dumps(pod)}"
    return sum(decision.startswith("node-") for decision in expected)


def main():
    count, placed = int(sys.argv[1]) if len(sys.argv) > 1 else 20, 0
    first = int(sys.argv[2]) if len(sys.argv) > 2 else 0
    for seed in range(first, first + count):
        with tempfile.TemporaryDirectory() as folder:
            os.environ.update(KUBELOOP_HOME=folder, KUBECONFIG=f"{folder}/kubeconfig")
            placed += compare(seed, pathlib.Path(folder))
    print(f"{count} clusters: the same decisions for {100 * count} further pods, of which {placed} found a node")


if __name__ == "__main__":
    main()
