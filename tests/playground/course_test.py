#!/usr/bin/env python3
"""Uses the course, the questions and the workbench of the built playground in Chromium, on a small laptop."""
import json
import os
import re
import unittest

from playground_page import PageTest, read_store

EDITOR = "document.activeElement.closest('.cm-editor')"
MISSING_SECRET = """apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec:
      containers:
      - name: web
        image: nginx:1.27
        env:
        - name: PASSWORD
          valueFrom:
            secretKeyRef:
              name: shop-db
              key: password
"""
TWO_MISTAKES = """apiVersion: v1
kind: Pod
metadata: {name: cart, labels: {app: cart}}
spec:
  containers:
  - name: web
    image: nginx:1.27
    resources:
      requests:
        cpu: 100
---
apiVersion: v1
kind: Service
metadata: {name: cart}
spec:
  ports: [{port: 80}]
  selector:
    app: car
"""


class LaptopTest(PageTest):
    def setUp(self):
        super().setUp()
        self.tab.set_viewport(1366, 641, False)

    def assert_in_view(self, selector):
        """Each such element is at its own place, without scrolling, and nothing covers it."""
        seen = self.tab.run(f"""[...document.querySelectorAll({json.dumps(selector)})].map((element) => {{
          const {{x, y, width, height}} = element.getBoundingClientRect();
          return element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
        }})""")
        self.assertEqual(set(seen), {True}, selector)

    def until_focus(self, selector):
        self.tab.until(f"document.activeElement.closest({json.dumps(selector)})")

    def click_text(self, text):
        self.tab.run("document.querySelector('#wanted')?.removeAttribute('id')")
        self.tab.until(f"[...document.querySelectorAll('a, button')].some((element) => "
                       f"element.innerText === {json.dumps(text)} && (element.id = 'wanted'))")
        self.tab.click("#wanted")


