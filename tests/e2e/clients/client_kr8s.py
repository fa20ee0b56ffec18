"""Uses a running cluster (KUBECONFIG) through kr8s: objects, logs, exec and port-forward."""

import re
import socket
import time
import urllib.request

import kr8s
from kr8s.objects import Namespace, Pod


def until(what, holds):
    end = time.monotonic() + 30
    while not holds():
        assert time.monotonic() < end, f"not within 30 s: {what}"
        time.sleep(0.05)


def check_logs(pod):
    until("the log has lines", lambda: list(pod.logs()))
    (last,) = pod.logs(tail_lines=1, timestamps=True)
    assert re.match(r"\d{4}-\d\d-\d\dT", last), last
    assert next(iter(pod.logs(follow=True))) == next(iter(pod.logs()))


def check_exec(pod):
    ended = pod.exec(["sh", "-c", "echo out; echo err >&2; exit 3"], check=False)
    assert (ended.stdout, ended.stderr, ended.returncode) == (b"out\n", b"err\n", 3), ended
    assert pod.exec(["echo", "hi"]).stdout == b"hi\n"


def check_port_forward(pod):
    direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    # With "auto", kr8s draws a port, which a connection of another suite may have.
    with socket.create_server(("127.0.0.1", 0)) as unused:
        free_port = unused.getsockname()[1]
    with pod.portforward(remote_port=80, local_port=free_port) as port:
        for _ in range(2):
            assert b"Welcome to nginx" in direct.open(f"http://127.0.0.1:{port}/", timeout=30).read()


def main():
    namespace = Namespace({"metadata": {"name": "kr8s"}})
    namespace.create()
    until("the namespace has a service account", lambda: list(kr8s.get("serviceaccounts", namespace="kr8s")))
    probe = {"tcpSocket": {"port": 80}, "periodSeconds": 1}
    container = {"name": "main", "image": "nginx:1.27", "readinessProbe": probe}
    pod = Pod({"metadata": {"name": "web", "namespace": "kr8s"}, "spec": {"containers": [container]}})
    pod.create()
    pod.wait("condition=Ready", timeout=30)
    pod.label({"seen": "yes"})
    assert [found.name for found in kr8s.get("pods", namespace="kr8s", label_selector={"seen": "yes"})] == ["web"]
    check_logs(pod)
    check_exec(pod)
    check_port_forward(pod)
    namespace.delete()


main()
