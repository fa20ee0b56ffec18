"""Runs the tests of a Python file as one suite of ctest, and reports skipped tests as tests/support/skip.hpp does."""
import pathlib
import sys
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
SKIPPED_EXIT_CODE = 77


def main():
    result = unittest.main(exit=False).result
    for test, reason in result.skipped:
        print(f"skipped: {test.id().removeprefix('__main__.')}: {reason}")
    if not result.wasSuccessful():
        sys.exit(1)
    sys.exit(SKIPPED_EXIT_CODE if result.skipped else 0)
