"""Kills and freezes the API servers of a cluster that has three, and reads their merged flow log. Needs etcd.

usage: failover.py BIN_FOLDER [-k PATTERN]
Prints how long clients needed each time; the tests assert only that they recover.
"""
import json
import os
import pathlib
import signal
import subprocess
import sys
import tempfile
import time
import unittest

from envtest_plane import free_port, send, tls, until

KUBELOOP = pathlib.Path(sys.argv.pop(1)).resolve() / "kubeloop"
TEMPORARY = tempfile.TemporaryDirectory()
HOME = pathlib.Path(TEMPORARY.name)
CLUSTER = HOME / "state/kubeloop"
HUBS = ["apiserver-1", "apiserver-2", "apiserver-3"]
PORT = free_port()


def kubeloop(*words):
    done = subprocess.run([KUBELOOP, *words], capture_output=True, text=True, timeout=300, check=False)
    assert done.returncode == 0, f"{words}: {done.stdout}{done.stderr}"
    return done.stdout


def setUpModule():
    os.environ.update(KUBELOOP_HOME=f"{HOME}/state", KUBECONFIG=f"{HOME}/config")
    unittest.addModuleCleanup(TEMPORARY.cleanup)
    unittest.addModuleCleanup(kubeloop, "down")
    kubeloop("up", "--store", "etcd", "--etcd-members", "1", "--apiservers", "3", "--nodes", "1", "--port", str(PORT))


def daemons():
    return json.loads((CLUSTER / "cluster.json").read_text())["daemons"]


def ask(method, path, body=None, port=PORT):
    return send(port, tls(CLUSTER / "pki/ca.crt", CLUSTER / "pki/admin"), method, path, body)


def deploy(name):
    """Needs the controller manager, the scheduler and a kubelet, and all of their watches."""
    path, labels = "/apis/apps/v1/namespaces/default/deployments", {"app": name}
    template = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "web", "image": "nginx"}]}}
    wanted = {"metadata": {"name": name}, "spec": {"selector": {"matchLabels": labels}, "template": template}}
    until(f"{name} is created", lambda: ask("POST", path, wanted)[0] in (201, 409))

    def is_ready():
        code, found = ask("GET", f"{path}/{name}")
        return code == 200 and found["status"].get("readyReplicas") == 1

    until(f"{name} is ready", is_ready, 0.1)


class Failover(unittest.TestCase):
    def test_all_goes_on_without_any_one_server(self):
        deploy("pulled")
        began = time.monotonic()
        deploy("usual")
        print(f"\na Deployment is ready after {time.monotonic() - began:.1f} s", file=sys.stderr)
        for hub, how in [(hub, signal.SIGKILL) for hub in HUBS] + [(HUBS[0], signal.SIGSTOP)]:
            before, began = daemons(), time.monotonic()
            os.kill(before[hub]["pid"], how)
            try:
                deploy(f"{hub}-{how.name.lower()}")
            finally:
                if how == signal.SIGSTOP:
                    os.kill(before[hub]["pid"], signal.SIGCONT)
            print(f"after {how.name} of {hub}: {time.monotonic() - began:.1f} s", file=sys.stderr)
            kubeloop("up")
            others = set(before) - {hub}
            self.assertEqual([daemons()[name]["pid"] for name in others], [before[name]["pid"] for name in others])

    def test_up_starts_a_dead_balancer_at_the_same_port(self):
        os.kill(daemons()["balancer"]["pid"], signal.SIGKILL)
        until("the port is closed", lambda: ask("GET", "/readyz")[0] == 0)
        kubeloop("up")
        self.assertRegex(kubeloop("status"), rf"\nbalancer +running +pid \d+ +port {PORT}\n")

    def test_the_flow_log_has_each_write_once_with_its_server(self):
        path = "/api/v1/namespaces/default/configmaps"
        for hub in HUBS:
            self.assertEqual(ask("POST", path, {"metadata": {"name": hub}}, daemons()[hub]["port"])[0], 201)
        events = [json.loads(line) for line in kubeloop("flow", "-o", "json").splitlines()]
        self.assertEqual([event["seq"] for event in events], list(range(1, len(events) + 1)))
        ours = [event for event in events if event["kind"] == "commit" and "/default/apiserver-" in event["object"]
                and event["object"].startswith("configmaps/")]
        self.assertEqual([event["apiserver"] for event in ours], HUBS)
        for commit in ours:
            kinds = [event["kind"] for event in events if event.get("id") == commit["id"]]
            self.assertEqual([kind for kind in kinds if kind != "stage"], ["request", "commit"])
        self.assertRegex(kubeloop("flow"), r"Z etcd .* wrote configmaps/default/apiserver-2 .* through apiserver-2\n")

    def test_the_story_has_lanes_for_its_servers_and_for_etcd(self):
        kubeloop("run", "pod-creation", "--name", "kubeloop", "--report", f"mermaid={HOME}/story.mmd")
        story = (HOME / "story.mmd").read_text()
        # Only servers that take part have a lane, and after the kills all clients may be at the same one.
        self.assertRegex(story, r" as apiserver-\d\n  participant p\d as etcd\n")
        self.assertEqual(story.count(" binds web "), 1)

    def test_the_story_of_a_new_cluster_begins_with_its_first_node(self):
        story = kubeloop("run", "pod-creation", "--time", "real", "--etcd-members", "1", "--apiservers", "3", "--raw")
        self.assertRegex(story, r"create nodes/\S+  -> rev \d+  at apiserver-\d")


if __name__ == "__main__":
    unittest.main()
