"""What the tests and the benchmark of the playground share: a plain file server, and a tab with the page."""
import contextlib
import functools
import http.server
import json
import os
import pathlib
import shutil
import sys
import tempfile
import threading
import time
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests" / "e2e"))
from browser import Browser, BrowserError, find_chromium  # noqa: E402

KUBELOOP = os.environ.get("KUBELOOP", str(ROOT / "build" / "bin" / "kubeloop"))
SITE = ROOT / "dist" / "playground"
PATIENCE = 60  # seconds
KEYS = {"\n": ("Enter", 13), "\t": ("Tab", 9), "\x1b": ("Escape", 27)}
SCREEN = ("[...document.querySelectorAll('[data-current] .xterm-rows > div')]"
          ".map((row) => row.textContent.replaceAll('\\xa0', ' '))")


class Server:
    """Serves a copy of the site below a path, without any special header.

    `asked` has the paths of all requests, and `sent` the sizes of the files that it has sent. While the event
    `sends_engine` is cleared, a request for the engine waits.
    """

    def __init__(self):
        self.home = tempfile.TemporaryDirectory()
        self.folder = pathlib.Path(self.home.name) / "class" / "k8s"
        shutil.copytree(SITE, self.folder)
        asked = self.asked = []
        sent = self.sent = []
        sends_engine = self.sends_engine = threading.Event()
        sends_engine.set()

        class Handler(http.server.SimpleHTTPRequestHandler):
            def copyfile(self, source, outputfile):
                if "/engine-" in self.path:
                    sends_engine.wait()
                content = source.read()
                sent.append(len(content))
                with contextlib.suppress(ConnectionError):  # the tab has gone elsewhere
                    outputfile.write(content)

            def log_message(self, *_):
                asked.append(getattr(self, "path", ""))

        self.server = http.server.ThreadingHTTPServer(("127.0.0.1", 0),
                                                      functools.partial(Handler, directory=self.home.name))
        self.origin = f"http://127.0.0.1:{self.server.server_port}"
        self.url = self.origin + "/class/k8s/"
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def stop(self):
        self.server.shutdown()
        self.server.server_close()

    def close(self):
        self.stop()
        self.home.cleanup()


