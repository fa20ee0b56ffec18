"""Tests that `kubeloop explain`, `kubeloop flow` and the web UI show the decisions that hold in a running cluster."""
import json
import os
import pathlib
import re
import signal
import subprocess
import sys
import tempfile
import unittest
import urllib.request

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path += [str(TESTS / "released"), str(TESTS / "tools")]
import suite  # noqa: E402
from home import Home, wait_until  # noqa: E402

CLAIMS = "/api/v1/namespaces/default/persistentvolumeclaims"


class DecisionsTest(unittest.TestCase):
    def setUp(self):
        root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (root / "bin").symlink_to(pathlib.Path(os.environ["KUBELOOP"]).resolve().parent)
        self.home = Home(root)
        self.addCleanup(self.home.remove_clusters)
        self.home.create_cluster("kubeloop", "--nodes=1")
        self.create_volume("disk", "1Gi")
        self.home.request("kubeloop", CLAIMS, {"metadata": {"name": "data"}, "spec": {
            "storageClassName": "", "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "5Gi"}}}})
        wait_until("the binder has ruled out the PV", lambda: "does not fit" in self.told("explain", "pvc/data"))

    def create_volume(self, name, size):
        self.home.request("kubeloop", "/api/v1/persistentvolumes", {"metadata": {"name": name}, "spec": {
            "accessModes": ["ReadWriteOnce"], "capacity": {"storage": size}, "hostPath": {"path": "/data"}}})

    def told(self, *words, code=0):
        return " ".join(self.home.kubeloop(*words, code=code).split())

    def decisions(self, name="pvc/data"):
        return self.home.kubeloop_json("explain", name)["decisions"]

    def kill(self, daemon):
        os.kill(self.home.read("state/kubeloop/cluster.json")["daemons"][daemon]["pid"], signal.SIGKILL)
        wait_until("it has ended", lambda: "degraded" in self.told("list"))

    def test_each_reader_has_the_decision_with_its_fields(self):
        text = self.told("explain", "pvc/data")
        self.assertIn("field: spec.resources.requests.storage of PersistentVolumeClaim data", text)
        self.assertRegex(text, r"leaves: .* since: .* field: spec.capacity\[storage\] of the \w+ disk is 1Gi")
        [decision] = self.decisions()
        self.assertIn({"object": "persistentvolumes/disk", "path": "spec.capacity[storage]", "value": "1Gi"},
                      decision["fields"])
        self.assertEqual([one["outcome"] for one in self.decisions("pv/disk")], ["settled"])
        self.assertIn("No component has recorded a decision", self.told("explain", "clusterrole/cluster-admin"))
        self.told("explain", "pv/absent", code=1)
        self.assertIn("finds no volume", self.told("flow", "--raw", "--object", "pvc/data"))
        with subprocess.Popen([self.home.root / "bin/kubeloop", "ui", "--no-browser"], env=self.home.environment,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as ui:
            try:
                url = next(filter(None, (re.search(r"(http://\S+/)\?(token=\S+)", line) for line in ui.stdout)))
                with urllib.request.urlopen(f"{url[1]}decisions?key={decision['subject']}&{url[2]}") as answer:
                    self.assertEqual(json.loads(json.load(answer)["text"]), [decision])
            finally:
                ui.terminate()

    def test_a_decision_about_some_taints_of_a_node_says_which(self):
        wait_until("it is decided", lambda: "changes no NoSchedule taint of node-1" in self.told("explain", "node/node-1"))
        self.assertNotIn("nothing to do", self.told("explain", "node/node-1"))

    def test_an_api_server_that_has_restarted_gets_them_again(self):
        before = self.decisions()[0]["since"]
        self.kill("apiserver")
        self.home.kubeloop("up")
        wait_until("the decision is back", self.decisions)
        self.assertLessEqual(self.decisions()[0]["since"], before)

    def test_the_decision_of_a_dead_controller_is_not_current(self):
        self.kill("controller-manager")
        wait_until("it is outdated", lambda: "OUTDATED" in self.told("explain", "pvc/data"))
        self.assertFalse(self.decisions()[0]["current"])
        self.create_volume("large", "5Gi")
        self.home.kubeloop("up")
        wait_until("only the new process speaks", lambda: [one["outcome"] for one in self.decisions()] == ["settled"])


if __name__ == "__main__":
    suite.main()
