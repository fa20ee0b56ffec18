#!/usr/bin/env python3
"""Tests in Chromium that the playground keeps a learner's record true and whole, with the labs of a small course."""
import json
import sys
import unittest

from playground_page import ROOT, read_store
from storage_test import StorageTest

sys.path.append(str(ROOT / "tests" / "released"))
from make_playground import (EDITOR, add_course, begin_exam, begin_mock_exam, finish_exam, finish_mock_exam,
                             repair_service)

FREEZE_ENGINE = "Worker.prototype.postMessage = () => {}"


class RecordTest(StorageTest):
    def setUp(self):
        super().setUp()
        add_course(self.server)

    def go(self, link, text):
        self.tab.run(f"location.hash = '{link}'")
        self.tab.until_text("#view", text)

    def grades(self, track="course"):
        """The last two columns of each domain that has a grade."""
        self.go("#", "A Kubernetes cluster")
        self.go(f"#standing={track}", "Past exams")
        rows = self.tab.run("[...document.querySelector('tbody').rows].map((row) => "
                            "[row.cells[2].textContent, parseInt(row.cells[3].textContent)])")
        return [tuple(row) for row in rows if row[1] > 0]

    def reviews(self):
        self.go("#reviews", "Finished")
        return self.tab.run("[...document.querySelectorAll('tbody a')].map((link) => link.hash)")

    def review_page(self, link):
        self.tab.visit(link)
        self.tab.run("window.pages = []; const create = URL.createObjectURL;"
                     "URL.createObjectURL = (blob) => (pages.push(blob), create(blob))")
        self.tab.until("document.querySelector('iframe')")
        self.tab.run("pages.length = 0; dispatchEvent(new Event('hashchange'))")
        self.tab.until("pages.length > 0")
        return self.tab.run("pages[0].text()")

    def export_and_clear(self):
        self.go("#", "Keep your work")
        text = self.tab.exported()
        self.tab.open("about:blank")
        self.tab.call("Storage.clearDataForOrigin", origin=self.server.origin, storageTypes="all")
        self.tab.visit()
        return text


class Reviews(RecordTest):
    def test_each_review_stays_and_comes_through_a_file_whole_and_once(self):
        tab = self.tab
        begin_exam(tab)
        self.go("#", "Your exam")
        while_running = self.tab.exported()
        finish_exam(tab)
        begin_mock_exam(tab, "kcna", 1)
        finish_mock_exam(tab)
        links = self.reviews()
        self.assertEqual([link[:12] for link in links], ["#review=quiz", "#review=exam"])
        self.assertIn("last 50 exams", tab.text("#view"))
        page = self.review_page(links[1])
        self.assertRegex(page, r"(?s)^(?:(?!<section).)*POINTS.*10 of 10.*<section.*Solution.*selector updated")
        self.assertEqual(self.grades(), [("100 %", 1)])
        self.assertEqual(tab.run("[...document.querySelectorAll('tbody a')].map((link) => link.hash)"), links[1:])

        finished = self.export_and_clear()
        self.assertIn("Imported", self.import_text(finished))
        self.assertIn("left out: you have finished it since", self.import_text(while_running))
        self.assertNotIn("Your exam", tab.text(".p-saved"))
        self.assertEqual(self.reviews(), links)
        self.assertEqual(self.review_page(links[1]), page)

    def test_a_mock_exam_is_continued_or_abandoned_and_its_review_suits_a_phone(self):
        tab = self.tab
        tab.set_viewport(390, 750, True)
        tab.call("Emulation.setTimezoneOverride", timezoneId="Pacific/Kiritimati")
        tab.visit("#questions")
        tab.until_text(".p-card", "Practice ten questions")
        self.assertEqual(tab.run("[...document.querySelectorAll('.p-card .s-button')].filter((button) => button."
                                 "getBoundingClientRect().right > button.parentNode.getBoundingClientRect().right + 1"
                                 ").length"), 0)
        self.assertEqual(tab.run("getComputedStyle(document.querySelector('progress')).backgroundColor"),
                         "rgba(0, 0, 0, 0)")
        begin_mock_exam(tab, "kcsa", 1)
        self.go("#", "Your mock exam: KCSA")
        tab.click(".p-list a")
        tab.do("page", 60)
        tab.do("abandon")
        tab.until_text("h1", "Questions")
        self.assertEqual(self.grades("kcsa"), [])

        begin_mock_exam(tab, "kcna", 2)
        finish_mock_exam(tab)
        self.assertLess(tab.run("document.querySelector('table').getBoundingClientRect().bottom"), 750)
        self.assertLess(tab.run("document.querySelector('#view > div').scrollHeight"), 5000)
        self.assertNotIn("kubeloop quiz", tab.run("document.querySelector('#view').textContent"))
        self.assertTrue(tab.run("Boolean(document.querySelector('a[href^=\"#question=\"]'))"))
        finished = json.loads(tab.downloaded("download"))["finished"]
        self.grades("kcna")
        self.assertEqual(tab.text("tbody a"), tab.run(f"new Date('{finished}').toLocaleString(undefined, "
                         "{dateStyle: 'medium', timeStyle: 'short', timeZone: 'Pacific/Kiritimati'})"))


