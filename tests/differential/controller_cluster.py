"""A cluster for tests/differential/controllers: our API server, one controller manager, and what is watched of them."""
import contextlib
import json
import pathlib
import socket
import tempfile
import threading
import time

from controller_kubelets import Kubelets, timestamp
from controller_metrics import read_message, start_metrics_server
from processes import Process, eventually, free_port

VERSIONS = {"v1": "Pod PersistentVolumeClaim Node Event Namespace ConfigMap", "batch/v1": "Job CronJob",
            "apps/v1": "Deployment ReplicaSet StatefulSet DaemonSet ControllerRevision",
            "autoscaling/v2": "HorizontalPodAutoscaler", "coordination.k8s.io/v1": "Lease"}
VERSION_OF = {kind: version for version, kinds in VERSIONS.items() for kind in kinds.split()}
WATCHED = VERSION_OF.keys() - {"Namespace", "ConfigMap", "Lease"}
FLAGS = ["--secure-port=0", "--leader-elect=false", "--use-service-account-credentials=false", "--kube-api-qps=5000",
         "--kube-api-burst=5000", "--controllers=deployment,replicaset,statefulset,daemonset,job,cronjob,podgc,"
         "ttl-after-finished,horizontalpodautoscaling,garbagecollector,nodelifecycle,taint-eviction-controller,"
         "pvc-protection"]
ROUND, HEARTBEAT = 0.25, 7  # seconds
PIPELINED = 100  # requests; few enough for the buffers of a socket


def path_of(kind, namespace="", name=""):
    version = VERSION_OF[kind]
    scope = f"/namespaces/{namespace}" if namespace and kind not in ("Node", "Namespace") else ""
    return f"/{'apis' if '/' in version else 'api'}/{version}{scope}/{kind.lower()}s/{name}".rstrip("/")


class Room:
    """What a cluster has of one history: a namespace, and the nodes whose names begin with that of the namespace."""

    def __init__(self, cluster, name):
        self.cluster, self.name, self.kubelets = cluster, name, Kubelets(self)
        self.objects, self.events = {kind: {} for kind in WATCHED}, set()
        self.births, self.hashes = {}, {}  # the uids of pods and the hashes of templates, each with its number
        self.load = {"each": 0, "shared": 0}  # thousandths of a CPU
        self.most_pods = self.fewest_ready = 0
        self.touch()

    def touch(self):
        self.changed, self.quiet_rounds = time.monotonic(), 0

    def all(self, kind):
        return list(self.objects[kind].values())

    def send(self, method, kind, name="", body=None, patch_type="strategic-merge-patch+json"):
        self.touch()
        return self.cluster.send(method, path_of(kind, self.name, name), body, patch_type)

    def see(self, kind, event_type, item):
        self.touch()
        meta = item["metadata"]
        if event_type == "DELETED":
            self.objects[kind].pop(meta["name"], None)
        else:
            self.objects[kind][meta["name"]] = item
        if kind in ("ReplicaSet", "ControllerRevision"):
            self.hashes.setdefault(meta["name"].rpartition("-")[2], len(self.hashes))
        if kind == "Pod":
            self.births.setdefault(meta["uid"], len(self.births))
            pods, ready = self.kubelets.count_pods()
            self.most_pods, self.fewest_ready = max(self.most_pods, pods), min(self.fewest_ready, ready)


