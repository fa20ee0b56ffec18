"""Requests about Dynamic Resource Allocation in Kubernetes 1.36: generated objects, most with a few mistakes, and
fixed cases about permissions and quota. A request is a dict with `do`, and optionally `body` and `as`."""
import random

DRA = "/apis/resource.k8s.io/v1"
RBAC = "/apis/rbac.authorization.k8s.io/v1"
CLAIMS = f"{DRA}/namespaces/default/resourceclaims"
PODS = "/api/v1/namespaces/default/pods"
SHARE = "0a1b2c3d-0000-4000-8000-00000000000f"
GPU = "example.com/gpu"
IMPLICIT = "deviceclass.resource.kubernetes.io/"
BAD_SHARES = ["", "x", SHARE.upper(), SHARE.replace("-", ""), "{" + SHARE + "}", f"({SHARE})", f"urn:uuid:{SHARE}",
              f"urn:uuie:{SHARE}", SHARE.replace("a", "g"), SHARE.replace("-", "0"), "z" * 32]


def request(method, path, body=None, user=None):
    return {key: value for key, value in {"do": f"{method} {path}", "body": body, "as": user}.items() if value}


def on_node(name):
    return {"nodeSelectorTerms": [{"matchFields": [{"key": "metadata.name", "operator": "In", "values": [name]}]}]}


def pod(name, limits, **spec):
    containers = [{"name": "main", "image": "nginx", "resources": {"limits": limits}}]
    return {"metadata": {"name": name}, "spec": {"containers": containers, **spec}}


def claim(name, device_class="gpu", count=1, **metadata):
    requests = [{"name": "gpu", "exactly": {"deviceClassName": device_class, "count": count}}]
    return {"metadata": {"name": name, **metadata}, "spec": {"devices": {"requests": requests}}}


