"""The base class of the tests of an archive: it unpacks a copy, and compares with what the release showed."""
import os
import pathlib
import re
import shutil
import tempfile
import time
import unittest

import certificates
from home import RELEASED_ROOT, Home, free_port, object_key, wait_until

HERE = pathlib.Path(__file__).resolve().parent
IMPOSSIBLE_PID = 5_000_000  # Linux counts up to 4,194,304
PORT = re.compile(r'(127\.0\.0\.1:|port=|"port": )([1-9]\d*)')
SERVED_AT = "kubeloop.dev/served-at"
WIDGETS = "/apis/example.com/v1/namespaces/shop/widgets"
# These are compared for equality. Other built-in kinds may gain default fields in a later release.
EXACT_KINDS = {"Widget", "Region", "ConfigMap", "Secret"}
# The kubelets and the controllers write these fields again when a cluster starts.
LIVE_FIELDS = {"Node": ["status"], "Pod": ["status"], "Deployment": ["status"], "ReplicaSet": ["status"],
               "DaemonSet": ["status"], "APIService": ["status"], "Endpoints": ["subsets"],
               "EndpointSlice": ["endpoints", "ports"]}
LIVE_ANNOTATIONS = [SERVED_AT, "endpoints.kubernetes.io/last-change-trigger-time"]
needs_etcd = unittest.skipUnless(shutil.which("etcd"), "there is no etcd (install etcd-server)")
needs_openssl = unittest.skipUnless(shutil.which("openssl"), "there is no openssl")


def differences(released, today, path=""):
    """Describes each value of `released` that `today` lacks or has changed. A map may have gained keys."""
    if isinstance(released, dict) and isinstance(today, dict):
        for key, value in released.items():
            yield from differences(value, today[key], f"{path}/{key}") if key in today else [f"{path}/{key} is missing"]
    elif isinstance(released, list) and isinstance(today, list) and len(released) == len(today):
        for index, value in enumerate(released):
            yield from differences(value, today[index], f"{path}/{index}")
    elif released != today:
        yield f"{path} was {released!r}, and is {today!r}"


def is_maintained(key, item):
    """Whether the control plane updates the object to match its version, port or certificates."""
    metadata = item["metadata"]
    return (any("autoupdate" in name for name in metadata.get("annotations", {}))
            or key == "Service/default/kubernetes"
            or key.endswith(("/kube-root-ca.crt", "/extension-apiserver-authentication", "/cluster-info")))


def stored_content(objects):
    """Reduces `objects` to what a restart must not change, and returns them."""
    for key, item in objects.items():
        metadata = item["metadata"]
        del metadata["resourceVersion"]
        if is_maintained(key, item):
            objects[key] = {"metadata": {"uid": metadata["uid"]}}
        elif live_fields := LIVE_FIELDS.get(key.split("/")[0]):
            for field in live_fields:
                item.pop(field, None)
            for field in ("managedFields", "generation"):
                metadata.pop(field, None)
            metadata["annotations"] = {name: value for name, value in metadata.get("annotations", {}).items()
                                       if name not in LIVE_ANNOTATIONS}
    return objects


