"""Tests that one run reports all wrong references, each once and at its field, and that right ones get no finding.

KUBELOOP names the program.
"""
import copy
import json

from applications import application, as_yaml, break_field, manifest
from diagnosis_test import Case, pod_spec, suite

SETTINGS = manifest("v1", "ConfigMap", "settings", data={"a.conf": "1", "MODE": "fast"})
LOGIN = manifest("v1", "Secret", "login", stringData={"password": "hunter2-canary"})


def pod(spec=None, **container):
    """A pod that no node takes, so that only the check of references can find anything else."""
    main = {"name": "main", "image": "example/shop:1", **container}
    return manifest("v1", "Pod", "shop", spec={"nodeSelector": {"disk": "ssd"}, "containers": [main], **(spec or {})})


def variable(name, value):
    return {"name": name, "value": value}


class References(Case):
    def found(self, objects, *options, code=4):
        """The rule and the path of each finding, apart from the one that keeps the pod from starting."""
        lines = as_yaml(objects)[1]
        return sorted((cause["rule"], lines[cause["fields"][0]["line"] - 1]) for cause in self.causes(objects, *options, code=code)
                      if cause["fields"] and cause["rule"] != "unschedulable")

    def test_no_fault_hides_another(self):
        faults = [("SPEC/serviceAccountName", "robot", "missing-object"), ("SPEC/priorityClassName", "urgent", "missing-object"),
                  ("SPEC/volumes/0/configMap/items/0/key", "Mode", "missing-key"),
                  ("SPEC/volumes/1/persistentVolumeClaim/claimName", "disk", "missing-object"),
                  ("MAIN/env/0/valueFrom/configMapKeyRef/key", "mood", "missing-key"),
                  ("MAIN/env/1/valueFrom/secretKeyRef/name", "vault", "missing-object"),
                  ("MAIN/readinessProbe/PROBE/port", "mian", "probe-port"), ("MAIN/livenessProbe/PROBE/port", "web", "probe-port"),
                  ("MAIN/volumeMounts/0/subPath", "mod", "missing-sub-path"), ("Service/spec/ports/0/targetPort", "web", "target-port"),
                  ("Ingress/spec/defaultBackend/service/port/number", 81, "missing-backend")]
        for name, rejection in [("site", []), ("orders", []), ("preview", []), ("site", [("MAIN/enviroment", "a", "rejected-object")])]:
            with self.subTest(name=name, rejection=rejection):
                objects = application(name)
                broken = [(rule, break_field(name, objects, path, value)) for path, value, rule in faults + rejection]
                self.assertEqual(self.found(objects), sorted(broken))

    def test_an_ignored_finding_hides_nothing(self):
        one = pod(envFrom=[{"configMapRef": {"name": "setings"}}])
        one["metadata"]["annotations"] = {"kubeloop.dev/ignore": "unschedulable"}
        [cause] = self.causes({"Pod": one, "Map": SETTINGS})
        self.assertEqual((cause["remedy"], cause["warning"]), ("did you mean settings?", False))

    def test_init_containers_projected_items_and_claim_templates(self):
        items = [{"key": key, "path": key} for key in ("b.conf", "a.conf", "c.conf")]
        sources = [{"configMap": {"name": "settings", "items": items}}, {"secret": {"name": "none"}}]
        spec = pod({"volumes": [{"name": "all", "projected": {"sources": sources}}], "imagePullSecrets": [{"name": "pull"}],
                    "initContainers": [{"name": "first", "image": "example/a:1", "envFrom": [{"secretRef": {"name": "logn"}}]}]},
                   volumeMounts=[{"name": "all", "mountPath": "/all"}])["spec"]
        claim = {"storageClassName": "fast", "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
        workload = manifest("apps/v1", "StatefulSet", "shop", spec={
            "selector": {"matchLabels": {"app": "shop"}}, "template": {"metadata": {"labels": {"app": "shop"}}, "spec": spec},
            "volumeClaimTemplates": [{"metadata": {"name": name}, "spec": {**claim, "storageClassName": name}} for name in "ab"]})
        self.assertEqual([path.removeprefix("Set/spec/").removeprefix("template/spec/") for _, path in
                          self.found({"Set": workload, "Map": SETTINGS, "Login": LOGIN})],
                         ["volumes/0/projected/sources/0/configMap/items/0/key", "volumes/0/projected/sources/0/configMap/items/2/key",
                          "imagePullSecrets/0/name", "initContainers/0/envFrom/0/secretRef/name",
                          "volumes/0/projected/sources/1/secret/name", "volumeClaimTemplates/0/spec/storageClassName",
                          "volumeClaimTemplates/1/spec/storageClassName"])

    def test_a_workload_that_starts_no_pod_gets_warnings(self):
        spec = pod(envFrom=[{"secretRef": {"name": "none"}}] * 2)["spec"] | {"restartPolicy": "Never"}
        job = manifest("batch/v1", "CronJob", "nightly", spec={
            "schedule": "0 0 * * *", "suspend": True, "jobTemplate": {"spec": {"template": {"spec": spec}}}})
        self.assertEqual(self.found({"Job": job}, code=0), [
            ("missing-object", "Job/spec/jobTemplate/spec/template/spec/containers/0/envFrom/0/secretRef/name")])

    def test_rejected_objects_are_checked_and_count_as_written(self):
        role = {"apiGroup": "rbac.authorization.k8s.io", "kind": "Role", "name": "reader"}
        target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "none"}
        objects = {"Map": {**SETTINGS, "typo": 1},
                   "Pod": pod(env=[{"name": key, "valueFrom": {"configMapKeyRef": {"name": "settings", "key": key}}} for key in ("MODE", "MOOD")]),
                   "Binding": manifest("rbac.authorization.k8s.io/v1", "RoleBinding", "a", roleRef=role, typo=1),
                   "HPA": manifest("autoscaling/v2", "HorizontalPodAutoscaler", "a", spec={"scaleTargetRef": target, "maxReplicas": 2}, typo=1)}
        self.assertEqual([path for rule, path in self.found(objects) if rule != "rejected-object"], [
            "Pod/spec/containers/0/env/1/valueFrom/configMapKeyRef/key", "Binding/roleRef/name", "HPA/spec/scaleTargetRef/name"])

    def test_fields_of_the_wrong_type_are_only_rejected(self):
        space = manifest("v1", "Namespace", "shop")
        for value in (7, "text", [[None]], {"name": [1]}):
            odd = pod(dict.fromkeys(["volumes", "imagePullSecrets", "initContainers"], value),
                      **dict.fromkeys(["env", "envFrom", "args", "volumeMounts", "readinessProbe"], value))
            odd["metadata"]["namespace"] = "no/such space"
            monitor = manifest("monitoring.coreos.com/v1", "PodMonitor", "a", spec={
                "selector": {"matchLabels": value}, "namespaceSelector": {"matchNames": value}, "podMetricsEndpoints": value})
            self.assertEqual({rule for rule, _ in self.found({"Pod": odd, "Monitor": monitor, "Space": space})}
                             - {"missing-object"}, {"rejected-object"})

    def test_what_may_be_missing_or_is_unknown_gets_no_finding(self):
        secret = manifest("external-secrets.io/v1", "ExternalSecret", "vault", spec={"dataFrom": [{}]})
        volumes = [{"name": "maybe", "configMap": {"name": "none", "optional": True}}, {"name": "spare", "secret": {"secretName": "none"}},
                   {"name": "vault", "secret": {"secretName": "vault"}}, {"name": "disk", "emptyDir": {}},
                   {"name": "deep", "configMap": {"name": "settings", "items": [{"key": "a.conf", "path": "conf/a"}]}}]
        mounts = [{"name": name, "mountPath": f"/{number}", "subPath": path} for number, (name, path) in enumerate(
            [("maybe", "a"), ("vault", "a"), ("disk", "a"), ("deep", "conf"), ("deep", "./conf/a"), ("deep", "..data")])]
        maker = {"name": "maker", "image": "bitnami/kubectl", "args": ["create", "secret", "generic", "made"]}
        one = pod({"volumes": volumes, "initContainers": [maker]}, volumeMounts=mounts, args=["$(FROM_VAULT)"],
                  envFrom=[{"secretRef": {"name": "vault"}}, {"secretRef": {"name": "made"}}],
                  env=[{"name": "A", "valueFrom": {"configMapKeyRef": {"name": "settings", "key": "none", "optional": True}}}])
        self.assertEqual(self.found({"Pod": one, "Map": SETTINGS, "Secret": secret}), [])

    def test_variables(self):
        sources = [{"configMapRef": {"name": "settings"}, "prefix": "APP_"}]
        right = [variable("HOST", "a"), variable("URL", "$(HOST)/$(APP_MODE) $$(LATER) $(KUBERNETES_SERVICE_HOST) $(date) $("),
                 variable("LATER", "b")]
        script = ["sh", "-ec", "echo $(hostname) $(cat /a) $((1 + 2)) $(MAKE) $(LATER)"]
        self.assertEqual(self.found({"Pod": pod(envFrom=sources, env=right, command=script), "Map": SETTINGS}), [])
        wrong = pod(envFrom=sources, env=[variable("PATH", "$(PATH):/app"), variable("A", "$(B)$(MODE)"), variable("B", "$(B)")],
                    command=["sh", "-c", "echo $(APP_MOD)"])
        self.assertEqual([cause["remedy"].split(";")[0] for cause in self.causes({"Pod": wrong, "Map": SETTINGS})[1:]],
                         ["define it in env", "move B up in the list env", "define it in env", "define it in env", "did you mean APP_MODE?"])

    def test_the_symptom_and_the_wrong_reference_are_one_finding(self):
        file = {"name": "v", "mountPath": "/etc/nginx/nginx.conf", "subPath": "b.conf"}
        for container, field in [({"readinessProbe": {"httpGet": {"port": "web"}}}, "readinessProbe/httpGet/port"),
                                 ({"volumeMounts": [file]}, "volumeMounts/0/subPath"),
                                 ({"volumeMounts": [{"name": "v", "mountPath": "/a", "subPathExpr": "$(POD)"}]}, "volumeMounts/0/subPathExpr")]:
            spec = pod_spec(image="nginx", volumes=[{"name": "v", "configMap": {"name": "settings"}}])
            spec["containers"][0].update(container)
            self.assertEqual([path for _, path in self.found({"Pod": manifest("v1", "Pod", "a", spec=spec), "Map": SETTINGS})],
                             ["Pod/spec/containers/0/" + field])

    def test_monitors(self):
        objects = application("site")
        objects["Service"]["metadata"]["labels"] = {"app": "site"}
        objects["Service"]["spec"]["ports"][0]["name"] = "web"
        for kind, key in [("ServiceMonitor", "endpoints"), ("PodMonitor", "podMetricsEndpoints")]:
            spec = {"selector": {"matchLabels": {"app": "site"}}, key: [{"port": "web"}, {"port": "main"}]}
            objects[kind] = manifest("monitoring.coreos.com/v1", kind, "site", spec=spec)
            objects["Other" + kind] = manifest("monitoring.coreos.com/v1", kind, "other", spec={
                **spec, "namespaceSelector": {"matchNames": ["elsewhere"]}})
        self.assertEqual(self.found(objects, code=0), [("monitor-port", "PodMonitor/spec/podMetricsEndpoints/0/port"),
                                                       ("monitor-port", "ServiceMonitor/spec/endpoints/1/port")])

    def test_a_host_may_be_served_without_paths(self):
        objects = application("site")
        objects["Ingress"]["spec"]["rules"] = [{"host": "a.example.com"}]
        objects["Redirect"] = manifest("networking.k8s.io/v1", "Ingress", "old", spec={"rules": [{"host": "b.example.com"}]})
        objects["Bare"] = copy.deepcopy(objects["Redirect"])
        objects["Bare"]["metadata"]["name"] = "bare"
        objects["Redirect"]["metadata"]["annotations"] = {"nginx.ingress.kubernetes.io/permanent-redirect": "https://a.example.com"}
        self.assertEqual(self.found(objects, code=0), [("host-without-paths", "Bare/spec/rules/0/host")])

    def test_an_object_of_that_name_in_another_namespace(self):
        one = pod({"nodeSelector": {}}, envFrom=[{"configMapRef": {"name": "settings"}}])
        one["metadata"]["namespace"] = "store"
        [cause] = self.causes({"Pod": one, "Map": SETTINGS})
        self.assertIn("in the namespace store, but there is one in the namespace default", cause["cause"])
        self.assertEqual([field["kind"] for field in cause["fields"]], ["Pod", "ConfigMap"])

    def test_a_hook_sees_only_what_exists_before_it_and_provides_for_the_rest(self):
        hook = {"annotations": {"helm.sh/hook": "pre-install"}}
        spec = pod(envFrom=[{"secretRef": {"name": "login"}}, {"configMapRef": {"name": "settings"}}])["spec"]
        job = manifest("batch/v1", "Job", "migrate", spec={"template": {"spec": spec | {"restartPolicy": "Never"}}})
        job["metadata"] |= hook
        objects = [job, {**LOGIN, "metadata": {"name": "login", **hook}}, SETTINGS, manifest("v1", "Pod", "shop", spec=spec)]
        text = "".join(f"---\n# Source: shop/templates/a.yaml\n{json.dumps(one)}\n" for one in objects)
        report = json.loads(self.home.run("kubeloop", "run", "-", "-o", "json", stdin=text, code=4))
        self.assertEqual([(one["kind"], cause["cause"]) for one in report["scenarios"][0]["steps"][-1]["diagnosis"]
                          for cause in one["causes"] if cause["rule"] != "unschedulable"],
                         [("Job", "there is no ConfigMap settings in the namespace default")])


if __name__ == "__main__":
    suite.main()
