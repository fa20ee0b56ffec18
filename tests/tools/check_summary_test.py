"""Tests how ./check ends: tools/check_summary and tools/suite_costs on what the real ctest reports."""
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


def measured(name, script):
    return f'add_test({name} "{sys.executable}" "{suite.ROOT}/tests/tools/measure_cpu.py" bash -c [[{script}]])\n'


def report_of(tests, folder):
    (pathlib.Path(folder) / "CTestTestfile.cmake").write_text(tests)
    report = folder + "/report.xml"
    subprocess.run(["ctest", "--test-dir", folder, "--output-junit", report, "--test-output-truncation", "head"],
                   capture_output=True)
    return report


def summary(tests, *arguments):
    with tempfile.TemporaryDirectory() as folder:
        report = report_of(tests, folder)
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


class CostTest(unittest.TestCase):
    # The daemon leaves its parent, and uses CPU time until the kernel ends it after a second of that.
    DAEMON = "pid=$( (ulimit -t 1; while :; do :; done) >/dev/null & echo $!); while kill -0 $pid; do sleep 0.1; done"

    def test_the_dearest_suites_are_listed_with_the_time_of_their_daemons(self):
        code, printed = summary(measured("idle", "true") + measured("busy", self.DAEMON) + measured("killed", "kill $$"))
        self.assertEqual(code, 1)
        self.assertRegex(printed, r"CPU +wall\n +(0\.9|[1-9]\.\d) +[\d.]+  busy\n(.*(idle|killed)\n){2}failed: killed\n2 passed")

    def test_the_table_gets_the_suites_that_passed_and_keeps_its_other_rows(self):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        table = pathlib.Path(folder) / "costs.tsv"
        table.write_text("# header\nfails\t7.0\t8.0\nother\t1.0\t2.0\npasses\t500.0\t600.0\n")
        report = report_of(PASSES + FAILS + SKIPS + measured("added", "true"), folder)
        subprocess.run([suite.ROOT / "tools/suite_costs", "--table", table, report], check=True)
        self.assertRegex(table.read_text(), r"seconds\nadded\t.*\nfails\t7.0\t8.0\nother\t1.0\t2.0\npasses\t0.0\t.*\n$")


if __name__ == "__main__":
    suite.main()
