"""`kubeloop run` on a repository with several applications, Flux and Argo CD. KUBELOOP names the program."""
import json
import os
import pathlib
import shutil
import sys
import tempfile
import unittest
import xml.etree.ElementTree as xml

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path += [str(TESTS / "released"), str(TESTS / "tools")]
import suite  # noqa: E402
from home import Home  # noqa: E402

CHART = "apiVersion: v2\nname: shop\nversion: 1.0.0\n"
FLUX, HELM, ARGO = "kustomize.toolkit.fluxcd.io/v1", "helm.toolkit.fluxcd.io/v2", "argoproj.io/v1alpha1"
OWN_URL = "https://git.invalid/team/fleet.git"
OWN_SOURCE = {"kind": "GitRepository", "name": "flux-system"}
SOPS = {"stringData": {"password": "ENC[AES256_GCM,data:AAAA,type:str]"}, "sops": {"version": "3.9.0"}}
needs_renderers = unittest.skipUnless(shutil.which("helm") and shutil.which("kubectl"), "helm or kubectl is not in PATH")


def manifest(version, kind, name, space=None, **fields):
    metadata = {"name": name, **({"namespace": space} if space else {})}
    return json.dumps({"apiVersion": version, "kind": kind, "metadata": metadata, **fields}, indent=1) + "\n"


def deployment(name="web", replicas=1, **container):
    spec = {"containers": [{"name": "main", "image": "nginx:1.27", **container}]}
    return manifest("apps/v1", "Deployment", name, spec={"replicas": replicas, "selector": {"matchLabels": {"app": name}},
                                                        "template": {"metadata": {"labels": {"app": name}}, "spec": spec}})


def needing(name, key="password", workload="web"):
    return deployment(workload, env=[{"name": "A", "valueFrom": {"secretKeyRef": {"name": name, "key": key}}}])


def flux(name, path, **spec):
    return manifest(FLUX, "Kustomization", name, "flux-system",
                    spec={"interval": "1h", "prune": False, "path": path, "sourceRef": OWN_SOURCE, **spec})


def argo(name, **spec):
    return manifest(ARGO, "Application", name, "argocd", spec={"destination": {"namespace": name}, **spec})


def overlay(directory, text):
    return {f"{directory}/kustomization.yaml": "resources: [web.yaml]\n", f"{directory}/web.yaml": text}


def chart(directory, values="tag: '1.277'\n"):
    return {f"{directory}/Chart.yaml": CHART, f"{directory}/values.yaml": values,
            f"{directory}/templates/web.yaml": deployment(image="nginx:{{ .Values.tag }}")}


class RepositoryCase(unittest.TestCase):
    def setUp(self):
        self.top = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.home = Home(self.top / "fleet")
        self.write({".git/config": f'[remote "origin"]\n\turl = {OWN_URL}\n'})
        (self.home.root / "bin").symlink_to(pathlib.Path(os.environ["KUBELOOP"]).parent)
        self.write({".kubeloop.yaml": (TESTS / "released/project-1-repository.yaml").read_text()})

    def write(self, files):
        for name, text in files.items():
            (self.home.root / name).parent.mkdir(parents=True, exist_ok=True)
            (self.home.root / name).write_text(text)

    def told(self, *words, code=0):
        return " ".join(self.home.kubeloop("run", *words, code=code, with_stderr=True).split())

    def outcomes(self, *words, code=0):
        self.report = self.home.kubeloop_json("run", *words, code=code)
        return {one["name"]: one["outcome"] for one in self.report["applications"]}

    def left_out(self):
        return {one["subject"]: one["cause"] for one in self.report.get("leftOut", [])}


