"""What `kubeloop whatif` measures, what --fail-if makes of it, and what it refuses to pass."""
import copy
import json
import xml.etree.ElementTree as ElementTree

from clusters import kubeloop, thing
from small_cases import main, node, owned, pod
from whatif_test import Asking, budget, deployment, pod_spec, running

OUTAGE = ["--remove-node=a", "--removal=outage", "--runs=1"]


def service(name, app=None):
    return thing("v1", "Service", name, "default", spec={"selector": {"app": app or name}, "ports": [{"port": 80}]})


def cron_job(name, cpu, **spec):
    template = {"spec": pod(name, cpu, restartPolicy="Never", **spec)["spec"]}
    return thing("batch/v1", "CronJob", name, "default", spec={"schedule": "0 3 * * *", "jobTemplate": {"spec": {"template": template}}})


class Downtime(Asking):
    def setUp(self):
        super().setUp()
        self.objects = [node("a"), node("b"), node("c", zone="west"), *running(deployment("dns", 2, "100m"), "a", "a"), service("dns"),
                        *running({**deployment("db", 3, "100m"), "kind": "StatefulSet"}, "a", "b", "c"), budget("quorum", "db", minAvailable=2)]

    def test_an_outage_lasts_until_the_tolerations_end(self):
        answer, _ = self.ask(*OUTAGE, code=4)
        (dns,), (_, db) = answer["services"], answer["workloads"]
        self.assertEqual((dns["lowest"], dns["after"], dns["staysDown"]), (0, 2, False))
        self.assertTrue(340 < dns["downtimeSeconds"] < 370, dns)  # 40 to 55 s until it is noticed, and 300 s of toleration
        self.assertEqual((db["lowest"], db["missing"], db["downtimeSeconds"], db["belowPdbSeconds"]), (2, 1, 0, 0))

    def test_the_text_says_what_went_down_also_if_it_passes(self):
        self.objects[7:] = []
        self.assertRegex(kubeloop("whatif", self.dump(self.objects), "--each-node", "--runs=1"),
                         r"^PASS.*\n.*\n\n    allowed  Deployment default/dns is down for 5m\d+s without the node a\n")

    def test_only_the_limits_decide(self):
        kept = ["downtime>7m", "downtime[db]>0", "below-pdb>0", "ready[db]<2", "missing[dns]>0", "pending>+0"]
        broken = ["downtime>0", "downtime[service/default/d*]>1m", "ready[db]<3", "missing>0"]
        for limits, code in ((kept, 0), *(([limit], 4) for limit in broken)):
            with self.subTest(limits):
                self.assertEqual(len(self.ask(*OUTAGE, *(f"--fail-if={limit}" for limit in limits), code=code)[0]["accepted"]), 1)

    def test_what_never_recovers_exceeds_any_time(self):
        answer, _ = self.ask("--remove-zone=east", "--runs=1", "--fail-if=below-pdb[db]>24h", code=4)
        self.assertEqual(answer["problems"], ["StatefulSet default/db is below its PDB and does not recover (below-pdb[db]>24h)"])

    def test_a_blocked_drain_fails_whatever_the_limits(self):
        self.objects[-1]["spec"]["minAvailable"] = 3
        self.assertIn("does not finish", self.ask("--remove-node=b", "--runs=1", "--fail-if=downtime>0", code=4)[0]["problems"][0])

    def test_scaling_violates_no_budget(self):
        self.objects.append(budget("dns", "dns", maxUnavailable=0))
        for replicas in (0, 1, 6):
            self.apply(deployment("dns", replicas, "100m"), "--fail-if=below-pdb>0", "--fail-if=downtime[deployment/*/*]>0")

    def test_a_limit_that_cannot_be_exceeded_is_refused(self):
        for limit, cause in (("downtime[dsn]>0", '"dsn"'), ("cost>1", "--autoscale"), ("downtime<5", "takes >"), ("uptime>1", "downtime"),
                             ("wait[db]>1", "whole cluster"), ("pending>+10%", "plain number"), ("pending[service/*/*]>0", "no workload")):
            self.assertIn(cause, kubeloop("whatif", self.dump(self.objects), *OUTAGE, "--fail-if", limit, codes=(1, 2)))

    def test_the_reports_have_the_verdict(self):
        reports = [f"--report={kind}={self.folder / kind}" for kind in ("json", "junit", "html")]
        text = kubeloop("whatif", self.dump(self.objects), "--each-node", "--runs=1", "--fail-if=downtime>0", *reports, codes=(4,))
        self.assertTrue(text.startswith("FAIL: 1 problem.\n"), text)
        self.assertEqual(json.loads((self.folder / "json").read_text())["verdict"], "fail")
        failed = [case.get("name") for case in ElementTree.parse(self.folder / "junit").iter("testcase") if case.find("failure") is not None]
        self.assertEqual(failed, ["without the node a"])
        self.assertRegex((self.folder / "html").read_text(), r'(?s)>FAIL</span>.*\(downtime&gt;0\).*<rect class="down"')

    def test_workers_and_shards_change_nothing(self):
        def each(*words):
            words = ["whatif", self.dump(self.objects), "--each-node", "--each-zone", "--runs=2", "-o", "json", *words]
            return json.loads(kubeloop(*words, codes=(0, 4))).get("each", [])
        whole = each("--workers=1")
        self.assertEqual(len(whole), 5)
        self.assertEqual(each("--workers=3"), whole)
        self.assertEqual([each(f"--shard={index}/2") for index in (1, 2)], [whole[0::2], whole[1::2]])


