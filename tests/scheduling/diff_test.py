"""`kubeloop sched diff`: lockstep, outcomes and their limits, and tests of nothing."""
import json
import re
import subprocess

import clusters
from clusters import CHECKOUT, GPU, KUBELOOP, kubeloop
from small_cases import Case, main, node, owned, passing, pod, sample_of

PACKING = {"pluginConfig": [{"name": "NodeResourcesFit", "args": {"scoringStrategy": {"type": "MostAllocated"}}}],
           "plugins": {"score": {"disabled": [{"name": "*"}], "enabled": [{"name": "NodeResourcesFit"}]}}}
HEAVIER = {"plugins": {"score": {"enabled": [{"name": "NodeResourcesFit", "weight": 4}]}}}


class Lockstep(Case):
    def test_it_names_only_the_pods_that_the_change_turns(self):
        replay, heavier = self.replay(clusters.mixed_cluster(1, 30, 200)), self.config(HEAVIER)
        free = self.diff(replay, "--scheduler-config", heavier, "--fail-if=pending>999", "--runs=1")["changed"]
        plain = self.diff(replay, "--scheduler-config", heavier, code=4)
        turned = plain["changed"]
        self.assertEqual(plain["settings"], ["NodeResourcesFit (score)"])
        self.assertNotEqual(plain["outcomes"]["a"], plain["outcomes"]["b"])
        self.assertEqual({one["plugin"] for one in turned}, {"NodeResourcesFit"})
        self.assertEqual(len(turned), 75)  # as kube-scheduler with that weight
        self.assertGreater(len(free), len(turned))
        kubeloop("sched", "record", replay, "--runs=1", "--out", self.folder / "golden.json")
        again = self.diff(self.folder / "golden.json", replay, "--scheduler-config", heavier, "--lockstep", code=4)["changed"]
        self.assertEqual([one["pod"] for one in again], [one["pod"] for one in turned])

    def test_a_plugin_without_its_earlier_extension_point_places_no_pod(self):
        replay = self.replay([node("a"), node("b"), pod("web")])
        for point, name in (("preFilter", "NodePorts"), ("preFilter", "NodeResourcesFit"), ("preScore", "TaintToleration")):
            config = self.config({"plugins": {point: {"disabled": [{"name": name}]}}})
            self.assertEqual(len(self.diff(replay, "--scheduler-config", config, "--lockstep", code=4)["changed"]), 1)

    def test_another_node_with_the_same_total_is_a_tie(self):
        replay = self.replay([node("a"), node("b"), pod("web")])
        golden = self.write("golden.json", kubeloop("sched", "record", replay).replace('"node":"a"', '"node":"b"'))
        self.assertEqual(self.diff(golden, replay)["ties"], 1)
        own = self.write("own.json", kubeloop("sched", "record", replay))
        self.assertEqual(len(self.diff(golden, own, code=4)["changed"]), 1)

    def test_unused_plugins_are_listed_only_on_request(self):
        recording = self.write("golden.json", kubeloop("sched", "record", self.replay([node("a"), pod("web")])))
        words = ("sched", "diff", recording, recording)
        self.assertIn("not tested:\n    plugins and features that these pods do not use;", kubeloop(*words))
        self.assertNotIn("Filter plugins", kubeloop(*words))
        self.assertIn("\n    Filter plugins that rejected no node: ", kubeloop(*words, "--all"))

    def test_a_lost_preference_is_no_tie_also_where_the_recording_lacks_most_nodes(self):
        nodes = [node(f"n{i:02}") for i in range(30)]
        for one in nodes[:20]:
            one["spec"] = {"taints": [{"key": "old", "effect": "PreferNoSchedule"}]}
        replay = self.replay([*nodes, pod("web")])
        recording = json.loads(kubeloop("sched", "record", replay))
        blind = self.config({"plugins": {"score": {"disabled": [{"name": "TaintToleration"}]}}})
        for side in ([], [self.write("golden.json", recording)]):
            self.diff(*side, replay, "--lockstep", "--scheduler-config", blind, code=4)
        moved = json.dumps(recording).replace(recording["runs"][0]["pods"][0]["node"], "n29")
        self.assertEqual(self.diff(self.write("golden.json", moved), replay, "--lockstep")["ties"], 1)

    def test_a_later_pod_preempts_also_in_an_import_of_format_2(self):
        replay = self.replay([node("a"), pod("batch", "3"), pod("urgent", "3", second=1, priority=9)])
        state = self.folder / "state.json"
        for text in (state.read_text(), re.sub('"format":.,"oneByOne":true,', '"format":2,', state.read_text())):
            state.write_text(text)
            self.assertEqual(self.recorded(replay)["urgent"]["victims"], ["default/batch"])

    def test_a_recording_that_was_made_in_another_way_is_not_compared(self):
        replay = self.replay([node("a"), passing(pod("web"), "11:00")])
        recording = kubeloop("sched", "record", replay)
        present = self.write("present.json", recording)
        for part, other in (('"oneByOne":true', '"oneByOne":false'), ('"period":true,', ""),
                            ('"scheduler":"kubeloop",', "")):
            golden = self.write("golden.json", recording.replace(part, other))
            for sides in ([golden, replay], [golden, replay, "--lockstep"], [golden, present], [present, golden]):
                with self.subTest(part, sides=sides):
                    self.assertIn("record again", kubeloop("sched", "diff", *sides, codes=(1,)))

    def test_crowded_clusters_agree_with_their_own_recordings(self):
        for seed in sample_of(range(40), 8):
            folder = self.folder / str(seed)
            kubeloop("sched", "generate", "--nodes=4", "--pods=60", "--seed", seed, "--out", folder)
            golden = self.write("golden.json", kubeloop("sched", "record", folder / "replay.yaml", "--runs=1"))
            self.assertEqual(self.diff(golden, folder / "replay.yaml", "--lockstep")["ties"], 0)

    def test_the_same_node_at_another_time_is_a_change_and_so_is_an_open_gate(self):
        replay = self.replay([node("a"), passing(pod("one", "3"), "11:00"), passing(pod("two", "3", second=1), "12:00"),
                              pod("gated", "0", schedulingGates=[{"name": "example.com/later"}])])
        golden = self.write("golden.json", kubeloop("sched", "record", replay))
        for plugin in ("NodeResourcesFit", "SchedulingGates"):
            config = self.config({"plugins": {"multiPoint": {"disabled": [{"name": plugin}]}}})
            for mode in ([], ["--lockstep"], [golden], [golden, "--lockstep"]):
                self.diff(replay, *mode, "--scheduler-config", config, code=4)

    def test_a_difference_shrinks(self):
        kubeloop("sched", "generate", "--nodes=8", "--out", self.folder)
        baseline = self.config({"plugins": {"score": {"enabled": [{"name": "NodeResourcesFit", "weight": 2}]}}})
        recording = kubeloop("sched", "record", self.folder / "replay.yaml", "--runs=1", "--scheduler-config", baseline)
        options, small = ["--scheduler-config", self.config(HEAVIER)], self.folder / "small"
        self.diff(self.write("golden.json", recording), self.folder / "replay.yaml", *options, "--shrink", small, code=4)
        run = self.diff(small / "replay.yaml", "--scheduler-config", small / "baseline.yaml", *options, code=4)
        self.assertLessEqual(run["pods"], 5)
        state = (small / "state.yaml").read_text()
        self.assertLessEqual(state.count("kind: Node\n"), 3)
        self.assertNotIn("ownerReferences", state)
        other = self.write("other.json", recording.replace('"weight":2', '"weight":9'))
        self.assertIn("does not decide as in", kubeloop("sched", "diff", other, self.folder / "replay.yaml", *options,
                                                        "--shrink", self.folder / "none", codes=(1,)))
        self.assertIn("already exists", kubeloop("sched", "generate", "--out", small, codes=(1,)))

    def test_a_test_of_nothing_fails(self):
        replay = self.replay([node("a")])
        for options in ([], ["--lockstep"], ["--fail-if", "pending>0"]):
            self.assertIn("problem", self.diff(replay, "--scheduler-config", self.config({}), *options, code=4))
        said = subprocess.run([KUBELOOP, "import", self.dump([node("a")]), "--out", self.folder / "empty"],
                              capture_output=True, text=True, check=True)
        self.assertIn("no pods", said.stderr)
        self.assertNotIn("sched record", said.stdout)


