"""What a step has done holds when the next one begins, and pods that a node refuses pile up at Kubernetes' pace.

KUBELOOP names the program. No test needs kubectl.
"""
import itertools
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

from random_scenarios import apply, delete, patch, write
from random_workloads import SERVER, main_has, manifest, pod_has, pod_template

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "tools"))
import suite  # noqa: E402


def kubectl(*commands):
    return [{"kubectl": command} for command in commands]


def policy(**spec):
    return apply(manifest("networking.k8s.io/v1", "NetworkPolicy", "closed", spec={"podSelector": {}} | spec))


def only_from(**peer):
    return policy(podSelector={"matchLabels": {"run": "api"}}, ingress=[{"from": [peer]}])


TWO_PODS = [*kubectl(f"run api --image={SERVER} --port=80 --expose", "run client --image=busybox:1.36 -- sleep 3600",
                     "wait --for=condition=Ready pod --all"), {"sleep": "10s"}]
REACHES = {"reaches": {"pod": "client", "to": "api:80"}}
FETCHES = {"exec-in": {"pod": "client", "command": ["wget", "-q", "-T", "2", "-O-", "http://api"]}}
FRIEND = {"matchLabels": {"friend": "yes"}}
READER = kubectl("create role reader --verb=get --resource=pods", "create rolebinding jane --role=reader --user=jane")
AGGREGATED = kubectl("create clusterrole extra --verb=get --resource=secrets",
                     "label clusterrole extra rbac.authorization.k8s.io/aggregate-to-view=true",
                     "create rolebinding jane --clusterrole=view --user=jane")


def jane_reads(resource):
    return {"can": {"user": "jane", "verb": "get", "resource": resource, "namespace": "default"}}


# The steps after which a check is true, the act that makes it false, and the check.
ACTS = {
    "ingress policy": (TWO_PODS, policy(policyTypes=["Ingress"]), REACHES),
    "egress policy": (TWO_PODS, policy(policyTypes=["Egress"]), FETCHES),
    "policy is deleted": ([*TWO_PODS, policy()], delete("networkpolicy/closed"),
                          {"reaches": REACHES["reaches"] | {"blocked": True}}),
    "label of a pod": ([*TWO_PODS, only_from(podSelector=FRIEND), *kubectl("label pod client friend=yes")],
                       {"kubectl": "label pod client friend-"}, REACHES),
    "label of a namespace": ([*TWO_PODS, only_from(namespaceSelector=FRIEND), *kubectl("label ns default friend=yes")],
                             {"kubectl": "label ns default friend-"}, REACHES),
    "Service is deleted": (TWO_PODS, delete("service/api"), FETCHES),
    "port of a Service": (TWO_PODS, patch("service/api", {"spec": {"ports": [{"port": 80, "targetPort": 81}]}}),
                          REACHES),
    "selector of a Service": (TWO_PODS, patch("service/api", {"spec": {"selector": {"run": "none"}}}),
                              {"reachable": {"service": "default/api"}}),
    "Role is deleted": (READER, delete("role/reader"), jane_reads("pods")),
    "aggregated role is deleted": (AGGREGATED, delete("clusterrole/extra"), jane_reads("secrets")),
    "owner is deleted": (kubectl(f"create deployment web --image={SERVER}"), delete("deployment/web"),
                         {"objects": "replicasets", "count": 1}),
    "scale": (kubectl(f"create deployment web --image={SERVER}"), {"scale": {"object": "deployment/web", "replicas": 3}},
              {"objects": "pods", "count": 1}),
}


def workload(kind, *parts):
    spec = {"template": pod_template("web", {"image": SERVER}, parts)}
    if kind == "Job":
        spec["template"]["spec"]["restartPolicy"] = "Never"
        return apply(manifest("batch/v1", kind, "web", spec=spec))
    return apply(manifest("apps/v1", kind, "web", spec=spec | {"selector": {"matchLabels": {"app": "web"}}}))


def annotate(problem):
    return {"kubectl": f"annotate node node-1 kubeloop.dev/{problem}"}


NODE_PROBLEMS = ("disk-available=1Gi", "memory-available=50Mi", "shutdown=30s")
PINNED = pod_has(nodeName="node-1")
TOO_LARGE = main_has(resources={"requests": {"cpu": "200"}})
# The steps after which a node refuses or evicts each new pod.
REFUSALS = {
    **{f"{kind} that is too large": [workload(kind, PINNED, TOO_LARGE)] for kind in ("Deployment", "StatefulSet", "Job")},
    "node selector": [workload("Deployment", PINNED, pod_has(nodeSelector={"disk": "absent"}))],
    "sysctl": [workload("Deployment", pod_has(securityContext={"sysctls": [{"name": "kernel.msgmax", "value": "1"}]}))],
    "taint": [*kubectl("taint node node-1 repair=yes:NoExecute"), workload("Deployment", PINNED)],
    **{f"{kind} with {problem}": [workload(kind, pod_has(tolerations=[{"operator": "Exists"}], nodeSelector={
        "kubernetes.io/hostname": "node-1"})), {"sleep": "10s"}, annotate(problem)]
       for kind, problem in suite.sample_of(list(itertools.product(("Deployment", "DaemonSet"), NODE_PROBLEMS)), 2)},
}


