#!/usr/bin/env python3
"""Measures our API server and kube-apiserver on the same etcd, whose own share is counted apart: CPU for creating and
getting a pod, and time and memory for loading many pods.

usage: on_etcd.py BIN_FOLDER PEERS_FOLDER [--requests N] [--pods N]
PEERS_FOLDER has the programs kube-apiserver and etcd. Needs openssl. 150,000 pods need some 7 GB.
"""
import argparse
import base64
import concurrent.futures
import copy
import http.client
import json
import pathlib
import re
import subprocess
import tempfile
import time

from servers import Server, free_port, shared_flags

PODS = "/api/v1/namespaces/default/pods"
PUTS_AT_ONCE = 128
CLIENTS = 16


class Etcd(Server):
    def __init__(self, programs, folder):
        port = free_port()
        self.url = f"http://127.0.0.1:{port}"
        super().__init__([[f"{programs}/etcd", f"--data-dir={folder}/etcd", f"--listen-client-urls={self.url}",
                           f"--advertise-client-urls={self.url}", f"--listen-peer-urls=http://127.0.0.1:{free_port()}",
                           f"--quota-backend-bytes={8 << 30}"]], port)

    def start(self):
        self.processes = [subprocess.Popen(self.commands[0], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)]
        time.sleep(3)

    def ask(self, call, request):
        connection = http.client.HTTPConnection("127.0.0.1", self.port)
        connection.request("POST", f"/v3/kv/{call}", json.dumps(request))
        response = connection.getresponse()
        text = response.read()
        if response.status != 200:
            raise SystemExit(f"etcd: {text[:300]}")
        return json.loads(text)


def encoded(data):
    return base64.b64encode(data).decode()


def make_server(program, folder, etcd, prefix):
    port = free_port()
    return Server([[program, f"--secure-port={port}", f"--etcd-servers={etcd.url}", f"--etcd-prefix={prefix}",
                    f"--service-account-key-file={folder}/key", "--service-account-issuer=https://localhost",
                    "--authorization-mode=RBAC", "--advertise-address=10.0.0.1", *shared_flags(folder)]], port)


def pod(number):
    container = {"name": "web", "image": "nginx:1.27", "ports": [{"containerPort": 80}],
                 "env": [{"name": "MODE", "value": "shop"}], "resources": {"requests": {"cpu": "100m", "memory": "64Mi"}}}
    return {"metadata": {"name": f"web-{number:07}", "labels": {"app": "web", "tier": "front"}},
            "spec": {"nodeName": "node-00000", "containers": [container]}}


def running(document):
    now = document["metadata"]["creationTimestamp"]
    conditions = [{"type": name, "status": "True", "lastTransitionTime": now}
                  for name in ("PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady", "PodScheduled")]
    container = {"name": "web", "image": "nginx:1.27", "imageID": "nginx@sha256:" + "0" * 64, "ready": True,
                 "restartCount": 0, "containerID": "containerd://" + "0" * 64, "state": {"running": {"startedAt": now}}}
    return {**document, "status": {**document["status"], "phase": "Running", "hostIP": "10.1.0.1", "podIP": "10.2.0.1",
                                   "startTime": now, "conditions": conditions, "containerStatuses": [container]}}


def at_once(server, clients, numbers, action):
    """Calls action(client, number) for all numbers, from so many connections."""
    def work(first):
        client = copy.copy(server)
        client.connect()
        for number in numbers[first::clients]:
            action(client, number)

    with concurrent.futures.ThreadPoolExecutor(clients) as pool:
        list(pool.map(work, range(clients)))


