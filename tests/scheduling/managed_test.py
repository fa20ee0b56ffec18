"""`kubeloop whatif` on managed clusters: repairs, upgrades, new nodes, admission, start-up times and other schedulers."""
import copy
import json

from availability_test import cron_job, service
from clusters import CHECKOUT, ZONE, kubeloop, thing
from small_cases import main, node, owned, pod, sample_of
from whatif_test import Asking, budget, deployment, pod_spec, running

EKS, GKE, AKS = "eks.amazonaws.com/nodegroup", "cloud.google.com/gke-nodepool", "kubernetes.azure.com/agentpool"
KARPENTER = "karpenter.sh/nodepool"
GPU = "nvidia.com/gpu"


def pool_node(name, label=GKE, pool="general", taints=(), **fields):
    made = node(name, **fields)
    made["metadata"]["labels"][label] = pool
    made["spec"] = {"taints": [{"key": key, "effect": "NoSchedule"} for key in taints]}
    return made


def with_spec(manifest, **fields):
    pod_spec(manifest).update(fields)
    return manifest


def stateful(name, replicas, cpu="1m"):
    return {**deployment(name, replicas, cpu), "kind": "StatefulSet"}


class Managed(Asking):
    def ask(self, *words, code=0):
        return super().ask(*words, "--runs=1", code=code)

    def verdict(self, *words):
        return json.loads(kubeloop("whatif", self.dump(self.objects), *words, "--runs=1", "-o", "json", codes=(0, 4)))["verdict"]

    def release(self, manifest):
        return f"--apply={self.write('release.json', manifest)}"

    def downtime(self, *words):
        return max(one["downtimeSeconds"] for one in self.ask(*words)[0]["workloads"])

    def pools(self, **pool):
        return f"--node-pools={self.write('pools.json', {'nodePools': [{'name': 'general', **pool}]})}"

    def add_to_pods(self, **fields):
        for one in self.objects:
            if one["kind"] == "Pod":
                one["spec"].update(copy.deepcopy(fields))


class Repairs(Managed):
    OUTAGE = ("--remove-node=a", "--removal=outage")

    def test_a_failed_node_of_a_pool_is_replaced_but_not_a_failed_zone(self):
        self.objects = [pool_node("a"), pool_node("b", zone="west"), *running(stateful("db", 1), "a")]
        self.assertTrue(600 < self.downtime(*self.OUTAGE, "--autoscale") < 780)
        self.assertEqual(self.verdict(*self.OUTAGE), "fail")
        self.assertEqual(self.verdict("--remove-zone=east", "--autoscale"), "fail")
        del self.objects[0]["metadata"]["labels"][GKE]
        self.assertEqual(self.verdict(*self.OUTAGE, "--autoscale"), "fail")

    def test_the_replacement_is_in_the_same_zone_also_at_the_maximum(self):
        pinned = with_spec(deployment("web", 1, "3"), nodeSelector={ZONE: "east"})
        self.objects = [pool_node("a", EKS), pool_node("b", EKS, zone="west"), *running(pinned, "a")]
        for pools in (self.pools(max=2), "--autoscale"):
            answer, pods = self.ask(*self.OUTAGE, pools)
            self.assertEqual((pods["web-0"]["to"], answer["nodes"]["after"]), ("replacement-1", 2))


