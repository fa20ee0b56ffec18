"""Runs the tests of a Python file as one suite of ctest, and reports skipped tests as tests/support/skip.hpp does."""
import os
import pathlib
import sys
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
SKIPPED_EXIT_CODE = 77
IS_THOROUGH = os.environ.get("KUBELOOP_THOROUGH") == "1"
# Where tools/install_packages puts PyYAML. In PYTHONPATH, pip would take it for a part of every virtual environment.
CACHE = pathlib.Path(os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache") / "kubeloop"
sys.path.append(str(CACHE / "python-packages"))


def sample_of(cases, step, first=0):
    """Every `step`th of the cases, from the one at `first`; all of them in a thorough run."""
    return cases if IS_THOROUGH else cases[first::step]


def main():
    result = unittest.main(exit=False).result
    for test, reason in result.skipped:
        print(f"skipped: {test.id().removeprefix('__main__.')}: {reason}")
    if not result.wasSuccessful():
        sys.exit(1)
    sys.exit(SKIPPED_EXIT_CODE if result.skipped else 0)
