#!/usr/bin/env python3
"""Measures the server's CPU for custom resources; with --peers, beside kube-apiserver and etcd in the same run.

usage: custom_resources.py BIN_FOLDER HTTPROUTE_DEFINITION.yaml [--peers FOLDER]
The definition is the Gateway API's. FOLDER has the programs kube-apiserver and etcd. Needs PyYAML and openssl.
"""
import argparse
import contextlib
import http.client
import json
import pathlib
import socket
import ssl
import subprocess
import tempfile
import time

import yaml

DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
ROUTES = "/apis/gateway.networking.k8s.io/v1/namespaces/default/httproutes"
PODS = "/api/v1/namespaces/default/pods"


def free_port():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


class Server:
    def __init__(self, commands, port):
        self.commands, self.port, self.processes, self.connection = commands, port, [], None

    def start(self):
        """Returns the seconds until it is ready."""
        began = time.monotonic()
        self.processes = [subprocess.Popen(one, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
                          for one in self.commands]
        while time.monotonic() < began + 120:
            self.connection = http.client.HTTPSConnection("127.0.0.1", self.port,
                                                          context=ssl._create_unverified_context())
            with contextlib.suppress(OSError):
                if self.send("GET", "/readyz")[0] == 200:
                    return time.monotonic() - began
            time.sleep(0.01)
        raise SystemExit(f"{self.commands[-1][0]} does not start")

    def stop(self):
        for process in reversed(self.processes):
            process.kill()
            process.wait()

    def send(self, method, path, body=None):
        headers = {"Authorization": "Bearer bench", "Content-Type": "application/json"}
        self.connection.request(method, path, body and json.dumps(body), headers)
        response = self.connection.getresponse()
        return response.status, response.read()

    def must(self, method, path, body=None):
        code, text = self.send(method, path, body)
        if code >= 300:
            raise SystemExit(f"{method} {path}: {text[:300]}")

    def define(self, definition, collection):
        self.must("POST", DEFINITIONS, definition)
        while self.send("GET", collection)[0] != 200:
            time.sleep(0.005)

    def cpu(self):
        threads = [path for one in self.processes for path in pathlib.Path(f"/proc/{one.pid}/task").iterdir()]
        return sum(int((path / "schedstat").read_text().split()[0]) for path in threads) / 1000

    def measure(self, count, action):
        """Microseconds of CPU for each call of action(number)."""
        before = self.cpu()
        for number in range(count):
            action(number)
        return (self.cpu() - before) / count


def route(number):
    rules = [{"matches": [{"path": {"type": "PathPrefix", "value": f"/{part}"},
                           "headers": [{"name": "version", "value": "2"}]}],
              "filters": [{"type": "RequestHeaderModifier",
                           "requestHeaderModifier": {"add": [{"name": "part", "value": part}]}}],
              "backendRefs": [{"name": part, "port": 8080}]} for part in ("cart", "search")]
    return {"apiVersion": "gateway.networking.k8s.io/v1", "kind": "HTTPRoute", "metadata": {"name": f"r{number}"},
            "spec": {"parentRefs": [{"name": "shop"}], "hostnames": ["shop.example.com"], "rules": rules}}


def measure_routes(server, definition):
    server.define(definition, ROUTES)
    time.sleep(3)  # kube-apiserver delays the first creations
    server.measure(100, lambda number: server.must("POST", ROUTES, route(4900 + number)))
    return {"create an HTTPRoute": server.measure(4900, lambda number: server.must("POST", ROUTES, route(number))),
            "list 5,000 of them": server.measure(5, lambda _: server.must("GET", ROUTES))}


def measure_many_definitions(server, definition):
    version = next(one for one in definition["spec"]["versions"] if one["storage"])

    def define(number):
        group = f"g{number}.example.com"
        spec = {"group": group, "scope": "Cluster", "names": {"kind": "Route", "plural": "routes"},
                "versions": [version]}
        server.define({"metadata": {"name": f"routes.{group}"}, "spec": spec},
                      f"/apis/{group}/{version['name']}/routes")

    def read_pod(_):
        server.must("GET", PODS + "/web")

    pod = {"metadata": {"name": "web"}, "spec": {"containers": [{"name": "web", "image": "nginx"}]}}
    server.must("POST", "/api/v1/namespaces/default/serviceaccounts", {"metadata": {"name": "default"}})
    server.must("POST", PODS, pod)
    print(f"get a pod, 1 definition: {server.measure(5000, read_pod):.0f} us")
    print(f"each of the first 10 definitions: {server.measure(10, define):.0f} us")
    server.measure(490, lambda number: define(10 + number))
    print(f"each of 10 more after 500: {server.measure(10, lambda number: define(500 + number)):.0f} us")
    print(f"get a pod, 511 definitions: {server.measure(5000, read_pod):.0f} us")
    server.stop()
    print(f"start with them ({len(json.dumps(version)) // 1000} KB each) and 5,000 routes: {server.start():.2f} s")


def make_servers(arguments, folder):
    key, certificate, tokens = (f"{folder}/{name}" for name in ("key", "certificate", "tokens"))
    subprocess.run(["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=localhost",
                    "-keyout", key, "-out", certificate], check=True, capture_output=True)
    pathlib.Path(tokens).write_text("bench,bench,bench,system:masters\n")
    shared = [f"--tls-cert-file={certificate}", f"--tls-private-key-file={key}", f"--token-auth-file={tokens}",
              f"--service-account-signing-key-file={key}", "--bind-address=127.0.0.1"]
    port = free_port()
    servers = [Server([[f"{arguments.bin}/apiserver", f"--secure-port={port}", f"--data-dir={folder}/data",
                        f"--client-ca-file={certificate}", *shared]], port)]
    if arguments.peers:
        port, etcd = free_port(), f"http://127.0.0.1:{free_port()}"
        servers.append(Server([
            [f"{arguments.peers}/etcd", f"--data-dir={folder}/etcd", f"--listen-client-urls={etcd}",
             f"--advertise-client-urls={etcd}", f"--listen-peer-urls=http://127.0.0.1:{free_port()}"],
            [f"{arguments.peers}/kube-apiserver", f"--secure-port={port}", f"--etcd-servers={etcd}",
             f"--service-account-key-file={key}", "--service-account-issuer=https://localhost",
             "--authorization-mode=RBAC", "--advertise-address=10.0.0.1", *shared]], port))
    return servers


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bin")
    parser.add_argument("definition", type=pathlib.Path)
    parser.add_argument("--peers")
    arguments = parser.parse_args()
    definition = yaml.safe_load(arguments.definition.read_text())
    results = []
    with tempfile.TemporaryDirectory() as folder:
        for server in make_servers(arguments, folder):
            try:
                server.start()
                results.append(measure_routes(server, definition))
                if len(results) == 1:
                    measure_many_definitions(server, definition)
            finally:
                server.stop()
    for name, ours in results[0].items():
        theirs = f", theirs {results[1][name]:.0f} us: {results[1][name] / ours:.1f} times less" if results[1:] else ""
        print(f"{name}: {ours:.0f} us{theirs}")


if __name__ == "__main__":
    main()