class Upgrades(Managed):
    def setUp(self):
        super().setUp()
        self.objects = [pool_node("a"), pool_node("b"), pool_node("other", pool="batch", taints=["batch"]),
                        *running(deployment("web", 2, "3"), "a", "b")]

    def test_each_selected_node_is_replaced(self):
        for selector in ("general", f"{GKE}=general", f"{GKE} notin (batch)"):
            nodes = self.ask("--upgrade-nodes", selector)[0]["nodes"]
            self.assertEqual((nodes["copiedFrom"], nodes["after"]), ({"upgraded-1": "a", "upgraded-2": "b"}, 3))

    def test_a_surge_saves_the_wait_for_the_new_node(self):
        self.objects[3:] = [*running(deployment("web", 1, "3"), "a"), *running(deployment("api", 1, "3"), "b")]
        self.assertGreater(self.downtime("--upgrade-nodes=general", "--surge=0"), 120)
        self.assertLess(self.downtime("--upgrade-nodes=general"), 10)

    def test_each_provider_has_its_limit_for_a_drain(self):
        for label, replicas, limit in ((EKS, 3, ""), (EKS, 6, "15m"), (AKS, 6, ""), (AKS, 10, "30m"), (KARPENTER, 10, "")):
            self.objects = [pool_node("a", label), budget("web", "web", maxUnavailable=1),
                            *running(deployment("web", replicas, "1m"), *"a" * replicas)]
            self.add_to_pods(containers=[{**pod("web", "1m")["spec"]["containers"][0], "readinessProbe": {"initialDelaySeconds": 240}}])
            answer, _ = self.ask("--upgrade-nodes=general", code=4 if limit else 0)
            self.assertEqual(f"the drain of a takes more than {limit}" in str(answer["problems"]), bool(limit))
            self.assertEqual(self.verdict("--add-nodes=1", "--remove-node=a"), "pass")

    def test_only_karpenter_keeps_the_node_of_a_pod_that_must_not_be_disrupted(self):
        keep = {"karpenter.sh/do-not-disrupt": "true"}
        release = deployment("new", 1, "1m")
        release["spec"]["template"]["metadata"]["annotations"] = keep
        for label, verdict in ((KARPENTER, "fail"), (EKS, "pass")):
            self.objects = [pool_node("a", label), *running(deployment("web", 1, "1m"), "a")]
            self.assertEqual(self.verdict("--upgrade-nodes=general"), "pass")
            self.assertEqual(self.verdict("--upgrade-nodes=general", self.release(release)), verdict)
            self.objects[-1]["metadata"]["annotations"] = keep
            self.assertEqual(self.verdict("--upgrade-nodes=general"), verdict)

    def test_a_grace_period_of_the_pool_ends_the_protection_of_pods_but_not_that_of_a_node(self):
        keep = {"karpenter.sh/do-not-disrupt": "true"}
        web = deployment("web", 1, "1m")
        web["spec"]["template"]["metadata"]["annotations"] = keep
        self.objects = [pool_node("a", KARPENTER), web]
        self.assertEqual(self.verdict("--upgrade-nodes=general"), "fail")
        keep["karpenter.sh/do-not-disrupt"] = "4h"
        self.assertEqual(self.verdict("--upgrade-nodes=general"), "cannot tell")
        keep["karpenter.sh/do-not-disrupt"] = "true"
        self.objects += [budget("web", "web", minAvailable=1), {"apiVersion": "karpenter.sh/v1", "kind": "NodePool", "metadata": {
            "name": "general"}, "spec": {"template": {"spec": {"terminationGracePeriod": "30m"}}}}]
        self.assertEqual(self.verdict("--upgrade-nodes=general", "--fail-if=missing>0"), "pass")
        self.objects[0]["metadata"]["annotations"] = keep
        self.assertEqual(self.verdict("--upgrade-nodes=general", "--fail-if=missing>0"), "fail")

    def test_eks_cordons_all_old_nodes_so_a_pod_moves_once(self):
        self.objects = [*(pool_node(name, EKS) for name in "abcd"), *running(deployment("web", 1, "1m"), "a")]
        self.add_to_pods(containers=[{**pod("web", "1m")["spec"]["containers"][0], "readinessProbe": {"initialDelaySeconds": 60}}])
        self.assertEqual(self.verdict("--upgrade-nodes=general", "--fail-if=downtime>90s"), "pass")
        self.add_to_pods(tolerations=[{"operator": "Exists"}])
        self.assertEqual(self.verdict("--upgrade-nodes=general", "--fail-if=missing>0"), "cannot tell")

    def test_the_surge_of_a_large_pool_of_aks_must_be_named(self):
        self.objects = [pool_node(f"n{number}", AKS) for number in range(11)]
        self.assertEqual(self.verdict("--upgrade-nodes=general"), "cannot tell")
        self.assertEqual(self.verdict("--upgrade-nodes=general", "--surge=2"), "pass")

    def test_only_a_budget_waits_for_slow_pods(self):
        self.add_to_pods(containers=[{**pod("web", "3")["spec"]["containers"][0], "readinessProbe": {"initialDelaySeconds": 300}}])
        self.assertGreater(self.downtime("--upgrade-nodes=general", "--surge=1"), 60)
        self.objects.append(budget("web", "web", minAvailable=1))
        self.assertEqual(self.downtime("--upgrade-nodes=general", "--surge=2"), 0)
        self.objects[-1]["spec"]["minAvailable"] = 2
        self.assertTrue(self.ask("--upgrade-nodes=general", "--surge=1", code=4)[0]["budgets"][0]["blocks"])

    def test_a_label_that_was_set_by_hand_is_lost(self):
        self.objects[0]["metadata"]["labels"]["role"] = "edge"
        self.objects += running(with_spec(deployment("edge", 1, "1m"), nodeSelector={"role": "edge"}), "a")
        self.assertIn("the label role", str(self.ask("--upgrade-nodes=general", code=4)[0]["notTested"]))

    def test_failures_follow_on_the_new_nodes(self):
        answer, _ = self.ask("--upgrade-nodes=general", "--each-node", "--autoscale")
        self.assertEqual({one["node"] for one in answer["each"]}, {"other", "upgraded-1", "upgraded-2"})
        self.objects.append(node("far", cpu="8", zone="west"))
        self.assertEqual(self.ask("--upgrade-nodes=general", "--remove-zone=east", "--removal=delete")[0]["nodes"]["after"], 1)

    def test_a_mistake_is_named(self):
        for words, cause in ((["--upgrade-nodes=genral"], "batch, general"), (["--upgrade-nodes=a in b"], "--upgrade-nodes"),
                             (["--each-node", "--surge=1"], "--upgrade-nodes")):
            self.assertIn(cause, kubeloop("whatif", self.dump(self.objects), *words, codes=(1, 2)))


