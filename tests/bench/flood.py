#!/usr/bin/env python3
"""One user floods a cluster with lists, while another one's gets are timed.

usage: tests/bench/flood.py BIN_DIR [--seconds 60] [--connections 500] [--pods 2000] [--path PATH] [--admin]

Starts a cluster of its own on loopback and takes it down. Exit code 0: no lease was lost, no node turned NotReady, and
the get took at most five times its usual time at the 99th percentile.
"""
import argparse
import base64
import collections
import concurrent.futures
import http.client
import json
import multiprocessing
import os
import pathlib
import re
import ssl
import subprocess
import sys
import tempfile
import threading
import time

ASKED = "/api/v1/namespaces/default/pods/pod-0"


class Cluster:
    def __init__(self, folder):
        config = (folder / "kubeconfig").read_text()
        self.port = int(re.search(r"https://127\.0\.0\.1:(\d+)", config).group(1))
        for name in ("certificate-authority", "client-certificate", "client-key"):
            data = re.search(name + r'-data"?: "?([\w+/=]+)', config).group(1)
            (folder / name).write_bytes(base64.b64decode(data))
        self.tls = ssl.create_default_context(cafile=folder / "certificate-authority")
        self.tls.load_cert_chain(folder / "client-certificate", folder / "client-key")

    def connect(self):
        return http.client.HTTPSConnection("127.0.0.1", self.port, context=self.tls, timeout=70)

    def ask(self, path, bodies=(None,)):
        connection = self.connect()
        for body in bodies:
            connection.request("POST" if body else "GET", path, body and json.dumps(body),
                               {"Content-Type": "application/json"})
            response = connection.getresponse()
            text = response.read().decode()
            if response.status >= 300:
                sys.exit(f"{path}: {text}")
        return text

    def metric(self, name):
        return float(re.search(rf"^{name} (\S+)", self.ask("/metrics"), re.M).group(1))

    def holders_and_readiness(self):
        """Changes when a lease changes hands or a node's condition Ready changes."""
        leases = json.loads(self.ask("/apis/coordination.k8s.io/v1/namespaces/kube-system/leases"))["items"]
        nodes = json.loads(self.ask("/api/v1/nodes"))["items"]
        conditions = [c for node in nodes for c in node["status"]["conditions"] if c["type"] == "Ready"]
        return ([(lease["spec"].get("holderIdentity"), lease["spec"].get("acquireTime")) for lease in leases],
                [(condition["status"], condition["lastTransitionTime"]) for condition in conditions])


def fill(cluster, count):
    cluster.ask("/apis/rbac.authorization.k8s.io/v1/clusterrolebindings", [{
        "metadata": {"name": "flood"}, "roleRef": {"kind": "ClusterRole", "name": "cluster-admin"},
        "subjects": [{"kind": "User", "name": name} for name in ("greedy", "modest")]}])
    pods = [{"metadata": {"name": f"pod-{i}"},
             "spec": {"schedulerName": "nobody", "containers": [{"name": "web", "image": "nginx"}]}}
            for i in range(count)]
    with concurrent.futures.ThreadPoolExecutor(8) as pool:
        list(pool.map(lambda i: cluster.ask("/api/v1/namespaces/default/pods", pods[i::8]), range(min(8, count))))


def flood(cluster, options, results):
    """Ignores Retry-After. Runs at a low priority, so that the hub is measured and not the machine's scheduler."""
    os.nice(19)
    end = time.monotonic() + options.seconds
    headers = {} if options.admin else {"Impersonate-User": "greedy"}
    codes = []

    def list_again_and_again():
        connection = cluster.connect()
        while time.monotonic() < end:
            try:
                connection.request("GET", options.path, headers=headers)
                response = connection.getresponse()
                while response.read(1 << 18):
                    pass
                codes.append(response.status)
            except (OSError, http.client.HTTPException):
                codes.append("broken")
                connection.close()

    for _ in range(options.connections):
        threading.Thread(target=list_again_and_again, daemon=True).start()
    time.sleep(max(0, end - time.monotonic()))
    results.send(dict(collections.Counter(codes)))


def time_gets(cluster, seconds):
    """The median and the 99th percentile in milliseconds."""
    connection = cluster.connect()
    connection.connect()
    times = []
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        began = time.perf_counter()
        connection.request("GET", ASKED, headers={"Impersonate-User": "modest"})
        response = connection.getresponse()
        response.read()
        times.append(1000 * (time.perf_counter() - began))
        if response.status != 200:
            sys.exit(f"the get was answered {response.status}")
        time.sleep(0.005)
    times.sort()
    return times[len(times) // 2], times[len(times) * 99 // 100]


def measure(cluster, options):
    fill(cluster, options.pods)
    time.sleep(2)
    before = cluster.holders_and_readiness()
    memory = cluster.metric("process_resident_memory_bytes")
    usual = time_gets(cluster, min(10, options.seconds))
    results, sender = multiprocessing.Pipe(duplex=False)
    flooder = multiprocessing.get_context("fork").Process(target=flood, args=(cluster, options, sender), daemon=True)
    flooder.start()
    flooded = time_gets(cluster, options.seconds - 0.5)
    memory_in_flood = cluster.metric("process_resident_memory_bytes")
    print(f"the flood's answers: {results.recv()}")
    flooder.join()
    is_steady = cluster.holders_and_readiness() == before
    print(f"get, usual:   median {usual[0]:.2f} ms, 99th percentile {usual[1]:.2f} ms")
    print(f"get, flooded: median {flooded[0]:.2f} ms, 99th percentile {flooded[1]:.2f} ms "
          f"({flooded[1] / usual[1]:.1f} times)")
    print(f"the hub's memory: {memory / 2**20:.0f} MiB before, {memory_in_flood / 2**20:.0f} MiB at the flood's end")
    print(f"leases and nodes: {'unchanged' if is_steady else 'CHANGED'}")
    return 0 if is_steady and flooded[1] <= 5 * usual[1] else 1


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("bin_dir", type=pathlib.Path)
    parser.add_argument("--seconds", type=int, default=60, choices=range(1, 601), metavar="1..600")
    parser.add_argument("--connections", type=int, default=500, choices=range(1, 901), metavar="1..900")
    parser.add_argument("--pods", type=int, default=2000, choices=range(1, 20001), metavar="1..20000")
    parser.add_argument("--path", default="/api/v1/pods", help="what the flood asks for")
    parser.add_argument("--admin", action="store_true", help="the flood comes from the administrator")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        environment = {**os.environ, "KUBELOOP_HOME": str(folder / "home"), "KUBECONFIG": str(folder / "kubeconfig")}
        kubeloop = options.bin_dir.resolve() / "kubeloop"
        try:
            subprocess.run([kubeloop, "up"], env=environment, check=True, stdout=subprocess.DEVNULL)
            return measure(Cluster(folder), options)
        finally:
            subprocess.run([kubeloop, "down"], env=environment, check=False, stdout=subprocess.DEVNULL)


if __name__ == "__main__":
    sys.exit(main())
