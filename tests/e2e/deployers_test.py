"""`kubeloop run` renders and installs as Flux, Argo CD and Helm do. KUBELOOP names the program."""
import json

from repository_test import (
    ARGO,
    CHART,
    HELM,
    OWN_SOURCE,
    OWN_URL,
    RepositoryCase,
    argo,
    chart,
    deployment,
    flux,
    manifest,
    needing,
    needs_renderers,
    overlay,
    suite,
)

LOGIN = manifest("v1", "Secret", "login", stringData={"password": "a"})


def documents(*texts):
    return "---\n".join(texts)


def in_shop(name, **spec):
    return flux(name, name, **{"targetNamespace": "shop", **spec})


def node_port(name):
    spec = {"type": "NodePort", "selector": {"app": "web"}, "ports": [{"port": 80, "nodePort": 30080}]}
    return manifest("v1", "Service", name, spec=spec)


@needs_renderers
class OneCluster(RepositoryCase):
    def setUp(self):
        super().setUp()
        self.write({"clusters/prod/all.yaml": documents(in_shop("app"), in_shop("edge"), in_shop("platform")),
                    "app/web.yaml": needing("login"), "edge/a.yaml": node_port("a"), "platform/login.yaml": LOGIN,
                    "platform/shop.yaml": manifest("v1", "Namespace", "shop")})

    def test_its_applications_see_each_other_in_any_order_but_not_those_of_another(self):
        self.assertEqual(self.outcomes(".")["app"], "ready")
        self.write({"clusters/staging/all.yaml": in_shop("app")})
        outcomes = self.outcomes(".", code=4)
        self.assertEqual((outcomes["app in clusters/prod"], outcomes["app in clusters/staging"]), ("ready", "failed"))

    def test_a_deployer_without_a_required_field_or_of_an_unknown_version_does_not_pass(self):
        source = manifest("source.toolkit.fluxcd.io/v1", "GitRepository", "flux-system", "flux-system", spec={"url": OWN_URL})
        for deployer, text in ((in_shop("edge", sourceRef={"kind": "GitRepository", "name": "fleet"}), "nothing deploys"),
                               (in_shop("edge", sourceRef=None), "it has no sourceRef"),
                               (in_shop("edge", interval=None), "it has no interval"),
                               (in_shop("edge", prune=None), "it has no prune"),
                               (manifest(HELM, "HelmRelease", "edge", "shop", spec={"chart": {"spec": {"chart": "edge"}}}),
                                "it has no interval"),
                               (in_shop("edge").replace("fluxcd.io/v1", "fluxcd.io/v2"), "v2 is not simulated")):
            self.write({"clusters/prod/all.yaml": documents(source, in_shop("app"), deployer, in_shop("platform"))})
            self.assertIn(text, self.told(".", code=4))

    def test_what_they_share_can_make_one_fail(self):
        strict = json.loads(manifest("v1", "Namespace", "shop"))
        strict["metadata"]["labels"] = {"pod-security.kubernetes.io/enforce": "restricted"}
        quota = manifest("v1", "ResourceQuota", "team", spec={"hard": {"pods": 0}})
        for text, rule in ((json.dumps(strict), "pod-security"), (documents(manifest("v1", "Namespace", "shop"), quota), "quota-exceeded"),
                           (documents(manifest("v1", "Namespace", "shop"), node_port("b")), "already allocated")):
            self.write({"platform/shop.yaml": text})
            self.assertIn(rule, self.told(".", code=4))

    def test_the_default_nodes_need_not_hold_all_of_them(self):
        large = {"replicas": 3, "resources": {"requests": {"cpu": 3}}}
        self.write({"app/web.yaml": deployment(**large), "edge/b.yaml": deployment("proxy", **large)})
        self.assertIn("more than three nodes", self.told(".", "-v"))

    def test_flux_waits_or_refuses(self):
        for app, platform, text in (
                (in_shop("app", dependsOn=[{"name": "platform"}]), {"dependsOn": [{"name": "app"}]}, "dependsOn has a cycle"),
                (in_shop("app", wait=True), {"dependsOn": [{"name": "app"}]}, "needs the Secret login of platform"),
                (in_shop("app", healthChecks=[{"kind": "Deployment", "name": "webb", "namespace": "shop"}]), {}, "did you mean web?"),
                (in_shop("app", dependsOn=[{"name": "platform", "namespace": "shop"}]), {}, "looks in one namespace only"),
                (flux("app", "app"), {}, "namespace not specified"),
                (in_shop("app", postBuild={"substitute": {"cluster-name": "a"}}), {}, "var name is invalid"),
                (in_shop("app", postBuild={"substitute": {"COUNT": 2}}), {}, "needs a string for COUNT"),
                (in_shop("app", patchesJson6902=[{"patch": []}]), {}, "the field patchesJson6902 is not simulated")):
            with self.subTest(text):
                self.write({"clusters/prod/all.yaml": documents(app, in_shop("platform", **platform))})
                self.assertIn(text, self.told(".", "--exclude=edge", code=4))


