"""Which files are linted, and in which language they are written.

A file is old if the base commit had it, under this path or under one from which it was moved. Where git does not have
that commit (a shallow clone, an unpacked archive), older_files.txt stands in for it.
"""
import enum
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

OLDER_FILES = "tools/linting/older_files.txt"
# The folders that .gitignore names, for a checkout without git.
IGNORED_FOLDER = re.compile(r"(build[^/]*|dist|\.cache|\.git)$|(.*/)?(__pycache__|node_modules)$")
MAX_FIRST_LINE = 200


class Language(enum.Enum):
    CPP = enum.auto()
    PYTHON = enum.auto()
    SHELL = enum.auto()
    GO = enum.auto()
    JAVASCRIPT = enum.auto()


SUFFIXES = {".cpp": Language.CPP, ".cc": Language.CPP, ".cxx": Language.CPP, ".hpp": Language.CPP, ".h": Language.CPP,
            ".py": Language.PYTHON, ".sh": Language.SHELL, ".bash": Language.SHELL, ".go": Language.GO,
            ".js": Language.JAVASCRIPT, ".mjs": Language.JAVASCRIPT}


def language_of(file: pathlib.Path) -> Language | None:
    """By the end of the name, or else by the first line."""
    if file.suffix in SUFFIXES:
        return SUFFIXES[file.suffix]
    with file.open("rb") as stream:
        first_line = stream.readline(MAX_FIRST_LINE)
    if re.match(rb"#!.*\bpython[\d.]*\b", first_line):
        return Language.PYTHON
    if re.match(rb"#!.*\b(ba|da|k)?sh\b", first_line):
        return Language.SHELL
    return None


def git(root: pathlib.Path, *arguments: str, index: pathlib.Path | None = None) -> list[str]:
    """The fields of the output, which `-z` separates. Raises CalledProcessError."""
    environment = {**os.environ, "GIT_INDEX_FILE": str(index)} if index else None
    output = subprocess.run(["git", *arguments], cwd=root, env=environment, capture_output=True, check=True).stdout
    return [field for field in os.fsdecode(output).split("\0") if field]


def git_knows(root: pathlib.Path, revision: str) -> bool:
    if not (root / ".git").exists() or not shutil.which("git"):
        return False
    try:
        git(root, "rev-parse", "--verify", revision + "^{commit}")
    except subprocess.CalledProcessError:
        return False
    return True


def present_files(root: pathlib.Path) -> set[str]:
    """All regular files, tracked or not, that are not ignored."""
    paths = []
    if git_knows(root, "HEAD"):
        paths = git(root, "ls-files", "-z", "--cached", "--others", "--exclude-standard")
    else:
        for folder, folders, names in os.walk(root):
            here = pathlib.Path(folder).relative_to(root)
            folders[:] = [name for name in folders if not IGNORED_FOLDER.match((here / name).as_posix())]
            paths += [(here / name).as_posix() for name in names]
    return {path for path in paths if (root / path).is_file() and not (root / path).is_symlink()}


def moves_since(root: pathlib.Path, base: str) -> list[tuple[str, str]]:
    """(from, to), oldest first. Commit by commit, so that a file stays old however much it is edited after a move."""
    only_moves = ["-z", "--find-renames", "-l0", "--diff-filter=R", "--name-status"]
    fields = git(root, "log", "--reverse", "--topo-order", "--format=", *only_moves, f"{base}..HEAD")
    # An index of our own makes git see untracked files, and leaves the user's index alone.
    with tempfile.TemporaryDirectory() as folder:
        index = pathlib.Path(folder) / "index"
        git(root, "read-tree", "HEAD", index=index)
        git(root, "add", "--intent-to-add", "--ignore-removal", ".", index=index)
        for commit in ("HEAD", base):
            fields += git(root, "diff", *only_moves, commit, "--", index=index)
    return list(zip(fields[1::3], fields[2::3]))


def old_by_history(root: pathlib.Path, base: str) -> set[str]:
    old = set(git(root, "ls-tree", "-z", "-r", "--name-only", base))
    for source, target in moves_since(root, base):
        if source in old:
            old.add(target)
    return old


def old_by_list(listed: set[str], present: set[str]) -> set[str]:
    """The listed files, and those that have the name of a listed file that is gone."""
    gone = {pathlib.PurePosixPath(path).name for path in listed - present}
    return listed | {path for path in present if pathlib.PurePosixPath(path).name in gone}


def new_files(root: pathlib.Path, base: str) -> list[str]:
    present = present_files(root)
    list_file = root / OLDER_FILES
    listed = set(list_file.read_text().splitlines()) if list_file.exists() else set()
    if git_knows(root, base):
        return sorted(present - old_by_history(root, base) - listed)
    print(f"lint: git does not have commit {base} here, so {OLDER_FILES} says which files are old. "
          "An old file that got another name counts as new until it is listed there.", file=sys.stderr)
    return sorted(present - old_by_list(listed, present))


def changed_since(root: pathlib.Path, commit: str) -> set[str]:
    """The files that the commit lacks, or has with another content. All files if git does not have the commit."""
    present = present_files(root)
    if not git_knows(root, commit):
        return present
    same = set(git(root, "ls-tree", "-z", "-r", "--name-only", commit))
    same -= set(git(root, "diff", "-z", "--no-renames", "--name-only", commit, "--"))
    return present - same
