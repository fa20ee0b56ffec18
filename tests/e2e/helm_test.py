"""The simulated helm on a node, with the real Helm 4 as the judge. KUBELOOP names the program."""
import base64
import gzip
import json
import pathlib
import random
import shlex
import shutil
import subprocess
import sys
import tarfile
import tempfile
import unittest

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path.append(str(TESTS / "tools"))
import suite  # noqa: E402
import yaml  # noqa: E402
from helm_charts import CLUSTER, Helms, compare  # noqa: E402

DATA = TESTS / "e2e/helm-charts"
VERSION = shutil.which("helm") and subprocess.check_output(["helm", "version", "--short"], text=True)
needs_helm = unittest.skipUnless(VERSION and VERSION.startswith("v4."), "Helm 4 is not in PATH")
VALUE_FLAGS = ["--set count=3", "--set extra=a,big=7000000", "--set service=false", "--set second.enabled=true",
               "--set map.a=null", "--set-string extra=1", "--set kept=true", "--set global.region=west",
               "--set port=99999", "--set tags.extras=true", "--set 'list={x,y}'"]


def sequence(seed):
    """An install, and five more commands. The port 99999 makes some fail."""
    chance = random.Random(seed)

    def values():
        return " ".join(chance.sample(VALUE_FLAGS, chance.randint(0, 2)))

    commands = [f"install web ./parent --create-namespace {values()}" + chance.choice(["", "", " --server-side=false"])]
    for revision in range(1, 6):
        reuse = chance.choice(["", "", "--reuse-values", "--reset-values", "--reset-then-reuse-values", "--history-max 2"])
        upgrade = f"upgrade web ./parent {reuse} {values()}"
        commands.append(chance.choice([upgrade] * 3 + ["rollback web", f"rollback web {chance.randint(1, revision)}"]))
    return commands