class Generator:
    """The same seed gives the same requests."""

    def __init__(self, seed):
        self.random = random.Random(seed)
        self.name = f"case-{seed}"
        self.mistakes = self.random.choice([0, 0.03, 0.1, 0.2])

    def requests(self):
        kinds = [self.slice] * 5 + [self.counter_slice, self.claim, self.status, self.status, self.pod_status]
        return self.random.choice([*kinds, self.device_class])()

    def pick(self, good, bad=()):
        return self.random.choice(bad if bad and self.random.random() < self.mistakes else good)

    def some(self, **fields):
        """Leaves out the fields that are None or an empty list."""
        return {name: value for name, value in fields.items() if value not in (None, [])}

    def several(self, make, good, too_many=None):
        return [make(index) for index in range(self.pick(good, too_many and [too_many]))]

    def label(self, index):
        return self.pick([f"n{index}"], ["n0", "n0", "", "Upper", "a.b"])

    def key(self):
        return self.pick(["broken", "example.com/hot"], ["", "-a", "a/b/c"])

    def taint(self, _):
        return self.some(key=self.key(), value=self.pick([None, "yes"], ["no way"]),
                         effect=self.pick(["NoSchedule", "NoExecute", "None"], [None, "PreferNoSchedule"]),
                         timeAdded=self.pick([None, "2020-01-01T00:00:00Z"]))

    def toleration(self, _):
        operator = self.pick([None, "Equal", "Exists"], ["Gt"])
        return self.some(key=self.pick([None, self.key()]), operator=operator,
                         tolerationSeconds=self.pick([None, -1, 9]),
                         value=self.pick([None if operator == "Exists" else "yes"], ["yes", "no way"]),
                         effect=self.pick([None, "NoExecute", "None"], ["Never"]))

    def counters(self):
        names = self.pick([["memory"], ["cores", "memory"]], [[], ["Memory"], [f"c{index}" for index in range(33)]])
        return {name: {"value": "1Gi"} for name in names}

    def binding(self):
        bad = [["a", "a"], ["not so"], list("abcde"), ["failed", "ready"], None]
        needed, failures = self.pick([(None, None), (["ready"], ["failed"])])
        return self.some(bindingConditions=self.pick([needed], bad),
                         bindingFailureConditions=self.pick([failures], bad))

    def policy(self):
        def amount(good):
            return self.pick([good], [None, "1500m", "3", "5Gi", "1Ki", "-2"])

        values = self.pick([["2", "4", "8"]], [["4", "2"], ["1500m", "2"], ["4", "1Ti"], list(map(str, range(11)))])
        limits = self.some(min=amount("2"), max=amount(self.pick([None, "8"])), step=amount(self.pick([None, "2"])))
        valid = self.pick([{}, {"validValues": values}, {"validRange": limits}, {"validRange": limits}],
                          [{"validValues": values, "validRange": limits}])
        return self.some(default=amount("4"), **valid)

    def nodes(self, is_wanted):
        good = [{"nodeName": "node-1"}, {"allNodes": True}, {"nodeSelector": on_node("node-1")}]
        bad = [{}, {"nodeName": ""}, {"nodeName": "A_"}, {"allNodes": False}, {**good[0], **good[1]}, good[2],
               {"nodeSelector": on_node("A_")}]
        return self.pick(good if is_wanted else [{}], bad)

    def device(self, index, is_per_device):
        is_shared = self.pick([None, False, True, True])
        has_policy = self.pick([bool(is_shared)], [True])
        capacity = self.some(value="10", requestPolicy=self.policy() if has_policy else None)
        attributes = self.pick([{}, {"model": {"string": "a"}}],
                               [{"a-b": {"int": 1}}, {"sizes": {"ints": [1]}},
                                {"model": {"bool": True, "bools": [True]}},
                                *({f"a{number}": {"int": 1} for number in range(count)} for count in (32, 49))])
        consumed = self.several(lambda at: {"counterSet": self.label(at), "counters": self.counters()}, [0, 1, 2], 3)
        return self.some(name=self.label(index), attributes=attributes, capacity={"memory": capacity},
                         allowMultipleAllocations=is_shared, taints=self.several(self.taint, [0, 1, 2], 17),
                         consumesCounters=consumed, bindsToNode=self.pick([None, True]), **self.binding(),
                         nodeAllocatableResourceMappings=self.pick([None], [{"cpu": {"capacityKey": "cores"}}]),
                         **self.nodes(is_per_device))

    def slice_requests(self, is_per_device, **parts):
        spec = self.some(driver=self.pick(["gpu.example.com"], ["GPU.example.com"]),
                         pool={"name": "pool", "resourceSliceCount": 1}, **self.nodes(not is_per_device), **parts,
                         perDeviceNodeSelection=self.pick([is_per_device or None], [False, True]))
        return [request("POST", f"{DRA}/resourceslices?dryRun=All", {"metadata": {"name": self.name}, "spec": spec})]

    def slice(self):
        is_per_device = self.pick([False, False, True])
        devices = self.several(lambda index: self.device(index, is_per_device), [1, 1, 2])
        devices += [{"name": f"more-{index}"} for index in range(0 if is_per_device else self.pick([0], [64]))]
        return self.slice_requests(is_per_device, devices=devices)

    def counter_slice(self):
        sets = self.several(lambda index: {"name": self.label(index), "counters": self.counters()}, [1, 2], 9)
        return self.slice_requests(False, sharedCounters=sets, devices=self.pick([None], [[{"name": "a"}]]))

    def choice(self):
        return self.some(deviceClassName="gpu", tolerations=self.several(self.toleration, [0, 1, 2], 17),
                         capacity=self.pick([None, {"requests": {"memory": "1024Mi"}}]))

    def claim(self):
        def device_request(index):
            choices = self.several(lambda at: {"name": self.label(at), **self.choice()}, [1, 2])
            return {"name": self.label(index), **self.pick([{"exactly": self.choice()}, {"firstAvailable": choices}])}

        attribute = self.pick(["example.com/numa"], ["numa", "example.com/a-b", "/numa"])
        constraint = self.pick([{"matchAttribute": attribute}, {"distinctAttribute": attribute}],
                               [{}, {"matchAttribute": "example.com/numa", "distinctAttribute": "numa"}])
        spec = {"devices": {"requests": self.several(device_request, [1, 2]), "constraints": [constraint]}}
        plural, spec = self.pick([("resourceclaims", spec), ("resourceclaimtemplates", {"spec": spec})])
        return [request("POST", f"{DRA}/namespaces/default/{plural}?dryRun=All",
                        {"metadata": {"name": self.name}, "spec": spec})]

    def status(self):
        share = self.pick([None, SHARE], BAD_SHARES)
        device = {"driver": "gpu.example.com", "pool": "pool", "device": "gpu-0"}
        result = self.some(request="gpu", shareID=share, consumedCapacity=self.pick([None, {"memory": "1024Mi"}]),
                           tolerations=self.several(self.toleration, [0, 1]), **device, **self.binding())
        reports = self.several(lambda _: self.some(shareID=self.pick([share], [None, SHARE]), **device), [0, 1], 2)
        users = self.several(lambda at: {"resource": "pods", "name": "a", "uid": self.label(at)}, [0, 1, 2])
        allocation = {"devices": {"results": [result]}, "allocationTimestamp": "2020-01-01T00:00:00Z"}
        status = self.some(allocation=allocation, devices=reports, reservedFor=users)
        return [request("POST", CLAIMS, claim(self.name)),
                request("PUT", f"{CLAIMS}/{self.name}/status", {**claim(self.name), "status": status})]

    def device_class(self):
        name = self.random.choice([GPU, "", "gpu", "kubernetes.io/gpu", IMPLICIT + "a", f"requests.{GPU}", "a.b/c d"])
        return [request("POST", f"{DRA}/deviceclasses?dryRun=All",
                        {"metadata": {"name": self.name}, "spec": {"extendedResourceName": name}})]

    def pod_status(self):
        def mapping(index):
            return {"containerName": self.pick(["main"], ["", "other"]), "requestName": self.label(index),
                    "resourceName": self.pick([GPU], ["cpu"])}

        status = {"requestMappings": self.several(mapping, [1, 2]) * self.pick([1], [0, 2]),
                  "resourceClaimName": self.pick(["a"], ["", "A_"])}
        return [request("POST", PODS, pod(self.name, {GPU: "1"})),
                request("PATCH", f"{PODS}/{self.name}/status", {"status": {"extendedResourceClaimStatus": status}})]


