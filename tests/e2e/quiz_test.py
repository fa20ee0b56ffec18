"""Tests `kubeloop quiz` as learners and teachers use it, and the built-in questions. KUBELOOP names the program."""
import collections
import json
import os
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest

SOURCES = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(SOURCES / "tests/tools"))
import suite  # noqa: E402

OWN = " --questions own --no-built-in"
QUESTION = """\
- id: {0}
  objective: {0}
  ask: What about {0}?
  right: {{text: good, why: Reason one.}}
  wrong: [{{text: bad, why: Reason two.}}, {{text: worse, why: Reason three.}}]
  source: https://example.com/{0}
"""
QUESTIONS = "exam: kcna\ndomain: fundamentals\nquestions:\n" + "".join(
    QUESTION.format(name) for name in ("components", "kubectl", "scheduling", "pods"))
SCENARIO = "apiVersion: kubeloop.dev/v1\nkind: Scenario\nmetadata: {name: proof}\nspec:\n  steps:\n  - "


class Quiz(unittest.TestCase):
    """Has four questions in own/q.yaml."""

    def setUp(self):
        self.root = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.root)
        self.state = self.root / "state/quiz.json"
        self.write("own/q.yaml", QUESTIONS)

    def write(self, name, text):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(text)

    def start(self, line):
        return self.enterContext(subprocess.Popen(
            [os.environ["KUBELOOP"], *line.split()], env={"KUBELOOP_HOME": str(self.state.parent)}, cwd=self.root,
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, bufsize=0))

    def end(self, process, typed="", code=0):
        text = process.communicate(typed.encode(), timeout=300)[0].decode()
        self.assertEqual(process.returncode, code, text)
        return text

    def kubeloop(self, line, typed="", code=0):
        return self.end(self.start(line), typed, code)

    def page(self, process):
        """The output up to the next prompt."""
        text = b""
        while not text.endswith(b"\n> "):
            byte = process.stdout.read(1)
            self.assertTrue(byte, text)
            text += byte
        return text.decode()

    def reply(self, process, *replies):
        """Types each at a prompt; for the text of a choice, its letter. Returns the output before the last one."""
        text = ""
        for reply in replies:
            page = self.page(process)
            choice = re.search(rf"(\w)\) {reply}\n", page)
            process.stdin.write(f"{choice[1] if choice else reply}\n".encode())
            text += page
        return text

    def right_and_wrong(self):
        rows = json.loads(self.kubeloop("quiz status -o json" + OWN))["objectives"]
        return sum(row["right"] for row in rows), sum(row["wrong"] for row in rows)


class Practice(Quiz):
    def test_a_mistake_is_explained_and_comes_back_until_it_is_right(self):
        process = self.start("quiz start --objective pods" + OWN)
        text = self.reply(process, "bad", "worse", "good") + self.end(process)
        for part in ("What about pods?", "RIGHT: Reason one.", "wrong: Reason two.", "wrong: Reason three.",
                     "Source: https://example.com/pods"):
            self.assertEqual(text.count(part), 3, text)
        self.assertEqual(self.right_and_wrong(), (1, 0))
        rows = json.loads(self.kubeloop("quiz status -o json" + OWN))["objectives"]
        self.assertEqual(sum(row["known"] for row in rows), 0)

    def test_a_mistake_survives_a_kill_and_another_terminal_and_comes_first(self):
        other = self.start("quiz start --objective pods" + OWN)
        self.page(other)
        process = self.start("quiz start --objective kubectl" + OWN)
        self.reply(process, "bad")
        self.page(process)
        process.kill()
        self.end(other, "a\n")
        self.assertEqual(sum(self.right_and_wrong()), 2)
        self.assertIn("What about kubectl?", self.kubeloop("quiz start" + OWN))

    def test_only_letters_count(self):
        self.kubeloop("quiz start" + OWN, "z\n\n" + "a" * 9999 + "\n B \r\nq\na\n")
        self.assertEqual(sum(self.right_and_wrong()), 1)
        self.assertIn("no questions match", self.kubeloop("quiz start --domain nope", code=1))

    def test_the_seed_decides_the_order_of_choices(self):
        texts = [self.kubeloop(f"quiz start --objective pods --seed {seed}" + OWN) for seed in (0, *range(12))]
        self.assertEqual(texts[0], texts[1])
        self.assertEqual({re.search(r"(\w)\) good", text)[1] for text in texts}, set("abc"))

    def test_damaged_or_newer_progress_is_not_overwritten(self):
        for text, message in (('{"answers": [1', "is damaged"), ('{"format": 3}', "has format 3")):
            self.write(self.state, text)
            self.assertIn(message, self.kubeloop("quiz start" + OWN, "a\n", code=1))
            self.assertEqual(self.state.read_text(), text)


