"""Starts a real etcd and API servers on loopback, and talks to them. $APISERVER is the program under test."""
import base64
import contextlib
import http.client
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import time
import unittest

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "tools"))
from ports import free_port  # noqa: E402
from suite import main  # noqa: E402, F401

ETCD = shutil.which(os.environ.get("KUBELOOP_ETCD", "etcd"))
PATIENCE = 90  # seconds; nothing depends on it unless it fails


def eventually(condition, what):
    """Returns the first true value of condition()."""
    end = time.monotonic() + PATIENCE
    while time.monotonic() < end:
        with contextlib.suppress(OSError, http.client.HTTPException):
            if value := condition():
                return value
        time.sleep(0.05)
    raise AssertionError(f"never happened: {what}")


class Process:
    def __init__(self, command, port, log):
        self.command, self.port, self.log_path, self.process = command, port, pathlib.Path(log), None

    def launch(self):
        with self.log_path.open("ab") as log:
            self.process = subprocess.Popen(self.command, stdout=log, stderr=log)

    def kill(self):
        if self.process:
            self.process.kill()
            self.process.wait()

    def log(self):
        return self.log_path.read_text(errors="replace")

    def connect(self):
        return http.client.HTTPConnection("127.0.0.1", self.port, timeout=PATIENCE)

    def send(self, method, path, body=None):
        """Returns the code, and the answer as JSON if it is that."""
        with contextlib.closing(self.connect()) as connection:
            text = body and json.dumps(body, separators=(",", ":"))
            connection.request(method, path, text, {"Content-Type": "application/json"})
            response = connection.getresponse()
            text = response.read().decode()
        return response.status, json.loads(text) if text.startswith("{") else text

    def must(self, method, path, body=None):
        code, answer = self.send(method, path, body)
        assert code < 300, f"{method} {path}: {code} {answer}"
        return answer


def encoded(value):
    return base64.b64encode(value if isinstance(value, bytes) else value.encode()).decode()


class Etcd(Process):
    """One member, which is asked through its gateway for JSON."""

    def __init__(self, folder, *flags):
        port, peer = free_port(), f"http://127.0.0.1:{free_port()}"
        self.url, self.data = f"http://127.0.0.1:{port}", pathlib.Path(folder, f"etcd-{port}")
        super().__init__([ETCD, f"--data-dir={self.data}", f"--listen-client-urls={self.url}",
                          f"--advertise-client-urls={self.url}", f"--listen-peer-urls={peer}",
                          f"--initial-advertise-peer-urls={peer}", f"--initial-cluster=default={peer}",
                          "--heartbeat-interval=20", "--election-timeout=100", *flags], port, f"{self.data}.log")

    def start(self):
        self.launch()
        eventually(lambda: self.send("POST", "/v3/kv/range", {"key": encoded("x")})[0] == 200, "etcd starts")

    def put(self, key, value):
        return int(self.must("POST", "/v3/kv/put", {"key": encoded(key), "value": encoded(value)})["header"]["revision"])

    def delete(self, key):
        self.must("POST", "/v3/kv/deleterange", {"key": encoded(key)})

    def entries(self, prefix):
        """By key, each with its value as bytes."""
        end = prefix[:-1] + chr(ord(prefix[-1]) + 1)
        found = self.must("POST", "/v3/kv/range", {"key": encoded(prefix), "range_end": encoded(end)}).get("kvs", [])
        return {base64.b64decode(entry["key"]).decode(): {**entry, "value": base64.b64decode(entry.get("value", ""))}
                for entry in found}

    def compact(self):
        self.must("POST", "/v3/kv/compaction", {"revision": self.put("foreign", "x"), "physical": True})


class Hub(Process):
    def __init__(self, folder, etcd_url, *flags):
        port = free_port()
        super().__init__([os.environ["APISERVER"], "--insecure", f"--secure-port={port}", f"--etcd-servers={etcd_url}",
                          *flags], port, f"{folder}/hub-{port}.log")

    def wait_until_ready(self):
        eventually(lambda: self.send("GET", "/readyz")[0] == 200, "the API server is ready")

    def watch(self, path, revision):
        """Opens a watch at once, and returns an iterator of its events."""
        connection = self.connect()
        connection.request("GET", f"{path}?watch=1&resourceVersion={revision}")
        return map(json.loads, connection.getresponse())


@unittest.skipUnless(ETCD, "there is no etcd (package etcd-server)")
class EtcdTest(unittest.TestCase):
    def setUp(self):
        self.folder = self.enterContext(tempfile.TemporaryDirectory())

    def start_etcd(self, *flags):
        etcd = Etcd(self.folder, *flags)
        self.addCleanup(etcd.kill)
        etcd.start()
        return etcd

    def launch_hub(self, etcd_url, *flags):
        hub = Hub(self.folder, etcd_url, *flags)
        self.addCleanup(hub.kill)
        hub.launch()
        return hub

    def start_hubs(self, etcd, count, *flags):
        """They start at the same time, with the same seed."""
        hubs = [self.launch_hub(etcd.url, "--seed=1", f"--advertise-address=10.0.0.{number + 1}", *flags)
                for number in range(count)]
        for hub in hubs:
            hub.wait_until_ready()
        return hubs


MAPS = "/api/v1/namespaces/default/configmaps"


def named(name, **members):
    return {"metadata": {"name": name}, **members}


def revision_of(answer):
    return int(answer["metadata"]["resourceVersion"])
