"""What all linters have in common: what they get, what they return, and how their programs are found and run."""
import dataclasses
import pathlib
import shutil
import subprocess

from compilers import CACHE

CHECKOUT = pathlib.Path(__file__).resolve().parents[2]
# tools/install_packages puts the linters there that Debian does not have.
PINNED_PROGRAMS = CACHE / "linters" / "bin"
UNPACKED_PROGRAMS = CACHE / "tools" / "bin"
MAX_SECONDS = 1800  # for one run of a linter, which in CI shares the cores with the tests
MAX_SHOWN_CHARACTERS = 3000  # of the output of a linter that broke down


class CannotLint(Exception):
    """A linter is missing or broke down, so nothing is known about its files."""


@dataclasses.dataclass(frozen=True)
class Job:
    root: pathlib.Path
    files: list[str]  # paths from the root
    build: pathlib.Path | None
    cache: pathlib.Path


@dataclasses.dataclass(frozen=True)
class Result:
    findings: list[str]  # each begins with file:line
    cached: int = 0  # how many files did not have to be read again


def find_program(name: str) -> str:
    found = shutil.which(name, path=f"{PINNED_PROGRAMS}:{UNPACKED_PROGRAMS}") or shutil.which(name)
    if not found:
        raise CannotLint(f"{name} is not installed; `tools/install_packages --ci` installs it")
    return found


def run(command: list[str], folder: pathlib.Path, text: str = "") -> subprocess.CompletedProcess[str]:
    """Runs the command in the folder, with the text as its input. Any exit code is returned."""
    try:
        return subprocess.run([find_program(command[0]), *command[1:]], cwd=folder, input=text, capture_output=True,
                              text=True, errors="replace", timeout=MAX_SECONDS, check=False)
    except (subprocess.TimeoutExpired, OSError) as error:
        raise CannotLint(f"{command[0]}: {str(error)[-MAX_SHOWN_CHARACTERS:]}") from error


def breakdown(ended: subprocess.CompletedProcess[str]) -> CannotLint:
    output = (ended.stdout + ended.stderr).strip()[-MAX_SHOWN_CHARACTERS:]
    return CannotLint(f"{pathlib.Path(ended.args[0]).name} ended with code {ended.returncode}:\n{output}")
