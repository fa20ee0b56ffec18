#!/usr/bin/env python3
"""Tests tools/coverage on a small program that is built with the project's flags, and of which each line is known."""
import pathlib
import signal
import subprocess
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parent.parent.parent
FILES = {
    "CMakeLists.txt": f"""cmake_minimum_required(VERSION 4.4)
set(KUBELOOP_COMPILER clang CACHE STRING "")
include("{ROOT}/cmake/compiler.cmake")
project(small CXX)
include("{ROOT}/cmake/coverage.cmake")
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY bin)
add_executable(kubeloop tool/main.cpp daemon/serving/serve.cpp)
""",
    "tool/main.cpp": "void serve();\nint main(int count, char**) {\n  if (count > 1) serve();\n}\n",
    "daemon/serving/serve.cpp": "#include <csignal>\nvoid serve() {\n  std::raise(SIGKILL);\n}\nvoid unused() {}\n",
}


class CoverageTest(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for path, text in FILES.items():
            (self.root / path).parent.mkdir(parents=True, exist_ok=True)
            (self.root / path).write_text(text)
        build = self.root / "build-coverage"
        subprocess.run(["cmake", "-GNinja", "-B", build, self.root], check=True)
        subprocess.run(["ninja", "-C", build], check=True)
        self.program = build / "bin/kubeloop"
        for name in ["apiserver", "scheduler", "controller-manager", "kubelet-sim"]:
            (build / "bin" / name).symlink_to(self.program)

    def expect(self, arguments, code, pattern):
        run = subprocess.run([ROOT / "tools/coverage", "--report", "--root", self.root, *arguments],
                             capture_output=True, text=True, check=False)
        self.assertRegex(run.stdout + run.stderr, pattern)
        self.assertEqual(run.returncode, code)

    def test_counts_add_up_over_processes_even_if_they_are_killed(self):
        self.expect([], 1, "nothing has been counted")
        subprocess.run([self.program], check=True)
        self.expect(["daemon"], 1, r"serve.cpp: 2-5\n.*\ndaemon +4 +4 +0.0 %\ntool +3 +0 +100.0 %\n.*85 %: daemon\n")
        self.assertEqual(subprocess.run([self.program, "serve"], env={}, check=False).returncode, -signal.SIGKILL)
        self.expect(["daemon", "--depth=2", "--minimum=75"], 0, r"serve.cpp: 5\n.*\n.*\ndaemon/serving +4 +1 +75.0 %")
        self.expect(["--minimum=76"], 1, "below 76 %: daemon")
        self.expect(["demon"], 1, "no code in demon")
        (self.root / "extra").mkdir()
        (self.root / "extra/unbuilt.cpp").touch()
        self.expect(["--minimum=0"], 1, "no counters for extra")


if __name__ == "__main__":
    unittest.main()
