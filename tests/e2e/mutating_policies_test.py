#!/usr/bin/env python3
"""Sends MutatingAdmissionPolicies and objects to our API server, and expects what kube-apiserver v1.36 has answered.

usage: mutating_policies_test.py                                     ($APISERVER is the program under test)
       mutating_policies_test.py --record KUBE_APISERVER [CASE...]   (needs etcd, unshare and ip)
tests/golden/mutating-policies/README.md explains the cases.
"""
import contextlib
import copy
import functools
import http.client
import http.server
import json
import os
import pathlib
import re
import ssl
import sys
import tempfile
import threading
import unittest

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "etcd-store"))
from both_servers import Server, differences, enter_own_network, write_credentials  # noqa: E402
from processes import Etcd, encoded, eventually, main  # noqa: E402

GOLDEN = pathlib.Path(__file__).resolve().parents[1] / "golden/mutating-policies/cases.jsonl"
LINES = [json.loads(line) for line in GOLDEN.read_text().splitlines()]
TARGETS = {line["target"]: line for line in LINES if "target" in line}
CASES = {line["case"]: line for line in LINES if "case" in line}
REGISTRATION = "/apis/admissionregistration.k8s.io/v1"
POLICIES, BINDINGS = f"{REGISTRATION}/mutatingadmissionpolicies", f"{REGISTRATION}/mutatingadmissionpolicybindings"
VARYING = re.compile(r"\.(metadata|details)\.(.*name|uid|creationTimestamp|resourceVersion|managedFields|generation)")
TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io"


class Appender(http.server.BaseHTTPRequestHandler):
    """A webhook that appends its path to data.log of a ConfigMap; with the path /idle it changes nothing."""

    def do_POST(self):
        review = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        request, mark = review.pop("request"), self.path[1:].partition("?")[0]
        review["response"] = {"uid": request["uid"], "allowed": True}
        if mark != "idle":
            patch = [{"op": "add", "path": "/data/log", "value": request["object"]["data"]["log"] + mark}]
            review["response"].update(patchType="JSONPatch", patch=encoded(json.dumps(patch)))
        text = json.dumps(review).encode()
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text)

    def log_message(self, *_):
        pass


