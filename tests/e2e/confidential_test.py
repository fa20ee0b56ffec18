"""Plants a different password on each route by which a value can enter, and finds none in any output.

The runs fail in the ways that quote values: in a container's log, and in errors of the API server, Helm and Kustomize.
KUBELOOP names the program.
"""
import base64
import hashlib
import io
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tarfile
import tempfile
import unittest
import urllib.parse

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path += [str(TESTS / "released"), str(TESTS / "tools")]
import suite  # noqa: E402
from home import Home  # noqa: E402
from value_routes import CARRIERS, OTHERS  # noqa: E402

needs_helm = unittest.skipUnless(shutil.which("helm"), "helm is not in PATH")
needs_kubectl = unittest.skipUnless(shutil.which("kubectl"), "kubectl is not in PATH")
DUMP = TESTS.parent / "docs/examples/regression/dump.yaml"
DIAGRAMS = {"mermaid", "svg"}  # of a single application only
CHART = "apiVersion: v2\nname: {}\nversion: 1.0.0\n"
# With the value `how`, it quotes all values in the log of its pod, in a label that is rejected, or in Helm's error.
TELLTALE = """{{- $all := toJson (omit .Values "how") }}
{{- if eq .Values.how "fail" }}{{ fail $all }}{{ end }}
apiVersion: v1
kind: Pod
metadata:
  name: web
  labels: {all: {{ eq .Values.how "label" | ternary $all "none" | quote }} }
spec:
  containers:
  - name: main
    image: busybox:1.37
    command: [sh, -c, 'echo "error $ALL"; exit 1']
    env: [{name: ALL, value: {{ quote $all }} }]
"""


def encoded(text):
    return base64.b64encode(text.encode()).decode()


def spellings(password):
    """It is alphanumeric, so that only Base64 changes it. A cut value is found by its beginning."""
    return [password[:8], *(encoded(" " * shift + password)[4:12] for shift in range(3))]


def thing(version, kind, name, **rest):
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name, "namespace": "default"}, **rest}


def secret(name, **rest):
    return thing("v1", "Secret", name, **rest)


def telltale_pod(*values):
    container = {"name": "main", "image": "busybox:1.37", "command": ["sh", "-c", 'echo "error $ALL"; exit 1'],
                 "env": [{"name": "ALL", "value": " ".join(values)}]}
    return thing("v1", "Pod", "web", spec={"containers": [container]})


def scenario(steps, **spec):
    return {"apiVersion": "kubeloop.dev/v1", "kind": "Scenario", "metadata": {"name": "s"},
            "spec": {"times": ["virtual"], "cluster": {"nodes": 1}, "steps": steps, **spec}}


class Case(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.root / "bin").symlink_to(pathlib.Path(os.environ["KUBELOOP"]).resolve().parent)
        self.home = Home(self.root)
        self.work, self.out = self.root / "work", self.root / "out"
        (self.work / ".git").mkdir(parents=True)
        self.passwords = {}
        self.maxDiff = None

    def plant(self, route):
        """`route` is a class and a name of value_routes.py, perhaps with more words, or else describes a file."""
        self.passwords[route] = "Q" + hashlib.sha256(route.encode()).hexdigest()[:13]
        return self.passwords[route]

    def write(self, name, *documents):
        (self.work / name).parent.mkdir(parents=True, exist_ok=True)
        (self.work / name).write_text("\n---\n".join(d if isinstance(d, str) else json.dumps(d) for d in documents))

    def write_chart(self, directory, values):
        self.write(f"{directory}/Chart.yaml", CHART.format("web"))
        self.write(f"{directory}/templates/pod.yaml", TELLTALE)
        self.write(f"{directory}/values.yaml", {"how": "log"} | values)

    def run_program(self, *words, stdin=""):
        return subprocess.run([self.root / "bin/kubeloop", *map(str, words)], env=self.home.environment, cwd=self.work,
                              input=stdin, capture_output=True, encoding="utf-8", timeout=120, check=False)

    def all_reports(self, *command, without=frozenset()):
        formats = self.run_program("__complete", *command, "--report", "").stdout.split()
        formats = [word for word in formats if re.fullmatch(r"[a-z]+=?", word) and word.strip("=") not in without]
        self.assertIn("html=", formats)
        return [f"--report={word}{self.out / word[:-1]}" if "=" in word else f"--report={word}" for word in formats]

    def assert_hidden(self, *words, code, stdin="", quotes=True):
        """Returns the terminal's text, and each file that the command has written to self.out."""
        shutil.rmtree(self.out, ignore_errors=True)
        self.out.mkdir()
        ended = self.run_program(*words, stdin=stdin)
        outputs = {"terminal": ended.stdout + ended.stderr}
        outputs |= {path.name: path.read_text() for path in self.out.rglob("*") if path.is_file()}
        self.assertEqual(ended.returncode, code, outputs["terminal"])
        joined = {name: re.sub(r"\s|\\n|&#10;|%0A", "", text) for name, text in outputs.items()}
        leaks = {route: [name for name, text in joined.items() if any(form in text for form in spellings(password))]
                 for route, password in self.passwords.items()}
        with self.subTest(words[:2]):
            self.assertEqual([f"{route}: {' '.join(names)}" for route, names in leaks.items() if names], [])
            if quotes:
                self.assertTrue(any("(hidden)" in text for text in outputs.values()), outputs["terminal"])
        if "sarif" in outputs:
            self.assert_paths_exist(outputs["sarif"])
        return outputs

    def assert_paths_exist(self, sarif):
        json.loads(sarif)
        for uri in re.findall(r'"uri": "(.*)"', sarif):
            self.assertTrue((self.work / urllib.parse.unquote(uri).removeprefix("file://")).exists(), uri)


