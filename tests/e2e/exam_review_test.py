"""Tests that the review of each exam stays. KUBELOOP names the program."""
import contextlib
import json
import os
import pty
import shutil
import subprocess

from exam_machine_test import Case, suite


class Reviews(Case):
    def sit(self, lab, seed):
        self.kubeloop(f"exam start --track ckad --seed {seed} {lab}")
        return self.kubeloop("exam finish", code=4)

    def test_each_review_is_shown_again(self):
        self.assertIn("no review is stored yet", self.kubeloop("exam review", code=1))
        first = self.sit("deploy-and-expose set-a-quota", 1)
        self.sit("stream-a-log-file", 2)
        self.assertIn("Task 1: An application logs only to a file", self.kubeloop("exam review"))
        self.assertIn(self.kubeloop("exam review --ago 1").split("\n\n", 1)[1], first)
        one = self.kubeloop("exam review 2 --ago 1")
        self.assertRegex(one, r"(?s)Task 2: .*\(set-a-quota\).*A solution:")
        self.assertNotIn("deploy-and-expose", one)
        self.assertIn("has tasks 1 to 1", self.kubeloop("exam review 2", code=1))
        self.assertIn("--ago 1", self.kubeloop("exam review --ago 2", code=1))
        self.kubeloop("exam review --ago 1 --report html=page.html")
        page = (self.root / "user/page.html").read_text()
        self.assertRegex(page.split("<section>")[0], "(?s)<th>DOMAIN.*<td>2</td><td>set-a-quota")
        self.kubeloop("exam start --track ckad set-a-quota")
        self.assertIn("an exam shows no solutions", self.kubeloop("exam review", code=1))

    def test_the_oldest_of_fifty_goes_and_a_damaged_one_is_named(self):
        reviews = self.state / "exam.reviews"
        reviews.mkdir(parents=True)
        for number in range(1, 51):
            (reviews / f"{number}.json").write_text("{")
        self.sit("set-a-quota", 3)
        self.assertEqual(sorted(int(path.stem) for path in reviews.glob("*.json")), list(range(2, 52)))
        self.assertEqual(json.loads(self.kubeloop("exam review -o json"))["seed"], 3)
        self.assertIn("50.json: not a lab or exam result file", self.kubeloop("exam review --ago 1", code=1))


