"""Tests that .gitattributes keeps the bytes of files when they are committed and cloned with core.autocrlf=true."""
import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

import suite

CRLF_ON_PURPOSE = "tests/golden/lint/yaml-crlf.yaml"
SAMPLES = [".gitattributes", "check", "tools/tidy", "scenarios/pod-creation.yaml", "docs/images/pods.png",
           "labs/services-do-not-answer/solution.sh", "tests/golden/shell/scripts.txt", CRLF_ON_PURPOSE]


def git(directory, *arguments):
    subprocess.run(["git", "-c", "core.autocrlf=true", "-c", "user.name=Ada", "-c", "user.email=ada@example.test",
                    *arguments], cwd=directory, env={"PATH": os.environ["PATH"]}, check=True, capture_output=True)


class LineEndingsTest(unittest.TestCase):
    def test_a_clone_has_the_same_bytes(self):
        origin = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for path in SAMPLES:
            (origin / path).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(suite.ROOT / path, origin / path)
        (origin / "written_on_windows").write_bytes(b"#!/bin/sh\r\n")
        git(origin, "init")
        git(origin, "add", ".")
        git(origin, "commit", "-m", "Add samples")
        git(origin, "clone", ".", "clone")
        clone = origin / "clone"
        self.assertEqual([path for path in SAMPLES if (clone / path).read_bytes() != (origin / path).read_bytes()], [])
        self.assertIn(b"\r\n", (clone / CRLF_ON_PURPOSE).read_bytes())
        self.assertEqual((clone / "written_on_windows").read_bytes(), b"#!/bin/sh\n")


if __name__ == "__main__":
    suite.main()
