"""Dynamic Resource Allocation in the API server and the controller manager with Kubernetes 1.36. KUBELOOP and APISERVER
name the programs. tests/differential/devices has recorded the responses of kube-apiserver v1.36.3."""
import json
import lzma
import os
import pathlib
import sys
import tempfile
import unittest

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path += [str(TESTS / name) for name in ("differential", "etcd-store", "released", "tools")]
import suite  # noqa: E402
from both_servers import Server, write_credentials  # noqa: E402
from device_cases import CLAIMS, DRA, GPU, IMPLICIT, PODS, RBAC, claim, extended_status, pod  # noqa: E402
from device_client import FLAGS, DeviceClient  # noqa: E402
from home import Home, wait_until  # noqa: E402


class ApiServer(unittest.TestCase):
    def setUp(self):
        self.folder = self.enterContext(tempfile.TemporaryDirectory())
        write_credentials(self.folder)

    def server(self, release, *flags):
        return Server("kubeloop", os.environ["APISERVER"], self.folder, f"--kubernetes-version={release}", *flags)

    def test_the_responses_are_those_of_kube_apiserver(self):
        steps = [json.loads(line) for line in lzma.open(TESTS / "golden/devices-1.36.jsonl.xz")]
        self.assertGreater(len(steps), 300)
        with self.server("1.36", "--store=memory", *FLAGS) as server:
            client = DeviceClient(server)
            for line, step in enumerate(steps, 1):
                with self.subTest(line=line, request=step["do"]):
                    self.assertEqual(client.send(step), step["answer"])

    def test_stored_default_roles_get_the_rules_of_a_newer_release(self):
        for release, is_new in ("1.35", False), ("1.36", True):
            with self.server(release, f"--data-dir={self.folder}/data") as server:
                rules = server.must("GET", f"{RBAC}/clusterroles/system:kube-scheduler")["rules"]
                self.assertEqual(any("resourceclaims/binding" in rule["resources"] for rule in rules), is_new)
                binding = f"{RBAC}/clusterrolebindings/system:controller:device-taint-eviction-controller"
                self.assertEqual(server.send("GET", binding)[0], 200 if is_new else 404)


class Controllers(unittest.TestCase):
    """The tests allocate the claims themselves."""

    def setUp(self):
        self.home = Home(pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())))
        (self.home.root / "bin").symlink_to(pathlib.Path(os.environ["KUBELOOP"]).resolve().parent)
        self.addCleanup(self.home.remove_clusters)
        self.home.create_cluster("devices", "--nodes=1", "--store=memory", "--kubernetes-version=1.36")

    def get(self, path):
        return self.home.request("devices", path)

    def create(self, path, body):
        created = self.home.request("devices", path, body)
        self.assertNotEqual(created["kind"], "Status", created)
        return created

    def patch(self, name, change, *options):
        self.home.run("kubectl", "patch", name, "--type=merge", "-p", json.dumps(change), *options)

    def allocate(self, name, user, **result):
        results = [{"request": "gpu", "driver": "gpu", "pool": "pool", "device": name, **result}]
        consumer = {"resource": "pods", "name": user["metadata"]["name"], "uid": user["metadata"]["uid"]}
        status = {"allocation": {"devices": {"results": results}}, "reservedFor": [consumer]}
        self.patch(f"resourceclaim/{name}", {"status": status}, "--subresource=status")

    def test_a_device_taint_evicts_the_pods_that_do_not_tolerate_it(self):
        tolerations = {"stays": [{"operator": "Exists", "effect": "NoExecute"}], "goes": [],
                       "goes-later": [{"key": "broken", "effect": "NoExecute", "tolerationSeconds": 1}]}
        for name, tolerated in tolerations.items():
            self.create(CLAIMS, claim(name))
            user = pod(name, {}, nodeName="node-1", resourceClaims=[{"name": "gpu", "resourceClaimName": name}])
            user["metadata"]["finalizers"] = ["example.com/keep"]
            self.allocate(name, self.create(PODS, user), tolerations=tolerated)
        devices = [{"name": name, "taints": [{"key": "broken", "effect": "NoExecute"}]} for name in tolerations]
        self.create(f"{DRA}/resourceslices", {"metadata": {"name": "gpus"}, "spec": {
            "driver": "gpu", "nodeName": "node-1", "pool": {"name": "pool", "resourceSliceCount": 1},
            "devices": devices}})
        for name in "goes", "goes-later":
            wait_until(f"{name} is evicted",
                       lambda name=name: "deletionTimestamp" in self.get(f"{PODS}/{name}")["metadata"])
            reasons = {one["type"]: one.get("reason") for one in self.get(f"{PODS}/{name}")["status"]["conditions"]}
            self.assertEqual(reasons["DisruptionTarget"], "DeletionByDeviceTaintManager")
        self.assertNotIn("deletionTimestamp", self.get(f"{PODS}/stays")["metadata"])
        events = "/api/v1/namespaces/default/events?fieldSelector=reason=DeviceTaintManagerEviction"
        wait_until("both have an Event", lambda: len(self.get(events)["items"]) == 2)

    def test_the_claim_for_extended_resources_is_counted_once_and_ends_with_its_pod(self):
        def wait_for_usage(explicit, implicit):
            used = dict(zip(hard, (str(explicit), str(implicit)), strict=True))
            wait_until(f"the usage is {used}", lambda: self.get(f"{quotas}/gpus")["status"].get("used") == used)

        quotas = "/api/v1/namespaces/default/resourcequotas"
        hard = {f"requests.{GPU}": "9", f"requests.{IMPLICIT}gpu": "9"}
        self.create(f"{DRA}/deviceclasses", {"metadata": {"name": "gpu"}, "spec": {}})
        self.create(CLAIMS, claim("own"))
        user = self.create(PODS, pod("user", {GPU: "2"}, schedulerName="none"))
        owner = {"apiVersion": "v1", "kind": "Pod", "name": "user", "uid": user["metadata"]["uid"], "controller": True}
        self.create(CLAIMS, claim("extended", count=2, ownerReferences=[owner],
                                  annotations={"resource.kubernetes.io/extended-resource-claim": "true"},
                                  finalizers=["resource.kubernetes.io/delete-protection"]))
        self.allocate("extended", user)
        self.patch("pod/user", extended_status("extended"), "--subresource=status")
        self.create(quotas, {"metadata": {"name": "gpus"}, "spec": {"hard": hard}})
        wait_for_usage(2, 0)
        self.patch("deviceclass/gpu", {"spec": {"extendedResourceName": GPU}})
        wait_for_usage(3, 3)
        self.patch("pod/user", {"status": {"phase": "Succeeded"}}, "--subresource=status")
        wait_until("the claim is gone", lambda: self.get(f"{CLAIMS}/extended").get("code") == 404)
        wait_for_usage(1, 1)


if __name__ == "__main__":
    suite.main()
