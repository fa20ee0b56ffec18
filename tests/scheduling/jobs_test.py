"""Replays of batch jobs: the CSV file, the clock, programs under test, and whether a program agrees with itself."""
import csv
import json
import pathlib
import subprocess
import sys

from clusters import CHECKOUT, KUBELOOP, kubeloop, thing
from small_cases import Case, main, node, pod

PROGRAMS = pathlib.Path(__file__).resolve().parent / "batch_programs.py"
GROUPS = {"coscheduling": "scheduling.x-k8s.io/v1alpha1", "volcano": "scheduling.volcano.sh/v1beta1"}
HEADER = "name,arrival,duration,size,gpus,queue,priority\n"
# On two nodes, "pair" must wait for "first", and "last" can overtake it.
THREE = HEADER + "first,0,100,1,8,a,\npair,10,50,2,8,b,\nlast,20,30,1,8,a,\n"


def definition(version, kind, plural, scope="Namespaced"):
    group, name = version.split("/")
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    return thing("apiextensions.k8s.io/v1", "CustomResourceDefinition", f"{plural}.{group}", spec={
        "group": group, "scope": scope, "names": {"kind": kind, "plural": plural},
        "versions": [{"name": name, "served": True, "storage": True, "schema": schema}]})


def gangs(system, *options):
    return " ".join([sys.executable, str(PROGRAMS), "gangs {kubeconfig}", GROUPS[system], *options])


class JobCase(Case):
    def day(self, jobs, system=None, queue=None, name="day.yaml", steps=(), **keys):
        self.write("jobs.csv", jobs)
        steps, spec = list(steps), {"cluster": {"nodes": 0, "nodePools": [
            {"name": "gpu", "count": 2, "capacity": {"cpu": "32", "memory": "64Gi", "nvidia.com/gpu": "8"}}]}}
        if system:
            steps.append({"apply": {"inline": definition(GROUPS[system], "PodGroup", "podgroups")}})
        if queue:
            classes = definition("kueue.x-k8s.io/v1beta2", "WorkloadPriorityClass", "workloadpriorityclasses", "Cluster")
            steps += [{"apply": {"inline": classes}}, {"program": {"start": "queue"}}]
            spec["programs"] = [{"name": "queue", "command": [sys.executable, str(PROGRAMS), "queue", *queue],
                                 "serviceAccount": "default/default"}]
            keys["requeueDelay"] = "0s"
        systems = [system] * bool(system) + ["kueue"] * bool(queue)
        spec["steps"] = [*steps, {"jobs": {"file": "jobs.csv", "for": systems, "quiet": "80ms", **keys}}]
        return self.write(name, thing("kubeloop.dev/v1", "Scenario", "day", spec=spec))

    def jobs(self, *words):
        return json.loads(kubeloop("sched", "record", *words, "--runs=1"))["runs"][0]["batch"]["jobs"]

    def runs(self, *words):
        """Of each job: start, end, how it ended, and the number of pods."""
        return {job["job"]: [(*run[:3], len(run[3])) for run in job["runs"]] for job in self.jobs(*words)}