class Routes(Case):
    def free_fields(self, schema):
        """The names of the fields that can hold a text of the user's choice."""
        if isinstance(schema, list):
            return {name for inner in schema for name in self.free_fields(inner)}
        if not isinstance(schema, dict):
            return set()
        own = {name for name, field in schema.get("properties", {}).items() if not isinstance(field, dict) or not (
            field.get("type") in ("integer", "boolean", "number") or "enum" in field or "const" in field)}
        return own | self.free_fields(list(schema.values()))

    def test_each_option_and_field_is_classed(self):
        manual = self.run_program("help", "--markdown").stdout
        schemas = [json.loads(self.run_program("lint", "--schema", name).stdout)
                   for name in ("scenario", "project", "checks", "cluster")]
        readers = [TESTS.parent / f"features/manifests/find/{name}.cpp" for name in ("argo_cd", "flux", "application_sets")]
        found = {"option": set(re.findall(r"(?m)^\| `(?:-\w, )?(--[\w-]+) [^`]", manual)),
                 "field": self.free_fields(schemas),
                 "deployer": {name for path in readers for name in re.findall(r'"([a-z][A-Za-z]+)"', path.read_text())}}
        for table, names in found.items():
            carriers = set(CARRIERS[table].split())
            self.assertEqual(names - carriers - set(OTHERS[table].split()), set(), f"class each {table} in value_routes.py")
            self.assertEqual(carriers - names, set(), f"no such {table}")

    def test_each_carrier_gets_a_password(self):
        planted = set(re.findall(r"""plant\(["'](\w+) ([\w-]+)""", pathlib.Path(__file__).read_text()))
        self.assertEqual({(table, name) for table, names in CARRIERS.items() for name in names.split()} - planted, set())


