"""Tests what a person at a terminal gets: lines that fit, a pager for long output, and neither of them in a pipe."""
import fcntl
import os
import pathlib
import pty
import re
import struct
import subprocess
import sys
import tempfile
import termios
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tools"))
import suite  # noqa: E402

ROWS = 30


class ScreenTest(unittest.TestCase):
    def setUp(self):
        self.home = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.environment = os.environ | {"KUBELOOP_HOME": str(self.home / "state"), "KUBECONFIG": str(self.home / "config"),
                                         "TERM": "xterm", "PAGER": "tee paged"}

    def on_terminal(self, line, columns=100, code=0, **variables):
        """Returns stdout and stderr, as the terminal got them, without its control sequences."""
        ours, theirs = pty.openpty()
        self.addCleanup(os.close, ours)
        fcntl.ioctl(theirs, termios.TIOCSWINSZ, struct.pack("HHHH", ROWS, columns, 0, 0))
        process = subprocess.Popen([os.environ["KUBELOOP"], *line.split()], cwd=self.home, env=self.environment | variables,
                                   stdin=subprocess.DEVNULL, stdout=theirs, stderr=theirs)
        os.close(theirs)
        shown = b""
        try:
            while chunk := os.read(ours, 65536):
                shown += chunk
        except OSError:  # Linux reports the end in this way
            pass
        text = re.sub(r"\x1b\[[0-9;?]*[A-Za-z]", "", shown.decode()).replace("\r\n", "\n")
        self.assertEqual(process.wait(), code, text)
        return re.sub(r"(?m)^.*\r", "", text)

    def in_pipe(self, line):
        return subprocess.run([os.environ["KUBELOOP"], *line.split()], cwd=self.home, env=self.environment,
                              capture_output=True, encoding="utf-8", check=True).stdout

    def paged(self):
        path = self.home / "paged"
        text = path.read_text() if path.exists() else ""
        path.unlink(missing_ok=True)
        return text

    def test_text_fits_the_terminal(self):
        for line in ["lab list", "lab list --coverage", "run --list", "run pod-creation --time virtual -v", "run --help-all",
                     "help topics", "quiz status", "exam standing --track cka"]:
            for columns in (80, 100):
                with self.subTest(line, columns=columns):
                    rows = self.on_terminal(line, columns).splitlines()
                    self.assertGreater(len(rows), 5)
                    self.assertEqual([row for row in rows if len(row) > columns and not re.match(r" *kubeloop ", row)], [])

    def reference(self):
        """The rows of the options of each command, as (spelling, text)."""
        pages = re.split(r"(?m)^## kubeloop (.*)\n", self.in_pipe("help --markdown"))[1:]
        self.assertGreater(len(pages), 100)
        return {name: re.findall(r"(?m)^\| `(-[^`]*)` \| (.*) \|$", page) for name, page in zip(pages[::2], pages[1::2])}

    def test_every_help_fits_the_screen_and_says_if_there_is_more(self):
        for name, options in (self.reference() | dict.fromkeys(["", "lab", "exam", "quiz", "sched"], [])).items():
            with self.subTest(name):
                text = self.in_pipe(f"{name} --help")
                self.assertLess(text.count("\n"), ROWS)
                self.assertLessEqual(max(map(len, text.splitlines())), 100)
                self.assertTrue("--help-all" in text or all(spelling.split()[0] in text for spelling, _ in options))

    def test_an_option_has_one_name_and_one_meaning(self):
        for name, options in self.reference().items():
            for spelling, text in options:
                with self.subTest(name, option=spelling):
                    self.assertNotRegex(spelling, r"^--config |--.*, --|^-o(?!, --output )|^--report (?!FORMAT=FILE)")
                    if spelling.startswith("--context "):
                        self.assertTrue(text.startswith("the cluster of this kubeconfig context"), text)

    def test_a_page_of_the_manual_fits_but_for_its_code(self):
        rows = self.on_terminal("help writing-scenarios").splitlines()
        self.assertLessEqual(sum(len(row) > 100 for row in rows), len(rows) / 20)
        self.assertIn("  - apply: {file: web.yaml}", rows)

    def test_data_is_never_wrapped_or_paged(self):
        for line in ["lab list -o json", "run --list --output=json", "lint --schema lab"]:
            self.assertTrue(self.on_terminal(line, 40).startswith(self.in_pipe(line)), line)
            self.assertEqual(self.paged(), "")
        self.assertEqual(self.on_terminal("completion bash", 40), self.in_pipe("completion bash"))

    def test_only_long_output_on_a_terminal_is_paged(self):
        shown = self.on_terminal("lab list")
        self.assertIn("services-do-not-answer", self.paged())
        self.assertRegex(shown, r"\nStart one: kubeloop lab start \S+\n$")
        self.assertLess(self.on_terminal("--help").count("\n"), ROWS)
        self.assertIn("DOMAIN", self.in_pipe("lab list"))
        self.assertEqual(self.paged(), "")

    def test_nothing_is_lost_without_a_working_pager(self):
        for variables in [{"PAGER": ""}, {"PAGER": "no-such-pager"}, {"TERM": "dumb"}]:
            self.assertEqual(self.on_terminal("lab list", **variables).count("services-do-not-answer "), 1)
            self.assertEqual(self.paged(), "")
        self.on_terminal("help commands", PAGER="true")  # one that reads nothing

    def test_the_result_of_an_exam_is_one_screen_and_its_review_is_paged(self):
        self.in_pipe("exam start --track ckad --count 3 --seed 1")
        shown = self.on_terminal("exam finish", code=4)
        self.assertRegex(shown, r"(?s)^Preparing the review \.\.\.\n0 % in .*\nTASK .*\nDOMAIN .*kubeloop exam review")
        self.assertLess(shown.count("\n"), ROWS)
        self.on_terminal("exam review")
        rows = self.paged().splitlines()[2:]
        self.assertRegex(rows[0], r"^0 % in .*: not passed")
        self.assertEqual(rows[0], rows[-1])
        self.assertTrue(any(row.startswith("DOMAIN") for row in rows[:ROWS]))


if __name__ == "__main__":
    suite.main()
