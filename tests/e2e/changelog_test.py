"""Follows the steps of CHANGELOG.md that no suite of their feature follows: each shows the break, and then its step.

KUBELOOP names the program. No test needs kubectl.
"""
import http.client
import http.server
import json
import re
import subprocess
import threading
import time

from kubectl_step_test import POD, InHome, suite
from ports import free_port

DUMP = suite.ROOT / "docs/examples/regression/store.yaml"
JOBS_HEADER = "name,arrival,duration,size,gpus\n"


class Step(InHome):
    def told(self, *words: object, code: int = 0) -> str:
        return str(self.home.kubeloop(*words, code=code, with_stderr=True))


class CommandLine(Step):
    def test_each_former_name_is_refused_and_its_successor_is_known(self) -> None:
        for commands, former, present in [
                (["up", "run"], "--config", "--cluster-config"),
                (["import", "sched record", "sched diff", "whatif"], "--config", "--scheduler-config"),
                (["sched generate"], "-o", "--out"), (["import"], "--watch", "--watch-events"),
                (["run", "check"], "--on", "--name"), (["up", "repair"], "--data", "--data-dir"),
                (["why jane get pods"], "--group", "--as-group"), (["whatif"], "--plays", "--runs"),
                (["envtest"], "--report", "--report-dir"), (["lab lint"], "--jobs", "--workers"),
                (["exam start --track=cka"], "--tasks", "--count")]:
            for command in commands:
                with self.subTest(f"{command} {former}"):
                    self.assertIn(former, self.told(*command.split(), former, "1", code=2))
                    self.assertRegex(self.told(*command.split(), "--help-all"), rf"(?m)^ +{present}\b")
        self.told("quiz", "practice", code=2)
        self.assertIn("--track", self.told("quiz", "start", "--help"))

    def test_a_result_is_named_with_out(self) -> None:
        dump = DUMP.with_name("dump.yaml")
        for words, path in ((["import", dump], "prod"), (["sched", "record", "prod/replay.yaml", "--runs=1"], "golden.json")):
            self.told(*words, "-o", path, code=2)
            self.assertFalse((self.home.root / path).exists())
            self.told(*words, "--out", path)
            self.assertTrue((self.home.root / path).exists())

    def test_whatif_follows_a_link_out_of_a_directory_only_if_it_is_named(self) -> None:
        self.write("outside/pod.yaml", POD)
        self.write("release/space.yaml", {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "new"}})
        (self.home.root / "release/link.yaml").symlink_to(self.home.root / "outside/pod.yaml")
        words = ["whatif", DUMP, "--runs=1", "--apply"]
        self.assertIn("a link leads out of", self.told(*words, "release", code=1))
        self.assertIn("PASS", self.told(*words, "release/link.yaml"))


