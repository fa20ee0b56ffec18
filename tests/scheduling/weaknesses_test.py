"""How `kubeloop whatif` compares with the cluster before a change, accepts weaknesses, and names their causes."""
import copy
import json
import shutil

from availability_test import service
from clusters import CHECKOUT, HOST, ZONE, kubeloop, pod_term, thing
from small_cases import Case, main, node, pod
from whatif_test import budget, deployment, pod_spec, running

WORSE = ["--fail-if=downtime>+0", "--fail-if=missing>+0"]
ANY = ["--fail-if=downtime>0", "--fail-if=missing>0"]
DRAINS = ["--each-node", "--removal=drain"]


def stateful(name, replicas):
    return {**deployment(name, replicas, "100m"), "kind": "StatefulSet"}


def spread(manifest, key=ZONE):
    rule = {**pod_term(manifest["metadata"]["name"], key), "maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule"}
    pod_spec(manifest)["topologySpreadConstraints"] = [rule]
    return manifest


def with_new_image(manifest):
    changed = copy.deepcopy(manifest)
    pod_spec(changed)["containers"][0]["image"] = "nginx:2"
    return changed


class Weak(Case):
    """A cluster with a dashboard and a StatefulSet that have one replica each."""

    def setUp(self):
        super().setUp()
        self.board, self.logs, self.web = deployment("board", 1, "100m"), stateful("logs", 1), deployment("web", 2, "1")
        self.objects = [node("a"), node("b"), node("c", zone="west"), *running(self.board, "a"), service("board"),
                        *running(self.logs, "b"), *running(self.web, "a", "c"), service("web")]

    def text(self, *words, release=(), code=0):
        if release:
            words += ("--apply", self.write("release.json", {"apiVersion": "v1", "kind": "List", "items": release}))
        runs = [] if any(str(word).startswith("--runs") for word in words) else ["--runs=1"]
        return kubeloop("whatif", self.dump(self.objects), *words, *runs, codes=(code,))

    def found(self, *words, standing="fails", **options):
        """The causes of the weaknesses with that standing, by object."""
        answer = json.loads(self.text(*words, "-o", "json", **options))
        causes = {}
        for one in (one for part in (answer, *answer.get("each", [])) for one in part["weaknesses"]):
            if one["standing"] == standing:
                causes.setdefault(one["object"], set()).add(one["cause"])
        return causes


