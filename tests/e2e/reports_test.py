"""What reports say after each outcome, and what they never say. KUBELOOP names the program."""
import base64
import json
import os
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest
from xml.etree import ElementTree

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path += [str(TESTS / "released"), str(TESTS / "tools")]
import suite  # noqa: E402
from home import Home  # noqa: E402

needs_helm = unittest.skipUnless(shutil.which("helm"), "helm is not in PATH")
DUMP = TESTS.parent / "docs/examples/regression/dump.yaml"
FORMATS = ("json", "html", "junit", "sarif", "mermaid", "svg")
FILE_REPORTS = [f"--report={name}=out.{name}" for name in FORMATS]
ALL_REPORTS = ["-vv", "--raw", "--report=text", "--report=diagnosis", "--report=github", *FILE_REPORTS]
SECRET = "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\n"
# Each has MARK, by which the tests find it in whatever way it is escaped, wrapped or cut.
MARK = "Zq7x"
PLANTED = [f"{MARK}-plain", f"a\"b'c<{MARK}>&d\\e%f#g", f"{MARK} is a phrase " + "of many words " * 12 + MARK,
           f"{MARK}-" + "long" * 300, f"grüße-{MARK}", f"first {MARK} line\nsecond {MARK} line"]


def pod(*command, **container):
    container = {"name": "web", "image": "busybox", "command": list(command), **container}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"}, "spec": {"containers": [container]}}


def scenario(*steps):
    return {"apiVersion": "kubeloop.dev/v1", "kind": "Scenario", "metadata": {"name": "s"},
            "spec": {"times": ["virtual"], "cluster": {"nodes": 1}, "steps": list(steps)}}


class Case(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.root / "bin").symlink_to(pathlib.Path(os.environ["KUBELOOP"]).resolve().parent)
        self.home = Home(self.root)

    def write(self, name, content):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(content if isinstance(content, str) else json.dumps(content))

    def write_chart(self, template):
        self.write("chart/Chart.yaml", "apiVersion: v2\nname: shop\nversion: 1.0.0\n")
        self.write("chart/templates/a.yaml", template)

    def told(self, *words, code=0):
        return self.home.kubeloop(*words, code=code, with_stderr=True)

    def report(self, name):
        return (self.root / f"out.{name}").read_text()


