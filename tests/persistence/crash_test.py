"""Interrupts each command that changes stored state at its writes and renames, and fills the disk there.

Afterwards the state must be the old one or the new one, and the new one if the command has reported success.
By default, each command meets a full disk at one step, and one of the two kinds of kill at another; CRASH_SEED draws them.
With CRASH_STEPS, it meets each kind of fault at that many steps; 0 means all, as does KUBELOOP_THOROUGH=1.
A killed process loses no data that the kernel has, so this does not show a missing fsync.
"""
import datetime
import json
import os
import random
import re
import shutil
import time
import unittest

from sandbox import CONFIG_MAPS, PLAN, TESTS, TIMEOUT_SECONDS, Fault, Sandbox, content_after, free_port, wait_until

import suite  # isort: skip

STEPS = int(os.environ.get("CRASH_STEPS", 0 if suite.IS_THOROUGH else 1))
SEED = os.environ.get("CRASH_SEED", "1")
FAULTS = [Fault[name] for name in os.environ.get("CRASH_FAULTS", "KILL_PROCESS KILL_ALL DISK_FULL").split()]
TRIES_EACH_FAULT = suite.IS_THOROUGH or "CRASH_STEPS" in os.environ or "CRASH_FAULTS" in os.environ
LAB = "note-on-a-node"
FINISH = ("exam", "finish", "--report", "json=result.json")
needs_etcd = unittest.skipUnless(shutil.which("etcd"), "there is no etcd (install etcd-server)")


class Crashes(unittest.TestCase):
    def setUp(self):
        self.box = self.enterContext(Sandbox())

    def try_once(self, command, prepare, verify, fault, step=0, is_planted=False):
        """Returns the number of steps taken, and whether the fault has struck."""
        box = self.box
        box.go_back()
        prepare()
        box.arm(fault, step, is_planted)
        running = box.start(*command)
        deadline = time.monotonic() + TIMEOUT_SECONDS
        while fault == Fault.KILL_ALL and running.poll() is None and not PLAN.unpack(box.plan)[3]:
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.002)
        if fault == Fault.KILL_ALL:
            box.kill_all()
        output = running.communicate(timeout=TIMEOUT_SECONDS)[0]
        outcome = box.disarm()
        self.assertIn(running.returncode, (0, 4) if fault == Fault.COUNT else (-9, 0, 1, 2, 4, 5), output)
        self.assertNotIn("T", box.processes().values(), "a daemon is frozen")
        try:
            verify(running.returncode in (0, 4) and "kubelet-sim had crashed" not in output)
        except AssertionError as error:
            raise AssertionError(f"{error}\nafter exit code {running.returncode}:\n{output}") from error
        return outcome

    def sweep(self, command, verify, prepare=lambda: None):
        """Begins each trial with the present files. `verify` is told whether the command has succeeded."""
        self.box.remember()
        count, _ = self.try_once(command, prepare, verify, Fault.COUNT)
        struck = 0
        kill = random.Random(f"{SEED} {self.id()}").choice([Fault.KILL_PROCESS, Fault.KILL_ALL])
        for fault in FAULTS if TRIES_EACH_FAULT else [kill, Fault.DISK_FULL]:
            draw = random.Random(f"{SEED} {self.id()} {fault.name}")
            for step in sorted(draw.sample(range(1, count + 1), min(STEPS or count, count))):
                with self.subTest(fault=fault.name, step=step):
                    taken, has_struck = self.try_once(command, prepare, verify, fault, step)
                    # The number of steps varies. A trial that ended before its fault has tested no crash.
                    while not has_struck and 0 < taken < step:
                        step = draw.randint(1, taken)
                        taken, has_struck = self.try_once(command, prepare, verify, fault, step)
                    struck += has_struck
        print(f"{self.id()}: {count} steps, {struck} faults survived", flush=True)
        self.assertGreater(struck, 0)

    def up(self):
        self.box.kubeloop("up")

    def make_two_days(self, *options):
        def make():
            self.box.create_box_cluster(*options)
            self.box.write_everywhere("monday")
            self.box.kubeloop("snapshot", "save", "monday.snapshot")
            self.box.write_everywhere("tuesday")
            self.box.kubeloop("stop")

        self.box.make_once("two-days" + "".join(options), make)

    def assert_unchanged(self, _=None):
        self.up()
        self.assertEqual(self.box.content(), content_after("monday", "tuesday"))


