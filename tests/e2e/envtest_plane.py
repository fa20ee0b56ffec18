"""Starts etcd and kube-apiserver from a folder of assets, with the files and flags that controller-runtime's envtest
gives them. For envtest.py and tests/bench/envtest_start.py. Needs openssl."""
import contextlib
import http.client
import json
import pathlib
import signal
import ssl
import subprocess
import sys
import time

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "tools"))
from ports import free_port  # noqa: E402


def certify(folder, name, subject, issuer=None):
    """Writes NAME.key and NAME.crt: a CA, or a certificate for 127.0.0.1 that `issuer` signs."""
    signer = ["-CA", f"{issuer}.crt", "-CAkey", f"{issuer}.key"] if issuer else []
    extension = "subjectAltName=IP:127.0.0.1" if issuer else "basicConstraints=critical,CA:true"
    subprocess.run(["openssl", "req", "-config", "/dev/null", "-x509", "-newkey", "ec", "-pkeyopt",
                    "ec_paramgen_curve:P-256", "-nodes", "-subj", subject, "-keyout", f"{name}.key", "-out",
                    f"{name}.crt", "-addext", extension, *signer], cwd=folder, check=True, capture_output=True)


def write_certificates(folder):
    for name in ("ca", "sa-signer", "client-cert-auth-ca"):
        certify(folder, name, f"/CN={name}")
    certify(folder, "apiserver", "/CN=localhost", "ca")
    certify(folder, "admin", "/CN=admin/O=system:masters", "client-cert-auth-ca")


def tls(ca=None, user=None):
    """Without a `ca`, trusts any server. `user` is a path without .crt and .key."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    if ca:
        context.load_verify_locations(ca)
    else:
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    if user:
        context.load_cert_chain(f"{user}.crt", f"{user}.key")
    return context


def send(port, context, method, path, body=None, headers=()):
    """Returns the code and the body; 0 if nobody answers. Without a `context`, speaks plain HTTP."""
    if context:
        connection = http.client.HTTPSConnection("127.0.0.1", port, timeout=30, context=context)
    else:
        connection = http.client.HTTPConnection("127.0.0.1", port, timeout=30)
    with contextlib.closing(connection):
        try:
            connection.request(method, path, body and json.dumps(body),
                               {"Content-Type": "application/json", **dict(headers)})
            response = connection.getresponse()
            text = response.read()
        except OSError:
            return 0, None
    return response.status, json.loads(text) if text.startswith(b"{") else text.decode()


def until(what, holds, poll=0.02):
    end = time.monotonic() + 60
    while not (result := holds()):
        assert time.monotonic() < end, f"not within 60 s: {what}"
        time.sleep(poll)
    return result


class ControlPlane:
    """`certificates` is a folder of write_certificates(); `data` is an empty one. Health is asked each `poll` s."""

    def __init__(self, assets, certificates, data, poll=0.02):
        self.assets, self.certificates, self.data, self.poll = assets, certificates, pathlib.Path(data), poll
        self.etcd_port, self.port = free_port(), free_port()
        self.admin = tls(f"{certificates}/ca.crt", f"{certificates}/admin")
        self.processes = {}

    def __enter__(self):
        return self

    def __exit__(self, *_):
        for name in reversed(list(self.processes)):
            self.stop(name, signal.SIGKILL)

    def etcd_flags(self):
        url = f"http://127.0.0.1:{self.etcd_port}"
        text = subprocess.run([f"{self.assets}/etcd", "--help"], capture_output=True, text=True, check=False)
        fast = any(line.strip().startswith("--unsafe-no-fsync") for line in (text.stdout + text.stderr).splitlines())
        return [f"--advertise-client-urls={url}", f"--listen-client-urls={url}", f"--data-dir={self.data}/etcd",
                f"--listen-peer-urls=http://127.0.0.1:{free_port()}", *(["--unsafe-no-fsync=true"] if fast else [])]

    def apiserver_flags(self):
        subprocess.run([f"{self.assets}/kube-apiserver", "--help"], capture_output=True, check=True)
        files = self.certificates
        return ["--allow-privileged=true", "--authorization-mode=RBAC", "--bind-address=127.0.0.1",
                f"--cert-dir={files}", f"--client-ca-file={files}/client-cert-auth-ca.crt",
                "--disable-admission-plugins=ServiceAccount", f"--etcd-servers=http://127.0.0.1:{self.etcd_port}",
                f"--secure-port={self.port}", f"--service-account-issuer=https://127.0.0.1:{self.port}/",
                f"--service-account-key-file={files}/sa-signer.crt", "--service-cluster-ip-range=10.0.0.0/24",
                f"--service-account-signing-key-file={files}/sa-signer.key"]

    def run(self, program, flags, port, context, path):
        """Starts the program, and waits until the path answers with 200."""
        name = pathlib.Path(program).name
        log = self.data / f"{name}.log"
        with log.open("a") as output:
            process = self.processes[name] = subprocess.Popen([program, *flags], stdout=output, stderr=output)

        def is_healthy():
            assert process.poll() is None, f"{name} has ended: {log.read_text()[-2000:]}"
            return send(port, context, "GET", path)[0] == 200

        until(f"{name} is healthy", is_healthy, self.poll)

    def start_etcd(self, flags=None):
        self.run(f"{self.assets}/etcd", flags or self.etcd_flags(), self.etcd_port, None, "/health")

    def start_apiserver(self, *added):
        self.run(f"{self.assets}/kube-apiserver", [*self.apiserver_flags(), *added], self.port, tls(), "/healthz")
        until("the namespace default", lambda: self.send("GET", "/api/v1/namespaces/default")[0] == 200, self.poll)

    def stop(self, name, how=signal.SIGTERM):
        """Returns the exit code."""
        process = self.processes.pop(name)
        process.send_signal(how)
        return process.wait(60)

    def send(self, method, path, body=None):
        return send(self.port, self.admin, method, path, body)

    def must(self, method, path, body=None):
        code, answer = self.send(method, path, body)
        assert 200 <= code < 300, f"{method} {path}: {code} {answer}"
        return answer
