"""Tests what a teacher takes along from a report: links, embedded stories and saved images, and that all its controls
work, also in a sandboxed frame. Screenshots go to the folder that SCREENSHOTS names."""
import functools
import http.server
import json
import os
import pathlib
import re
import shutil
import struct
import tempfile
import threading
import unittest
from xml.etree import ElementTree

from stage_page import Home, broken_shop, built_in_report, needs_browser

from browser import Browser, find_chromium
from report_controls import Report, click_every_control
import suite

SVG = "{http://www.w3.org/2000/svg}"
# Returns the texts that are not wholly within the window and within all boxes that clip them.
CUT_OFF = """(() => {
  const faults = [], texts = document.createTreeWalker(document.querySelector('.s-page'), NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    const range = new Range(), parent = texts.currentNode.parentElement;
    range.selectNode(texts.currentNode);
    const text = range.getBoundingClientRect();
    if (!text.width || !parent.checkVisibility({visibilityProperty: true})) continue;
    const boxes = [new DOMRect(0, 0, innerWidth, innerHeight)];
    for (let e = parent; e; e = e.parentElement)
      if (getComputedStyle(e).overflow !== 'visible') boxes.push(e.getBoundingClientRect());
    if (boxes.some((box) => Math.max(box.left - text.left, text.right - box.right, box.top - text.top, text.bottom - box.bottom) > 2))
      faults.push(texts.currentNode.data);
  }
  return faults;
})()"""


def without_spaces(text):
    return re.sub(r"\s", "", text)


class QuietHandler(http.server.SimpleHTTPRequestHandler):
    def log_message(self, *_):
        pass


