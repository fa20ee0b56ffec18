#!/usr/bin/env python3
"""Runs the commands of each transcript with a real kubectl and rewrites their output. See README.md."""
import pathlib
import re
import shlex
import subprocess
import sys
import tempfile

kubectl, kubeconfig, *transcripts = sys.argv[1:]
command = shlex.join([kubectl, "--kubeconfig", str(pathlib.Path(kubeconfig).resolve(strict=True))])
for path in map(pathlib.Path, transcripts):
    recorded = ""
    with tempfile.TemporaryDirectory() as directory:
        for step in re.findall(r"^\$ .*\n(?:> .*\n)*", path.read_text(), re.M):
            script = f'exec 2>&1; k() {{ {command} "$@"; }}\n' + re.sub(r"(?m)^..", "", step) + 'echo "[$?]"'
            output = subprocess.check_output(["bash", "-c", script], cwd=directory, text=True)
            recorded += step + "".join(f"|{line}\n" for line in output.splitlines())
    path.write_text(recorded)
