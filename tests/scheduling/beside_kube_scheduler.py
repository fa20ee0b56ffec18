#!/usr/bin/env python3
"""Our scheduler in lockstep with kube-scheduler, on random clusters.

Parts: mixed weight volumes preemption devices, and from v1.36 on: later; only v1.36: absent_kinds; from v1.37 on:
storage_and_devices.
COMMAND starts a kube-scheduler. Before v1.35 it does not score alternatives of devices, so `devices` needs v1.35.
--kubernetes-version must name its version if that is not v1.35.
"""
import argparse
import json
import pathlib
import random
import tempfile

import clusters
from clusters import kubeloop

HEAVIER = """apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
profiles: [{schedulerName: default-scheduler, plugins: {score: {enabled: [{name: NodeResourcesFit, weight: 4}]}}}]
"""
VERSION = []  # the options that choose it for an import


def replay_of(folder, objects):
    kubeloop("import", clusters.write_list(folder / "dump.json", objects), "--out", folder / "prod", *VERSION)
    return folder / "prod/replay.yaml"


def lockstep(replay, *options):
    return json.loads(kubeloop("sched", "diff", replay, "--lockstep", "-o", "json", *options, codes=(0, 4)))["runs"][0]


def expect_same(title, run):
    assert not run["changed"] and "problem" not in run, f"{title}: {json.dumps(run, indent=1)}"
    return f"{title}: {run['pods']} pods, {run['ties']} ties, none changed"


def mixed(folder, options):
    replay = replay_of(folder, clusters.mixed_cluster(1, 30, 200))
    print(expect_same("kube-scheduler follows", lockstep(replay, "--scheduler", options.command)))
    print(expect_same("it leads", lockstep(replay, "--scheduler", options.command, "--scheduler", "kubeloop")))
    kubeloop("sched", "record", replay, "--out", folder / "golden.json")
    print(expect_same("it follows a recording", lockstep(replay, folder / "golden.json", "--scheduler", options.command)))


def weight(folder, options):
    replay = replay_of(folder, clusters.mixed_cluster(1, 30, 200))
    (folder / "heavier.yaml").write_text(HEAVIER)
    turned = [pod["pod"] for pod in lockstep(replay, "--scheduler-config", folder / "heavier.yaml")["changed"]]
    assert turned
    for _ in range(5):
        run = lockstep(replay, "--scheduler", f"{options.command} --config {folder}/heavier.yaml")
        assert [pod["pod"] for pod in run["changed"]] == turned, json.dumps(run, indent=1)
        assert {pod["plugin"] for pod in run["changed"]} == {"NodeResourcesFit"}, json.dumps(run, indent=1)
    print(f"one weight: five runs name the same {len(turned)} pods as our scheduler with that weight")


def volumes(folder, options):
    rng = random.Random(2)
    objects = clusters.mixed_cluster(2, 9, 30)
    for pod in [one for one in objects if one["kind"] == "Pod"]:
        objects += clusters.add_volume(rng, pod)
    replay = replay_of(folder, objects + clusters.storage_classes())
    print(expect_same("volumes", lockstep(replay, "--scheduler", options.command)))


def preemption(folder, options):
    """A full cluster, into which more important pods come one after the other."""
    rng = random.Random(3)
    nodes = [clusters.node(rng, i) for i in range(8)]
    events = []
    for number in range(130):
        pod = clusters.pod(rng, number)
        pod["spec"]["priority"] = number // 30 * 10
        events.append(json.dumps({"type": "ADDED", "object": pod}))
    (folder / "watch.json").write_text("\n".join(events))
    kubeloop("import", clusters.write_list(folder / "dump.json", nodes), folder / "watch.json", "--watch-events",
             "--out", folder / "prod", *VERSION)
    recording = json.loads(kubeloop("sched", "record", folder / "prod/replay.yaml"))
    evictions = recording["runs"][0]["outcome"]["evictions"]
    assert evictions > 10
    run = lockstep(folder / "prod/replay.yaml", "--scheduler", options.command)
    print(expect_same(f"{evictions:.0f} evictions", run))


