"""Runs every command with a full disk: none may exit with 0, abort, or damage an earlier file. KUBELOOP names the program.

/dev/full stands in for the disk below stdout, and a limit on the size of files for the disk below all other files.
"""
import os
import pathlib
import re
import resource
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path += [str(TESTS / "released"), str(TESTS / "tools")]
import suite  # noqa: E402
from home import Home, free_port  # noqa: E402

PRINTS, WRITES, SILENT = "prints", "writes", "silent"
SCENARIO = "apiVersion: kubeloop.dev/v1\nkind: Scenario\nmetadata: {name: s}\nspec:\n  cluster: {nodes: 1}\n"
POD = "{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: web, image: nginx}]}}"
FILES = {
    "web.yaml": POD,
    "s.yaml": SCENARIO + f"  steps:\n  - wait: {{object: serviceaccount/default/default, within: 60s}}\n  - apply: {POD}\n"
                         "  - wait: {object: pod/default/web, condition: Ready, within: 60s}\n",
    "fails.yaml": SCENARIO + "  steps: [{assert: {object: pod/default/none, condition: Ready}}]\n",
    "checks.yaml": "apiVersion: kubeloop.dev/v1\nkind: Checks\nmetadata: {name: c}\n"
                   "spec: {checks: [{name: Node, object: node/node-1, condition: Ready}]}\n",
    "own/q.yaml": "exam: kcna\ndomain: fundamentals\nquestions:\n- {id: a, objective: pods, ask: 'Which?', "
                  "right: {text: good, why: It is.}, source: 'https://example.com/a',\n"
                  "   wrong: [{text: bad, why: It is not.}, {text: worse, why: Not at all.}]}\n",
    "two/lab.yaml": "title: Two steps\nlevel: beginner\nminutes: 1\npoints: 10\n"
                    "tracks: [{exam: cks, domain: system, objective: host}]\n",
    "two/setup.yaml": SCENARIO + "  steps: [{sleep: 1s}]\n",
    "two/task.md": "Make files.\n",
    "two/hints.md": "## Where (1 point)\nOn the node.\n",
    "two/debrief.md": "That was all.\n",
    "two/solution.sh": "true\n",
    "two/steps/1.md": "Make /a.\n",
    "two/steps/2.md": "Make /b.\n",
    "two/checks.yaml": "checks:\n- {name: A, say: No /a., step: 1, onNode: {node: node-1, run: test -f /a}}\n"
                       "- {name: B, say: No /b., step: 2, onNode: {node: node-1, run: test -f /b}}\n",
    **{f"old.{extension}": "an earlier result\n" for extension in "json xml html mmd sarif txt zip snapshot".split()},
    "old.yaml": "# Fails: in an earlier run\n",
}
OWN = "--questions own --no-built-in"
REPORTS = "--report json=old.json --report html=old.html"
# Each list is a session. A line runs with the full disk below its files if it WRITES, and then with a full stdout,
# which lets it do its work, so that the next line finds what it needs.
WITHOUT_CLUSTER = [
    ("version", PRINTS), ("--version", PRINTS), ("run --help", PRINTS), ("help topics", PRINTS), ("help --man", PRINTS),
    ("completion bash", PRINTS), ("__complete ru", PRINTS), ("run --list", PRINTS), ("lint s.yaml", PRINTS),
    ("lint s.yaml -o json", PRINTS), ("copy pod-creation copied", PRINTS, WRITES),
    ("run web.yaml --save saved.yaml", PRINTS, WRITES), ("run web.yaml --speed 100000x", PRINTS),
    (f"run web.yaml -o json {REPORTS} --report junit=old.xml --report sarif=old.sarif --report mermaid=old.mmd",
     PRINTS, WRITES),
    ("run s.yaml --seeds 1 --report junit=old.xml", PRINTS, WRITES), ("run fails.yaml --shrink old.yaml", PRINTS, WRITES),
    ("sched check --cases 1 --report junit=old.xml", PRINTS, WRITES),
    ("sched record s.yaml", PRINTS), ("sched record s.yaml --out baseline.json", SILENT, WRITES),
    ("sched diff baseline.json s.yaml --report text=old.txt --report junit=old.xml", PRINTS, WRITES),
    ("sched generate --nodes 1 --pods 1", PRINTS, WRITES), ("import dump.yaml", PRINTS, WRITES),
    (f"whatif dump.yaml --add-nodes 1 --runs 1 {REPORTS}", PRINTS, WRITES), ("capacity web.yaml --dump generated", PRINTS),
    ("envtest --with scheduler", PRINTS, WRITES),
    ("exam standing", PRINTS), ("lab status", PRINTS),
    ("lab list", PRINTS), ("lab next", PRINTS), ("lab new mine", PRINTS, WRITES), ("lab lint mine --static", PRINTS),
    ("lab pack mine old.zip", PRINTS, WRITES),
    ("quiz lint own", PRINTS), ("quiz play kcna/pending-without-cpu", PRINTS), (f"quiz status {OWN}", PRINTS),
    (f"quiz start --track kcna {OWN} <a", PRINTS, WRITES),
    (f"quiz exam --track kcna {OWN} {REPORTS} <a finish", PRINTS, WRITES), ("quiz stop --force", SILENT, WRITES),
]
WITH_CLUSTER = [
    ("up --nodes 1 --port PORT", PRINTS, WRITES), ("run s.yaml --name kubeloop", PRINTS), ("list", PRINTS), ("status", PRINTS),
    ("kubeconfig", PRINTS), ("image load own:1", PRINTS), ("explain web", PRINTS), ("why jane get pods", PRINTS),
    ("reach web kubernetes:443 -o json", PRINTS), ("flow", PRINTS), ("flow --follow", PRINTS), ("check checks.yaml", PRINTS),
    ("logs apiserver", PRINTS), ("logs apiserver --follow", PRINTS), ("ssh node-1 -- hostname", PRINTS),
    ("ui --no-browser", PRINTS), ("fault ada conflict", PRINTS), ("export logs exported", PRINTS, WRITES),
    ("snapshot save old.snapshot", PRINTS, WRITES), ("stop", SILENT), ("snapshot restore old.snapshot", PRINTS, WRITES),
    ("repair", PRINTS), ("down", SILENT, WRITES),
]
WITH_LAB = [
    ("lab start ./two", PRINTS, WRITES), ("lab task", PRINTS), ("lab hint", PRINTS, WRITES),
    (f"lab check {REPORTS}", PRINTS, WRITES), ("lab results .", PRINTS), ("lab skip", PRINTS, WRITES),
    ("lab solution", PRINTS, WRITES), ("lab reset", SILENT, WRITES), ("lab stop", SILENT),
    ("lab start predict-a-start", PRINTS), *((f"lab answer {number} a", PRINTS, WRITES) for number in (1, 2, 3, 4)),
    ("lab play", PRINTS, WRITES), ("lab stop", SILENT),
    ("exam start --track kcna predict-a-start", PRINTS, WRITES), ("exam task 1", PRINTS, WRITES),
    ("exam answer 1 a", PRINTS, WRITES), ("exam flag 1", PRINTS, WRITES), (f"exam finish {REPORTS}", PRINTS, WRITES),
    ("exam status", PRINTS),  # the exam is still open, because its result was lost
    ("exam stop --force", SILENT), (f"exam review {REPORTS}", SILENT, WRITES), ("exam review", PRINTS),
]
WITHOUT_RESULT = {"balance"}  # a daemon, which only logs on stderr


