"""Devices with Kubernetes 1.36: the recorded decisions of kube-scheduler, and whole clusters.

`newer_devices_test.py --record COMMAND` records those decisions again.
"""
import gzip
import json
import sys

import clusters
import device_cases
from clusters import DRIVER, GPU, kubeloop, thing
from device_cases import VERSION
from small_cases import Case, main, pod, sample_of

GOLDEN = clusters.CHECKOUT / "tests/golden/scheduler/devices-1.36.json.gz"
CASES = 200
READY, FAILED = "example.com/ready", "example.com/failed"


class Recorded(Case):
    def decisions(self, seeds, command=None):
        words = [word for seed in seeds for word in device_cases.write_case(self.folder, seed, command)]
        return [{name: [entry.get("node"), entry.get("devices")] for name, entry in found.items()}
                for found in self.recordings(*words)]

    def test_the_same_nodes_and_devices_as_kube_scheduler(self):
        cases = json.loads(gzip.decompress(GOLDEN.read_bytes()))
        self.assertEqual(len(cases), CASES)
        seeds = sample_of(range(CASES), 5)  # these include the rare binding conditions and unknown counters
        for seed, found in zip(seeds, self.decisions(seeds), strict=True):
            self.assertEqual(found, cases[seed], f"seed {seed}")


def plain_pod(name, **spec):
    made = pod(name, "10m", **spec)
    del made["metadata"]["creationTimestamp"]
    return made


def claimant(name, **request):
    """A step that creates a claim and its pod."""
    requests = [{"name": "card", "exactly": {"deviceClassName": DRIVER, **request}}]
    return apply(thing(VERSION, "ResourceClaim", name, "default", spec={"devices": {"requests": requests}}),
                 plain_pod(name, resourceClaims=[{"name": "card", "resourceClaimName": name}]))


def gpu_user(name, count=1, resource=GPU):
    return apply(plain_pod(name, containers=[{"name": "main", "image": "nginx", "resources": {"limits": {resource: count}}}]))


def apply(*objects):
    return {"apply": {"inline": objects}}


def runs(name):
    return {"wait": {"object": f"pod/default/{name}", "condition": "Ready", "within": "1m"}}


def waits(name, *texts):
    return [{"sleep": "5s"}, {"explain": {"pod": name, "contains": texts}}]


def has(reference, within="1m", **fields):
    return {"wait": {"object": reference, "matches": fields, "within": within}}


def driver_reports(name, condition):
    report = {"driver": DRIVER, "pool": "gpu-1", "device": "cards-0", "conditions": [
        {"type": condition, "status": "True", "reason": "Tested", "message": "so it is", "lastTransitionTime": "2026-01-01T00:00:00Z"}]}
    return {"patch": {"object": f"resourceclaim/default/{name}", "subresource": "status", "with": {"status": {"devices": [report]}}}}