class MockExam(Quiz):
    def test_an_interrupted_exam_goes_on_and_a_teacher_collects_it(self):
        process = self.start("quiz exam --track kcna" + OWN)
        text = self.reply(process, "", "bad", "back", "good", "good", "bad") + self.page(process)
        self.assertIn("Unanswered: 1\n", text)
        self.assertNotRegex(text, "(?i)reason|right|wrong")
        process.send_signal(signal.SIGINT)
        self.assertEqual(process.wait(60), -signal.SIGINT)
        self.assertIn("another mock exam", self.kubeloop("quiz exam --track kcsa", code=1))
        self.assertIn("cannot be written", self.kubeloop("quiz exam --report json=own/q.yaml/x", "finish\n", code=1))
        process = self.start("quiz exam --learner ada --report json=own/ada.json")
        self.reply(process, "1", "good", "finish")
        text = self.end(process)
        self.assertEqual(re.findall(r"# Question (\d)", text), ["4"])
        self.assertRegex(text, r"Kubernetes Fundamentals +3 of 4 +75 %\n\n75 %: passed")
        self.assertEqual(self.right_and_wrong(), (3, 1))
        self.assertRegex(self.kubeloop("lab results own"), r"quiz-kcna\nada +75%")
        self.assertRegex(self.kubeloop("exam review 4"), "(?s)Mock exam.*Question 4.*RIGHT: ")

    def test_a_late_answer_does_not_count(self):
        process = self.start("quiz exam --track kcna" + OWN)
        self.page(process)
        state = json.loads(self.state.read_text())
        state["exam"]["ends"] = state["exam"]["started"]
        self.write(self.state, json.dumps(state))
        self.assertIn("The time is up", self.end(process, "a\n", code=4))
        self.assertEqual(self.right_and_wrong(), (0, 0))

    def test_progress_of_format_1_is_read(self):
        self.write(self.state, (SOURCES / "tests/released/quiz-1.json").read_text())
        self.assertIn("25 %: not passed", self.kubeloop("quiz exam", "finish\n", code=4))
        self.assertEqual(self.right_and_wrong(), (1, 3))

    def test_progress_of_format_2_has_the_first_answers(self):
        self.write(self.state, (SOURCES / "tests/released/quiz-2.json").read_text())
        domains = json.loads(self.kubeloop("exam standing --track kcna -o json"))["domains"]
        self.assertEqual([(domain["graded"], domain["percent"]) for domain in domains if domain["graded"]], [(1, 0)])

    def test_the_standing_has_the_answers_and_the_mock_exam(self):
        self.kubeloop("quiz exam --track kcsa --count 4", "a\na\nfinish\n", code=4)
        standing = json.loads(self.kubeloop("exam standing --track kcsa -o json"))
        self.assertEqual(sum(domain["graded"] for domain in standing["domains"]), 2)
        self.assertEqual([exam["tasks"] for exam in standing["exams"]], [4])
        self.assertRegex(self.kubeloop("exam standing"), "(?s)QUESTIONS ANSWERED.*quiz start --track kcsa --domain")

    def test_the_commands_for_labs_point_to_it(self):
        for line, code in (("lab list --coverage --track kcna", 0), ("lab list --coverage --track kcsa", 0),
                           ("exam start --track kcsa", 1), ("exam start --track kcna", 0)):
            text = self.kubeloop(line, code=code)
            self.assertRegex(text, "multiple choice.*kubeloop quiz exam --track " + line[-4:])
            self.assertNotIn("objectives have a lab", text)