class Cluster:
    """Time passes in rounds, each with a write of the controllers, so that a busy machine does not look like rest."""

    def __init__(self, stack, server_command, manager_command, setting):
        folder = pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory()))
        self.rooms, self.error, self.local, self.is_open = {}, None, threading.local(), True
        self.answered = threading.Semaphore(0)
        port = free_port()
        self.server = Process([*server_command, "--insecure", "--store=memory", f"--secure-port={port}",
                               "--disable-admission-plugins=ServiceAccount,TaintNodesByCondition"],
                              port, folder / "apiserver.log")
        if setting.has_metrics:
            port = start_metrics_server(stack, self)
        (folder / "kubeconfig").write_text(json.dumps({
            "apiVersion": "v1", "kind": "Config", "current-context": "c", "users": [{"name": "c", "user": {}}],
            "contexts": [{"name": "c", "context": {"cluster": "c", "user": "c"}}],
            "clusters": [{"name": "c", "cluster": {"server": f"http://127.0.0.1:{port}"}}]}))
        self.manager = Process(["env", "GOGC=400", *manager_command, f"--kubeconfig={folder}/kubeconfig", *FLAGS,
                                *setting.flags], None, folder / "manager.log")
        stack.callback(self.server.kill)
        stack.callback(self.manager.kill)
        stack.callback(setattr, self, "is_open", False)
        self.server.launch()
        eventually(lambda: self.server.send("GET", path_of("Namespace", name="kube-node-lease"))[0] == 200,
                   "the API server is ready")
        self.manager.launch()
        # While no zone has a ready node, nothing is evicted.
        self.open_room("spare").kubelets.register("spare-a")
        for kind in WATCHED:
            self.start(self.watch, kind, self.server.must("GET", path_of(kind))["metadata"]["resourceVersion"])
        self.start(self.count_rounds)
        if setting.has_heartbeats:
            self.start(self.send_heartbeats)

    def start(self, job, *arguments):
        def run():
            try:
                job(*arguments)
            except Exception as error:
                self.error = self.error or error
        threading.Thread(target=run, daemon=True).start()

    def check(self):
        assert self.manager.process.poll() is None, self.manager.log()[-2000:]
        assert "Node Normal NodeNotReady" not in self.rooms["spare"].events, "the machine is too busy for heartbeats"
        if self.error:
            raise self.error

    def send(self, method, path, body=None, patch_type="strategic-merge-patch+json"):
        """Returns the code and the answer's text; within batch(), nothing."""
        text = json.dumps(body) if body else ""
        form = f"application/{patch_type}" if method == "PATCH" else "application/json"
        request = (f"{method} {path} HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Type: {form}\r\n"
                   f"Content-Length: {len(text)}\r\n\r\n{text}").encode()
        if hasattr(self.local, "batch"):
            return self.local.batch.append(request)
        return self.exchange([request])[0]

    @contextlib.contextmanager
    def batch(self, tolerated=("NotFound", "Conflict", "metadata.uid")):
        """Sends this thread's requests without waiting for each answer. By default, their objects may have gone."""
        requests = self.local.batch = []
        yield
        del self.local.batch
        for first in range(0, len(requests), PIPELINED):
            for code, text in self.exchange(requests[first:first + PIPELINED]):
                assert code < 300 or any(word in text for word in tolerated), text

    def exchange(self, requests):
        with socket.create_connection(("127.0.0.1", self.server.port)) as server, server.makefile("rb") as answers:
            server.sendall(b"".join(requests))
            messages = [read_message(answers) for _ in requests]
        return [(int(head.split()[1]), body.decode()) for head, body in messages]

    def open_room(self, name):
        self.send("POST", path_of("Namespace"), {"metadata": {"name": name}})
        return self.rooms.setdefault(name, Room(self, name))

    def close_room(self, name):
        room = self.rooms.pop(name)
        with self.batch():
            for kind in ("HorizontalPodAutoscaler", "CronJob", "Deployment", "StatefulSet", "DaemonSet", "Job", "Node"):
                for item in room.all(kind):
                    room.send("DELETE", kind, item["metadata"]["name"], {"propagationPolicy": "Background"})

    def watch(self, kind, revision):
        while self.is_open:
            with contextlib.closing(self.server.connect()) as connection:
                connection.timeout = None
                connection.request("GET", f"{path_of(kind)}?watch=1&resourceVersion={revision}")
                for event in map(json.loads, connection.getresponse()):
                    assert event["type"] != "ERROR", event
                    revision = event["object"]["metadata"]["resourceVersion"]
                    self.see(kind, event["type"], event["object"])

    def see(self, kind, event_type, item):
        meta = item["involvedObject"] if kind == "Event" else item["metadata"]
        room = self.rooms.get(meta.get("namespace") or meta["name"].partition("-")[0])
        if room and kind == "Event":
            room.events.add(f"{meta['kind']} {item['type']} {item['reason']}")
        elif room and room.name == "spare" and kind == "ReplicaSet":
            if item["status"].get("observedGeneration") == meta["generation"]:
                self.answered.release()
        elif room:
            room.see(kind, event_type, item)

    def count_rounds(self):
        """The kubelets of a room act after a whole round of quiet, so the controllers always act first."""
        spare, labels = self.rooms["spare"], {"app": "clock"}
        spare.send("POST", "ReplicaSet", "", {"metadata": {"name": "clock"}, "spec": {
            "replicas": 0, "selector": {"matchLabels": labels},
            "template": {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "main", "image": "app"}]}}}})
        number = 0
        while self.is_open:
            assert self.answered.acquire(timeout=120), f"the controllers have stopped: {self.manager.log()[-2000:]}"
            time.sleep(ROUND)
            number += 1
            with self.batch():
                for room in list(self.rooms.values()):
                    if room.quiet_rounds == 1:
                        room.kubelets.serve()
                    room.quiet_rounds += 1
                spare.send("PATCH", "ReplicaSet", "clock", {"spec": {"minReadySeconds": number}})

    def send_heartbeats(self):
        while self.is_open:
            began, spec = time.monotonic(), {"renewTime": timestamp(precision="microseconds")}
            with self.batch(tolerated=()):
                for name in [name for room in list(self.rooms.values()) for name in room.kubelets.running.copy()]:
                    self.send("PATCH", path_of("Lease", "kube-node-lease", name) + "?fieldManager=kubelet", {
                        "apiVersion": VERSION_OF["Lease"], "kind": "Lease", "metadata": {"name": name}, "spec": spec},
                        "apply-patch+yaml")
            time.sleep(max(0, began + HEARTBEAT - time.monotonic()))