class LeftOut(Managed):
    def setUp(self):
        super().setUp()
        self.objects = [node("a"), node("b"), *running(deployment("web", 2, "1m"), "a", "b")]

    def test_a_rejected_object_is_no_pass_until_it_is_accepted(self):
        self.objects.append(budget("web", "web", minAvailable=2, maxUnavailable=1))
        question = ("--remove-node=a", "--fail-if=missing>0")
        answer, _ = self.ask(*question, code=4)
        self.assertEqual((answer["result"], [one["cause"] for one in answer["leftOut"]]), ("CANNOT TELL", ["rejected"]))
        self.replay(self.objects)
        self.assertIn("PodDisruptionBudget objects", kubeloop("whatif", self.folder, *question, "--runs=1", codes=(4,)))
        accepted = ("--accepted", self.write("accepted.yaml", {"format": 1}))
        self.ask(*question, *accepted, code=4)
        self.ask(*question, *accepted, "--update-accepted")
        self.assertIn("accepted", self.ask(*question, *accepted)[0]["leftOut"][0])
        self.apply(thing("example.com/v1", "Rollout", "new", "default", spec={"replicas": 1}), *question, *accepted, code=4)

    def test_a_new_budget_must_select_pods_or_their_template(self):
        self.objects += running(deployment("idle", 0, "1m"))
        self.assertIn("PDB default/guard selects no pod", self.apply(budget("guard", "wbe", minAvailable=1), code=4)[0]["problems"])
        for app in ("web", "idle"):
            self.apply(budget("guard", app, minAvailable=1))


