#!/usr/bin/env python3
"""Continues, in the built playground, the work that a release has saved (tests/released/make_playground.py)."""
import json
import sys
import time
import unittest

from playground_page import ROOT, read_store
from storage_test import StorageTest

sys.path.append(str(ROOT / "tests" / "released"))
from browser_storage import NO_SAMPLE, last_result, notes_of, restore, samples
from course import REPAIR_SERVICE
from make_playground import add_course


def grades(result):
    fields = ("id", "digest", "points", "max_points", "hints", "weight")
    return [{field: task.get(field) for field in fields} for task in result["tasks"]]


class SavedWork(StorageTest):
    """The site does not list the sample's labs, so they must come from the storage too."""

    def __init__(self, method="runTest", sample_name=""):
        super().__init__(method)
        self.sample_name = sample_name

    def shortDescription(self):
        return self.sample_name

    def setUp(self):
        super().setUp()
        self.sample = samples()[self.sample_name]
        self.notes = notes_of(self.sample)
        restore(self.server, self.tab, self.sample["database"])
        # The page's clock continues from the time of the sample, when the exam was still running.
        elapsed = int(time.time() - self.sample["madeAt"]) * 1000
        self.tab.call("Page.addScriptToEvaluateOnNewDocument",
                      source=f"{{ const now = Date.now; Date.now = () => now() - ({elapsed}); }}")

    def assert_restored(self):
        """Only another build than the one that saved the work may replay it differently, and then it says so."""
        engine = self.tab.run("document.querySelector('meta[name=engine]').content")
        if engine == dict(self.sample["database"]["stores"]["works"])["cluster"]["engine"]:
            self.assertEqual(self.tab.text("#message"), "")
        else:
            self.assertRegex(self.tab.text("#message"), "^$|^Another version of the playground")

    def test_the_cluster_has_its_pods_its_files_and_the_open_editor(self):
        tab = self.tab
        tab.visit("#cluster")
        tab.until("document.activeElement.closest('.cm-editor') && document.querySelector('.cm-vim-panel')")
        self.assert_restored()
        tab.press(":wq\n")
        tab.until("!document.querySelector('.cm-editor')")
        tab.until_prompt()
        tab.run_script("kubectl rollout status deployment/shop && echo $(cat notes draft) "
                       "$(kubectl get deployment shop -o 'jsonpath={.status.readyReplicas}')")
        tab.until_shown("edited unsaved 3")

    def test_the_lab_has_its_hint_and_its_grade(self):
        tab = self.tab
        tab.visit()
        tab.until("document.querySelector('.p-list a')")
        tab.click(".p-list a[href='#lab=first&seed=1']")
        tab.until_prompt()
        self.assert_restored()
        tab.until_text(".p-side", "Hint 1")
        tab.until_text(".p-score", "Solved")
        result = json.loads(tab.downloaded("result"))
        self.assertEqual(grades(result), grades(self.sample["labResult"]))
        self.assertEqual(result["learner"], "ada")

    def test_the_last_result_is_there_and_the_exam_continues_to_its_end(self):
        tab = self.tab
        tab.visit("#exam=result")
        self.assertEqual(tab.downloaded("download"), last_result(self.sample))
        expected = grades(json.loads(last_result(self.sample)))  # of the same exam, with the same work
        self.assertEqual([task["points"] for task in expected], [10, 0, 0])

        tab.visit("#exam=2")
        tab.until_prompt()
        tab.until_text(".p-exam", "1 ⚑")
        tab.run_script(REPAIR_SERVICE)
        tab.until_shown("ended:0")
        now = tab.run("Date.now()")
        tab.until(f"{read_store('works')}.then((all) => all.some((work) => work.task === 2 && work.savedAt > {now}))")
        tab.visit("#exam=finish")
        tab.do("finish")
        expected[1]["points"] = 10
        self.assertEqual(grades(json.loads(tab.downloaded("download"))), expected)
        self.assertEqual(self.results()[1], last_result(self.sample))

    def results(self):
        """The texts of all stored results, the newest first."""
        self.tab.visit("#reviews")
        self.tab.until_text("#view", "Finished")
        texts = []
        for link in self.tab.run("[...document.querySelectorAll('tbody a')].map((link) => link.hash)"):
            self.tab.visit(link)
            texts.append(self.tab.downloaded("download"))
        return texts

    def assert_record_is_whole(self):
        tab = self.tab
        reviews = [review["result"] for review in reversed(self.notes.get("reviews", []))]
        self.assertEqual(self.results(), reviews or [last_result(self.sample)])
        tab.visit("#standing=kcna")
        tab.until_text("#view", "Past exams")
        answers = self.notes["quiz"]["answers"]
        counts = tab.run("[...document.querySelector('tbody').rows].map((row) => parseInt(row.cells[3].textContent))")
        self.assertEqual((sum(counts), len(answers)), (5, 5))
        self.assertIn(f"{self.notes['pastExams'][0]['percent']} %, not passed", tab.text("#view"))
        tab.visit("#mock")
        tab.until_text("h1", "KCSA: question 3 of 60")
        tab.do("page", 60)
        tab.until_text("#view", "You have answered 2 of 60")
        tab.visit()
        tab.until_text(".p-list", "Your exam")
        exported = json.loads(tab.exported())
        self.assertEqual(*([(work["events"], work["head"].get("draft")) for work in file["works"]]
                           for file in (exported, self.sample["exported"])))
        self.assertEqual(exported["notes"]["exam"], self.notes["exam"])
        add_course(self.server)
        tab.visit("#labs=course")
        tab.until_text("#view", "Major")
        self.assertIn("✓ 100 %", tab.run("document.querySelector('#view').textContent"))

    def test_with_an_export_the_record_opens_whole(self):
        self.assert_record_is_whole()
        self.tab.open("about:blank")
        self.tab.call("Storage.clearDataForOrigin", origin=self.server.origin, storageTypes="indexeddb")
        self.tab.visit()
        self.assertRegex(self.import_text(json.dumps(self.sample["exported"])), r"and 3 clusters\.$")
        self.assert_record_is_whole()


def load_tests(loader, _tests, _pattern):
    assert samples(), NO_SAMPLE
    methods = loader.getTestCaseNames(SavedWork)
    return unittest.TestSuite(SavedWork(method, name) for name, sample in samples().items() for method in methods
                              if "exported" in sample or "with_an_export" not in method)


if __name__ == "__main__":
    unittest.main()
