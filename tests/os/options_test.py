"""The options of the simulated programs, beside GNU's programs on this machine. KUBELOOP names our program."""
import os
import pathlib
import random
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import unittest

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path += [str(TESTS / "released"), str(TESTS / "tools")]
import option_cases  # noqa: E402
import program_table  # noqa: E402
import suite  # noqa: E402
from home import Home  # noqa: E402

SECTIONS = program_table.sections()
REGEX_PARTS = ["a", "b", ".", r"\d", r"\D", r"[\d.]", r"[^a\s]", "[a-c]", "(a|ab)", "(?:b|1)", "(?i:A)", "(?<n{}>b)"]
REGEX_CONDITIONS = ["(?=b)", "(?!a)", "(?<=a)", "(?<!b1)", r"\b", "|", "$"]


def perl_expression(rng):
    parts = [rng.choice(REGEX_PARTS).format(i) + rng.choice(["", "", "+", "*", "?", "+?", "*?", "{1,2}"])
             + rng.choice(REGEX_CONDITIONS + [""] * 12) for i in range(rng.randint(1, 3))]
    return rng.choice(["", "", r"a\K"]) + "".join(parts) + rng.choice(["b", "1", "a"])


def case_of(program, option):
    """The command line for an option, and its value there. Fails if there is none."""
    cases = option_cases.CASES.get(program, [])
    for command, text in cases:
        for word in shlex.split(text):
            spelling, _, value = word.partition("=")
            if spelling == option.spellings[0]:
                return command, value
    if not cases or (option.sign == "=" and not listed_values(option)):
        raise AssertionError(f"option_cases.py has no case for {program} {option.spellings[0]}")
    return cases[0][0], ""


def listed_values(option):
    return [one for one in option.choices if one.islower() and "*" not in one or one.isdigit()]


def ways_to_write(program, option, value):
    values = listed_values(option) + [value] * bool(value)
    for spelling in option.spellings:
        if spelling == "-NUMBER":
            yield f"-{value}"
        elif option.sign == "=":
            sign = "=" if spelling.startswith("--") and program != "jq" else " "
            yield from (spelling + sign + one for one in values)
        else:
            yield spelling
            yield from (f"{spelling}={one}" for one in values if spelling.startswith("--"))


def with_sampled_spelling(option, turn):
    """Short and long spellings take turns."""
    count = len(option.spellings)
    return option._replace(spellings=suite.sample_of(option.spellings, count, first=turn % count))


def filled(command, text):
    return "fresh; " + re.sub(r"(?<= )%(?![\w%.])", lambda _: text, command) + "; echo $?"


def refusal_and_help(name):
    program = name.removeprefix("busybox ")
    script = f"{{ command {program} --no-such-option; echo $?; command {program} --help; }} 2>&1"
    if program == name:
        return script
    # Only a build has these.
    return f"printf '%s\\n' 'FROM busybox' 'RUN {script}' | docker build -f - /mnt 2>/dev/null | grep -vE '^(Step|Success)'"


class Page(unittest.TestCase):
    def test_has_each_program_with_its_options(self):
        page = subprocess.run([os.environ["KUBELOOP"], "help", "programs"], capture_output=True, text=True, check=True)
        for names, options in (row for rows in SECTIONS.values() for row in rows):
            cells = [", ".join(f"`{program_table.as_typed(name)}`" for name in names),
                     " ".join(option.text() for option in options if option.has_effect),
                     " ".join(option.text() for option in options if not option.has_effect)]
            self.assertIn("| " + " | ".join(cells) + " |", page.stdout.splitlines())


