#!/usr/bin/env python3
"""Types into the playground's editor and into the real Vim, and compares the files. The page has no engine: this file
runs the editor's commands with bash, as `vi` does (libs/os/terminal/edit_message.hpp)."""
import json
import os
import pathlib
import re
import subprocess
import tempfile
import types
import unittest

from playground_page import ROOT, Tab, find_chromium

HERE = pathlib.Path(__file__).resolve().parent
FILES = {"other.yaml": "a: 1\n  b: 2\n", "f.yaml": """apiVersion: v1
metadata:
  name: web
  labels: {app: web, tier: Web}

spec:
  containers:
  - name: web
    image: nginx:1.27
    args: ["-c", "sleep 10"]
\tports:\t
    - containerPort: 80
"""}
KEYS = {"Esc": "\x1b", "CR": "\r", "Tab": "\t", "BS": "\b", "lt": "<", "Left": "\ue000", "Right": "\ue001",
        "Up": "\ue002", "Down": "\ue003", "Home": "\ue004", "End": "\ue005", "Del": "\ue006"}
NOTATION = re.compile(f"<(C-[a-z]|{'|'.join(KEYS)})>")
STAYED_OPEN = 7  # an exit code
PAGE = """<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,"><div id="message"></div>
<div class="p-editor"></div><script src="editor.js"></script>"""


def files_in(directory):
    return {path.name: path.read_bytes().decode() for path in directory.iterdir()}