class NewNodes(Managed):
    def test_every_new_node_has_the_volume_limit_of_its_model(self):
        version = "storage.k8s.io/v1"
        limit = thing(version, "CSINode", "a", spec={"drivers": [{"name": "disks.example.com", "nodeID": "a", "allocatable": {"count": 2}}]})
        self.objects = [pool_node("a"), owned(limit, "Node", "v1", "a"),
                        thing(version, "StorageClass", "disk", provisioner="disks.example.com", volumeBindingMode="WaitForFirstConsumer")]
        claim = {"accessModes": ["ReadWriteOnce"], "storageClassName": "disk", "resources": {"requests": {"storage": "1Gi"}}}
        for replicas, verdict in ((4, "pass"), (5, "fail")):
            db = stateful("db", replicas)
            db["spec"]["volumeClaimTemplates"] = [{"metadata": {"name": "data"}, "spec": claim}]
            for words in (["--add-nodes=1"], [self.pools(max=2)], [self.pools(max=2), "--upgrade-nodes=general"]):
                self.assertEqual(self.verdict(self.release(db), *words), verdict, words)
        db["spec"]["replicas"] = 4
        self.assertEqual(self.verdict(self.release(db), "--add-nodes=1", "--remove-node=a"), "fail")

    def test_a_startup_taint_needs_its_prefix(self):
        self.objects = [node("a", cpu="1")]
        for key, verdict in (("startup-taint.cluster-autoscaler.kubernetes.io/net", "pass"), ("node.cilium.io/agent-not-ready", "fail"),
                             ("ignore-taint.cluster-autoscaler.kubernetes.io/net", "pass")):
            pools = self.pools(max=1, capacity={"cpu": 4}, taints=[{"key": key, "effect": "NoSchedule"}])
            self.assertEqual(self.verdict(self.release(deployment("web", 1, "3")), pools), verdict)

    def test_the_copy_of_a_starting_node_has_started(self):
        self.objects = [pool_node("a", taints=["node.cilium.io/agent-not-ready"])]
        for words in ("--add-nodes=1", "--autoscale"):
            self.assertEqual(self.verdict(self.release(deployment("web", 1, "3")), words), "pass")

    def test_no_node_comes_while_the_autoscaler_is_down(self):
        for label, image, verdict in ((EKS, "registry.k8s.io/autoscaling/cluster-autoscaler:v1.35.0", "fail"),
                                      (KARPENTER, "public.ecr.aws/karpenter/controller:1.8.0@sha256:" + "0" * 64, "fail"),
                                      (EKS, "public.ecr.aws/karpenter/controller:1.8.0", "pass"),
                                      (EKS, "registry.k8s.io/cpa/cluster-proportional-autoscaler:v1.9.0", "pass")):
            scaler = deployment("scaler", 1, "3")
            pod_spec(scaler)["containers"][0]["image"] = image
            self.objects = [pool_node("a", label), pool_node("b", label), *running(scaler, "a"), *running(deployment("web", 1, "3"), "b")]
            self.assertEqual(self.verdict("--remove-node=a", "--autoscale"), verdict, image)
            self.assertEqual(self.verdict("--remove-node=b", "--autoscale"), "pass", image)

    def test_only_gke_lets_the_autoscaler_pick_the_zone(self):
        pinned = with_spec(deployment("db", 1, "3"), nodeSelector={ZONE: "east"})
        for label, verdict in ((GKE, "pass"), (EKS, "cannot tell"), (AKS, "cannot tell")):
            self.objects = [pool_node("a", label), pool_node("b", label, zone="west"), *running(pinned, "a"),
                            *running(deployment("web", 1, "3"), "b")]
            self.assertEqual(self.verdict("--remove-node=a", "--autoscale"), verdict)
            self.assertEqual(self.verdict("--remove-node=b", "--autoscale"), "pass")
        self.assertEqual(self.verdict("--remove-node=a", "--autoscale", "--fail-if=downtime[web]>0"), "pass")
        self.objects[1]["metadata"]["labels"][AKS] = "western"
        self.assertEqual(self.verdict("--remove-node=a", "--autoscale"), "pass")

    def test_a_placeholder_without_a_grace_period_makes_room_at_once(self):
        spare = with_spec(deployment("spare", 1, "3"), priorityClassName="spare", priority=-1, terminationGracePeriodSeconds=0)
        self.objects = [pool_node("a"), thing("scheduling.k8s.io/v1", "PriorityClass", "spare", value=-1), *running(spare, "a")]
        answer, _ = self.apply(deployment("web", 1, "2"), "--autoscale")
        self.assertEqual((len(answer["autoscaler"]["added"]), answer["refused"]), (1, []))


