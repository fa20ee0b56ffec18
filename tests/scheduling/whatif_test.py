"""`kubeloop whatif`."""
import copy
import json

from clusters import kubeloop, thing
from small_cases import IS_THOROUGH, Case, main, node, owned, pod


def deployment(name, replicas, cpu):
    labels = {"app": name}
    return thing("apps/v1", "Deployment", name, "default", spec={
        "replicas": replicas, "selector": {"matchLabels": labels},
        "template": {"metadata": {"labels": labels}, "spec": pod(name, cpu)["spec"]}})


def running(manifest, *nodes):
    """The workload as a dump has it, with a pod on each of the nodes."""
    objects = [copy.deepcopy(manifest)]
    name = manifest["metadata"]["name"]
    if manifest["kind"] == "Deployment":
        objects.append(owned(thing("apps/v1", "ReplicaSet", f"{name}-1", "default", {"app": name},
                                   spec=copy.deepcopy(manifest["spec"])), "Deployment", "apps/v1", name))
        objects[-1]["spec"].pop("strategy", None)
    owner = objects[-1]
    for number, place in enumerate(nodes):
        spec = copy.deepcopy(manifest["spec"]["template"]["spec"])
        objects.append(owned(pod(f"{name}-{number}", **spec, nodeName=place), owner["kind"], "apps/v1", owner["metadata"]["name"]))
    return objects


def budget(name, app, **spec):
    return thing("policy/v1", "PodDisruptionBudget", name, "default", spec={"selector": {"matchLabels": {"app": app}}, **spec})


def pod_spec(manifest):
    return manifest["spec"]["template"]["spec"]


class Asking(Case):
    has_all_runs = IS_THOROUGH  # of the command's 16

    @property
    def runs(self):
        return () if self.has_all_runs else ("--runs=1",)

    def ask(self, *words, code=0):
        if "--runs=1" not in words:
            words += self.runs
        answer = json.loads(kubeloop("whatif", self.dump(self.objects), *words, "-o", "json", codes=(code,)))
        self.assertEqual(answer["works"], code == 0)
        return answer, {one["pod"].split("/")[1]: one for one in answer["pods"]}

    def apply(self, manifest, *words, code=0):
        return self.ask("--apply", self.write("release.json", manifest), *words, code=code)


