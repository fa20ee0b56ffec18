"""What the tests and the benchmark of the stage share: a home with clusters, the server of the page, and a tab."""
import atexit
import functools
import itertools
import json
import os
import pathlib
import signal
import subprocess
import sys
import tempfile
import time
import unittest
import urllib.error
import urllib.request

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT / "tests" / "e2e"), str(ROOT / "tests" / "tools")]
from browser import Browser, find_chromium  # noqa: E402
from ports import free_port  # noqa: E402

KUBELOOP = os.environ.get("KUBELOOP", str(ROOT / "build" / "bin" / "kubeloop"))
SIZES = [(1280, 720), (1920, 1080)]
BUILT_IN_KINDS = ("apiservices/", "clusterroles/", "clusterrolebindings/", "flowschemas/", "prioritylevelconfigurations/")
needs_browser = unittest.skipUnless(find_chromium(), "there is no Chromium (install chromium-headless-shell)")

# Returns what is wrong with the layout. The lists that scroll are meant to hide something.
LAYOUT_FAULTS = """(() => {
  const faults = [], root = document.documentElement;
  const name = (e) => e.className + ' "' + e.textContent.slice(0, 40) + '"';
  const all = (selector) => [...document.querySelectorAll(selector)];
  if (root.scrollWidth > innerWidth || root.scrollHeight > innerHeight) faults.push('the page scrolls');
  for (const e of all('.s-view, .s-pod, .s-thing, .s-node, .s-hub, .s-gate, .s-terminal, .s-details, .s-controls')) {
    if (e.scrollWidth > e.clientWidth + 1) faults.push('too wide: ' + name(e));
  }
  for (const e of all('.s-scene, .s-hub > *, .s-node > *, .s-pod > *, .s-caption > *')) {
    const inner = e.getBoundingClientRect(), outer = e.parentElement.getBoundingClientRect();
    if (inner.height && (inner.top < outer.top - 1 || inner.bottom > outer.bottom + 1)) faults.push('sticks out: ' + name(e));
  }
  const boxes = all('.s-cast > *, .s-lane .s-deed, .s-hub, .s-service, .s-node, .s-panel, .s-saying, .s-terminal');
  boxes.forEach((a, place) => boxes.slice(0, place).forEach((b) => {
    const [p, q] = [a.getBoundingClientRect(), b.getBoundingClientRect()];
    const overlaps = Math.min(p.right, q.right) - Math.max(p.left, q.left) > 1 &&
        Math.min(p.bottom, q.bottom) - Math.max(p.top, q.top) > 1;
    if (overlaps) faults.push(name(a) + ' covers ' + name(b));
  }));
  return faults;
})()"""

# Resolves to whether an element with the selector has the words in time. It looks again whenever the page changes.
APPEARS = """((selector, words, seconds) => new Promise((resolve) => {
  const done = (result) => (observer.disconnect(), clearTimeout(timer), resolve(result));
  const look = () => [...document.querySelectorAll(selector)].some((e) => e.textContent.includes(words)) && done(true);
  const observer = new MutationObserver(look), timer = setTimeout(done, seconds * 1000, false);
  observer.observe(document, {subtree: true, childList: true, attributes: true, characterData: true});
  look();
}))"""
# Goes forward until the last step, or until the sentence has the words. Returns each step's sentence and what `look` sees.
# No frame is painted in between, which would cost more than all the rest.
WALK = """(async (look, words) => {
  await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));  // the page adapts to a new size
  const seen = [];
  for (let left = Number(document.querySelector('.s-slider').max); left > 0; left--) {
    dispatchEvent(new KeyboardEvent('keydown', {key: 'ArrowRight'}));
    const sentence = document.querySelector('.s-sentence')?.textContent ?? '';
    seen.push([sentence, look()]);
    if (words && sentence.includes(words)) break;
  }
  return seen;
})"""


