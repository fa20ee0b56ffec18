"""Tests at which line of a kustomization or a chart a finding is placed, and what GitHub gets of it.

In each example, the line that must be named has the comment "# here". KUBELOOP names the program.
"""
import json
import re
import shutil
import tarfile
import unittest

from diagnosis_test import Case, suite

needs_helm = unittest.skipUnless(shutil.which("helm"), "helm is not in PATH")

WEB = """apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: main
        image: nginx:1.27
        env:
        - name: A
          value: a
"""
MISSING = "        envFrom:\n        - configMapRef:\n            name: setings  # here\n"
OVERLAY = "resources: [../base]\nnamePrefix: prod-\n"
BASE = {"base/kustomization.yaml": "resources: [admin.yaml, web.yaml]\n", "base/web.yaml": WEB,
        "base/admin.yaml": WEB.replace("web", "web-admin"), "prod/kustomization.yaml": OVERLAY}
PATCH = """apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  template:
    spec:
      containers:
      - name: main
""" + MISSING
ACCOUNT = "- op: add\n  path: /spec/template/spec/serviceAccountName\n  value: nobody  # here\n"
SETTINGS = WEB + "        envFrom: [{configMapRef: {name: settings}}]\n"
GENERATOR = OVERLAY + "configMapGenerator:\n- name: settings\n"


def indented(text, spaces=4):
    return re.sub(r"(?m)^(?=.)", " " * spaces, text)


def overlay(text):
    return {"prod/kustomization.yaml": OVERLAY + text}


KUSTOMIZATIONS = {
    "base": {"base/web.yaml": WEB + MISSING},
    "patch": overlay("patches: [{path: p.yaml}]") | {"prod/p.yaml": PATCH},
    "patch over an equal base": overlay("patchesStrategicMerge: [p.yaml]") | {
        "prod/p.yaml": PATCH, "base/web.yaml": WEB + MISSING.replace("# here", "")},
    "inline patch": overlay("patches:\n- patch: |-\n" + indented(PATCH)),
    "JSON patch": overlay("patches: [{path: p.yaml, target: {kind: Deployment, name: web}}]") | {"prod/p.yaml": ACCOUNT},
    "inline JSON patch": overlay("patches:\n- target: {name: web}\n  patch: |\n" + indented(ACCOUNT)),
    "Component": overlay("components: [../extra]") | {
        "extra/kustomization.yaml": "apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\npatches: [{path: p.yaml}]",
        "extra/p.yaml": PATCH},
    "tag": overlay("images:\n- name: nginx\n  newName: nginx\n  newTag: '1.277'  # here"),
    "image name": overlay("images:\n- name: nginx\n  newName: ngnix  # here\n  newTag: '1.27'"),
    "replicas": overlay("replicas:\n- name: web\n  count: -1  # here"),
    "literal": {"base/web.yaml": SETTINGS,
                "prod/kustomization.yaml": GENERATOR + "  literals:\n  - A=b\n  - URL=http://orders:8080  # here"},
    "env file": {"base/web.yaml": SETTINGS, "prod/kustomization.yaml": GENERATOR + "  envs: [a.env]",
                 "prod/a.env": "A=b\nURL=http://orders:8080  # here\n"},
    "unknown field": {"base/web.yaml": WEB + "        imagePolicy: Always  # here\n"},
    "syntax error": {"base/web.yaml": WEB + "        args: a: b  # here\n"},
    "missing file": {"base/kustomization.yaml": "resources:\n- web.yaml\n- gone.yaml  # here\n"},
    "wrong version": {"base/kustomization.yaml": "resources: [web.yaml]\napiVersion: kustomize.io/v1  # here"},
    "misspelt label": {"base/web.yaml": WEB.replace("{labels: {app: web}}", "\n      labels:\n        appp: web  # here")},
    "unknown key": overlay("patchs: []  # here"),
    "patch without a target": overlay("patches: [{path: p.yaml}]") | {
        "prod/p.yaml": PATCH.replace("  # here", "").replace("{name: web}", "\n  name: wep  # here")},
    "JSON patch without its path": overlay(
        "patches:\n- target: {name: web}\n  patch: |\n    - op: replace\n      path: /spec/none/a  # here\n      value: 1"),
}

POD = """{{- /* A comment
with: two lines */ -}}
apiVersion: v1
kind: Pod
metadata:
  name: {{ .Release.Name }}
spec:
  {{- with .Values.account }}
  serviceAccountName: {{ . }}
  {{- end }}
  containers:
    - name: main
      image: "{{ .Values.image.name }}:{{ .Values.image.tag }}"
      {{- with .Values.extraEnv }}
      env:
        {{- toYaml . | nindent 8 }}
      {{- end }}
"""
VALUES = "unused: nobody\nimage:\n  name: nginx\n  tag: '1.27'\n"
CHART = {"shop/Chart.yaml": "apiVersion: v2\nname: store\nversion: 1.0.0\n", "shop/values.yaml": VALUES,
         "shop/templates/pod.yaml": POD, "prod.yaml": "{}"}