@needs_renderers
class Rendering(RepositoryCase):
    def test_flux_builds_every_file_that_it_gets(self):
        web = deployment().replace('"name": "web"', '"name": "web", "namespace": "default"', 1)
        self.write({"cluster/a.yaml": flux("app", "app"), "app/web.yaml": web})
        for name, text in ("values.yaml", "replicas: 2"), (".copy.yaml", web), ("alerts.yaml", "apiVersion: v1\nkind: {{ a }} b"):
            with self.subTest(name):
                self.write({f"app/more/{name}": text})
                self.assertEqual(self.outcomes(".", code=1)["app"], "cannot be rendered")
                (self.home.root / "app/more" / name).unlink()
        self.write({"app/more/values.yaml": "replicas: 2", ".sourceignore": "/*\n!/app/\nmore/\n"})
        self.assertEqual(self.outcomes(".")["app"], "ready")

    def test_settings_replace_those_of_the_kustomization(self):
        self.write({**overlay("base", deployment(image="shop")), "app/kustomization.yaml": json.dumps({
            "resources": ["../base"], "namePrefix": "old-", "images": [{"name": "shop", "newName": "nginx", "newTag": "1.277"}]})})
        for deployer in (
                in_shop("app", namePrefix="new-", images=[{"name": "shop", "newTag": "1.27"}], components=["gone"], ignoreMissingComponents=True),
                argo("app", source={"repoURL": OWN_URL, "path": "app", "directory": {"recurse": False},
                                    "kustomize": {"namePrefix": "new-", "images": ["shop=nginx:1.27"]}})):
            self.write({"cluster/a.yaml": deployer})
            self.assertEqual(self.outcomes(".")["app"], "ready")
            self.assertIn('"name": "new-web"', json.dumps(self.report))
        self.assertIn("1.277", (self.home.root / "app/kustomization.yaml").read_text())

    def test_argo_cd_reads_by_its_own_rules(self):
        self.write({**chart("app"), "app/envs/a.yaml": "tag: '1.27'", "plain/web.yaml": deployment(),
                    "outward/kustomization.yaml": "resources: [../plain/web.yaml]"})
        for source, code, text in (
                ({"path": "app", "helm": {"valueFiles": ["envs/*.yaml"]}}, 0, "PASS"),
                ({"path": "app", "helm": {"kubeVersion": "1.30"}}, 4, "the field kubeVersion is not simulated"),
                ({"path": "app", "helm": {"parameters": [{"name": "tag", "value": 2}]}}, 4, "needs a string"),
                ({"path": "plain", "helm": {"releaseName": "a"}}, 1, "has no Chart.yaml"),
                ({"path": "outward"}, 4, "reads no file outside its directory")):
            with self.subTest(text):
                self.write({"cluster/a.yaml": argo("app", source={"repoURL": OWN_URL, **source})})
                self.assertIn(text, self.told("cluster", code=code))
        self.write({"cluster/a.yaml": argo("app", source={"repoURL": OWN_URL, "path": "app"}),
                    "app/.argocd-source-app.yaml": "helm: {parameters: [{name: tag, value: '1.27'}]}"})
        self.told("cluster")
        self.write({"cluster/a.yaml": manifest(ARGO, "ApplicationSet", "all", spec={
            "generators": [{"list": {"elements": [{}, {}]}}], "template": {"metadata": {"name": "a"}}})})
        self.assertIn("generates two of the Application a", self.told("cluster", code=4))
        self.write({"cluster/a.yaml": manifest(ARGO, "ApplicationSet", "all", spec={
            "generators": [{"clusters": {}}], "template": {"spec": {"source": {"path": "app"}}}})})
        self.assertNotIn("app", self.outcomes(".", "--exclude=outward", code=4))

    def test_the_values_files_of_a_helm_release_replace_the_defaults(self):
        self.write({**chart("app", "tag: '1.27'"), "app/prod.yaml": "replicas: 2"})
        for files, code in (["app/values.yaml", "app/prod.yaml"], 0), (["app/prod.yaml"], 4):
            self.write({"cluster/a.yaml": manifest(HELM, "HelmRelease", "app", "shop", spec={"interval": "1h",
                "chart": {"spec": {"chart": "app", "sourceRef": OWN_SOURCE, "valuesFiles": files}}})})
            self.told(".", code=code)

    def test_a_dependency_in_the_repository_is_built(self):
        def depending(name, other, url):
            return CHART.replace("shop", name) + f"dependencies: [{{name: {other}, version: 1.0.0, repository: 'file://{url}'}}]\n"
        self.write({"app/Chart.yaml": depending("app", "common", "../common"),
                    "app/templates/web.yaml": deployment(image="nginx:TAG").replace("TAG", '{{ include "tag" . }}'),
                    "common/Chart.yaml": depending("common", "shop", "../tags") + "type: library\n",
                    "tags/Chart.yaml": CHART + "type: library\n", "tags/templates/_a.tpl": '{{ define "tag" }}1.277{{ end }}'})
        for path in ".", "./app":
            self.assertIn("nginx:1.277 cannot be pulled", self.told(path, code=4))
        self.assertEqual(list(self.home.root.glob("*/charts")), [])
        self.write({"app/Chart.yaml": depending("app", "shop", "../../outside"), "../outside/Chart.yaml": CHART})
        self.assertIn("leads out of the repository", self.told("./app", code=1))

    def test_a_chart_sees_the_cluster(self):
        self.write({**chart("app", "tag: '1.27'"), "app/charts/sub/Chart.yaml": CHART.replace("shop", "sub"),
                    "app/charts/sub/templates/budget.yaml":
                        'apiVersion: policy/v1{{ if .Capabilities.APIVersions.Has "policy/v1beta1" }}beta1{{ end }}\n'
                        "kind: PodDisruptionBudget\nmetadata: {name: web}\nspec: {maxUnavailable: 1, selector: {}}\n",
                    "app/templates/secret.yaml":
                        '{{- $old := (lookup "v1" "Secret" .Release.Namespace (print "lo" "gin")).data -}}\n'
                        "apiVersion: v1\nkind: Secret\nmetadata: {name: login}\nimmutable: true\n"
                        "data: {password: {{ if $old }}{{ $old.password }}{{ else }}{{ randAlphaNum 9 | b64enc }}{{ end }}}\n"})
        self.told("./app")
        self.told("./app", "--then", "./app")
        self.assertIn("immutable", self.told("./app", "--then", "./app", "--deployed-by=argocd", code=4))


if __name__ == "__main__":
    suite.main()
