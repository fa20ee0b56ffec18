#!/usr/bin/env python3
"""A small OpenID provider with HTTPS, for tests and for practice: it signs whatever it is asked to sign. Writes
provider-ca.crt and its keys into the current folder, and prints its URL.

usage: oidc_provider.py [PORT]

  POST /token   {"sub": "jane", ...}  returns an ID token; iss, aud ("kubernetes") and exp have defaults
  POST /sign    {"claims": ..., "header": {...}}  the same without defaults; the claims may be any text
  POST /rotate  {"alg": "ES256", "keep": true}    signs with a new key from now on; may keep publishing the old ones
  POST /review  a TokenReview, as a webhook: the token webhook-NAME is the user NAME
"""
import http.server
import itertools
import json
import ssl
import sys
import time

sys.dont_write_bytecode = True
from keys import Key, make_ca, make_certificate

key_names = (f"provider-{n}" for n in itertools.count())
keys = [Key(next(key_names), "RS256")]


class Provider(http.server.BaseHTTPRequestHandler):
    def answer(self, value):
        body = (value if isinstance(value, str) else json.dumps(value)).encode()
        self.send_response(404 if value is None else 200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def do_GET(self):
        self.answer({"/.well-known/openid-configuration": {"issuer": URL, "jwks_uri": URL + "/keys"},
                     "/keys": {"keys": [key.web_key() for key in keys]}}.get(self.path))

    def do_POST(self):
        body, key = json.loads(self.rfile.read(int(self.headers["Content-Length"]))), keys[-1]
        if self.path == "/token":
            defaults = {"iss": URL, "aud": "kubernetes", "exp": int(time.time()) + 3600}
            self.answer(key.sign(defaults | body, kid=key.name))
        elif self.path == "/sign":
            self.answer(key.sign(body["claims"], **body["header"]))
        elif self.path == "/rotate":
            keys[:] = (keys if body.get("keep") else []) + [Key(next(key_names), body["alg"])]
            self.answer(keys[-1].name)
        elif self.path == "/review":
            kind, _, name = body["spec"]["token"].partition("-")
            self.answer(body | {"status": {"authenticated": kind == "webhook", "user": {"username": name}}})
        else:
            self.answer(None)

    def log_message(self, *_):
        pass


make_certificate("provider", "/CN=provider", make_ca("provider-ca"), "subjectAltName=IP:127.0.0.1,DNS:localhost")
tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
tls.load_cert_chain("provider.crt", "provider.key")
server = http.server.ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1]) if sys.argv[1:] else 0), Provider)
server.socket = tls.wrap_socket(server.socket, server_side=True)
URL = f"https://127.0.0.1:{server.server_port}"
print(URL, flush=True)
server.serve_forever()
