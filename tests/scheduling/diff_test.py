"""`kubeloop sched diff`: lockstep, outcomes and their limits, and tests of nothing."""
import json
import re

import clusters
from clusters import GPU, kubeloop
from small_cases import Case, main, node, owned, passing, pod

PACKING = {"pluginConfig": [{"name": "NodeResourcesFit", "args": {"scoringStrategy": {"type": "MostAllocated"}}}],
           "plugins": {"score": {"disabled": [{"name": "*"}], "enabled": [{"name": "NodeResourcesFit"}]}}}
HEAVIER = {"plugins": {"score": {"enabled": [{"name": "NodeResourcesFit", "weight": 4}]}}}


class Lockstep(Case):
    def test_it_names_only_the_pods_that_the_change_turns(self):
        replay, heavier = self.replay(clusters.mixed_cluster(1, 30, 200)), self.config(HEAVIER)
        free = self.diff(replay, "--scheduler-config", heavier, code=4)["changed"]
        turned = self.diff(replay, "--scheduler-config", heavier, "--lockstep", code=4)["changed"]
        self.assertEqual({one["plugin"] for one in turned}, {"NodeResourcesFit"})
        self.assertEqual(len(turned), 75)  # as kube-scheduler with that weight
        self.assertGreater(len(free), len(turned))
        kubeloop("sched", "record", replay, "--out", self.folder / "golden.json")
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
        self.assertEqual(self.diff(golden, replay, "--lockstep")["ties"], 1)
        self.assertEqual(len(self.diff(golden, replay, code=4)["changed"]), 1)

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
        for seed in range(40):
            folder = self.folder / str(seed)
            kubeloop("sched", "generate", "--nodes=4", "--pods=60", "--seed", seed, "--out", folder)
            golden = self.write("golden.json", kubeloop("sched", "record", folder / "replay.yaml"))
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
        kubeloop("sched", "generate", "--out", self.folder)
        options, small = ["--lockstep", "--scheduler-config", self.config(HEAVIER)], self.folder / "small"
        self.diff(self.folder / "replay.yaml", *options, "--shrink", small, code=4)
        self.assertLessEqual(self.diff(small / "replay.yaml", *options, code=4)["pods"], 5)
        self.assertLessEqual((small / "state.json").read_text().count('"kind":"Node"'), 3)
        self.assertIn("already exists", kubeloop("sched", "generate", "--out", small, codes=(1,)))

    def test_a_test_of_nothing_fails(self):
        replay = self.replay([node("a")])
        for options in ([], ["--lockstep"], ["--fail-if", "pending>0"]):
            self.assertIn("problem", self.diff(replay, "--scheduler-config", self.config({}), *options, code=4))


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
        for limit, code in (("pending>+0", 0), ("pending>0", 4), ("nodes<-50%", 0), ("nodes<=-50%", 4), ("cpu>99.5", 4),
                            ("wait>+1m", 0)):
            broken = self.diff(*self.sides, "--fail-if", limit, code=code)["brokenLimits"]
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


if __name__ == "__main__":
    main()
