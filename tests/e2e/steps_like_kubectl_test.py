"""The steps `apply`, `drain` and `undo` do what the commands of kubectl do.

KUBELOOP names the program. No test needs kubectl.
"""
import json

from kubectl_step_test import POD, InHome, suite

DRAIN = "drain node-1 --ignore-daemonsets --delete-emptydir-data --timeout=2m"


def settings(**data):
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "settings"}, "data": data}


def has_settings(**data):
    return {"assert": {"object": "configmap/settings", "matches": {"data": data}}}


def workload(kind, image="nginx:1.27", annotations=None, **pod_spec):
    template = {"metadata": {"labels": {"app": "web"}},
                "spec": {"containers": [{"name": "app", "image": image}], **pod_spec}}
    return {"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": "web", "annotations": annotations or {}},
            "spec": {"selector": {"matchLabels": {"app": "web"}}, "template": template}}


class Apply(InHome):
    def test_a_second_apply_removes_a_field_unless_the_mode_is_merge(self):
        twice = [{"apply": settings(old="a")}, {"apply": settings(new="b")}]
        self.run_steps([*twice, has_settings(old=None, new="b")])
        self.run_steps([*twice, has_settings(old="a")], code=4)
        self.run_steps([*twice, has_settings(old="a", new="b")], applyMode="merge")

    def test_kubectl_removes_what_the_step_has_applied_and_keeps_what_others_have_set(self):
        self.write("own/new.json", settings(new="b"))
        self.run_steps([{"apply": settings(old="a")},
                        {"patch": {"object": "configmap/settings", "with": {"data": {"other": "c"}}}},
                        {"kubectl": "apply -f new.json"}, has_settings(old=None, new="b", other="c")])

    def test_a_manifest_that_is_too_large_for_kubectl_needs_the_mode_merge(self):
        large = [{"apply": settings(text="x" * 300_000)}]
        self.assertIn("Too long", self.run_steps(large, code=1)["message"])
        self.run_steps(large, applyMode="merge")

    def test_the_setup_of_a_lab_removes_fields_and_does_not_show_its_manifests(self):
        self.home.kubeloop("lab", "new", "demo")
        [setup] = self.home.root.glob("**/demo/setup.yaml")
        steps = [{"apply": settings(old="a")}, {"apply": settings(**{"no key": "a"}), "refused": {"code": 422}},
                 {"apply": settings(new="b")}, has_settings(old=None, new="b"),
                 {"assert": {"object": "configmap/settings", "matches": {"metadata": {"annotations": None}}}}]
        setup.write_text(setup.read_text() + "".join(f"  - {json.dumps(step)}\n".replace("}}", "} }")
                                                     for step in steps))
        self.assertIn(": ok", self.home.kubeloop("lab", "lint", setup.parent, "--virtual"))


class Drain(InHome):
    def test_the_step_and_kubectl_refuse_and_evict_the_same_pods(self):
        ended = {**POD, "spec": {"restartPolicy": "Never",
                                 "containers": [{"name": "app", "image": "busybox:1.36", "command": ["true"]}]}}
        scratch = workload("Deployment", volumes=[{"name": "scratch", "emptyDir": {}}])
        for name, manifest, force, is_refused, left in (("no controller", POD, False, True, 1),
                                                        ("forced", POD, True, False, 0),
                                                        ("ended", ended, False, False, 0),
                                                        ("emptyDir", scratch, False, False, 0),
                                                        ("DaemonSet", workload("DaemonSet"), True, False, 1)):
            before = [{"apply": manifest}, {"sleep": "30s"}]
            remains = {"assert": {"objects": "pods", "matches": {"spec": {"nodeName": "node-1"}}, "count": left}}
            for step in ({"drain": {"node": "node-1", "within": "2m", "force": force}},
                         {"kubectl": DRAIN + " --force" * force}):
                with self.subTest(name, step=step):
                    report = self.run_steps([*before, step, remains], code=1 if is_refused else 0)
                    self.assertEqual("declare no controller" in report.get("message", ""), is_refused)

    def test_a_refusal_is_not_a_drain_that_is_blocked(self):
        drain = {"drain": {"node": "node-1", "within": "20s", "blocked": True}}
        message = self.run_steps([{"apply": POD}, {"sleep": "30s"}, drain], code=1)["message"]
        self.assertRegex(message, "default/web.*force: true")


class Undo(InHome):
    @staticmethod
    def releases(kind):
        return [{"apply": workload(kind, annotations={"note": "first"})}, {"sleep": "1m"},
                {"apply": workload(kind, "nginx:1.28", {"note": "second"})}, {"sleep": "1m"}]

    def test_the_step_and_kubectl_restore_the_same(self):
        for kind in ("Deployment", "DaemonSet", "StatefulSet"):
            name = f"{kind.lower()}/web"
            for revision, image, note in ((0, "nginx:1.27", "first"), (2, "nginx:1.28", "second")):
                wanted = {"metadata": {"annotations": {"note": note if kind == "Deployment" else "second"}},
                          "spec": {"template": {"spec": {"containers": [{"image": image}]}}}}
                for step in ({"undo": {"object": name, "toRevision": revision}},
                             {"kubectl": f"rollout undo {name} --to-revision={revision}"}):
                    with self.subTest(step):
                        self.run_steps([*self.releases(kind), step, {"assert": {"object": name, "matches": wanted}}])

    def test_they_refuse_the_same(self):
        pause = {"patch": {"object": "deployment/web", "with": {"spec": {"paused": True}}}}
        releases = self.releases("Deployment")
        for before, revision, message in ((releases[:2], 0, "no rollout history found"),
                                          (releases, 7, "unable to find specified revision 7"),
                                          ([*releases, pause], 0, "cannot rollback a paused deployment")):
            for step in ({"undo": {"object": "deployment/web", "toRevision": revision}},
                         {"kubectl": f"rollout undo deployment/web --to-revision={revision}"}):
                with self.subTest(step):
                    self.assertIn(message, self.run_steps([*before, step], code=1)["message"])


if __name__ == "__main__":
    suite.main()