class Outcomes(Case):
    passed = {}  # the reports of an earlier run, by format

    def setUp(self):
        super().setUp()
        self.write_old_reports()

    def write_old_reports(self):
        if not Outcomes.passed:
            self.write("web.yaml", pod("sleep", "1d"))
            self.told("run", "web.yaml", *FILE_REPORTS)
            Outcomes.passed = {name: self.report(name) for name in FORMATS} | {"text": "PASS: no pod has to move.\n"}
        for name, text in Outcomes.passed.items():
            self.write(f"out.{name}", text)

    def assert_run_has_failed(self, cause, is_finding=False):
        for name in FORMATS:
            self.assertIn(cause, self.report(name), name)
        self.assertEqual(ElementTree.fromstring(self.report("junit")).get("errors"), "1")
        self.assertNotEqual(json.loads(self.report("json"))["scenarios"][-1]["verdict"], "passed")
        run = json.loads(self.report("sarif"))["runs"][0]
        self.assertEqual((run["invocations"][0]["executionSuccessful"], bool(run["results"])), (is_finding, is_finding))

    def test_a_run_that_cannot_begin_says_why_in_each_report(self):
        self.write("web.yaml", pod("sleep", "1d"))
        self.write("broken.yaml", SECRET + "data: [")
        self.write("s.yaml", scenario({"slep": "1s"}))
        for words, code, cause in ((["broken.yaml"], 1, "broken.yaml"), (["s.yaml"], 1, "s.yaml"),
                                   (["none.yaml"], 1, "none.yaml"),
                                   (["web.yaml", "--report=json=no/where"], 1, "cannot be written")):
            with self.subTest(words):
                self.write_old_reports()
                self.told("run", *words, *FILE_REPORTS, code=code)
                self.assert_run_has_failed(cause, is_finding=cause == "broken.yaml")
        self.told("run", "s.yaml", *FILE_REPORTS, code=1)
        self.assertIn("slep", self.report("junit"))

    @needs_helm
    def test_an_error_of_helm_marks_the_line_of_the_template(self):
        self.write_chart("\n\n{{ .Values.no.such }}\n")
        told = self.told("run", "chart", "--report=github", *FILE_REPORTS, code=1)
        self.assertRegex(told, r"(?m)^::error file=chart/templates/a.yaml,line=3,.*nil pointer")
        self.assert_run_has_failed("helm template", is_finding=True)

    def test_a_signal_replaces_the_reports(self):
        os.mkfifo(self.root / "pipe")
        for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
            self.write_old_reports()
            command = ["env", "--default-signal", "kubeloop", "run", "pipe", *FILE_REPORTS]
            with subprocess.Popen(command, cwd=self.root, env=self.home.environment) as process, \
                    open(self.root / "pipe", "w"):  # opens when kubeloop has begun to read
                process.send_signal(number)
                self.assertEqual(process.wait(60), -number)
            self.assert_run_has_failed("interrupted")

    def test_the_reports_are_written_although_the_reader_of_stdout_stops(self):
        self.write("web.yaml", pod("sleep", "1d"))
        self.home.run("sh", "-c", "kubeloop run web.yaml --report=text --report=json=out.json | true")
        self.assertEqual(json.loads(self.report("json"))["scenarios"][0]["verdict"], "passed")

    def test_a_sweep_writes_every_format(self):
        self.write("s.yaml", scenario({"assert": {"object": "pod/default/none", "condition": "Ready"}}))
        self.told("run", "s.yaml", "--seeds=2", *FILE_REPORTS, code=4)
        for name in FORMATS:
            self.assertIn("pod/default/none", self.report(name), name)

    def test_whatif_and_sched_diff_report_an_error(self):
        for words, key, value in ((["whatif", "none.yaml", "--add-nodes=1"], "works", False),
                                  (["sched", "diff", "none.yaml", "--scheduler-config=c.yaml"], "differs", True)):
            self.write_old_reports()
            self.told(*words, *FILE_REPORTS[:3], "--report=text=out.text", code=1)
            for name in (*FORMATS[:3], "text"):
                self.assertIn("none.yaml", self.report(name))
            self.assertIs(json.loads(self.report("json"))[key], value)
            self.assertEqual(ElementTree.fromstring(self.report("junit")).get("errors"), "1")

    def test_help_completion_and_parser_know_the_same_formats(self):
        pages = re.split(r"(?m)^#+ kubeloop ", self.home.kubeloop("help", "--markdown"))
        rows = {page.partition("\n")[0]: row[1] for page in pages if (row := re.search(r"`--report FORMAT=FILE` (.*)", page))}
        self.assertGreaterEqual(len(rows), 6)
        for command, text in rows.items():
            offered = self.home.kubeloop("__complete", *command.split(), "--report", "").split()
            self.assertEqual(sorted(re.findall(r"(\w+=)FILE", text)), [word for word in offered if "=" in word])
            refusal = self.told(*command.split(), "--report=pdf=a", code=2)
            self.assertEqual([word for word in offered if word not in text or word not in refusal], [])


