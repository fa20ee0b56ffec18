#!/usr/bin/env python3
"""Uses the built playground (tools/playground) in Chromium, as a learner does."""
import base64
import json
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

from playground_page import KUBELOOP, ROOT, PageTest, read_store

EDITOR = "document.activeElement.closest('.cm-editor')"
WITH_EXTENDER = """apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: extender}
spec:
  cluster:
    nodes: 2
    components:
      scheduler:
        config:
          apiVersion: kubescheduler.config.k8s.io/v1
          kind: KubeSchedulerConfiguration
          extenders: [{urlPrefix: "SERVER/extender", filterVerb: filter}]
  steps:
  - apply: {apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: web, image: nginx}]}}
  - sleep: 5s
"""


def class_table(result):
    with tempfile.TemporaryDirectory() as folder:
        pathlib.Path(folder, "result.json").write_text(result)
        return subprocess.run([KUBELOOP, "lab", "results", folder], env={"KUBELOOP_HOME": folder + "/.home"},
                              check=True, capture_output=True, text=True)


class Learning(PageTest):
    def test_a_link_starts_a_pod_and_the_site_then_works_offline(self):
        tab = self.tab
        tab.visit()
        tab.until_text(".p-ways", "Take a lab")
        tab.run("location.hash = '#cluster=pod'")
        tab.until_shown("pod/web created")
        tab.until_text(".s-caption", "pod web")
        tab.until("navigator.serviceWorker.controller")
        tab.until_saved()
        self.server.stop()
        tab.call("Network.clearBrowserCache")
        tab.visit()
        tab.until("document.querySelector('.p-showcase iframe')")
        tab.visit("#cluster")
        tab.until_prompt()
        tab.press("kubectl wait --for=condition=Ready pod/web && kubeloop explain web\n")
        tab.until_shown("node-3")
        self.assertEqual(tab.text("#message"), "")

    def test_pasted_manifests_run_and_the_viewer_owns_the_clock(self):
        tab = self.tab
        tab.visit("#cluster=paste")
        tab.until(EDITOR)
        tab.control("s")
        tab.until_shown("deployment.apps/shop created")
        tab.do("pause")
        tab.press("clear; sleep 240; echo woke $((6 * 7))\n")
        tab.do("skip", 60000)
        tab.until_text(".p-clock", "1:0")
        self.assertNotIn("woke 42", tab.screen())
        tab.do("skip", 300000)
        tab.until_shown("woke 42")
        tab.until("document.querySelectorAll('.s-node [data-phase=ready]').length >= 3")

    def test_a_kubeadm_lab_by_keyboard_with_the_editor_and_a_reload(self):
        tab = self.tab
        tab.visit("#lab=api-server-is-gone&seed=1")
        tab.until_prompt()
        tab.until_text(".p-side", "Checks: 0 of 10")
        tab.press("ssh controlplane\n")
        tab.until_prompt("#")
        tab.press("vi /etc/kubernetes/manifests/kube-apis\t\n")
        tab.until(EDITOR)
        tab.until("document.querySelector('.cm-vim-panel')")
        tab.press(":%s/authorizaton-mode/authorization-mode/\n")
        tab.until_text(".cm-content", "--authorization-mode")
        tab.until_saved()
        tab.visit("#lab=api-server-is-gone")
        tab.until(f"{EDITOR} && document.querySelector('.cm-vim-panel')")
        self.assertIn("--authorization-mode", tab.text(".cm-content"))
        tab.press(":wq\n")
        tab.until("!document.querySelector('.cm-editor')")
        tab.press("until kubectl get nodes 2> /dev/null; do sleep 1; done\n")
        tab.until_text(".p-side", "Checks: 10 of 10")
        self.assertEqual(tab.text("#message"), "")
        tab.click("input[name=learner]")
        tab.press("Ada")
        table = class_table(tab.downloaded("result"))
        self.assertRegex(table.stdout, r"Ada .*100")
        self.assertNotIn("edited", table.stdout + table.stderr)

    def test_kubectl_edit_opens_the_file_again_after_a_mistake(self):
        tab = self.tab
        tab.visit("#cluster")
        tab.until_prompt()
        tab.press("kubectl create deployment web --image=nginx; kubectl edit deployment web\n")
        tab.until(f"{EDITOR} && document.querySelector('.cm-vim-panel')")
        tab.press(":%s/ replicas: 1/ replicas: -1/\nZZ")
        tab.until_text(".cm-content", "must be greater than or equal to 0")
        tab.until(f"{EDITOR} && document.querySelector('.cm-vim-panel')")
        tab.press(":%s/replicas: -1/replicas: 2/\n:wq\n")
        tab.until_shown("deployment.apps/web edited")

    def test_hints_cost_points_and_count_after_starting_again(self):
        tab = self.tab
        tab.visit("#lab=api-server-is-gone&seed=2")
        tab.until_prompt()
        tab.do("hint")
        tab.until_text(".p-side", "Hint 1")
        tab.until(f"{read_store('notes')}.then((notes) => notes[0]?.['api-server-is-gone'].hints === 1)")
        tab.press("echo mark-$((6 * 7))\n")
        tab.until_shown("mark-42")
        tab.do("restart")
        tab.until("document.querySelector('.p-side')?.innerText.includes('Hint 1') && "
                  "!document.querySelector('.xterm-rows').textContent.includes('mark-42')")

    def test_an_exam_grades_the_work_of_each_task(self):
        tab = self.tab
        tab.visit("#exam")
        tab.until("document.querySelector('input[name=seed]')")
        tab.click("input[name=seed]")
        tab.press("7")
        tab.do("start")
        tab.until_prompt()
        tab.until_text(".p-side", "Task 1")
        tab.press("kubeloop explain web\n")
        tab.until_shown("disabled during an exam")
        exam = tab.run(f"{read_store('notes')}.then((notes) => notes.find((note) => note.tasks))")
        tab.visit("#lab={id}&seed={seed}".format(**exam["tasks"][1]))
        solution = tab.reveal_solution()
        tab.visit("#exam=2")
        tab.until_prompt()
        tab.run_script(solution)
        tab.do("skip", 300000)
        tab.until_shown("ended:0")
        tab.until_saved()
        tab.click("a[href='#exam=finish']")
        tab.until("document.querySelector('[data-do=finish]')")
        note = "indexedDB.open('kubeloop /class/k8s/').onsuccess = ({target}) => target.result.transaction('notes', " \
               "'readwrite').objectStore('notes').put(%s, 'exam')"
        tab.run(note % json.dumps({**exam, "started": 1}))
        tab.until(f"{read_store('notes')}.then((notes) => notes.some((note) => note.started === 1))")
        tab.do("finish")
        tab.until_text("#message", "Another tab has ended this exam")
        tab.run(note % json.dumps(exam))
        tab.until(f"{read_store('notes')}.then((notes) => notes.some((note) => note.started > 1))")
        tab.do("finish")
        result = tab.downloaded("download")
        solved = [task["points"] == task["max_points"] for task in json.loads(result)["tasks"]]
        self.assertEqual(solved, [False, True] + [False] * (len(exam["tasks"]) - 2))
        self.assertLessEqual({"solution", "docs", "seconds"}, json.loads(result)["tasks"][1].keys())
        tab.visit("#standing")
        tab.until_text("#view", "%, not passed")
        self.assertIn("Practice next", tab.text("#view"))
        self.assertIn("exam-", class_table(result).stdout)

    def test_a_teacher_adds_a_lab_and_labs_that_cannot_run_say_why(self):
        with tempfile.TemporaryDirectory() as folder:
            shutil.copytree(ROOT / "labs" / "_template", folder + "/labs/own-lab")
            shutil.copytree(ROOT / "labs" / "_template", folder + "/labs/scan-lab")
            with open(folder + "/labs/scan-lab/lab.yaml", "a", encoding="utf-8") as file:
                file.write("needs: [trivy]\n")
            subprocess.run([KUBELOOP, "lab", "pack", folder + "/labs", self.server.folder / "class.zip"],
                           env={"KUBELOOP_HOME": folder + "/home"}, check=True, capture_output=True)
        (self.server.folder / "labs.json").write_text('{"archives": ["class.zip"]}')
        self.tab.visit("#labs")
        self.tab.until("document.querySelector('tbody a')?.hash === '#lab=own-lab'")
        self.assertIn("needs trivy, which the browser does not have", self.tab.text("tbody"))
        self.assertNotIn("needs helm", self.tab.text("tbody"))
        self.assertEqual(self.tab.solve("own-lab"), (0, 10, 10))


