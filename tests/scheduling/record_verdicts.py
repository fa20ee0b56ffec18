#!/usr/bin/env python3
"""Plays generated questions on Kubernetes' own control plane with KWOK, and records each dump with its verdict.

Needs etcd, kube-apiserver, kube-controller-manager, kube-scheduler, kwok, kubectl and openssl in PATH, and the ports
12379, 12380 and 16443 of 127.0.0.1. It uses nothing of kubeloop. verdicts_test.py reads the result.
"""
import argparse
import concurrent.futures
import contextlib
import json
import lzma
import pathlib
import secrets
import subprocess
import tempfile
import time

from clusters import thing
from questions import Question

BATCH = 72
STAGES = ["node/fast/node-initialize.yaml", "node/heartbeat-with-lease/node-heartbeat-with-lease.yaml",
          "pod/fast/pod-ready.yaml", "pod/fast/pod-delete.yaml"]
CLIENT = ["--kubeconfig=kubeconfig", "--secure-port=0", "--leader-elect=false", "--kube-api-qps=500"]


class ControlPlane(contextlib.ExitStack):
    def start(self, stages, toleration_seconds=5):
        self.folder = pathlib.Path(self.enter_context(tempfile.TemporaryDirectory()))
        token, etcd = secrets.token_hex(), "http://127.0.0.1:12379"
        (self.folder / "tokens").write_text(f"{token},admin,1,system:masters")
        (self.folder / "kubeconfig").write_text(json.dumps({
            "current-context": "it", "contexts": [{"name": "it", "context": {"cluster": "it", "user": "it"}}],
            "users": [{"name": "it", "user": {"token": token}}], "apiVersion": "v1", "kind": "Config",
            "clusters": [{"name": "it", "cluster": {"server": "https://127.0.0.1:16443", "insecure-skip-tls-verify": True}}]}))
        self.serve("openssl", "genrsa", "-out", "key").wait()
        self.serve("etcd", f"--listen-client-urls={etcd}", f"--advertise-client-urls={etcd}",
                   "--listen-peer-urls=http://127.0.0.1:12380")
        self.serve("kube-apiserver", f"--etcd-servers={etcd}", "--bind-address=127.0.0.1", "--secure-port=16443",
                   "--advertise-address=127.0.0.1", "--endpoint-reconciler-type=none", "--cert-dir=.",
                   "--token-auth-file=tokens", "--service-account-issuer=it", "--service-account-key-file=key",
                   "--service-account-signing-key-file=key", f"--default-unreachable-toleration-seconds={toleration_seconds}",
                   "--feature-gates=WatchList=false")  # with etcd 3.4, the watches of KWOK fail otherwise
        for _ in range(60):
            if self.kubectl("get", "--raw=/readyz", check=False).returncode == 0:
                break
            time.sleep(1)
        self.serve("kube-scheduler", *CLIENT, "--pod-max-in-unschedulable-pods-duration=20s")
        self.serve("kube-controller-manager", *CLIENT, "--flex-volume-plugin-dir=plugins", "--node-eviction-rate=1")
        kwok = ["kwok", f"--kubeconfig={self.folder}/kubeconfig", "--node-lease-duration-seconds=40", "--cidr=10.128.0.0/16",
                *(f"--config={stages / file}" for file in STAGES)]
        self.kubelets = {fate: self.serve(*kwok, f"--manage-nodes-with-label-selector=fate={fate}")
                         for fate in ("lives", "fails")}

    def serve(self, *words):
        log = self.enter_context((self.folder / f"{words[0]}.log").open("a"))
        process = self.enter_context(subprocess.Popen(words, cwd=self.folder, stdout=log, stderr=log))
        self.callback(process.kill)
        return process

    def kubectl(self, *words, objects=None, check=True):
        ended = subprocess.run(["kubectl", "--kubeconfig=kubeconfig", "--cache-dir=cache", *words], cwd=self.folder,
                               input=json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}),
                               capture_output=True, text=True, check=False)
        assert ended.returncode == 0 or not check, ended.stderr
        return ended

    def settle(self, quiet):
        """Returns the dump of each question, once no pod has changed for so many seconds."""
        last, since = None, 0
        while last is None or time.monotonic() - since < quiet:
            time.sleep(5)
            now = [line.split()[:4] for line in self.kubectl("get", "pods", "-A").stdout.splitlines()]
            last, since = now, since if now == last else time.monotonic()
        dumps = {}
        listed = self.kubectl("get", "nodes,ns,pods,deploy,rs,sts,ds,pdb,pv,pvc,sc", "-A", "-o", "json").stdout
        for one in json.loads(listed, object_hook=without_noise)["items"]:
            metadata = one["metadata"]
            assert "nodeName" not in one.get("spec", {}) or one["status"]["phase"] == "Running", "KWOK lags behind"
            dumps.setdefault(metadata.get("namespace") or metadata["labels"].get("question"), []).append(one)
        return dumps