FROM = "      envFrom:\n        - configMapRef: {name: kube-root-ca.crt}\n        - secretRef:\n            name: "


def template(text, helpers=""):
    return {"shop/templates/pod.yaml": POD + text, "shop/templates/_helpers.tpl": helpers}


CHARTS = {
    "template": template(FROM + "{{ .Release.Name }}-secrt  # here"),
    "value": {"shop/values.yaml": VALUES + "account: nobody  # here"},
    "overriding value": {"shop/values.yaml": VALUES + "account: nobody", "prod.yaml": "\naccount: nobody  # here"},
    "tag": {"prod.yaml": "image:\n  name: nginx\n  tag: '1.277'  # here"},
    "image name": {"prod.yaml": "image:\n  name: ngnix  # here\n  tag: '1.27'"},
    "toYaml": {"prod.yaml": "extraEnv:\n- name: A\n  valueFrom:\n    secretKeyRef:\n      key: a\n      name: gone  # here"},
    "helper with fields": template('      {{- include "from" . | nindent 6 }}',
                                   '{{ define "from" -}}\nenvFrom:\n- secretRef:\n    name: gone  # here\n{{- end }}'),
    "helper with a name": template(FROM + '{{ include "name" . }}',
                                   '{{- define "name" -}}\n{{- printf "%s-secrt" .Release.Name -}}  # here\n{{- end }}'),
    "value through a helper": template(FROM + '{{ include "name" . }}', '{{ define "name" }}{{ .Values.secret }}{{ end }}') | {
        "prod.yaml": "other: gone\nsecret: gone  # here"},
    "line of a text": template("      envFrom: [{configMapRef: {name: a}}]\n---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n"
                               "data:\n  URLS: |\n    # of {{ .Release.Name }}\n    http://{{ .Release.Name }}-db:8080  # here\n"),
    "misspelt apiVersion": {"shop/templates/pod.yaml": POD.replace("apiVersion: v1", "apiVersoin: v1  # here")},
    "repeated key": template("      name: other  # here"),
    "parse error": template("      args: {{ nothing 1 }}  # here"),
    "error in a helper": template('      args: {{ include "a" . }}', '{{ define "a" }}\n{{ .Values.a.b }}  # here\n{{ end }}'),
    "invalid YAML": template("      args: a: b  # here\n      tty: true\n"),
    "invalid values": {"prod.yaml": "a: b\nc: d: e  # here\n"},
    "schema": {"shop/values.schema.json": '{"properties": {"image": {"properties": {"tag": {"type": "string"}}}}}',
               "prod.yaml": "image:\n  tag: 1  # here"},
    "missing dependency": {"shop/Chart.yaml": CHART["shop/Chart.yaml"] + "dependencies:\n- {name: db, version: 1.0.0}  # here"},
}


