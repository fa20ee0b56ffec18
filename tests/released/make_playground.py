#!/usr/bin/env python3
"""Uses a built playground in Chromium as a learner does, and writes what it has stored to playground-COMMIT.json."""
import argparse
import contextlib
import json
import pathlib
import re
import sys
import tarfile
import time

import browser_storage
from course import REPAIR_SERVICE

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent / "playground"))
import playground_page  # noqa: E402

EDITOR = "document.activeElement.closest('.cm-editor')"


def add_course(server):
    with tarfile.open(HERE / "bb23e3f.tar.gz") as archive:
        (server.folder / "course.zip").write_bytes(archive.extractfile("./course.zip").read())
    (server.folder / "labs.json").write_text('{"archives": ["course.zip"]}')


def edit_new_file(tab, name, text):
    """Leaves the editor open."""
    tab.until_prompt()
    tab.press(f"echo old > {name}; vi {name}\n")
    tab.until(f"{EDITOR} && document.querySelector('.cm-vim-panel')")
    tab.press(f":%s/old/{text}/\n")
    tab.until_text(".cm-content", text)


def work_in_cluster(tab):
    """Applies the page's example, edits one file, and leaves a second one in the editor."""
    tab.visit("#cluster=paste")
    tab.until(EDITOR)
    tab.control("s")
    tab.until_shown("deployment.apps/shop created")
    edit_new_file(tab, "notes", "edited")
    tab.press(":wq\n")
    tab.until("!document.querySelector('.cm-editor')")
    edit_new_file(tab, "draft", "unsaved")
    tab.until_saved()


def repair_service(tab):
    tab.run_script(REPAIR_SERVICE)
    tab.until_shown("ended:0")
    tab.until_saved()


def solve_lab(tab):
    """Takes one hint. Returns the result."""
    tab.visit("#lab=first&seed=1")
    tab.until_prompt()
    tab.do("hint")
    tab.until_text(".p-side", "Hint 1")
    repair_service(tab)
    tab.do("skip", 60000)
    tab.until_text(".p-score", "Solved")
    tab.click("input[name=learner]")
    tab.press("ada")
    result = tab.downloaded("result")
    tab.until_saved()
    return json.loads(result)


def begin_exam(tab):
    """Solves and flags the first task of a full exam."""
    tab.visit("#exam")
    tab.until("document.querySelector('input[name=seed]')")
    for name, value in (("track", "course"), ("length", "full"), ("seed", "1")):
        tab.run(f"document.querySelector('#view [name={name}]').value = '{value}'")
    tab.do("start")
    tab.until_prompt()
    repair_service(tab)
    tab.do("flag")
    tab.until_saved()


def finish_exam(tab):
    tab.visit("#exam=finish")
    tab.do("finish")
    tab.until("document.querySelector('[data-do=download]')")


def begin_mock_exam(tab, track, answers):
    tab.run(f"location.hash = '#mock={track}'")
    tab.do("start")
    for page in range(answers):
        tab.until_text("h1", f"question {page + 1} of 60")
        tab.click("input[value=a]")
        tab.do("page", page + 1)
    tab.until(f"{playground_page.read_store('notes')}.then((all) => all.some((one) => one?.exam?.page === {answers}))")


def finish_mock_exam(tab):
    tab.visit("#mock")
    tab.do("page", 60)
    tab.do("finish")
    tab.until("document.querySelector('[data-do=download]')")


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("site", type=pathlib.Path, help="the release's dist/playground")
    playground_page.SITE = parser.parse_args().site
    with contextlib.closing(playground_page.Server()) as server, contextlib.closing(playground_page.Tab(server)) as tab:
        add_course(server)
        work_in_cluster(tab)
        lab_result = solve_lab(tab)
        begin_mock_exam(tab, "kcna", 5)
        finish_mock_exam(tab)
        begin_mock_exam(tab, "kcsa", 2)
        begin_exam(tab)
        finish_exam(tab)
        begin_exam(tab)
        tab.visit()
        sample = {"madeAt": int(time.time()), "labResult": lab_result, "exported": json.loads(tab.exported()),
                  "database": browser_storage.dump(server, tab)}
    commit = re.search(r"\(commit (.+)\)", lab_result["release"])[1]
    path = HERE / f"playground-{commit}.json"
    if path.exists():
        parser.error(f"{path} exists, and a sample is never made again")
    path.write_text(json.dumps(sample) + "\n")
    print(path)


if __name__ == "__main__":
    main()
