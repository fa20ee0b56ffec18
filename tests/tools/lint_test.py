"""Tests tools/lint with the real linters, on small repositories: a fault fails in a new file, and not in an old one."""
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

import suite

sys.path.insert(0, str(suite.ROOT / "tools"))
from compilers import llvm  # noqa: E402
from linting import cpp, files, programs  # noqa: E402

DIVISION = "inline double half(int n) { return 1.0 * (n / 2); }\n"
COPY = "struct Big { Big(); Big(const Big&); int size() const; };\nint size_of(Big big) { return big.size(); }\n"
COROUTINE = """#include <coroutine>
struct Task {
  struct promise_type {
    Task get_return_object();
    std::suspend_never initial_suspend();
    std::suspend_never final_suspend() noexcept;
    void return_value(int);
    void unhandled_exception();
  };
};
Task later(int n) { return [n]() -> Task { co_return n; }(); }
"""
# path -> (text, what the finding says)
FAULTS = {
    "libs/half.cpp": (DIVISION, "bugprone-integer-division"),
    "libs/alone.hpp": ("#pragma once\n" + DIVISION.replace("half", "part"), "bugprone-integer-division"),
    "libs/later.cpp": (COROUTINE, "avoid-capturing-lambda-coroutines"),
    "tests/copy_test.cpp": (COPY, "performance-unnecessary-value-param"),
    "tests/unused.py": ("import os\n", "F401"),
    "tools/wrong_type.py": ("count: int = 'many'\n", "[assignment]"),
    "tools/untyped": ("#!/usr/bin/env python3\ndef twice(n):\n    return 2 * n\n", "[no-untyped-def]"),
    "tools/unquoted": ("#!/usr/bin/env bash\nls $1\n", "SC2086"),
    "labs/a/solution.sh": ("cd {{folder}}\n", "SC2164"),
    "page/loose.js": ("export const same = 1 == 2;\n", "eqeqeq"),
    "page/untyped.js": ("export function same(a) {\n  return a;\n}\n", "TS7006"),
    "client/print.go": ('package client\n\nimport "fmt"\n\nfunc Print() { fmt.Printf("%d\\n", "x") }\n', "Printf"),
    "client/tagged.go": ("//go:build slow\n\npackage client\n\nfunc Same(n int) { n = n }\n", "self-assignment"),
    "loose/loose.go": ("package loose\n\nfunc Same(n int) int {\n\tn = n\n\treturn n\n}\n", "self-assignment"),
}
FAULTY = {path: text for path, (text, _) in FAULTS.items()}
LINTERS = [llvm("clang-tidy"), llvm("clang-scan-deps"), "ruff", "mypy", "eslint", "tsc", "shellcheck", "go"]


class Repository:
    """Its first commit, with the tag `base`, has the files `old`."""

    def __init__(self, folder, old):
        self.folder = pathlib.Path(folder)
        self.root = self.folder / "repository"
        commands = json.dumps([{"command": "c++ -Wall -DANSWER=42 -c a.cpp"}])
        self.write({".gitignore": "/build/\n", "build/compile_commands.json": commands, "build/made.py": "import os\n",
                    "client/go.mod": "module client\n\ngo 1.19\n", files.OLDER_FILES: "\n".join(old), **old})
        self.git("init")
        self.commit()
        self.git("tag", "base")

    def git(self, *arguments):
        settings = ["-c", "user.name=test", "-c", "user.email=test@example.com", "-c", "commit.gpgsign=false"]
        return subprocess.run(["git", *settings, *arguments], cwd=self.root, check=True, capture_output=True).stdout

    def commit(self):
        self.git("add", "-A")
        self.git("commit", "-m", "change")

    def write(self, texts):
        for path, text in texts.items():
            (self.root / path).parent.mkdir(parents=True, exist_ok=True)
            (self.root / path).write_text(text)

    def move(self, source, target, added=""):
        self.write({target: (self.root / source).read_text() + added})
        (self.root / source).unlink()

    def lint(self, *arguments, environment=None):
        return subprocess.run([sys.executable, "-B", suite.ROOT / "tools/lint", "--root", self.root, "--base", "base",
                               "--cache", self.folder / "cache", *arguments],
                              capture_output=True, text=True, env=environment)

    def listed(self):
        return sorted(self.lint("--list").stdout.splitlines())