def role_requests():
    """The default roles that differ from those of 1.35."""
    controllers = ["device-taint-eviction-controller", "expand-controller", "persistent-volume-binder",
                   "pvc-protection-controller", "resource-claim-controller"]
    names = ["system:kube-scheduler", "system:monitoring", *(f"system:controller:{name}" for name in controllers)]
    return [*(request("GET", f"{RBAC}/clusterroles/{name}") for name in names),
            request("GET", f"{RBAC}/clusterrolebindings/{names[2]}")]


def status_permission_requests():
    def account(name, node=None):
        return {"user": f"system:serviceaccount:default:{name}", **({"node": node} if node else {})}

    def write(user, **status):
        return request("PATCH", f"{CLAIMS}/guarded/status", {"status": status}, user)

    def report(*drivers, data=1):
        return [{"driver": driver, "pool": "pool", "device": "a", "data": {"value": data}} for driver in drivers]

    rules = {"plain": [], "binder": [("patch", "binding", [])], "local": [("associated-node:patch", "driver", ["one"])],
             "central": [("arbitrary-node:patch", "driver", [])]}
    for name, more in rules.items():
        yield request("POST", f"{RBAC}/clusterroles", {"metadata": {"name": name}, "rules": [
            {"apiGroups": ["resource.k8s.io"], "verbs": [verb], "resources": [f"resourceclaims/{part}"],
             "resourceNames": names} for verb, part, names in [("patch", "status", []), *more]]})
        yield request("POST", f"{RBAC}/clusterrolebindings", {
            "metadata": {"name": name}, "roleRef": {"kind": "ClusterRole", "name": name},
            "subjects": [{"kind": "ServiceAccount", "name": name, "namespace": "default"}]})
    yield request("POST", CLAIMS, claim("guarded"))
    results = [{"request": "gpu", "driver": driver, "pool": "pool", "device": "a"} for driver in ("one", "two")]
    allocation = {"devices": {"results": results}, "nodeSelector": on_node("node-1")}
    yield write(account("plain"), allocation=allocation, devices=report("one", "two"))
    yield write(account("binder"), allocation=allocation)
    yield write(account("central"), reservedFor=[{"resource": "pods", "name": "a", "uid": "a"}])
    for user in account("binder", "node-1"), account("local"), account("local", "node-2"), account("local", "node-1"):
        yield write(user, devices=report("one"))
    yield write(account("local", "node-1"), devices=report("one", "two"))
    yield write(account("central", "node-1"), devices=report("one", "two"))
    yield write(account("local", "node-1"), devices=report("one", data=2) + report("two"))
    yield write(account("local", "node-1"), devices=report("one", data=2))
    yield write(account("plain"), devices=report("two") + report("one", data=2))
    yield write(account("binder"), allocation=None)


