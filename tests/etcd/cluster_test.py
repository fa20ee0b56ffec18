"""Tests `kubeloop up`, `status`, `run` and `snapshot` with a real etcd. KUBELOOP names the program."""
import base64
import json
import os
import pathlib
import shutil
import signal
import ssl
import subprocess
import sys
import tempfile
import unittest
import urllib.error
import urllib.request

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent / "tools"))
import suite  # noqa: E402
from ports import free_port  # noqa: E402

MAPS = "/api/v1/namespaces/default/configmaps"
SECRETS = "/api/v1/namespaces/default/secrets"
ONLY_SERVERS = ["--without=scheduler", "--without=controller-manager", "--without=kubelet-sim"]
needs_etcd = unittest.skipUnless(shutil.which("etcd"), "there is no etcd (install etcd-server)")


class Home(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.environment = {**os.environ, "KUBELOOP_HOME": str(self.folder), "KUBECONFIG": str(self.folder / "config")}
        self.addCleanup(self.kubeloop, "down", "--all")

    def kubeloop(self, *words, code=0, **variables):
        ended = subprocess.run([os.environ["KUBELOOP"], *map(str, words)], env={**self.environment, **variables},
                               capture_output=True, text=True, timeout=300, check=False)
        self.assertEqual(ended.returncode, code, ended.stdout + ended.stderr)
        return ended.stdout if code == 0 or "json" in words else ended.stdout + ended.stderr

    def up(self, name, *words):
        port = [] if (self.folder / name).exists() else ["--port", free_port()]
        return json.loads(self.kubeloop("up", "--name", name, "-o", "json", *port, *words))

    def status(self, name, code=0):
        return json.loads(self.kubeloop("status", "--name", name, "-o", "json", code=code))

    def send(self, cluster, path, body=None, server=None):
        """Returns the object, or the code of an error."""
        pki = self.folder / cluster["name"] / "pki"
        context = ssl.create_default_context(cafile=pki / "ca.crt")
        context.load_cert_chain(pki / "admin.crt", pki / "admin.key")
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=context))
        request = urllib.request.Request((server or cluster["server"]) + path, body and json.dumps(body).encode(),
                                         {"Content-Type": "application/json"})
        try:
            return json.load(opener.open(request, timeout=60))
        except urllib.error.HTTPError as error:
            return error.code

    def create(self, cluster, name, path=MAPS, server=None):
        return self.send(cluster, path, {"metadata": {"name": name}}, server)["metadata"]["uid"]

    def uid(self, cluster, name, path=MAPS, server=None):
        found = self.send(cluster, f"{path}/{name}", server=server)
        return found if isinstance(found, int) else found["metadata"]["uid"]

    def scenario(self, cluster, *steps):
        path = self.folder / "scenario.yaml"
        path.write_text(json.dumps({"apiVersion": "kubeloop.dev/v1", "kind": "Scenario", "metadata": {"name": "x"},
                                    "spec": {"cluster": cluster, "steps": [{"component": step} for step in steps]}}))
        return path


class Refusals(Home):
    def test_options_that_cannot_work_leave_nothing_behind(self):
        self.assertIn("install the package etcd-server", self.kubeloop("up", "--store=etcd", code=1, PATH="/nowhere"))
        for words, message in [(["--store=sqlite", "--apiservers=2"], "use --store etcd"),
                               (["--store=etcd", "--etcd-prefix=/x"], "require --etcd-servers"),
                               (["--etcd-servers=ftp://x"], "is not a server's URL"),
                               (["--apiserver-flag=etcd-servers=x"], "is an option of `kubeloop up`")]:
            self.assertIn(message, self.kubeloop("up", *words, code=1))
        self.assertFalse((self.folder / "kubeloop").exists())

    def test_lint_knows_the_processes_of_the_cluster(self):
        large = {"etcdMembers": 3, "apiservers": 2}
        for cluster, steps, message in [
                ({}, [{"kill": "etcd-1"}], '"etcdMembers" in spec.cluster adds some'),
                (large, [{"kill": "apiserver-3"}], "apiserver-1, apiserver-2, etcd, etcd-1, etcd-2, etcd-3"),
                (large, [{"kill": "etcd"}, {"kill": "etcd-2"}], "etcd-2 is already dead"),
                (large, [{"kill": "etcd-1"}, {"start": "etcd"}, {"start": "etcd-1"}], "etcd-1 is already running"),
                (large, [{"kill": "etcd-1", "at": "before-bind"}], "it has none"),
                ({"apiservers": 10}, [{"kill": "scheduler"}], "apiservers")]:
            self.assertIn(message, self.kubeloop("lint", self.scenario(cluster, *steps), code=1))


