"""Opens the parts of the playground's saved work that need no engine. tests/playground/released_test.py replays it."""
import base64
import json
import os
import pathlib
import tempfile
import unittest

from browser_storage import NO_SAMPLE, last_result, notes_of, samples
from home import Home


@unittest.skipUnless(samples(), NO_SAMPLE)
class SavedWork(unittest.TestCase):
    def test_results_are_whole_and_match_the_saved_labs(self):
        for name, sample in samples().items():
            with self.subTest(name), tempfile.TemporaryDirectory() as root:
                home = Home(pathlib.Path(root))
                (home.root / "bin").symlink_to(pathlib.Path(os.environ["KUBELOOP"]).resolve().parent)
                (home.root / "results").mkdir()
                notes = notes_of(sample)
                (home.root / "course.zip").write_bytes(base64.b64decode(notes["examArchives"][0]["bytes"]))
                home.write("results/exam.json", json.loads(last_result(sample)))
                home.write("results/lab.json", sample["labResult"])
                results = home.kubeloop_json("lab", "results", "results", "--labs=course.zip")["results"]
                self.assertEqual({result["id"]: (result["percent"], result["labState"]) for result in results},
                                 {"exam-course": (json.loads(last_result(sample))["percent"], "same"),
                                  "first": (notes["labs"]["first"]["best"], "same")})
