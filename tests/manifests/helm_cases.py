"""Charts on which the rules of Helm decide, with the verdicts of Helm 3.19.0 and 4.2.0 against kube-apiserver v1.34.3.

A case is a list of versions, and a version maps paths in the chart to their objects or text. The verdict is about
`helm upgrade --install` of the last version, after that of the others.
"""
import json
import random

HOOK = "helm.sh/hook"


def thing(kind, name, api="v1", metadata=None, **fields):
    return {"apiVersion": api, "kind": kind, "metadata": {"name": name, **(metadata or {})}, **fields}


def annotated(manifest, annotations):
    return {**manifest, "metadata": {**manifest["metadata"], "annotations": annotations}}


def workload(kind="Deployment", name="web", container=None, pod=None, **spec):
    main = {"name": "main", "image": "example/shop:1", **(container or {})}
    template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": [main], **(pod or {})}}
    return thing(kind, name, "apps/v1", spec={"selector": {"matchLabels": {"app": name}}, "template": template, **spec})


def job(name, image="busybox:1.36", container=None, **pod):
    main = {"name": "main", "image": image, "command": ["echo", "done"], **(container or {})}
    return thing("Job", name, "batch/v1", spec={"template": {"spec": {"restartPolicy": "Never", "containers": [main], **pod}}})


def service(ports=({"port": 80},), **spec):
    return thing("Service", "web", spec={"ports": list(ports), **spec})


def crd(kind="Queue", sizes=("small",), versions=("v1",)):
    schema = {"openAPIV3Schema": {"type": "object", "properties": {
        "spec": {"type": "object", "properties": {"size": {"type": "string", "enum": list(sizes)}}}}}}
    plural = kind.lower() + "s"
    return thing("CustomResourceDefinition", plural + ".shop.example.com", "apiextensions.k8s.io/v1", spec={
        "group": "shop.example.com", "scope": "Namespaced", "names": {"plural": plural, "kind": kind},
        "versions": [{"name": name, "served": True, "storage": name == "v1", "schema": schema} for name in versions]})


def queue(kind="Queue", version="v1", **spec):
    return thing(kind, "orders", "shop.example.com/" + version, spec=spec or {"size": "small"})


def templates(*objects, **files):
    return {"templates/all.yaml": list(objects), **files}


def with_crds(definitions, *objects):
    return {"crds/all.yaml": definitions, **templates(*objects)}


def noise(size):
    return random.Random(size).randbytes(size)


