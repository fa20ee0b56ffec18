"""The commands that take a dump of a cluster or a replay: import, sched, whatif and capacity."""
import contextlib
import json
import random
from collections.abc import Iterator

from gaps import Cost

from .objects import deployment, empty_run, word
from .trial import YES_OR_NO, Case, Object, Trial

REPLICAS = 20
WEIGHTED = {"apiVersion": "kubescheduler.config.k8s.io/v1", "kind": "KubeSchedulerConfiguration",
            "profiles": [{"plugins": {"score": {"enabled": [{"name": "NodeResourcesFit", "weight": 4}]}}}]}


def dump(draw: random.Random, pods: int, nodes: int) -> Iterator[Object]:
    room = {"cpu": "32", "memory": "128Gi", "pods": "110"}
    for i in range(nodes):
        labels = {"kubernetes.io/hostname": f"node-{i:05}", "topology.kubernetes.io/zone": f"z{i % 3}"}
        joined = f"2026-02-{1 + i % 28:02}T00:00:00Z"  # not in the order of their names
        yield {"apiVersion": "v1", "kind": "Node",
               "metadata": {"name": f"node-{i:05}", "labels": labels, "creationTimestamp": joined},
               "status": {"capacity": room, "allocatable": room}}
    tolerations = [{"key": f"node.kubernetes.io/{key}", "operator": "Exists", "effect": "NoExecute",
                    "tolerationSeconds": 300} for key in ("not-ready", "unreachable")]
    for app, first in enumerate(range(0, pods, REPLICAS)):
        name, namespace, replicas = f"{word(draw)}-{app}", f"team-{app % 50}", min(REPLICAS, pods - first)
        labels = {"app": name, "pod-template-hash": "abc"}
        requests = {"cpu": f"{draw.choice([100, 250, 500, 1000])}m", "memory": f"{draw.choice([128, 512, 2048])}Mi"}
        container = {"name": "main", "image": f"shop/app{app % 100}:1", "resources": {"requests": requests}}
        spec = {"containers": [container], "tolerations": tolerations}
        yield {"apiVersion": "apps/v1", "kind": "ReplicaSet", "metadata": {"name": name, "namespace": namespace},
               "spec": {"replicas": replicas, "selector": {"matchLabels": labels},
                        "template": {"metadata": {"labels": labels}, "spec": spec}}}
        owner = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": name, "uid": "1", "controller": True}
        made = f"2026-03-01T{app // 3600:02}:{app // 60 % 60:02}:{app % 60:02}Z"
        for replica in range(replicas):
            yield {"apiVersion": "v1", "kind": "Pod", "status": {"phase": "Running"},
                   "spec": {**spec, "nodeName": f"node-{draw.randrange(nodes):05}"},
                   "metadata": {"name": f"{name}-{replica}", "namespace": namespace, "labels": labels,
                                "creationTimestamp": made, "ownerReferences": [owner]}}


def write_inputs(trial: Trial, pods_of_node: int) -> None:
    trial.write_objects("dump.json", dump(trial.random(), trial.size, max(3, trial.size // pods_of_node)))
    trial.write("weighted.yaml", json.dumps(WEIGHTED))
    trial.write("release.json", json.dumps(deployment(trial.random(), "web", 3, "team-0")))


def of_import(name: str, command: str, codes: tuple[int, ...] = (0,)) -> Case:
    """These cases share a directory, so that the first one imports for all."""
    def measure(trial: Trial) -> Cost:
        if not (trial.folder / "imported").exists():
            write_inputs(trial, 20)
            trial.kubeloop("import", "dump.json", "--out=imported")
        return trial.kubeloop(*command.split(), codes=codes)

    return Case(name, 2500, "pods", measure, lambda trial: measure(trial.resized(1)), contextlib.nullcontext)


def generated(name: str, size: int, unit: str, for_each_node: int) -> Case:
    def measure(trial: Trial) -> Cost:
        if not (trial.folder / "generated").exists():
            trial.kubeloop("sched", "generate", f"--{unit}={trial.size}", f"--seed={trial.seed}", "--out=generated",
                           f"--nodes={max(4, trial.size // for_each_node)}")
        return trial.kubeloop("sched", "record", "generated/replay.yaml", "--runs=1", "--out=recording.json")

    return Case(name, size, unit, measure, lambda trial: measure(trial.resized(1)))


def whatif(name: str, pods: int, question: str) -> Case:
    def measure(trial: Trial) -> Cost:
        write_inputs(trial, 30)
        return trial.kubeloop("whatif", "dump.json", "--runs=1", "--workers=1", *question.split(), codes=YES_OR_NO)

    return Case(f"whatif/{name}", pods, "pods", measure, empty_run)


CASES = [
    of_import("dumps/import", "import dump.json --out=again"),
    of_import("dumps/redact", "import dump.json --redact --out=redacted"),
    of_import("dumps/capacity", "capacity release.json --dump=imported"),
    of_import("sched/record", "sched record imported/replay.yaml --runs=1 --out=recording.json"),
    of_import("sched/diff", "sched diff imported/replay.yaml --lockstep --scheduler-config=weighted.yaml", YES_OR_NO),
    generated("sched/all-plugins", 1000, "pods", 10),
    generated("sched/batch-jobs", 200, "jobs", 15),
    whatif("zone", 300, "--remove-zone=z0"),
    whatif("zone-as-html", 150, "--remove-zone=z0 --report=html=whatif.html"),
    whatif("drain", 300, "--remove-node=node-00001"),
    whatif("each-node", 150, "--each-node"),
    whatif("plain-limit", 90, "--apply=release.json --each-zone --fail-if=downtime>0"),
    whatif("limit-with-sign", 90, "--apply=release.json --each-zone --fail-if=downtime>+0"),
]
