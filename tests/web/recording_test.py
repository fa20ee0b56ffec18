"""Tests the stage of recorded runs in a headless Chromium. Screenshots go to the folder that SCREENSHOTS names."""
import json
import os
import pathlib
import unittest

from stage_page import LAYOUT_FAULTS, SIZES, Home, built_in_report, needs_browser

import suite

# The scenarios that teachers show first, each with the step of its screenshot.
SCENES = {"pod-creation": "scores them", "deployment-rollout": "scales the ReplicaSet", "preemption": "as a victim",
          "node-failure": "sent no heartbeat", "policy-refuses-pod": "does not let"}


@needs_browser
class Recording(unittest.TestCase):
    def setUp(self):
        self.home = Home()
        self.addCleanup(self.home.close)

    def tearDown(self):
        for tab in self.home.tabs:
            self.assertEqual(tab.console, [])

    def play(self, scenario):
        return self.home.tab(built_in_report(scenario).as_uri() + "#step-0/all")

    def test_the_creation_of_a_pod_is_told_in_the_order_of_its_causes(self):
        tab = self.play("pod-creation")
        self.assertLess(built_in_report("pod-creation").stat().st_size, 500_000)
        told = ["asks the API server to create", "Authentication", "Authorization", "Admission", "stores the pod",
                "has no node", "filters", "scores", "binds web to big-1", "is bound to its node", "accepts it",
                "mounts the volumes", "sandbox", "pull the image", "start the container", "readiness probe", "Running and Ready"]
        sentences = tab.sentences()
        places = [next(at for at, sentence in enumerate(sentences) if words in sentence) for words in told]
        self.assertEqual(places, sorted(places), sentences)
        self.assertEqual(tab.places(), {"pods/default/web": "big-1"})
        self.assertIn("The answer", tab.text(".s-count"))
        tab.key("ArrowLeft")
        self.assertRegex(tab.text(".s-terminal"), r"web +1/1 +Running")
        self.assertEqual([url for url in tab.requests if not url.startswith("file:")], [])

    def test_a_step_looks_the_same_forwards_and_backwards(self):
        tab = self.play("preemption")
        page = "document.querySelector('.s-page').textContent"
        forwards = [text for _, text in tab.walk(page)]
        backwards = tab.run(f"""Array.from({{length: {len(forwards)}}}, () => {{
            const text = {page};
            dispatchEvent(new KeyboardEvent('keydown', {{key: 'ArrowLeft'}}));
            return text;
        }})""")
        self.assertGreater(len(set(forwards)), 10)
        self.assertEqual(backwards[::-1], forwards)

    def test_a_kubelets_deeds_stand_before_the_events_that_they_cause(self):
        tab = self.play("pod-creation")
        self.assertFalse(any("heartbeat" in sentence or "node small-1" in sentence for sentence in tab.sentences()))
        tab.key("h")
        told = "\n".join(tab.sentences())
        self.assertIn("registers the node small-1", told)
        self.assertRegex(told, r"(?s)sandbox.*pull the image.*Event Pulling.*Event Pulled.*start the container.*Event Started")

    def test_the_scheduler_decides_visibly(self):
        tab = self.play("pod-creation")
        tab.go_to("filters")
        self.assertIn("Insufficient cpu", tab.text("[data-key='nodes/small-1'][data-refused] .s-verdict"))
        tab.key("ArrowRight")
        self.assertIn("chosen", tab.text("[data-key='nodes/big-1'] .s-verdict"))
        self.assertIn("NodeResourcesFit", tab.text(".s-points"))
        tab.key("ArrowRight")
        self.assertIn("nodeName: big-1", tab.text(".s-diff"))
        tab.key("c")
        self.assertIn("stores the pod web", tab.sentence)

    def test_with_tied_scores_the_chosen_node_is_in_the_table(self):
        steps = [{"apply": {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name},
                            "spec": {"containers": [{"name": "a", "image": "nginx"}]}}} for name in "abc"]
        steps.append({"wait": {"object": "pod/c", "condition": "Ready", "within": "30s"}})
        (self.home.folder / "s.json").write_text(json.dumps({
            "apiVersion": "kubeloop.dev/v1", "kind": "Scenario", "metadata": {"name": "s"},
            "spec": {"cluster": {"nodes": 8}, "steps": steps}}))
        tab = self.home.tab(self.home.recording("s.json") + "#step-0/all")
        tables = [tuple(table) for _, table in tab.walk("""document.querySelector('.s-points') &&
            [document.querySelector('.s-bars span').textContent, document.querySelector('.s-points th + th').title]""") if table]
        chosen = [tab.places()["pods/default/" + name] for name in "abc"]
        self.assertEqual(tables, [(node + " ★", node) for node in chosen])
        self.assertTrue(set(chosen) - {"node-1", "node-2"})  # the table has room for two

    def test_a_deleted_pod_is_called_by_its_name(self):
        tab = self.play("graceful-deletion")
        tab.key("End")
        tab.key("/")
        tab.type("stubborn")
        self.assertEqual(tab.text(".s-links"), "pods, deleted: stubborn")
        tab.click(".s-links button")
        self.assertIn("At this step, stubborn does not exist.", tab.text(".s-details"))
        self.assertNotIn("pods/default", tab.text(".s-page"))

    def test_a_node_says_that_it_does_not_count_an_ended_pod(self):
        tab = self.play("preemption")
        tab.go_to("as Succeeded")
        self.assertEqual(tab.text(".s-node:has([data-victim]) .s-meter"), "0 of 4 CPU, 0 of 8Gi, without ended pods")

    def test_the_picture_is_left_alone_while_only_the_panel_changes(self):
        tab = self.play("pod-creation")
        tab.go_to("scores")
        tab.run("""window.built = 0; const create = document.createElementNS.bind(document);
                   document.createElementNS = (space, name) => ((built += name === 'svg'), create(space, name))""")
        for key in ("p", "?", "Escape"):
            tab.key(key)
        self.assertEqual(tab.run("built"), 0)
        tab.key("ArrowRight")
        self.assertGreater(tab.run("built"), 0)

    def test_victims_are_marked_and_following_hides_the_rest(self):
        tab = self.play("preemption")
        tab.go_to("as a victim")
        self.assertIn("victim", tab.text(".s-node .s-pod[data-victim]"))
        tab.click(".s-no-node .s-pod")
        tab.click("[data-do=follow]")
        sentences = tab.sentences()
        self.assertIn("guest", sentences[0])
        self.assertFalse([sentence for sentence in sentences if "crowd" in sentence])

    def test_a_back_off_counts_down(self):
        tab = self.play("crash-loop")
        tab.go_to("before the next restart")
        tab.key("o")
        self.assertRegex(tab.text(".s-countdown"), r"back-off of \d+ s ends in \d+ s")
        self.assertIn("back-off", tab.text(".s-node .s-pod"))

    def test_a_failed_pull_marks_the_image(self):
        tab = self.play("image-pull-is-tried-again")
        tab.go_to("cannot start")
        self.assertIn("Images", tab.text(".s-work [data-state=failed]"))

    def test_a_bar_has_true_phases(self):
        for scenario, phase in (("init-containers-run-in-order", "init"), ("missing-configmap-heals", "blocked")):
            tab = self.play(scenario)
            tab.click(".parts [data-tab=pods]")
            tab.wait_for(f"#pods.is-shown .phase[data-phase={phase}]")

    def test_run_ui_plays_by_itself(self):
        tab = self.home.tab(self.home.serve("run", "pod-creation", "--ui"))
        tab.wait_for(".s-sentence", "Authentication")
        tab.key(" ")
        tab.wait_for(".s-controls[data-mode=paused]")

    def test_nothing_overlaps_or_is_cut_off(self):
        folder = os.environ.get("SCREENSHOTS")
        for number, (scenario, words) in enumerate(SCENES.items()):
            tab = self.play(scenario)
            for size in suite.sample_of(SIZES, len(SIZES), number % len(SIZES)):
                tab.set_viewport(*size, False)
                for sentence, faults in tab.walk(LAYOUT_FAULTS):
                    self.assertEqual(faults, [], f"{scenario}, {size}: {sentence}")
                tab.go_to(words)
                for theme in ("light", "dark") if folder else ():
                    pathlib.Path(folder).mkdir(exist_ok=True)
                    tab.set_viewport(*size, theme == "dark")
                    tab.screenshot(f"{folder}/{scenario}-{size[0]}-{theme}.png")


if __name__ == "__main__":
    suite.main()
