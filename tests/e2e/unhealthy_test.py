"""A cluster that is unhealthy as Kubernetes would be is no fault of ours: a scenario may end on it. KUBELOOP names the
program."""
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

BAD_PROBE = {"readinessProbe": {"httpGet": {"port": 81}}}


def manifest(version, kind, name, metadata=None, **fields):
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name} | (metadata or {})} | fields


def apply(*arguments, **fields):
    return {"apply": {"inline": manifest(*arguments, **fields)}}


def pod_spec(container, **spec):
    return {"containers": [{"name": "main", "image": "nginx:1.27"} | container]} | spec


def pod(container=None, **spec):
    return apply("v1", "Pod", "web", spec=pod_spec(container or {}, **spec))


def deployment(container=None, **spec):
    labels = {"app": "web"}
    template = {"metadata": {"labels": labels}, "spec": pod_spec(container or {})}
    return apply("apps/v1", "Deployment", "web",
                 spec={"replicas": 2, "selector": {"matchLabels": labels}, "template": template} | spec)


def job_spec(*command):
    return {"template": {"spec": pod_spec({"image": "busybox", "command": command}, restartPolicy="Never")}}


def kubectl(line):
    return {"kubectl": line}


def webhook(groups, resources):
    rule = {"apiGroups": groups, "apiVersions": ["*"], "operations": ["*"], "resources": resources}
    return apply("admissionregistration.k8s.io/v1", "ValidatingWebhookConfiguration", "down", webhooks=[
        {"name": "down.example.com", "admissionReviewVersions": ["v1"], "sideEffects": "None", "rules": [rule],
         "clientConfig": {"service": {"name": "missing", "namespace": "default"}}}])


def owned_by(*owners):
    references = [{"apiVersion": version, "kind": kind, "name": "gone", "uid": kind, "controller": index == 0}
                  for index, (version, kind) in enumerate(owners)]
    return apply("v1", "ConfigMap", "orphan", {"ownerReferences": references})


SETTLE = {"sleep": "10s"}
SERVICE = apply("v1", "Service", "web", spec={"selector": {"app": "web"}, "ports": [{"port": 80}]})


def run(scenarios, time):
    """`scenarios` has the steps by name."""
    with tempfile.TemporaryDirectory() as directory:
        paths = [pathlib.Path(directory, name.lower().replace(" ", "-") + ".yaml") for name in scenarios]
        for path, steps in zip(paths, scenarios.values(), strict=True):
            path.write_text(json.dumps(manifest("kubeloop.dev/v1", "Scenario", path.stem, spec={"steps": steps})))
        return subprocess.run([os.environ["KUBELOOP"], "run", *paths, "--time", time], text=True, capture_output=True,
                              check=False, env=os.environ | {"KUBELOOP_HOME": directory + "/home"})


class Unhealthy(unittest.TestCase):
    def stories(self, scenarios, time="virtual"):
        result = run(scenarios, time)
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        return " ".join(result.stdout.split())

    def story(self, steps, time="virtual"):
        return self.stories({"lesson": steps}, time)

    def all_pass(self, cases):
        told = self.stories({name: [*steps, SETTLE] for name, steps in cases.items()})
        self.assertEqual(told.count("): passed"), len(cases), told)

    def test_a_warning_that_repeats(self):
        self.all_pass({
            "readiness probe": [pod(BAD_PROBE)],
            "missing image": [pod({"image": "shop/web:v2", "imagePullPolicy": "Never"})],
            "missing Secret": [pod(volumes=[{"name": "keys", "secret": {"secretName": "missing"}}])],
            "quota": [kubectl("create quota one --hard=pods=1"), deployment()],
        })

    def test_a_timer_that_fires_long_after_the_last_step(self):
        self.all_pass({
            "CronJob": [apply("batch/v1", "CronJob", "report",
                              spec={"schedule": "*/13 * * * *", "jobTemplate": {"spec": job_spec("true")}})],
            "time to live": [apply("batch/v1", "Job", "once", spec=job_spec("true") | {"ttlSecondsAfterFinished": 760})],
            "container ends": [pod({"image": "busybox", "command": ["sleep", "750"]}, restartPolicy="Never")],
        })

    def test_a_controller_that_may_not_do_its_work(self):
        self.all_pass({
            "no permission": [kubectl("delete clusterrolebinding system:controller:replicaset-controller"), deployment()],
            "webhook for pods": [deployment(), SETTLE, webhook([""], ["pods"]), kubectl("delete deployment web")],
            "webhook for EndpointSlices": [deployment(), SERVICE, SETTLE, webhook(["discovery.k8s.io"], ["*"]),
                                           kubectl("delete pod -l app=web")],
            "owner of a removed API": [owned_by(("extensions/v1beta1", "Deployment"))],
            "second owner of an unknown kind": [owned_by(("v1", "Secret"), ("example.com/v1", "Widget"))],
            "aggregated API is down": [
                apply("apiregistration.k8s.io/v1", "APIService", "v1.example.com", spec={
                    "group": "example.com", "version": "v1", "groupPriorityMinimum": 1, "versionPriority": 1,
                    "insecureSkipTLSVerify": True, "service": {"name": "missing", "namespace": "default"}}),
                kubectl("create namespace shop"), SETTLE, kubectl("delete namespace shop --wait=false")],
        })

    def test_a_fault_that_is_never_healed(self):
        self.all_pass({
            "frozen controllers": [{"fault": {"component": "controller-manager", "kind": "freeze"}}, deployment()],
            "frozen kubelets": [{"fault": {"component": "kubelet-sim", "kind": "freeze", "for": "1h"}}],
        })

    def test_a_user_who_does_what_no_component_would(self):
        self.all_pass({
            "binding": [pod({"resources": {"requests": {"cpu": "100"}}}, schedulerName="by-hand"),
                        apply("v1", "Binding", "web", target={"kind": "Node", "name": "node-1"})],
            "phase": [pod(), SETTLE,
                      kubectl("""patch pod web --subresource=status --type=merge -p '{"status":{"phase":"Pending"}}'""")],
            "Lease": [kubectl("patch lease -n kube-system kube-scheduler --type=merge "
                              """-p '{"spec":{"holderIdentity":"me"}}'""")],
        })

    def test_the_end_of_a_story_names_an_eviction(self):
        story = self.story([pod(nodeName="node-1"), SETTLE,
                            kubectl("annotate node node-1 kubeloop.dev/memory-available=50Mi"), {"sleep": "1m"}])
        self.assertIn("In the end, the pod web is Succeeded (evicted by the kubelet).", story)

    def test_a_rollout_that_is_stuck_on_its_readiness_probe(self):
        steps = [deployment(), {"wait": {"object": "deployment/default/web", "condition": "Available", "within": "1m"}},
                 kubectl("rollout status deployment web"),
                 deployment({"readinessProbe": BAD_PROBE["readinessProbe"] | {"periodSeconds": 1}}), {"sleep": "8s"}]
        for time in ("virtual", "real"):
            with self.subTest(time):
                story = self.story(steps, time)
                self.assertIn("(Unhealthy): Readiness probe failed", story)
                self.assertRegex(story, "In the end, the Deployment web .* is Running, but not Ready")


if __name__ == "__main__":
    unittest.main()
