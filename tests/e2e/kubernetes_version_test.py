"""Chooses and changes the Kubernetes version of clusters, scenarios and labs. KUBELOOP names the program."""
import base64
import datetime
import os
import pathlib
import sys
import tempfile
import unittest

sys.path[:0] = [str(pathlib.Path(__file__).resolve().parents[1] / folder) for folder in ("released", "tools")]
import suite  # noqa: E402
from home import Home, wait_until  # noqa: E402

CLASSES = "/apis/resource.k8s.io/v1/deviceclasses"
CERTIFICATE_REQUESTS = "/apis/certificates.k8s.io/v1/namespaces/default/podcertificaterequests"
PODS = "/api/v1/namespaces/default/pods"
# Kubernetes 1.35 drops this field, because its feature gate is off.
GPU_CLASS = {"apiVersion": "resource.k8s.io/v1", "kind": "DeviceClass", "metadata": {"name": "gpu"},
             "spec": {"extendedResourceName": "example.com/gpu"}}
LOSS = "Kubernetes 1.35 would lose spec.extendedResourceName of the DeviceClass gpu"
OLD, NEW = "--kubernetes-version=1.35", "--kubernetes-version=1.36"


class WithHome(unittest.TestCase):
    def setUp(self):
        root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (root / "bin").symlink_to(pathlib.Path(os.environ["KUBELOOP"]).resolve().parent)
        self.home = Home(root)
        self.addCleanup(self.home.remove_clusters)

    def output(self, *words, code=0):
        return self.home.kubeloop(*words, code=code, with_stderr=True)

    def assert_version(self, cluster, version):
        self.assertEqual("1." + self.home.request(cluster, "/version")["emulationMinor"], version)
        self.assertEqual(self.home.kubeloop_json("status", "--name", cluster)["kubernetesVersion"], version)

    def assert_has_class(self, cluster):
        self.assertEqual(self.home.request(cluster, CLASSES + "/gpu")["spec"], GPU_CLASS["spec"])