class Tab(Browser):
    def __init__(self, server, width=1366, height=768, is_dark=False):
        super().__init__(find_chromium(), width, height, is_dark, is_offline=False)
        self.url = server.url
        self.call("Page.addScriptToEvaluateOnNewDocument", source="confirm = () => true")

    def visit(self, link=""):
        """Loads the page anew, as a new tab would."""
        self.open("about:blank")
        self.open(self.url + link)

    def until(self, condition, seconds=PATIENCE):
        """Unlike wait(), it outlasts a reload, and says what the page shows."""
        end = time.monotonic() + seconds
        while time.monotonic() < end:
            try:
                if self.run(f"Promise.resolve({condition}).then(Boolean)"):
                    return
            except BrowserError as error:
                if "context" not in str(error) and "navigated" not in str(error):
                    raise
            time.sleep(0.03)
        raise AssertionError(f"never true: {condition}\n{self.text('body')}\n{self.console}")

    def text(self, selector):
        return self.run(f"document.querySelector({json.dumps(selector)})?.innerText ?? ''")

    def until_text(self, selector, text, seconds=PATIENCE):
        self.until(f"document.querySelector({json.dumps(selector)})?.innerText.includes({json.dumps(text)})", seconds)

    def screen(self):
        return "\n".join(row.rstrip() for row in self.run(SCREEN)).rstrip()

    def until_shown(self, text, seconds=PATIENCE):
        self.until(f"{SCREEN}.join('\\n').includes({json.dumps(text)})", seconds)

    def until_prompt(self, prompt="learner$"):
        self.until(f"document.querySelector('.p-waiting')?.hidden && "
                   f"{SCREEN}.join('\\n').trimEnd().endsWith({json.dumps(prompt)})")

    def press(self, text):
        """Types key by key."""
        for character in text:
            key, code = KEYS.get(character, (character, ord(character.upper()) if character.isalnum() else 0))
            typed = {"\n": "\r", "\t": "", "\x1b": ""}.get(character, character)
            self.call("Input.dispatchKeyEvent", type="keyDown", key=key, text=typed, windowsVirtualKeyCode=code)
            self.call("Input.dispatchKeyEvent", type="keyUp", key=key, windowsVirtualKeyCode=code)

    def paste(self, text):
        self.run(f"""(() => {{
          const clipboardData = new DataTransfer();
          clipboardData.setData('text/plain', {json.dumps(text)});
          document.activeElement.dispatchEvent(new ClipboardEvent('paste', {{clipboardData, bubbles: true}}));
        }})()""")

    def special_key(self, key, code, is_shifted=False):
        for kind in ("rawKeyDown", "keyUp"):
            self.call("Input.dispatchKeyEvent", type=kind, key=key, modifiers=8 * is_shifted, windowsVirtualKeyCode=code)

    def control(self, letter):
        for kind in ("rawKeyDown", "keyUp"):
            self.call("Input.dispatchKeyEvent", type=kind, key=letter, modifiers=2,
                      windowsVirtualKeyCode=ord(letter.upper()))

    def do(self, action, argument=None):
        selector = f"[data-do={action}]" + (f"[data-with='{argument}']" if argument is not None else "")
        # The first grade adds the list of checks, which moves the buttons below it.
        self.until(f"document.querySelector({json.dumps(selector)}) && !document.querySelector('.p-score b:empty')")
        self.click(selector)

    def until_saved(self):
        """Waits for a save that began after this call."""
        self.until(f"{read_store('works')}.then((all) => all.some((work) => work.savedAt > {time.time() * 1000}))")

    def downloaded(self, action):
        """Clicks the button, and returns the text of the file."""
        with tempfile.TemporaryDirectory() as folder:
            self.call("Page.setDownloadBehavior", behavior="allow", downloadPath=folder)
            self.do(action)
            end = time.monotonic() + 60
            while not (files := [one for one in pathlib.Path(folder).iterdir() if one.suffix in (".json", ".txt")]):
                assert time.monotonic() < end, self.text("#message")
                time.sleep(0.05)
            return files[0].read_text()

    def click_button(self, text):
        button = f"[...document.querySelectorAll('button')].find((button) => button.innerText === {json.dumps(text)})"
        self.until(button)
        self.run(f"{button}.click()")

    def exported(self):
        self.run("window.create ??= URL.createObjectURL; window.blob = null;"
                 "URL.createObjectURL = (given) => (given.type === 'text/html' || (blob = given), create(given))")
        self.click_button("Export all work")
        self.until("blob")
        return self.run("blob.text()")

    def reveal_solution(self):
        self.until_prompt()
        self.do("solution")
        self.until("document.querySelector('section[data-key=solution] pre')")
        return self.run("document.querySelector('section[data-key=solution] pre').textContent")

    def run_script(self, script):
        self.paste(f"cat > ~/script <<'END-OF-IT'\n{script}\nEND-OF-IT\nbash ~/script < /dev/null; echo ended:$?\n")

    def solve(self, lab):
        """Returns the points before and after the lab's own solution, and the most."""
        def points():
            words = self.text(".p-side").split("Checks: ")[1].split()
            return float(words[0]), float(words[2])
        self.visit(f"#lab={lab}&seed=1")
        self.until_prompt()
        self.until_text(".p-side", "Checks: ")
        before, most = points()
        self.run_script(self.reveal_solution())
        for _ in range(15):
            clock = self.text(".p-clock b")
            self.do("skip", 60000)
            self.until(f"parseInt(document.querySelector('.p-clock b').innerText) > parseInt('{clock}')")
            if points()[0] == most and "ended:0" in self.screen():
                break
        return before, points()[0], most


def read_store(name):
    """A script that gives a promise of all values in that store."""
    return f"""new Promise((done) => {{
      const opening = indexedDB.open('kubeloop /class/k8s/');
      opening.onsuccess = () => {{
        const reading = opening.result.transaction('{name}').objectStore('{name}').getAll();
        reading.onsuccess = () => (opening.result.close(), done(reading.result));
      }};
    }})"""


@unittest.skipUnless(find_chromium(), "there is no Chromium (install chromium-headless-shell)")
class PageTest(unittest.TestCase):
    """Each test has a browser of its own, and must cause no console error and no request to another origin."""

    def setUp(self):
        self.server = Server()
        self.addCleanup(self.server.close)
        self.tab = Tab(self.server)
        self.addCleanup(self.tab.close)

    def tearDown(self):
        self.tab.run("1")
        self.assertEqual(self.tab.console, [])
        own = (self.server.url, "blob:" + self.server.origin, "data:", "about:")
        self.assertEqual([url for url in self.tab.requests if not url.startswith(own)], [])
