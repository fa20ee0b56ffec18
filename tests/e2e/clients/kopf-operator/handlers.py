"""An operator written with kopf: it keeps a ConfigMap for each Greeting, and leaves a note when one is deleted."""

import kopf
import kubernetes

GREETINGS = ("kopf.example.com", "v1", "greetings")


@kopf.on.create(*GREETINGS)
def create(spec, name, namespace, body, **_):
    page = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name}, "data": {"text": spec["text"]}}
    kopf.adopt(page)
    kubernetes.client.CoreV1Api().create_namespaced_config_map(namespace, page)
    kopf.info(body, reason="Published", message="the ConfigMap exists")
    return {"configMap": name}


@kopf.on.update(*GREETINGS, field="spec.text")
def update(new, name, namespace, **_):
    kubernetes.client.CoreV1Api().patch_namespaced_config_map(name, namespace, {"data": {"text": new}})


@kopf.on.delete(*GREETINGS)
def delete(name, namespace, **_):
    kubernetes.client.CoreV1Api().create_namespaced_config_map(namespace, {"metadata": {"name": f"{name}-farewell"}})
