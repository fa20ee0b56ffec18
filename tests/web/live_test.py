"""Tests `kubeloop ui` in a headless Chromium, against real clusters and with kubectl."""
import base64
import json
import os
import re
import shutil
import signal
import time
import unittest

from stage_page import Home, fetch, needs_browser, route, settled_differences

import suite

MARKUP = "<img src=x onerror=alert(1)><script>alert(2)<"


def pod(name, script, **container):
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name, "annotations": {"note": MARKUP}},
            "spec": {"containers": [{"name": "main", "image": "busybox", "command": ["sh", "-c", script], **container}]}}


def find(tab, key):
    tab.wait("Number(document.querySelector('.s-slider').max) > 0")
    end = time.monotonic() + 40
    while not tab.cells_of([key])[key]:
        assert time.monotonic() < end, key
        time.sleep(0.3)


@needs_browser
class Live(unittest.TestCase):
    def setUp(self):
        self.home = Home()
        self.addCleanup(self.home.close)

    def tearDown(self):
        for tab in self.home.tabs:
            self.assertEqual(tab.console, [])

    def serve(self, *up):
        self.home.up(*up)
        self.url = self.home.serve("ui")

    def watch(self, *up):
        self.serve(*up)
        return self.home.tab(self.url)

    def assert_shows_the_cluster(self, tab):
        self.assertEqual(settled_differences(self.home, tab, is_sampled=not suite.IS_THOROUGH), [])

    def test_a_pod_comes_to_be_and_is_explained(self):
        tab = self.watch()
        self.assertIn("kubectl create deployment", tab.sentence)
        self.home.kubectl("create", "deployment", "web", "--image=nginx")
        tab.wait_for(".s-node .s-pod[data-phase=ready]")
        tab.wait_for(".s-sentence", "has 1 ready pod")
        told = tab.sentences()
        self.assertRegex("\n".join(told), "(?s)kubectl creates the Deployment.*Authentication.*stores the Deployment.*Deployment controller watches"
                         ".*creates the ReplicaSet.*creates the pod.*filters.*binds.*is bound.*sandbox.*Running and Ready")
        for sentence in reversed(told):
            self.assertEqual(tab.sentence, sentence)
            tab.key("ArrowLeft")
        self.assertEqual(tab.places(), {})
        tab.key("End")
        tab.click(".s-node .s-pod")
        node = json.loads(self.home.kubectl("get", "pods", "-o", "json"))["items"][0]["spec"]["nodeName"]
        tab.wait_for("[data-route=explain]", node)
        self.home.kubectl("expose", "deployment", "web", "--port=80")
        tab.wait_for("[data-key='services/default/web']")
        tab.click("button[data-key='services/default/web']")
        tab.wait_for(".s-links", "✓ 10.")
        tab.wait_for("[data-route=reach]", "web-")
        self.assert_shows_the_cluster(tab)

    def test_answers_follow_the_cluster_or_say_their_age(self):
        tab = self.watch("--nodes", "1")
        self.home.apply(pod("counts", "i=0; while true; do i=$((i+1)); echo line $i; sleep 1; done"))
        self.home.kubectl("run", "web", "--image=nginx")
        self.home.kubectl("expose", "pod", "web", "--port=80")
        self.home.kubectl("wait", "--for=condition=Ready", "pods", "--all")
        find(tab, "services/default/web")
        tab.wait_for("[data-route=reach]", "reached")
        self.home.apply({"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "deny-all"},
                         "spec": {"podSelector": {}}})
        tab.wait_for("[data-route=reach]", "deny-all")
        tab.key("p")
        tab.wait_for(".s-details", "That a NetworkPolicy refuses clients may be intended")
        find(tab, "pods/default/counts")
        tab.wait_for("[data-route=log]", "line")
        tab.wait_for("[data-route=log]", f"line {int(tab.text('[data-route=log]').split()[-1]) + 7}")
        # The viewer has left for a quarter of an hour.
        tab.run("for (const clock of [Date, performance]) { const now = clock.now.bind(clock); clock.now = () => now() + 900e3; }")
        tab.wait_for("[data-route=log] ~ .s-age", "15 min")

    def test_a_pod_of_the_past_is_not_its_namesake(self):
        tab = self.watch("--nodes", "1")
        self.home.kubectl("run", "web", "--image=nginx")
        self.home.kubectl("wait", "--for=condition=Ready", "pod/web")
        tab.wait_for(".s-sentence", "Ready")
        find(tab, "pods/default/web")
        tab.key("ArrowLeft")
        self.home.kubectl("delete", "pod", "web")
        self.home.kubectl("run", "web", "--image=nginx")
        tab.click("[data-do=delete]")
        tab.wait_for(".s-problem", "Nothing was deleted")
        self.assertEqual(self.home.kubectl("get", "pods", "-o", "jsonpath={..deletionTimestamp}{..metadata.name}"), "web")

    def test_a_refused_request_says_why(self):
        tab = self.watch()
        self.home.kubectl("create", "role", "reader", "--verb=get", "--resource=pods")
        self.home.kubectl("create", "rolebinding", "devs", "--role=reader", "--group=devs")
        self.home.kubectl("delete", "pod", "web", "--as=jane", "--as-group=devs", code=1)
        tab.wait_for(".s-gate[data-gate=authorization][data-state=refuses]")
        self.assertEqual(tab.text("[data-route=why]"), self.home.kubeloop("why", "jane", "delete", "pods/web", "--as-group=devs", code=4))
        self.assertEqual(tab.layout_faults(), [])
        self.home.kubectl("create", "configmap", "mine", "--as=bob", code=1)
        tab.wait_for(".s-sentence", "does not let bob create a new ConfigMap")

    def test_buttons_break_the_cluster(self):
        tab = self.watch("--nodes", "2")
        tab.wait_for("button[data-key='nodes/node-2']")
        tab.click("button[data-key='nodes/node-2']")
        tab.click("[data-do=stop]")
        tab.wait_for(".s-node[data-key='nodes/node-2'][data-silent]")
        self.assertIn("inactive", self.home.kubeloop("ssh", "node-2", "--", "systemctl", "is-active", "kubelet", code=None))
        tab.click("[data-do=start]")
        tab.wait_for(".s-sentence", "node-2 runs again")
        tab.click("[data-key='@scheduler']")
        tab.click("[data-do=stop]")
        tab.wait_for(".s-part[data-side=scheduler]", "stopped")
        self.home.kubeloop("status", code=1)
        self.home.kubectl("run", "web", "--image=nginx")
        tab.wait_for(".s-store", "no node")
        tab.wait_for(".s-details [data-do=start]:only-child")
        tab.click("[data-do=start]")
        tab.wait_for(".s-node .s-pod[data-phase=ready]")
        tab.click(".s-node .s-pod")
        tab.click("[data-do=delete]")
        tab.wait_for(".s-sentence", "from the API")
        self.assertEqual(self.home.kubectl("get", "pods", "-o", "name"), "")

    def test_a_stopped_node_shows_each_wait_until_the_eviction(self):
        timings = {"node-lease-renew-interval": "1s", "node-monitor-period": "1s", "node-monitor-grace-period": "12s",
                   "default-unreachable-toleration-seconds": "9s"}
        (self.home.folder / "cluster.json").write_text(json.dumps({"nodes": 2, "realTimings": timings}))
        tab = self.watch("--cluster-config", "cluster.json")
        self.home.kubectl("run", "web", "--image=nginx")
        tab.wait_for(".s-node .s-pod[data-phase=ready]")
        find(tab, "nodes/" + tab.places()["pods/default/web"])
        self.assertEqual(tab.text(".s-timer"), "")
        tab.click("[data-do=stop]")
        tab.wait_for(".s-node[data-silent] > .s-timer", "no heartbeat 12 s")
        first = tab.text(".s-timer b")
        self.assertRegex(first, r"^\d+ s left$")
        tab.wait(f"parseInt(document.querySelector('.s-node > .s-timer b')?.textContent) < {first.split()[0]}")
        tab.wait_for(".s-node[data-ill] .s-pod .s-timer", "toleration 9 s")
        self.assertEqual(tab.text(".s-node > .s-timer"), "")
        self.assertEqual(tab.text("[data-do=skip-to]"), "")  # real time cannot jump
        tab.wait_for(".s-pod", "Terminating")
        self.assertEqual(tab.text(".s-timer"), "")

    def test_the_page_goes_on_after_a_restart_of_the_hub(self):
        tab = self.watch()
        self.home.kubectl("create", "configmap", "before")
        tab.wait_for(".s-store", "before")
        record = json.loads((self.home.folder / "state/kubeloop/cluster.json").read_text())
        os.kill(record["daemons"]["apiserver"]["pid"], signal.SIGKILL)
        tab.wait_for(".s-hub", "stopped")
        self.home.kubeloop("up")
        self.home.kubectl("delete", "configmap", "before")
        self.home.kubectl("run", "after", "--image=nginx")
        tab.wait_for(".s-node .s-pod[data-phase=ready]")
        self.assert_shows_the_cluster(tab)
        self.assertRegex("\n".join(tab.sentences()), "(?s)is not responding.*is responding again")
        tab.click("[data-key='@apiserver']")
        self.assertEqual((tab.text("[data-do=stop]"), tab.text("[data-do=start]")), ("Stop apiserver", ""))
        self.assertEqual(tab.run("""(() => {
            const field = document.querySelector('.s-find');
            field.value = 'AFTER';
            field.dispatchEvent(new Event('input', {bubbles: true}));
            return Boolean(document.querySelector('.s-links [data-key="pods/default/after"]'));
        })()"""), True)

    @unittest.skipUnless(shutil.which("etcd"), "there is no etcd (install etcd-server)")
    def test_several_api_servers_make_one_picture(self):
        tab = self.watch("--store", "etcd", "--apiservers", "2", "--nodes", "6")
        tab.wait("document.querySelectorAll('.s-node').length === 6")
        tab.wait_for(".s-processes", "apiserver-2")
        self.home.kubectl("create", "deployment", "web", "--image=nginx", "--replicas=2")
        tab.wait_for(".s-store", "2 wanted, 2 ready")
        self.assert_shows_the_cluster(tab)
        self.assertEqual(tab.layout_faults(), [])

    def test_text_stays_text_and_secrets_stay_away(self):
        tab = self.watch()
        value = "correct-horse-battery"
        self.home.apply(
            {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "key"}, "stringData": {"KEY": value}},
            {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "Role", "metadata": {"name": MARKUP}},
            pod("talks", f"printf '\\033[31m{MARKUP}\\n'; sleep 999"),
            pod("leaks", "echo $KEY; sleep 999", envFrom=[{"secretRef": {"name": "key"}}]))
        self.home.kubectl("wait", "--for=condition=Ready", "pods", "--all")
        tab.wait("document.querySelectorAll('.s-node .s-pod[data-phase=ready]').length === 2")
        self.assertIn(MARKUP, tab.text(".s-store"))
        tab.click(".s-node [data-key='pods/default/talks']")
        tab.wait_for("[data-route=log]", "\\x1b[31m" + MARKUP)
        tab.key("Escape")
        tab.go_to("the pod talks")
        self.assertIn(MARKUP, tab.text(".s-diff"))
        self.assertEqual(tab.run("document.querySelectorAll('img, .s-page script').length"), 0)
        sent = fetch(route(self.url, "steps"))[2] + fetch(route(self.url, "log?namespace=default&pod=leaks&container=main"))[2]
        self.assertIn("secrets/default/key", sent)
        self.assertNotIn(value, sent)
        self.assertNotIn(base64.b64encode(value.encode()).decode(), sent)

    def test_strangers_are_refused(self):
        self.serve("--nodes", "1")
        self.home.kubectl("run", "web", "--image=nginx")
        address, token = self.url.split("?token=")
        bearer = {"Authorization": "Bearer " + token}
        delete = address + "delete?namespace=default&pod=web"
        for path in ("", "about", "steps", "steps?token=" + token[::-1], "lab"):
            self.assertEqual(fetch(address + path)[0], 401, path)
        self.assertEqual(fetch(f"{delete}&token={token}", "POST")[0], 401)
        self.assertEqual(fetch(delete, "POST", Origin="http://example.com", **bearer)[0], 403)
        self.assertEqual(fetch(self.url, Host="example.com")[0], 403)
        self.assertEqual(fetch(delete, "GET", **bearer)[0], 404)
        self.assertIn("are needed", fetch(address + "delete?namespace=default", "POST", **bearer)[2])
        self.assertIn("does not simulate", fetch(address + "start?name=nodes/new", "POST", **bearer)[2])
        self.assertEqual(self.home.kubectl("get", "pods", "-o", "jsonpath={..deletionTimestamp}{..metadata.name}"), "web")
        self.assertIn("frame-ancestors", fetch(self.url)[1]["Content-Security-Policy"])

        # Only --all-interfaces lets a published port arrive.
        with self.assertRaisesRegex(OSError, "refused"):
            fetch(self.url.replace("127.0.0.1", "127.0.0.2"))
        url = self.home.serve("ui", "--all-interfaces").replace("127.0.0.1", "127.0.0.2")
        self.assertEqual(fetch(url, Host="localhost:8080")[0], 200)
        self.assertEqual(fetch(url.split("?")[0], Host="localhost:8080")[0], 401)
        self.assertEqual(fetch(url)[0], 403)

    def test_bad_input_is_named(self):
        self.assertIn("kubeloop up", self.home.kubeloop("ui", code=1))
        self.watch("--nodes", "0")
        port = re.search(r":(\d+)/", self.url).group(1)
        self.assertIn(port, self.home.kubeloop("ui", "--port", port, code=7))
        self.assertIn("--seed", self.home.kubeloop("run", "pod-creation", "--ui", "--seeds", "3", code=2))
        self.assertIn("--ui", self.home.kubeloop("run", "pod-creation", "--port", port, code=2))

    def test_a_lab_is_solved_beside_the_page(self):
        self.home.kubeloop("lab", "start", "services-do-not-answer", "--seed", "1")
        self.home.environment["KUBECONFIG"] = str(self.home.folder / "state/lab-services-do-not-answer/kubeconfig")
        url = self.home.serve("ui")
        tab = self.home.tab(url)
        tab.wait_for(".s-checks [data-state=failed]")
        self.assertNotIn("##", tab.text(".s-details"))
        self.assertEqual(fetch(route(url, "lab/replay"))[0], 403)
        self.assertNotIn("debrief", fetch(route(url, "lab"))[2])
        self.assertEqual(fetch(url.split("?")[0] + "stop?name=scheduler", "POST", Authorization="Bearer " + url.split("=")[1])[0], 404)
        self.assert_shows_the_cluster(tab)
        tab.click("[data-with=lab]")
        tab.run("(() => { const hint = document.querySelector('[data-do=hint]'); hint.click(); hint.click(); })()")
        tab.wait_for(".s-details", "Hint 1")
        self.assertEqual(len(json.loads(fetch(route(url, "lab"))[2])["hints"]), 1)
        self.home.run("bash", "-e", text=self.home.kubeloop("lab", "solution"))
        tab.wait_for(".s-details h3", "Solved")
        self.assertEqual(tab.text(".s-checks [data-state=failed]"), "")
        replay = self.home.tab(tab.run("document.querySelector('.s-details a').href"))
        replay.go_to("the Service")

    def test_an_exam_shows_only_the_task(self):
        self.home.kubeloop("exam", "start", "--track", "ckad", "--seed", "1", "deploy-and-expose")
        task = self.home.kubeloop("exam", "task", "1")
        url = self.home.serve("ui", "--name", "exam-1")
        tab = self.home.tab(url)
        self.assertIn(tab.text(".s-details h2"), task)
        self.assertLessEqual(json.loads(fetch(route(url, "lab"))[2]).keys(), {"title", "task", "maxPoints", "questions"})
        for path, code in (("steps", 404), ("explain?namespace=a&pod=b", 404), ("problems", 404), ("lab/replay", 403)):
            self.assertEqual(fetch(route(url, path))[0], code, path)


if __name__ == "__main__":
    suite.main()
