#!/usr/bin/env python3
"""Measures how soon a cluster of three API servers and three members of etcd works again after one of them fails.

usage: tests/bench/failover.py [--bin build/bin] [--rounds 3]
"kubectl": until a write succeeds. "components": until a Deployment that this write has changed has rolled out, for
which the controller manager, the scheduler and a kubelet must all work.
"""
import argparse
import itertools
import json
import os
import signal
import subprocess
import tempfile
import time

numbers = itertools.count()


def output_of(*command):
    return subprocess.run(command, capture_output=True, text=True, check=True).stdout


def insist(*words):
    deadline = time.monotonic() + 120
    while subprocess.run(["kubectl", *words], capture_output=True, check=False).returncode != 0:
        if time.monotonic() > deadline:
            raise SystemExit(f"kubectl {' '.join(words)} does not succeed")


def roll_out():
    """The seconds until the write, and until the end of the rollout."""
    began = time.monotonic()
    patch = {"spec": {"template": {"metadata": {"labels": {"round": str(next(numbers))}}}}}
    insist("patch", "deployment", "web", "--request-timeout=2s", "-p", json.dumps(patch))
    written = time.monotonic()
    insist("rollout", "status", "deployment/web", "--timeout=2s")
    return written - began, time.monotonic() - began


def pid_of(kubeloop, victim):
    status = json.loads(output_of(kubeloop, "status", "-o", "json"))
    if victim == "etcd's leader":
        victim = f"etcd-{[member['leader'] for member in status['etcdMembers']].index(True) + 1}"
    return next(daemon["pid"] for daemon in status["daemons"] if daemon["name"] == victim)


def measure(kubeloop, victim, strike):
    pid = pid_of(kubeloop, victim)
    os.kill(pid, strike)
    try:
        return roll_out()
    finally:
        if strike == signal.SIGSTOP:
            os.kill(pid, signal.SIGCONT)
        output_of(kubeloop, "up")
        time.sleep(2)  # the servers find the member again


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--bin", default="build/bin")
    parser.add_argument("--rounds", type=int, default=3)
    arguments = parser.parse_args()
    kubeloop = os.path.abspath(arguments.bin) + "/kubeloop"
    cases = [(f"apiserver-{number}", signal.SIGKILL) for number in (1, 2, 3)]
    cases += [("apiserver-1", signal.SIGSTOP), ("etcd's leader", signal.SIGKILL), ("etcd's leader", signal.SIGSTOP)]
    with tempfile.TemporaryDirectory() as folder:
        os.environ.update(KUBELOOP_HOME=folder, KUBECONFIG=folder + "/config", KUBECACHEDIR=folder + "/cache")
        output_of(kubeloop, "up", "--store=etcd", "--etcd-members=3", "--apiservers=3")
        try:
            insist("create", "deployment", "web", "--image=nginx:1.27")
            for _ in range(4):  # every node pulls the image
                undisturbed = roll_out()
            print(f"{'seconds, worst of ' + str(arguments.rounds):24}{'kubectl':>10}{'components':>12}")
            print(f"{'nothing fails':24}{undisturbed[0]:10.1f}{undisturbed[1]:12.1f}", flush=True)
            for victim, strike in cases:
                written, rolled_out = zip(*(measure(kubeloop, victim, strike) for _ in range(arguments.rounds)), strict=True)
                what = f"{victim} {'dies' if strike == signal.SIGKILL else 'freezes'}"
                print(f"{what:24}{max(written):10.1f}{max(rolled_out):12.1f}", flush=True)
        finally:
            output_of(kubeloop, "down")


if __name__ == "__main__":
    main()
