"""A run tells the same story, with the same decisions and timestamps, whether or not it skips heartbeats.

KUBELOOP names the program. SEEDS=FIRST-LAST selects the random scenarios. With KUBELOOP_THOROUGH=1 they are 200, and
all built-in scenarios are compared.
"""
import collections
import json
import os
import pathlib
import random
import re
import subprocess
import sys
import tempfile
import unittest

from random_scenarios import scenario_of, write
from random_workloads import manifest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "tools"))
import suite  # noqa: E402

# Heartbeats use up revisions, and are requests themselves.
COUNTS = {"revision", "cause", "seen", "history", "flowEvents"}
Run = collections.namedtuple("Run", "code story reports")


def has_skipped(skipping, sending):
    return skipping.reports[0]["flowEvents"] < sending.reports[0]["flowEvents"]


def without_revisions(text):
    return re.sub(r"\b(revision |rev |resourceVersion = |precondition \(|ResourceVersion in record \()\d+", r"\1N", text)


def seeds():
    if chosen := os.environ.get("SEEDS"):
        first, last = map(int, chosen.split("-"))
        return range(first, last + 1)
    first = random.randrange(10**9) if suite.IS_THOROUGH else 1
    return range(first, first + (200 if suite.IS_THOROUGH else 2))


def with_quiet_time(scenario, seed):
    """It begins when a run with a JSON report may skip heartbeats, and two later steps come after minutes of quiet."""
    rng, steps = random.Random(seed), list(scenario["spec"]["steps"])
    for _ in range(2):
        steps.insert(rng.randint(1, len(steps)), {"sleep": f"{rng.randint(300_000, 800_000)}ms"})
    return scenario | {"spec": scenario["spec"] | {"steps": [{"sleep": "10m"}, *steps]}}


def with_probes(seed):
    """Pods with two probes each, which something may break or repair after a quiet time. It ends with their logs."""
    rng = random.Random(seed)
    page = "/usr/share/nginx/html/index.html"
    handlers = [{"httpGet": {"port": 80}}, {"tcpSocket": {"port": 80}}, {"exec": {"command": ["cat", page]}},
                {"exec": {"command": ["sh", "-c", f'test -z "`find {page} -mmin +30`"']}}]
    names = [f"web-{number}" for number in range(4)]

    def pod(name):
        probes = {kind: rng.choice(handlers) | {"periodSeconds": rng.choice([1, 5, 10, 15])}
                  for kind in ("livenessProbe", "readinessProbe")}
        return manifest("v1", "Pod", name) | {"spec": {
            "nodeName": "node-1", "containers": [{"name": "main", "image": "nginx:1.27"} | probes]}}

    def change():
        name = rng.choice(names)
        scripts = [f"rm -f {page}", f"echo new > {page}", "kill 1", f"(sleep 70; rm -f {page}) >/dev/null 2>&1 &"]
        return rng.choice([
            *([{"wait": {"object": f"pod/{name}", "shows": {"STATUS": "Running"}, "within": "10m"}},
               {"exec-in": {"pod": name, "command": ["sh", "-c", script]}}] for script in scripts),
            [{"kubectl": ["annotate", "--overwrite", "pod", name, "kubeloop.dev/readiness=fail"]}],
            [{"node": {"stop": "node-1"}}, {"sleep": "33s"}, {"node": {"start": "node-1"}}]])

    steps = [{"apply": {"inline": [pod(name) for name in names]}}]
    for _ in range(5):
        steps += [{"sleep": f"{rng.randint(100_000, 500_000)}ms"}, *change()]
    steps += [{"sleep": "3m"}, *({"kubectl": f"logs {name} --timestamps --tail 100"} for name in names)]
    return manifest("kubeloop.dev/v1", "Scenario", f"probes-{seed}") | {"spec": {
        "restless": True, "horizon": "3h", "cluster": {"nodes": 1}, "steps": steps}}


