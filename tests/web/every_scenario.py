#!/usr/bin/env python3
"""Runs scenarios in real time while `kubeloop ui` follows them, and compares the page at the end with kubectl.

usage: every_scenario.py [SCENARIO...]      default: all built-in ones that can run in real time
"""
import concurrent.futures
import json
import subprocess
import sys
import time

from stage_page import KUBELOOP, Home, settled_differences

AT_ONCE = 3


def compare(scenario):
    """Returns the problems; None if the scenario needs virtual time."""
    home = Home()
    try:
        run = subprocess.Popen([KUBELOOP, "run", scenario, "--time", "real", "--keep"], env=home.environment,
                               stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        name = f"run-{run.pid}"
        record = home.folder / "state" / name / "cluster.json"
        while run.poll() is None and not (record.exists() and "scheduler" in record.read_text()):
            time.sleep(0.05)
        tab = home.tab(home.serve("ui", "--name", name)) if record.exists() else None
        output = run.communicate(timeout=900)[0]
        if not tab:
            return None if "cannot run in real time" in output else [output]
        (home.folder / "config").write_text(home.kubeloop("kubeconfig", "--name", name))
        return settled_differences(home, tab) + tab.console + ([output] if run.returncode else [])
    finally:
        home.close()


def main():
    listed = subprocess.run([KUBELOOP, "run", "--list", "-o", "json"], capture_output=True, check=True).stdout
    scenarios = sys.argv[1:] or [one["name"] for one in json.loads(listed)["scenarios"]]
    with concurrent.futures.ThreadPoolExecutor(AT_ONCE) as pool:
        results = dict(zip(scenarios, pool.map(compare, scenarios)))
    for scenario, problems in results.items():
        print(f"{scenario}: {'only in virtual time' if problems is None else problems[:5] or 'the same'}")
    print(f"{list(results.values()).count([])} the same, {sum(map(bool, results.values()))} not")
    return 1 if any(results.values()) else 0


if __name__ == "__main__":
    sys.exit(main())