class Releases(Asking):
    def setUp(self):
        super().setUp()
        self.web = deployment("web", 2, "3")
        self.objects = [node("a"), node("b"), *running(self.web, "a", "b")]

    def test_an_import_that_lacks_the_image_volumes_of_a_workload_cannot_tell(self):
        pod_spec(self.web)["volumes"] = [{"name": "model", "image": {"reference": "example.com/model:1"}}]
        self.replay([node("a"), node("b"), *running(self.web, "a", "b")])
        words = ("whatif", self.folder, "--apply", self.write("web.json", self.web), "--runs=1")
        kubeloop(*words)
        state = json.loads((self.folder / "state.json").read_text())
        for item in state["items"]:
            spec = item.get("spec", {})
            spec.get("template", {}).get("spec", spec).pop("volumes", None)
        self.write("state.json", state)
        self.assertIn("import again", kubeloop(*words, codes=(4,)))

    def test_only_a_changed_manifest_rolls_out_even_if_the_field_is_not_imported(self):
        for kind, code in (("Deployment", 4), ("StatefulSet", 0)):
            manifest = {**deployment("web", 2, "3"), "kind": kind}
            self.objects[2:] = running(manifest, "a", "b")
            self.replay(self.objects)
            words = ["whatif", self.folder, "--apply", self.write("web.json", manifest), *self.runs]
            self.assertIn("no pod has to move", kubeloop(*words))
            pod_spec(manifest)["containers"][0]["args"] = ["--fast"]
            self.write("web.json", manifest)
            self.assertIn("does not finish" if code else "2 before, minimum 1,", kubeloop(*words, "--all", codes=(code,)))

    def test_missing_replicas_are_kept_also_if_the_dump_lacks_the_owners(self):
        self.web = deployment("web", 0, "1")
        del self.web["spec"]["replicas"], self.web["metadata"]["namespace"]
        for _ in range(3):
            self.assertEqual([[one[key] for key in ("workload", "before", "lowest", "after", "wanted")]
                              for one in self.apply(self.web)[0]["workloads"]], [["Deployment default/web", 2, 2, 2, 2]])
            del self.objects[2]
        self.assertEqual(self.apply(self.web, "-n", "new")[0]["workloads"][0]["workload"], "Deployment new/web")

    def test_an_outage_after_a_scale_down_and_a_rollout_that_is_resumed(self):
        self.objects[2:] = [*running(deployment("web", 3, "3"), "a"), owned(pod("full", "4", nodeName="b"))]
        self.apply(deployment("web", 1, "3"), "--remove-node=a", code=4)
        self.objects[2:] = running(self.web, "a", "b")
        pod_spec(self.web)["containers"][0]["image"] = "nginx:2"
        self.objects[2]["spec"] = {**self.web["spec"], "paused": True}
        self.apply(self.web, code=4)

    def test_it_is_chance_which_of_two_old_pods_of_about_the_same_age_goes_first(self):
        self.has_all_runs = True
        self.web["spec"]["strategy"] = {"rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}}
        self.objects[2:] = running(self.web, "a", "b")
        for one, time in zip(self.objects[-2:], ("2026-03-01T10:00:00Z", "2026-03-01T10:05:00Z"), strict=True):
            one["metadata"]["creationTimestamp"] = time
            one["status"] = {"phase": "Running", "startTime": time}
        # The new pods fit only on b, and only once the old one there has gone.
        pod_spec(self.web).update(nodeSelector={"kubernetes.io/hostname": "b"}, containers=pod("web", "2")["spec"]["containers"])
        self.assertTrue(self.apply(self.web, code=4)[0]["dependsOnChance"])

    def test_a_rollout_may_wait_longer_than_an_hour_for_min_ready_seconds(self):
        self.web = deployment("web", 1, "1")
        self.objects[2:] = running(self.web, "a")
        self.web["spec"].update(minReadySeconds=4500, progressDeadlineSeconds=5000)
        pod_spec(self.web)["containers"][0]["image"] = "nginx:2"
        self.apply(self.web, "--runs=1")

    def test_the_minimum_of_an_hpa(self):
        scaler = thing("autoscaling/v1", "HorizontalPodAutoscaler", "web", "default", spec={
            "minReplicas": 3, "maxReplicas": 5, "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}})
        self.assertIn("only 2 of 3", self.apply(scaler, code=4)[0]["problems"][0])
        scaler["spec"]["minReplicas"] = 2
        self.objects.append(scaler)
        self.assertEqual(self.apply(deployment("web", 1, "3"))[0]["workloads"][0]["after"], 2)

    def test_a_sidecar_from_a_webhook_comes_again(self):
        for one in self.objects[-2:]:
            one["spec"]["containers"].insert(0, {"name": "proxy", "image": "envoy", "resources": {"requests": {"cpu": "500m"}}})
        self.assertEqual(self.apply(self.web)[1], {})
        self.apply(deployment("web", 2, "500m"), code=4)
        self.ask("--remove-node=a", "--add-nodes=1:cpu=3", code=4)
        self.assertIn("sidecars", self.apply(deployment("new", 1, "100m"))[0]["notTested"][0])

    def test_a_node_name_on_a_full_node(self):
        fixed = deployment("fixed", 1, "2")
        pod_spec(fixed)["nodeName"] = "a"
        for manifest in (fixed, pod("fixed", "2", nodeName="a")):
            self.assertIn("enough resource: cpu", self.apply(manifest, code=4)[0]["refused"][0])


class Volumes(Asking):
    SPEC = {"accessModes": ["ReadWriteOnce"], "storageClassName": "fast", "resources": {"requests": {"storage": "6Gi"}}}

    def setUp(self):
        super().setUp()
        version = "storage.k8s.io/v1"
        self.objects = [node("a"), node("b"), thing(version, "CSIDriver", "disks.example.com", spec={"storageCapacity": True}),
                        thing(version, "StorageClass", "fast", provisioner="disks.example.com", volumeBindingMode="WaitForFirstConsumer"),
                        thing(version, "CSIStorageCapacity", "pool", "default", storageClassName="fast", nodeTopology={}, capacity="15Gi")]

    def add_database(self, **volume):
        manifest = deployment("db", 1, "3")
        pod_spec(manifest)["volumes"] = [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]
        self.objects += [*running(manifest, "a"), thing("v1", "PersistentVolumeClaim", "data", "default", spec={**self.SPEC, "volumeName": "data"}),
                         thing("v1", "PersistentVolume", "data", spec={"accessModes": self.SPEC["accessModes"], "storageClassName": "fast",
                                                                       **volume, "capacity": {"storage": "6Gi"},
                                                                       "csi": {"driver": "disks.example.com", "volumeHandle": "1"}})]
        return manifest

    def test_storage_capacity_runs_out(self):
        for replicas, code in ((2, 0), (3, 4)):
            manifest = {**deployment("db", replicas, "1"), "kind": "StatefulSet"}
            manifest["spec"].update(podManagementPolicy="Parallel", volumeClaimTemplates=[{"metadata": {"name": "data"}, "spec": self.SPEC}])
            self.assertEqual(self.apply(manifest, code=code)[0]["workloads"][0]["after"], 2)

    def test_a_disk_follows_a_drain_but_not_a_surge(self):
        manifest = self.add_database()
        self.assertEqual(self.ask("--remove-node=a")[1]["db-0"]["to"], "b")
        pod_spec(manifest)["containers"][0]["image"] = "nginx:2"
        self.assertIn("attached to another node", self.apply(manifest, code=4)[0]["pods"][0]["why"])

    def test_a_failed_node_keeps_the_disk_also_if_the_dump_lacks_the_owner(self):
        self.add_database()
        self.objects = [one for one in self.objects if one["kind"] not in ("Deployment", "ReplicaSet")]
        self.ask("--remove-node=a", "--removal=outage", code=4)

    def test_a_new_node_lacks_the_disk_of_its_model(self):
        self.objects[0]["metadata"]["labels"]["example.com/machine"] = "17"
        self.add_database(nodeAffinity={"required": {"nodeSelectorTerms": [
            {"matchExpressions": [{"key": "example.com/machine", "operator": "In", "values": ["17"]}]}]}})
        self.assertIn("node affinity", self.ask("--remove-node=a", "--add-nodes=1:a", code=4)[1]["db-0"]["why"])


class AddedDevices(Asking):
    VERSION, GPU = "resource.k8s.io/v1", "example.com/gpu"

    def setUp(self):
        super().setUp()
        self.card = {"name": "card"}
        devices = {"driver": "example.com", "nodeName": "a", "devices": [self.card],
                   "pool": {"name": "a", "generation": 1, "resourceSliceCount": 1}}
        self.objects = [node("a"), thing(self.VERSION, "ResourceSlice", "cards", spec=devices),
                        thing(self.VERSION, "DeviceClass", "cards", spec={"extendedResourceName": self.GPU})]

    def add_node_for_learner(self, code):
        learner = deployment("learner", 1, "1")
        pod_spec(learner)["containers"][0]["resources"]["limits"] = {self.GPU: "1"}
        return self.apply(learner, "--add-nodes=1", "--kubernetes-version=1.36", "--runs=1", code=code)

    def test_a_daemon_holds_its_device_on_a_new_node_too(self):
        agent = pod("agent", nodeName="a", resourceClaims=[{"name": "card", "resourceClaimTemplateName": "card"}])
        agent["spec"]["containers"][0]["resources"]["claims"] = [{"name": "card"}]
        agent["status"] = {"resourceClaimStatuses": [{"name": "card", "resourceClaimName": "made"}]}
        result = {"request": "card", "driver": "example.com", "pool": "a", "device": "card"}
        claim = thing(self.VERSION, "ResourceClaim", "made", "default",
                      spec={"devices": {"requests": [{"name": "card", "exactly": {"deviceClassName": "cards"}}]}},
                      status={"reservedFor": [{"resource": "pods", "name": "agent", "uid": "1"}],
                              "allocation": {"devices": {"results": [result]}}})
        self.objects += [owned(agent, "DaemonSet", "apps/v1"), owned(claim, "Pod", "v1", "agent")]
        self.assertIn("2 cannot allocate all claims", json.dumps(self.add_node_for_learner(code=4)[0]))

    def test_a_new_node_lacks_the_broken_device_of_its_model(self):
        self.card["taints"] = [{"key": "example.com/broken", "effect": "NoSchedule"}]
        self.assertIn("the device taints of a", json.dumps(self.add_node_for_learner(code=0)[0]))


class Nodes(Asking):
    def setUp(self):
        super().setUp()
        agents = [owned(pod(f"agent-{name}", "100m", nodeName=name), "DaemonSet", "apps/v1") for name in "abc"]
        self.objects = [node("a"), node("b"), node("c", zone="west"), *agents, owned(pod("web-1", "3", nodeName="a")),
                        owned(pod("web-2", "2", nodeName="b")), owned(pod("db", "1", nodeName="c"))]

    def test_a_node_goes_and_only_its_pods_move(self):
        _, pods = self.ask("--remove-node", "c")
        self.assertEqual({name: one["to"] for name, one in pods.items()}, {"db": "b"})

    def test_a_zone_goes_and_a_pod_stays_pending_until_a_node_is_added(self):
        _, pods = self.ask("--remove-zone", "east", code=4)
        self.assertIn("1 Insufficient cpu", pods["web-1"]["why"])
        answer, pods = self.ask("--remove-zone", "east", "--add-nodes", "1:zone=west,cpu=8")
        self.assertEqual((answer["nodes"]["after"], pods["web-1"]["to"]), (2, "added-1"))

    def test_a_daemon_that_tolerates_everything_goes_with_its_node(self):
        proxy = {**deployment("proxy", 0, "1m"), "kind": "DaemonSet"}
        del proxy["spec"]["replicas"]
        pod_spec(proxy)["tolerations"] = [{"operator": "Exists"}]
        self.objects += running(proxy, "a", "b", "c")
        self.ask("--remove-zone=west", "--runs=1")
        pod_spec(proxy)["containers"][0]["image"] = "nginx:2"
        self.apply(proxy, "--remove-zone=west", "--runs=1")

    def test_an_applied_job_replaces_an_evicted_pod(self):
        job = thing("batch/v1", "Job", "work", "default", spec={"template": {"spec": pod("work", "1m", restartPolicy="Never")["spec"]}})
        self.objects = [node("a")]
        self.apply(job, "--add-nodes=1:cpu=2", "--remove-node=a")

    def test_a_quota_keeps_counting_what_is_not_imported(self):
        def quota(name, hard, used):
            return thing("v1", "ResourceQuota", "few", "default", spec={"hard": {name: hard}},
                         status={"hard": {name: hard}, "used": {name: used}})
        for name in ("count/replicasets.apps", "count/deployments.apps"):
            for used, code in (("4", 0), ("5", 4)):
                self.objects = [node("a"), quota(name, "5", used)]
                self.assertIn(name, str(self.apply(deployment("new", 1, "1m"), "--runs=1", code=code)[0]["notTested"]))
        for hard, code in (("6", 0), ("5", 4)):
            release = [{**quota(name, hard, "0"), "status": {}}, deployment("new", 1, "1m")]
            self.apply({"apiVersion": "v1", "kind": "List", "items": release}, "--runs=1", code=code)

    def test_a_toleration_that_ends_is_awaited(self):
        web = deployment("web", 1, "3")
        pod_spec(web)["tolerations"] = [{"key": "soon", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 120}]
        tainted = {**node("b"), "spec": {"taints": [{"key": "soon", "effect": "NoExecute"}]}}
        self.objects = [node("a"), tainted, *running(web, "a")]
        self.assertIn("without end", self.ask("--remove-node=a", "--runs=1", code=4)[0]["problems"][0])
        self.objects = [node("a", cpu="64"), node("b"), *running(web, "b")]
        self.assertEqual([one["to"] for one in self.apply(tainted, "--runs=1")[1].values()], ["a"])

    def test_a_budget_that_knows_of_an_unhealthy_pod_follows_a_scale_up(self):
        strict = {**budget("web", "web", maxUnavailable=0), "status": {"expectedPods": 2, "currentHealthy": 1}}
        self.objects = [node("a"), node("b"), *running(deployment("web", 2, "1m"), "a", "a"), strict]
        self.apply(deployment("web", 5, "1m"), "--remove-node=a", "--runs=1", code=4)

    def test_a_budget_objects(self):
        self.objects.append(thing("policy/v1", "PodDisruptionBudget", "db", "default",
                                  spec={"minAvailable": 1, "selector": {"matchLabels": {"app": "db"}}}))
        answer, _ = self.ask("--remove-node", "c", code=4)
        self.assertEqual(answer["budgets"], [{"budget": "default/db", "leaving": 1, "allowed": 0, "blocks": True}])

    def test_manifests_pass_admission_and_are_placed(self):
        _, pods = self.ask("--apply", self.write("new.yaml", deployment("new", 3, "1500m")), code=4)
        self.assertEqual(sorted(one["to"] or "" for one in pods.values()), ["", "b", "c"])
        self.objects.append(thing("v1", "ResourceQuota", "few", "default", spec={"hard": {"pods": "7"}}))
        answer, pods = self.ask("--apply", self.folder / "new.yaml", code=4)
        self.assertEqual(len(pods), 1)
        self.assertIn("exceeded quota", answer["refused"][0])

    def test_two_budgets_on_one_pod_block_a_drain(self):
        self.objects += [budget(name, "db", minAvailable=0) for name in ("one", "two")]
        self.assertIn("more than one PodDisruptionBudget", self.ask("--remove-node=c", code=4)[0]["problems"][0])
        self.assertEqual(self.ask("--remove-node=c", "--removal=delete")[0]["nodes"]["removal"], {"c": "delete"})

    def test_a_pod_that_is_not_ready_uses_up_the_budget(self):
        self.objects += [budget("api", "api", maxUnavailable=1), *running(deployment("api", 2, "1m"), "c", "a")]
        self.ask("--remove-node=c")
        self.objects[-1]["status"] = {"conditions": [{"type": "Ready", "status": "False"}]}
        self.ask("--remove-node=c", code=4)
        self.objects[-1]["status"] = {}
        self.objects[-5]["status"] = {"expectedPods": 2, "currentHealthy": 1, "desiredHealthy": 1}
        self.ask("--remove-node=c", code=4)

    def test_a_node_under_pressure_or_too_small_for_its_daemons(self):
        self.assertIn("do not fit", self.ask("--add-nodes=1:cpu=50m", code=4)[0]["problems"][0])
        self.objects[1]["status"]["conditions"] = [{"type": name, "status": "True"} for name in ("Ready", "DiskPressure")]
        self.ask("--remove-node=c", code=4)

    def test_a_pod_without_a_controller_is_lost(self):
        self.objects.append(pod("lone", "1m", nodeName="c"))
        self.assertIn("no controller", self.ask("--remove-node=c", code=4)[1]["lone"]["why"])

    def test_the_order_of_evictions_decides(self):
        self.has_all_runs = True
        self.objects = [node("a", "5"), node("b", "3"), node("c", "2"), *running(deployment("big", 1, "3"), "a"),
                        *running(deployment("small", 1, "2"), "a")]
        self.assertTrue(self.ask("--remove-node=a", code=4)[0]["dependsOnChance"])

    def test_each_single_failure(self):
        answer, _ = self.ask("--each-node", "--each-zone", code=4)
        self.assertEqual({one.get("node") or one["zone"]: one["works"] for one in answer["each"]},
                         {"a": False, "b": True, "c": True, "east": False, "west": True})

    def test_the_fewest_nodes_keep_zones_and_budgets(self):
        answer, pods = self.ask("--fewest-nodes")
        self.assertEqual((answer["nodes"]["after"], answer["nodes"]["notNeeded"], pods["web-2"]["to"]), (2, ["b"], "c"))
        self.objects.append(budget("web", "web", minAvailable=2))
        self.assertEqual(self.ask("--fewest-nodes")[0]["nodes"]["notNeeded"], [])

    def test_a_mistake_is_named(self):
        for words, cause in ((["--remove-node", "x"], 'no node "x"'), (["--remove-zone", "north"], "north"),
                             (["--add-nodes", "1:x"], '"x"'), (["--add-nodes", "many"], "many"), ([], "needs a change"),
                             (["--apply", self.write("bad.yaml", deployment("bad", -1, "1"))], "spec.replicas"),
                             (["--apply", self.write("big.yaml", deployment("big", 10**7, "1"))], "10000000 pods"),
                             (["--apply", self.write("kind.yaml", {**pod("p"), "kind": "pod"})], 'no kind "pod"'),
                             (["--apply", self.write("field.yaml", pod("p", afinity={}))], 'unknown field "spec.afinity"')):
            self.assertIn(cause, kubeloop("whatif", self.dump(self.objects), *words, *self.runs, codes=(1, 2)))


if __name__ == "__main__":
    main()
