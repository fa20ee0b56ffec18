#!/usr/bin/env python3
"""Random clusters with the devices of Kubernetes 1.36: taints, counters, shares, binding conditions, extended resources.

As a program, it runs our scheduler on them in lockstep with COMMAND, a kube-scheduler of that version.
"""
import argparse
import json
import pathlib
import random
import tempfile

import clusters
from clusters import DRIVER, GPU, ZONE, kubeloop, thing

VERSION = "resource.k8s.io/v1"
IMPLICIT = "deviceclass.resource.kubernetes.io/large"
CONFIG = {"apiVersion": "kubescheduler.config.k8s.io/v1", "kind": "KubeSchedulerConfiguration", "profiles": [
    {"schedulerName": "default-scheduler", "pluginConfig": [{"name": "NodeResourcesFit", "args": {"scoringStrategy": {
        "type": "LeastAllocated", "resources": [{"name": "cpu", "weight": 1}, {"name": GPU, "weight": 3}]}}}]}]}
POLICIES = [
    None,
    {"default": "4Gi", "validValues": ["4Gi", "8Gi", "16Gi"]},
    {"default": "2Gi", "validRange": {"min": "2Gi"}},
    {"default": "4Gi", "validRange": {"min": "1Gi", "step": "3Gi", "max": "13Gi"}},
]
TOLERATIONS = [
    {"operator": "Exists"},
    {"key": "example.com/hot", "operator": "Exists"},
    {"key": "example.com/hot", "value": "very"},
    {"key": "example.com/old", "operator": "Exists", "effect": "NoSchedule"},
]


def in_zone(rng):
    term = {"matchExpressions": [{"key": ZONE, "operator": "In", "values": [f"zone-{rng.randrange(3)}"]}]}
    return {"nodeSelectorTerms": [term]}


def device(rng, number, has_counters):
    made = clusters.device(rng, number)
    if rng.random() < 0.2:
        made["taints"] = [{"key": rng.choice(["example.com/hot", "example.com/old"]), "value": rng.choice(["very", "a"]),
                           "effect": rng.choice(["NoSchedule", "NoSchedule", "NoExecute", "None"])}]
    if rng.random() < 0.3:
        made["allowMultipleAllocations"] = True
        if policy := rng.choice(POLICIES):
            made["capacity"]["memory"]["requestPolicy"] = policy
        if rng.random() < 0.15:
            made["capacity"] = {}
    if has_counters and rng.random() < 0.8:
        counters = {"memory": {"value": rng.choice(["10Gi", "20Gi", "40Gi"])}}
        if rng.random() < 0.5:
            counters["cores" if rng.random() < 0.98 else "unknown"] = {"value": str(rng.randint(1, 3))}
        made["consumesCounters"] = [{"counterSet": f"chip-{rng.randrange(2)}", "counters": counters}]
    if rng.random() < 0.1:
        made["bindsToNode"] = True
    return made


def pool(rng, name, place, nodes):
    """One to three slices, which come in another order than that of their names."""
    has_counters = rng.random() < 0.4
    devices = [device(rng, i, has_counters) for i in range(rng.randint(1, 7))]
    if place == {"perDeviceNodeSelection": True}:
        for one in devices:
            one.update(rng.choice([{"nodeName": rng.choice(nodes)}, {"allNodes": True}, {"nodeSelector": in_zone(rng)}]))
    if rng.random() < 0.005:  # rarely, because kube-scheduler looks at the conditions only every 5 s
        devices[0].update(bindingConditions=["example.com/ready"], bindingFailureConditions=["example.com/failed"])
    cut = rng.randint(1, len(devices))
    parts = [{**place, "devices": part} for part in (devices[:cut], devices[cut:]) if part]
    if len(parts) == 2 and "nodeName" in place and rng.random() < 0.3:
        parts[1]["nodeName"] = rng.choice(nodes)
    if has_counters:
        counters = {"memory": {"value": "40Gi"}, "cores": {"value": "4"}}
        parts.append({**place, "sharedCounters": [{"name": f"chip-{i}", "counters": counters} for i in range(2)]})
    count = len(parts) + (rng.random() < 0.02)
    letters = rng.sample("abc", len(parts))
    return [thing(VERSION, "ResourceSlice", f"{name}-{letter}",
                  spec={"driver": DRIVER, "pool": {"name": name, "generation": 1, "resourceSliceCount": count}, **part})
            for letter, part in zip(letters, parts)]


