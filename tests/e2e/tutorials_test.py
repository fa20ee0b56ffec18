"""Runs the commands of the README and the tutorials, each page in one shell, and compares their output.

In a `console` block, a command begins with "$ ", and the lines after it are its stdout and stderr. "..." matches any
text, and a duration matches any other. Each line of an `sh` block is a command whose output is not compared. A command
must exit with code 0, unless it has the comment "# exits with code N". Each `kubeloop up` gets a free port.

KUBELOOP names the program, and KUBELOOP_MANUAL the directory of the manual (default: docs/).
"""
import collections
import dataclasses
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tools"))
import suite  # noqa: E402
from ports import free_port  # noqa: E402

MANUAL = pathlib.Path(os.environ.get("KUBELOOP_MANUAL", suite.ROOT / "docs"))
END_MARK = "\x1e"
PAGE_TIMEOUT_SECONDS = 300


@dataclasses.dataclass
class Command:
    text: str
    output: str

    def code(self):
        stated = re.search(r"# exits with code (\d+)", self.text)
        return int(stated[1]) if stated else 0


def commands_of(page, languages="console|sh"):
    commands = []
    for language, block in re.findall(rf"^```({languages})\n(.*?)^```$", page, re.MULTILINE | re.DOTALL):
        if language == "sh":
            commands += [Command(line, "...") for line in block.splitlines()]
            continue
        for part in re.split(r"^\$ ", block, flags=re.MULTILINE)[1:]:
            text, mark, output = part.partition("\nEND\n" if re.search("<<'?END'?\n", part) else "\n")
            commands.append(Command(text + mark.rstrip("\n"), output))
    return commands


def matches(expected, output):
    def comparable(text):
        text = re.sub(r"(?m)^\d+ of \d+ \w+(, about .* left)?\n", "", text)  # progress, on a slow machine
        return re.sub(r" *\b\d+\.\d+ ?s\b", " DURATION", text)

    # A line of "..." also matches no line at all.
    parts = re.split(r"^\.\.\.\n|\.\.\.$\n?|\.\.\.", comparable(expected), flags=re.MULTILINE)
    return re.fullmatch(".*".join(map(re.escape, parts)), comparable(output), re.DOTALL) is not None


def on_free_ports(script):
    """Leaves the default port to the suites that test it. A cluster gets the same port at each start."""
    ports = collections.defaultdict(free_port)
    return re.sub(r"\bkubeloop up\b( --name \S+)?(?!.*--port)", lambda up: f"{up[0]} --port {ports[up[1]]}", script)


def with_one_fault(command):
    """Each fault of --fault-each-write takes a cluster. Tries the first, and expects what the page shows of it."""
    if suite.IS_THOROUGH or "--fault-each-write" not in command.text:
        return command
    shown = re.findall(r".*(?:kill:1|kill at|passes|makes|final objects).*", command.output)
    output = "".join(f"...\n{re.sub(r' {2,}|; .*', '...', line)}\n" for line in shown) + "...\n"
    return Command(command.text.replace("--fault-each-write", "--fault-at kill:1 --fault-each-write"), output)


def with_few_runs(command):
    """A script that sweeps all outages does so in two runs each. The worst of these may be some seconds shorter."""
    if suite.IS_THOROUGH or not re.search(r"check\.sh|accepted\.yaml", command.text):
        return command
    output = re.sub(r"\b5m\d+s", "5m...s", command.output)
    return Command(command.text.replace("whatif prod ", "whatif prod --runs 2 "), output)


def has_kubectl(minor):
    if not shutil.which("kubectl"):
        return False
    version = subprocess.run(["kubectl", "version", "--client", "-o", "json"], capture_output=True, text=True).stdout
    return int(re.search(r'"minor": "(\d+)', version)[1]) >= minor


class Reader(unittest.TestCase):
    oldest_kubectl = 27

    def run_commands(self, commands):
        if any(command.text.startswith("kubectl") for command in commands) and not has_kubectl(self.oldest_kubectl):
            self.skipTest(f"needs kubectl 1.{self.oldest_kubectl} or newer")
        home = self.enterContext(tempfile.TemporaryDirectory())
        programs = os.path.dirname(os.path.abspath(os.environ["KUBELOOP"]))
        environment = {"HOME": home, "PATH": f"{programs}:{os.environ['PATH']}"}
        environment |= {name: value for name, value in os.environ.items() if name.startswith(("LLVM_PROFILE", "GOGC"))}
        for words in (["exam", "finish"], ["lab", "stop", "--all"], ["down", "--all"]):
            self.addCleanup(subprocess.run, ["kubeloop", *words], env=environment, cwd=home, capture_output=True)
        # The shell stops at the first wrong exit code, so that kubectl never runs without its cluster.
        script = "".join(f'{command.text}\ncode=$?; printf "{END_MARK}$code{END_MARK}"\n'
                         f"((code == {command.code()})) || exit\n" for command in commands)
        printed = subprocess.run(["bash", "-c", on_free_ports(script)], env=environment, cwd=home, encoding="utf-8",
                                 stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                                 timeout=PAGE_TIMEOUT_SECONDS).stdout.split(END_MARK)
        for command, output, code in zip(commands, printed[::2], printed[1::2]):
            with self.subTest(command.text):
                self.assertEqual(int(code), command.code(), output)
                self.assertTrue(matches(command.output, output), f"\nthe page:\n{command.output}\nprinted:\n{output}")
        self.assertEqual(len(printed) // 2, len(commands), "not all commands have run")


class TutorialsTest(Reader):
    def follow(self, commands):
        self.assertGreater(len(commands), 5)
        self.run_commands(commands)

    def test_readme(self):
        self.follow(commands_of((suite.ROOT / "README.md").read_text()))

    def test_tutorials(self):
        pages = sorted(MANUAL.glob("tutorials/*.md"))
        self.assertGreaterEqual(len(pages), 3)
        for page in pages:
            with self.subTest(page.name):
                self.follow([with_few_runs(with_one_fault(command)) for command in commands_of(page.read_text())])
            self.doCleanups()

    def test_other_output_does_not_match(self):
        self.assertTrue(matches("...\na 0.5 s\n...\nb ...\n", "a 12.0 s\nx\ny\nb c\n"))
        self.assertTrue(matches("a\n", "4 of 48 runs, about 3 s left\na\n"))
        for output in ["a\nc\n", "a\nb\nc\n", "b\na\n", ""]:
            self.assertFalse(matches("a\n...\nb\n", output))


if __name__ == "__main__":
    suite.main()
