#!/usr/bin/env python3
"""Loses, exports and imports the playground's saved work in Chromium, and updates the site under it."""
import json
import pathlib
import re
import sys
import tempfile
import time
import unittest

from playground_page import ROOT, PageTest, read_store

sys.path.append(str(ROOT / "tests" / "released"))
from browser_storage import dump, restore, samples

SAMPLE = ROOT / "tests" / "released" / "exported-work-1.json"
RECORD = ("labs", "quiz", "pastExams", "reviews", "examResult")


def contents(database):
    """Without the record, and without what an import changes: the owners, and how the events are divided."""
    works, notes, parts = (database["stores"][name] for name in ("works", "notes", "parts"))
    items = {key: [item for (own, _), part in parts if own == key for item in part] for key, _ in works}
    return ({key: {**head, "owner": ""} for key, head in works}, items,
            {name: note for name, note in notes if name not in RECORD})


class StorageTest(PageTest):
    def import_file(self, path):
        self.tab.until("document.querySelector('.p-saved-work input')")
        self.tab.run("document.querySelector('#message').replaceChildren();"
                     "document.querySelector('[data-notice=imported]')?.remove()")
        field = self.tab.call("Runtime.evaluate", expression="document.querySelector('.p-saved-work input')")
        self.tab.call("DOM.setFileInputFiles", files=[str(path)], objectId=field["result"]["objectId"])

    def import_text(self, text):
        """Returns what the page says."""
        path = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()), "work.json")
        path.write_text(text)
        self.import_file(path)
        said = "#message span, [data-notice=imported] span"
        self.tab.until(f"document.querySelector('{said}')")
        return self.tab.text(said)


class ExportAndImport(StorageTest):
    def test_released_work_comes_through_a_file_unchanged(self):
        database = samples()["playground-66c8a1b.json"]["database"]
        restore(self.server, self.tab, database)
        self.tab.visit()
        self.tab.until_text(".p-saved-work", "This browser may delete your work")
        exported = self.tab.exported()
        for text in (exported, SAMPLE.read_text()):
            self.tab.open("about:blank")
            self.tab.call("Storage.clearDataForOrigin", origin=self.server.origin, storageTypes="indexeddb")
            self.tab.visit()
            self.assertIn("Imported work.json", self.import_text(text))
            imported = dump(self.server, self.tab)
            self.assertEqual(contents(imported), contents(database))
            notes, before = dict(imported["stores"]["notes"]), dict(database["stores"]["notes"])
            self.assertEqual([review["result"] for review in notes["reviews"]], [before["examResult"]["json"]])
            self.assertEqual({lab: (past["best"], past["solved"]) for lab, past in notes["labs"].items()},
                             {"first": (90, True)})

    def test_a_bad_file_changes_nothing(self):
        sample = json.loads(SAMPLE.read_text())
        work, result = sample["works"][0], sample["notes"]["examResult"]["json"]
        many = [{**work, "head": {**work["head"], "key": str(number)}, "events": []} for number in range(201)]
        changes = {
            "newer playground": {"format": 3},
            "checksum is wrong": {"notes": {"examResult": {"json": result.replace("ada", "bob")}}},
            "the lab first is damaged": {"notes": {"labs": {"first": {"lastUsed": "x"}}}},
            "works[1].head is damaged": {"works": [work, {**work, "head": {**work["head"], "engine": "../x"}}]},
            "not in the order": {"works": [{**work, "events": [[2, "keys", "a"], [1, "keys", "b"]]}]},
            "notes.exam is damaged": {"notes": {"exam": {"tasks": []}}},
            "more than 200 saved clusters": {"works": many},
        }
        self.tab.visit()
        for problem, change in changes.items():
            self.assertIn(problem, self.import_text(json.dumps({**sample, **change})))
        self.assertIn("not a complete file", self.import_text(SAMPLE.read_text()[:-9]))
        self.assertIn("more than 64 MiB", self.import_text(" " * (2**26 + 1)))
        self.assertEqual(self.tab.run(read_store("works")) + self.tab.run(read_store("notes")), [])

    def test_text_stays_text_and_an_import_asks_only_about_work_that_has_diverged(self):
        tab, markup = self.tab, "<img src=x id=injected>"
        sample = json.loads(SAMPLE.read_text())
        lab = next(work for work in sample["works"] if work["head"]["key"] == "lab/first/1")
        lab["head"]["title"] = markup
        lab["events"].pop()
        sample["notes"]["examResult"]["html"] = markup
        sample["notes"]["labs"]["first"].update(best=10, hints=2, lastUsed=int(time.time()))
        tab.visit()
        self.import_text(SAMPLE.read_text())
        tab.run("confirm = (question) => (window.asked = question, window.agrees)")
        self.assertIn("0 clusters", self.import_text(json.dumps(sample)))
        self.assertIsNone(tab.run("window.asked"))
        lab["events"][-1][2] = "true\r"
        self.assertIn("0 clusters", self.import_text(json.dumps(sample)))
        self.assertEqual(tab.run("asked").split("\n")[1:], [markup])
        tab.run("window.agrees = true")
        self.assertIn("1 cluster", self.import_text(json.dumps(sample)))
        self.assertIn(markup, tab.text("#view"))
        self.assertIsNone(tab.run("document.querySelector('#injected')"))
        notes = dict(dump(self.server, tab)["stores"]["notes"])
        self.assertNotIn("<img", json.dumps(notes))
        self.assertEqual((notes["labs"]["first"]["best"], notes["labs"]["first"]["hints"]), (90, 2))