def claim(rng):
    spec = clusters.device_claim(rng)
    for request in spec["devices"]["requests"]:
        for choice in request.get("firstAvailable") or [request["exactly"]]:
            # A selector on a capacity would fail on the devices that have none.
            choice["selectors"] = [one for one in choice["selectors"] if "capacity" not in one["cel"]["expression"]][:1]
            if rng.random() < 0.1:
                choice["selectors"].append({"cel": {"expression": rng.choice(["", "!"]) + "device.allowMultipleAllocations"}})
            if rng.random() < 0.4:
                choice["tolerations"] = rng.sample(TOLERATIONS, rng.randint(1, 2))
            if rng.random() < 0.5:
                choice["capacity"] = {"requests": {"memory": rng.choice(["500Mi", "3Gi", "5Gi", "12Gi", "20Gi"])}}
    for constraint in spec["devices"].get("constraints", []):
        if rng.random() < 0.5:
            constraint["distinctAttribute"] = constraint.pop("matchAttribute")
    return spec


def container(rng, name, resources):
    limits = {resource: str(rng.choice([1, 1, 2])) for resource in resources if rng.random() < 0.7}
    return {"name": name, "image": "app", "resources": {"limits": limits}}


def pod_with_claims(rng, number):
    """The pod comes last."""
    name = f"pod-{number}"
    resources = rng.choice([[], [], [], [GPU], [IMPLICIT], [GPU, IMPLICIT]])
    spec = {"containers": [container(rng, f"main-{i}", resources) for i in range(rng.choice([1, 1, 2]))]}
    if resources and rng.random() < 0.4:
        spec["initContainers"] = [{**container(rng, f"init-{i}", resources), **rng.choice([{}, {}, {"restartPolicy": "Always"}])}
                                  for i in range(rng.randint(1, 2))]
    # kube-scheduler 1.36 cannot bind a pod with claims whose extended resources all come from device plugins.
    count = 0 if GPU in resources else rng.choice([0, 1]) if resources else rng.choice([1, 1, 2])
    names = ["shared" if i == 0 and rng.random() < 0.15 else f"{name}-{i}" for i in range(count)]
    spec["resourceClaims"] = [{"name": one, "resourceClaimName": one} for one in names]
    claims = [thing(VERSION, "ResourceClaim", one, "default", spec=claim(rng)) for one in names if one != "shared"]
    return claims + [thing("v1", "Pod", name, "default", spec=spec)]


def scenario(seed, version="1.36"):
    rng = random.Random(seed)
    large = {"selectors": [{"cel": {"expression": f'device.attributes["{DRIVER}"].model == "large"'}}]}
    objects = [thing(VERSION, "DeviceClass", "any", spec={"extendedResourceName": GPU}),
               thing(VERSION, "DeviceClass", "large", spec=large),
               thing(VERSION, "ResourceClaim", "shared", "default", spec=claim(rng))]
    nodes = [clusters.node(rng, number) for number in range(rng.randint(3, 5))]
    names = [one["metadata"]["name"] for one in nodes]
    objects += nodes
    for name in names:
        objects += pool(rng, name, {"nodeName": name}, names)
    for name in rng.sample(["attached", "remote"], rng.randrange(3)):
        place = rng.choice([{"allNodes": True}, {"nodeSelector": in_zone(rng)}, {"perDeviceNodeSelection": True}])
        objects += pool(rng, name, place, names)
    steps = [{"apply": {"inline": objects}}]
    for number in range(10):
        steps += [{"sleep": "3s"}, {"apply": {"inline": pod_with_claims(rng, number)}}]
    components = {"kubelet-sim": "off", "controller-manager": "off", "scheduler": {"config": CONFIG},
                  "apiserver": {"flags": {"disable-admission-plugins": "ServiceAccount,TaintNodesByCondition"}}}
    return thing("kubeloop.dev/v1", "Scenario", f"devices-{seed}", spec={
        "cluster": {"kubernetesVersion": version, "nodes": 0, "components": components}, "restless": True,
        "steps": steps + [{"sleep": "3s"}]})


def write_case(folder, seed, command=None, version="1.36"):
    """The arguments for `kubeloop sched`."""
    path = folder / f"case-{seed}.yaml"
    path.write_text(json.dumps(scenario(seed, version)))
    (folder / "config.yaml").write_text(json.dumps(CONFIG))
    return [path, *(["--scheduler", f"{command} --config {folder}/config.yaml"] if command else [])]


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("command")
    parser.add_argument("--kubernetes-version", default="1.36", help="1.36 or later")
    parser.add_argument("--first", type=int, default=0)
    parser.add_argument("--cases", type=int, default=200)
    options = parser.parse_args()
    pods = 0
    for seed in range(options.first, options.first + options.cases):
        with tempfile.TemporaryDirectory() as folder:
            words = write_case(pathlib.Path(folder), seed, options.command, options.kubernetes_version)
            run = json.loads(kubeloop("sched", "diff", *words, "--lockstep", "-o", "json", codes=(0, 4)))["runs"][0]
        assert not run["changed"] and not run["ties"] and "problem" not in run, f"seed {seed}: {json.dumps(run, indent=1)}"
        pods += run["pods"]
    print(f"{options.cases} clusters, {pods} pods, the same nodes and devices")


if __name__ == "__main__":
    main()
