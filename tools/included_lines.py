"""Counts how many lines the compiler reads for a source file: its own, and those of all files that it includes.

Preprocessing every source file would take minutes. So this preprocesses the headers of all libraries once and notes how
many lines each of them has. For a source file it follows the #include lines and adds up these numbers.
"""
import collections
import functools
import pathlib
import re
import subprocess

from compilers import gxx

COMPILER = [gxx(), "-std=c++23", "-DBOOST_ASIO_SEPARATE_COMPILATION", "-DBOOST_BEAST_SEPARATE_COMPILATION"]
INCLUDE = re.compile(r'^[ \t]*#[ \t]*include\s*([<"])([^>"]+)[>"]', re.M)
LINE_MARKER = re.compile(r'^# \d+ "([^"]+)"')


def preprocess(headers):
    """Returns the number of lines of each header, and the folders in which the compiler looks for headers."""
    text = "".join(f"#if __has_include(<{h}>)\n#include <{h}>\n#endif\n" for h in headers)
    run = subprocess.run([*COMPILER, "-E", "-v", "-x", "c++", "-"], input=text, capture_output=True, text=True)
    if run.returncode:
        raise RuntimeError("the headers of libraries cannot be preprocessed together:\n" + run.stderr[-2000:])
    real_path = functools.cache(lambda name: str(pathlib.Path(name).resolve()))
    lines, current = collections.Counter(), ""
    for line in run.stdout.split("\n"):
        marker = LINE_MARKER.match(line)
        if marker:
            current = real_path(marker.group(1))
            lines[current] += 0  # a header that only includes others is read too
        elif line.strip():
            lines[current] += 1
    search = run.stderr.split("#include <...> search starts here:\n")[1].split("End of search list")[0]
    return lines, [pathlib.Path(folder.strip()) for folder in search.strip().split("\n")]


class IncludedLines:
    """root: the project's folder; sources: path below it -> text."""

    def __init__(self, root, sources):
        self.root, self.sources = root.resolve(), sources
        libraries = {name for text in sources.values() for kind, name in INCLUDE.findall(text) if kind == "<"}
        self.library_lines, self.folders = preprocess(sorted(libraries))
        self.known = {}

    def read_includes(self, path):
        """Returns the number of lines of the file itself, and the paths that it includes."""
        if path not in self.known:
            name = path.relative_to(self.root).as_posix() if path.is_relative_to(self.root) else None
            text = self.sources[name] if name in self.sources else path.read_text(errors="replace")
            is_read = name in self.sources or str(path) in self.library_lines
            lines = text.count("\n") if name in self.sources else self.library_lines[str(path)]
            included = []
            for kind, header in INCLUDE.findall(text) if is_read else []:
                places = [path.parent, self.root] if kind == '"' else []
                found = next((p / header for p in places + self.folders if (p / header).is_file()), None)
                if found:
                    included.append(found.resolve())
            self.known[path] = (lines, included)
        return self.known[path]

    def count(self, name):
        done, waiting, total = set(), [self.root / name], 0
        while waiting:
            path = waiting.pop()
            if path not in done:
                done.add(path)
                lines, included = self.read_includes(path)
                total += lines
                waiting += included
        return total
