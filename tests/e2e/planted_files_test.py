"""Every file of a repository has one class, so no broken file passes, wherever it is. KUBELOOP names the program.

PLANTED_SEED and PLANTED_RUNS choose other and more repositories.
"""
import json
import os
import random
import shutil

from repository_test import CHART, RepositoryCase, chart, deployment, flux, manifest, needs_renderers, overlay

import suite  # isort: skip

SEED = os.environ.get("PLANTED_SEED", "1")
RUNS = int(os.environ.get("PLANTED_RUNS", 400 if suite.IS_THOROUGH else 30))
VALUES = "tag: '1.27'\n"
SOUND_POD = "apiVersion: v1\nkind: Pod\nmetadata: {name: planted}\nspec:\n  containers: [{name: main, image: nginx}]\n"
BAD_POD = SOUND_POD.replace("image", "imag")
BAD_HOOK = BAD_POD.replace("planted}", "planted, annotations: {helm.sh/hook: %s}}")
MONITOR = manifest("monitoring.coreos.com/v1", "ServiceMonitor", "Web_Monitor")
# Each is the files of one mistake.
BROKEN = [
    {"bad.yaml": BAD_POD}, {"bad.YML": BAD_POD}, {"bad.json": deployment("bad", imagePulPolicy="Always")},
    {"bad.yaml": SOUND_POD + " stray: [\n"}, {"bad.yaml": SOUND_POD.replace("apiVersion", "apiversion")},
    {"bad.yaml": SOUND_POD + "# {{ a }}\n stray: [\n"}, {"bad.yaml": "- " + json.dumps(json.loads(deployment("bad")))},
    {"bad.yaml": MONITOR}, {".bad.yaml": BAD_POD}, {"bad": BAD_POD}, {"bad.txt": BAD_POD},
    *({f"bad.yaml.{ending}": BAD_POD.replace("nginx", "{{ image }}")} for ending in ("tpl", "j2", "template")),
    *({"hook.yaml": BAD_HOOK % event} for event in ("pre-delete", "post-rollback", "test", "pre-upgrade")),
    {"values-prod.yaml": "tag: [\n"}, {"values/prod.yaml": "tag: a: b\n"}, {"helmfile.yaml": "releases: [{chart: ./none}]\n"},
    {"values.yaml.gotmpl": "tag: {{ a }}"},
    {"new/kustomization.yaml": "resources: [none.yaml]"}, {"new/Kustomization.yaml": "resources: [none.yaml]"},
    {"new/kustomization.yaml": "{apiVersion: kustomize.config.k8s.io/v1alpha1, kind: Component, resources: [none.yaml]}"},
    {"new/Chart.yaml": CHART.replace("shop", "new"), "new/templates/bad.yaml": "{{ end }}"},
    {"new/Chart.yaml": CHART.replace("shop", "new") + "type: library", "new/templates/_bad.tpl": "{{ end }}"},
]


def sound_repository(draw):
    kinds = [lambda name: overlay(name, deployment(name)), lambda name: chart(name, VALUES),
             lambda name: {f"{name}/web.yaml": deployment(name)},
             lambda name: {**overlay(f"{name}/base", deployment(name)), f"{name}/prod/kustomization.yaml": "resources: [../base]"},
             lambda name: {**overlay(name, deployment(name)), f"cluster/{name}.yaml": flux(name, name, targetNamespace="default")}]
    files = {"README.md": f"Try this:\n```\n{BAD_POD}```\n", "src/main.go": "package main\n", "tsconfig.json": "{ // a\n}",
             ".github/workflows/ci.yaml": "jobs: {}\n", "compose.yaml": "services: {}\n"}
    top = draw.choice([{}, {}, overlay(".", deployment("top")), chart(".", VALUES)])
    for number in range(draw.randint(0 if top else 1, 2)):
        files |= draw.choice(kinds[:2] if top else kinds)(f"app-{number}")
    return files | top


@needs_renderers
class Planted(RepositoryCase):
    def run_on(self, files):
        """Returns the exit code and the report."""
        folder = self.home.root / "drawn"
        shutil.rmtree(folder, ignore_errors=True)
        self.write({f"drawn/{name}": text for name, text in {**files, ".git/HEAD": ""}.items()})
        ended = self.home.run("bash", "-c", "cd drawn; kubeloop run . --report json=../report.json >&2; echo $?")
        return int(ended), json.loads((self.home.root / "report.json").read_text())

    def test_no_broken_file_passes(self):
        for number in range(RUNS):
            draw = random.Random(f"{SEED} {number}")
            files = sound_repository(draw)
            with self.subTest(number=number):
                if number % 5 == 0:
                    code, report = self.run_on(files)
                    self.assertEqual(code, 0, files.keys())
                    listed = {one["path"]: one["class"] for one in report["files"]}
                    self.assertEqual(listed.keys(), {".github" if ".github" in name else os.path.normpath(name) for name in files})
                    self.assertEqual({listed["README.md"], listed["compose.yaml"]}, {"no manifest"})
                folder = draw.choice(sorted({os.path.dirname(name) or "." for name in files})) + draw.choice(["", "", "/more"])
                planted = {f"{folder}/{name}": text for name, text in BROKEN[(number + int(SEED)) % len(BROKEN)].items()}
                self.assertNotEqual(self.run_on(files | planted)[0], 0, (planted, list(files)))


