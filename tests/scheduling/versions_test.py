"""Versions of Kubernetes in imports, recordings and diffs.

KUBE_SCHEDULER=PATH records tests/golden/scheduler-1.36.json again, with that kube-scheduler v1.36, and
KUBE_SCHEDULER_137=PATH records scheduler-1.37*.json.
"""
import json
import os
import subprocess
import sys

import clusters
from clusters import kubeloop, thing
from small_cases import Case, main, node, owned, pod

OLD, NEW = "--kubernetes-version=1.35", "--kubernetes-version=1.36"
RESTART_ALL = "RestartAllContainersOnContainerExits"
# Lists what it is given before it becomes a scheduler, as one that waits for its informers.
LISTING = """import re, runpy, ssl, sys, urllib.request
settings = dict(re.findall(r'(server|token): "?([^\\s"]+)', open(sys.argv[1]).read()))
opener = urllib.request.build_opener(urllib.request.ProxyHandler({}),
                                     urllib.request.HTTPSHandler(context=ssl._create_unverified_context()))
opener.addheaders = [("Authorization", "Bearer " + settings["token"])]
assert b'"minor": "36"' in opener.open(settings["server"] + "/version").read()
assert b'"items":[]' in opener.open(settings["server"] + "/apis/" + sys.argv.pop()).read()
runpy.run_path(sys.argv.pop())
"""


def of_version(one, version="v1.36.4"):
    one["status"]["nodeInfo"] = {"kubeletVersion": version}
    return one


def requesting(name, cpu, memory, **spec):
    made = pod(name, cpu, **spec)
    made["spec"]["containers"][0]["resources"]["requests"]["memory"] = memory
    return owned(made, "DaemonSet", "apps/v1") if "nodeName" in spec else made


def unbalanced(version):
    """`cache` leaves `even` better balanced than `uneven`, but improves only the balance of `uneven`."""
    return [*(of_version(node(name, "10", memory="10Gi"), version) for name in ("even", "uneven")),
            requesting("agent", "4", "4Gi", nodeName="even"), requesting("encoder", "7", "1Gi", nodeName="uneven"),
            requesting("cache", "100m", "2Gi")]


def tainted_slice():
    devices = [{"name": "g0", "taints": [{"key": "acme.io/broken", "effect": "NoSchedule"}],
                "consumesCounters": [{"counterSet": "board", "counters": {"acmeram": {"value": "1Gi"}}}]}]
    return thing("resource.k8s.io/v1", "ResourceSlice", "gpus", spec={
        "driver": clusters.DRIVER, "nodeName": "a", "devices": devices,
        "pool": {"name": "a", "generation": 1, "resourceSliceCount": 1}})


