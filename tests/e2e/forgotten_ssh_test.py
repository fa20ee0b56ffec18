"""Types each node command of every lab's solutions at the first prompt of an exam. KUBELOOP names the program.

No line does harm even if a real shell gets it: PATH has only stand-ins that record their call, and every absolute path
is moved below a directory of decoys, so that a redirection or a `cd` stays there too.
"""
import pathlib
import re
import shlex

from exam_machine_test import Case, suite

LABS = pathlib.Path(__file__).resolve().parents[2] / "labs"
WORD = r"""(?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|[^\s;&|()<>'"\\])+"""
SSH = re.compile(rf"kubeloop ssh +{WORD}(?: +--)?((?:(?: |\\\n)+{WORD})*)(?: *<<-? *'?(\w+)'?[^\n]*\n(.*?\n)\2$)?",
                 re.DOTALL | re.MULTILINE)
PATH = re.compile(r"(?<![\w./~*$}-])/(?!dev/null)(?:bin|boot|dev|etc|home|lib|mnt|opt|proc|root|run|sbin|srv|sys|tmp|usr|var)\b"
                  r"[\w./-]*")


def node_commands(script):
    """What each `kubeloop ssh` gives to the shell of its node, with its here-document."""
    script = re.sub(r"(?m)^#.*", "", re.sub(r"\{\{(\w+)\}\}", r"\1", script))
    for start in re.finditer("kubeloop ssh", script):
        words, _, document = SSH.match(script, start.start()).groups()
        command = " ".join(shlex.split(words.replace("\\\n", " ")))
        yield (document, "") if document and command in ("", "bash", "bash -e") else (command, document or "")


class ForgottenSsh(Case):
    def typed_lines(self, decoys):
        commands = sorted({one for path in LABS.rglob("*.sh") for one in node_commands(path.read_text())})
        self.assertGreater(len(commands), 300)
        for command, document in commands:
            # Nobody answers here, so a loop would wait for ever.
            command = re.sub(r"\bsleep [\d.]+", "true", re.sub(r"do sleep [\d.]+; done", "do break; done", command))
            self.assertNotRegex(PATH.sub("decoy", command), r"(?m)(>|\bcd|^|&&| \|)\s*/(?!dev/null)|\b(kill|exec) |PATH=")
            line = f"( {command}\n) <<'END_OF_INPUT'\n{document}END_OF_INPUT\n"
            yield PATH.sub(lambda path: f"{decoys}{path[0]}", line)

    def lay_decoys(self, decoys, script):
        for path in sorted(set(re.findall(rf"{re.escape(str(decoys))}[\w./-]*", script)), reverse=True):
            self.assertTrue(pathlib.Path(path).resolve().is_relative_to(decoys), path)
            if not pathlib.Path(path).exists():
                pathlib.Path(path).parent.mkdir(parents=True, exist_ok=True)
                pathlib.Path(path).write_text("decoy\n")

    def state_of(self, decoys):
        return {path: (path.lstat().st_mode, path.lstat().st_ctime_ns) for path in [decoys, *decoys.rglob("*")]}

    def test_no_node_command_of_a_solution_changes_the_host(self):
        decoys = self.root / "decoys"
        lines = list(self.typed_lines(decoys))
        self.lay_decoys(decoys, "".join(lines))
        for name in {"bash", "sh", *re.findall(r"(?<![\w./-])[a-z][\w.-]*", "".join(lines))}:
            self.write_program(f"stand-ins/{name}", f'echo "$0" >> {self.root}/user/reached')
        self.environment |= {"PATH": str(self.root / "stand-ins"), "SHELL": str(self.root / "stand-ins/bash")}
        before = self.state_of(decoys)
        script = "exec 2>&1\n"  # two streams would have no order
        # The machine gets the same directories, so that its writes succeed.
        script += "".join(f"mkdir -p {path}\n" for path in before if path.is_dir())
        script += "".join(f"{line}echo; echo typed line {number}\n" for number, line in enumerate(lines))
        self.start_exam()
        text = self.kubeloop("exam task 1 --shell", f"{script}grep -rq . {decoys}/etc/kubernetes && echo written there\n")
        self.assertEqual(re.findall(r"(?m)^typed line (\d+)$", text), [str(number) for number in range(len(lines))])
        self.assertTrue(text.endswith("written there\n"), text[-500:])
        self.assertEqual(self.state_of(decoys), before)
        self.assert_host_is_unchanged()


if __name__ == "__main__":
    suite.main()
