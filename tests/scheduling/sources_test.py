"""Dumps, imports and contexts as the input of `whatif`, `sched` and `capacity`, and a running cluster that scales."""
import json
import os
import shutil
import subprocess
import unittest
import unittest.mock

from clusters import CHECKOUT, kubeloop, write_list
from small_cases import Case, main, node, pod
from whatif_test import deployment, running

from ports import free_port  # isort: skip


class Dumps(Case):
    def setUp(self):
        super().setUp()
        self.objects = [node("a"), node("b"), *running(deployment("web", 3, "1"), "a", "a", "b")]

    def test_capacity_of_a_stateful_set_in_a_dump_and_in_its_import(self):
        db = {**deployment("db", 1, "1"), "kind": "StatefulSet"}
        db["spec"]["template"]["spec"]["containers"][0]["volumeMounts"] = [{"name": "data", "mountPath": "/data"}]
        db["spec"]["volumeClaimTemplates"] = [
            {"metadata": {"name": "data"}, "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}]
        self.replay(self.objects)
        for source in (self.dump(self.objects), self.folder):
            answer = json.loads(kubeloop("capacity", self.write("db.json", db), "--dump", source, "-o", "json"))
            self.assertEqual(answer["fits"], 5)
            self.assertIn("PVC", answer["notes"][0])

    def test_the_metrics_of_a_placement(self):
        packing = self.config({"plugins": {"score": {"disabled": [{"name": "*"}], "enabled": [{"name": "NodeResourcesFit"}]}},
                               "pluginConfig": [{"name": "NodeResourcesFit", "args": {"scoringStrategy": {
                                   "type": "MostAllocated", "resources": [{"name": "cpu", "weight": 1}]}}}]})
        dump = self.dump([*self.objects, {**node("closed", zone="west"), "spec": {"unschedulable": True}}])
        outcomes = self.diff("--dump", dump, "--scheduler-config", packing, "--fail-if=same-node>+0", code=4)["outcomes"]
        names = ("same-node", "same-zone", "imbalance", "largest-cpu", "largest-memory")
        self.assertEqual([[outcomes[side][name] for name in names] for side in "ab"], [[2, 3, 12.5, 3, 16], [3, 3, 37.5, 4, 16]])

    def test_a_new_node_has_its_daemons(self):
        agent = {**deployment("agent", 0, "1"), "kind": "DaemonSet"}
        del agent["spec"]["replicas"]
        steps = [{"apply": agent}, {"sleep": "5s"}, {"apply": pod("job", "4")}, {"sleep": "5s"}, {"explain": {"pod": "job", "wouldFit": True}}]
        answer = kubeloop("run", "--time=virtual", self.scenario({"nodes": 1}, *steps))
        self.assertIn("lower the pod's request", answer)
        self.assertNotRegex(answer, "add a node like|delete pod agent|evicts")

    def test_the_shards_of_a_sweep_have_each_seed_once(self):
        failing = self.scenario({"nodes": 1}, {"assert": {"objects": "nodes", "count": 2}})
        seeds = [[one["seed"] for one in json.loads(kubeloop("run", failing, "--seeds=5", "--seed=11", f"--shard={index}/2", "-o", "json",
                                                             codes=(4,)))["failures"]] for index in (1, 2)]
        self.assertEqual(seeds, [[11, 13, 15], [12, 14]])
        for words in (["--shard=1/2"], ["--seeds=2", "--shard=0/2"], ["--seeds=2", "--shard=3/2"]):
            self.assertIn("--shard", kubeloop("run", failing, *words, codes=(2,)))


@unittest.skipUnless(shutil.which("kubectl"), "needs kubectl")
class RunningCluster(Case):
    def up(self, cluster):
        self.enterContext(unittest.mock.patch.dict(os.environ, KUBELOOP_HOME=str(self.folder / "home"), KUBECONFIG=str(self.folder / "config")))
        kubeloop("up", "--cluster-config", self.write("cluster.json", cluster), "--port", free_port())
        self.addCleanup(kubeloop, "down")

    def kubectl(self, *words):
        return subprocess.run(["kubectl", f"--kubeconfig={self.folder / 'config'}", *words], check=True, stdout=subprocess.PIPE, text=True).stdout

    def add_web(self):
        self.kubectl("create", "-f", write_list(self.folder / "web.json", [deployment("web", 2, "3")]))
        self.kubectl("rollout", "status", "deployment/web", "--timeout=120s")

    def test_it_scales_and_its_context_is_only_read(self):
        self.up({"nodePools": [{"name": "pool", "min": 1, "max": 3, "bootTime": "1s"}]})
        self.add_web()
        context, before = self.kubectl("config", "current-context").strip(), self.kubectl("get", "nodes,pods", "-o", "name")
        kubeloop("whatif", "--context", context, "--remove-node=pool-1", "--runs=1", codes=(4,))
        kubeloop("whatif", "--context", context, "--remove-node=pool-1", "--runs=1", "--autoscale")
        self.assertIn("2 more pods", kubeloop("capacity", self.write("small.json", pod("small")), "--context", context))
        self.assertEqual(len(self.recorded("--context", context)), 2)
        self.assertEqual(self.kubectl("get", "nodes,pods", "-o", "name"), before)
        self.assertIn("nowhere", kubeloop("whatif", "--context=nowhere", "--each-node", codes=(1,)))

    def test_the_released_form_of_the_pools_still_scales(self):
        self.up({"nodePools": [{"name": "pool", "max": 1}]})
        kubeloop("stop")
        path = self.folder / "home/kubeloop/cluster.json"
        record = json.loads(path.read_text())
        record["flags"]["scheduler"] = ["--node-pools=" + (CHECKOUT / "tests/released/node-pools-1.json").read_text().strip()]
        path.write_text(json.dumps(record))
        kubeloop("up")
        self.add_web()
        self.assertEqual(len(self.kubectl("get", "nodes", "-l", "disk=ssd", "-o", "name").split()), 2)


if __name__ == "__main__":
    main()