def extended_status(name):
    mappings = [{"containerName": "main", "resourceName": GPU, "requestName": "gpu"}]
    return {"status": {"extendedResourceClaimStatus": {"requestMappings": mappings, "resourceClaimName": name}}}


def node_requests():
    node = {"user": "system:node:node-1", "group": "system:nodes"}
    yield request("POST", CLAIMS, claim("extended"))
    yield request("POST", PODS, pod("on-node", {GPU: "1"}))
    yield request("PATCH", f"{PODS}/on-node/status", extended_status("extended"))
    yield request("GET", f"{CLAIMS}/extended", user=node)
    yield request("POST", f"{PODS}/on-node/binding", {"metadata": {"name": "on-node"}, "target": {"name": "node-1"}})
    yield request("GET", f"{CLAIMS}/extended", user=node)
    yield request("PATCH", f"{PODS}/on-node/status", extended_status("other"), node)


def quota_requests():
    """No controller runs, so the quota's status is written here. {uid} is that of the last pod that was created."""
    home = "/api/v1/namespaces/limited"
    claims = f"{DRA}/namespaces/limited/resourceclaims"
    hard = {f"requests.{GPU}": "8", f"requests.{IMPLICIT}counted": "9"}
    of_pod = {"annotations": {"resource.kubernetes.io/extended-resource-claim": "true"}, "ownerReferences": [
        {"apiVersion": "v1", "kind": "Pod", "name": "explicit", "uid": "{uid}", "controller": True}]}
    yield request("POST", f"{DRA}/deviceclasses",
                  {"metadata": {"name": "counted"}, "spec": {"extendedResourceName": GPU}})
    yield request("POST", "/api/v1/namespaces", {"metadata": {"name": "limited"}})
    yield request("POST", f"{home}/resourcequotas", {"metadata": {"name": "gpus"}, "spec": {"hard": hard}})
    yield request("PATCH", f"{home}/resourcequotas/gpus/status",
                  {"status": {"hard": hard, "used": dict.fromkeys(hard, "0")}})
    for path, body in [(f"{home}/pods", pod("implicit", {IMPLICIT + "counted": "1"})),
                       (claims, claim("own", "counted")),
                       (claims, claim("other", "gpu", 20)), (f"{home}/pods", pod("explicit", {GPU: "2"})),
                       (claims, claim("of-pod-1", "counted", 3, **of_pod)),
                       (claims, claim("of-pod-2", "counted", 2, **of_pod)), (claims, claim("too-many", "counted", 3)),
                       (f"{home}/pods", pod("too-many", {IMPLICIT + "counted": "3"}))]:
        yield request("POST", path, body)
        yield request("GET", f"{home}/resourcequotas/gpus")


def fixed_requests():
    return [*role_requests(), *status_permission_requests(), *node_requests(), *quota_requests()]
