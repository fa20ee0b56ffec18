"""Draws the steps of a history for tests/differential/scheduler_queue: one request each, chosen by what exists.

Nothing is left to a tie: no two pods have the same priority, no two volumes the same size, and each pod ranks all nodes.
"""
import random

NODES = [f"n{number}" for number in range(4)]
CLAIMS = [f"c{number}" for number in range(3)]
HOST, ZONE, DRIVER = "kubernetes.io/hostname", "topology.kubernetes.io/zone", "disks.example.com"
REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
TAINTS = [{"key": key, "effect": "NoSchedule"} for key in ("a", "b")]
CORDON = {"key": "node.kubernetes.io/unschedulable", "effect": "NoSchedule"}
CLASSES = {"local": ("kubernetes.io/no-provisioner", "WaitForFirstConsumer"),
           "late": (DRIVER, "WaitForFirstConsumer"), "early": (DRIVER, "Immediate")}
PATHS = {"pods": "/api/v1/namespaces/default/pods", "nodes": "/api/v1/nodes", "volumes": "/api/v1/persistentvolumes",
         "claims": "/api/v1/namespaces/default/persistentvolumeclaims",
         "classes": "/apis/storage.k8s.io/v1/storageclasses", "limits": "/apis/storage.k8s.io/v1/csinodes"}
# For each family, the topics of its pods and steps.
FAMILIES = {"resources": ["resources"], "nodes": ["nodes"], "neighbours": ["neighbours"], "volumes": ["volumes"],
            "preemption": ["resources", "neighbours", "preemption"],
            "mixed": ["resources", "nodes", "neighbours", "volumes", "preemption"]}


def create(kind, name, labels=None, **fields):
    return "POST", PATHS[kind], {"metadata": {"name": name, "labels": labels or {}}, **fields}


def patch(kind, name, **changes):
    return "PATCH", f"{PATHS[kind]}/{name}", changes


def delete(kind, name, grace_seconds=0):
    return "DELETE", f"{PATHS[kind]}/{name}", {"gracePeriodSeconds": grace_seconds}


def having(key, value):
    return {"matchExpressions": [{"key": key, "operator": "In", "values": [value]}]}


def is_bound(pod):
    return "nodeName" in pod["spec"]


def is_terminating(pod):
    return "deletionTimestamp" in pod["metadata"]


