"""Aims faults at one client of an envtest API server, through its route. KUBELOOP names the program."""
import contextlib
import http.client
import json
import os
import subprocess
import tempfile
import unittest

from envtest_plane import ControlPlane, certify, send, tls, write_certificates
import suite

FAULTS = "/kubeloop/v1/faults"
MAPS = "/api/v1/namespaces/default/configmaps"


class ClientFaults(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.directory = cls.enterClassContext(tempfile.TemporaryDirectory())
        assets = subprocess.check_output([os.environ["KUBELOOP"], "envtest", "--dir", f"{cls.directory}/assets"], text=True)
        write_certificates(cls.directory)
        cls.plane = cls.enterClassContext(ControlPlane(assets.strip(), cls.directory, cls.directory))
        cls.plane.start_etcd()
        cls.plane.start_apiserver()
        config = {"apiVersion": "v1", "kind": "Config", "current-context": "a",
                  "contexts": [{"name": "a", "context": {"cluster": "a", "user": "a"}}],
                  "clusters": [{"name": "a", "cluster": {"server": f"https://127.0.0.1:{cls.plane.port}",
                                                         "certificate-authority": "ca.crt"}}],
                  "users": [{"name": "a", "user": {"client-certificate": "admin.crt", "client-key": "admin.key"}}]}
        with open(f"{cls.directory}/config", "w") as file:
            json.dump(config, file)

    def tearDown(self):
        self.plane.send("DELETE", FAULTS)
        self.plane.send("DELETE", MAPS)

    def fault(self, kind, **keys):
        code, response = self.plane.send("POST", FAULTS, {"client": "victim", "kind": kind, **keys})
        self.assertEqual(code, 201, response)

    def request(self, method, path, body=None, client="victim"):
        return send(self.plane.port, self.plane.admin, method, path, body, {"User-Agent": f"{client}/1"})[0]

    def create(self, name, client="victim"):
        return self.request("POST", MAPS, {"metadata": {"name": name}}, client)

    def names(self):
        return [item["metadata"]["name"] for item in self.plane.send("GET", MAPS)[1]["items"]]

    def watch(self, client="victim"):
        connection = http.client.HTTPSConnection("127.0.0.1", self.plane.port, timeout=60, context=self.plane.admin)
        self.enterContext(contextlib.closing(connection))
        connection.request("GET", MAPS + "?watch=1", headers={"User-Agent": client})
        return (json.loads(line)["object"] for line in connection.getresponse())

    def command(self, *words):
        environment = {**os.environ, "KUBECONFIG": f"{self.directory}/config", "KUBELOOP_HOME": f"{self.directory}/home"}
        return self.enterContext(subprocess.Popen([os.environ["KUBELOOP"], "fault", *words], env=environment, text=True,
                                                  stdout=subprocess.PIPE, stderr=subprocess.STDOUT))

    def test_only_that_client_gets_errors_and_only_until_the_fault_is_removed(self):
        self.create("a")
        for kind, code in ("conflict", 409), ("too-many-requests", 429), ("server-error", 500), ("lost-request", 504):
            with self.subTest(kind):
                update = ("PUT", MAPS + "/a", {"metadata": {"name": "a"}})
                self.fault(kind, resource="configmaps")
                self.assertEqual(self.request(*update), code)
                self.assertEqual(self.request(*update, client="victim2"), 200)
                self.assertEqual(self.request("GET", "/api/v1/secrets"), 200)
                self.plane.send("DELETE", FAULTS)
                self.assertEqual(self.request(*update), 200)

    def test_a_lost_reply_hits_one_write_which_is_stored(self):
        self.fault("lost-reply", atWrite=2)
        self.assertEqual(self.request("POST", MAPS + "?dryRun=All", {"metadata": {"name": "x"}}), 201)
        self.assertEqual([self.create(name) for name in "abc"], [201, 504, 201])
        self.assertEqual(self.names(), ["a", "b", "c"])

    def test_a_fault_waits_for_a_write_that_it_can_hit(self):
        self.fault("conflict", atWrite=1)
        self.fault("server-error", atWrite=1, resource="secrets")
        self.assertEqual(self.create("a"), 201)
        self.assertEqual([self.request("PUT", MAPS + "/a", {"metadata": {"name": "a"}}) for _ in range(2)], [409, 200])
        self.assertEqual(self.request("POST", "/api/v1/namespaces/default/secrets", {"metadata": {"name": "a"}}), 500)

    def test_a_fault_at_a_change_lets_writes_pass_that_change_nothing(self):
        def put(value):
            return self.request("PUT", MAPS + "/a", {"metadata": {"name": "a"}, "data": {"n": value}})

        for kind, code, stored in ("conflict", 409, "1"), ("lost-request", 504, "1"), ("lost-reply", 504, "2"):
            with self.subTest(kind):
                self.plane.send("DELETE", MAPS)
                self.fault(kind, change="update configmaps/default/a", atWrite=2)
                codes = [put("0"), self.create("a"), put("1"), put("1"), self.create("a"), put("2")]
                self.assertEqual(codes, [404, 201, 200, 200, 409, code])
                self.assertEqual(self.plane.send("GET", MAPS + "/a")[1]["data"], {"n": stored})
                self.assertEqual(put("3"), 200)

    def test_open_watches_end_at_once(self):
        for kind, codes in ("watch-cut", []), ("watch-expire", [410]):
            events = self.watch()
            self.fault(kind)
            self.assertEqual([event["code"] for event in events], codes)

    def test_an_open_watch_lags_and_loses_nothing(self):
        lagging, other = self.watch(), self.watch("other")
        self.fault("watch-skip", by="1h")
        self.create("a")
        for value in "12":
            self.plane.send("PUT", MAPS + "/a", {"metadata": {"name": "a"}, "data": {"n": value}})
        self.assertEqual([next(other).get("data") for _ in range(3)], [None, {"n": "1"}, {"n": "2"}])
        self.plane.send("DELETE", FAULTS)
        self.assertEqual([next(lagging).get("data") for _ in range(2)], [None, {"n": "2"}])

    def test_only_an_administrator_may_use_the_route(self):
        certify(self.directory, "jane", "/CN=jane", "client-cert-auth-ca")
        jane = tls(f"{self.directory}/ca.crt", f"{self.directory}/jane")
        for method in "GET", "POST", "DELETE":
            self.assertEqual(send(self.plane.port, jane, method, FAULTS, {"client": "a", "kind": "delay"})[0], 403)

    def test_bad_faults_name_their_key(self):
        for key, value in [("kind", "freeze"), ("kind", ""), ("client", 3), ("rate", 2), ("by", "soon"), ("for", "-1s"),
                           ("atWrite", 0), ("events", 2**64 - 1), ("arrives", "yes"), ("colour", "red"),
                           ("resource", "configmap"), ("change", "create pods/default/a")]:
            code, status = self.plane.send("POST", FAULTS, {"client": "a", "kind": "delay", key: value})
            self.assertEqual(code, 400, key)
            self.assertIn(f'"{key}"', status["message"])
        codes = [self.plane.send("POST", FAULTS, {"client": "a", "kind": "delay"})[0] for _ in range(101)]
        self.assertEqual(codes, [201] * 100 + [400])

    def test_the_command_sets_lists_and_heals(self):
        self.assertEqual(self.command("victim", "server-error").wait(), 0)
        self.assertEqual(self.create("a"), 500)
        self.assertRegex(self.command().stdout.read(), r"active +1 +victim")
        self.assertEqual(self.command("--heal").wait(), 0)
        self.assertEqual(self.create("a"), 201)
        self.assertEqual(self.command("victim", "kill").wait(), 2)

    def test_the_command_kills_after_a_write(self):
        victim = self.enterContext(subprocess.Popen(["cat"], stdin=subprocess.PIPE))
        killer = self.command("victim", "kill", "--at-write", "2", "--pid", str(victim.pid))
        self.assertIn("dies at write 2", killer.stdout.readline())
        self.assertEqual((self.create("a"), victim.poll()), (201, None))
        self.assertEqual((self.create("b"), victim.wait(60), killer.wait(60)), (504, -9, 0))
        self.assertEqual(self.names(), ["a", "b"])


if __name__ == "__main__":
    suite.main()
