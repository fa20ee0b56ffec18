"""Tests the simulated machine that an exam's shell runs on. KUBELOOP names the program.

Stand-ins for the programs of nodes come first in PATH, so no line here does harm even if it reaches the host.
"""
import os
import pathlib
import pty
import select
import shutil
import subprocess
import sys
import tempfile
import termios
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tools"))
import suite  # noqa: E402

NODE_COMMANDS = ["swapoff -a", "systemctl restart containerd", "apt-get purge -y no-such-package", "sysctl --system",
                 "kubeadm version", "modprobe overlay", "crictl ps", "sudo swapoff -a"]


class Case(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.state = self.root / "state"
        for name in ("user", "stand-ins", "editors"):
            (self.root / name).mkdir()
        for name in {line.split()[0] for line in NODE_COMMANDS} | {"ssh", "kubectl"}:
            self.write_program(f"stand-ins/{name}", f'echo "$0" >> {self.root}/user/reached')
        self.write_program("editors/vi", 'for last; do :; done; echo edited >> "$last"')
        self.environment = {"HOME": str(self.root / "user"), "KUBELOOP_HOME": str(self.state), "SHELL": "/bin/bash",
                            "TERM": "dumb", "PATH": f"{self.root}/stand-ins:{self.root}/editors:{os.environ['PATH']}"}
        self.addCleanup(self.kubeloop, "lab stop --all")
        self.addCleanup(self.kubeloop, "exam stop --force", code=None)

    def write_program(self, path, script):
        (self.root / path).write_text(f"#!/bin/sh\n{script}\n")
        (self.root / path).chmod(0o700)

    def kubeloop(self, line, script="", code=0):
        end = subprocess.run([os.environ["KUBELOOP"], *line.split()], input=script, env=self.environment, timeout=120,
                             cwd=self.root / "user", stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        if code is not None:
            self.assertEqual(end.returncode, code, end.stdout)
        return end.stdout

    def start_exam(self):
        self.kubeloop("exam start --track cka --seed 1 set-a-quota node-is-not-ready")

    def in_task(self, script, number=1, code=0):
        """Returns what the script prints. It is read at once, so that ssh does not take it for its input."""
        text = self.kubeloop(f"exam task {number} --shell", f"{{ echo BEGIN\n{script}\n}} < /dev/null\n", code)
        return text.split("BEGIN\n", 1)[1]

    def assert_host_is_unchanged(self):
        self.assertEqual(list((self.root / "user").iterdir()), [])


class Scripts(Case):
    def test_a_lab_with_nodes_gets_the_machine_and_is_solved_there(self):
        self.kubeloop("lab start node-is-not-ready --seed 1")
        script = "{ hostname; swapoff -a; kubeloop lab solution > s; bash s; kubeloop lab check --watch; } < /dev/null\n"
        self.assertRegex(self.kubeloop("lab task --shell", script), "(?s)\nlearner\n.*Solved!")
        self.assert_host_is_unchanged()

    def test_one_shell_serves_all_tasks_and_files_persist(self):
        self.start_exam()
        text = self.in_task("""kept=$$; echo one > answer; echo note > ~/notes
            k config set-context --current --namespace kube-system; k create namespace only-in-one
            kubeloop exam task 2 > /dev/null; echo two > answer; k get namespace only-in-one
            [ $kept = $$ ] && ssh node-1 hostname""")
        self.assertRegex(text, r'"only-in-one" not found\nnode-1\n$')
        for number, answer in ((1, "one\n"), (2, "two\n")):
            self.assertEqual((self.state / f"exam-{number}/work/answer").read_text(), answer)
        self.assertNotIn("kube-system", (self.state / "exam-1/kubeconfig").read_text())
        self.assertEqual(self.in_task("cat answer ~/notes; k config view -o jsonpath='{..namespace}'"),
                         "one\nnote\nkube-system")
        self.kubeloop("exam stop --force")
        self.assertFalse((self.state / "exam.home").exists())

    def test_each_task_names_its_host_which_has_its_cluster_and_keeps_its_files(self):
        self.start_exam()
        self.assertIn("on its host: ssh task-1\n", self.kubeloop("exam task 1 --shell"))
        text = self.in_task("""echo base > ~/note; echo given > file
            ssh task-1 'hostname; cat file; ls ~; echo one > ~/note; echo 1 > answer; k create namespace only-in-one'
            cat answer; ssh task-2 'hostname; ls ~; k get namespace only-in-one; ssh node-1 hostname; ssh task-1'
            ssh task-3; echo $?; cat ~/note; kubeloop lab task | tail -n 1""")
        self.assertRegex(text, '^task-1\ngiven\nnamespace/only-in-one created\n1\ntask-2\n.*"only-in-one" not found\n'
                               "node-1\nssh: you are on task-2; .*\n.*has tasks 1 to 2\n255\nbase\n.*: ssh task-2\n$")
        self.assertEqual((self.state / "exam-1/work/answer").read_text(), "1\n")
        text = self.in_task("ssh task-1 'kubeloop exam task 2 > /dev/null; cat ~/note; k get ns only-in-one -o name'", 2)
        self.assertEqual(text, "one\nnamespace/only-in-one\n")
        self.assert_host_is_unchanged()


class InOneTask(Case):
    """These share an exam. Only one of them uses the task's working directory, and only one its cluster."""

    @classmethod
    def setUpClass(cls):
        cls.first = Case()
        cls.addClassCleanup(cls.first.doCleanups)
        cls.first.setUp()
        cls.first.start_exam()

    def setUp(self):
        self.root, self.state, self.environment = self.first.root, self.first.state, self.first.environment

    def test_commands_for_a_node_do_not_reach_the_host(self):
        script = "\n".join(NODE_COMMANDS + [f"mkdir -p {self.root}/user; echo x > {self.root}/user/new; exit 7"])
        self.assertEqual(self.in_task(script, code=7).count("this machine is no node"), len(NODE_COMMANDS))
        self.assert_host_is_unchanged()

    def test_kubeloop_writes_no_file_and_touches_no_other_cluster(self):
        for line in (f"exam finish --report json={self.root}/user/r.json", f"lab new {self.root}/user/lab",
                     "lab reset other", "stop --name other", f"up --apiserver-flag audit-log-path={self.root}/user/a"):
            self.assertIn("`exit` leads to your own computer", self.in_task(f"kubeloop {line}", code=2), line)
        self.assert_host_is_unchanged()

    def test_the_working_directory_is_mirrored_but_no_link_is_followed(self):
        self.in_task("mkdir -p a/b; echo 1 > a/b/old; echo 2 > file; ln -s /etc/hosts link")
        work = self.state / "exam-1/work"
        self.assertEqual(sorted(os.listdir(work)), ["a", "file"])
        (work / "out").symlink_to(self.root / "user")
        (work / "file").write_text("3\n")
        text = self.in_task("cat file; rm -r a; echo 4 > a; mkdir out; echo 5 > out/escaped")
        self.assertRegex(text, "(?s)^3\n.*out/escaped is not saved: a link is in its way")
        self.assertEqual((work / "a").read_text(), "4\n")
        self.assert_host_is_unchanged()

    def test_kubectl_reaches_pods(self):
        text = self.in_task("""k run web --image nginx:1.27 > /dev/null
            k wait --for condition=Ready pod/web --timeout 60s > /dev/null
            echo typed | k exec -i web -- sh -c 'cat; exit 3' 2> /dev/null; echo $?
            k exec web --as nobody -- true 2>&1 | grep -o Forbidden
            echo piped | k run once -i --rm --quiet --restart Never --image busybox:1.37 -- sh -c 'echo first; cat'
            k port-forward web 8080:80 > /dev/null & sleep 1; curl -s localhost:8080 | grep -o -m 1 'Welcome to nginx'""")
        self.assertEqual(text, "typed\n3\nForbidden\nfirst\npiped\nWelcome to nginx\n")


class Terminal(Case):
    def read_until(self, end):
        text = b""
        while not text.endswith(end.encode()):
            self.assertTrue(select.select([self.terminal], [], [], 60)[0], text)
            text += os.read(self.terminal, 1)
        return text.decode(errors="replace")

    def type(self, line, until):
        os.write(self.terminal, f"{line}\r".encode())
        return self.read_until(until)

    def open_shell(self):
        self.start_exam()
        pid, self.terminal = pty.fork()
        if pid == 0:
            os.chdir(self.root / "user")
            os.execve(os.environ["KUBELOOP"], ["kubeloop", "exam", "task", "1", "--shell"], self.environment)
        self.addCleanup(os.close, self.terminal)
        return pid

    @unittest.skipUnless(shutil.which("vim"), "there is no Vim")
    def test_the_real_vim_changes_only_the_opened_file(self):
        self.environment["TERM"], prompt = "xterm", "(task 1) learner$ "
        self.open_shell()
        self.read_until(prompt)
        self.type("echo old > a.txt; vim a.txt", "1L")
        self.type("Anew\x1b:!swapoff -a", "E145")
        for command in ("w b.txt", "w ~/c.txt", "w! >> ~/d.txt", "saveas ~/e.txt"):
            self.type(f"\r:{command}", "use :wq")
        self.type("\r:e! #\rAnew\x1b:wq", prompt)
        self.assertIn("oldnew", self.type("cat a.txt", prompt))
        self.assert_host_is_unchanged()

    def test_a_saved_text_is_on_the_node_while_the_editor_is_still_open(self):
        self.write_program("editors/vi", f'for last; do :; done; echo saved > "$last"; echo waiting; cat {self.root}/gate')
        os.mkfifo(self.root / "gate")
        self.open_shell()
        self.read_until("(task 1) learner$ ")
        self.type("ssh node-1", "root@node-1:~# ")
        self.type("vi /tmp/a", "waiting")
        script = "until grep saved /tmp/a; do sleep 0.1; done"
        self.assertIn("saved", self.kubeloop("ssh --name exam-1 node-1", script))
        (self.root / "gate").write_text("")
        self.read_until("root@node-1:~# ")

    def test_the_pager_runs_no_commands(self):
        self.write_program("editors/less", 'cat > /dev/null; echo "restricted: $LESSSECURE."')
        self.environment |= {"TERM": "xterm", "PAGER": "swapoff"}
        self.open_shell()
        self.read_until("(task 1) learner$ ")
        termios.tcsetwinsize(self.terminal, (2, 80))
        self.type("kubeloop exam finish > /dev/null; kubeloop exam review", "restricted: 1.")
        self.assert_host_is_unchanged()

    def test_an_exam_from_the_first_task_to_the_result(self):
        pid = self.open_shell()
        first, second, node = "(task 1) learner$ ", "(task 2) learner$ ", "root@node-1:~# "
        self.read_until(first)
        self.assertIn("this machine is no node", self.type("systemctl restart kubelet", first))
        self.assertIn("# Task 2 of 2", self.type("kubeloop exam task 2", second))
        self.type("ssh task-2", "\ntask-2$ ")
        self.type("echo $((6 * 7)); sleep 999", "42\r\n")
        os.write(self.terminal, b"\x03")
        self.read_until("task-2$ ")
        self.type("ssh node-1", node)
        self.type("vi /tmp/a", node)
        self.assertIn("edited", self.type("cat /tmp/a", node))
        self.type("echo $((6 * 7)); sleep 999", "42\r\n")
        os.write(self.terminal, b"\x03")
        self.read_until(node)
        self.type("exit", "task-2$ ")
        self.type("exit", second)
        self.assertIn("systemctl restart kubelet", self.type("history", second))
        self.type("ssh task-1", "\ntask-1$ ")
        self.type("sudo -i", "# ")
        self.assertIn("I am root", self.type("echo I am $(whoami)", "root\r\n"))
        self.type("exit", "task-1$ ")
        # An unsolved task gets a minute after its last command, whose time is that of this file.
        for lock in self.state.glob("exam-*/lock"):
            os.utime(lock, (0, 0))
        self.assertIn("not passed", self.type("kubeloop exam finish", "You have LEFT the simulated machine"))
        self.assertEqual(os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]), 4)
        self.assert_host_is_unchanged()


if __name__ == "__main__":
    suite.main()