class AllHeartbeats(unittest.TestCase):
    maxDiff = 3000

    def setUp(self):
        self.directory = self.enterContext(tempfile.TemporaryDirectory())

    def run_scenario(self, path, *options, with_report=True):
        report = pathlib.Path(self.directory, "report.json")
        report.unlink(missing_ok=True)
        reports = ["--report=text", f"--report=json={report}"] if with_report else []
        ended = subprocess.run([os.environ["KUBELOOP"], "run", path, "--time", "virtual", *reports, *options],
                               env=dict(os.environ, KUBELOOP_HOME=self.directory), cwd=self.directory, text=True,
                               stdin=subprocess.DEVNULL, capture_output=True, check=False)
        self.assertTrue(report.exists() or not with_report, ended.stderr)
        return Run(ended.returncode, ended.stdout, json.loads(report.read_text())["scenarios"] if with_report else None)

    def compare_reports(self, path, *options):
        """Returns the run that may skip heartbeats, and the one that sends all."""
        def told(run):
            def without_counts(members):
                return {name: value for name, value in members if name not in COUNTS}
            text = without_revisions(json.dumps(run.reports))
            return json.dumps(json.loads(text, object_pairs_hook=without_counts), indent=0).split("\n")

        skipping, sending = self.run_scenario(path, *options), self.run_scenario(path, *options, "--all-heartbeats")
        first, second = told(skipping), told(sending)
        at = next((n for n, (a, b) in enumerate(zip(first, second, strict=False)) if a != b), len(first))
        self.assertEqual(first[max(at - 8, 0):at + 3], second[max(at - 8, 0):at + 3])
        return skipping, sending

    def compare(self, path):
        """Compares the stories too. That takes a third run, because one without a JSON report begins to skip earlier."""
        skipping, sending = self.compare_reports(path)
        plain = self.run_scenario(path, with_report=False)
        self.assertEqual(without_revisions(plain.story), without_revisions(sending.story))
        self.assertEqual(plain.code, sending.code)
        return skipping, sending

    def test_built_in_scenarios(self):
        compared = 0
        for path in suite.sample_of(sorted((suite.ROOT / "scenarios").rglob("*.yaml")), 13):
            if (plain := self.run_scenario(path, with_report=False)).code == 2:  # it needs real time
                continue
            with self.subTest(path.name):
                _, sending = self.compare_reports(path)
                self.assertEqual((plain.code, plain.story), (sending.code, sending.story))
                compared += 1
        self.assertGreater(compared, 5)
        self.assertTrue(has_skipped(*self.compare_reports("node-autoscaling")))  # long enough for its JSON run to skip some

    def test_a_shuffled_run_has_the_same_history_with_any_report(self):
        plain, with_page, sending = (self.run_scenario("node-autoscaling", "--shuffle", *more)
                                     for more in ([], ["--report=html=page.html"], ["--all-heartbeats"]))
        self.assertEqual(plain.reports[0]["history"], with_page.reports[0]["history"])
        self.assertEqual(plain.story, self.run_scenario("node-autoscaling", "--shuffle", with_report=False).story)
        self.assertTrue(has_skipped(plain, sending))

    def test_random_scenarios(self):
        skipped = 0
        for seed in seeds():
            with self.subTest(seed=seed):
                skipped += has_skipped(*self.compare(write(with_quiet_time(scenario_of(seed), seed), self.directory)))
        self.assertGreater(skipped, 0)

    def test_a_fault_and_kubectl_after_quiet_time(self):
        """A watch breaks by chance just after owed heartbeats are written; kubectl reads many revisions."""
        for seed in (91023, 91002):
            with self.subTest(seed=seed):
                self.compare(write(with_quiet_time(scenario_of(seed), seed), self.directory))

    def test_probes(self):
        with_access_log = 0
        for seed in seeds()[:40]:
            with self.subTest(seed=seed):
                skipping, _ = self.compare(write(with_probes(seed), self.directory))
                with_access_log += "kube-probe" in json.dumps(skipping.reports)
        self.assertGreater(with_access_log, 0)

    def test_a_leader_that_is_replaced_in_quiet_time(self):
        look = {"kubectl": "get leases -n kube-system"}
        steps = [{"sleep": "20m1s"}, {"component": {"kill": "scheduler"}}, {"sleep": "1m"},
                 {"component": {"start": "scheduler"}}, {"sleep": "7s"}, look, {"sleep": "10m"},
                 {"kubectl": "create role reader --verb=get --resource=pods"}, {"sleep": "1m"}, look]
        path = write(manifest("kubeloop.dev/v1", "Scenario", "leader") | {"spec": {"steps": steps}}, self.directory)
        skipping, sending = self.compare(path)
        self.assertTrue(has_skipped(skipping, sending))
        self.assertEqual(sending.story.count("takes over"), 1)


if __name__ == "__main__":
    suite.main()
