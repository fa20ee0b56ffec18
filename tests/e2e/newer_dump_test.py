"""Imports what no simulated Kubernetes knows, and the snapshot of an etcd. KUBELOOP names the program."""
import gzip
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "tools"))
import suite  # noqa: E402

# As kubectl prints it, for the reader that skips what is not imported.
DUMP = """apiVersion: v1
items:
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      note: |
        futureText: no field
    name: a
  status:
    allocatable:
      cpu: "4"
      pods: "110"
    nodeInfo:
      kubeletVersion: v1.38.4+k3s1
- apiVersion: v1
  kind: Pod
  metadata:
    name: web
    namespace: shop
  spec:
    containers:
    - env:
      - name: A
        valueFrom:
          futureRef:
            name: hunter2
      image: nginx
      name: main
    futureNothing: null
    securityContext: {futureFlag: true}
- apiVersion: resource.k8s.io/v1
  kind: ResourceSlice
  metadata:
    name: gpus
  spec:
    devices:
    - capacity:
        memory:
          futurePolicy: {}
          value: 1Gi
      name: g0
      taints:
      - effect: NoSchedule
        key: broken
    driver: gpu.example.com
    nodeName: a
    pool:
      generation: 1
      name: a
      resourceSliceCount: 1
- apiVersion: scheduling.k8s.io/v1beta1
  kind: PodGroup
  metadata:
    name: rule
- apiVersion: v1
  kind: Secret
  metadata:
    name: known
kind: List
"""
NOT_UNDERSTOOD = ["not understood: " + part for part in (
    "Kubernetes v1.38, which nodes of the dump run; v1.37 is simulated",
    "the field Pod.spec.containers.env.valueFrom.futureRef",
    "the field Pod.spec.securityContext.futureFlag",
    "the field ResourceSlice.spec.devices.capacity.futurePolicy",
    "the kind PodGroup")]


def node(name, **spec):
    return {"kind": "Node", "metadata": {"name": name}, "spec": spec,
            "status": {"allocatable": {"cpu": "4", "pods": "110"}, "nodeInfo": {"kubeletVersion": "v1.35.9"}}}


def pod(name, **spec):
    return {"kind": "Pod", "metadata": {"name": name}, "spec": {"containers": [{"name": "c", "image": "i"}], **spec}}


class NewerDump(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def kubeloop(self, *words, code=0):
        done = subprocess.run([pathlib.Path(os.environ["KUBELOOP"]).resolve(), *words], cwd=self.folder, text=True,
                              env={**os.environ, "KUBELOOP_HOME": f"{self.folder}/state"}, capture_output=True,
                              timeout=120, check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done

    def imported(self, text, *options):
        """Returns the summary and the warnings."""
        (self.folder / "dump").write_text(text)
        done = self.kubeloop("import", "dump", "--out", "out", "--output", "json", *options)
        return json.loads(done.stdout), done.stderr

    def test_both_readers_name_what_they_do_not_understand(self):
        for text in DUMP, DUMP.replace("hunter2", "&anchor hunter2"):
            summary, warnings = self.imported(text)
            self.assertEqual(summary["notTested"], NOT_UNDERSTOOD)
            self.assertEqual(warnings.splitlines(), ["warning: " + gap for gap in NOT_UNDERSTOOD])

    def test_both_readers_name_what_a_chosen_version_lacks(self):
        for text in DUMP, DUMP.replace("hunter2", "&anchor hunter2"):
            _, warnings = self.imported(text, "--kubernetes-version", "1.35")
            self.assertIn("warning: not understood: the field ResourceSlice.spec.devices.taints", warnings)

    def test_verdicts_repeat_it(self):
        self.imported(DUMP)
        for words in ("sched", "record", "out/replay.yaml"), ("whatif", "out", "--add-nodes", "1", "--runs", "1"):
            done = self.kubeloop(*words, code=4 if words[0] == "whatif" else 0)
            self.assertIn(NOT_UNDERSTOOD[4], done.stdout + done.stderr)

    def test_refused_objects_are_named_and_left_out(self):
        service = {"kind": "Service", "metadata": {"name": "3d-viewer"}, "spec": {"selector": {"app": "viewer"}}}
        objects = [node("a"), node("b", taints=[{"key": "k", "effect": "Future"}]), pod("stays", nodeName="a"),
                   pod("follows", nodeName="b"), pod("empty", containers=[]), service]
        summary, warnings = self.imported(json.dumps(objects), "--redact")
        self.assertEqual(summary["imported"], {"Namespace": 1, "Node": 1, "Pod": 1})
        self.assertEqual(summary["leftOut"], {"Node (refused)": 1, "Pod (its node is missing)": 1, "Pod (refused)": 1,
                                              "Service (refused)": 1})
        for part in 'Node "b" is invalid', "spec.containers: Required", 'Service "3d-viewer" is invalid':
            self.assertIn(part, warnings)
        self.assertNotIn("not understood", warnings)
        self.assertIn("Service objects that are left out because kubeloop rejects their metadata.name (1)",
                      summary["notTested"])
        self.assertNotIn("viewer", (self.folder / "out/state.json").read_text())
        self.kubeloop("sched", "record", "out/replay.yaml")

    def test_zero_bytes_may_stand_in_logs_and_nowhere_else(self):
        first, second = (json.dumps({"kind": "Node", "metadata": {"name": name}}) + "\n" for name in ("one", "two"))
        log = "==== START logs for container c of pod a/b ====\nx\0y\n==== END logs for container c of pod a/b ====\n"
        for encoding in "utf-8", "utf-16":
            (self.folder / "dump").write_text(first + log + second, encoding=encoding)
            self.assertIn("2 Node", self.kubeloop("import", "dump", "--out", encoding).stderr)
            (self.folder / "dump").write_text(first + log + second.replace("two", "t\0o"), encoding=encoding)
            self.assertIn("dump:5: a zero byte", self.kubeloop("import", "dump", "--out", "o", code=1).stderr)

    def test_a_snapshot_of_etcd_gets_the_recipe(self):
        head = bytes.fromhex("0000000000000000 0400 0000 00000000 edda0ced 02000000 00100000")
        (self.folder / "plain.db").write_bytes(head)
        (self.folder / "packed.db.gz").write_bytes(gzip.compress(head))
        with (self.folder / "large.db").open("wb") as large:
            large.write(head)
            large.truncate(2 << 30)
        for name in "plain.db", "packed.db.gz", "large.db":
            self.assertIn("`kubeloop help high-availability`", self.kubeloop("import", name, "--out", "o", code=1).stderr)
        self.assertIn("Opening the snapshot of a real cluster", self.kubeloop("help", "high-availability").stdout)


if __name__ == "__main__":
    suite.main()