class InACluster(Case):
    def write_scenario(self, devices, steps, **cluster):
        pool = {"name": "gpu", "count": 1, "devices": [{"driver": DRIVER, **one} for one in devices]}
        return self.scenario({"kubernetesVersion": "1.36", "nodePools": [pool], **cluster}, *steps)

    def run_steps(self, devices, *steps, **cluster):
        self.assertIn(": passed", kubeloop("run", self.write_scenario(devices, steps, **cluster), "--time", "virtual"))

    def test_a_tainted_device_needs_a_toleration(self):
        self.run_steps(
            [{}, {"taints": [{"key": "example.com/broken", "effect": "NoSchedule"}]}],
            claimant("first"), runs("first"),
            claimant("second"), *waits("second", "cards-1 has the taint example.com/broken:NoSchedule"),
            claimant("repair", tolerations=[{"key": "example.com/broken", "operator": "Exists"}]), runs("repair"))

    def test_partitions_share_counters(self):
        def using(memory):
            return {"consumesCounters": [{"counterSet": "chip", "counters": {"memory": {"value": memory}}}]}
        chip = {"name": "chip", "counters": {"memory": {"value": "40Gi"}}}
        self.run_steps(
            [{**using("40Gi"), "sharedCounters": [chip]}, {**using("20Gi"), "count": 2}],
            claimant("halves", count=2), runs("halves"),
            claimant("whole"), *waits("whole", "cards-0 needs more of the shared counter memory of chip"),
            {"delete": {"object": "pod/default/halves"}}, runs("whole"))

    def test_claims_share_the_capacity_of_a_device(self):
        def share(name, amount):
            return claimant(name, capacity={"requests": {"memory": amount}})
        memory = {"value": "10Gi", "requestPolicy": {"default": "2Gi", "validRange": {"min": "2Gi", "step": "2Gi", "max": "8Gi"}}}
        self.run_steps(
            [{"allowMultipleAllocations": True, "capacity": {"memory": memory}}],
            share("first", "3Gi"), share("second", "4Gi"), runs("first"), runs("second"),
            share("third", "3Gi"), *waits("third", "cards-0 has 2Gi of memory left, not 4Gi"),
            share("huge", "9Gi"), *waits("huge", "allows no 9Gi of memory (requestPolicy)"),
            claimant("modest"), runs("modest"),
            {"delete": {"object": "pod/default/first"}}, runs("third"))

    def test_explain_prefers_a_device_that_has_the_capacity(self):
        self.run_steps([{}, {"allowMultipleAllocations": True, "capacity": {"memory": "4Gi"}}],
                       claimant("large", capacity={"requests": {"memory": "5Gi"}}),
                       *waits("large", "cards-1 has 4Gi of memory left, not 5Gi"))

    def test_a_pod_waits_for_binding_conditions(self):
        def failed_with(name, text):
            # Not by its Event: that of an attempt on the same revision of the pod only counts in a series.
            condition = {"type": "PodScheduled", "message": f'running PreBind plugin "DynamicResources": {text}'}
            return {"wait": {"object": f"pod/default/{name}", "within": "2m", "matches": {"status": {"conditions": [condition]}}}}
        config = {**device_cases.CONFIG, "profiles": [{"pluginConfig": [{"name": "DynamicResources", "args": {"bindingTimeout": "1m"}}]}]}
        self.run_steps(
            [{"bindsToNode": True, "bindingConditions": [READY], "bindingFailureConditions": [FAILED]}],
            claimant("slow"), {"sleep": "20s"},
            {"assert": {"objects": "events", "namespace": "default", "count": 1, "matches": {"reason": "BindingConditionsPending"}}},
            {"assert": {"object": "pod/default/slow", "matches": {"spec": {"nodeName": None}}}},
            driver_reports("slow", FAILED),
            failed_with("slow", 'device binding failed: claim=slow, reason=Tested, message="so it is"'),
            has("resourceclaim/default/slow", status={"devices": None}),
            failed_with("slow", "device binding timeout: context deadline exceeded"),
            {"sleep": "20s"}, driver_reports("slow", READY), runs("slow"),
            components={"scheduler": {"config": config}})

    def test_devices_provide_an_extended_resource(self):
        mapping = {"containerName": "main", "resourceName": GPU, "requestName": "container-0-request-0"}
        self.run_steps(
            [{"count": 3, "extendedResourceName": GPU}],
            gpu_user("first", 2), runs("first"),
            has("pod/default/first", status={"extendedResourceClaimStatus": {"requestMappings": [mapping]}}),
            gpu_user("implicit", 1, f"deviceclass.resource.kubernetes.io/{DRIVER}"), runs("implicit"),
            gpu_user("second"), *waits("second", "0 of 3 matching devices are free"),
            {"delete": {"object": "pod/default/first"}}, runs("second"),
            {"wait": {"objects": "resourceclaims", "namespace": "default", "count": 2, "within": "1m"}})

    def test_a_new_class_wakes_a_pod_that_lacks_its_resource(self):
        self.run_steps(
            [{}], gpu_user("early"), *waits("early", f"Insufficient {GPU}"),
            apply(thing(VERSION, "DeviceClass", "late", spec={"extendedResourceName": GPU})), runs("early"))

    def test_a_failed_binding_deletes_the_claim_for_extended_resources(self):
        device = {"extendedResourceName": GPU, "bindingConditions": [READY], "bindingFailureConditions": [FAILED]}
        self.run_steps(
            [device], gpu_user("slow"), {"sleep": "5s"},
            {"always": {"objects": "resourceclaims", "namespace": "default", "count": {"$lt": 2}}},
            {"wait": {"objects": "resourceclaims", "namespace": "default", "count": 0, "within": "11m"}},
            {"wait": {"objects": "resourceclaims", "namespace": "default", "count": 1, "within": "1m"}},
            {"delete": {"object": "pod/default/slow"}},
            {"wait": {"objects": "resourceclaims", "namespace": "default", "count": 0, "within": "1m"}})

    def test_1_35_has_none_of_this(self):
        tainted = self.write_scenario([{"taints": []}], [{"sleep": "1s"}], kubernetesVersion="1.35")
        self.assertIn("needs the feature DRADeviceTaints", kubeloop("run", tainted, "--time", "virtual", codes=(1,)))
        selector = {"cel": {"expression": "device.allowMultipleAllocations"}}
        self.run_steps(
            [{}], gpu_user("implicit", 1, f"deviceclass.resource.kubernetes.io/{DRIVER}"), *waits("implicit", "Insufficient"),
            {**apply(thing(VERSION, "DeviceClass", "shared", spec={"selectors": [selector]})),
             "refused": {"code": 422, "message": "undefined field 'allowMultipleAllocations'"}},
            kubernetesVersion="1.35")


def record(command):
    case = Recorded()
    case.setUp()
    cases = [case.decisions([seed], command)[0] for seed in range(CASES)]
    case.doCleanups()
    GOLDEN.write_bytes(gzip.compress(json.dumps(cases).encode(), mtime=0))


if __name__ == "__main__":
    if sys.argv[1:2] == ["--record"]:
        record(sys.argv[2])
    else:
        main()