@needs_renderers
class Repositories(RepositoryCase):
    def test_it_finds_the_applications_and_names_what_it_skips(self):
        self.write({**overlay("shop/base", deployment()), "shop/prod/kustomization.yaml": "resources: [../base]",
                    "shop/part/kustomization.yaml": "apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component",
                    **chart("charts/shop", "tag: '1.27'"), "charts/shop/charts/sub/Chart.yaml": CHART.replace("shop", "sub"),
                    "charts/common/Chart.yaml": CHART + "type: library\n",
                    "wiki/web.yaml": needing("login"), "wiki/more/login.yaml": manifest("v1", "Secret", "login", **SOPS),
                    "wiki/values.yaml": "kind: Deployment", "kind.yaml": "kind: Cluster\napiVersion: kind.x-k8s.io/v1alpha4",
                    "ansible/play.yaml": "- name: {{ a }} b", "talos/node.yaml": "version: v1alpha1\nmachine: {}",
                    "locked.yaml": "\0GITCRYPT\0\1\2", "old/web.yaml": needing("gone"), "shop/archive/web.yaml": needing("gone")})
        self.assertEqual(self.outcomes(".", "--exclude", "ol*", code=4), dict.fromkeys(["charts/shop", "shop/prod", "wiki"], "ready"))
        self.assertLessEqual({"wiki/values.yaml", "kind.yaml", "ansible/play.yaml", "talos/node.yaml", "old"},
                             {one["path"] for one in self.report["skippedFiles"]})
        self.assertEqual(self.left_out(), dict.fromkeys(["locked.yaml", "charts/common/Chart.yaml", "shop/part/kustomization.yaml"], "not-read"))
        self.assertIn("single application", self.told(".", "--ui", code=2))

    def test_one_report_has_each_cause_once_and_the_same_bytes_for_any_number_of_workers(self):
        self.write({**overlay("base", needing("login")), **overlay("good", deployment()),
                    **{f"{name}/kustomization.yaml": f"resources: [../base]\nnamespace: {name}" for name in ("dev", "prod")},
                    "broken/kustomization.yaml": "resources: [missing.yaml]"})
        formats, results = ("json", "junit", "sarif", "html"), []
        for workers in (1, 3):
            text = self.home.kubeloop("run", ".", f"--workers={workers}", "--report=text",
                                      *(f"--report={name}={self.top}/{name}" for name in formats), code=1)
            results.append([text, *((self.top / name).read_text() for name in formats)])
        self.assertEqual(*results)
        self.assertEqual(text.splitlines()[:3], ["FAIL: 4 applications: 2 failed, 1 cannot be rendered, 1 ready", "", "dev, prod"])
        self.assertEqual(text.count("cause:"), 1, text)
        self.assertTrue(json.loads((self.top / "sarif").read_text())["runs"][0]["invocations"][0]["executionSuccessful"])
        self.assertLessEqual({"broken", "dev", "good", "prod"}, {one.get("name") for one in xml.parse(self.top / "junit").getroot()})
        for name in ("sarif", "html"):
            self.assertIn("missing.yaml", (self.top / name).read_text())
            self.assertIn("missing-object", (self.top / name).read_text())

    def test_flux_is_followed_with_its_patches_and_variables(self):
        give_variables = {"target": {"kind": "Kustomization"}, "patch": json.dumps([{"op": "add", "path": "/spec/postBuild", "value": {
            "substituteFrom": [{"kind": "ConfigMap", "name": "settings"}, {"kind": "Secret", "name": "hidden"}]}}])}
        claim = manifest("v1", "PersistentVolumeClaim", "data", spec={"accessModes": ["${MODE}"], "resources": {"requests": {"storage": "${SIZE}"}}})
        self.write({"cluster/self.yaml": flux("flux-system", "./cluster"), "cluster/apps.yaml": flux("apps", "./apps", patches=[give_variables]),
                    "cluster/settings.yaml": manifest("v1", "ConfigMap", "settings", "flux-system", data={"TAG": "1.27", "COUNT": "2"}),
                    "apps/kustomization.yaml": "resources: [shop/ks.yaml, data/ks.yaml]",
                    "apps/shop/ks.yaml": flux("shop", "./apps/shop/app", targetNamespace="shop"),
                    "apps/shop/app/web.yaml": deployment(replicas="${COUNT}", image="nginx:${TAG}", env=[{"name": "A", "value": "${DOMAIN}"}]),
                    "apps/data/ks.yaml": flux("data", "./apps/data/app", targetNamespace="shop"), "apps/data/app/claim.yaml": claim})
        expected = {"apps/shop/app": "ready", "apps/data/app": "cannot tell", "apps": "without a workload"}
        self.assertEqual(self.outcomes(".", code=4), {**expected, "cluster": "without a workload"})
        self.assertEqual(self.left_out(), {"PersistentVolumeClaim shop/data": "rejected"})
        self.assertRegex(json.dumps(self.report), '"namespace": "shop", "name": "web".*has 2 of 2 pods.*made-up values for DOMAIN')
        self.assertEqual(self.outcomes("apps/shop"), {"apps": "without a workload", "apps/shop/app": "ready"})
        self.write({"apps/shop/ks.yaml": flux("shop", "./apps/shop/app", targetNamespace="shop", images=[{"name": "nginx", "newTag": "1.277"}]),
                    "apps/shop/app/web.yaml": deployment()})
        self.assertIn("1.277", self.told("cluster", code=4))

    def write_sound_flux_repository(self, **shop):
        spec = {"dependsOn": [{"name": "infra"}], "decryption": {"provider": "sops"}, "targetNamespace": "shop",
                "postBuild": {"substituteFrom": [{"kind": "ConfigMap", "name": "settings"}]}, **shop}
        spec = {key: value for key, value in spec.items() if value is not None}
        self.write({"cluster/shop.yaml": flux("shop", spec.pop("path", "./shop"), **spec), "cluster/infra.yaml": flux("infra", "./infra"),
                    "cluster/settings.yaml": manifest("v1", "ConfigMap", "settings", "flux-system", data={"NAME": "login", "TAG": "1.27"}),
                    "infra/shop.yaml": manifest("v1", "Namespace", "shop"), "shop/login.yaml": manifest("v1", "Secret", "login", **SOPS),
                    "shop/web.yaml": needing("${NAME}"), "shop/kustomization.yaml": "resources: [web.yaml, login.yaml]"})

    def test_mistakes_in_the_objects_of_flux_are_found_at_their_lines(self):
        self.write_sound_flux_repository()
        self.told(".", "--fail-on-warnings")
        for change, code, text, line in (
                ({"path": "./shopp"}, 4, "has no directory ./shopp", '"path"'),
                ({"prun": True}, 4, "has the unknown field prun", '"prun"'),
                ({"decryption": None}, 4, "has no spec.decryption", '"spec"'),
                ({"dependsOn": [{"name": "infrastructure"}]}, 4, "names the Kustomization flux-system/infrastructure", "infrastructure"),
                ({"postBuild": {"substituteFrom": [{"kind": "ConfigMap", "name": "setings"}]}}, 4, "did you mean settings?", "setings"),
                ({"targetNamespace": "store"}, 4, "namespace store", "store")):
            with self.subTest(text):
                self.write_sound_flux_repository(**change)
                lines = (self.home.root / "cluster/shop.yaml").read_text().splitlines()
                number = next(index for index, written in enumerate(lines, 1) if line in written)
                told = self.told(".", code=code)
                self.assertIn(text, told)
                self.assertIn(f"cluster/shop.yaml:{number} ", told.replace(": ", " "))
        self.assertIn("Namespace store", self.told(".", "--declare"))
        self.told(".", "--fail-on-warnings")

    def test_a_variable_that_no_source_has_is_an_error_if_all_sources_are_known(self):
        self.write_sound_flux_repository()
        self.write({"shop/web.yaml": deployment(env=[{"name": "A", "value": "${TGA}"}])})
        self.assertRegex(self.told(".", code=4), r"defines no variable TGA.*shop/web.yaml:\d\d.*did you mean TAG")
        self.write({"notes.yaml": "# Flux Version: v2.8.1\n"})
        self.assertIn("replaces it with nothing", self.told("."))
        self.write_sound_flux_repository(postBuild={"substituteFrom": [{"kind": "Secret", "name": "elsewhere"}]})
        self.write({"shop/web.yaml": deployment(env=[{"name": "A", "value": "${TGA}"}])})
        self.told(".", "--fail-on-warnings")

    def test_a_misspelled_key_fails_a_release_whose_chart_is_remote(self):
        chart_spec = {"spec": {"chart": "redis", "sourceRef": {"kind": "HelmRepository", "name": "public"}}}
        self.write({"a/release.yaml": manifest(HELM, "HelmRelease", "cache", "shop", spec={"interval": "1h", "chart": chart_spec, "values": {}})})
        self.assertIn("CANNOT TELL", self.told(".", code=4))
        self.write({"a/release.yaml": manifest(HELM, "HelmRelease", "cache", "shop", spec={"interval": "1h", "chart": chart_spec, "value": {}})})
        self.assertIn("did you mean values?", self.told(".", code=4))

    def test_a_secret_that_the_repository_has_is_never_declared(self):
        self.write_sound_flux_repository()
        self.write({"cluster/job.yaml": flux("job", "./job", targetNamespace="shop"), "job/web.yaml": needing("login", "passphrase", "job")})
        self.told(".", "--declare")
        self.assertNotIn("login", (self.home.root / ".kubeloop.yaml").read_text())
        self.assertNotIn("--declare", self.told(".", code=4))

    def test_a_directory_that_is_named_by_itself_gets_the_variables_of_flux(self):
        self.write_sound_flux_repository()
        for words in (["shop"], ["shop", "--then", "shop"]):
            self.assertIn("shop gets the variables of Kustomization flux-system/shop", self.told(*words))

    def test_a_part_of_what_flux_deploys_gets_the_settings_of_the_whole(self):
        self.write({"cluster.yaml": flux("all", "./all", targetNamespace="default", postBuild={"substitute": {"TAG": "1.27"}}),
                    "all/kustomization.yaml": "resources: [../apps/shop, ../apps/wiki/web.yaml]",
                    **overlay("apps/shop", deployment("shop", image="nginx:${TAG}")), "apps/wiki/web.yaml": deployment(image="nginx:${TAG}")})
        self.assertEqual(self.outcomes("apps"), {"all": "ready"})

    def test_a_helm_release_gets_its_values_and_a_remote_chart_is_not_checked(self):
        def release(name, source, **spec):
            return manifest(HELM, "HelmRelease", name, "shop", spec={"interval": "1h", "chart": {"spec": source}, **spec})
        local = {"chart": "./charts/shop", "sourceRef": OWN_SOURCE}
        self.write({**chart("charts/shop"), "cluster/a.yaml": release("a", local, values={"tag": "1.27"}),
                    "cluster/b.yaml": release("b", local, targetNamespace="b", valuesFrom=[{"kind": "ConfigMap", "name": "b"}]),
                    "cluster/values.yaml": manifest("v1", "ConfigMap", "b", "shop", data={"values.yaml": "tag: '1.26'"}),
                    "cluster/c.yaml": release("c", {"chart": "redis", "version": "1.2.3", "sourceRef": {"kind": "HelmRepository", "name": "r"}}),
                    "cluster/r.yaml": manifest("source.toolkit.fluxcd.io/v1", "HelmRepository", "r", "shop", spec={"url": "https://charts.invalid"})})
        self.assertEqual(self.outcomes(".", code=4), {"charts/shop (HelmRelease shop/a)": "ready", "charts/shop (HelmRelease shop/b)": "ready",
                                              "HelmRelease shop/c": "not checked", "cluster": "without a workload"})
        told = self.told("cluster/c.yaml", "--fail-on-warnings", code=4)
        self.assertIn("helm pull --untar redis --repo https://charts.invalid --version 1.2.3", told)
        self.assertNotIn("ready", told)
        for path in ("oci://registry.invalid/charts/redis", "stable/redis"):
            self.assertIn(f"helm pull --untar {path}", self.told(path, code=1))

    def test_argo_cd_is_followed_through_sources_and_sets(self):
        def application_set(name, generator, path, part):
            return manifest(ARGO, "ApplicationSet", name, spec={"goTemplate": "." in path, "generators": [generator], "template": {
                "metadata": {"name": part}, "spec": {"source": {"repoURL": OWN_URL, "path": path}, "destination": {"namespace": part}}}})
        self.write({**chart("charts/shop"), "values/shop.yaml": "tag: '1.27'", **overlay("wiki", deployment(image="nginx:1.277")),
                    "teams/a/web.yaml": deployment(), "teams/b/web.yaml": needing("login"), "listed/web.yaml": deployment(),
                    "argo/shop.yaml": argo("shop", sources=[{"repoURL": OWN_URL, "ref": "values"}, {
                        "repoURL": OWN_URL, "path": "charts/shop", "helm": {"valueFiles": ["$values/values/shop.yaml"]}}]),
                    "argo/wiki.yaml": argo("wiki", source={"repoURL": OWN_URL, "path": "wiki", "kustomize": {"images": ["nginx:1.27"]}}),
                    "argo/typo.yaml": argo("typo", source={"repoURL": OWN_URL, "path": "wikki"}),
                    "argo/far.yaml": argo("far", source={"repoURL": "https://git.invalid/other", "path": "."}),
                    "argo/teams.yaml": application_set("teams", {"git": {"directories": [{"path": "teams/*"}]}}, "{{path}}", "{{path.basename}}"),
                    "argo/list.yaml": application_set("list", {"list": {"elements": [{"at": "listed"}]}}, "{{ .at }}", "list"),
                    "argo/each.yaml": application_set("each", {"clusters": {}}, "{{name}}", "each")})
        self.assertEqual(self.outcomes("argo", code=4), {
            "argo": "without a workload", "charts/shop": "ready", "wiki": "ready", "teams/a": "ready", "teams/b": "failed", "listed": "ready",
            "Application argocd/typo": "failed", "Application argocd/far": "not checked", "ApplicationSet each": "not checked"})

    def test_only_a_group_shares_a_cluster_and_a_finding_says_how(self):
        login = manifest("v1", "Secret", "login", stringData={"password": "correct-horse-battery"})
        rollout = manifest(ARGO, "Rollout", "canary", spec={"template": {"spec": {"containers": []}}})
        self.write({**overlay("platform", login), **overlay("envs/prod/shop", needing("login")), "envs/prod/canary/a.yaml": rollout,
                    **overlay("envs/staging/shop", needing("login"))})
        self.assertIn("groups: [{name: main, paths: [envs/prod/shop, platform]}]", self.told(".", code=4))
        self.write({".kubeloop.yaml": (TESTS / "released/project-2.yaml").read_text()})
        self.assertEqual(self.outcomes(".", code=4), {"platform": "without a workload", "envs/prod/shop": "ready",
                                                      "envs/prod/canary": "cannot tell", "envs/staging/shop": "failed"})
        self.assertNotIn("correct-horse", json.dumps(self.report))
        self.assertEqual(self.outcomes("envs/prod")["envs/prod/shop"], "ready")

    def test_all_that_is_left_out_counts_until_one_command_accepts_it(self):
        rollout = manifest(ARGO, "Rollout", "canary", spec={"replicas": 1})
        scaler = manifest("autoscaling/v2", "HorizontalPodAutoscaler", "canary", spec={
            "maxReplicas": 2, "scaleTargetRef": {"apiVersion": ARGO, "kind": "Rollout", "name": "canary"}})
        self.write({**overlay("shop", "---\n".join([deployment(), rollout, scaler])), "shop/forgotten.yaml": deployment("old"),
                    ".k8s/web.yaml": deployment(), ".github/ci.yaml": "on: push", "made/web.yaml": "apiVersion: v1\nkind: {{ a }} b",
                    "twice/a.yaml": deployment(), "twice/b.yaml": deployment(replicas=2),
                    **overlay("large", deployment("large", resources={"limits": {"nvidia.com/gpu": 1}}))})
        os.mkfifo(self.home.root / "pipe.yaml")
        self.outcomes(".", code=4)
        self.assertEqual((self.report["result"], self.left_out()), ("CANNOT TELL", {
            **dict.fromkeys([".k8s", "made/web.yaml", "pipe.yaml", "shop/forgotten.yaml"], "not-read"),
            "Rollout canary": "not-simulated", "Deployment web": "replaced", "Deployment large": "needs-nodes"}))
        self.told(".", "--declare")
        self.assertTrue((self.home.root / ".kubeloop.yaml").read_text().startswith("format: 2\n"))
        self.assertRegex(self.told("."), "PASS: .* 7 left out and accepted")
        self.write({"shop/more.yaml": deployment("new")})
        self.assertIn("shop/more.yaml was not read", self.told(".", code=4))

    def test_one_environment_does_not_hide_another(self):
        self.write({"k8s/dev/app/web.yaml": deployment(imagePulPolicy="Always"), "k8s/prod/app/web.yaml": needing("login"),
                    "k8s/prod/data/login.yaml": manifest("v1", "Secret", "login", **SOPS)})
        self.assertEqual(self.outcomes("k8s", code=4), {"k8s/dev": "failed", "k8s/prod": "ready"})
        self.write({"k8s/dev/app/web.yaml": needing("login")})
        self.assertEqual(self.outcomes("k8s", code=4), {"k8s/dev": "failed", "k8s/prod": "ready"})

    def test_a_mount_point_cannot_be_made_in_a_read_only_volume(self):
        for path, automount, code in ("/run/secrets", True, 4), ("/run/secrets", False, 0), ("/var/run/secrets", True, 0):
            web = json.loads(deployment(volumeMounts=[{"name": "login", "mountPath": path}]))
            web["spec"]["template"]["spec"].update(volumes=[{"name": "login", "secret": {"secretName": "login"}}],
                                                   automountServiceAccountToken=automount)
            self.write({"web.yaml": manifest("v1", "Secret", "login") + "---\n" + json.dumps(web)})
            self.assertEqual("cannot make the mount point" in self.told("web.yaml", code=code), code == 4)

    def test_a_made_up_host_of_a_database_is_no_fault(self):
        host = {"name": "WORDPRESS_DB_HOST", "valueFrom": {"secretKeyRef": {"name": "database", "key": "host"}}}
        self.write({".kubeloop.yaml": "secrets: [database]",
                    "blog.yaml": deployment(image="wordpress:6", env=[host], readinessProbe={"httpGet": {"port": 80}})})
        self.assertIn("has 1 of 1 pod ready", self.told("blog.yaml"))

    def test_a_remote_chart_excuses_only_what_it_may_bring(self):
        def service(space, app):
            return manifest("v1", "Service", "front", space, spec={"selector": {"app": app}, "ports": [{"port": 80}]})

        def beside_chart(name, *texts):
            release = manifest(HELM, "HelmRelease", "redis", spec={"interval": "1h", "chart": {"spec": {"chart": "redis"}}})
            return {f"{name}/kustomization.yaml": f"{{resources: [all.yaml], namespace: {name}}}",
                    f"{name}/all.yaml": "---\n".join([release, *texts])}

        def ingress(backend):
            return manifest("networking.k8s.io/v1", "Ingress", "a", spec={"defaultBackend": {"service": {"name": backend, "port": {"number": 80}}}})
        self.write({**beside_chart("pods", service(None, "cache")), **beside_chart("backend", ingress("redis-master")),
                    **beside_chart("stranger", ingress("shop")), **overlay("apart", service("pods", "cache")),
                    **overlay("elsewhere", service("other", "cache")),
                    **beside_chart("idle", service(None, "off"), deployment("off", replicas=0), deployment("on"))})
        outcomes = {name: outcome for name, outcome in self.outcomes(".", code=4).items() if outcome != "not checked"}
        self.assertEqual(outcomes, {"pods": "cannot tell", "backend": "without a workload", "apart": "failed", "idle": "ready",
                                    "stranger": "failed", "elsewhere": "failed"})

    def test_patches_data_and_the_optional_controllers_of_flux_are_no_faults(self):
        binding = json.loads(manifest("rbac.authorization.k8s.io/v1", "ClusterRoleBinding", "crd-controller",
                                      roleRef={"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "view"},
                                      subjects=[{"kind": "ServiceAccount", "name": "source-watcher", "namespace": "default"}]))
        binding["metadata"]["labels"] = {"app.kubernetes.io/part-of": "flux"}
        self.write({**overlay("dev", deployment()), **overlay("prod", deployment()), **overlay("flux", json.dumps(binding)),
                    "dev/patch.yaml": manifest(FLUX, "Kustomization", "apps", spec={"interval": "1m"}),
                    "site/index.json": json.dumps({"kind": [1], "metadata": [2]})})
        expected = {"dev": "ready", "prod": "ready", "flux": "without a workload"}
        self.assertEqual(self.outcomes(".", "--fail-on-warnings", "--exclude=dev/patch.yaml"), expected)
        self.assertEqual((self.outcomes(".", code=4), self.left_out()), (expected, {"dev/patch.yaml": "not-read"}))

    def test_the_report_sums_up_what_is_alike_and_shortens_the_errors_of_kustomize(self):
        for name in "abcdefghijkl":
            self.write({f"argo/{name}.yaml": argo(name, source={"repoURL": "https://charts.invalid", "chart": name})})
        self.write({**overlay("a", deployment()), "argo/own.yaml": flux("a", "a", targetNamespace="a"),
                    "lost/kustomization.yaml": "resources: [../part]",
                    "part/kustomization.yaml": "commonLabels: {a: b}\nresources: [gone.yaml]",
                    "twice/kustomization.yaml": "resources: [x.yaml, y.yaml]", "twice/x.yaml": deployment(), "twice/y.yaml": deployment(),
                    "template/web.yaml": manifest("v1", "ConfigMap", "a", "NAMESPACE")})
        told, verbose = self.told(".", code=1), self.told(".", "-v", code=1)
        self.assertEqual([text.count("helm pull") for text in (told, verbose)], [10, 12])
        self.assertIn("left out: 2 more", told)
        self.assertIn("has failed: accumulating resources from 'gone.yaml': open part/gone.yaml: no such file or directory "
                      "See part/kustomization.yaml:2", told)
        self.assertIn("See twice/y.yaml:5", told)
        self.assertIn("field: template/web.yaml:6", told)
        self.assertRegex(told, "no object of Flux or Argo CD was found that deploys [^.]*lost, template, twice")

    def test_what_only_the_simulation_lacks_is_no_fault(self):
        def service(family):
            return manifest("v1", "Service", "web", spec={"ipFamilies": [family], "selector": {"app": "web"}, "ports": [{"port": 80}]})
        saved = json.loads(deployment())
        saved["metadata"].update(resourceVersion="7", uid="0-1")
        self.write({**overlay("six", deployment() + "---\n" + service("IPv6")), **overlay("typo", deployment() + "---\n" + service("IPv5")),
                    "labelled/web.yaml": deployment(), "backup/web.yaml": json.dumps(saved),
                    "labelled/kustomization.yaml": "{resources: [web.yaml], buildMetadata: [managedByLabel]}"})
        self.assertEqual(self.outcomes(".", code=4), {"six": "cannot tell", "typo": "failed", "labelled": "ready"})
        self.assertEqual(self.left_out(), {"Service web": "ipv6", "backup/web.yaml": "not-read"})

    def test_many_warnings_of_one_rule_are_shown_once(self):
        for name in "abcd":
            self.write(overlay(name, deployment(name, env=[{"name": "URL", "value": f"http://orders-{name}:8080"}])))
        told = self.told(".")
        self.assertEqual([text.count("cause:") for text in (told, self.told(".", "-v"))], [1, 4])
        self.assertRegex(told, r"same rule: b/web.yaml:\d+, c/web.yaml:\d+, d/web.yaml:\d+; -v")

    def test_one_round_of_declaring_covers_all_applications(self):
        self.write({**overlay("shop", needing("login", workload="shop")), **overlay("wiki", needing("vault"))})
        self.assertIn("--declare", self.told(".", code=4))
        self.home.kubeloop("run", ".", "--declare")
        self.assertEqual(self.outcomes("."), {"shop": "ready", "wiki": "ready"})

    def test_a_sops_secret_has_its_keys(self):
        self.write({"app/login.yaml": manifest("v1", "Secret", "login", **SOPS), "app/web.yaml": needing("login")})
        self.assertIn("Deployment web has 1 of 1", self.told("app"))
        self.write({"app/web.yaml": needing("login", "passwort")})
        self.assertIn("passwort", self.told("app", code=4))
        self.write(overlay("other", deployment()))
        self.assertEqual(self.outcomes(".", code=4), {"app": "failed", "other": "ready"})

    def test_ready_needs_a_workload_that_ran(self):
        self.write({"off/Chart.yaml": CHART, "off/templates/web.yaml": "{{ if .Values.enabled }}a{{ end }}",
                    "none.yaml": deployment(replicas=0), "kafka.yaml": manifest("kafka.strimzi.io/v1", "Kafka", "a")})
        for path in ("none.yaml", "kafka.yaml"):
            self.assertIn("no errors, but no workload ran", self.told(path))
        self.assertIn("no-workload", self.told("kafka.yaml", "--fail-on-warnings", code=4))
        self.assertIn("the chart renders no object", self.told("./off", code=4))

    def test_the_renderers_take_options(self):
        self.write({**chart("shop"), "app/kustomization.yaml": "resources: [../web.yaml]", "web.yaml": deployment()})
        self.told("./shop", "--helm-option=--set-string=tag=1.27")
        self.told("app", code=1)
        self.told("app", "--kustomize-option=--load-restrictor=LoadRestrictionsNone")

    def test_what_is_found_downloads_nothing_and_stays_in_the_repository(self):
        # These stand-ins only note that they were called, so nothing can reach a network even if the guard fails.
        for name in ("helm", "kubectl"):
            (self.top / name).write_text(f'#!/bin/sh\necho "$@" >> {self.top}/called\nexit 1\n')
            (self.top / name).chmod(0o755)
        self.home.environment["PATH"] = f"{self.top}:{self.home.environment['PATH']}"
        (self.top / "outside.yaml").write_text(deployment())
        shapes = [*(lambda name, key=key: {key: [name]} for key in (
                      "resources", "Resources", "bases", "components", "crds", "configurations", "patchesStrategicMerge",
                      "generators", "transformers", "validators")),
                  *(lambda name, key=key: {key: [{"path": name}]} for key in ("patches", "patchesJson6902", "replacements")),
                  *(lambda name, key=key: {"secretGenerator": [{key: [name]}]} for key in ("files", "envs")),
                  lambda name: {"configMapGenerator": [{"files": [f"a={name}"]}]}, lambda name: {"openapi": {"path": name}},
                  lambda name: {"transformers": [f"apiVersion: builtin\nkind: PatchTransformer\npath: {name}\n"]}]
        names = ("https://git.invalid/a.yaml", "git@git.invalid:a/b", "../../outside.yaml", f"{self.top}/outside.yaml", "../.git/config", "../link")
        cases = [shape(name) for shape in shapes for name in names] + [
            {"helmCharts": [{"name": "a"}]}, {"generators": ["apiVersion: viaduct.ai/v1\nkind: ksops\n"]}]
        self.write({f"k{number}/kustomization.yaml": json.dumps(case) for number, case in enumerate(cases)})
        self.write({**chart("linked"), **chart("plain"), "argo/values.yaml": argo("a", source={
                        "path": "plain", "helm": {"valueFiles": ["../../outside.yaml"]}}),
                    "argo/up.yaml": flux("up", "../"), "argo/part.yaml": flux("part", "k0", components=["../../x"])})
        for link in ("link", "linked/templates/.more.yaml"):
            (self.home.root / link).symlink_to(self.top / "outside.yaml")
        outcomes = self.outcomes(".", code=4)
        self.assertEqual(self.report["result"], "CANNOT TELL")
        self.assertEqual(outcomes.pop("argo"), "without a workload")
        self.assertEqual(list(outcomes.values()), ["not checked"] * (len(cases) + 3))
        self.assertFalse((self.top / "called").exists())


if __name__ == "__main__":
    suite.main()
