"""Generated questions for `whatif`. Each has its own nodes, zones and namespace, so many share one control plane."""
import copy
import random

from clusters import HOST, ZONE, pod_term, thing

REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"


class Question:
    def __init__(self, seed):
        self.rng = rng = random.Random(seed)
        self.name = f"q{seed}"
        self.own = {"question": self.name}
        zones = rng.choice([2, 3, 3])
        self.zones = {f"{self.name}-n{i}": f"{self.name}-z{i % zones}" for i in range(rng.randint(3, 6))}
        self.settings = [thing("v1", "Namespace", self.name, labels=self.own)]
        self.workloads = [self.workload(f"app{i}") for i in range(rng.randint(2, 3))]
        if rng.random() < 0.3:
            self.workloads.insert(0, self.controller("DaemonSet", "agent", {}, "100m"))
        self.removal = rng.choice(["drain", "drain", "outage", "outage", "delete", None, None, None])
        self.applies = not self.removal or rng.random() < 0.15
        node = rng.choice(list(self.zones))
        is_zone = rng.random() < (0.7 if self.removal == "outage" else 0.2)
        self.removed = [one for one, zone in self.zones.items()
                        if self.removal and (one == node or (is_zone and zone == self.zones[node]))]
        which = ["--remove-zone", self.zones[node]] if is_zone else ["--remove-node", node]
        self.options = [*which, "--removal", self.removal] if self.removal else []
        self.settings += [self.node(name) for name in self.zones]

    def node(self, name):
        room = {"cpu": self.rng.choice(["2", "4", "4", "6"]), "memory": "16Gi", "pods": "110"}
        fate = "fails" if name in self.removed and self.removal == "outage" else "lives"
        return thing("v1", "Node", name, labels={**self.own, HOST: name, ZONE: self.zones[name], "fate": fate},
                     status={"capacity": room, "allocatable": room})

    def rules(self, app):
        rng, key = self.rng, self.rng.choice([HOST, ZONE])
        spread = {**pod_term(app, key), "maxSkew": rng.choice([1, 1, 2]), "whenUnsatisfiable": "DoNotSchedule",
                  **rng.choice([{}, {}, {"nodeTaintsPolicy": "Honor"}, {"minDomains": 3},
                                {"matchLabelKeys": ["pod-template-hash"]}])}
        in_zones = {"key": ZONE, "operator": "In", "values": rng.sample(sorted(set(self.zones.values())), 2)}
        return rng.choice([
            {}, {}, {"topologySpreadConstraints": [spread]}, {"topologySpreadConstraints": [spread]},
            {"affinity": {"podAntiAffinity": {REQUIRED: [pod_term(app, rng.choice([HOST, key]))]}}},
            {"affinity": {"podAffinity": {REQUIRED: [pod_term("app0", key)]}}},
            {"affinity": {"nodeAffinity": {REQUIRED: {"nodeSelectorTerms": [{"matchExpressions": [in_zones]}]}}}}])

    def controller(self, kind, app, rules, cpu, **spec):
        container = {"name": "main", "image": "shop/app:1", "env": [{"name": "MODE", "value": "a"}],
                     "resources": {"requests": {"cpu": cpu}}}
        pod = {"containers": [container], "nodeSelector": self.own, **rules}
        return thing("apps/v1", kind, app, self.name, spec={
            "selector": {"matchLabels": {"app": app}}, "template": {"metadata": {"labels": {"app": app}}, "spec": pod},
            **spec})

    def workload(self, app):
        rng = self.rng
        rules, replicas = self.rules(app), rng.randint(2, 4)
        if rng.random() < 0.2:
            rules["priorityClassName"] = "high"
        for number in range(rng.choice([0] * 10 + [1] * 9 + [2])):
            limit = rng.choice([{"maxUnavailable": 1}, {"maxUnavailable": "30%"}, {"minAvailable": "50%"},
                                {"minAvailable": "80%"}, {"minAvailable": 2}])
            self.settings.append(thing("policy/v1", "PodDisruptionBudget", f"{app}-{number}", self.name,
                                       spec={"selector": {"matchLabels": {"app": app}}, **limit}))
        cpu = rng.choice(["250m", "500m", "1", "1500m", "2"])
        if rng.random() < 0.25:
            return self.controller("StatefulSet", app, rules, cpu, replicas=replicas, serviceName=app,
                                   volumeClaimTemplates=[self.volumes(app)])
        strategy = rng.choice([{}, {}, {"type": "Recreate"}, {"rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}},
                               {"rollingUpdate": {"maxSurge": 1, "maxUnavailable": 0}}])
        return self.controller("Deployment", app, rules, cpu, replicas=replicas, strategy=strategy)

    def volumes(self, app):
        """Adds a local or zonal PV for each node, and returns a template of PVCs for them."""
        name, key = f"{self.name}-{app}", self.rng.choice([HOST, ZONE, ZONE])
        common, size = {"accessModes": ["ReadWriteOnce"], "storageClassName": name}, {"storage": "1Gi"}
        self.settings.append(thing("storage.k8s.io/v1", "StorageClass", name, labels=self.own,
                                   provisioner="kubernetes.io/no-provisioner", volumeBindingMode="WaitForFirstConsumer"))
        for node, zone in self.zones.items():
            place = {"matchExpressions": [{"key": key, "operator": "In", "values": [node if key == HOST else zone]}]}
            self.settings.append(thing("v1", "PersistentVolume", f"{node}-{app}", labels=self.own, spec={
                **common, "capacity": size, "local": {"path": "/data"},
                "nodeAffinity": {"required": {"nodeSelectorTerms": [place]}}}))
        return {"metadata": {"name": "data"}, "spec": {**common, "resources": {"requests": size}}}

    def release(self):
        """All manifests, of which one has changed."""
        rng, manifests = self.rng, copy.deepcopy(self.workloads)
        if not self.applies or not manifests:
            return []
        one = rng.choice(manifests)
        pod = one["spec"]["template"]["spec"]
        container = pod["containers"][0]
        for change in rng.sample(["image", "env", "cpu", "cpu", "replicas", "rules", "port", "priority"], 2):
            container.update({"image": {"image": "shop/app:2"}, "env": {"env": []},
                              "cpu": {"resources": {"requests": {"cpu": rng.choice(["1500m", "2", "3", "3500m"])}}},
                              "port": {"ports": [{"containerPort": 80, "hostPort": 80}]}}.get(change, {}))
            if change == "priority":
                pod["priorityClassName"] = "high"
            if change == "replicas" and "replicas" in one["spec"]:
                one["spec"]["replicas"] += rng.randint(1, 4)
            if change == "rules":
                pod.pop("affinity", None)
                pod.pop("topologySpreadConstraints", None)
                pod.update(self.rules(one["metadata"]["name"]))
        return manifests
