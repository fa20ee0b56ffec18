"""`kubeloop whatif`."""
import json

from clusters import kubeloop, thing
from small_cases import Case, main, node, owned, pod


def deployment(name, replicas, cpu):
    labels = {"app": name}
    return thing("apps/v1", "Deployment", name, "default", spec={
        "replicas": replicas, "selector": {"matchLabels": labels},
        "template": {"metadata": {"labels": labels}, "spec": pod(name, cpu)["spec"]}})


class WhatIf(Case):
    def setUp(self):
        super().setUp()
        agents = [owned(pod(f"agent-{name}", "100m", nodeName=name), "DaemonSet", "apps/v1") for name in "abc"]
        self.objects = [node("a"), node("b"), node("c", zone="west"), *agents, owned(pod("web-1", "3", nodeName="a")),
                        owned(pod("web-2", "2", nodeName="b")), owned(pod("db", "1", nodeName="c"))]

    def ask(self, *words, code=0):
        answer = json.loads(kubeloop("whatif", self.dump(self.objects), *words, "-o", "json", codes=(code,)))
        self.assertEqual(answer["works"], code == 0)
        return answer, {one["pod"].split("/")[1]: one for one in answer["pods"]}

    def test_a_node_goes_and_only_its_pods_move(self):
        _, pods = self.ask("--remove-node", "c")
        self.assertEqual({name: one["to"] for name, one in pods.items()}, {"db": "b"})

    def test_a_zone_goes_and_a_pod_stays_pending_until_a_node_is_added(self):
        _, pods = self.ask("--remove-zone", "east", code=4)
        self.assertIn("1 Insufficient cpu", pods["web-1"]["why"])
        answer, pods = self.ask("--remove-zone", "east", "--add-nodes", "1:zone=west,cpu=8")
        self.assertEqual((answer["nodes"]["after"], pods["web-1"]["to"]), (2, "added-1"))

    def test_a_budget_objects(self):
        self.objects.append(thing("policy/v1", "PodDisruptionBudget", "db", "default",
                                  spec={"minAvailable": 1, "selector": {"matchLabels": {"app": "db"}}}))
        answer, _ = self.ask("--remove-node", "c", code=4)
        self.assertEqual(answer["budgets"], [{"budget": "default/db", "leaving": 1, "allowed": 0, "blocks": True}])

    def test_manifests_pass_admission_and_are_placed(self):
        _, pods = self.ask("--apply", self.write("new.yaml", deployment("new", 3, "1500m")), code=4)
        self.assertEqual(sorted(one["to"] or "" for one in pods.values()), ["", "b", "c"])
        self.objects.append(thing("v1", "ResourceQuota", "few", "default", spec={"hard": {"pods": "7"}}))
        answer, pods = self.ask("--apply", self.folder / "new.yaml", code=4)
        self.assertEqual(len(pods), 1)
        self.assertIn("exceeded quota", answer["refused"][0])

    def test_the_fewest_nodes(self):
        answer, pods = self.ask("--fewest-nodes")
        self.assertEqual((answer["nodes"]["after"], answer["nodes"]["notNeeded"], pods["db"]["to"]), (2, ["c"], "b"))

    def test_a_mistake_is_named(self):
        for words, cause in ((["--remove-node", "x"], 'no node "x"'), (["--remove-zone", "north"], "north"),
                             (["--add-nodes", "1:x"], '"x"'), (["--add-nodes", "many"], "many"), ([], "needs a change"),
                             (["--apply", self.write("bad.yaml", deployment("bad", -1, "1"))], "spec.replicas"),
                             (["--apply", self.write("big.yaml", deployment("big", 10**7, "1"))], "10000000 pods"),
                             (["--apply", self.write("kind.yaml", {**pod("p"), "kind": "pod"})], 'no kind "pod"'),
                             (["--apply", self.write("field.yaml", pod("p", afinity={}))], 'unknown field "spec.afinity"')):
            self.assertIn(cause, kubeloop("whatif", self.dump(self.objects), *words, codes=(1, 2)))


if __name__ == "__main__":
    main()