@needs_helm
class Charts(Case):
    def write_packed_subchart(self):
        files = {"Chart.yaml": CHART.format("packed"), "values.yaml": f"a: {self.plant('chart archive')}"}
        with tarfile.open(self.work / "chart/charts/packed-1.0.0.tgz", "w:gz") as archive:
            for name, text in files.items():
                entry = tarfile.TarInfo(f"packed/{name}")
                entry.size = len(text)
                archive.addfile(entry, io.BytesIO(text.encode()))

    def test_values_and_parameters(self):
        self.write_chart("chart", {"own": self.plant("chart values.yaml")})
        self.write("chart/charts/sub/Chart.yaml", CHART.format("sub"))
        self.write("chart/charts/sub/values.yaml", {"a": self.plant("chart subchart")})
        self.write_packed_subchart()
        self.write("a.yaml", {"key": self.plant("option --values")})
        self.write("b.yaml", {"b": self.plant("option --helm-option --values=")})
        self.write("c.yaml", {"c": self.plant("option --helm-option -f")})
        self.write("d.txt", self.plant("option --helm-option --set-file"))
        options = ["--values=b.yaml", "-f", "c.yaml", "--set-file=d=d.txt",
                   f"--set-string=e={self.plant('option --helm-option --set-string')}",
                   "--set-literal", f"f={self.plant('option --helm-option --set-literal')}",
                   f'--set-json=g={{"a":["{self.plant("option --helm-option --set-json")}"]}}',
                   f"--password={self.plant('option --helm-option --password=')}",
                   "--kube-token", self.plant("option --helm-option --kube-token")]
        words = ["run", "chart", "-f", "a.yaml", "-f", "-", *(f"--helm-option={option}" for option in options),
                 f"--set=h={self.plant('option --set')},i={{{self.plant('option --set list')},b}}"]
        piped = f"j: {self.plant('option --values piped')}"
        for how, code in (("log", 4), ("label", 4), ("fail", 1)):
            self.assert_hidden(*words, f"--set=how={how}", "-vv", *self.all_reports("run"), code=code, stdin=piped)

    def test_what_a_template_makes_of_a_value(self):
        self.write_chart("chart", {"a": self.plant("chart encoded") + " <&>\"'/+é", "pin": 73519046})
        self.write("chart/templates/pod.yaml", "{{- $made := print .Chart.Version (randAlphaNum 9) }}\n" + json.dumps(
            secret("made", stringData={"a": "{{ $made }}"})), json.dumps(telltale_pod("ALL")).replace('"ALL"}', (
                '{{ list $made .Values.pin (urlquery .Values.a) (html .Values.a) (toJson .Values.a) (b64enc .Values.a) '
                '(print "a" .Values.a | b64enc) (print "ab" .Values.a | b64enc) | join " " | toJson }} }')))
        outputs = self.assert_hidden("run", "chart", "-vv", *self.all_reports("run"), code=4)
        self.assertNotRegex("".join(outputs.values()), r"3519046|1\.0\.0[A-Za-z0-9]{9}")

    def test_a_later_version_and_broken_values(self):
        self.write_chart("chart", {"how": "label", "a": self.plant("option --then")})
        self.write("first.yaml", thing("v1", "ConfigMap", "first"))
        self.assert_hidden("run", "first.yaml", "--then", "chart", *self.all_reports("run"), code=4)
        self.write("chart/values.yaml", f"a: *{self.plant('chart alias')}")
        self.assert_hidden("run", "chart", *self.all_reports("run"), code=1)