class Life(Crashes):
    def sweep_first_up(self, *options):
        command = ["up", "--nodes=1", "--port", free_port(), *options]
        seen = []

        def verify(_):
            if self.box.attempt("status")[0] != 0:
                self.box.kubeloop(*command)
            paths = ["/api/v1/nodes", "/apis/apps/v1/daemonsets", "/apis/apps/v1/deployments"]
            seen.append([item["metadata"]["name"] for path in paths for item in self.box.get(path)["items"]])
            self.assertEqual(seen[-1], seen[0])
            self.box.kubeloop(*command)
            self.assertIn("kubeloop-kubeloop", (self.box.root / "config").read_text())

        self.sweep(command, verify)

    def test_first_up(self):
        self.sweep_first_up()

    def test_first_up_with_kubeadm(self):
        self.sweep_first_up("--kubeadm")

    def test_up(self):
        self.make_two_days()
        self.sweep(["up"], self.assert_unchanged)

    def test_a_write_that_is_not_atomic_is_caught(self):
        self.make_two_days()
        self.box.remember()
        count, _ = self.try_once(["stop"], self.up, self.assert_unchanged, Fault.COUNT, is_planted=True)
        with self.assertRaisesRegex(AssertionError, "damaged"):
            for step in range(1, count + 1):
                self.try_once(["stop"], self.up, self.assert_unchanged, Fault.KILL_ALL, step, is_planted=True)

    def test_stop(self):
        def prepare():
            self.up()
            self.box.write_files("last")

        def verify(has_succeeded):
            self.up()
            objects, files = self.box.content()
            self.assertEqual((objects, files[4:]), (content_after("monday", "tuesday")[0], ["started"]))
            self.assertLessEqual(set(files[:4]), {"last"} if has_succeeded else {"last", "tuesday"})

        self.make_two_days()
        self.sweep(["stop"], verify, prepare)

    def test_down(self):
        def verify(has_succeeded):
            if not has_succeeded and "there is no cluster" not in self.box.attempt("status")[1]:
                return self.assert_unchanged()
            self.box.kubeloop("up", "--port", free_port())
            self.assertEqual(self.box.words_in_objects(), [])
            return self.assertNotIn("note", self.box.on_node("ls /root"))

        self.make_two_days()
        self.sweep(["down"], verify, self.up)

    def test_repair(self):
        def verify(has_succeeded):
            if not has_succeeded and self.box.attempt("up")[0] != 0:
                self.box.kubeloop("repair")
            self.up()
            self.assertEqual(len(self.box.words_in_objects()), 3 * CONFIG_MAPS)
            self.assertIn("node node-1", (self.box.data.parent / "lost.txt").read_text())

        self.make_two_days()
        self.up()
        self.box.create("configmaps", {"metadata": {"name": "victim"}, "data": {"text": "about to rot"}})
        self.box.kubeloop("stop")
        self.up()
        self.box.write_everywhere("wednesday")  # these stay in the write-ahead log
        self.box.kill_all()
        for file in self.box.data.glob("kubeloop.db*"):
            file.write_bytes(file.read_bytes().replace(b"about to rot", b"about to ROT"))
        (self.box.data / "disks/node-node-1").write_bytes(b"")
        self.sweep(["repair"], verify)


class Upgrades(Crashes):
    def sweep_upgrade(self, *options):
        def versions():
            pods = self.box.get("/api/v1/pods?labelSelector=tier%3Dcontrol-plane").get("items", [])
            nodes = [node["status"]["nodeInfo"] for node in self.box.get("/api/v1/nodes")["items"]]
            return set(re.findall(r"v1\.3\d", str([self.box.get("/version"), nodes, [pod["spec"] for pod in pods]])))

        def verify(has_succeeded):
            self.box.kubeloop(*["up"] if has_succeeded else command)
            wait_until("all parts are upgraded", lambda: versions() == {"v1.36"})
            self.box.kubeloop("status")
            self.assertEqual(self.box.content(), content_after("monday", "tuesday"))

        command = ["up", "--kubernetes-version=1.36"]
        self.make_two_days(*options)
        self.sweep(command, verify, self.up)

    def test_upgrade(self):
        self.sweep_upgrade()

    def test_upgrade_with_kubeadm(self):
        self.sweep_upgrade("--kubeadm")


