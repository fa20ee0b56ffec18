#!/usr/bin/env python3
"""Prints tests/golden/node_configurations.jsonl: what kubeadm and the kubelet in PATH say about each field of our schemas.

Run it without root. The kubelet gets a directory of its own, and a runtime socket that does not exist.
"""
import json
import pathlib
import re
import subprocess
import tempfile

SCHEMAS = pathlib.Path(__file__).resolve().parents[2] / "features/toolbox/console/config_schemas.hpp"
RIGHT = {"": "a", "b": False, "i": 1, "f": 0.5, "d": "1m", "x": None}
WRONG = {"": 1, "b": "flase", "i": "1", "f": "1", "d": "soon", "x": None}


def samples(words, shared):
    """For each field up to the closing brace, a right value and a wrong one; and one unknown field."""
    found = [{"misspelt": 1}]
    while (word := words.pop(0)) != "}":
        if word[0] == "$":
            found += shared[word][1:]
            continue
        name, collection, sort = re.fullmatch(r"(\w+)(\[\]|\*|):?(\w?)", word).groups()
        values = samples(words, shared) if words[0] == "{" and words.pop(0) else [RIGHT[sort], WRONG[sort]]
        if collection:
            values = [*([one] if collection == "[]" else {"a": one} for one in values), "a"]
        found += [{name: one} for one in values if name not in ("kind", "apiVersion")]
    return found


def verdict(kind, fields, folder):
    is_kubelet = kind == "KubeletConfiguration"
    version = "kubelet.config.k8s.io/v1beta1" if is_kubelet else "kubeadm.k8s.io/v1beta4"
    pathlib.Path(folder, "config.yaml").write_text(json.dumps({"apiVersion": version, "kind": kind, **fields}))
    command = ["kubelet", f"--root-dir={folder}", f"--cert-dir={folder}", f"--container-runtime-endpoint=unix://{folder}/none",
               "--max-pods=-1"] if is_kubelet else ["kubeadm", "config", "validate"]  # it ends at that number
    said = subprocess.run([*command, f"--config={folder}/config.yaml"], capture_output=True, text=True, check=False).stderr
    return "error" if re.search("cannot unmarshal|invalid duration", said) else "unknown" if "unknown field" in said else "read"


def main(folder):
    words, shared = re.search(r'R"\((.*)\)"', SCHEMAS.read_text(), re.S)[1].split(), {}
    while words:
        kind, _ = words.pop(0), words.pop(0)
        shared[kind] = samples(words, shared)
        for fields in shared[kind] if kind[0] != "$" else []:
            print(json.dumps([kind, verdict(kind, fields, folder), fields]))


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as made:
        main(made)