def real_vim(directory, keys):
    """Returns whether Vim stays open."""
    text = NOTATION.sub(r"\\\g<0>", re.sub(r'["\\]', r"\\\g<0>", f"{keys}<Esc>:cquit {STAYED_OPEN}<CR>"))
    command = ["vim", "-u", str(HERE / "real.vimrc"), "--noplugin", "--not-a-term", "-c",
               f'call feedkeys("{text}", "t")', "f.yaml"]
    # Vim ends at once if its input does.
    with subprocess.Popen(command, cwd=directory, env={**os.environ, "HOME": str(directory), "SHELL": "/bin/bash"},
                          stdin=subprocess.PIPE, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as vim:
        return vim.wait(60) == STAYED_OPEN


@unittest.skipUnless(find_chromium(), "there is no Chromium (install chromium-headless-shell)")
class Editor(unittest.TestCase):
    tab: Tab

    @classmethod
    def setUpClass(cls):
        site = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        (site / "index.html").write_text(PAGE)
        subprocess.run([ROOT / "features/playground/node_modules/esbuild/bin/esbuild", HERE / "editor_page.mjs", "--bundle",
                        "--log-level=warning", f"--outfile={site}/editor.js"], check=True)
        cls.tab = Tab(types.SimpleNamespace(url=site.as_uri() + "/"))
        cls.addClassCleanup(cls.tab.close)
        cls.tab.visit("index.html")

    def tearDown(self):
        self.assertEqual(self.tab.console, [])

    def new_directory(self, files=None):
        directory = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        for name, text in (files or FILES).items():
            (directory / name).write_bytes(text.encode())
        return directory

    def request(self, program="vi"):
        return {"program": program, "name": str(self.directory / "f.yaml"), "text": files_in(self.directory)["f.yaml"]}

    def call(self, function, *arguments):
        return self.tab.run(f"editor.{function}(...{json.dumps(arguments)})")

    def serve(self, news):
        """Runs the editor's commands until it waits for a key."""
        while news["sent"]:
            [text] = news["sent"]
            self.assertEqual(text[:2], "\0!")
            ended = subprocess.run(["bash", "-c", "exec </dev/null 2>&1\n" + text[2:]], cwd=self.directory, text=True,
                                   env={**os.environ, "HOME": str(self.directory)}, capture_output=True, check=False)
            news = self.call("answer", self.request(f"vi\n{ended.returncode}\n{ended.stdout}"))
        return news

    def open(self, files=None, draft=None, **request):
        self.directory = self.new_directory(files)
        return self.serve(self.call("open", {**self.request(), **request}, draft))

    def press(self, keys):
        typed = NOTATION.sub(lambda found: KEYS.get(found[1]) or chr(ord(found[1][2]) - 96), keys)
        return self.serve(self.call("press", typed))

    def test_sequences_leave_the_same_files_as_in_vim_or_are_refused(self):
        lines = [line for line in (HERE / "vim_sequences.txt").read_text().splitlines() if line and line[0] != "#"]
        self.assertGreater(len(lines), 60)
        for keys in lines:
            with self.subTest(keys):
                self.open()
                news = self.press(keys.removeprefix("refused "))
                if keys.startswith("refused "):
                    self.assertRegex(news["message"], r"not simulated|^E\d+: |unchanged")
                    self.assertEqual((files_in(self.directory), news.get("draft")), (FILES, None))
                    continue
                judged = self.new_directory()
                self.assertEqual(news["isOpen"], real_vim(judged, keys))
                self.assertEqual(files_in(self.directory), files_in(judged))
                self.assertNotIn("result", news)

    def test_a_restored_draft_is_an_unsaved_change(self):
        self.open(draft="unsaved\n")
        self.assertRegex(self.press(":q<CR>")["message"], "^E37: No write since last change")
        self.assertFalse(self.press(":x<CR>")["isOpen"])
        self.assertEqual(files_in(self.directory)["f.yaml"], "unsaved\n")

    def test_vimrc_counts_and_says_what_is_not_simulated(self):
        news = self.open({"f.yaml": "a\r\nb\r\n", ".vimrc": '" mine\nset cuc sw=3\n'})
        self.assertEqual(news["message"], "~/.vimrc: kubeloop: :set cuc is not simulated")
        self.press(">>:wq<CR>")
        self.assertEqual(files_in(self.directory)["f.yaml"], "   a\r\nb\r\n")

    def test_without_a_shell_other_files_are_refused_and_the_text_is_saved_at_the_end(self):
        self.open({"f.yaml": "a\n"}, name="f.yaml")
        self.assertIn("cannot reach other files", self.press("Ab<Esc>:w copy.yaml<CR>")["message"])
        self.assertEqual(self.press(":w<CR>Ac<Esc>:q!<CR>")["result"], "ab\n")

    def test_a_file_too_long_for_a_command_is_saved_at_the_end(self):
        self.open({"f.yaml": "a\n" * 150000})
        self.assertIn("at most 256 KiB", self.press(":w copy.yaml<CR>")["message"])
        self.assertTrue(self.press("rb:wq<CR>")["result"] == "b\n" + "a\n" * 149999)

    def test_the_request_of_another_terminal_waits_its_turn(self):
        self.open()
        written = self.call("press", ":w\r")
        self.assertEqual(self.call("answer", {"program": "vi", "name": "/other", "text": ""})["sent"], ["\0!:"])
        self.assertIn("12L written", self.serve(written)["message"])

    def test_a_macro_that_calls_itself_ends(self):
        self.open({"f.yaml": "a\n"})
        self.assertIn("at most a million keys", self.press("qqqqq@qq@q")["message"])
        self.assertIn("longer than 4 MiB", self.press("yy99999pggyG99p")["message"])

    def test_real_keys_the_mouse_pasting_and_the_checkbox(self):
        tab = self.tab
        self.open({"f.yaml": "a\nb\nc\n"})
        tab.press(":set ai\n")
        tab.click(".cm-line:nth-child(2)")
        tab.press("o  x")
        tab.paste("<b>\r\n\ty")
        tab.type("é")
        tab.press("\x1b")
        tab.click("input[name=vim]")
        tab.press("u")
        tab.click("input[name=vim]")
        tab.press("ggdd")
        self.serve(self.call("news"))
        self.assertEqual(tab.text(".cm-line"), "b")
        tab.control("s")
        self.assertEqual(self.call("news")["result"], "b\n  x<b>\n\tyué\nc\n")


if __name__ == "__main__":
    unittest.main()
