"""Tests in a headless Chromium that the picture of the short story shows its point without the caption."""
import json
import unittest

from stage_page import ROOT, Home, built_in_report, needs_browser

import suite

LESSONS = sorted(path.stem for path in (ROOT / "scenarios" / "lessons").glob("*.yaml"))
# Returns what is wrong with the picture of a step.
FAULTS = """(() => {
  const faults = [], view = document.querySelector('.s-view'), scene = view.querySelector('.s-scene');
  if (!scene) return ['no picture'];
  if (view.scrollHeight > view.clientHeight + 1 || view.scrollWidth > view.clientWidth + 1) faults.push('it scrolls');
  const odd = /undefined|NaN|null|\\[object/.exec(scene.innerText + [...scene.querySelectorAll('path')].map((e) => e.getAttribute('d')));
  if (odd) faults.push('it says ' + odd[0]);
  const boxes = [...scene.querySelectorAll('.s-pod, .s-thing, .s-deed, .s-part, .s-clock')].filter((e) => e.offsetWidth);
  boxes.forEach((a, place) => boxes.slice(0, place).forEach((b) => {
    const [p, q] = [a.getBoundingClientRect(), b.getBoundingClientRect()];
    if (Math.min(p.right, q.right) - Math.max(p.left, q.left) > 1 && Math.min(p.bottom, q.bottom) - Math.max(p.top, q.top) > 1)
      faults.push(a.textContent + ' covers ' + b.textContent);
  }));
  return faults;
})()"""
# What a step shows: the texts of some parts, by their class.
SEEN = """(() => {
  const all = (selector) => [...document.querySelectorAll('.s-scene ' + selector)].filter((e) => !e.closest('[data-absent]'));
  const texts = (selector) => all(selector).map((e) => e.innerText.replace(/\\s+/g, ' ').trim());
  return {deed: texts('.s-deed').join(), timers: texts('.s-timer'), pods: texts('.s-pod'), limits: texts('.s-limits').join(),
          fates: texts('.s-fate'), backOffs: texts('.s-back-offs'), colours: all('.s-pod').map((e) => e.dataset.colour),
          arrows: all('[data-arrow]').map((e) => e.dataset.arrow + ' ' + e.dataset.tone)};
})()"""


