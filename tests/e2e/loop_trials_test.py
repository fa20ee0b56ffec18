"""`controlLoops` tells loops from timers and followers, and requests that keep failing from those that recover.

Each client is a thread with a cluster of its own. All run at once, because a check mostly waits. Without
KUBELOOP_THOROUGH=1, only a few kinds of client run.
"""
import collections
import concurrent.futures
import contextlib
import http.client
import itertools
import json
import queue
import random
import threading
import time
import unittest

from control_loops_test import Case, named
from envtest_plane import free_port, tls

import suite  # isort: skip (envtest_plane has set the path)

CONTAINERS = [{"name": "a", "image": "nginx"}]
GROUPS = {"deployments": "apis/apps", "jobs": "apis/batch", "horizontalpodautoscalers": "apis/autoscaling"}
START_LOCK = threading.Lock()  # a free port stays free only until somebody else asks for one


class StoppedError(Exception):
    pass


class Client:
    def __init__(self, case, account, namespace=None):
        self.case, self.account, self.namespace = case, account, namespace or account
        self.connection = self.connect()
        self.events = queue.Queue()
        self.cache = {}
        case.allow(account)

    def connect(self):
        return http.client.HTTPSConnection("127.0.0.1", self.case.port, context=self.case.admin)

    def request(self, connection, method, path, body=None):
        group = next((group for resource, group in GROUPS.items() if path.startswith(resource)), "api")
        connection.request(method, f"/{group}/v1/namespaces/{self.namespace}/{path}", body and json.dumps(body), {
            "Impersonate-User": f"system:serviceaccount:default:{self.account}",
            "Content-Type": f"application/{'merge-patch+' * (method == 'PATCH')}json"})
        return connection.getresponse()

    def send(self, method, path, body=None):
        self.sleep(0)
        return json.load(self.request(self.connection, method, path, body))

    def sleep(self, seconds):
        if self.case.stop.wait(seconds):
            raise StoppedError

    def watch(self, resource="configmaps", name=""):
        stream = self.request(self.connect(), "GET", f"{resource}?watch=true" + f"&fieldSelector=metadata.name={name}" * bool(name))

        def read():
            with contextlib.suppress(OSError, http.client.HTTPException):
                for event in map(json.loads, stream):
                    self.cache[event["object"]["metadata"].get("name")] = event["object"]
                    self.events.put(event)

        threading.Thread(target=read, daemon=True).start()

    def wait_for(self, is_wanted):
        while True:
            self.sleep(0)
            with contextlib.suppress(queue.Empty):
                if is_wanted(event := self.events.get(timeout=1)):
                    return event["object"]

    def changed(self, name):
        return self.wait_for(lambda event: event["object"]["metadata"].get("name") == name)

    def stamp(self, name):
        return self.send("PATCH", f"configmaps/{name}", {"data": {"at": str(time.time())}})

    def stamp_from_cache(self, name):
        """As controller-runtime does: an update of the cached object, with a growing pause after each conflict."""
        for retry in itertools.count():
            stamped = {**self.cache[name], "data": {"at": str(time.time())}}
            if self.send("PUT", f"configmaps/{name}", stamped)["kind"] != "Status":
                return
            with contextlib.suppress(queue.Empty):
                self.events.get(timeout=0.005 * 2**retry)

    def beside(self, suffix, work):
        self.case.start(work, Client(self.case, self.account + suffix, self.namespace))


def follow(client, source, target, pause=0.1):
    client.watch()
    while client.changed(source):
        client.sleep(pause)
        client.stamp(target)


def tick(client, pauses, name="a"):
    client.watch()
    for pause in pauses:
        client.stamp(name)
        client.sleep(pause)


def fast(client):
    follow(client, "a", "a", 0.01)


def paced(client):
    """With a slower timer of somebody else among its events."""
    client.beside("-other", lambda other: tick(other, itertools.repeat(6), "b"))
    follow(client, "a", "a", 1.2)


