#!/usr/bin/env python3
"""Lets our API server and Kubernetes' take turns on one etcd: each must serve what the other has written.

usage: same_data.py BIN_FOLDER KUBE_APISERVER [MANIFEST.yaml...]      (default: tests/manifests and definitions.yaml)
It runs in a network namespace with only loopback. Needs PyYAML, openssl, etcd, unshare and ip.
For each direction and each encryption provider it checks that both servers serve the same objects with the same
revisions, and accept them as updates. It also names those for which such an update is written. Kubernetes' server
decides that by comparing bytes, so it shows values that differ from its own, but also defaults added on reading.
"""
import argparse
import http.client
import json
import os
import pathlib
import ssl
import subprocess
import sys
import tempfile

import yaml
from processes import Etcd, Process, encoded, eventually, free_port

HERE = pathlib.Path(__file__).resolve().parent


class Server(Process):
    def __init__(self, name, program, folder, etcd):
        port = free_port()
        self.name = name
        super().__init__([program, f"--secure-port={port}", "--bind-address=127.0.0.1", f"--etcd-servers={etcd.url}",
                          f"--tls-cert-file={folder}/certificate", f"--tls-private-key-file={folder}/key",
                          f"--token-auth-file={folder}/tokens", f"--service-account-key-file={folder}/key",
                          f"--service-account-signing-key-file={folder}/key", "--advertise-address=10.0.0.1",
                          "--service-account-issuer=https://localhost", "--service-cluster-ip-range=10.96.0.0/12",
                          "--authorization-mode=RBAC", "--allow-privileged=true",
                          f"--encryption-provider-config={folder}/encryption"], port, f"{folder}/{name}.log")

    def __enter__(self):
        self.launch()
        eventually(lambda: self.process.poll() is not None or self.send("GET", "/readyz")[0] == 200, "it is ready")
        assert self.process.poll() is None, self.log()[-2000:]
        return self

    def __exit__(self, *_):
        self.kill()

    def connect(self):
        return AdminConnection("127.0.0.1", self.port, context=ssl._create_unverified_context())

    def path_of(self, document):
        version = document["apiVersion"]
        root = f"/apis/{version}" if "/" in version else f"/api/{version}"

        def find():
            code, answer = self.send("GET", root)
            return code == 200 and next((resource for resource in answer["resources"]
                                         if resource["kind"] == document["kind"] and "/" not in resource["name"]), None)

        resource = eventually(find, f"{self.name} serves {version} {document['kind']}")
        namespace = f"/namespaces/{document['metadata'].get('namespace', 'default')}" if resource["namespaced"] else ""
        return f"{root}{namespace}/{resource['name']}"


class AdminConnection(http.client.HTTPSConnection):
    def endheaders(self, *arguments, **options):
        self.putheader("Authorization", "Bearer admin")
        super().endheaders(*arguments, **options)


def write_all(server, documents):
    """Returns the paths of the objects."""
    paths = []
    for document in documents:
        collection = server.path_of(document)
        if document["kind"] == "Pod":  # no controller makes its account
            server.send("POST", collection.removesuffix("pods") + "serviceaccounts", {"metadata": {"name": "default"}})
        code, made = server.send("POST", collection, document)
        if code == 201:
            paths.append(f"{collection}/{made['metadata']['name']}")
        else:
            print(f"  left out, because {server.name} refuses it: {made['message'][:200]}")
    return paths


def differences(ours, theirs, path=""):
    if isinstance(ours, dict) and isinstance(theirs, dict):
        absent = "(absent)"
        return [line for key in sorted({*ours, *theirs})
                for line in differences(ours.get(key, absent), theirs.get(key, absent), f"{path}.{key}")]
    if isinstance(ours, list) and isinstance(theirs, list) and len(ours) == len(theirs):
        return [line for index, pair in enumerate(zip(ours, theirs, strict=True))
                for line in differences(*pair, f"{path}[{index}]")]
    return [] if ours == theirs else [f"{path}: {json.dumps(ours)[:200]} and {json.dumps(theirs)[:200]}"]