class Clusters(WithHome):
    def containers_of_web(self):
        return self.home.request("one", PODS + "/web")["status"].get("containerStatuses", [{}])[0]

    def test_a_pod_keeps_running_through_an_upgrade_and_a_downgrade(self):
        home = self.home
        home.create_cluster("one", "--nodes=1")
        pod = {"metadata": {"name": "web"}, "spec": {"containers": [{"name": "web", "image": "nginx:1.27"}]}}
        wait_until("the pod is accepted", lambda: home.request("one", PODS, pod)["kind"] == "Pod")
        wait_until("it is ready", lambda: self.containers_of_web().get("ready"))
        before = self.containers_of_web()
        home.kubeloop("up", "--name=one", NEW)
        self.assert_version("one", "1.36")
        self.assertEqual(home.read("state/one/cluster.json")["format"], 4)
        self.assertRegex(home.kubeloop("list"), r"one +running +1 +1\.36 ")

        home.request("one", CLASSES, GPU_CLASS)
        daemons = home.kubeloop_json("status", "--name=one")["daemons"]
        self.assertIn(LOSS, self.output("up", "--name=one", OLD, code=1))
        self.assertEqual(home.kubeloop_json("status", "--name=one")["daemons"], daemons)
        self.assert_has_class("one")

        home.request("one", CLASSES + "/gpu", method="DELETE")
        home.kubeloop("up", "--name=one", OLD)
        self.assert_version("one", "1.35")
        self.assertEqual(home.read("state/one/cluster.json")["format"], 4)
        for field in ("containerID", "restartCount", "state"):
            self.assertEqual(self.containers_of_web()[field], before[field])

    def test_gates_of_1_37_have_their_effect_or_say_that_they_have_none(self):
        webhook = {"name": "all.example.com", "admissionReviewVersions": ["v1"], "sideEffects": "None",
                   "clientConfig": {"service": {"namespace": "default", "name": "absent"}},
                   "rules": [{"apiGroups": ["authentication.k8s.io"], "apiVersions": ["*"], "operations": ["*"],
                              "resources": ["*"]}]}
        self.home.write("pod.json", {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "a"}, "spec": {
            "resources": {"limits": {"cpu": "1"}}, "containers": [{"name": "a", "image": "nginx"}]}})
        for version, is_new in ("1.36", False), ("1.37", True):
            self.home.create_cluster("one", "--nodes=1", "--kubernetes-version", version)
            self.assertEqual("QoS class" in self.home.run("kubectl", "create", "-f", "pod.json", with_stderr=True), is_new)
            unsafe = {"ignoreStoreReadErrorWithClusterBreakingPotential": True}
            self.assertEqual(self.home.request("one", PODS + "/a", unsafe, method="DELETE").get("code") == 501, is_new)
            self.home.request("one", "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations",
                              {"metadata": {"name": "all"}, "webhooks": [webhook]})
            review = self.home.request("one", "/apis/authentication.k8s.io/v1/tokenreviews", {"spec": {"token": "a"}})
            self.assertEqual(review["kind"], "TokenReview" if is_new else "Status")
            self.home.remove_clusters()

    def table(self, path):
        return [line.split() for line in self.home.run("kubectl", "get", *path.split()).splitlines()]

    def test_changes_of_1_37_without_a_gate_begin_with_the_upgrade(self):
        home = self.home
        home.create_cluster("one", "--nodes=1", NEW)
        slices, classes = "/apis/resource.k8s.io/v1/resourceslices", "/apis/storage.k8s.io/v1/storageclasses"
        deployments = "/apis/apps/v1/namespaces/default/deployments"
        container = {"name": "a", "image": "nginx:1.27"}

        def workload(name):
            return {"metadata": {"name": name}, "spec": {"replicas": 0, "selector": {"matchLabels": {"a": "a"}}, "template": {
                "metadata": {"labels": {"a": "a"}},
                "spec": {"containers": [container], "volumes": [{"name": "v", "image": {}}]}}}}

        def add_slice(pool):
            home.request("one", slices, {"metadata": {"name": pool}, "spec": {
                "driver": "example.com", "allNodes": True, "pool": {"name": pool, "resourceSliceCount": 1}}})

        def tuned_pod(name):
            return {"metadata": {"name": name}, "spec": {"containers": [container], "securityContext": {
                "sysctls": [{"name": "net.ipv4.tcp_notsent_lowat", "value": "16384"}]}}}

        add_slice("old")
        home.request("one", classes, {"provisioner": "example.com/a", "metadata": {
            "name": "newer", "annotations": {"storageclass.kubernetes.io/is-default-class": "true"}}})
        home.request("one", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", {
            "metadata": {"name": "queues.example.com"},
            "spec": {"group": "example.com", "scope": "Cluster", "names": {"plural": "queues", "kind": "Queue"}, "versions": [
                {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": {"type": "object"}}}]}})
        home.run("kubectl", "label", "namespace", "default", "pod-security.kubernetes.io/enforce=baseline")
        self.assertEqual(home.request("one", deployments, workload("old"))["kind"], "Deployment")
        self.assertEqual(home.request("one", slices + "?fieldSelector=spec.pool.name=old")["code"], 400)
        self.assertEqual(self.table("crd")[0], ["NAME", "CREATED", "AT"])
        self.assertEqual([row[0] for row in self.table("sc") if "(default)" in row], ["newer", "standard"])
        wait_until("the pod is rejected", lambda: "sysctls" in home.request("one", PODS, tuned_pod("a"))["message"])

        home.kubeloop("up", "--name=one", "--kubernetes-version=1.37")
        add_slice("new")
        for pool in ("old", "new"):
            found = home.request("one", f"{slices}?fieldSelector=spec.pool.name={pool}")["items"]
            self.assertEqual([item["metadata"]["name"] for item in found], [pool])
        self.assertIn("reference: Required", home.request("one", deployments, workload("new"))["message"])
        home.run("kubectl", "set", "image", "deployment/old", "a=nginx:1.28")  # what was stored stays valid
        self.assertEqual(self.table("crd")[1][:3], ["queues.example.com", "Cluster", "v1(storage)"])
        self.assertEqual(self.table("crd -o wide")[1][4:], ["example.com", "Queue", "true"])
        self.assertEqual([row[0] for row in self.table("sc") if "(default)" in row], ["newer"])
        self.assertNotIn("(default)", self.table("sc newer")[1])
        self.assertEqual(home.request("one", PODS, tuned_pod("web"))["kind"], "Pod")
        wait_until("the pod is ready", lambda: self.containers_of_web().get("ready"))

    def test_snapshots_and_data_directories_remember_their_version(self):
        home = self.home
        home.create_cluster("one", "--nodes=0", "--data-dir=data", NEW)
        home.request("one", CLASSES, GPU_CLASS)
        home.kubeloop("snapshot", "save", "new.snapshot", "--name=one")
        home.kubeloop("down", "--name=one")
        self.assertIn(LOSS, self.output("up", "--name=one", "--data-dir=data", OLD, code=1))
        home.create_cluster("one", "--nodes=0", "--data-dir=data")
        self.assert_version("one", "1.36")
        self.assert_has_class("one")

        home.create_cluster("two", "--nodes=0")
        self.assertIn(LOSS, self.output("snapshot", "restore", "new.snapshot", "--name=two", code=1))
        home.kubeloop("up", "--name=two", NEW)
        home.kubeloop("snapshot", "restore", "new.snapshot", "--name=two")
        self.assert_has_class("two")

    def test_a_store_in_memory_is_not_upgraded(self):
        self.home.create_cluster("one", "--nodes=0", "--store=memory")
        self.assertIn("would lose all objects", self.output("up", "--name=one", NEW, code=1))
        self.assert_version("one", "1.35")

    def test_a_manifest_that_goes_back_loses_nothing(self):
        home = self.home
        home.create_cluster("one", "--kubeadm", "--nodes=0", NEW)
        self.assert_version("one", "1.36")
        images = home.ssh("one", "controlplane", "kubectl get pods -A -o yaml | grep image:")
        for image in ("kube-proxy:v1.36.0", "etcd:3.6.8-0", "coredns:v1.14.2"):
            self.assertIn(image, images)
        home.request("one", CLASSES, GPU_CLASS)
        self.assertIn(LOSS, self.output("up", "--name=one", OLD, code=1))
        manifest = "/etc/kubernetes/manifests/kube-apiserver.yaml"
        home.ssh("one", "controlplane", f"sed -i s/:v1.36.0/:v1.35.0/ {manifest}")
        wait_until("the API server refuses", lambda: LOSS in home.kubeloop("logs", "apiserver", "--name=one"))
        home.ssh("one", "controlplane", f"sed -i s/:v1.35.0/:v1.36.0/ {manifest}")
        home.kubeloop("up", "--name=one")
        self.assert_has_class("one")


class Scenarios(WithHome):
    def write_scenario(self, cluster, steps):
        spec = {"cluster": cluster, "steps": steps}
        self.home.write("scenario.yaml", {"apiVersion": "kubeloop.dev/v1", "kind": "Scenario",
                                          "metadata": {"name": "version"}, "spec": spec})

    def test_the_option_replaces_the_key(self):
        kept = {"object": "deviceclass/gpu", "matches": {"spec": GPU_CLASS["spec"]}}
        self.write_scenario({"kubernetesVersion": 1.36}, [{"apply": GPU_CLASS}, {"assert": kept}])
        run = ("run", "scenario.yaml", "--time=virtual")
        self.assertIn("(virtual time, seed 1, Kubernetes 1.36): passed", self.output(*run))
        report = self.home.kubeloop_json(*run, OLD, code=4)["scenarios"][0]
        self.assertNotIn("kubernetesVersion", report)
        junit = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()), "junit.xml")
        self.output(*run, OLD, f"--report=junit={junit}", code=4)
        self.assertRegex(junit.read_text(), 'name="command" value="kubeloop run .* --kubernetes-version 1.35"')

    def test_an_unknown_version_is_an_error(self):
        self.write_scenario({"kubernetesVersion": "1.20"}, [{"sleep": "1s"}])
        self.assertIn("use 1.35, 1.36 or 1.37", self.output("lint", "scenario.yaml", code=1))

    def test_a_running_cluster_of_another_version_is_named(self):
        self.write_scenario({"kubernetesVersion": "1.36"}, [{"assert": {"object": "namespace/default"}}])
        self.home.create_cluster("one", "--nodes=0")
        self.assertIn("is for Kubernetes 1.36, but the cluster one has 1.35",
                      self.output("run", "scenario.yaml", "--name=one"))


class Certificates(WithHome):
    def openssl(self, *words):
        return self.home.run("openssl", *words)

    def sign(self, request):
        """Issues a certificate for a day, as the controller of a signer would."""
        (self.home.root / "request.der").write_bytes(base64.b64decode(request["spec"]["stubPKCS10Request"]))
        self.openssl("req", "-inform=DER", "-in=request.der", "-out=request.pem")
        chain = self.openssl("x509", "-req", "-in=request.pem", "-subj=/CN=web", "-CA=ca.pem", "-CAkey=ca.key", "-days=1")
        (self.home.root / "web.pem").write_text(chain)
        dates = self.openssl("x509", "-in=web.pem", "-noout", "-dates", "-dateopt=iso_8601")
        first, last = (line.split("=")[1].replace(" ", "T") for line in dates.splitlines())
        refresh = datetime.datetime.fromisoformat(first) + datetime.timedelta(hours=12)
        issued = {"type": "Issued", "status": "True", "reason": "Issued", "message": "", "lastTransitionTime": first}
        request["status"] = {"conditions": [issued], "certificateChain": chain, "notBefore": first, "notAfter": last,
                             "beginRefreshAt": refresh.strftime("%Y-%m-%dT%H:%M:%SZ")}
        path = f"{CERTIFICATE_REQUESTS}/{request['metadata']['name']}/status"
        self.assertEqual(self.home.request("one", path, request, method="PUT").get("status"), request["status"])
        return chain

    def test_a_pod_gets_its_certificate_and_a_trust_bundle(self):
        home = self.home
        home.create_cluster("one", "--nodes=1", "--kubernetes-version=latest")
        self.openssl("req", "-x509", "-newkey", "ed25519", "-nodes", "-keyout=ca.key", "-out=ca.pem", "-subj=/CN=ca")
        authority = (home.root / "ca.pem").read_text()
        home.request("one", "/apis/certificates.k8s.io/v1/clustertrustbundles", {
            "metadata": {"name": "example.com:web:1"}, "spec": {"signerName": "example.com/web", "trustBundle": authority}})
        sources = [{"clusterTrustBundle": {"signerName": "example.com/web", "labelSelector": {}, "path": "ca.pem"}},
                   {"podCertificate": {"signerName": "example.com/web", "keyType": "ED25519", "credentialBundlePath": "web.pem"}}]
        container = {"name": "web", "image": "busybox:1.36", "command": ["cat", "/tls/ca.pem", "/tls/web.pem"],
                     "volumeMounts": [{"name": "tls", "mountPath": "/tls"}]}
        pod = {"metadata": {"name": "web"}, "spec": {"restartPolicy": "Never", "containers": [container],
                                                     "volumes": [{"name": "tls", "projected": {"sources": sources}}]}}
        wait_until("the pod is accepted", lambda: home.request("one", PODS, pod)["kind"] == "Pod")
        wait_until("its kubelet asks", lambda: home.request("one", CERTIFICATE_REQUESTS)["items"])
        chain = self.sign(home.request("one", CERTIFICATE_REQUESTS)["items"][0])
        wait_until("the pod has ended", lambda: home.request("one", PODS + "/web")["status"]["phase"] == "Succeeded")
        log = home.request("one", PODS + "/web/log", parse=bytes.decode)
        self.assertTrue(log.startswith(authority) and log.endswith(chain), log)
        (home.root / "web.key").write_text(log.removeprefix(authority).removesuffix(chain))
        self.assertEqual(self.openssl("pkey", "-in=web.key", "-pubout"), self.openssl("x509", "-in=web.pem", "-noout", "-pubkey"))


class Labs(WithHome):
    def test_a_built_in_lab_runs_on_the_version_of_the_exams(self):
        self.home.kubeloop("lab", "start", "services-do-not-answer", "--seed=1")
        self.assert_version("lab-services-do-not-answer", "1.37")

    def test_new_files_name_their_version(self):
        self.home.kubeloop("lab", "new", "mine")
        self.home.kubeloop("copy", "pod-creation", "copy")
        self.home.write("map.yaml", {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "settings"}})
        self.home.kubeloop("run", "map.yaml", "--save=saved.yaml")
        for path, version in (("mine/lab.yaml", "1.37"), ("copy/pod-creation.yaml", "1.35"), ("saved.yaml", "1.35")):
            self.assertRegex((self.home.root / path).read_text(), f"kubernetesVersion: ['\"]{version}")

    def test_an_attempt_keeps_its_version_after_a_reset(self):
        self.home.kubeloop("lab", "start", "services-do-not-answer", "--seed=1", NEW)
        self.home.kubeloop("lab", "reset")
        self.assert_version("lab-services-do-not-answer", "1.36")

    def test_the_tasks_of_an_exam_have_its_version(self):
        self.home.kubeloop("exam", "start", "services-do-not-answer", "--track=cka", NEW)
        self.home.kubeloop("exam", "task", "1")
        self.assert_version("exam-1", "1.36")

    def test_kubeadm_upgrades_the_api_in_virtual_time(self):
        lab = suite.ROOT / "tests/e2e/upgrade-to-1-36"
        self.assertIn(": ok, 0 % before its solution, 100 % after it", self.output("lab", "lint", "--virtual", lab))


if __name__ == "__main__":
    suite.main()
