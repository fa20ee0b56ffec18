#!/usr/bin/env python3
"""The CPU time of a day in which little happens, beyond that of a run of one minute, with and without heartbeats.

usage: quiet_time.py [--kubeloop PROGRAM] [--baseline PROGRAM] [CASE...]
Without --baseline, the comparison is the same program with --all-heartbeats, for one hour of that day.
"""
import argparse
import pathlib

from shapes import Object, cost, deployment, manifest, template

PROBED = deployment("web", 300)
PROBED["spec"]["template"]["spec"]["containers"][0] |= {
    probe: {"httpGet": {"path": "/", "port": 80}} for probe in ("livenessProbe", "readinessProbe")}
HOURLY = manifest("batch/v1", "CronJob", "hourly", spec={"schedule": "0 * * * *", "jobTemplate": {"spec": {
    "template": template("hourly", "busybox:1.36", ["sleep", "5"], restartPolicy="Never")}}})
# The nodes, the workload, and the hours that are measured.
CASES: dict[str, tuple[int, Object, int]] = {
    "3-pods": (3, deployment("web", 3), 240),
    "hourly-cron-job": (3, HOURLY, 240),
    "300-pods": (100, deployment("web", 300), 48),
    "300-pods-with-probes": (100, PROBED, 1),
}


def cpu_of_day(kubeloop: str, case: str, hours: int, *options: str) -> float:
    nodes, workload, _ = CASES[case]
    short, long = (cost(kubeloop, [{"apply": {"inline": workload}}, {"sleep": span}], nodes, *options)[0]
                   for span in ("1m", f"{hours}h1m"))
    return (long - short) * 24 / hours


def main() -> None:
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("--kubeloop", default=str(pathlib.Path(__file__).resolve().parents[2] / "build/bin/kubeloop"))
    parser.add_argument("--baseline")
    parser.add_argument("cases", nargs="*", default=list(CASES))
    options = parser.parse_args()
    if unknown := set(options.cases) - set(CASES):
        parser.error(f"there is no case {min(unknown)}; choose from: {', '.join(CASES)}")
    print("| case | a day | the comparison | times cheaper |\n|---" + "|--:" * 3 + "|")
    for case in options.cases:
        own = cpu_of_day(options.kubeloop, case, CASES[case][2])
        other = (cpu_of_day(options.baseline, case, min(CASES[case][2], 6)) if options.baseline else
                 cpu_of_day(options.kubeloop, case, 1, "--all-heartbeats"))
        print(f"| {case} | {own:.2f} s | {other:.1f} s | {other / own:.0f} |", flush=True)


if __name__ == "__main__":
    main()
