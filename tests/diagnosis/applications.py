"""Ten healthy applications, and the ways to break them. Each way changes one field, and returns its path."""
import json

HTTP, TCP = {"httpGet": {"path": "/", "port": "main"}}, {"tcpSocket": {"port": "main"}}
# The kind of the workload, its image, port and probe, and the variable for its password.
APPLICATIONS = {
    "site": ("Deployment", "nginx:1.27", 80, HTTP, "TOKEN"),
    "files": ("DaemonSet", "httpd:2.4", 80, HTTP, "TOKEN"),
    "cache": ("Deployment", "redis:7", 6379, TCP, "TOKEN"),
    "orders": ("StatefulSet", "postgres:16", 5432, TCP, "POSTGRES_PASSWORD"),
    "stock": ("StatefulSet", "mysql:8.4", 3306, TCP, "MYSQL_ROOT_PASSWORD"),
    "queue": ("StatefulSet", "rabbitmq:3", 5672, TCP, "TOKEN"),
    "sessions": ("ReplicaSet", "memcached:1.6", 11211, TCP, "TOKEN"),
    "documents": ("Pod", "mongo:7", 27017, TCP, "TOKEN"),
    "blog": ("Deployment", "mariadb:11", 3306, TCP, "MARIADB_ROOT_PASSWORD"),
    "preview": ("Pod", "nginx:1.26-alpine", 80, HTTP, "TOKEN"),
}


def manifest(version, kind, name, **fields):
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name}, **fields}


def application(name):
    """Returns the objects by kind."""
    kind, image, port, probe, password = APPLICATIONS[name]
    labels = {"app": name, "tier": "main"}
    container = {
        "name": "main", "image": image, "ports": [{"name": "main", "containerPort": port}],
        "env": [{"name": "MODE", "valueFrom": {"configMapKeyRef": {"name": name, "key": "mode"}}},
                {"name": password, "valueFrom": {"secretKeyRef": {"name": name, "key": "password"}}}],
        "resources": {"requests": {"cpu": "100m", "memory": "1Mi"}, "limits": {"memory": "1Gi"}},
        "readinessProbe": probe, "livenessProbe": {**probe, "initialDelaySeconds": 150},
        "volumeMounts": [{"name": "settings", "mountPath": "/settings"}, {"name": "data", "mountPath": "/store"}]}
    prepare = {"name": "prepare", "image": "busybox:1.36", "command": ["sh", "-c", "true"]}
    spec = {"serviceAccountName": name, "initContainers": [prepare], "containers": [container], "volumes": [
        {"name": "settings", "configMap": {"name": name, "items": [{"key": "mode", "path": "mode"}]}},
        {"name": "data", "persistentVolumeClaim": {"claimName": name}}]}
    workload = manifest("apps/v1", kind, name, spec={
        **({} if kind == "DaemonSet" else {"replicas": 2}), "selector": {"matchLabels": labels},
        "template": {"metadata": {"labels": labels}, "spec": spec}})
    if kind == "Pod":
        workload = manifest("v1", kind, name, spec=spec)
        workload["metadata"]["labels"] = labels
    backend = {"service": {"name": name, "port": {"number": 80}}}
    objects = [
        workload, manifest("v1", "ServiceAccount", name), manifest("v1", "ConfigMap", name, data={"mode": "fast"}),
        manifest("v1", "Secret", name, stringData={"password": "hunter2-canary"}),
        manifest("v1", "ResourceQuota", name, spec={"hard": {"pods": "10"}}),
        manifest("v1", "PersistentVolumeClaim", name, spec={
            "storageClassName": "standard", "accessModes": ["ReadWriteMany"],
            "resources": {"requests": {"storage": "1Gi"}}}),
        manifest("v1", "Service", name, spec={"selector": labels, "ports": [{"port": 80, "targetPort": "main"}]}),
        manifest("networking.k8s.io/v1", "Ingress", name, spec={"defaultBackend": backend})]
    return {one["kind"]: json.loads(json.dumps(one)) for one in objects}


# WORKLOAD, SPEC, MAIN and PROBE stand for the workload, its pod spec, its container and the handler of its probes.
BREAKS = [
    ("Service/spec/selector/tier", "mian"), ("Service/spec/ports/0/targetPort", 8099),
    ("Service/spec/ports/0/targetPort", "web"), ("Ingress/spec/defaultBackend/service/name", "other"),
    ("Ingress/spec/defaultBackend/service/port/number", 81), ("ResourceQuota/spec/hard/pods", "0"),
    ("PersistentVolumeClaim/spec/storageClassName", "fast"), ("WORKLOAD/apiVersion", "extensions/v1beta1"),
    ("SPEC/serviceAccountName", "robot"), ("SPEC/priorityClassName", "urgent"), ("SPEC/nodeSelector/disk", "ssd"),
    ("SPEC/schedulerName", "mine"), ("SPEC/volumes/0/configMap/name", "settings"),
    ("SPEC/volumes/0/configMap/items/0/key", "Mode"), ("SPEC/volumes/1/persistentVolumeClaim/claimName", "disk"),
    ("SPEC/initContainers/0/command", ["sh", "-c", "exit 3"]), ("SPEC/securityContext/runAsNonRoot", True),
    ("MAIN/image", "ngnix:1.27"), ("MAIN/command", ["sleep 3600"]), ("MAIN/command", ["true"]),
    ("MAIN/imagePullPolicy", "Never"), ("MAIN/enviroment", "prod"), ("MAIN/ports/0/containerPort", "80"),
    ("MAIN/env/0/valueFrom/configMapKeyRef/key", "mood"), ("MAIN/env/1/valueFrom/secretKeyRef/name", "vault"),
    ("MAIN/resources/requests/cpu", "100"), ("MAIN/resources/limits/memory", "1Mi"),
    ("MAIN/readinessProbe/PROBE/port", 8099), ("MAIN/livenessProbe/PROBE/port", 8099),
    ("MAIN/volumeMounts/1/name", "date"),
]


def break_field(name, objects, path, value):
    kind, probe = APPLICATIONS[name][0], next(iter(APPLICATIONS[name][3]))
    for word, meaning in [("MAIN", "SPEC/containers/0"), ("PROBE", probe), ("WORKLOAD", kind),
                          ("SPEC", "Pod/spec" if kind == "Pod" else f"{kind}/spec/template/spec")]:
        path = path.replace(word, meaning)
    *parents, last = path.split("/")
    for key in parents:
        objects = objects[int(key)] if key.isdigit() else objects.setdefault(key, {})
    objects[last] = value
    return path


def yaml_lines(value, path="", indent=""):
    """Yields the path and the text of each line."""
    for key, inner in value.items() if isinstance(value, dict) else enumerate(value):
        is_block = isinstance(inner, (dict, list)) and inner
        start = f"{key}:" if isinstance(value, dict) else "-"
        yield f"{path}/{key}", indent + start + ("" if is_block else " " + json.dumps(inner))
        if is_block:
            yield from yaml_lines(inner, f"{path}/{key}", indent + "  ")


def as_yaml(objects):
    """Returns the text, and the path of the field on each of its lines."""
    lines = [line for kind, one in objects.items() for line in [("", "---"), *yaml_lines(one, kind)]]
    return "".join(text + "\n" for _, text in lines), [path for path, _ in lines]