class File(JobCase):
    def test_spreadsheets_save_it_in_many_ways(self):
        expected = self.jobs(self.day(HEADER + "a,0,5400,1,8,x,-5\nb,90.5,3600,2,4,,1000\n"))
        self.assertEqual([(job["arrival"], job["priority"], job["runs"][0][1]) for job in expected],
                         [(0, -5, 5400), (90.5, 1000, 3690.5)])
        for text in (
                '\ufeffsep=;\r\nMy jobs;;\r\n\r\nName;Arrival;Duration (s);Size;GPUs;Queue;Priority;Note\r\n'
                'b;90,5;3\u00a0600;2,0;4;;1 000;"two\r\nlines; ""quoted"""\r\n;;;\r\na;0;5400;1;8;x;\u22125\r\n',
                "gpus\tsize\tduration\tarrival\tname\tpriority\tqueue\n8\t1\t1:30\t0:00:00\ta\t-5\tx\n"
                "4\t2\t1h\t0:01:30.5\tb\t1E+03\n",
                HEADER + "a,1772357400000,0-01:30:00,1,8,x,-5\nb,1772357490500,0 days 01:00:00,2,4,,1000\n",
                HEADER + "a,0.0,5400,1,8,x,-5\nb,90.500,3600,2,4,,1000\n",
                HEADER + "a,1772357400,5400,1,8,x,-5\nb,1772357490.5,3600,2,4,,1000\n",
                HEADER + 'a,2026-03-01 23:59,1h 30m,1,8,"x",-5\n b , 2026-03-02T00:00:30.5Z,"3,600.0",2,4,,1000,,'):
            self.assertEqual(self.jobs(self.day(text)), expected, text)

    def test_a_trace_of_slurm_has_underscores_days_and_jobs_without_a_duration(self):
        runs = self.runs(self.day(HEADER + "train_1,0,1-02:03:04,1,1\nquick,0,00:00:00,1,1\n"))
        self.assertEqual({name: (round(run[1]), run[2]) for name, (run,) in runs.items()},
                         {"train-1": (93784, "finished"), "quick": (0, "finished")})

    def test_a_wrong_cell_gets_its_line_and_column(self):
        for row, message in (
                ("b,soon,1,1,1", 'line 4, column 2: arrival "soon" is not a time'),
                ("b,2026-03-01 10:00,1,1,1", "line 4, column 2: arrival \"2026-03-01 10:00\" has a date"),
                ('b,0,"3,600",1,1', 'line 4, column 3: duration "3,600" may have a decimal mark or a thousands'),
                ("b,0,1:00:00,1,1\nc,0,45:10,1,1", 'line 5, column 3: duration "45:10" mixes times with two and three parts'),
                ("b,0,1,1.5,1", 'line 4, column 4: size "1.5" is not a whole number from 1 to'),
                ("b,0,1,1", "line 4, column 5: gpus is empty"),
                ("b,0,1,1,1,Team A", 'line 4, column 6: queue "Team A" is not a Kubernetes name'),
                ("b,0,1,5,1,1,q,0", "line 4, column 8: the header has only 7 columns"),
                ('b,0,"1,1,1', "line 4, column 3: a quote is not closed"),
                ("a,0,1,1,1", 'line 4, column 1: line 2 also has a job "a"')):
            self.assertIn("jobs.csv: " + message,
                          kubeloop("sched", "record", self.day(f"{HEADER}a,0,1,1,1\n\n{row}\n"), codes=(1,)))
        for text, message in (("arrival,duration,size,gpus,priorty\n", 'column 5: unknown column "priorty"; did you mean'),
                              ("arrival,duration,size\n", 'the header has no column "gpus"'),
                              (HEADER + "a,23:30,1,1,1\nb,00:15,1,1,1\n", "seem to pass midnight"),
                              (HEADER + "a,46082.396,1,1,1\n", "look like a spreadsheet's day numbers"),
                              (f"a,0,1,1,1\n{HEADER}z,0,1,1,1\n", "line 1, column 1: a job stands above the header"),
                              (HEADER + ",0,1,1,1\n" * 20_001, "more than 20000 jobs"),
                              (HEADER + ",0,1,1,1\n" * 800_000, "more than 20000 jobs"),
                              (HEADER + ",0,1,5000,1\n" * 200, 'line 22, column 4: size "5000" is too much: all jobs '
                                                               "together can have at most 100000 pods"),
                              (HEADER + "a,0,1,1," + "\u00a0" * 1_000_000, "gpus is empty"),
                              (HEADER, "there is no job"), ("1,2,3\n", "no line is a header")):
            self.assertIn(message, kubeloop("sched", "record", self.day(text), codes=(1,)))


