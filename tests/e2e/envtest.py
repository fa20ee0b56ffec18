"""Starts our programs as envtest, fabric8's kube-api-test and kubeadm start those of Kubernetes, all on loopback.

usage: envtest.py BIN_FOLDER [-k PATTERN]
"""
import json
import os
import pathlib
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest

from envtest_plane import ControlPlane, certify, free_port, send, tls, until, write_certificates

BIN = pathlib.Path(sys.argv.pop(1)).resolve()
TEMPORARY = tempfile.TemporaryDirectory()
FILES = pathlib.Path(TEMPORARY.name)
REAL_FLAGS = pathlib.Path(__file__).resolve().parent.parent / "golden/flags"
PODS = "/api/v1/namespaces/default/pods"
MAPS = "/api/v1/namespaces/default/configmaps"
EVERYTHING = "controllers,scheduler,kubelets"


def setUpModule():
    os.environ["KUBELOOP_HOME"] = f"{FILES}/state"
    write_certificates(FILES)


def tearDownModule():
    TEMPORARY.cleanup()


def run(program, *words, **options):
    return subprocess.run([program, *words], capture_output=True, text=True, timeout=60, check=False, **options)


def assets(*words, kubeloop=BIN / "kubeloop", **options):
    done = run(kubeloop, "envtest", *words, **options)
    assert (done.returncode, done.stderr) == (0, ""), done.stderr
    return done.stdout.removesuffix("\n")


def pod(name, **container):
    return {"metadata": {"name": name}, "spec": {"containers": [{"name": "web", "image": "nginx", **container}]}}


def is_true(item, condition):
    return any((one["type"], one["status"]) == (condition, "True") for one in item["status"].get("conditions", []))


def children_of(process):
    return [int(pid) for pid in pathlib.Path(f"/proc/{process.pid}/task/{process.pid}/children").read_text().split()]


def has_ended(pid):
    try:
        return pathlib.Path(f"/proc/{pid}/stat").read_text().rpartition(") ")[2].startswith("Z")
    except OSError:
        return True


class WithPlanes(unittest.TestCase):
    def folder(self):
        return pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def plane(self, folder):
        return self.enterContext(ControlPlane(folder, FILES, self.folder()))

    def started(self, folder, *flags):
        plane = self.plane(folder)
        plane.start_etcd()
        plane.start_apiserver(*flags)
        return plane


class Command(WithPlanes):
    def test_it_prints_the_same_absolute_folder_each_time(self):
        folder = assets()
        self.assertEqual(assets(), folder)
        self.assertNotEqual(assets("--with", "scheduler"), folder)
        self.assertEqual(assets("--dir", "here", cwd=FILES), str(FILES.resolve() / "here"))
        self.assertIn("\n  --unsafe-no-fsync", run(f"{folder}/etcd", "--help").stdout)
        self.assertNotIn("--insecure-port", run(f"{folder}/kube-apiserver", "--help").stdout)
        self.assertIn("v1.35", run(f"{folder}/kube-apiserver", "--version").stdout)

    def test_kubectl_is_the_one_on_the_path_or_says_that_it_is_missing(self):
        tools, folder = self.folder(), self.folder()
        assets("--dir", folder, env={"PATH": f"{tools}"})
        missing = run(folder / "kubectl")
        self.assertEqual(missing.returncode, 127)
        self.assertIn("no kubectl", missing.stderr)
        (tools / "kubectl").write_text("#!/bin/sh\necho found\n")
        (tools / "kubectl").chmod(0o755)
        assets("--dir", folder, env={"PATH": f"{folder}:{tools}"})
        self.assertEqual(run(folder / "kubectl").stdout, "found\n")

    def test_it_refuses_an_unknown_part_and_keeps_real_programs(self):
        wrong = run(BIN / "kubeloop", "envtest", "--with", "kubelet")
        self.assertEqual((wrong.returncode, wrong.stdout), (2, ""))
        self.assertIn('"kubelet" is not controllers, scheduler, kubelets', wrong.stderr)
        folder = self.folder()
        (folder / "kube-apiserver").write_text("real")
        self.assertIn("is not a link", run(BIN / "kubeloop", "envtest", "--dir", folder).stderr)
        self.assertEqual([one.read_text() for one in folder.iterdir()], ["real"])

    def test_it_works_from_an_installed_prefix(self):
        prefix = self.folder()
        for folder in ("bin", "libexec/kubeloop"):
            (prefix / folder).mkdir(parents=True)
        shutil.copy(BIN / "kubeloop", prefix / "bin")
        (prefix / "libexec/kubeloop/apiserver").symlink_to(BIN / "apiserver")
        self.started(assets(kubeloop=prefix / "bin/kubeloop")).must("POST", PODS, pod("web"))


