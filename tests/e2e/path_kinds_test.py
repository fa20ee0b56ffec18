"""What `run`, `lint`, `check` and `whatif --apply` take a path for. KUBELOOP names the program."""
import json
import os
import pathlib
import shutil
import sys
import tempfile
import unittest

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path += [str(TESTS / "released"), str(TESTS / "tools")]
import suite  # noqa: E402
from home import Home  # noqa: E402

CHART = "apiVersion: v2\nname: shop\nversion: 1.0.0\n"
PIPELINE = "trigger: [main]\nsteps:\n- script: kubectl apply -k .\n"
COUNT_NODES = {"assert": {"objects": "nodes", "count": 3}}
TOUCH = {"exec": {"command": ["touch", "ran"], "within": "60s"}}
needs_renderers = unittest.skipUnless(shutil.which("helm") and shutil.which("kubectl"), "helm or kubectl is not in PATH")


def pod(image="nginx:1.27"):
    return json.dumps({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"},
                       "spec": {"containers": [{"name": "web", "image": image}]}})


def scenario(*steps, **spec):
    return json.dumps({"apiVersion": "kubeloop.dev/v1", "kind": "Scenario", "metadata": {"name": "smoke"},
                       "spec": {"times": ["real" if TOUCH in steps else "virtual"], "steps": [*steps, COUNT_NODES], **spec}})


BROKEN = pod("nginx:1.277")
APPLICATIONS = {"chart": {"Chart.yaml": CHART, "templates/web.yaml": BROKEN, "values.yaml": "steps: [a]"},
                "overlay": {"kustomization.yaml": "resources: [web.yaml]", "web.yaml": BROKEN},
                "plain": {"web.yaml": BROKEN}}


