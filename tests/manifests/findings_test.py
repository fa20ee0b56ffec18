"""Tests the rules of the diagnosis by their documented examples, and what a check in CI uses: reports and .kubeloop.yaml.

KUBELOOP names the program.
"""
import json
import re
from xml.etree import ElementTree

from applications import OWN_BREAKS, application, as_yaml, break_field, manifest, own_application
from diagnosis_test import TESTS, Case, pod_spec, suite


def pod(*command, name="app", image="busybox:1.36", **container):
    spec = pod_spec(*command, image=image)
    spec["containers"][0].update(container)
    return manifest("v1", "Pod", name, spec=spec)


def rules_of(causes):
    return [cause["rule"] for cause in causes if cause["rule"] != "not-checked"]


def broken_site(*changes):
    objects = application("site")
    for path, value in changes:
        break_field("site", objects, path, value)
    return objects


class Rules(Case):
    EXAMPLES = re.findall(r"^### (\S+)\n\n\*\*(\w+)\.\*\* (.*?)```yaml\n(.*?)```",
                          (TESTS.parent / "docs/reference/manifest-check.md").read_text(), re.MULTILINE | re.DOTALL)

    def test_each_example_gives_its_rule_level_and_line(self):
        for rule, level, _, text in self.EXAMPLES:
            with self.subTest(rule):
                changed = re.sub(r"\S+  # next version: ", "", text)
                (self.root / "v1.yaml").write_text(text)
                (self.root / "v2.yaml").write_text(changed)
                report = self.home.kubeloop_json("run", "v1.yaml", *(["--then", "v2.yaml"] if changed != text else []),
                                                 code=4 if level == "Error" else 0)
                causes = [cause for found in report["scenarios"][0]["steps"][-1]["diagnosis"] for cause in found["causes"]
                          if level == "Note" or cause["rule"] != "not-checked"]
                self.assertEqual([cause["rule"] for cause in causes], [rule])
                if level != "Note":
                    self.assertIn("# here" if "# here" in text else "#", text.splitlines()[causes[0]["fields"][0]["line"] - 1])

    def test_the_page_and_the_schema_list_all_rules(self):
        self.write("a.yaml", {"Pod": pod("sleep", "9999")})
        self.told("run", "a.yaml", "--report=sarif=out")
        rules = self.home.read("out")["runs"][0]["tool"]["driver"]["rules"]
        self.assertEqual(rules.pop()["id"], "left-out")  # which is accepted, not ignored
        schema = json.loads(self.told("lint", "--schema", "project"))
        self.assertEqual(schema["$defs"]["ignoredFindings"]["items"]["properties"]["rule"]["enum"], [rule["id"] for rule in rules])
        for rule, (name, _, text, _) in zip(rules, self.EXAMPLES, strict=True):
            self.assertEqual(rule["id"], name)
            self.assertIn(rule["shortDescription"]["text"], " ".join(text.split()))

    def test_a_broken_field_is_found_although_the_images_are_unknown(self):
        self.assertEqual(rules_of(self.causes(own_application(), "--fail-on-warnings", code=0)), [])
        for path, value, rule in OWN_BREAKS:
            with self.subTest(path=path, value=value):
                objects = own_application()
                broken = break_field("site", objects, path, value)
                lines = as_yaml(objects)[1]
                causes = self.causes(objects, "--fail-on-warnings")
                self.assertEqual({(cause["rule"], lines[cause["fields"][0]["line"] - 1]) for cause in causes if cause["fields"]},
                                 {(rule, broken)})

    def test_what_only_looks_like_an_address_gets_no_warning(self):
        values = {"NAME": "a", "SIDECAR_IMAGE": "node:2200", "OWNER": "app:1000", "BACKUP_URL": "s3://backups/daily", "DB_HOST": "localhost",
                  "LISTEN_ADDR": "any:8080", "PAY_URL": "https://pay.example.com", "PEER_URL": "http://$(NAME).peers:80",
                  "TRACE_URL": "http://jaeger.tracing.svc:4317", "LDAP_HOST": "ldap.corp", "USE_HOST": "true",
                  "RABBIT_VHOST": "orders", "PG_HOST": "ledger-rw",
                  "CONFIG": "# url: http://old:80\nupstream pool {\n}\nproxy_pass http://pool;"}
        objects = {"Pod": pod(image="example/app", env=[{"name": name, "value": value} for name, value in values.items()]),
                   "Cluster": manifest("postgresql.cnpg.io/v1", "Cluster", "ledger")}
        self.assertEqual(rules_of(self.causes(objects, "--fail-on-warnings", code=0)), [])

    def test_a_failed_call_counts_only_if_it_would_fail_again(self):
        objects = own_application()
        objects["Pod"] = pod("sh", "-c", "sleep 30; n=ledger; nc -z -w1 $n 9000; nslookup $n-2; sleep 9999")
        self.write("v1.yaml", objects)
        objects["Policy"]["spec"]["ingress"] = [{}]
        objects["Second"] = manifest("v1", "Service", "ledger-2", spec=objects["Ledger"]["spec"])
        self.write("v2.yaml", objects)
        first, second = self.told("run", "v1.yaml", "--then", "v2.yaml", "--report=diagnosis").split("after v2.yaml")
        self.assertIn("its calls to ledger fail: NetworkPolicy default/ledger", first)
        self.assertIn("its calls to ledger-2 fail", first)
        self.assertNotIn("rule:", second)

    def test_the_address_of_a_completed_job_is_checked(self):
        spec = pod(image="example/migrate", args=["--db-host", "ledger"])["spec"] | {"restartPolicy": "Never"}
        job = manifest("batch/v1", "Job", "migrate", spec={"template": {"spec": spec}})
        self.assertEqual(rules_of(self.causes({**own_application(), "Job": job}, code=0)), ["blocked-connection"])

    def test_an_undeclared_target_port_of_a_pod_that_listens_everywhere(self):
        objects = own_application()
        del objects["Policy"]
        objects["Server"]["spec"]["containers"].append({"name": "agent", "image": "example/agent:1"})
        objects["Ledger"]["spec"]["ports"][0]["targetPort"] = 7001
        self.assertEqual(rules_of(self.causes(objects, code=0)), ["target-port"])
        objects["Server"]["spec"]["containers"][1]["args"] = ["--port=7001"]
        self.assertEqual(rules_of(self.causes(objects, code=0)), [])

    def test_a_liveness_probe_that_fails_without_effect(self):
        probe = {"exec": {"command": ["cat", "/tmp/alive"]}, "failureThreshold": 9999}
        self.assertIn("keeps failing", self.cause_of(pod("sleep", "99999", livenessProbe=probe), code=0))
        late = pod("sh", "-c", "sleep 60; touch /tmp/alive; sleep 99999", livenessProbe=probe)
        self.assertEqual(self.causes({"Pod": late}, code=0), [])

    def test_a_rollout_is_blamed_only_if_the_new_pod_would_fit(self):
        full = ("ResourceQuota/spec/hard/pods", "2")
        for before, after, rule in [([full], ("MAIN/image", "nginx:1.26"), "no-room-to-surge"),
                                    ([], ("MAIN/resources/requests/cpu", "100"), "insufficient-resources")]:
            self.write("v2.yaml", broken_site(*before, after))
            self.assertEqual(rules_of(self.causes(broken_site(*before), "--then", "v2.yaml")), [rule])

    def test_only_the_immutable_one_of_several_changes_is_named(self):
        objects = application("orders")
        break_field("orders", objects, "WORKLOAD/spec/replicas", 1)
        self.write("v2.yaml", objects)
        objects["StatefulSet"]["spec"].update(replicas=2, podManagementPolicy="Parallel")
        cause = self.causes(objects, "--then", "v2.yaml")[0]
        self.assertEqual([field["field"] for field in cause["fields"]], ["spec.podManagementPolicy"])
        self.assertIn("Parallel", cause["remedy"])