class Daemons(Step):
    def wait_for(self, port: int, path: str, text: str, body: object = None) -> str:
        deadline, answer = time.monotonic() + 60, ""
        while text not in answer:
            self.assertLess(time.monotonic(), deadline, answer)
            time.sleep(0.1)
            connection = http.client.HTTPConnection("127.0.0.1", port, timeout=30)
            try:
                connection.request("POST" if body else "GET", path, json.dumps(body) if body else None,
                                   {"Content-Type": "application/json"})
                answer = connection.getresponse().read().decode()
            except ConnectionError:
                continue
            finally:
                connection.close()
        return answer

    def start(self, name: str, *flags: str) -> None:
        daemon = subprocess.Popen([self.home.root / "bin" / name, *flags], cwd=self.home.root,
                                  stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        self.addCleanup(self.enterContext(daemon).kill)

    def log_of_a_pod(self, *flags: str) -> str:
        port, pods = free_port(), "/api/v1/namespaces/default/pods"
        self.write("kubelet.conf", {
            "current-context": "a", "contexts": [{"name": "a", "context": {"cluster": "a", "user": "a"}}],
            "clusters": [{"name": "a", "cluster": {"server": f"http://127.0.0.1:{port}"}}],
            "users": [{"name": "a", "user": {"token": "kubelets"}}]})
        self.start("apiserver", "--insecure", f"--secure-port={port}", "--store=memory",
                   "--disable-admission-plugins=ServiceAccount", *flags)
        self.wait_for(port, "/readyz", "ok")
        self.start("kubelet-sim", "--kubeconfig=kubelet.conf", "--nodes=1", f"--secure-port={free_port()}")
        container = {"name": "app", "image": "busybox:1.36", "command": ["sh", "-c", "echo hello; sleep 3600"]}
        self.wait_for(port, pods, '"uid"', {**POD, "spec": {"nodeName": "node-1", "hostNetwork": True, "containers": [container]}})
        self.wait_for(port, f"{pods}/web", '"phase":"Running"')
        return self.wait_for(port, f"{pods}/web/log", "hello" if flags else "Status")

    def test_an_api_server_that_is_started_by_hand_needs_the_key_of_the_kubelets(self) -> None:
        self.assertIn('"code":500', self.log_of_a_pod())
        self.assertEqual(self.log_of_a_pod("--kubelet-key-file=kubelet.conf"), "hello\n")

    def test_kubelets_that_cannot_save_are_stopped_with_force(self) -> None:
        class NotFound(http.server.BaseHTTPRequestHandler):
            def do_POST(self) -> None:
                self.send_response_only(404)
                self.send_header("Content-Length", "0")
                self.end_headers()

            do_GET = do_POST

        server = self.enterContext(http.server.ThreadingHTTPServer(("127.0.0.1", 0), NotFound))
        threading.Thread(target=server.serve_forever).start()
        self.addCleanup(server.shutdown)
        self.addCleanup(self.home.remove_clusters)
        self.home.create_cluster("old", "--nodes=1")
        record = self.home.read("state/old/cluster.json")
        record["daemons"]["kubelet-sim"]["port"] = server.server_port
        self.home.write("state/old/cluster.json", record)
        self.assertIn("--force", self.told("stop", "--name=old", code=1))
        self.assertIn("Its data is kept", self.told("stop", "--name=old", "--force"))


class Scenarios(Step):
    def test_a_timestamp_is_written_as_kubernetes_reads_it(self) -> None:
        def lease(moment: str) -> dict[str, object]:
            return {"apply": {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": {"name": "a"},
                              "spec": {"renewTime": moment}}}

        for wrong in ("2026-01-01t00:00:00.000000z", "2026-01-01T00:00:00.000000+0100"):
            self.assertIn("renewTime", self.lint([lease(wrong)], 1))
        self.run_steps([lease("2026-01-01T00:00:00.000000Z"), lease("2026-01-01T00:00:00.000000+01:00")])

    def test_a_percent_sign_in_a_url_is_encoded(self) -> None:
        def config(url: str) -> str:
            self.write("config.yaml", {"apiVersion": "kubescheduler.config.k8s.io/v1", "kind": "KubeSchedulerConfiguration",
                                       "extenders": [{"urlPrefix": url}]})
            return "--scheduler-config=config.yaml"

        self.write_scenario([{"sleep": "1s"}])
        server = f"127.0.0.1:{free_port()}"
        for wrong, right in ((f"http://a:50%off@{server}", f"http://a:50%25off@{server}"),
                             (f"http://{server}/50%", f"http://{server}/50%25")):
            self.assertIn("URL", self.told("run", "own/s.yaml", config(wrong), code=1))
            self.told("run", "own/s.yaml", config(right))

    def test_a_changed_config_map_is_waited_for(self) -> None:
        def settings(value: str) -> dict[str, object]:
            return {"apply": {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "settings"}, "data": {"a": value}}}

        container = {**POD["spec"]["containers"][0], "volumeMounts": [{"name": "v", "mountPath": "/v"}]}
        pod = {**POD, "spec": {"containers": [container], "volumes": [{"name": "v", "configMap": {"name": "settings"}}]}}
        steps = [settings("old"), {"apply": pod}, {"wait": {"object": "pod/web", "condition": "Ready", "within": "1m"}},
                 {"sleep": "10s"}, settings("new")]
        is_new = {"exec-in": {"pod": "web", "command": ["cat", "/v/a"], "stdout": {"equals": "new"}}}
        self.run_steps([*steps, {"assert": is_new}], code=4)
        self.run_steps([*steps, {"wait": {**is_new, "within": "2m"}}])

    def test_a_check_that_planned_faults_would_skip_needs_fault_steps(self) -> None:
        steps = [{"kubectl": "create deployment web --image=nginx:1.27"},
                 {"wait": {"object": "deployment/web", "rolledOut": True, "within": "1m"}},
                 {"kubectl": "expose deployment web --port=80"}, {"sleep": "5s"},
                 {"always": {"noDowntime": {"service": "default/web"}}}]
        fault = {"component": "scheduler", "kind": "kill", "for": "10s"}
        self.run_steps(steps, code=4, faults=[{"at": "30s", **fault}])
        self.run_steps([*steps, {"fault": fault}, {"sleep": "20s"}])

    def test_an_always_is_limited_to_the_time_before_a_late_fault(self) -> None:
        is_ready = {"object": "node/node-1", "condition": "Ready"}
        faults = [{"at": "1m", "node": "node-1", "kind": "stop", "for": "2m"}]
        self.run_steps([{"always": is_ready}], code=9, faults=faults)
        self.run_steps([{"always": {**is_ready, "for": "30s"}}], faults=faults)

    def test_a_directory_with_both_is_told_what_to_run(self) -> None:
        self.write_scenario([{"sleep": "1s"}])
        self.write("own/pod.yaml", POD)
        self.assertIn("--exclude", self.told("run", "own", code=2))
        self.assertIn("passed", self.told("run", "own/s.yaml"))
        self.assertIn("1 application: 1 ready", self.told("run", "own", "--exclude", "own/s.yaml"))

    def test_the_errors_of_python_are_matched_by_their_names(self) -> None:
        pod = {**POD, "spec": {"containers": [{"name": "app", "image": "python:3.12", "command": ["sleep", "3600"]}]}}
        self.run_steps([{"apply": pod}, {"wait": {"object": "pod/web", "condition": "Ready", "within": "2m"}}, *(
            {"exec-in": {"pod": "web", "command": ["python3", "-c", code], "exitCode": 1,
                         "stderr": {"contains": name, "lacks": former}}}
            for code, name, former in [("print(1 % 0)", "ZeroDivisionError", "modulo by zero"),
                                       ("import math; math.sqrt(-1)", "ValueError", "math domain error")])])


