#!/usr/bin/env python3
"""Runs Cluster Autoscaler with its KWOK provider against kubeloop clusters, and records the nodes that it adds.

Needs kubectl in PATH. autoscaler_test.py reads the result.
"""
import argparse
import collections
import concurrent.futures
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import time

from clusters import CHECKOUT, HOST, ZONE, kubeloop, thing
from scaling_cases import ScalingCase

sys.path.insert(0, str(CHECKOUT / "tests/tools"))
from ports import free_port  # noqa: E402

SCAN_SECONDS = 5
POLICIES = "admissionregistration.k8s.io/v1"
# The provider gives every new node the labels of its template.
OWN_HOSTNAME = [
    thing(POLICIES, "MutatingAdmissionPolicy", "hostname", spec={
        "reinvocationPolicy": "Never",
        "matchConstraints": {"resourceRules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["nodes"]}]},
        "mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {
            "expression": f'Object{{metadata: Object.metadata{{labels: {{"{HOST}": object.metadata.name}}}}}}'}}]}),
    thing(POLICIES, "MutatingAdmissionPolicyBinding", "hostname", spec={"policyName": "hostname"})]


def settings(pools):
    templates, priorities = [], collections.defaultdict(list)
    for pool in pools:
        node = thing("v1", "Node", pool["name"], labels={**pool["labels"], "pool": pool["name"], ZONE: pool["zones"][0]},
                     spec={"taints": pool["taints"]}, status={"capacity": pool["capacity"], "allocatable": pool["capacity"]})
        node["metadata"]["annotations"] = {"cluster-autoscaler.kwok.nodegroup/max-count": str(pool["max"]),
                                           "cluster-autoscaler.kwok.nodegroup/name": pool["name"]}
        templates.append(node)
        priorities[pool["priority"]].append(pool["name"])
    config = {"apiVersion": "v1alpha1", "readNodesFrom": "configmap", "nodegroups": {"fromNodeLabelKey": "pool"},
              "nodes": {"skipTaint": True}, "configmap": {"name": "templates"}}
    maps = {"kwok-provider-config": {"config": json.dumps(config)},
            "templates": {"templates": json.dumps({"apiVersion": "v1", "kind": "List", "items": templates})},
            "cluster-autoscaler-priority-expander": {"priorities": "".join(f"{rank}: {names}\n" for rank, names in priorities.items())}}
    return [*OWN_HOSTNAME, *(thing("v1", "ConfigMap", name, "kube-system", data=data) for name, data in maps.items())]


def settled(kubectl, quiet):
    """The new nodes by pool and the pods without a node by workload, once they have not changed for so many seconds."""
    last, since = None, 0
    while last is None or time.monotonic() - since < quiet:
        time.sleep(2)
        objects = json.loads(kubectl("get", "nodes,pods", "-o", "json"))["items"]
        labels = [(one["metadata"]["labels"], one["spec"]) for one in objects]
        now = {"added": collections.Counter(own["pool"] for own, _ in labels if "pool" in own),
               "pending": collections.Counter(own["app"] for own, spec in labels if "app" in own and "nodeName" not in spec)}
        last, since = now, since if now == last else time.monotonic()
    return last


def record(program, seed):
    case = ScalingCase(seed)
    with tempfile.TemporaryDirectory() as directory:
        config, log = f"{directory}/kubeconfig", pathlib.Path(directory, "log")

        def kubectl(*words, objects=None):
            return subprocess.run(["kubectl", f"--kubeconfig={config}", *words], text=True, stdout=subprocess.PIPE, check=True,
                                  input=json.dumps({"apiVersion": "v1", "kind": "List", "items": objects})).stdout

        kubeloop("up", "--name", f"scaling-{seed}", "--nodes=0", "--kubernetes-version=1.36", "--kubeconfig", config, "--port", free_port())
        try:
            # One workload after the other: their order decides which pods get the first node.
            for objects in (settings(case.pools) + case.cluster, *([one] for one in case.workloads)):
                kubectl("create", "-f-", objects=objects)
                settled(kubectl, 2)
            words = [program, "--cloud-provider=kwok", f"--kubeconfig={config}", "--leader-elect=false", "--scale-down-enabled=false",
                     f"--address=127.0.0.1:{free_port()}", f"--scan-interval={SCAN_SECONDS}s", "--expander=priority,least-waste"]
            variables = {**os.environ, "KUBECONFIG": config, "KWOK_PROVIDER_MODE": "local", "POD_NAMESPACE": "kube-system"}
            with log.open("w") as out, subprocess.Popen(words, env=variables, stdout=out, stderr=out) as autoscaler:
                try:
                    answer = settled(kubectl, 5 * SCAN_SECONDS)
                    assert autoscaler.poll() is None, log.read_text()[-2000:]
                    kubectl("get", "-n", "kube-system", "configmap", "cluster-autoscaler-status")  # it has scanned
                finally:
                    autoscaler.kill()
        finally:
            kubeloop("down", "--name", f"scaling-{seed}")
    return {"seed": seed, "pools": case.pools, "cluster": case.cluster, "workloads": case.workloads, **answer}


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", help="Cluster Autoscaler, built with its KWOK provider")
    parser.add_argument("out", type=pathlib.Path)
    parser.add_argument("--cases", type=int, default=50)
    options = parser.parse_args()
    with concurrent.futures.ThreadPoolExecutor(4) as pool:
        records = pool.map(lambda seed: record(options.program, seed), range(options.cases))
        options.out.write_text("".join(json.dumps(one, separators=(",", ":")) + "\n" for one in records))


if __name__ == "__main__":
    main()
