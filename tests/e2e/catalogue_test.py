"""Installs the catalogue's stand-ins on a node, as exam tasks do. KUBELOOP names the program."""
import pathlib
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.append(str(ROOT / "tests/tools"))
import suite  # noqa: E402
import yaml  # noqa: E402
from helm_charts import Helms, Loader  # noqa: E402

ENTRIES = yaml.safe_load((ROOT / "features/toolbox/catalogue/catalogue.yaml").read_text())["entries"]
CALICO = "https://raw.githubusercontent.com/projectcalico/calico/v3.30.3/manifests"
BITNAMI = "--repo https://charts.bitnami.com/bitnami"


def paths_of(values: object, path: str = "") -> dict[str, object]:
    if not isinstance(values, dict) or not values:
        return {path[1:]: values} if path else {}
    return {below: leaf for key, part in values.items() for below, leaf in paths_of(part, f"{path}.{key}").items()}


class Catalogue(unittest.TestCase):
    helms: Helms

    @classmethod
    def setUpClass(cls) -> None:
        cls.helms = cls.enterClassContext(Helms(pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))))

    def told(self, script: str, code: int = 0) -> tuple[str, str]:
        ended = self.helms.simulated("set -eo pipefail; " + script)
        self.assertEqual(ended.returncode, code, ended.stdout[-2000:] + ended.stderr)
        return ended.stdout, ended.stderr

    def test_every_address_gives_objects_and_a_warning(self) -> None:
        for entry in ENTRIES:
            files = [f"curl -fsSL '{url}'" for url in entry.get("urls", [])]
            overlays = [f"kubectl kustomize '{url}'" for url in entry.get("kustomizations", [])]
            charts = [f"helm template {url}/{entry['chart']}" if url.startswith("oci:") else
                      f"helm template {entry['chart']} --repo {url}" for url in entry.get("repositories", [])]
            for command in (one for kind in (files, overlays, charts) for one in suite.sample_of(kind, 3)):
                with self.subTest(command):
                    text, warning = self.told(command.replace("*", "v1.2.3"))
                    self.assertIn("stand-in for " + entry["name"], warning)
                    self.assertIn("stand-in for " + entry["name"], text)
                    self.assertTrue([document["kind"] for document in yaml.load_all(text, Loader) if document])

    def test_every_value_changes_the_objects(self) -> None:
        for entry in (entry for entry in ENTRIES if "values" in entry):
            url = entry["repositories"][0]
            source = f"{url}/{entry['chart']}" if url.startswith("oci:") else f"{entry['chart']} --repo {url}"
            for path, value in suite.sample_of(list(paths_of(yaml.safe_load(entry["values"])).items()), 5):
                other = {bool: str(not value).lower(), dict: '{"a":"b"}', list: '["a"]'}.get(type(value), '"30001"')
                render = f"helm template {source}" + (" --set installCRDs=true" if path == "crds.keep" and
                                                      "installCRDs" in entry["values"] else "")
                with self.subTest(chart=entry["chart"], value=path):
                    self.told(f"{render} > a; {render} --set-json '{path}={other}' > b; ! cmp -s a b")

    def test_a_chart_serves_and_is_upgraded(self) -> None:
        self.told("helm repo add bitnami https://charts.bitnami.com/bitnami; helm repo update")
        self.told("helm install web bitnami/nginx --version 17.0.1 --wait --set service.nodePorts.http=30080")
        self.assertIn("nginx", self.told("curl -fsS --retry 5 --retry-all-errors node-1:30080")[0])
        self.told("helm upgrade web bitnami/nginx --set replicaCount=2")
        self.assertRegex(self.told("helm history web")[0], r"(?s)nginx-17\.0\.1.*nginx-22")

    def test_argo_cd_leaves_out_its_crds_only_by_the_value(self) -> None:
        render = "helm template argocd argo-cd --repo https://argoproj.github.io/argo-helm"
        self.assertIn("CustomResourceDefinition", self.told(render + " --skip-crds")[0])
        self.assertNotIn("CustomResourceDefinition", self.told(render + " --set crds.install=false")[0])

    def test_the_gateway_api_gets_a_class(self) -> None:
        install = "helm install ngf oci://ghcr.io/nginx/charts/nginx-gateway-fabric"
        self.assertIn("GatewayClass", self.told(install, code=1)[1])
        self.told("k apply -f https://github.com/kubernetes-sigs/gateway-api/"
                  "releases/download/v1.3.0/standard-install.yaml")
        self.told(f"k wait --for condition=Established crd --all; {install}; k wait --for condition=Accepted gc/nginx")

    def test_the_operator_of_calico_waits_for_an_installation(self) -> None:
        self.told(f"k create -f {CALICO}/operator-crds.yaml -f {CALICO}/tigera-operator.yaml")
        self.told("k -n tigera-operator rollout status deploy/tigera-operator; ! k get namespace calico-system")
        self.told(f"wget -q {CALICO}/custom-resources.yaml; k create -f custom-resources.yaml")
        self.told("k wait --for create tigerastatus/calico --timeout 100s; ls /etc/cni/net.d/10-calico.conflist")

    def test_a_package_brings_its_programs_back(self) -> None:
        for entry in ENTRIES:
            for package, programs in entry.get("packages", {}).items():
                with self.subTest(package):
                    each = f"for p in {' '.join(programs)}; do"
                    install = f"{each} rm /usr/bin/$p; done; apt-get install -y {package}; {each} which $p; done"
                    self.assertIn("stand-in for " + entry["name"], self.told(install)[1])

    def test_the_rest_is_refused_with_what_there_is(self) -> None:
        for command, code, part in [
                (f"helm install db postgresql {BITNAMI}", 1, "argo-cd"),
                ("helm repo add cilium https://helm.cilium.io", 1, "argo-cd"),
                ("helm pull oci://example.org/charts/nginx", 1, "argo-cd"),
                (f"helm template nginx {BITNAMI} --set tls.enabled=true", 1, "the value tls.enabled"),
                (f"helm template nginx {BITNAMI} --version 3.x", 1, "name an exact one"),
                ("kubectl apply -f https://example.org/a.yaml", 1, "standard-install.yaml"),
                ("curl -fsSO https://example.org/a.yaml", 22, "standard-install.yaml"),
                ("apt-get update; apt-get install -y cowsay", 100, "trivy"),
                (f"helm template nginx {BITNAMI} --dry-run=server", 1, "does not ask the cluster"),
                ("helm create own; touch own/Chart.lock; helm dependency build own", 1, "Chart.lock")]:
            with self.subTest(command):
                self.assertIn(part, self.told(command, code)[1])


if __name__ == "__main__":
    suite.main()
