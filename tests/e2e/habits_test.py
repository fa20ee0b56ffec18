"""Tests the command line as users of kubectl and kind type it, the manual in the terminal, and `export logs`."""
import json
import os
import pathlib
import re
import shlex
import subprocess
import sys
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tools"))
import ports  # noqa: E402
import suite  # noqa: E402

RECORDED_ROLES = pathlib.Path(__file__).resolve().parents[1] / "golden/conversations/rbac/bootstrap-cluster-roles.jsonl"
SCENARIO = "apiVersion: kubeloop.dev/v1\nkind: Scenario\nmetadata: {name: s}\nspec:\n"
SHOP = """  steps:
  - apply:
      inline:
      - {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
      - {apiVersion: v1, kind: Secret, metadata: {name: db, namespace: shop}, stringData: {password: sesame}}
      - {apiVersion: v1, kind: Event, metadata: {name: web.v2.1, namespace: shop}, involvedObject: {namespace: shop}}
  - wait: {object: serviceaccount/shop/default, within: 60s}
  - apply:
      inline:
        apiVersion: v1
        kind: Pod
        metadata: {name: web, namespace: shop}
        spec: {containers: [{name: web, image: nginx, env: [{name: PASSWORD, value: sesame}]}]}
  - wait: {object: pod/shop/web, condition: Ready, within: 60s}
"""
JOB = """  steps:
  - apply:
      inline:
        apiVersion: batch/v1
        kind: Job
        metadata: {name: once}
        spec: {template: {spec: {restartPolicy: Never, containers: [{name: once, image: busybox}]}}}
  - wait: {object: job/default/once, event: {reason: SuccessfulCreate}, within: 60s}
"""
AUDIT_POLICY = """apiVersion: audit.k8s.io/v1
kind: Policy
rules: [{level: Request, resources: [{resources: [secrets]}]}]
"""


class Case(unittest.TestCase):
    def setUp(self):
        self.home = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def kubeloop(self, *words, code=0):
        environment = os.environ | {"KUBELOOP_HOME": str(self.home / "state"), "KUBECONFIG": str(self.home / "config")}
        result = subprocess.run([os.environ["KUBELOOP"], *words], cwd=self.home, env=environment, capture_output=True,
                                encoding="utf-8", timeout=120)
        self.assertEqual(result.returncode, code, f"{words}:\n{result.stdout}{result.stderr}")
        return result

    def start_shop(self, *options):
        self.addCleanup(self.kubeloop, "down", "--ignore-not-found")
        self.kubeloop("up", "--nodes", "1", "--port", str(ports.free_port()), *options)
        (self.home / "shop.yaml").write_text(SCENARIO + SHOP)
        self.kubeloop("run", "shop.yaml", "--name", "kubeloop")


