"""A cluster with --owner-pid ends with its owner, and the manual's fixtures work. KUBELOOP names the program."""
import contextlib
import fcntl
import itertools
import os
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path += [str(TESTS / "released"), str(TESTS / "tools")]
import suite  # noqa: E402
from home import Home, wait_until  # noqa: E402

UP = "kubeloop up --name=a --nodes=1 --owner-pid=$$"
GO_CASE = """package operator
import ("bytes"; "os/exec"; "testing")
func TestNodes(t *testing.T) {
    if nodes, err := exec.Command("kubectl", "get", "nodes").Output(); !bytes.Contains(nodes, []byte("node-3")) {
        t.Fatal(err)
    }
}
"""


def fixture_in(language):
    return re.search(f"```{language}\n(.*?)```", (suite.ROOT / "docs/guides/test-fixtures.md").read_text(), re.DOTALL)[1]


class Owner(unittest.TestCase):
    def setUp(self):
        self.home = Home(pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())))
        (self.home.root / "bin").symlink_to(pathlib.Path(os.environ["KUBELOOP"]).resolve().parent)
        self.state = self.home.root / "state"
        self.addCleanup(self.home.remove_clusters)

    def processes(self):
        found = []
        for process in pathlib.Path("/proc").glob("[0-9]*"):
            with contextlib.suppress(OSError):
                if f"KUBELOOP_HOME={self.state}\0".encode() in (process / "environ").read_bytes():
                    found.append(process.name)
        return found

    def start_owner(self, script):
        owner = subprocess.Popen(["sh", "-c", f"{script} && echo ready; read line"], env=self.home.environment, text=True,
                                 stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL,
                                 start_new_session=True)
        return self.enterContext(owner)

    def start_owned_cluster(self, script=UP):
        owner = self.start_owner(script)
        self.assertIn("ready\n", iter(owner.stdout.readline, ""))
        return owner

    def take_state_away(self):
        """In one step: a removal file by file would compete with the daemons and the watcher for each file."""
        self.state.rename(self.home.root / "removed")

    def check_nothing_is_left(self):
        wait_until("all processes have ended", lambda: not self.processes())
        self.assertEqual(list(self.state.glob("*")), [])
        for config in self.home.root.glob("**/*config"):
            self.assertNotIn("kubeloop-", config.read_text())

    def test_a_killed_owner_leaves_nothing(self):
        for kill in os.kill, os.killpg:
            owner = self.start_owned_cluster()
            self.assertIn("kubeloop-a", (self.home.root / "config").read_text())
            self.assertEqual(len(self.home.request("a", "/api/v1/nodes")["items"]), 1)
            kill(owner.pid, signal.SIGKILL)  # and it is not reaped
            self.check_nothing_is_left()

    def test_a_kill_during_the_start_leaves_nothing(self):
        cases = list(itertools.product((os.killpg, os.kill), ("a", "a/cluster.json", "a/logs/kubelet-sim.log")))
        for kill, file in suite.sample_of(cases, 2):
            owner = self.start_owner(UP)
            deadline = time.monotonic() + 60
            while not (self.state / file).exists():
                self.assertLess(time.monotonic(), deadline)
                time.sleep(0.001)
            kill(owner.pid, signal.SIGKILL)
            self.check_nothing_is_left()

    def test_the_daemons_end_even_if_the_state_directory_is_gone(self):
        owner = self.start_owned_cluster(f"{UP} --store=memory && sleep 1")
        self.take_state_away()
        owner.kill()
        wait_until("all processes have ended", lambda: not self.processes())

    def test_the_daemons_end_even_if_the_state_directory_goes_just_after_the_owner(self):
        owner = self.start_owned_cluster(f"{UP} --store=memory && sleep 1")
        with (self.state / "a/lock").open("w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)  # keeps the watcher's `down` from winning the race
            owner.kill()
            time.sleep(1)
            self.take_state_away()
        wait_until("all processes have ended", lambda: not self.processes())

    def test_down_ends_the_ownership(self):
        owner = self.start_owned_cluster(f"{UP} && kubeloop stop --name=a && {UP} && kubeloop down --name=a")
        self.assertEqual(self.processes(), [str(owner.pid)])

    def test_a_cluster_that_it_does_not_own_is_refused_and_kept(self):
        self.home.create_cluster("a", "--nodes=1")
        before = self.processes()
        self.assertIn("--owner-pid would delete it", self.home.run("sh", "-c", f"{UP}; exit $?", code=1, with_stderr=True))
        wait_until("the watcher has ended", lambda: self.processes() == before)
        self.assertEqual(len(self.home.request("a", "/api/v1/nodes")["items"]), 1)

    def test_an_owner_that_has_ended_is_refused(self):
        pid = self.home.run("sh", "-c", "echo $$").strip()
        self.assertIn(f"there is no process {pid}", self.home.kubeloop("up", "--owner-pid", pid, code=1, with_stderr=True))
        self.check_nothing_is_left()

    @unittest.skipUnless(shutil.which("go") and shutil.which("kubectl"), "needs Go and kubectl")
    def test_the_fixture_for_go(self):
        (self.home.root / "main_test.go").write_text(fixture_in("go"))
        (self.home.root / "nodes_test.go").write_text(GO_CASE)
        self.assertIn("PASS: TestNodes", self.home.run("go", "test", "-v", "-vet=off", "main_test.go", "nodes_test.go"))
        self.check_nothing_is_left()


if __name__ == "__main__":
    suite.main()