class Illegal(Case):
    def test_it_fails_in_every_mode_and_is_never_recorded(self):
        tainted = node("big", "64")
        tainted["spec"] = {"taints": [{"key": "team", "effect": "NoSchedule"}]}
        replay = self.replay([node("a"), tainted, pod("web")])
        golden = self.write("golden.json", kubeloop("sched", "record", replay))
        blind = ["--scheduler-config", self.config({"plugins": {"multiPoint": {"disabled": [{"name": "TaintToleration"}]}}})]
        for side in ([], [golden]):
            for mode in ([], ["--lockstep"], ["--fail-if=pending>+0"]):
                self.assertIn("B illegally binds default/web to big: big has the taint team:NoSchedule",
                              self.diff(*side, replay, *blind, *mode, code=4)["illegal"])
        kubeloop("sched", "record", replay, *blind, "--out", self.folder / "new.json", codes=(4,))
        self.assertFalse((self.folder / "new.json").exists())

    def test_each_lost_filter_shows_on_a_generated_cluster(self):
        kubeloop("sched", "generate", "--out", self.folder)
        for name in ("NodeUnschedulable", "TaintToleration", "NodeAffinity", "NodePorts", "NodeResourcesFit",
                     "NodeVolumeLimits", "VolumeZone", "PodTopologySpread", "InterPodAffinity"):
            config = self.config({"plugins": {"filter": {"disabled": [{"name": name}]}}})
            run = self.diff(self.folder / "replay.yaml", "--scheduler-config", config, "--fail-if=pending>999", "--runs=1", code=4)
            self.assertIn("illegal", run, name)