class OpenCluster(StorageTest):
    def test_work_survives_a_cleared_database_and_an_update_is_announced(self):
        tab = self.tab
        tab.visit("#cluster")
        tab.until_prompt()
        tab.until_saved()
        self.assertEqual(tab.text("[data-notice=persistence]"), "")
        tab.press("echo before-$((6 * 7)) > notes\n")
        tab.until_text("[data-notice=persistence]", "This browser may delete your work")
        tab.until_saved()
        tab.call("Storage.clearDataForOrigin", origin=self.server.origin, storageTypes="indexeddb")
        tab.until_text("[data-notice=cleared]", "saved again")
        tab.press("echo after >> notes; echo $(cat notes)\n")
        tab.until_shown("before-42 after")
        tab.until_saved()
        self.assertEqual(tab.text("#message"), "")

        tab.until("navigator.serviceWorker.controller")
        self.assertEqual(tab.text("[data-notice=update]"), "")
        old = re.search(r'name="engine" content="(\w+)"', (self.server.folder / "index.html").read_text()).group(1)
        for file in list(self.server.folder.iterdir()):
            if file.name in ("index.html", "service_worker.js"):
                file.write_text(file.read_text().replace(old, "0" * 12))
            file.rename(file.with_name(file.name.replace(old, "0" * 12)))
        tab.run("navigator.serviceWorker.ready.then((registration) => void registration.update())")
        tab.click_button("Reload")
        tab.until_text("[data-notice=version]", "has been updated")
        tab.until_shown("before-42 after")
        self.assertEqual(tab.text("#message"), "")
        tab.click_button("Start again with the new version")
        tab.until(f"{read_store('works')}.then((works) => works[0]?.engine === '{'0' * 12}')")
        tab.until_prompt()
        self.assertEqual(tab.text("[data-notice=version]"), "")

    def test_vi_writes_and_reads_files_where_it_was_started(self):
        tab = self.tab
        tab.visit("#cluster")
        tab.until_prompt()
        tab.press("ssh node-1\n")
        tab.until_prompt("#")
        tab.press("cd /tmp; echo a > f; echo b > g; vi f; echo $(cat f) / $(cat copy)\n")
        tab.until("document.querySelector('.cm-vim-panel')")
        tab.press(":r g\n:w\noc\x1b:w copy\n")
        tab.until_text(".cm-vim-panel", '"copy" 3L written')
        tab.until_saved()
        tab.visit("#cluster")
        tab.until("document.querySelector('.cm-vim-panel')")
        tab.press(":q\n")
        tab.until_text(".cm-vim-panel", "E37")
        tab.press(":q!\n")
        tab.until_shown("a b / a b c")


if __name__ == "__main__":
    unittest.main()
