"""Tests tools/benchmark without any server: its pure parts, and how it refuses and fails, with stand-ins."""
import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

import suite


@unittest.skipUnless(shutil.which("go"), "there is no Go")
class Benchmark(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        (self.folder / "tmp").mkdir()
        self.program("kubeloop", '[ "$1" != run ] || { echo it broke; exit 3; }; echo v1.35.0')

    def program(self, name, script):
        (self.folder / name).write_text(f"#!/bin/sh\n{script}\n")
        (self.folder / name).chmod(0o755)

    def fails(self, code, message, *arguments):
        run = subprocess.run([suite.ROOT / "tools/benchmark", "--programs", self.folder, *arguments], text=True,
                             capture_output=True, env={**os.environ, "TMPDIR": str(self.folder / "tmp")})
        self.assertEqual((run.returncode, run.stdout), (code, ""), run.stderr)
        self.assertIn(message, run.stderr)
        self.assertEqual(list((self.folder / "tmp").iterdir()), [])

    def test_pure_parts(self):
        run = subprocess.run(["go", "test", "-vet=off", "."], cwd=suite.ROOT / "tools/benchmarking", text=True,
                             capture_output=True)
        self.assertEqual(run.returncode, 0, run.stdout + run.stderr)

    def test_wrong_arguments(self):
        self.fails(2, "is no size", "sizes", "many")

    def test_peers_that_are_missing_or_too_old(self):
        self.program("etcd", "echo etcd Version: 3.4.16")
        self.fails(1, "kube-apiserver is missing", "--peers", self.folder, "requests")
        self.program("kube-apiserver", "echo Kubernetes v1.34.3")
        self.fails(1, "it must be 3.5 or newer", "--peers", self.folder, "requests")

    def test_a_failed_run_gives_no_figures(self):
        self.fails(1, "it broke", "sizes", "1x1", "--time", "virtual")

    def test_an_interruption_leaves_nothing_behind(self):
        interrupt = f"echo $$ >{self.folder}/pid; kill -INT $PPID; exec sleep 60"
        self.program("kubeloop", f'[ "$1" != run ] || {{ {interrupt}; }}')
        self.fails(130, "interrupted", "sizes", "1x1", "--time", "virtual")
        self.assertFalse(pathlib.Path("/proc", (self.folder / "pid").read_text().strip()).exists())


if __name__ == "__main__":
    suite.main()
