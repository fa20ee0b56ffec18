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


def own_application():
    """The application `site` with an image that kubeloop does not know, and a backend behind a NetworkPolicy."""
    objects = application("site")
    container = objects["Deployment"]["spec"]["template"]["spec"]["containers"][0]
    container.update(image="example/site:1", args=["--audit=http://ledger.default.svc:9000/audit"],
                     envFrom=[{"configMapRef": {"name": "links"}}])
    container["env"] += [{"name": "LEDGER_ADDR", "value": "ledger:9000"}]
    server = manifest("v1", "Pod", "books", spec={
        "containers": [{"name": "main", "image": "example/ledger:1", "ports": [{"containerPort": 7000}]}]})
    server["metadata"]["labels"] = {"app": "ledger"}
    return objects | {
        "Server": server,
        "Links": manifest("v1", "ConfigMap", "links", data={"DB_HOST": "ledger", "DB_PORT": "9000"}),
        "Ledger": manifest("v1", "Service", "ledger", spec={
            "selector": {"app": "ledger"}, "ports": [{"port": 9000, "targetPort": 7000}]}),
        "Policy": manifest("networking.k8s.io/v1", "NetworkPolicy", "ledger", spec={
            "podSelector": {"matchLabels": {"app": "ledger"}},
            "ingress": [{"from": [{"podSelector": {"matchLabels": {"app": "site"}}}]}]}),
        "Route": manifest("gateway.networking.k8s.io/v1", "HTTPRoute", "site", spec={
            "parentRefs": [{"name": "edge"}], "rules": [{"backendRefs": [{"name": "site", "port": 80}]}]})}


# For own_application(), each with the rule that finds it.
OWN_BREAKS = [
    ("MAIN/readinessProbe/PROBE/port", 8099, "probe-port"), ("MAIN/livenessProbe/PROBE/port", "web", "probe-port"),
    ("Ledger/spec/ports/0/targetPort", 7001, "target-port"), ("MAIN/envFrom/0/configMapRef/name", "link", "missing-object"),
    ("MAIN/env/2/value", "accounts:9000", "unknown-address"), ("MAIN/env/2/value", "ledger:7000", "unknown-address"),
    ("MAIN/env/2/value", "jdbc:mysql://me:hunter2-canary@legder/shop", "unknown-address"),
    ("MAIN/args/0", "--audit=http://ledger.prod.svc.cluster.local:9000", "unknown-address"),
    ("Links/data/DB_HOST", "books", "unknown-address"), ("Links/data/DB_PORT", "7000", "unknown-address"),
    ("ConfigMap/data/mode", "peers:\n- legder:9000\n", "unknown-address"),
    ("Policy/spec/ingress", [{"ports": [{"port": 9000}]}], "blocked-connection"),
    ("Route/spec/rules/0/backendRefs/0/name", "sight", "missing-backend"),
    ("Route/spec/rules/0/backendRefs/0/port", 8080, "missing-backend"),
]


def break_field(name, objects, path, value):
    kind, probe = APPLICATIONS[name][0], next(iter(APPLICATIONS[name][3]))
    for word, meaning in [("MAIN", "SPEC/containers/0"), ("PROBE", probe), ("WORKLOAD", kind),
                          ("SPEC", "Pod/spec" if kind == "Pod" else f"{kind}/spec/template/spec")]:
        path = path.replace(word, meaning)
    *parents, last = path.split("/")
    for key in parents:
        objects = objects[int(key)] if key.isdigit() else objects.setdefault(key, {})
    objects[int(last) if last.isdigit() else last] = value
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