class RepositoryTest(unittest.TestCase):
    def repository(self, old):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        return Repository(folder.name, old)


class FindingsTest(RepositoryTest):
    def setUp(self):
        for name in LINTERS:
            try:
                programs.find_program(name)
            except programs.CannotLint as error:
                self.skipTest(str(error))

    def expect(self, repository, code, *texts):
        run = repository.lint()
        self.assertEqual(run.returncode, code, run.stdout + run.stderr)
        for text in texts:
            self.assertIn(text, run.stdout)
        return run.stdout

    def test_a_fault_in_a_new_file_of_each_language_is_found(self):
        repository = self.repository({})
        repository.write(FAULTY)
        lines = self.expect(repository, 1).splitlines()
        for path, (_, finding) in FAULTS.items():
            self.assertTrue(any(line.startswith(path + ":") and finding in line for line in lines), (path, lines))

    def test_the_same_faults_in_old_and_moved_files_are_not(self):
        repository = self.repository(FAULTY)
        self.expect(repository, 0)
        for path in FAULTY:
            repository.move(path, path.replace("/", "/moved_"), "\n")
        self.expect(repository, 0)
        repository.commit()
        self.expect(repository, 0)

    def test_clean_new_files_may_use_faulty_old_ones(self):
        repository = self.repository(FAULTY)
        repository.write({
            "libs/user.cpp": '#include "libs/alone.hpp"\ndouble answer() { return part(ANSWER); }\n',
            "tools/user.py": "import wrong_type\n\nprint(wrong_type.count)\n",
            "tests/without_types.py": "def twice(n):\n    return 2 * n\n",
            "labs/b/solution.sh": "kubectl -n {{ns}} get pods\n",
            "client/user.go": "package client\n\nfunc Use() { Print() }\n",
        })
        self.expect(repository, 0, "ruff: 2 files", "mypy: 1 files", "shellcheck: 1 files", "go vet: 1 files",
                    "clang-tidy: 1 files")

    def test_the_cache_notices_a_changed_header_and_changed_flags(self):
        repository = self.repository({"number.hpp": "using Number = double;\n"})
        text = '#include "number.hpp"\ndouble half(Number n) { return 1.0 * (n / ANSWER); }\n'
        repository.write({"half.cpp": text, "other.cpp": "int other();\n"})
        self.assertNotIn("known to be clean", self.expect(repository, 0))
        self.expect(repository, 0, "(2 known to be clean)")
        repository.write({"number.hpp": "using Number = int;\n"})
        for _ in range(2):
            self.expect(repository, 1, "half.cpp:2:", "(1 known to be clean)")
        repository.write({"build/compile_commands.json": '[{"command": "c++ -DANSWER=4.2"}]'})
        self.assertNotIn("known to be clean", self.expect(repository, 0))

    def test_a_fault_that_only_a_user_of_a_template_shows_is_not_forgotten(self):
        repository = self.repository({})
        repository.write({"half.hpp": "#pragma once\ntemplate <class T> double half(T n) { return 1.0 * (n / 2); }\n",
                          "user.cpp": '#include "half.hpp"\ndouble one() { return half(3); }\n'})
        for _ in range(2):
            self.expect(repository, 1, "half.hpp:2:")

    def test_files_that_cannot_share_a_unit_are_linted_apart(self):
        repository = self.repository({})
        local = "namespace { int count = 0; }\n"
        repository.write({"a.cpp": local, "b.cpp": local + DIVISION, "c.cpp": local})
        self.expect(repository, 1, "b.cpp:2:", "3 files, 1 findings")

    def test_what_has_changed_since_a_release_goes_to_clang_tidy_and_gcc(self):
        repository = self.repository({"old.cpp": "int old();\n", "kept.cpp": "int kept() {}\n", ".clang-tidy": ""})
        repository.write({"released.cpp": DIVISION})
        repository.commit()
        repository.git("tag", "release")

        def found():
            run = repository.lint("--changed", "release")
            names = {line.partition(".cpp:")[0] for line in run.stdout.splitlines() if ".cpp:" in line}
            self.assertEqual(run.returncode, 1 if names else 0, run.stdout + run.stderr)
            return names

        self.assertEqual(found(), set())
        repository.write({"old.cpp": "int old() {}\n", "added.cpp": COPY})
        self.assertEqual(found(), {"old", "added"})
        repository.write({"old.cpp": "int* _Nonnull only_clang_takes_this();\n", "added.cpp": "", ".clang-tidy": "#"})
        self.assertEqual(found(), {"old", "released"})

    def test_code_that_does_not_compile_fails(self):
        for path, text in {"a.cpp": '#include "missing.hpp"\n', "client/a.go": "package client\n\nvar A = b\n"}.items():
            repository = self.repository({})
            repository.write({path: text})
            self.expect(repository, 1, path + ":")