@needs_helm
@needs_kubectl
class Repository(Case):
    def write_argo_cd(self):
        def application(name, **source):
            return thing("argoproj.io/v1alpha1", "Application", name, spec={
                "source": {"repoURL": "http://127.0.0.1/work.git", "path": "charts/web"} | source,
                "destination": {"namespace": "default", "name": "in-cluster"}})

        self.write("charts/web/argo.yaml", {"a": self.plant("deployer valueFiles")})
        self.write("tenants/a.json", {"password": self.plant("deployer files")})
        template = application("set-{{name}}", helm={"values": "{how: fail, a: '{{password}}'}"})
        generators = [{"list": {"elements": [{"name": "a", "password": self.plant("deployer elements")}]}},
                      {"matrix": {"generators": [{"list": {"elements": [{"name": "b"}]}},
                                                 {"git": {"files": [{"path": "tenants/*.json"}]}}]}}]
        parameters = [{"name": "b", "value": self.plant("deployer parameters")},
                      {"name": "c", "value": self.plant("deployer value") + ",x", "forceString": True}]
        patch = [{"op": "add", "path": "/stringData/b", "value": self.plant("deployer patches")}]
        self.write("cluster/argo.yaml",
                   application("a", helm={"valueFiles": ["argo.yaml"], "parameters": parameters, "valuesObject": {
                       "key": self.plant("deployer valuesObject"), "env": "staging", "part": "postgre"}}),
                   application("b", helm={"values": f"{{how: label, host: {self.plant('deployer values of Argo CD')}}}"}),
                   application("c", repoURL=f"http://me:{self.plant('deployer repoURL')}@127.0.0.1/other.git", path="x"),
                   application("d", path="apps/patched", kustomize={"patches": [
                       {"target": {"kind": "Secret"}, "patch": json.dumps(patch)}]}),
                   thing("argoproj.io/v1alpha1", "ApplicationSet", "set", spec={"generators": generators, "template": template}))
        self.write("apps/patched/kustomization.yaml", {"resources": ["all.yaml"]})
        self.write("apps/patched/all.yaml", secret("a", stringData={"a": "b"}), telltale_pod(patch[0]["value"]))

    def write_flux(self):
        own = {"kind": "GitRepository", "name": "own"}
        self.write("charts/web/flux.yaml", {"a": self.plant("deployer valuesFiles")})
        self.write("apps/filled/pod.yaml", telltale_pod("${A} ${B} ${C}"))
        release = {"interval": "1h",
                   "chart": {"spec": {"chart": "charts/web", "sourceRef": own, "valuesFiles": ["charts/web/flux.yaml"]}},
                   "values": {"userName": self.plant("deployer values of Flux")},
                   "valuesFrom": [{"kind": "ConfigMap", "name": "values"},
                                  {"kind": "ConfigMap", "name": "values", "valuesKey": "one", "targetPath": "c"}]}
        remote = {"interval": "1h", "chart": {"spec": {"chart": "db", "sourceRef": {"kind": "HelmRepository", "name": "remote"}}}}
        filled = {"interval": "1h", "prune": False, "path": "apps/filled", "sourceRef": own, "postBuild": {
            "substitute": {"A": self.plant("deployer substitute")},
            "substituteFrom": [{"kind": "ConfigMap", "name": "variables"}, {"kind": "Secret", "name": "variables"}]}}
        self.write("cluster/flux.yaml",
                   thing("source.toolkit.fluxcd.io/v1", "GitRepository", "own", spec={"url": "http://127.0.0.1/work.git"}),
                   thing("source.toolkit.fluxcd.io/v1", "HelmRepository", "remote",
                         spec={"url": f"http://me:{self.plant('deployer url')}@127.0.0.1/charts"}),
                   thing("v1", "ConfigMap", "values", data={"values.yaml": f"b: {self.plant('deployer valuesFrom')}",
                                                            "one": self.plant("deployer targetPath")}),
                   thing("v1", "ConfigMap", "variables", data={"B": self.plant("deployer substituteFrom")}),
                   secret("variables", data={"C": encoded(self.plant("deployer data"))}),
                   thing("helm.toolkit.fluxcd.io/v2", "HelmRelease", "web", spec=release),
                   thing("helm.toolkit.fluxcd.io/v2", "HelmRelease", "db", spec=remote),
                   thing("kustomize.toolkit.fluxcd.io/v1", "Kustomization", "filled", spec=filled))

    def write_kustomizations(self):
        self.write("apps/literal/kustomization.yaml", {"resources": ["base"]})
        self.write("apps/literal/base/kustomization.yaml",
                   {"secretGenerator": [{"name": "a", "literals": [f"PASSWORD:{self.plant('generator literals')}"]}]})
        self.write("apps/env/kustomization.yaml", {"secretGenerator": [{"name": "a", "envs": ["a.env"]}]})
        self.write("apps/env/a.env", f"PASSWORD: {self.plant('generator envs')}")
        self.write("apps/file/kustomization.yaml", {"resources": ["pod.yaml"], "secretGenerator": [{"name": "a", "files": ["a"]}]})
        self.write("apps/file/a", f"user=me\npassword={self.plant('generator files')}\n")
        self.write("apps/file/pod.yaml", telltale_pod(self.passwords["generator files"]))
        self.write("apps/nameless/kustomization.yaml", {"resources": ["a.yaml"]})
        self.write("apps/nameless/a.yaml", {"apiVersion": "v1", "kind": "Secret", "stringData": {"a": self.plant("deployer stringData")}})

    def test_deployers_and_generators(self):
        self.write_chart("charts/web", {"own": self.plant("chart found")})
        self.write_argo_cd()
        self.write_flux()
        self.write_kustomizations()
        lacking = telltale_pod()
        lacking["spec"]["containers"][0]["envFrom"] = [{"secretRef": {"name": "postgresql"}}]
        self.write("envs/staging/my postgresql.yaml", lacking)
        outputs = self.assert_hidden("run", ".", "-v", *self.all_reports("run", without=DIAGRAMS), code=1)
        self.assertIn("file=envs/staging/my postgresql.yaml,line=1,", outputs["terminal"])
        self.assertIn('"envs/staging/my%20postgresql.yaml"', outputs["sarif"])
        self.assertIn('"envs/staging"', outputs["json"])
        self.assertNotRegex("".join(outputs.values()), r"/\(hidden\)|\(hidden\)sql")

    def test_a_named_kustomization(self):
        self.write_kustomizations()
        self.assert_hidden("run", "apps/literal", *self.all_reports("run"), code=1)
        self.assert_hidden("run", "apps/file", f"--kustomize-option=--env=A={self.plant('option --kustomize-option')}",
                           *self.all_reports("run"), code=4)