def without_noise(members):
    noise = ("uid", "lastTransitionTime", "lastHeartbeatTime", "lastUpdateTime", "containerStatuses", "podIP", "podIPs")
    return {key: value for key, value in members.items() if key not in noise}


def unhealthy(dump):
    """The workloads that lack a Ready pod, or have an old one."""
    found = []
    for one in dump:
        if one["kind"] == "DaemonSet":  # its status may still count a failed node
            own = {"app": one["metadata"]["name"], "pod-template-generation": str(one["metadata"]["generation"])}
            served = {pod["spec"].get("nodeName") for pod in dump
                      if pod["kind"] == "Pod" and own.items() <= pod["metadata"]["labels"].items()}
            is_short = any(node["kind"] == "Node" and "taints" not in node["spec"] and node["metadata"]["name"] not in served
                           for node in dump)
        else:
            is_short = one["kind"] in ("Deployment", "StatefulSet") and any(
                one["status"].get(field) != one["spec"]["replicas"] for field in ("replicas", "readyReplicas", "updatedReplicas"))
        if is_short:
            found.append(one["metadata"]["name"])
    return found


def set_up(plane, questions, priority):
    plane.kubectl("create", "-f-", objects=[priority, *(one for question in questions for one in question.settings)])
    plane.settle(5)
    plane.kubectl("apply", "-f-", objects=[one for question in questions for one in question.workloads])
    while True:
        dumps = plane.settle(15)
        misfits = [one for question in questions for one in question.workloads
                   if one["metadata"]["name"] in unhealthy(dumps[question.name])]
        if not misfits:
            return dumps
        plane.kubectl("delete", "-f-", objects=misfits)
        for question in questions:
            question.workloads = [one for one in question.workloads if one not in misfits]


def remove_nodes(plane, question):
    drain = ["drain", *question.removed, "--ignore-daemonsets", "--timeout=60s"]
    if question.removal == "drain" and plane.kubectl(*drain, check=False).returncode != 0:
        return ["the drain"]
    if question.removal in ("drain", "delete"):
        plane.kubectl("delete", "nodes", *question.removed)
    return []


def play(plane, questions):
    priority = thing("scheduling.k8s.io/v1", "PriorityClass", "high", value=1000)
    before = set_up(plane, questions, priority)
    releases = [question.release() for question in questions]
    plane.kubectl("apply", "-f-", objects=[one for release in releases for one in release])
    released = plane.settle(30)
    plane.kubelets["fails"].kill()
    with concurrent.futures.ThreadPoolExecutor(BATCH) as pool:
        drains = list(pool.map(lambda question: remove_nodes(plane, question), questions))
    after = plane.settle(70)  # pods of a deleted node are collected within 60 seconds
    for question, release, drain in zip(questions, releases, drains, strict=True):
        name = question.name
        failed = (unhealthy(released[name]) if question.removal else []) + drain + unhealthy(after[name])
        if question.workloads:
            yield {"name": name, "options": question.options, "release": release, "failed": failed,
                   "dump": [priority, *before[name]]}


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("stages", type=pathlib.Path, help="the directory kustomize/stage of KWOK's source")
    parser.add_argument("out", type=pathlib.Path)
    parser.add_argument("--questions", type=int, default=200)
    options, records, seed = parser.parse_args(), [], 0
    version = subprocess.check_output(["kube-apiserver", "--version"], text=True).strip()
    while len(records) < options.questions:
        with ControlPlane() as plane:
            plane.start(options.stages)
            records += play(plane, [Question(seed + i) for i in range(BATCH)])
        seed += BATCH
        options.out.write_bytes(lzma.compress(json.dumps({"version": version, "questions": records}).encode()))
        print(len(records), "questions, of which", sum(bool(one["failed"]) for one in records), "fail", flush=True)


if __name__ == "__main__":
    main()