def is_rewritten(reader, document):
    """Whether an update without a change is known to be written."""
    if reader.name == "kubeloop":
        return document["kind"] in ("Lease", "Event")  # it keeps no managedFields of these
    if document["apiVersion"].startswith("resource.k8s.io/"):
        return int(reader.must("GET", "/version")["minor"]) < 35  # these store v1beta2
    return document["kind"] in ("CustomResourceDefinition", "APIService")  # we sort the members of their JSON


def check(writer, reader, documents):
    """Returns the number of objects that were compared, and the problems."""
    with writer:
        paths = write_all(writer, documents)
        written = {path: writer.must("GET", path) for path in paths}
    problems = []
    with reader:
        for path, then in written.items():
            now = reader.must("GET", path)
            # The controllers inside both servers write conditions, at any time.
            if now["metadata"]["resourceVersion"] != then["metadata"]["resourceVersion"] and "status" in now:
                for document in (now, then):
                    del document["status"], document["metadata"]["resourceVersion"]
                    document["metadata"].pop("managedFields", None)
            problems += [f"{path}{line}" for line in differences(then, now)]
            again = reader.must("GET", path)
            code, answer = reader.send("PUT", path, again)
            if code != 200:
                problems.append(f"{path}: an update without a change is refused: {answer['message']}")
            elif answer["metadata"] != again["metadata"] and not is_rewritten(reader, again):
                print(f"  {reader.name} writes {path} at an update without a change")
        for line in reader.log().splitlines():
            if "cannot be decoded" in line or "repairing" in line or "failed to decode" in line:
                problems.append(f"{reader.name} logs: {line[:300]}")
    return len(written), problems


def prepare(folder, provider):
    subprocess.run(["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=localhost",
                    "-keyout", "key", "-out", "certificate"], cwd=folder, check=True, capture_output=True)
    pathlib.Path(folder, "tokens").write_text("admin,admin,admin,system:masters\n")
    resources = ["*.*"] if provider == "aescbc" else ["secrets", "deployments.apps", "*.example.com"]
    keys = {provider: {"keys": [{"name": "first", "secret": encoded("k" * 32)}]}}
    pathlib.Path(folder, "encryption").write_text(json.dumps({
        "apiVersion": "apiserver.config.k8s.io/v1", "kind": "EncryptionConfiguration",
        "resources": [{"resources": resources, "providers": [keys]}]}))


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("bin")
    parser.add_argument("kube_apiserver")
    parser.add_argument("manifests", nargs="*", type=pathlib.Path,
                        default=[*sorted(HERE.parent.glob("manifests/*.yaml")), HERE / "definitions.yaml"])
    parser.add_argument("--providers", default="aesgcm,aescbc")
    parser.add_argument("--inside", action="store_true", help=argparse.SUPPRESS)
    arguments = parser.parse_args()
    if not arguments.inside:
        os.execvp("unshare", ["unshare", "--net", "--map-root-user", sys.executable, *sys.argv, "--inside"])
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    documents = [document for path in arguments.manifests for document in yaml.safe_load_all(path.read_text())
                 if document]
    has_failed = False
    for provider in arguments.providers.split(","):
        for we_write in (True, False):
            with tempfile.TemporaryDirectory() as folder:
                prepare(folder, provider)
                etcd = Etcd(folder)
                ours = Server("kubeloop", f"{arguments.bin}/apiserver", folder, etcd)
                theirs = Server("kube-apiserver", arguments.kube_apiserver, folder, etcd)
                writer, reader = (ours, theirs) if we_write else (theirs, ours)
                try:
                    etcd.start()
                    compared, problems = check(writer, reader, documents)
                finally:
                    for process in (ours, theirs, etcd):
                        process.kill()
            print(f"{writer.name} writes, {reader.name} reads, {provider}: {compared} objects, {len(problems)} problems")
            print("".join(f"  {problem}\n" for problem in problems), end="", flush=True)
            has_failed |= bool(problems) or compared == 0
    sys.exit(1 if has_failed else 0)


if __name__ == "__main__":
    main()
