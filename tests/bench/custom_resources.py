#!/usr/bin/env python3
"""Measures the server's CPU for custom resources; with --peers, beside kube-apiserver and etcd in the same run.

usage: custom_resources.py BIN_FOLDER HTTPROUTE_DEFINITION.yaml [--peers FOLDER]
The definition is the Gateway API's. FOLDER has the programs kube-apiserver and etcd. Needs PyYAML and openssl.
"""
import argparse
import json
import pathlib
import tempfile
import time

import yaml
from servers import our_server, their_server

ROUTES = "/apis/gateway.networking.k8s.io/v1/namespaces/default/httproutes"
PODS = "/api/v1/namespaces/default/pods"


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


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bin")
    parser.add_argument("definition", type=pathlib.Path)
    parser.add_argument("--peers")
    arguments = parser.parse_args()
    definition = yaml.safe_load(arguments.definition.read_text())
    results = []
    with tempfile.TemporaryDirectory() as folder:
        servers = [our_server(arguments.bin, folder)]
        if arguments.peers:
            servers.append(their_server(arguments.peers, folder))
        for server in servers:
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
