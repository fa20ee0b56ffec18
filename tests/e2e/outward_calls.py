"""Tests TLS and HTTP of a real API server against servers and clients of Python's, all on loopback: its calls to a
token webhook, and its own handshake. What must succeed is what succeeds with Go's net/http and crypto/tls.

usage: outward_calls.py APISERVER [-k PATTERN]
"""

import base64
import contextlib
import http.client
import http.server
import json
import pathlib
import re
import select
import socket
import ssl
import subprocess
import sys
import tempfile
import threading
import time
import unittest

APISERVER = sys.argv.pop(1)
TEMPORARY = tempfile.TemporaryDirectory()
FOLDER = pathlib.Path(TEMPORARY.name)
ANSWER = json.dumps({"apiVersion": "authentication.k8s.io/v1beta1", "kind": "TokenReview",
                     "status": {"authenticated": True, "user": {"username": "hooked"}}}).encode()
AUTHORITY = "basicConstraints=critical,CA:true"
LOOPBACK = "subjectAltName=IP:127.0.0.1,DNS:localhost"


def certify(name, issuer, *extensions, key="P-256", subject=None):
    """Writes NAME.key, and NAME.crt with only this certificate."""
    kind = [key] if key.startswith("rsa") else ["ec", "-pkeyopt", f"ec_paramgen_curve:{key}"]
    signer = ["-CA", f"{issuer}.crt", "-CAkey", f"{issuer}.key"] if issuer else []
    added = [word for extension in extensions for word in ("-addext", extension)]
    subprocess.run(["openssl", "req", "-config", "/dev/null", "-x509", "-newkey", *kind, "-nodes", "-days", "2",
                    "-subj", f"/CN={subject or name}", "-keyout", f"{name}.key", "-out", f"{name}.crt",
                    *signer, *added], cwd=FOLDER, check=True, capture_output=True)


def setUpModule():
    certify("root", None, AUTHORITY, "keyUsage=keyCertSign")  # Python 3.13 insists on it
    certify("other", None, AUTHORITY)
    certify("middle", "root", AUTHORITY)
    certify("server", "root", LOOPBACK)
    certify("below-middle", "middle", LOOPBACK)


def until(what, holds):
    end = time.monotonic() + 30
    while not (result := holds()):
        assert time.monotonic() < end, f"not within 30 s: {what}"
        time.sleep(0.02)
    return result


def basic(user_and_password):
    return "Basic " + base64.b64encode(user_and_password.encode()).decode()


class Hook(http.server.BaseHTTPRequestHandler):
    """A webhook, and a proxy for servers on loopback. /CODE?URL redirects."""

    def do_POST(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.server.calls.append((self.command, self.path, self.headers, body))
        if redirect := re.fullmatch(r"/(30\d)\??(.*)", self.path):
            self.wfile.write(f"HTTP/1.0 {redirect[1]} Moved\r\nLocation: {redirect[2] or self.path}\r\n\r\n".encode())
        elif self.path == "/script":
            self.wfile.write(b"HTTP/1.1 200\nContent-Type: application/json\n\n" + ANSWER)
        else:
            self.wfile.write(b"HTTP/1.0 200 OK\r\nContent-Length: %d\r\n\r\n%b" % (len(ANSWER), ANSWER))

    do_GET = do_POST

    def do_CONNECT(self):
        self.server.calls.append((self.command, self.path, self.headers, b""))
        if self.headers["Proxy-Authorization"] != basic("me:secret"):
            self.wfile.write(b"HTTP/1.1 407 Who\r\n\r\n")
            return
        with socket.create_connection(("127.0.0.1", int(self.path.split(":")[1]))) as far, contextlib.suppress(OSError):
            self.wfile.write(b"HTTP/1.1 200 OK\r\n\r\n")
            other = {far: self.connection, self.connection: far}
            while data := (source := select.select(other, [], [])[0][0]).recv(65536):
                other[source].sendall(data)

    def log_message(self, *_):
        pass


class Case(unittest.TestCase):
    def hook(self, certificate="server", newest=ssl.TLSVersion.TLSv1_3, curve=None):
        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Hook)
        server.calls = []
        server.url = f"{'https' if certificate else 'http'}://127.0.0.1:{server.server_port}"
        if certificate:
            tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            tls.set_ciphers("DEFAULT:@SECLEVEL=1")
            tls.load_cert_chain(FOLDER / f"{certificate}.crt", FOLDER / f"{certificate}.key")
            tls.maximum_version = newest
            if curve:
                tls.set_ecdh_curve(curve)
            server.socket = tls.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, args=[0.01], daemon=True).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        return server

    def start(self, *flags):
        """Starts an API server; self.port is its port, and self.log its log."""
        self.log = FOLDER / "log"
        self.log.write_text("")
        process = subprocess.Popen([APISERVER, "--store=memory", "--secure-port=0", f"--log-file={self.log}",
                                    "--tls-cert-file=server.crt", "--tls-private-key-file=server.key", *flags],
                                   cwd=FOLDER)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        until("the API server is ready", lambda: "ready port=" in self.log.read_text() or process.poll() is not None)
        self.assertIsNone(process.poll(), self.log.read_text())
        self.port = int(re.search(r"ready port=(\d+)", self.log.read_text())[1])

    def whoami(self, headers, tls=None):
        tls = tls or ssl.create_default_context(cafile=FOLDER / "root.crt")
        with contextlib.closing(http.client.HTTPSConnection("127.0.0.1", self.port, context=tls, timeout=60)) as client:
            client.request("POST", "/apis/authentication.k8s.io/v1/selfsubjectreviews", "{}",
                           {"Content-Type": "application/json", **headers})
            answer = json.load(client.getresponse())
        return answer["status"]["userInfo"]["username"] if answer["kind"] != "Status" else answer["code"]

    def ask(self, url, authority="root", user=None, cluster=None):
        """Whom an API server with this webhook takes a token for, or the status of its refusal."""
        (FOLDER / "hook.conf").write_text(json.dumps({
            "current-context": "w", "contexts": [{"name": "w", "context": {"cluster": "w", "user": "w"}}],
            "clusters": [{"name": "w", "cluster": {"server": url, "certificate-authority": f"{authority}.crt",
                                                   **(cluster or {})}}],
            "users": [{"name": "w", "user": user or {}}]}))
        self.start("--authentication-token-webhook-config-file=hook.conf")
        return self.whoami({"Authorization": "Bearer any"})

    def assert_refused(self, answer, logged):
        self.assertEqual(answer, 401)
        until(f"the log has {logged!r}", lambda: logged in self.log.read_text())


