"""Devices: the recorded decisions of kube-scheduler, and what `explain` and quotas say.

`devices_test.py --record COMMAND` records those decisions again.
"""
import gzip
import json
import sys

import clusters
from clusters import DRIVER, kubeloop, thing
from small_cases import Case, main, pod, sample_of

GOLDEN = clusters.CHECKOUT / "tests/golden/scheduler/devices.json.gz"
VERSION = "resource.k8s.io/v1"


class Recorded(Case):
    def decisions(self, seeds, *options):
        for seed in seeds:
            kubeloop("import", self.dump(clusters.device_cluster(seed)), "--out", self.folder / str(seed))
        return [{name: [entry.get("node"), entry.get("devices")] for name, entry in found.items()}
                for found in self.recordings(*(self.folder / f"{seed}/replay.yaml" for seed in seeds), *options)]

    def test_the_same_nodes_and_devices_as_kube_scheduler(self):
        cases = json.loads(gzip.decompress(GOLDEN.read_bytes()))
        self.assertEqual(len(cases), 200)
        seeds = sample_of(range(len(cases)), 5)
        for seed, found in zip(seeds, self.decisions(seeds), strict=True):
            self.assertEqual(found, cases[seed], f"seed {seed}")

    def test_a_redaction_keeps_what_selectors_match(self):
        allocated = 0
        for seed in sample_of(range(20), 5):
            one_node = [one for one in clusters.device_cluster(seed)
                        if not one["metadata"]["name"].startswith("node-") or one["metadata"]["name"] == "node-0000"]
            counts = [[len(entry.get("devices", [])) for entry in self.recorded(self.replay(one_node, *options)).values()]
                      for options in ([], ["--redact"])]
            self.assertEqual(sorted(counts[0]), sorted(counts[1]), f"seed {seed}")
            self.assertNotIn(DRIVER, (self.folder / "state.json").read_text())
            allocated += sum(counts[0])
        self.assertGreater(allocated, 0)


def claimant(name, **request):
    requests = [{"name": "card", "exactly": {"deviceClassName": DRIVER, **request}}]
    user = pod(name, "10m", resourceClaims=[{"name": "card", "resourceClaimTemplateName": name}])
    del user["metadata"]["creationTimestamp"]
    return [thing(VERSION, "ResourceClaimTemplate", name, "default", spec={"spec": {"devices": {"requests": requests}}}), user]


class InACluster(Case):
    def run_steps(self, *steps):
        pool = {"name": "gpu", "count": 1, "devices": [{"driver": DRIVER, "count": 2, "attributes": {"model": "small"}}]}
        self.assertIn(": passed", kubeloop("run", self.scenario({"nodePools": [pool]}, *steps), "--time", "virtual"))

    def test_explain_names_the_selector_or_the_count(self):
        selector = f'device.attributes["{DRIVER}"].model == "large"'
        self.run_steps(
            {"apply": {"inline": claimant("picky", selectors=[{"cel": {"expression": selector}}]) + claimant("greedy", count=3)}},
            {"sleep": "5s"},
            {"explain": {"pod": "picky", "contains": [selector]}},
            {"explain": {"pod": "greedy", "contains": ["wants 3"]}})

    def test_a_quota_counts_devices(self):
        key = f"{DRIVER}.deviceclass.resource.k8s.io/devices"
        self.run_steps(
            {"apply": {"inline": thing("v1", "ResourceQuota", "cards", "default", spec={"hard": {key: "1"}})}},
            {"sleep": "5s"}, {"apply": {"inline": claimant("first") + claimant("second")}}, {"sleep": "20s"},
            {"assert": {"objects": "pods", "count": 1, "condition": "Ready"}},
            {"assert": {"object": "resourcequota/default/cards", "matches": {"status": {"used": {key: "1"}}}}},
            {"delete": {"object": "pod/default/first"}},
            {"wait": {"object": "pod/default/second", "condition": "Ready", "within": "5m"}})


def record(command):
    case = Recorded()
    case.setUp()
    cases = [case.decisions([seed], "--scheduler", command)[0] for seed in range(200)]
    case.doCleanups()
    GOLDEN.write_bytes(gzip.compress(json.dumps(cases).encode(), mtime=0))


if __name__ == "__main__":
    if sys.argv[1:2] == ["--record"]:
        record(sys.argv[2])
    else:
        main()