class Scheduler(Case):
    def scores(self, *words):
        """For each pod its node, and the total of each node that fits."""
        return {name: [entry.get("node"), {one: rating["total"] for one, rating in entry.get("nodes", {}).items()
                                           if "total" in rating}]
                for name, entry in self.recorded(*words).items()}

    def assert_totals(self, objects, version, variable, *options):
        replay, recorded = self.replay(objects, *options), clusters.CHECKOUT / f"tests/golden/scheduler-{version}.json"
        if real := os.environ.get(variable):
            found = self.scores(replay, "--scheduler", real, "--own-queue=0")
            recorded.write_text(json.dumps(found).replace("], ", "],\n") + "\n")
        self.assertEqual(self.scores(replay), json.loads(recorded.read_text()))

    def test_it_gives_the_totals_of_kube_scheduler(self):
        self.assert_totals(clusters.later_cluster(1, 8, 80), "1.36", "KUBE_SCHEDULER")

    def test_it_gives_the_totals_of_1_37_with_storage_capacity_and_taint_rules(self):
        self.assert_totals(clusters.storage_and_devices_cluster(1, 10, 150), "1.37", "KUBE_SCHEDULER_137")

    def test_it_gives_the_totals_of_1_37_with_image_volumes(self):
        self.assert_totals(clusters.later_cluster(1, 8, 80), "1.37-images", "KUBE_SCHEDULER_137", "--kubernetes-version=1.37")

    def test_a_pod_waits_until_a_node_declares_its_feature(self):
        restarting = pod("web")
        restarting["spec"]["containers"][0].update(restartPolicy="Never", restartPolicyRules=[
            {"action": "RestartAllContainers", "exitCodes": {"operator": "In", "values": [42]}}])
        objects = [of_version(node("a")), restarting]
        self.assertIn("1 node(s) didn't match Pod's required features",
                      self.recorded(self.replay(objects))["web"]["message"])
        later = node("a")
        later["metadata"]["annotations"] = {"kubeloop.dev/arrives": "2026-03-01T10:01:00Z"}
        later["status"]["declaredFeatures"] = [RESTART_ALL]
        replay = self.replay([*objects, later])
        self.assertEqual(self.nodes(replay), {"web": "a"})

    def test_a_resize_of_a_whole_pod_counts(self):
        for reason, held, wanted, expected in (("Deferred", "3", "1", None), ("Deferred", "1", "3", None),
                                               ("Infeasible", "1", "9", "a")):
            with self.subTest(held=held, wanted=wanted):
                agent = owned(pod("agent", "1", nodeName="a", resources={"requests": {"cpu": wanted}}), "DaemonSet")
                agent["status"] = {"allocatedResources": {"cpu": held}, "resources": {"requests": {"cpu": held}},
                                   "conditions": [{"type": "PodResizePending", "status": "True", "reason": reason}]}
                replay = self.replay([of_version(node("a")), agent, pod("web", "2")])
                self.assertEqual(self.nodes(replay), {"web": expected})

    def test_each_version_checks_the_configuration_in_its_way(self):
        replay = self.replay([node("a"), pod("web")])
        shape = {"type": "MostAllocated", "requestedToCapacityRatio": {"shape": [{"utilization": 0, "score": 0}]}}
        for profile, accepting, refusing, why in (
                ({"plugins": {"placementScore": {}}}, NEW, OLD, 'unknown field "profiles[0].plugins.placementScore"'),
                ({"pluginConfig": [{"name": "NodeResourcesFit", "args": {"scoringStrategy": shape}}]}, OLD, NEW,
                 "must be nil when type is not RequestedToCapacityRatio")):
            words = (replay, "--scheduler-config", self.config(profile))
            self.assertEqual(self.nodes(*words, accepting), {"web": "a"})
            self.assertIn(why, kubeloop("sched", "record", *words, refusing, codes=(1,)))


