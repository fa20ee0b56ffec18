"""Generates requests about what Kubernetes 1.36 changes for pods: resizes, restart rules, devices in the status, and
the features that nodes declare. A request is [METHOD, PATH, BODY]."""
import contextlib
import json
import random

PODS = "/api/v1/namespaces/default/pods"
FLAGS = ["--disable-admission-plugins=ServiceAccount"]
FEATURES = ["InPlacePodLevelResourcesVerticalScaling", "InPlacePodVerticalScalingInitContainers"]
GPU = "example.com/gpu"


def node_requests():
    """The nodes on which the pods of all cases are."""
    nodes = [("new", "linux", FEATURES), ("old", "linux", []), ("half", "linux", FEATURES[:1]),
             ("windows", "windows", FEATURES)]
    return [["POST", "/api/v1/nodes",
             {"metadata": {"name": name, "labels": {"kubernetes.io/os": system}},
              "status": {"capacity": {"cpu": "2", "memory": "1Gi"}, "declaredFeatures": features}}]
            for name, system, features in nodes]


def refusal_in_order(details):
    """Kubernetes lists the errors about a map in any order."""
    return {"code": 422, "causes": sorted(details["causes"], key=lambda cause: (cause["field"], cause["message"]))}


def is_known_difference(request, their_answer):
    """A patch that removes an absent limit leaves an empty map, which Kubernetes takes for a resize of that init
    container. We see no change."""
    inits = request[2].get("spec", {}).get("initContainers", [{}])
    is_empty = inits[0].get("resources") == {"limits": {"memory": None}}
    return is_empty and FEATURES[1] in their_answer.get("message", "")


def answer_to(server, request):
    """The part of the response that is compared."""
    method, path, body = request
    kind = "application/strategic-merge-patch+json" if method == "PATCH" else "application/json"
    with contextlib.closing(server.connect()) as connection:
        connection.request(method, path, json.dumps(body), {"Content-Type": kind})
        response = connection.getresponse()
        code, answer = response.status, json.load(response)
    if code == 422:
        return refusal_in_order(answer["details"])
    if code >= 300:
        return {"code": code, "message": answer["message"], "details": answer.get("details")}
    if answer["kind"] == "Node":
        return {"code": code, "features": answer["status"].get("declaredFeatures")}
    return {"code": code, "generation": answer["metadata"]["generation"], "spec": answer["spec"],
            "status": answer["status"]}