class HabitsTest(Case):
    def test_wrong_usage_gets_a_hint(self):
        for line, hint in [("create cluster", "`kubeloop up`"),
                           ("up two", "did you mean `kubeloop up --name two`"),
                           ("up 5", "`kubeloop up --nodes 5`"),
                           ("up cluster.yaml", "`kubeloop up --cluster-config cluster.yaml`"),
                           ("down cluster.yaml", "not expected: cluster.yaml\n"),
                           ("-n shop explain web", "options go after the command"),
                           ("list a -- b c", "not expected: a b c\n"),
                           ("up a b c", "not expected: a b c\n"),
                           ("why a b c d", "not expected: d\n"),
                           ("why pod/web", "use `kubeloop explain pod/web`"),
                           ("logs web", "use `kubectl logs`"),
                           ("run pod-creation --time real --faults", "--faults needs virtual time"),
                           ("run pod-creation --time virtual --keep", "--keep needs real time"),
                           ("reach a/web db:1 -n b", "different namespaces"),
                           ("flow -n shop", "--namespace needs an object"),
                           ("flow --pod ''", "is not of the form"),
                           ("export logs ''", "the name is empty"),
                           ("run --list -l (", "--selector: "),
                           ("help clusters extra", "not expected: extra"),
                           ("help troubleshoting", "did you mean troubleshooting")]:
            self.assertIn(hint, self.kubeloop(*shlex.split(line), code=2).stderr)

    def test_a_file_for_another_tool_is_not_taken_for_a_cluster_file(self):
        for text, hint in [("apiVersion: kind.x-k8s.io/v1alpha4\nkind: Cluster\n", "kind's configuration files"),
                           ("apiVersion: v1\nkind: Pod\n---\nkind: Service\n", "found Kubernetes manifests")]:
            (self.home / "other.yaml").write_text(text)
            self.assertIn(hint, self.kubeloop("up", "--cluster-config", "other.yaml", code=1).stderr)

    def test_a_workload_is_not_a_pod_and_down_names_the_context(self):
        config = "{apiVersion: v1, kind: Config, current-context: mine, contexts: [{name: mine}]}"
        (self.home / "config").write_text(config)
        self.start_shop()
        self.assertIn("Node node-1", self.kubeloop("explain", "node", "node-1").stdout)
        (self.home / "job.yaml").write_text(SCENARIO + JOB)
        self.kubeloop("run", "job.yaml", "--name", "kubeloop")
        self.assertIn('did you mean "job/once"?', self.kubeloop("explain", "once", code=1).stderr)
        self.assertIn('no Job "none"', self.kubeloop("reach", "job/none", "kubernetes:443", code=1).stderr)
        self.assertIn("about another kind", self.kubeloop("flow", "--pod", "once").stderr)
        self.assertIn("write pod/jobs/once", self.kubeloop("explain", "jobs/once", "-n", "jobs", code=1).stderr)
        self.assertIn("another: kubeloop", self.kubeloop("down", "--name", "two", "--ignore-not-found").stderr)
        self.assertIn("stop the cluster first", self.kubeloop("repair", code=7).stderr)
        self.assertRegex(self.kubeloop("down").stderr, 'Deleting cluster "kubeloop"\nThe current context is now "mine"')

    def test_down_ignores_only_a_missing_cluster(self):
        self.assertIn('no cluster "kubeloop" to delete', self.kubeloop("down", code=1).stderr)
        self.kubeloop("down", "--ignore-not-found")
        (self.home / "state/kubeloop").mkdir(parents=True)
        (self.home / "state/kubeloop/cluster.json").write_text("damaged")
        self.kubeloop("down", "--ignore-not-found", code=1)

    def test_help_shows_a_page_but_a_command_comes_first(self):
        self.assertEqual(self.kubeloop("help", "clusters").stdout, (suite.ROOT / "docs/guides/clusters.md").read_text())
        self.assertRegex(self.kubeloop("help", "topics").stdout, r"\n  guides/whatif +Simulate")
        self.assertIn("kubeloop help node-autoscaling ", self.kubeloop("help", "bootTime").stdout)
        self.assertIn("kubeloop help topics", self.kubeloop("help", "xyzzy", code=2).stderr)
        command = self.kubeloop("help", "whatif")
        self.assertEqual(command.stdout, self.kubeloop("whatif", "--help").stdout)
        self.assertIn("kubeloop help guides/whatif", command.stderr)

    def test_the_list_of_scenarios_honours_a_selector(self):
        listed = self.kubeloop("run", "--list", "-l", "suite=lessons").stdout
        self.assertIn("running-is-not-ready", listed)
        self.assertNotIn("pod-creation", listed)
        self.assertEqual(json.loads(self.kubeloop("run", "--list", "-l", "a=b", "-o", "json").stdout)["scenarios"], [])

    def test_a_failed_step_or_check_is_printed_once(self):
        for spec in ["  steps: [{assert: {objects: nodes, count: 7}}]",
                     "  steps: [{sleep: 1s}]\n  checks: [{name: many, objects: nodes, count: 7}]"]:
            (self.home / "s.yaml").write_text(SCENARIO + spec)
            printed = self.kubeloop("run", "s.yaml", "--time", "virtual", code=4).stdout
            self.assertEqual(printed.count("expected 7"), 1, printed)

    def test_a_failure_is_not_blamed_on_the_last_write_or_recorded_silently(self):
        (self.home / "s.yaml").write_text(SCENARIO + "  steps: [{delete: {object: pod/default/none}}]")
        self.assertIn("may be unrelated", self.kubeloop("run", "s.yaml", "--time", "virtual", code=1).stdout)
        self.assertIn("contains this failure", self.kubeloop("sched", "record", "s.yaml", "--out", "a", code=4).stderr)

    def test_exported_logs_have_no_secrets_and_a_stopped_cluster_says_what_is_missing(self):
        (self.home / "policy.yaml").write_text(AUDIT_POLICY)
        self.start_shop("--apiserver-flag", "audit-log-path=-", "--apiserver-flag", "audit-policy-file=policy.yaml")
        self.assertIn("sesame", (self.home / "state/kubeloop/logs/apiserver.log").read_text())
        self.kubeloop("export", "logs", "report")
        files = {path.name: path.read_text() for path in (self.home / "report").rglob("*.*")}
        self.assertRegex(files["pods.txt"], r"\nshop +web +1/1 +Running")
        self.assertIn("pods/shop/web", files["writes.txt"])
        self.assertTrue(json.loads(files["status.json"])["ready"])
        for secret in ["sesame", "c2VzYW1l", "PRIVATE KEY", "key-data"]:
            self.assertEqual([name for name, text in files.items() if secret in text], [])
        self.assertIn("is not empty", self.kubeloop("export", "logs", "report", code=1).stderr)
        self.kubeloop("stop")
        self.assertEqual(self.kubeloop("__complete", "ssh", "").stdout, "")
        self.assertIn("does not respond", self.kubeloop("export", "logs", "stopped").stderr)
        self.assertIn("stopped", (self.home / "stopped/logs/scheduler.log").read_text())
        self.assertIn("typo does not exist", self.kubeloop("down", "--kubeconfig", "typo").stderr)


