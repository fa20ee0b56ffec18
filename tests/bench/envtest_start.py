#!/usr/bin/env python3
"""Measures how soon an envtest suite has its control plane: on `kubeloop envtest`, and on the real programs.

usage: unshare --user --map-root-user --net sh -c 'ip link set lo up && envtest_start.py BIN_FOLDER PEERS'
PEERS is a folder with kube-apiserver and etcd. The time runs from `etcd --help` until the namespace `default` is read.
"""
import argparse
import pathlib
import statistics
import subprocess
import sys
import tempfile
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "e2e"))
import envtest_plane  # noqa: E402

POLLS = {"health asked every 5 ms": 0.005, "every 100 ms, as envtest asks": 0.1}


def seconds_to_start(assets, certificates, poll):
    with tempfile.TemporaryDirectory() as data, envtest_plane.ControlPlane(assets, certificates, data, poll) as plane:
        began = time.monotonic()
        plane.start_etcd()
        # kube-apiserver needs these on a machine that has only loopback.
        plane.start_apiserver("--advertise-address=127.0.0.1", "--endpoint-reconciler-type=none")
        return time.monotonic() - began


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bin")
    parser.add_argument("peers")
    parser.add_argument("--runs", type=int, default=5)
    arguments = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        envtest_plane.write_certificates(folder)
        assets = subprocess.check_output([f"{arguments.bin}/kubeloop", "envtest", "--dir", f"{folder}/assets"],
                                         text=True).strip()
        for title, poll in POLLS.items():
            pairs = [(seconds_to_start(assets, folder, poll), seconds_to_start(arguments.peers, folder, poll))
                     for _ in range(arguments.runs)]
            ours, theirs = (statistics.median(times) for times in zip(*pairs, strict=True))
            print(f"{title}: {ours * 1000:.0f} ms, theirs {theirs * 1000:.0f} ms: {theirs / ours:.1f} times sooner")


if __name__ == "__main__":
    main()