class Alone(WithPlanes):
    def test_two_suites_share_nothing_and_objects_survive_a_restart(self):
        first, second = self.started(assets()), self.started(assets())
        made = first.must("POST", PODS, pod("web", securityContext={"privileged": True}))
        self.assertEqual(second.must("GET", PODS)["items"], [])
        self.assertEqual(first.must("GET", "/api/v1/nodes")["items"], [])
        self.assertEqual(first.send("GET", "/apis/metrics.k8s.io/v1beta1")[0], 404)
        for how, code in ((signal.SIGTERM, 0), (signal.SIGKILL, -signal.SIGKILL)):
            self.assertEqual(children_of(first.processes["kube-apiserver"]), [])
            self.assertEqual(first.stop("kube-apiserver", how), code)
            first.start_apiserver()
            self.assertEqual(first.must("GET", f"{PODS}/web"), made)
        self.assertEqual(first.stop("etcd"), 0)

    def test_flags_as_fabric8_writes_them_and_a_certificate_of_its_own(self):
        plane = self.plane(assets())
        url, made = f"http://0.0.0.0:{plane.etcd_port}", plane.data / "made"
        plane.start_etcd(["-data-dir", f"{plane.data}/d", "-wal-dir", f"{plane.data}/w", "--listen-client-urls", url])
        flags = ["--cert-dir", made, "--secure-port", str(plane.port), "--etcd-servers", url, "--allow-privileged",
                 "--service-account-signing-key-file", "/missing", "--client-ca-file",
                 FILES / "client-cert-auth-ca.crt", "--service-account-signing-key-file", FILES / "sa-signer.key"]
        plane.run(f"{plane.assets}/kube-apiserver", flags, plane.port, tls(), "/readyz")
        plane.admin = tls(made / "apiserver.crt", FILES / "admin")
        plane.must("POST", "/api/v1/namespaces/default/serviceaccounts", {"metadata": {"name": "default"}})
        plane.must("POST", PODS, pod("web", securityContext={"privileged": True}))
        self.assertEqual((made / "apiserver.key").stat().st_mode & 0o077, 0)
        self.assertTrue((plane.data / "d/kubeloop/kubeloop.db").exists())

    def test_flags_that_suites_add_have_their_effect(self):
        plane = self.started(assets(), "--allow-privileged=false", "--profiling=false", "--advertise-address=127.0.0.1",
                             "--endpoint-reconciler-type=none", "--runtime-config=batch/v1=false,example.com/v1",
                             "--runtime-config=apps/v1/daemonsets=false", "--feature-gates=WatchList=true",
                             "--enable-admission-plugins=AlwaysPullImages", "--enable-admission-plugins=AlwaysAdmit")
        code, refusal = plane.send("POST", PODS, pod("web", securityContext={"privileged": True}))
        self.assertEqual((code, refusal["message"]), (422, 'Pod "web" is invalid: spec.containers[0].securityContext.'
                                                           "privileged: Forbidden: disallowed by cluster policy"))
        made = plane.must("POST", PODS, pod("web", image="nginx:1.27", securityContext={"privileged": False}))
        self.assertEqual(made["spec"]["containers"][0]["imagePullPolicy"], "Always")
        for path in ("/apis/batch/v1", "/apis/batch/v1/jobs", "/apis/apps/v1/daemonsets",
                     "/apis/apiregistration.k8s.io/v1/apiservices/v1.batch",
                     "/api/v1/namespaces/default/endpoints/kubernetes"):
            self.assertEqual(plane.send("GET", path)[0], 404, path)
        self.assertNotIn("batch", [group["name"] for group in plane.must("GET", "/apis")["groups"]])
        self.assertNotIn("daemonsets", [one["name"] for one in plane.must("GET", "/apis/apps/v1")["resources"]])
        plane.must("GET", "/apis/apps/v1/deployments")


