"""Runs the scenarios of random_scenarios.py in virtual time. Each must end, and pass with and without pauses.

KUBELOOP names the program. SEEDS=FIRST-LAST selects the scenarios. With KUBELOOP_THOROUGH=1 they are many, and others
each time. `random_scenarios.py DIRECTORY 1 SEED` writes one that has failed, and `kubeloop run --shrink` shortens it.
"""
import json
import os
import pathlib
import random
import subprocess
import sys
import tempfile
import unittest

from random_scenarios import UNDER_WAY, apply, patch, scenario_of, write
from random_workloads import SERVER, Workload, main_has, manifest, pod_has, pod_template, refused_pod

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "tools"))
import suite  # noqa: E402

# The first is part of the pause that follows an act anyway. The second shows that this pause is long enough.
PAUSES = ["100ms", "700ms"]
# Only for a run that never ends: most need less than a second. Unlike the time on a clock, load does not use it up.
CPU_SECONDS = 600


def seeds():
    if chosen := os.environ.get("SEEDS"):
        first, last = map(int, chosen.split("-"))
        return range(first, last + 1)
    if not suite.IS_THOROUGH:
        return range(1, 5)
    first = random.randrange(10**9)
    return range(first, first + 1000)


def with_pauses(scenario, pause):
    steps = [one for step in scenario["spec"]["steps"] for one in (step, {"sleep": pause})]
    return scenario | {"spec": scenario["spec"] | {"steps": steps}}


def problem_of(scenario):
    """What is wrong with the run of a scenario, or ""."""
    with tempfile.TemporaryDirectory() as directory:
        command = ["prlimit", f"--cpu={CPU_SECONDS}", os.environ["KUBELOOP"], "run", write(scenario, directory),
                   "--time", "virtual", "-o", "json"]
        ended = subprocess.run(command, env=dict(os.environ, KUBELOOP_HOME=directory), cwd=directory, text=True,
                               stdin=subprocess.DEVNULL, capture_output=True, check=False)
    if ended.returncode not in (0, 1, 4, 5, 8, 9) or not ended.stdout:
        return f"exit code {ended.returncode}: {ended.stderr}"
    report, = json.loads(ended.stdout)["scenarios"]
    steps = scenario["spec"]["steps"]
    if ended.returncode == 0:
        return "" if len(report["steps"]) == len(steps) else "it has passed without running all steps"
    failed = [step for step, result in zip(steps, report["steps"], strict=False) if result["verdict"] != "passed"]
    if ended.returncode not in (8, 9) and failed and failed[0].get("name") == UNDER_WAY:
        return ""
    return f"exit code {ended.returncode}: {report['message']}"


class RandomScenarios(unittest.TestCase):
    def test_each_passes_with_and_without_pauses(self):
        for seed in seeds():
            scenario = scenario_of(seed)
            with self.subTest(seed=seed):
                self.assertEqual(problem_of(scenario), "")
                for pause in suite.sample_of(PAUSES, 2, first=seed % 2):
                    self.assertEqual(problem_of(with_pauses(scenario, pause)), "", f"with {pause} after each step")

    def test_only_a_step_that_is_under_way_may_fail(self):
        check = {"assert": {"object": "pod/absent"}}
        self.assertIn("exit code 4", problem_of(scenario_with({"kubectl": "get pods"}, check)))
        self.assertEqual(problem_of(scenario_with({"kubectl": "get pods"}, check | {"name": UNDER_WAY})), "")


def scenario_with(*steps):
    return manifest("kubeloop.dev/v1", "Scenario", "case", spec={"cluster": {"nodes": 1}, "steps": steps})


def server(kind, name, *parts):
    workload, template = Workload(kind, name, "default"), pod_template(name, {"image": SERVER}, parts)
    if kind == "Pod":
        return apply(manifest("v1", kind, name, spec=template["spec"]))
    return apply(workload.beside("apps/v1", kind, selector=workload.selector, template=template))


def ready(name):
    return {"wait": {"object": f"pod/{name}", "condition": "Ready", "within": "2m"}}


def cpu(amount):
    return {"resources": {"requests": {"cpu": amount}}}


class ShortenedScenarios(unittest.TestCase):
    """Rare situations, each in its shortest form."""

    def test_a_budget_that_cannot_be_computed(self):
        self.assertEqual(problem_of(scenario_with(
            server("DaemonSet", "agent"), {"kubectl": "create pdb agent --selector=app=agent --max-unavailable=1"},
            {"sleep": "30s"}, {"assert": {"object": "pdb/agent", "matches": {"status": {
                "currentHealthy": 0, "conditions": [{"reason": "SyncFailed"}]}}}})), "")

    def test_a_binding_beside_a_pod_that_the_scheduler_has_not_seen(self):
        self.assertEqual(problem_of(scenario_with(
            {"node": {"stop": "node-1"}}, {"component": {"kill": "controller-manager"}},
            {"fault": {"api": "scheduler", "kind": "delay", "by": "20s", "resource": "pods", "for": "10s"}},
            server("Pod", "free", main_has(**cpu("1"))),
            server("Pod", "pinned", main_has(**cpu("4")), pod_has(nodeName="node-1")),
            {"assert": {"object": "pod/free", "matches": {"spec": {"nodeName": None}}}},
            {"wait": {"object": "pod/free", "condition": "PodScheduled", "within": "30s"}})), "")

    def test_a_binding_beside_a_resize_that_is_infeasible(self):
        resize = patch("pod/first", {"spec": {"containers": [{"name": "main"} | cpu("200")]}})
        self.assertEqual(problem_of(scenario_with(
            server("Pod", "first", main_has(**cpu("1"))), ready("first"),
            {"patch": resize["patch"] | {"subresource": "resize"}}, {"sleep": "2m"},
            server("Pod", "second", main_has(**cpu("1"))), ready("second"))), "")

    def test_a_leader_comes_back_after_a_fault_that_has_cost_it_its_lease(self):
        freeze = [{"fault": {"component": "scheduler", "kind": "freeze", "for": "80s"}}, {"sleep": "90s"}]
        for start in ([], [{"component": {"start": "scheduler"}}]):
            self.assertEqual(problem_of(scenario_with(*freeze, *start, server("Pod", "web"), ready("web"))), "")

    def test_the_leaders_are_started_again_after_an_outage_of_the_api_server(self):
        starts = [{"component": {"start": name}} for name in ("apiserver", "scheduler", "controller-manager")]
        self.assertEqual(problem_of(scenario_with(
            {"component": {"kill": "apiserver"}}, {"sleep": "70s"}, *starts, server("Pod", "web"), ready("web"))), "")

    def test_a_run_ends_while_refused_pods_are_replaced(self):
        # The horizon stands in for a limit on the work: half an hour would be 18,000 pods.
        for kind in ("Deployment", "StatefulSet"):
            scenario = scenario_with(server(kind, "web", refused_pod()))
            scenario["spec"]["horizon"] = "5m"
            self.assertEqual(problem_of(scenario), "", kind)


if __name__ == "__main__":
    suite.main()
