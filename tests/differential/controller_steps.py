"""What users, nodes and pods do in tests/differential/controllers. A step returns the API server's answer, if any."""
import datetime
import json
import time

from controller_facts import NUDGE, summary_of
from controller_kubelets import timestamp

NAME = "web"
OUT_OF_SERVICE = {"key": "node.kubernetes.io/out-of-service", "effect": "NoExecute"}
POD_COLLECTOR_PERIOD, NODE_QUARANTINE, NODE_GRACE = 20, 40, 35  # seconds; only the last has a flag
ZONE_OFFSETS = {None: 0, "Asia/Tokyo": 540, "Asia/Kolkata": 330, "America/Lima": -300}  # minutes, all year


def create(room, kind, spec, name=NAME, **metadata):
    spec = json.loads(json.dumps(spec).replace("{room}", room.name))
    answer = room.send("POST", kind, "", {"metadata": {"name": name, **metadata}, **({"spec": spec} if spec else {})})
    assert answer[0] in (201, 409), answer
    return answer


def change(room, kind, spec):
    return room.send("PATCH", kind, NAME, {"spec": spec}, "merge-patch+json")


def annotate(room, kind, key, value):
    return room.send("PATCH", kind, NAME, {"metadata": {"annotations": {key: value}}})


def set_image(room, kind, image):
    containers = [{"name": "main", "image": image}]
    return room.send("PATCH", kind, NAME, {"spec": {"template": {"spec": {"containers": containers}}}})


def delete(room, kind, propagation, name=NAME):
    return room.send("DELETE", kind, name, {"propagationPolicy": propagation})


def nudge(room, kind):
    for item in room.all(kind):
        room.send("PATCH", kind, item["metadata"]["name"], {"metadata": {"labels": {NUDGE: str(time.time_ns())}}})


def heal(room):
    room.kubelets.unready.clear()
    room.kubelets.hanging.clear()


def to_pod(room, what, choice, exit_code=137):
    kubelets = room.kubelets
    pods = sorted((pod for pod in kubelets.live_pods() if pod["spec"].get("nodeName") in kubelets.running),
                  key=lambda pod: (summary_of(room, pod), room.births[pod["metadata"]["uid"]]))
    if not pods:
        return None
    pod = pods[choice % len(pods)]
    name, uid = pod["metadata"]["name"], pod["metadata"]["uid"]
    if what == "fail its probe":
        return kubelets.unready.add(uid)
    if what == "exit" and exit_code and pod["spec"]["restartPolicy"] == "OnFailure":
        return kubelets.report(pod, "Running", True, {"running": {"startedAt": timestamp()}}, new_restarts=1)
    if what == "exit":
        return kubelets.end(pod, exit_code)
    if what in ("release", "reclaim", "hide metrics"):
        labels = {"release": {"app": None}, "reclaim": {"app": NAME}, "hide metrics": {"unmeasured": "yes"}}[what]
        return room.send("PATCH", "Pod", name, {"metadata": {"labels": labels}})
    if pod["spec"]["restartPolicy"] != "Always":  # a Job may count it as failed as soon as it is deleted
        kubelets.end(pod, 143, phase="Running")
    if what == "delete, and it hangs":
        kubelets.hanging.add(uid)
    if what == "evict":
        return room.send("POST", "Pod", f"{name}/eviction", {"metadata": {"name": name}})
    return room.send("DELETE", "Pod", name)


def add_node(room, letter):
    return room.kubelets.register(f"{room.name}-{letter}")


def change_node(room, letter, **parts):
    return room.send("PATCH", "Node", f"{room.name}-{letter}", parts, "merge-patch+json")


def report_node(room, letter, condition, status):
    return room.kubelets.report_node(f"{room.name}-{letter}", {"Ready": "True", condition: status})


def set_taint(room, letter, taint, is_set):
    """Keeps the node's other taints."""
    if node := room.objects["Node"].get(f"{room.name}-{letter}"):
        taints = [one for one in node["spec"].get("taints", []) if one["key"] != taint["key"]]
        return change_node(room, letter, spec={"taints": taints + [taint] * is_set})
    return None


def silence_node(room, letter):
    room.kubelets.running.discard(f"{room.name}-{letter}")
    time.sleep(NODE_GRACE + 1)


def put_out_of_service(room, letter):
    silence_node(room, letter)
    time.sleep(3)
    set_taint(room, letter, OUT_OF_SERVICE, True)
    time.sleep(POD_COLLECTOR_PERIOD + 3)
    return set_taint(room, letter, OUT_OF_SERVICE, False)


def delete_node(room, letter):
    room.kubelets.running.discard(f"{room.name}-{letter}")
    answer = room.send("DELETE", "Node", f"{room.name}-{letter}")
    time.sleep(NODE_QUARANTINE + 2 * POD_COLLECTOR_PERIOD + 1)
    return answer


def set_load(room, each, shared):
    room.load = {"each": each, "shared": shared}


def set_last_schedule(room, minute):
    """`minute` counts from 1970. Going back makes times of the past due."""
    last = datetime.datetime.fromtimestamp(60 * minute, datetime.UTC).strftime("%Y-%m-%dT%H:%M:%SZ")
    return room.send("PATCH", "CronJob", f"{NAME}/status", {"status": {"lastScheduleTime": last}})


def schedule_daily(room, minute, zone):
    """Kubernetes does not look for missed times when only the schedule changes, so the CronJob gets a nudge."""
    hour, rest = divmod(minute + ZONE_OFFSETS[zone], 60)
    answer = change(room, "CronJob", {"schedule": f"{rest} {hour % 24} * * *", "timeZone": zone})
    nudge(room, "CronJob")
    time.sleep(max(0, 60 * minute - time.time()))
    return answer


def run_by_hand(room, name):
    """As `kubectl create job --from`."""
    if cron_job := room.objects["CronJob"].get(NAME):
        owner = {"apiVersion": "batch/v1", "kind": "CronJob", "name": NAME, "uid": cron_job["metadata"]["uid"],
                 "controller": True}
        return create(room, "Job", cron_job["spec"]["jobTemplate"]["spec"], name, ownerReferences=[owner],
                      annotations={"cronjob.kubernetes.io/instantiate": "manual"})
    return None


def delete_job(room, choice, propagation):
    names = sorted(room.objects["Job"])
    return delete(room, "Job", propagation, names[choice % len(names)]) if names else None
