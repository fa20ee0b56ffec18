"""Tries to get into a real API server with bad credentials and malformed requests. After each test, the server must
still serve others. Slow clients and malformed HTTP are tested further in tests/http/, thousands of connections in
tests/e2e/strangers_test.cpp."""
import contextlib
import hmac
import json
import random
import re
import socket
import time
import unittest
from pathlib import Path

from keys import Key, b64, make_certificate, openssl
from servers import FRONT_PROXY, OIDC, PATIENCE, Hub, accounts_key, ask, provider

SECRETS = "/api/v1/namespaces/kube-system/secrets"
ADMIN, GUEST = "Authorization: Bearer admin\r\n", "Authorization: Bearer guest\r\n"


def forgeries(sign, claims, public_pem):
    """Tokens that differ in one respect from the valid sign(claims)."""
    good, thief, text = sign(claims), Key("thief"), json.dumps(claims)
    header, body, signature = good.split(".")
    symmetric = b64('{"alg":"HS256"}') + "." + body
    yield from ((f"alg {alg}", f"{b64(json.dumps({'alg': alg}))}.{body}.") for alg in ("none", "nOnE", "", None))
    yield from ((f"cut at {end}", good[:end]) for end in (5, len(header) + 9, -len(signature) - 1, -len(signature), -1))
    for change in ({"aud": "other"}, {"aud": []}, {"aud": None}, {"iss": claims["iss"] + "/"}, {"nbf": 2**32},
                   {"nbf": 1e300}, {"nbf": "0"}, {"exp": int(time.time()) - 100}, {"exp": None}, {"exp": -2**63}):
        yield str(change), sign(claims | change)
    yield from {
        "public key as HMAC secret": symmetric + "." + b64(hmac.digest(public_pem, symmetric.encode(), "sha256")),
        "algorithm of another type of key": sign(claims, alg="RS256"),
        "brings its own key": thief.sign(claims, jwk=thief.web_key()),
        "signature of zeros": f"{header}.{body}.{b64(bytes(64))}",
        "unused bits set": good[:-1] + chr(ord(good[-1]) + 1),
        "changed claims": f"{header}.{b64(json.dumps(claims | {'sub': 'root'}))}.{signature}",
        "duplicate claim first": sign('{"aud":"other",' + text[1:]),
        "duplicate claim last, escaped": sign(text[:-1] + ',"s\\u0075b":"root"}'),
        "unknown extension": sign(claims, crit=["x"], x=1),
        "four parts": good + "." + signature,
        "deeply nested": f"{header}.{b64('[' * 40_000)}.{signature}",
    }.items()