class SimulatedHelm(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        cls.helms = cls.enterClassContext(Helms(pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))))
        cls.helms.copy(DATA / "parent", "parent")

    def told(self, script, code=0, stdin=""):
        ended = self.helms.simulated("set -e; " + script, stdin)
        self.assertEqual(ended.returncode, code, ended.stdout[:2000] + ended.stderr)
        return ended.stdout + ended.stderr

    def state_of(self, namespace):
        """The objects and revisions, without times and without the wording of failures."""
        state = {}
        for path in ("api/v1/{}/configmaps", "api/v1/{}/services", "apis/apps/v1/{}/deployments", "api/v1/{}/secrets",
                     "apis/batch/v1/{}/jobs"):
            for item in self.helms.home.request(CLUSTER, "/" + path.format("namespaces/" + namespace))["items"]:
                metadata = item["metadata"]
                facts = {"labels": {**metadata.get("labels", {}), "createdAt": "", "modifiedAt": ""},
                         "annotations": {**metadata.get("annotations", {}), "deployment.kubernetes.io/revision": ""},
                         "spec": item.get("spec"), "data": item.get("data")}
                if item.get("type") == "helm.sh/release.v1":
                    record = json.loads(gzip.decompress(base64.b64decode(base64.b64decode(item["data"]["release"]))))
                    facts["data"] = [record.get(key) for key in ("config", "manifest", "apply_method")]
                    facts["data"] += [record["info"]["description"].partition(":")[0], record["info"].get("notes")]
                state[path.format("") + "/" + metadata["name"]] = facts
        return json.loads(json.dumps(state).replace(namespace, "NAMESPACE"))

    def outcome(self, namespace, commands, helms):
        """The `helms` take turns."""
        codes = [helms[number % len(helms)](f"helm {command} -n {namespace}").returncode
                 for number, command in enumerate(commands)]
        return {"exit codes": codes, **self.state_of(namespace)}

    @needs_helm
    def test_functions_give_what_helms_give(self):
        lines = [line for line in (DATA / "expressions.txt").read_text().splitlines() if not line.startswith("#")]
        with tempfile.TemporaryDirectory() as directory:
            chart = pathlib.Path(shutil.copytree(DATA / "parent", directory + "/chart"))
            (chart / "templates/cases.yaml").write_text(
                "".join(f"case{number}: {{{{ tpl {json.dumps(line)} . | quote }}}}\n" for number, line in enumerate(lines)))
            self.helms.copy(chart, "cases")
        command = "helm template web ./cases -s templates/cases.yaml"
        real, ours = yaml.safe_load(self.helms.real(command).stdout), yaml.safe_load(self.told(command))
        for number, line in enumerate(lines):
            with self.subTest(line):
                self.assertEqual(ours[f"case{number}"], real[f"case{number}"])

    @needs_helm
    def test_functions_reject_what_helms_reject(self):
        self.helms.copy(DATA / "parent", "wrong")
        for action in suite.sample_of(("until (add 1 1)", 'slice "abc" 1', 'has 1 "abc"', 'mustFromJson "{"',
                                       "deepCopy .Values.no", 'mustQuote "a"', 'base64decode "YQ=="'), 3):
            script = f"echo '{{{{ $_ := {action} }}}}' > wrong/templates/case.yaml; helm template wrong"
            with self.subTest(action):
                self.assertIn("case.yaml", self.helms.real(script).stderr)
                self.assertIn("case.yaml", self.told(script, code=1))

    @needs_helm
    def test_values_and_subcharts_are_merged_as_by_helm(self):
        for flags in ["", r"--set-literal 'a\.b=x' --set 'l[0]=1,l[0].a=2'",
                      "--set second.enabled=true,first.colour=null,global.zone=b -f parent/charts/child/values.yaml",
                      r"--set 'a\.b=01,l[1].x=-2,m={1,b},tags.extras=true' --set-json 'j={\"a\":[1,2]},k=1e6'"
                      .replace('\\"', '"') + " --set-file f=parent/files/a.txt --set-literal 'x=a,b' --set-string s=true"]:
            with self.subTest(flags):
                self.assertEqual(compare(self.helms, "./parent " + flags), ("same", ""))
        wrong = "--set count=-1", "--set count", "--set first=1", "--set a=1,a.b=2", "--set a..b=1"
        for flags in suite.sample_of(wrong, 2):
            with self.subTest(flags):
                self.assertEqual(compare(self.helms, "./parent " + flags)[0], "both refuse")

    @needs_helm
    def test_both_print_the_same_text(self):
        self.helms.copy(DATA / "parent", "text")
        script = "echo '{{ toYaml .Values }}' > text/templates/values.yaml; rm text/templates/hooks.yaml; "
        for command in ("helm template web ./parent", "helm template web ./parent --no-hooks",
                        "helm template web ./parent -s templates/objects.yaml",
                        script + "helm template web ./text --set .Values.count=3"):
            with self.subTest(command):
                self.assertEqual(self.told(command), self.helms.real(command).stdout)
        self.told("helm install web ./parent -n text --create-namespace -l team=a")
        command = "helm get metadata web -n text"
        self.assertEqual(self.told(command), self.helms.real("TZ=UTC " + command).stdout)

    @needs_helm
    def test_a_created_chart_gives_the_objects_of_helms(self):
        self.helms.real("helm create fresh").check_returncode()
        self.told("helm create fresh")
        settings = ("service.type=ClusterIP", "service.port=8080,ingress.enabled=true,httpRoute.enabled=true",
                    "serviceAccount.automount=false,serviceAccount.annotations.a=b,podLabels.a=b,image.tag=1",
                    "autoscaling.enabled=true,autoscaling.targetMemoryUtilizationPercentage=70")
        for values in suite.sample_of(settings, 2, first=1):
            with self.subTest(values):
                self.assertEqual(compare(self.helms, "./fresh --skip-tests --set " + values), ("same", ""))
        self.told("helm install fresh ./fresh -n fresh --create-namespace --wait --timeout 1m")

    @needs_helm
    def test_lint_fails_where_helms_fails(self):
        start = ("rm -rf a; mkdir -p a/templates; cd a; touch values.yaml; "
                 "printf 'apiVersion: v2\\nname: a\\nversion: 1.0.0\\n' > Chart.yaml; ")
        changes = [f"echo {shlex.quote(line)} >> Chart.yaml" for line in (
            "appVersion: 1.10", "icon: a.png", "sources: [here]", "maintainers: [{email: a@b.test}]",
            "maintainers: [{name: a, email: b}]")]
        changes += ["sed -i s/1.0.0/1/ Chart.yaml", "sed -i s/v2/v9/ Chart.yaml", "sed -i /v2/d Chart.yaml",
                    "sed -i s/v2/v1/ Chart.yaml; echo 'type: application' >> Chart.yaml", "touch templates/a.conf",
                    "mkdir -p charts/a; cp Chart.yaml charts/a",
                    "printf 'kind: Deployment\\nmetadata: {name: a}\\n' > templates/a.yaml"]
        wrong = [(change, 1) for change in suite.sample_of(changes, 3, first=2)]
        for change, code in [*wrong, ("echo 'kubeVersion: <1.9' >> Chart.yaml", 0)]:
            script = f"{start}{change}; helm lint ."
            with self.subTest(change):
                real = self.helms.real(script)
                self.assertEqual(real.returncode, code)
                errors = [line for line in self.told(script, code).splitlines() if line.startswith("[ERROR] ")]
                self.assertEqual(bool(errors), bool(code))
                for error in errors:
                    self.assertIn(error.removeprefix("[ERROR] "), real.stdout)

    @needs_helm
    def test_sequences_leave_what_helm_leaves_also_if_both_take_turns(self):
        real, ours = self.helms.real, self.helms.simulated
        for seed in suite.sample_of(range(20), 20, first=3):
            with self.subTest(seed=seed, commands=sequence(seed)):
                expected = self.outcome(f"real-{seed}", sequence(seed), [real])
                self.assertEqual(self.outcome(f"ours-{seed}", sequence(seed), [ours]), expected)
                turns = [real, ours] if seed % 2 else [ours, real]
                self.assertEqual(self.outcome(f"turns-{seed}", sequence(seed), turns), expected)

    def test_a_hook_that_fails_stops_the_upgrade(self):
        self.told("helm install web ./parent -n hooks --create-namespace --set job=works")
        self.assertIn("pre-upgrade hooks failed: resource Job/hooks/migrate",
                      self.told("helm upgrade web ./parent -n hooks --set job=fails,count=5", code=1))
        state = self.state_of("hooks")
        self.assertEqual(state["apis/apps/v1//deployments/web"]["spec"]["replicas"], 2)
        self.assertNotIn("apis/batch/v1//jobs/migrate", state)
        self.assertRegex(self.told("helm history web -n hooks"), r"\n1 .*deployed.*\n2 .*failed")
        self.assertIn("conflict", self.told("kubectl -n hooks scale deployment web --replicas 1; "
                                            "helm upgrade web ./parent -n hooks --no-hooks", code=1))
        self.assertIn("invalid ownership metadata", self.told("helm install other ./parent -n hooks", code=1))
        self.told("helm uninstall web -n hooks")
        self.assertEqual(sorted(self.state_of("hooks")), ["api/v1//configmaps/hook", "api/v1//configmaps/kube-root-ca.crt"])

    def test_charts_come_from_repositories(self):
        self.told("helm repo add demo https://charts.kubeloop.test; helm repo update")
        self.assertRegex(self.told("helm search repo nginx --version '<2'"), r"\ndemo/nginx\s+1.2.0\s+1.28.0")
        self.assertIn("replicaCount: 1", self.told("helm show values demo/node"))
        self.told("helm install a demo/node --set replicaCount=2 --wait --timeout 1m")
        self.assertRegex(self.told("helm status a"), r"a-node +2/2")
        self.told("helm pull demo/redis --version 1.0.0 --untar; helm package redis -d own; helm repo index own")
        self.assertIn("redis-1.0.0.tgz", self.told("cat own/index.yaml"))
        dependency = "dependencies: [{name: redis, version: 1.x, repository: '@demo'}]"
        self.told(f"helm create top; helm lint top; echo {shlex.quote(dependency)} >> top/Chart.yaml")
        self.assertIn("missing in charts/ directory: redis", self.told("helm template top", code=1))
        self.assertIn("redis:7.4.2", self.told("helm dependency update top; helm template top"))
        self.assertIn("has no internet", self.told("helm repo add public https://charts.example.org", code=1))

    def test_a_chart_stays_within_the_limits_and_says_what_is_not_simulated(self):
        self.told("helm create bad; rm -r bad/templates/*")
        for template, error in {
                '{{ define "a" }}{{ include "a" . }}{{ end }}{{ include "a" . }}': "maximum template depth",
                '{{ $_ := set . "t" "{{ tpl .t . }}" }}{{ tpl .t . }}': "maximum template depth",
                '{{ $_ := set .Values "self" .Values }}{{ toYaml .Values }}': "nested too deeply",
                '{{ range until 9 }}{{ repeat 1000 (repeat 1000 "x") }}{{ end }}': "more than 8 MiB",
                '{{ $x := "ab" }}{{ range 99 }}{{ $x = print $x $x }}{{ end }}': "kubeloop: ",
                '{{ $x := list }}{{ range 99 }}{{ $x = concat $x $x (list 1) }}{{ end }}': "too much text",
                '{{ env "HOME" }}': 'function "env" not defined',
                '{{ camelcase "a.b" }}': "only simulated",
                '{{ trimAll "ä" "ö" }}': "only simulated",
                '{{ date "pm" 0 }}': "not simulated",
                '{{ getHostByName "localhost" }}': "not simulated",
                '{{ .Files.Get "../.bashrc" | required "no such file" }}': "no such file",
                '{{ .Values.no.such }}': "nil pointer evaluating interface {}.such"}.items():
            with self.subTest(template):
                self.assertIn(error, self.told("cat > bad/templates/a.yaml; helm template bad", code=1, stdin=template))
        self.assertIn("--post-renderer is unknown or not simulated", self.told("helm template bad --post-renderer x", 1))

    def test_a_cancelled_release_has_failed_and_can_be_upgraded(self):
        self.told("helm create slow")
        for verb, signal in (("install", "TERM"), ("upgrade", "INT")):
            script = (f"bash -c 'until helm list -n slow --pending -q | grep -q slow; do sleep 0.1; done; "
                      f"pkill -{signal} -f ^helm.{verb}' & "
                      f"helm {verb} slow ./slow -n slow {'--create-namespace' * (verb == 'install')} "
                      "--set image.repository=ngnix --wait")
            self.assertRegex(self.told(script, code=1), r"Release slow has been cancelled.\n.* FAILED: context canceled")
            self.assertIn("STATUS: failed", self.told("helm status slow -n slow"))
        self.assertIn("STATUS: deployed", self.told("helm upgrade slow ./slow -n slow"))

    def test_docker_refuses_a_table_format_also_without_rows(self):
        self.assertIn("not simulated", self.told("docker ps --format 'table {{.Names}}' || true"))

    def test_an_archive_stays_within_the_limits_and_its_directory(self):
        for name, size, error in (("a/big", 17 << 20, "more than 16777216 bytes"), ("a/../../x", 1, "parent directory")):
            entry = tarfile.TarInfo(name)
            entry.size = size
            packed = base64.b64encode(gzip.compress(entry.tobuf() + bytes(size + 2048))).decode()
            with self.subTest(name):
                self.assertIn(error, self.told("base64 -d > a.tgz; helm template a.tgz", code=1, stdin=packed))


if __name__ == "__main__":
    suite.main()
