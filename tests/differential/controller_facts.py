"""Says what tests/differential/controllers compares: a history's objects, without random names, times and uids."""
import collections
import json
import re

from controller_kubelets import condition_of, has_ended, image_of, is_deleted, restarts_of

NUDGE = "example.com/nudge"  # a label whose only purpose is to cause a sync
SUFFIX = re.compile(r"-[bcdfghjklmnpqrstvwxz2456789]{5}\b")
UID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
# The times for which Jobs are scheduled are no chance.
CLOCK_TIME = re.compile(r'(?<!lastScheduleTime": )(?<!scheduled-timestamp": )"\d{4}-\d\d-\d\dT[\d:]{8}Z"')
REVISION = re.compile(r'"resourceVersion": "\d+"')


def without_chance(room, text):
    for value, number in room.hashes.copy().items():
        text = text.replace(value, f"<{number}>")
    text = SUFFIX.sub("-*", UID.sub("<uid>", text))
    return REVISION.sub('"resourceVersion": ""', CLOCK_TIME.sub('"<time>"', text))


def summary_of(room, pod):
    """Pods with the same summary can stand for each other."""
    meta = pod["metadata"]
    words = [meta["name"], image_of(pod), pod["spec"].get("nodeName"), pod["status"]["phase"],
             "ready" * (condition_of(pod) == "True"), "deleted" * is_deleted(pod), "restarted " * restarts_of(pod),
             "orphan" * ("ownerReferences" not in meta), "unmeasured" * ("unmeasured" in meta["labels"]),
             "released" * ("app" not in meta["labels"])]
    return without_chance(room, " ".join(filter(None, words)))


def comparable(kind, item):
    meta, status = item["metadata"], dict(item.get("status", {}))
    if "observedGeneration" in status:
        status["observedGeneration"] = status["observedGeneration"] == meta["generation"]
    status["conditions"] = {one["type"]: one for one in status.get("conditions") or []}
    spec = dict(item.get("spec", {}))
    if kind == "Node":
        spec["taints"] = {f"{taint['key']}:{taint['effect']}": taint for taint in spec.get("taints", [])}
    if kind == "Pod":  # the kubelets write the rest
        status = {"conditions": status["conditions"], "has ended": has_ended(item)}
    return {"labels": {key: value for key, value in meta.get("labels", {}).items() if key != NUDGE},
            "annotations": meta.get("annotations", {}), "finalizers": sorted(meta.get("finalizers", [])),
            "owners": meta.get("ownerReferences", []), "deleted": is_deleted(item), "revision": item.get("revision"),
            "spec": spec, "status": status}


def facts_of(room):
    """Two clusters that differ under "objects" have parted for good."""
    objects, details = collections.Counter(), collections.defaultdict(list)
    for kind in room.objects:
        for item in room.all(kind):
            name = summary_of(room, item) if kind == "Pod" else without_chance(room, item["metadata"]["name"])
            objects[f"{kind} {name}"] += 1
            details[f"{kind} {name}"].append(without_chance(room, json.dumps(comparable(kind, item), sort_keys=True)))
    return {"objects": dict(objects), "events": dict.fromkeys(room.events.copy(), True),
            "on the way": {"most pods": room.most_pods, "fewest ready": room.fewest_ready},
            "pods created": len(room.births),
            **{name: [json.loads(text) for text in sorted(texts)] for name, texts in details.items()}}
