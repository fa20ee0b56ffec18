"""Tests .ci/if_changed, and how tests/labs/lint_lab uses it, in a small copy of the checkout."""
import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

import suite

SKIPPED = suite.SKIPPED_EXIT_CODE
KUBELOOP = """#!/bin/sh
case $6 in
  right-*) echo "$*: ok, 100 % after solutions/$6" ;;
  *) echo "$*: ok, 0 % before its solution, 100 % after it" ;;
esac
"""


class IfChanged(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for path in ("labs/a/solutions/right-short.sh", "labs/a/solutions/wrong-all.sh", "labs/b/lab.yaml", ".ci/run",
                     "features/labs/judge.cpp", "scenario-runner/checks/a.cpp", "scenario-runner/language/a.cpp",
                     "tools/installing/a.sh", "tests/labs/lint_lab", "tests/CMakeLists.txt"):
            self.write(path)
        for path in (".ci/if_changed", "tests/labs/lint_lab"):
            shutil.copy(suite.ROOT / path, self.root / path)
        self.write("kubeloop", KUBELOOP).chmod(0o755)
        self.environment = {**os.environ, "KUBELOOP_PASSED": str(self.root / "passed"), "KUBELOOP": "./kubeloop"}

    def write(self, path, text=""):
        file = self.root / path
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
        return file

    def call(self, *command):
        return subprocess.run(command, cwd=self.root, env=self.environment, capture_output=True, text=True)

    def code(self, *command, part="labs/a"):
        return self.call(".ci/if_changed", part, *command).returncode

    def test_only_a_change_of_its_inputs_runs_a_part_again(self):
        self.assertEqual(self.code("true"), 0)
        for path, expected in [("controller-manager/a.cpp", SKIPPED), ("labs/b/lab.yaml", SKIPPED),
                               ("labs/a/new.yaml", 0), ("features/labs/judge.cpp", 0), ("tools/installing/a.sh", 0),
                               ("tests/CMakeLists.txt", 0)]:
            self.write(path, "changed")
            self.assertEqual(self.code("true"), expected, path)

    def test_only_a_pass_is_recorded(self):
        self.assertEqual([self.code(), self.code("false"), self.code("sh", "-c", "exit 77")], [0, 1, SKIPPED])
        self.assertEqual([self.code("true"), self.code("false"), self.code()], [0, SKIPPED, SKIPPED])

    def test_outside_ci_a_part_always_runs(self):
        self.code("true")
        del self.environment["KUBELOOP_PASSED"]
        self.assertEqual(self.code("false"), 1)

    def test_unknown_parts_and_missing_inputs_are_errors(self):
        self.assertEqual(self.code("true", part="unknown"), 2)
        self.assertEqual(self.code("true", part="labs/missing"), 1)

    def test_an_unchanged_lab_still_runs_its_right_solutions(self):
        def calls():
            ended = self.call("tests/labs/lint_lab", "labs/a", "--virtual")
            self.assertEqual(ended.returncode, 0, ended.stderr)
            return [line.partition(":")[0] for line in ended.stdout.splitlines() if line.startswith("lab lint")]

        whole = "lab lint labs/a --virtual"
        self.assertEqual(calls(), [whole])
        self.assertEqual(calls(), [f"{whole} --only solution", f"{whole} --only right-short.sh"])

    def test_a_lab_that_was_not_tried_fails_every_time(self):
        self.write("kubeloop", "#!/bin/sh\necho 'a: skipped: needs helm'\n")
        self.assertEqual(self.call("tests/labs/lint_lab", "labs/a", "--virtual").returncode, 1)
        self.assertEqual(self.code(), 0)


if __name__ == "__main__":
    suite.main()