class Tab(Browser):
    def __init__(self, url, size=SIZES[0], is_dark=False):
        super().__init__(find_chromium(), *size, is_dark, is_offline=url.startswith("file:"))
        self.open(url)
        self.wait("document.querySelector('.s-sentence, .s-details, [role=alert]:not(:empty)')")

    def text(self, selector):
        return self.run(f"document.querySelector({json.dumps(selector)})?.textContent ?? ''")

    def wait_for(self, selector, words="", seconds=40):
        if not self.run(f"{APPEARS}(...{json.dumps([selector, words, seconds])})"):
            raise AssertionError(f"no {selector} with {words!r}; the page says: {self.text('.s-page')}")

    @property
    def sentence(self):
        return self.text(".s-sentence")

    def steps(self):
        """Goes through all steps with the keyboard, and yields the sentence of each. walk() costs a quarter of this."""
        self.key("Home")
        for _ in range(self.run("Number(document.querySelector('.s-slider').max)")):
            self.key("ArrowRight")
            yield self.sentence

    def walk(self, expression="null", until=""):
        """Goes through the steps from the first. Returns the sentence of each, with the value of the expression there."""
        self.key("Home")
        return self.run(f"{WALK}(() => ({expression}), {json.dumps(until)})")

    def sentences(self, until=""):
        return [sentence for sentence, _ in self.walk(until=until)]

    def go_to(self, words):
        """Stops at the first step whose sentence has the words."""
        seen = self.sentences(until=words)
        assert seen and words in seen[-1], f"no step has {words!r}: {seen}"
        return seen[-1]

    def places(self):
        """The node of each pod that is drawn by itself, by its key; "" for one without a node."""
        return self.run("Object.fromEntries([...document.querySelectorAll('.s-pod:not([data-count])')].map((pod) => "
                        "[pod.dataset.key, pod.querySelector('[data-node]')?.dataset.node ?? "
                        "pod.closest('.s-node')?.dataset.key.slice(6) ?? '']))")

    def cells_of(self, keys):
        """Finds each object in the panel, as a viewer does, and returns its columns; None if it is not there."""
        script = """%s.map((key) => {
            document.querySelector('.s-tabs [data-with=object]').click();
            const field = document.querySelector('.s-find');
            field.value = key;
            field.dispatchEvent(new Event('input', {bubbles: true}));
            const link = [...document.querySelectorAll('.s-links button')].find((e) => e.dataset.key === key);
            link?.click();
            const cells = [...document.querySelectorAll('.s-cells div')].map((e) => [...e.children].map((c) => c.textContent));
            return link ? Object.fromEntries(cells) : null;
        })"""
        cells = {}
        for batch in itertools.batched(keys, 50, strict=False):
            cells.update(zip(batch, self.run(script % json.dumps(batch)), strict=True))
        return cells

    def stored_keys(self):
        return self.run("[...document.querySelectorAll('.s-object')].map((e) => e.dataset.key)")

    def picture_faults(self, is_short, stride=1):
        """Compares the picture of each step of a report with the recorded state, and looks at its text."""
        script = (ROOT / "tests" / "web" / "picture_faults.js").read_text().replace("export ", "")
        return self.run(f"(() => {{ {script}; return walk({json.dumps(is_short)}, {stride}); }})()")

    def layout_faults(self):
        return self.run(LAYOUT_FAULTS)


class Home:
    """A folder in which kubeloop and kubectl keep all their files. close() ends all that was started."""

    def __init__(self):
        self.temporary = tempfile.TemporaryDirectory()
        self.folder = pathlib.Path(self.temporary.name)
        self.environment = {**os.environ, "KUBELOOP_HOME": str(self.folder / "state"), "HOME": str(self.folder),
                            "KUBECONFIG": str(self.folder / "config")}
        self.servers, self.tabs = [], []

    def run(self, *words, code=0, text=None, seconds=300):
        ended = subprocess.run(list(map(str, words)), env=self.environment, input=text, capture_output=True, text=True,
                               timeout=seconds, check=False, cwd=self.folder)
        assert code is None or ended.returncode == code, f"{words}: {ended.returncode}: {ended.stdout}{ended.stderr}"
        return ended.stdout if code == 0 else ended.stdout + ended.stderr

    def kubeloop(self, *words, **options):
        return self.run(KUBELOOP, *words, **options)

    def kubectl(self, *words, **options):
        return self.run("kubectl", *words, **options)

    def apply(self, *objects):
        self.kubectl("apply", "-f", "-", text=json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))

    def up(self, *words):
        # Not 6443: the cluster of another test would take that port as soon as this one's API server is killed.
        self.kubeloop("up", "--port", free_port(), *words)

    def serve(self, *words):
        """Starts `kubeloop ui` or `run --ui`, and returns the URL that it prints."""
        server = subprocess.Popen([KUBELOOP, *words], env=self.environment, stdout=subprocess.PIPE,
                                  stderr=subprocess.DEVNULL, text=True, cwd=self.folder)
        self.servers.append(server)
        return next(line.strip() for line in server.stdout if line.startswith("http://127.0.0.1:"))

    def tab(self, url, **options):
        self.tabs.append(Tab(url, **options))
        return self.tabs[-1]

    def recording(self, *scenarios):
        """The URL of the report of a run in virtual time."""
        page = self.folder / "report.html"
        self.kubeloop("run", *scenarios, "--time", "virtual", "--report", f"html={page}")
        return page.as_uri()

    def printed(self):
        """The columns that the API server prints for kubectl, by key, but for those that change by themselves."""
        rows = {}
        kinds = self.kubectl("api-resources", "--verbs=list,watch", "-o", "name").split()
        kinds = [kind for kind in kinds if not kind.startswith(("events", "leases"))]
        for line in self.kubectl("get", ",".join(kinds), "-A", "--show-kind").split("\n\n"):
            heading, *lines = line.strip().split("\n")
            starts = [at for at in range(len(heading)) if heading[at] != " " and heading[max(0, at - 2):at] in ("", "  ")]
            for text in lines:
                cells = {heading[a:b].strip(): text[a:b].strip() for a, b in zip(starts, [*starts[1:], None])}
                rows[(cells.pop("NAMESPACE", ""), cells.pop("NAME").removesuffix(" (default)"))] = cells
        plurals = {}
        for line in self.kubectl("api-resources", "--no-headers").splitlines():
            plural, *_, version, _, kind = line.split()
            group = version.rpartition("/")[0]
            is_custom = "." in group and not group.endswith(".k8s.io")
            plurals[kind.lower() + (group and "." + group)] = f"{plural}.{group}" if is_custom else plural
        return {"/".join(filter(None, [plurals[name.partition("/")[0]], space, name.partition("/")[2]])): cells
                for (space, name), cells in rows.items()}

    def close(self):
        for tab in self.tabs:
            tab.close()
        codes = []
        for server in self.servers:
            server.send_signal(signal.SIGINT)
            codes.append(server.wait(30))
            server.stdout.close()
        if any(self.folder.glob("state/*/cluster.json")):
            for words in (["exam", "finish"], ["lab", "stop", "--all"], ["down", "--all"]):
                self.kubeloop(*words, code=None)
        self.temporary.cleanup()
        assert not any(codes), f"Ctrl-C has ended the server of the page with {codes}"