class Noise(Case):
    def test_a_harmless_change_passes_and_lost_packing_fails_also_against_a_recording(self):
        kubeloop("sched", "generate", "--pods=48", "--out", self.folder)
        replay, limits = self.folder / "replay.yaml", ["--fail-if=pending>+0", "--fail-if=nodes>+0"]
        packing = {"pluginConfig": PACKING["pluginConfig"]}
        old = self.config(packing).rename(self.folder / "old.yaml")
        golden = self.write("golden.json", kubeloop("sched", "record", replay, "--scheduler-config", old))
        images = {**packing, "plugins": {"score": {"enabled": [{"name": "ImageLocality", "weight": 2}]}}}
        for profile, verdict in ((images, "passed"), ({}, "assertion failed")):
            words = [replay, "--scheduler-config", self.config(profile), *limits]
            live, recorded = (self.diff(*side, *words, code=0 if profile else 4)
                              for side in (["--scheduler-config", old], [golden]))
            self.assertEqual((live["verdict"], live["allRuns"]), (verdict, recorded["allRuns"]))
            self.assertGreater(len(set(live["allRuns"]["nodes"]["a"])), 1)
        text = kubeloop("sched", "diff", golden, *words, codes=(4,))
        self.assertRegex(text, r"^FAIL: B breaks nodes>\+0 \(\d+\.\.\d+ -> ")
        self.assertNotIn("(evictions)", text)

    def test_one_run_cannot_tell_a_loss_from_chance(self):
        replay = self.replay([node("a"), node("b"), pod("one"), pod("two", second=1)])
        old = self.config(PACKING).rename(self.folder / "old.yaml")
        words = ["--scheduler-config", old, "--scheduler-config", self.config({}), "--fail-if=nodes>+0"]
        junit = self.folder / "junit.xml"
        text = kubeloop("sched", "diff", replay, *words, "--runs=1", f"--report=junit={junit}", codes=(4,))
        self.assertRegex(text, r"^CANNOT TELL: B may break nodes>\+0 \(1 -> 2\)")
        self.assertIn('failures="1"', junit.read_text())
        self.assertEqual(self.diff(replay, *words, code=4)["brokenLimits"], ["nodes>+0 (1 -> 2)"])

    def test_a_recorded_order_of_arrival_stays(self):
        for arrives, counts in ((lambda one: one, {0, 1}), (lambda one: passing(one, "11:00"), {1})):
            replay = self.replay([node("a"), arrives(pod("batch", "3")), arrives(pod("urgent", "3", second=1, priority=9))])
            run = self.diff(replay, "--scheduler=kubeloop", "--fail-if=evictions>+0")
            self.assertEqual(set(run["allRuns"]["evictions"]["a"]), counts)

    def test_the_workloads_of_one_step_arrive_in_several_orders(self):
        def deployment(name, cpu):
            template = {"metadata": {"labels": {"app": name}}, "spec": pod(name, cpu)["spec"]}
            return clusters.thing("apps/v1", "Deployment", name, "default", spec={
                "selector": {"matchLabels": {"app": name}}, "template": template})

        scenario = self.scenario({"nodePools": [{"name": "w", "count": 1, "capacity": {"cpu": 4}}]},
                                 {"apply": [deployment("large", "3"), deployment("small", "2")]}, {"sleep": "1m"})
        runs = self.diff(scenario, "--scheduler=kubeloop", "--fail-if=cpu>+0")["allRuns"]["cpu"]
        self.assertEqual((set(runs["a"]), runs["b"]), ({50, 75}, runs["a"]))

    def test_an_idle_plugin_is_named_if_a_setting_or_a_limit_concerns_it(self):
        words = ("sched", "diff", self.replay([node("a"), node("b"), pod("one"), pod("two")]), "--scheduler-config")
        idle = "no pod has preempted another"
        self.assertNotIn(idle, kubeloop(*words, self.config(PACKING), "--fail-if=pending>+0"))
        self.assertIn(idle, kubeloop(*words, self.config(PACKING), "--fail-if=evictions>+0"))
        without = {**PACKING, "plugins": {**PACKING["plugins"], "postFilter": {"disabled": [{"name": "*"}]}}}
        told = kubeloop(*words, self.config(without), "--fail-if=pending>+0", codes=(4,))
        self.assertRegex(told, r"^CANNOT TELL: the changed setting .*postFilter.* was not tested")

    def test_the_number_of_workers_changes_no_recording(self):
        replay = self.replay([node("a"), node("b"), *(pod(f"p{number}") for number in range(4))])
        self.assertEqual(*(kubeloop("sched", "record", replay, "--runs", 6, "--workers", workers) for workers in (1, 3)))

    def test_a_limit_that_nothing_could_break_is_refused(self):
        replay = self.replay([node("a"), node("b", zone="west"), owned(pod("one")), pod("two")])
        for metric in ("skew", "same-node", "same-zone", "stranded-gpus", "wait"):
            self.assertIn("has no figure for",
                          kubeloop("sched", "diff", replay, "--scheduler=kubeloop", f"--fail-if={metric}>+0", codes=(1,)))
        kubeloop("sched", "generate", "--pods=48", "--out", self.folder / "random")
        run = self.diff(self.folder / "random/replay.yaml", "--scheduler-config", self.config(PACKING),
                        "--fail-if=same-node>+0", code=4)
        self.assertEqual(len(run["brokenLimits"]), 1)

    def test_a_side_that_places_no_pod_passes_no_limit(self):
        replay = self.replay([node("a"), pod("web")])
        term = {"matchExpressions": [{"key": "pool", "operator": "Exists"}]}
        added = {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [term]}}
        nowhere = self.config({"pluginConfig": [{"name": "NodeAffinity", "args": {"addedAffinity": added}}]})
        self.assertIn("B places no pod", str(self.diff(replay, "--scheduler-config", nowhere, "--fail-if=nodes>+0", code=4)))

    def test_a_lost_profile_passes_no_limit(self):
        replay = self.replay([node("a"), pod("web"), pod("crunch", nodeName="a", schedulerName="packer")])
        old = self.config({"schedulerName": "default-scheduler"}, {"schedulerName": "packer"})
        golden = self.write("golden.json", kubeloop("sched", "record", replay, "--scheduler-config", old))
        for limit, verdict in (("pending>+0", "assertion failed"), ("nodes>+0", "cannot tell")):
            self.assertEqual(self.diff(golden, replay, "--fail-if", limit, code=4)["verdict"], verdict)
        self.assertEqual(self.diff(replay, "--scheduler-config", old, code=4)["changed"][0]["effect"], "only in B")

    def test_a_released_recording_has_its_further_runs(self):
        kubeloop("import", CHECKOUT / "docs/examples/regression/dump.yaml", "--out", self.folder / "prod")
        run = self.diff(CHECKOUT / "tests/released/runs-recording-4.json", self.folder / "prod/replay.yaml",
                        "--fail-if=nodes>+0")
        self.assertEqual(run["allRuns"]["nodes"], {"a": [2, 2, 2], "b": [2, 2, 2]})


