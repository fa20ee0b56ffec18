#!/usr/bin/env python3
"""Lets our API server and Kubernetes' take turns on one etcd: each must serve what the other has written.

usage: same_data.py BIN_FOLDER KUBE_APISERVER [MANIFEST.yaml...]      (default: tests/e2e/manifests and definitions.yaml)
It runs in a network namespace with only loopback. Needs PyYAML, openssl, etcd, unshare and ip.
For each direction and each encryption provider it checks that both servers serve the same objects with the same
revisions, and accept them as updates. It also names those for which such an update is written. Kubernetes' server
decides that by comparing bytes, so it shows values that differ from its own, but also defaults added on reading.
"""
import argparse
import json
import pathlib
import sys
import tempfile

import yaml
from both_servers import Server, differences, enter_own_network, write_credentials
from processes import Etcd, encoded

HERE = pathlib.Path(__file__).resolve().parent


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
    write_credentials(folder)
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
                        default=[*sorted(HERE.parent.glob("e2e/manifests/*.yaml")), HERE / "definitions.yaml"])
    parser.add_argument("--providers", default="aesgcm,aescbc")
    arguments = parser.parse_args()
    enter_own_network()
    documents = [document for path in arguments.manifests for document in yaml.safe_load_all(path.read_text())
                 if document]
    has_failed = False
    for provider in arguments.providers.split(","):
        for we_write in (True, False):
            with tempfile.TemporaryDirectory() as folder:
                prepare(folder, provider)
                etcd = Etcd(folder)
                flags = [f"--etcd-servers={etcd.url}", f"--encryption-provider-config={folder}/encryption"]
                ours = Server("kubeloop", f"{arguments.bin}/apiserver", folder, *flags)
                theirs = Server("kube-apiserver", arguments.kube_apiserver, folder, *flags)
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
