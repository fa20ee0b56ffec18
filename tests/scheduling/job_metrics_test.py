"""The metrics, effects and page of `sched diff` for gangs, and for recordings of jobs over time."""
import json
import random
import re
import statistics

from clusters import CHECKOUT, GPU, kubeloop, thing
from program_test import GANGS
from small_cases import Case, main, node, pod

HOUR = 3600


def job(name, *runs, queue="a", size=1, gpus=8, arrival=0):
    return {"job": name, "queue": queue, "priority": 0, "size": size, "gpusPerPod": gpus, "arrival": arrival,
            "runs": runs}


def done(start, end, *nodes):
    return [start, end, "finished", nodes]


class Jobs(Case):
    def recording(self, name, *jobs, nodes=("n1", "n2", "n3"), length=None):
        length = length or max(run[1] for one in jobs for run in one["runs"])
        batch = {"length": length, "nodes": [[one, 8, "big" * one.startswith("x")] for one in nodes], "jobs": jobs}
        return self.write(name, {"kind": "SchedulingRecording", "format": 3,
                                 "runs": [{"scenario": "day", "seed": 1, "pods": [], "batch": batch, "repeatable": True}]})

    def text(self, *words):
        text = kubeloop("sched", "diff", *words, codes=(4,))
        self.assertLessEqual(max(len(line) for line in text.splitlines()[4:]), 100)
        return text

    def test_the_figures_are_those_of_counting_second_by_second(self):
        rng, nodes, jobs = random.Random(1), [f"n{i}" for i in range(60)], []
        for number in range(25):
            size, now, runs = rng.randint(1, 3), rng.randrange(100), []
            one = job(f"j{number}", queue=rng.choice("ab"), size=size, gpus=rng.choice((1, 2)), arrival=now)
            for how in rng.choice(([], ["preempted"], ["changed"] * (size > 1))) + ["finished"]:
                start = now + rng.randrange(50)
                now = start + rng.randint(1, 200)
                runs.append([start, now, how, rng.sample(nodes, size - (how == "changed"))])
            jobs.append({**one, "runs": runs})
        path = self.recording("a.json", *jobs, nodes=nodes)
        found = self.diff(path, path)["outcomes"]["a"]
        seconds = range(min(one["arrival"] for one in jobs), max(one["runs"][-1][1] for one in jobs))
        waits, sums = {one["job"]: 0 for one in jobs}, dict.fromkeys(("gpu", "held", "lost", "free", "nodes"), 0)
        for second in seconds:
            used = {}
            for one in jobs:
                _, _, how, on = next((run for run in one["runs"] if run[0] <= second < run[1]), (0, 0, "", []))
                waits[one["job"]] += one["arrival"] <= second < one["runs"][-1][1] and len(on) < one["size"]
                sums["held" if how == "changed" else "gpu"] += len(on) * one["gpusPerPod"]
                sums["lost"] += len(on) * one["gpusPerPod"] * (how == "preempted")
                for name in on:
                    used[name] = used.get(name, 0) + one["gpusPerPod"]
            sums["nodes"] += len(used)
            sums["free"] += sum(8 - gpus for gpus in used.values())
        of_b = [waits[one["job"]] for one in jobs if one["queue"] == "b"]
        expected = {
            "makespan": len(seconds), "gpu": 100 * sums["gpu"] / len(seconds) / 480, "unfinished-jobs": 0,
            "partial-gpu-hours": sums["held"] / HOUR, "preempted-gpu-hours": sums["lost"] / HOUR,
            "fragmented-gpus": sums["free"] / len(seconds), "nodes-average": sums["nodes"] / len(seconds),
            "job-wait-median": statistics.median(waits.values()), "job-wait-max": max(waits.values()),
            "job-wait-median[b]": statistics.median(of_b), "job-wait-average[b]": statistics.mean(of_b),
            "large-job-wait": statistics.mean(waits[one["job"]] for one in jobs if one["gpusPerPod"] == 2),
            "partial-groups": sum(one["runs"][0][2] == "changed" for one in jobs),
            "preempted-jobs": sum(one["runs"][0][2] == "preempted" for one in jobs)}
        for name, value in expected.items():
            self.assertAlmostEqual(found[name], value, delta=0.001 if "hours" in name and value < 1 else 0.051, msg=name)

    def test_only_nodes_that_are_alike_and_equally_full_are_a_tie(self):
        def side(name, first, second):
            return self.recording(name, job("one", done(0, 60, first), gpus=2),
                                  job("two", done(5, 60, second), gpus=2, arrival=5), nodes=("n1", "n2", "x1"))
        packed = side("packed.json", "n1", "n1")
        self.assertEqual(self.diff(packed, side("b.json", "n2", "n2"))["ties"], 2)
        self.assertEqual(len(self.diff(packed, side("b.json", "x1", "x1"), code=4)["changedJobs"]), 2)
        text = self.text(packed, side("b.json", "n1", "n2"))
        self.assertRegex(text, r"\(fragmented-gpus\) +4.2 +11.5 ")
        self.assertNotIn("(makespan)", text)
        self.assertIn("two: on n1 (4 of 8 GPUs in use) in A, on n2 (2 of 8 GPUs in use) in B", text)

    def test_a_side_that_gives_up_breaks_the_limits_on_times(self):
        whole = self.recording("a.json", job("one", done(0, HOUR, "n1", "n2"), size=2))
        stuck = self.recording("b.json", job("one", [0, 60, "open", ["n1"]], size=2))
        text = self.text(whole, stuck, "--fail-if", "makespan>+10%")
        self.assertIn("FAIL: B breaks makespan>+10% (B leaves 1 unfinished)\n", text)
        self.assertRegex(text, r"\(partial-groups\) +0 +1 ")
        self.assertRegex(text, r"\(makespan\) +1h +>1m")
        for limit in ("partial-groups>0", "gpu<-5", "unfinished-jobs>+0", "job-wait-max[a]>1h"):
            self.diff(whole, stuck, "--fail-if", limit, code=4)
            self.diff(stuck, whole, "--fail-if", limit)

    def test_a_job_that_finishes_on_neither_side_hides_no_wait_and_adds_none(self):
        def side(name, start, length):
            return self.recording(name, job("wide", gpus=16), job("one", done(start, start + HOUR, "n1")),
                                  length=length)
        prompt, late = side("a.json", 0, 20 * HOUR), side("b.json", 5 * HOUR, 20 * HOUR)
        for limit in ("job-wait-max>+1h", "job-wait-max[a]>+1h", "large-job-wait>+1h"):
            text = self.text(prompt, late, "--fail-if", limit)
            self.assertIn(f"B breaks {limit} (0s -> 5h)", text)
            self.diff(prompt, side("longer.json", 0, 30 * HOUR), "--fail-if", limit)
        self.assertIn("the waits of jobs that finish on neither side: wide\n", text)

    def test_another_unfinished_job_breaks_the_limits_on_times(self):
        a = self.recording("a.json", job("one", done(0, 60, "n1")), job("two"))
        b = self.recording("b.json", job("one"), job("two", done(0, 60, "n1")))
        self.assertIn("(B leaves 1 unfinished)", self.text(a, b, "--fail-if", "job-wait-max>+1h"))

    def test_the_queue_that_waits_is_named_and_has_its_own_limits(self):
        reclaims = self.recording("a.json", job("borrower", [0, 600, "preempted", ["n1"]], done(1200, 1200 + HOUR, "n1")),
                                  job("owner", done(600, 1200, "n1"), queue="<b>", arrival=600))
        waits = self.recording("b.json", job("borrower", done(0, HOUR, "n1")),
                               job("owner", done(HOUR, HOUR + 600, "n1"), queue="<b>", arrival=600))
        page = self.folder / "diff.html"
        text = self.text(reclaims, waits, "--fail-if", "job-wait-max>+30m", "--report", f"html={page}")
        self.assertRegex(text, r"\(preempted-gpu-hours\) +1.3 +0 ")
        self.assertRegex(self.text(reclaims, waits), r"\n +<b> +0s -> 50m ")
        self.diff(reclaims, waits, "--fail-if", "job-wait-max[a]>+0")
        self.diff(waits, reclaims, "--fail-if", "job-wait-median[a]>5m", code=4)
        for limit, said in (("job-wait-max[c]>1h", "the jobs' queues are: <b>, a"), ("cpu<5", "this replay of jobs has: "),
                            ("gpu[a]<5", "gpu is not measured for each queue")):
            self.assertIn(said, kubeloop("sched", "diff", reclaims, waits, "--fail-if", limit, codes=(1, 2)))
        html = page.read_text()
        self.assertEqual(len(re.findall("<g><title>", html)), 4)
        self.assertEqual(html.count('<path class="preempted"'), 1)
        self.assertIn("queue &lt;b&gt;</text>", html)

    def test_chance_explains_other_times_but_no_gang_that_is_placed_in_part(self):
        def side(name, *first):
            path = self.recording(name, job("one", *first, done(10, 70, "n1", "n2"), size=2))
            recording = json.loads(path.read_text())
            run = recording["runs"][0]
            run.update(repeatable=False, furtherRuns=[run["batch"]] * 3)
            return self.write(name, recording)
        whole, later = side("a.json"), self.recording("later.json", job("one", done(20, 80, "n1", "n2"), size=2))
        self.assertEqual(self.diff(whole, later, code=4)["verdict"], "cannot tell")
        run = self.diff(whole, side("b.json", [0, 10, "changed", ["n1"]]), code=4)
        self.assertEqual((run["verdict"], run["brokenLimits"]), ("assertion failed", ["partial-groups>+0 (0 -> 1)"]))

    def test_other_jobs_and_impossible_histories_are_errors(self):
        one = self.recording("a.json", job("one", done(0, 60, "n1")))
        other = self.recording("b.json", job("two", done(0, 60, "n1")))
        self.assertEqual(self.diff(one, other, "--fail-if", "gpu<0", code=4)["problem"], "only A has the job one")
        shorter = self.recording("b.json", job("one", done(0, 30, "n1")))
        self.assertEqual(self.diff(one, shorter, "--fail-if", "makespan>+0", code=4)["problem"],
                         "the job one has another duration in B than in A")
        for run in (done(0, 60, "n9"), done(60, 30, "n1"), [0, 60, "paused", ["n1"]], [0, 60]):
            damaged = self.recording("b.json", job("one", run))
            self.assertIn("damaged", kubeloop("sched", "diff", one, damaged, codes=(1,)))