class PathKinds(unittest.TestCase):
    def setUp(self):
        self.home = Home(pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())))
        (self.home.root / "bin").symlink_to(pathlib.Path(os.environ["KUBELOOP"]).parent)

    def write(self, directory, files):
        for name, text in files.items():
            (self.home.root / directory / name).parent.mkdir(parents=True, exist_ok=True)
            (self.home.root / directory / name).write_text(text)

    def told(self, command, code=0):
        return " ".join(self.home.run("bash", "-c", command, code=code, with_stderr=True).split())

    @needs_renderers
    def test_a_scenario_or_a_pipeline_hides_no_application_and_does_not_run(self):
        for name, files in APPLICATIONS.items():
            self.write(name, {**files, "tests/smoke.yaml": scenario(TOUCH).replace('"ran"', f'"{self.home.root}/ran"'),
                              "azure-pipelines.yml": PIPELINE})
            self.assertRegex(self.told(f"kubeloop run {name}", code=4), f"not ready: Pod web.*note: .*{name}/tests/smoke.yaml")
            self.assertIn(f"`kubeloop run {name}`", self.told(f"kubeloop lint {name} --allow-host-access"))
        self.assertFalse((self.home.root / "ran").exists())

    @needs_renderers
    def test_a_marker_file_stands_for_its_directory(self):
        for name, marker in (("chart", "Chart.yaml"), ("overlay", "kustomization.yaml")):
            self.write(name, APPLICATIONS[name])
            self.assertIn("not ready: Pod web", self.told(f"cd {name}; kubeloop run {marker}", code=4))
        self.write("chart", {"kustomization.yaml": "resources: []"})
        self.assertIn("chart/kustomization.yaml is left out", self.told("kubeloop run chart", code=4))

    def test_only_the_exact_name_without_an_object_is_a_marker(self):
        settings = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: chart}\n"
        for number, name in enumerate(("chart.yaml", "Chart.yaml", "kustomization.yaml", "kustomization.yaml.bak")):
            self.write(f"plain-{number}", {name: settings, "web.yaml": pod()})
            self.assertIn("Pod web is Running", self.told(f"kubeloop run ./plain-{number}", code=4 if name.endswith(".bak") else 0))
        for name, text, proper in (("Kustomization.yaml", "resources: []", "kustomization.yaml"), ("Chart.yml", CHART, "Chart.yaml")):
            self.write(f"for-{proper}", {name: text, "web.yaml": pod()})
            self.assertIn(f"must be named {proper}", self.told(f"kubeloop run for-{proper}", code=1))

    def test_files_of_other_tools_are_left_out_but_broken_manifests_are_not(self):
        self.write("app", {"web.yaml": pod(), "cloudbuild.yaml": PIPELINE, "package.json": '{"name": "shop"}'})
        told = self.told("kubeloop run app --save saved.yaml && kubeloop run saved.yaml")
        self.assertRegex(told, "app/cloudbuild.yaml is left out.*app/package.json is left out")
        for text in ("apiVersion:v1\nkind:Pod", "- apiVersion: v1", "metadata: {name: a}", "Kind: Pod", "a: b: c"):
            self.write("app", {"broken.yaml": text})
            self.assertIn("app/broken.yaml", self.told("kubeloop run app", code=1))

    def test_a_link_to_a_directory_is_not_left_out_in_silence(self):
        self.write("app", {"web.yaml": pod()})
        self.write("other", {"web.yaml": pod()})
        self.assertIn("app/linked was not read", self.told("ln -s ../other app/linked && kubeloop run app", code=4))

    def test_the_kind_scenario_of_another_project_is_a_manifest(self):
        self.write(".", {"theirs.yaml": scenario().replace("kubeloop.dev", "chaos.example.com"),
                         "typo.yaml": scenario().replace("kubeloop.dev", "kubelop.dev")})
        self.assertIn("has Kubernetes manifests", self.told("kubeloop lint theirs.yaml", code=1))
        self.assertIn("apiVersion must be kubeloop.dev/v1", self.told("kubeloop run typo.yaml", code=1))

    def test_manifests_that_scenarios_use_belong_to_them(self):
        self.write("suite", {"a.yaml": scenario({"apply": {"file": "${size}.yaml"}}, matrix={"size": ["small"]}),
                             "b/b.yaml": scenario({"apply": {"file": "../objects/"}}),
                             "small.yaml": pod(), "objects/web.yaml": pod(), "cluster.yaml": "nodes: 2"})
        self.assertNotIn("warning", self.told("kubeloop run suite"))
        self.write("suite", {"web.json": BROKEN, "shop/Chart.yaml": CHART})
        self.assertRegex(self.told("kubeloop run suite", code=2), r"do not check: suite/shop, suite/web.json .*--exclude")
        self.assertIn("2 passed", self.told("kubeloop run suite/a.yaml suite/b/b.yaml"))
        self.assertIn("suite/shop, suite/web.json", self.told("kubeloop lint suite"))

    def test_a_scenario_does_not_take_over_the_check_of_a_repository(self):
        self.write("shop", {".git/HEAD": "", "deploy/web.yaml": BROKEN, "tests/own.yaml": pod().replace("web", "own"),
                            "tests/s.yaml": scenario({"apply": {"file": ["../deploy", "own.yaml"]}})})
        self.assertIn("do not check: shop/deploy/web.yaml ", self.told("kubeloop run shop", code=2))
        self.assertIn("passed", self.told("kubeloop run shop/tests"))
        self.assertIn("nginx:1.277", self.told("kubeloop run shop --exclude shop/tests", code=4))

    def test_a_scenario_below_manifests_or_in_a_chart_starts_no_program(self):
        self.write("app", {"web.yaml": pod(), "tests/s.yaml": scenario({"apply": {"file": "../web.yaml"}}, TOUCH)})
        self.write("charts", {"shop/Chart.yaml": CHART, "shop/s.yaml": scenario({"apply": {"file": "."}}, TOUCH)})
        self.assertIn("exec starts a program on this machine", self.told("kubeloop run app", code=1))
        self.assertIn("do not check: charts/shop", self.told("kubeloop run charts", code=2))
        self.assertIn("Pod web is Running", self.told("kubeloop run app -n default"))

    def test_the_wrong_command_names_the_right_one(self):
        for name, files in APPLICATIONS.items():
            self.write(name, files)
        self.write(".", {"two.yaml": f"{pod()}\n---\n{pod()}", "s.yaml": scenario(), "cluster.yaml": "nodes: 2", "ci.yaml": PIPELINE,
                         "checks.yaml": "{apiVersion: kubeloop.dev/v1, kind: Checks}"})
        whatif = "whatif dump.json --apply"
        for command, path, advice, code in [
                *((command, path, f"kubeloop run {path}", 1) for command in ("lint", "check")
                  for path in ("two.yaml", "plain/web.yaml", "chart/Chart.yaml")),
                *((command, path, f"kubeloop run {path}", code) for command, code in (("lint", 2), ("check", 1))
                  for path in APPLICATIONS),
                ("run", "checks.yaml", "kubeloop check checks.yaml", 1), ("run", "cluster.yaml", "--cluster-config cluster.yaml", 1),
                ("run", "ci.yaml", "neither a manifest nor a scenario", 1), (whatif, "s.yaml", "kubeloop run s.yaml", 1),
                (whatif, "chart", "helm template RELEASE chart |", 1), (whatif, "overlay", "kubectl kustomize overlay |", 1)]:
            with self.subTest(f"{command} {path}"):
                self.assertIn(advice, self.told(f"kubeloop {command} {path}", code=code))

    def test_lint_takes_a_project_file(self):
        self.write(".", {".kubeloop.yaml": "images: [shop]\ncluster: {nodes: 2}"})
        self.told("kubeloop lint .kubeloop.yaml")
        self.write(".", {".kubeloop.yaml": "\nimage: [shop]"})
        self.assertRegex(self.told("kubeloop lint .kubeloop.yaml", code=1), r"\.kubeloop.yaml:2:1: .*images")

    @needs_renderers
    def test_values_come_through_any_pipe_and_reach_each_version(self):
        self.write("shop", {"Chart.yaml": CHART, "templates/web.yaml": pod("{{ .Values.image }}"), "values.yaml": "image: nginx"})
        self.write(".", {"prod.yaml": "image: nginx:1.277", "other.yaml": "a: b"})
        for command in ("cat prod.yaml | kubeloop run ./shop -f -", "kubeloop run ./shop -f /dev/stdin < prod.yaml",
                        "cat prod.yaml | kubeloop run ./shop --values=other.yaml,-",
                        "kubeloop run ./shop -f <(cat prod.yaml) --then ./shop"):
            self.assertIn("1.277 cannot be pulled", self.told(command, code=4))
        self.assertIn("no values came", self.told("true | kubeloop run ./shop -f -"))
        self.assertIn("not both", self.told("cat shop/templates/* | kubeloop run ./shop --values - --then /dev/stdin", code=1))


if __name__ == "__main__":
    suite.main()
