#!/usr/bin/env python3
"""Continues, in the built playground, the work that a release has saved (tests/released/make_playground.py)."""
import json
import sys
import time
import unittest

from playground_page import ROOT, PageTest, read_store

sys.path.append(str(ROOT / "tests" / "released"))
from browser_storage import NO_SAMPLE, notes_of, restore, samples
from course import REPAIR_SERVICE


def grades(result):
    fields = ("id", "digest", "points", "max_points", "hints", "weight")
    return [{field: task.get(field) for field in fields} for task in result["tasks"]]


class SavedWork(PageTest):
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
        last_result = tab.downloaded("download")
        self.assertEqual(last_result, self.notes["examResult"]["json"])
        expected = grades(json.loads(last_result))  # of the same exam, with the same work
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


def load_tests(loader, _tests, _pattern):
    assert samples(), NO_SAMPLE
    methods = loader.getTestCaseNames(SavedWork)
    return unittest.TestSuite(SavedWork(method, name) for name in samples() for method in methods)


if __name__ == "__main__":
    unittest.main()
