"""A scheduler that polls, and binds each pod to the first node with free CPU, whatever else the two say.

usage: KUBECONFIG MODE     with the mode `idle` it binds nothing, and with `dies` it ends at its first pod
"""
import json
import re
import ssl
import sys
import time
import urllib.error
import urllib.request


def cpu_of(pod):
    return sum(int(one.get("resources", {}).get("requests", {}).get("cpu", 0)) for one in pod["spec"]["containers"])


def main(path, mode):
    with open(path) as file:
        settings = dict(re.findall(r"(server|token): \"?([^\s\"]+)", file.read()))
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}),
                                         urllib.request.HTTPSHandler(context=ssl._create_unverified_context()))
    headers = {"Authorization": "Bearer " + settings["token"], "Content-Type": "application/json"}

    def send(resource, body=None):
        url = f"{settings['server']}/api/v1/{resource}"
        with opener.open(urllib.request.Request(url, body and json.dumps(body).encode(), headers)) as answer:
            return json.load(answer)

    def place(pod, pods):
        for node in send("nodes")["items"]:
            name = node["metadata"]["name"]
            used = sum(cpu_of(other) for other in pods if other["spec"].get("nodeName") == name)
            if used + cpu_of(pod) <= int(node["status"]["allocatable"].get("cpu", 0)):
                binding = {"metadata": {"name": pod["metadata"]["name"]}, "target": {"name": name}}
                send(f"namespaces/default/pods/{pod['metadata']['name']}/binding", binding)
                pod["spec"]["nodeName"] = name
                return

    while True:
        pods = send("pods")["items"]
        for pod in pods:
            if mode == "dies":
                sys.exit("no idea what to do")
            if mode != "idle" and "nodeName" not in pod["spec"]:
                try:
                    place(pod, pods)
                except urllib.error.HTTPError:
                    break  # the pod is gone
        time.sleep(0.05)


main(*sys.argv[1:])
