"""`kubeloop run` with several scenarios gives what each gives alone, with any number of workers. KUBELOOP names the program."""
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tools"))
import suite  # noqa: E402

FORMATS = ("json", "html", "junit", "sarif", "mermaid", "svg")
FAILING = {"apiVersion": "kubeloop.dev/v1", "kind": "Scenario", "metadata": {"name": "fails"},
           "spec": {"steps": [{"kubectl": "run web --image=ngnix"}, {"diagnose": {}}]}}


class Workers(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.root / "fails.yaml").write_text(json.dumps(FAILING))

    def reports_of(self, *words):
        """Returns the exit code, the text and each report."""
        reports = ["--report=text", *(f"--report={name}=out.{name}" for name in FORMATS)]
        ended = subprocess.run([os.environ["KUBELOOP"], "run", "--time=virtual", *words, *reports], cwd=self.root, text=True,
                               env=dict(os.environ, KUBELOOP_HOME=str(self.root)), stdin=subprocess.DEVNULL, capture_output=True)
        return {"code": ended.returncode, "text": ended.stdout} | {name: (self.root / f"out.{name}").read_text() for name in FORMATS}

    def test_a_report_is_whole_when_it_comes_from_a_worker(self):
        names = ["fails.yaml", "pod-creation", "preemption"]
        together = self.reports_of(*names, "--workers=3")
        self.assertEqual(together["code"], 4)
        self.assertEqual(together, self.reports_of(*names, "--workers=1"))
        # At a set speed, they run in one process, one after the other.
        in_turn = self.reports_of(*names, "--speed=100000x")
        self.assertEqual([name for name in FORMATS if together[name] != in_turn[name]], [])


if __name__ == "__main__":
    suite.main()
