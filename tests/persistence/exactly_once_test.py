"""Stops kubelet-sim at random points of generated scripts, in virtual time. No write to the API server may be lost, or
happen twice without a restart that the pod's status shows. KUBELOOP names the program."""
import json
import os
import pathlib
import random
import subprocess
import sys
import tempfile
import unittest

from api_writers import PERMISSION, writer

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "tools"))
import suite  # noqa: E402

PODS = 6
# With the number of their writes. In each, @ becomes a new word and # a number of seconds.
REPLAYABLE = [
    ("create @", 1),
    ("post @; sleep #", 1),
    ("sleep #; name=$(create @ | cut -d' ' -f1); sleep #; kubectl get $name && post @-found", 2),
    ("for i in 1 2 3; do post @-$i; sleep 0.7; done", 3),
    ("(sleep #; create @-job) & post @; wait", 2),
    ("kubectl wait --for=create secret/absent --timeout=#s || create @", 1),
    ("kubectl get configmap -l pod=$HOSTNAME,write=@ -o name | grep -q . || create @", 1),
    ("kubectl create secret generic $HOSTNAME; sleep #; kubectl delete secret $HOSTNAME && post @", 1),
]
# A replay cannot skip these waits, and a stop often meets one of these many writes on its way.
UNREPLAYABLE = [
    ("timeout # kubectl get secrets --watch; create @", 1),
    ("read -t # < <(sleep 9); post @", 1),
    ("for i in $(seq 20); do post @-$i; done", 20),
]
JUDGE = r"""
pod=$0
restarts=$(kubectl get pod $pod -o 'jsonpath={.status.containerStatuses[0].restartCount}')
kubectl get configmaps -l pod=$pod -o 'jsonpath={range .items[*]}{.metadata.labels.write}{"\n"}{end}' |
  sort | uniq -c | awk -v restarts=$restarts -v writes=$1 '
    $1 > restarts + 1 { print $2, "happened", $1, "times with", restarts, "restarts" }
    END { print NR == writes ? "complete" : NR " of " writes " writes" }'
"""


def generate_script(rng, parts):
    """Returns the text, and the number of its writes."""
    chosen = rng.choices(parts, k=5)
    lines = [text.replace("@", f"line{number}").replace("#", str(rng.randint(1, 5)))
             for number, (text, _) in enumerate(chosen)]
    return "\n".join(lines), sum(writes for _, writes in chosen)


def stop_after(milliseconds, downtime=1000):
    return [{"sleep": f"{milliseconds}ms"}, {"component": {"kill": "kubelet-sim"}},
            {"sleep": f"{downtime}ms"}, {"component": {"start": "kubelet-sim"}}]


def random_stops(rng):
    """The first comes while the containers start, or soon after."""
    return [step for latest in (2000, 8000, 8000) for step in stop_after(rng.randint(1, latest), rng.randint(1, 9000))]


def assert_restarts(restarts, pods):
    return {"assert": {"objects": "pods", "count": pods,
                       "matches": {"status": {"containerStatuses": [{"restartCount": restarts}]}}}}


def run_scripts(scripts, stops, checks=(), seed=1):
    """Returns the report of a failure; "" if there is none."""
    steps = [{"apply": {"inline": [PERMISSION, writer("judge", "")]}},
             {"wait": {"object": "pod/judge", "condition": "Ready", "within": "1m"}},
             {"apply": {"inline": [writer(f"p{number}", text) for number, (text, _) in enumerate(scripts)]}},
             *stops, {"sleep": "2m"}]
    steps += [{"exec-in": {"pod": "judge", "command": ["sh", "-c", JUDGE, f"p{number}", str(writes)],
                           "stdout": {"equals": "complete"}}, "name": f"judge p{number}"}
              for number, (_, writes) in enumerate(scripts)]
    scenario = {"apiVersion": "kubeloop.dev/v1", "kind": "Scenario", "metadata": {"name": "stops"},
                "spec": {"cluster": {"nodes": 1}, "steps": [*steps, *checks]}}
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        json.dump(scenario, file, indent=1)
        file.flush()
        ended = subprocess.run([os.environ["KUBELOOP"], "run", file.name, "--time=virtual", f"--seed={seed}"],
                               capture_output=True, text=True, check=False)
    return (ended.stdout + ended.stderr)[-3000:] + f"exit code {ended.returncode}" if ended.returncode else ""


class ExactlyOnce(unittest.TestCase):
    def assert_passes(self, *arguments, **options):
        if report := run_scripts(*arguments, **options):
            self.fail(report)

    def test_no_write_is_repeated_without_a_restart(self):
        for seed in suite.sample_of(range(1, 41), 14):
            with self.subTest(seed=seed):
                rng = random.Random(seed)
                scripts = [generate_script(rng, REPLAYABLE + UNREPLAYABLE) for _ in range(PODS)]
                self.assert_passes(scripts, random_stops(rng), seed=seed)

    def test_containers_with_a_complete_record_do_not_restart(self):
        running = {"wait": {"objects": "pods", "condition": "Ready", "count": PODS + 1, "within": "1m"}}
        for seed in suite.sample_of(range(1, 21), 10):
            with self.subTest(seed=seed):
                rng = random.Random(seed)
                scripts = [generate_script(rng, REPLAYABLE) for _ in range(PODS)]
                self.assert_passes(scripts, [running, *random_stops(rng)], [assert_restarts(0, PODS + 1)], seed)

    def test_a_write_beyond_the_limit_restarts_the_container_and_a_read_does_not(self):
        reads = "for i in $(seq 2001); do curl -sk -o /dev/null https://kubernetes.default.svc/livez; done"
        scripts = [(f"{reads}; post late", 1), (f"post early; {reads}", 1)]
        ended = {"lastState": {"terminated": {"exitCode": 255, "reason": "Unknown"}}}
        check = {"assert": {"object": "pod/p0", "matches": {"status": {"containerStatuses": [ended]}}}}
        self.assert_passes(scripts, [*stop_after(900_000), {"sleep": "15m"}], [check, assert_restarts(0, 2)])

    def test_the_judge_finds_a_repeated_and_a_lost_write(self):
        self.assertIn("same happened 2 times with 0 restarts", run_scripts([("post same; create same", 1)], []))
        self.assertIn("1 of 2 writes", run_scripts([("post one", 2)], []))


if __name__ == "__main__":
    suite.main()
