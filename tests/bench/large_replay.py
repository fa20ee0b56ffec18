#!/usr/bin/env python3
"""CPU time and memory of import, record and lockstep diff for 5,000 nodes, with 10,000 and with 100,000 pods.

usage: large_replay.py [OTHER_KUBELOOP]      which then imports and records the larger cluster too
"""
import json
import os
import pathlib
import random
import subprocess
import sys
import tempfile

OURS = pathlib.Path(__file__).resolve().parents[2] / "build/bin/kubeloop"
NODES, REPLICAS = 5000, 20


def objects(pods, nodes=NODES):
    rng = random.Random(1)
    room = {"cpu": "32", "memory": "128Gi", "pods": "110"}
    for i in range(nodes):
        labels = {"kubernetes.io/hostname": f"node-{i:05}", "topology.kubernetes.io/zone": f"z{i % 3}"}
        joined = f"2026-02-{1 + i % 28:02}T00:00:00Z"  # not in the order of their names
        yield {"apiVersion": "v1", "kind": "Node",
               "metadata": {"name": f"node-{i:05}", "labels": labels, "creationTimestamp": joined},
               "status": {"capacity": room, "allocatable": room}}
    tolerations = [{"key": f"node.kubernetes.io/{key}", "operator": "Exists", "effect": "NoExecute",
                    "tolerationSeconds": 300} for key in ("not-ready", "unreachable")]
    for app in range(pods // REPLICAS):
        name, labels, namespace = f"app-{app}", {"app": f"app-{app}", "pod-template-hash": "abc"}, f"team-{app % 50}"
        requests = {"cpu": f"{rng.choice([100, 250, 500, 1000])}m", "memory": f"{rng.choice([128, 512, 2048])}Mi"}
        spec = {"containers": [{"name": "main", "image": f"shop/app{app % 100}:1", "resources": {"requests": requests}}],
                "tolerations": tolerations}
        yield {"apiVersion": "apps/v1", "kind": "ReplicaSet", "metadata": {"name": name, "namespace": namespace},
               "spec": {"replicas": REPLICAS, "selector": {"matchLabels": labels},
                        "template": {"metadata": {"labels": labels}, "spec": spec}}}
        owner = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": name, "uid": "1", "controller": True}
        made = f"2026-03-01T{app // 3600:02}:{app // 60 % 60:02}:{app % 60:02}Z"
        for replica in range(REPLICAS):
            yield {"apiVersion": "v1", "kind": "Pod", "status": {"phase": "Running"},
                   "spec": {**spec, "nodeName": f"node-{rng.randrange(nodes):05}"},
                   "metadata": {"name": f"{name}-{replica}", "namespace": namespace, "labels": labels,
                                "creationTimestamp": made, "ownerReferences": [owner]}}


def measure(title, *words):
    with subprocess.Popen(words, stdout=subprocess.DEVNULL) as process:
        _, status, usage = os.wait4(process.pid, 0)
    assert os.waitstatus_to_exitcode(status) in (0, 4), words
    seconds = usage.ru_utime + usage.ru_stime
    print(f"{title:42} {seconds:6.1f} s {usage.ru_maxrss / 1024:6.0f} MiB", flush=True)
    return seconds


def record(title, program, dump, folder):
    measure(f"{title}: import", program, "import", dump, "--out", folder)
    return measure(f"{title}: record", program, "sched", "record", folder / "replay.yaml", "--out", folder / "golden.json")


def main(folder):
    seconds, dump = {}, folder / "dump.json"
    for pods in (10_000, 100_000):
        with dump.open("w") as file:
            file.writelines(json.dumps(one) + "\n" for one in objects(pods))
        seconds[pods] = record(f"{pods} pods", OURS, dump, folder / "ours")
    print(f"ten times the pods take {seconds[100_000] / seconds[10_000]:.1f} times the CPU")
    (folder / "b.yaml").write_text(
        "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n"
        "profiles: [{plugins: {score: {enabled: [{name: NodeResourcesFit, weight: 4}]}}}]")
    diff = measure("100000 pods: lockstep diff", OURS, "sched", "diff", folder / "ours/replay.yaml", "--lockstep",
                   "--scheduler-config", folder / "b.yaml")
    print(f"the diff takes {diff / seconds[100_000]:.2f} records")
    if len(sys.argv) > 1:
        with dump.open("w") as file:
            file.write('{"apiVersion": "v1", "kind": "List", "items": [')
            file.writelines(("," if i else "") + json.dumps(one) for i, one in enumerate(objects(100_000)))
            file.write("]}")
        other = record("the other", sys.argv[1], dump, folder / "other")
        same = measure("ours: record of the other's import", OURS, "sched", "record", folder / "other/replay.yaml")
        print(f"ours takes {seconds[100_000] / other:.2f} of the other's CPU, and {same / other:.2f} for its import")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as made:
        main(pathlib.Path(made))