class Hostile(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.hub = Hub(FRONT_PROXY + OIDC + "--oidc-signing-algs=RS256,ES256 --oidc-required-claim=site=a")
        cls.hub.create(SECRETS, {"metadata": {"name": "treasure"}})

    def tearDown(self):
        self.assertIn("treasure", self.hub.ask(SECRETS, token="admin")[1])
        self.assertEqual(self.hub.name(certificate="jane"), "jane")

    def exchange(self, text):
        """Sends the text as it is, and returns the codes of all responses."""
        connection = self.hub.connect()
        connection.connect()
        connection.sock.sendall(text.encode("latin-1"))
        answer = b""
        with contextlib.suppress(OSError):  # the server may close without TLS's goodbye
            while part := connection.sock.recv(65536):
                answer += part
        return [int(code) for code in re.findall(rb"HTTP/1.1 (\d{3}) [\w ]+\r\n", answer)]

    def get(self, headers, path=SECRETS):
        return self.exchange(f"GET {path} HTTP/1.1\r\nHost: a\r\nConnection: close\r\n{headers}\r\n")

    def check_forgeries(self, sign, claims, public_pem):
        self.assertEqual(self.hub.ask("/version", token=sign(claims))[0], 200)
        for what, token in forgeries(sign, claims, public_pem):
            self.assertEqual(self.hub.ask("/version", token=token)[0], 401, what)

    def test_bad_certificates(self):
        root = "/O=system:masters/CN=root"
        self.assertEqual(self.hub.name(certificate=make_certificate("root", root, "ca")), "root")
        make_certificate("twin", "/CN=ca", extensions="basicConstraints=CA:TRUE")
        make_certificate("by-user", root, "jane")
        make_certificate("expired", root, "ca", days=0)  # newer versions of openssl reject fewer days
        time.sleep(2)
        Path("by-user.crt").write_text(Path("by-user.crt").read_text() + Path("jane.crt").read_text())
        for name in (make_certificate("self-signed", root), make_certificate("wrong-ca", root, "twin"),
                     "expired", make_certificate("no-name", "/O=a", "ca"),
                     "by-user", "hub", "proxy"):
            self.assertEqual(self.hub.ask("/version", certificate=name)[0], 401, name)

    def test_forged_tokens_of_service_accounts(self):
        account = self.hub.create("/api/v1/namespaces/default/serviceaccounts", {"metadata": {"name": "bot"}})
        issuer = "https://kubernetes.default.svc.cluster.local"
        about = {"namespace": "default", "serviceaccount": {"name": "bot", "uid": account["metadata"]["uid"]}}
        claims = {"iss": issuer, "aud": issuer, "exp": 2**32, "sub": "bot", "kubernetes.io": about}
        self.check_forgeries(accounts_key.sign, claims, accounts_key.public_pem)
        self.assertEqual(self.hub.name(provider.post("/token", **claims)), 401)

    def test_forged_id_tokens(self):
        public_pem = openssl(f"pkey -pubout -in {provider.post('/rotate', alg='ES256')}.key")
        good = {"iss": provider.url, "aud": "kubernetes", "exp": 2**32, "sub": "ada", "site": "a"}
        self.check_forgeries(lambda claims, **h: provider.post("/sign", claims=claims, header=h), good, public_pem)
        for change in {"site": "b"}, {"site": ["a"]}, {"sub": ""}, {"sub": 0}:
            self.assertEqual(self.hub.name(provider.post("/token", **good | change)), 401, change)

    def test_only_the_front_proxy_may_name_users(self):
        headers = {"X-Remote-User": "root", "X-Remote-Group": "system:masters"}
        unlisted, namesake = make_certificate("c1", "/CN=x", "proxy-ca"), make_certificate("c2", "/CN=proxy", "ca")
        for certificate, name in (None, 403), ("jane", "jane"), (unlisted, 401), (namesake, "proxy"), ("proxy", "root"):
            self.assertEqual(self.hub.name(certificate=certificate, headers=headers), name)

    def test_smuggled_headers(self):
        as_admin = "Impersonate-User: admin\r\nImpersonate-Group: system:masters\r\n"
        for headers, code in {
                ADMIN: 200, "": 403, GUEST + ADMIN: 401, ADMIN + GUEST: 401, "Authorization: Basic admin\r\n": 403,
                "Authorization: Bearer\r\n": 403, "Authorization: Bearer admi\r\n": 401,
                "Authorization: Bearer guest,admin\r\n": 401, "Authorization: Bearer \xff.\xfe.\x80\r\n": 401,
                as_admin: 403, GUEST + as_admin: 403, "X: a\r" + ADMIN: 400, "X: a\n" + ADMIN: 400,
                "X: a\r\n " + ADMIN: 400, "Authorization : Bearer admin\r\n": 400,
                "Authorization: Bearer admin\0x\r\n": 400}.items():
            self.assertEqual(self.get(headers), [code], headers)
        inner = f"0\r\n\r\nGET {SECRETS} HTTP/1.1\r\n{ADMIN}"
        self.assertEqual(self.get(f"Content-Length: 5\r\nTransfer-Encoding: chunked\r\n\r\n{inner}", "/livez"), [400])

    def test_a_token_counts_only_for_its_own_request(self):
        line = f"GET {SECRETS} HTTP/1.1\r\n"
        self.assertEqual(self.exchange(f"{line}{ADMIN}\r\n{line}Connection: close\r\n\r\n"), [200, 403])

    def test_paths_lead_nowhere_else(self):
        for path in ("/healthz/.." + SECRETS, "/livez/%2e%2e" + SECRETS, "/version/..%2f" + SECRETS[1:], "/" + SECRETS,
                     "/healthz%00" + SECRETS, "/livez%0d%0aHTTP/1.1%20200%20OK%0d%0a", "/readyz/../metrics"):
            self.assertIn(self.get("", path), ([403], [404]), path)
        for path in ("default/secrets/..%2fkube-system%2ftreasure", "default/../kube-system/secrets/treasure",
                     "default%2f..%2fkube-system/secrets/treasure"):
            self.assertIn(self.get(ADMIN, "/api/v1/namespaces/" + path), ([400], [404]), path)

    def test_garbage_before_and_after_the_handshake(self):
        chance = random.Random(1)
        for start in (b"", b"\x16\x03\x01\x00\x40\x01", b"\x17\x03\x03\x00\x40", b"GET / HTTP/1.1\r\n") * 5:
            garbage = start + chance.randbytes(300)
            self.assertEqual(self.exchange(garbage.decode("latin-1") + "\r\n\r\n"), [400])
            shaken = self.hub.connect("jane")
            shaken.connect()
            fresh = socket.create_connection(("127.0.0.1", self.hub.port), PATIENCE)
            for plain in fresh, socket.socket(fileno=shaken.sock.detach()):
                with plain:
                    plain.sendall(garbage)

    def test_refused_tokens_take_no_memory(self):
        def megabytes():
            return int(re.search(r"VmRSS:\s*(\d+)", Path(f"/proc/{self.hub.process.pid}/status").read_text())[1]) / 1024

        before, connection = megabytes(), self.hub.connect()
        for n in range(1000):
            self.assertEqual(ask(connection, SECRETS, headers={"Authorization": f"Bearer {n:x>60000}"})[0], 401)
        self.assertLess(megabytes(), before + 40)