class Secrets(Case):
    def test_parts_and_encodings_of_a_value_are_hidden(self):
        secret = manifest("v1", "Secret", "s", stringData={"URL": "db://admin:hunter2-canary@db", "PIN": "e"})
        script = "echo error $PIN $(echo $URL | cut -d: -f3) $(echo x$URL | base64); exit 1"
        for container in [pod("sh", "-c", script), pod("sleep", "9999", readinessProbe={"exec": {"command": ["sh", "-c", script]}})]:
            container["spec"]["containers"][0]["envFrom"] = [{"secretRef": {"name": "s"}}]
            self.assertRegex(self.causes({"Secret": secret, "Pod": container})[0]["cause"],
                             r": error \(hidden\) \(hidden\)@db \(hidden\)=*$")

    def test_an_earlier_value_is_not_shown(self):
        once = pod("sh", "-c", "echo error $P; exit 1", envFrom=[{"secretRef": {"name": "s"}}])
        once["spec"]["restartPolicy"] = "Never"
        self.write("v2.yaml", {"Pod": once, "Secret": manifest("v1", "Secret", "s", stringData={"P": "other"})})
        objects = {"Pod": once, "Secret": manifest("v1", "Secret", "s", stringData={"P": "hunter2-canary"})}
        self.assertIn("may have changed", self.causes(objects, "--then", "v2.yaml")[0]["cause"])

    def test_a_declared_secret_appears_with_its_keys(self):
        external = ("external-secrets.io/v1", "ExternalSecret")
        for kind, name, spec, rules in [
                (external, "a", {"target": {"name": "s"}, "data": [{"secretKey": "tls.key"}]}, []),
                (external, "s", {"dataFrom": [{"extract": {"key": "all"}}]}, []),
                (external, "s", {"data": [{"secretKey": "other"}]}, ["missing-key"]),
                (external, "s", {"target": {"creationPolicy": "Merge"}}, ["missing-object"]),
                (("cert-manager.io/v1", "Certificate"), "a", {"secretName": "s"}, []),
                (("bitnami.com/v1alpha1", "SealedSecret"), "s", {"encryptedData": {"tls.key": "AgB"}}, [])]:
            with self.subTest(spec):
                reader = pod("sleep", "9999", env=[{"name": "K", "valueFrom": {"secretKeyRef": {"name": "s", "key": "tls.key"}}}])
                causes = self.causes({"Pod": reader, "Source": manifest(*kind, name, spec=spec)}, code=4 if rules else 0)
                self.assertEqual(rules_of(causes), rules)

    def test_a_placeholder_is_not_blamed_and_replaces_no_secret(self):
        whole = [{"secretRef": {"name": "s"}}]
        objects = {"Source": manifest("external-secrets.io/v1", "ExternalSecret", "s", spec={"dataFrom": [{}]}),
                   "Database": pod(name="db", image="postgres:16", envFrom=whole),
                   "Script": pod("sh", "-ec", 'test "$POSTGRES_PASSWORD" = real; sleep 9999', envFrom=whole)}
        self.write("a.yaml", objects)
        self.assertRegex(self.told("run", "a.yaml", "--fail-on-warnings"),
                         r"ready Pod db .* cannot tell Pod app .*the value of POSTGRES_PASSWORD is made up")
        objects["Secret"] = manifest("v1", "Secret", "s", stringData={"POSTGRES_PASSWORD": "real"})
        self.assertEqual(len(self.causes(objects, code=0)), 1)


