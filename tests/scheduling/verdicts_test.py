"""`whatif` beside the verdicts of Kubernetes' own control plane, which record_verdicts.py and record_availability.py
have recorded."""
import collections
import copy
import json
import lzma

from clusters import CHECKOUT, kubeloop, write_list
from small_cases import IS_THOROUGH, Case, main, sample_of

QUESTIONS = json.loads(lzma.decompress((CHECKOUT / "tests/golden/whatif_verdicts.json.xz").read_bytes()))["questions"]
SAMPLE = sample_of(QUESTIONS, 22)
RUNS = [] if IS_THOROUGH else ["--runs=2"]  # the fewest that can show chance

KNOWN_DIFFERENCES = {
    # Two PDBs select the same pods, and the status of the stricter one never showed the loss. Its rule was violated.
    ("q1018", "violated"), ("q1084", "violated"),
    # Both pods of a workload stopped being Ready there, where one preemption makes enough room. It was a race under load:
    # in ten repetitions, only one did.
    ("q1070", "fewest"), ("q1070", "violated"),
    # A replacement takes three seconds there and one here, and the next node is drained after two.
    ("q1080", "fewest")}


class Verdicts(Case):
    def test_the_last_applied_manifests_change_nothing_also_if_the_dump_has_forgotten_them(self):
        for one in sample_of(QUESTIONS[:40], 10):
            objects = copy.deepcopy(one["dump"])
            applied = [json.loads(workload["metadata"]["annotations"].pop("kubectl.kubernetes.io/last-applied-configuration"))
                       for workload in objects if workload["kind"] in ("Deployment", "StatefulSet", "DaemonSet")]
            release = write_list(self.folder / "release.json", applied)
            self.assertIn("no pod has to move", kubeloop("whatif", self.dump(objects), "--apply", release, "--runs=1"))

    def test_each_verdict_is_the_real_one_or_depends_on_chance(self):
        counts = collections.Counter()
        for one in SAMPLE:
            release = ["--apply", write_list(self.folder / "release.json", one["release"])] if one["release"] else []
            with self.subTest(one["name"]):
                answer = json.loads(kubeloop("whatif", self.dump(one["dump"]), *one["options"], *release, *RUNS, "-o", "json",
                                             codes=(0, 4)))
                real = "fails" if one["failed"] else "works"
                ours = "chance" if answer["dependsOnChance"] else "works" if answer["works"] else "fails"
                counts[real, ours] += 1
                self.assertIn(ours, (real, "chance"), (one["options"], one["failed"], answer["problems"]))
        print("Kubernetes, whatif:", dict(counts))
        self.assertGreaterEqual(len(QUESTIONS), 200)
        self.assertLess(counts["fails", "chance"] + counts["works", "chance"], len(SAMPLE) / 10)

    def test_the_fewest_ready_pods_and_the_violated_budgets_are_the_real_ones(self):
        recorded = json.loads(lzma.decompress((CHECKOUT / "tests/golden/whatif_availability.json.xz").read_bytes()))["questions"]
        self.assertGreaterEqual(len(recorded), 30)
        sample, different = sample_of(recorded, 3), set()
        for one in sample:
            answer = json.loads(kubeloop("whatif", self.dump(one["dump"]), *one["options"], "--runs=1", "-o", "json", codes=(0, 4)))
            ours = {entry["workload"].split("/")[1]: entry for entry in answer["workloads"]}
            untouched = collections.Counter(pod["metadata"]["labels"]["app"] for pod in one["dump"] if pod["kind"] == "Pod")
            # A DaemonSet does not miss the pod of a node that is gone, so `whatif` does not count that.
            if {**untouched, **{app: entry["lowest"] for app, entry in ours.items()}, "agent": 0} != {**one["fewest"], "agent": 0}:
                different.add((one["name"], "fewest"))
            if {app for app, entry in ours.items() if "pdb" in entry} != {name.split("-")[0] for name in one["violated"]}:
                different.add((one["name"], "violated"))
        names = {one["name"] for one in sample}
        self.assertEqual(different, {(name, aspect) for name, aspect in KNOWN_DIFFERENCES if name in names})


if __name__ == "__main__":
    main()
