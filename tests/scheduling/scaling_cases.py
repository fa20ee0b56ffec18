"""Generated node pools and Pending workloads, for Cluster Autoscaler and for ours. The same seed gives the same case."""
import random

from clusters import HOST, ZONE, pod_term, thing

REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
BATCH = {"key": "batch", "value": "true", "effect": "NoSchedule"}
PRIORITIES = {"expendable": -20, "placeholder": -5}


class ScalingCase:
    def __init__(self, seed):
        self.rng = rng = random.Random(seed)
        shapes = rng.sample([(2, 4), (2, 16), (4, 8), (4, 32), (8, 16), (8, 32), (16, 64)], rng.randint(2, 3))
        has_priorities = rng.random() < 0.25
        self.pools = [self.pool(f"pool{i}", cpu, memory, has_priorities) for i, (cpu, memory) in enumerate(shapes)]
        room = {"cpu": "2", "memory": "8Gi", "pods": "110"}
        self.cluster = [thing("v1", "Node", "base", labels={HOST: "base", ZONE: "a"}, status={"capacity": room, "allocatable": room}),
                        *(thing("scheduling.k8s.io/v1", "PriorityClass", name, value=value) for name, value in PRIORITIES.items())]
        if rng.random() < 0.6:
            rules = rng.choice([{}, {"tolerations": [{"operator": "Exists"}]}, {"nodeSelector": {"disk": "ssd"}}])
            self.cluster.append(self.controller("DaemonSet", "agent", rng.choice(["250m", "500m"]), "256Mi", rules))
        self.workloads = [self.workload(f"app{i}") for i in range(rng.randint(1, 4))]

    def pool(self, name, cpu, memory, has_priority):
        rng = self.rng
        # The KWOK provider reserves 100m for a kube-proxy that never comes. No pod is small enough to use that.
        return {"name": name, "max": rng.choice([2, 4, 30, 30, 30]), "bootTime": "1s", "zones": [rng.choice("abc")],
                "capacity": {"cpu": f"{cpu}100m", "memory": f"{memory}Gi", "pods": "110"},
                "labels": {"disk": rng.choice(["ssd", "hdd"])}, "taints": [BATCH] if rng.random() < 0.2 else [],
                "priority": rng.choice([10, 20]) if has_priority else 0}

    def controller(self, kind, app, cpu, memory, rules, **spec):
        container = {"name": "main", "image": "nginx:1.27", "resources": {"requests": {"cpu": cpu, "memory": memory}}}
        return thing("apps/v1", kind, app, "default", spec={
            "selector": {"matchLabels": {"app": app}},
            "template": {"metadata": {"labels": {"app": app}}, "spec": {"containers": [container], **rules}}, **spec})

    def workload(self, app):
        rng = self.rng
        rules = rng.choice([
            {}, {}, {}, {"nodeSelector": {"disk": "ssd"}}, {"nodeSelector": {ZONE: rng.choice("abc")}}, {"tolerations": [BATCH]},
            {"affinity": {"podAntiAffinity": {REQUIRED: [pod_term(app, HOST)]}}}, {"priorityClassName": rng.choice(list(PRIORITIES))}])
        return self.controller("Deployment", app, rng.choice(["250m", "500m", "1", "1500m", "2", "3", "6"]),
                               rng.choice(["256Mi", "1Gi", "2Gi", "3Gi", "6Gi", "12Gi"]), rules, replicas=rng.randint(1, 10))