class Case:
    def __init__(self, seed):
        self.random = random.Random(seed)
        self.name = f"case-{seed}"

    def requests(self):
        return self.random.choice([self.resize] * 5 + [self.restart, self.restart, self.devices, self.devices,
                                                       self.features])()

    def pick(self, *values):
        return self.random.choice(values)

    def sometimes(self, share, **fields):
        return fields if self.random.random() < share else {}

    def some(self, make, *counts):
        return [make() for _ in range(self.pick(*counts))]

    def create(self, **spec):
        return ["POST", PODS, {"metadata": {"name": self.name}, "spec": spec}]

    def patch(self, part, **body):
        return ["PATCH", f"{PODS}/{self.name}/{part}", body]

    def sized_container(self, name):
        policy = [{"resourceName": "memory", "restartPolicy": self.pick("NotRequired", "RestartContainer")}]
        resources = {"requests": {"cpu": "100m", "memory": "64Mi"}, **self.sometimes(0.5, limits={"memory": "128Mi"})}
        return {"name": name, "image": "app:1", "resources": resources, **self.sometimes(0.25, resizePolicy=policy)}

    def changed_resources(self):
        return self.pick(
            {"requests": {"cpu": self.pick("50m", "200m", "600m", "3")}},
            {"requests": {"cpu": self.pick("400m", "700m")}},
            {"requests": {"memory": self.pick("100Mi", "300Mi")}},
            {"requests": {"cpu": "2500m", "memory": "2Gi"}, "limits": {"memory": "2Gi"}},
            {"limits": {"memory": self.pick("256Mi", "1Gi")}},
            {self.pick("requests", "limits"): self.pick(None, {"memory": None})},
            {"limits": {self.pick("hugepages-2Mi", "ephemeral-storage"): "2Mi"}})

    def resize(self):
        whole = {"requests": {"cpu": "500m", "memory": "256Mi"}, **self.sometimes(0.7, limits={"memory": "512Mi"})}
        init = {**self.sized_container("init"), **self.sometimes(0.3, restartPolicy="Always")}
        requests = [self.create(containers=[self.sized_container("app")], initContainers=[init],
                                restartPolicy=self.pick("Always", "Always", "OnFailure", "Never"),
                                nodeName=self.pick("new", "new", "new", "old", "half", "windows", "absent", ""),
                                **self.sometimes(0.6, resources=whole))]
        restarting = [{"resourceName": "cpu", "restartPolicy": "RestartContainer"}]
        for _ in range(3):
            requests.append(self.patch("resize", spec={
                **self.sometimes(0.5, resources=self.pick(None, *self.some(self.changed_resources, 6))),
                **self.sometimes(0.3, containers=[{"name": "app", "resources": self.changed_resources()}]),
                **self.sometimes(0.4, initContainers=[{"name": "init", "resources": self.changed_resources(),
                                                       **self.sometimes(0.1, resizePolicy=restarting)}])}))
        return requests

    def rule(self):
        values = self.pick(*[[42]] * 30, list(range(1, 257)))
        return {"action": self.pick(*["Restart", "RestartAllContainers"] * 8, "Stop"),
                "exitCodes": {"operator": self.pick("In", "NotIn"), "values": values}}

    def restarting_container(self, name):
        rules = self.some(self.rule, *[0, 1, 1, 2] * 5, 21)
        return {"name": name, "image": "app:1", "restartPolicyRules": rules,
                **self.sometimes(0.95, restartPolicy=self.pick("Never", "Never", "Always", "OnFailure"))}

    def restart(self):
        requests = [self.create(containers=[self.restarting_container("app")], restartPolicy="Never",
                                initContainers=[self.restarting_container("init")],
                                **self.sometimes(0.2, schedulingGroup={"podGroupName": "group"}))]
        for state in {"terminated": {"exitCode": self.pick(0, 1, 42)}}, {"waiting": {}}:
            requests.append(self.patch("status", status={"containerStatuses": [{"name": "app", "state": state}],
                                                         "initContainerStatuses": [{"name": "init", "state": state}]}))
        return requests

    def mapping(self):
        return {"containerName": self.pick("app", "app", "app", "init", "other"),
                "resourceName": self.pick(GPU, GPU, GPU, "cpu"), "requestName": self.pick("a", "a", "b", "c", "A")}

    def health(self):
        health = self.pick(*["Healthy", "Unhealthy", "Unknown"] * 2, "", "Ill")
        return {"resourceID": self.pick(*"abcd"), "health": health,
                **self.sometimes(0.4, message=self.pick("hot", "x" * 1024, "x" * 1025, ""))}

    def device_status(self, *names):
        resource = {"name": self.pick(GPU, "claim:a/first", "claim:a/first", "claim:a", "cpu"),
                    "resources": self.some(self.health, 0, 1, 2)}
        mount = {"name": "v", "mountPath": "/v", "volumeStatus": {"image": {"imageRef": "dropped"}}}
        return [{"name": self.pick(*names), "allocatedResourcesStatus": [resource], "volumeMounts": [mount]}]

    def devices(self):
        resources = {"limits": {GPU: "1"}, "claims": [{"name": "a", "request": "first"}]}
        requests = [self.create(containers=[{"name": "app", "image": "app:1", "resources": resources}],
                                initContainers=[{"name": "init", "image": "app:1"}],
                                resourceClaims=[{"name": "a", "resourceClaimTemplateName": "template"}])]
        for _ in range(3):
            extended = {"requestMappings": self.some(self.mapping, 0, 1, 1, 1, 3),
                        "resourceClaimName": self.pick("claim", "claim", "claim", "", "No")}
            claim = {"name": self.pick("a", "a", "b"), "resourceClaimName": self.pick("made", "Made")}
            requests.append(self.patch("status", status={
                **self.sometimes(0.4, extendedResourceClaimStatus=extended),
                **self.sometimes(0.2, resourceClaimStatuses=[claim]),
                **self.sometimes(0.2, allocatedResources={"cpu": "0.5"}, resources={"limits": {"memory": "1Gi"}}),
                **self.sometimes(0.1, nodeAllocatableResourceClaimStatuses=[{"resourceClaimName": "dropped"}]),
                **self.sometimes(0.6, containerStatuses=self.device_status("app", "app", "app", "other")),
                **self.sometimes(0.1, initContainerStatuses=self.device_status("init")),
                **self.sometimes(0.1, ephemeralContainerStatuses=self.device_status("debug"))}))
        return requests

    def features(self):
        names = ["A", "B/c2", "C", "D", "a", "A/", "A/1", "A-b", "", "X" * 253, "X" * 254]
        statuses = [{"declaredFeatures": self.some(lambda: self.pick(*names), 0, 1, 1, 2, 3)} for _ in range(2)]
        return [["POST", "/api/v1/nodes", {"metadata": {"name": self.name}, "status": statuses[0]}],
                ["PATCH", f"/api/v1/nodes/{self.name}/status", {"status": statuses[1]}]]