class Reopening(Case):
    def record(self):
        """All that says how the learner has done."""
        patterns = ("exam.reviews/*.json", "past-exams.json", "lab.history/*", "best-results/*")
        return {path: path.read_text() for pattern in patterns for path in self.state.glob(pattern)}

    def reopened(self, number, script, code=0):
        text = self.kubeloop(f"exam task {number} --reopen --shell", f"{{ echo BEGIN\n{script}\n}} < /dev/null\n", code)
        return text.split("BEGIN\n", 1)[1]

    def test_a_task_is_repaired_as_it_was_left_and_the_score_stays(self):
        self.start_exam()
        self.in_task("k create configmap left; echo one > file; echo two > ~/note; ssh node-1 'echo three > /root/f'", 2)
        self.in_task("ssh task-2 'echo four > ~/note'", 2)
        self.kubeloop("exam finish", code=4)
        record = self.record()
        self.assertIn("kubeloop exam task 2 --reopen", self.kubeloop("exam review 2"))
        look = "k get configmap left -o name; cat file ~/note; ssh node-1 cat /root/f; ssh task-2 cat ~/note"
        self.assertRegex(self.reopened(2, look + "; kubeloop lab check", code=4), "^configmap/left\none\ntwo\nthree\nfour\n")
        self.assertIn("no exam is running", self.kubeloop("exam finish", code=1))
        self.assertIn("Solved!", self.reopened(2, "kubeloop lab solution > s; bash s; kubeloop lab check --watch"))
        self.kubeloop("lab check")
        self.assertIn("Task 2 of a finished exam is reopened", self.kubeloop("lab status"))
        self.kubeloop("lab stop")
        self.assertIn("configmap/left", self.reopened(2, look + "; kubeloop lab check", code=4))
        self.assertEqual([path.name for path in self.state.glob("exam-2/kept/*/*")], ["s"])
        self.assertIn("Solved!", self.reopened(1, "kubeloop lab solution > s; bash s; kubeloop lab check --watch"))
        self.assertIn("several tasks are reopened", self.kubeloop("lab check", code=1))
        self.assertEqual(self.record(), record)
        self.start_exam()
        self.assertEqual(list(self.state.glob("exam-*/attempt.json")), [])

    def test_the_review_says_ssh_and_shows_the_output_of_its_solution_which_repairs_the_task(self):
        self.kubeloop("exam start --track cka --seed 1 new-pods-get-no-node")
        self.assertIn("`kubeloop ssh NODE`", self.kubeloop("exam task 1"))
        self.assertNotIn("kubeloop ssh", self.kubeloop("exam task 1 --shell"))
        self.assertNotIn("kubeloop ssh", self.kubeloop("exam finish --report html=page.html", code=4))
        solution = json.loads(self.kubeloop("exam review -o json"))["tasks"][0]["solution"]
        self.assertIn('\nssh controlplane "sed -i ', solution)
        script = f"ssh task-1 <<'TYPED'\n{{\n{solution}\nkubeloop lab check --watch\n}} < /dev/null\nTYPED"
        self.assertIn("Solved!", self.reopened(1, script))
        typed = []
        pty_end, program_end = pty.openpty()
        with subprocess.Popen([os.environ["KUBELOOP"], "lab", "solution"], env=self.environment, stdout=program_end):
            os.close(program_end)
            with contextlib.suppress(OSError), open(pty_end, encoding="utf-8") as screen:
                typed.extend(screen)
        for text in (self.kubeloop("exam review 1"), (self.root / "user/page.html").read_text(), "".join(typed)):
            self.assertRegex(text, r"(?s)\$ kubectl .*kube-scheduler-controlplane +0/1 .*\$ ssh controlplane\n"
                                   r" *controlplane \$ sed -i .*\+    - kube-scheduler\n.*controlplane \$ exit\n")

    def test_the_tasks_of_three_exams_stay_as_far_as_there_is_room(self):
        for seed in range(3):
            self.kubeloop(f"exam start --track cka --seed {seed} set-a-quota --no-solutions")
            self.kubeloop("exam finish", code=4)
        self.kubeloop("exam start --track cka --seed 1 set-a-quota node-is-not-ready --no-solutions")
        self.kubeloop("exam task 1")
        with (self.state / "exam-1/work/large").open("w") as file:
            file.truncate(256 << 20)
        self.assertIn("task 1 cannot be reopened: the tasks need more than 256 MiB", self.kubeloop("exam finish", code=4))
        self.assertEqual(sorted(path.parent.name + path.name[-2:] for path in self.state.glob("exam.reviews/*/*")),
                         ["2.tasks-1", "3.tasks-1", "4.tasks-2"])
        for line in ("exam task 1 --reopen", "exam task 1 --reopen --ago 3"):
            self.assertIn("`kubeloop lab start set-a-quota` starts its lab anew", self.kubeloop(line, code=1))
        self.assertIn("has tasks 1 to 2", self.kubeloop("exam task 0 --reopen", code=1))
        self.assertIn("--ago needs --reopen", self.kubeloop("exam task 1 --ago 1", code=1))

    def test_a_task_outlives_the_unpacked_labs_of_its_version(self):
        for seed in range(2):
            self.kubeloop(f"exam start --track cka --seed {seed} set-a-quota")
            self.kubeloop("exam finish", code=4)
        unpacked = next(self.state.glob("built-in.*"))
        attempt = self.state / "exam.reviews/2.tasks/exam-1/attempt.json"
        attempt.write_text(attempt.read_text().replace(unpacked.name, "built-in.earlier"))
        shutil.rmtree(unpacked)
        self.assertIn("# Task 1: ", self.kubeloop("exam task 1 --reopen"))
        self.assertIn("of another exam is reopened", self.kubeloop("exam task 1 --reopen --ago 1", code=1))


if __name__ == "__main__":
    suite.main()
