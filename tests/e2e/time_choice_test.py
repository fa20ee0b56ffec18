"""Which kind of time `kubeloop run` chooses, what it says about that, and what it refuses or skips.

KUBELOOP names the program. No test needs kubectl.
"""
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest
from xml.etree import ElementTree

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "tools"))
import suite  # noqa: E402

POD = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"},
       "spec": {"containers": [{"name": "main", "image": "nginx:1.27"}]}}
LOOK = {"assert": {"object": "namespace/default"}}
EXEC = {"exec": {"command": ["sh", "-c", "echo ran"], "within": "2m", "stdout": {"contains": "ran"}}}
OUTAGE = [{"at": "0s", "component": "scheduler", "kind": "kill", "for": "30s"}]
PARTITION = {"fault": {"node": "node-1", "kind": "partition", "for": "1s"}}
# By their names in messages: the parts of a scenario that take effect only in virtual time.
VIRTUAL_PARTS = {"spec.faults": {"faults": OUTAGE}, "spec.shuffle": {"shuffle": 3}, "spec.horizon": {"horizon": "1h"},
                 "coldStart": {"cluster": {"coldStart": True}}, 'the fault "partition"': {"setup": [PARTITION]}}
VIRTUAL_OPTIONS = [["--twice"], ["--faults"], ["--shuffle"], ["--seeds", "2"], ["--wire"], ["--sqlite"],
                   ["--all-heartbeats"], ["--shrink", "small.yaml"], ["--speed", "100"]]


