"""A scheduler without Kubernetes' flags. It binds the pods of a group to the last node, but only SIZE at once.

usage: KUBECONFIG [SIZE [STEP]]     with STEP -1, it begins with the last pod
"""
import json
import re
import ssl
import sys
import time
import urllib.request


def main(path, size="3", step="1"):
    with open(path) as file:
        settings = dict(re.findall(r"(server|token): \"?([^\s\"]+)", file.read()))
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}),
                                         urllib.request.HTTPSHandler(context=ssl._create_unverified_context()))
    headers = {"Authorization": "Bearer " + settings["token"], "Content-Type": "application/json"}

    def send(resource, body=None):
        request = urllib.request.Request(f"{settings['server']}/api/v1/{resource}", body and json.dumps(body).encode(), headers)
        with opener.open(request) as answer:
            return json.load(answer)

    while True:
        waiting = [pod["metadata"]["name"] for pod in send("pods?fieldSelector=spec.nodeName=")["items"]]
        for name in waiting[::int(step)] if len(waiting) >= int(size) else []:
            target = {"name": send("nodes")["items"][-1]["metadata"]["name"]}
            send(f"namespaces/default/pods/{name}/binding", {"metadata": {"name": name}, "target": target})
        time.sleep(0.05)


main(*sys.argv[1:])
