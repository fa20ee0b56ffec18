"""What `kubeloop run` takes: files as kubectl reads them, Helm charts and kustomizations. KUBELOOP names the program.

With --record, real Helm installs the generated charts on a running cluster, and its verdicts are written down.
"""
import concurrent.futures
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

from generated_charts import pod_spec, versions, write_chart

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path += [str(TESTS / "released"), str(TESTS / "tools")]
import suite  # noqa: E402
from home import Home  # noqa: E402

VERDICTS = TESTS / "golden/helm-verdicts.json"
SETTINGS = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: settings\n"
needs_helm = unittest.skipUnless(shutil.which("helm"), "helm is not in PATH")


def home_in(directory):
    root = pathlib.Path(directory)
    (root / "bin").symlink_to(pathlib.Path(os.environ["KUBELOOP"]).parent)
    return Home(root)


def write_versions(home, seed):
    paths = [home.root / f"{seed}-{version}" for version in "12"]
    for path, objects in zip(paths, versions(seed), strict=True):
        write_chart(path, objects)
    return paths


class Inputs(unittest.TestCase):
    def setUp(self):
        self.home = home_in(self.enterContext(tempfile.TemporaryDirectory()))

    def write(self, name, text):
        (self.home.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.home.root / name).write_text(text if isinstance(text, str) else json.dumps(text))

    def told(self, *words, code=0):
        return " ".join(self.home.kubeloop("run", *words, code=code, with_stderr=True).split())

    def test_what_kubectl_reads_runs_with_a_warning_and_can_be_saved(self):
        self.write("a.yaml", SETTINGS + "data: {a: b, a: c}")
        self.write("empty.yaml", "# kind: Ingress")
        self.write("kustomization.yaml", "resources: [a.yaml]")
        told = self.told("a.yaml", "empty.yaml", "kustomization.yaml", "--save", "saved.yaml")
        self.assertEqual(told.count('key "a" already set'), 1)
        self.assertIn("field: a.yaml:5: this line", told)
        self.told("saved.yaml")

    def test_two_versions_that_are_applied_at_once_leave_the_first_out(self):
        for replicas, name in enumerate(("a.json", "b.json"), 1):
            self.write(name, {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": {
                "replicas": replicas, "selector": {"matchLabels": {"app": "web"}},
                "template": {"metadata": {"labels": {"app": "web"}}, "spec": pod_spec(None, None)}}})
        self.assertRegex(self.told("a.json", "b.json", code=4), "the one in b.json replaces it.*for an update, use OLD --then NEW")
        self.assertNotIn("replaces it", self.told("a.json", "--then", "b.json"))

    def test_problems_of_a_file_reach_the_reports_of_a_pull_request(self):
        for text, code, level, line in ((SETTINGS * 2, 4, "warning", 5), (SETTINGS + "data: a: b", 1, "error", 5),
                                        (SETTINGS.replace("kind", "Kind"), 1, "error", 1)):
            self.write("a.yaml", text)
            told = self.told("a.yaml", "--fail-on-warnings", "--report=github", "--report=sarif=out", code=code)
            self.assertIn(f"::{level} file=a.yaml,line={line},title=yaml-syntax::", told)
            self.assertEqual(self.home.read("out")["runs"][0]["results"][0]["level"], level)

    def test_the_warnings_of_one_file_can_be_ignored(self):
        self.write(".kubeloop.yaml", "ignore: [{rule: yaml-syntax, kind: File, name: a.yaml, reason: generated}]")
        for name, code in (("a.yaml", 0), ("b.yaml", 4)):
            self.write(name, SETTINGS * 2)
            self.told(name, "--fail-on-warnings", code=code)

    def test_what_kubectl_rejects_gets_its_line_and_advice(self):
        for rest in ("  namespace: 7", "  finalizers: [a, :80]"):
            self.write("a.yaml", SETTINGS + rest)
            self.assertRegex(self.told("a.yaml", code=1), r"^kubeloop: a.yaml:5:\d+: .*in quotes$")

    def test_an_object_too_large_to_annotate_loses_a_key_in_its_next_version(self):
        large = SETTINGS + f"data:\n  large: {'x' * 300_000}\n"
        spec = pod_spec(None, None)
        spec["containers"][0]["env"] = [{"name": "A", "valueFrom": {"configMapKeyRef": {"name": "settings", "key": "a"}}}]
        self.write("1.yaml", large + "  a: b")
        self.write("2.yaml", f"{large}---\n" + json.dumps({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "a"}, "spec": spec}))
        self.assertIn("this object is too large for `kubectl apply` field: 1.yaml:1:", self.told("1.yaml"))
        self.assertIn("missing-key", self.told("1.yaml", "--then", "2.yaml", "-o", "json", code=4))

    def test_a_cron_job_is_tried_when_its_service_is_ready(self):
        web, service = next(versions(0))[:2]
        web["spec"]["template"]["spec"] = pod_spec(None, None)
        web["spec"]["template"]["spec"]["containers"][0]["readinessProbe"] = {"tcpSocket": {"port": 80}, "initialDelaySeconds": 30}
        for host, code in (("web", 0), ("wob", 4)):
            job = {"spec": {"backoffLimit": 0, "template": {"spec": pod_spec(None, f"curl -sf {host}", restartPolicy="Never")}}}
            cron = {"apiVersion": "batch/v1", "kind": "CronJob", "metadata": {"name": "warm"},
                    "spec": {"schedule": "0 3 * * *", "jobTemplate": job}}
            self.write("all.json", {"apiVersion": "v1", "kind": "List", "items": [cron, web, service]})
            self.told("all.json", code=code)

    @unittest.skipUnless(shutil.which("kubectl"), "kubectl is not in PATH")
    def test_a_kustomization_is_rendered(self):
        self.write("prod/a.yaml", SETTINGS)
        self.write("prod/kustomization.yaml", "resources: [a.yaml]\nnamePrefix: prod-")
        self.assertIn("prod-settings", self.told("prod"))
        self.write("prod/kustomization.yaml", "resources: [b.yaml]")
        self.assertRegex(self.told("prod", code=1), "`kubectl kustomize` has failed: .*b.yaml")

    @needs_helm
    def test_a_chart_gets_its_values_and_knows_its_cluster(self):
        write_chart(self.home.root / "chart", [])
        parts = ".Release.Name .Release.Namespace .Release.IsUpgrade .Values.a .Values.b .Capabilities.KubeVersion.Minor"
        name = "{{ list " + parts + ' (.Capabilities.APIVersions.Has "apps/v1/Deployment") | join "-" }}'
        self.write("chart/templates/a.yaml", SETTINGS.replace("settings", name))
        self.write("prod.yaml", "a: file")
        told = self.told("chart", "-f", "prod.yaml", "--set", "b=flag", "-n", "prod", "--release-name", "mine", "--then", "chart")
        self.assertRegex(told, "mine-prod-false-file-flag-35-true.*mine-prod-true-file-flag-35-true")
        self.assertRegex(self.told("chart", "--set", "a=NO_NAME", code=4), r"field: chart/templates/a.yaml:\d+: metadata.name")
        self.home.environment["PATH"] = "/nonexistent"
        self.assertIn("helm is not in PATH", self.told("chart", code=1))

    @needs_helm
    def test_a_saved_upgrade_still_removes_what_the_chart_has_dropped(self):
        pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "a"}, "spec": pod_spec("settings", None)}
        write_chart(self.home.root / "1", [{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "settings"}}])
        write_chart(self.home.root / "2", [pod])
        for words in (["1", "--then", "2", "--save", "saved.yaml"], ["saved.yaml"]):
            self.assertIn("no ConfigMap settings", self.told(*words, code=4))

    @needs_helm
    def test_generated_charts_get_the_verdicts_of_helm(self):
        for seed, helms in suite.sample_of(list(enumerate(json.loads(VERDICTS.read_text())["verdicts"])), 20):
            with self.subTest(seed=seed):
                first, second = write_versions(self.home, seed)
                self.told(first, "--report=diagnosis", code=4 if helms == "install fails" else 0)
                if helms != "install fails":
                    self.told(first, "--then", second, "--report=diagnosis", code=0 if helms == "ready" else 4)


def helms_verdict(home, seed):
    for verb, path in zip(("install", "upgrade"), write_versions(home, seed), strict=True):
        words = ["helm", verb, "shop", path, f"--namespace=case-{seed}", "--create-namespace", "--wait", "--timeout=45s"]
        ended = subprocess.run(words, env=home.environment, capture_output=True, text=True, check=False)
        if ended.returncode != 0:
            print(seed, " ".join(ended.stderr.split()), flush=True)
            return f"{verb} fails"
    return "ready"


def record():
    with tempfile.TemporaryDirectory() as directory, concurrent.futures.ThreadPoolExecutor(10) as pool:
        home = home_in(directory)
        home.create_cluster("judge")
        try:
            verdicts = list(pool.map(lambda seed: helms_verdict(home, seed), range(100)))
        finally:
            home.kubeloop("down", "--name", "judge")
        VERDICTS.write_text(json.dumps({"helm": home.run("helm", "version", "--short").strip(), "verdicts": verdicts}) + "\n")


if __name__ == "__main__":
    record() if "--record" in sys.argv else suite.main()
