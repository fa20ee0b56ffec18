#!/usr/bin/env python3
"""Tests the HTML page of a run: opens it in a headless Chromium without a network and uses it as a person does.

usage: html_page.py PAGE SCREENSHOT_FOLDER      the page of pod-creation, used in every way
       html_page.py PAGE                        a page of several runs, each opened at every window size
exit 0: no problems, 1: problems, which are printed, 77: no Chromium was found
"""
import pathlib
import sys

from browser import Browser, BrowserError, find_chromium

SIZES = {"wide": (1280, 900), "phone": (390, 844)}


class Check:
    def __init__(self):
        self.failures = []

    def that(self, is_true, text):
        if not is_true:
            self.failures.append(text)

    def quiet(self, browser, page):
        self.that(not browser.console, f"the console says {browser.console[:3]}")
        self.that(not browser.failures, f"requests failed: {browser.failures}")
        strangers = [url for url in browser.requests if not url.startswith(page)]
        self.that(not strangers, f"the page asked for {strangers}")

    def fits(self, browser, what):
        over = browser.run("document.documentElement.scrollWidth - document.documentElement.clientWidth")
        self.that(over <= 0, f"{what}: {over} pixels wider than the window")


LINES = "[...document.querySelectorAll('.rows .row')]"


def check_story(browser, check):
    """The story has sentences, and each write leads to its line in the raw log."""
    told = browser.run(f"{LINES}.map((row) => row.querySelector('.words').textContent)")
    check.that(not any("node-ipam" in text or "rev " in text for text in told), f"the story has raw lines: {told}")
    browser.click("#" + browser.run(f"{LINES}.find((row) => row.textContent.includes('binds')).id"))
    browser.wait("document.querySelector('.inspector .s-diff')?.textContent.includes('nodeName: big-1')")
    cause = browser.run("document.querySelector('.inspector .line-link').textContent")
    check.that("stores the pod web" in cause, f"the cause of the binding is {cause}")
    browser.click(".inspector section:last-child .line-link")
    browser.wait("document.querySelector('[name=raw][aria-pressed=true]') && document.querySelector('.row.is-chosen .rev')")
    check.that(browser.run(f"{LINES}.length") > len(told), "the raw log is not longer than the story")
    browser.key("Escape")


def use_page(browser, page, check):
    """Uses the page with the mouse and the keyboard, and checks what it shows."""
    browser.open(page)
    browser.click(".parts [data-tab=story]")
    browser.wait("document.querySelector('#story.is-shown')")
    check_story(browser, check)
    count = browser.run(f"{LINES}.length")
    check.that(count > 10, f"only {count} lines in the story")
    check.that(browser.run("document.querySelector('h1').textContent") == "pod-creation", "no title")
    bind = browser.run(f"{LINES}.find((row) => row.textContent.includes('bind')).id")
    check.that(not browser.run("document.querySelectorAll('.lanes, .lane-head').length"), "the raw log has lanes")
    browser.click(f"#{bind} .hit")
    browser.wait("document.querySelector('.inspector.is-open .s-diff')")
    shown = browser.run("document.querySelector('.inspector').textContent")
    check.that("spec.nodeName = big-1" in shown, f"the binding's diff is not shown: {shown[:300]}")
    check.that("decides" in shown, "the binding does not name its cause")
    check.that(browser.run("document.querySelectorAll('.row.is-before').length") >= 2, "no causes are marked")
    check.that(browser.run("document.querySelectorAll('.row.is-after').length") >= 2, "no effects are marked")
    browser.wait(f"location.hash === '#{bind}'")
    browser.key("j")
    browser.wait(f"location.hash === '#line-{int(bind.split('-')[1]) + 1}'")
    browser.key("k")
    browser.key("h")
    chosen = browser.run("document.querySelector('.row.is-chosen').textContent")
    check.that("decides" in chosen, f"h does not lead to the cause but to {chosen}")
    check.that(browser.run("document.activeElement.classList.contains('hit')"), "the focus does not follow the keys")
    browser.key("Escape")
    check.that(not browser.run("document.querySelector('.inspector').classList.contains('is-open')"), "Esc changes nothing")
    check_filters(browser, check, count)
    check_objects(browser, check)
    check_links(browser, check)


def check_filters(browser, check, count):
    browser.key("/")
    browser.type("nodeName")
    browser.wait(f"{LINES}.length < {count}")
    left = browser.run(f"{LINES}.map((row) => row.textContent)")
    check.that(left and all("nodeName" in text for text in left), f"the search shows {left}")
    browser.click(".filter button")
    browser.wait(f"{LINES}.length === {count}")
    browser.run("(() => { const actor = document.querySelector('[name=actor]'); actor.value = 'scheduler';"
                "actor.dispatchEvent(new Event('input', {bubbles: true})); })()")
    browser.wait(f"{LINES}.length < {count}")
    actors = browser.run(f"[...new Set({LINES}.map((row) => row.querySelector('.who').textContent))]")
    check.that(actors == ["scheduler"], f"the filter shows {actors}")
    browser.click(".filter button")
    browser.wait(f"{LINES}.length === {count}")


