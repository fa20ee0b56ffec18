"""`whatif` beside the verdicts of Kubernetes' own control plane, which record_verdicts.py has recorded."""
import collections
import copy
import json
import lzma

from clusters import CHECKOUT, kubeloop, write_list
from small_cases import Case, main
from suite import sample_of

QUESTIONS = json.loads(lzma.decompress((CHECKOUT / "tests/golden/whatif_verdicts.json.xz").read_bytes()))["questions"]
SAMPLE = sample_of(QUESTIONS, 11)


class Verdicts(Case):
    def test_the_last_applied_manifests_change_nothing_also_if_the_dump_has_forgotten_them(self):
        for one in sample_of(QUESTIONS[:40], 5):
            objects = copy.deepcopy(one["dump"])
            applied = [json.loads(workload["metadata"]["annotations"].pop("kubectl.kubernetes.io/last-applied-configuration"))
                       for workload in objects if workload["kind"] in ("Deployment", "StatefulSet", "DaemonSet")]
            release = write_list(self.folder / "release.json", applied)
            self.assertIn("no pod has to move", kubeloop("whatif", self.dump(objects), "--apply", release, "--plays=1"))

    def test_each_verdict_is_the_real_one_or_depends_on_chance(self):
        counts = collections.Counter()
        for one in SAMPLE:
            release = ["--apply", write_list(self.folder / "release.json", one["release"])] if one["release"] else []
            with self.subTest(one["name"]):
                answer = json.loads(kubeloop("whatif", self.dump(one["dump"]), *one["options"], *release, "-o", "json",
                                             codes=(0, 4)))
                real = "fails" if one["failed"] else "works"
                ours = "chance" if answer["dependsOnChance"] else "works" if answer["works"] else "fails"
                counts[real, ours] += 1
                self.assertIn(ours, (real, "chance"), (one["options"], one["failed"], answer["problems"]))
        print("Kubernetes, whatif:", dict(counts))
        self.assertGreaterEqual(len(QUESTIONS), 200)
        self.assertLess(counts["fails", "chance"] + counts["works", "chance"], len(SAMPLE) / 10)


if __name__ == "__main__":
    main()
