"""Runs the operator in handlers.py with `kopf run` on a running cluster (KUBECONFIG), and uses its kind."""

import pathlib
import subprocess
import sys
import time

import kubernetes

NAMESPACE = "kopf"
GREETINGS = ("kopf.example.com", "v1", NAMESPACE, "greetings")
SCHEMA = {
    "type": "object",
    "properties": {
        "spec": {"type": "object", "required": ["text"], "properties": {"text": {"type": "string"}}},
        "status": {"type": "object", "x-kubernetes-preserve-unknown-fields": True},
    },
}
DEFINITION = {
    "metadata": {"name": "greetings.kopf.example.com"},
    "spec": {
        "group": "kopf.example.com",
        "scope": "Namespaced",
        "names": {"kind": "Greeting", "plural": "greetings"},
        "versions": [
            {
                "name": "v1",
                "served": True,
                "storage": True,
                "subresources": {"status": {}},
                "schema": {"openAPIV3Schema": SCHEMA},
            }
        ],
    },
}


def until(what, holds):
    end = time.monotonic() + 40
    while not holds():
        assert time.monotonic() < end, f"not within 40 s: {what}"
        time.sleep(0.05)


def use_greetings(core, custom):
    def pages():
        return {page.metadata.name: page for page in core.list_namespaced_config_map(NAMESPACE).items}

    def greeting():
        return custom.get_namespaced_custom_object(*GREETINGS, "hello")

    def reasons():
        return [event.reason for event in core.list_namespaced_event(NAMESPACE).items]

    manifest = {"apiVersion": "kopf.example.com/v1", "kind": "Greeting", "metadata": {"name": "hello"}}
    custom.create_namespaced_custom_object(*GREETINGS, manifest | {"spec": {"text": "hello"}})
    until("the status has the result", lambda: greeting().get("status", {}).get("create") == {"configMap": "hello"})
    assert greeting()["metadata"]["finalizers"] == ["kopf.zalando.org/KopfFinalizerMarker"]
    assert pages()["hello"].metadata.owner_references[0].uid == greeting()["metadata"]["uid"]
    until("there is an event", lambda: "Published" in reasons())

    custom.patch_namespaced_custom_object(*GREETINGS, "hello", {"spec": {"text": "good day"}})
    until("the ConfigMap follows", lambda: pages()["hello"].data == {"text": "good day"})

    custom.delete_namespaced_custom_object(*GREETINGS, "hello")
    until("the Greeting is gone", lambda: not custom.list_namespaced_custom_object(*GREETINGS)["items"])
    assert "hello-farewell" in pages()
    until("the ConfigMap goes with its owner", lambda: "hello" not in pages())


def main():
    kubernetes.config.load_kube_config()
    core, definitions = kubernetes.client.CoreV1Api(), kubernetes.client.ApiextensionsV1Api()
    name = DEFINITION["metadata"]["name"]

    def is_established():
        conditions = definitions.read_custom_resource_definition(name).status.conditions or []
        return any(condition.type == "Established" and condition.status == "True" for condition in conditions)

    core.create_namespace({"metadata": {"name": NAMESPACE}})
    definitions.create_custom_resource_definition(DEFINITION)
    until("the definition is established", is_established)
    handlers = pathlib.Path(__file__).with_name("handlers.py")
    with subprocess.Popen([sys.executable, "-B", "-m", "kopf", "run", "--namespace", NAMESPACE, handlers]) as operator:
        try:
            use_greetings(core, kubernetes.client.CustomObjectsApi())
        finally:
            operator.terminate()
    core.delete_namespace(NAMESPACE)
    definitions.delete_custom_resource_definition(name)


main()