SETTINGS = thing("ConfigMap", "settings")
TWICE = {"env": [{"name": "MODE", "value": "a"}, {"name": "MODE", "value": "b"}]}
RECREATE = workload(strategy={"type": "Recreate"})
SPACE = thing("Namespace", "jobs")
IN_SPACE = thing("ConfigMap", "early", metadata={"namespace": "jobs"})
NAMELESS = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"generateName": "run-"}}
SUBCHART = {"charts/sub/Chart.yaml": "apiVersion: v2\nname: sub\nversion: 1.0.0\n"}
REVISED = "migrate-{{ .Release.Revision }}"
WIDE = crd(sizes=("small", "large"))
WITH_CPU = {"resources": {"requests": {"cpu": "100m"}}}
SCALER = thing("HorizontalPodAutoscaler", "web", "autoscaling/v2", spec={
    "minReplicas": 2, "maxReplicas": 3, "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}})
RBAC = "rbac.authorization.k8s.io/v1"
AGGREGATED = [thing("ClusterRole", "part.shop.example.com", RBAC, {"labels": {"shop.example.com/sum": "a"}},
                    rules=[{"apiGroups": [""], "resources": ["pods"], "verbs": ["get"]}])]
SUM = thing("ClusterRole", "sum.shop.example.com", RBAC,
            aggregationRule={"clusterRoleSelectors": [{"matchLabels": {"shop.example.com/sum": "a"}}]})

# name: (versions, does Helm 3 succeed, does Helm 4 succeed)
CASES = {
    "to Recreate": ([templates(workload()), templates(RECREATE)], True, False),
    "to Recreate, from a written rollingUpdate": ([templates(workload(
        strategy={"type": "RollingUpdate", "rollingUpdate": {"maxSurge": 1, "maxUnavailable": 0}})), templates(RECREATE)], True, True),
    "to Recreate, from maxSurge alone": ([templates(workload(strategy={"rollingUpdate": {"maxSurge": 1}})), templates(RECREATE)], True, True),
    "to Recreate, from the type alone": ([templates(workload(strategy={"type": "RollingUpdate"})), templates(RECREATE)], True, False),
    "to Recreate, with rollingUpdate null": ([templates(workload()), templates(
        workload(strategy={"type": "Recreate", "rollingUpdate": None}))], True, False),
    "to Recreate, in two upgrades": ([templates(workload()), templates(workload(
        strategy={"rollingUpdate": {"maxSurge": "25%", "maxUnavailable": "25%"}})), templates(RECREATE)], True, True),
    "from Recreate": ([templates(RECREATE), templates(workload())], True, True),
    "StatefulSet to OnDelete": ([templates(workload("StatefulSet")), templates(
        workload("StatefulSet", updateStrategy={"type": "OnDelete"}))], False, False),
    "DaemonSet to OnDelete": ([templates(workload("DaemonSet")), templates(
        workload("DaemonSet", updateStrategy={"type": "OnDelete"}))], True, True),
    "NodePort to ClusterIP": ([templates(service(type="NodePort")), templates(service())], True, True),
    "a variable gets valueFrom": ([templates(workload(container={"env": [{"name": "A", "value": "a"}]})), templates(workload(
        container={"env": [{"name": "A", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}}}]}))], True, True),
    "a changed selector": ([templates(workload()), templates({**workload(name="other"), "metadata": {"name": "web"}})], False, False),
    "a variable twice": ([templates(workload(container=TWICE))], True, False),
    "a variable twice, in an upgrade": ([templates(workload()), templates(workload(container=TWICE))], True, False),
    "a variable twice, in a hook": ([templates(annotated(workload(container=TWICE, replicas=0), {HOOK: "post-install"}), SETTINGS)], True, False),
    "a container port twice": ([templates(workload(container={"ports": [
        {"name": "a", "containerPort": 80}, {"name": "b", "containerPort": 80}]}))], True, False),
    "a port for TCP and UDP": ([templates(service([{"name": "a", "port": 53}, {"name": "b", "port": 53, "protocol": "UDP"}]))], True, True),
    "a pull secret twice": ([templates(thing("Secret", "pull"), workload(pod={"imagePullSecrets": [{"name": "pull"}] * 2}))], True, False),
    "null and empty fields": ([templates(workload(container={"env": None, "resources": None}, pod={"volumes": None}, replicas=None))] * 2, True, True),
    "an unknown field": ([templates(workload(replica=2))], True, False),
    "crds/ is installed": ([with_crds([WIDE], queue(size="large"))], True, True),
    "crds/ with two documents": ([with_crds([crd("Topic"), crd()], queue(), queue("Topic"))], True, True),
    "crds/ is widened": ([with_crds([crd()], queue()), with_crds([WIDE], queue(size="large"))], False, False),
    "the second document of crds/ is widened": ([with_crds([crd("Topic"), crd()], queue()), with_crds([crd("Topic"), WIDE], queue(size="large"))], False, False),
    "crds/ is widened, and not used": ([with_crds([crd()], queue()), with_crds([WIDE], queue())], True, True),
    "crds/ gets a kind": ([with_crds([crd()], queue()), with_crds([crd(), crd("Topic")], queue(), queue("Topic"))], False, False),
    "crds/ gets a version": ([with_crds([crd()], queue()), with_crds([crd(versions=("v1", "v2"))], queue(version="v2"))], False, False),
    "crds/ of a subchart is widened": ([{**SUBCHART, "charts/sub/crds/a.yaml": [one], **templates(queue(size=size))}
                                        for one, size in ((crd(), "small"), (WIDE, "large"))], False, False),
    "a CRD moves from crds/ to templates/": ([with_crds([crd()], queue()), templates(crd(), queue())], False, False),
    "a CRD and its resource in templates/": ([templates(crd(), queue())], False, False),
    "the resource comes in an upgrade": ([templates(crd()), templates(crd(), queue())], True, True),
    "a CRD in templates/ is widened": ([templates(crd()), templates(WIDE), templates(WIDE, queue(size="large"))], True, True),
    "the resource is a post-install hook": ([templates(crd(), annotated(queue(), {HOOK: "post-install"}))], True, True),
    "the resource is a pre-install hook": ([templates(crd(), annotated(queue(), {HOOK: "pre-install"}))], False, False),
    "the CRD is a pre-install hook": ([templates(annotated(crd(), {HOOK: "pre-install"}), queue())], False, False),
    "a Namespace and an object in it": ([templates(SPACE, IN_SPACE)], True, True),
    "a pre-install hook in the chart's Namespace": ([templates(SPACE, annotated(IN_SPACE, {HOOK: "pre-install"}))], False, False),
    "a post-install hook in the chart's Namespace": ([templates(SPACE, annotated(IN_SPACE, {HOOK: "post-install"}))], True, True),
    "the Namespace is an earlier hook": ([templates(annotated(SPACE, {HOOK: "pre-install", HOOK + "-weight": "-1"}),
                                                    annotated(IN_SPACE, {HOOK: "pre-install"}), SETTINGS)], True, True),
    "a Job named after the revision": ([templates(job(REVISED, f"busybox:1.3{n}")) for n in (5, 6, 7)], True, True),
    "a Job with a fixed name": ([templates(job("migrate", f"busybox:1.3{n}")) for n in (6, 7)], False, False),
    "the revision in a subchart, through tpl": ([{**SUBCHART, "charts/sub/values.yaml": f"name: '{REVISED}'\n", "charts/sub/templates/a/b/job.yaml": [
        job("{{ tpl .Values.name . }}", f"busybox:1.3{n}")]} for n in (6, 7)], True, True),
    "the revision in the pods of a Job": ([templates(job("migrate", container={"env": [{"name": "R", "value": REVISED}]}))] * 2, False, False),
    "generateName": ([templates(NAMELESS)], False, False),
    "generateName beside a name": ([templates(thing("ConfigMap", "run", metadata={"generateName": "run-"}))], True, False),
    "generateName in a hook": ([templates(annotated(NAMELESS, {HOOK: "pre-install"}), SETTINGS)], False, False),
    "generateName in a hook with a delete policy": ([templates(annotated(
        NAMELESS, {HOOK: "pre-install", HOOK + "-delete-policy": "hook-failed"}), SETTINGS)], True, False),
    "generateName in a test": ([templates(annotated(NAMELESS, {HOOK: "test"}), SETTINGS)], True, True),
    "a hook that stays, and runs again": ([templates(annotated(thing("ConfigMap", "early"), {
        HOOK: "pre-install,pre-upgrade", HOOK + "-delete-policy": "hook-failed"}), SETTINGS)] * 2, False, True),
    "a hook becomes an ordinary object": ([templates(annotated(thing("ConfigMap", "early"), {HOOK: "pre-install"}), SETTINGS),
                                           templates(thing("ConfigMap", "early"), SETTINGS)], False, False),
    "an object twice": ([templates(SETTINGS, SETTINGS)], False, True),
    "replicas that an HPA has changed": ([templates(workload(container=WITH_CPU, replicas=1), SCALER)] * 2, True, False),
    "an HPA without replicas": ([templates(workload(container=WITH_CPU), SCALER)] * 2, True, True),
    "an aggregated role with empty rules": ([templates(*AGGREGATED, {**SUM, "rules": []})] * 2, True, False),
    "an aggregated role without rules": ([templates(*AGGREGATED, SUM)] * 2, True, True),
    "a Service with an empty clusterIP": ([templates(service(clusterIP=""))] * 2, True, True),
    "a Service becomes headless": ([templates(service()), templates(service(clusterIP="None"))], False, False),
    "a Secret changes its type": ([templates(thing("Secret", "key", stringData={"a": "b"})), templates(
        thing("Secret", "key", type="example.com/key", stringData={"a": "b"}))], False, False),
    "a number in a ConfigMap": ([templates(thing("ConfigMap", "settings", data={"port": 80}))], False, False),
    "an invalid quantity": ([templates(workload(container={"resources": {"limits": {"memory": "1GB"}}}))], False, False),
    "a new field that crds/ lacks": ([with_crds([crd()], queue()), with_crds([crd()], queue(size="small", depth=1))], True, False),
    "a CRD moves from templates/ to crds/": ([templates(crd(), SETTINGS), with_crds([crd()], SETTINGS)], True, True),
    "a file of 1 MB": ([templates(SETTINGS, **{"logo.png": noise(1_000_000)})], False, False),
    "a file of 1 MB in .helmignore": ([templates(SETTINGS, **{"logo.png": noise(1_000_000), ".helmignore": "*.png\n"})], True, True),
    "a file of 1 MB in a subchart": ([templates(SETTINGS, **SUBCHART, **{"charts/sub/logo.png": noise(1_000_000)})], True, True),
    "a file of 3 MB that compresses": ([templates(SETTINGS, **{"notes.txt": "kubeloop\n" * 333_000})], True, True),
    "a file of 760 kB": ([templates(SETTINGS, **{"logo.png": noise(760_000)})], True, True),
    "a file of 795 kB": ([templates(SETTINGS, **{"logo.png": noise(795_000)})], False, False),
    "a file of 450 kB that a template includes": ([templates(
        thing("ConfigMap", "logo", binaryData={"logo": "{{ .Files.Get `logo.png` | b64enc }}"}), **{"logo.png": noise(450_000)})], False, False),
}


def write_chart(directory, version, number):
    files = {"Chart.yaml": f"apiVersion: v2\nname: shop\nversion: {number}.0.0\n", **version}
    for name, content in files.items():
        if isinstance(content, list):
            content = "\n---\n".join("\n".join(f"{key}: {json.dumps(value)}" for key, value in one.items()) for one in content) + "\n"
        path = directory / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content if isinstance(content, bytes) else content.encode())
    return directory