class BadInput(PageTest):
    def message_of(self, link):
        self.tab.visit(link)
        self.tab.until("document.querySelector('#message span')")
        return self.tab.text("#message span")

    def test_bad_links(self):
        self.assertEqual(self.message_of("#lab=nothing"), 'there is no lab "nothing"')
        self.assertIn("<img", self.message_of("#scenario=<img src=x>"))
        self.assertIn("whole number", self.message_of("#lab=api-server-is-gone&seed=-1"))
        self.assertIn("damaged", self.message_of("#yaml=%25"))
        self.assertIn("16 KiB", self.message_of("#yaml=" + "YWFh" * 6000))
        self.assertEqual(self.message_of("#lab=api-server-is-gone&seed=1&replay"), "First solve the lab.")
        self.assertIn("32 KiB", self.message_of("#yaml=" + "YWFh" * 9000))
        self.assertEqual(self.tab.run(read_store("works")), [])

    def test_a_scenario_in_a_link_runs_and_cannot_open_a_connection(self):
        text = WITH_EXTENDER.replace("SERVER", self.server.origin)
        self.tab.visit("#yaml=" + base64.urlsafe_b64encode(text.encode()).decode().rstrip("="))
        self.tab.until(EDITOR)
        self.tab.control("s")
        self.tab.until("document.querySelector('iframe')")
        self.assertEqual([path for path in self.server.asked if "extender" in path], [])

    def test_an_endless_loop_ends_with_control_c(self):
        self.tab.visit("#cluster")
        self.tab.until_prompt()
        self.tab.press("while true; do echo y; done\n")
        self.tab.until_shown("y\ny\ny")
        self.tab.control("c")
        self.tab.until_prompt()

    def test_a_crash_gives_a_message_and_loses_no_earlier_work(self):
        tab = self.tab
        tab.visit("#cluster")
        tab.until_prompt()
        tab.press("echo kept-$((6 * 7)) > notes; echo done-$((6 * 7))\n")
        tab.until_shown("done-42")
        tab.press("rm notes; echo gone-$((6 * 7))\n")
        tab.until_shown("gone-42")
        tab.run("Worker.prototype.postMessage = function () { this.onmessage({data: {crash: 'Aborted(OOM)'}}); }")
        tab.until_text("#message", "has run out of memory. Your work is saved.")
        self.assertIn("rm notes", tab.downloaded("typed"))
        tab.do("go-back")
        tab.until("!document.querySelector('#message span')")
        tab.until_prompt("* 7))")
        tab.control("u")
        tab.press("cat notes\n")
        tab.until_shown("\nkept-42")

    def test_deep_recursion_gives_a_message(self):
        """From the shell or from the page, depending on which limit the browser reaches first."""
        self.tab.visit("#cluster")
        self.tab.until_prompt()
        self.tab.press("f() { eval f; }; f\n")
        self.tab.until("document.body.innerText.replaceAll('\\xa0', ' ').includes('the recursion is too deep')")

    def test_full_storage_gives_a_message_and_the_work_is_saved_later(self):
        tab = self.tab
        tab.visit("#cluster")
        tab.until_prompt()
        tab.run("window.put = IDBObjectStore.prototype.put; IDBObjectStore.prototype.put = () => {"
                "throw new DOMException('', 'QuotaExceededError'); }")
        tab.press("echo late-$((6 * 7))\n")
        tab.until_text("#message", "storage of the browser is full")
        tab.until_shown("late-42")
        tab.run("IDBObjectStore.prototype.put = put")
        tab.until_text("#message", "saved again")
        tab.until_saved()
        tab.visit("#cluster")
        tab.until_shown("late-42")

    def test_a_second_tab_takes_the_work_over(self):
        tab = self.tab
        tab.visit("#cluster")
        tab.until_prompt()
        tab.press("echo first-$((6 * 7))\n")
        tab.until_shown("first-42")
        tab.until_saved()
        second = tab.call("Target.createTarget", url=self.server.url + "#cluster", background=True)
        tab.until_text("#message", "Another tab")
        tab.call("Target.closeTarget", **second)
        tab.do("reload")
        tab.until("!document.querySelector('#message span')")
        tab.until_shown("first-42")

    def test_saved_work_goes_on_with_its_own_build_after_an_update(self):
        tab = self.tab
        tab.visit("#cluster=pod")
        tab.until_shown("pod/web created")
        tab.until("navigator.serviceWorker.controller")
        tab.until_saved()
        old = re.search(r'name="engine" content="(\w+)"', (self.server.folder / "index.html").read_text()).group(1)
        for file in list(self.server.folder.iterdir()):
            if file.name in ("index.html", "service_worker.js"):
                file.write_text(file.read_text().replace(old, "0" * 12))
            file.rename(file.with_name(file.name.replace(old, "0" * 12)))
        for _ in range(2):
            tab.visit("#cluster")
            tab.until_shown("pod/web created")
            tab.until("caches.keys().then((names) => names.length === 2)")
        tab.until_saved()
        self.assertEqual(tab.run("document.querySelector('meta[name=engine]').content"), "0" * 12)
        self.assertEqual([work["engine"] for work in tab.run(read_store("works"))], [old])

    def test_a_browser_without_jspi_gets_the_recordings(self):
        self.tab.call("Page.addScriptToEvaluateOnNewDocument", source="delete WebAssembly.Suspending")
        self.tab.visit("#labs")
        self.tab.until_text("#view", "This browser cannot run the cluster")
        self.tab.click("#view a")
        self.tab.until("document.querySelector('.s-hub')")


if __name__ == "__main__":
    unittest.main()
