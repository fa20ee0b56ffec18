"""Tests how ./check ends: tools/check_summary on what the real ctest reports, and ./check with stand-ins."""
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

import suite

PASSES = 'add_test(passes sh -c "exit 0")\n'
FAILS = 'add_test(fails sh -c "echo skipped: one case; exit 1")\n'
SKIPS = ('add_test(skips sh -c "seq 9999; echo skipped: apply: no kubectl; exit 77")\n'
         "set_tests_properties(skips PROPERTIES SKIP_RETURN_CODE 77)\n")
IS_MISSING = "add_test(missing ./no-such-program)\n"


def summary(tests, *arguments):
    with tempfile.TemporaryDirectory() as folder:
        (pathlib.Path(folder) / "CTestTestfile.cmake").write_text(tests)
        report = folder + "/report.xml"
        subprocess.run(["ctest", "--test-dir", folder, "--output-junit", report, "--test-output-truncation", "head"],
                       capture_output=True)
        run = subprocess.run([sys.executable, suite.ROOT / "tools/check_summary", "--suites", report, *arguments],
                             capture_output=True, text=True)
        return run.returncode, run.stdout


def check(failing, *suites):
    """Runs a copy of ./check in which every tool does nothing, and the one called `failing` fails."""
    with tempfile.TemporaryDirectory() as folder:
        root = pathlib.Path(folder)
        for name in ("tools", "build", "build-dev"):
            (root / name).mkdir()
            (root / name / "CTestTestfile.cmake").write_text(PASSES + SKIPS)
        for name in ("check", "tools/check_summary"):
            shutil.copy(suite.ROOT / name, root / name)
        for name in ("install_packages", "configure", "tidy", "lint", "ninja"):
            (root / "tools" / name).write_text(f"#!/bin/sh\nexit {int(name == failing)}\n")
            (root / "tools" / name).chmod(0o755)
        run = subprocess.run([root / "check", *suites], capture_output=True, text=True,
                             env={**os.environ, "PATH": f"{root}/tools:{os.environ['PATH']}"})
        return run.returncode, run.stdout.splitlines()[-1]


class CheckTest(unittest.TestCase):
    def test_all_steps_and_suites_are_counted(self):
        self.assertEqual(check(None), (0, "4 passed, 0 failed, 1 skipped"))
        self.assertEqual(check(None, "skips"), (0, "1 passed, 0 failed, 1 skipped"))

    def test_a_finding_fails_and_the_suites_still_run(self):
        self.assertEqual(check("lint"), (1, "3 passed, 1 failed, 1 skipped"))
        self.assertEqual(check("tidy"), (1, "3 passed, 1 failed, 1 skipped"))

    def test_no_suite_runs_after_a_failed_build(self):
        self.assertEqual(check("configure"), (1, "1 passed, 1 failed, 0 skipped"))
        self.assertEqual(check("ninja", "passes"), (1, "0 passed, 1 failed, 0 skipped"))


class SummaryTest(unittest.TestCase):
    def test_a_skipped_suite_is_named_with_its_reason(self):
        self.assertEqual(summary(PASSES + SKIPS, "--passed", "lint"),
                         (0, "skipped: skips\n    apply: no kubectl\n2 passed, 0 failed, 1 skipped\n"))

    def test_failed_and_missing_suites_fail(self):
        self.assertEqual(summary(PASSES + FAILS + IS_MISSING),
                         (1, "failed: fails\nfailed: missing\n1 passed, 2 failed, 0 skipped\n"))

    def test_a_failed_step_fails(self):
        self.assertEqual(summary(PASSES, "--failed", "lint"), (1, "failed: lint\n1 passed, 1 failed, 0 skipped\n"))

    def test_no_suites_at_all_fail(self):
        self.assertEqual(summary(""), (1, "failed: suites (ctest has run none)\n0 passed, 1 failed, 0 skipped\n"))


if __name__ == "__main__":
    suite.main()