class TimeChoice(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.root)
        (self.root / "suite").mkdir()

    def write(self, name, *steps, **spec):
        """The steps are in line 2."""
        head = {"apiVersion": "kubeloop.dev/v1", "kind": "Scenario", "metadata": {"name": name},
                "spec": spec | {"steps": steps}}
        (self.root / f"suite/{name}.yaml").write_text(json.dumps(head).replace('"steps":', '\n"steps":'))
        return f"suite/{name}.yaml"

    def kubeloop(self, *words, code=0):
        environment = dict(os.environ, KUBELOOP_HOME=str(self.root / "state"), KUBECONFIG=str(self.root / "config"))
        ended = subprocess.run([os.environ["KUBELOOP"], *words], env=environment, cwd=self.root, text=True, timeout=300,
                               stdin=subprocess.DEVNULL, capture_output=True, check=False)
        self.assertEqual(ended.returncode, code, f"{words}\n{ended.stdout}{ended.stderr}")
        return ended

    def times(self, *words):
        """Returns the kind of time by scenario, and the messages."""
        ended = self.kubeloop("run", *words, "-o", "json")
        return {one["scenario"]: one["time"] for one in json.loads(ended.stdout)["scenarios"]}, ended.stderr

    def refusal(self, *words, code=2):
        ended = self.kubeloop(*words, code=code)
        self.assertNotRegex(ended.stdout + ended.stderr, r"\((real|virtual) time")  # the verdict of a run
        return " ".join((ended.stdout + ended.stderr).split())

    def test_virtual_time_is_the_default(self):
        specs = [{}, {"times": ["real", "virtual"]}, {"cluster": {"realTimings": {"node-monitor-grace-period": "5s"}}},
                 *VIRTUAL_PARTS.values()]
        times, messages = self.times(*(self.write(f"plain-{number}", LOOK, **spec) for number, spec in enumerate(specs)))
        self.assertEqual(times, {f"plain-{number}": "virtual" for number in range(len(specs))})
        self.assertNotIn("real time", messages)

    def test_node_failure_teaches_the_real_toleration(self):
        story = " ".join(self.kubeloop("run", "node-failure").stdout.split())
        self.assertIn("(virtual time, seed 1): passed", story)
        self.assertRegex(story, r"\b(300 ?s|5m|5 minutes|five minutes)")
        self.assertNotRegex(story, r"tolerat[^.]* 3s")

    def test_each_scenario_gets_the_time_that_it_needs_and_says_why(self):
        files = [self.write("plain", LOOK), self.write("host", EXEC), self.write("declared", LOOK, times=["real"])]
        times, messages = self.times(*files)
        self.assertEqual(times, {"plain": "virtual", "host": "real", "declared": "real"})
        self.assertEqual([line for line in messages.splitlines() if "because" in line], [
            'note: host runs in real time, because of the step "exec" in line 2',
            "note: declared runs in real time, because of spec.times"])

    def test_real_time_that_was_asked_for_needs_no_note(self):
        times, messages = self.times(self.write("plain", LOOK), "--time", "real")
        self.assertEqual(times, {"plain": "real"})
        self.assertNotIn("because", messages)

    def test_faults_are_injected_without_any_option(self):
        steps = [{"apply": {"inline": POD}}, {"sleep": "5s"},
                 {"always": {"object": "pod/web", "condition": "PodScheduled"}}, {"sleep": "1s"}]
        self.kubeloop("run", self.write("calm", *steps))
        ended = self.kubeloop("run", self.write("outage", *steps, faults=OUTAGE), "-o", "json", code=9)
        self.assertIn("scheduler", json.loads(ended.stdout)["scenarios"][0]["faults"][0]["fault"])

    def test_a_fault_after_the_last_step_is_judged(self):
        late = [{"at": "10s", "node": "node-1", "kind": "stop", "for": "5m"}]
        ready = {"object": "node/node-1", "condition": "Ready"}
        self.assertIn("violated", self.kubeloop("run", self.write("always", {"always": ready}, faults=late), code=9).stdout)
        self.kubeloop("run", self.write("brief", {"always": ready | {"for": "30s"}}, faults=late))
        self.kubeloop("run", self.write("back", LOOK, faults=late, checks=[{"name": "back"} | ready]))
        lost = {"object": "node/node-1", "condition": "Ready=Unknown"}
        self.kubeloop("run", self.write("seen", {"eventually": lost}, faults=late))

    def test_a_part_that_needs_virtual_time_is_refused_in_real_time(self):
        for turn, (part, spec) in enumerate((VIRTUAL_PARTS | {"spec.times": {"times": ["virtual"]}}).items()):
            for option in suite.sample_of([["--time", "real"], ["--keep"]], 2, turn % 2):
                with self.subTest(part=part, option=option):
                    self.assertRegex(self.refusal("run", self.write("one", LOOK, **spec), *option),
                                     f"one: {part}.* needs virtual time, and cannot be used with {' '.join(option)}")

    def test_a_step_that_needs_real_time_is_refused_in_virtual_time(self):
        for option in [["--time", "virtual"], *VIRTUAL_OPTIONS]:
            with self.subTest(option=option):
                self.assertIn(f'host: the step "exec" in line 2 needs real time, and cannot be used with {option[0]}',
                              self.refusal("run", self.write("host", EXEC), *option))

    def test_options_that_need_virtual_time_are_refused_in_real_time(self):
        for option in VIRTUAL_OPTIONS:
            with self.subTest(option=option):
                self.assertIn(f"{option[0]} needs virtual time, and cannot be used with --time real",
                              self.refusal("run", self.write("plain", LOOK), *option, "--time", "real"))

    def test_parts_that_need_different_times_are_an_error_of_the_file(self):
        for turn, (part, spec) in enumerate(VIRTUAL_PARTS.items()):
            for command in suite.sample_of(["run", "lint"], 2, turn % 2):
                with self.subTest(part=part, command=command):
                    message = self.refusal(command, self.write("both", EXEC, **spec), code=1)
                    self.assertRegex(message, f'the step "exec" works only in real time, and {part}.* only in virtual')
                    self.assertIn("KL306", message)

    def test_a_part_cannot_contradict_the_declared_time(self):
        for step, spec in [(EXEC, {"times": ["virtual"]}), *((LOOK, one | {"times": ["real"]})
                                                             for one in VIRTUAL_PARTS.values())]:
            with self.subTest(spec=spec):
                self.assertIn("KL306", self.refusal("run", self.write("declared", step, **spec), code=1))

    def test_a_directory_names_the_scenarios_that_it_skips(self):
        self.write("plain", LOOK)
        self.write("host", EXEC, times=["real"])
        self.write("declared", LOOK, times=["real"])
        for option in (["--time", "virtual"], ["--seeds", "2"]):
            with self.subTest(option=option):
                ended = self.kubeloop("run", "suite", "--allow-host-access", *option, "-o", "json",
                                      "--report", "junit=junit.xml", "--report", "json=report.json")
                conflict = "needs real time, and cannot be used with " + " ".join(option).removesuffix(" 2")
                reasons = {"declared": f"declared: spec.times {conflict}",
                           "host": f'host: the step "exec" in line 2 {conflict}'}
                for reason in reasons.values():
                    self.assertIn(f"note: skipped {reason}", ended.stderr)
                for text in (ended.stdout, (self.root / "report.json").read_text()):
                    self.assertEqual({one["scenario"]: one["reason"] for one in json.loads(text)["skippedScenarios"]},
                                     reasons)
                junit = ElementTree.parse(self.root / "junit.xml").getroot()
                self.assertEqual({one.get("name"): skipped.get("message") for one in junit
                                  for skipped in one.iter("skipped")}, reasons)
                self.assertEqual(sum(int(one.get("skipped")) for one in junit), 2)

    def test_a_scenario_that_does_not_declare_its_time_is_left_out_and_so_no_pass(self):
        self.write("plain", LOOK)
        self.write("host", EXEC)
        for option in (["--time", "virtual"], ["--seeds", "2"]):
            with self.subTest(option=option):
                ended = self.kubeloop("run", "suite", "--allow-host-access", *option, "--report", "junit=junit.xml", code=4)
                self.assertIn('note: left out host: the step "exec" in line 2 needs real time', ended.stderr)
                failure = next(ElementTree.parse(self.root / "junit.xml").iter("failure"))
                self.assertEqual(failure.get("type"), "cannot tell")
                self.assertIn("scenario host was not run", failure.get("message"))

    def test_the_summary_counts_what_was_skipped(self):
        self.write("plain", LOOK)
        self.write("declared", LOOK, times=["real"])
        self.assertIn("1 passed, 1 skipped", self.kubeloop("run", "suite", "--time", "virtual").stderr)

    def test_a_file_that_is_named_beside_its_directory_is_not_skipped(self):
        self.write("plain", LOOK)
        self.assertIn("needs real time", self.refusal("run", "suite", self.write("declared", LOOK, times=["real"]),
                                                      "--time", "virtual"))

    def test_a_directory_whose_scenarios_are_all_skipped_does_not_pass(self):
        self.write("outage", LOOK, faults=OUTAGE)
        self.assertRegex(self.refusal("run", "suite", "--time", "real"),
                         "left out outage: spec.faults needs virtual time.*nothing is left to run")


if __name__ == "__main__":
    suite.main()