class Drains(Asking):
    def test_a_pod_that_cannot_be_evicted_does_not_spare_the_others(self):
        self.objects = [node("a"), node("b"), *running(deployment("db", 1, "1m"), "a"), *running(deployment("web", 1, "1m"), "a"),
                        budget("first", "db", minAvailable=1), budget("second", "db", minAvailable=1)]
        answer, _ = self.ask("--remove-node=a", code=4)
        self.assertEqual({one["workload"].split("/")[1]: one["lowest"] for one in answer["workloads"]}.get("web"), 0)


class Endpoints(Asking):
    def test_the_last_node_of_a_daemon_behind_a_service_stays(self):
        edge = {**deployment("edge", 0, "1m"), "kind": "DaemonSet"}
        del edge["spec"]["replicas"]
        pod_spec(edge)["nodeSelector"] = {"role": "edge"}
        self.objects = [node("a"), node("b"), node("c"), *running(edge, "a", "b"), service("edge"), pod("lone", nodeName="c")]
        for one in self.objects[:2]:
            one["metadata"]["labels"]["role"] = "edge"
        self.assertEqual(len(self.ask("--fewest-nodes")[0]["nodes"]["notNeeded"]), 1)
        self.assertEqual(self.ask("--remove-node=a", "--remove-node=b", code=4)[0]["problems"], ["Service default/edge has no endpoint"])

    def test_a_selector_that_matches_nothing(self):
        self.objects = [node("a"), *running(deployment("web", 1, "1m"), "a"), service("web"), service("idle")]
        self.apply(service("idle"))
        self.apply(service("web", "wbe"), code=4)
        self.apply(service("new", "wbe"), code=4)


