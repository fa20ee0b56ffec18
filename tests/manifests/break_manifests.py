#!/usr/bin/env python3
"""Measures how often the diagnosis finds a mistake that is planted in real manifests. Needs PyYAML.

usage: KUBELOOP=build/bin/kubeloop tests/manifests/break_manifests.py RENDERED.yaml...

In each file that passes, it breaks one random field of each kind, one at a time. A mistake counts as found if a new
finding names its line. For a text of several lines, that is the line of its key.
"""
import collections
import json
import os
import pathlib
import random
import re
import subprocess
import sys

import yaml

POD = r"(Deployment|StatefulSet|DaemonSet|Job|CronJob|Pod)/spec/(.*/)?"
# The paths of the fields of each kind.
FIELDS = {
    "probe port": POD + r"\w+Probe/\w+/port",
    "targetPort": r"Service/spec/ports/targetPort",
    "reference": POD + r"((configMap|secret)(Ref|KeyRef)?/(name|secretName)|claimName|serviceAccountName)",
    "address": POD + r"(env/value|args|command)|ConfigMap/data/.*",
}


def scalars(node, path):
    """Yields each scalar with its path, except those of optional references."""
    if isinstance(node, yaml.ScalarNode):
        yield path, node
    elif isinstance(node, yaml.SequenceNode):
        for item in node.value:
            yield from scalars(item, path)
    elif not any(key.value == "optional" and value.value == "true" for key, value in node.value):
        for key, value in node.value:
            yield from scalars(value, f"{path}/{key.value}")


def fields_of(text):
    for document in yaml.compose_all(text, Loader=yaml.SafeLoader):
        fields = list(scalars(document, ""))
        kind = next((node.value for path, node in fields if path == "/kind"), "")
        yield from ((kind + path, node) for path, node in fields)


def broken_value(kind, written, services):
    if kind != "address":
        return "no-such-object" if kind == "reference" else "18099"
    name = "|".join(map(re.escape, services)) or "(?!)"
    return re.sub(rf"(?<![\w.-])({name})(?=:\d\d|\.default\b)|(?<=://)({name})(?![\w.-])", r"\g<0>x", written, count=1)


def mistakes(text):
    """Yields the kind, the line and the broken text."""
    fields = list(fields_of(text))
    services = [node.value for path, node in fields if path == "Service/metadata/name"]
    random.Random(text).shuffle(fields)
    for kind, pattern in FIELDS.items():
        for path, node in fields:
            start, end = node.start_mark.index, node.end_mark.index
            if not node.value or not re.fullmatch(pattern, path):
                continue
            if (value := broken_value(kind, text[start:end], services)) != text[start:end]:
                yield kind, node.start_mark.line + 1, text[:start] + value + text[end:]
                break


def check(text):
    """Returns the exit code, and each finding with each of its lines."""
    ended = subprocess.run([os.environ["KUBELOOP"], "run", "-", "-o", "json"], input=text, capture_output=True, text=True, check=False)
    objects = json.loads(ended.stdout)["scenarios"][0]["steps"][-1].get("diagnosis", []) if ended.stdout else []
    return ended.returncode, {(cause["cause"], field.get("line")) for found in objects for cause in found["causes"] for field in cause["fields"]}


def main():
    results = collections.defaultdict(list)
    for file in sys.argv[1:]:
        text = pathlib.Path(file).read_text()
        code, before = check(text)
        for kind, line, broken in mistakes(text) if code == 0 else []:
            results[kind].append(line in {blamed for _, blamed in check(broken)[1] - before})
            if not results[kind][-1]:
                print(f"missed: {file}:{line}: {kind}")
    for kind, found in results.items():
        print(f"{kind}: {sum(found)} of {len(found)}")


if __name__ == "__main__":
    main()