class OverHttp2(WithPlanes):
    """curl is the client."""

    def command(self, plane, path, *words, is_admin=True):
        user = ["--cert", FILES / "admin.crt", "--key", FILES / "admin.key"] if is_admin else []
        return ["curl", "--silent", "--http2", "--noproxy", "*", "--cacert", FILES / "ca.crt", *user, *words,
                f"https://127.0.0.1:{plane.port}{path}"]

    def ask(self, plane, path, *words, body=None, **options):
        """Returns the version of HTTP with the status code, and the text."""
        sent = ["--header", "Content-Type: application/json", "--data-binary", "@-"] if body else []
        command = self.command(plane, path, "--write-out", "\n%{http_version} %{http_code}", *sent, *words, **options)
        text, _, outcome = run(*command, input=json.dumps(body)).stdout.rpartition("\n")
        return outcome, text

    def test_bodies_larger_than_the_windows_and_the_limits_of_a_request(self):
        plane = self.started(assets())
        large = {"metadata": {"name": "large"}, "data": {"x": "x" * 900_000}}
        outcome, text = self.ask(plane, MAPS, body=large)
        self.assertEqual((outcome, json.loads(text)["data"]), ("2 201", large["data"]))
        self.assertEqual(self.ask(plane, MAPS, body={**large, "data": {"x": "x" * 4_000_000}})[0], "2 413")
        self.assertEqual(self.ask(plane, MAPS, body=large, is_admin=False)[0], "2 403")
        self.assertEqual(self.ask(plane, "/version", "--head")[0], "2 200")
        self.assertEqual(self.ask(plane, "/version", "--http1.1")[0], "1.1 200")

    def test_a_watch_is_streamed(self):
        plane = self.started(assets())
        watching = self.command(plane, MAPS + "?watch=true&fieldSelector=metadata.name=a", "--no-buffer", "--max-time", "60")
        with subprocess.Popen(watching, stdout=subprocess.PIPE) as watch:
            self.addCleanup(watch.kill)
            plane.must("POST", MAPS, {"metadata": {"name": "a"}})
            self.assertEqual(json.loads(watch.stdout.readline())["type"], "ADDED")
            plane.must("DELETE", MAPS + "/a")
            self.assertEqual(json.loads(watch.stdout.readline())["type"], "DELETED")
            watch.kill()

    def test_requests_share_a_connection(self):
        many = self.command(self.started(assets()), "/version?n=[1-40]", "--parallel", "--output", os.devnull,
                            "--write-out", "%{http_code} %{num_connects}\n")
        self.assertEqual(sorted(run(*many).stdout.splitlines()), ["200 0"] * 39 + ["200 1"])

    def test_a_suite_can_turn_it_off(self):
        self.assertEqual(self.ask(self.started(assets(), "--disable-http2-serving"), "/version")[0], "1.1 200")


