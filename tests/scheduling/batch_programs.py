"""Small stand-ins for batch schedulers and queueing controllers. They poll, and have no state of their own.

usage: gangs KUBECONFIG GROUP/VERSION [any] [count=FILE] [reserve] [late]
           Binds the pods of the oldest PodGroups that fit, to the first nodes, and then writes the status of new groups.
           any: also a part of a group. count: each start prefers another node. reserve: larger groups without a
           node hold their nodes. late: it is busy for 0.3 s before it binds.
       queue GPUS [preempt] [reclaim] [restless]
           Resumes the oldest suspended Jobs within a quota. preempt: a Job with a priority suspends those without.
           reclaim: a queue below a third of the quota goes first, and suspends the Jobs of queues above that.
           restless: while a Job waits, it works for 20 ms between short naps.
"""
import http.client
import json
import os
import pathlib
import re
import ssl
import sys
import time

GPU = "nvidia.com/gpu"


class Server:
    def __init__(self, kubeconfig):
        settings = dict(re.findall(r"(server|token): \"?([^\s\"]+)", pathlib.Path(kubeconfig).read_text()))
        self.token = settings["token"]
        self.connection = http.client.HTTPSConnection(settings["server"].removeprefix("https://"),
                                                      context=ssl._create_unverified_context())

    def send(self, method, path, body=None):
        kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
        self.connection.request(method, path, body and json.dumps(body),
                                {"Authorization": "Bearer " + self.token, "Content-Type": kind})
        return json.load(self.connection.getresponse())

    def list(self, path):
        return sorted(self.send("GET", path)["items"], key=lambda one: one["metadata"]["creationTimestamp"])


def work(seconds):
    began = time.process_time()
    while time.process_time() < began + seconds:
        pass


def gpus_of(pod):
    return int(pod["spec"]["containers"][0]["resources"]["requests"].get(GPU, 0))


def group_of(pod):
    marks = {**pod["metadata"].get("labels", {}), **pod["metadata"].get("annotations", {})}
    return marks.get("scheduling.x-k8s.io/pod-group") or marks.get("scheduling.k8s.io/group-name")


def schedule(server, groups_path, options, turn):
    groups, pods = server.list(groups_path), server.list("/api/v1/pods")
    nodes = sorted(server.list("/api/v1/nodes"), key=lambda node: node["metadata"]["name"])
    free = {node["metadata"]["name"]: int(node["status"]["allocatable"][GPU]) for node in nodes[turn:] + nodes[:turn]}
    for pod in pods:
        if pod["spec"].get("nodeName") in free:
            free[pod["spec"]["nodeName"]] -= gpus_of(pod)
    for group in groups:
        members = [pod for pod in pods if group_of(pod) == group["metadata"]["name"]]
        waiting, rest, plan = [pod for pod in members if "nodeName" not in pod["spec"]], dict(free), []
        size = group["spec"]["minMember"]
        held = sum(one["spec"]["minMember"] for one in groups if one["spec"]["minMember"] > size) * ("reserve" in options)
        for pod in waiting:
            if node := next((name for name in list(rest)[held:] if rest[name] >= gpus_of(pod)), None):
                rest[node] -= gpus_of(pod)
                plan.append((pod["metadata"]["name"], node))
        if not plan or len(members) < size or (len(plan) < len(waiting) and "any" not in options):
            continue
        free = rest
        work(0.3 * ("late" in options))
        for name, node in plan:
            server.send("POST", f"/api/v1/namespaces/default/pods/{name}/binding",
                        {"metadata": {"name": name}, "target": {"name": node}})
    for group in groups:
        if "status" not in group:
            server.send("PATCH", f"{groups_path}/{group['metadata']['name']}", {"status": {"phase": "Inqueue"}})


def gangs(kubeconfig, version, *options):
    server, turn = Server(kubeconfig), 0
    for counter in (pathlib.Path(option[6:]) for option in options if option.startswith("count=")):
        turn = len(counter.read_text()) if counter.exists() else 0
        counter.write_text("x" * (turn + 1))
    while True:
        schedule(server, f"/apis/{version}/namespaces/default/podgroups", options, turn % 2)
        time.sleep(0.02)


def queue(quota, *options):
    server, path = Server(os.environ["KUBECONFIG"]), "/apis/batch/v1/namespaces/default/jobs"

    def need(job):
        return job["spec"]["parallelism"] * gpus_of(job["spec"]["template"])

    def use(job):
        """The GPUs of its queue's running Jobs."""
        label = "kueue.x-k8s.io/queue-name"
        return sum(need(one) for one in running if one["metadata"]["labels"][label] == job["metadata"]["labels"][label])

    def is_urgent(job):
        if "reclaim" in options:
            return 3 * (use(job) + need(job) * (job not in running)) <= int(quota)
        return "preempt" in options and "kueue.x-k8s.io/priority-class" in job["metadata"]["labels"]

    def suspend(job, value):
        server.send("PATCH", f"{path}/{job['metadata']['name']}", {"spec": {"suspend": value}})

    while True:
        jobs = [job for job in server.list(path) if "completionTime" not in job["status"]]
        running = [job for job in jobs if not job["spec"]["suspend"] or job["status"].get("active")]
        first = min((job for job in jobs if job not in running), key=lambda job: not is_urgent(job), default=None)
        if first and need(first) + sum(map(need, running)) <= int(quota):
            suspend(first, False)
            continue
        victims = [job for job in running if not is_urgent(job)] if first and is_urgent(first) else []
        for job in victims[-1:] if "reclaim" in options else victims:
            if not job["spec"]["suspend"]:
                suspend(job, True)
        if first and "restless" in options:
            work(0.02)
        time.sleep(0.005 if first and "restless" in options else 0.02)


{"gangs": gangs, "queue": queue}[sys.argv[1]](*sys.argv[2:])
