#!/usr/bin/env python3
"""How CPU time and memory grow when a cluster of each shape becomes ten times as large, in virtual time.

usage: shapes.py [--kubeloop PROGRAM] [--pods N] [SHAPE...]
The smaller cluster has N pods (default: 400), or as many objects, and 20 pods for each node. What a run without objects
costs is subtracted from both sizes.
"""
import argparse
import json
import os
import pathlib
import subprocess
import sys
import tempfile
from collections.abc import Callable
from typing import Any

Object = dict[str, Any]
Steps = list[Object]
REPLICAS = 4  # of each workload, in the shapes that have many


def manifest(version: str, kind: str, name: str, namespace: str | None = None, **rest: Any) -> Object:
    metadata = {"name": name, "namespace": namespace} if namespace else {"name": name}
    return {"apiVersion": version, "kind": kind, "metadata": metadata, **rest}


def template(app: str, image: str = "nginx:1.27", command: list[str] | None = None, **spec: Any) -> Object:
    container = {"name": "main", "image": image, "command": command, "resources": {"requests": {"cpu": "10m"}}}
    return {"metadata": {"labels": {"app": app}}, "spec": {"containers": [container], **spec}}


def deployment(app: str, replicas: int, namespace: str | None = None, **spec: Any) -> Object:
    return manifest("apps/v1", "Deployment", app, namespace, spec={
        "replicas": replicas, "selector": {"matchLabels": {"app": app}}, "template": template(app, **spec)})


def service(app: str) -> Object:
    return manifest("v1", "Service", app, spec={"selector": {"app": app}, "ports": [{"port": 80}]})


def budget(app: str) -> Object:
    return manifest("policy/v1", "PodDisruptionBudget", app,
                    spec={"maxUnavailable": 1, "selector": {"matchLabels": {"app": app}}})


def network_policy(app: str) -> Object:
    return manifest("networking.k8s.io/v1", "NetworkPolicy", app, spec={
        "podSelector": {"matchLabels": {"app": app}}, "ingress": [{"from": [{"podSelector": {}}]}]})


