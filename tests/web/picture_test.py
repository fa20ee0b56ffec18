"""Tests in a headless Chromium that the one picture is true and legible, from 1 node to 100."""
import json
import re
import unittest

from large_scenarios import large_scenarios, scenario
from stage_page import Home, Tab, needs_browser

import suite

MOST_WALKED = 20  # of all steps of a report, unless the run is thorough


@needs_browser
class Picture(unittest.TestCase):
    def setUp(self) -> None:
        self.home = Home()
        self.addCleanup(self.home.close)

    def tearDown(self) -> None:
        for tab in self.home.tabs:
            self.assertEqual(tab.console, [])

    def file_of(self, generated: dict[str, object]) -> str:
        (self.home.folder / "generated.json").write_text(json.dumps(generated))
        return "generated.json"

    def play(self, name: str) -> Tab:
        url = self.home.recording(name)
        if not self.home.tabs:
            return self.home.tab(url)
        tab: Tab = self.home.tabs[0]
        tab.open("about:blank")
        tab.open(url)
        return tab

    def texts(self, tab: Tab, selector: str) -> list[str]:
        return list(tab.run(f"[...document.querySelectorAll({json.dumps(selector)})]"
                            r".map((e) => e.innerText.replace(/\s+/g, ' '))"))

    def walk(self, name: str) -> None:
        tab = self.play(name)
        if tab.run("Boolean(document.querySelector('[data-short]'))"):
            self.assertEqual(tab.picture_faults(True)["faults"], [])
            tab.key("a")
        steps = tab.run("Number(document.querySelector('.s-slider').max)")
        self.assertEqual(tab.picture_faults(False, 1 if suite.IS_THOROUGH else steps // MOST_WALKED + 1)["faults"], [])

    def test_each_step_of_the_built_in_scenarios_shows_the_recorded_state(self) -> None:
        listed = json.loads(self.home.kubeloop("run", "--list", "-o", "json"))["scenarios"]
        names = [one["name"] for one in listed if one["name"] != "kubectl-session"]  # which needs real time
        for name in sorted({"preemption", *suite.sample_of(names, 30)}):
            with self.subTest(name):
                self.walk(name)

    def test_each_step_of_large_clusters_shows_the_recorded_state(self) -> None:
        for generated in suite.sample_of(large_scenarios(), 5, 3):
            with self.subTest(generated["metadata"]["name"]):
                self.walk(self.file_of(generated))

    def test_a_large_rollout_keeps_its_whole_story_and_says_what_is_cut(self) -> None:
        printed = self.home.kubeloop("run", self.file_of(scenario("rollout", 20, 200, 4)), "--report", "text",
                                     "--report", "html=page.html", code=None)
        self.assertIn("note: the page has the whole short story, but only a part of all steps", printed)
        page = self.home.folder / "page.html"
        self.assertLessEqual(page.stat().st_size, 3_000_000)
        tab = self.home.tab(page.as_uri())
        self.assertEqual(tab.sentence, "What happens?")
        self.assertIn("200 wanted, 200 ready", tab.text(".s-hub"))
        *told, answer = tab.sentences()
        self.assertEqual(answer, "This.")
        self.assertGreater(len(told), 8)
        for sentence in told:
            deed = re.sub(r"^The (\w+ controller|scheduler) ", "", sentence)  # the terminal may say "It"
            self.assertIn("".join(deed.split(" … ")[0].split()), "".join(printed.split()))
        self.assertEqual(self.texts(tab, ".s-pod:not([data-gone]) .s-revision"), ["rev 2"] * 4)
        self.assertIn("only a part of all steps", tab.text(".head"))
        tab.key("a")
        tab.key("ArrowLeft")  # the answer has a heading of its own
        self.assertIn("it lacks most steps", tab.text(".s-count"))

    def test_an_outage_is_shown_node_by_node_with_its_waits_and_its_decisions(self) -> None:
        tab = self.play(self.file_of(scenario("outage", 20, 200, 4)))
        self.assertEqual(self.texts(tab, ".s-zone h3"), [f"zone {zone} 5 nodes" for zone in "abcd"])
        tab.go_to("worker-2")
        self.assertEqual(self.texts(tab, ".s-node[data-silent] .s-node-name"), ["worker-2 Ready"])
        self.assertEqual(self.texts(tab, ".s-timer"), ["no heartbeat 50 s 50 s left"])
        tab.go_to("tolerat")
        self.assertIn("toleration 5 min", tab.text(".s-node[data-silent] .s-timer"))
        pod = tab.run("document.querySelector('.s-pod:has(.s-timer)').dataset.key")
        tab.key("o")
        tab.cells_of([pod])
        self.assertIn("tolerat", tab.text("[data-route=decided]"))

    def test_a_caption_counts_the_endpoints_of_its_picture(self) -> None:
        rolled_out = {"wait": {"object": "deployment/web", "rolledOut": True, "within": "10m"}}
        for nodes, pods in (3, 9), (12, 150):
            steps = [{"kubectl": f"create deployment web --image=nginx:1.27 --replicas={pods}"}, rolled_out,
                     {"kubectl": "expose deployment web --port=80"}, {"sleep": "30s"},
                     {"kubectl": "set image deployment/web nginx=nginx:1.28"}, rolled_out,
                     {"node": {"stop": "node-2"}}, {"sleep": "8m"}]
            tab = self.play(self.file_of({"apiVersion": "kubeloop.dev/v1", "kind": "Scenario", "metadata": {"name": "a"},
                                          "spec": {"cluster": {"nodes": nodes}, "steps": steps}}))
            counts = [(told[1], re.findall(r"requests to (\d+) pod", drawn))
                      for sentence, drawn in tab.walk("document.querySelector('.s-service')?.textContent ?? ''")
                      if (told := re.search(r"(\d+) ready endpoint", sentence))]
            self.assertGreater(len(counts), 3)
            self.assertEqual(counts, [(told, [told]) for told, _ in counts])

    def test_a_new_pod_goes_through_the_api_server_and_the_scheduler(self) -> None:
        tab = self.play(self.file_of(scenario("drain", 12, 60, 3)))
        tab.go_to("creates the pod")
        self.assertRegex(tab.text(".s-binding"), "scheduler: bind to worker-")
        ends = tab.run("[...document.querySelectorAll('[data-arrow=deed], .s-hub')]"
                       ".map((e) => e.getBoundingClientRect().bottom)")
        self.assertEqual((len(ends), max(ends)), (2, ends[0]))

    def test_each_api_server_and_etcd_member_is_shown_and_both_views_have_one_clock(self) -> None:
        tab = self.play("high-availability")
        self.assertEqual(len(self.texts(tab, ".s-processes > *")), 6)
        tab.go_to("apiserver-1")
        self.assertEqual(self.texts(tab, ".s-processes > [data-off]"), ["apiserver-1: stopped"])
        tab.key("End")
        self.assertEqual(self.texts(tab, ".s-processes > [data-off]"), ["apiserver-1: stopped"])
        tab = self.play("node-failure")
        tab.go_to("sent no heartbeat")
        seconds = float(tab.text(".s-clock").split("time ")[1].removesuffix(" s"))
        tab.key("a")
        tab.go_to("sent no heartbeat")
        self.assertAlmostEqual(float(tab.text(".s-count").split(" · ")[1].removesuffix(" s")), seconds, delta=0.06)


if __name__ == "__main__":
    suite.main()