@unittest.skipUnless(os.environ.get("KUBELOOP_THOROUGH"), "it takes a minute; .ci/nightly sets KUBELOOP_THOROUGH")
class Course(LaptopTest):
    def test_labs_are_found_by_topic_and_a_solved_one_leads_on(self):
        tab = self.tab
        tab.visit("#labs")
        tab.until_text(".p-cards", "Certified Kubernetes Administrator")
        for words, topic in {"rbac": "RBAC", "network policy": "NetworkPolic", "configmaps": "ConfigMap", 
                             "taint": "The new node stays empty", "troubleshooting": "roubleshoot", "pvc": "olume"}.items():
            tab.click(".p-search")
            tab.control("a")
            tab.type(words)
            self.assertIn(topic, "".join(tab.text(f"tbody tr:nth-child({row})") for row in (1, 2, 3)), words)
        tab.type(" <img zzz>")
        self.assertIn("Labs found: 0", tab.text("#view"))

        tab.visit("#lab=node-is-not-ready&seed=1")
        tab.until_text(".p-progress", "constraints kept")
        self.assert_in_view(".p-progress [data-state=failed], [data-do=hint]")
        self.assertLess(tab.run("document.querySelector('#top').offsetHeight"), 50)
        tab.do("hint")
        tab.until_text(".p-hint", "Hint 1")
        self.assert_in_view(".p-hint .p-copy")
        tab.run("addEventListener('copy', ({target}) => (window.copied = target.value))")
        tab.click(".p-hint .p-copy")
        self.assertEqual(tab.run("copied"), "kubectl get nodes")
        node = "$(kubectl get nodes | awk '/NotReady/ {print $1}')"
        tab.paste(f"ssh {node} systemctl start kubelet\n")
        tab.do("skip", 60000)
        tab.until_text(".p-score", "Solved")
        self.click_text("Again with other names")
        tab.until_text(".p-progress", "Checks: 0 of")
        tab.until("/seed=(?!1$)\\d/.test(location.hash)")
        tab.run("location.hash = '#lab=node-is-not-ready&seed=1'")
        self.click_text("Next lab")
        tab.until_text("#view", "Start this lab")
        self.assertRegex(tab.run("document.activeElement.hash"), "^#lab=(?!node-is-not-ready)")
        tab.run("location.hash = '#labs=cka'")
        tab.until_text(".p-domain header", "Troubleshooting (30\xa0%)")
        self.assertRegex(tab.text(".p-domain header"), r"\b1 of \d+ labs")

    def test_a_lab_with_steps_is_solved_with_its_button_on_a_tablet(self):
        tab = self.tab
        tab.set_viewport(820, 1180, False)
        tab.visit("#lab=write-a-controller&seed=1")
        script = tab.reveal_solution().replace("kubeloop lab check --watch", "")
        self.assertGreater(tab.run("document.querySelector('.xterm-rows').children.length"), 20)
        self.assertNotIn("Next step", tab.text(".p-score"))
        tab.run_script(script)
        tab.until_shown("ended:0")
        tab.paste("ssh controlplane\n")  # which has no `kubeloop`
        tab.until_prompt("#")
        for step in (2, 3):
            tab.do("step")
            tab.until_text(".p-task", f"Step {step} of 3")
        tab.until_text(".p-score", "Solved")
        self.assertNotIn("Next step", tab.text(".p-score"))

    def test_a_prediction_is_answered_with_clicks(self):
        tab = self.tab
        tab.visit("#lab=predict-a-crash&seed=1")
        tab.until("document.querySelector('.p-waiting')?.hidden && document.querySelector('[data-do=predict]:disabled')")
        for number in range(1, tab.run("document.querySelectorAll('fieldset').length") + 1):
            tab.click(f"input[name='{number}'][value=b]")
        tab.until("document.querySelector('[data-do=predict]:enabled')")
        tab.do("predict")
        tab.until_text(".p-task", "What happened")
        tab.until_text(".p-score", "Next lab")
        self.assertNotIn("not graded", tab.text(".p-side"))
        self.assertEqual(tab.run("[...document.querySelectorAll('input:checked:disabled')].map((box) => box.value)"),
                         ["b"] * number)
        self.assertFalse(json.loads(tab.downloaded("result"))["tasks"][0]["saw_solution"])

    def test_questions_and_a_mock_exam_on_a_phone(self):
        tab = self.tab
        tab.set_viewport(390, 750, False)
        tab.visit("#quiz=kcna&seed=4")
        tab.until_text("h1", "10 to go")
        right = 0
        for _ in range(10):
            tab.do("choose", 0)
            right += tab.text("h1") == "Right"
            self.assertIn("✓", tab.text("[data-state=right]"))
            self.assertLessEqual(tab.run("document.querySelector('#view > div').scrollWidth"), 390)
            tab.do("next")
        self.assertEqual(tab.text("h1"), f"KCNA: {10 - right} to go")
        tab.until(f"{read_store('notes')}.then((notes) => notes[0].answers.length === 10)")
        tab.run("location.hash = '#questions'")
        tab.until_text(".p-card", f"{right} of ")

        tab.run("location.hash = '#mock=kcsa'")
        tab.do("start")
        tab.until_text("h1", "question 1 of 60")
        questions = tab.run(read_store("notes"))[0]["exam"]["questions"]
        for page in range(3):
            index = [choice["is_right"] for choice in questions[page]["question"]["choices"]].index(True)
            tab.click(f"input[value={'abcdef'[index]}]")
            tab.do("page", page + 1)
        tab.until(f"{read_store('notes')}.then((notes) => notes[0].exam.page === 3)")
        tab.visit("#mock=kcsa")
        tab.until_text("h1", "question 4 of 60")
        tab.do("page", 60)
        tab.do("finish")
        result = json.loads(tab.downloaded("download"))
        self.assertEqual([task["points"] for task in result["tasks"]], [1] * 3 + [0] * 57)


