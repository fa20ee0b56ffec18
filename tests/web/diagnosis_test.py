"""Tests the diagnosis, the chapters, the YAML, Events and logs, and small windows, in a headless Chromium."""
import base64
import json
import unittest

from stage_page import ROOT, Home, broken_shop, fetch, needs_browser, route

import suite

MARKUP = "<img src=x onerror=alert(1)>"
ROWS = """[...document.querySelectorAll(%s)].map((card) => Object.fromEntries(
    [...card.querySelectorAll('[data-row]')].reverse().map((row) => [row.dataset.row, row.lastChild.textContent])))"""
# What is too small, and which of the controls and the caption cannot be seen.
SMALL_FAULTS = """(() => {
  const faults = [], frame = document.querySelector('.s-page').getBoundingClientRect();
  for (const e of document.querySelectorAll('.s-page *')) {
    const hasText = [...e.childNodes].some((node) => node.nodeType === Node.TEXT_NODE);
    if (hasText && e.checkVisibility() && parseFloat(getComputedStyle(e).fontSize) < 12) faults.push('small: ' + e.textContent);
  }
  for (const e of document.querySelectorAll('.s-controls > *, .s-count, .s-sentence, .s-tabs > *')) {
    const {left, right, top, bottom} = e.getBoundingClientRect();
    const isInside = right <= Math.min(frame.right, innerWidth) + 1 && bottom <= Math.min(frame.bottom, innerHeight) + 1;
    if (!isInside || !e.contains(document.elementFromPoint((left + right) / 2, (top + bottom) / 2))) faults.push('hidden: ' + e.textContent);
  }
  return faults;
})()"""
HIDDEN_NODES = """[...document.querySelectorAll('.s-node')].slice(0, 2).filter((node) => {
  const {left, right, top, bottom} = node.querySelector('.s-node-name').getBoundingClientRect();
  return !node.contains(document.elementFromPoint((left + right) / 2, (top + bottom) / 2));
}).map((node) => node.dataset.key)"""
# As in the playground.
EMBED = """(() => {
  const pane = document.createElement('div'), page = document.querySelector('.s-page');
  pane.style.cssText = 'width: 900px; height: 330px';
  page.dataset.embedded = '';
  page.replaceWith(pane);
  pane.append(page);
})()"""


def rows(tab, within):
    return tab.run(ROWS % json.dumps(within + " .s-finding"))


def open_object(tab, key, view="Overview"):
    assert tab.cells_of([key])[key] is not None, key
    tab.click(f"[data-do=view][data-with={view}]")


