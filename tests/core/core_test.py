"""A build without features/ tells the README's story, and refuses what needs a feature. KUBELOOP names the program."""
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests" / "e2e"))
import tutorials_test  # noqa: E402

POD = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"},
       "spec": {"containers": [{"name": "main", "image": "nginx:1.27"}]}}


def scenario(*steps, **spec):
    return {"apiVersion": "kubeloop.dev/v1", "kind": "Scenario", "metadata": {"name": "mine"},
            "spec": {"steps": steps} | spec}


class Core(unittest.TestCase):
    def setUp(self):
        self.directory = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def kubeloop(self, *words):
        return subprocess.run([os.environ["KUBELOOP"], *words], text=True, capture_output=True, check=False,
                              cwd=self.directory, env=os.environ | {"KUBELOOP_HOME": str(self.directory / "home")})

    def test_it_tells_the_story_of_the_readme(self):
        block = re.search(r"\$ kubeloop (run pod-creation[^\n]*)\n(.*?)```", (ROOT / "README.md").read_text(), re.DOTALL)
        story = self.kubeloop(*block[1].split()).stdout
        self.assertTrue(tutorials_test.matches(block[2], story), story)

    def test_it_runs_that_story_on_separate_processes(self):
        result = self.kubeloop("run", "pod-creation", "--time", "real")
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)

    def test_it_has_no_command_or_option_of_a_feature(self):
        for line in ("lab list", "whatif dump.yaml", "ssh node-1", "ui", "envtest", "run pod-creation --ui",
                     "run pod-creation --report html=page.html", "run pod-creation --then next.yaml"):
            with self.subTest(line):
                self.assertEqual(self.kubeloop(*line.split()).returncode, 2)

    def test_a_file_that_needs_a_feature_fails_and_names_it(self):
        (self.directory / "dump.yaml").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": []}))
        cases = [("manifests", POD),
                 ("manifests", scenario({"apply": {"inline": POD}}, {"diagnose": {}})),
                 ("toolbox", scenario({"kubectl": "get pods"})),
                 ("toolbox", scenario({"sleep": "1s"}, cluster={"kubeadm": True})),
                 ("scheduling", scenario({"sleep": "1s"}, cluster={"state": "dump.yaml"}))]
        for feature, document in cases:
            with self.subTest(feature):
                (self.directory / "file.yaml").write_text(json.dumps(document))
                result = self.kubeloop("run", "file.yaml", "--time", "virtual")
                self.assertNotEqual(result.returncode, 0)
                self.assertRegex(result.stdout + result.stderr, f"{feature}.*this build lacks|this build lacks.*{feature}")


if __name__ == "__main__":
    unittest.main()
