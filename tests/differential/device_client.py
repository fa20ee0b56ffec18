"""Sends the requests of device_cases.py to an API server, and reduces its responses to what can be compared."""
import json
import re

# In addition to those of both_servers.py.
FLAGS = ["--authorization-mode=Node", "--enable-admission-plugins=NodeRestriction",
         "--disable-admission-plugins=ServiceAccount"]
CLOCK_TIME = re.compile(r"\d{4}-\d\d-\d\dT(?!00:00:00)[\d:]{8}Z")  # the cases have only times at midnight


class DeviceClient:
    def __init__(self, server):
        self.connection = server.connect()
        self.pod_uid = ""

    def send(self, request):
        method, path = request["do"].split(" ")
        headers = {"Content-Type": "application/merge-patch+json" if method == "PATCH" else "application/json"}
        names = {"user": "User", "group": "Group", "node": "Extra-authentication.kubernetes.io%2Fnode-name"}
        headers.update({f"Impersonate-{names[key]}": value for key, value in request.get("as", {}).items()})
        body = json.dumps(request["body"]).replace("{uid}", self.pod_uid).encode() if "body" in request else None
        self.connection.request(method, path, body, headers)
        response = self.connection.getresponse()
        document = json.loads(CLOCK_TIME.sub("<time>", response.read().decode()))
        answer = {"code": response.status, "warnings": response.headers.get_all("Warning", [])}
        return {key: value for key, value in {**answer, **self.content(document)}.items() if value}

    def content(self, document):
        if document["kind"] == "Status":
            # Kubernetes goes through maps in any order.
            found = document.get("details", {}).get("causes", [])
            causes = sorted(f"{one['field']}: {one['message']}" for one in found)
            return {"causes": causes} if causes else {"message": document.get("message")}
        if document["kind"] == "Pod":
            self.pod_uid = document["metadata"]["uid"]
            return {"status": document["status"].get("extendedResourceClaimStatus")}
        return {key: value for key, value in document.items() if key not in ("apiVersion", "kind", "metadata")}
