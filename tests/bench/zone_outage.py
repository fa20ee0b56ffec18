#!/usr/bin/env python3
"""CPU time and memory of `whatif --remove-zone` for 100 and 1,000 nodes with 30 pods each, beside starting those pods."""
import json
import pathlib
import tempfile

from large_replay import OURS, measure, objects


def main(folder):
    seconds, dump = {}, folder / "dump.json"
    for nodes in (100, 1000):
        with dump.open("w") as file:
            file.writelines(json.dumps(one) + "\n" for one in objects(30 * nodes, nodes))
        seconds[nodes] = measure(f"{nodes} nodes: a zone fails", OURS, "whatif", dump, "--remove-zone=z0", "--runs=1")
    print(f"ten times the size takes {seconds[1000] / seconds[100]:.1f} times the CPU")
    dump.write_text("\n".join(json.dumps(one) for one in objects(30_000, 1000) if one["kind"] != "Pod"))
    (folder / "start.yaml").write_text(json.dumps({
        "apiVersion": "kubeloop.dev/v1", "kind": "Scenario", "metadata": {"name": "start"},
        "spec": {"cluster": {"state": "dump.json", "behaviours": [{"image": "*", "pull": "1s"}]}, "steps": [
            {"barrier": {"quiet": "15s", "within": "1h"}}]}}))
    start = measure("1000 nodes: the pods start", OURS, "run", folder / "start.yaml", "--time=virtual", f"--report=junit={folder}/run.xml")
    print(f"the outage takes {seconds[1000] / start:.2f} of that")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as made:
        main(pathlib.Path(made))
