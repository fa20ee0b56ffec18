#!/usr/bin/env python3
"""The server's CPU time for each verb of the API, beside kube-apiserver with its etcd, for two sizes of input.

usage: verbs.py BIN_FOLDER [--peers FOLDER] [--seed N] [--pods N] [VERB...]
--peers has kube-apiserver and etcd. The small input is N running pods (default: 50), with N / 10 labels and as many
variables each, and N / 25 CRDs. The large one has ten times as many pods and CRDs, and its verbs on one pod take a pod
with ten times the labels and variables. No response is compressed, and what a server uses while idle is subtracted.
"""
import argparse
import contextlib
import dataclasses
import itertools
import json
import random
import statistics
import tempfile
import time
from collections.abc import Callable, Collection, Iterator
from typing import Any

from servers import Server, our_server, their_server

Object = dict[str, Any]
PODS = "/api/v1/namespaces/default/pods"
ALONE = "/api/v1/namespaces/kube-public/pods"  # of the verbs on one pod, so that the lists keep their size
LIST = f"{PODS}?resourceVersion=0"  # which kube-apiserver answers from its cache, whatever its etcd can do
JSON = "application/json"
TABLE = f"{JSON};as=Table;v=v1;g=meta.k8s.io"
WATCHERS = 20
ROUNDS = 5  # in which the servers take turns; the median counts


@dataclasses.dataclass(frozen=True)
class Row:
    verb: str
    pods: int
    ours: float  # microseconds of CPU
    theirs: float | None  # None without peers


def word(draw: random.Random) -> str:
    return "".join(draw.choices("abcdefghijklmnopqrstuvwxyz", k=draw.randint(5, 12)))


def pod(draw: random.Random, width: int) -> Object:
    container = {"name": "web", "image": f"example.com/{word(draw)}:1.0", "ports": [{"containerPort": 80}],
                 "env": [{"name": f"{word(draw).upper()}_{i}", "value": word(draw)} for i in range(width)],
                 "resources": {"requests": {"cpu": f"{draw.randint(1, 500)}m", "memory": "64Mi"}}}
    labels = {f"{word(draw)}-{i}": word(draw) for i in range(width)}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": labels}, "spec": {"containers": [container]}}


def named(one: Object, name: str, **labels: str) -> Object:
    return {**one, "metadata": {**one["metadata"], "name": name, "labels": {**one["metadata"]["labels"], **labels}}}


def running(number: int) -> Object:
    since = "2026-01-01T00:00:00Z"
    kinds = "PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady", "PodScheduled"
    container = {"name": "web", "image": "example.com/web:1.0", "imageID": "", "ready": True, "started": True,
                 "restartCount": 0, "state": {"running": {"startedAt": since}}}
    return {"status": {"phase": "Running", "podIP": f"10.128.{number // 250}.{number % 250 + 1}", "startTime": since,
                       "conditions": [{"type": kind, "status": "True", "lastTransitionTime": since} for kind in kinds],
                       "containerStatuses": [container]}}


def definition(draw: random.Random, group: str) -> Object:
    spec = {"type": "object", "properties": {word(draw): {"type": "string"} for _ in range(20)}}
    schema = {"openAPIV3Schema": {"type": "object", "properties": {"spec": spec}}}
    return {"metadata": {"name": f"widgets.{group}"},
            "spec": {"group": group, "scope": "Namespaced", "names": {"kind": "Widget", "plural": "widgets"},
                     "versions": [{"name": "v1", "served": True, "storage": True, "schema": schema}]}}


