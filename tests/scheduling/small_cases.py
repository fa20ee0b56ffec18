"""Objects of a few words, and a test case with a folder in which to import them."""
import json
import pathlib
import sys
import tempfile
import unittest

import clusters
from clusters import kubeloop, thing

sys.path.insert(0, str(clusters.CHECKOUT / "tests/tools"))
from suite import IS_THOROUGH, main, sample_of  # noqa: E402

__all__ = ["IS_THOROUGH", "Case", "main", "node", "owned", "passing", "pod", "sample_of"]


def node(name, cpu="4", zone="east", **more):
    room = {"cpu": cpu, "memory": "16Gi", "pods": "110", **more}
    return thing("v1", "Node", name, labels={clusters.HOST: name, clusters.ZONE: zone},
                 status={"capacity": room, "allocatable": room})


def pod(name, cpu="1", second=0, **spec):
    container = {"name": "main", "image": "nginx", "resources": {"requests": {"cpu": cpu}}}
    made = thing("v1", "Pod", name, "default", {"app": name.split("-")[0]}, spec={"containers": [container], **spec})
    made["metadata"]["creationTimestamp"] = f"2026-03-01T10:{second // 60:02}:{second % 60:02}Z"
    return made


def owned(one, kind="Job", version="batch/v1", name="owner"):
    one["metadata"]["ownerReferences"] = [
        {"apiVersion": version, "kind": kind, "name": name, "uid": "1", "controller": True}]
    return one


def passing(one, leaves):
    """As an imported watch has the pod: it arrives when it is created, and leaves at that time of the day."""
    one["metadata"]["annotations"] = {"kubeloop.dev/arrives": one["metadata"]["creationTimestamp"],
                                      "kubeloop.dev/leaves": f"2026-03-01T{leaves}:00Z"}
    return one


class Case(unittest.TestCase):
    maxDiff = None

    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def write(self, name, content):
        (self.folder / name).write_text(content if isinstance(content, str) else json.dumps(content))
        return self.folder / name

    def dump(self, objects):
        return clusters.write_list(self.folder / "dump.json", objects)

    def replay(self, objects, *options):
        kubeloop("import", self.dump(objects), "--out", self.folder, *options)
        return self.folder / "replay.yaml"

    def config(self, *profiles):
        return self.write("config.yaml", {"apiVersion": "kubescheduler.config.k8s.io/v1",
                                          "kind": "KubeSchedulerConfiguration", "profiles": profiles})

    def scenario(self, cluster, *steps):
        spec = {"cluster": cluster, "steps": steps}
        return self.write("scenario.yaml", thing("kubeloop.dev/v1", "Scenario", "case", spec=spec))

    def recordings(self, *words):
        """For each scenario among the words, the entries of its recording by the pods' names."""
        runs = json.loads(kubeloop("sched", "record", *words, "--runs=1"))["runs"]
        return [{entry["pod"].split("/")[1]: entry for entry in run["pods"]} for run in runs]

    def recorded(self, *words):
        return self.recordings(*words)[0]

    def nodes(self, *words):
        return {name: entry.get("node") for name, entry in self.recorded(*words).items()}

    def diff(self, *words, code=0):
        return json.loads(kubeloop("sched", "diff", *words, "-o", "json", codes=(code,)))["runs"][0]