class BuiltIn(JobCase):
    def test_a_job_works_only_with_all_its_pods(self):
        self.assertEqual(self.runs(self.day(THREE)), {
            "first": [(0, 100, "finished", 1)], "pair": [(10, 100, "changed", 1), (100, 150, "finished", 2)],
            "last": [(150, 180, "finished", 1)]})

    def test_a_preempted_job_begins_again(self):
        self.assertEqual(self.runs(self.day(HEADER + "low,0,100,2,8,,\nhigh,40,10,2,8,,5\n")), {
            "low": [(0, 40, "preempted", 2), (50, 150, "finished", 2)], "high": [(40, 50, "finished", 2)]})

    def test_a_generated_day_is_repeatable_and_never_overfills_a_node(self):
        for name in ("a", "b"):
            kubeloop("sched", "generate", "--jobs=40", "--nodes=4", "--out", self.folder / name / "day")
        texts = [kubeloop("sched", "record", self.folder / name / "day/replay.yaml") for name in ("a", "b")]
        self.assertEqual(texts[0], texts[1])
        rows = {row["name"]: row for row in csv.DictReader((self.folder / "a/day/jobs.csv").read_text().splitlines())}
        jobs = json.loads(texts[0])["runs"][0]["batch"]["jobs"]
        self.assertEqual([job["job"] for job in jobs], list(rows))
        runs = [(*run, job["gpusPerPod"]) for job in jobs for run in job["runs"]]
        for now, _, _, nodes, _ in runs:
            used = sum(gpus * others.count(nodes[0]) for start, end, _, others, gpus in runs if start <= now < end)
            self.assertLessEqual(used, 8)
        done = {job["job"]: run[1] - run[0] for job in jobs for run in job["runs"] if run[2] == "finished"}
        self.assertEqual(done, {name: int(row["duration"]) for name, row in rows.items()})
        self.assertIn("already exists", kubeloop("sched", "generate", "--jobs=1", "--out", self.folder / "a/day", codes=(1,)))

    def test_the_pods_of_an_imported_cluster_keep_their_room(self):
        self.replay([node("a", "8", **{"amd.com/gpu": "8"}), node("b", "8", **{"amd.com/gpu": "8"}),
                     pod("web", nodeName="a")])
        self.write("jobs.csv", HEADER + "x,0,10,1,8\ny,0,10,1,8\n")
        jobs = self.jobs(self.scenario({"state": "state.json"}, {"jobs": {"file": "jobs.csv"}}))
        self.assertEqual([job["runs"] for job in jobs], [[[0, 10, "finished", ["b"]]], [[10, 20, "finished", ["b"]]]])

    def test_what_cannot_run_says_so(self):
        kubeloop("run", self.day(THREE), "--time=virtual", "--report", f"json={self.folder}/run.json", codes=(1,))
        self.assertIn("only `kubeloop sched record`", (self.folder / "run.json").read_text())
        self.assertIn("--lockstep does not work with jobs",
                      kubeloop("sched", "diff", self.day(THREE), "--scheduler=kubeloop", "--lockstep", codes=(1,)))
        self.assertIn("`jobs` must be the last step",
                      kubeloop("sched", "record", self.day(THREE, steps=[{"sleep": "1s"}]), codes=(1,)))
        self.assertIn("need the CRD podgroups.scheduling.volcano.sh",
                      kubeloop("sched", "record", self.day(THREE, **{"for": "volcano"}), codes=(1,)))
        self.assertIn("no pod of any job got a node",
                      kubeloop("sched", "record", self.day(THREE, **{"for": "kueue"}), codes=(4,)))

    def test_unfinished_jobs_are_named_with_their_cause(self):
        day = self.day(HEADER + "one,0,10,1,8,a,\nwide,0,10,1,16,a,\nmany,20,10,3,8,a,\n"
                                "late,30,10,1,8,b,\nnext,30,10,1,8,a,\n")
        text = subprocess.run([KUBELOOP, "sched", "record", day], capture_output=True, text=True, check=True).stderr
        for line in ("many, wide (too large for the nodes)", "late (no job of the queue b ever got a node)",
                     "next (still waiting when no other job runs)"):
            self.assertIn(f"  unfinished: {line}\n", text)

    def test_record_and_diff_give_the_same_longest_wait(self):
        day, golden = self.day(THREE + "wide,0,10,1,16,a,\n"), self.folder / "golden.json"
        said = subprocess.run([KUBELOOP, "sched", "record", day, "--out", golden], capture_output=True, text=True, check=True)
        self.assertIn("worst 2m10s", said.stderr)
        self.assertEqual(self.diff(golden, day)["outcomes"]["a"]["job-wait-max"], 130)

    def test_an_overfull_node_fails(self):
        config = self.config({"plugins": {"filter": {"disabled": [{"name": "NodeResourcesFit"}]}}})
        run = self.diff(self.day(THREE), "--scheduler-config", config, "--fail-if=makespan>+0", code=4)
        self.assertRegex(run["illegal"], "^B illegally binds default/pair-pod-. to gpu-.*nvidia.com/gpu")

    def test_two_single_replays_are_compared_whatever_their_names(self):
        for name in ("old", "new"):
            kubeloop("sched", "generate", "--jobs=5", "--nodes=2", "--out", self.folder / name)
            kubeloop("sched", "record", self.folder / name / "replay.yaml", "--out", self.folder / f"{name}.json")
        for other in ("new.json", "new/replay.yaml"):
            self.assertIn("old: the same decisions for 5 jobs",
                          kubeloop("sched", "diff", self.folder / "old.json", self.folder / other))

    def test_a_released_recording_still_agrees(self):
        self.diff(CHECKOUT / "tests/released/jobs-recording-3.json", self.day(THREE))