@needs_browser
class Story(unittest.TestCase):
    def setUp(self):
        self.home = Home()
        self.addCleanup(self.home.close)

    def tearDown(self):
        for tab in self.home.tabs:
            self.assertEqual(tab.console, [])

    def play(self, scenario):
        url = self.home.recording(scenario) if scenario.endswith(".json") else built_in_report(scenario).as_uri()
        self.tab = self.home.tab(url, size=(1366, 641))
        return [seen for _, seen in self.tab.walk(SEEN)]

    def step_with(self, seen, deed):
        return next(step for step in seen if deed in step["deed"])

    def test_the_question_is_first_and_the_answer_last_and_all_steps_come_on_request(self):
        seen = self.play("graceful-deletion")
        tab = self.tab
        self.assertLessEqual(len(seen), 12)
        self.assertIn("Its containers get SIGTERM", tab.sentence)
        tab.key("Home")
        self.assertEqual(tab.sentence, "What happens when a pod is deleted?")
        self.assertEqual(tab.text(".s-scene").count("Running, Ready"), 2)
        tab.go_to("SIGKILL")
        tab.click("[data-do=all]")
        self.assertGreater(tab.run("Number(document.querySelector('.s-slider').max)"), 30)
        self.assertIn("stubborn", tab.sentence)
        tab.wait("location.hash.endsWith('/all')")
        tab.key("a")
        tab.click(".s-pod:not([data-gone])")
        self.assertIn("stubborn", tab.text(".s-panel h2"))
        tab.key("Escape")
        self.assertEqual(tab.text(".s-panel"), "")

    def test_signals_are_seen_and_the_grace_period_runs_out(self):
        seen = self.play("deletion-takes-time")
        self.assertEqual([step["deed"] for step in seen[:3]], ["delete", "SIGTERM", "SIGKILL"])
        self.assertEqual([step["timers"] for step in seen[:3]],
                         [[f"grace period 30 s {left}"] for left in ("30 s left", "29 s left", "is over")])
        hook = seen.index(self.step_with(seen, "preStop"))
        self.assertEqual(seen[hook]["timers"], ["grace period 30 s 30 s left", "preStop hook 20 s 20 s left"])
        self.assertEqual(seen[hook + 1]["timers"], ["grace period 30 s 10 s left", "preStop hook 20 s is over"])

    def test_heartbeats_and_tolerations_and_back_offs_are_timers(self):
        timers = [timer for step in self.play("node-failure") for timer in step["timers"]]
        self.assertEqual(timers, ["no heartbeat 50 s 50 s left", "no heartbeat 50 s is over",
                                  "toleration 5 min 5 min left", "toleration 5 min is over"])
        seen = self.play("crash-loop-is-a-wait")
        self.assertEqual(seen[-1]["backOffs"], ["10s 20s 40s 80s 160s 300s 300s"])
        self.assertEqual({step["deed"] for step in seen if "keeps repeating" in "".join(step["pods"])}, {""})

    def test_a_rollout_has_revisions_and_limits_and_its_service_follows(self):
        seen = self.play("deployment-rollout")
        self.assertEqual(seen[0]["deed"], "template.image: nginx:1.26 → nginx:1.27")
        surge = self.step_with(seen, "Ready")
        self.assertEqual(sorted(surge["colours"]), ["1", "1", "1", "2"])
        self.assertEqual(sum("rev 2" in pod for pod in surge["pods"]), 1)
        self.assertEqual(surge["limits"], "at most 4 pods at least 3 available 4 available 0 not")
        for step in seen:
            self.assertGreaterEqual(step["arrows"].count("traffic ok"), 3, step)

    def test_a_request_arrives_or_is_refused_or_is_lost(self):
        seen = self.play("network-policy")
        fates = [fate for step in seen for fate in step["fates"] if fate.startswith("request to")]
        self.assertEqual([fate.split("web:80 ")[1] for fate in fates[:4]], ["✓ arrives", "✕ is dropped", "✕ is dropped", "✓ arrives"])
        self.assertIn("request stopped", seen[2]["arrows"])
        self.assertEqual({"guarded ok", "traffic ok"} & set(seen[1]["arrows"]), {"guarded ok"})
        self.assertIn("allows from pods with role=member", self.tab.text(".s-hub"))
        self.assertIn("request stopped", self.step_with(self.play("lost-requests"), "request lost")["arrows"])

    def test_a_refusal_shows_its_cause_and_not_the_diff_below_it(self):
        refused = self.step_with(self.play("resize-keeps-the-pod"), "422")
        self.assertEqual(refused["deed"], 'patch pod ✕ 422 Invalid: Pod "web" is invalid: spec: Forbidden')

    def test_the_final_state_is_drawn_as_it_is_told(self):
        container = {"name": "app", "image": "busybox:1.36", "command": ["sleep", "3600"]}
        steps = [{"apply": {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "a"}, "spec": {"containers": [container]}}},
                 {"wait": {"object": "pod/a", "condition": "Ready", "within": "1m"}},
                 {"kubectl": "delete pod a --wait=false"}, {"sleep": "5s"}]
        (self.home.folder / "s.json").write_text(json.dumps({
            "apiVersion": "kubeloop.dev/v1", "kind": "Scenario", "metadata": {"name": "s"},
            "spec": {"question": "Is it gone?", "steps": steps}}))
        last = self.play("s.json")[-1]
        self.assertRegex(self.tab.sentence, "In the end.*Terminating")
        self.assertIn("Terminating", last["pods"][0])

    def test_a_failed_run_has_no_answer_and_text_stays_text(self):
        markup = "<img src=x onerror=alert(1)>"
        steps = [{"apply": {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}, "data": {"k": markup}}},
                 {"assert": {"object": "configmap/a", "absent": True}}]
        (self.home.folder / "s.json").write_text(json.dumps({
            "apiVersion": "kubeloop.dev/v1", "kind": "Scenario", "metadata": {"name": "s"},
            "spec": {"question": markup, "answer": "It is absent.", "steps": steps}}))
        self.home.kubeloop("run", "s.json", "--time", "virtual", "--report", "html=s.html", code=None)
        tab = self.home.tab((self.home.folder / "s.html").as_uri() + "#step-0")
        self.assertEqual(tab.sentence, markup)
        self.assertNotIn("It is absent.", tab.sentences())
        self.assertIn(markup, tab.text(".s-scene"))

    def test_the_lessons_fit_and_get_to_their_point(self):
        tab = self.home.tab(built_in_report("graceful-deletion").as_uri())
        for lesson in suite.sample_of(LESSONS, 10):
            url = built_in_report(lesson).as_uri()
            for size, place in (((1366, 641), ""), ((720, 450), "#embed"), ((390, 520), "#embed")):
                tab.set_viewport(*size, False)
                tab.open("about:blank")
                tab.open(url + place)
                for sentence, faults in tab.walk(FAULTS):
                    self.assertEqual(faults, [], f"{lesson}, {size}: {sentence}")
                    self.assertNotIn("uthenticat", sentence)
                self.assertIn("The answer", tab.text(".s-count"))


if __name__ == "__main__":
    suite.main()