def devices(folder, options):
    pods = placed = 0
    for seed in range(options.device_cases):
        replay = replay_of(folder, clusters.device_cluster(seed))
        run = lockstep(replay, "--scheduler", options.command)
        expect_same(f"devices, seed {seed}", run)
        assert run["ties"] == 0, f"seed {seed}: {run}"
        pods += run["pods"]
        placed += sum("node" in pod for pod in json.loads(kubeloop("sched", "record", replay))["runs"][0]["pods"])
    print(f"devices: {options.device_cases} clusters, {pods} pods ({placed} placed), the same nodes and devices")


def later(folder, options):
    replay = replay_of(folder, clusters.later_cluster(4, options.pods // 15, options.pods))
    run = lockstep(replay, "--scheduler", options.command)
    print(expect_same("image volumes, declared features and resizes", run))
    assert run["pods"] == options.pods, run


def storage_and_devices(folder, options):
    replay = replay_of(folder, clusters.storage_and_devices_cluster(5, options.pods // 20, options.pods))
    run = lockstep(replay, "--scheduler", options.command)
    print(expect_same("storage capacity, missing drivers and taint rules", run))
    assert run["pods"] == options.pods, run


def absent_kinds(folder, options):
    """With these gates it watches kinds that v1.36 does not serve."""
    command = f"{options.command} --feature-gates=DRADeviceTaintRules=true,GenericWorkload=true"
    run = lockstep(replay_of(folder, clusters.mixed_cluster(1, 5, 10)), "--scheduler", command)
    print(expect_same("it watches DeviceTaintRules and PodGroups", run))
    assert "devicetaintrules.resource.k8s.io" in " ".join(run["notTested"]), run


def example(folder, options):
    """The commands of docs/guides/regression-testing.md."""
    replay, golden = replay_of(folder, clusters.mixed_cluster(1, 30, 200)), folder / "golden.json"
    command = f"{options.command} --config {clusters.CHECKOUT}/docs/examples/scheduler/spare-gpus.yaml"
    changed = lockstep(replay, "--scheduler", command)["changed"]
    assert {pod["plugin"] for pod in changed} == {"SpareGPUs"}, changed
    kubeloop("sched", "record", replay, "--scheduler", command, "--runs=2", "--out", golden)
    assert kubeloop("sched", "record", replay, "--scheduler", command, "--runs=2") == golden.read_text()
    print(expect_same("the example follows its recording", lockstep(replay, golden, "--scheduler", command)))
    assert lockstep(replay, golden, "--scheduler", options.command)["changed"]
    print(f"its plugin turns {len(changed)} pods")


def main():
    parts = {part.__name__: part for part in (mixed, weight, volumes, preemption, devices)}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("command")
    parser.add_argument("parts", nargs="*")
    parser.add_argument("--device-cases", type=int, default=200)
    parser.add_argument("--pods", type=int, default=2000, help="of the parts `later` and `storage_and_devices`")
    parser.add_argument("--kubernetes-version", default="1.35")
    parser.add_argument("--with-example", action="store_true", help="COMMAND is built from docs/examples/scheduler")
    options = parser.parse_intermixed_args()
    VERSION.append(f"--kubernetes-version={options.kubernetes_version}")
    if options.kubernetes_version == "1.36":
        parts.update(later=later, absent_kinds=absent_kinds)
    elif options.kubernetes_version != "1.35":
        parts.update(later=later, storage_and_devices=storage_and_devices)
    if options.with_example:
        parts["example"] = example
    for name in options.parts or parts:
        with tempfile.TemporaryDirectory() as folder:
            parts[name](pathlib.Path(folder), options)


if __name__ == "__main__":
    main()