class Programs(JobCase):
    WHOLE = {"first": [(0, 100, "finished", 1)], "pair": [(100, 150, "finished", 2)], "last": [(20, 50, "finished", 1)]}

    def test_the_clock_waits_for_a_busy_scheduler(self):
        for system in GROUPS:
            self.assertEqual(self.runs(self.day(THREE, system), "--scheduler", gangs(system, "late")), self.WHOLE, system)

    def test_a_scheduler_agrees_with_itself_and_half_a_gang_fails(self):
        day, golden = self.day(THREE, "volcano"), self.folder / "golden.json"
        kubeloop("sched", "record", day, "--scheduler", gangs("volcano"), "--out", golden)
        self.assertIs(json.loads(golden.read_text())["runs"][0]["repeatable"], True)
        self.diff(golden, day, "--scheduler", gangs("volcano"))
        self.assertIn("in part", kubeloop("sched", "diff", golden, day, "--scheduler", gangs("volcano", "any"), codes=(4,)))

    def test_a_recording_that_does_not_name_the_replaced_times_is_marked_until_it_is_made_again(self):
        day, golden, program = self.day(THREE, "volcano"), self.folder / "golden.json", ("--scheduler", gangs("volcano"))
        kubeloop("sched", "record", day, *program, "--out", golden)
        older = json.loads(golden.read_text())
        older["runs"][0]["notTested"] = [line for line in older["runs"][0]["notTested"] if "lastTransitionTime" not in line]
        mark = "in B, the programs' own lastTransitionTime"
        self.assertIn(mark, kubeloop("sched", "diff", self.write("older.json", older), day, *program))
        self.assertNotIn(mark, kubeloop("sched", "diff", golden, day, *program))

    def test_two_configurations_of_a_queueing_controller(self):
        jobs = HEADER + "low,0,100,2,8,a,\nhigh,40,10,1,8,b,5\n"
        a, b = self.day(jobs, queue=["16", "preempt", "restless"], name="a.yaml"), self.day(jobs, queue=["16"], name="b.yaml")
        self.assertEqual(self.runs(a), {"low": [(0, 40, "preempted", 2), (50, 150, "finished", 2)],
                                        "high": [(40, 50, "finished", 1)]})
        self.assertEqual(self.diff(a, b, "--fail-if", "job-wait-max[b]>+30s", code=4)["brokenLimits"],
                         ["job-wait-max[b]>+30s (0s -> 1m)"])

    def test_lost_reclaiming_breaks_the_recommended_limit(self):
        jobs = HEADER + "borrower,0,100,2,8,a,\nowner,40,10,1,4,b,\n"
        a, b = self.day(jobs, queue=["16", "reclaim"], name="a.yaml"), self.day(jobs, queue=["16"], name="b.yaml")
        self.assertEqual(self.diff(a, b, "--fail-if", "preempted-jobs<-50%", code=4)["brokenLimits"],
                         ["preempted-jobs<-50% (1 -> 0)"])

    def test_a_queueing_controller_beside_another_scheduler(self):
        day = self.day(THREE, "volcano", queue=["24"])
        self.assertEqual(self.runs(day, "--scheduler", gangs("volcano")), {**self.WHOLE, "last": [(150, 180, "finished", 1)]})

    def test_a_program_that_ends_is_named_with_its_log(self):
        self.assertRegex(kubeloop("sched", "record", self.day(THREE, queue=["many"]), codes=(1,)),
                         "the program queue ended with exit code 1; its log ends with: .*many")