class Import(RecordTest):
    def test_answers_are_merged_and_a_running_mock_exam_stays(self):
        tab = self.tab
        tab.visit()
        begin_mock_exam(tab, "kcsa", 2)
        finish_mock_exam(tab)
        begin_mock_exam(tab, "kcsa", 1)
        other = self.export_and_clear()
        begin_mock_exam(tab, "kcna", 3)
        finish_mock_exam(tab)
        begin_mock_exam(tab, "kcna", 1)
        self.go("#", "Your mock exam: KCNA")
        self.assertIn("mock exam that is running in the file was left out", self.import_text(other))
        self.assertIn("Your mock exam: KCNA", tab.text(".p-saved"))
        self.assertEqual([sum(count for _, count in self.grades(track)) for track in ("kcna", "kcsa")], [3, 2])
        self.assertEqual(len(self.reviews()), 2)


class Attempts(RecordTest):
    def test_looking_gives_no_grade_and_work_does(self):
        tab = self.tab
        tab.visit("#lab=first&seed=1")
        tab.until_prompt()
        tab.until_text(".p-side", "Checks: 0 of")
        tab.do("check")
        self.go("#exam", "Start the exam")
        tab.run("document.querySelector('[name=track]').value = 'course'")
        tab.do("start")
        tab.until_prompt()
        finish_exam(tab)
        self.assertEqual(self.grades(), [])
        self.go("#labs=course", "Major")
        self.assertEqual(tab.run("document.querySelector('#view').textContent").count("started"), 1)
        self.go("#lab=first&seed=1", "Checks: 0 of")
        tab.until_prompt()
        tab.press("kubectl -n store delete pods --all; echo ended:$?\n")
        tab.until_shown("ended:0")
        self.assertEqual(self.grades(), [("0 %", 1)])

    def test_an_attempt_after_the_solution_counts(self):
        tab = self.tab
        self.assertEqual(tab.solve("first"), (0, 10, 10))
        tab.until_text("[data-key=transcript]", "selector updated")
        self.assertEqual(self.grades(), [("0 %", 1)])
        self.go("#lab=first&seed=2", "Checks: 0 of")
        tab.until_prompt()
        repair_service(tab)
        tab.do("skip", 60000)
        tab.until_text(".p-score", "Solved")
        self.assertNotIn("Solution", tab.text(".p-task"))
        self.assertTrue(json.loads(tab.downloaded("result"))["tasks"][0]["saw_solution"])
        self.assertEqual(self.grades(), [("100 %", 1)])

    def test_only_a_first_answer_counts_and_a_round_outlasts_a_reload(self):
        tab = self.tab
        tab.visit("#quiz=kcna&domain=fundamentals")
        for turn in range(13):
            tab.until_text("h1", " to go")
            if turn == 5:
                tab.visit("#quiz=kcna&domain=fundamentals")
                tab.until_text("h1", "8 to go")
            choices = tab.run("JSON.parse(sessionStorage['kubeloop /class/k8s/']).round[0].choices")
            tab.do("choose", [choice["is_right"] for choice in choices].index(turn >= 3))
            tab.until(f"{read_store('notes')}.then((notes) => notes[0]?.answers.length === {min(turn + 1, 10)})")
            tab.do("next")
        self.assertEqual(tab.text("h1"), "10 right, 3 wrong")
        self.assertEqual(self.grades("kcna"), [("70 %", 10)])


class Leaving(RecordTest):
    def test_input_that_the_engine_has_not_taken_outlasts_a_reload(self):
        tab = self.tab
        tab.visit("#cluster")
        tab.until_prompt()
        tab.run(FREEZE_ENGINE)
        tab.press("echo old > f; nano f; cat f\n")
        tab.visit("#cluster")
        tab.until(EDITOR)
        tab.until_saved()
        tab.run(FREEZE_ENGINE + "; new Promise((done) => setTimeout(done, 300))")
        tab.press("one\ntwo\n")
        tab.visit("#cluster")
        tab.until(EDITOR)
        tab.control("s")
        tab.until_shown("one\ntwo\nold")
        self.assertEqual(tab.text("#message"), "")

    def test_the_end_of_an_exam_names_flags_and_open_editors_and_leads_back(self):
        tab = self.tab
        begin_exam(tab)
        self.go("#exam=2", "Task 2")
        tab.until_prompt()
        tab.press("nano f\n")
        tab.until(EDITOR)
        tab.press("draft")
        self.go("#exam=finish", "Finish the exam")
        self.assertRegex(tab.text("#view"), r"Flagged:\s+Task 1\s+.*unsaved text is not graded:\s+Task 2\s")
        self.assertEqual(tab.run("document.querySelector('[data-do=finish] + a').hash"), "#exam=2")

    def test_the_ssh_that_a_task_of_an_exam_names_works(self):
        tab = self.tab
        begin_exam(tab)
        tab.run("indexedDB.open('kubeloop /class/k8s/').onsuccess = ({target}) => {"
                "const notes = target.result.transaction('notes', 'readwrite').objectStore('notes');"
                "notes.get('exam').onsuccess = ({target: {result}}) => "
                "notes.put((result.tasks[1].id = 'back-up-etcd', result), 'exam'); }")
        tab.until(f"{read_store('notes')}.then((notes) => notes[0].tasks[1].id === 'back-up-etcd')")
        self.go("#exam=2", "ssh controlplane")
        self.assertNotRegex(tab.text(".p-task"), "kubeloop ssh|task-2")
        tab.until_prompt()
        tab.press("echo 42 | ssh controlplane 'cat > /root/f'; ssh controlplane\n")
        tab.until_prompt("#")
        tab.press("echo $(hostname)-$(cat /root/f)\n")
        tab.until_shown("controlplane-42")


if __name__ == "__main__":
    unittest.main()
