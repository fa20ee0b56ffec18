"""The node autoscaler: beside what Cluster Autoscaler did (record_autoscaler.py), in `whatif`, and in scenarios."""
import collections
import json

from availability_test import cron_job, service
from clusters import CHECKOUT, kubeloop, thing
from small_cases import Case, main, node, owned, pod, sample_of
from whatif_test import Asking, budget, deployment, pod_spec, running

RECORDED = [json.loads(line) for line in (CHECKOUT / "tests/golden/autoscaler.jsonl").read_text().splitlines()]
GROUP = "cloud.google.com/gke-nodepool"


class BesideClusterAutoscaler(Case):
    def test_it_adds_the_same_nodes_and_places_no_pod_that_stays_pending_there(self):
        sample, same = sample_of(RECORDED, 4), 0
        for one in sample:
            # One after the other, as they were created there: it decides which pods get the first node.
            steps = [step for manifest in one["cluster"] + one["workloads"] for step in ({"apply": manifest}, {"sleep": "500ms"})]
            scenario = self.scenario({"kubernetesVersion": "1.36", "nodePools": one["pools"]}, *steps, {"sleep": "2m"})
            (run,) = json.loads(kubeloop("sched", "record", scenario))["runs"]
            added = collections.Counter(name.split("-")[0] for name, *_ in run["load"] if name != "base")
            pending = collections.Counter(entry["pod"].split("/")[1].split("-")[0] for entry in run["pods"] if not entry.get("node"))
            same += added == one["added"]
            if added != one["added"]:
                print("seed", one["seed"], "theirs", one["added"], "ours", dict(added))
            with self.subTest(one["seed"]):
                # No autoscaler acts for the pod of a DaemonSet. It is Pending if others were bound to its node first.
                self.assertLessEqual(collections.Counter({**one["pending"], "agent": 0}), pending)
        print(same, "of", len(sample), "cases have the same nodes")
        self.assertGreaterEqual(len(RECORDED), 50)
        self.assertGreaterEqual(same, 0.9 * len(sample))


class PoolsOfADump(Asking):
    def setUp(self):
        super().setUp()
        self.objects = [node("a"), node("b", zone="west"), *running(deployment("web", 2, "3"), "a", "b")]
        self.label(GROUP)

    def label(self, key):
        for one in self.objects[:2]:
            one["metadata"]["labels"][key] = "general"

    def pools(self, **pool):
        return f"--node-pools={self.write('pools.json', {'nodePools': [{'name': 'general', **pool}]})}"

    def test_an_autoscaler_that_is_not_simulated_comes_before_the_problems(self):
        for key, words in ((GROUP, "no autoscaler was simulated"), ("karpenter.sh/nodepool", "Karpenter")):
            self.label(key)
            self.assertIn(words, kubeloop("whatif", self.dump(self.objects), "--remove-node=a", "--runs=1", codes=(4,)).split("\n\n")[0])
        self.assertIn("Karpenter", self.ask("--remove-node=a", "--autoscale")[0]["autoscaler"]["notSimulated"])

    def test_the_answer_has_the_nodes_the_wait_and_the_cost(self):
        words = ["--remove-node=a", self.pools(max=3, bootTime="8m", price=0.25)]
        scaling = self.ask(*words)[0]["autoscaler"]
        self.assertEqual((len(scaling["added"]), scaling["costPerHour"]), (1, 0.25))
        self.assertTrue(480 < scaling["waitSeconds"] < 500, scaling)
        self.ask(*words, "--runs=1", "--fail-if=added-nodes>1", "--fail-if=cost>0.25")
        for limit in ("added-nodes>0", "wait>5m", "cost>0.2"):
            self.ask(*words, "--runs=1", "--fail-if", limit, code=4)

    def test_a_failed_zone_delivers_no_node_and_a_failed_node_counts(self):
        answer, _ = self.ask("--each-zone", "--autoscale")
        self.assertEqual({one["zone"]: [new["zone"] for new in one["autoscaler"]["added"]] for one in answer["each"]},
                         {"east": ["west"], "west": ["east"]})
        self.ask("--remove-zone=east", self.pools(max=2), code=4)

    def test_a_new_node_gets_the_static_pods_of_its_model(self):
        self.objects += [owned(pod(f"proxy-{name}", "500m", nodeName=name), "Node", "v1", name) for name in "ab"]
        for cpu, code in (("3500m", 0), ("3600m", 4)):
            self.apply(deployment("new", 1, cpu), "--autoscale", code=code)

    def test_added_nodes_fail_too_and_count_for_later_failures(self):
        single = deployment("api", 1, "2")
        pod_spec(single)["nodeSelector"] = {"topology.kubernetes.io/zone": "west"}
        for question in ("--remove-zone=west", "--each-zone", "--each-node"):
            self.apply(single, question, "--autoscale", "--fail-if=downtime[api]>0", code=4)
        for most, code in ((1, 4), (2, 0)):
            self.apply(single, "--each-node", "--autoscale", "--runs=1", f"--fail-if=added-nodes>{most}", code=code)

    def test_what_was_set_by_hand_on_one_node_is_not_copied(self):
        self.objects[1]["metadata"]["labels"]["topology.kubernetes.io/zone"] = "east"
        self.objects[0]["spec"] = {"taints": [{"key": "debug", "effect": "NoSchedule"}]}
        self.objects[0]["metadata"]["labels"]["role"] = "ingress"
        self.ask("--remove-node=b", "--autoscale")
        ingress = deployment("ingress", 1, "1")
        pod_spec(ingress)["nodeSelector"] = {"role": "ingress"}
        self.assertIn("didn't trigger scale-up: 1 node(s) didn't match", self.apply(ingress, "--autoscale", code=4)[0]["pods"][0]["why"])

    def test_the_node_of_a_cron_job_counts_unless_it_needed_one_before(self):
        self.apply(cron_job("backup", "2"), "--autoscale", "--fail-if=added-nodes>0", code=4)
        self.objects.append(cron_job("backup", "2"))
        self.apply(cron_job("backup", "2"), "--autoscale", "--fail-if=added-nodes>0")

    def test_a_pod_that_only_lacked_a_node_becomes_ready(self):
        waiting = running(deployment("api", 1, "3"), "")
        del waiting[-1]["spec"]["nodeName"]
        waiting[-1]["status"] = {"conditions": [{"type": "Ready", "status": "False"}]}
        self.objects += [*waiting, service("api")]
        self.apply(service("other", "api"), "--autoscale")

    def test_a_mistake_is_named(self):
        for pool, cause in (({"name": "genral", "max": 3}, "it has: general"), ({"count": 3}, '"max"'), ({"max": 3, "min": 4}, "min"),
                            ({"max": 3, "bootTime": "1h"}, "10m"), ({"price": 1}, '"max"')):
            self.assertIn(cause, kubeloop("whatif", self.dump(self.objects), "--remove-node=a", self.pools(**pool), codes=(1,)))
        self.assertIn("price", kubeloop("whatif", self.dump(self.objects), "--each-node", "--autoscale", "--fail-if=cost>1", codes=(1,)))