class Places(Case):
    def lay_out(self, files):
        """Returns the file and line of the comment "# here"."""
        for entry in self.root.iterdir():
            if entry.is_dir() and not entry.is_symlink():
                shutil.rmtree(entry)
        for name, text in files.items():
            (self.root / name).parent.mkdir(parents=True, exist_ok=True)
            (self.root / name).write_text(text)
        marked = [(name, number) for name, text in files.items() for number, line in enumerate(text.split("\n"), 1) if "# here" in line]
        return marked[0] if marked else None

    def results(self, command):
        self.printed = self.home.run("sh", "-c", f"{command} --report=diagnosis --report=sarif={self.root}/out 2>&1; true")
        return self.home.read("out")["runs"][0]["results"]

    def assert_placed(self, command, place):
        found = [one["locations"][0]["physicalLocation"] for one in self.results(command)]
        self.assertEqual({(one["artifactLocation"]["uri"], one["region"]["startLine"]) for one in found}, {place}, self.printed)

    def check_examples(self, command, shared, examples):
        for name, files in examples:
            with self.subTest(name):
                place = self.lay_out(shared | files)
                self.assert_placed(command, place)
                self.assertRegex(self.printed, r"(field: +|See |kubeloop: )%s:%d\b" % place)
                self.assertNotRegex(self.printed, r"\(rendered\):\d")

    def test_in_a_kustomization(self):
        self.check_examples("kubeloop run prod", BASE, suite.sample_of(list(KUSTOMIZATIONS.items()), 3, 1))

    @needs_helm
    def test_in_a_chart(self):
        self.check_examples("kubeloop run ./shop -f prod.yaml", CHART, suite.sample_of(list(CHARTS.items()), 3, 1))

    @needs_helm
    def test_a_packed_dependency_gets_its_value_or_its_declaration(self):
        parent = "apiVersion: v2\nname: all\nversion: 1.0.0\ndependencies:\n- {name: store, alias: db, version: 1.0.0}"
        for files in [{"all/values.yaml": "account: nobody\ndb:\n  account: nobody  # here"},
                      {"all/Chart.yaml": parent + "  # here", "shop/values.yaml": VALUES + "account: nobody"}]:
            place = self.lay_out(CHART | {"all/Chart.yaml": parent, "all/charts/.keep": ""} | files)
            with tarfile.open(self.root / "all/charts/store-1.0.0.tgz", "w:gz") as archive:
                archive.add(self.root / "shop", "store")
            self.assert_placed("kubeloop run ./all", place)

    @needs_helm
    def test_the_chart_of_piped_output_is_looked_for(self):
        place = self.lay_out(CHART | CHARTS["template"])
        self.assert_placed("helm template shop | kubeloop run -", place)

    def test_a_pipe_has_the_name_that_it_is_given(self):
        place = self.lay_out(BASE | KUSTOMIZATIONS["base"])
        self.assert_placed("kubectl kustomize prod | kubeloop run - --stdin-filename prod", place)
        self.assert_placed("cat base/web.yaml | kubeloop run - --stdin-filename web.in", ("web.in", place[1]))
        self.assert_placed("cat base/web.yaml | kubeloop run -", ("stdin", place[1]))

    def test_paths_are_relative_to_the_repository(self):
        place = self.lay_out(BASE | KUSTOMIZATIONS["base"] | {".git/HEAD": ""})
        self.assert_placed("cd prod && kubeloop run .", place)
        self.assertIn(f"../base/web.yaml:{place[1]}:", self.printed)
        self.assert_placed(f"cd / && kubeloop run {self.root}/prod", place)

    def test_the_fault_of_a_shared_base_is_reported_once(self):
        place = self.lay_out(BASE | KUSTOMIZATIONS["base"] | {"dev/kustomization.yaml": OVERLAY.replace("prod", "dev")})
        self.assert_placed("kubeloop run . --exclude bin", place)
        [result] = self.home.read("out")["runs"][0]["results"]
        self.assertIn("Found in: dev, prod", result["message"]["text"])
        self.assertEqual(self.home.kubeloop("run", ".", "--exclude=bin", "--report=github", code=4).count("::error"), 1)

    def test_behind_a_kustomization_of_flux(self):
        flux = ("apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {name: web, namespace: flux-system}\n"
                "spec:\n  interval: 1h\n  prune: false\n  path: ./prod\n  sourceRef: {kind: GitRepository, name: flux-system}\n"
                "  targetNamespace: default\n")
        self.check_examples("kubeloop run . --exclude bin", BASE | {"flux/web.yaml": flux}, [
            ("base", KUSTOMIZATIONS["base"]),
            ("patch", {"flux/web.yaml": flux + "  patches:\n  - target: {name: web}\n    patch: |\n" + indented(ACCOUNT, 6)})])

    @needs_helm
    def test_in_the_values_of_argo_cd(self):
        argo = ("apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: shop}\nspec:\n"
                "  destination: {namespace: default}\n  source:\n    repoURL: https://git.invalid/all\n    path: shop\n    helm:\n")
        self.check_examples("kubeloop run . --exclude bin", CHART, [
            (key, {"argo/shop.yaml": f"{argo}      {key}\n        account: nobody  # here\n"}) for key in ("values: |", "valuesObject:")])

    def test_a_fingerprint_outlasts_edits_and_tells_findings_apart(self):
        def fingerprints(name, *references):
            variables = [f"        - {{name: {one}, valueFrom: {{secretKeyRef: {{name: s{one}, key: k}}}}}}\n" for one in references]
            self.lay_out({name: WEB + "".join(variables)})
            return [one["partialFingerprints"]["primaryLocationLineHash"] for one in self.results(f"kubeloop run {name}")]

        [alone] = fingerprints("a/web.yaml", "c")
        both = fingerprints("a/web.yaml", "b", "c")
        self.assertEqual((len(set(both)), both[1]), (2, alone))
        self.assertNotEqual(fingerprints("b/web.yaml", "c"), [alone])

    def test_more_annotations_than_github_keeps(self):
        for count, notices in [(10, []), (11, ["10 of these 11 errors"])]:
            self.lay_out({"a.yaml": "---\n".join(WEB.replace("web", f"w{i}") + "        nothing: 1\n" for i in range(count))})
            printed = self.home.kubeloop("run", "a.yaml", "--report=github", code=4)
            self.assertEqual(printed.count("::error "), count)
            self.assertEqual(re.findall(r"(?m)^::notice .* first (.* errors)", printed), notices)

    @needs_helm
    def test_json_has_the_value_and_the_template_that_uses_it(self):
        file, line = self.lay_out(CHART | CHARTS["value"])
        [pod] = json.loads(self.home.kubeloop("run", "./shop", "-o", "json", code=4))["scenarios"][0]["steps"][-1]["diagnosis"]
        field = pod["causes"][0]["fields"][0]
        self.assertEqual([field[key] for key in ("file", "line", "template", "templateLine")], [file, line, "shop/templates/pod.yaml", 9])


if __name__ == "__main__":
    suite.main()