class NoFalsePass(Asking):
    def setUp(self):
        super().setUp()
        self.objects = [node("a"), node("b", "2"), *running(deployment("web", 1, "1"), "a")]

    def test_the_pod_of_a_cron_job_or_a_hook_must_fit(self):
        self.apply(cron_job("backup", "3"))
        self.assertIn("Insufficient cpu", self.apply(cron_job("backup", "3500m"), code=4)[0]["problems"][0])
        hook = thing("batch/v1", "Job", "migrate", "default", spec=cron_job("migrate", "5")["spec"]["jobTemplate"]["spec"])
        for moment, code in (("pre-upgrade", 4), ("test", 0)):
            hook["metadata"]["annotations"] = {"helm.sh/hook": moment}
            self.apply(hook, code=code)
            self.apply(hook, "--fail-if=downtime>0", code=code)

    def test_an_invalid_cron_job_or_hook_is_rejected(self):
        backup = cron_job("backup", "1")
        backup["spec"]["schedule"] = "61 3 * * *"
        self.assertIn("spec.schedule", self.rejection_of(backup))
        hook = thing("batch/v1", "Job", "migrate", "default", spec=backup["spec"]["jobTemplate"]["spec"])
        hook["metadata"]["annotations"] = {"helm.sh/hook": "pre-upgrade"}
        self.apply(hook)
        del pod_spec(hook)["restartPolicy"]
        self.assertIn("restartPolicy", self.rejection_of(hook))

    def test_a_workload_that_cannot_scale_up_from_zero_is_down(self):
        for cpu, code in (("1", 0), ("9", 4)):
            self.objects[2:] = [deployment("idle", 0, cpu)]
            self.apply(deployment("idle", 2, cpu), "--fail-if=downtime>0", code=code)

    def test_a_limit_says_when_it_measures_nothing(self):
        self.objects += [service("web"), cron_job("backup", "1")]
        self.assertIn("use 'missing[backup]>0'", kubeloop("whatif", self.dump(self.objects), *OUTAGE, "--fail-if=downtime[backup]>0", codes=(1,)))
        for has_budget in (False, True):
            self.objects += [budget("web", "web", maxUnavailable=1)] * has_budget
            for limit in ("below-pdb>0", "below-pdb[service/*/web]>0"):
                self.assertEqual(limit in str(self.ask(*OUTAGE, "--fail-if", limit)[0]["notTested"]), not has_budget)

    def test_changes_without_a_simulated_effect_are_named(self):
        self.objects += [service("web"), {**deployment("db", 1, "1m"), "kind": "StatefulSet"}]
        held = {**deployment("db", 1, "9"), "kind": "StatefulSet"}
        held["spec"]["updateStrategy"] = {"rollingUpdate": {"partition": 1}}
        policy = thing("networking.k8s.io/v1", "NetworkPolicy", "deny", "default", spec={"podSelector": {}})
        for manifest, note in ((held, "partition"), (policy, "NetworkPolicy deny"),
                               ({**service("web"), "spec": {"ports": [{"port": 80}]}}, "no longer selects")):
            self.assertIn(note, str(self.apply(manifest)[0]["notTested"]))

    def test_a_rollout_and_a_service_say_that_probes_and_outside_references_are_not_tested(self):
        for manifest in (deployment("new", 1, "1m"), service("web")):
            self.assertIn("references to objects outside it", str(self.apply(manifest)[0]["notTested"]))
        self.assertNotIn("references", str(self.apply(deployment("web", 1, "1"))[0]["notTested"]))

    def test_a_cron_job_of_the_dump_needs_its_node_unless_it_never_had_one(self):
        self.objects += [cron_job("backup", "3"), cron_job("hopeless", "64")]
        self.ask("--remove-node=b")
        self.assertEqual([line.split()[4] for line in self.ask("--remove-node=a", code=4)[0]["problems"]], ["default/backup"])

    def test_a_cron_job_loses_a_failed_node_that_has_no_pods(self):
        self.objects += [node("batch", "16"), cron_job("backup", "8")]
        for words in (["--remove-node=batch", "--removal=outage"], ["--each-node"]):
            self.assertIn("CronJob default/backup finds no node", str(self.ask(*words, code=4)[0]["problems"]))

    def test_a_daemon_set_without_any_pod_is_down(self):
        agent = {**deployment("agent", 0, "1m"), "kind": "DaemonSet"}
        del agent["spec"]["replicas"]
        pod_spec(agent)["nodeSelector"] = {"role": "edge"}
        self.objects += [node("c"), *running(agent, "a", "b")]
        for one in self.objects[:2]:
            one["metadata"]["labels"]["role"] = "edge"
        self.ask("--remove-node=b", "--fail-if=downtime[agent]>0")
        self.ask("--remove-node=b", "--fail-if=ready[agent]<2", code=4)
        self.ask("--remove-node=a", "--remove-node=b", "--fail-if=downtime[agent]>1h", code=4)
        pod_spec(agent)["nodeSelector"] = {"role": "egde"}
        self.apply(agent, "--fail-if=downtime[agent]>1h", code=4)

    def test_no_pod_is_replaced_without_the_control_plane(self):
        self.objects.append(node("c"))
        nodes = [*self.objects[:2], self.objects[-1]]
        for one, code in zip(nodes, (4, 4, 0)):
            one["metadata"]["labels"]["node-role.kubernetes.io/control-plane"] = ""
            for words in (OUTAGE, ["--each-node"]):
                self.assertEqual(len(self.ask(*words, code=code)[0]["notSimulated"]), 1 if code else 0)
            self.ask("--remove-node=b", "--removal=outage")

    def test_a_pod_that_never_gets_a_node_exceeds_any_wait(self):
        pools = self.write("pools.json", {"nodePools": [{"name": "more", "max": 3, "capacity": {"cpu": "8"}}]})
        for cpu, code in (("6", 0), ("9", 4)):
            self.apply({**deployment("big", 1, cpu), "kind": "ReplicaSet"}, "--node-pools", pools, "--fail-if=wait>1h", code=code)

    def test_kinds_that_are_not_imported_are_validated(self):
        self.assertIn("in a ConfigMap", str(self.apply(thing("v1", "ConfigMap", "good", "default"))[0]["notTested"]))
        self.assertIn("metadata.name", self.rejection_of(thing("v1", "ConfigMap", "Bad_Name", "new")))
        path = {"path": "/", "backend": {"service": {"name": "web", "port": {"number": 80}}}}
        ingress = thing("networking.k8s.io/v1", "Ingress", "web", "default", spec={"rules": [{"http": {"paths": [path]}}]})
        self.assertIn("pathType", self.rejection_of(ingress))
        self.assertIn("--kubernetes-version", self.rejection_of(thing("resource.k8s.io/v1", "DeviceTaintRule", "broken")))

    def test_two_services_cannot_share_an_address(self):
        def exposed(name, port, **fields):
            made = service(name, "web")
            made["spec"].update(type="NodePort", ports=[{"port": 80, "nodePort": port}], **fields)
            return made

        self.objects.append(exposed("old", 30080, clusterIP="10.96.0.7"))
        self.apply(exposed("old", 30080, clusterIP="10.96.0.7"))
        self.assertIn("10.96.0.7 is already allocated to Service default/old", self.rejection_of(exposed("new", 30081, clusterIP="10.96.0.7")))
        self.assertIn("30080 is already allocated", self.rejection_of(exposed("new", 30080)))
        self.apply({"apiVersion": "v1", "kind": "List", "items": [exposed("old", 30081), exposed("new", 30080)]})
        self.assertEqual(self.apply(exposed("new", 80), code=4)[0]["verdict"], "cannot tell")

    def test_pods_that_violate_pod_security_are_no_pass(self):
        space = thing("v1", "Namespace", "default", labels={"pod-security.kubernetes.io/enforce": "baseline"})
        new = deployment("new", 1, "1m")
        self.apply({"apiVersion": "v1", "kind": "List", "items": [space, new]})
        pod_spec(new)["hostPID"] = True
        self.apply(new)
        self.apply({"apiVersion": "v1", "kind": "List", "items": [new, space]}, code=4)
        self.objects.append(space)
        for manifest in (new, cron_job("backup", "1m", hostPID=True)):
            self.assertIn("host namespaces", self.apply(manifest, code=4)[0]["notSimulated"][0])

    def test_what_a_pass_assumes_is_named(self):
        gated = deployment("new", 1, "1m")
        pod_spec(gated)["readinessGates"] = [{"conditionType": "example.com/registered"}]
        self.assertIn("the readiness gates of Deployment", str(self.apply(gated)[0]["notTested"]))
        self.assertNotIn("the dump has none", str(self.ask("--remove-node=b")[0]["notTested"]))
        self.objects = [node("a"), node("b")]
        self.assertIn("the dump has none", str(self.ask("--each-node")[0]["notTested"]))
        self.objects.append(deployment("new", 1, "1m"))
        self.assertNotIn("the dump has none", str(self.ask("--remove-node=b")[0]["notTested"]))

    def add_webhook(self, app, **fields):
        rule = {"apiGroups": ["*"], "apiVersions": ["*"], "operations": ["CREATE"], "resources": ["pods", "configmaps"]}
        hook = {"name": "all.example.com", "rules": [rule], "clientConfig": {"service": {"namespace": "default", "name": app}}, **fields}
        self.objects += [service(app), thing("admissionregistration.k8s.io/v1", "ValidatingWebhookConfiguration", app, webhooks=[hook])]

    def test_a_webhook_that_is_down_already_refuses_too(self):
        self.add_webhook("gone")
        for manifest in (deployment("new", 1, "1m"), thing("v1", "ConfigMap", "new", "default")):
            self.assertIn("no endpoints available", str(self.apply(manifest, code=4)[0]))

    def test_a_webhook_with_conditions_is_no_pass_while_it_is_down(self):
        self.add_webhook("web", matchConditions=[{"name": "all", "expression": "true"}])
        self.apply(deployment("new", 1, "1m"))
        for words in ("--remove-node=a", "--each-node"):
            self.assertEqual(self.ask(words, code=4)[0]["verdict"], "cannot tell")

    def test_a_webhook_without_endpoints_refuses_what_it_matches(self):
        rule = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}
        hook = {"name": "pods.example.com", "rules": [rule], "clientConfig": {"service": {"namespace": "default", "name": "web"}}}
        self.objects += [service("web"), thing("admissionregistration.k8s.io/v1", "MutatingWebhookConfiguration", "web", webhooks=[hook])]
        self.assertIn('no endpoints available for service "web"', self.ask("--remove-node=a", code=4)[0]["refused"][0])
        self.replay(self.objects)
        kubeloop("whatif", self.folder, "--remove-node=a", "--runs=1", codes=(4,))
        hook["objectSelector"] = {"matchExpressions": [{"key": "app", "operator": "NotIn", "values": ["web"]}]}
        self.ask("--remove-node=a")
        del hook["objectSelector"]
        hook["failurePolicy"] = "Ignore"
        self.ask("--remove-node=a")

    def test_immutable_fields_that_are_not_imported(self):
        spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
        db = {**deployment("db", 0, "1m"), "kind": "StatefulSet"}
        db["spec"]["volumeClaimTemplates"] = [{"metadata": {"name": "data", "labels": {"chart": "1"}}, "spec": spec}]
        claim = thing("v1", "PersistentVolumeClaim", "files", "default", spec=spec)
        self.objects += copy.deepcopy([db, claim])
        self.apply(db)
        db["spec"]["volumeClaimTemplates"][0]["metadata"]["labels"]["chart"] = "2"
        claim["spec"] = {**spec, "accessModes": ["ReadWriteMany"]}
        for manifest in (db, claim):
            self.assertIn("Forbidden", self.rejection_of(manifest))

    def rejection_of(self, manifest):
        return kubeloop("whatif", self.dump(self.objects), "--apply", self.write("new.json", manifest), *self.runs, codes=(1,))

    def test_immutable_fields_of_a_service_and_a_storage_class(self):
        def with_spec(**fields):
            changed = service("plain")
            changed["spec"].update(fields)
            return changed

        def disks(**fields):
            return thing("storage.k8s.io/v1", "StorageClass", "disks", provisioner="example.com/disks", **fields)

        live = {"clusterIP": "10.96.0.7", "clusterIPs": ["10.96.0.7"], "ipFamilies": ["IPv4"], "type": "LoadBalancer"}
        self.objects += [with_spec(**live), disks(parameters={"type": "gp2"}, reclaimPolicy="Delete")]
        for manifest in (with_spec(), with_spec(**live), disks(parameters={"type": "gp2"})):
            self.apply(manifest)
        for field, manifest in {"spec.clusterIP": with_spec(clusterIP="None"), "spec.ipFamilies[0]": with_spec(ipFamilies=["IPv6"]),
                                "spec.loadBalancerClass": with_spec(type="LoadBalancer", loadBalancerClass="example.com/lb"),
                                "parameters": disks(parameters={"type": "gp3"}), "reclaimPolicy": disks(reclaimPolicy="Retain")}.items():
            self.assertIn(f"{field}: field is immutable", self.rejection_of(manifest))

    def test_the_template_of_a_job_is_immutable(self):
        def job(**container):
            return thing("batch/v1", "Job", "migrate", "default", spec={"template": {"spec": {
                "restartPolicy": "Never", "containers": [{"name": "main", "image": "busybox:1.36", **container}]}}})

        self.assertIn("an existing Job default/migrate", str(self.apply(job())[0]["notTested"]))
        live = job(imagePullPolicy="IfNotPresent")
        live["spec"]["template"]["metadata"] = {"labels": {"job-name": "migrate", "batch.kubernetes.io/controller-uid": "7"}}
        self.objects.append(live)
        self.assertIn("does not run again", str(self.apply(job())[0]["notTested"]))
        self.assertIn("image: field is immutable", self.rejection_of(job(image="busybox:1.37")))
        self.assertEqual(self.apply(job(args=["--all"]), code=4)[0]["verdict"], "cannot tell")
        live["metadata"]["annotations"] = {"kubectl.kubernetes.io/last-applied-configuration": json.dumps(job())}
        self.assertIn("spec.template: field is immutable", self.rejection_of(job(args=["--all"])))
        hook = job(image="busybox:1.37")
        hook["metadata"]["annotations"] = {"helm.sh/hook": "pre-upgrade"}
        self.apply(hook)

    def test_a_custom_workload_is_no_pass(self):
        rollout = {**deployment("canary", 1, "1m"), "apiVersion": "argoproj.io/v1alpha1", "kind": "Rollout"}
        answer, _ = self.apply({"apiVersion": "v1", "kind": "List", "items": [rollout, service("canary")]}, code=4)
        self.assertEqual((answer["verdict"], answer["problems"]), ("cannot tell", []))
        self.apply(thing("cert-manager.io/v1", "Certificate", "web", "default", spec={"secretName": "web"}))
        for kind, spec in (("Search", {"nodeSets": [{"count": 3}]}), ("Database", {"resources": {"requests": {"cpu": "1"}}}),
                           ("Database", {"members": 3}), ("QueueCluster", {})):
            self.assertEqual(self.apply(thing("example.com/v1", kind, "db", "default", spec=spec), code=4)[0]["verdict"], "cannot tell")

    def test_a_budget_of_an_operator_is_named(self):
        self.objects.append(owned(budget("primary", "web", minAvailable=1), "Cluster", "postgresql.cnpg.io/v1", "db"))
        self.assertIn("Cluster default/db", str(self.ask("--remove-node=a", code=4)[0]["notTested"]))

    def test_a_cordon_does_not_make_a_type_of_node(self):
        self.objects[1:2] = [node("b"), {**node("gpu", "8"), "spec": {"taints": [{"key": "gpu", "effect": "NoSchedule"}]}}]
        for second, one in enumerate(self.objects[:2]):
            taint = {"key": "node.kubernetes.io/unschedulable", "effect": "NoSchedule", "timeAdded": f"2026-03-01T10:00:0{second}Z"}
            one["spec"] = {"unschedulable": True, "taints": [taint]}
        self.assertEqual(self.ask("--add-nodes=1", "--remove-node=a")[0]["nodes"]["copiedFrom"], {"added-1": "a"})

    def test_any_image_runs_on_an_applied_node(self):
        vault = deployment("vault", 1, "3")
        pod_spec(vault)["containers"][0]["image"] = "hashicorp/vault:1.999"
        self.objects[2:] = running(vault, "a")
        self.assertEqual(self.apply(node("new"), "--remove-node=a")[1]["vault-0"]["to"], "new")


if __name__ == "__main__":
    main()