class Reports(Case):
    def test_each_format_has_the_place_of_a_finding(self):
        objects = broken_site(("MAIN/command", ["sh", "-c", "echo '100% <failed>'; exit 1"]))
        line = as_yaml(objects)[1].index("Deployment/spec/template/spec/containers/0/command") + 1
        self.write("my app/a,b.yaml", objects)
        out = self.home.kubeloop("run", "./my app", "--report=github", "--report=sarif=s", "--report=junit=j", code=4)
        self.assertRegex(out, rf"\A::error file=my app/a%2Cb.yaml,line={line},title=container-exits::.*100%25 <failed>%0A.*\n\Z")
        [result] = self.home.read("s")["runs"][0]["results"]
        self.assertEqual((result["ruleId"], result["level"]), ("container-exits", "error"))
        self.assertEqual(result["locations"][0]["physicalLocation"],
                         {"artifactLocation": {"uri": "my%20app/a%2Cb.yaml"}, "region": {"startLine": line}})
        cases = {case.get("name"): case.findtext("failure") for case in ElementTree.parse(self.root / "j").iter("testcase")}
        self.assertIn("100% <failed>", cases["Deployment site"])
        self.assertIsNone(cases["Ingress site"])
        self.told("run", "my app", "--report=github", "-o", "json", code=2)

    def test_piped_output_of_helm_names_the_template(self):
        text = "---\n# Source: shop/templates/a.yaml\n{}\n---\n{}\n".format(*(json.dumps(pod("false", name=name)) for name in "ab"))
        out = self.home.run("kubeloop", "run", "-", "--report=diagnosis", "--report=github", stdin=text, code=4)
        self.assertRegex(out, r"\ADiagnosis: ")
        self.assertEqual(re.findall(r"template:  (.*)", out), ["shop/templates/a.yaml"])
        self.assertEqual(re.findall(r"::error (.*)title", out), ["file=shop/templates/a.yaml,line=1,", ""])

    def test_a_wait_that_times_out_is_diagnosed(self):
        steps = [{"apply": pod(image="ngnix")}, {"wait": {"object": "pod/default/app", "condition": "Ready", "within": "30s"}}]
        self.home.write("s.yaml", manifest("kubeloop.dev/v1", "Scenario", "s", spec={"steps": steps}))
        self.assertRegex(self.told("run", "s.yaml", "--time=virtual", code=5), "FAIL .*Diagnosis: not ready: Pod app.*did you mean nginx")

    def test_the_command_of_the_pre_commit_hook(self):
        entry = re.search(r"entry: (.*)", (TESTS.parent / ".pre-commit-hooks.yaml").read_text())[1]
        self.write("deploy/a.yaml", {"Pod": pod("false")})
        self.assertRegex(self.home.run(*entry.split(), "deploy", code=4), r"\ADiagnosis: not ready")