class Teachers(Quiz):
    def test_mistakes_have_their_lines(self):
        for old, new, error in (("exam: kcna", "exam: kcan", "1:.*kcna"), ("id: kubectl", "id: pods", "22:.*already"),
                                ("id: pods", "id: a/b", "22:.*lower-case"), ("text: bad", "text: good", "8:.*same"),
                                ("objective: pods", "objective: pod", "23:.*pods"), ("ask:", "aks:", "6:.*ask"),
                                ("Reason one.", "x" * 4001, "7:.*4000"), ("right: {", "right: {{", r"\d+:"),
                                ("  source", "  scenario: scenarios/../q.yaml\n  source", "9:.*neither")):
            self.write("own/q.yaml", QUESTIONS.replace(old, new, 1))
            self.assertRegex(self.kubeloop("quiz lint own --no-built-in", code=1), "own/q.yaml:" + error)

    def test_scenarios_run_and_are_confined(self):
        self.write("own/q.yaml", QUESTIONS + "  scenario: scenarios/s.yaml\n")
        self.write("own/scenarios/s.yaml", SCENARIO + "wait: {object: namespace/default, within: 5s}")
        self.assertIn("1 passed, 0 failed", self.kubeloop("quiz lint own"))
        play = re.search("kubeloop (quiz play .*)", self.kubeloop("quiz start --objective pods" + OWN, "a\n"))[1]
        self.assertIn("proof", self.kubeloop(play))
        for step, error in (("wait: {object: namespace/none, within: 5s}", "this step fails"),
                            ("exec: {command: [touch, ran]}", "runs no program"),
                            ("apply: {file: ../../outside.yaml}", "must be in")):
            self.write("own/scenarios/s.yaml", SCENARIO + step)
            for line in ("quiz lint own", play):
                self.assertRegex(self.kubeloop(line, code=1), "own/scenarios/s.yaml:6: .*" + error)
        self.write("outside.yaml", "")
        (self.root / "own/scenarios/link.yaml").symlink_to(self.root / "outside.yaml")
        self.assertIn("a link must lead", self.kubeloop(play, code=1))

    def test_text_stays_text(self):
        self.write("own/q.yaml", re.sub(r"What.*|Reason one.|https.*|good", r'"\\e[2J"', QUESTIONS))
        for verb, typed, code in (("start", "a\n", 0), ("exam --track kcna", "finish\n", 4)):
            text = self.kubeloop(f"quiz {verb}{OWN}", typed, code)
            self.assertIn(r"Source: \x1b[2J", text)
            self.assertNotIn("\x1b", text)

    def test_a_course_has_its_own_exam(self):
        self.write("own/tracks.yaml",
                   "exams: {course: {title: C, pass: 50, domains: {d: {title: D, weight: 1, objectives: {o: O}}}}}")
        self.write("own/q.yaml", "exam: course\ndomain: d\nquestions:\n" + QUESTION.format("o"))
        self.assertIn("You pass with 50 %", self.kubeloop("quiz exam --track course --questions own/"))


class BuiltIn(Quiz):
    def questions(self, exam):
        """All of them, as a mock exam stores them."""
        self.state.unlink(missing_ok=True)
        self.kubeloop(f"quiz exam --track {exam} --count 500")
        return [asked["question"] for asked in json.loads(self.state.read_text())["exam"]["questions"]]

    def test_every_scenario_passes(self):
        shutil.copytree(SOURCES / "questions", self.root / "all")
        passed = re.search(r"(\d+) passed, 0 failed", self.kubeloop("quiz lint all --no-built-in"))[1]
        self.assertGreaterEqual(int(passed), 50)

    def test_counts_follow_the_curricula(self):
        for exam, least in (("kcna", 180), ("kcsa", 120)):
            rows = json.loads(self.kubeloop(f"quiz status --track {exam} -o json"))["objectives"]
            counts = {(row["domain"], row["objective"]): row["questions"] for row in rows}
            total = sum(counts.values())
            self.assertGreaterEqual(total, least)
            excess = collections.Counter()  # of a domain's share over its weight
            curriculum = json.loads(self.kubeloop(f"lab list --coverage --track {exam} -o json"))["exams"][0]
            for row in curriculum["objectives"]:
                excess[row["domain"]] += 100 * counts[row["domain"], row["objective"]] / total - row["percent"]
            self.assertLess(max(map(abs, excess.values())), 2, excess)

    def test_a_mock_exam_has_the_real_format(self):
        for exam in ("kcna", "kcsa"):
            text = self.kubeloop(f"quiz exam --track {exam}", "finish\n", code=4)
            self.assertIn("60 questions in 90 minutes. You pass with 75 %", text)

    def test_length_does_not_give_the_right_choice_away(self):
        for exam in ("kcna", "kcsa"):
            hits = [0] * 4  # of always taking the shortest choice, the second shortest, ...
            for question in self.questions(exam):
                choices = sorted(question["choices"], key=lambda choice: not choice["is_right"])
                lengths = [len(choice["text"]) for choice in choices]
                self.assertEqual(len(lengths), 4, question["key"])
                for rank, length in enumerate(sorted(lengths)):
                    hits[rank] += (length == lengths[0]) / lengths.count(length)
            for count in hits:
                self.assertAlmostEqual(count / sum(hits), 0.25, delta=0.1, msg=f"{exam}: {hits}")


if __name__ == "__main__":
    suite.main()
