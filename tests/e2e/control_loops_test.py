"""What kubeloop shows of other people's controllers: actors, causes, findings, `explain`, and envtest's API server."""
import http.client
import json
import os
import pathlib
import subprocess
import tempfile
import unittest
import urllib.request

from envtest_plane import ControlPlane, free_port, tls, until, write_certificates

import suite  # isort: skip (envtest_plane has set the path)

MAPS = "/api/v1/namespaces/default/configmaps"
PODS = "/api/v1/namespaces/default/pods"
SITES = "/apis/example.com/v1/namespaces/default/sites"
BINDINGS = "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings"
CRD = {"metadata": {"name": "sites.example.com"}, "spec": {
    "group": "example.com", "scope": "Namespaced", "names": {"kind": "Site", "plural": "sites"},
    "versions": [{"name": "v1", "served": True, "storage": True, "schema": {
        "openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}}]}}


def named(name, owner=None, **rest):
    owners = [{"apiVersion": owner["apiVersion"], "kind": owner["kind"], "name": owner["metadata"]["name"],
               "uid": owner["metadata"]["uid"], "controller": True}] if owner else []
    return {"metadata": {"name": name, "ownerReferences": owners}, **rest}


def revision(made):
    return int(made["metadata"]["resourceVersion"])


class Case(unittest.TestCase):
    """A subclass sets `port` and `admin`, a TLS context."""

    @classmethod
    def setUpClass(cls):
        cls.home = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.env = {**os.environ, "KUBELOOP_HOME": str(cls.home), "KUBECONFIG": str(cls.home / "config")}

    @classmethod
    def kubeloop(cls, *words, code=0):
        done = subprocess.run([os.environ["KUBELOOP"], *words], env=cls.env, cwd=cls.home, text=True, check=False,
                              capture_output=True)
        assert done.returncode == code, done
        return done.stdout + (done.stderr if code or words[0] == "check" else "")

    def open(self, account, method, path, body=None):
        connection = http.client.HTTPSConnection("127.0.0.1", self.port, timeout=60, context=self.admin)
        self.addCleanup(connection.close)
        headers = {"User-Agent": "suite/1", "Content-Type": f"application/{'merge-patch+' * (method == 'PATCH')}json"}
        if account:
            headers["Impersonate-User"] = f"system:serviceaccount:default:{account}"
        connection.request(method, path, body and json.dumps(body), headers)
        return connection.getresponse()

    def send(self, account, method, path, body=None, codes=(200, 201)):
        response = self.open(account, method, path, body)
        self.assertIn(response.status, codes)
        return json.load(response)

    def allow(self, account):
        subject = {"kind": "ServiceAccount", "namespace": "default", "name": account}
        role = {"kind": "ClusterRole", "name": "cluster-admin"}
        self.send("", "POST", BINDINGS, named(account, subjects=[subject], roleRef=role))

    def watch(self, account):
        """Returns a function that reads the watch of ConfigMaps up to a written one."""
        self.allow(account)
        stream = self.open(account, "GET", MAPS + "?watch=true")
        return lambda made: next(made for line in stream if revision(json.loads(line)["object"]) == revision(made))

    def stamp(self, account, name, value):
        return self.send(account, "PATCH", f"{MAPS}/{name}", {"data": {"at": str(value)}})

    def wake_itself(self, account):
        receive = self.watch(account)
        self.send("", "POST", MAPS, named(account))
        for turn in range(80):
            receive(self.stamp(account, account, turn))

    def write(self, kind, spec, name="file"):
        (self.home / f"{name}.yaml").write_text(json.dumps(
            {"apiVersion": "kubeloop.dev/v1", "kind": kind, "metadata": {"name": "loops"}, "spec": spec}))
        return f"{name}.yaml"


class Cluster(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.addClassCleanup(cls.kubeloop, "down")
        cls.port = free_port()
        cls.kubeloop("up", "--port", str(cls.port))
        cls.admin = tls(user=cls.home / "kubeloop/pki/admin")

    def flow(self, *words):
        return [json.loads(line) for line in self.kubeloop("flow", "-o", "json", *words).splitlines()]

    def check(self, code, **options):
        return self.kubeloop("check", self.write("Checks", {"checks": [{"controlLoops": options}]}), code=code)

    def test_a_client_has_one_name_and_never_that_of_a_component(self):
        for account, actor in ("robot", "robot"), ("controller-manager", "default:controller-manager"), ("", "suite"):
            self.send(account, "DELETE", f"{MAPS}/x{account}", codes=(403, 404))
            self.assertEqual({event["actor"] for event in self.flow("--object", f"cm/x{account}")}, {actor})
        self.assertRegex(self.kubeloop("flow", "--actor", "robot"), r"^\S+ robot +failed to delete .*\(403\).*\n$")
        for account in "robot", "controller-manager":
            self.assertIn(f"/x{account} (403)", self.kubeloop("flow", "--actor", f"system:serviceaccount:default:{account}"))
        self.assertIn(" us", self.kubeloop("flow", "--actor", "robot", "--all"))
        self.assertEqual(self.flow("--actor", "robot", "--kind", "pods"), [])
        self.assertIn("nonsense", self.kubeloop("flow", "--kind", "nonsense", code=1))

    def test_the_cause_is_the_event_of_the_owner(self):
        listed = self.send("", "POST", MAPS, named("listed"))
        receive = self.watch("maker")
        watched = receive(self.send("", "POST", MAPS, named("watched")))
        receive(self.send("", "POST", MAPS, named("unrelated")))
        for name, owner in ("a", listed), ("b", watched):
            self.send("maker", "POST", MAPS, named(name, owner))
        causes = [event["inferred_cause"] for event in self.flow("--actor", "maker") if event["kind"] == "commit"]
        self.assertEqual(causes, [revision(listed), revision(watched)])

    def test_only_a_few_watches_are_traced(self):
        path = "/api/v1/namespaces/default/secrets"
        streams = [self.open("", "GET", path + "?watch=true") for _ in range(10)]
        self.send("", "POST", path, named("popular"))
        self.assertTrue(all(b"popular" in stream.readline() for stream in streams))
        kinds = [event["kind"] for event in self.flow("--actor", "suite", "--object", "secret/default/popular")]
        self.assertEqual(kinds.count("delivery"), 3)

    def test_a_loop_that_has_ended_is_a_warning(self):
        self.wake_itself("stamper")
        self.send("stamper", "PATCH", MAPS + "/stamper", {"data": {"phase": "Ready"}})
        self.assertIn("warning: the client stamper may wake itself in a loop: it has changed data.at of",
                      self.check(0, actor="stamper"))
        self.assertNotIn("warning", self.check(0, actor="stamper", without=["fight"]))
        self.assertIn("stamper may wake itself", " ".join(self.kubeloop("flow", "cm/stamper").split()))

    def test_a_busy_controller_does_not_wake_itself(self):
        receive = self.watch("counter")
        for name in "input", "output":
            self.send("", "POST", MAPS, named(name))
        for turn in range(30):
            receive(self.stamp("", "input", turn))
            receive(self.stamp("counter", "output", turn))
        self.assertNotIn("warning", self.check(0, actor="counter"))

    def test_fight(self):
        self.send("", "POST", MAPS, named("colour"))
        self.allow("red")
        self.allow("blue")
        for account in ["red", "blue"] * 5:
            self.stamp(account, "colour", account)
        self.assertIn("blue and red overwrite each other: data.at", self.check(4, actor="red"))

    def test_a_denial_counts_until_it_is_allowed(self):
        self.send("late", "GET", PODS, codes=[403])
        self.assertIn("lacks the RBAC permission to list pods/default", self.check(4, actor="late"))
        self.allow("late")
        self.send("late", "GET", PODS)
        self.check(0, actor="late")

    def test_explain_follows_owners(self):
        self.send("", "POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", CRD)
        until("Sites are served", lambda: self.open("", "GET", SITES).status == 200)
        owner = None
        for name in "outer", "inner":
            owner = self.send("", "POST", SITES, named(name, owner, apiVersion="example.com/v1", kind="Site"))
        self.send("", "POST", PODS, named("server", owner, spec={"containers": [{"name": "a", "image": "rediss:7"}]}))
        until("the pull fails", lambda: "rediss" in self.kubeloop("explain", "site/outer"))
        for words in ["site", "outer"], ["sites.example.com/outer", "-n", "default"], ["Site/default/outer"]:
            self.assertRegex(self.kubeloop("explain", *words), "(?s)NOT READY  Site outer.*Site inner.*Pod server")
        owned = json.loads(self.kubeloop("explain", "site/outer", "-o", "json"))["owned"]
        self.assertEqual([child["name"] for child in owned], ["inner", "server"])
        self.assertIn("not found", self.kubeloop("explain", "site/none", code=1))

    def test_explain_names_another_scheduler(self):
        self.allow("dealer")
        spec = {"schedulerName": "cards", "containers": [{"name": "a", "image": "nginx"}]}
        self.send("", "POST", PODS, named("toy", spec=spec))
        self.send("dealer", "POST", PODS + "/toy/binding", named("toy", target={"name": "node-1"}))
        self.assertIn("dealer bound it to node-1", " ".join(self.kubeloop("explain", "toy").split()))


class Scenario(Case):
    def test_a_finalizer_is_stuck_unless_it_is_removed(self):
        held = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a", "finalizers": ["example.com/x"]}}
        spec = {"times": ["virtual"], "checks": [{"controlLoops": {}}],
                "steps": [{"apply": held}, {"delete": {"object": "configmap/default/a"}}, {"sleep": "6s"}]}
        story = " ".join(self.kubeloop("run", self.write("Scenario", spec), code=4).split())
        self.assertIn("The object configmaps/default/a is still Terminating", story)
        self.assertIn("after 30s: nobody has removed the finalizer example.com/x", story)
        spec["steps"].append({"patch": {"object": "configmap/default/a", "with": {"metadata": {"finalizers": None}}}})
        self.assertNotIn("stuck", self.kubeloop("run", self.write("Scenario", spec)))

    def test_an_unknown_problem_is_an_error(self):
        file = self.write("Checks", {"checks": [{"controlLoops": {"without": ["fights"]}}]})
        self.assertIn("takes one or more of self-trigger", self.kubeloop("check", file, code=1))


class Envtest(Case):
    def test_the_commands_and_the_report(self):
        write_certificates(self.home)
        assets = self.kubeloop("envtest", "--report-dir", "reports").strip()
        plane = self.enterContext(ControlPlane(assets, self.home, self.home))
        plane.start_etcd()
        plane.start_apiserver()
        self.port, self.admin = plane.port, plane.admin
        server = {"server": f"https://127.0.0.1:{self.port}", "certificate-authority": "ca.crt"}
        (self.home / "config").write_text(json.dumps({
            "current-context": "e", "contexts": [{"name": "e", "context": {"cluster": "e", "user": "e"}}],
            "clusters": [{"name": "e", "cluster": server}],
            "users": [{"name": "e", "user": {"client-certificate": "admin.crt", "client-key": "admin.key"}}]}))
        self.wake_itself("stamper")
        self.send("", "POST", PODS, named("web", spec={"containers": [{"name": "a", "image": "nginx"}]}))
        self.assertIn(", inferred)", self.kubeloop("flow", "--actor", "stamper"))
        self.assertIn("Pod web", self.kubeloop("explain", "web"))
        self.assertIn("jane", self.kubeloop("why", "jane", "get", "pods", "--context", "e", code=4))
        self.assertIn('no context "f"', self.kubeloop("flow", "--context", "f", code=1))
        ui = self.enterContext(subprocess.Popen([os.environ["KUBELOOP"], "ui"], env=self.env, text=True,
                                                stdout=subprocess.PIPE, stderr=subprocess.DEVNULL))
        self.addCleanup(ui.terminate)
        url = ui.stdout.readline().strip().replace("/?", "/steps?")
        until("the remark", lambda: b"may wake itself" in urllib.request.urlopen(url).read(), 0.2)
        self.assertEqual(plane.stop("kube-apiserver"), 0)
        [report] = (self.home / "reports").iterdir()
        self.assertIn("stamper may wake itself", report.read_text())


if __name__ == "__main__":
    suite.main()
