"""Stores objects with an API server of Kubernetes 1.35, restarts it as one of 1.36, and compares its responses with
those of kube-apiserver v1.36.

usage to record the responses again: upgrade_test.py --record OLDER_KUBE_APISERVER KUBE_APISERVER
Each line of tests/golden/upgrade-1.36.jsonl is a request: `do`, and perhaps `body`, `type` (of a patch), `headers` and
`user`. It is sent to the older server if it has `before`, and repeated while it gets 404 if it has `waits`. `keep`
names the field with the token of the user "kept". `got` has the recorded code, warnings and errors, and the fields
that `only` names, where `owned` stands for the fields that have been applied.
"""
import contextlib
import http.client
import json
import os
import pathlib
import re
import ssl
import sys
import tempfile

from both_servers import Server, enter_own_network, write_credentials
from processes import PATIENCE, Etcd, EtcdTest, eventually, main

RECORDING = pathlib.Path(__file__).resolve().parents[1] / "golden/upgrade-1.36.jsonl"
POD_IN_ERROR = re.compile(r'\{.*"Containers":.*\}')  # two thousand bytes each


def read_steps():
    return [json.loads(line) for line in RECORDING.read_text().splitlines()]


def field_of(document, path):
    """`path` is like "spec/ports/0"; * stands for all items of a list."""
    name, _, rest = path.partition("/")
    if not path or document is None:
        return document
    if name == "*":
        return [field_of(item, rest) for item in document]
    return field_of(document[int(name)] if name.isdigit() else document.get(name), rest)


class Player:
    def __init__(self, folder, steps):
        self.steps, self.kept = steps, ""
        write_credentials(folder)
        users = {step["user"] for step in steps if "user" in step}
        with pathlib.Path(folder, "tokens").open("a") as tokens:
            tokens.writelines(f"{user},{user},{user}\n" for user in users)

    def exchange(self, server, step):
        method, path = step["do"].split()
        user = step.get("user", "admin")
        media_type = step.get("type", "merge-patch+json" if method == "PATCH" else "json")
        headers = [("Authorization", f"Bearer {self.kept if user == 'kept' else user}"), ("User-Agent", "test"),
                   ("Content-Type", f"application/{media_type}")]
        body = json.dumps(step["body"]).encode() if "body" in step else b""
        connection = http.client.HTTPSConnection("127.0.0.1", server.port, timeout=PATIENCE,
                                                 context=ssl._create_unverified_context())
        with contextlib.closing(connection):
            connection.putrequest(method, path)
            for name, value in [*headers, ("Content-Length", len(body)), *step.get("headers", [])]:
                connection.putheader(name, value)
            connection.endheaders(body)
            response = connection.getresponse()
            return response.status, response.headers.get_all("Warning", []), json.loads(response.read())

    def play(self, server, step):
        """Returns what is compared."""
        if step.get("waits"):
            eventually(lambda: server.send("GET", step["do"].split()[1].partition("?")[0])[0] != 404, step["do"])
        code, warnings, answer = self.exchange(server, step)
        if "keep" in step:
            self.kept = field_of(answer, step["keep"])
        got = {"code": code}
        if step.get("before"):
            return got
        if warnings:
            got["warnings"] = [json.loads(warning.removeprefix("299 - ")) for warning in warnings]
        if code >= 300:
            causes = answer.get("details", {}).get("causes", [])
            errors = [f"{cause.get('field')}: {cause['message']}" for cause in causes] or [answer["message"]]
            got["errors"] = [POD_IN_ERROR.sub("<pod>", error) for error in errors]
        elif "only" in step:
            managers = field_of(answer, "metadata/managedFields") or []
            answer["owned"] = [entry["fieldsV1"] for entry in managers if entry["operation"] == "Apply"]
            got["fields"] = [field_of(answer, path) for path in step["only"]]
        return got

    def play_all(self, older, newer):
        """Yields each step with what it got."""
        for server, is_older in ((older, True), (newer, False)):
            with server:
                for step in self.steps:
                    if step.get("before", False) == is_older:
                        yield step, self.play(server, step)


class Upgrade(EtcdTest):
    maxDiff = None

    def test_the_newer_server_responds_as_the_real_one(self):
        player = Player(self.folder, read_steps())
        store = f"--etcd-servers={self.start_etcd().url}"
        servers = [Server(release, os.environ["APISERVER"], self.folder, store, f"--kubernetes-version={release}",
                          f"--emulated-version={release}") for release in ("1.35", "1.36")]
        for server in servers:
            self.addCleanup(server.kill)
        for step, got in player.play_all(*servers):
            with self.subTest(about=step.get("about"), do=step["do"]):
                self.assertEqual(got, step["got"])


def record(older, newer):
    enter_own_network()
    with tempfile.TemporaryDirectory() as folder, contextlib.ExitStack() as stack:
        player, etcd = Player(folder, read_steps()), Etcd(folder)
        servers = [Server(name, program, folder, f"--etcd-servers={etcd.url}")
                   for name, program in (("older", older), ("newer", newer))]
        for process in (etcd, *servers):
            stack.callback(process.kill)
        etcd.start()
        lines = [json.dumps({**step, "got": got}, separators=(",", ":")) for step, got in player.play_all(*servers)]
    RECORDING.write_text("\n".join(lines) + "\n")


if __name__ == "__main__":
    if sys.argv[1:2] == ["--record"]:
        record(*sys.argv[2:])
    else:
        main()
