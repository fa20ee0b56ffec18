"""Tests ./check, ./install, ./optimise and ./quickstart with the real ctest, and mocks for all that builds or installs."""
import json
import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

import suite

SCRIPTS = ["check", "install", "optimise", "quickstart"]
MOCKS = ["tools/install_packages", "tools/configure", "tools/tidy", "tools/lint", "tools/ninja", "tools/cmake",
         "build/bin/kubeloop"]
SUITES = ["api/json", "api/json_writer", "apiserver/pods", "clusters/etcd", "scenario-runner/story", "labs/a-b"]
SKIPS = ('add_test(skips sh -c "seq 9999; echo skipped: no kubectl; exit 77")\n'
         "set_tests_properties(skips PROPERTIES SKIP_RETURN_CODE 77)\n")
LABELS = ("set_tests_properties(labs/a-b PROPERTIES LABELS not-in-dev)\n"
          'add_test(ci/slow sh -c "echo ran ci/slow >>../calls")\n'
          'set_tests_properties(ci/slow PROPERTIES LABELS "ci;not-in-release")\n')
PRESETS = {"release": "build", "dev": "build-dev"}


class RootScriptsTest(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for path in MOCKS:
            self.mock(path)
        for path in [*SCRIPTS, "tools/check_summary", "tools/suite_report.py", "tools/toolchain.sh"]:
            shutil.copy(suite.ROOT / path, self.root / path)
        tests = "".join(f'add_test({name} sh -c "echo ran {name} >>../calls")\n' for name in SUITES)
        for directory in PRESETS.values():
            self.write(f"{directory}/CTestTestfile.cmake", tests + SKIPS + LABELS)
        self.write("build/CMakeCache.txt", "CMAKE_BUILD_TYPE:STRING=Debug\n")
        self.write("CMakePresets.json", json.dumps({
            "version": 3,
            "configurePresets": [{"name": name, "binaryDir": directory} for name, directory in PRESETS.items()],
            "testPresets": [{"name": name, "configurePreset": name, "filter": {"exclude": {"label": f"not-in-{name}"}}}
                            for name in PRESETS] + [{"name": "all", "configurePreset": "release"}]}))

    def write(self, path, text):
        (self.root / path).parent.mkdir(parents=True, exist_ok=True)
        (self.root / path).write_text(text)

    def mock(self, path, code=0):
        self.write(path, f'#!/bin/sh\necho "${{0##*/}}" "$@" >>"{self.root}/calls"\nexit {code}\n')
        (self.root / path).chmod(0o755)

    def script(self, name, *arguments, code=0):
        self.write("calls", "")
        variables = {"PATH": f"{self.root}/tools:{os.environ['PATH']}", "XDG_CACHE_HOME": self.root / "cache"}
        run = subprocess.run([self.root / name, *arguments], capture_output=True, text=True, env=os.environ | variables)
        self.assertEqual(run.returncode, code, run.stdout + run.stderr)
        return run

    def calls(self, beginning=""):
        lines = (self.root / "calls").read_text().splitlines()
        return [line.removeprefix(beginning) for line in lines if line.startswith(beginning)]

    def test_help_builds_and_installs_nothing(self):
        for name in SCRIPTS:
            for option in ("-h", "--help"):
                self.assertRegex(self.script(name, option).stdout, rf"(?s)^usage: \./{name}.*sudo")
                self.assertEqual(self.calls(), [])

    def test_an_unknown_option_builds_and_installs_nothing(self):
        for name in ("check", "install", "optimise"):
            self.assertIn("usage:", self.script(name, "--fast", code=2).stderr)
            self.assertEqual(self.calls(), [])

    def test_check_counts_steps_and_suites_and_runs_no_linter(self):
        self.assertEqual(self.script("check").stdout.splitlines()[-3:],
                         ["skipped: skips", "    no kubectl", "8 passed, 0 failed, 1 skipped"])
        self.assertEqual(self.calls("install_packages "), ["--tests"])
        self.assertEqual(self.calls("lint"), [])

    def test_check_adds_to_the_build_that_is_there(self):
        for build_type, preset in [("Debug", "quick"), ("Release", "release")]:
            self.write("build/CMakeCache.txt", f"CMAKE_BUILD_TYPE:STRING={build_type}\n")
            self.script("check")
            self.assertEqual(self.calls("configure ") + self.calls("ninja "),
                             [f"{preset} -DKUBELOOP_TESTS=ON", "-C build check_programs"])

    def test_check_all_optimises_and_runs_every_suite_whose_packages_it_can_get(self):
        self.script("check", "--all")
        self.assertEqual(self.calls("configure "), ["release -DKUBELOOP_TESTS=ON"])
        self.assertCountEqual(self.calls("ran "), [*SUITES, "ci/slow"])
        self.mock("tools/install_packages", code=3)
        self.assertIn("skipped: the suites with the label ci", self.script("check", "--all").stdout)
        self.assertCountEqual(self.calls("ran "), SUITES)
        self.mock("tools/install_packages", code=1)
        self.script("check", "--all", code=1)
        self.script("check", "--all", "api", code=2)

    def test_ci_runs_each_suite_once_and_fails_on_a_warning_or_with_check(self):
        shutil.copytree(suite.ROOT / ".ci", self.root / ".ci")
        with (self.root / "build/CTestTestfile.cmake").open("a") as tests:
            tests.write(f"set_tests_properties(skips {' '.join(SUITES)} PROPERTIES LABELS check)\n")
        self.script(".ci/run")
        self.assertCountEqual(self.calls("ran "), [*SUITES, "ci/slow"])
        self.mock("tools/tidy", code=1)
        self.assertIn("failed: ./check", self.script(".ci/run", code=1).stdout)
        self.write("tools/ninja", "#!/bin/sh\necho 'a.cpp:1:2: warning: unused'\n")
        self.assertIn("the build has warnings", self.script(".ci/run", code=1).stdout)

    def test_a_finding_of_tidy_fails_and_the_suites_still_run(self):
        self.mock("tools/tidy", code=1)
        self.assertIn("7 passed, 1 failed, 1 skipped", self.script("check", code=1).stdout)

    def test_no_suite_runs_after_a_failed_build(self):
        self.mock("tools/configure", code=1)
        self.assertIn("1 passed, 1 failed, 0 skipped", self.script("check", code=1).stdout)
        self.mock("tools/configure")
        self.mock("tools/ninja", code=1)
        self.assertIn("0 passed, 1 failed, 0 skipped", self.script("check", "api", code=1).stdout)

    def test_check_builds_and_runs_only_the_named_suites(self):
        for arguments, targets, suites in [
                (["api"], "test_api", ["api/json", "api/json_writer"]),
                (["api/json", "labs/a-b/"], "test_api test_labs", ["api/json", "labs/a-b"]),
                (["simulator"], "test_clusters test_scenario_runner", ["clusters/etcd", "scenario-runner/story"]),
                (["simulator/story"], "test_scenario_runner", ["scenario-runner/story"])]:
            self.script("check", *arguments)
            self.assertEqual(self.calls("ninja -C build-dev --quiet "), [targets])
            self.assertCountEqual(self.calls("ran "), suites)

    def test_an_unknown_suite_is_an_error_that_lists_the_choices(self):
        for name, choices in [("ap", "api apiserver"), ("", "api apiserver"), ("api/jsn", "api/json api/json_writer")]:
            self.assertIn(f"unknown suite '{name}'. Choose from:\n{choices}",
                          self.script("check", "labs", name, code=2).stderr)
            self.assertEqual(self.calls("ninja -C build-dev --quiet") + self.calls("ran"), [])

    def test_quickstart_passes_its_options_on_and_works_without_apt(self):
        self.mock("tools/install_packages", code=3)
        self.script("quickstart", "--ui")
        self.assertEqual(self.calls("kubeloop "), ["run scenarios/pod-creation.yaml --ui"])

    def test_quickstart_shows_the_separate_processes(self):
        self.script("quickstart")
        self.assertEqual(self.calls("kubeloop "), ["run scenarios/pod-creation.yaml --time real"])

    def test_install_builds_optimised_programs_for_the_prefix(self):
        self.script("install", self.root / "prefix")
        self.assertEqual(self.calls("configure "), ["release"])
        self.assertEqual(self.calls("cmake "), [f"--install build --strip --prefix {self.root}/prefix"])

    def test_the_suggested_path_has_the_unpacked_kubectl(self):
        self.assertNotIn("tools/bin", self.script("quickstart").stderr)
        self.mock("cache/kubeloop/tools/bin/kubectl")
        self.assertIn("cache/kubeloop/tools/bin:$PATH", self.script("quickstart").stderr)
        self.assertIn("cache/kubeloop/tools/bin:$PATH", self.script("install", self.root / "prefix").stdout)

    def test_a_mac_is_told_the_alternatives_at_once(self):
        self.mock("tools/realpath", code=1)
        self.mock("tools/uname")
        self.write("tools/uname", "#!/bin/sh\necho Darwin\n")
        for name in SCRIPTS:
            self.assertRegex(self.script(name, code=1).stderr, "(?s)Darwin.*Containerfile.*playground")
            self.assertEqual(self.calls(), [])

    def test_every_script_uses_the_toolchain_from_conda_forge(self):
        toolchain = self.root / "cache/kubeloop/toolchain"
        self.write(toolchain / "kubeloop-packages", "")
        for name in ("cmake", "ninja"):
            self.mock(f"tools/{name}", code=1)
            self.mock(toolchain / "bin" / name)
        self.write(toolchain / "bin/cmake", '#!/bin/sh\necho "with $CXX $CMAKE_PREFIX_PATH" >>calls\n')
        shutil.copy(suite.ROOT / "tools/configure", self.root / "tools")
        for command in (["quickstart"], ["optimise"], ["check"], ["tools/configure", "dev"]):
            self.script(*command)
            self.assertEqual(self.calls("with "), [f"{toolchain}/bin/g++ {toolchain}"], command)
        self.assertIn(f"Keep {toolchain}", self.script("install", self.root / "prefix").stdout)

    def test_a_build_is_configured_afresh_only_when_the_toolchain_comes_or_goes(self):
        def is_kept(compiler):
            self.write("build/CMakeCache.txt", f"CMAKE_CXX_COMPILER:FILEPATH={compiler}\n")
            self.write("build/build.ninja", "")
            self.script("quickstart")
            return (self.root / "build/CMakeCache.txt").exists()

        compilers = ["/usr/bin/c++", self.root / "cache/kubeloop/toolchain/bin/g++"]
        self.assertEqual([is_kept(compiler) for compiler in compilers], [True, False])
        self.write("cache/kubeloop/toolchain/kubeloop-packages", "")
        self.assertEqual([is_kept(compiler) for compiler in compilers], [False, True])

    def test_a_nightly_part_ends_at_its_first_error_and_the_next_one_runs(self):
        shutil.copytree(suite.ROOT / ".ci", self.root / ".ci")
        self.mock("tests/consistency/run", code=1)
        self.mock("tools/coverage", code=77)
        run = self.script(".ci/nightly", "consistency", "coverage", "seeds", code=1)
        self.assertIn("done; skipped: coverage; FAILED: consistency (", run.stdout)
        self.assertEqual(["--seeds" in call for call in self.calls("kubeloop ")], [True] * 3)
        self.assertIn("done; skipped: coverage (", self.script(".ci/nightly", "coverage", "seeds").stdout)


if __name__ == "__main__":
    suite.main()