class Client:
    """Sends the same requests to whichever server it has. Each method that is named in VERBS is one request."""

    def __init__(self, server: Server, seed: int, pods: int, width: int) -> None:
        self.server, self.pods, self.numbers = server, pods, itertools.count()
        self.draw = random.Random(seed)
        self.listed, self.single = pod(self.draw, width), pod(self.draw, pods // 10)
        self.created: list[str] = []
        self.last: Object = {}
        self.idle = 0.0  # microseconds of CPU per second

    def send(self, method: str, path: str, body: Any = None, media_type: str = JSON) -> bytes:
        headers = {"Authorization": f"Bearer {self.server.token}", "Content-Type" if body else "Accept": media_type}
        self.server.connection.request(method, path, body and json.dumps(body), headers)
        response = self.server.connection.getresponse()
        text = response.read()
        if response.status >= 300:
            raise SystemExit(f"{method} {path}: {text[:300]!r}")
        return text

    def get(self, path: str, media_type: str = JSON) -> None:
        self.send("GET", path, None, media_type)

    def prepare(self) -> None:
        for namespace in "default", "kube-public":
            accounts = f"/api/v1/namespaces/{namespace}/serviceaccounts"
            while self.server.send("POST", accounts, {"metadata": {"name": "default"}})[0] != 201:
                time.sleep(0.1)
        for number in range(self.pods // 25):
            group = f"{word(self.draw)}{number}.example.com"
            self.server.define(definition(self.draw, group), f"/apis/{group}/v1/widgets")
        for number in range(self.pods):
            self.server.must("POST", PODS, named(self.listed, f"web-{number}"))
            self.server.must("PATCH", f"{PODS}/web-{number}/status", running(number))
        self.last = json.loads(self.send("POST", ALONE, named(self.single, "updated")))
        self.send("POST", ALONE, named(self.single, "patched", turn="none"))

    def cpu(self, action: Callable[[], object]) -> float:
        began, before = time.monotonic(), self.server.cpu()
        action()
        return self.server.cpu() - before - self.idle * (time.monotonic() - began)

    def measure_idle(self) -> None:
        seconds = 0.5
        self.idle = statistics.median(self.cpu(lambda: time.sleep(seconds)) for _ in range(ROUNDS)) / seconds

    def turn(self) -> str:
        return str(next(self.numbers))

    def create(self) -> None:
        self.created.append(f"new-{self.turn()}")
        self.send("POST", ALONE, named(self.single, self.created[-1]))

    def delete(self) -> None:
        self.send("DELETE", f"{ALONE}/{self.created.pop()}")

    def update(self) -> None:
        self.last = json.loads(self.send("PUT", f"{ALONE}/updated", named(self.last, "updated", turn=self.turn())))

    def patch(self, kind: str) -> bytes:
        body: Any = {"metadata": {"labels": {"turn": self.turn()}}}
        if kind == "json":
            body = [{"op": "replace", "path": "/metadata/labels/turn", "value": self.turn()}]
        return self.send("PATCH", f"{ALONE}/patched", body, f"application/{kind}-patch+json")

    def apply(self) -> None:
        self.send("PATCH", f"{ALONE}/applied?fieldManager=bench", named(self.single, "applied", turn=self.turn()),
                  "application/apply-patch+yaml")

    @contextlib.contextmanager
    def watch(self, path: str) -> Iterator[Any]:
        other = Server([], self.server.port)
        other.connect()
        with contextlib.closing(other.connection):
            other.connection.request("GET", path, None, {"Authorization": f"Bearer {self.server.token}"})
            yield other.connection.getresponse()

    def watch_existing(self) -> None:
        with self.watch(f"{LIST}&watch=true") as events:
            for _ in range(self.pods):
                json.loads(events.readline())

    def watch_changes(self) -> None:
        revision = json.loads(self.patch("merge"))["metadata"]["resourceVersion"]
        path = f"{ALONE}?watch=true&resourceVersion={revision}"
        with contextlib.ExitStack() as stack:
            watches = [stack.enter_context(self.watch(path)) for _ in range(WATCHERS)]
            for _ in range(WATCHERS):
                self.patch("merge")
                for events in watches:
                    json.loads(events.readline())


@dataclasses.dataclass(frozen=True)
class Verb:
    request: Callable[[Client], object]
    count: int = 0  # in each round; 0: only its first time counts, so there is one round


def reading(path: str, media_type: str = JSON, count: int = 0) -> Verb:
    return Verb(lambda client: client.get(path, media_type), count)


SWAGGER = "application/com.github.proto-openapi.spec.v2@v1.0+protobuf"
VERBS = {
    "first OpenAPI v3 index": reading("/openapi/v3"),
    "first OpenAPI v3 of apps": reading("/openapi/v3/apis/apps/v1"),
    "first OpenAPI v3 of core": reading("/openapi/v3/api/v1"),
    "first OpenAPI v2": reading("/openapi/v2", SWAGGER),
    "first table": reading(LIST, TABLE),
    "OpenAPI v3 index": reading("/openapi/v3", count=20),
    "OpenAPI v3 of core": reading("/openapi/v3/api/v1", count=5),
    "OpenAPI v2": reading("/openapi/v2", SWAGGER, count=3),
    "discovery": reading("/apis", f"{JSON};g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList", count=40),
    "discovery of a group": reading("/api/v1", count=40),
    "get": reading(f"{ALONE}/patched", count=40),
    "list": reading(LIST, count=4),
    "list as protobuf": reading(LIST, "application/vnd.kubernetes.protobuf", count=4),
    "list of metadata": reading(LIST, f"{JSON};as=PartialObjectMetadataList;v=v1;g=meta.k8s.io", count=4),
    "table": reading(LIST, TABLE, count=4),
    "create": Verb(Client.create, 20),
    "delete": Verb(Client.delete, 20),
    "update": Verb(Client.update, 20),
    "JSON patch": Verb(lambda client: client.patch("json"), 20),
    "merge patch": Verb(lambda client: client.patch("merge"), 20),
    "strategic merge patch": Verb(lambda client: client.patch("strategic-merge"), 20),
    "apply": Verb(Client.apply, 20),
    "watch of existing pods": Verb(Client.watch_existing, 2),
    f"{WATCHERS} watches of {WATCHERS} changes": Verb(Client.watch_changes, 1),
}


def cost(client: Client, verb: Verb) -> float:
    count = max(verb.count, 1)
    return client.cpu(lambda: [verb.request(client) for _ in range(count)]) / count


def rows_of_size(clients: list[Client], verbs: Collection[str]) -> Iterator[Row]:
    for client in clients:
        client.server.start()
        client.prepare()
    for client in clients:
        client.measure_idle()
    for name, verb in VERBS.items():
        if name in verbs or (name == "create" and "delete" in verbs):
            rounds = [[cost(client, verb) for client in clients] for _ in range(ROUNDS if verb.count else 1)]
            ours, *theirs = map(statistics.median, zip(*rounds))
            yield Row(name, clients[0].pods, ours, theirs[0] if theirs else None)


def rows(programs: str, peers: str | None = None, seed: int = 1, pods: int = 50,
         verbs: Collection[str] = tuple(VERBS)) -> list[Row]:
    """A row for each verb with `pods`, then one with ten times as many. Each size has new servers."""
    found: list[Row] = []
    for size in pods, 10 * pods:
        with tempfile.TemporaryDirectory() as folder, contextlib.ExitStack() as stack:
            servers = [our_server(programs, folder), *([their_server(peers, folder)] if peers else [])]
            for server in servers:
                stack.callback(server.stop)
            found += rows_of_size([Client(server, seed, size, pods // 10) for server in servers], verbs)
    return found


def main() -> None:
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("bin")
    parser.add_argument("--peers")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--pods", type=int, default=50)
    parser.add_argument("verbs", nargs="*", default=list(VERBS))
    options = parser.parse_intermixed_args()
    if unknown := set(options.verbs) - set(VERBS):
        parser.error(f"there is no verb {min(unknown)}; choose from: {', '.join(VERBS)}")
    print("| verb | pods | kubeloop | kube-apiserver | times cheaper |\n|---" + "|--:" * 4 + "|")
    for row in rows(options.bin, options.peers, options.seed, options.pods, options.verbs):
        peer = " | " if row.theirs is None else f"{row.theirs / 1000:.2f} ms | {row.theirs / row.ours:.1f}"
        print(f"| {row.verb} | {row.pods} | {row.ours / 1000:.2f} ms | {peer} |")


if __name__ == "__main__":
    main()
