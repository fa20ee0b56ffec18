"""Schedulers that are programs of their own: our daemon, a gang scheduler, and some that fail."""
import pathlib
import random
import sys

import clusters
from clusters import kubeloop, thing
from small_cases import Case, main, node, passing, pod

DAEMON = str(clusters.KUBELOOP.parent / "scheduler")
GANGS = f"{sys.executable} {pathlib.Path(__file__).resolve().parent}/gang_scheduler.py {{kubeconfig}}"


class OurDaemon(Case):
    def test_it_agrees_on_either_side_also_about_volumes_and_devices(self):
        rng, objects = random.Random(2), clusters.device_cluster(1)
        for number in range(100, 120):
            objects.append(clusters.pod(rng, number))
            objects += clusters.add_volume(rng, objects[-1])
        replay = self.replay(objects + clusters.storage_classes())
        for sides in ([DAEMON], [DAEMON, "--scheduler", "kubeloop"]):
            run = self.diff(replay, "--lockstep", "--scheduler", *sides)
            self.assertEqual((run["pods"], run["changed"]), (30, []))

    def test_its_configuration_counts(self):
        replay = self.replay([node("a"), node("b", "64"), pod("web")])
        packing = self.config({"pluginConfig": [
            {"name": "NodeResourcesFit", "args": {"scoringStrategy": {"type": "MostAllocated"}}}]})
        self.assertEqual(self.nodes(replay, "--scheduler", DAEMON), {"web": "b"})
        changed = self.diff(replay, "--lockstep", "--scheduler", f"{DAEMON} --config {packing}", code=4)["changed"]
        self.assertEqual([one["b"]["node"] for one in changed], ["a"])

    def test_in_a_scenario_it_evicts_and_the_run_is_repeatable(self):
        low = [pod(f"low-{i}", "1500m") for i in range(2)]
        high = pod("high", "3", priorityClassName="first")
        for one in (*low, high):
            del one["metadata"]["creationTimestamp"]
        scenario = self.scenario(
            {"nodes": 1, "components": {"scheduler": {"command": DAEMON}}},
            {"apply": {"inline": [thing("scheduling.k8s.io/v1", "PriorityClass", "first", value=9), *low]}},
            {"wait": {"objects": "pods", "count": 2, "condition": "Ready", "within": "1m"}},
            {"apply": {"inline": high}},
            {"wait": {"object": "pod/default/high", "condition": "Ready", "within": "2m"}})
        kubeloop("run", scenario, "--twice")
        self.assertEqual(self.recorded(scenario)["high"]["victims"], ["default/low-0", "default/low-1"])


class Others(Case):
    def test_a_gang_is_offered_together(self):
        members = [pod(f"job-{i}", second=i, schedulerName="gangs") for i in range(3)]
        for member in members:
            member["metadata"]["labels"]["scheduling.x-k8s.io/pod-group"] = "job"
        found = self.nodes(self.replay([node("a"), node("b"), *members]), "--scheduler", GANGS, "--scheduler-name", "gangs")
        self.assertEqual(found, {"job-0": "b", "job-1": "b", "job-2": "b"})

    def test_a_slow_gang_agrees_with_its_recording_and_a_hasty_scheduler_does_not(self):
        members = [passing(pod(f"job-{i}", second=i), "11:00") for i in range(2)]
        for member in members:
            member["metadata"]["labels"]["scheduling.x-k8s.io/pod-group"] = "job"
        words = [self.replay([node("a"), *members]), "--own-queue=0", "--scheduler"]
        golden = self.write("golden.json", kubeloop("sched", "record", *words, f"{GANGS} 2", "--runs=1"))
        self.assertIn("own queue", self.diff(golden, *words, f"{GANGS} 2", "--lockstep")["notTested"][-1])
        self.diff(golden, *words, f"{GANGS} 1", "--lockstep", code=4)

    def test_another_order_of_its_own_queue_is_a_change(self):
        replay = self.replay([node("a"), pod("one"), pod("two")])
        golden = self.write("golden.json", kubeloop("sched", "record", replay, "--runs=1", "--scheduler", f"{GANGS} 1"))
        self.diff(golden, replay, "--scheduler", f"{GANGS} 1")
        for side in ([golden], [golden, "--lockstep"], ["--scheduler", f"{GANGS} 1", "--lockstep"]):
            self.assertIn("A tries default/one at 0s, but B tries default/two",
                          self.diff(replay, *side, "--scheduler", f"{GANGS} 1 -1", code=4)["ownQueue"])

    def test_a_failure_is_one_line_with_the_end_of_the_log(self):
        replay = self.replay([node("a"), pod("web")])
        # The timeout also limits the start, so only a program that never asks can have a short one.
        for command, seconds, cause in (
                ("sh -c 'echo one; echo two >&2; exit 3'", 30, "exit code 3; its log ends with: one | two"),
                ("sh -c 'kill -9 $$'", 30, "was killed by signal 9; it has logged nothing"),
                ("sh -c 'sleep 100'", 3, "has not asked the API server of $KUBECONFIG for pods within 3s"),
                (GANGS, 15, "has neither bound nor rejected the pod default/web"),
                ("./missing", 30, "No such file")):
            with self.subTest(command):
                said = kubeloop("sched", "record", replay, "--scheduler", command, f"--scheduler-timeout={seconds}s",
                                codes=(1,))
                self.assertIn(cause, said)
                self.assertEqual(said.count("\n"), 1)


if __name__ == "__main__":
    main()
