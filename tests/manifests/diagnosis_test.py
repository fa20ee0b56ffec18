"""Runs manifests as a user does, and breaks healthy ones to see whether the diagnosis finds the line.

KUBELOOP names the program.
"""
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

from applications import APPLICATIONS, BREAKS, application, as_yaml, break_field, manifest

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path += [str(TESTS / "released"), str(TESTS / "tools")]
import suite  # noqa: E402
from home import Home, wait_until  # noqa: E402


def pod_spec(*command, image="busybox:1.36", **fields):
    return {"containers": [{"name": "main", "image": image, "command": list(command)}], **fields}


class Case(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.root / "bin").symlink_to(pathlib.Path(os.environ["KUBELOOP"]).parent)
        self.home = Home(self.root)

    def write(self, name, objects):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(as_yaml(objects)[0])

    def told(self, *words, code=0):
        return " ".join(self.home.kubeloop(*words, code=code).split())

    def causes(self, objects, *options, code=4):
        out = self.home.run("kubeloop", "run", "-", "-o", "json", *options, stdin=as_yaml(objects)[0], code=code)
        self.assertNotIn("hunter2-canary", out)
        found = json.loads(out)["scenarios"][0]["steps"][-1]["diagnosis"]
        return [cause for one in found for cause in one["causes"]]

    def cause_of(self, one, code=4):
        return self.causes({"only": one}, code=code)[0]["cause"]


def side_by_side(applications):
    """The objects of all applications, each in a namespace of its name, by "NAME:KIND"."""
    objects = {}
    for name, own in applications.items():
        objects[name] = manifest("v1", "Namespace", name)
        for kind, one in own.items():
            one["metadata"]["namespace"] = name
            objects[f"{name}:{kind}"] = one
    return objects


class BrokenFields(Case):
    def test_a_healthy_application_gets_no_complaint(self):
        self.assertEqual(self.causes(side_by_side({name: application(name) for name in APPLICATIONS}), code=0), [])

    def test_the_first_field_of_each_cause_is_the_broken_one(self):
        """The sample has each break once. A thorough run has it in each application."""
        for first in suite.sample_of(range(len(BREAKS)), len(APPLICATIONS)):
            with self.subTest(first=first):
                applications = {name: application(name) for name in APPLICATIONS}
                broken = {f"{name}:{break_field(name, own, *BREAKS[turn % len(BREAKS)])}"
                          for turn, (name, own) in enumerate(applications.items(), first)}
                objects = side_by_side(applications)
                lines = as_yaml(objects)[1]
                blamed = {lines[one["fields"][0]["line"] - 1] for one in self.causes(objects) if one["fields"]}
                self.assertEqual(blamed, broken)


