"""A Job that waits in a batch queue is not ready, and the diagnosis quotes the queue.

KUBELOOP names the program.
"""
from applications import manifest
from diagnosis_test import Case, pod_spec, suite

QUOTA = "couldn't assign flavors to pod set main: insufficient unused quota for nvidia.com/gpu in flavor a100, 8 more needed"
GANG = "2/2 tasks in gang unschedulable: pod group is not ready, 2 Pending, 2 minAvailable"


def custom(group, version, kind, name, **parts):
    """The CRD and an object. Without a status subresource, the manifest can have a status."""
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    plural = kind.lower() + "s"
    definition = manifest("apiextensions.k8s.io/v1", "CustomResourceDefinition", f"{plural}.{group}", spec={
        "group": group, "scope": "Namespaced", "names": {"kind": kind, "plural": plural},
        "versions": [{"name": version, "served": True, "storage": True, "schema": schema}]})
    return {"CRD": definition, kind: manifest(f"{group}/{version}", kind, name, **parts)}


def job(metadata=None, scheduler="default-scheduler", queue=None):
    spec = pod_spec("sleep", "1", restartPolicy="Never", schedulerName=scheduler)
    made = manifest("batch/v1", "Job", "train", spec={"suspend": bool(queue), "template": {"metadata": metadata or {}, "spec": spec}})
    made["metadata"]["labels"] = {"kueue.x-k8s.io/queue-name": queue} if queue else {}
    return made


class Queues(Case):
    def test_without_kueue_a_queued_job_is_not_checked(self):
        self.assertEqual([cause["rule"] for cause in self.causes({"Job": job(queue="ml")}, code=0)], ["not-checked"])

    def test_the_workload_has_the_reason(self):
        condition = {"type": "QuotaReserved", "status": "False", "reason": "Pending", "message": QUOTA}
        objects = custom("kueue.x-k8s.io", "v1beta2", "Workload", "job-train-1", status={"conditions": [condition]})
        objects["Workload"]["metadata"]["ownerReferences"] = [{"apiVersion": "batch/v1", "kind": "Job", "name": "train", "uid": "$uid"}]
        steps = [{"apply": [objects["CRD"], job(queue="ml")]}, {"apply": objects["Workload"]}, {"diagnose": {}}]
        self.write("s.yaml", {"Scenario": manifest("kubeloop.dev/v1", "Scenario", "queued", spec={"steps": steps})})
        told = self.told("run", "s.yaml", "--time=virtual", code=4)
        self.assertIn("NOT READY Job train waits in the queue ml", told)
        self.assertIn(f"Kueue reserves no quota for it: Pending: {QUOTA}", told)

    def test_the_pod_group_has_the_reason(self):
        condition = {"type": "Unschedulable", "status": "True", "reason": "NotEnoughResources", "message": GANG}
        objects = custom("scheduling.volcano.sh", "v1beta1", "PodGroup", "train", spec={"minMember": 2, "queue": "ml"},
                         status={"phase": "Inqueue", "conditions": [condition]})
        objects["Job"] = job({"annotations": {"scheduling.k8s.io/group-name": "train"}}, "volcano")
        cause = self.causes(objects)[-1]
        self.assertEqual(cause["cause"], f"its group cannot start: NotEnoughResources: {GANG}")
        self.assertIn("its PodGroup train needs 2 pods at once, and is Inqueue in the queue ml", cause["chain"])

    def test_a_silent_pod_group_leaves_the_usual_cause(self):
        objects = custom("scheduling.x-k8s.io", "v1alpha1", "PodGroup", "train", spec={"minMember": 3})
        objects["Job"] = job({"labels": {"scheduling.x-k8s.io/pod-group": "train"}}, "gangs")
        cause = self.causes(objects)[-1]
        self.assertEqual(cause["cause"], "no scheduler named gangs has tried it")
        self.assertIn("its PodGroup train needs 3 pods at once", cause["chain"])


if __name__ == "__main__":
    suite.main()