@needs_etcd
class Clusters(Home):
    def test_life_of_three_members_and_three_servers(self):
        data = self.folder / "my data"
        options = ["--etcd-members=3", "--apiservers=3", "--nodes=1", "--data-dir", data]
        cluster = self.up("ha", *options)
        uid = self.create(cluster, "one")
        self.assertEqual([self.uid(cluster, "one", server=server) for server in cluster["apiservers"]], [uid] * 3)
        status = self.status("ha")
        self.assertEqual(sorted(member["leader"] for member in status["etcdMembers"]), [False, False, True])
        self.assertRegex(self.kubeloop("status", "--name=ha"), r"etcd-\d +running .* leader, version 3")
        self.assertIn("etcd-2", self.kubeloop("logs", "--name=ha", "etcd-2"))
        self.assertIn("has --apiservers 3", self.kubeloop("up", "--name=ha", "--apiservers=2", code=1))

        pids = {daemon["name"]: daemon["pid"] for daemon in status["daemons"]}
        for name in ("etcd-2", "apiserver-3"):
            os.kill(pids[name], signal.SIGKILL)
        dead = [daemon["name"] for daemon in self.status("ha", code=1)["daemons"] if daemon["state"] == "dead"]
        self.assertEqual(dead, ["etcd-2", "apiserver-3"])
        self.assertEqual(self.up("ha")["apiservers"], cluster["apiservers"])
        self.assertTrue(self.status("ha")["ready"])

        self.up("ha", "--apiserver-flag=event-ttl=2h")
        daemons = json.loads((self.folder / "ha/cluster.json").read_text())["daemons"]
        self.assertEqual(sum("--event-ttl=2h" in daemon["argv"] for daemon in daemons.values()), 3)
        self.kubeloop("down", "--name=ha")
        self.assertFalse((self.folder / "ha").exists())
        self.assertIn("is for --etcd-members 3", self.kubeloop("up", "--store=etcd", "--data-dir", data, "--port", free_port(),
                                                               code=1))
        self.assertEqual(self.uid(self.up("ha", *options), "one"), uid)

    def test_an_etcd_that_somebody_else_runs(self):
        owner = self.up("owner", "--store=etcd", *ONLY_SERVERS)
        pki = self.folder / "owner/pki"
        etcd = ["--etcd-servers", owner["etcdServers"][0], "--etcd-cafile", pki / "etcd/ca.crt"]
        stranger = ["--etcd-certfile", pki / "admin.crt", "--etcd-keyfile", pki / "admin.key"]
        self.assertIn("wants a client certificate", self.kubeloop("up", *etcd, *stranger, "--port", free_port(), code=1))
        etcd += ["--etcd-certfile", pki / "apiserver-etcd-client.crt", "--etcd-keyfile", pki / "apiserver-etcd-client.key"]
        options = [*etcd, "--etcd-prefix=/guest", *ONLY_SERVERS]
        uid = self.create(self.up("guest", *options), "one")
        self.assertEqual(self.uid(owner, "one"), 404)
        self.assertTrue(self.status("guest")["etcdMembers"][0]["leader"])

        self.kubeloop("snapshot", "save", self.folder / "file", "--name=owner")
        refusal = self.kubeloop("snapshot", "restore", self.folder / "file", "--name=guest", code=1)
        self.assertIn("etcdctl del", refusal)
        self.assertNotIn("Waiting for", refusal.split("Restoring the objects")[1])
        self.kubeloop("down", "--name=guest")
        self.assertEqual(self.uid(self.up("guest", *options), "one"), uid)
        self.kubeloop("run", "pod-creation", *etcd)

    def test_snapshots_go_from_each_store_into_the_other(self):
        keys = self.folder / "keys.yaml"
        provider = {"aescbc": {"keys": [{"name": "k", "secret": base64.b64encode(bytes(range(32))).decode()}]}}
        keys.write_text(json.dumps({"apiVersion": "apiserver.config.k8s.io/v1", "kind": "EncryptionConfiguration",
                                    "resources": [{"resources": ["secrets"], "providers": [provider]}]}))
        options = [f"--apiserver-flag=encryption-provider-config={keys}", *ONLY_SERVERS]
        small, large = self.up("small", *options), self.up("large", "--store=etcd", "--apiservers=2", *options)
        file = self.folder / "file"
        secret = self.create(small, "secret", SECRETS)
        self.create(large, "replaced")
        self.kubeloop("snapshot", "save", file, "--name=small")
        self.assertNotIn(secret.encode(), file.read_bytes())
        self.kubeloop("snapshot", "restore", file, "--name=large")
        self.assertEqual([self.uid(large, "secret", SECRETS), self.uid(large, "replaced")], [secret, 404])

        later = self.create(large, "later")
        self.kubeloop("stop", "--name=large")
        self.kubeloop("snapshot", "save", file, "--name=large")
        self.assertEqual(self.status("large", code=1)["state"], "stopped")
        self.kubeloop("snapshot", "restore", file, "--name=small")
        self.assertEqual([self.uid(small, "secret", SECRETS), self.uid(small, "later")], [secret, later])

        kept = self.create(small, "kept")
        file.write_bytes(file.read_bytes()[:-100])
        self.assertIn(str(file), self.kubeloop("snapshot", "restore", file, "--name=small", code=1))
        self.assertEqual(self.uid(small, "kept"), kept)

    def test_an_imported_cluster_begins_in_etcd(self):
        dump = self.folder / "dump.json"
        dump.write_text(json.dumps({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "far"},
                                    "status": {"allocatable": {"cpu": "1", "memory": "1Gi", "pods": "10"}}}))
        self.kubeloop("import", dump, "--out", self.folder / "imported")
        cluster = self.up("copy", "--store=etcd", "--cluster-config", self.folder / "imported/cluster.yaml")
        self.assertIsInstance(self.uid(cluster, "far", "/api/v1/nodes"), str)

    def test_a_scenario_kills_and_starts_servers_and_members(self):
        self.kubeloop("run", HERE / "members-die.yaml", "--time=real")


if __name__ == "__main__":
    suite.main()