@needs_browser
class Sharing(unittest.TestCase):
    def setUp(self):
        self.home = Home()
        self.addCleanup(self.home.close)

    def tearDown(self):
        for tab in self.home.tabs:
            self.assertEqual(tab.console, [])

    def report(self, scenario):
        return pathlib.Path(shutil.copy(built_in_report(scenario), self.home.folder)).as_uri()

    def site(self, body):
        """Serves the home with a page that has this body. Returns a browser that shows it, and the site's URL."""
        (self.home.folder / "index.html").write_text(
            '<!doctype html><meta name="viewport" content="width=device-width"><link rel="icon" href="data:,">' + body)
        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), functools.partial(QuietHandler, directory=self.home.folder))
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        browser = Browser(find_chromium(), 1366, 700, is_offline=False)
        self.home.tabs.append(browser)
        url = f"http://127.0.0.1:{server.server_port}/"
        browser.open(url)
        return browser, url

    def saved(self, tab, button):
        return Report(tab).download(f"[data-share={button}]", tempfile.mkdtemp(dir=self.home.folder))

    def test_every_control_works_in_a_file(self):
        for url in (self.report("deployment-rollout"), broken_shop(self.home)):
            clicked = {}
            self.assertEqual(click_every_control(self.home.tab(url), clicked=clicked), [])
            self.assertGreater(len(set(clicked.values())), 35, clicked)

    def test_every_control_works_in_a_sandboxed_frame(self):
        self.report("pod-creation")
        browser, _ = self.site('<iframe sandbox="allow-scripts allow-downloads" width="1300" height="660"></iframe>')
        browser.run("""(async () => {
            const url = URL.createObjectURL(await (await fetch('pod-creation.html')).blob());
            window.places = [];
            onmessage = ({data}) => {
              if (data.kubeloop === 'place') places.push(data.place);
              if (data.kubeloop === 'save') Object.assign(document.createElement('a'), {href: url, download: data.name}).click();
            };
            await new Promise((onload) => Object.assign(document.querySelector('iframe'), {onload, src: url + '#step-5'}));
        })()""")
        report = Report(browser, "iframe")
        self.assertIn("Step 5 of", report.text(".s-count"))
        report.click("[data-do=forward]")
        browser.wait("places.at(-1) === 'step-6'")
        self.assertEqual(click_every_control(browser, "iframe"), [])

    def test_the_url_names_the_step(self):
        tab = self.home.tab(self.report("node-failure"))
        for keys, place in ((["ArrowRight"] * 5, "step-5"), (["a", "Home", "PageDown", "PageDown"], "step-20/all")):
            for key in keys:
                tab.key(key)
            shown = tab.text(".s-caption")
            tab.wait(f"location.hash === '#{place}'")
            other = self.home.tab(tab.run("location.href"))
            self.assertEqual(other.text(".s-caption"), shown)
        # Another tab, and back with the browser's button.
        tab.click(".parts [data-tab=pods]")
        tab.run("history.back()")
        tab.wait("document.documentElement.dataset.tab === 'stage'")
        self.assertEqual(tab.text(".s-caption"), shown)
        # The step is written into the URL a little later, which must not undo a newer change of the URL.
        tab.run("""dispatchEvent(new KeyboardEvent('keydown', {key: 'ArrowRight'}));
                   for (const end = performance.now() + 300; performance.now() < end;);
                   location.hash = 'pods'""")
        tab.wait("document.documentElement.dataset.tab === 'pods'")
        for place in ("step-99999", "step-0", "embed/step-9-3", "%", "run-7/step-2", "step-2/follow/nothing", "line-0", "objects"):
            tab.run(f"new Promise((done) => {{ addEventListener('hashchange', done); location.hash = {place!r}; }})")
            self.assertTrue(tab.sentence, place)

    def embedding_code(self, scenario, steps=None):
        tab = self.home.tab(self.report(scenario))
        tab.click("[popovertarget=share]")
        for field, number in zip(("first", "last"), steps or ()):
            tab.run(f"document.querySelector('.s-range :{field}-child input').select()")
            tab.type(str(number))
        tab.click("[data-share=copy]")
        tab.run("document.querySelector('#share').appendChild(document.createElement('textarea')).focus()")
        tab.call("Input.dispatchKeyEvent", type="keyDown", commands=["paste"])
        return tab.run("document.activeElement.value")

    def test_an_article_shows_three_stories_whole_and_asks_no_other_origin(self):
        codes = [self.embedding_code("pod-creation", (7, 9)), self.embedding_code("deployment-rollout"),
                 self.embedding_code("node-failure")]
        self.assertIn('src="pod-creation.html#embed/step-7-9', codes[0])
        browser, url = self.site("".join(f"<p>A paragraph.</p>{code}" for code in codes))
        for width in (720, 390):
            browser.set_viewport(width, 800, width == 390)
            browser.open(url)
            self.assertEqual(browser.run("document.documentElement.scrollWidth"), width)
            for number in (1, 2, 3):
                story = Report(browser, f"iframe:nth-of-type({number})")
                self.assertEqual(story.run("[...document.querySelectorAll('a, select, input, .s-button')]"
                                           ".filter((e) => e.checkVisibility()).map((e) => e.dataset.do)"), ["play"])
                counts = []
                while story.text(".s-count") not in counts:
                    counts.append(story.text(".s-count"))
                    self.assertEqual(story.run(CUT_OFF), [], f"story {number}, {width} px, {counts[-1]}")
                    story.run("dispatchEvent(new KeyboardEvent('keydown', {key: 'ArrowRight'}))")
                self.assertTrue(len(counts) == 3 if number == 1 else len(counts) > 5, counts)
            if folder := os.environ.get("SCREENSHOTS"):
                pathlib.Path(folder).mkdir(exist_ok=True)
                browser.screenshot(f"{folder}/article-{width}.png", is_whole=True)
        self.assertEqual([asked for asked in browser.requests if not asked.startswith((url, "data:"))], [])
        self.assertEqual(len({asked for asked in browser.requests if asked.endswith(".html")}), 3)

    def test_an_embedded_range_plays_from_its_first_step_to_its_last(self):
        tab = self.home.tab(self.report("pod-creation") + "#embed/step-7-9")
        for _ in range(3):
            tab.key("+")
        tab.run("""window.shown = new Set(); const count = document.querySelector('.s-count');
                   new MutationObserver(() => shown.add(count.textContent.split(' ')[1])).observe(count, {subtree: true, characterData: true})""")
        # Play goes on from the step that is seen, and at the end of the range it starts again.
        for expected in (["8", "9"], ["7", "8", "9"]):
            tab.run("shown.clear()")
            tab.click("[data-do=play]")
            tab.wait("shown.has('9') && document.querySelector('[data-mode=paused]')")
            self.assertEqual(tab.run("[...shown]"), expected)
        self.assertEqual(tab.run("location.hash"), "#embed/step-7-9")

    @functools.cached_property
    def viewer(self):
        self.home.tabs.append(Browser(find_chromium()))
        return self.home.tabs[-1]

    def opened_words(self, file):
        """Opens an SVG file by itself, and returns its text without white space."""
        tree = ElementTree.parse(file)
        self.assertLessEqual({element.tag.removeprefix(SVG) for element in tree.iter()},
                             {"svg", "rect", "polygon", "path", "line", "circle", "text"})
        self.viewer.open(file.as_uri())
        self.assertEqual(self.viewer.run("""[...document.querySelectorAll('text')].filter((text) => {
            const inner = text.getBoundingClientRect(), outer = document.documentElement.getBoundingClientRect();
            return inner.left < outer.left || inner.right > outer.right || inner.bottom > outer.bottom;
        }).map((text) => text.textContent)"""), [])
        return without_spaces("".join(text.text or "" for text in tree.iter(SVG + "text")))

    def test_a_saved_step_has_all_text_of_the_picture(self):
        for scenario, step in (("pod-creation", 9), ("deployment-rollout", 4)):
            tab = self.home.tab(f"{self.report(scenario)}#step-{step}")
            before = tab.text(".s-page")
            names = tab.run("[...document.querySelectorAll('.s-view .s-name, .s-sentence')]"
                            ".filter((e) => e.checkVisibility({visibilityProperty: true})).map((e) => e.textContent)")
            tab.click("[popovertarget=share]")
            file = self.saved(tab, "svg")
            self.assertEqual(file.name, f"{scenario}-step-{step}.svg")
            words = self.opened_words(file)
            self.assertGreater(len(names), 3)
            for name in names:
                self.assertIn(without_spaces(name), words)
            picture = self.saved(tab, "png").read_bytes()
            self.assertEqual(struct.unpack(">4s8xII", picture[:4] + picture[8:24]), (b"\x89PNG", 1920, 1080))
            self.assertGreater(len(picture), 50_000)
            self.assertEqual(tab.text(".s-page"), before)

    def test_the_story_is_the_same_in_the_terminal_on_the_page_and_in_both_images(self):
        printed = self.home.kubeloop("run", "graceful-deletion", "--time", "virtual", "--report", "text",
                                     "--report", "html=run.html", "--report", "svg=run.svg")
        tab = self.home.tab((self.home.folder / "run.html").as_uri() + "#story")
        sentences = tab.run("[...document.querySelectorAll('.row .told > span')].map((e) => e.textContent)")
        self.assertTrue(4 < len(sentences) < 25 and "SIGKILL" in str(sentences), sentences)
        images = [self.opened_words(file) for file in (self.home.folder / "run.svg", self.saved(tab, "sequence"))]
        for sentence in sentences:
            # The terminal may say "it" for the subject.
            self.assertIn(without_spaces(sentence)[-25:], without_spaces(printed))
            for words in images:
                self.assertIn(without_spaces(sentence), words)

    def test_a_link_leads_to_a_late_line_of_a_long_raw_log(self):
        (self.home.folder / "s.yaml").write_text(json.dumps({
            "apiVersion": "kubeloop.dev/v1", "kind": "Scenario", "metadata": {"name": "s"},
            "spec": {"steps": [{"apply": {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": f"c{number}"}}}
                               for number in range(300)]}}))
        tab = self.home.tab(self.home.recording("s.yaml") + "#line-500")
        tab.wait_for("#line-500.is-chosen")
        self.assertTrue(tab.run("document.querySelector('[data-share=sequence]').disabled"))
        self.assertEqual(tab.text("#story .more"), "500 earlier rows")
        tab.click("#story .more")
        tab.wait_for("#line-1")
        self.assertRegex(tab.text("#story .more"), r"^\d+ later rows$")

    def test_users_text_stays_text(self):
        text = '</text><script>alert("x")</script><image href="y"/> & ]]>'
        pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"},
               "spec": {"containers": [{"name": "web", "image": "nginx:1.27"}]}}
        (self.home.folder / "s.yaml").write_text(json.dumps({
            "apiVersion": "kubeloop.dev/v1", "kind": "Scenario", "metadata": {"name": "s", "description": text + "\x01\ufffe"},
            "spec": {"question": text + "\x01\ufffe", "answer": text, "steps": [{"apply": pod}]}}))
        self.home.kubeloop("run", "s.yaml", "--time", "virtual", "--report", 'html=a"<b.html', "--report", "svg=s.svg")
        tab = self.home.tab((self.home.folder / 'a"<b.html').as_uri())
        tab.click("[popovertarget=share]")
        frame = ElementTree.fromstring(tab.run("document.querySelector('#share textarea').value"))
        self.assertEqual(frame.get("src"), "a%22%3Cb.html#embed")
        files = [self.home.folder / "s.svg", self.saved(tab, "svg")]
        tab.click(".parts [data-tab=story]")
        for file in (*files, self.saved(tab, "sequence")):
            self.assertIn(without_spaces(text), self.opened_words(file), file)

    def test_a_deleted_object_keeps_its_history(self):
        tab = self.home.tab(self.report("graceful-deletion") + "#objects")
        tab.click(".s-find")
        tab.type("pods/default/stubborn")
        tab.click(".s-links button")
        history = tab.text(".s-details")
        self.assertRegex(history, r"(?s)stubborn does not exist.*deletionTimestamp.*nodeName")
        self.assertNotIn("lastTransitionTime", history)


if __name__ == "__main__":
    suite.main()