class WithComponents(WithPlanes):
    def test_garbage_is_collected_and_namespaces_go_away(self):
        plane = self.started(assets("--with", "garbage-collector-controller,namespace-controller"))
        plane.must("POST", "/api/v1/namespaces", {"metadata": {"name": "test"}})
        plane.must("POST", "/api/v1/namespaces/test/pods", pod("web"))
        plane.must("DELETE", "/api/v1/namespaces/test")
        until("the namespace is gone", lambda: plane.send("GET", "/api/v1/namespaces/test")[0] == 404)
        version = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": {"type": "object"}}}
        plane.must("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", {
            "metadata": {"name": "shops.example.com"},
            "spec": {"group": "example.com", "scope": "Cluster", "names": {"kind": "Shop", "plural": "shops"},
                     "versions": [version]}})
        shops, kind = "/apis/example.com/v1/shops", {"apiVersion": "example.com/v1", "kind": "Shop"}
        until("shops are served", lambda: plane.send("GET", shops)[0] == 200)
        uid = plane.must("POST", shops, {**kind, "metadata": {"name": "a"}})["metadata"]["uid"]
        plane.must("POST", MAPS, {"metadata": {"name": "a", "ownerReferences": [{**kind, "name": "a", "uid": uid}]}})
        plane.must("DELETE", f"{shops}/a")
        until("the ConfigMap is collected", lambda: plane.send("GET", f"{MAPS}/a")[0] == 404)
        self.assertEqual(plane.must("GET", "/api/v1/serviceaccounts?fieldSelector=metadata.name=default")["items"], [])

    def test_pods_become_ready_and_no_signal_leaves_a_process(self):
        plane = self.plane(assets("--with", EVERYTHING))
        plane.start_etcd()
        for name, how, code in (("a", signal.SIGKILL, -signal.SIGKILL), ("b", signal.SIGTERM, 0)):
            plane.start_apiserver()
            template = {**pod(name), "metadata": {"labels": {"app": name}}}
            plane.must("POST", "/apis/apps/v1/namespaces/default/deployments", {
                "metadata": {"name": name}, "spec": {"selector": {"matchLabels": {"app": name}}, "template": template}})
            chosen = f"{PODS}?labelSelector=app={name}"
            ready = until("a pod is Ready", lambda path=chosen: [
                one for one in plane.must("GET", path)["items"] if is_true(one, "Ready")])
            self.assertIn("nginx", plane.must("GET", f"{PODS}/{ready[0]['metadata']['name']}/log"))
            children = children_of(plane.processes["kube-apiserver"])
            self.assertEqual(len(children), 4)
            self.assertEqual(plane.stop("kube-apiserver", how), code)
            until("all have ended", lambda pids=children: all(map(has_ended, pids)))

    def test_kubelets_need_no_other_part(self):
        plane = self.started(assets("--with", "kubelets"))
        bound = pod("web")
        bound["spec"]["nodeName"] = "node-1"
        plane.must("POST", PODS, bound)
        until("the pod is Ready", lambda: is_true(plane.must("GET", f"{PODS}/web"), "Ready"))

    def test_missing_apis_and_gates_are_only_warnings(self):
        plane = self.started(assets(), "--runtime-config=api/all=false,batch/v1=false,resource.k8s.io/v1beta1",
                             "--runtime-config=api/all=true", "--feature-gates=Nonsense=true",
                             "--feature-gates=GangScheduling=true,MaxUnavailableStatefulSet=true")
        log = (plane.data / "kube-apiserver.log").read_text()
        warnings = [line for line in log.splitlines() if line.startswith("warning: --")]
        expected = ["resource.k8s.io/v1beta1 is not served", "scheduling.k8s.io/v1alpha1",
                    "unrecognized feature gate: Nonsense", "GangScheduling=true is not simulated"]
        self.assertEqual(len(warnings), len(expected), log)
        for warning, part in zip(warnings, expected):
            self.assertIn(part, warning)
        self.assertEqual([plane.send("GET", f"/apis/{group}/v1")[0] for group in ("apps", "batch")], [200, 404])
        self.assertIn('{name="MaxUnavailableStatefulSet",stage="BETA"} 1', plane.must("GET", "/metrics"))

    def test_the_version_is_that_of_the_folder(self):
        folder = assets("--kubernetes-version", "1.36", "--with", "kubelets")
        self.assertNotEqual(assets("--with", "kubelets"), folder)
        self.assertIn("v1.36", run(f"{folder}/kube-apiserver", "--version").stdout)
        plane = self.started(folder, "--runtime-config=api/alpha=true", "--feature-gates=DRADeviceTaints=true")
        log = (plane.data / "kube-apiserver.log").read_text()
        self.assertIn("scheduling.k8s.io/v1alpha2", log)
        self.assertNotIn("DRADeviceTaints", log)
        self.assertEqual(plane.must("GET", "/version")["minor"], "36")
        node = until("a node exists", lambda: plane.must("GET", "/api/v1/nodes")["items"])
        self.assertEqual(node[0]["status"]["nodeInfo"]["kubeletVersion"], "v1.36.0+kubeloop")

    def test_a_refused_flag_ends_it_at_once(self):
        plane = self.plane(assets("--with", EVERYTHING))
        plane.start_etcd()
        done = run(f"{plane.assets}/kube-apiserver", *plane.apiserver_flags(), "--authorization-config=a.yaml")
        self.assertEqual(done.returncode, 2)
        self.assertIn("not simulated", done.stderr)
        self.assertEqual(list((plane.data / "etcd").iterdir()), [])


