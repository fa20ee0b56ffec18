#!/usr/bin/env python3
"""CPU time and memory of `whatif --each-node` for 1,000 nodes with 30 pods each, and what a second worker saves.

usage: each_node.py [OTHER_KUBELOOP]      whose single --remove-node is the measure; by default ours is
"""
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import time

from large_replay import OURS, objects


def memory_of(pid):
    """Of the process and its workers in MiB, with shared pages counted once."""
    try:
        own = pathlib.Path(f"/proc/{pid}/smaps_rollup").read_text().partition("Pss:")[2].split()[0]
        return int(own) / 1024 + sum(map(memory_of, pathlib.Path(f"/proc/{pid}/task/{pid}/children").read_text().split()))
    except (OSError, IndexError):  # it has ended
        return 0


def measure(title, *words):
    began, peak = time.monotonic(), 0
    with subprocess.Popen(words, stdout=subprocess.DEVNULL) as process:
        while not (ended := os.wait4(process.pid, os.WNOHANG))[0]:
            peak = max(peak, memory_of(process.pid))
            time.sleep(2)
    assert os.waitstatus_to_exitcode(ended[1]) in (0, 4), words
    cpu, wall = ended[2].ru_utime + ended[2].ru_stime, time.monotonic() - began
    print(f"{title:28} {cpu:6.1f} s of CPU, {wall:6.1f} s in all, {peak:6.0f} MiB", flush=True)
    return cpu, wall


def main(dump):
    dump.write_text("".join(json.dumps(one) + "\n" for one in objects(30_000, 1000)))
    one, _ = measure("one --remove-node", (sys.argv[1:] or [OURS])[0], "whatif", dump, "--remove-node=node-00001")
    (cpu, alone), (_, together) = (measure(f"--each-node --workers={count}", OURS, "whatif", dump, "--each-node", f"--workers={count}")
                                   for count in (1, 2))
    print(f"all nodes take {cpu / one:.1f} times the CPU of one, and two workers {together / alone:.2f} of the time of one")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as made:
        main(pathlib.Path(made, "dump.json"))