class Project(Case):
    def test_an_annotation_ignores_one_rule_on_one_object(self):
        objects = broken_site(("MAIN/image", "ngnix"))
        objects["Deployment"]["metadata"]["annotations"] = {"kubeloop.dev/ignore": "probe-port, image-pull"}
        self.assertEqual(self.causes(objects, "--fail-on-warnings", code=0), [])
        objects["Pod"] = pod(image="ngnix")
        objects["Pod"]["metadata"]["annotations"] = {"kubeloop.dev/ignore": "probe-port"}
        self.assertEqual(rules_of(self.causes(objects)), ["image-pull"])

    def test_format_1_provides_what_the_manifests_lack_and_is_saved(self):
        self.write("app.yaml", broken_site(
            ("SPEC/nodeSelector/disk", "ssd"), ("MAIN/image", "ngnix:1.27"), ("MAIN/env/1/valueFrom/secretKeyRef/name", "vault"),
            ("PersistentVolumeClaim/spec/storageClassName", "fast"), ("SPEC/serviceAccountName", "robot"),
            ("Ingress/spec/defaultBackend/service/name", "other")))
        self.write("provided/robot.yaml", {"Account": manifest("v1", "ServiceAccount", "robot")})
        sample = (TESTS / "released/project-1.yaml").read_text()
        (self.root / ".kubeloop.yaml").write_text(sample)
        self.assertIn("(another team deploys it)", self.told("run", "app.yaml", "-n", "shop", "--save", "saved.yaml"))
        (self.root / ".kubeloop.yaml").rename(self.root / "prod.yaml")
        self.assertIn("everything is ready or ignored", self.told("run", "saved.yaml"))
        self.assertIn("not ready: Ingress site ", self.told("run", "app.yaml", "--project", "prod.yaml", code=4))
        schema = json.loads(self.told("lint", "--schema", "project"))
        samples = "".join(path.read_text() for path in (TESTS / "released").glob("project-*.yaml"))
        self.assertEqual(set(schema["properties"]), set(re.findall(r"^(\w+):", samples, re.MULTILINE)))

    def test_a_mistake_in_the_file_is_named(self):
        self.write("a.yaml", {"Pod": pod("sleep", "9999")})
        for text, message in [("secret: []", "secrets"), ("ignore: [{rule: probe-port}]", "reason"), ("format: 3", "only format 1 and 2"),
                              ("ignore: [{rule: probe-prot, reason: a}]", "probe-port"), ("images: nginx", "is a list"),
                              ("manifests: [none]", "none"), ("cluster: {nodes: x}", "nodes"), ("- a", "mapping")]:
            with self.subTest(text):
                (self.root / ".kubeloop.yaml").write_text(text)
                self.assertRegex(self.home.kubeloop("run", "a.yaml", code=1, with_stderr=True), rf"\.kubeloop\.yaml:.*{message}")


if __name__ == "__main__":
    suite.main()