class QuestionsToOneCluster(Case):
    @classmethod
    def setUpClass(cls):
        cls.first = Case()
        cls.addClassCleanup(cls.first.doCleanups)
        cls.first.setUp()
        cls.first.start_shop()

    def setUp(self):
        self.home = self.first.home

    def test_slashes_in_the_targets_of_why_and_reach(self):
        def asked(target):
            answer = self.kubeloop("why", "jane", "get", *shlex.split(target), "-ojson", code=4)
            return json.loads(answer.stdout)["request"]

        self.assertIn(", 1 node, ", self.kubeloop("status").stdout)
        for long, short in [("pods/shop/web", "pods/web -n shop"),
                            ("deploy.apps/shop/web/scale", "deploy/web -n shop --subresource scale"),
                            ("pods/web/log", "pods/web --subresource log"),
                            ("pods/web/log --subresource log", "pods/web/log"),
                            ("pods -n ''", "pods"),
                            ("nodes/metrics", "nodes --subresource metrics"),
                            ("csr/nodeclient", "csr --subresource nodeclient"),
                            ("deploy/api/finalizers", "deploy/api --subresource finalizers"),
                            ("nodes/a/proxy", "nodes/a --subresource proxy")]:
            self.assertEqual(asked(long), asked(short))
        self.assertEqual(asked("signers/example.com/a")["resourceAttributes"]["name"], "example.com/a")
        self.assertIn("write pods/shop/proxy/", self.kubeloop("why", "jane", "get", "pods/shop/proxy", code=4).stdout)
        for target, meant in [("pods/shop/proxy/", ["shop", "proxy", None]), ("pods/log", ["default", None, "log"])]:
            request = asked(target)["resourceAttributes"]
            self.assertEqual([request.get(key) or None for key in ("namespace", "name", "subresource")], meant)
        self.assertIn('"evict" is ignored', self.kubeloop("why", "jane", "create", "pods/evict", code=4).stdout)
        self.assertIn("read as a URL path", self.kubeloop("reach", "shop/web", "svc/api", code=4).stderr)
        self.assertEqual(self.kubeloop("reach", "shop/web", "api.shop/healthz", code=4).stderr, "")
        for url in ["none/items:list", "none/v1/items:1", "none/?at=1:30"]:
            self.assertIn("no Service none", self.kubeloop("reach", "shop/web", url, code=4).stdout)
        for line, hint in [("why jane get pods/shop/web -n other", "different namespaces"),
                           ("why jane get pods/shop/web -n default", "different namespaces"),
                           ("why jane get pods/shop/web -A", "different namespaces"),
                           ("why jane get nodes/shop/a", "not of the form RESOURCE/NAME"),
                           ("why jane get pods//web", "not of the form"),
                           ("reach - kubernetes.default:443 -n shpo", '"shpo" not found'),
                           ("reach shop/web default/kubernetes:443", "SERVICE.NAMESPACE:PORT")]:
            self.assertIn(hint, self.kubeloop(*line.split(), code=1).stderr)

    def test_why_knows_the_subresources_in_the_default_roles_of_kubernetes(self):
        targets = set(re.findall(r'"([a-z]+)/([a-z]+)"', RECORDED_ROLES.read_text()))
        self.assertGreater(len(targets), 30)
        for resource, subresource in sorted(targets):
            answer = self.kubeloop("why", "jane", "get", f"{resource}/{subresource}", "-ojson", code=4)
            self.assertEqual(json.loads(answer.stdout)["request"]["resourceAttributes"].get("subresource"), subresource)

    def test_names_of_pods_and_components(self):
        for pod in [["shop/web"], ["web", "-n", "shop"], ["web", "-n=shop"], ["shop/web", "-n="],
                    ["pod/web", "-n", "shop"]]:
            self.assertIn("shop/web is on node-1", self.kubeloop("explain", *pod).stdout)
            self.assertIn("wrote pods/shop/web", self.kubeloop("flow", "--pod", *pod).stdout)
            self.assertRegex(self.kubeloop("reach", *pod, "kubernetes.default:443").stdout, "^reached")
        self.assertIn("No events found for pod default/web", self.kubeloop("flow", "--pod", "web").stderr)
        self.assertEqual(self.kubeloop("flow", "--pod", "shop/web").stderr, "")
        self.assertNotIn("web.v2", self.kubeloop("flow", "--pod", "shop/web").stdout)
        self.assertIn("kube-scheduler\nkubelet-sim", self.kubeloop("__complete", "logs", "kube").stdout)
        self.assertIn("read as a namespace", self.kubeloop("explain", "deploymnt/web", code=1).stderr)
        self.assertIn(" scheduler", self.kubeloop("logs", "kube-scheduler").stdout)
        self.assertEqual(self.kubeloop("__complete", "explain", "-n", "shop", "").stdout, "web\n")
        self.assertEqual(self.kubeloop("__complete", "ssh", "").stdout, "node-1\n")


if __name__ == "__main__":
    suite.main()
