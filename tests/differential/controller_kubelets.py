"""Plays the scheduler and the kubelets for one history of tests/differential/controllers, and leaves nothing to chance.

A pod with the image app:missing stays Pending, and one with app:unready runs but never becomes ready.
"""
import collections
import datetime

ZONE, JOB_INDEX = "topology.kubernetes.io/zone", "batch.kubernetes.io/job-completion-index"
LONGER_THAN_ANY_BACK_OFF = 900  # seconds


def timestamp(seconds_ago=0, precision="seconds"):
    time = datetime.datetime.now(datetime.UTC) - datetime.timedelta(seconds=seconds_ago)
    return time.isoformat(timespec=precision).replace("+00:00", "Z")


def condition_of(item, wanted="Ready"):
    return next((one["status"] for one in item["status"].get("conditions", []) if one["type"] == wanted), None)


def is_deleted(item):
    return "deletionTimestamp" in item["metadata"]


def has_ended(pod):
    return pod["status"]["phase"] in ("Succeeded", "Failed")


def image_of(pod):
    return pod["spec"]["containers"][0]["image"]


def restarts_of(pod):
    return sum(one["restartCount"] for one in pod["status"].get("containerStatuses", []))


def fits(pod, node):
    """A toleration that ends does not count: the pod would be evicted and replaced there forever."""
    spec, meta = pod["spec"], node["metadata"]
    required = spec.get("affinity", {}).get("nodeAffinity", {}).get("requiredDuringSchedulingIgnoredDuringExecution")
    if required and meta["name"] not in required["nodeSelectorTerms"][0]["matchFields"][0]["values"]:
        return False
    return spec["nodeSelector"].items() <= meta["labels"].items() and all(
        any(one["key"] == taint["key"] and one.get("effect") in (None, taint["effect"]) and "tolerationSeconds" not in one
            for one in spec["tolerations"])
        for taint in node["spec"].get("taints", []))


class Kubelets:
    def __init__(self, room):
        self.room = room
        self.running = set()  # names of nodes
        self.unready, self.hanging = set(), set()  # uids of pods that fail their probe, and of those that do not stop

    def live_pods(self):
        return [pod for pod in self.room.all("Pod") if not is_deleted(pod) and not has_ended(pod)]

    def count_pods(self):
        """Those that live, and of these the ready ones."""
        pods = self.live_pods()
        return len(pods), sum(condition_of(pod) == "True" for pod in pods)

    def register(self, name):
        node = {"metadata": {"name": name, "labels": {ZONE: self.room.name}}}
        self.room.send("POST", "Node", "", node)
        return self.report_node(name, {"Ready": "True", "MemoryPressure": "False", "DiskPressure": "False"})

    def report_node(self, name, statuses):
        self.running.add(name)
        conditions = [{"type": kind, "status": status, "reason": "Reported", "message": None,
                       "lastHeartbeatTime": timestamp(), "lastTransitionTime": timestamp()}
                      for kind, status in statuses.items()]
        return self.room.send("PATCH", "Node", f"{name}/status", {"status": {"conditions": conditions}})

    def serve(self):
        pods = sorted(self.room.all("Pod"), key=lambda pod: (image_of(pod), pod["metadata"]["name"]))
        crowds = collections.Counter((pod["metadata"].get("generateName"), pod["spec"].get("nodeName"))
                                     for pod in self.live_pods())
        for pod in pods:
            node = pod["spec"].get("nodeName")
            if not node and not is_deleted(pod) and not has_ended(pod):
                node = self.bind(pod, crowds)
            if node not in self.running:
                continue
            if is_deleted(pod):
                self.stop(pod)
            elif not has_ended(pod):
                self.run(pod)

    def bind(self, pod, crowds):
        """To the node with the fewest of its siblings."""
        meta = pod["metadata"]
        names = [node["metadata"]["name"] for node in self.room.all("Node") if fits(pod, node)]
        if not names:
            return None
        name = min(names, key=lambda name: (crowds[meta.get("generateName"), name], name))
        crowds[meta.get("generateName"), name] += 1
        binding = {"metadata": {"name": meta["name"], "uid": meta["uid"]}, "target": {"name": name}}
        self.room.send("POST", "Pod", meta["name"] + "/binding", binding)
        return name

    def run(self, pod):
        is_ready = image_of(pod) not in ("app:missing", "app:unready") and pod["metadata"]["uid"] not in self.unready
        if condition_of(pod) == str(is_ready):
            return
        if image_of(pod) == "app:missing":
            self.report(pod, "Pending", False, {"waiting": {"reason": "ImagePullBackOff"}})
        else:
            self.report(pod, "Running", is_ready, {"running": {"startedAt": timestamp()}})

    def stop(self, pod):
        meta = pod["metadata"]
        if meta["uid"] in self.hanging:
            return
        if not has_ended(pod):
            self.end(pod, 0 if pod["spec"]["restartPolicy"] == "Always" else 143)
        if meta["deletionGracePeriodSeconds"]:
            options = {"gracePeriodSeconds": 0, "preconditions": {"uid": meta["uid"]}}
            self.room.send("DELETE", "Pod", meta["name"], options)

    def end(self, pod, exit_code, phase=None):
        """The container's end is dated back, so that a Job does not wait before it replaces the pod."""
        state = {"terminated": {"exitCode": exit_code, "finishedAt": timestamp(LONGER_THAN_ANY_BACK_OFF)}}
        phase = phase or ("Failed" if exit_code else "Succeeded")
        return self.report(pod, phase, phase == "Running" and condition_of(pod) == "True", state)

    def report(self, pod, phase, is_ready, state, new_restarts=0):
        container = {"name": "main", "image": image_of(pod), "imageID": "", "ready": is_ready, "state": state,
                     "restartCount": restarts_of(pod) + new_restarts}
        status = {"phase": phase, "startTime": pod["status"].get("startTime", timestamp()),
                  "containerStatuses": [container]}
        if condition_of(pod) != str(is_ready):
            # A Job that shrinks deletes the pods that became ready last, and this breaks the tie among its indexes.
            since = timestamp(1000 * int(pod["metadata"].get("annotations", {}).get(JOB_INDEX, 0)))
            status["conditions"] = [{"type": "Ready", "status": str(is_ready), "lastTransitionTime": since}]
        change = {"metadata": {"uid": pod["metadata"]["uid"]}, "status": status}
        return self.room.send("PATCH", "Pod", pod["metadata"]["name"] + "/status", change)
