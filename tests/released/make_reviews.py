#!/usr/bin/env python3
"""Saves the review of an exam with a half-solved and a new task, of which the second is reopened. Arguments: BIN FILE."""
import pathlib
import shutil
import sys

from home import RELEASED_ROOT, Home

CHECKS = [{"name": name, "say": f"{name} is missing.", "object": f"configmap/default/{name}"} for name in ("one", "two")]

if __name__ == "__main__":
    programs, archive = (pathlib.Path(word).resolve() for word in sys.argv[1:])
    home = Home(pathlib.Path(RELEASED_ROOT))
    shutil.copytree(programs, home.root / "bin")
    try:
        for lab in ("first", "second"):
            home.kubeloop("lab", "new", f"labs/{lab}")
            home.write(f"labs/{lab}/checks.yaml", {"checks": CHECKS})
            (home.root / f"labs/{lab}/solution.sh").write_text("kubectl create configmap one\nkubectl create configmap two\n")
        home.write("keys.json", {})
        (home.root / "expected").mkdir()
        home.kubeloop("exam", "start", "first", "second", "--track=cka", "--labs=labs", "--seed=1")
        home.kubeloop("exam", "task", "1")
        home.solve("exam-1", "kubectl create configmap one; echo mine > note")
        home.kubeloop("exam", "finish", "--learner=ada", code=4)
        home.write("expected/review.json", home.kubeloop_json("exam", "review"))
        home.kubeloop("exam", "task", "2", "--reopen")
        home.solve("exam-2", "kubectl create configmap two")
        home.kubeloop("stop", "--name=exam-2")
        home.run("tar", "--exclude=*.log", "--exclude=.schemas", "--owner=0", "--group=0", "-czf", archive,
                 "./expected", "./keys.json", "./labs", "./state/exam.reviews", "./state/exam-2")
    finally:
        home.remove_clusters()
        shutil.rmtree(home.root)