def apps(pods: int) -> list[str]:
    return [f"app-{i}" for i in range(pods // REPLICAS)]


def settle(manifests: list[Object], **expected: Any) -> Steps:
    return [*({"apply": {"inline": one}} for one in manifests), {"barrier": {"quiet": "20s", "within": "12h"}},
            {"assert": {"namespace": "*", **expected}}]


def ready(pods: int, objects: list[Object]) -> Steps:
    return settle(objects, objects="pods", condition="Ready", count=pods)


def one_workload(*beside: Object) -> Callable[[int], Steps]:
    return lambda pods: ready(pods, [*beside, deployment("web", pods)])


def many_workloads(*beside: Callable[[str], Object]) -> Callable[[int], Steps]:
    return lambda pods: ready(pods, [one for app in apps(pods)
                                     for one in (*(make(app) for make in beside), deployment(app, REPLICAS))])


def jobs(pods: int) -> Steps:
    spec = {"completions": REPLICAS, "parallelism": REPLICAS}
    return settle([manifest("batch/v1", "Job", app, spec={
        **spec, "template": template(app, "busybox:1.36", ["true"], restartPolicy="Never")}) for app in apps(pods)],
        objects="jobs", condition="Complete", count=pods // REPLICAS)


def claims(pods: int) -> Steps:
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    return ready(pods, [manifest("apps/v1", "StatefulSet", app, spec={
        "replicas": REPLICAS, "podManagementPolicy": "Parallel", "selector": {"matchLabels": {"app": app}},
        "template": template(app), "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": claim}]})
        for app in apps(pods)])


def namespaces(pods: int) -> Steps:
    return ready(pods, [one for app in apps(pods)
                        for one in (manifest("v1", "Namespace", app), deployment(app, REPLICAS, app))])


def custom_resources(count: int) -> Steps:
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    definition = manifest("apiextensions.k8s.io/v1", "CustomResourceDefinition", "widgets.example.com", spec={
        "group": "example.com", "scope": "Namespaced", "names": {"kind": "Widget", "plural": "widgets"},
        "versions": [{"name": "v1", "served": True, "storage": True, "schema": schema}]})
    widgets = [manifest("example.com/v1", "Widget", f"widget-{i}", spec={"size": i}) for i in range(count)]
    return settle([definition, *widgets], objects="widgets", count=len(widgets))


def indexed_job(pods: int) -> Steps:
    return settle([manifest("batch/v1", "Job", "work", spec={
        "completions": pods, "parallelism": 10, "completionMode": "Indexed",
        "template": template("work", "busybox:1.36", ["true"], restartPolicy="Never")})],
        objects="jobs", condition="Complete", count=1)


def job_queue(pods: int) -> Steps:
    """Each Job takes most of a node, so most of them wait."""
    work = template("work", "busybox:1.36", ["sleep", "5"], restartPolicy="Never")
    work["spec"]["containers"][0]["resources"] = {"requests": {"cpu": "3"}}
    return settle([manifest("batch/v1", "Job", app, spec={"template": work}) for app in apps(pods)],
                  objects="jobs", condition="Complete", count=pods // REPLICAS)


def rollout(kind: str, pods: int, spec: Object, *beside: Object) -> Steps:
    def version(image: str) -> Object:
        return manifest("apps/v1", kind, "web", spec={
            **spec, "selector": {"matchLabels": {"app": "web"}}, "template": template("web", image)})

    return [*ready(pods, [*beside, version("nginx:1.27")]), *ready(pods, [version("nginx:1.28")])]


def one_by_one(pods: int) -> Steps:
    strategy = {"rollingUpdate": {"maxSurge": 1, "maxUnavailable": 0}}
    return rollout("Deployment", pods // REPLICAS, {"replicas": pods // REPLICAS, "strategy": strategy}, service("web"))


QUOTA = manifest("v1", "ResourceQuota", "all", spec={"hard": {"pods": "1M", "requests.cpu": "1M"}})
POLICY = manifest("admissionregistration.k8s.io/v1", "ValidatingAdmissionPolicy", "tags", spec={
    "matchConstraints": {"resourceRules": [
        {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}]},
    "validations": [{"expression": "object.spec.containers.all(c, c.image.contains(':'))"}]})
BINDING = manifest("admissionregistration.k8s.io/v1", "ValidatingAdmissionPolicyBinding", "tags",
                   spec={"policyName": "tags", "validationActions": ["Deny"]})
SHAPES: dict[str, Callable[[int], Steps]] = {
    "one-deployment": one_workload(),
    "deployments": many_workloads(),
    "one-service": one_workload(service("web")),
    "services": many_workloads(service),
    "quota-and-pdb": one_workload(QUOTA, budget("web")),
    "pdbs": many_workloads(budget),
    "admission-policy": one_workload(POLICY, BINDING),
    "network-policies": many_workloads(network_policy),
    "jobs": jobs,
    "indexed-job": indexed_job,
    "job-queue": job_queue,
    "daemon-set-rollout": lambda pods: rollout("DaemonSet", pods // 20, {}),
    "one-by-one": one_by_one,
    "pvcs": claims,
    "namespaces": namespaces,
    "custom-resources": custom_resources,
}


def cost(kubeloop: str, steps: Steps, nodes: int, *options: str) -> tuple[float, float]:
    """CPU seconds and peak MB of a run, which must pass."""
    with tempfile.TemporaryDirectory() as folder:
        scenario = pathlib.Path(folder, "shape.yaml")
        scenario.write_text(json.dumps(manifest("kubeloop.dev/v1", "Scenario", "shape", spec={
            "restless": True, "horizon": "1000h", "cluster": {"nodes": nodes}, "steps": steps})))
        run = subprocess.Popen([kubeloop, "run", scenario, "--time=virtual", f"--report=junit={folder}/run.xml",
                                *options])
        _, status, used = os.wait4(run.pid, 0)
        if status != 0:
            sys.exit("the run has failed")
    return used.ru_utime + used.ru_stime, used.ru_maxrss / 1024


def main() -> None:
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("--kubeloop", default=str(pathlib.Path(__file__).resolve().parents[2] / "build/bin/kubeloop"))
    parser.add_argument("--pods", type=int, default=400)
    parser.add_argument("shapes", nargs="*", default=list(SHAPES))
    options = parser.parse_args()
    if unknown := set(options.shapes) - set(SHAPES):
        parser.error(f"there is no shape {min(unknown)}; choose from: {', '.join(SHAPES)}")
    empty = cost(options.kubeloop, ready(0, []), 1)
    print("| shape | CPU | ten times the size | ratio | memory | ten times the size | ratio |\n|---" + "|--:" * 6 + "|")
    for name in options.shapes:
        small, large = ([used - base for used, base in zip(cost(options.kubeloop, SHAPES[name](pods), pods // 20), empty)]
                        for pods in (options.pods, 10 * options.pods))
        print(f"| {name} | {small[0]:.2f} s | {large[0]:.1f} s | {large[0] / small[0]:.1f} | "
              f"{small[1]:.0f} MB | {large[1]:.0f} MB | {large[1] / small[1]:.1f} |", flush=True)


if __name__ == "__main__":
    main()