def two_objects(client):
    client.watch()
    for source, target in itertools.cycle(["ab", "ba"]):
        client.changed(source)
        client.sleep(0.1)
        client.stamp(target)


def two_clients(client):
    client.beside("-other", lambda other: follow(other, "b", "a"))
    follow(client, "a", "b")


def through_builtin(client):
    client.watch("deployments")
    labels = {"app": "a"}
    template = {"metadata": {"labels": labels}, "spec": {"containers": CONTAINERS}}
    client.send("POST", "deployments", named("a", spec={"replicas": 0, "selector": {"matchLabels": labels}, "template": template}))
    for generation in itertools.count(1):
        client.wait_for(lambda event, wanted=generation: event["object"].get("status", {}).get("observedGeneration") == wanted)
        client.sleep(0.2)
        client.send("PATCH", "deployments/a", {"spec": {"revisionHistoryLimit": 10 + generation}})


def cached(client):
    """Its queue is never empty, so it runs into conflicts while its events are held back."""
    client.watch()
    while client.changed("a"):
        client.events = queue.Queue()  # a work queue merges them
        for _ in range(2):
            client.sleep(0.05)
            client.stamp_from_cache("a")


def falls_behind(client):
    """Each event causes two more."""
    client.watch()
    while client.changed("a"):
        client.sleep(0.2)
        client.stamp("a")
        client.stamp("a")


def appender(client):
    client.watch()
    for turn in itertools.count():
        client.changed("a")
        client.sleep(0.2)
        client.send("PATCH", "configmaps/a", {"data": {f"line-{turn}": "seen"}})


def creator(client, turns=None):
    client.watch()
    for turn in itertools.islice(itertools.count(), turns):
        client.send("POST", "configmaps", named(f"page-{turn}"))
        client.changed(f"page-{turn}")
        client.sleep(0.2)


def restarter(client):
    client.watch("pods")
    spec = {"containers": [{**CONTAINERS[0], "lifecycle": {"preStop": {"sleep": {"seconds": 1}}}}]}
    while client.send("POST", "pods", named("slow", spec=spec)):
        client.wait_for(lambda event: event["object"].get("status", {}).get("phase") == "Running")
        client.send("DELETE", "pods/slow")
        client.wait_for(lambda event: event["type"] == "DELETED")


def deploy(client, start_seconds=0):
    client.watch("deployments")
    labels, probe = {"app": "a"}, {"tcpSocket": {"port": 80}, "initialDelaySeconds": start_seconds, "periodSeconds": 1}
    template = {"metadata": {"labels": labels}, "spec": {"containers": [{**CONTAINERS[0], "readinessProbe": probe}]}}
    client.send("POST", "deployments", named("a", spec={"selector": {"matchLabels": labels}, "template": template}))


def restart_after_rollouts(client, generations):
    deploy(client, 11)
    for generation in generations:
        done = {"observedGeneration": generation, "replicas": 1, "updatedReplicas": 1, "availableReplicas": 1}
        client.wait_for(lambda event, done=done: done.items() <= event["object"]["status"].items())
        client.send("PATCH", "deployments/a", {"spec": {"template": {"metadata": {"annotations": {"n": str(generation)}}}}})


def autoscale(client, undoes):
    deploy(client)
    target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "a"}
    client.send("POST", "horizontalpodautoscalers", named("a", spec={"minReplicas": 2, "maxReplicas": 2, "scaleTargetRef": target}))
    while undoes and client.wait_for(lambda event: event["object"]["spec"]["replicas"] > 1):
        client.send("PATCH", "deployments/a", {"spec": {"replicas": 1}})


def expiring_job(client, seconds, again=False):
    client.watch("jobs")
    pod = {"restartPolicy": "Never", "containers": [{"name": "a", "image": "busybox", "command": ["true"]}]}
    while client.send("POST", "jobs", named("a", spec={"ttlSecondsAfterFinished": seconds, "template": {"spec": pod}})) and again:
        client.wait_for(lambda event: event["type"] == "DELETED")


