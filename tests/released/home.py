"""Runs kubeloop in a directory of its own and reads its clusters, in the same way for a release and for today."""
import base64
import contextlib
import functools
import http.client
import json
import os
import pathlib
import ssl
import subprocess
import sys
import time

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "tools"))
from ports import free_port  # noqa: E402

RELEASED_ROOT = "/tmp/kubeloop-released"  # where the release runs; its files contain this path
TIMEOUT_SECONDS = 120
NODE_DIRECTORIES = "/etc/kubernetes /etc/cni /var/lib/kubelet/pki /var/lib/kubelet/config.yaml /root"
TRANSIENT_KINDS = {"Event", "Lease", "ComponentStatus", "NodeMetrics", "PodMetrics"}


def object_key(kind, metadata):
    return f"{kind}/{metadata.get('namespace', '')}/{metadata['name']}"


def wait_until(description, condition):
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while not condition():
        if time.monotonic() > deadline:
            raise AssertionError(f"timed out waiting until {description}")
        time.sleep(0.2)


@functools.cache
def admin_context(pki, _contents):
    """Loading the files costs more than a request. Their contents are part of the cache's key."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.load_verify_locations(pki / "ca.crt")
    context.load_cert_chain(pki / "admin.crt", pki / "admin.key")
    return context


def send(connection, path, body=None, parse=json.loads, method="GET"):
    connection.request("POST" if body and method == "GET" else method, path, body and json.dumps(body).encode(),
                       {"Content-Type": "application/json"})
    return parse(connection.getresponse().read())


class Home:
    """`root` has the programs in bin/, the clusters in state/ and the user's kubeconfig in config."""

    def __init__(self, root):
        self.root = root
        self.environment = {name: value for name, value in os.environ.items() if not name.startswith("KUBELOOP_")}
        self.environment.update(KUBELOOP_HOME=f"{root}/state", KUBECONFIG=f"{root}/config",
                                KUBECACHEDIR=f"{root}/cache", PATH=f"{root}/bin:{os.environ['PATH']}")

    def run(self, *words, code=0, stdin="", with_stderr=False):
        """Returns stdout, and then perhaps stderr. Raises AssertionError for another exit code than `code`."""
        ended = subprocess.run(list(map(str, words)), env=self.environment, cwd=self.root, input=stdin,
                               capture_output=True, encoding="utf-8", timeout=TIMEOUT_SECONDS, check=False)
        if ended.returncode != code:
            raise AssertionError(f"{words} exited with code {ended.returncode}:\n{ended.stdout}{ended.stderr}")
        return ended.stdout + ended.stderr if with_stderr else ended.stdout

    def kubeloop(self, *words, code=0, with_stderr=False):
        return self.run(self.root / "bin/kubeloop", *words, code=code, with_stderr=with_stderr)

    def kubeloop_json(self, *words, code=0):
        return json.loads(self.kubeloop(*words, "-o", "json", code=code))

    def create_cluster(self, name, *options):
        self.kubeloop("up", "--name", name, "--port", free_port(), *options)

    def ssh(self, cluster, node, command):
        return self.kubeloop("ssh", "--name", cluster, node, "--", command)

    def solve(self, cluster, solution):
        """Runs a script as the learner of that lab or exam task does."""
        directory = self.root / "state" / cluster
        self.run("env", "-C", directory / "work", f"KUBECONFIG={directory}/kubeconfig", "bash", "-ec", solution)

    def read(self, name):
        return json.loads((self.root / name).read_bytes())

    def write(self, name, value):
        (self.root / name).write_text(json.dumps(value))

    def connect(self, cluster):
        """Returns a context manager with a connection of the administrator."""
        pki = self.root / "state" / cluster / "pki"
        context = admin_context(pki, tuple((pki / name).read_bytes() for name in ("ca.crt", "admin.crt", "admin.key")))
        port = self.read(f"state/{cluster}/cluster.json")["port"]
        return contextlib.closing(http.client.HTTPSConnection("127.0.0.1", port, context=context, timeout=TIMEOUT_SECONDS))

    def request(self, cluster, path, body=None, parse=json.loads, method="GET"):
        """Sends `method`, or a POST of `body`, as the administrator. Returns the response, which may be a Status."""
        with self.connect(cluster) as connection:
            return send(connection, path, body, parse, method)

    def objects(self, cluster):
        """Returns the objects of all kinds in discovery except the transient ones, by object_key()."""
        found = {}
        with self.connect(cluster) as connection:
            groups = send(connection, "/apis")["groups"]
            for prefix in ["/api/v1", *("/apis/" + group["preferredVersion"]["groupVersion"] for group in groups)]:
                for resource in send(connection, prefix)["resources"]:
                    if "list" not in resource["verbs"] or resource["kind"] in TRANSIENT_KINDS:
                        continue
                    for item in send(connection, f"{prefix}/{resource['name']}")["items"]:
                        found[object_key(resource["kind"], item["metadata"])] = item
        return found

    def first_log_lines(self, cluster):
        """Returns the first line that each container has printed, with its timestamp."""
        paths = [f"/api/v1/namespaces/{pod['metadata']['namespace']}/pods/{pod['metadata']['name']}/log"
                 f"?timestamps=true&container={container['name']}"
                 for pod in self.request(cluster, "/api/v1/pods")["items"] for container in pod["spec"]["containers"]]
        return {path: self.request(cluster, path, parse=bytes.decode).partition("\n")[0] for path in paths}

    def node_files(self, cluster, node):
        """Returns the mode, owner and content (as Latin-1) of each file in NODE_DIRECTORIES, by path."""
        listing = self.ssh(cluster, node, f"for file in $(find {NODE_DIRECTORIES} -type f); do "
                                          'echo "$file $(stat -c "%a %u:%g" $file) $(base64 -w0 $file)"; done')
        rows = (line.split(" ") for line in listing.splitlines())
        return {path: {"mode": mode, "owner": owner, "content": base64.b64decode(content).decode("latin-1")}
                for path, mode, owner, content in rows}

    def remove_clusters(self):
        for record in sorted(self.root.glob("state/*/cluster.json")):
            self.kubeloop("down", "--name", record.parent.name)
