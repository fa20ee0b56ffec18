#!/usr/bin/env python3
"""Compares a scheduler with its own recording, again and again. Keep the machine busy meanwhile.

With --pod-groups, the cluster has gangs that alternate and that arrive slowly, for the Coscheduling plugin.
"""
import argparse
import json
import pathlib
import tempfile

from clusters import kubeloop, thing, write_list
from small_cases import node, pod


def gangs():
    objects = [node(name) for name in "abcd"]
    for name, seconds in (("red", (1, 3, 5)), ("blue", (2, 4, 6)), ("slow", (60, 61, 62)), ("few", (7, 8))):
        objects.append(thing("scheduling.x-k8s.io/v1alpha1", "PodGroup", name, "default", spec={"minMember": 3}))
        for second in seconds:
            objects.append(pod(f"{name}-{second}", second=second))
            metadata = objects[-1]["metadata"]
            metadata["labels"]["scheduling.x-k8s.io/pod-group"] = name
            if name == "slow":
                metadata["annotations"] = {"kubeloop.dev/arrives": metadata["creationTimestamp"]}
    return [*objects, pod("single", second=3)]


def main(folder):
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("command")
    parser.add_argument("--pod-groups", help="the file with the CRD of PodGroups")
    parser.add_argument("--runs", type=int, default=30)
    options = parser.parse_args()
    if options.pod_groups:
        kubeloop("import", write_list(folder / "dump.json", gangs()), options.pod_groups, "--out", folder)
    else:
        kubeloop("sched", "generate", "--nodes=6", "--out", folder)
    words = [folder / "replay.yaml", "--scheduler", options.command]
    for run in range(options.runs):
        if run % 10 == 0:
            kubeloop("sched", "record", *words, "--runs=1", "--out", folder / "golden.json")
            steps = json.loads((folder / "golden.json").read_text())["runs"][0]["ownQueue"]
            assert any(step[1] == "binds" for step in steps) or (steps and not options.pod_groups), steps
        report = json.loads(kubeloop("sched", "diff", folder / "golden.json", *words, "--lockstep", "-o", "json"))["runs"][0]
        print(f"run {run + 1} passes:", report["pods"], "pods,", report["ties"], "ties",
              *(line for line in report["notTested"] if "own queue" in line), flush=True)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as made:
        main(pathlib.Path(made))