class Scenarios(Case):
    def secret_steps(self):
        self.write("file.yaml", {"apiVersion": "v1", "kind": "List", "items": [secret("c", stringData={"a": self.plant("field file")})]})
        self.write("a.txt", self.plant("kubectl --from-file"))
        self.write("a.env", f"A={self.plant('kubectl --from-env-file')}")
        self.write("patch.yaml", {"stringData": {"b": self.plant("kubectl --patch-file")}})
        patch = json.dumps({"stringData": {"c": self.plant("kubectl --patch")}})
        return [{"apply": {"inline": [secret("a", data={"a": encoded(self.plant("field inline"))})]}},
                {"apply": secret("b", stringData={"a": self.plant("field apply")})},
                {"apply": {"file": "file.yaml"}}, {"create": {"template": "login", "count": 1}},
                {"patch": {"object": "secret/default/a", "with": {"stringData": {"d": self.plant("field with")}}}},
                {"kubectl": f"create secret generic d --from-literal a={self.plant('field kubectl')} --from-file=a.txt"},
                {"kubectl": "create secret generic e --from-env-file=a.env"},
                {"kubectl": f"create secret docker-registry f --docker-username=me --docker-password={self.plant('kubectl --docker-password')}"},
                {"kubectl": "patch secret a --patch-file patch.yaml"}, {"kubectl": ["patch", "secret", "a", "-p", patch]},
                {"kubectl": {"command": "apply -f -", "stdin": json.dumps(secret("g", stringData={"a": self.plant("field stdin")}))}},
                {"kubectl": {"command": "create secret generic h --from-file=a", "files": {"a": self.plant("field files")}}}]

    def test_steps_and_parameters(self):
        steps = self.secret_steps()
        templates = {"login": secret("login", stringData={"a": self.plant("field templates"), "b": "${own}"})}
        pod = telltale_pod(*self.passwords.values(), "${own}", "${given}")
        pod["spec"]["containers"][0]["command"] = ["sleep", "1d"]
        script = (f": --password '{self.plant('field command --password')}' --token={self.plant('field command --token')} "
                  f"postgres://me:a/{self.plant('field command URL')}@db -u me:{self.plant('field command -u')}; echo $ALL")
        steps += [{"apply": pod}, {"wait": {"object": "pod/default/web", "condition": "Ready", "within": "1m"}},
                  {"exec-in": {"pod": "web", "command": ["sh", "-c", script], "stdout": {"equals": "nothing"}}}]
        self.write("s.yaml", scenario(steps, templates=templates, matrix={"own": [self.plant("field matrix")], "given": ["a"]}))
        words = ["run", "s.yaml", "--set", f"given={self.plant('option --set of a matrix')}"]
        self.assert_hidden(*words, "-vv", "--raw", *self.all_reports("run"), code=4)
        self.assert_hidden(*words, "--seeds=1", f"--report=junit={self.out}/junit", code=4)

    def test_a_matrix_value_that_reaches_no_secret_names_its_run(self):
        config = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}, "data": {"a": "${pool}"}}
        self.write("s.yaml", scenario([{"apply": config}], matrix={"pool": ["highmem-x7", "spotty-x7"]}))
        outputs = self.assert_hidden("run", "s.yaml", f"--report=junit={self.out}/junit", code=0, quotes=False)
        for value in ("highmem-x7", "spotty-x7"):
            self.assertIn(f"pool={value}", outputs["junit"])

    def test_a_secret_that_only_the_cluster_has(self):
        password = self.plant("cluster Secret")
        create = {"kubectl": "create secret generic a --from-literal=a=b"}
        moved = [{"op": "add", "path": "/metadata/annotations", "value": {"a": encoded(password)}},
                 {"op": "move", "from": "/metadata/annotations/a", "path": "/data/b"}]
        self.write("p.json", moved)
        pod = telltale_pod()
        pod["spec"]["containers"][0] |= {"command": ["sleep", "1d"], "envFrom": [{"secretRef": {"name": "a"}}]}
        self.write("s.yaml", scenario([
            create, {"kubectl": "patch secret a --type=json --patch-file=p.json"}, {"apply": pod},
            {"wait": {"object": "pod/default/web", "condition": "Ready", "within": "1m"}},
            {"exec-in": {"pod": "web", "command": ["printenv", "b"], "stdout": {"equals": "nothing"}}}]))
        self.assert_hidden("run", "s.yaml", "--seeds=1", f"--report=junit={self.out}/junit", code=4)

    def test_mistakes(self):
        wrong = {"assert": {"object": "secret/default/a", "matches": {"data": {"a": encoded(self.plant("field matches"))}}}}
        self.write("s.yaml", scenario([{"apply": secret("a", stringData={"a": "b"})}, wrong]))
        self.assert_hidden("run", "s.yaml", *self.all_reports("run"), code=4)
        steps = [{"apply": secret("a", stringData={"a": "${a}"})}, {"sleep": "${a}"}]
        self.write("s.yaml", scenario(steps, matrix={"a": [self.plant("field matrix in lint")]}))
        self.assert_hidden("lint", "s.yaml", code=1)
        self.assert_hidden("sched", "record", "s.yaml", f"--set=a={self.plant('option --set of sched')}",
                           f"--out={self.out}/a.json", code=1)

    def test_a_recorded_failure_is_masked_and_a_scenario_that_has_the_value_is_private(self):
        password = self.plant("log in a recording")
        self.write("s.yaml", scenario([{"apply": secret("a", stringData={"a": password})}, {"apply": telltale_pod(password)},
                                       {"sleep": "5s"}, {"assert": {"logs": {"pod": "web", "contains": "other"}}}], restless=True))
        self.assertIn("(hidden)", self.assert_hidden("sched", "record", "s.yaml", f"--out={self.out}/a.json", code=4)["a.json"])
        self.run_program("run", "s.yaml", "--shrink=small.yaml")
        self.run_program("run", "--save=saved.yaml", "-", stdin=json.dumps(secret("a", stringData={"a": password})))
        for name in ("small.yaml", "saved.yaml"):
            self.assertEqual((self.work / name).stat().st_mode & 0o777, 0o600, name)


