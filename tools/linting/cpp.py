"""Runs clang-tidy or g++ on C++ files, many of them at once, and only on those that are not known to be clean.

Parsing the headers of all libraries takes much longer than one of our files. So the programs get units that include
many files. A precompiled header saves little.
"""
import concurrent.futures
import dataclasses
import json
import math
import os
import pathlib
import re
import shlex
import tempfile
from collections.abc import Callable

from compilers import gcc_library_option, gxx, llvm
from linting.cpp_cache import CleanFiles, read_includes
from linting.programs import CHECKOUT, CannotLint, Job, Result, breakdown, find_program, run

CLANG_TIDY = llvm("clang-tidy")
MAX_UNIT = 100  # source files; the memory of clang-tidy grows with them
MIN_UNIT = 10  # below this, a second unit costs more than a second core saves
MAX_JOBS = 8
DIAGNOSTIC = re.compile(r"^(\S[^:\n]*):\d+:\d+: (warning|error|fatal error): ", re.M)

Command = Callable[[str], list[str]]  # returns the command line that checks a source file


@dataclasses.dataclass(frozen=True)
class Finding:
    path: str  # from the root, where it lies below it
    text: str
    is_compile_error: bool


def find_build(job: Job) -> pathlib.Path:
    for folder in [job.build] if job.build else [job.root / "build", job.root / "build-dev"]:
        if (folder / "compile_commands.json").exists():
            return folder.resolve()
    raise CannotLint("no build folder has a compile_commands.json; `tools/configure dev` makes one")


def compiler_flags(root: pathlib.Path, build: pathlib.Path) -> list[str]:
    """The definitions, header folders and warnings of all targets together, so that any files can share a unit."""
    flags = {f"-I{root}": None}
    for entry in json.loads((build / "compile_commands.json").read_text()):
        words = shlex.split(entry["command"].replace(" -isystem ", " -isystem"))
        flags.update((word, None) for word in words if word.startswith(("-D", "-I", "-isystem", "-W")))
    for unwanted in ("-DNDEBUG", "-DKUBELOOP_PLANTS_MISTAKES", "-DFMT_CONSTEVAL=", "-Werror"):
        flags.pop(unwanted, None)
    return ["-std=c++23", *flags]


def is_header(path: str) -> bool:
    return path.endswith((".hpp", ".h"))


def plan_units(paths: list[str], programs: set[str], jobs: int) -> list[list[str]]:
    """Neighbours share a unit, and every core gets as many units. A file with a `main` is alone."""
    shared = sorted(set(paths) - programs)
    sources = sum(not is_header(path) for path in shared)
    count = min(jobs * math.ceil(sources / (MAX_UNIT * jobs)), sources // MIN_UNIT) or 1
    units = [shared[len(shared) * i // count:len(shared) * (i + 1) // count] for i in range(count)]
    return [unit for unit in units if unit] + [[path] for path in sorted(programs)]


def parse_findings(output: str, root: pathlib.Path) -> list[Finding]:
    matches = list(DIAGNOSTIC.finditer(output))
    ends = [match.start() for match in matches[1:]] + [len(output)]
    findings = []
    for match, end in zip(matches, ends):
        text = output[match.start():end].rstrip().replace(f"{root}/", "")
        path = os.path.normpath(match.group(1)).removeprefix(f"{root}/")
        findings.append(Finding(path, text, is_compile_error=match.group(2) != "warning"))
    return findings


def clang_tidy_command(flags: list[str]) -> Command:
    return lambda source: [CLANG_TIDY, f"--config-file={CHECKOUT / '.clang-tidy'}", "--header-filter=.*", "--quiet",
                           source, "--", "-w", "-ferror-limit=0", *flags]


def check_unit(unit: list[str], root: pathlib.Path, command: Command) -> list[Finding]:
    """What the command finds in these files and in the headers that they include."""
    with tempfile.NamedTemporaryFile("w", suffix=".cpp") as source:
        source.writelines(f'#include "{path}"\n' for path in unit)
        source.flush()
        ended = run(command(source.name), root)
    findings = parse_findings(ended.stdout or ended.stderr, root)
    errors = [finding for finding in findings if finding.is_compile_error]
    if ended.returncode != 0 and not errors:
        raise breakdown(ended)
    if not errors or len(unit) == 1:
        return errors or findings
    # Two files may each be right, and still use one name for different things.
    named = {error.path for error in errors}
    apart = [path for path in unit if path in named]
    if len(apart) in (0, len(unit)):
        apart = unit[:len(unit) // 2]
    rest = [path for path in unit if path not in apart]
    return check_unit(apart, root, command) + check_unit(rest, root, command)


def check_files(job: Job, command_with: Callable[[list[str]], Command]) -> Result:
    """`command_with` makes the command from the compiler's flags."""
    build = find_build(job)
    flags = compiler_flags(job.root, build)
    command = command_with(flags)
    jobs = min(len(os.sched_getaffinity(0)), MAX_JOBS)
    version = run([command("")[0], "--version"], job.root).stdout.strip().partition("\n")[0]
    # Without the folders' own paths, so that every checkout and build can use the cache.
    portable_flags = " ".join(sorted(flags)).replace(str(build), "BUILD").replace(str(job.root), "ROOT")
    settings = [version, portable_flags, (CHECKOUT / ".clang-tidy").read_text(), pathlib.Path(__file__).read_text()]
    includes = read_includes(job.root, job.files, [*flags, gcc_library_option()], jobs)
    clean = CleanFiles(job.cache, job.root, settings, includes, set(job.files))

    waiting = [path for path in job.files if not clean.has(path)]
    programs = {path for path in waiting if re.search(rb"^int main\(", (job.root / path).read_bytes(), re.M)}

    def lint(unit: list[str]) -> list[str]:
        found = [finding for finding in check_unit(unit, job.root, command)
                 if finding.is_compile_error or finding.path in job.files]
        faulty = {finding.path for finding in found}
        if not any(finding.is_compile_error for finding in found):
            for path in unit:
                # A finding in a header may show only with this file, which instantiates its template.
                if path in includes and faulty.isdisjoint(includes[path]):
                    clean.add(path)
        return [finding.text for finding in found]

    with concurrent.futures.ThreadPoolExecutor(jobs) as pool:
        texts = {text for found in pool.map(lint, plan_units(waiting, programs, jobs)) for text in found}
    return Result(sorted(texts), cached=len(job.files) - len(waiting))


def clang_tidy(job: Job) -> Result:
    for program in (CLANG_TIDY, gxx()):
        find_program(program)
    return check_files(job, lambda flags: clang_tidy_command([*flags, gcc_library_option()]))


def gcc(job: Job) -> Result:
    """Finds what g++ rejects or warns about, without generating code. CI builds with clang."""
    false_alarms = ["-Wno-subobject-linkage", "-Wno-dangling-reference"]  # CMakeLists.txt has the reasons
    return check_files(job, lambda flags: lambda source: [gxx(), "-fsyntax-only", *flags, *false_alarms, source])
