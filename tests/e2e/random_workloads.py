"""Draws valid manifests of workloads, sound ones and ones with a flaw, for random_scenarios.py."""
import copy
import dataclasses

SERVER = "nginx:1.27"
TOOLS = "busybox:1.36"
SPARED_NODE = "node-1"  # no step disturbs it
SERVING_KINDS = ["Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "Pod"]
VERSIONS = {"Pod": "v1", "Job": "batch/v1", "CronJob": "batch/v1"}


def manifest(version, kind, name, namespace=None, **fields):
    metadata = {"name": name} | ({"namespace": namespace} if namespace else {})
    return {"apiVersion": version, "kind": kind, "metadata": metadata} | fields


def merged(base, more):
    if not isinstance(base, dict) or not isinstance(more, dict):
        return copy.deepcopy(more)
    return base | {key: merged(base.get(key), value) for key, value in more.items()}


def behaves(**behaviour):
    return {"metadata": {"annotations": {f"kubeloop.dev/{key}": value for key, value in behaviour.items()}}}


def main_has(**fields):
    return {"main": fields}


def pod_has(**fields):
    return {"spec": fields}


def mounts(**source):
    return main_has(volumeMounts=[{"name": "data", "mountPath": "/data"}]) | pod_has(volumes=[{"name": "data"} | source])


def init_container(script, **fields):
    return pod_has(initContainers=[{"name": "first", "image": TOOLS, "command": ["sh", "-c", script]} | fields])


def probe(rng, port):
    handler = rng.choice([{"httpGet": {"port": port}}, {"tcpSocket": {"port": port}},
                          {"exec": {"command": ["true" if port == 80 else "false"]}}])
    return handler | {"periodSeconds": rng.choice([2, 10, 10, 30]), "initialDelaySeconds": rng.choice([0, 0, 7])}


def harmless_fields(rng, own):
    """Parts of a pod that do not keep it from running. `own` selects the pods of its workload."""
    tolerations = [{"key": f"node.kubernetes.io/{taint}", "operator": "Exists", "effect": "NoExecute",
                    "tolerationSeconds": rng.choice([0, 20, 600])} for taint in ("unreachable", "not-ready")]
    apart = {"labelSelector": own, "topologyKey": "kubernetes.io/hostname"}
    return [
        main_has(resources={"requests": {"cpu": "10m", "memory": "32Mi"}, "limits": {"memory": "256Mi"}}),
        main_has(lifecycle={"preStop": {"sleep": {"seconds": 1}}}),
        pod_has(terminationGracePeriodSeconds=rng.choice([1, 5, 90])),
        pod_has(tolerations=tolerations),
        pod_has(priorityClassName=rng.choice(["low", "high"])),
        pod_has(topologySpreadConstraints=[apart | {"maxSkew": 1, "whenUnsatisfiable": "ScheduleAnyway"}]),
        pod_has(affinity={"podAntiAffinity": {
            "preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 50, "podAffinityTerm": apart}]}}),
        init_container("sleep 3"),
        init_container("sleep 1000000", restartPolicy="Always"),
        mounts(emptyDir={}),
        behaves(pull=rng.choice(["1s", "20s"])),
        behaves(stop=rng.choice(["3s", "ignore"])),
    ]


def server_fields(rng):
    return [main_has(**{name: probe(rng, 80)}) for name in ("readinessProbe", "livenessProbe", "startupProbe")]


def flaws(rng, own):
    """Parts of a pod with which it may never be ready, or not for long."""
    apart = {"labelSelector": own, "topologyKey": "kubernetes.io/hostname"}
    return [
        main_has(image="shop/web:missing"),
        main_has(image="shop/web:v1", imagePullPolicy="Never"),
        main_has(readinessProbe=probe(rng, 81)),
        main_has(livenessProbe=probe(rng, 81)),
        main_has(startupProbe=probe(rng, 81)),
        main_has(command=["sh", "-c", "exit 1"]),
        main_has(command=["no-such-program"]),
        main_has(envFrom=[{"secretRef": {"name": "absent"}}]),
        main_has(ports=[{"containerPort": 80, "hostPort": 8080}]),
        main_has(securityContext={"runAsNonRoot": True}),
        main_has(lifecycle={"postStart": {"exec": {"command": ["false"]}}}),
        main_has(resources={"requests": {"cpu": "200"}}),
        behaves(run=rng.choice(["40s oom", "5s exit 1 x3, forever", "3m"])),
        behaves(readiness=rng.choice(["fail 30s-90s", "fail 400s-", "hang"])),
        behaves(liveness="fail 500s-"),
        behaves(pull=rng.choice(["denied", "timeout", "not-found x2, 1s"])),
        behaves(sandboxError="no address left"),
        mounts(configMap={"name": "absent"}),
        mounts(persistentVolumeClaim={"claimName": "absent"}),
        init_container("exit 1"),
        pod_has(nodeSelector={"disk": "absent"}),
        pod_has(serviceAccountName="absent"),
        pod_has(schedulerName="absent"),
        pod_has(schedulingGates=[{"name": "example.com/wait"}]),
        pod_has(topologySpreadConstraints=[apart | {"maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule"}]),
        pod_has(affinity={"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [apart]}}),
    ]


def greedy_pod(rng):
    """Nearly fills a node, so that others wait or are preempted."""
    return main_has(resources={"requests": {"cpu": rng.choice(["1500m", "3", "3900m"])}}) | pod_has(
        priorityClassName=rng.choice(["low", "high"]))


def refused_pod():
    """Each is refused by its kubelet, and replaced at once."""
    return main_has(resources={"requests": {"cpu": "200"}}) | pod_has(nodeName=SPARED_NODE)


def pod_template(name, container, parts):
    template = {"metadata": {"labels": {"app": name}}, "spec": {}, "main": {"name": "main"} | container}
    for part in parts:
        template = merged(template, part)
    template["spec"]["containers"] = [template.pop("main")]
    return template


@dataclasses.dataclass
class Workload:
    kind: str
    name: str
    namespace: str
    is_sound: bool = True  # all its pods become ready in a cluster that is in order
    is_greedy: bool = False

    @property
    def path(self):
        return f"{self.kind.lower()}/{self.namespace}/{self.name}"

    @property
    def selector(self):
        return {"matchLabels": {"app": self.name}}

    def beside(self, version, kind, **spec):
        return manifest(version, kind, self.name, self.namespace, spec=spec)


def job_spec(rng, template):
    template["spec"]["restartPolicy"] = rng.choice(["Never", "OnFailure"])
    spec = {"template": template, "completions": rng.randint(1, 5), "parallelism": rng.randint(1, 3),
            "backoffLimit": rng.choice([0, 2, 6])}
    for more in rng.sample([{"completionMode": "Indexed"}, {"activeDeadlineSeconds": rng.choice([5, 200])},
                            {"ttlSecondsAfterFinished": rng.choice([0, 300])}, {"podReplacementPolicy": "Failed"},
                            {"suspend": True}, {}, {}], 2):
        spec |= more
    return spec


def controller_fields(rng, workload):
    replicas = {"replicas": rng.randint(1, 5), "minReadySeconds": rng.choice([0, 0, 15])}
    if workload.kind == "Deployment":
        surge, unavailable = rng.choice([(1, 0), (0, 1), ("25%", "25%"), ("100%", "50%")])
        rolling = {"rollingUpdate": {"maxSurge": surge, "maxUnavailable": unavailable}}
        return replicas | {"strategy": rng.choice([rolling, rolling, {"type": "Recreate"}]),
                           "progressDeadlineSeconds": rng.choice([60, 600]), "revisionHistoryLimit": rng.choice([1, 10])}
    if workload.kind == "StatefulSet":
        claim = {"metadata": {"name": "disk"},
                 "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}
        policy = {when: rng.choice(["Retain", "Delete"]) for when in ("whenDeleted", "whenScaled")}
        claims = {"volumeClaimTemplates": [claim], "persistentVolumeClaimRetentionPolicy": policy}
        return replicas | rng.choice([{}, claims]) | {
            "serviceName": workload.name, "podManagementPolicy": rng.choice(["OrderedReady", "Parallel"])}
    if workload.kind == "DaemonSet":
        surge, unavailable = rng.choice([(1, 0), (0, 1), (0, "100%")])
        return {"updateStrategy": {"rollingUpdate": {"maxSurge": surge, "maxUnavailable": unavailable}}}
    return replicas


def workload_manifest(rng, workload, flaw):
    """`flaw` is a part of a pod, or {}."""
    parts = rng.sample(harmless_fields(rng, workload.selector), rng.randint(0, 3))
    version = VERSIONS.get(workload.kind, "apps/v1")
    if workload.kind not in SERVING_KINDS:
        script = rng.choice(["sleep 5", "sleep 100", "sleep 2; exit 3"])
        template = pod_template(workload.name, {"image": TOOLS, "command": ["sh", "-c", script]}, [*parts, flaw])
        spec = job_spec(rng, template)
        if workload.kind == "CronJob":
            spec = {"schedule": rng.choice(["*/7 * * * *", "@hourly"]), "jobTemplate": {"spec": spec},
                    "concurrencyPolicy": rng.choice(["Allow", "Forbid", "Replace"])}
        return workload.beside(version, workload.kind, **spec)
    probes = rng.sample(server_fields(rng), rng.randint(0, 2))
    parts += [one for one in probes if one["main"].keys().isdisjoint(flaw.get("main", {}))]
    template = pod_template(workload.name, {"image": SERVER}, [*parts, flaw])
    if workload.kind == "Pod":
        return merged(manifest(version, "Pod", workload.name, workload.namespace), template)
    return workload.beside(version, workload.kind, selector=workload.selector, template=template,
                           **controller_fields(rng, workload))


def companions(rng, workload):
    """Objects that belong to a workload that serves."""
    own = {"app": workload.name}
    service = {"selector": own, "ports": [{"port": 80}]} | rng.choice(
        [{}, {"clusterIP": "None"}, {"type": "NodePort"}, {"publishNotReadyAddresses": True}])
    budget = rng.choice([{"minAvailable": 1}, {"minAvailable": "100%"}, {"maxUnavailable": 1}])
    found = [workload.beside("v1", "Service", **service),
             workload.beside("policy/v1", "PodDisruptionBudget", selector=workload.selector, **budget),
             workload.beside("networking.k8s.io/v1", "NetworkPolicy", podSelector=workload.selector)]
    if workload.kind == "Deployment":
        target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": workload.name}
        found.append(workload.beside("autoscaling/v2", "HorizontalPodAutoscaler", scaleTargetRef=target, maxReplicas=4))
    return [one for one in found if rng.random() < 0.3]