def check_links(browser, check):
    """The ends of the URL that the manual shows."""
    chosen = "document.querySelector('#story.is-shown .is-chosen')?.id"
    for place, shown in {
        "sentence-4": f"{chosen} === 'sentence-4'",
        "line-8": f"{chosen} === 'line-8'",
        "story": "document.querySelector('#story.is-shown .told') && !document.querySelector('.inspector.is-open')",
        "log": "document.querySelector('#story.is-shown .step-row')",
        "step-5": "document.documentElement.dataset.tab === 'stage' && document.querySelector('.s-slider').value === '5'",
    }.items():
        browser.run(f"location.hash = '#{place}'")
        browser.wait(shown)
    browser.click(".parts [data-tab=steps]")
    browser.click(".steps tbody tr:nth-child(2) .what")
    browser.wait("location.hash === '#scenario-step-2' && document.querySelector('#story.is-shown')")
    top = browser.run("document.querySelectorAll('.step-row')[1].getBoundingClientRect().top")
    check.that(0 < top < browser.run("innerHeight"), f"the second step is at {top} pixels")


def check_objects(browser, check):
    browser.click(".parts [data-tab=pods]")
    browser.wait("document.querySelector('#pods.is-shown')")
    check.that(browser.run("document.querySelectorAll('.pods .phase').length") >= 4, "the pod has no phases")
    browser.click(".pods .pod-name")
    browser.wait("document.querySelectorAll('.s-details .s-diff').length >= 3")
    history = browser.run("document.querySelector('.s-details').innerText")
    check.that(history.index("phase: Running") < history.index("nodeName: big-1"), f"the pod's history is {history}")


OVERFLOWING = f"{LINES}.some((row) => row.querySelector('.words').offsetHeight > row.offsetHeight)"
ALIGNED = """[...document.querySelectorAll('.lane-head')].every((head, lane) => {
    const [a, b] = [head, document.querySelectorAll('.life')[lane]].map((e) => e.getBoundingClientRect());
    return Math.abs(a.left + a.right - b.left - b.right) < 3;
})"""


def open_all_runs(browser, page, check):
    """Opens each run at every window size. The page must have no errors and fit into the window, also with a line
    selected."""
    browser.open(page)
    runs = browser.run("document.querySelectorAll('article.run').length")
    check.that(runs > 1, "this is not a page of several runs")
    for size, (width, height) in SIZES.items():
        for number in range(1, runs + 1):
            browser.set_viewport(width, height, number % 2 == 0)
            browser.run(f"location.hash = '#run-{number}/log'")
            browser.wait(f"!document.querySelector('article[data-run=\"{number - 1}\"]').hidden && {LINES}.length > 10")
            name = browser.run("document.querySelector('article:not([hidden]) h1').textContent") + ", " + size
            check.fits(browser, name)
            for tab in ("stage", "steps", "pods"):
                browser.run(f"location.hash = '#run-{number}/{tab}'")
                browser.wait(f"document.documentElement.dataset.tab === '{tab}'")
                check.fits(browser, f"{name}, {tab}")
            browser.run(f"location.hash = '#run-{number}/story'")
            browser.wait("document.querySelector('#story.is-shown')")
            lanes = browser.run("document.querySelectorAll('.lane-head').length")
            check.that(2 <= lanes <= 20, f"{name}: {lanes} lanes")
            check.that(browser.run(ALIGNED), f"{name}: the lanes are not below their heads")
            check.that(not browser.run(OVERFLOWING), f"{name}: a sentence is higher than its row")
            browser.run(f"{LINES}[0].querySelector('.hit').click()")
            browser.wait("document.querySelector('.inspector.is-open')")
            check.fits(browser, name + ", a line chosen")
            check.quiet(browser, page)


def take_screenshots(browser, page, folder, check):
    """Takes screenshots at both window sizes, with the light and the dark theme."""
    folder.mkdir(parents=True, exist_ok=True)
    for size, (width, height) in SIZES.items():
        for theme in ("light", "dark"):
            browser.set_viewport(width, height, theme == "dark")
            browser.open(page)
            browser.run("location.hash = '#story'")
            browser.wait("document.querySelector('#story.is-shown')")
            check.fits(browser, f"{size}, {theme}")
            browser.screenshot(folder / f"{size}-{theme}.png", is_whole=True)
            browser.click("#sentence-9 .hit")
            browser.wait("document.querySelector('.inspector.is-open')")
            check.fits(browser, f"{size}, {theme}, a line chosen")
            browser.screenshot(folder / f"{size}-{theme}-line.png")


def main():
    page = pathlib.Path(sys.argv[1]).resolve().as_uri()
    path = find_chromium()
    if not path:
        print("no Chromium was found: set KUBELOOP_CHROMIUM, or install chromium-headless-shell")
        return 77
    check = Check()
    browser = Browser(path)
    try:
        if len(sys.argv) > 2:
            use_page(browser, page, check)
            take_screenshots(browser, page, pathlib.Path(sys.argv[2]), check)
        else:
            open_all_runs(browser, page, check)
        check.quiet(browser, page)
    except BrowserError as error:
        check.that(False, str(error))
    finally:
        browser.close()
    for failure in check.failures:
        print(failure)
    return 1 if check.failures else 0


if __name__ == "__main__":
    sys.exit(main())