@contextlib.contextmanager
def webhook(folder):
    """Yields its clientConfig."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(f"{folder}/certificate", f"{folder}/key")
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Appender) as server:
        server.socket = context.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield {"url": f"https://localhost:{server.server_port}",
               "caBundle": encoded(pathlib.Path(folder, "certificate").read_bytes())}
        server.shutdown()


@functools.cache
def connection_to(server):
    """One for all requests, which saves their TLS handshakes. It opens again after it has been closed."""
    return server.connect()


def exchange(server, method, path, body=None, **headers):
    """Returns the code, the answer and the warnings."""
    content = "application/merge-patch+json" if method == "PATCH" else "application/json"
    connection = connection_to(server)
    connection.request(method, path, body and json.dumps(body), {"Content-Type": content, **headers})
    try:
        response = connection.getresponse()
    except http.client.RemoteDisconnected:  # kube-apiserver has panicked
        connection.close()
        return 500, {"code": 500, "message": "(no response)"}, []
    return response.status, json.loads(response.read()), response.headers.get_all("Warning", [])


def refusal(status):
    causes = [cause["message"] for cause in status.get("details", {}).get("causes", [])]
    return {"code": status["code"], "reason": status.get("reason"), "message": status["message"], "causes": len(causes)}


def lines_of(value, path=""):
    """Each scalar and each empty collection with its path, but for what differs between two requests."""
    if VARYING.fullmatch(path):
        return set()
    if value and isinstance(value, dict | list):
        parts = value.items() if isinstance(value, dict) else enumerate(value)
        return {line for key, part in parts for line in lines_of(part, f"{path}.{key}")}
    return {f"{path}={json.dumps(value)}"}


class Case:
    def __init__(self, server, name, given):
        self.server, self.name, self.given = server, name, given
        self.target = TARGETS[given.get("on", "configmap")]
        self.collection = server.path_of(self.manifest(name))
        self.answer = {}

    def rule(self):
        group, _, version = self.target["object"]["apiVersion"].rpartition("/")
        resource = self.collection.rpartition("/")[2]
        return {"apiGroups": [group], "apiVersions": [version], "operations": [self.target.get("operation", "CREATE")],
                "resources": [resource + self.target.get("subresource", "")], "resourceNames": [self.name]}

    def manifest(self, name):
        manifest = copy.deepcopy(self.target["object"])
        manifest.setdefault("metadata", {})["name"] = name
        return manifest

    def write(self, collection, name, spec):
        user = {"Impersonate-User": self.given["as"]} if "as" in self.given else {}
        body = {"metadata": {"name": name}, "spec": spec}
        code, made, warnings = exchange(self.server, "POST", collection, body, **user)
        if code != 201:
            self.answer.setdefault("refused", []).append(refusal(made))
        if warnings:
            self.answer.setdefault("warnings", []).extend(warnings)
        if self.given.get("show") and code == 201:
            table = exchange(self.server, "GET", f"{collection}/{name}", Accept=TABLE)[1]
            self.answer.setdefault("shown", []).append({
                "spec": made["spec"], "generation": made["metadata"]["generation"],
                "cells": table["rows"][0]["cells"][:-1],
                "columns": [column["name"] for column in table["columnDefinitions"]]})

    def install(self, hook):
        mutations = [{"patchType": "JSONPatch", "jsonPatch": {"expression": text}} if text.lstrip().startswith("[") else
                     {"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": text}}
                     for text in self.given.get("do", [])]
        rule = {**self.rule(), **self.given.get("rule", {})}
        self.write(POLICIES, self.name, {"matchConstraints": {"resourceRules": [rule]}, "reinvocationPolicy": "Never",
                                         "mutations": mutations, **self.given.get("policy", {})})
        self.write(BINDINGS, self.name, {"policyName": self.name, **self.given.get("binding", {})})
        hooks = [{"name": f"{mark}.example.com", "clientConfig": {**hook, "url": f"{hook['url']}/{mark}"},
                  "rules": [{key: value for key, value in rule.items() if key != "resourceNames"}],
                  "matchConditions": [{"name": "own", "expression": f"request.name == '{self.name}'"}],
                  "reinvocationPolicy": again, "sideEffects": "None", "admissionReviewVersions": ["v1"]}
                 for mark, again in self.given.get("webhooks", {}).items()]
        if hooks:
            self.server.must("POST", f"{REGISTRATION}/mutatingwebhookconfigurations",
                             {"metadata": {"name": self.name}, "webhooks": hooks})

    def request(self, name):
        manifest, collection = self.manifest(name), self.collection
        if "method" not in self.target:
            return exchange(self.server, "POST", f"{collection}?dryRun=All", manifest)[:2]
        self.server.send("POST", collection, manifest)
        body = json.loads(json.dumps(self.target.get("body")).replace("NAME", name))
        path = f"{collection}/{name}{self.target.get('subresource', '')}{self.target.get('query', '?dryRun=All')}"
        return exchange(self.server, self.target["method"], path, body)[:2]

    def play(self):
        if "refused" not in self.answer:
            code, answer = self.request(self.name)
            if code >= 300:
                self.answer["refusal"] = refusal(answer)
            else:
                plain, changed = lines_of(self.request(f"plain-{self.name}")[1]), lines_of(answer)
                self.answer["changes"] = [f"-{line}" for line in sorted(plain - changed)] + sorted(changed - plain)
        return self.answer


def play_all(server, folder, names):
    for manifest in (line["setup"] for line in LINES if "setup" in line):
        server.must("POST", server.path_of(manifest), manifest)
    with webhook(folder) as hook:
        cases = [Case(server, name, given) for name, given in CASES.items() if name in names or name == "ready"]
        for case in cases:
            case.install(hook)
        # kube-apiserver needs some seconds until it knows all policies, and the schemas of custom resources.
        eventually(lambda: cases[-1].request("ready")[1].get("spec", {}).get("ready"), "the policies take effect")
        return {case.name: case.play() for case in cases}


def record(program, *names):
    enter_own_network()
    with tempfile.TemporaryDirectory() as folder, contextlib.ExitStack() as stack:
        write_credentials(folder)
        etcd = Etcd(folder)
        stack.callback(etcd.kill)
        etcd.start()
        server = stack.enter_context(Server("kube-apiserver", program, folder, f"--etcd-servers={etcd.url}"))
        answers = play_all(server, folder, names or CASES)
    for name, answer in answers.items():
        CASES[name]["answer"] = answer
    GOLDEN.write_text("".join(f"{json.dumps(line)}\n" for line in LINES))


class MutatingPolicies(unittest.TestCase):
    def start(self, *flags):
        self.folder = self.enterContext(tempfile.TemporaryDirectory())
        write_credentials(self.folder)
        return self.enterContext(Server("kubeloop", os.environ["APISERVER"], self.folder, "--store=memory", *flags))

    def test_all_cases_are_answered_as_by_kube_apiserver(self):
        ours = play_all(self.start("--kubernetes-version=1.36"), self.folder, CASES)
        for name, case in CASES.items():
            with self.subTest(name):
                if "ours" not in case:
                    self.assertEqual(differences(ours[name], case["answer"]), [])
                    continue
                self.assertEqual(list(ours[name]), list(case["answer"]))
                self.assertIn(case["ours"], (ours[name].get("refusal") or ours[name]["refused"][0])["message"])

    def test_the_default_release_has_no_such_policies(self):
        server = self.start()
        self.assertEqual([server.send("GET", path)[0] for path in (POLICIES, BINDINGS)], [404, 404])

    def test_the_plugin_can_be_disabled(self):
        server = self.start("--kubernetes-version=1.36", "--disable-admission-plugins=MutatingAdmissionPolicy")
        case = Case(server, "label", CASES["label"])
        case.install(None)
        self.assertEqual(case.play(), {"changes": []})


if __name__ == "__main__":
    if sys.argv[1:2] == ["--record"]:
        record(*sys.argv[2:])
    else:
        main()