def measure_requests(server, etcd, count):
    """By name: the microseconds of CPU of the server, and of etcd."""
    server.must("POST", "/api/v1/namespaces/default/serviceaccounts", {"metadata": {"name": "default"}})
    actions = {"create a pod": lambda client, number: client.must("POST", PODS, pod(number)),
               "get a pod": lambda client, number: client.must("GET", f"{PODS}/web-{number:07}")}
    at_once(server, 1, range(2 * count, 2 * count + count // 10), actions["create a pod"])
    results = {}
    for clients, numbers in ((1, range(count)), (CLIENTS, range(count, 2 * count))):
        for name, action in actions.items():
            before = server.cpu(), etcd.cpu()
            at_once(server, clients, numbers, action)
            results[f"{name}, {clients} at once"] = (server.cpu() - before[0]) / count, (etcd.cpu() - before[1]) / count
    path = f"{PODS}/web-0000000"
    server.must("PUT", f"{path}/status", running(json.loads(server.send("GET", path)[1])))
    return results


def add_pods(etcd, count):
    """Copies the running pod of kube-apiserver, 30 to a node. Names and uids keep their length."""
    key = b"/theirs/pods/default/web-0000000"
    value = base64.b64decode(etcd.ask("range", {"key": encoded(key)})["kvs"][0]["value"])
    uid = re.search(rb"[0-9a-f]{8}-[0-9a-f-]{27}", value)[0]

    def put(number):
        name = b"web-%07d" % number
        pod_value = value.replace(b"web-0000000", name).replace(b"node-00000", b"node-%05d" % (number // 30))
        return {"request_put": {"key": encoded(b"/many/pods/default/" + name),
                                "value": encoded(pod_value.replace(uid, b"%08x" % number + uid[8:]))}}

    for first in range(0, count, PUTS_AT_ONCE):
        etcd.ask("txn", {"success": [put(number) for number in range(first, min(count, first + PUTS_AT_ONCE))]})
    return len(value)


def measure_load(server, count):
    """Until it is ready, and answers a list from its memory."""
    began = time.monotonic()
    server.start()
    last_node = f"{PODS}?resourceVersion=0&fieldSelector=spec.nodeName%3Dnode-{(count - 1) // 30:05}"
    while f"web-{count - 1:07}".encode() not in server.send("GET", last_node)[1]:
        time.sleep(0.05)
    seconds = time.monotonic() - began
    status = pathlib.Path(f"/proc/{server.processes[0].pid}/status").read_text()
    return {"seconds": seconds, "seconds of CPU": server.cpu() / 1e6,
            "MB at most": int(re.search(r"VmHWM:\s*(\d+)", status)[1]) / 1024}


def run(server, measure):
    try:
        return measure(server)
    finally:
        server.stop()


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("bin")
    parser.add_argument("peers")
    parser.add_argument("--requests", type=int, default=3000)
    parser.add_argument("--pods", type=int, default=150_000)
    arguments = parser.parse_args()
    programs = {"/ours": f"{arguments.bin}/apiserver", "/theirs": f"{arguments.peers}/kube-apiserver"}
    with tempfile.TemporaryDirectory() as folder:
        etcd = Etcd(arguments.peers, folder)

        def requests(server):
            server.start()
            return measure_requests(server, etcd, arguments.requests)

        try:
            etcd.start()
            ours, theirs = (run(make_server(program, folder, etcd, prefix), requests)
                            for prefix, program in programs.items())
            for name, (cpu, etcd_cpu) in ours.items():
                print(f"{name}: {cpu:.0f} us, theirs {theirs[name][0]:.0f} us: {theirs[name][0] / cpu:.1f} times less; "
                      f"etcd {etcd_cpu:.0f} and {theirs[name][1]:.0f} us", flush=True)
            size = add_pods(etcd, arguments.pods)
            ours, theirs = (run(make_server(program, folder, etcd, "/many"),
                                lambda server: measure_load(server, arguments.pods)) for program in programs.values())
        finally:
            etcd.stop()
    for name, value in ours.items():
        print(f"load {arguments.pods} pods of {size} bytes, {name}: {value:.1f}, theirs {theirs[name]:.1f}: "
              f"{theirs[name] / value:.1f} times less")


if __name__ == "__main__":
    main()