class Comparison(Weak):
    def test_an_old_weakness_fails_only_without_a_sign(self):
        self.assertEqual(set(self.found("--each-node", *ANY, code=4)), {"Deployment default/board", "StatefulSet default/logs"})
        self.assertRegex(self.text("--each-node", *WORSE), r"(?s)^PASS.*as before the change: one replica \(2\).*there is none")

    def test_a_rollout_that_moves_an_old_weakness_passes(self):
        release = [with_new_image(one) for one in (self.board, self.logs, self.web)]
        for question in (["--each-node", "--each-zone", "--runs=3"], ["--remove-zone=west"], DRAINS, [],
                         *(["--each-node", f"--shard={shard}/3"] for shard in (1, 2, 3))):
            with self.subTest(question):
                self.text(*question, *WORSE, release=release)

    def test_a_weakness_that_moves_to_another_shard_is_still_old(self):
        on_c = {"weight": 100, "preference": {"matchExpressions": [{"key": HOST, "operator": "In", "values": ["c"]}]}}
        pod_spec(self.board)["affinity"] = {"nodeAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": [on_c]}}
        self.assertIn("Deployment default/board", self.found("--each-node", "--shard=3/3", "--fail-if=downtime>+0",
                                                             release=[self.board], standing="as before"))

    def test_fewer_replicas_fail_alone(self):
        for question in (["--each-node"], ["--each-zone"], DRAINS):
            self.assertEqual(self.found(*question, *WORSE, release=[deployment("web", 1, "1")], code=4),
                             {"Deployment default/web": {"one replica"}})

    def test_a_new_workload_is_checked(self):
        release = [deployment("tool", 1, "1m")]
        self.assertEqual(list(self.found("--each-node", *WORSE, release=release, code=4)), ["Deployment default/tool"])
        self.text("--each-node", "--fail-if=downtime[tool]>+0", release=release, code=4)
        self.text("--each-node", "--fail-if=downtime>+10m", release=release)

    def test_an_old_weakness_that_grows_fails(self):
        pod_spec(self.board)["tolerations"] = [
            {"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 600}]
        self.assertRegex(self.text("--each-node", *WORSE, release=[self.board], code=4), r"down for 10m\d+s[^)]*before:\s+5m\d+s\)")
        self.text("--each-node", "--fail-if=downtime>+6m", release=[self.board])

    def test_a_removal_is_the_change_unless_there_is_a_release(self):
        self.text("--remove-zone=east", "--fail-if=downtime>+0", code=4)
        self.text("--remove-zone=east", "--fail-if=downtime>+0", release=[with_new_image(self.web)])
        self.objects = [node("a"), node("b"), node("c"), *running(deployment("web", 2, "3"), "a", "b")]
        self.text("--each-node", *WORSE)
        self.assertEqual(self.found("--remove-node=c", "--each-node", *WORSE, code=4), {"Deployment default/web": {"no room"}})

    def test_more_replicas_may_lose_more(self):
        self.objects += running(stateful("db", 3), "a", "b", "c")
        self.text("--each-node", *WORSE, release=[stateful("db", 6)])
        self.text("--each-node", "--fail-if=ready[db]<-0", release=[stateful("db", 6)])
        self.text("--each-node", "--fail-if=ready[db]<-0", release=[stateful("db", 2)], code=4)

    def test_a_lost_spread_rule_fails_although_the_pods_are_still_apart(self):
        self.objects += running(spread(deployment("api", 2, "1m")), "b", "c")
        bare = deployment("api", 2, "1m")
        self.assertIn("a lost spread rule", self.found("--each-zone", *WORSE, release=[bare], code=4)["Deployment default/api"])
        self.text("--each-node", "--fail-if=downtime>+0", release=[spread(bare, HOST)])

    def test_a_spread_rule_counts_only_if_it_selects_its_own_pods(self):
        typo = spread(deployment("api", 2, "1m"))
        pod_spec(typo)["topologySpreadConstraints"][0].update(pod_term("apii", ZONE))
        others = list(self.objects)
        self.objects = others + running(spread(deployment("api", 2, "1m")), "b", "c")
        self.assertIn("a lost spread rule", self.found("--each-zone", *WORSE, release=[typo], code=4)["Deployment default/api"])
        self.objects = others + running(typo, "b", "c")
        self.text("--each-zone", *WORSE, release=[deployment("api", 2, "1m")])

    def test_the_gap_in_a_rollout_is_old_unless_the_strategy_is_new(self):
        self.board["spec"]["strategy"] = {"type": "Recreate"}
        pod_spec(self.board)["tolerations"] = [{"key": "team", "operator": "Exists"}]
        self.assertEqual(self.found(*WORSE, release=[self.board], code=4), {"Deployment default/board": {"rollout strategy"}})
        self.objects = [node("a"), *running(self.board, "a")]
        release = copy.deepcopy(self.board)
        pod_spec(release)["tolerations"][0]["key"] = "other"
        self.assertIn("as before the change: rollout strategy (1)", self.text(*WORSE, release=[release]))

    def test_only_a_newly_blocked_drain_fails(self):
        self.objects.append(budget("logs", "logs", minAvailable=1))
        self.text(*DRAINS, "--fail-if=downtime>1h", code=4)
        self.text(*DRAINS, *WORSE)
        self.assertEqual(self.found(*DRAINS, *WORSE, release=[budget("web", "web", maxUnavailable=0)], code=4),
                         {"PDB default/web": {"a PDB that allows no eviction"}})
        self.text("--remove-node=b", *WORSE, release=[self.web], code=4)

    def test_a_service_that_loses_its_other_pods_is_worse(self):
        self.assertEqual(list(self.found("--each-node", *WORSE, release=[service("web", "board")], code=4)), ["Service default/web"])
        self.text("--each-node", *WORSE, release=[service("second", "board")])

    def test_a_sign_in_the_wrong_direction_is_rejected(self):
        self.assertIn("ready<-0", self.text("--each-node", "--fail-if=ready<+1", code=2))
        self.assertIn("downtime>+0", self.text("--each-node", "--fail-if=downtime>-1", code=2))


class Accepted(Weak):
    def setUp(self):
        super().setUp()
        self.file = self.folder / "accepted.yaml"
        self.check = [*ANY, "--accepted", self.file]

    def test_the_released_format_is_read_and_written(self):
        self.objects.append(budget("logs", "logs", minAvailable=1))
        sample = CHECKOUT / "tests/released/accepted-1.yaml"
        self.text("--each-node", *self.check, "--update-accepted")
        self.assertEqual(self.file.read_text().count("- object"), 3)
        shutil.copy(sample, self.file)
        self.assertNotIn("no longer needed", self.text("--each-node", *self.check))
        self.text(*DRAINS, "--fail-if=pending>0", "--accepted", self.file)
        self.text("--each-zone", *self.check, code=4)

    def test_an_entry_covers_only_its_own_value(self):
        self.text("--each-node", *self.check, "--update-accepted")
        pod_spec(self.board)["nodeSelector"] = {HOST: "a"}
        text = self.text("--each-node", *self.check, release=[self.board], code=4)
        self.assertNotIn("no longer needed", text)
        self.assertIn("default/board is down and does not recover", text)
        self.assertRegex(text, r"its entry in --accepted has worst: 5m\d+s")

    def test_a_misspelled_object_is_pointed_out(self):
        self.text("--each-node", *self.check, "--update-accepted")
        self.file.write_text(self.file.read_text().replace("default/board", "default/baord"))
        self.assertIn("default/baord, node outage, downtime; did you mean Deployment default/board?",
                      self.text("--each-node", *self.check, code=4))
        self.file.write_text(self.file.read_text().replace("one replica", "until March", 1))
        self.text("--each-node", *self.check, "--update-accepted")
        self.assertIn("until March", self.file.read_text())

    def test_an_update_keeps_reasons_and_other_questions_and_drops_what_is_fixed(self):
        for question in ("--each-node", "--each-zone"):
            self.text(question, *self.check, "--update-accepted")
        self.file.write_text(self.file.read_text().replace("one replica", "it's: #1"))
        release = [spread(deployment("board", 2, "100m"), HOST)]
        self.assertIn("no longer needed (--update-accepted removes them):\n  Deployment default/board, node outage, downtime\n",
                      self.text("--each-node", "--fail-if=downtime>0", "--accepted", self.file, release=release))
        self.text("--each-node", "--fail-if=downtime>0", "--accepted", self.file, "--update-accepted", release=release)
        self.assertEqual([self.file.read_text().count(words) for words in ("default/board", "default/logs", "it's: #1")], [1, 4, 3])

    def test_an_entry_is_not_needed_once_its_release_is_in_the_cluster(self):
        tool, check = deployment("tool", 1, "1m"), ["--each-node", *WORSE, "--accepted", self.file]
        self.text(*check, "--update-accepted", release=[tool])
        self.assertEqual(self.file.read_text().count("- object"), 1)
        self.assertNotIn("no longer needed", self.text(*check, release=[tool]))
        self.objects += running(tool, "c")
        self.assertIn("no longer needed", self.text(*check, release=[tool]))

    def test_a_stuck_rollout_cannot_be_accepted(self):
        self.text(*self.check, "--update-accepted", release=[deployment("web", 2, "9")], code=4)
        self.assertFalse(self.file.exists())

    def test_mistakes_are_named(self):
        self.assertIn("add --update-accepted", self.text("--each-node", *self.check, code=1))
        for words in (["--accepted=a"], ["--update-accepted", *ANY], [*self.check, "--update-accepted", "--shard=1/2"]):
            self.assertIn("needs", self.text("--each-node", *words, code=2))
        entry = {"object": "Deployment default/board", "when": "node outage", "metric": "downtime", "worst": "6m"}
        for change, cause in (({"worst": 360}, "a duration"), ({"when": "always"}, "zone outage"), ({"object": "board"}, "shop/web"),
                              ({"raeson": "x"}, "raeson"), ({"object": "Deployment default/*"}, "without *")):
            text = json.dumps({"format": 1, "accepted": [{**entry, **change}]})
            self.file.write_text(text)
            self.assertIn(cause, self.text("--each-node", *self.check, "--update-accepted", code=1))
            self.assertEqual(self.file.read_text(), text)
        self.file.write_text("format: 2")
        self.assertIn("only format 1", self.text("--each-node", *self.check, code=1))


class Causes(Weak):
    def test_the_verdict_comes_first_and_each_cause_once(self):
        self.objects += running(deployment("tool", 1, "1m"), "c")
        text = self.text("--each-node", "--each-zone", "--fail-if=downtime[deployment/*/*]>0", "--report=text", code=4)
        self.assertTrue(text.startswith("FAIL: 2 problems.\n"), text)
        self.assertRegex(text, r"(?s)FAILS  Deployment default/\w+ is down.*FAILS  Deployment.*cause:  one replica.*"
                               r"tolerationSeconds.*field:  spec.replicas\n +remedy:  run 2 or more")
        self.assertEqual([text.count(words) for words in ("FAIL:", "default/board is down", "->")], [1, 1, 0])
        self.assertIn("default/board-0: a -> ", self.text("--remove-node=a", "--all"))

    def test_each_cause_has_its_name(self):
        claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
        in_east = {"matchExpressions": [{"key": ZONE, "operator": "In", "values": ["east"]}]}
        disk = deployment("disk", 1, "1m")
        pod_spec(disk)["volumes"] = [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]
        self.objects += [
            *running(deployment("pair", 2, "1m"), "a", "b"), *running(deployment("twins", 2, "1m"), "b", "b"),
            *running(deployment("big", 1, "3500m"), "b"), *running(spread(deployment("even", 2, "1m")), "a", "c"),
            pod("lone", "1m", nodeName="a"), *running(disk, "a"),
            thing("v1", "PersistentVolumeClaim", "data", "default", spec={**claim, "volumeName": "data"}),
            thing("v1", "PersistentVolume", "data", spec={
                "accessModes": claim["accessModes"], "capacity": {"storage": "1Gi"}, "csi": {"driver": "example.com", "volumeHandle": "1"},
                "nodeAffinity": {"required": {"nodeSelectorTerms": [in_east]}}})]
        self.assertEqual({name.split("/")[1]: causes for name, causes in self.found("--remove-zone=east", *ANY, code=4).items()}, {
            "board": {"one replica"}, "logs": {"one replica", "not replaced on a failed node"}, "pair": {"all replicas in one zone"},
            "twins": {"all replicas on one node"}, "big": {"no room"}, "even": {"a strict spread constraint"},
            "lone": {"no controller"}, "disk": {"a disk bound to its zone"}})

    def test_a_service_of_a_workload_without_replicas_says_so(self):
        self.assertEqual(self.found(*WORSE, release=[deployment("web", 0, "1")], code=4), {"Service default/web": {"scaled to zero"}})

    def test_long_node_names_do_not_fill_the_screen(self):
        names = [f"ip-10-0-1-{number}.eu-west-1.compute.internal" for number in range(4)]
        self.objects += [node(name) for name in names]
        words = [f"--remove-node={name}" for name in names]
        self.assertIn(f"  removed: {names[0]} and 3 more\n", self.text(*words))
        self.assertIn(", ".join(names), self.text(*words, "--all"))

    def test_not_tested_has_only_what_concerns_the_question(self):
        self.objects.append(thing("autoscaling/v2", "HorizontalPodAutoscaler", "web", "default", spec={
            "minReplicas": 2, "maxReplicas": 5, "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}}))
        self.assertEqual(["scaling by load" in self.text(f"--remove-node={name}") for name in "bc"], [False, True])

    def test_the_page_has_the_cause_the_marks_and_the_command(self):
        self.text("--each-zone", "--fail-if=downtime[board]>0", f"--report=html={self.folder}/<b>.html", code=4)
        self.assertRegex((self.folder / "<b>.html").read_text(),
                         r"(?s)<h1>1 problem</h1>.*one replica.*spec.replicas.*dump.json.*--each-zone.*&lt;b&gt;.*pod evicted at 5m")


class References(Weak):
    def setUp(self):
        super().setUp()
        self.main = pod_spec(self.web)["containers"][0]
        self.main.update(ports=[{"name": "http", "containerPort": 8080}], readinessProbe={"tcpSocket": {"port": "http"}}, env=[
            {"name": "A", "valueFrom": {"configMapKeyRef": {"name": "elsewhere", "key": "any"}}},
            {"name": "B", "valueFrom": {"secretKeyRef": {"name": "login", "key": "password"}}}])
        self.service, self.backend = service("web"), {"name": "web", "port": {"number": 80}}
        self.service["spec"]["ports"][0]["targetPort"] = "http"
        self.release = [self.web, self.service, thing("v1", "Secret", "login", "default", stringData={"password": "x"}),
                        thing("networking.k8s.io/v1", "Ingress", "web", "default", spec={"defaultBackend": {"service": self.backend}})]

    def test_an_object_outside_the_manifests_is_no_mistake(self):
        self.backend["name"] = "board"
        self.assertNotIn("wrong reference", self.text(release=self.release))

    def test_a_pass_with_a_warning_says_so_in_its_first_line(self):
        self.assertNotIn("warning", self.text(release=self.release).splitlines()[0])
        self.main["readinessProbe"]["tcpSocket"]["port"] = 9999
        self.assertRegex(self.text(release=self.release), "^PASS.* But read the warning below")

    def test_what_the_manifests_contradict_fails(self):
        self.main["env"][1]["valueFrom"]["secretKeyRef"]["key"] = "pasword"
        self.main["readinessProbe"]["tcpSocket"]["port"] = self.service["spec"]["ports"][0]["targetPort"] = "htp"
        self.backend["port"]["number"] = 8080
        self.assertEqual(self.found(release=self.release, code=4), {
            "Deployment default/web": {"missing-key", "probe-port"}, "Service default/web": {"target-port"},
            "Ingress default/web": {"missing-backend"}})
        self.assertIn("did you mean password?", self.text(release=self.release, code=4))

    def test_a_pdb_that_loses_its_pods_fails_unless_it_is_accepted(self):
        self.objects.append(budget("web", "web", maxUnavailable=1))
        typo = [budget("web", "webb", maxUnavailable=1)]
        self.assertEqual(self.found(*DRAINS, *WORSE, release=typo, code=4), {"PDB default/web": {"a PDB without pods"}})
        self.text(*WORSE, release=[*typo, deployment("webb", 2, "1m")])
        check = [*DRAINS, *WORSE, "--accepted", self.folder / "accepted.yaml"]
        self.text(*check, "--update-accepted", release=typo)
        self.assertIn("accepted: a PDB without pods (1)", self.text(*check, release=typo))

    def test_what_may_be_meant_is_a_warning(self):
        self.main["env"][1]["valueFrom"]["secretKeyRef"]["name"] = "logn"
        self.service["spec"]["ports"][0]["targetPort"] = 8008
        self.assertEqual(self.found(release=self.release, standing="warning"),
                         {"Deployment default/web": {"missing-object"}, "Service default/web": {"target-port"}})


if __name__ == "__main__":
    main()