class Released(unittest.TestCase):
    archive: str  # the name of a file in this directory
    cluster_directories = "state/*"
    maxDiff = None

    def unpack(self, *members):
        """Unpacks those members, so that nothing in them names a directory, port or process of somebody else."""
        root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.home = Home(root)
        archive = pathlib.Path(os.environ.get("RELEASED_ARCHIVE", HERE / self.archive)).resolve()
        self.home.run("tar", "--no-same-owner", "-xzf", archive, "--wildcards", "./expected", "./keys.json",
                      *(f"./{member}" for member in members))
        if any(root.glob(f"{self.cluster_directories}/cluster.json")):
            self.skip_if_clock_is_early()
        (root / "bin").symlink_to(pathlib.Path(os.environ["KUBELOOP"]).resolve().parent)
        records = [f"{self.cluster_directories}/{name}.json*" for name in ("attempt", "cluster", "daemons")]
        for pattern in ("state/exam.json", *records):
            for path in root.glob(pattern):
                text = path.read_text().replace(RELEASED_ROOT, str(root))
                path.write_text(re.sub(r'"pid": [1-9]\d*', f'"pid": {IMPOSSIBLE_PID}', text))
        self.renewed = {}
        for record in root.glob(f"{self.cluster_directories}/cluster.json"):
            self.renewed |= certificates.renew(record.parent)
        self.move_ports()
        self.addCleanup(self.home.remove_clusters)
        return self.home

    def skip_if_clock_is_early(self):
        if time.time() < max(path.stat().st_mtime for path in self.home.root.glob("expected/*")):
            self.skipTest("the clock is earlier than the archive, and pods do not start before their recorded start")

    def move_ports(self):
        patterns = ("cluster.json*", "daemons.json", "kubeconfig", "credentials/*.conf", "data/etcd-peers")
        texts = {path: path.read_text() for pattern in patterns
                 for path in self.home.root.glob(f"{self.cluster_directories}/{pattern}")}
        old = {port for text in texts.values() for _, port in PORT.findall(text)}
        new = {port: free_port() for port in old}
        for path, text in texts.items():
            path.write_text(PORT.sub(lambda match: f"{match[1]}{new[match[2]]}", text))

    def assert_kept(self, released, today):
        self.assertTrue(released)
        found = list(differences(released, today))
        if found:
            self.fail("\n".join(found))

    def assert_objects(self, cluster, listing=None):
        released = stored_content(self.home.read(f"expected/{listing or cluster}.json"))
        today = stored_content(self.home.objects(cluster))
        self.assert_kept(released, today)
        for key in released:
            if key.split("/")[0] in EXACT_KINDS:
                self.assertEqual(today[key], released[key], key)
        self.assertEqual([key for key in today.keys() - released.keys() if "/shop/" in key], [])

    def assert_shop(self, cluster, listing=None):
        """The objects of shop.yaml are there, and its CRDs still default, validate and convert."""
        self.assert_objects(cluster, listing)
        widget = {"apiVersion": "example.com/v1", "kind": "Widget", "metadata": {"name": "new"}}
        refusal = self.home.request(cluster, WIDGETS, {**widget, "spec": {"size": 0}})
        self.assertIn("the size must be positive", refusal["message"])
        created = self.home.request(cluster, WIDGETS, {**widget, "spec": {"size": 1}})
        self.assertEqual(created["spec"], {"size": 1, "colour": "green"})
        region = self.home.request(cluster, "/apis/example.com/v1beta1/regions/north")
        self.assertEqual(region["spec"], {"zones": ["a", "b"]})

    def wait_for_kubelets(self, cluster):
        port = self.home.read(f"state/{cluster}/cluster.json")["daemons"]["kubelet-sim"]["port"]
        wait_until("the kubelets have reported", lambda: all(
            node["metadata"]["annotations"][SERVED_AT] == f"127.0.0.1:{port}"
            for node in self.home.request(cluster, "/api/v1/nodes")["items"]))

    def wait_for_pods(self, cluster, namespace):
        """Waits until as many pods are Ready as the release had."""
        self.wait_for_kubelets(cluster)
        count = sum(key.startswith(f"Pod/{namespace}/") for key in self.home.read(f"expected/{cluster}.json"))
        check = {"name": "ready", "objects": "pods", "namespace": namespace, "condition": "Ready", "count": count}
        self.home.write("checks.yaml", {"apiVersion": "kubeloop.dev/v1", "kind": "Checks",
                                        "metadata": {"name": "released"}, "spec": {"checks": [check]}})
        self.home.kubeloop("check", "checks.yaml", "--name", cluster, "--watch")

    def resume(self, cluster, directory_format):
        home = self.unpack(f"state/{cluster}")
        self.assertEqual(home.read(f"state/{cluster}/cluster.json")["format"], directory_format)
        home.kubeloop("up", "--name", cluster)
        self.assert_shop(cluster)
        self.wait_for_pods(cluster, "shop")
        return home

    def upgrade(self, cluster, minors=("37",)):
        for minor in minors:
            self.home.kubeloop("up", "--name", cluster, "--kubernetes-version", f"1.{minor}")
            self.assertEqual(self.home.request(cluster, "/version")["emulationMinor"], minor)
            self.assertEqual(self.home.read(f"state/{cluster}/cluster.json")["format"], 4)
            wait_until("the kubelets report it", lambda minor=minor: all(
                node["status"]["nodeInfo"]["kubeletVersion"].startswith(f"v1.{minor}.0")
                for node in self.home.request(cluster, "/api/v1/nodes")["items"]))

    def assert_objects_beside_kubeadm(self, cluster):
        """`kubeadm upgrade` replaces the pods of kube-system, and changes what they are made from."""
        released = stored_content(self.home.read(f"expected/{cluster}.json"))
        for key, item in list(released.items()):
            if key.startswith("Pod/kube-system/"):
                del released[key]
            elif "/kube-system/" in key:
                released[key] = {"metadata": {"uid": item["metadata"]["uid"]}}
        self.assert_kept(released, stored_content(self.home.objects(cluster)))

    def assert_node_files(self, cluster, listing):
        for node, files in self.home.read(f"expected/{listing}.json").items():
            for file in files.values():
                content = file["content"].encode("latin-1")
                file["content"] = certificates.replace(content, self.renewed).decode("latin-1")
            self.assert_kept(files, self.home.node_files(cluster, node))

    def assert_import(self, state_format):
        home = self.unpack("imported")
        self.assertEqual(home.read("imported/state.json")["format"], state_format)
        home.create_cluster("imported", "--cluster-config=imported/cluster.yaml")
        listing = home.read("expected/imported.json")
        keys = [object_key(item["kind"], item["metadata"]) for item in home.read("imported/state.json")["items"]]
        self.assertEqual({key for key in listing if key.startswith(("Pod/", "Node/", "Widget/"))} - set(keys), set())
        released = stored_content({key: listing[key] for key in keys})
        for item in released.values():  # UIDs and times are assigned when the cluster is created
            metadata = item["metadata"]
            item["metadata"] = {field: metadata[field] for field in ("labels", "annotations") if field in metadata}
            item.get("status", {}).pop("conditions", None)
        self.assert_kept(released, stored_content(home.objects("imported")))

    def assert_recording(self, recording_format):
        home = self.unpack("imported", "recording.json")
        self.assertEqual(home.read("recording.json")["format"], recording_format)
        diff = home.kubeloop_json("sched", "diff", "recording.json", "imported/replay.yaml", "--lockstep")
        self.assert_kept({"differs": False, "runs": [{"scenario": "imported-replay", "pods": 4, "changed": []}]}, diff)
        home.kubeloop("sched", "record", "imported/replay.yaml", "--out", "today.json")
        released, today = home.read("recording.json")["runs"], home.read("today.json")["runs"]
        # These are sentences for people, and there are more of them now. They still name each plugin that they did.
        for plugin in re.findall(r"(?:[A-Z][a-z]+){2,}", " ".join(released[0].pop("notTested", []))):
            self.assertIn(plugin, " ".join(today[0]["notTested"]))
        # Nothing in this cluster could change these metrics, so they are no longer measured.
        for metric in ("skew", "stranded-gpus", "wait"):
            self.assertEqual(released[0]["outcome"].pop(metric), 0)
        self.assertEqual(released[0]["outcome"].pop("same-zone", 0), 0)  # the oldest recordings lack it
        self.assert_kept(released, today)

    def assert_same_grade(self, released_file, today):
        released = self.home.read(released_file)
        self.assertTrue(0 < released["percent"] < 100)
        for field in ("format", "finished", "seconds", "checksum"):
            del released[field]
        released.pop("release", None)
        for task in released["tasks"]:
            for check in task["checks"]:
                check["detail"] = check["detail"].replace(RELEASED_ROOT, str(self.home.root))
        self.assert_kept(released, today)

    def resume_exam(self):
        """Moves the start of the exam to the present, and compares its status."""
        home = self.home
        exam = home.read("state/exam.json")
        elapsed = int(time.time()) - exam["started"]
        home.write("state/exam.json", {**exam, "started": exam["started"] + elapsed, "ends": exam["ends"] + elapsed})
        released, today = home.read("expected/exam-status.json"), home.kubeloop_json("exam", "status")
        self.assertAlmostEqual(released.pop("secondsLeft"), today["secondsLeft"], delta=120)
        self.assert_kept(released, today)