class BesideGnu(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        root = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        (root / "bin").symlink_to(pathlib.Path(os.environ["KUBELOOP"]).parent)
        cls.home = Home(root)
        cls.addClassCleanup(cls.home.remove_clusters)
        cls.home.create_cluster("gnu", "--kubeadm", "--nodes=1")

    def ours(self, script):
        return self.home.run("kubeloop", "ssh", "--name", "gnu", "node-1", "--", "cat > /tmp/script; bash /tmp/script",
                             stdin=script)

    def compare(self, lines):
        """Returns what the real programs print for each line."""
        script = option_cases.PRELUDE + "".join(f"({line}) 2>/dev/null </dev/null; echo ====\n" for line in lines)
        real = subprocess.check_output(["bash", "-c", script], text=True, env={**os.environ, "TMPDIR": self.home.root})
        for line, ours, wanted in zip([*lines, ""], self.ours(script).split("===="), real.split("===="), strict=True):
            with self.subTest(line):
                self.assertEqual(ours, wanted)
        return dict(zip(lines, (text.lstrip("\n") for text in real.split("====")), strict=False))

    def compare_options(self, program, options):
        """Returns the numbers of compared options and command lines. Every option must have a case."""
        cases = suite.sample_of([(option, *case_of(program, option)) for option in options], 2)
        lines = [[filled(command, way) for way in ways_to_write(program, with_sampled_spelling(option, turn), value)]
                 for turn, (option, command, value) in enumerate(cases)]
        plain = [filled(command, "") for _, command, _ in cases]
        real = self.compare([line for some in lines for line in some] + sorted(set(plain)))
        idle = [option.spellings[0] for (option, _, _), some, without in zip(cases, lines, plain, strict=True)
                if option.has_effect and all(real[line] == real[without] for line in some)]
        self.assertEqual([one for one in idle if (program, one) not in option_cases.SHOW_NO_EFFECT], [],
                         "the cases of these options give the same without them")
        return len(cases), sum(map(len, lines))

    def test_each_spelling_of_each_option(self):
        declared = compared = lines = 0
        for (program, *_), options in SECTIONS["Files and text"]:
            declared += len(options)
            options = [one for one in options if (program, one.spellings[0]) not in option_cases.NOT_COMPARED]
            with self.subTest(program):
                if not shutil.which(program) or (program in option_cases.NEED_ROOT and os.geteuid() != 0):
                    self.skipTest(f"{program} is not installed, or its cases need root")
                more_options, more_lines = self.compare_options(program, options) if options else (0, 0)
                compared += more_options
                lines += more_lines
        print(f"{compared} of {declared} options compared, in {lines} command lines")

    def test_other_lines(self):
        lines = [line for line in option_cases.LINES if os.geteuid() == 0 or not line.startswith("chgrp ")]
        self.compare([f"fresh; {line}; echo $?" for line in lines])
        if lines != option_cases.LINES:
            self.skipTest("chgrp needs root")

    def test_every_program_refuses_other_options_and_lists_its_own(self):
        rows = [(program_table.as_typed(name), options) for heading, rows in SECTIONS.items()
                for names, options in rows for name in names if "web servers" not in heading]  # nodes have none
        names = " ".join(name for name, _ in rows if " " not in name)
        is_there = 'type -P $p >/dev/null || [ "$(type -t $p)" = builtin ]'
        self.ours(f"apt-get update; apt-get install -y $(for p in {names}; do {is_there} || echo $p; done)")
        script = "".join(f"{refusal_and_help(name)}; echo ====\n" for name, _ in rows)
        for (name, options), answer in zip(rows, self.ours(script).split("====\n")[:-1], strict=True):
            with self.subTest(name):
                self.assertRegex(answer, "^[^\n]*--no-such-option is unknown or not simulated.*\n2\nUsage: ")
                listed = [re.findall(r"(?:^  |, )([-+][^ ,[]+)", row) for row in answer.splitlines()[4:]]
                self.assertEqual(listed, [one.spellings for one in options])

    def test_what_is_not_simulated_is_refused(self):
        for line in ("sort -M", "sort -k1M", "cp -l a b", "head -n many", "grep --color=always a", "dig +trace a",
                     "dd conv=ucase", "stat -c %i /", "ps -o etime", "ps auxZ", "ss -t dport = :22", "bash -n",
                     "bash -o onecmd -c :", "ssh -o User=jane node-1", "journalctl -b -1", "journalctl -o json",
                     "systemctl --type=socket", "systemctl show -p Nice kubelet", "crictl -r /other.sock ps",
                     "curl -x proxy localhost", "grep " + "-e a " * 1001):
            with self.subTest(line[:40]):
                self.assertRegex(self.ours(f"{line} 2>&1; echo $?"), "not simulated.*\n2\n")

    def test_generated_expressions_of_perl(self):
        rng = random.Random(1)
        text = " ".join("".join(rng.choices("aabbA1.", k=9)) for _ in range(8))
        expressions = suite.sample_of([perl_expression(rng) for _ in range(300)], 3)
        self.compare([f"printf '%s\\n' {text} | grep -noP '{expression}'" for expression in expressions])


if __name__ == "__main__":
    suite.main()
