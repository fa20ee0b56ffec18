"""Built-in scenarios can be changed, and their stories are still told. KUBELOOP names the program."""
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest
from typing import Any

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "tools"))
import suite  # noqa: E402

SCENARIOS = suite.ROOT / "scenarios"
REPLICAS = re.compile(r"^( +replicas: )(\d+)$", re.MULTILINE)  # of a manifest


def run(text: str) -> tuple[int, str, dict[str, Any]]:
    """The exit code, the output without line breaks, and the JSON report."""
    with tempfile.TemporaryDirectory() as folder:
        pathlib.Path(folder, "changed.yaml").write_text(text)
        command = [os.environ["KUBELOOP"], "run", "changed.yaml", "--time=virtual", "--report=json=r.json", "--report=text"]
        ended = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
        report = json.loads(pathlib.Path(folder, "r.json").read_text())["scenarios"][0]
        return ended.returncode, " ".join((ended.stdout + ended.stderr).split()), report


def with_replicas(text: str, change: int) -> str:
    return REPLICAS.sub(lambda found: f"{found[1]}{int(found[2]) + change}", text, count=1)


def built_in(name: str) -> str:
    return (SCENARIOS / f"{name}.yaml").read_text()


class ChangedScenarios(unittest.TestCase):
    def test_one_replica_more_or_less(self) -> None:
        runs, cut_short, timed_out, passed = [], [], [], []
        paths = [path for path in sorted(SCENARIOS.rglob("*.yaml")) if REPLICAS.search(path.read_text())]
        cases = [(path, change) for path in paths for change in (1, -1)]
        for path, change in suite.sample_of(cases, 5):
            text = path.read_text()
            name = f"{path.stem} {change:+}"
            _, output, report = run(with_replicas(text, change))
            self.assertNotIn("Answer:", output, name)
            self.assertNotIn("answer", report, name)
            verdicts = [step["verdict"] for step in report["steps"]]
            steps = re.findall(r"^  - ", text[re.search(r"^  (setup|steps):", text, re.MULTILINE).start():], re.MULTILINE)
            runs.append(name)
            cut_short += [name] * (len(verdicts) < len(steps) or "error" in verdicts)
            timed_out += [name] * ("timed out" in verdicts)
            passed += [name] * (report["verdict"] == "passed")
            self.assertEqual("check fails" in output, report["verdict"] != "passed", f"{name}: {output}")
        print(f"{len(runs)} runs, {len(passed)} pass; cut short: {cut_short}; with a wait in vain: {timed_out}")
        self.assertGreaterEqual(len(cases), 50)
        self.assertEqual(cut_short, [])
        self.assertLessEqual(len(timed_out), len(runs) // 10, timed_out)

    def test_a_failed_check_stands_in_its_place_and_fails_the_run(self) -> None:
        code, output, _ = run(with_replicas(built_in("lessons/rollout-keeps-its-limits"), 1))
        self.assertEqual(code, 4)
        self.assertRegex(output, r"creates the ReplicaSet.*A check fails, because this is true: .*\(line \d+\).*Running and Ready")
        self.assertIn("11 of 11", output)

    def test_without_a_question_the_first_failure_ends_the_run(self) -> None:
        text = with_replicas(built_in("owner-chain"), 1)
        told, plain = run(text)[2], run(re.sub(r"  question: .*\n", "", text))[2]
        self.assertEqual(plain["message"].partition(": ")[2], told["message"].partition(": ")[2])
        self.assertEqual([step["verdict"] == "passed" for step in plain["steps"]].index(False), len(plain["steps"]) - 1)
        self.assertGreater(len(told["steps"]), len(plain["steps"]))

    def test_an_answer_belongs_to_its_scenario(self) -> None:
        text = built_in("deployment-rollout")
        self.assertIn("Answer: It creates", run(text.replace("name: deployment-rollout", "name: mine  # a copy"))[1])
        code, output, _ = run(with_replicas(text, 1))
        self.assertEqual(code, 0)
        self.assertIn("the answer is not shown", output)
        self.assertIn("so four are always available", run(with_replicas(text, 1).replace("so three", "so four"))[1])

    def test_a_rejected_value_is_named_by_its_line(self) -> None:
        text = built_in("deployment-rollout").replace("[{port: 80}]", "[{port: 80,\n      nodePort: 3}]", 1)
        line = text[:text.index("nodePort")].count("\n") + 1
        self.assertRegex(run(text)[2]["message"], f"^line {line}: .*nodePort: Forbidden")

    def test_apply_is_strict_where_the_linter_cannot_know_the_kind(self) -> None:
        definition = {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
                      "metadata": {"name": "sites.example.com"}, "spec": {
                          "group": "example.com", "scope": "Namespaced", "names": {"kind": "Site", "plural": "sites"},
                          "versions": [{"name": "v1", "served": True, "storage": True,
                                        "schema": {"openAPIV3Schema": {"type": "object"}}}]}}
        site = {"apiVersion": "example.com/v1", "kind": "Site", "metadata": {"name": "a"}, "titel": "A"}
        change = {"object": "crd/sites.example.com", "with": {"spec": {"names": {"shortNames": ["si"]}}}}
        steps = [{"apply": definition}, {"patch": change}, {"apply": site}, {"assert": {"object": "site/a"}}]
        scenario = {"apiVersion": "kubeloop.dev/v1", "kind": "Scenario", "metadata": {"name": "a"}, "spec": {"steps": steps}}
        self.assertIn('strict decoding error: unknown field "titel"', run(json.dumps(scenario))[2]["message"])


if __name__ == "__main__":
    suite.main()