class Manifests(Case):
    def test_the_story_ends_with_a_workload_whose_owner_is_no_workload(self):
        owner = {"apiVersion": "v1", "kind": "ConfigMap", "name": "site", "uid": "$uid"}
        labels = {"app": "web"}
        deployment = {"apiVersion": "apps/v1", "kind": "Deployment",
                      "metadata": {"name": "web", "ownerReferences": [owner]},
                      "spec": {"selector": {"matchLabels": labels},
                               "template": {"metadata": {"labels": labels}, "spec": pod_spec("sleep", "1000")}}}
        steps = [{"apply": {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "site"}}},
                 {"apply": deployment}, {"sleep": "30s"}]
        (self.root / "owned.yaml").write_text(json.dumps({
            "apiVersion": "kubeloop.dev/v1", "kind": "Scenario", "metadata": {"name": "owned"},
            "spec": {"times": ["virtual"], "steps": steps}}))
        self.assertIn("In the end, the Deployment web has 1 of 1 pod ready.", self.told("run", "owned.yaml"))

    def test_a_stalled_rollout_is_told_diagnosed_and_saved(self):
        objects = application("site")
        for kind, one in objects.items():
            self.write(f"v1/{kind}/object.yaml", {kind: one})
        break_field("site", objects, "MAIN/image", "ngnix:1.27")
        self.write("v2.yaml", objects)
        (self.root / "saved").mkdir()
        words = ["run", "v1", "--then", "v2.yaml", "-n", "shop", "--nodes", "2"]
        story = self.told(*words, "--save", "saved/mine.yaml", "--report=text", "--report=junit=out.xml", code=4)
        saved = self.told("run", "saved/mine.yaml", code=4)
        for part in ["Given: the namespace shop", "waits on the Deployment shop/site, because the new ReplicaSet",
                     "2 pods are available and maxUnavailable 0 requires 2", "In the end, the Deployment shop/site",
                     ": everything is ready", "did you mean nginx?", "field: v2.yaml:"]:
            self.assertIn(part, story)
            self.assertIn(part.removeprefix("field: "), saved)
        self.assertIn("did you mean nginx?", (self.root / "out.xml").read_text())
        self.told(*words, "--save", "v2.yaml", code=1)
        self.assertIn("guessed:", self.told(*words, "--image", "ngnix:1.27"))
        self.assertRegex(story, r"Diagnosis after v1/\S+ and \d+ more: everything is ready(.|\n)*seed 1\): failed, ")
        self.assertIn("Diagnosis after v2.yaml: not ready", story)
        self.assertIn("Diagnosis after v2.yaml: not ready", self.told("run", "v2.yaml", "--then", "v1"))

    def test_restarts_are_counted(self):
        self.write("pod.yaml", {"Pod": manifest("v1", "Pod", "crash", spec=pod_spec("false"))})
        self.assertRegex(self.told("run", "pod.yaml", code=4), r"Pod crash keeps crashing \(\d+ restarts")

    def test_an_ignored_annotation_gets_a_warning(self):
        pods, expected = {}, []
        for name, value, problem in [("run", "crash", "its value is invalid"), ("crash", "yes", "its name is unknown"),
                                     ("stop.mian", "2s", "the pod has no such container"),
                                     ("sandboxError.main", "ok", "it applies to the whole pod")]:
            pods[name] = manifest("v1", "Pod", f"web-{len(pods)}", spec=pod_spec("sleep", "9999"))
            pods[name]["metadata"]["annotations"] = {f"kubeloop.dev/{name}": value, "kubeloop.dev/pull.main": "1s"}
            expected.append(f"the annotation kubeloop.dev/{name} is ignored: {problem}")
        self.assertEqual([one["cause"] for one in self.causes(pods, code=0)], expected)
        objects = application("site")
        objects["Deployment"]["metadata"]["annotations"] = {"kubeloop.dev/run": "5s exit 1"}
        self.assertIn("applies only to pods", self.causes(objects, code=0)[0]["cause"])

    def test_a_job_that_never_runs_is_not_left_to_waiting(self):
        job = {"template": {"spec": pod_spec("true", restartPolicy="Never")}}
        self.assertIn("parallelism is 0", self.cause_of(manifest("batch/v1", "Job", "j", spec=job | {"parallelism": 0})))
        never = manifest("batch/v1", "CronJob", "c", spec={"schedule": "0 0 30 2 *", "jobTemplate": {"spec": job}})
        self.assertIn("names no time that comes", self.cause_of(never, code=0))

    def test_a_cause_is_the_decision_of_the_component(self):
        term = {"matchExpressions": [{"key": "zone", "operator": "In", "values": ["a"]}]}
        required = {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [term]}}
        for fields, words, field in [
            ({"affinity": {"nodeAffinity": required}}, "wants key zone, operator In, values a", "matchExpressions[0]"),
            ({"readinessGates": [{"conditionType": "a.io/b"}]}, "its kubelet keeps it", "[0].conditionType"),
            ({"nodeSelector": {"kubernetes.io/os": "linx"}}, "node-1 say linux", "nodeSelector[kubernetes.io/os]"),
        ]:
            found = self.causes({"Pod": manifest("v1", "Pod", "a", spec=pod_spec("sleep", "1d", **fields))})[0]
            self.assertIn(words, found["cause"])
            self.assertEqual([one["field"].endswith(field) for one in found["fields"]], [True], found)

    def test_a_pvc_that_waits_for_its_pod_in_vain(self):
        common = {"storageClassName": "local", "accessModes": ["ReadWriteOnce"]}
        for size, code in (("1Gi", 0), ("5Gi", 4)):
            found = self.causes({
                "Class": manifest("storage.k8s.io/v1", "StorageClass", "local", volumeBindingMode="WaitForFirstConsumer",
                                  provisioner="kubernetes.io/no-provisioner"),
                "PV": manifest("v1", "PersistentVolume", "disk",
                               spec=common | {"capacity": {"storage": "1Gi"}, "hostPath": {"path": "/d"}}),
                "PVC": manifest("v1", "PersistentVolumeClaim", "data",
                                spec=common | {"resources": {"requests": {"storage": size}}}),
                "Pod": manifest("v1", "Pod", "idle", spec=pod_spec("sleep", "1d"))}, code=code)
            self.assertEqual([one["fields"][0]["field"] for one in found], ["spec.resources.requests.storage"][:code])

    def test_the_page_of_a_run_has_the_recorded_decisions(self):
        self.write("pod.yaml", {"Pod": manifest("v1", "Pod", "a", spec=pod_spec("true", nodeSelector={"disk": "ssd"}))})
        self.told("run", "pod.yaml", "--report=html=page.html", code=4)
        self.assertRegex((self.root / "page.html").read_text(), r'"problems":[^\n]*matches: its nodeSelector wants disk=ssd')

    def test_the_trial_of_a_cronjob_is_not_the_deed_of_the_user(self):
        job = {"spec": {"template": {"spec": pod_spec("true", restartPolicy="Never")}}}
        self.write("c.yaml", {"c": manifest("batch/v1", "CronJob", "c", spec={"schedule": "@yearly", "jobTemplate": job})})
        self.assertIn("The check creates the Job c-trial-", self.told("run", "c.yaml", "--report=text"))

    def test_a_job_is_judged_although_it_would_be_gone_or_not_yet_due(self):
        for policy in ["Never", "OnFailure"]:
            spec = pod_spec("sh", "-c", "echo no such table; exit 2", restartPolicy=policy)
            job = {"ttlSecondsAfterFinished": 0, "backoffLimit": 2, "template": {"spec": spec}}
            self.assertIn("no such table", self.cause_of(manifest("batch/v1", "Job", "once", spec=job)))
            yearly = manifest("batch/v1", "CronJob", "yearly",
                              spec={"schedule": "0 0 1 6 *", "jobTemplate": {"spec": job}})
            self.assertIn("no such table", self.cause_of(yearly))
        spec["containers"][0]["command"] = ["true"]
        yearly["spec"]["schedule"] = "* * * * *"
        self.assertEqual(self.causes({"CronJob": yearly}, code=0), [])

    def test_pods_that_the_kubelet_refuses_or_evicts_again_and_again(self):
        objects = application("site")
        break_field("site", objects, "SPEC/securityContext/sysctls", [{"name": "net.core.somaxconn", "value": "9"}])
        self.assertIn("SysctlForbidden", self.causes(objects)[0]["cause"])
        filler = pod_spec("sh", "-c", "dd if=/dev/zero of=/d/a bs=1M count=2; sleep 9999",
                          volumes=[{"name": "d", "emptyDir": {"sizeLimit": "1Mi"}}])
        filler["containers"][0]["volumeMounts"] = [{"name": "d", "mountPath": "/d"}]
        break_field("site", objects, "SPEC", filler)
        self.assertIn("Evicted", self.cause_of(objects["Deployment"]))

    def test_a_pod_that_waits_for_the_device_of_an_extended_resource(self):
        version, gpu = "resource.k8s.io/v1", "example.com/gpu"
        slow = {"name": "card", "bindingConditions": ["example.com/up"], "bindingFailureConditions": ["example.com/no"]}
        devices = {"driver": "example.com", "allNodes": True, "devices": [slow],
                   "pool": {"name": "all", "generation": 1, "resourceSliceCount": 1}}
        for count, cause in (("1", "binding conditions"), ("2", "no node can give it its devices")):
            spec = pod_spec("sleep", "9999")
            spec["containers"][0]["resources"] = {"limits": {gpu: count}}
            objects = {"DeviceClass": manifest(version, "DeviceClass", "cards", spec={"extendedResourceName": gpu}),
                       "ResourceSlice": manifest(version, "ResourceSlice", "cards", spec=devices),
                       "Pod": manifest("v1", "Pod", "learner", spec=spec)}
            found = self.causes(objects, "--kubernetes-version=1.36")[0]
            self.assertIn(cause, found["cause"])
            self.assertNotIn("resourceClaims", json.dumps(found["fields"]))

    def test_each_container_answers_for_its_own_probe(self):
        containers = [{"name": "a", "image": "redis:7", "readinessProbe": {"tcpSocket": {"port": 1}}},
                      {"name": "b", "image": "nginx", "readinessProbe": {"httpGet": {"port": 80, "path": "/no"}}}]
        self.assertIn("refused", self.cause_of(manifest("v1", "Pod", "two", spec={"containers": containers})))

    def test_a_misspelled_group_is_no_custom_resource(self):
        found = self.causes({"Role": manifest("rbac.authorization.io/v1", "Role", "reader")})
        self.assertEqual(found[0]["fields"][0]["field"], "apiVersion")

    def test_a_limit_in_millibytes_is_blamed(self):
        objects = application("site")
        break_field("site", objects, "MAIN/resources", {"limits": {"memory": "128m"}})
        self.assertIn("limits.memory", self.causes(objects)[0]["fields"][0]["field"])

    def test_a_volume_that_no_container_mounts_is_not_blamed(self):
        volumes = [{"name": name, "secret": {"secretName": name}} for name in ("spare", "needed")]
        spec = pod_spec("sleep", "9999", volumes=volumes)
        spec["containers"][0]["volumeMounts"] = [{"name": "needed", "mountPath": "/data"}]
        self.assertIn("needed", self.cause_of(manifest("v1", "Pod", "a", spec=spec)))

    def test_an_invalid_image_name_is_not_to_be_loaded(self):
        for image, remedy in (("team/app:${TAG}", "replace the placeholder"), ("https://team/app", "write it as")):
            pod = manifest("v1", "Pod", "a", spec=pod_spec(image=image))
            self.assertIn(remedy, self.causes({"Pod": pod})[0]["remedy"])

    def test_a_startup_probe_gets_its_time(self):
        spec = pod_spec("sh", "-c", "sleep 400; exec nginx -g 'daemon off;'", image="nginx")
        spec["containers"][0]["startupProbe"] = {"tcpSocket": {"port": 80}, "failureThreshold": 60}
        self.assertEqual(self.causes({"Pod": manifest("v1", "Pod", "slow", spec=spec)}, code=0), [])

    def test_a_closed_port_in_the_network_of_the_host(self):
        pod = manifest("v1", "Pod", "a", spec={"hostNetwork": True, "containers": [{"name": "a", "image": "nginx"}]})
        pod["metadata"]["labels"] = {"app": "a"}
        service = manifest("v1", "Service", "a", spec={"selector": {"app": "a"}, "ports": [{"port": 8080}]})
        self.assertIn("nothing listens", self.causes({"Pod": pod, "Service": service})[0]["cause"])

    def test_the_next_version_takes_away_a_key_that_running_pods_have_read(self):
        objects = application("site")
        self.write("v1.yaml", objects)
        objects["ConfigMap"]["data"] = {"level": "fast"}
        self.write("v2.yaml", objects)
        self.assertIn("has no key mode", self.told("run", "v1.yaml", "--then", "v2.yaml", code=4))

    def test_the_next_version_breaks_only_pods_that_start_later(self):
        self.write("v1.yaml", application("site"))
        strict = manifest("v1", "Namespace", "default")
        strict["metadata"]["labels"] = {"pod-security.kubernetes.io/enforce": "restricted"}
        self.write("v2.yaml", {"Namespace": strict})
        self.assertIn("violates PodSecurity", self.told("run", "v1.yaml", "--then", "v2.yaml", code=4))
        self.write("v2.yaml", {"ConfigMap": manifest("v1", "ConfigMap", "site", data={"mode": "slow"})})
        self.assertIn("deletes the pod site-", self.told("run", "v1.yaml", "--then", "v2.yaml"))
        self.assertNotIn("deletes the pod", self.told("run", "v1.yaml", "--then", "v1.yaml"))

    def test_a_statefulset_keeps_its_broken_pod(self):
        objects = application("orders")
        self.write("v2.yaml", objects)
        break_field("orders", objects, "MAIN/image", "ngnix:1.27")
        self.write("v1.yaml", objects)
        self.assertIn("kubectl delete pod orders-0", self.told("run", "v1.yaml", "--then", "v2.yaml", code=4))

    def test_the_protocols_of_a_service_and_its_pod_differ(self):
        for image, ports, protocol, words in (("nginx", [], "UDP", "nothing is listening on port 80/UDP"),
                                              ("acme/dns:1", [{"containerPort": 80, "protocol": "UDP"}], "TCP", "only for UDP")):
            pod = manifest("v1", "Pod", "a", spec={"containers": [{"name": "a", "image": image, "ports": ports}]})
            pod["metadata"]["labels"] = {"app": "a"}
            service = manifest("v1", "Service", "a", spec={"selector": {"app": "a"}, "ports": [{"port": 80, "protocol": protocol}]})
            self.assertIn(words, self.causes({"Pod": pod, "Service": service})[0]["cause"])

    def test_an_ingress_needs_the_port_of_a_headless_service(self):
        objects = application("site")
        objects["Service"]["spec"].update(clusterIP="None", ports=[{"port": 80, "targetPort": 8099}])
        self.assertFalse(self.causes(objects)[-1]["warning"])

    def test_a_service_selects_only_a_job(self):
        template = {"metadata": {"labels": {"app": "a"}}, "spec": pod_spec("true", restartPolicy="Never")}
        objects = {"Job": manifest("batch/v1", "Job", "a", spec={"template": template}),
                   "Service": manifest("v1", "Service", "a", spec={"selector": {"app": "a"}, "ports": [{"port": 80}]})}
        self.assertEqual(self.causes(objects)[0]["fields"][0]["field"], "spec.selector")

    def test_one_of_two_metrics_of_an_hpa_has_no_request(self):
        objects = application("site")
        break_field("site", objects, "MAIN/resources", {"requests": {"cpu": "100m"}})
        objects["HPA"] = manifest("autoscaling/v2", "HorizontalPodAutoscaler", "site", spec={
            "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "site"}, "minReplicas": 2, "maxReplicas": 3,
            "metrics": [{"type": "Resource", "resource": {"name": name, "target": {"type": "Utilization", "averageUtilization": 80}}}
                        for name in ("cpu", "memory")]})
        self.assertIn("requests.memory", self.causes(objects)[0]["fields"][0]["field"])

    def test_a_pv_that_is_taken_is_no_missing_class(self):
        common, size = {"storageClassName": "manual", "accessModes": ["ReadWriteOnce"]}, {"storage": "1Gi"}
        objects = {name: manifest("v1", "PersistentVolumeClaim", name, spec={**common, "resources": {"requests": size}})
                   for name in "ab"}
        objects["PV"] = manifest("v1", "PersistentVolume", "pv",
                                 spec={**common, "capacity": size, "hostPath": {"path": "/d"}})
        self.assertIn("belongs to the PVC", self.causes(objects)[0]["cause"])

    def test_a_late_crash_is_no_pass(self):
        late = manifest("v1", "Pod", "late", spec=pod_spec("sh", "-c", "sleep 100; exit 1"))
        self.assertIn("exits with code 1", self.cause_of(late))

    def test_the_value_of_a_secret_in_a_log_stays_hidden(self):
        objects = application("site")
        break_field("site", objects, "MAIN/command", ["sh", "-c", "echo error $TOKEN; exit 1"])
        self.assertIn("its log says: error (hidden)", self.causes(objects)[0]["cause"])

    def test_a_custom_resource_without_its_crd_is_named_as_unchecked(self):
        self.assertIn("no CRD", self.cause_of(manifest("monitoring.coreos.com/v1", "ServiceMonitor", "a"), code=0))

    def test_a_label_that_a_program_or_an_operator_may_set_is_not_blamed(self):
        pod = manifest("v1", "Pod", "db", spec=pod_spec("sleep", "1d"))
        pod["metadata"]["labels"] = {"app": "db"}
        service = manifest("v1", "Service", "db", spec={"selector": {"app": "db", "role": "leader"}, "ports": [{"port": 80}]})
        rules = [{"apiGroups": [""], "resources": ["pods"], "verbs": ["patch"]}]
        role = manifest("rbac.authorization.k8s.io/v1", "Role", "db", rules=rules)
        self.causes({"pod": pod, "service": service}, code=4)
        self.assertIn("its label role", self.causes({"pod": pod, "service": service, "role": role}, code=0)[0]["cause"])
        left_out = self.causes({"service": service, "db": manifest("example.com/v1", "Database", "db", spec={"replicas": 2})}, code=4)
        self.assertTrue(all(cause["warning"] for cause in left_out), left_out)
        pod["metadata"]["labels"] = {"app": "bd"}
        self.causes({"pod": pod, "service": service, "role": role}, code=4)

    def test_a_service_may_select_the_control_plane_and_a_job_may_generate_its_name(self):
        for component, code in (("kube-scheduler", 0), ("kube-sheduler", 4)):
            service = manifest("v1", "Service", "metrics", spec={"selector": {"component": component}, "ports": [{"port": 80}]})
            self.causes({"service": service}, "-n", "kube-system", code=code)
        job = manifest("batch/v1", "Job", "", spec={"template": {"spec": pod_spec("false", restartPolicy="Never")}})
        self.assertIn("exits with code 1", self.cause_of({**job, "metadata": {"generateName": "migrate-"}}))

    def test_wrong_input_is_refused(self):
        self.write("app/site.yaml", application("site"))
        self.told("run", "app", "pod-creation", code=2)
        self.told("run", "pod-creation", "--nodes", "2", code=2)
        self.told("run", "app", "--then", "missing.yaml", code=1)
        self.write("app/base/kustomization.yaml", {})
        self.told("run", "app", code=1)


