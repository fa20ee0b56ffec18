"""Runs the shell steps of action.yml as a GitHub runner would, with mocks for ./install and tools/install_packages."""
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import textwrap
import unittest

import suite

PLAN, INSTALL = map(textwrap.dedent, re.findall(r"run: \|\n((?: {6}.*\n)+)", (suite.ROOT / "action.yml").read_text()))


class ActionTest(unittest.TestCase):
    def setUp(self):
        self.temp = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="with space ")))
        self.action = self.temp / "action"
        self.write("program", "echo ran")
        self.write("install", 'echo built; install -D program "$1/bin/kubeloop"')
        self.write("tools/install_packages", 'echo "packages in $XDG_CACHE_HOME"')
        shutil.copy(suite.ROOT / "tools/toolchain.sh", self.action / "tools")

    def write(self, path, script):
        (self.action / path).parent.mkdir(parents=True, exist_ok=True)
        (self.action / path).write_text(f"#!/bin/sh\n{script}\n")
        (self.action / path).chmod(0o755)

    def step(self, script, code=0, **variables):
        files = {name: self.temp / name for name in ("GITHUB_OUTPUT", "GITHUB_PATH")}
        for file in files.values():
            file.write_text("")
        runner = {"GITHUB_ACTION_PATH": self.action, "RUNNER_TEMP": self.temp, "RUNNER_ARCH": "X64"}
        run = subprocess.run(["bash", "-eo", "pipefail", "-c", script], capture_output=True, text=True, cwd=self.temp,
                             env=os.environ | files | runner | variables)
        self.assertEqual(run.returncode, code, run.stderr)
        return run.stdout

    def plan(self, **variables):
        self.step(PLAN, **variables)
        return dict(line.split("=", 1) for line in (self.temp / "GITHUB_OUTPUT").read_text().splitlines())

    def test_the_key_depends_on_sources_and_architecture_but_not_on_a_build_or_git(self):
        key = self.plan()["key"]
        self.write("build/bin/kubeloop", "")
        self.write(".git/index", "")
        self.assertEqual(self.plan()["key"], key)
        self.assertNotEqual(self.plan(RUNNER_ARCH="ARM64")["key"], key)
        self.write("program", "echo changed")
        self.assertNotEqual(self.plan()["key"], key)

    def test_a_miss_builds_and_a_hit_only_installs_packages(self):
        prefix = self.plan()["prefix"]
        for hit, printed in [("", "built\nran\n"), ("true", f"packages in {prefix}/cache\nran\n")]:
            self.assertEqual(self.step(INSTALL, KUBELOOP_PREFIX=prefix, CACHE_HIT=hit), printed)
            self.assertEqual((self.temp / "GITHUB_PATH").read_text(), f"{prefix}/bin\n{prefix}/cache/kubeloop/tools/bin\n")

    def test_a_broken_program_or_build_fails_before_the_cache_is_saved(self):
        for path, code in [("program", 127), ("install", 1)]:
            self.write(path, f"exit {code}")
            self.step(INSTALL, code=code, KUBELOOP_PREFIX=self.plan()["prefix"], CACHE_HIT="")


if __name__ == "__main__":
    suite.main()
