"""kube-proxy's delay: who loses requests when a pod stops, and who does not.

KUBELOOP names the program. No test needs kubectl.
"""
import json
import re

from kubectl_step_test import InHome, suite
from home import wait_until

LOOP = "echo begun; while true; do curl -fsS -m 1 -o /dev/null web 2>&1; sleep 0.05; done"
STOPPED = "kube-proxy still sends connections for Service default/web to pod default/old, which has stopped"


def pod(name, labels, **container):
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name, "labels": labels},
            "spec": {"containers": [{"name": "main", "image": "nginx:1.27", **container}]}}


def start(**container):
    """Two servers, and a client that calls their Service 20 times a second."""
    service = {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web"},
               "spec": {"selector": {"app": "web"}, "ports": [{"port": 80}]}}
    return [{"apply": [service, pod("old", {"app": "web"}, **container), pod("new", {"app": "web"})]},
            {"kubectl": "wait --for=condition=Ready pods --all"},
            {"apply": pod("client", {}, image="curlimages/curl:8.10.1", command=["sh", "-c", LOOP])},
            {"wait": {"logs": {"pod": "client", "contains": "begun"}, "within": "1m"}}]


class Delay(InHome):
    def losses(self, cluster, meanwhile=(), **container):
        steps = [{"delete": {"object": "pod/old"}}, *meanwhile, {"sleep": "8s"}, {"kubectl": "logs client"}]
        report = self.run_steps(steps, setup=start(**container), cluster={"nodes": 1, **cluster}, restless=True)
        return report["steps"][-1]["output"].count(STOPPED)

    def test_the_loss_grows_with_the_delay(self):
        none, usual, long = (self.losses(one) for one in ({"kubeProxyDelay": "0s"}, {}, {"kubeProxyDelay": "4s"}))
        self.assertEqual(none, 0)
        self.assertGreater(usual, 0)
        self.assertGreater(long, 2 * usual)

    def test_a_pause_helps_only_if_it_is_longer_than_the_delay(self):
        pause = {"preStop": {"sleep": {"seconds": 2}}}
        self.assertEqual(self.losses({}, lifecycle=pause), 0)
        self.assertGreater(self.losses({"kubeProxyDelay": "4s"}, lifecycle=pause), 0)

    def test_later_commands_and_checks_see_the_new_state(self):
        meanwhile = [{"wait": {"object": "pod/old", "absent": True, "within": "5s"}},
                     {"assert": {"reaches": {"pod": "client", "to": "web:80"}}},
                     {"exec-in": {"pod": "client",
                                  "command": ["sh", "-ec", "for i in $(seq 20); do curl -fs web; done"]}}]
        self.assertGreater(self.losses({"kubeProxyDelay": "1m"}, meanwhile), 0)

    def test_the_delay_has_a_limit(self):
        self.assertIn("at most 10m", self.lint(start(), 1, cluster={"kubeProxyDelay": "11m"}))

    def test_a_running_cluster_has_the_delay_of_its_file_and_notes_each_loss_once(self):
        self.write("cluster.yaml", {"nodes": 1, "kubeProxyDelay": "2s"})
        self.home.create_cluster("slow", "--cluster-config", "cluster.yaml")
        self.addCleanup(self.home.kubeloop, "down", "--name", "slow")
        self.run_steps([{"kubectl": "delete pod old"}], "--name", "slow", time="real", setup=start(), restless=True)

        def notes():
            log = self.home.request("slow", "/kubeloop/v1/flow?from=1", parse=bytes.decode)
            return [json.loads(note) for note in re.findall(r'"kube_proxy":(\{[^}]*\})', log)]

        wait_until("kube-proxy drops the endpoint", lambda: any(note["name"] == "dropped" for note in notes()))
        self.assertEqual([(note["name"], note["service"], note["pod"], note["client"], note["delay_us"])
                          for note in notes()],
                         [(name, "default/web", "default/old", "default/client", 2_000_000)
                          for name in ("lost", "dropped")])
        log = self.home.request("slow", "/api/v1/namespaces/default/pods/client/log", parse=bytes.decode)
        self.assertEqual(notes()[1]["lost"], log.count(STOPPED))


if __name__ == "__main__":
    suite.main()