class Snapshots(Crashes):
    def test_save(self):
        def verify(has_succeeded):
            self.assert_unchanged()
            self.box.kubeloop("snapshot", "restore", "monday.snapshot")
            old = [] if has_succeeded else [content_after("monday")]
            self.assertIn(self.box.content(), [*old, content_after("monday", "tuesday")])

        self.make_two_days()
        self.sweep(["snapshot", "save", "monday.snapshot"], verify, self.up)

    def sweep_restore(self, *options):
        """Of a stopped cluster: the steps of stopping and starting have their own tests."""
        def verify(has_succeeded):
            self.up()
            old = [] if has_succeeded else [content_after("monday", "tuesday")]
            self.assertIn(self.box.content(), [*old, content_after("monday")])
            self.assertGreater(self.box.revision(), revision)

        self.make_two_days(*options)
        self.up()
        revision = self.box.revision()
        self.box.kubeloop("stop")
        self.sweep(["snapshot", "restore", "monday.snapshot"], verify)

    def test_restore(self):
        self.sweep_restore()

    def test_restore_with_kubeadm(self):
        self.sweep_restore("--kubeadm")

    @needs_etcd
    def test_restore_with_etcd(self):
        self.sweep_restore("--store=etcd")


class Labs(Crashes):
    """The lab gives 0 % as it starts, 100 % when solved, and 50 % if its node is as new."""

    def setUp(self):
        super().setUp()
        self.box.environment["KUBELOOP_LABS"] = str(TESTS / "persistence/labs")
        self.box.kubeloop("lab", "list")

    def solve(self, cluster):
        self.box.ssh(cluster, "node-1", "mv /root/task /root/done")
        self.box.kubeloop("stop", "--name", cluster)

    def assert_lab_starts_unsolved(self, has_succeeded):
        if not has_succeeded:
            self.box.attempt("lab", "start", LAB)
        self.box.kubeloop("up", "--name", f"lab-{LAB}")
        self.assertEqual(self.box.grade("lab", "check", LAB), 0)

    def test_start(self):
        self.sweep(["lab", "start", LAB], self.assert_lab_starts_unsolved)

    def test_kubelet_sim_is_killed_while_it_saves_the_setup(self):
        """That save is among the last ten steps, and takes at least two in a row."""
        trial = ["lab", "start", LAB], lambda: None, self.assert_lab_starts_unsolved
        self.box.remember()
        count, _ = self.try_once(*trial, Fault.COUNT)
        struck = [self.try_once(*trial, Fault.KILL_PROCESS, count - back)[1] for back in suite.sample_of(range(10), 2)]
        self.assertTrue(any(struck))

    def test_reset(self):
        def verify(has_succeeded):
            self.box.kubeloop("up", "--name", f"lab-{LAB}")
            state = self.box.grade("lab", "check", LAB), notes.exists()
            self.assertIn(state, [(0, False)] if has_succeeded else [(0, False), (100, True)])

        self.box.kubeloop("lab", "start", LAB)
        notes = self.box.root / f"state/lab-{LAB}/work/notes"
        notes.write_text("mine")
        self.solve(f"lab-{LAB}")
        self.sweep(["lab", "reset", LAB], verify)

    def test_next_step(self):
        def resume():
            self.box.kubeloop("up", "--name", "lab-steps")

        def verify(has_succeeded):
            resume()
            if not has_succeeded:
                self.box.grade("lab", "check")
            task = self.box.kubeloop("lab", "task")
            self.assertIn("Step 2 of 3", task)
            self.assertEqual(self.box.read("state/lab-steps/attempt.json")["steps"]["passed"], [True])
            log = self.box.ssh("lab-steps", "node-1", "cat /log")
            self.assertRegex(log, "begun\nended\n$" if "ran again" in task else "^begun\nended\n$")

        self.box.start_lab_with_steps("rm /root/done; echo begun >> /log; sleep 1.2; echo ended >> /log")
        self.box.kubeloop("stop", "--name", "lab-steps")
        self.sweep(["lab", "check"], verify, resume)

    def test_stop(self):
        def verify(has_succeeded):
            if not has_succeeded:
                self.box.attempt("lab", "stop", LAB)
            self.assertEqual(list(self.box.root.glob(f"state/lab-{LAB}/*")), [])

        self.box.kubeloop("lab", "start", LAB)
        self.solve(f"lab-{LAB}")
        self.sweep(["lab", "stop", LAB], verify)

    def test_new(self):
        def verify(has_succeeded):
            if not has_succeeded:
                self.box.kubeloop("lab", "new", "mine")
            self.box.kubeloop("lab", "lint", "--static", "mine")

        self.sweep(["lab", "new", "mine"], verify)

    def test_exam_task(self):
        def verify(_):
            self.box.kubeloop("exam", "task", "1")
            self.assertEqual(self.box.grade("exam", "finish"), 0)

        self.box.kubeloop("exam", "start", "--track=cka")
        self.sweep(["exam", "task", "1"], verify)

    def solve_exam(self):
        self.box.kubeloop("exam", "start", "--track=cka")
        self.box.kubeloop("exam", "task", "1")
        self.solve("exam-1")

    def assert_one_full_grade(self, handed_in):
        (review,) = [self.box.read(path) for path in self.box.root.glob("state/exam.reviews/*.json")]
        (past,) = self.box.read("state/past-exams.json")["exams"]
        for result in (self.box.read("result.json"), review, past):
            self.assertEqual(result["percent"], 100)
            self.assertIn(int(datetime.datetime.fromisoformat(result["finished"]).timestamp()), handed_in)
        self.assertEqual((self.box.attempt("exam", "status")[0], self.box.processes()), (1, {}))

    def test_exam_finish(self):
        def verify(has_succeeded):
            handed_in = range(began[0], int(time.time()) + TIMEOUT_SECONDS)
            for mark in [] if has_succeeded else list(self.box.root.glob("state/exam.finished-*.json")):
                second = int(re.search(r"-(\d+)", mark.name)[1])
                if mark.stat().st_size > 0:  # it has the grade, so the repeat must not need the work
                    self.box.kill_all()
                    shutil.rmtree(self.box.root / "state/exam-1", ignore_errors=True)
                else:  # so that the repeat has another time
                    time.sleep(max(0, second + 1 - time.time()))
                handed_in = [second]
            if not has_succeeded:
                self.box.attempt(*FINISH)
            self.assert_one_full_grade(handed_in)

        began = []
        self.solve_exam()
        self.sweep(FINISH, verify, lambda: began.insert(0, int(time.time())))

    def test_work_after_an_interrupted_finish_makes_the_exam_late(self):
        self.box.kubeloop("exam", "start", "--track=cka")
        self.box.kubeloop("exam", "task", "1")
        exam = self.box.read("state/exam.json")
        exam |= {"started": exam["started"] - 900, "ends": exam["started"] - 300}
        (self.box.root / "state/exam.json").write_text(json.dumps(exam))
        (self.box.root / f"state/exam.finished-{exam['ends'] - 1}.json").touch()
        self.box.ssh("exam-1", "node-1", "mv /root/task /root/done")
        code, output = self.box.attempt(*FINISH)
        self.assertEqual((code, self.box.read("result.json")["percent"]), (4, 100), output)
        self.assertIn("worked on after handing in", output)

    def test_exam_finish_twice_at_once(self):
        self.solve_exam()
        began = int(time.time())
        both = [self.box.start(*FINISH) for _ in range(2)]
        outputs = [one.communicate(timeout=TIMEOUT_SECONDS)[0] for one in both]
        self.assertEqual(sorted(one.returncode for one in both), [0, 1], outputs)
        self.assert_one_full_grade(range(began, began + TIMEOUT_SECONDS))


if __name__ == "__main__":
    suite.main()
