"""Tests that the review of each exam stays. KUBELOOP names the program."""
import json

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
        self.assertEqual(sorted(int(path.stem) for path in reviews.iterdir()), list(range(2, 52)))
        self.assertEqual(json.loads(self.kubeloop("exam review -o json"))["seed"], 3)
        self.assertIn("50.json: not a lab or exam result file", self.kubeloop("exam review --ago 1", code=1))


if __name__ == "__main__":
    suite.main()