class Karpenter(Managed):
    def setUp(self):
        super().setUp()
        self.spec = {"limits": {"cpu": 12}, "template": {"spec": {"requirements": []}}}
        self.objects = [pool_node("a", KARPENTER), node("system", cpu="1", zone="west"), *running(deployment("web", 1, "3"), "a"),
                        thing("karpenter.sh/v1", "NodePool", "general", spec=self.spec)]
        self.objects[0]["metadata"]["labels"]["node.kubernetes.io/instance-type"] = "small"

    def require(self, key, *values):
        self.spec["template"]["spec"]["requirements"].append({"key": key, "operator": "In", "values": values})

    def verdict_of(self, replicas, cpu, **fields):
        return self.verdict(self.release(with_spec(deployment("new", replicas, cpu), **fields)), "--autoscale")

    def test_its_limits_hold_also_after_an_import(self):
        self.assertEqual([self.verdict_of(2, "3"), self.verdict_of(3, "3"), self.verdict_of(1, "9")], ["pass", "fail", "fail"])
        self.replay(self.objects)
        self.assertIn("limits of the NodePool", kubeloop("whatif", self.folder, self.release(deployment("new", 3, "3")), "--autoscale",
                                                         "--runs=1", "--all", codes=(4,)))

    def test_another_machine_type_is_possible_unless_the_pool_forbids_it(self):
        arm = {"nodeSelector": {"kubernetes.io/arch": "arm64"}}
        self.assertEqual([self.verdict_of(1, "6"), self.verdict_of(1, "1", **arm), self.verdict_of(1, "1", nodeSelector={"team": "x"}),
                          self.verdict(self.release(cron_job("backup", "6")), "--autoscale")],
                         ["cannot tell", "cannot tell", "fail", "cannot tell"])
        self.require("kubernetes.io/arch", "amd64")
        self.require("node.kubernetes.io/instance-type", "small")
        self.assertEqual([self.verdict_of(1, "6"), self.verdict_of(1, "1", **arm)], ["fail", "fail"])

    def test_its_own_operators_and_a_static_pool(self):
        self.spec["template"]["spec"]["requirements"] = [{"key": "cores", "operator": "Gte", "values": ["8"]},
                                                         {"key": "cores", "operator": "Lte", "values": ["16"]}]
        self.assertEqual([self.verdict_of(1, "6", nodeSelector={"cores": cores}) for cores in ("7", "8", "16", "17")],
                         ["fail", "cannot tell", "cannot tell", "fail"])
        self.spec["template"]["spec"]["requirements"] = []
        self.assertEqual(self.verdict_of(1, "3"), "pass")
        self.spec["replicas"] = 1
        self.assertEqual(self.verdict_of(1, "3"), "fail")

    def test_another_zone(self):
        self.assertEqual(self.verdict("--remove-zone=east", "--autoscale"), "cannot tell")
        for zones, verdict in ((["east"], "fail"), (["east", "west"], "pass")):
            self.spec["template"]["spec"]["requirements"] = []
            self.require(ZONE, *zones)
            self.assertEqual(self.verdict("--remove-zone=east", "--autoscale"), verdict)

    def test_a_pool_without_nodes(self):
        model = {"metadata": {"labels": {"team": "x"}}, "spec": {"taints": [{"key": "x", "effect": "NoSchedule"}]}}
        self.objects.append(thing("karpenter.sh/v1", "NodePool", "idle", spec={"template": model}))
        self.assertEqual([self.verdict_of(1, "1", nodeSelector={"team": "x"}, tolerations=tolerations)
                          for tolerations in ([], [{"key": "x", "operator": "Exists"}])], ["fail", "cannot tell"])

    def test_a_malformed_pool_has_no_effect(self):
        self.spec.update(limits={"cpu": "many", "memory": []}, template={"spec": {"requirements": [7, {"key": 1, "values": 2}], "startupTaints": 3}})
        self.assertEqual(self.verdict_of(3, "3"), "pass")


