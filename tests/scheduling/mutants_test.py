"""Judges `sched diff` by mutants of the scheduler.

./check runs Configurations. .ci/nightly runs PluginCode, with a build of docs/examples/scheduler/mutants in MUTANT_SCHEDULER.
"""
import json
import os
import unittest

from clusters import CHECKOUT, GPU, HOST, ZONE, kubeloop
from small_cases import Case, main, sample_of

WEIGHTS = {"TaintToleration": 3, "NodeAffinity": 2, "NodeResourcesFit": 1, "PodTopologySpread": 2, "ImageLocality": 1,
           "InterPodAffinity": 2, "DynamicResources": 2, "NodeResourcesBalancedAllocation": 1}
FILTERS = ["NodeUnschedulable", "NodeName", "TaintToleration", "NodeAffinity", "NodePorts", "NodeResourcesFit",
           "VolumeRestrictions", "NodeVolumeLimits", "VolumeBinding", "VolumeZone", "PodTopologySpread",
           "InterPodAffinity", "DynamicResources"]
SSD = {"matchExpressions": [{"key": "disk", "operator": "In", "values": ["ssd"]}]}
CURVE = {"shape": [{"utilization": 0, "score": 5}, {"utilization": 50, "score": 10}, {"utilization": 100, "score": 0}]}
ARGUMENTS = [
    *(("NodeResourcesFit", {"scoringStrategy": {"type": "LeastAllocated", **one}}) for one in (
        {"type": "MostAllocated"}, {"type": "RequestedToCapacityRatio", "requestedToCapacityRatio": CURVE},
        {"resources": [{"name": "cpu", "weight": 3}, {"name": "memory", "weight": 1}]},
        {"resources": [{"name": name, "weight": 1} for name in ("cpu", "memory", GPU)]})),
    ("NodeResourcesFit", {"ignoredResources": [GPU]}), ("NodeResourcesFit", {"ignoredResourceGroups": ["example.com"]}),
    ("NodeResourcesBalancedAllocation", {"resources": [{"name": name, "weight": 1} for name in ("cpu", "memory", GPU)]}),
    ("NodeAffinity", {"addedAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [SSD]}}}),
    ("NodeAffinity", {"addedAffinity": {
        "preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 1, "preference": SSD}]}}),
    ("PodTopologySpread", {"defaultingType": "List"}),
    *(("PodTopologySpread", {"defaultingType": "List", "defaultConstraints": [
        {"maxSkew": 1, "topologyKey": key, "whenUnsatisfiable": how}]})
      for key, how in ((ZONE, "DoNotSchedule"), (HOST, "ScheduleAnyway"))),
    *(("InterPodAffinity", one) for one in (
        {"hardPodAffinityWeight": 0}, {"hardPodAffinityWeight": 50}, {"ignorePreferredTermsOfExistingPods": True})),
    ("DefaultPreemption", {"minCandidateNodesAbsolute": 1, "minCandidateNodesPercentage": 0})]
# This filter compares spec.nodeName, and a pod that has one never comes to the scheduler.
EQUIVALENT = {"NodeName"}


def mutants():
    """The name of what is changed, and the profile."""
    everything = sorted({*FILTERS, *WEIGHTS, "SchedulingGates", "DefaultPreemption"})
    for point, plugins in (("multiPoint", everything), ("filter", FILTERS), ("score", WEIGHTS),
                           ("postFilter", ["DefaultPreemption"])):
        yield from ((name, {"plugins": {point: {"disabled": [{"name": name}]}}}) for name in plugins)
    for name, usual in WEIGHTS.items():
        for weight in (usual - 1 or 2, usual * 5):
            yield name, {"plugins": {"score": {"enabled": [{"name": name, "weight": weight}]}}}
    yield from ((name, {"pluginConfig": [{"name": name, "args": args}]}) for name, args in ARGUMENTS)
    yield "percentageOfNodesToScore", {"percentageOfNodesToScore": 100}


class Mutants(Case):
    def golden(self, *command, scheduler=()):
        folder = self.folder / str(len(list(self.folder.iterdir())))
        kubeloop(*command, "--out", folder)
        kubeloop("sched", "record", folder / "replay.yaml", "--out", folder / "golden.json", "--runs=1", *scheduler)
        return [folder / "golden.json", folder / "replay.yaml", "--lockstep"]

    def report(self, *words):
        return json.loads(kubeloop("sched", "diff", *words, "-o", "json", codes=(0, 4)))

    def assert_caught_or_named(self, name, report):
        self.assertTrue(report["differs"] or name in " ".join(report["runs"][0]["notTested"]), name)


class Configurations(Mutants):
    def test_generated_clusters_catch_each_change_of_the_configuration(self):
        # The cheap ones come first: a mutant goes on to the next only if it has survived.
        clusters = [self.golden("sched", "generate", *words) for words in ([], ["--seed=3"], ["--nodes=200", "--pods=600"])]
        for cluster in clusters:
            self.assertEqual(self.diff(*cluster)["ties"], 0)
        self.assertGreaterEqual(len(list(mutants())), 60)
        for name, profile in mutants():
            with self.subTest(profile):
                reports = (self.report(*cluster, "--scheduler-config", self.config(profile)) for cluster in clusters)
                self.assertEqual(any(report["runs"][0]["changed"] for report in reports), name not in EQUIVALENT)

    def test_the_small_example_catches_or_names_each(self):
        cluster = self.golden("import", CHECKOUT / "docs/examples/regression/dump.yaml")
        for turn, (name, profile) in enumerate(mutants()):
            for sides in sample_of([cluster, cluster[1:], cluster[:2]], 3, turn % 3):
                self.assert_caught_or_named(name, self.report(*sides, "--scheduler-config", self.config(profile)))


@unittest.skipUnless("MUTANT_SCHEDULER" in os.environ, "needs the scheduler in Go, which .ci/nightly builds")
class PluginCode(Mutants):
    def test_changes_in_the_code_of_a_plugin(self):
        config = self.config({"plugins": {"multiPoint": {
            "enabled": [{"name": "Rules"}, {"name": "Victims"}],
            "disabled": [{"name": "PrioritySort"}, {"name": "DefaultPreemption"}]}}})

        def program(mutant):
            return "--scheduler", f"env MUTANT={mutant} {os.environ['MUTANT_SCHEDULER']} --config {config}"
        generated = self.golden("sched", "generate", scheduler=program("none"))
        small = self.golden("import", CHECKOUT / "docs/examples/regression/dump.yaml", scheduler=program("none"))
        self.assertNotIn("own queue", " ".join(self.diff(*generated, *program("none"))["notTested"]))
        for mutant, name in (("order", "queueSort"), ("hint", "queueing hints"), ("permit", "Rules"), ("victim", "postFilter")):
            with self.subTest(mutant):
                self.diff(*generated, *program(mutant), code=4)
                self.assert_caught_or_named(name, self.report(*small, *program(mutant)))


if __name__ == "__main__":
    main()
