"""Reads what became of each suite, and what it cost, from a report of `ctest --output-junit`."""
import dataclasses
import enum
import pathlib
import re
from xml.etree import ElementTree

# What a suite prints before each reason, and how ctest notes its exit code; see tests/support/skip.hpp.
SKIP_REASON = re.compile(r"^skipped: (.*)", re.MULTILINE)
SKIPPED_BY_ITSELF = "SKIP_RETURN_CODE"
CPU_SECONDS = re.compile(r"^CPU seconds: ([\d.]+)$", re.MULTILINE)  # from tests/tools/measure_cpu.py


class Outcome(enum.Enum):
    PASSED = enum.auto()
    FAILED = enum.auto()
    SKIPPED = enum.auto()


@dataclasses.dataclass(frozen=True)
class Suite:
    name: str
    outcome: Outcome
    skip_reasons: list[str]
    cpu_seconds: float  # 0 if the suite was not measured to its end
    wall_seconds: float


def outcome_of(case: ElementTree.Element) -> Outcome:
    """ctest also calls a suite skipped whose program is missing. That is a failure."""
    skipped = case.find("skipped")
    if skipped is not None and skipped.get("message", "").startswith(SKIPPED_BY_ITSELF):
        return Outcome.SKIPPED
    return Outcome.PASSED if case.get("status") == "run" else Outcome.FAILED


def suite_of(case: ElementTree.Element) -> Suite:
    output = case.findtext("system-out", "")
    measured = CPU_SECONDS.findall(output)
    return Suite(case.get("name", ""), outcome_of(case), SKIP_REASON.findall(output),
                 float(measured[-1]) if measured else 0, float(case.get("time", 0)))


def read_suites(report: pathlib.Path) -> list[Suite]:
    """Returns the suites of the report; none if it is missing or damaged."""
    try:
        return [suite_of(case) for case in ElementTree.parse(report).findall("testcase")]
    except (OSError, ElementTree.ParseError):
        return []
