"""`whatif` beside the verdicts of Kubernetes' own control plane, which record_verdicts.py has recorded."""
import collections
import json
import lzma

from clusters import CHECKOUT, kubeloop, write_list
from small_cases import Case, main

RECORDING = CHECKOUT / "tests/golden/whatif_verdicts.json.xz"


class Verdicts(Case):
    def test_each_verdict_is_the_real_one_or_depends_on_chance(self):
        questions, counts = json.loads(lzma.decompress(RECORDING.read_bytes()))["questions"], collections.Counter()
        for one in questions:
            release = ["--apply", write_list(self.folder / "release.json", one["release"])] if one["release"] else []
            with self.subTest(one["name"]):
                answer = json.loads(kubeloop("whatif", self.dump(one["dump"]), *one["options"], *release, "-o", "json",
                                             codes=(0, 4)))
                real = "fails" if one["failed"] else "works"
                ours = "chance" if answer["dependsOnChance"] else "works" if answer["works"] else "fails"
                counts[real, ours] += 1
                self.assertIn(ours, (real, "chance"), (one["options"], one["failed"], answer["problems"]))
        print("Kubernetes, whatif:", dict(counts))
        self.assertGreaterEqual(len(questions), 200)
        self.assertLess(counts["fails", "chance"] + counts["works", "chance"], len(questions) / 10)


if __name__ == "__main__":
    main()
