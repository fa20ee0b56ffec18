"""Tests what CMake and tools/install_packages find and say on a system that is not like this one."""
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

import suite

sys.path.insert(0, str(suite.ROOT / "tools"))
from compilers import gxx  # noqa: E402


class DependenciesTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def write(self, path, text):
        (self.folder / path).parent.mkdir(parents=True, exist_ok=True)
        (self.folder / path).write_text(text)

    def configure(self, *options):
        return subprocess.run(["cmake", "-G", "Ninja", "-S", suite.ROOT, "-B", self.folder / "build",
                               f"-DCMAKE_PREFIX_PATH={self.folder}", *options], capture_output=True, text=True)

    def test_one_message_names_all_that_is_missing_or_too_old(self):
        self.write("include/boost/version.hpp", '#define BOOST_LIB_VERSION "1_74"\n')
        self.write("include/CLI/Version.hpp", '#define CLI11_VERSION "1.9.1"\n')
        self.write("old-library/version", "#define _GLIBCXX_RELEASE 15\n")
        hidden = [f"-DCMAKE_DISABLE_FIND_PACKAGE_{name}=ON" for name in ("spdlog", "SQLite3", "doctest")]
        run = self.configure(f"-DCMAKE_CXX_FLAGS=-I{self.folder}/old-library", "-DKUBELOOP_TESTS=ON", *hidden)
        self.assertEqual(run.stderr.count("CMake Error"), 1, run.stderr)
        for line in ("the C++ library of GCC 16 or newer", "Boost 1.81 or newer: found only 1.74",
                     "CLI11 2.1 or newer: found only 1.9.1", "spdlog 1.10 or newer: not found", "SQLite 3: not found",
                     "for the tests, doctest"):
            self.assertIn(line, run.stderr)
        self.assertNotIn("OpenSSL", run.stderr)

    def test_an_older_compiler_is_refused_by_name(self):
        self.write("g++", f'#!/bin/sh\nexec {gxx()} -U__GNUC__ -D__GNUC__=15 "$@"\n')
        (self.folder / "g++").chmod(0o755)
        run = self.configure(f"-DCMAKE_CXX_COMPILER={self.folder}/g++")
        self.assertEqual(run.stderr.count("CMake Error"), 1, run.stderr)
        self.assertRegex(run.stderr, r"g\+\+ 16 or clang 22, or newer: found only \S+/g\+\+ 15\.")

    def test_the_programs_need_no_doctest_jemalloc_or_lld_and_find_headers_elsewhere(self):
        self.write("include/boost/version.hpp", '#define BOOST_LIB_VERSION "1_88"\n')
        run = self.configure("-DCMAKE_DISABLE_FIND_PACKAGE_doctest=ON", "-DJEMALLOC=OFF", "-DKUBELOOP_HAS_LLD=OFF")
        self.assertEqual(run.returncode, 0, run.stderr)
        commands = subprocess.run(["ninja", "-C", self.folder / "build", "-t", "commands", "kubeloop"],
                                  capture_output=True, text=True, check=True).stdout
        for absent in ("jemalloc", "-fuse-ld"):
            self.assertNotIn(absent, commands)
        self.assertRegex(commands.splitlines()[-1], r"-static-libstdc\+\+ .* -l:libstdc\+\+\.a -lgcc")
        self.assertNotIn("-static-libgcc", commands)
        compiling = [line for line in commands.splitlines() if " -std=c++" in line]
        self.assertTrue(compiling)
        for line in compiling:
            self.assertIn(f"{self.folder}/include", line)

    def test_without_apt_install_packages_says_so(self):
        (self.folder / "cat").symlink_to(shutil.which("cat"))
        run = subprocess.run([shutil.which("bash"), suite.ROOT / "tools/install_packages"], capture_output=True,
                             text=True, env={"PATH": str(self.folder), "HOME": str(self.folder)})
        self.assertEqual(run.returncode, 3)
        self.assertIn("This system has no apt, so nothing was installed", run.stderr)


if __name__ == "__main__":
    suite.main()
