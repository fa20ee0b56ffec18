"""Tests `status` and `stop`, which `kubeloop lab`, `exam` and `quiz` share."""
import os
import pathlib
import sys
import tempfile
import unittest

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path += [str(TESTS / "released"), str(TESTS / "tools")]
import suite  # noqa: E402
from home import Home  # noqa: E402


class SharedVerbsTest(unittest.TestCase):
    def setUp(self):
        root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (root / "bin").symlink_to(pathlib.Path(os.environ["KUBELOOP"]).resolve().parent)
        self.home = Home(root)
        self.addCleanup(self.home.remove_clusters)

    def kubeloop(self, line, code=0, stdin=""):
        return self.home.run("kubeloop", *line.split(), code=code, stdin=stdin, with_stderr=True)

    def test_lab_status_shows_running_and_graded_labs(self):
        self.assertIn("No lab is running", self.kubeloop("lab status"))
        self.kubeloop("lab start predict-a-start")
        self.assertEqual(self.home.kubeloop_json("lab", "status"), {"labs": [{"id": "predict-a-start", "running": True}]})
        self.kubeloop("lab check", code=4)
        self.kubeloop("lab stop")
        self.assertRegex(self.kubeloop("lab status"), r"predict-a-start +ended +0%")

    def test_exam_stop_discards_an_opened_task_only_with_force(self):
        self.assertIn("no exam is running", self.kubeloop("exam stop", code=1))
        self.kubeloop("exam start --track kcna predict-a-start")
        self.kubeloop("exam stop")
        self.kubeloop("exam start --track kcna predict-a-start")
        self.kubeloop("exam task 1")
        self.assertIn("exam finish", self.kubeloop("exam stop", code=1))
        self.assertIn("opened", self.kubeloop("exam status"))
        self.kubeloop("exam stop --force")
        self.assertEqual([path.name for path in self.home.root.glob("state/exam*")], ["exam.reviews"])
        self.assertEqual([path.name for path in self.home.root.glob("state/exam.reviews/*")], ["lock"])
        self.assertIn("not finished a practice exam", self.kubeloop("exam standing --track kcna"))

    def test_quiz_stop_discards_answers_only_with_force(self):
        self.assertIn("no mock exam", self.kubeloop("quiz stop", code=1))
        self.kubeloop("quiz exam --track kcna", stdin="a\nq\n")
        self.assertIn("--force", self.kubeloop("quiz stop", code=1))
        self.assertIn("A mock exam is running", self.kubeloop("quiz status"))
        self.kubeloop("quiz stop --force")
        self.assertNotIn("A mock exam is running", self.kubeloop("quiz status"))


if __name__ == "__main__":
    suite.main()
