"""Tests the shell that `kubeloop lab start` offers, from bash on a pseudo-terminal. KUBELOOP names the program."""
import os
import pathlib
import pty
import select
import shutil
import subprocess
import sys
import tempfile
import unittest

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent / "tools"))
import suite  # noqa: E402

START = '"$KUBELOOP" lab start "$LAB"'
STOP = '"$KUBELOOP" lab stop'
OFFER = "[Y/n] "
PROMPT = "ready> "


class LabShell(unittest.TestCase):
    def setUp(self):
        home = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, home)
        (home / ".bashrc").write_text(f"PS1='{PROMPT}'; export KUBECONFIG=~/production; unset HISTFILE\n")
        lab = shutil.copytree(HERE / "labs/handover", home / "handover")
        shutil.copy(HERE / "labs/short-setup.yaml", lab / "setup.yaml")
        environment = {"HOME": str(home), "KUBELOOP_HOME": str(home / "state"), "SHELL": shutil.which("bash"),
                       "TERM": "dumb", "LAB": str(lab), "PATH": os.environ["PATH"],
                       "KUBELOOP": os.environ["KUBELOOP"]}
        self.addCleanup(subprocess.run, [os.environ["KUBELOOP"], "lab", "stop", "--all"], env=environment,
                        capture_output=True, check=True)
        pid, self.terminal = pty.fork()
        if pid == 0:
            os.execvpe("bash", ["bash"], environment)
        self.addCleanup(os.waitpid, pid, 0)
        self.addCleanup(os.close, self.terminal)
        self.read_until(PROMPT)

    def read_until(self, end):
        text = b""
        while not text.endswith(end.encode()):
            self.assertTrue(select.select([self.terminal], [], [], 120)[0], text)
            text += os.read(self.terminal, 1)
        return text.decode()

    def type(self, line, until=PROMPT):
        os.write(self.terminal, f"{line}\n".encode())
        return self.read_until(until)

    def test_enter_opens_a_shell_on_the_lab_whatever_bashrc_sets(self):
        self.type(START, until=OFFER)
        self.assertIn("(lab) " + PROMPT, self.type(""))
        self.assertRegex(self.type("echo $KUBECONFIG $PWD"), r"lab-handover/kubeconfig \S+/lab-handover/work")
        self.assertIn("Run `exit`", self.type("kubeloop lab stop"))
        self.type("exit")
        self.assertIn("/production", self.type("echo $KUBECONFIG"))

    def test_the_shell_has_the_alias_the_completion_and_the_ssh_of_the_exam(self):
        if not shutil.which("kubectl"):
            self.skipTest("needs kubectl")
        self.type(START + " --shell")
        self.assertIn("namespace/kube-system", self.type("k get namespaces -o name"))
        self.assertIn("namespace/kube-public", self.type("k get namespace -o name kube-pu\t"))
        for line in ("ssh node-1 hostname", "ssh -q -o BatchMode=no root@node-1 -- hostname", "ssh no\t1 hostname"):
            self.assertIn("on node-1.", self.type(f'{line} | sed "s/^[a-z0-9-]*/on &./"'), line)
        self.type("ssh node-1", until="root@node-1:~# ")
        self.type("exit")
        for line, problem in (("ssh node-9", "node-9"), ("ssh -L 80:a:80 node-1", "not simulated"),
                              ("scp a node-1:", "not simulated"), ("ssh -l", "needs a value")):
            self.assertRegex(self.type(f"{line} || echo failed-$((1 + 1))").split("\n", 1)[1], f"(?s){problem}.*failed-2")

    def test_no_gives_the_export_line(self):
        self.type(START, until=OFFER)
        self.assertIn("  export KUBECONFIG=", self.type("n"))

    def test_the_offer_expires(self):
        self.assertRegex(self.type(START), "(?s)No answer.*  export KUBECONFIG=")

    def test_scripts_pipes_and_lines_typed_ahead_get_no_offer(self):
        for line in (f"sh -c '{START}; {STOP}'", f"{START} | cat; {STOP}", f"{START} --no-shell; {STOP}",
                     f"{START}\n# typed ahead"):
            text = self.type(line)
            self.assertIn("  export KUBECONFIG=", text)
            self.assertNotIn(OFFER, text, line)


if __name__ == "__main__":
    suite.main()
