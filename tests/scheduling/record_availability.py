#!/usr/bin/env python3
"""Plays generated outages and drains on Kubernetes' own control plane with KWOK, and records each workload's fewest
Ready pods and the PDBs that were violated.

It needs what record_verdicts.py needs, and uses nothing of kubeloop. verdicts_test.py reads the result.
"""
import argparse
import collections
import concurrent.futures
import itertools
import json
import lzma
import pathlib
import shutil
import subprocess
import tempfile

from clusters import thing
from questions import Question
from record_verdicts import ControlPlane, remove_nodes, set_up

POD_FIELDS = ('{.object.metadata.namespace} {.object.metadata.labels.app} {.object.metadata.name} '
              '{.type}/{.object.metadata.deletionTimestamp}/{.object.status.conditions[?(@.type=="Ready")].status}')
BUDGET_FIELDS = "{.object.metadata.namespace} {.object.metadata.name} {.object.status.currentHealthy} {.object.status.desiredHealthy}"


def with_slow_starts(stages, directory):
    """KWOK's pods are Ready at once, often before the next pod of their node is evicted."""
    ready = shutil.copytree(stages, directory / "stages") / "pod/fast/pod-ready.yaml"
    ready.chmod(0o600)
    ready.write_text(ready.read_text().replace("\nspec:\n", "\nspec:\n  delay: {durationMilliseconds: 3000}\n", 1))
    return directory / "stages"


def watch(plane, kind, fields):
    """Returns a file that gets a line for each change."""
    path = plane.folder / f"{kind}.watch"
    words = ["kubectl", "--kubeconfig=kubeconfig", "get", kind, "-A", "-w", "--output-watch-events", "-o", f'jsonpath={fields}{{"\\n"}}']
    process = plane.enter_context(subprocess.Popen(words, cwd=plane.folder, stdout=plane.enter_context(path.open("w"))))
    plane.callback(process.kill)
    return path


def fewest_ready(lines, before):
    ready, fewest = collections.defaultdict(set), {}
    for number, (namespace, app, name, state) in enumerate(map(str.split, lines)):
        pods = ready[namespace, app]
        if number >= before:
            fewest.setdefault((namespace, app), len(pods))
        (pods.add if state in ("ADDED//True", "MODIFIED//True") else pods.discard)(name)
        if number >= before:
            fewest[namespace, app] = min(fewest[namespace, app], len(pods))
    return {key: fewest.get(key, len(pods)) for key, pods in ready.items()}


def violated_budgets(lines):
    first, violated = {}, set()
    for namespace, name, healthy, desired in map(str.split, lines):
        if int(healthy) < min(int(desired), first.setdefault((namespace, name), int(healthy))):
            violated.add((namespace, name))
    return violated


def play(plane, questions):
    priority = thing("scheduling.k8s.io/v1", "PriorityClass", "high", value=1000)
    before = set_up(plane, questions, priority)
    pods, budgets = watch(plane, "pods", POD_FIELDS), watch(plane, "pdb", BUDGET_FIELDS)
    plane.settle(10)
    listed = len(pods.read_text().splitlines())
    plane.kubelets["fails"].kill()
    with concurrent.futures.ThreadPoolExecutor(len(questions)) as pool:
        list(pool.map(lambda question: remove_nodes(plane, question), questions))
    plane.settle(70)
    fewest, violated = fewest_ready(pods.read_text().splitlines(), listed), violated_budgets(budgets.read_text().splitlines())
    for question in questions:
        name = question.name
        if question.workloads:
            yield {"name": name, "options": question.options, "dump": [priority, *before[name]],
                   "fewest": {app: count for (namespace, app), count in fewest.items() if namespace == name},
                   "violated": sorted(budget for namespace, budget in violated if namespace == name)}


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("stages", type=pathlib.Path, help="the directory kustomize/stage of KWOK's source")
    parser.add_argument("out", type=pathlib.Path)
    parser.add_argument("--questions", type=int, default=34)
    options = parser.parse_args()
    removals = (one for one in map(Question, itertools.count(1000)) if one.removal in ("outage", "drain"))
    with tempfile.TemporaryDirectory() as directory, ControlPlane() as plane:
        # All nodes of a zone must be noticed before the first pod is replaced, as with the usual 300 seconds.
        plane.start(with_slow_starts(options.stages, pathlib.Path(directory)), toleration_seconds=30)
        records = list(play(plane, list(itertools.islice(removals, options.questions))))
    version = subprocess.check_output(["kube-apiserver", "--version"], text=True).strip()
    options.out.write_bytes(lzma.compress(json.dumps({"version": version, "questions": records}).encode()))


if __name__ == "__main__":
    main()