def limit_file_size():
    signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
    resource.setrlimit(resource.RLIMIT_FSIZE, (8, 8))


class FullDisk(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.root / "bin").symlink_to(pathlib.Path(os.environ["KUBELOOP"]).resolve().parent)
        self.home = Home(self.root)
        self.addCleanup(self.home.remove_clusters)
        for name, text in FILES.items():
            (self.root / name).parent.mkdir(parents=True, exist_ok=True)
            (self.root / name).write_text(text)
        shutil.copy(TESTS.parent / "docs/examples/regression/dump.yaml", self.root)

    def lasting_files(self):
        """The user's files, and the progress of labs, exams and quizzes."""
        paths = [path for path in self.root.iterdir() if path.is_file()]
        paths += [*self.root.glob("state/*.json"), *self.root.glob("state/*/attempt.json")]
        # The time of a hand-in needs no room, and is meant to last.
        return {path: path.read_bytes() for path in paths if not path.match("exam.finished-*") or path.stat().st_size > 0}

    def attempt(self, line, **how):
        words, _, typed = line.replace("PORT", str(free_port())).partition(" <")
        if words.startswith("exam answer"):
            self.home.environment["KUBECONFIG"] = str(self.root / "state/exam-1/kubeconfig")
        return subprocess.run(["bin/kubeloop", *words.split()], input="\n".join(typed.split()) + "\n", cwd=self.root,
                              env=self.home.environment, stderr=subprocess.PIPE, text=True, timeout=300, **how)

    def play(self, session):
        for line, *traits in session:
            if WRITES in traits:
                with self.subTest(line, full="files"):
                    before = self.lasting_files()
                    ended = self.attempt(line, stdout=subprocess.DEVNULL, preexec_fn=limit_file_size)
                    self.assertIn(ended.returncode, (1, 4) if "--shrink" in line else (1,), ended.stderr)
                    self.assertRegex(ended.stderr, "File too large|Input/output error")
                    self.assertEqual(self.lasting_files(), before)
            with self.subTest(line, full="stdout"), open("/dev/full", "w") as full:
                ended = self.attempt(line, stdout=full)
                told = ended.stderr.count("kubeloop: the output cannot be written: No space left on device")
                self.assertEqual(told, PRINTS in traits, ended.stderr)
                self.assertIn(ended.returncode, (0,) if SILENT in traits else (1, 255), ended.stderr)

    def test_every_command_is_listed(self):
        commands = re.findall(r"^#+ kubeloop (.+)", self.home.kubeloop("help", "--markdown"), re.MULTILINE)
        self.assertGreater(len(commands), 50)
        lines = [line + " " for line, *_ in WITHOUT_CLUSTER + WITH_CLUSTER + WITH_LAB]
        unlisted = {command for command in commands if not any(line.startswith(command + " ") for line in lines)}
        self.assertEqual(unlisted, WITHOUT_RESULT)

    def test_commands_without_a_cluster(self):
        self.home.kubeloop("lab", "list")  # unpacks the built-in labs while there is room
        self.play(WITHOUT_CLUSTER)

    def test_commands_of_a_cluster(self):
        self.play(WITH_CLUSTER)

    def test_commands_of_labs_and_exams(self):
        self.home.kubeloop("lab", "list")
        self.play(WITH_LAB)

    def test_a_closed_stdout_is_an_error_but_a_full_stderr_and_a_reader_that_stops_are_none(self):
        self.home.run("sh", "-c", "kubeloop version >&-", code=1)
        self.assertIn("passed", self.home.run("sh", "-c", "kubeloop run web.yaml 2>/dev/full"))
        self.assertEqual(self.home.run("sh", "-c", "kubeloop help --man | head -c 0", with_stderr=True), "")

    def test_paths_are_checked_before_the_input_is_read(self):
        for line in ("run none.yaml --report json=", "run none.yaml --shrink ", "sched record none.yaml --out ",
                     "sched diff a.json b.json --report json=", "whatif none.yaml --add-nodes 1 --report html=",
                     "import none.yaml --out ", "lab check --report json=", "exam finish --report html=",
                     "quiz exam --report json=", "lab pack none "):
            with self.subTest(line):
                told = self.home.kubeloop(*(line + "web.yaml/a.zip").split(), code=1, with_stderr=True)
                self.assertRegex(told, r"\Akubeloop: .*web.yaml/a.zip cannot be written: Not a directory\n\Z")


if __name__ == "__main__":
    suite.main()