class Admission(Managed):
    def setUp(self):
        super().setUp()
        self.web = deployment("web", 1, "1")
        self.objects = [node("a"), pool_node("b", taints=["spot"]), *running(self.web, "a")]

    def test_a_toleration_comes_again_also_in_a_rollout(self):
        self.assertEqual(self.verdict("--remove-node=a"), "fail")
        self.add_to_pods(tolerations=[{"key": "spot", "operator": "Exists"}])
        self.assertEqual(self.apply(self.web)[1], {})
        pod_spec(self.web)["containers"][0]["image"] = "nginx:2"
        self.assertEqual([self.verdict("--remove-node=a"), self.verdict(self.release(self.web), "--remove-node=a")], ["pass", "pass"])

    def test_what_restricts_a_pod_comes_again(self):
        only_a = {"key": "kubernetes.io/hostname", "operator": "In", "values": ["a"]}
        affinity = {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [{"matchExpressions": [only_a]}]}}}
        for fields, verdict in (({}, "pass"), ({"nodeSelector": {"kubernetes.io/hostname": "a"}}, "fail"), ({"affinity": affinity}, "fail"),
                                ({"containers": pod("web", "3")["spec"]["containers"]}, "fail"), ({"schedulerName": "volcano"}, "cannot tell")):
            self.objects[1:] = [node("b", cpu="2"), *running(self.web, "a")]
            self.add_to_pods(**fields)
            self.assertEqual(self.verdict("--remove-node=a"), verdict, fields)

    def test_a_new_workload_gets_what_its_whole_namespace_got(self):
        self.objects[1] = node("b", cpu="8")
        self.add_to_pods(nodeSelector={"kubernetes.io/hostname": "a"})
        self.assertIn("other pods in its namespace", str(self.apply(deployment("new", 1, "6"), code=4)[0]["notTested"]))
        self.objects += running(deployment("free", 1, "1m"), "a")
        self.apply(deployment("new", 1, "6"))

    def test_what_only_some_pods_have_or_an_old_template_had_is_named(self):
        for manifest, changed in ((deployment("web", 2, "1"), 1), (stateful("web", 2, "1"), 2)):
            self.objects[1:] = [node("b", cpu="2"), *running(manifest, "a", "a")]
            for one in self.objects[-changed:]:
                one["spec"]["containers"] = pod("web", "1500m")["spec"]["containers"]
            self.assertIn("the requests that pods of", str(self.ask("--remove-node=a")[0]["notTested"]))

    def test_a_managed_cluster_tolerates_the_taint_of_a_requested_device(self):
        pod_spec(self.web)["containers"][0]["resources"]["limits"] = {GPU: "1"}
        for label, verdict in ((GKE, "pass"), ("pool", "fail")):
            self.objects = [pool_node("a", label, taints=[GPU], **{GPU: "1"})]
            self.assertEqual(self.verdict(self.release(self.web)), verdict)


class StartUp(Managed):
    def setUp(self):
        super().setUp()
        self.web = deployment("web", 1, "1")
        self.objects = [node("a"), node("b"), *running(self.web, "a")]

    def set_history(self, ready, containers_ready=None, **more):
        times = {"Ready": ready, "ContainersReady": containers_ready or ready}
        self.objects[-1]["status"] = {"phase": "Running", "startTime": "2026-03-01T10:00:00Z", **more, "conditions": [
            {"type": kind, "status": "True", "lastTransitionTime": f"2026-03-01T{time}Z"} for kind, time in times.items()]}

    def assert_downtime(self, seconds, *words):
        self.assertAlmostEqual(self.downtime(*words or ["--remove-node=a"]), seconds + 2, delta=3)

    def test_probes(self):
        self.assertIn("how long your pods take", str(self.ask("--remove-node=a")[0]["notTested"]))
        for probes, seconds in (({"readinessProbe": {"initialDelaySeconds": 500}}, 500), ({"startupProbe": {"initialDelaySeconds": 40}}, 40),
                                ({"readinessProbe": {"initialDelaySeconds": 5, "periodSeconds": 20, "successThreshold": 3}}, 45)):
            self.objects[-1]["spec"]["containers"] = [{**pod("web")["spec"]["containers"][0], **probes}]
            self.assert_downtime(seconds)
        self.assertNotIn("how long your pods take", str(self.ask("--remove-node=a")[0]["notTested"]))

    def test_history_unless_readiness_was_lost_later(self):
        restarted = [{"name": "main", "restartCount": 1, "state": {"running": {"startedAt": "2026-03-01T15:00:00Z"}}}]
        for times, more, seconds in ((["10:04:00"], {}, 240), (["10:30:00", "10:01:00"], {}, 60), (["18:00:00"], {}, 0),
                                     (["15:00:30"], {"containerStatuses": restarted}, 30)):
            self.set_history(*times, **more)
            self.assert_downtime(seconds)

    def test_a_release_changes_the_delay(self):
        self.set_history("10:01:40")
        self.objects[-1]["spec"]["containers"][0]["readinessProbe"] = {"initialDelaySeconds": 90}
        self.web["spec"]["strategy"] = {"type": "Recreate"}
        for delay, seconds in ((200, 200), (10, 20)):
            pod_spec(self.web)["containers"][0]["readinessProbe"] = {"tcpSocket": {"port": 80}, "initialDelaySeconds": delay}
            self.assert_downtime(seconds, self.release(self.web))

    def test_an_import_keeps_the_times_and_marks_its_format(self):
        self.set_history("10:04:00")
        for options in ([], ["--redact"]):
            self.replay(self.objects, *options)
            self.assertEqual(json.loads((self.folder / "state.json").read_text())["format"], 4)
            kubeloop("whatif", self.folder, "--each-node", "--removal=drain", "--runs=1", "--fail-if=downtime>3m", codes=(4,))

    def test_the_released_import_of_format_4(self):
        answer = json.loads(kubeloop("whatif", CHECKOUT / "tests/released/import-4.json", "--remove-node=a", "--runs=1", "-o", "json"))
        self.assertEqual({one["workload"]: round(one["downtimeSeconds"], -1) for one in answer["workloads"]},
                         {"Deployment default/billing": 180, "Deployment default/search": 90})


