"""Draws valid scenarios from random workloads, fields and steps. The same seed gives the same scenario.

usage: random_scenarios.py DIRECTORY COUNT [FIRST_SEED]     writes random-SEED.yaml

Every step must pass in virtual time, unless its name is UNDER_WAY.
"""
import json
import pathlib
import random
import sys

from random_workloads import (SERVER, SERVING_KINDS, SPARED_NODE, TOOLS, Workload, companions, flaws, greedy_pod,
                              manifest, pod_template, refused_pod, workload_manifest)

UNDER_WAY = "under way"  # the step's verdict depends on how far the controllers have come
WITNESSES = "witnesses"  # the namespace of two pods that nothing disturbs
LEADERS = ["scheduler", "controller-manager"]
NODE_PROBLEMS = {"memory-available": "50Mi", "disk-available": "1Gi", "network": "not-ready", "shutdown": "30s"}
REQUEST_FAULTS = [("api", kind) for kind in ("delay", "conflict", "too-many-requests", "server-error", "lost-reply")] + [
    ("watch", kind) for kind in ("cut", "delay", "stale", "expire")]


def apply(*manifests):
    return {"apply": {"inline": list(manifests)}}


def patch(path, change):
    return {"patch": {"object": path, "with": change}}


def delete(path, **options):
    return {"delete": {"object": path} | options}


def witness(name, container):
    spared = {"spec": {"nodeName": SPARED_NODE, "priorityClassName": "system-cluster-critical",
                       "tolerations": [{"operator": "Exists"}]}}
    template = pod_template(name, container, [spared])
    return manifest("v1", "Pod", name, WITNESSES) | {
        "metadata": {"name": name, "namespace": WITNESSES} | template["metadata"], "spec": template["spec"]}


def reaches(**expected):
    return {"reaches": {"pod": "client", "namespace": WITNESSES, "to": "server:80"} | expected}


