"""Starts the program $APISERVER and the OpenID provider on the loopback, in a temporary folder, and talks to them."""
import atexit
import http.client
import json
import os
import re
import ssl
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from keys import Key, make_ca, make_certificate

PATIENCE = 120  # seconds; only a failing test waits that long
WHO_AM_I = "/apis/authentication.k8s.io/v1/selfsubjectreviews"


def wait_for(condition):
    end = time.monotonic() + PATIENCE
    while not (value := condition()):
        assert time.monotonic() < end, "the condition did not come true"
        time.sleep(0.05)
    return value


def start(argv, **options):
    process = subprocess.Popen(argv, **options)
    atexit.register(lambda: (process.kill(), process.communicate()))
    return process


def connect(port, ca, certificate=None, newest=ssl.TLSVersion.TLSv1_3):
    tls = ssl.create_default_context(cafile=ca + ".crt")
    tls.maximum_version = newest
    if certificate:
        tls.load_cert_chain(certificate + ".crt", certificate + ".key")
    return http.client.HTTPSConnection("127.0.0.1", port, context=tls, timeout=PATIENCE)


def ask(connection, path, body=None, headers=(), method=None):
    """Returns the status code and the text."""
    text = None if body is None else json.dumps(body)
    connection.request(method or ("POST" if text else "GET"), path, text, dict(headers))
    response = connection.getresponse()
    return response.status, response.read().decode()


class Provider:
    def __init__(self, script):
        self.url = start([sys.executable, script], stdout=subprocess.PIPE, text=True).stdout.readline().strip()

    def post(self, path, **body):
        return ask(connect(int(self.url.split(":")[2]), "provider-ca"), path, body)[1]


class Hub:
    """An API server with TLS and the given flags. The token "admin" is in system:masters; "guest" has no rights."""

    @staticmethod
    def argv(flags):
        return [PROGRAM, "--store=memory", "--secure-port=0", "--tls-cert-file=hub.crt",
                "--tls-private-key-file=hub.key", "--token-auth-file=tokens.csv",
                "--service-account-signing-key-file=accounts.key", *flags.split()]

    def __init__(self, flags=""):
        file, self.log_path = tempfile.mkstemp(dir=".")
        self.process = start(self.argv(flags), stderr=file)
        wait_for(lambda: "ready port" in self.log() or self.process.poll() is not None)
        assert self.process.poll() is None, self.log()
        self.port = int(wait_for(lambda: re.search(r"ready port=(\d+)\s", self.log()))[1])

    def log(self):
        return Path(self.log_path).read_text()

    def connect(self, certificate=None):
        return connect(self.port, "ca", certificate)

    def ask(self, path, body=None, token=None, certificate=None, headers=(), method=None):
        headers = dict(headers, **({"Authorization": "Bearer " + token} if token else {}))
        return ask(self.connect(certificate), path, body, headers, method)

    def create(self, path, body):
        code, text = self.ask(path, body, "admin")
        assert code == 201, text
        return json.loads(text)

    def user(self, token=None, **credentials):
        """Who the server takes the caller for, or the status code."""
        code, text = self.ask(WHO_AM_I, {}, token, **credentials)
        return json.loads(text)["status"]["userInfo"] if code == 201 else code

    def name(self, token=None, **credentials):
        user = self.user(token, **credentials)
        return user if isinstance(user, int) else user["username"]


PROGRAM, HERE = os.path.abspath(os.environ["APISERVER"]), Path(__file__).resolve().parent
folder = tempfile.TemporaryDirectory()
atexit.register(folder.cleanup)
os.chdir(folder.name)
make_certificate("hub", "/CN=hub", make_ca("ca"), "subjectAltName=IP:127.0.0.1 extendedKeyUsage=serverAuth")
make_certificate("jane", "/O=dev/O=ops/CN=jane", "ca")
make_certificate("proxy", "/CN=proxy", make_ca("proxy-ca"))
Path("tokens.csv").write_text("admin,admin,1,system:masters\nguest,guest,2\n")
accounts_key, provider = Key("accounts"), Provider(HERE / "oidc_provider.py")

OIDC = f" --oidc-issuer-url={provider.url} --oidc-client-id=kubernetes --oidc-ca-file=provider-ca.crt "
FRONT_PROXY = """ --client-ca-file=ca.crt --requestheader-client-ca-file=proxy-ca.crt
    --requestheader-allowed-names=other,proxy --requestheader-username-headers=X-Remote-User
    --requestheader-group-headers=X-Remote-Group --requestheader-extra-headers-prefix=X-Remote-Extra- """
