"""Tests `kubeloop explain` without an object, and that `why`, `reach` and `capacity` take a workload."""
import json
import os
import pathlib
import sys
import tempfile
import unittest

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path += [str(TESTS / "released"), str(TESTS / "tools")]
import suite  # noqa: E402
from home import Home, wait_until  # noqa: E402


def deployment(name, image="nginx:1.27", **spec):
    container = {"name": "main", "image": image, "resources": {"requests": {"cpu": "1"}}}
    template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": [container], **spec}}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name},
            "spec": {"selector": {"matchLabels": {"app": name}}, "template": template}}


class QuestionsTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        root = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        (root / "bin").symlink_to(pathlib.Path(os.environ["KUBELOOP"]).resolve().parent)
        cls.home = home = Home(root)
        cls.addClassCleanup(home.remove_clusters)
        home.create_cluster("kubeloop", "--nodes=1")
        cls.at_first = home.kubeloop("explain", with_stderr=True)
        rbac, apps = "/apis/rbac.authorization.k8s.io/v1/namespaces/shop", "/apis/apps/v1/namespaces/shop/deployments"
        for path, body in [
                ("/api/v1/namespaces", {"metadata": {"name": "shop"}}),
                ("/api/v1/namespaces/shop/serviceaccounts", {"metadata": {"name": "reader"}}),
                (f"{rbac}/rolebindings", {"metadata": {"name": "view"}, "roleRef": {"kind": "ClusterRole", "name": "view"},
                                          "subjects": [{"kind": "ServiceAccount", "name": "reader"}]}),
                (apps, deployment("web", serviceAccountName="reader")),
                (apps, deployment("web-canary")),
                (apps, deployment("picky", nodeSelector={"disk": "ssd"})),
                ("/api/v1/namespaces/shop/services",
                 {"metadata": {"name": "web"}, "spec": {"selector": {"app": "web"}, "ports": [{"port": 80}]}}),
                ("/api/v1/namespaces/shop/services",
                 {"metadata": {"name": "picky"}, "spec": {"selector": {"app": "picky"}, "ports": [{"port": 80}]}}),
                ("/apis/networking.k8s.io/v1/namespaces/shop/networkpolicies",
                 {"metadata": {"name": "quiet"},
                  "spec": {"podSelector": {"matchLabels": {"app": "web-canary"}}, "policyTypes": ["Egress"]}})]:
            created = home.request("kubeloop", path, body)
            assert created["kind"] != "Status", created
        wait_until("only picky has a problem", lambda: [
            (found["name"], found["causes"][0]["cause"]) for found in home.kubeloop_json("explain")["objects"]
        ] == [("picky", "no usable node matches: its nodeSelector wants disk=ssd")] * 2)

    def ask(self, line, code=0):
        return self.home.kubeloop(*line.split(), code=code, with_stderr=True)

    def test_a_new_cluster_has_no_problem_and_the_answer_leads_on(self):
        self.assertTrue(self.at_first.startswith("Found nothing wrong in the cluster.\n"), self.at_first)
        for command in ("explain", "reach", "why", "capacity"):
            self.assertIn(f"kubeloop {command} KIND/NAME", self.at_first)

    def test_a_workload_stands_for_its_pods_and_a_cause_is_told_once(self):
        answer = self.ask("explain")
        self.assertTrue(answer.startswith("In the cluster, 2 objects are not ready.\n\n  NOT READY  Deployment"), answer)
        self.assertEqual(answer.count("NOT READY"), 2)
        self.assertRegex(answer, "NOT READY  Service shop/picky .*\n +cause:  the same as for Deployment shop/picky\n")

    def test_a_namespace_narrows_the_answer(self):
        self.assertIn("In the namespace shop, 2 objects", self.ask("explain -n shop"))
        self.assertIn("Found nothing wrong in the namespace default", self.ask("explain -n default"))
        self.assertIn('"shpo" not found', self.ask("explain -n shpo", code=1))
        self.assertIn("need a pod", self.ask("explain --would-fit", code=2))

    def test_why_asks_for_the_service_account(self):
        answer = json.loads(self.home.kubeloop("why", "deployment/shop/web", "list", "pods", "-ojson"))
        self.assertEqual(answer["request"]["user"], "system:serviceaccount:shop:reader")
        self.assertEqual(answer["request"]["resourceAttributes"]["namespace"], "shop")
        self.assertIn("shop:default", self.ask("why deploy/web-canary list pods -n shop", code=4))
        self.assertIn('no Deployment "web" in the namespace default', self.ask("why deployment/web list pods", code=1))
        for account in ("sa/reader -n shop", "ServiceAccount/shop/reader"):
            answer = self.home.kubeloop("why", *account.split(), "list", "pods", "-ojson")
            self.assertEqual(json.loads(answer)["request"]["user"], "system:serviceaccount:shop:reader")
        self.assertIn('no ServiceAccount "x" in the namespace default', self.ask("why sa/x list pods", code=1))
        self.assertIn("team/jane", self.ask("why team/jane list pods", code=4))

    def test_reach_asks_from_a_pod_of_that_workload(self):
        self.assertRegex(self.ask("reach deployment/web web:80 -n shop"), r"from the pod web-\w+-\w+ of deployment/web")
        self.assertIn("quiet", self.ask("reach deployment/shop/web-canary web:80", code=4))
        self.assertIn("has no node yet", self.ask("reach deployment/shop/picky web:80", code=1))

    def test_capacity_counts_a_stored_workload_as_it_counts_its_manifest(self):
        self.home.write("web.json", deployment("web", serviceAccountName="reader"))
        self.assertRegex(self.ask("capacity web.json -n shop"), r"^2 ")
        self.assertEqual(self.ask("capacity deployment/web -n shop"), self.ask("capacity web.json -n shop"))
        self.assertIn('no Deployment "none"', self.ask("capacity deployment/none", code=1))

    def test_capacity_in_a_dump_without_the_default_namespace(self):
        dump = suite.ROOT / "docs/examples/regression/store.yaml"
        self.home.write("other.json", deployment("other"))
        for subject in ("deployment/shop/web", "other.json"):
            self.assertIn("Insufficient", self.home.kubeloop("capacity", subject, "--dump", dump))

    def test_the_simulated_kubeloop_of_a_lab_takes_the_same_questions(self):
        self.ask("lab new mine")
        solution = self.home.root / "mine/solution.sh"
        solution.write_text("kubeloop explain | grep 'NOT READY  Service store/{{app}}'\n"
                            "kubeloop reach deployment/{{app}} kubernetes.default:443 -n store | grep ^reached\n"
                            "(kubeloop why deployment/store/{{app}} get pods || true) | grep store:default\n"
                            "kubeloop capacity deployment/{{app}} -n store --max 3 | grep 3\n" + solution.read_text())
        self.assertIn("mine: ok", self.ask("lab lint --virtual mine --only solution"))


if __name__ == "__main__":
    suite.main()