class PlantedValues(Case):
    def assert_nothing_shown(self, *words, code, marks=(MARK,)):
        outputs = {"story": self.told("run", *words, "-vv", "--report=text", code=code),
                   "terminal": self.told("run", *words, *ALL_REPORTS, code=code)}
        outputs |= {name: self.report(name) for name in FORMATS}
        encoded = [base64.b64encode(value.encode()).decode()[:16] for value in PLANTED]
        for name, text in outputs.items():
            for mark in (*marks, *encoded):
                self.assertEqual(re.findall(f".{{0,80}}{re.escape(mark)}.{{0,20}}", text)[:1] if mark in text else [], [], name)
        json.loads(outputs["sarif"])
        json.loads(outputs["json"])
        json.loads(re.search(r'id="data">(.*?)</script>', outputs["html"])[1])
        ElementTree.fromstring(outputs["junit"])
        return outputs

    def test_values_of_secrets_that_other_objects_repeat(self):
        values = {f"V{number}": value for number, value in enumerate(PLANTED)}
        secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "db"},
                  "data": {key: base64.b64encode(value.encode()).decode() for key, value in values.items()}}
        env = [{"name": key, "value": value} for key, value in values.items()]
        settings = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "settings"}, "data": values | {"key": PLANTED[0]}}
        for script, code in (("sleep 1d", 0), ('echo "error $V1 $V2"; exit 1', 4)):
            self.write("a.yaml", {"kind": "List", "apiVersion": "v1", "items": [secret, settings, pod("sh", "-c", script, env=env)]})
            self.assertIn("(hidden)", self.assert_nothing_shown("a.yaml", code=code)["html"])

    def test_mistakes_in_secrets(self):
        for text, code in ((f"data: {{a: {MARK}!}}", 4), ("stringData: {a: 4711, b: 80417356}", 4),
                           (f"stringData: {MARK}-plain", 4), (f"stringData:\n  a: !{MARK}", 0),
                           (f"stringData:\n  a: *{MARK}-plain", 1), (f"stringData:\n  a: !!int {MARK}-plain", 1)):
            with self.subTest(text):
                self.write("a.yaml", SECRET + text)
                self.assert_nothing_shown("a.yaml", code=code, marks=(MARK, '"4711', "is 4711", "80417356"))

    def test_a_literal_in_a_command(self):
        commands = ["true", "secret", "--from-literal", f"a={MARK} one"], ["sh", "-c", f": secret --from-literal=a='{MARK} two'"]
        document = scenario(*({"exec": {"command": command, "within": "60s"}} for command in commands))
        document["spec"]["times"] = ["real"]
        self.write("s.yaml", document)
        self.assert_nothing_shown("s.yaml", code=0)

    def test_secrets_in_a_scenario(self):
        secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "db"}, "stringData": {"a": PLANTED[0]}}
        wrong = {"assert": {"object": "secret/default/db", "matches": {"data": {"a": "WnE3eC1vdGhlcg=="}}}}
        for steps, code in (([{"apply": secret}, wrong], 4), ([{"apply": secret | {"tipe": "Opaque"}}], 1)):
            self.write("s.yaml", scenario(*steps))
            self.assert_nothing_shown("s.yaml", code=code, marks=(MARK, "WnE3eC1vdGhlcg"))

    @needs_helm
    def test_values_of_a_chart(self):
        self.write("values.yaml", {"file": {f"v{number}": value for number, value in enumerate(PLANTED)}})
        words = ["chart", "-f", "values.yaml", "--set", f"a={MARK}-one,b={MARK}-two\\,more", "--set=pin=Zq7"]
        text = json.dumps(pod("sh", "-c", "SCRIPT", env=[{"name": "V", "value": "VALUE"}])).replace('"VALUE"', "{{ %s }}")
        for value, script, code in (("concat (values .Values.file) (list .Values.a .Values.b) | join \" \" | toJson", "sleep 1d", 0),
                                    (".Values.b | toJson", "echo error $V; exit 1", 4), (".Values.file | toJson", "true", 4),
                                    ("fail (print .Values.a .Values.file.v1)", "true", 1)):
            with self.subTest(value):
                self.write_chart(text.replace("SCRIPT", script) % value)
                outputs = self.assert_nothing_shown(*words, code=code, marks=("Zq7x", "=Zq7"))
                self.assertTrue(code == 1 or "pin=(hidden)" in outputs["junit"])

    def test_names_and_ordinary_words_stay(self):
        secret = SECRET + "stringData: {a: inventory, b: warning, c: default, d: busybox, f: 1024Mi, e: '2026-01-01T00:00:00Z'}\n---\n"
        self.write("a.yaml", secret + json.dumps(pod("false", resources={"limits": {"memory": "1024Mi"}}) | {"metadata": {"name": "inventory-db"}}))
        told = self.told("run", "a.yaml", "--report=text", "--report=github", "--report=html=out.html", code=4)
        self.assertIn("Pod inventory-db", told)
        self.assertNotIn("(hidden)", told)
        self.assertIn("2026-01-01T00:00:00Z", self.report("html"))
        self.assertIn("1024Mi", self.report("html"))


class WorkflowCommands(Case):
    def commands_in(self, text):
        return [line.strip().partition(" ")[0] for line in text.splitlines() if re.search(r"^\s*::|##\[|##vso\[", line)]

    def test_only_our_own_annotations_are_commands(self):
        self.write("a.yaml", pod("sh", "-c", "echo 'error: " + "::notice::forged " * 12 + "##[warning]old'; exit 1"))
        told = self.told("run", "a.yaml", *ALL_REPORTS, code=4)
        self.assertIn("\\::notice::forged", told)
        self.assertEqual(self.commands_in(told), ["::error"])
        as_json = self.home.kubeloop("run", "a.yaml", "-o", "json", code=4)
        self.assertEqual(self.commands_in(as_json), [])
        self.assertIn("##[warning]old", json.dumps(json.loads(as_json)))

    def test_an_error_that_quotes_a_name(self):
        told = self.told("whatif", DUMP, "--remove-node", "a\n::notice::forged", code=1)
        self.assertIn("::notice::forged", told)
        self.assertEqual(self.commands_in(told), [])


if __name__ == "__main__":
    suite.main()
