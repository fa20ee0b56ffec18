"""Remembers which C++ files clang-tidy or g++ found clean, by their content and that of every header that they include."""
import hashlib
import json
import os
import pathlib
import tempfile

from compilers import llvm
from linting.programs import breakdown, run


def read_includes(root: pathlib.Path, paths: list[str], flags: list[str], jobs: int) -> dict[str, list[str]]:
    """For each file, all files that the compiler reads for it, itself included. Ours have paths from the root.

    A file that cannot be preprocessed is left out.
    """
    commands = [{"directory": str(root), "file": path, "arguments": [llvm("clang++"), *flags, "-x", "c++", "-c", path]}
                for path in paths]
    with tempfile.NamedTemporaryFile("w", suffix=".json") as database:
        json.dump(commands, database)
        database.flush()
        ended = run([llvm("clang-scan-deps"), f"--compilation-database={database.name}", "--format=experimental-full",
                     "-j", str(jobs)], root)
    try:
        units = json.loads(ended.stdout)["translation-units"]
    except ValueError as error:
        raise breakdown(ended) from error
    return {command["input-file"]: [os.path.normpath(file).removeprefix(f"{root}/") if file.startswith(f"{root}/")
                                    else file for file in command["file-deps"]]
            for unit in units for command in unit["commands"]}


class CleanFiles:
    """An empty file in the folder for each clean source, named by a hash of all that the verdict depends on."""

    def __init__(self, folder: pathlib.Path, root: pathlib.Path, settings: list[str], includes: dict[str, list[str]],
                 linted: set[str]) -> None:
        folder.mkdir(parents=True, exist_ok=True)
        read = {file for files in includes.values() for file in files}
        digests = {file: hashlib.sha256((root / file).read_bytes()).hexdigest() for file in read}
        self._marks = {}
        for path, files in includes.items():
            contents = [(file, digests[file], file in linted) for file in sorted(set(files))]
            self._marks[path] = folder / hashlib.sha256(json.dumps([path, settings, contents]).encode()).hexdigest()

    def has(self, path: str) -> bool:
        return path in self._marks and self._marks[path].exists()

    def add(self, path: str) -> None:
        self._marks[path].touch()