class Flags(WithPlanes):
    # With these, each program ends with 1 as soon as it has accepted its flags.
    LAST = {"apiserver": ["--store=memory", "--insecure", "--token-auth-file=/missing"],
            "controller-manager": ["--kubeconfig=/missing"], "scheduler": ["--kubeconfig=/missing"]}
    # The program, the flags, and what it answers; "/missing" if it accepts them.
    ANSWERS = [
        ("apiserver", "--watch_cache=F -v4 --min-request-timeout 5 --emulated-version=1.35", "/missing"),
        ("apiserver", "--feature-gates=kube:SidecarContainers=true --feature-gates=BtreeWatchCache=0", "/missing"),
        ("apiserver", "--runtime-config=api/all=false,api/v1=true,apps/v1 --disable-admission-plugins=", "/missing"),
        ("apiserver", "--disable-admission-plugins=AlwaysDeny,NamespaceExists", "/missing"),
        ("apiserver", "--authorization-webhook-cache-authorized-ttl=0", "/missing"),
        ("apiserver", "--authorization-config=a.yaml", "--authorization-config is not simulated"),
        ("apiserver", "--service-account-lookup=false", "is not simulated; kubeloop behaves as with true"),
        ("apiserver", "--enable-logs-handler", "--enable-logs-handler=true is not simulated"),
        ("apiserver", "--authorization-mode=RBAC,ABAC", "--authorization-mode: ABAC is not simulated"),
        ("apiserver", "--enable-admission-plugins=PodTolerationRestriction", "is not simulated"),
        ("apiserver", "--feature-gates=MutatingAdmissionPolicy=true", "MutatingAdmissionPolicy=true is not simulated"),
        ("apiserver", "--feature-gates=WatchList=false", "WatchList=false is not simulated"),
        ("apiserver", "--feature-gates=Nonsense=true", "unrecognized feature gate: Nonsense"),
        ("apiserver", "--runtime-config=resource.k8s.io/v1beta1", "resource.k8s.io/v1beta1 is not simulated"),
        ("apiserver", "--runtime-config=api/beta=true", "alpha and beta APIs are not simulated"),
        ("apiserver", "--runtime-config=apps/v1=maybe", "invalid value apps/v1=maybe"),
        ("apiserver", "--profiling=maybe", "--profiling needs true or false"),
        ("apiserver", "--kubelet-timeout=5", "--kubelet-timeout needs a duration"),
        ("apiserver", "--cluster-name=a", "not expected: --cluster-name=a"),
        ("controller-manager", "--controllers=*,-route --controllers -job-controller", "/missing"),
        ("controller-manager", "--controllers=*,node-route-controller", "node-route-controller is not simulated"),
        ("controller-manager", "--cloud-provider=external", "--cloud-provider is not simulated"),
        ("scheduler", "--feature-gates=GangScheduling=true", "GangScheduling=true is not simulated"),
        ("scheduler", "--leader-elect-resource-lock=endpoints", "kubeloop behaves as with leases"),
    ]

    def check(self, program, flags, answer):
        done = run(BIN / program, *flags, *self.LAST[program])
        self.assertIn(answer, done.stderr)
        self.assertEqual(done.returncode, 1 if answer == "/missing" else 2, done.stderr)

    def test_every_real_flag_is_accepted_with_its_default(self):
        for program in self.LAST:
            with self.subTest(program):
                flags = (REAL_FLAGS / f"kube-{program}.txt").read_text().split()
                self.assertGreater(len(flags), 50)
                self.check(program, flags, "/missing")

    def test_other_values_are_accepted_or_refused_with_a_reason(self):
        for program, flags, answer in self.ANSWERS:
            with self.subTest(flags):
                self.check(program, flags.split(), answer)

    def start_as_kubeadm(self, plane, name, flags):
        certify(plane.data, name, f"/CN=system:kube-{name}", FILES / "client-cert-auth-ca")
        cluster = {"server": f"https://127.0.0.1:{plane.port}", "certificate-authority": f"{FILES}/ca.crt"}
        user = {"client-certificate": f"{name}.crt", "client-key": f"{name}.key"}
        config, port = plane.data / f"{name}.conf", free_port()
        config.write_text(json.dumps({
            "current-context": "a", "contexts": [{"name": "a", "context": {"cluster": "a", "user": "a"}}],
            "clusters": [{"name": "a", "cluster": cluster}], "users": [{"name": "a", "user": user}]}))
        plane.run(BIN / name, [f"--authentication-kubeconfig={config}", f"--authorization-kubeconfig={config}",
                               f"--kubeconfig={config}", "--bind-address=127.0.0.1", "--leader-elect=true",
                               f"--secure-port={port}", *flags], port, tls(), "/healthz")
        return port

    def test_components_serve_https_as_under_kubeadm(self):
        plane = self.started(assets(), "--kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname",
                             f"--kubelet-client-certificate={FILES}/admin.crt",
                             f"--kubelet-client-key={FILES}/admin.key")
        ca = f"{FILES}/client-cert-auth-ca.crt"
        manager = self.start_as_kubeadm(plane, "controller-manager", [
            "--cluster-name=kubernetes", f"--client-ca-file={ca}", f"--requestheader-client-ca-file={FILES}/ca.crt",
            "--controllers=*,bootstrapsigner,tokencleaner", "--use-service-account-credentials=true"])
        scheduler = self.start_as_kubeadm(plane, "scheduler", [])
        account = "/api/v1/namespaces/default/serviceaccounts/default"
        until("the default account", lambda: plane.send("GET", account)[0] == 200)
        token = {"Authorization": "Bearer " + plane.must("POST", f"{account}/token", {"spec": {}})["status"]["token"]}
        for port in (manager, scheduler):
            self.assertEqual(send(port, tls(), "GET", "/livez")[0], 200)
            code, refusal = send(port, tls(), "GET", "/metrics")
            self.assertEqual((code, refusal["message"]),
                             (403, 'forbidden: User "system:anonymous" cannot get path "/metrics"'))
            self.assertEqual(send(port, tls(), "GET", "/metrics", headers={"Authorization": "Bearer no"})[0], 401)
            self.assertEqual(send(port, tls(), "GET", "/metrics", headers=token)[0], 403)
            self.assertEqual(send(port, tls(user=FILES / "admin"), "GET", "/metrics")[0], 200)
            self.assertEqual(send(port, tls(user=FILES / "apiserver"), "GET", "/metrics")[0], 401)
        plane.must("POST", "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings", {
            "metadata": {"name": "scrape"}, "roleRef": {"kind": "ClusterRole", "name": "system:monitoring"},
            "subjects": [{"kind": "ServiceAccount", "namespace": "default", "name": "default"}]})
        self.assertIn("scheduler_", send(scheduler, tls(), "GET", "/metrics", headers=token)[1])


if __name__ == "__main__":
    unittest.main()
