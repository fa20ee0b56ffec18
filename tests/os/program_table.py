"""Reads the table of the simulated programs and their options, for options_test.py."""
import itertools
import pathlib
import re
import typing

ROOT = pathlib.Path(__file__).resolve().parents[2]
STRINGS = r'(?:"[^"]*"\s*)+'


class Option(typing.NamedTuple):
    spellings: list[str]
    sign: str  # "=": it needs a value; "?": it may have one
    choices: list[str]
    has_effect: bool

    def text(self) -> str:
        value = "\\|".join(self.choices).replace("PAIR", "NAME VALUE") or "VALUE"
        return "`" + ",".join(self.spellings) + {"": "", "=": f" {value}", "?": f"[={value}]"}[self.sign] + "`"


Row = tuple[list[str], list[Option]]


def joined(literals: str) -> str:
    return "".join(re.findall(r'"([^"]*)"', literals))


def as_typed(name: str) -> str:
    """The table joins a program and its subcommand with a hyphen."""
    if name.startswith("python3-"):
        return name.replace("--m-", " -m ")
    return name.replace("-", " ") if name.startswith(("busybox-", "crictl-", "docker-", "podman-")) else name


def option(word: str) -> Option:
    prefix, spellings, sign, choices = re.findall(r"^(~|\w:|)([^=?]+)([=?]?)(.*)$", word)[0]
    return Option(spellings.split(","), sign, choices.split("|") if choices else [], prefix != "~")


def table_rows() -> list[tuple[str, list[str], str]]:
    """(heading, names, options) for each row of both tables. The options are C++ literals, or empty."""
    rows, heading = [], ""
    pattern = rf"^// ([^\n]*)|^\w*PROGRAM\(({STRINGS}),[\w,\s]+({STRINGS})?\)"
    tables = "".join((ROOT / top / "programs/programs.inc").read_text() for top in ("kubelet-sim", "features/toolbox"))
    for comment, names, text in re.findall(pattern, tables, re.MULTILINE):
        if names:
            rows.append((heading, joined(names).split(), text))
        else:
            heading = comment
    return rows


def sections() -> dict[str, list[Row]]:
    """{heading: [(names, options)]}. Neighbors with the same options share a row."""
    found: dict[str, list[Row]] = {}
    for (heading, text), rows in itertools.groupby(table_rows(), key=lambda row: (row[0], row[2])):
        if text:
            names = [name for row in rows for name in row[1]]
            listed = [word for word in joined(text).split() if word != "+" and not word.startswith("!")]
            found.setdefault(heading, []).append((names, [option(word) for word in listed]))
    return found