class Stories(Case):
    def story_of(self, objects):
        steps = [{"apply": {"inline": objects}}, {"sleep": "4m"}]
        self.home.write("s.yaml", manifest("kubeloop.dev/v1", "Scenario", "s", spec={"restless": True, "steps": steps}))
        return self.told("run", "s.yaml", "--time=virtual", "--report=text", "--report=html=page.html")

    def test_no_secret_and_no_token_is_quoted(self):
        expands = pod_spec("$(P)", image="nginx")
        expands["containers"][0]["envFrom"] = [{"secretRef": {"name": "s"}}]
        prints = pod_spec("sh", "-c", "cat /var/run/secrets/kubernetes.io/serviceaccount/token; exit 1")
        story = self.story_of([manifest("v1", "Secret", "s", stringData={"P": "hunter2"}),
                               manifest("v1", "Pod", "a", spec=expands), manifest("v1", "Pod", "b", spec=prints)])
        self.assertIn("its log says: (hidden token)", story)
        self.assertIn("its command cannot be started", story)
        self.assertNotRegex(story + (self.root / "page.html").read_text(), "hunter2|eyJhbGci")

    def test_different_failures_are_not_folded_and_exit_code_0_is_none(self):
        story = self.story_of([manifest("v1", "Pod", f"app-{code}", spec=pod_spec("sh", "-c", f"exit {code}"))
                               for code in range(7)])
        for code in range(1, 7):
            self.assertIn(f"exits with code {code}", story)
        self.assertNotIn("attempt has failed", story)

    def test_a_forbidden_run_is_told(self):
        job = {"spec": {"template": {"spec": pod_spec("sleep", "999", restartPolicy="Never")}}}
        self.assertIn("holds back the due run of", self.story_of([manifest("batch/v1", "CronJob", "c", spec={
            "schedule": "* * * * *", "concurrencyPolicy": "Forbid", "jobTemplate": job})]))