def cached_timer(client):
    client.watch()
    client.changed("a")
    while True:
        client.stamp_from_cache("a")
        client.sleep(1)
        client.events = queue.Queue()


def follower(client):
    """It writes twice for each change."""
    client.beside("-other", lambda other: tick(other, itertools.repeat(0.7), "b"))
    client.watch()
    while client.changed("b"):
        client.stamp("a")
        client.stamp("a")


def retry(client, *requests, pauses=None):
    for pause in pauses or itertools.repeat(1):
        for request in requests:
            client.send(*request)
        client.sleep(pause)


def stale(client):
    old = client.stamp("a")
    client.stamp("a")
    retry(client, ("PUT", "configmaps/a", old))


def invalid(client):
    client.send("PATCH", "configmaps/a", {"immutable": True})
    retry(client, ("PATCH", "configmaps/a", {"data": {"x": "y"}}), pauses=(0.005 * 2**n for n in itertools.count()))


def over_quota(client):
    client.send("POST", "resourcequotas", named("none", spec={"hard": {"secrets": "0"}}))
    retry(client, ("POST", "secrets", named("a")))


def recovers(client):
    retry(client, ("PATCH", "configmaps/late", {"data": {}}), pauses=[1] * 8)
    client.send("POST", "configmaps", named("late"))
    retry(client, ("PATCH", "configmaps/late", {"data": {}}))


CREATE = ("POST", "configmaps", named("a"))
# `finding` is None for a correct client. The check begins after `lead` seconds.
Kind = collections.namedtuple("Kind", "work finding lead options", defaults=[None, 8, {}])
KINDS = {
    "fast": Kind(fast, r"wakes itself in a loop: it has changed data\.at of configmaps/fast/a .*held back.*\[self-trigger\]"),
    "paced": Kind(paced, r"wakes itself"),
    "slow": Kind(lambda client: client.stamp("a") and follow(client, "a", "a", 4), r"wakes itself", lead=1),
    "rare-retry": Kind(lambda client: retry(client, CREATE, pauses=itertools.repeat(9)), r"code 409", lead=1),
    "two-objects": Kind(two_objects, r"wakes itself"),
    "two-clients": Kind(two_clients, r"wakes itself"),
    "through-builtin": Kind(through_builtin, r"wakes itself .* of deployments/through-builtin/a"),
    "cached": Kind(cached, r"wakes itself"),
    "falls-behind": Kind(falls_behind, r"wakes itself"),
    "appender": Kind(appender, r"changed fields such as data\.line-"),
    "creator": Kind(creator, r"keeps creating configmaps/creator/page-0 .*\[endless-creation\]"),
    "restarter": Kind(restarter, r"keeps creating pods/restarter/slow"),
    "slow-rollouts": Kind(lambda client: restart_after_rollouts(client, itertools.count(1)), r"FAIL .* slow loop: .* pod template", lead=1),
    "one-restart": Kind(lambda client: restart_after_rollouts(client, [1]), lead=1),
    "undoes-autoscaler": Kind(lambda client: autoscale(client, True), r"FAIL .*spec\.replicas .*\[fight\]", lead=1),
    "autoscaled": Kind(lambda client: autoscale(client, False), lead=1),
    "job-again": Kind(lambda client: expiring_job(client, 11, again=True), r"FAIL .* slow loop: it has created jobs/", lead=1),
    "job-once": Kind(lambda client: expiring_job(client, 11), lead=1),
    "far-off": Kind(lambda client: expiring_job(client, 3600), r"CANNOT TELL .*time to live of jobs/far-off/a ends in 59m", lead=1),
    "impatient": Kind(lambda client: expiring_job(client, 30), r'CANNOT TELL .*raise "patience"', 1, {"patience": "5s"}),
    "patient": Kind(lambda client: expiring_job(client, 30), None, 1, {"patience": "5m"}),
    "finite": Kind(lambda client: creator(client, 50)),
    "timer": Kind(lambda client: tick(client, itertools.repeat(0.2))),
    "batches": Kind(lambda client: tick(client, itertools.cycle([0] * 20 + [2.5]))),
    "jittered": Kind(lambda client: tick(client, iter(lambda: random.uniform(0.1, 2), None))),
    "backed-off": Kind(lambda client: tick(client, (0.01 * 1.3**n for n in itertools.count()))),
    "cached-timer": Kind(cached_timer),
    "follower": Kind(follower),
    "stale": Kind(stale, r"conflicts in a row .*\[conflicts\]"),
    "invalid": Kind(invalid, r"keeps failing to patch configmaps/invalid/a: .* code 422: .*immutable.*\[failing-request\]"),
    "exists": Kind(lambda client: retry(client, CREATE, ("GET", "configmaps/b"), ("GET", "configmaps/a")),
                   r'code 409: configmaps "a" already exists'),
    "missing": Kind(lambda client: retry(client, ("PATCH", "configmaps/none", {"data": {}})), r"code 404"),
    "over-quota": Kind(over_quota, r"code 403 from the admission plugin ResourceQuota"),
    "create-or-update": Kind(lambda client: retry(client, CREATE, ("PATCH", "configmaps/a", {"data": {}}))),
    "optional": Kind(lambda client: retry(client, ("GET", "configmaps/none"), ("DELETE", "configmaps/none"))),
    "recovers": Kind(recovers),
    "gives-up": Kind(lambda client: retry(client, CREATE, pauses=[0.1] * 20)),
}
QUICK_KINDS = ["two-clients", "creator", "timer", "follower", "cached-timer", "stale", "exists", "create-or-update", "rare-retry",
               "slow-rollouts", "undoes-autoscaler", "far-off", "impatient", "patient"]