class History:
    """Each kind of step is a method that returns its request. It raises IndexError if there is nothing to act on."""

    def __init__(self, seed):
        self.family = list(FAMILIES)[seed % len(FAMILIES)]
        self.topics = FAMILIES[self.family]
        self.rng = random.Random(seed)
        self.priorities = self.rng.sample(range(1, 1000), 999)
        self.count = 0
        self.objects = {kind: {} for kind in PATHS}
        steps = {
            "resources": {self.resize_pod: 4, self.report_resources: 2, self.resize_node: 2},
            "nodes": {self.taint_node: 4, self.cordon_node: 3, self.label_node: 3, self.tolerate: 3, self.lift_gate: 3},
            "neighbours": {self.label_pod: 4, self.label_node: 2, self.taint_node: 1},
            "volumes": {self.add_claim: 5, self.add_volume: 5, self.add_class: 2, self.limit_node: 2,
                        self.label_node: 1, self.delete_storage: 2},
            "preemption": {self.add_pod: 3, self.finish_termination: 4, self.cordon_node: 1},
        }
        self.weights = [(self.add_pod, 5), (self.end_pod, 3), (self.finish_termination, 2), (self.add_node, 1),
                        (self.delete_node, 1), *(entry for topic in self.topics for entry in steps[topic].items())]

    def beginning(self):
        """The first kinds of steps, which crowd the cluster."""
        storage = [self.add_class, self.add_class, self.add_claim, self.add_claim] * ("volumes" in self.topics)
        return [self.add_node, self.add_node, *storage, *[self.add_pod] * 4]

    def step(self, objects):
        """The next request, for a cluster with these objects by kind and name."""
        self.objects = objects
        self.count += 1
        if self.count <= len(self.beginning()):
            return self.beginning()[self.count - 1]()
        while True:
            try:
                return self.rng.choices(*zip(*self.weights))[0]()
            except IndexError:
                continue

    def one(self, *choices):
        return self.rng.choice(choices)

    def chance(self, topic, probability):
        """The more topics, the rarer each, or no pod would fit anywhere."""
        return topic in self.topics and self.rng.random() < probability / len(self.topics) ** 0.5

    def present(self, kind, condition=lambda _: True):
        return self.one(*sorted(name for name, item in self.objects[kind].items() if condition(item)))

    def absent(self, kind, names):
        return self.one(*(name for name in names if name not in self.objects[kind]))

    def app(self):
        return {"app": self.one("web", "web", "db")}

    def zone(self):
        return self.one("a", "b")

    def cpu(self):
        return {"requests": {"cpu": str(self.one(1, 1, 2, 2, 3, 4))}}

    def allocatable(self):
        is_tight = "resources" in self.topics
        return {"cpu": str(self.one(2, 3, 4, 4, 6)), "pods": str(self.one(2, 3, 110, 110) if is_tight else 110)}

    def add_node(self):
        name = self.absent("nodes", NODES)
        spec = {"taints": [taint for taint in TAINTS if self.chance("nodes", 0.3)]}
        return create("nodes", name, {HOST: name, ZONE: self.zone()}, spec=spec,
                      status={"allocatable": self.allocatable()})

    def delete_node(self):
        if len(self.objects["nodes"]) < 2:
            raise IndexError
        return delete("nodes", self.present("nodes"))

    def resize_node(self):
        return patch("nodes", self.present("nodes") + "/status", status={"allocatable": self.allocatable()})

    def taint_node(self):
        return patch("nodes", self.present("nodes"), spec={"taints": self.rng.sample(TAINTS, self.one(0, 0, 1, 1, 2))})

    def cordon_node(self):
        name = self.present("nodes")
        is_cordoned = self.objects["nodes"][name]["spec"].get("unschedulable", False)
        return patch("nodes", name, spec={"unschedulable": not is_cordoned})

    def label_node(self):
        labels = self.one({ZONE: self.one("a", "b", "b", None)}, {ZONE: self.zone()}, {"disk": self.one("ssd", None)})
        return patch("nodes", self.present("nodes"), metadata={"labels": labels})

    def term(self):
        return {"topologyKey": self.one(HOST, ZONE), "labelSelector": {"matchLabels": self.app()}}

    def add_pod(self):
        ranking = [{"weight": 20 * rank, "preference": having(HOST, node)}
                   for rank, node in enumerate(self.rng.sample(NODES, len(NODES)), 1)]
        affinity = {"nodeAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": ranking}}
        container = {"name": "main", "image": "app"}
        spec = {"containers": [container], "affinity": affinity, "priority": self.priorities.pop(),
                "preemptionPolicy": "PreemptLowerPriority" if "preemption" in self.topics else "Never"}
        if "resources" in self.topics:
            container["resources"] = self.cpu()
        if self.chance("nodes", 0.6):
            spec["nodeSelector"] = self.one({ZONE: self.zone()}, {"disk": "ssd"})
        if self.chance("nodes", 0.25):
            spec["schedulingGates"] = [{"name": name} for name in self.one("a", "ab")]
        if self.chance("neighbours", 0.25):
            container["ports"] = [{"containerPort": 80, "hostPort": 80}]
        for rule, probability in ("podAffinity", 0.3), ("podAntiAffinity", 0.4):
            if self.chance("neighbours", probability):
                affinity[rule] = {REQUIRED: [self.term() for _ in range(self.one(1, 1, 2))]}
        if self.chance("neighbours", 0.5):
            details = self.one({}, {}, {"minDomains": 3}, {"nodeTaintsPolicy": "Honor"})
            spec["topologySpreadConstraints"] = [
                {"maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule", **self.term(), **details}]
        if self.chance("volumes", 1):
            spec["volumes"] = [{"name": claim, "persistentVolumeClaim": {"claimName": claim}}
                               for claim in self.rng.sample(CLAIMS, self.one(1, 1, 1, 2))]
        if "schedulingGates" not in spec and self.rng.random() < 0.1:
            spec["nodeName"] = self.present("nodes")
        return create("pods", f"p{self.count}", self.app(), spec=spec)

    def end_pod(self):
        name = self.one(self.present("pods"), self.present("pods", is_bound))
        succeeds = patch("pods", name + "/status", status={"phase": "Succeeded"})
        return self.one(delete("pods", name), delete("pods", name), delete("pods", name, 3600), succeeds)

    def finish_termination(self):
        return delete("pods", self.present("pods", is_terminating))

    def label_pod(self):
        name = self.present("pods")
        app = "db" if self.objects["pods"][name]["metadata"]["labels"]["app"] == "web" else "web"
        return patch("pods", name, metadata={"labels": {"app": app}})

    def resize_pod(self):
        return patch("pods", self.present("pods") + "/resize",
                     spec={"containers": [{"name": "main", "resources": self.cpu()}]})

    def report_resources(self):
        """As a kubelet that has started or resized the container. From then on, the spec alone frees nothing."""
        name = self.present("pods", is_bound)
        resources = self.objects["pods"][name]["spec"]["containers"][0]["resources"]
        status = {"name": "main", "image": "app", "imageID": "", "ready": True, "restartCount": 0,
                  "state": {"running": {}}, "resources": resources, "allocatedResources": resources["requests"]}
        return patch("pods", name + "/status", status={"containerStatuses": [status]})

    def tolerate(self):
        name = self.present("pods", lambda pod: not is_bound(pod))
        before = self.objects["pods"][name]["spec"].get("tolerations", [])
        return patch("pods", name, spec={"tolerations": [*before, {**self.one(*TAINTS, CORDON), "operator": "Exists"}]})

    def lift_gate(self):
        name = self.present("pods", lambda pod: pod["spec"].get("schedulingGates"))
        gate = self.objects["pods"][name]["spec"]["schedulingGates"][0]
        return patch("pods", name, spec={"schedulingGates": [{**gate, "$patch": "delete"}]})

    def add_class(self):
        name = self.absent("classes", CLASSES)
        provisioner, mode = CLASSES[name]
        zones = self.one([], [], [{"matchLabelExpressions": [{"key": ZONE, "values": [self.zone()]}]}])
        return create("classes", name, provisioner=provisioner, volumeBindingMode=mode, allowedTopologies=zones)

    def add_claim(self):
        return create("claims", self.absent("claims", CLAIMS), {"step": str(self.count)}, spec={
            "storageClassName": self.one(*CLASSES, "late"), "resources": {"requests": {"storage": "1Gi"}},
            "accessModes": [self.one("ReadWriteOnce", "ReadWriteOncePod")]})

    def add_volume(self):
        """One that suits a claim without a volume. For the class "early", it stands for the provisioner's."""
        claim = self.present("claims", lambda claim: "volumeName" not in claim["spec"])
        wanted, name = self.objects["claims"][claim]["spec"], f"v{self.count}"
        spec = {"storageClassName": wanted["storageClassName"], "accessModes": wanted["accessModes"],
                "capacity": {"storage": f"{self.count}Gi"}, "csi": {"driver": DRIVER, "volumeHandle": name}}
        if wanted["storageClassName"] == "early":
            spec["claimRef"] = {"namespace": "default", "name": claim}
        if place := self.one(None, having(ZONE, self.zone()), having(HOST, self.one(*NODES))):
            spec["nodeAffinity"] = {"required": {"nodeSelectorTerms": [place]}}
        return create("volumes", name, self.one({}, {}, {ZONE: self.zone()}), spec=spec)

    def limit_node(self):
        name = self.present("nodes")
        if name in self.objects["limits"]:
            return delete("limits", name)
        driver = {"name": DRIVER, "nodeID": name, "allocatable": {"count": self.one(0, 1, 1)}}
        return create("limits", name, spec={"drivers": [driver]})

    def delete_storage(self):
        kind = self.one("claims", "claims", "volumes", "classes")
        return delete(kind, self.present(kind))