class Imports(Case):
    def state(self):
        return json.loads((self.folder / "state.json").read_text())

    def test_an_import_takes_the_version_of_its_newest_node(self):
        for version, options, named, place in (("v1.35.2", [], None, "even"), ("v1.33.0", [], None, "even"),
                                               ("v1.36.4-eks-1", [], "1.36", "uneven"),
                                               ("v1.37.0", [], "1.37", "uneven"),
                                               ("v1.38.0", [], "1.37", "uneven"),
                                               ("v1.35.2", [NEW], "1.36", "uneven"),
                                               ("v1.36.4", [OLD], None, "even")):
            with self.subTest(version=version, options=options):
                replay = self.replay([*unbalanced(version), of_version(node("old", "0"), "v1.33.0")], *options)
                self.assertEqual(self.state().get("kubernetesVersion"), named)
                self.assertEqual(self.nodes(replay), {"cache": place})
                self.assertEqual(self.nodes(self.scenario({"state": "state.json"}, {"sleep": "1s"})), {"cache": place})

    def test_a_refused_slice_is_only_one_gap(self):
        devices = tainted_slice()
        devices["spec"]["devices"] = [{"name": "Not A Name"}]
        self.replay([of_version(node("a")), devices])
        self.assertEqual(self.state()["gaps"],
                         ["ResourceSlice objects that are left out because kubeloop rejects their spec.devices (1)"])

    def test_whatif_takes_it_too(self):
        words = ("whatif", self.dump(unbalanced("v1.36.4")), "--add-nodes", "1:cpu=1,memory=1Mi", "--runs=1", "--all")
        self.assertIn("cache: Pending -> uneven", kubeloop(*words, codes=(4,)))  # the new node is too small
        older = kubeloop(*words, OLD, codes=(4,))
        self.assertIn("cache: Pending -> even", older)
        self.assertIn("Kubernetes v1.36, which nodes of the dump run; v1.35 is simulated", older)

    def test_a_mutating_policy_is_a_gap(self):
        policy = thing("admissionregistration.k8s.io/v1", "MutatingAdmissionPolicy", "pin")
        self.replay([of_version(node("a")), policy])
        self.assertEqual(self.state()["gaps"], ["the changes that MutatingAdmissionPolicies make (1)"])

    def test_an_earlier_version_never_drops_fields_silently(self):
        objects, taints = [tainted_slice(), of_version(node("a")), pod("web")], "ResourceSlice.spec.devices.taints"
        replay = self.replay(objects)
        self.assertIn("acme.io/broken", str(self.state()["items"]))
        self.assertNotIn("gaps", self.state())
        for sides in ([OLD, NEW], [NEW, OLD], [NEW, OLD, "--lockstep"]):
            self.assertIn(taints, " ".join(self.diff(replay, *sides)["notTested"]))
        older = self.scenario({"state": "state.json", "kubernetesVersion": "1.35"}, {"sleep": "1s"})
        refused = subprocess.run([clusters.KUBELOOP, "run", older], capture_output=True, text=True, check=False)
        self.assertEqual(refused.returncode, 1)
        self.assertIn(taints, refused.stdout)
        self.replay(objects, OLD)
        self.assertNotIn("acme.io/broken", str(self.state()["items"]))
        self.assertIn(f"not understood: the field {taints}", self.state()["gaps"])

    def test_redaction_hides_the_names_in_later_fields_and_keeps_their_amounts(self):
        request = {"name": "gpu", "exactly": {"deviceClassName": "any", "capacity": {"requests": {"acmeram": "3Gi"}}}}
        claim = thing("resource.k8s.io/v1", "ResourceClaim", "share", "default", spec={"devices": {"requests": [request]}})
        declaring = of_version(node("a"))
        declaring["status"]["declaredFeatures"] = [RESTART_ALL]
        self.replay([declaring, tainted_slice(), claim], "--redact")
        text = str(self.state())
        self.assertNotIn("acme", text)
        for kept in ("'1Gi'", "'3Gi'", RESTART_ALL):
            self.assertIn(kept, text)

    def test_redaction_keeps_the_words_of_cel_in_a_selector(self):
        kept = ('device.allowMultipleAllocations && device.driver.upperAscii() != ""',
                "[1].map(pod, pod).filter(pod, true).exists_one(pod, pod == 1)")
        selectors = [{"cel": {"expression": text}} for text in (*kept, "device.driver != 'acme(' + \"it's acme(\"")]
        shared = thing("resource.k8s.io/v1", "DeviceClass", "shared", spec={"selectors": selectors})
        self.replay([of_version(node("a")), shared], "--redact")
        state = json.dumps(self.state())
        self.assertNotIn("acme", state)
        for text in kept:
            self.assertIn(json.dumps(text), state)

    def test_a_replayed_pod_gives_back_the_device_of_its_extended_resource(self):
        version, gpu = "resource.k8s.io/v1", {clusters.GPU: "1"}
        devices = tainted_slice()
        devices["spec"]["devices"] = [{"name": "g0"}]
        first, second = pod("first", nodeName="a"), pod("second", second=1)
        for one in (first, second):
            one["spec"]["containers"][0]["resources"] = {"requests": gpu, "limits": gpu}
        first["status"] = {"extendedResourceClaimStatus": {"resourceClaimName": "made", "requestMappings": [
            {"containerName": "main", "resourceName": clusters.GPU, "requestName": "gpu"}]}}
        result = {"request": "gpu", "driver": clusters.DRIVER, "pool": "a", "device": "g0"}
        claim = thing(version, "ResourceClaim", "made", "default",
                      spec={"devices": {"requests": [{"name": "gpu", "exactly": {"deviceClassName": "gpu"}}]}},
                      status={"reservedFor": [{"resource": "pods", "name": "first", "uid": "1"}],
                              "allocation": {"devices": {"results": [result]}}})
        claim["metadata"]["annotations"] = {"resource.kubernetes.io/extended-resource-claim": "true"}
        replay = self.replay([of_version(node("a")), devices, first, second, owned(claim, "Pod", "v1", "first"),
                              thing(version, "DeviceClass", "gpu", spec={"extendedResourceName": clusters.GPU})])
        self.assertEqual(self.nodes(replay), {"first": "a", "second": None})
        self.assertEqual(self.nodes(self.scenario({"state": "state.json"}, {"sleep": "5s"})), {"second": None})

    def test_the_missing_claim_of_an_extended_resource_is_a_gap(self):
        holder = pod("holder", nodeName="a")
        holder["spec"]["containers"][0]["resources"] = {"limits": {clusters.GPU: "1"}}
        holder["status"] = {"extendedResourceClaimStatus": {"resourceClaimName": "made", "requestMappings": [
            {"containerName": "main", "resourceName": clusters.GPU, "requestName": "gpu"}]}}
        self.replay([of_version(node("a")), holder])
        self.assertIn("the dump lacks their ResourceClaims (1)", " ".join(self.state()["gaps"]))

    def test_a_state_of_an_unknown_version_is_refused(self):
        replay = self.replay(unbalanced("v1.36.4"))
        self.write("state.json", (self.folder / "state.json").read_text().replace('"1.36"', '"1.99"'))
        self.assertIn('"1.99" is not a supported Kubernetes version', kubeloop("sched", "record", replay, codes=(1,)))


