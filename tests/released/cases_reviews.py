"""Opens the archive that make_reviews.py has made."""
from archive_case import Released, needs_openssl


@needs_openssl
class Reviews(Released):
    archive = "reviews.tar.gz"
    cluster_directories = "state/**/exam-[12]"

    def held_checks(self, cluster: str) -> list[bool]:
        self.home.environment["KUBECONFIG"] = f"{self.home.root}/state/{cluster}/kubeconfig"
        return [check["holds"] for check in self.home.kubeloop_json("lab", "check", code=4)["tasks"][0]["checks"]]

    def test_the_review_is_whole_without_its_labs(self) -> None:
        home = self.unpack("state/exam.reviews")
        self.assertEqual(home.read("state/exam.reviews/1.json")["format"], 6)
        self.assertEqual(home.kubeloop_json("exam", "review"), home.read("expected/review.json"))
        self.assertIn("    $ kubectl create configmap two\n    configmap/two created\n", home.kubeloop("exam", "review", "1"))

    def test_a_stored_task_reopens_and_a_reopened_one_continues(self) -> None:
        home = self.unpack("labs", "state/exam.reviews", "state/exam-2")
        self.assertEqual(home.read("state/exam.reviews/1.tasks/exam-1/attempt.json")["format"], 1)
        self.assertEqual(home.read("state/exam-2/attempt.json")["format"], 2)
        for number, held in ((1, [True, False]), (2, [False, True])):
            home.kubeloop("exam", "task", number, "--reopen")
            self.assertEqual(self.held_checks(f"exam-{number}"), held)
        self.assertEqual((home.root / "state/exam-1/work/note").read_text(), "mine\n")