class Certificates(Case):
    def test_an_intermediate_authority_or_the_certificate_itself_may_be_the_trusted_one(self):
        for trusted in ["middle", "below-middle"]:
            self.assertEqual(self.ask(self.hook("below-middle").url, trusted), "hooked", trusted)

    def test_a_certificate_of_another_authority_is_refused(self):
        self.assert_refused(self.ask(self.hook().url, "middle"), "certificate verify failed")

    def test_a_certificate_may_have_the_name_of_its_authority(self):
        certify("namesake", "root", LOOPBACK, "subjectKeyIdentifier=none", "authorityKeyIdentifier=none",
                subject="root")
        self.assertEqual(self.ask(self.hook("namesake").url), "hooked")

    def test_a_common_name_is_no_host_name(self):
        certify("localhost", "root")
        url = self.hook("localhost").url.replace("127.0.0.1", "localhost")
        self.assert_refused(self.ask(url), "x509: certificate relies on legacy Common Name field, use SANs instead")

    def test_keys_and_curves_with_tls_1_2(self):
        for key, curve in [("P-384", None), ("P-521", "secp521r1"), ("rsa:1024", "secp384r1")]:
            certify("keyed", "root", LOOPBACK, key=key)
            self.assertEqual(self.ask(self.hook("keyed", ssl.TLSVersion.TLSv1_2, curve).url), "hooked", key)

    def test_only_the_extended_key_usage_counts(self):
        certify("own", None, LOOPBACK, AUTHORITY, "keyUsage=keyCertSign")
        self.assertEqual(self.ask(self.hook("own").url, "own"), "hooked")
        certify("for-clients", "root", LOOPBACK, "extendedKeyUsage=clientAuth")
        self.assert_refused(self.ask(self.hook("for-clients").url), "certificate verify failed")


