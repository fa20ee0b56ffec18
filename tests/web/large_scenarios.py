"""Generates scenarios with up to 100 nodes and 2,000 pods: the same ones each time."""
from typing import Any

Json = dict[str, Any]
EVENTS = ["rollout", "outage", "drain", "overflow", "bad-image", "scale-down", "preemption"]
# Nodes, pods and zones.
SHAPES = [(20, 200, 4), (10, 40, 0), (12, 60, 3), (9, 30, 3), (30, 120, 3), (100, 2000, 4), (16, 64, 2), (1, 30, 0),
          (100, 600, 5), (4, 80, 2), (50, 400, 0), (8, 100, 4), (40, 300, 4), (24, 96, 3), (60, 180, 3), (6, 24, 3),
          (80, 800, 0), (15, 75, 3), (3, 45, 0), (100, 1000, 4)]


def deployment(name: str, replicas: int, millicpu: int, image: str = "nginx:1.27", **spec: str) -> Json:
    container = {"name": "main", "image": image, "resources": {"requests": {"cpu": f"{millicpu}m"}}}
    template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": [container], **spec}}
    return {"apply": {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name},
                      "spec": {"replicas": replicas, "selector": {"matchLabels": {"app": name}}, "template": template}}}


def rolled_out(name: str) -> Json:
    return {"wait": {"object": f"deployment/{name}", "rolledOut": True, "within": "10m"}}


def scenario(event: str, nodes: int, pods: int, zones: int) -> Json:
    """The pods of `web` take up to half of the CPUs, and then the event happens."""
    millicpu = 2000 // -(-pods // nodes) // 10 * 10

    def image(name: str) -> Json:
        return deployment("web", pods, millicpu, name)

    def scale(replicas: int) -> Json:
        return {"scale": {"object": "deployment/web", "replicas": replicas}}

    failing = range(2, nodes + 1, zones) if zones else range(1, nodes // 4 + 2)
    priority = {"apiVersion": "scheduling.k8s.io/v1", "kind": "PriorityClass", "metadata": {"name": "high"}, "value": 9}
    steps: dict[str, list[Json]] = {
        "rollout": [image("nginx:1.29"), rolled_out("web"), {"sleep": "5s"}],  # until the old pods are gone
        "outage": [*({"node": {"stop": f"worker-{number}"}} for number in failing), {"sleep": "8m"}],
        "drain": [{"drain": {"node": "worker-1", "within": "5m"}}, rolled_out("web")],
        "overflow": [scale(pods * 5 // 2), {"sleep": "1m"}],
        "bad-image": [image("nginx:1.72"), {"sleep": "1m"}],
        "scale-down": [scale(pods // 4), {"sleep": "1m"}],
        "preemption": [{"apply": priority}, deployment("urgent", nodes // 2, 3500, priorityClassName="high"),
                       rolled_out("urgent"), {"sleep": "30s"}],
    }
    pool: Json = {"name": "worker", "count": nodes, "capacity": {"cpu": 4, "memory": "16Gi", "pods": 110}}
    if zones:
        pool["zones"] = list("abcde"[:zones])
    service = {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web"},
               "spec": {"selector": {"app": "web"}, "ports": [{"port": 80}]}}
    setup = [deployment("web", pods, millicpu), *([{"apply": service}] if nodes % 3 == 0 else []), rolled_out("web"),
             {"sleep": "5s"}]
    return {"apiVersion": "kubeloop.dev/v1", "kind": "Scenario", "metadata": {"name": f"{event}-{nodes}-{pods}"},
            "spec": {"question": "What happens?", "answer": "This.", "times": ["virtual"],
                     "cluster": {"nodePools": [pool]}, "setup": setup, "steps": steps[event]}}


def large_scenarios() -> list[Json]:
    return [scenario(EVENTS[place % len(EVENTS)], *shape) for place, shape in enumerate(SHAPES)]