class Workbench(LaptopTest):
    def apply(self, text):
        self.tab.until(EDITOR)
        self.tab.control("a")
        self.tab.paste(text)
        self.tab.control("s")

    def test_a_broken_manifest_gets_its_cause_and_its_line(self):
        tab = self.tab
        tab.visit("#cluster=paste")
        self.apply(MISSING_SECRET)
        tab.until_text(".p-side", "there is no Secret")
        self.assertRegex(tab.text(".p-side"), re.compile("Cause: .*shop-db.*Line 16.*Remedy: ", re.S))
        tab.do("paste", 16)
        tab.until_text(".p-fault", "name: shop-db")
        self.apply("apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec:\n  containers:\n  - name: a\n    imag: nginx\n")
        tab.until_text(".p-fault", "imag:")
        self.apply(MISSING_SECRET + "---\n{apiVersion: v1, kind: Secret, metadata: {name: shop-db}, "
                                    "stringData: {password: x}}\n")
        tab.until_text(".p-status", "has no errors")
        tab.until_shown("secret/shop-db created")

    def test_the_diagnosis_is_of_the_learners_cluster_and_follows_the_remedy(self):
        tab = self.tab
        tab.visit("#cluster=paste")
        self.apply(MISSING_SECRET)
        tab.until_text(".p-side", "there is no Secret shop-db")
        tab.until_saved()
        tab.visit("#cluster")
        tab.until_text(".p-side", "there is no Secret shop-db")
        tab.until_prompt()
        tab.paste("kubectl create secret generic shop-db --from-literal=password=x\n")
        tab.until_shown("secret/shop-db created")
        tab.do("skip", 60000)
        tab.until_text(".p-status", "has no errors")
        self.assertTrue(tab.run("document.querySelector('.p-side').hidden"))
        self.assertNotIn("already", tab.run("document.querySelector('.s-chapters').textContent"))  # of a dry run

    def test_two_mistakes_are_corrected_from_their_buttons_and_the_pod_is_recreated(self):
        tab = self.tab
        tab.visit("#cluster=paste")
        self.apply(TWO_MISTAKES)
        tab.until("document.querySelector('[data-do=paste][data-with=\"18\"]')")
        tab.do("paste", 10)
        tab.until(f"document.querySelector('.p-fault') && {EDITOR}")
        self.assertEqual(tab.run("document.activeElement.getAttribute('tabindex')"), "0")
        tab.special_key("End", 35)
        tab.press("m\n# moves the second mistake down")
        tab.click("input[name=vim]")
        tab.do("paste", 18)
        tab.press("At\x1b")
        self.assertEqual(tab.text(".cm-activeLine").strip(), "app: cart")
        tab.control("s")
        tab.until_text(".p-side", "was rejected")
        tab.until_prompt()
        tab.do("recreate")
        tab.until_shown("pod/cart configured")
        tab.until_prompt()
        tab.paste("kubectl wait --for=condition=Ready pod/cart\n")
        tab.until_shown("condition met")
        tab.until_text(".p-status", "has no errors")

    def test_the_terminal_has_help_and_names_ways_that_work_in_a_browser(self):
        tab = self.tab
        tab.visit("#cluster")
        tab.do("layout", "terminal")
        outputs = {
            "help": "envsubst helm",
            "man kubectl": "https://kubernetes.io/docs/reference/kubectl/",
            "helm version": "version.BuildInfo",
            "kubectl apply -f https://k8s.io/examples/application/deployment.yaml": "type `cat > FILE`, paste",
            "k run web --image=nginx; k wait --for=condition=Ready pod/web; k port-forward web 8080:80": "Forwarding from",
        }
        for command, output in outputs.items():
            tab.until_prompt()
            tab.paste(command + "\n")
            tab.until_shown(output)

    def test_the_prompt_stays_in_view_if_the_terminal_shrinks_during_a_restore(self):
        tab = self.tab
        frames = "new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(done))))"
        toggle = f"document.querySelector('.p-panes').toggleAttribute('data-restoring'); {frames}"
        rows = "document.querySelector('.xterm-rows').children.length"
        tab.visit("#cluster")
        tab.do("layout", "terminal")
        tab.paste("seq 200\n")
        tab.until_prompt("200\nlearner$")
        before = tab.run(rows)
        tab.run("requestIdleCallback = () => 1")  # as on a busy computer
        tab.run(toggle)
        tab.set_viewport(1366, 600, False)
        tab.run(frames)
        tab.run(toggle)
        tab.until(f"{rows} < {before}")
        tab.paste("seq 300\n")
        tab.until_prompt("300\nlearner$")

    def test_terminals_dividers_and_keys(self):
        tab = self.tab
        tab.visit("#cluster")
        tab.until_prompt()
        self.assertIn("`help`", tab.screen())
        self.assert_in_view(".s-controls button, .s-slider, #top button, #top a, .p-tabs button")
        height = "document.querySelector('.p-terminal').offsetHeight"
        before = tab.run(height)
        for kind, y in (("mousePressed", 641 - before - 3), ("mouseMoved", 341), ("mouseReleased", 341)):
            tab.call("Input.dispatchMouseEvent", type=kind, x=600, y=y, button="left", clickCount=1)
        self.assertAlmostEqual(tab.run(height), 300, delta=10)

        tab.press("kubectl get pods -w\n")
        tab.do("tab", 1)
        tab.until_prompt()
        tab.press("echo draft > f; nano f\n")
        tab.until(EDITOR)
        tab.do("tab", 2)
        tab.until_prompt()
        tab.press("vi other; kubectl run web --image=nginx\n")
        tab.until_shown("The editor is open in terminal 2")
        tab.until_shown("pod/web created")
        tab.until_saved()
        tab.visit("#cluster")
        tab.until(EDITOR)
        tab.press("my ")
        tab.control("s")
        tab.until_prompt()
        tab.press("cat f\n")
        tab.until_shown("my draft")
        tab.do("tab", 0)
        tab.until_shown("Running")

        for part in ("#tools", ".p-tabs", ".xterm"):
            tab.special_key("F6", 117)
            self.until_focus(part)
        tab.click("input[name=reader]")
        tab.until_text("[data-current] .xterm-accessibility", "Running")

        tab.call("Emulation.setTouchEmulationEnabled", enabled=True)
        self.click_text("Ctrl")
        tab.press("c")
        tab.until_prompt()
        self.click_text("↑")
        tab.until_prompt("kubectl get pods -w")


if __name__ == "__main__":
    unittest.main()
