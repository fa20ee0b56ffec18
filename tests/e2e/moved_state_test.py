"""A state directory that is moved or copied has its clusters and labs at the new place. KUBELOOP names the program."""
import os
import pathlib
import shutil
import sys
import tempfile
import unittest

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path += [str(TESTS / "released"), str(TESTS / "tools")]
import suite  # noqa: E402
from home import Home  # noqa: E402

MAPS = "/api/v1/namespaces/default/configmaps"


class MovedState(unittest.TestCase):
    def new_home(self):
        root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (root / "bin").symlink_to(pathlib.Path(os.environ["KUBELOOP"]).resolve().parent)
        home = Home(root)
        self.addCleanup(home.remove_clusters)
        return home

    def setUp(self):
        self.old, self.new = self.new_home(), self.new_home()

    def prepare(self, *options):
        self.old.create_cluster("a", "--nodes=1", *options)
        self.old.request("a", MAPS, {"metadata": {"name": "prepared"}})

    def move(self):
        (self.old.root / "state").rename(self.new.root / "state")

    def names(self, home, cluster="a"):
        return {item["metadata"]["name"] for item in home.request(cluster, MAPS)["items"]} - {"kube-root-ca.crt"}

    def check_move(self, *options):
        self.prepare(*options)
        self.old.ssh("a", "node-1", "echo kept > /root/note")
        self.old.kubeloop("stop", "--name=a")
        self.move()
        self.new.kubeloop("up", "--name=a")
        self.assertEqual(self.names(self.new), {"prepared"})
        self.assertEqual(self.new.ssh("a", "node-1", "cat /root/note"), "kept\n")
        self.assertFalse((self.old.root / "state").exists())

    def test_a_moved_cluster_has_its_objects_and_files(self):
        self.check_move()

    def test_a_directory_of_the_user_may_come_along(self):
        self.check_move("--data-dir=state/my.data")

    @unittest.skipUnless(shutil.which("etcd"), "etcd is not in PATH")
    def test_etcd_is_moved_but_not_shared_with_a_copy(self):
        self.check_move("--store=etcd")
        shutil.copytree(self.new.root / "state", self.old.root / "state")
        self.assertIn("address already in use", self.old.kubeloop("up", "--name=a", code=7, with_stderr=True))

    def test_a_copy_leaves_its_running_original_alone(self):
        for options in ([], ["--kubeadm"]):
            with self.subTest(options):
                self.prepare(*options)
                self.old.kubeloop("stop", "--name=a")
                shutil.copytree(self.old.root / "state/a", self.new.root / "state/b")
                self.old.kubeloop("up", "--name=a")
                for name in {"cluster.json", "daemons.json"} & set(os.listdir(self.old.root / "state/a")):
                    shutil.copy(self.old.root / "state/a" / name, self.new.root / "state/b")  # with its processes
                kubeconfig = (self.old.root / "config").read_text()
                self.new.kubeloop("up", "--name=b")
                self.new.request("b", MAPS, {"metadata": {"name": "later"}})
                self.assertEqual(self.names(self.new, "b"), {"prepared", "later"})
                self.new.kubeloop("down", "--name=b")
                self.old.kubeloop("status", "--name=a")
                self.assertEqual(self.names(self.old), {"prepared"})
                self.assertEqual((self.old.root / "config").read_text(), kubeconfig)
                self.old.kubeloop("down", "--name=a")

    def test_a_copy_shares_neither_the_data_nor_the_context_nor_the_owner(self):
        for options in ([], ["--insecure"]):
            with self.subTest(options):
                self.old.create_cluster("a", "--nodes=1", "--data-dir=mine", f"--owner-pid={os.getpid()}", *options)
                watcher = int((self.old.root / "state/a/owner").read_text().split()[2])
                kubeconfig = (self.old.root / "config").read_text()
                shutil.copytree(self.old.root / "state/a", self.new.root / "state/a")
                self.new.environment["KUBECONFIG"] = str(self.old.root / "config")
                self.assertIn("is a copy without", self.new.kubeloop("up", "--name=a", code=1, with_stderr=True))
                self.new.kubeloop("down", "--name=a", "--kubeconfig", self.old.root / "config")
                self.assertEqual((self.old.root / "config").read_text(), kubeconfig)
                self.assertNotRegex(pathlib.Path(f"/proc/{watcher}/status").read_text(), r"State:\s+Z")
                self.old.kubeloop("status", "--name=a")
                self.old.kubeloop("down", "--name=a")
                shutil.rmtree(self.old.root / "mine")
                shutil.rmtree(self.new.root / "state")

    def test_a_copy_starts_with_a_copy_of_the_data(self):
        self.prepare("--data-dir=mine")
        self.old.kubeloop("stop", "--name=a")
        shutil.copytree(self.old.root / "state", self.new.root / "state")
        shutil.copytree(self.old.root / "mine", self.new.root / "state/a/data")
        self.new.kubeloop("up", "--name=a")
        self.new.request("a", MAPS, {"metadata": {"name": "later"}})
        self.assertEqual(self.names(self.new), {"prepared", "later"})
        self.new.kubeloop("down", "--name=a")
        self.old.kubeloop("up", "--name=a")
        self.assertEqual(self.names(self.old), {"prepared"})

    def test_a_cluster_does_not_start_without_its_data(self):
        self.prepare("--data-dir=mine")
        self.move()
        self.assertIn("while it ran", self.new.kubeloop("up", "--name=a", code=1, with_stderr=True))
        (self.new.root / "state").rename(self.old.root / "state")
        self.old.kubeloop("stop", "--name=a")
        (self.old.root / "mine").rename(self.old.root / "other")
        self.assertIn("mine does not exist", self.old.kubeloop("up", "--name=a", code=1, with_stderr=True))
        self.old.kubeloop("down", "--name=a")
        self.old.create_cluster("a", "--nodes=1", "--data-dir=other")
        self.assertEqual(self.names(self.old), {"prepared"})

    def test_a_lab_and_an_exam_go_on(self):
        self.old.kubeloop("lab", "start", "services-do-not-answer")
        self.old.kubeloop("exam", "start", "--track=kcna", "predict-a-start")
        self.old.kubeloop("stop", "--name=lab-services-do-not-answer")
        self.move()
        self.assertIn("0 of 10 points", self.new.kubeloop("lab", "check", code=4))
        self.new.kubeloop("exam", "task", "1")
        self.assertFalse((self.old.root / "state").exists())


if __name__ == "__main__":
    suite.main()