class NextStep(unittest.TestCase):
    def report_of(self, *steps, code=0, **spec):
        with tempfile.TemporaryDirectory() as directory:
            file = write(manifest("kubeloop.dev/v1", "Scenario", "case", spec=spec | {"steps": steps}), directory)
            ended = subprocess.run([os.environ["KUBELOOP"], "run", file, "-o", "json"], cwd=directory, text=True,
                                   env=dict(os.environ, KUBELOOP_HOME=directory), stdin=subprocess.DEVNULL,
                                   capture_output=True, timeout=600, check=False)
        self.assertEqual(ended.returncode, code, ended.stderr)
        return json.loads(ended.stdout)["scenarios"][0]

    def test_a_check_sees_the_act_before_it(self):
        for name, (steps, act, check) in ACTS.items():
            with self.subTest(name):
                report = self.report_of(*steps, {"assert": check}, act, {"assert": check}, code=4)
                self.assertEqual([step["verdict"] == "passed" for step in report["steps"]],
                                 [True] * (len(steps) + 2) + [False])

    def test_every_kind_of_check_sees_it(self):
        steps = [*TWO_PODS, policy()]
        self.report_of(*steps, {"wait": REACHES | {"within": "5s"}}, code=5)
        self.report_of(*steps, {"eventually": REACHES}, code=4)
        self.report_of(*steps, checks=[{"name": "open"} | REACHES], code=4)
        self.report_of({"assert": REACHES}, setup=steps, code=4)
        self.report_of(*steps, {"never": REACHES}, {"sleep": "5s"})

    def test_the_components_have_seen_what_a_wait_has_seen(self):
        ready = {"objects": "pods", "selector": "app=web", "condition": "Ready", "count": 1}
        web = [workload("Deployment"), *kubectl("expose deployment web --port=80")]
        lost = {"object": "node/node-1", "condition": "Ready=Unknown"}
        for steps, awaited, check in [
                (web, ready, {"reaches": {"pod": "client", "to": "web:80"}}),
                (web, ready, {"object": "deployment/web", "condition": "Available"}),
                ([{"node": {"stop": "node-1"}}], lost,
                 {"object": "node/node-1", "matches": {"spec": {"taints": [{"effect": "NoSchedule"}]}}})]:
            with self.subTest(check=check):
                self.report_of(*TWO_PODS, *steps, {"wait": awaited | {"within": "2m"}}, {"assert": check})

    def test_a_scenario_can_ask_for_the_race(self):
        self.report_of(*TWO_PODS, policy(), {"at": "0s", "assert": REACHES})

    def test_a_request_meets_the_rule_before_it(self):
        run = {"kubectl": f"run web --image={SERVER}"}
        for rule, message in [("create quota none --hard=pods=0", "exceeded quota"),
                              ("label ns default pod-security.kubernetes.io/enforce=restricted", "PodSecurity")]:
            with self.subTest(rule):
                self.report_of(*kubectl(rule), run | {"refused": {"code": 403, "message": message}})
        self.report_of(*kubectl("create namespace team", run["kubectl"] + " -n team"))

    def test_refused_pods_are_replaced_at_most_twenty_times_a_second(self):
        for name, steps in REFUSALS.items():
            with self.subTest(name):
                report = self.report_of(*steps, {"sleep": "20s"}, restless=True)
                self.assertGreater(len(report["pods"]), 0)
                self.assertLessEqual(len(report["pods"]), 30 + 20 * 21)

    def test_a_node_in_trouble_costs_few_pods(self):
        steps = kubectl(f"create deployment shop --image={SERVER} --replicas=3", "rollout status deployment/shop")
        for problem in suite.sample_of(NODE_PROBLEMS, 2):
            with self.subTest(problem):
                self.report_of(*steps, {"always": {"objects": "pods", "count": {"$lte": 3 + 230}}}, annotate(problem),
                               {"sleep": "1m"}, {"assert": {"objects": "pods", "count": {"$gt": 3}}},
                               {"assert": {"object": "deployment/shop", "rolledOut": True}})


if __name__ == "__main__":
    suite.main()