class Calls(Case):
    def test_credentials(self):
        hook = self.hook()
        (FOLDER / "token").write_text("filed\n")
        for url, user, expected in [(hook.url, {"username": "ada", "password": "a:b"}, basic("ada:a:b")),
                                    (hook.url.replace("//", "//ada:p%40ss@"), {}, basic("ada:p@ss")),
                                    (hook.url, {"tokenFile": "token"}, "Bearer filed")]:
            self.assertEqual(self.ask(url, user={"as": "bob", "as-groups": ["a", "b"], **user}), "hooked")
            headers = hook.calls[-1][2]
            self.assertEqual(headers["Authorization"], expected)
            self.assertEqual((headers["Impersonate-User"], headers.get_all("Impersonate-Group")), ("bob", ["a", "b"]))

    def test_credentials_are_not_sent_without_tls(self):
        plain = self.hook(None)
        (FOLDER / "token").write_text("filed\n")
        for user in ({"token": "t"}, {"tokenFile": "token"}, {"username": "ada", "password": "a:b"}):
            self.assertEqual(self.ask(plain.url, user=user), "hooked")
            self.assertIsNone(plain.calls[-1][2]["Authorization"])
        self.assertEqual(self.ask(plain.url.replace("//", "//ada:b@")), "hooked")
        self.assertEqual(plain.calls[-1][2]["Authorization"], basic("ada:b"))

    def test_a_name_and_a_port_are_enough(self):
        hook = self.hook()
        self.assertEqual(self.ask(f"localhost:{hook.server_port}"), "hooked")
        self.assertEqual(hook.calls[0][2]["Host"], f"localhost:{hook.server_port}")

    def test_307_repeats_the_request_and_302_makes_a_get(self):
        first, second = self.hook(), self.hook()
        self.assertEqual(self.ask(f"{first.url}/307?{second.url}/302?a/../b", user={"token": "t"}), "hooked")
        self.assertIn(b"TokenReview", first.calls[0][3])
        seen = [(method, path, headers["Authorization"], body) for method, path, headers, body in second.calls]
        self.assertEqual(seen, [("POST", "/302?a/../b", "Bearer t", first.calls[0][3]), ("GET", "/b", "Bearer t", b"")])

    def test_credentials_do_not_follow_to_another_host_or_to_plain_http(self):
        first, named, plain = self.hook(), self.hook(), self.hook(None)
        for target, url in [(named, named.url.replace("127.0.0.1", "localhost")), (plain, plain.url)]:
            self.assertEqual(self.ask(f"{first.url}/308?{url}", user={"token": "t"}), "hooked")
            self.assertIsNone(target.calls[0][2]["Authorization"])

    def test_redirects_end(self):
        self.assert_refused(self.ask(self.hook().url + "/307"), "stopped after 10 redirects")

    def test_the_answer_of_a_shell_script(self):
        self.assertEqual(self.ask(self.hook(None).url + "/script"), "hooked")

    def test_a_proxy(self):
        proxy, hook, plain = self.hook(None), self.hook(), self.hook(None)
        known = {"proxy-url": proxy.url.replace("//", "//me:secret@")}
        self.assertEqual(self.ask(hook.url, cluster=known), "hooked")
        self.assertEqual(self.ask(plain.url + "/review", cluster=known), "hooked")
        self.assertEqual([call[:2] for call in proxy.calls],
                         [("CONNECT", f"127.0.0.1:{hook.server_port}"), ("POST", plain.url + "/review")])
        self.assertIsNone(hook.calls[0][2]["Proxy-Authorization"])
        self.assert_refused(self.ask(hook.url, cluster={"proxy-url": proxy.url}), "the proxy answered with status 407")


class Handshake(Case):
    def named_authorities(self, version):
        shown = subprocess.run(["openssl", "s_client", version, "-connect", f"127.0.0.1:{self.port}"], input="",
                               capture_output=True, text=True, timeout=30, check=False).stdout
        names = re.search(r"Acceptable client certificate CA names\n((CN.*\n)*)", shown)
        return re.findall(r"CN ?= ?(.*)", names[1]) if names else []

    def test_it_names_the_authorities_of_clients_and_proxies_as_their_files_change(self):
        clients = FOLDER / "clients.crt"
        clients.write_text((FOLDER / "root.crt").read_text())
        self.start(f"--client-ca-file={clients}", "--requestheader-client-ca-file=other.crt",
                   "--requestheader-username-headers=X-Remote-User")
        for version in ["-tls1_2", "-tls1_3"]:
            self.assertEqual(self.named_authorities(version), ["root", "other"])
        clients.write_text((FOLDER / "middle.crt").read_text())
        until("the new authority is named", lambda: self.named_authorities("-tls1_3") == ["middle", "other"])

    def test_a_client_may_have_a_p_384_key_with_tls_1_2(self):
        certify("ada", "root", "extendedKeyUsage=clientAuth", key="P-384")
        self.start("--client-ca-file=root.crt")
        tls = ssl.create_default_context(cafile=FOLDER / "root.crt")
        tls.load_cert_chain(FOLDER / "ada.crt", FOLDER / "ada.key")
        tls.maximum_version = ssl.TLSVersion.TLSv1_2
        self.assertEqual(self.whoami({}, tls), "ada")


with TEMPORARY:
    unittest.main()
