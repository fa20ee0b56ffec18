#!/usr/bin/env python3
"""Runs typical work in a small size: for the profiles of tools/hot_files, or to compare the CPU time of two builds."""
import argparse
import json
import os
import pathlib
import resource
import signal
import statistics
import subprocess
import tempfile

import admission
import large_replay
import shapes
from servers import our_server

ROOT = pathlib.Path(__file__).resolve().parents[2]
TEST_FAILED = 4


def run(*command, codes=(0,)):
    ended = subprocess.run(command, capture_output=True, text=True)
    if ended.returncode not in codes:
        raise SystemExit(f"{' '.join(map(str, command))} has failed:\n{(ended.stdout + ended.stderr)[-2000:]}")


def requests(programs, _):
    run(ROOT / "tools/benchmark", "--programs", programs, "--runs=1", "--creates=1000", "requests")


def cluster(programs, _):
    run(ROOT / "tools/benchmark", "--programs", programs, "--runs=1", "--cluster-size=50x500", "cluster")


def formats(programs, _):
    """What kubectl and controllers send beyond plain JSON, to an API server with admission policies."""
    server = our_server(programs, ".")

    def send(method, path, body=None, header="Content-Type", value="application/json"):
        server.connection.request(method, path, body, {"Authorization": "Bearer user", header: value})
        response = server.connection.getresponse()
        text = response.read()
        assert response.status < 300, text
        return text

    protobuf = "application/vnd.kubernetes.protobuf"
    try:
        admission.prepare(server)
        admission.add_policies(server)
        for path in ("/openapi/v2", "/openapi/v3/api/v1", "/openapi/v3/apis/apps/v1"):
            send("GET", path)
        for number in range(200):
            path = f"{admission.PODS}/pod-{number}?fieldManager=bench"
            pod = {"apiVersion": "v1", "kind": "Pod", **admission.pod(f"pod-{number}")}
            send("PATCH", path, json.dumps(pod), value="application/apply-patch+yaml")
            send("PATCH", path, '{"metadata": {"labels": {"a": "b"}}}', value="application/strategic-merge-patch+json")
            send("PUT", path, send("GET", path, header="Accept", value=protobuf), value=protobuf)
        for media_type in 5 * [protobuf, "application/yaml", "application/json;as=Table;v=v1;g=meta.k8s.io"]:
            send("GET", admission.PODS, header="Accept", value=media_type)
    finally:
        server.stop(signal.SIGTERM)  # an instrumented program writes its profile when it exits


def etcd(programs, _):
    run(programs / "kubeloop", "run", "load-with-churn", "--time=real", "--etcd-members=1")


def scheduler(programs, _):
    """Enough pods that the plugins outweigh the setup, and few in the slowest case, which would hide them."""
    for name in ("basic", "node-selector", "unschedulable", "zone-spreading", "pod-affinity", "default-spreading"):
        run(programs / "schedule_bench", "3000", name)
    run(programs / "schedule_bench", "100", "spreading-unlike-pods")


def scenarios(programs, _):
    run(programs / "kubeloop", "run", ROOT / "scenarios", "--allow-host-access", "--time=virtual")


def growth(programs, _):
    for shape in shapes.SHAPES.values():
        shapes.cost(programs / "kubeloop", shape(100), 5)


def labs(programs, _):
    for lab in sorted(ROOT.glob("labs/[a-z]*/lab.yaml"))[::8]:
        run(programs / "kubeloop", "lab", "lint", "--virtual", "--only=solution", lab.parent)


def import_dump(programs, pods, nodes):
    pathlib.Path("dump.json").write_text("\n".join(map(json.dumps, large_replay.objects(pods, nodes))))
    run(programs / "kubeloop", "import", "dump.json", "--out", "imported")


def replay(programs, _):
    import_dump(programs, 5000, 500)
    run(programs / "kubeloop", "sched", "record", "imported/replay.yaml", "--out", "recording.json")


def whatif(programs, _):
    import_dump(programs, 900, 30)
    run(programs / "kubeloop", "whatif", "dump.json", "--remove-zone=z0", "--runs=1", codes=(0, TEST_FAILED))


def manifests(programs, paths):
    for path in paths:
        run(programs / "kubeloop", "run", path, codes=(0, TEST_FAILED))


WORKLOADS = {work.__name__: work for work in (requests, cluster, formats, etcd, scheduler, scenarios, growth, labs,
                                              replay, whatif, manifests)}


def add_cached_tools_to_path():
    cache = os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache"
    os.environ["PATH"] += f":{cache}/kubeloop/tools/bin"


def cpu_seconds(work, programs, paths):
    with tempfile.TemporaryDirectory() as directory:
        os.chdir(directory)
        os.environ["KUBELOOP_HOME"] = f"{directory}/home"
        before = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
        work(programs, paths)
        return sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before


def main():
    def absolute(text):
        return pathlib.Path(text).resolve()

    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", default=list(WORKLOADS), metavar="WORKLOAD")
    parser.add_argument("--list", action="store_true", help="print the names of the workloads")
    parser.add_argument("--programs", type=absolute, default=ROOT / "build/bin", help="with schedule_bench among them")
    parser.add_argument("--baseline", type=absolute, help="other programs, which take turns with those")
    parser.add_argument("--runs", type=int, default=1)
    parser.add_argument("--manifests", type=absolute, nargs="+", default=[ROOT / "tests/e2e/manifests/workloads.yaml"])
    options = parser.parse_args()
    if unknown := set(options.names) - set(WORKLOADS):
        parser.error(f"there is no workload {min(unknown)}; choose from: {', '.join(WORKLOADS)}")
    if options.list:
        print(*WORKLOADS, sep="\n")
        return
    add_cached_tools_to_path()
    sides = [programs for programs in (options.programs, options.baseline) if programs]
    for name in options.names:
        runs = [[cpu_seconds(WORKLOADS[name], programs, options.manifests) for programs in sides]
                for _ in range(options.runs)]
        line = f"{name}: {statistics.median(seconds[0] for seconds in runs):.1f} s of CPU"
        if name == "cluster":
            line = f"{name}: its daemons are detached; tools/benchmark measures them"
        elif options.baseline:
            line += f", {statistics.median(ours / other for ours, other in runs):.2f} times the baseline's"
        print(line, flush=True)


if __name__ == "__main__":
    main()