class Outcomes(Case):
    def setUp(self):
        super().setUp()
        learner = pod("learner", "3", second=9)
        learner["spec"]["containers"][0]["resources"]["limits"] = {GPU: "1"}
        pods = [owned(pod(f"web-{i}", "2", second=i)) for i in range(2)]
        self.sides = [self.replay([node("a", **{GPU: "2"}), node("b", zone="west"), *pods, learner]),
                      "--scheduler-config", self.config(PACKING)]

    def test_the_figures_of_both_sides(self):
        outcomes = self.diff(*self.sides, code=4)["outcomes"]
        for side, expected in (("a", (1, 2, 50, 2)), ("b", (1, 1, 100, 2))):
            self.assertEqual(tuple(outcomes[side][key] for key in ("pending", "nodes", "cpu", "stranded-gpus")), expected)

    def test_gpus_that_devices_provide_can_be_stranded(self):
        version, learners = "resource.k8s.io/v1", [pod(f"learner-{i}", "3", second=i) for i in range(2)]
        for one in learners:
            one["spec"]["containers"][0]["resources"]["limits"] = {GPU: "1"}
        devices = clusters.thing(version, "ResourceSlice", "cards", spec={
            "driver": clusters.DRIVER, "nodeName": "a", "devices": [{"name": f"card-{i}"} for i in range(3)],
            "pool": {"name": "a", "generation": 1, "resourceSliceCount": 1}})
        cards = clusters.thing(version, "DeviceClass", "cards", spec={"extendedResourceName": GPU})
        replay = self.replay([node("a"), devices, cards, *learners], "--kubernetes-version=1.36")
        run = self.diff(replay, "--scheduler=kubeloop", "--fail-if=stranded-gpus>0", code=4)
        self.assertEqual(run["outcomes"]["b"]["stranded-gpus"], 2)

    def test_a_period_is_judged_over_time(self):
        self.replay([node("a"), node("b"), *(passing(pod(f"job-{i}", "2"), "12:00") for i in range(2)),
                     passing(pod("wide", "4", second=60), "11:01")])
        page = self.folder / "diff.html"
        outcomes = self.diff(*self.sides, f"--report=html={page}", code=4)["outcomes"]
        for figure, expected in {"nodes": (2, 2), "node-hours": (4, 3), "nodes-average": (2, 1.5), "cpu": (50, 100),
                                 "wait": (3600, 0), "wait-average": (1200, 0), "pending-peak": (1, 0)}.items():
            self.assertEqual(tuple(round(outcomes[side][figure], 2) for side in "ab"), expected, figure)
        self.assertIn(">2h0m1s</text>", page.read_text())

    def test_limits_judge_instead_of_moves(self):
        sides = [self.replay([node("a"), node("b"), pod("one", "2"), pod("two", "2"), pod("wide", "5")]), *self.sides[1:]]
        for limit, code in (("pending>+0", 0), ("pending>0", 4), ("nodes<-50%", 0), ("nodes<=-50%", 4), ("cpu>99.5", 4)):
            broken = self.diff(*sides, "--fail-if", limit, code=code)["brokenLimits"]
            self.assertEqual([text.split()[0] for text in broken], [limit] if code else [])
        for limit, cause in (("speed>1", "use one of: pending"), ("pending", "not a limit"), ("nodes>", "not a limit")):
            self.assertIn(cause, kubeloop("sched", "diff", *self.sides, "--fail-if", limit, codes=(2,)))

    def test_the_page_has_both_placements_and_keeps_text_as_text(self):
        config = self.sides[-1].rename(self.folder / "<script>.yaml")
        kubeloop("sched", "diff", *self.sides[:-1], config, "--report", f"html={self.folder}/diff.html", codes=(4,))
        page = (self.folder / "diff.html").read_text()
        self.assertNotIn("<script>", page)
        for part in ("&lt;script&gt;.yaml", "stranded GPUs", "default/web-1", "west"):
            self.assertIn(part, page)

    def test_the_page_begins_with_the_moves_and_marks_a_broken_limit(self):
        kubeloop("sched", "diff", *self.sides, "--fail-if", "nodes>0", "--fail-if", "pending>+99",
                 "--report", f"html={self.folder}/diff.html", codes=(4,))
        page = (self.folder / "diff.html").read_text()
        self.assertLess(page.index("Pods that have changed"), page.index("Outcomes of the first run"))
        self.assertEqual(page.count('class="figure broken"'), 1)
        self.assertIn("breaks the limit nodes&gt;0", page)


if __name__ == "__main__":
    main()