class Repeating(JobCase):
    def gang(self, name, size, second):
        group = thing(GROUPS["coscheduling"], "PodGroup", name, "default", spec={"minMember": size})
        members = [pod(f"{name}-{i}", second=second) for i in range(size)]
        group["metadata"]["creationTimestamp"] = members[0]["metadata"]["creationTimestamp"]
        for member in members:
            member["metadata"]["labels"]["scheduling.x-k8s.io/pod-group"] = name
            member["spec"]["containers"][0]["resources"] = {"limits": {"nvidia.com/gpu": "8"}, "requests": {"nvidia.com/gpu": "8"}}
        return [group, *members]

    def cluster(self, *objects):
        nodes = [node(name, zone=name, **{"nvidia.com/gpu": "8"}) for name in "ab"]
        return self.replay([definition(GROUPS["coscheduling"], "PodGroup", "podgroups"), *nodes, *objects])

    def test_a_group_arrives_with_its_pods(self):
        small = self.gang("small", 1, 0)
        small[0]["metadata"]["creationTimestamp"] = "2026-03-01T10:00:01Z"  # a controller has made it for the pod
        replay = self.cluster(*small, self.gang("large", 2, 60)[0])
        self.assertEqual(self.nodes(replay, "--own-queue=0", "--scheduler", gangs("coscheduling", "reserve")), {"small-0": "a"})

    def test_a_change_that_may_be_chance_is_no_pass(self):
        replay = self.cluster(*self.gang("job", 1, 0))
        words = [replay, "--own-queue=0", "--scheduler", gangs("coscheduling", f"count={self.folder}/count")]
        golden = self.write("golden.json", kubeloop("sched", "record", *words, "--runs=1"))
        run = self.diff(golden, *words, code=4)
        self.assertEqual((run["verdict"], run["doubt"]), ("cannot tell", "in another run, no pod changed"))
        self.write("count", "x")
        self.assertEqual(self.diff(golden, *words, "--runs=1", code=4)["verdict"], "assertion failed")

    def test_a_recording_of_jobs_says_that_its_program_is_not_repeatable(self):
        day = self.day(HEADER + "x,0,10,1,8\n", "volcano")
        scenario = json.loads(day.read_text())
        pools = scenario["spec"]["cluster"]["nodePools"]
        pools[:] = [{**pools[0], "name": name, "count": 1, "labels": {"type": name}} for name in ("new", "old")]
        words = [self.write("day.yaml", scenario), "--scheduler", gangs("volcano", f"count={self.folder}/count"), "--runs=2"]
        golden = self.write("golden.json", kubeloop("sched", "record", *words))
        self.assertIs(json.loads(golden.read_text())["runs"][0]["repeatable"], False)
        self.write("count", "x")
        self.assertEqual(self.diff(golden, *words, code=4)["verdict"], "cannot tell")
        self.assertEqual(self.diff(golden, *words, "--fail-if=makespan>+0")["allRuns"]["makespan"]["a"], [10, 10])
        self.diff(golden, *words, "--fail-if", "makespan>5s", code=4)


if __name__ == "__main__":
    main()