@needs_browser
class Diagnosis(unittest.TestCase):
    def setUp(self):
        self.home = Home()
        self.addCleanup(self.home.close)

    def tearDown(self):
        for tab in self.home.tabs:
            self.assertEqual(tab.console, [])

    def test_each_run_under_a_fault_shows_the_log_of_its_program(self):
        program = {"name": "mine", "serviceAccount": "site-operator",
                   "command": ["sh", "-c", f"echo '{MARKUP}'; kubectl create configmap a"]}
        steps = [{"apply": {"file": str(suite.ROOT / "docs/examples/operator/install.yaml")}},
                 {"program": {"start": "mine"}}, {"wait": {"object": "configmap/default/a", "within": "60s"}}]
        (self.home.folder / "s.json").write_text(json.dumps({
            "apiVersion": "kubeloop.dev/v1", "kind": "Scenario", "metadata": {"name": "s"},
            "spec": {"programs": [program], "steps": steps}}))
        self.home.kubeloop("run", "s.json", "--fault-each-write=mine", "--fault-at=server-error", "--report=html=r.html")
        tab = self.home.tab((self.home.folder / "r.html").as_uri() + "#run-2/steps")
        shown = tab.run("document.body.innerText")
        self.assertIn(MARKUP, shown)
        self.assertIn("mine ended with exit code 1", shown)

    def test_a_failed_report_opens_with_its_cause_and_leads_to_the_change(self):
        tab = self.home.tab(broken_shop(self.home), size=(1366, 641))
        self.assertEqual(tab.text("h1"), "Diagnosis after shop-v2.yaml: not ready: Deployment web")
        [entry] = rows(tab, ".findings")
        self.assertIn("the readiness probe of the container nginx does not succeed", entry["Cause"])
        self.assertRegex(entry["Field"], r"^shop-v2.yaml:15 spec\..*readinessProbe.httpGet.port of Deployment web$")
        self.assertIn("listens on 80", entry["Remedy"])
        self.assertLess(tab.run("document.querySelector('.findings').getBoundingClientRect().bottom"), 641)
        self.assertGreater(tab.run("document.querySelector('.facts').getBoundingClientRect().top"), 641)
        self.assertNotIn("Stage", tab.text(".parts"))
        tab.click(".findings [data-do=began]")
        tab.wait_for(".s-diff ins", "port: 8080")
        bottom = "[...document.querySelectorAll('%s')].at(-1).getBoundingClientRect().bottom"
        self.assertLess(tab.run(bottom % ".s-diff ins"), tab.run(bottom % ".s-details"))
        open_object(tab, "deployments/default/web", "YAML")
        self.assertIn("port: 8080", tab.text("[data-route=yaml]"))
        tab.key("PageUp")
        self.assertIn("port: 80\n", tab.text("[data-route=yaml]"))
        tab.key("End")
        tab.key("p")
        self.assertEqual(rows(tab, ".s-panel"), [entry])
        tab.click(".s-pod[data-phase=started]")
        self.assertEqual(rows(tab, ".s-panel")[0]["Remedy"], entry["Remedy"])
        tab.click("[data-with=Events]")
        self.assertIn("Warning Unhealthy", tab.text("[data-route=events]"))
        open_object(tab, "services/default/web", "Logs")
        self.assertRegex(tab.text(".s-details"), "Of the pod web-.*Log of nginx")

        for width, height in ((768, 1024), (390, 844), (1366, 641), (900, 330)):
            tab.run(EMBED) if width == 900 else tab.set_viewport(width, height, False)
            for key in ("Home", "]", "]", "PageDown", "End", "p"):
                tab.key(key)
                self.assertEqual(tab.run(SMALL_FAULTS), [], (width, key))

    def test_on_a_phone_the_diagnosis_leaves_the_nodes_in_view(self):
        tab = self.home.tab(broken_shop(self.home) + "#stage", size=(390, 844))
        self.assertIn("Problems 1", tab.text(".s-tabs"))
        for is_open in (False, True):
            self.assertEqual(tab.run("document.querySelector('.s-panel .s-finding').checkVisibility()"), is_open)
            self.assertEqual(tab.run(HIDDEN_NODES), [])
            tab.key("p")

    def test_a_recording_has_chapters_and_the_problems_of_each_moment(self):
        scenario = ROOT / "tests/simulation/scenarios/long/zone-failure-during-rollout.yaml"
        tab = self.home.tab(self.home.recording(str(scenario)) + "#step-0/all")
        chapters = tab.run("[...document.querySelectorAll('.s-chapters option')].map((e) => [e.value, e.text])")[1:]
        self.assertRegex("\n".join(title for _, title in chapters), "(?s)rollout begins.*zone b fails.*First failure.*zone b recovers")
        self.assertEqual(tab.run("document.querySelectorAll('.s-marks > *').length"), len(chapters))
        tab.key("p")
        seen = {}
        for index, title in chapters:
            tab.key("]")
            self.assertEqual(tab.run("document.querySelector('.s-chapters').value"), index)
            seen[title] = tab.text(".s-details")
        recovery = next(title for title in seen if "zone b recovers" in title)
        self.assertIn("the kubelet of the node worker-2 sends no heartbeats", seen[recovery])
        tab.key("End")
        self.assertIn("No problem found", tab.text(".s-details"))
        tab.run("(() => { const list = document.querySelector('.s-chapters'); list.value = %s;"
                "list.dispatchEvent(new Event('input', {bubbles: true})); })()" % next(i for i, t in chapters if t == recovery))
        tab.click("[data-key='finding nodes/worker-2'] [data-do=began]")
        self.assertIn("worker-2 stops sending heartbeats", tab.sentence)

    def test_a_running_cluster_says_what_explain_says_and_keeps_secrets(self):
        self.home.up("--nodes", "1")
        url = self.home.serve("ui")
        tab = self.home.tab(url)
        value = "correct-horse-battery"
        self.home.kubectl("create", "secret", "generic", "key", "--from-literal=KEY=" + value)
        probe = {"exec": {"command": ["sh", "-c", "echo $KEY; false"]}, "periodSeconds": 1}
        containers = {"leaks": {"envFrom": [{"secretRef": {"name": "key"}}], "readinessProbe": probe},
                      "lacks": {"env": [{"name": "A", "valueFrom": {"secretKeyRef": {"name": "absent", "key": "a"}}}]},
                      "talks": {"command": ["sh", "-c", f"echo '{MARKUP}'; false"]}}
        self.home.apply(*({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": {
            "restartPolicy": "Never", "containers": [{"name": "main", "image": "busybox", "command": ["sleep", "999"], **more}]}}
                          for name, more in containers.items()))
        for words in ("there is no Secret absent", MARKUP, "readiness probe"):  # without a click
            tab.wait_for(".s-finding", words)
        [cause] = json.loads(self.home.kubeloop("explain", "lacks", "-o", "json"))["diagnosis"]["causes"]
        told = {"Cause": cause["cause"], "Field": cause["fields"][0]["field"] + " of Pod lacks", "Remedy": cause["remedy"],
                "Effect": "it is Pending"}
        self.assertIn(told, rows(tab, ".s-panel"))
        tab.click(".s-node [data-key='pods/default/lacks']")
        tab.wait_for(".s-details h2 + .s-finding", "Secret absent")
        self.assertEqual(rows(tab, ".s-panel"), [told])
        tab.click("[data-do=began]")
        self.assertIn("the pod lacks", tab.sentence)
        tab.key("End")
        open_object(tab, "secrets/default/key", "YAML")
        tab.wait_for("[data-route=yaml]", "KEY: (hidden, 21 bytes")
        open_object(tab, "pods/default/leaks", "Events")
        tab.wait_for("[data-route=events]", "Warning Unhealthy")
        self.assertIn(value, self.home.kubectl("get", "events"))
        sent = "".join(fetch(route(url, f"{path}?key={key}"))[2] for path in ("yaml", "events", "problems")
                       for key in ("", "secrets/default/key", "Secret/default/key", "pods/default/leaks", "secrets/default"))
        for text in (value, base64.b64encode(value.encode()).decode()):
            self.assertNotIn(text, sent)
        self.assertEqual(tab.run("document.querySelectorAll('img').length"), 0)
        self.home.kubectl("create", "secret", "generic", "absent", "--from-literal=a=b")
        tab.key("p")
        tab.wait_for(".s-tabs", "Problems 2")

    def test_a_repair_is_not_called_wrong_and_a_bystander_is_not_blamed(self):
        self.home.up("--nodes", "1")
        tab = self.home.tab(self.home.serve("ui"))
        self.home.apply({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "lacks"}, "spec": {"containers": [
            {"name": "main", "image": "nginx", "envFrom": [{"secretRef": {"name": "absent"}}]}]}})
        tab.wait_for(".s-finding", "there is no Secret absent")
        self.home.kubectl("create", "secret", "generic", "absent")
        self.assertIn("its kubelet will try again", self.home.kubeloop("explain", "lacks"))
        for name in ("web", "billing"):
            self.home.kubectl("create", "deployment", name, "--image=nginx")
        self.home.kubectl("expose", "deployment", "web", "--port=80")
        self.home.kubectl("rollout", "status", "deployment/web")
        tab.key("p")
        tab.wait_for(".s-details", "No problem found")
        self.home.kubectl("delete", "deployment", "web")
        tab.wait_for(".s-finding", "no pod in the namespace default has the labels app=web")
        self.assertNotIn("billing", tab.text(".s-details"))
        tab.click("[data-do=began]")
        self.assertRegex(tab.sentence, "Deployment web")
        self.assertRegex(tab.sentence, "delet|remov")


if __name__ == "__main__":
    suite.main()
