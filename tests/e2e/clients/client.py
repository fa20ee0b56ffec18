"""Uses a running cluster (KUBECONFIG) through the official Python client: typed and dynamic calls, patches, watches,
logs, exec and port-forward. Up to version 35 it writes booleans in a query as True and False."""

import re
import threading
import time

from kubernetes import client, config, dynamic, stream, utils, watch
from kubernetes.client.exceptions import ApiException

POD = {"containers": [{"name": "main", "image": "nginx:1.27"}]}


def until(what, holds):
    end = time.monotonic() + 30
    while not holds():
        assert time.monotonic() < end, f"not within 30 s: {what}"
        time.sleep(0.02)


def check_config_maps(core, namespace):
    """Creates, lists in pages, patches in each way, replaces with a stale revision, and deletes all."""
    for i in range(5):
        body = client.V1ConfigMap(metadata=client.V1ObjectMeta(name=f"map-{i}", labels={"of": "test"}), data={"a": "1"})
        core.create_namespaced_config_map(namespace, body, field_manager="python")
    query = {"label_selector": "of=test", "limit": 3}
    page = core.list_namespaced_config_map(namespace, **query)
    rest = core.list_namespaced_config_map(namespace, **query, _continue=page.metadata._continue)
    assert [len(page.items), len(rest.items)] == [3, 2]

    old = core.read_namespaced_config_map("map-0", namespace)
    core.patch_namespaced_config_map("map-0", namespace, {"data": {"b": "2", "a": None}})
    changed = core.patch_namespaced_config_map("map-0", namespace, [{"op": "add", "path": "/data/c", "value": "3"}])
    assert changed.data == {"b": "2", "c": "3"}, changed.data
    try:
        core.replace_namespaced_config_map("map-0", namespace, old)
        raise AssertionError("a stale object replaced a newer one")
    except ApiException as error:
        assert (error.status, error.reason) == (409, "Conflict"), error
    core.delete_collection_namespaced_config_map(namespace, label_selector="of=test")
    assert not core.list_namespaced_config_map(namespace, label_selector="of=test").items


def check_deployment(apps, core, namespace):
    """Follows a Deployment until its pods are ready, and scales it."""
    labels = {"app": "web"}
    spec = {"selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": POD}}
    apps.create_namespaced_deployment(namespace, {"metadata": {"name": "web"}, "spec": spec})
    for event in watch.Watch().stream(apps.list_namespaced_deployment, namespace, timeout_seconds=30):
        if event["object"].status.available_replicas == 1:
            break
    else:
        raise AssertionError("the Deployment is not available after 30 s")
    apps.patch_namespaced_deployment_scale("web", namespace, {"spec": {"replicas": 2}})
    running = lambda: core.list_namespaced_pod(namespace, field_selector="status.phase=Running").items
    until("two pods run", lambda: len(running()) == 2)


def check_watch(core, namespace):
    """A watch that follows a list sees each later change once."""
    seen = []

    def follow(revision):
        limits = {"resource_version": revision, "timeout_seconds": 30}
        for event in watch.Watch().stream(core.list_namespaced_secret, namespace, **limits):
            seen.append((event["type"], event["object"].metadata.name))
            if event["type"] == "DELETED":
                return

    thread = threading.Thread(target=follow, args=[core.list_namespaced_secret(namespace).metadata.resource_version])
    thread.start()
    core.create_namespaced_secret(namespace, {"metadata": {"name": "key"}, "stringData": {"a": "1"}})
    core.patch_namespaced_secret("key", namespace, {"metadata": {"labels": {"new": "yes"}}})
    core.delete_namespaced_secret("key", namespace)
    thread.join(40)
    assert seen == [("ADDED", "key"), ("MODIFIED", "key"), ("DELETED", "key")], seen


def check_dynamic(api, namespace):
    """Finds kinds by discovery, applies on the server, and creates from plain documents."""
    maps = dynamic.DynamicClient(api).resources.get(api_version="v1", kind="ConfigMap")
    wanted = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "applied"}, "data": {"colour": "teal"}}
    applied = maps.server_side_apply(wanted, namespace=namespace, field_manager="python")
    assert applied.metadata.managedFields[0].operation == "Apply"
    again = maps.server_side_apply(wanted, namespace=namespace, field_manager="python")
    assert again.metadata.resourceVersion == applied.metadata.resourceVersion
    pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "plain"}, "spec": POD}
    utils.create_from_dict(api, pod, namespace=namespace)


def check_container(core, namespace):
    """Reads the log of a pod, runs commands in it, and fetches a page from its port."""
    probed = {**POD["containers"][0], "readinessProbe": {"tcpSocket": {"port": 80}, "periodSeconds": 1}}
    core.create_namespaced_pod(namespace, {"metadata": {"name": "box"}, "spec": {"containers": [probed]}})
    statuses = lambda: core.read_namespaced_pod("box", namespace).status.container_statuses
    until("the pod is ready", lambda: any(status.ready for status in statuses() or []))

    def log(**options):
        return core.read_namespaced_pod_log("box", namespace, _preload_content=False, **options).read().decode()

    assert re.fullmatch(r"\d{4}-\d\d-\d\dT.*\n", log(tail_lines=1, timestamps=True))
    assert log(timestamps=False, follow=False, previous=False) == log()
    try:
        log(previous=True)
        raise AssertionError("a container that has never restarted has a previous log")
    except ApiException as error:
        assert error.status == 400, error

    def run(*command, **options):
        streams = {"stdout": True, "stderr": True, "stdin": False, "tty": False, **options}
        return stream.stream(core.connect_get_namespaced_pod_exec, "box", namespace, command=list(command), **streams)

    assert run("echo", "hi") == "hi\n"
    shell = run("sh", "-c", "read line; echo got $line; echo err >&2; exit 3", stdin=True, _preload_content=False)
    shell.write_stdin("hi\n")
    shell.run_forever(timeout=30)
    assert (shell.read_stdout(), shell.read_stderr(), shell.returncode) == ("got hi\n", "err\n", 3)

    forward = stream.portforward(core.connect_get_namespaced_pod_portforward, "box", namespace, ports="80,81")
    web = forward.socket(80)
    web.settimeout(30)
    web.sendall(b"GET / HTTP/1.0\r\n\r\n")
    assert b"Welcome to nginx" in b"".join(iter(lambda: web.recv(65536), b""))
    assert forward.error(80) is None and "connection refused" in forward.error(81)


def main():
    api = config.new_client_from_config()
    core, apps = client.CoreV1Api(api), client.AppsV1Api(api)
    assert client.VersionApi(api).get_code().major == "1"
    namespace = core.create_namespace({"metadata": {"generateName": "python-"}}).metadata.name
    accounts = lambda: core.list_namespaced_service_account(namespace).items
    until("the namespace has a service account", accounts)
    check_config_maps(core, namespace)
    check_deployment(apps, core, namespace)
    check_watch(core, namespace)
    check_dynamic(api, namespace)
    check_container(core, namespace)
    core.delete_namespace(namespace)
    gone = lambda: namespace not in [one.metadata.name for one in core.list_namespace().items]
    until("the namespace is gone", gone)


main()
