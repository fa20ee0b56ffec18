#!/usr/bin/env python3
"""Changes scenarios and pasted manifests in the built playground, in Chromium."""
import base64
import unittest

from first_visit_test import VisitTest
from playground_page import ROOT

EDITOR = "document.activeElement.closest('.cm-editor')"
ROLLOUT = (ROOT / "scenarios" / "deployment-rollout.yaml").read_text()
POD = "{apiVersion: v1, kind: Pod, metadata: {name: %s}, spec: {containers: [{name: a, image: nginx}]}}\n"


class Changing(VisitTest):
    def run_text(self, text: str) -> None:
        self.tab.visit("#yaml=" + base64.urlsafe_b64encode(text.encode()).decode().rstrip("="))
        self.tab.until(EDITOR)
        self.tab.control("s")

    def replace_text(self, text: str) -> None:
        self.tab.until(EDITOR)
        self.tab.control("a")
        self.tab.paste(text)

    def last_sentence(self) -> str:
        report = self.report()
        report.run("dispatchEvent(new KeyboardEvent('keydown', {key: 'End'}))")
        return str(report.run("document.querySelector('.s-sentence').textContent"))

    def test_each_mistake_leads_to_its_line(self) -> None:
        for right, wrong, words in (("replicas: 3", "replcas: 3", 'did you mean "replicas"'),
                                    ("port: 80", "port: 80,\n      nodePort: 3", "nodePort: Forbidden")):
            self.run_text(ROLLOUT.replace(right, wrong, 1))
            self.tab.until_text("#message", words)
            self.tab.until_text(".cm-activeLine.p-fault", wrong[-10:])
            self.tab.until(EDITOR)

    def test_the_answer_goes_with_a_change_and_comes_back_with_undo(self) -> None:
        tab = self.tab
        self.run_text(ROLLOUT)
        self.assertIn("three are always available", self.last_sentence())
        tab.do("edit")
        self.replace_text(ROLLOUT.replace("replicas: 3", "replicas: 4", 1))
        tab.control("s")
        self.assertIn("4 of 4", self.last_sentence())
        self.assertIn("the answer is not shown", tab.text("#message"))
        tab.do("edit")
        tab.control("z")
        tab.control("s")
        self.assertIn("three are always available", self.last_sentence())

    def test_a_scenario_with_a_file_keeps_its_answer_until_it_is_changed(self) -> None:
        self.tab.visit("#scenario=pod-creation")
        answer = self.last_sentence()
        self.tab.click(".p-next .s-button")
        self.tab.until(EDITOR)
        self.tab.control("s")
        self.assertEqual(self.last_sentence(), answer)
        self.assertEqual(self.tab.text("#message"), "")

    def test_a_failed_check_has_its_step_and_its_line(self) -> None:
        self.run_text(ROLLOUT.replace("replicas: 3", "replicas: 2", 1))
        self.assertIn("2 of 2", self.last_sentence())
        self.tab.click("#message [data-do=edit]")
        self.tab.until_text(".cm-activeLine.p-fault", "minReady: 3")

    def test_links(self) -> None:
        self.tab.visit("#scenario=nope")
        self.tab.until_text("#message", 'no scenario "nope"')
        self.tab.until("document.querySelector('.p-topics a')")
        self.tab.visit("#scenario=node-failure&at=step-3")
        report = self.report()
        report.run("document.querySelector('[popovertarget=share]').click()")
        self.assertEqual(report.run("document.querySelector('#share [aria-label=Link]').value"),
                         self.server.url + "#scenario=node-failure&at=step-3")
        self.assertFalse((self.server.folder / "manual" / "404.html").exists())

    def test_manifests_are_applied_from_any_directory_and_discarded(self) -> None:
        tab = self.tab
        tab.visit("#cluster")
        tab.until_prompt()
        tab.press("cd /tmp; echo went:$?\n")
        tab.until_shown("went:0")
        tab.do("paste")
        self.replace_text(POD % "kept")
        tab.control("s")
        tab.until_shown("pod/kept created")
        tab.until_text(".p-status", "has no errors")
        tab.do("paste")
        self.replace_text(POD % "discarded")
        tab.click(".p-editor-bar button:last-child")
        tab.do("paste")
        tab.until_text(".cm-content", "name: kept")

    def test_two_skips_lead_from_a_stopped_node_to_the_eviction(self) -> None:
        tab = self.tab
        tab.visit("#cluster")
        tab.until_prompt()
        tab.press("kubectl run web --image=nginx\n")
        tab.until("document.querySelector('.s-node .s-pod[data-phase=ready]')")
        tab.do("pause")
        tab.click(".s-node:has(.s-pod) .s-node-name button")
        tab.do("stop")
        for wait in ("no heartbeat 50 s", "toleration 5 min"):
            tab.until_text(".s-timer", wait)
            tab.do("skip-to")
        tab.until_text(".s-node .s-pod", "Terminating")
        tab.until("!document.querySelector('.s-timer, [data-do=skip-to]')")

    def test_on_a_phone_the_diagnosis_leaves_the_nodes_in_view(self) -> None:
        tab = self.tab
        tab.set_viewport(390, 844, False)
        tab.visit("#cluster=paste")
        self.replace_text((POD % "a").replace("nginx", "nginx, envFrom: [{secretRef: {name: absent}}]"))
        tab.control("s")
        tab.until_text(".p-side", "there is no Secret absent")
        tab.do("layout", "picture")
        tab.until_text(".s-tabs", "Problems 1")
        tab.until("""[...document.querySelectorAll('.s-node-name')].filter((name) => {
            const {left, top} = name.getBoundingClientRect();
            return name.contains(document.elementFromPoint(left + 5, top + 5));
        }).length === 3""")

    def test_a_paused_clock_stays_paused(self) -> None:
        tab = self.tab
        tab.visit("#cluster")
        tab.until_prompt()
        tab.do("pause")
        tab.until_saved()
        tab.visit("#cluster")
        tab.until_text("[data-do=pause]", "Resume clock")


if __name__ == "__main__":
    unittest.main()