class Draft:
    """A scenario while it is drawn. Each method of ACTS adds steps, or none if it has nothing to act on."""

    def __init__(self, seed):
        self.rng = random.Random(seed)
        self.nodes = [f"node-{number}" for number in range(2, self.rng.randint(2, 4) + 1)]
        self.workloads = []
        self.repairs = {}  # by what is out of order: the step that puts it right
        self.refused = []  # workloads whose pods are replaced without a pause
        self.names = 0
        self.has_witnesses = False
        self.steps = [apply(manifest("v1", "Namespace", "team"),
                            manifest("scheduling.k8s.io/v1", "PriorityClass", "low", value=-10),
                            manifest("scheduling.k8s.io/v1", "PriorityClass", "high", value=1000))]

    def add(self, *steps):
        self.steps += steps

    def pick(self, *kinds):
        found = [one for one in self.workloads if one.kind in kinds]
        return self.rng.choice(found) if found else None

    def new_workload(self, kind, namespace):
        self.names += 1
        return Workload(kind, f"{kind.lower()}-{self.names}", namespace)

    def toggle(self, what, step, repair):
        """Puts something out of order, or right again."""
        if what in self.repairs:
            self.add(self.repairs.pop(what))
        else:
            self.add(step)
            self.repairs[what] = repair

    def create(self):
        kind = self.rng.choice([*SERVING_KINDS, "Deployment", "Deployment", "StatefulSet", "Job", "Job", "CronJob"])
        # The API server refuses a pod over a quota, or without its ServiceAccount.
        workload = self.new_workload(kind, "default" if kind == "Pod" else self.rng.choice(["default", "team"]))
        possible = [one for one in flaws(self.rng, workload.selector)
                    if kind != "Pod" or "serviceAccountName" not in one.get("spec", {})]
        flaw = self.rng.choice(possible) if self.rng.random() < 0.45 else {}
        workload.is_sound = not flaw
        self.workloads.append(workload)
        self.add(apply(workload_manifest(self.rng, workload, flaw),
                       *(companions(self.rng, workload) if kind in SERVING_KINDS else [])))

    def crowd(self):
        workload = self.new_workload("Deployment", "default")
        workload.is_sound, workload.is_greedy = False, True
        self.workloads.append(workload)
        self.add(apply(workload_manifest(self.rng, workload, greedy_pod(self.rng))))

    def refuse_pods(self):
        workload = self.new_workload(self.rng.choice(["Deployment", "StatefulSet", "Job"]), "default")
        self.add(apply(workload_manifest(self.rng, workload, refused_pod())),
                 {"sleep": self.rng.choice(["1s", "8s"])})
        if workload.kind != "Job":
            self.refused.append(workload)

    def roll_out(self):
        if workload := self.pick("Deployment", "StatefulSet", "DaemonSet"):
            image = self.rng.choice(["nginx:1.25", "nginx:1.26", "shop/web:missing"])
            workload.is_sound &= "missing" not in image
            self.add(patch(workload.path, {"spec": {"template": {"spec": {
                "containers": [{"name": "main", "image": image}]}}}}))
            if self.rng.random() < 0.3:
                self.add({"sleep": "20s"}, {"name": UNDER_WAY, "undo": {"object": workload.path}})

    def scale(self):
        if workload := self.pick("Deployment", "StatefulSet", "ReplicaSet"):
            self.add({"scale": {"object": workload.path, "replicas": self.rng.choice([0, 1, 3, 8])}})

    def pause(self):
        if workload := self.pick("Deployment", "CronJob"):
            field = "paused" if workload.kind == "Deployment" else "suspend"
            self.toggle(workload.path, *(patch(workload.path, {"spec": {field: value}}) for value in (True, False)))

    def remove(self):
        if workload := self.pick("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "CronJob"):
            self.workloads.remove(workload)
            self.repairs.pop(workload.path, None)
            policies = ["Background", "Foreground"] + ([] if workload.is_greedy else ["Orphan"])
            self.add(delete(workload.path, propagationPolicy=self.rng.choice(policies)))

    def delete_pods(self):
        if workload := self.pick(*SERVING_KINDS, "Job"):
            self.add({"delete": {"objects": "pods", "namespace": workload.namespace, "selector": f"app={workload.name}"}
                      | self.rng.choice([{}, {"gracePeriodSeconds": 0}])})

    def limit(self):
        hard = self.rng.choice([{"pods": "2"}, {"requests.cpu": "15m"}, {"persistentvolumeclaims": "1"}])
        self.toggle("quota", apply(manifest("v1", "ResourceQuota", "limit", "team", spec={"hard": hard})),
                    delete("resourcequota/team/limit"))

    def restrict(self):
        self.toggle("security", *(patch("namespace/team", {"metadata": {"labels": {
            "pod-security.kubernetes.io/enforce": level}}}) for level in ("restricted", None)))

    def stop_node(self):
        node = self.rng.choice(self.nodes)
        self.toggle(f"kubelet of {node}", {"node": {"stop": node}}, {"node": {"start": node}})

    def trouble_node(self):
        node, (key, value) = self.rng.choice(self.nodes), self.rng.choice(list(NODE_PROBLEMS.items()))
        self.toggle(f"{key} of {node}", *(patch(f"node/{node}", {"metadata": {"annotations": {
            f"kubeloop.dev/{key}": one}}}) for one in (value, None)))

    def taint(self):
        node = self.rng.choice(self.nodes)
        taint = f"repair=yes:{self.rng.choice(['NoSchedule', 'NoExecute'])}"
        self.toggle(f"taint of {node}", {"kubectl": f"taint node {node} {taint}"},
                    {"kubectl": f"taint node {node} {taint}-"})

    def drain(self):
        node = self.rng.choice(self.nodes)
        drain = {"name": UNDER_WAY, "drain": {"node": node, "within": "5m", "force": True}}
        cordon = patch(f"node/{node}", {"spec": {"unschedulable": True}})
        self.toggle(f"cordon of {node}", cordon if self.repairs else drain,
                    patch(f"node/{node}", {"spec": {"unschedulable": None}}))

    def stop_leader(self):
        name = self.rng.choice(LEADERS)
        self.toggle(name, {"component": {"kill": name}}, {"component": {"start": name}})

    def restart(self):
        name = self.rng.choice([*LEADERS, "kubelet-sim", "apiserver"])
        if name not in self.repairs:
            pause = self.rng.choice(["1s", "20s", "70s"])
            # Without the API server, the leaders lose their Leases and end.
            ended = [one for one in LEADERS if one not in self.repairs] if name == "apiserver" and pause != "1s" else []
            self.add({"component": {"kill": name}}, {"sleep": pause},
                     *({"component": {"start": one}} for one in [name, *ended]))

    def fault(self):
        if fault := self.draw_fault():
            self.add({"fault": fault}, {"sleep": fault["for"]})

    def draw_fault(self):
        name, node = self.rng.choice([*LEADERS, "kubelet-sim"]), self.rng.choice(self.nodes)
        if name in self.repairs or f"kubelet of {node}" in self.repairs:
            return None
        area, kind = self.rng.choice(REQUEST_FAULTS)
        return self.rng.choice([{area: name, "kind": kind, "rate": 0.3}, {"component": name, "kind": "freeze"},
                                {"node": node, "kind": self.rng.choice(["partition", "flap", "slow-heartbeats"])}]) | {
            "for": self.rng.choice(["5s", "30s", "80s"])}

    def sleep(self):
        self.add({"sleep": self.rng.choice(["50ms", "1s", "10s", "45s", "2m"])})

    def stop_in_quiet_time(self):
        while self.refused:  # or the time would not be quiet
            self.add(delete(self.refused.pop().path))
        self.add({"sleep": self.rng.choice(["6m3s", "12m7s", "25m"])})
        self.rng.choice([self.stop_node, self.stop_leader, self.restart, self.look])()
        self.add({"sleep": self.rng.choice(["17s", "70s", "7m"])})

    def look(self):
        self.add({"kubectl": "get -A " + self.rng.choice(["pods", "nodes", "leases", "events"])})

    def close_network(self):
        """Acts that hold at once, and the checks that say so."""
        if "controller-manager" in self.repairs:  # nobody would write the Service's endpoints
            return
        if not self.has_witnesses:
            self.has_witnesses = True
            self.add(apply(manifest("v1", "Namespace", WITNESSES)),
                     {"wait": {"object": f"serviceaccount/{WITNESSES}/default", "within": "5m"}},
                     apply(witness("server", {"image": SERVER}),
                           witness("client", {"image": TOOLS, "command": ["sleep", "1000000"]}),
                           manifest("v1", "Service", "server", WITNESSES, spec={
                               "selector": {"app": "server"}, "ports": [{"port": 80}]})))
        policy = {"podSelector": {}, "policyTypes": [self.rng.choice(["Ingress", "Egress"])]}
        self.add({"sustained": reaches() | {"for": "10s", "within": "10m"}},
                 apply(manifest("networking.k8s.io/v1", "NetworkPolicy", "closed", WITNESSES, spec=policy)),
                 {"assert": reaches(blocked=True)}, delete(f"networkpolicy/{WITNESSES}/closed"), {"assert": reaches()})

    def grant(self):
        rbac = "rbac.authorization.k8s.io"
        access = {"user": "jane", "verb": "list", "resource": "secrets", "namespace": "team"}
        self.add(apply(manifest(f"{rbac}/v1", "RoleBinding", "jane", "team", subjects=[{"kind": "User", "name": "jane"}],
                                roleRef={"apiGroup": rbac, "kind": "ClusterRole", "name": "cluster-admin"})),
                 {"assert": {"can": access}}, delete("rolebinding/team/jane"), {"assert": {"cannot": access}})

    def forbid(self):
        version = "admissionregistration.k8s.io/v1"
        rule = {"operations": ["CREATE"], "apiGroups": [""], "apiVersions": ["v1"], "resources": ["secrets"]}
        secret = apply(manifest("v1", "Secret", "key", "team"))
        self.add(apply(manifest(version, "ValidatingAdmissionPolicy", "none", spec={
            "matchConstraints": {"resourceRules": [rule]}, "validations": [{"expression": "false"}]}),
                       manifest(version, "ValidatingAdmissionPolicyBinding", "none", spec={
                           "policyName": "none", "validationActions": ["Deny"]})),
                 secret | {"refused": {"code": 422}}, delete("validatingadmissionpolicybinding/none"), secret,
                 delete("secret/team/key"))

    def recover(self):
        """Puts the cluster in order. Then the sound workloads must be."""
        self.add(*self.repairs.values(), *(delete(one.path) for one in self.workloads if one.is_greedy))
        self.add(*({"wait": {"object": one.path, "rolledOut": True, "within": "40m"}} for one in self.workloads
                   if one.is_sound and one.kind in ("Deployment", "StatefulSet", "DaemonSet")))


ACTS = {Draft.create: 6, Draft.crowd: 2, Draft.refuse_pods: 1, Draft.roll_out: 4, Draft.scale: 3, Draft.pause: 1,
        Draft.remove: 2, Draft.delete_pods: 2, Draft.limit: 1, Draft.restrict: 1, Draft.stop_node: 2,
        Draft.trouble_node: 3, Draft.taint: 1, Draft.drain: 1, Draft.stop_leader: 1, Draft.restart: 1, Draft.fault: 2,
        Draft.sleep: 8, Draft.stop_in_quiet_time: 2, Draft.look: 1, Draft.close_network: 2, Draft.grant: 1,
        Draft.forbid: 1}


def scenario_of(seed):
    draft = Draft(seed)
    rng = draft.rng
    for act in [Draft.create, Draft.create, *rng.choices(list(ACTS), list(ACTS.values()), k=rng.randint(4, 14))]:
        act(draft)
    if rng.random() < 0.6:
        draft.recover()
    draft.add({"assert": {"object": "namespace/team"}})
    spec = {"seed": seed, "cluster": {"nodes": len(draft.nodes) + 1}, "steps": draft.steps}
    return manifest("kubeloop.dev/v1", "Scenario", f"random-{seed}", spec=spec)


def write(scenario, directory):
    """Returns the path of the file, which has one step on each line."""
    steps = ",\n".join(map(json.dumps, scenario["spec"]["steps"]))
    text = json.dumps(scenario | {"spec": scenario["spec"] | {"steps": "STEPS"}}).replace('"STEPS"', f"[\n{steps}]")
    path = pathlib.Path(directory, scenario["metadata"]["name"] + ".yaml")
    path.write_text(text + "\n")
    return path


def main(directory, count, first="1"):
    pathlib.Path(directory).mkdir(parents=True, exist_ok=True)
    for seed in range(int(first), int(first) + int(count)):
        write(scenario_of(seed), directory)


if __name__ == "__main__":
    if len(sys.argv) not in (3, 4):
        sys.exit(__doc__)
    main(*sys.argv[1:])