class RealTime(Case):
    def test_explain_follows_each_kind_to_the_crash(self):
        self.addCleanup(self.home.remove_clusters)
        self.home.create_cluster("kubeloop")
        objects = application("orders")
        break_field("orders", objects, "MAIN/env/1/name", "POSTGRES_PASWORD")
        self.write("db.yaml", objects)
        self.home.write("apply.yaml", manifest("kubeloop.dev/v1", "Scenario", "a", spec={
            "steps": [{"apply": {"file": ["db.yaml"]}}]}))
        self.told("run", "apply.yaml", "--name", "kubeloop")
        wait_until("it has crashed", lambda: "exits with code 1" in self.told("explain", "sts/orders"))
        self.assertIn("it waits, because orders-0 must become Ready", self.told("explain", "sts/orders"))
        for name in ["statefulset/orders", "svc/orders", "orders-0"]:
            self.assertRegex(self.told("explain", name), r"^NOT READY .*password .*env\[1\].name of StatefulSet orders")
        self.assertFalse(self.home.kubeloop_json("explain", "pod/orders-0")["diagnosis"]["ready"])
        self.assertIn("is Bound", self.told("explain", "pvc/orders"))
        self.assertIn("is Ready", self.told("explain", "node/node-1"))
        self.told("explain", "deploy/orders", code=1)

    def test_the_story_and_the_web_ui_come_while_the_run_goes_on(self):
        steps = [{"apply": manifest("v1", "Pod", "web", spec=pod_spec("sleep", "9999"))}, {"sleep": "100s"}]
        self.home.write("slow.yaml", manifest("kubeloop.dev/v1", "Scenario", "slow", spec={"steps": steps}))
        with subprocess.Popen(["kubeloop", "run", "slow.yaml", "--time=real", "--ui", "--no-browser"], cwd=self.root,
                              env=self.home.environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                              text=True) as run:
            wanted = {"Watch the run at http", "reports web as Running and Ready", "--time virtual"}
            while wanted and "In the end" not in (line := run.stdout.readline() or "In the end"):
                wanted = {part for part in wanted if part not in line}
            run.terminate()
            rest = run.stdout.read()
        self.assertEqual(wanted, set())
        self.assertIn("interrupted", rest)
        self.assertIn("In the end, the pod web is Running and Ready.", rest)
        self.assertNotIn("binds web", rest)


if __name__ == "__main__":
    suite.main()