class Jobs(Step):
    def test_a_header_is_moved_to_the_top(self) -> None:
        self.told("sched", "generate", "--jobs=3", "--out=day")
        words = ["sched", "record", "day/replay.yaml", "--runs=1", "--out=golden.json"]
        self.write("day/jobs.csv", f"a,0,1,1,1\n{JOBS_HEADER}z,0,1,1,1\n")
        self.assertIn("above the header", self.told(*words, code=1))
        self.write("day/jobs.csv", f"{JOBS_HEADER}a,0,1,1,1\nz,0,1,1,1\n")
        self.told(*words)
        self.assertRegex((self.home.root / "golden.json").read_text(), r'(?s)"a".*"z"')


class Labs(Step):
    def test_a_full_exam_is_as_short_as_before_with_its_count(self) -> None:
        self.told("exam", "start", "--track=cka", "--full", "--seed=1", "--count=12", "--no-solutions")
        self.assertEqual(len(self.home.kubeloop_json("exam", "finish", code=4)["tasks"]), 12)

    def test_a_variable_of_helm_that_has_no_effect_is_removed(self) -> None:
        self.addCleanup(self.home.remove_clusters)
        self.home.create_cluster("own", "--nodes=1")
        ssh = ["ssh", "--name=own", "node-1", "--"]
        self.assertIn("HELM_KUBETOKEN", self.told(*ssh, "helm create a; HELM_KUBETOKEN=t helm template a", code=2))
        self.assertIn("kind: Deployment", self.told(*ssh, "helm template a"))

    def test_four_objectives_are_renamed(self) -> None:
        self.told("lab", "new", "demo")
        path = self.home.root / "demo/lab.yaml"
        text = path.read_text()
        for exam, domain, former, present in [("cka", "troubleshooting", "pods", "nodes"),
                                              ("cka", "architecture", "api", "extensions"),
                                              ("ckad", "deployment", "packages", "helm"),
                                              ("kcna", "architecture", "resilience", "ecosystem")]:
            for objective, code in ((former, 1), (present, 0)):
                path.write_text(re.sub(r"\{exam: .*", f"{{exam: {exam}, domain: {domain}, objective: {objective}}}", text))
                self.told("lab", "lint", "demo", "--static", code=code)


if __name__ == "__main__":
    suite.main()
