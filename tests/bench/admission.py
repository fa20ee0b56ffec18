#!/usr/bin/env python3
"""Measures the server's CPU for a user's create and get of a pod: with nothing configured, and with 20 policies.

usage: admission.py BIN_FOLDER [--before FOLDER] [--peers FOLDER]
--before has another build of apiserver, with which the first two figures are compared. --peers has kube-apiserver and
etcd, with which the third is compared. The servers take turns, and the median of the rounds counts.
"""
import argparse
import itertools
import statistics
import tempfile
import time

from servers import our_server, their_server

PODS = "/api/v1/namespaces/default/pods"
POLICIES = "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolic"
RULES = ["object.spec.containers.all(c, !c.image.endsWith(':latest'))",
         "has(object.metadata.labels) && 'team' in object.metadata.labels",
         "object.spec.containers.all(c, has(c.resources.limits) && quantity(c.resources.limits.memory).isLessThan("
         "quantity('1Gi')))",
         "!has(object.spec.hostNetwork) || !object.spec.hostNetwork",
         "object.metadata.name.matches('^[a-z0-9-]+$')"]
NUMBERS = itertools.count()


def pod(name, image="example.com/web:1.0"):
    container = {"name": "web", "image": image, "resources": {"limits": {"cpu": "500m", "memory": "128Mi"}}}
    return {"metadata": {"name": name, "labels": {"team": "shop"}}, "spec": {"containers": [container]}}


def prepare(server):
    server.start()
    while server.send("POST", "/api/v1/namespaces/default/serviceaccounts", {"metadata": {"name": "default"}})[0] > 201:
        time.sleep(0.1)
    server.must("POST", "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings",
                {"metadata": {"name": "user"}, "roleRef": {"kind": "ClusterRole", "name": "cluster-admin"},
                 "subjects": [{"kind": "User", "name": "user"}]})
    server.token = "user"  # an administrator is exempt from fairness
    while server.send("POST", PODS, pod("web"))[0] != 201:
        time.sleep(0.1)


def add_policies(server):
    match = {"resourceRules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE", "UPDATE"],
                                "resources": ["pods"]}]}
    for number in range(20):
        name = {"name": f"policy-{number}"}
        rule = {"expression": RULES[number % len(RULES)]}
        server.must("POST", POLICIES + "ies",
                    {"metadata": name, "spec": {"matchConstraints": match, "validations": [rule]}})
        server.must("POST", POLICIES + "ybindings",
                    {"metadata": name, "spec": {"policyName": name["name"], "validationActions": ["Deny"]}})
    time.sleep(3)
    if server.send("POST", PODS, pod("late", "web:latest"))[0] != 422:
        raise SystemExit("the policies are not in force")


def create(server):
    server.must("POST", PODS, pod(f"web-{next(NUMBERS)}"))


def get(server):
    server.must("GET", PODS + "/web")


def compare(what, servers, action, rounds, count):
    figures = [[one.measure(count, lambda _, one=one: action(one)) for one in servers] for _ in range(rounds)]
    line = f"{what}: {statistics.median(row[0] for row in figures):.0f} us"
    if len(servers) > 1:
        ratio = statistics.median(ours / other for ours, other in figures)
        line += f", the other {statistics.median(row[1] for row in figures):.0f} us: "
        line += f"{1 / ratio:.1f} times less" if ratio < 0.5 else f"{ratio - 1:+.1%}"
    print(line, flush=True)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bin")
    parser.add_argument("--before")
    parser.add_argument("--peers")
    arguments = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        ours = [our_server(arguments.bin, folder)]
        before = [our_server(arguments.before, folder)] if arguments.before else []
        theirs = [their_server(arguments.peers, folder)] if arguments.peers else []
        try:
            for server in ours + before:
                prepare(server)
            compare("create", ours + before, create, 60, 100)
            compare("get", ours + before, get, 60, 300)
            for server in theirs:
                prepare(server)
            for server in ours + theirs:
                add_policies(server)
            compare("create with 20 policies", ours + theirs, create, 10, 200)
        finally:
            for server in ours + before + theirs:
                server.stop()


if __name__ == "__main__":
    main()