class ChoiceOfFilesTest(RepositoryTest):
    OLD = "".join(f"int number_{i}();\n" for i in range(20))

    def test_a_moved_file_stays_old_when_it_is_rewritten_later(self):
        repository = self.repository({"a.cpp": self.OLD})
        repository.move("a.cpp", "b.cpp", "int more();\n")
        repository.commit()
        repository.write({"b.cpp": "long nothing_is_left();\n"})
        repository.commit()
        repository.move("b.cpp", "c.cpp")
        self.assertEqual(repository.listed(), [])

    def test_a_copy_is_new_whether_tracked_or_not(self):
        repository = self.repository({"a.cpp": self.OLD})
        repository.write({"committed.cpp": self.OLD})
        repository.commit()
        repository.write({"not tracked.cpp": self.OLD, "notes": "text\n"})
        status = repository.git("status", "--short")
        self.assertEqual(repository.listed(), ["committed.cpp", "not tracked.cpp"])
        self.assertEqual(repository.git("status", "--short"), status)

    def test_without_history_the_list_decides(self):
        repository = self.repository({"a.cpp": self.OLD, "b.py": "import os\n"})
        repository.move("a.cpp", "libs/a.cpp")
        repository.write({"new.py": "import sys\n"})
        repository.commit()
        shallow = repository.folder / "shallow"
        repository.git("clone", "--depth=1", "--no-tags", repository.root.as_uri(), shallow)
        shutil.rmtree(repository.root / ".git")
        for root in (repository.root, shallow):
            repository.root = root
            self.assertEqual(repository.listed(), ["new.py"])
            self.assertIn("git does not have commit base", repository.lint("--list").stderr)

    def test_a_missing_linter_fails(self):
        repository = self.repository({})
        repository.write(FAULTY)
        nothing = str(repository.folder / "nothing")
        run = repository.lint(environment={**os.environ, "PATH": nothing, "XDG_CACHE_HOME": nothing})
        self.assertEqual(run.returncode, 1)
        for name in (llvm("clang-tidy"), "ruff", "mypy", "eslint", "tsc", "shellcheck", "go"):
            self.assertIn(f"{name} is not installed", run.stdout)

    def test_every_listed_old_file_exists(self):
        """Without git's history, a listed file that is gone exempts all files with its name."""
        listed = (suite.ROOT / files.OLDER_FILES).read_text().splitlines()
        self.assertEqual([path for path in listed if not (suite.ROOT / path).is_file()], [])

    def test_units_are_bounded_and_even(self):
        paths = [f"libs/file_{i:03}.cpp" for i in range(300)]
        units = cpp.plan_units([*paths, "main.cpp"], {"main.cpp"}, jobs=2)
        self.assertEqual(units.pop(), ["main.cpp"])
        self.assertEqual([path for unit in units for path in unit], paths)
        self.assertEqual({len(unit) for unit in units}, {75})


if __name__ == "__main__":
    suite.main()