class Trial(Case):
    def start(self, work, client):
        def run():
            with contextlib.suppress(StoppedError):
                work(client)

        self.clients.append(self.pool.submit(run))

    def judge(self, name):
        kind = KINDS[name]
        self.addCleanup(self.kubeloop, "down", "--name", name)
        with START_LOCK:
            self.port = free_port()
            self.kubeloop("up", "--name", name, "--port", str(self.port), "--store", "memory", "--nodes", "1")
        self.admin = tls(user=self.home / name / "pki/admin")
        self.stop, self.clients = threading.Event(), []
        self.pool = self.enterContext(concurrent.futures.ThreadPoolExecutor(2))
        self.addCleanup(self.stop.set)
        self.send("", "POST", "/api/v1/namespaces", named(name))
        for made in "ab":
            self.send("", "POST", f"/api/v1/namespaces/{name}/configmaps", named(made))
        self.start(kind.work, Client(self, name))
        time.sleep(kind.lead)
        checks = self.write("Checks", {"checks": [{"controlLoops": {"actor": name, **kind.options}}]}, name)
        printed = self.kubeloop("check", checks, "--name", name, code=4 if kind.finding else 0)
        self.assertRegex(" ".join(printed.split()), kind.finding or "1 of 1 checks passed")
        self.assertEqual(self.send("", "GET", "/kubeloop/v1/faults")["items"], [])
        self.stop.set()
        for client in self.clients:
            client.result()


def judge_in_own_cluster(name):
    trial = Trial()
    try:
        trial.judge(name)
    finally:
        trial.doCleanups()


class Trials(unittest.TestCase):
    def test_each_kind_of_client(self):
        Trial.setUpClass()
        self.addCleanup(Trial.doClassCleanups)
        names = KINDS if suite.IS_THOROUGH else QUICK_KINDS
        with concurrent.futures.ThreadPoolExecutor(len(names)) as pool:
            verdicts = {name: pool.submit(judge_in_own_cluster, name) for name in names}
            for name, verdict in verdicts.items():
                with self.subTest(name):
                    verdict.result()


if __name__ == "__main__":
    suite.main()
