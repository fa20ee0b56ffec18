"""Finds test files that nothing runs, for tools/tidy.

A test file is tests/DIRECTORY/.../NAME_test.cpp, .py or .mjs. It runs if tests/CMakeLists.txt makes suites of its
directory or names the file, or if the script `run` in its directory names it.
"""
import pathlib
import re
from collections.abc import Iterator


def without_comments(file: pathlib.Path) -> str:
    return re.sub(r"#.*", "", file.read_text()) if file.is_file() else ""


def is_run(path: pathlib.PurePath, cmake: str, script: str) -> bool:
    """`path` starts below tests/. `cmake` is the text of tests/CMakeLists.txt, and `script` that of the file's `run`."""
    directory = path.parts[0]
    is_at_top = len(path.parts) == 2
    if path.suffix == ".cpp":
        return f"kubeloop_test({directory} " in cmake or (is_at_top and f"kubeloop_long_test({directory} " in cmake)
    directories = "".join(re.findall(r"set\(script_directories([^)]*)\)", cmake)).split()
    is_collected = path.suffix == ".py" and is_at_top and directory in directories
    return is_collected or path.as_posix() in cmake or path.name in script.split()


def check_unrun_tests(root: pathlib.Path) -> Iterator[str]:
    """Yields a line in the format of tools/tidy for each such file."""
    tests = root / "tests"
    cmake = without_comments(tests / "CMakeLists.txt")
    for file in sorted(tests.glob("*/**/*_test.*")):
        path = file.relative_to(tests)
        if file.suffix in (".cpp", ".py", ".mjs") and not is_run(path, cmake, without_comments(file.with_name("run"))):
            yield f"tests/{path}:1: unrun-test: nothing runs this file; add it to tests/CMakeLists.txt"