class CommandLines(Case):
    def test_errors_that_quote_a_word(self):
        self.write("web.yaml", telltale_pod())
        for words, code in (
                (["run", "web.yaml", f"--password={self.plant('unknown flag')}"], 2),
                (["run", "pod-creation", "--set", self.plant("option --set without a name")], 2),
                (["run", "--", "kubectl", "create", "configmap", "a", f"--from-literal=a=http://a:{self.plant('kubectl URL')}@b",
                  f"--token={self.plant('kubectl --token')}"], 1),
                (["run", "web.yaml", "--time=virtual", f"--etcd-servers=no://a:{self.plant('option --etcd-servers')}@127.0.0.1"], 2),
                (["sched", "diff", "--dump", DUMP, f"--scheduler=./none --token {self.plant('option --scheduler')}"], 1)):
            self.assert_hidden(*words, code=code, quotes=False)

    def test_manifests_of_other_commands(self):
        values = {"a": self.plant("field manifests"), "b": self.plant("option --project")}
        self.write("login.yaml", secret("a", stringData=values))
        self.write("project.yaml", {"manifests": ["login.yaml"]})
        self.write("web.yaml", telltale_pod(*values.values()))
        self.assert_hidden("run", "web.yaml", "--project=project.yaml", *self.all_reports("run"), code=4)
        pod = telltale_pod()
        pod["metadata"]["labels"] = {"a": self.plant("option --apply") + "!"}
        self.write("apply.yaml", secret("a", stringData={"a": self.passwords["option --apply"]}), pod)
        self.assert_hidden("whatif", DUMP, "--apply=apply.yaml", *self.all_reports("whatif"), code=1)