@functools.cache
def built_in_report(scenario):
    """The path of the report of a built-in scenario. The tests of a process share it."""
    home = Home()
    atexit.register(home.close)
    home.kubeloop("run", scenario, "--time", "virtual", "--report", f"html={scenario}.html")
    return home.folder / f"{scenario}.html"


def broken_shop(home):
    """The URL of the report of shop.yaml, and of a second version whose probe has a wrong port."""
    text = (ROOT / "tests" / "web" / "shop.yaml").read_text()
    (home.folder / "shop.yaml").write_text(text)
    (home.folder / "shop-v2.yaml").write_text(text.replace("httpGet: {port: 80}", "httpGet: {port: 8080}"))
    home.kubeloop("run", "shop.yaml", "--then", "shop-v2.yaml", "--report", "html=shop.html", code=4)
    return (home.folder / "shop.html").as_uri()


def without_repeated_built_ins(keys):
    """Keeps only the first of each kind among the hundreds of roles, flow schemas and so on that every cluster has."""
    built_in = [key for key in keys if key.startswith(BUILT_IN_KINDS) or "/kube-system/" in key]
    firsts = {next(alike) for _, alike in itertools.groupby(built_in, lambda key: key.partition("/")[0])}
    return [key for key in keys if key in firsts or key not in built_in]


def differences(home, tab, is_sampled):
    """Between what kubectl prints and what the page shows."""
    printed = home.printed()
    found = [f"only the page has {key}" for key in {*tab.stored_keys(), *tab.places()} - printed.keys()]
    keys = sorted(printed)
    for key, cells in tab.cells_of(without_repeated_built_ins(keys) if is_sampled else keys).items():
        if cells is None:
            found.append(f"only kubectl has {key}")
            continue
        for column in cells.keys() & printed[key].keys() - {"DURATION", "LAST SCHEDULE"}:
            # RESTARTS is "2 (5s ago)".
            if cells[column].split(" (")[0] != printed[key][column].split(" (")[0]:
                found.append(f"{key}: {column} is {cells[column]} on the page, {printed[key][column]} in kubectl")
    places = tab.places()
    for pod in json.loads(home.kubectl("get", "pods", "-A", "-o", "json"))["items"]:
        key, node = "pods/{namespace}/{name}".format(**pod["metadata"]), pod["spec"].get("nodeName", "")
        if places.get(key, node) != node:
            found.append(f"{key} is drawn on the wrong node")
    return found


def settled_differences(home, tab, seconds=40, is_sampled=False):
    """The cluster may still change, and the page needs time to catch up."""
    end = time.monotonic() + seconds
    while True:
        tab.key("Escape")
        tab.key("End")
        found = differences(home, tab, is_sampled)
        if not found or time.monotonic() > end:
            return found
        time.sleep(0.5)


def fetch(url, method="GET", **headers):
    """Returns the code, the headers and the body."""
    request = urllib.request.Request(url, method=method, headers=headers)
    try:
        answer = urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=60)
    except urllib.error.HTTPError as error:
        answer = error
    with answer:
        return answer.status, answer.headers, answer.read().decode()


def route(url, path):
    """The URL of another route of the same server, with the token."""
    address, token = url.split("?")
    return f"{address}{path}{'&' if '?' in path else '?'}{token}"