class OtherSchedulers(Managed):
    def test_their_pods_are_tried_with_our_filters(self):
        for turn, (name, if_it_fits) in enumerate((("volcano", "cannot tell"), ("gke.io/optimize-utilization-scheduler", "pass"))):
            owners = [running(with_spec(deployment("web", 1, "3"), schedulerName=name), "a"),
                      [owned(pod("work", "3", schedulerName=name, nodeName="a"))]]
            for first, cpu, verdict in ((turn, "4", if_it_fits), (1 - turn, "2", "fail")):
                for pods in sample_of(owners, 2, first):
                    self.objects = [node("a"), node("b", cpu), *pods]
                    self.assertEqual(self.verdict("--remove-node=a"), verdict, name)
                    self.assertEqual(self.verdict("--remove-node=b"), "pass", name)

    def test_a_doubt_counts_where_a_loss_would(self):
        self.objects = [node("a"), node("b"), *running(with_spec(deployment("web", 1, "1"), schedulerName="volcano"), "a"),
                        service("front", "web"), *running(deployment("api", 1, "1"), "b")]
        for limit, verdict in (("api", "pass"), ("web", "cannot tell"), ("front", "cannot tell")):
            self.assertEqual(self.verdict("--remove-node=a", f"--fail-if=downtime[{limit}]>1m"), verdict)
        misspelt = with_spec(deployment("new", 1, "1"), schedulerName="defualt-scheduler")
        self.assertEqual(self.verdict(self.release(misspelt), "--fail-if=downtime[api]>0"), "cannot tell")
        self.objects[2:] = [owned(pod("work", schedulerName="volcano", nodeName="a"))]
        self.assertEqual([self.verdict("--remove-node=a", f"--fail-if={limit}>0") for limit in ("downtime", "missing")], ["pass", "cannot tell"])

    def test_a_configured_profile_is_no_guess(self):
        self.objects = [node("a"), node("b"), *running(with_spec(deployment("web", 1, "3"), schedulerName="packer"), "a")]
        self.assertEqual(self.verdict("--remove-node=a", "--scheduler-config", self.config({"schedulerName": "packer"})), "pass")

    def test_a_queue_and_a_gate(self):
        self.objects = [node("a")]
        for cpu, verdict in (("1", "cannot tell"), ("9", "fail")):
            job = thing("batch/v1", "Job", "train", "default", {"kueue.x-k8s.io/queue-name": "research"},
                        spec={**cron_job("train", cpu)["spec"]["jobTemplate"]["spec"], "suspend": True})
            gated = with_spec(deployment("web", 1, cpu), schedulingGates=[{"name": "example.com/quota"}])
            self.assertEqual([self.verdict(self.release(one)) for one in (job, gated)], [verdict] * 2)
        del job["metadata"]["labels"]
        self.assertIn("it is suspended", str(self.apply(job)[0]["notTested"]))

    def test_fargate_gives_each_pod_a_node(self):
        compute = "eks.amazonaws.com/compute-type"
        self.objects = [pool_node("a", compute, "fargate", [compute], pods="1"), pool_node("b", EKS, cpu="1", zone="west"),
                        *running(deployment("web", 1, "2"), "a")]
        self.add_to_pods(schedulerName="fargate-scheduler")
        self.assertTrue(60 < self.downtime("--remove-node=a") < 75)
        self.assertEqual(self.verdict("--each-zone"), "pass")
        for manifest, verdict in ((deployment("web", 3, "8"), "pass"), (cron_job("backup", "8"), "pass"), (deployment("web", 1, "32"), "fail")):
            self.assertEqual(self.verdict(self.release(manifest)), verdict)


if __name__ == "__main__":
    main()