class Imports(Case):
    @staticmethod
    def definition(kind, group, schema):
        version = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": schema}}
        return {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
                "metadata": {"name": f"{kind.lower()}s.{group}"},
                "spec": {"group": group, "scope": "Namespaced", "names": {"kind": kind, "plural": f"{kind.lower()}s"},
                         "versions": [version]}}

    def write_dump(self):
        pod = telltale_pod(self.plant("option --dump env"))
        pod["spec"]["containers"][0]["args"] = [self.plant("option --dump args")]
        pod["metadata"]["annotations"] = {"a": self.plant("option --dump annotation")}
        template = {"metadata": pod["metadata"], "spec": pod["spec"]}
        sets = {"type": "array", "x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["name"], "items": {
            "type": "object", "required": ["name"], "x-kubernetes-preserve-unknown-fields": True,
            "properties": {"name": {"type": "string"}}}}
        of_workload = {"type": "object", "description": self.plant("option --dump description"), "properties": {
            "spec": {"type": "object", "required": ["extra"], "properties": {
                "podSets": sets, "active": {"type": "boolean", "default": True},
                "extra": {"type": "string", "default": self.plant("option --dump default of a listed kind")}}}}}
        of_database = {"type": "object", "properties": {"spec": {"type": "object", "properties": {
            "password": {"type": "string", "default": self.plant("option --dump default")}}}}}
        self.write("dump.yaml", {"kind": "List", "apiVersion": "v1", "items": [
            {"kind": "Node", "metadata": {"name": "a"}, "status": {"allocatable": {"cpu": "4", "pods": "110"}}}, pod,
            secret("a", data={"a": encoded(self.plant("option --dump Secret"))}),
            thing("v1", "ConfigMap", "a", data={"a": self.plant("option --dump ConfigMap")}),
            self.definition("Database", "example.com", of_database), self.definition("Workload", "kueue.x-k8s.io", of_workload),
            thing("example.com/v1", "Database", "a", spec={"password": self.plant("option --dump spec")},
                  status={"uri": self.plant("option --dump status")}),
            thing("kueue.x-k8s.io/v1", "Workload", "a", spec={"extra": self.plant("option --dump unlisted field"),
                                                              "podSets": [{"name": "main", "count": 3, "template": template}]})]})

    def test_only_listed_fields_are_written(self):
        self.write_dump()
        outputs = self.assert_hidden("import", "dump.yaml", f"--out={self.out}", code=0, quotes=False)
        self.assertIn("the content of 1 Database.example.com; to keep it, import with --keep-kind", outputs["terminal"])
        self.assertIn("spec.extra of Workload.kueue.x-k8s.io", outputs["terminal"])
        for kept in ('"count":3', '"default":true', '"x-kubernetes-list-map-keys":["name"]'):
            self.assertIn(kept, outputs["state.json"])
        again = self.run_program("import", self.out, "--out=again")
        self.assertNotIn("left out", again.stderr)
        self.assertEqual((self.work / "again/state.json").read_text(), outputs["state.json"])
        self.assert_hidden("sched", "record", "--dump=dump.yaml", f"--out={self.out}/a.json", code=0, quotes=False)

    def test_a_named_kind_is_kept_whole(self):
        self.write_dump()
        for name in ("Database", "databases.example.com"):
            self.assertEqual(self.run_program("import", "dump.yaml", "--out=whole", "--keep-kind", name).returncode, 0)
            state = (self.work / "whole/state.json").read_text()
            self.assertEqual(sorted(route for route, password in self.passwords.items() if password in state),
                             ["option --dump default", "option --dump spec", "option --dump status"])
        self.assertNotIn("left out", self.run_program("sched", "record", "--dump=whole", "--out=a.json").stderr)
        self.assert_hidden("import", "whole", f"--out={self.out}", code=0, quotes=False)
        for words, cause in ((["--keep-kind=Databas"], "no CRD"), (["--keep-kind=Database", "--redact"], "--redact")):
            self.assertIn(cause, self.run_program("import", "dump.yaml", "--out=none", *words).stderr)
            self.assertFalse((self.work / "none/state.json").exists())

    def test_a_dump_with_a_mistake(self):
        self.write("dump.yaml", f"kind: List\nitems: [{{kind: Secret, stringData: {{a: *{self.plant('option --dump alias')} }}}}]")
        self.assert_hidden("import", "dump.yaml", f"--out={self.out}", code=1, quotes=False)


if __name__ == "__main__":
    suite.main()