def member(number, gpus="8"):
    made = pod(f"train-{number}")
    made["metadata"]["labels"]["scheduling.x-k8s.io/pod-group"] = "train"
    made["spec"]["containers"][0]["resources"] = {"requests": {GPU: gpus}, "limits": {GPU: gpus}}
    return made


def pod_group(minimum):
    version = {"name": "v1alpha1", "served": True, "storage": True,
               "schema": {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}}
    return [thing("apiextensions.k8s.io/v1", "CustomResourceDefinition", "podgroups.scheduling.x-k8s.io",
                  spec={"group": "scheduling.x-k8s.io", "scope": "Namespaced", "versions": [version],
                        "names": {"kind": "PodGroup", "plural": "podgroups"}}),
            thing("scheduling.x-k8s.io/v1alpha1", "PodGroup", "train", "default", spec={"minMember": minimum})]


class Gangs(Case):
    NODES = [node(name, **{GPU: "8"}) for name in "ab"]

    def test_a_gang_below_its_minimum_is_placed_in_part_and_strands_its_gpus(self):
        for minimum, expected in ((2, (0, 0, 100)), (3, (1, 16, 0))):
            replay = self.replay([*self.NODES, *pod_group(minimum), *map(member, range(3))])
            found = self.diff(replay, "--scheduler-config", self.config({}))["outcomes"]["b"]
            self.assertEqual((found["partial-groups"], found["stranded-gpus"], found["gpu"]), expected)

    def test_the_stranded_gpus_of_a_recording_include_those_of_its_groups_or_are_not_compared(self):
        replay = self.replay([*self.NODES, *pod_group(3), *map(member, range(3))])
        released = (CHECKOUT / "tests/released/groups-recording-1.json").read_text()
        released = released.replace("imported-replay", f"{self.folder.name}-replay")
        limit = "--fail-if=stranded-gpus>+0"
        for text in (released, kubeloop("sched", "record", replay)):
            outcomes = self.diff(self.write("golden.json", text), replay, limit)["outcomes"]
            self.assertEqual([outcomes[side]["stranded-gpus"] for side in "ab"], [16, 16])
        uncounted = json.loads(released)
        for name in ("partial-groups", "stranded-gpus-with-groups"):
            del uncounted["runs"][0]["outcome"][name]
        self.assertIn("record again",
                      kubeloop("sched", "diff", self.write("golden.json", uncounted), replay, limit, codes=(1,)))

    def test_members_may_swap_their_nodes_unless_they_request_other_amounts(self):
        for gpus, code in (("8", 0), ("7", 4)):
            replay = self.replay([*self.NODES, member(0), member(1, gpus)])
            recording = json.loads(kubeloop("sched", "record", replay))
            first, second = recording["runs"][0]["pods"]
            first["node"], second["node"] = second["node"], first["node"]
            own = self.write("own.json", kubeloop("sched", "record", replay))
            self.diff(self.write("swapped.json", recording), own, code=code)

    def test_a_program_may_bind_the_members_in_any_order(self):
        replay = self.replay([*self.NODES, member(0, "1"), member(1, "1")])
        for mode in ([], ["--lockstep"]):
            self.diff(replay, *mode, "--scheduler", f"{GANGS} 2", "--scheduler", f"{GANGS} 2 -1")

    def test_without_scores_a_change_is_described_by_its_effect(self):
        replay = self.replay([node("a"), node("b"), pod("one"), pod("two", second=1)])
        words = ("sched", "diff", replay, "--scheduler", f"{GANGS} 1", "--own-queue=0")
        sides = [self.write(f"{len(options)}.json", kubeloop("sched", "record", replay, "--runs=1", *options))
                 for options in ((), words[3:])]
        text = kubeloop("sched", "diff", *sides, codes=(4,))
        self.assertIn("1 of 2 pods changed (1 on another node)\n", text)
        self.assertRegex(text, r"\(nodes\) +2 +1 ")
        replay = self.replay([node("a", "16"), node("b"), pod("base", nodeName="b", schedulerName="other"), pod("one")])
        self.assertIn("B puts it on a fuller node, of which 25 % is requested instead of 0 %",
                      kubeloop(*words, "--lockstep", codes=(4,)))


if __name__ == "__main__":
    main()