@needs_renderers
class DroppedChecks(RepositoryCase):
    def test_values_that_no_rendering_uses(self):
        self.write({**chart("shop", VALUES), "shop/values-prod.yaml": "tag: '1.28'", "envs/prod.yaml": "tag: '1.28'"})
        self.outcomes(".", code=4)
        self.assertEqual(self.left_out(), dict.fromkeys(["envs/prod.yaml", "shop/values-prod.yaml"], "not-read"))
        self.assertIn("shop/values-prod.yaml was not read", self.told("./shop", code=4))
        self.told("./shop", "-f", "envs/prod.yaml")

    def test_values_can_be_given_to_the_charts_of_a_repository(self):
        self.write({**chart("shop", VALUES), "prod.yaml": "tag: '1.277'"})
        self.assertEqual(self.outcomes(".", "-f", "prod.yaml", code=4), {"shop": "failed"})

    def test_parts_of_manifests_are_left_out_and_the_data_of_other_programs_is_not(self):
        parts = {"a/patch.yaml": "spec: {replicas: 2}", "a/ops.yaml": "- {op: remove, path: /spec}",
                 "a/kustomisation.yaml": "resources: []", "a/nested.yaml": json.dumps({"web": json.loads(deployment())})}
        self.write({"k8s/web.yaml": deployment(), "test/a.json": '{"kind": "storage#object"}', "test/b.json": '{"a": '})
        self.outcomes(".")
        self.write(parts)
        self.outcomes(".", code=4)
        self.assertEqual(self.left_out().keys(), parts.keys())

    def test_a_file_that_a_template_reads_is_checked(self):
        self.write({**chart("shop", VALUES), "shop/files/settings.yaml": manifest("v1", "ConfigMap", "a"),
                    "shop/templates/files.yaml": '{{ .Files.Get "files/settings.yaml" }}'})
        self.assertIn({"path": "shop/files/settings.yaml", "class": "checked"}, self.home.kubeloop_json("run", "./shop")["files"])

    def test_a_definition_in_another_directory_judges_its_resources(self):
        schema = {"type": "object", "properties": {"spec": {"type": "object", "properties": {"size": {"type": "integer"}}}}}
        crd = manifest("apiextensions.k8s.io/v1", "CustomResourceDefinition", "queues.example.com", spec={
            "group": "example.com", "scope": "Namespaced", "names": {"kind": "Queue", "plural": "queues"},
            "versions": [{"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": schema}}]})
        for size, code in ((1, 0), ("large", 4)):
            self.write({**overlay("crds", crd), **overlay("shop", manifest("example.com/v1", "Queue", "a", spec={"size": size}))})
            self.outcomes(".", code=code)

    def test_declare_leaves_to_the_repository_what_that_defines(self):
        pod = SOUND_POD + "  serviceAccountName: shop\n"
        self.write({**overlay("accounts", manifest("v1", "ServiceAccount", "shop")), **overlay("shop", pod)})
        self.assertRegex(self.told(".", "--declare"), "Not added.*ServiceAccount shop.*accounts has it")

    def test_an_accepted_workload_is_not_ready_and_its_image_still_counts(self):
        for image, code, outcome in (("nginx", 0, "cannot tell"), ("ngnix", 4, "failed")):
            pod = SOUND_POD.replace("nginx", image) + "  nodeSelector: {pool: gpu}\n"
            self.write({**overlay("trainer", pod), **overlay("wiki", deployment())})
            if code == 0:
                self.told(".", "--declare")
            self.assertEqual(self.outcomes(".", code=code)["trainer"], outcome)

    def test_a_service_may_select_the_pods_of_an_operator(self):
        database = manifest("postgresql.cnpg.io/v1", "Cluster", "orders", spec={"instances": 2})
        for selector, outcome in (({"cnpg.io/instanceRole": "primary"}, "cannot tell"), ({"app": "wbe"}, "failed")):
            service = manifest("v1", "Service", "a", spec={"selector": selector, "ports": [{"port": 80}]})
            self.write({**overlay("db", "---\n".join([database, service, deployment()])), **overlay("wiki", deployment())})
            self.assertEqual(self.outcomes(".", code=4)["db"], outcome)

    def test_a_late_crash_is_waited_for(self):
        for script, code in (("sleep 150; exit 1", 4), ("echo a; sleep 3000", 0), ("while true; do sleep 900; done", 0)):
            self.write({"web.yaml": deployment(image="busybox:1.37", command=["sh", "-c", script])})
            self.told("web.yaml", code=code)
        self.write({"web.yaml": SOUND_POD.replace("planted}", "planted, annotations: {kubeloop.dev/run: 10m exit 1}}")})
        self.assertIn("container-exits", self.told("web.yaml", code=4))

    def test_helm_does_not_see_the_files_of_git(self):
        self.write({**chart("shop", VALUES), "shop/.git/config": "[http]",
                    "shop/templates/git.yaml": '{{ if .Files.Glob "**config" }}{{ fail "seen" }}{{ end }}'})
        self.told("./shop")

    def test_a_wrong_setting_is_quoted(self):
        job = {"spec": {"template": {"spec": {"restartPolicy": "Never", "containers": [{"name": "a", "image": "nginx"}]}}}}
        cron = manifest("batch/v1", "CronJob", "a", spec={"schedule": "{{ .Values.when }}", "jobTemplate": job})
        self.write({"shop/Chart.yaml": CHART, "shop/values.yaml": "when: 61 3 * * 1-5", "shop/templates/a.yaml": cron})
        self.assertIn("61 3 * * 1-5", self.told("./shop", code=4))

    def test_an_oversized_manifest_is_told_its_own_limit(self):
        with open(self.home.root / "large.yaml", "w") as large:
            large.truncate(65 << 20)
        self.assertIn("larger than 64 MiB", self.told("large.yaml", code=1))


if __name__ == "__main__":
    suite.main()
