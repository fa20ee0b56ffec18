"""Tests how ./check ends: tools/check_summary on what the real ctest reports."""
import pathlib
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