class ScaleDown(Case):
    """Each of two nodes has a small pod. The pod `movable` could join the other one, which keeps its node anyway."""

    def nodes_left(self, count, change=lambda template: None, *more, cpu="500m", minutes=12, **pool):
        movable = deployment("movable", 1, cpu)
        change(movable["spec"]["template"])
        objects = [pod("anchor", "100m", nodeName="pool-1"), movable, *more]
        kubeloop("run", "--time=virtual", self.scenario(
            {"nodePools": [{"name": "pool", "count": 2, "max": 2, **pool}]}, *({"apply": one} for one in objects), {"sleep": f"{minutes}m"},
            {"assert": {"objects": "nodes", "count": count}}, {"assert": {"objects": "pods", "condition": "Ready", "count": 2}}))

    def test_an_underused_node_goes_after_ten_minutes(self):
        self.nodes_left(2, minutes=9)
        self.nodes_left(1)
        self.nodes_left(2, cpu="2")
        self.nodes_left(2, min=2)

    def test_what_keeps_a_node(self):
        def scratch(template):
            template["spec"]["volumes"] = [{"name": "scratch", "emptyDir": {}}]

        def safe(word):
            return lambda template: template["metadata"].update(annotations={"cluster-autoscaler.kubernetes.io/safe-to-evict": word})
        self.nodes_left(2, scratch)
        self.nodes_left(1, lambda template: (scratch(template), safe("true")(template)))
        self.nodes_left(2, safe("false"))
        self.nodes_left(2, lambda template: None, budget("movable", "movable", minAvailable=1))
        self.nodes_left(2, lambda template: template["spec"].update(nodeSelector={"kubernetes.io/hostname": "pool-2"}))


class Story(Case):
    def test_it_tells_why_a_node_comes_and_why_none_does(self):
        tainted = deployment("picky", 1, "1")
        pod_spec(tainted)["nodeSelector"] = {"disk": "ssd"}
        cluster = {"nodePools": [{"name": "small", "max": 3}, {"name": "large", "max": 3, "capacity": {"cpu": 64}}]}
        steps = [{"apply": one} for one in (deployment("web", 1, "3"), tainted)]
        story = " ".join(kubeloop("run", "--time=virtual", self.scenario(cluster, *steps, {"sleep": "3m"})).split())
        self.assertRegex(story, "1 Pending pod fits on 1 new node of the pool small.*would stay unused in large")
        self.assertRegex(story, r"adds no node for picky-\S+ pod didn't trigger scale-up: 2 node\(s\) didn't match")

    def test_a_priority_class_below_the_cutoff_gets_no_node(self):
        for value, nodes in ((-10, 1), (-11, 0)):
            filler = deployment("filler", 1, "1")
            pod_spec(filler)["priorityClassName"] = "low"
            objects = [thing("scheduling.k8s.io/v1", "PriorityClass", "low", value=value), filler]
            kubeloop("run", "--time=virtual", self.scenario({"nodePools": [{"name": "pool", "max": 1}]}, *({"apply": one} for one in objects),
                                                            {"sleep": "3m"}, {"assert": {"objects": "nodes", "count": nodes}}))


if __name__ == "__main__":
    main()