class Diffs(Case):
    def expect_move(self, run, versions=("1.35", "1.36"), nodes=("even", "uneven")):
        self.assertEqual(tuple(run["kubernetesVersions"].values()), versions)
        self.assertEqual([(one["a"]["node"], one["b"]["node"], one["plugin"]) for one in run["changed"]],
                         [(*nodes, "NodeResourcesBalancedAllocation")])

    def test_two_versions_in_one_command_and_against_a_recording(self):
        replay = self.replay(unbalanced("v1.35.2"))
        old = self.write("old.json", kubeloop("sched", "record", replay))
        new = self.write("new.json", kubeloop("sched", "record", replay, NEW))
        self.assertEqual([json.loads(one.read_text())["format"] for one in (old, new)], [4, 4])
        self.expect_move(self.diff(old, new, code=4))
        for mode in ([], ["--lockstep"]):
            for sides in ([NEW], [OLD, NEW], [old, NEW]):
                self.expect_move(self.diff(replay, *sides, *mode, code=4))
            self.expect_move(self.diff(new, replay, OLD, *mode, code=4), ("1.36", "1.35"), ("uneven", "even"))
            for sides in ([new], [NEW, "--scheduler-config", self.config({})]):
                self.assertEqual(self.diff(replay, *sides, *mode)["kubernetesVersions"], {"a": "1.36", "b": "1.36"})
        self.assertIn("Kubernetes 1.35 in A, 1.36 in B", kubeloop("sched", "diff", replay, NEW, codes=(4,)))

    def test_a_program_sees_the_version_and_no_objects_of_kinds_that_it_lacks(self):
        replay = self.replay([of_version(node("a")), pod("web")])
        gangs = clusters.CHECKOUT / "tests/scheduling/gang_scheduler.py"
        command = f"{sys.executable} {self.write('listing.py', LISTING)} {{kubeconfig}} 1 {gangs}"
        words = (replay, "--own-queue=0", "--lockstep", "--scheduler")
        for version in ("v1alpha3", "v1beta2", "v1"):
            run = self.diff(*words, f"{command} resource.k8s.io/{version}/devicetaintrules")
            self.assertIn("devicetaintrules.resource.k8s.io: the program watches them", " ".join(run["notTested"]))
        for hidden in ("resource.k8s.io/v1alpha2/resourceclaims", "scheduling.x-k8s.io/v1alpha1/podgroups"):
            self.assertIn("404", kubeloop("sched", "diff", *words, f"{command} {hidden}", codes=(1,)))


if __name__ == "__main__":
    main()
