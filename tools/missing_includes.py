"""Finds files that use a library without including its header, for tools/tidy.

A precompiled header, or an earlier file of the same unit, would hide that until somebody builds with another
version of the library, or with another list of hot files. A header counts if one of our included headers includes it.
"""
import collections.abc
import functools
import pathlib
import re

INCLUDE = re.compile(r'^#include ["<]([^">]+)', re.M)
# The headers in libs/base/precompiled.hpp that others do not reliably bring along, with what they declare.
DECLARED_IN = {
    "fmt/ranges.h": "fmt::join",
    "fmt/format.h": "fmt::format fmt::to_string fmt::memory_buffer",
    "algorithm": " ".join(f"std::ranges::{name}" for name in (
        "all_of", "any_of", "none_of", "count", "count_if", "find", "find_if", "sort", "stable_sort", "replace",
        "reverse", "equal", "transform", "max", "min", "lower_bound")),
    "charconv": "std::from_chars std::to_chars",
    "deque": "std::deque",
    "filesystem": "std::filesystem",
    "fstream": "std::ifstream std::ofstream std::fstream",
    "list": "std::list",
    "mutex": "std::mutex",
    "ranges": "std::views",
    "set": "std::set std::multiset",
    "span": "std::span",
    "sstream": "std::istringstream std::ostringstream std::stringstream",
    "unordered_set": "std::unordered_set",
    "variant": "std::variant",
}
HEADER_OF = {name: header for header, names in DECLARED_IN.items() for name in names.split()}
NAME = re.compile(r"(?:std|fmt)::(?:ranges::)?\w+")
BRINGS_ALONG = {"fmt/ranges.h": ["fmt/format.h"], "nlohmann/json.hpp": ["algorithm"]}


@functools.cache
def includes_of(root: pathlib.Path, path: str) -> list[str]:
    file = root / path
    return INCLUDE.findall(file.read_text(errors="replace")) if file.is_file() else BRINGS_ALONG.get(path, [])


def check_missing_includes(root: pathlib.Path, code: dict[str, str]) -> collections.abc.Iterator[str]:
    """code: path -> the file's text without comments and strings."""
    for path, its_code in code.items():
        reached = set()
        waiting = {path}
        while waiting:
            reached |= waiting
            waiting = {header for file in waiting for header in includes_of(root, file)} - reached
        for use in NAME.finditer(its_code):
            header = HEADER_OF.get(use[0])
            if header and header not in reached:
                reached.add(header)
                line = its_code.count("\n", 0, use.start()) + 1
                yield f"{path}:{line}: missing-include: {use[0]} needs <{header}>"
