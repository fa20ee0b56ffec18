"""Each kind of credential against a real API server: from its flags, over TLS, to the user. What needs minutes to
pass is tested in virtual time, in tests/apiserver/authentication_test.cpp."""
import hashlib
import json
import ssl
import subprocess
import unittest
from pathlib import Path

from keys import Key, make_ca, make_certificate, openssl
from servers import (FRONT_PROXY, OIDC, PATIENCE, PROGRAM, WHO_AM_I, Hub, accounts_key, ask, connect, provider, start,
                     wait_for)

DEFAULT = "/api/v1/namespaces/default/"


def text_of(*files):
    return "".join(Path(file).read_text() for file in files)


class Credentials(unittest.TestCase):
    def test_component_with_a_token(self):
        hub = Hub()
        Path("token.conf").write_text(f"""
clusters: [{{name: a, cluster: {{server: "https://127.0.0.1:{hub.port}", certificate-authority: ca.crt}}}}]
users: [{{name: a, user: {{token: admin}}}}]
contexts: [{{name: a, context: {{cluster: a, user: a}}}}]
current-context: a""")
        scheduler = start([Path(PROGRAM).with_name("scheduler"), "--kubeconfig=token.conf", "--secure-port=0"],
                          stderr=subprocess.DEVNULL)
        lease = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/kube-scheduler"
        wait_for(lambda: hub.ask(lease, token="admin")[0] == 200)
        scheduler.kill()

    def test_certificates_and_front_proxy(self):
        hub = Hub(FRONT_PROXY)
        digest = hashlib.sha256(ssl.PEM_cert_to_DER_cert(text_of("jane.crt"))).hexdigest()
        self.assertEqual(hub.user(certificate="jane"), {
            "username": "jane", "groups": ["dev", "ops", "system:authenticated"],
            "extra": {"authentication.kubernetes.io/credential-id": ["X509SHA256=" + digest]}})
        self.assertEqual(hub.name("admin", certificate="jane"), "jane")
        self.assertEqual(hub.name("guest", certificate="hub"), "guest")  # the certificate is not for clients

        Path("uid.cnf").write_text("[req]\nprompt=no\ndistinguished_name=dn\n[dn]\nCN=joe\nx.1.3.6.1.4.1.57683.2=u7\n")
        make_ca("middle", "ca")
        own = openssl("req -x509 -config uid.cnf -newkey rsa:2048 -nodes -keyout joe.key",
                      "-CA", "middle.crt", "-CAkey", "middle.key").decode()
        Path("joe.crt").write_text(own + text_of("middle.crt"))
        self.assertEqual(hub.user(certificate="joe")["uid"], "u7")
        Path("joe.crt").write_text(own)
        self.assertEqual(hub.user(certificate="joe"), 401)

        headers = {"X-Remote-User": "ada", "X-Remote-Group": "a", "X-Remote-Extra-Acme.com%2FTeam": "b"}
        self.assertEqual(hub.user(certificate="proxy", headers=headers), {
            "username": "ada", "groups": ["a", "system:authenticated"], "extra": {"acme.com/team": ["b"]}})

    def test_a_changed_ca_file_counts_also_for_open_connections(self):
        file = Path("changing.crt")
        file.write_text(text_of("ca.crt"))
        hub = Hub("--client-ca-file=changing.crt")
        make_certificate("next", "/CN=next", make_ca("next-ca"))
        jane = hub.connect("jane")
        self.assertEqual(hub.name(certificate="next"), 401)
        file.write_text("rubbish")
        wait_for(lambda: ask(jane, WHO_AM_I, {})[0] == 201 and "the change is ignored" in hub.log())
        file.write_text(text_of("proxy-ca.crt", "next-ca.crt"))
        wait_for(lambda: hub.name(certificate="next") == "next")
        self.assertEqual(ask(jane, "/version")[0], 401)

    def test_service_accounts_with_old_keys_and_legacy_tokens(self):
        old = Key("old")
        Path("all.pub").write_bytes(accounts_key.public_pem + old.public_pem)
        hub = Hub("--service-account-key-file=all.pub --service-account-max-token-expiration=2h "
                  "--service-account-issuer=https://new --service-account-issuer=https://old")
        uid = hub.create(DEFAULT + "serviceaccounts", {"metadata": {"name": "bot"}})["metadata"]["uid"]
        name = "system:serviceaccount:default:bot"
        issued = hub.create(DEFAULT + "serviceaccounts/bot/token", {"spec": {"expirationSeconds": 99999}})
        self.assertEqual((hub.name(issued["status"]["token"]), issued["spec"]["expirationSeconds"]), (name, 7200))
        about = {"namespace": "default", "serviceaccount": {"name": "bot", "uid": uid}}
        claims = {"iss": "https://old", "aud": "https://old", "exp": 2**32, "kubernetes.io": about}
        self.assertEqual(hub.name(old.sign(claims)), name)
        published = json.loads(hub.ask("/openid/v1/jwks", token="admin")[1])["keys"]
        self.assertEqual([key["y"] for key in published], [accounts_key.web_key()["y"], old.web_key()["y"]])

        about = {"namespace": "default", "secret.name": "s", "service-account.name": "bot", "service-account.uid": uid}
        claims = {"kubernetes.io/serviceaccount/" + key: value for key, value in about.items()}
        claims |= {"iss": "kubernetes/serviceaccount", "sub": name}
        legacy = old.sign(claims)
        hub.create(DEFAULT + "secrets", {"metadata": {"name": "s"}, "stringData": {"token": legacy}})
        self.assertEqual((hub.name(legacy), hub.name(accounts_key.sign(claims))), (name, 401))
        hub.ask(DEFAULT + "secrets/s", token="admin", method="DELETE")
        self.assertEqual(hub.name(legacy), 401)

    def test_oidc_by_flags_follows_the_keys_of_the_provider(self):
        hub = Hub(OIDC + "--oidc-signing-algs=RS256,ES256 --oidc-groups-claim=teams --oidc-groups-prefix=oidc:")
        provider.post("/rotate", alg="RS256")
        first, name = provider.post("/token", sub="ada", teams=["a"]), provider.url + "#ada"
        self.assertEqual(hub.user(first), {"username": name, "groups": ["oidc:a", "system:authenticated"]})
        for keep, first_name in (True, name), (False, 401):
            provider.post("/rotate", alg="ES256", keep=keep)
            self.assertEqual(hub.name(provider.post("/token", sub="ada")), name)
            self.assertEqual(hub.name(first), first_name)
        self.assertEqual(Hub(OIDC).name(provider.post("/token", sub="ada")), 401)  # only RS256 by default

    def test_a_configuration_file_is_reloaded(self):
        by_name = provider.url.replace("127.0.0.1", "localhost")

        def configure(ca):
            issuer = {"url": provider.url, "certificateAuthority": text_of(ca), "audiences": ["kubernetes"]}
            issuer["discoveryURL"] = by_name + "/.well-known/openid-configuration"
            mappings = {"username": {"claim": "email", "prefix": ""}, "uid": {"claim": "sub"}}
            Path("config.json").write_text(json.dumps({
                "apiVersion": "apiserver.config.k8s.io/v1", "kind": "AuthenticationConfiguration",
                "anonymous": {"enabled": True, "conditions": [{"path": "/livez"}]},
                "jwt": [{"issuer": issuer, "claimMappings": mappings}]}))

        configure("provider-ca.crt")
        hub = Hub("--authentication-config=config.json")
        self.assertEqual([hub.ask(path)[0] for path in ("/livez", "/version", "/livez/../api")], [200, 401, 401])
        provider.post("/rotate", alg="PS256")
        token = provider.post("/token", sub="7", email="a@b")
        self.assertEqual(hub.user(token), {"username": "a@b", "uid": "7", "groups": ["system:authenticated"]})
        self.assertEqual(hub.user(provider.post("/token", sub="7", email="a@b", email_verified=False)), 401)
        configure("ca.crt")
        wait_for(lambda: hub.user(token) == 401 and "certificate verify failed" in hub.log())

    def test_the_user_of_a_webhook_may_send_a_large_body_at_once(self):
        cluster = {"server": provider.url + "/review", "certificate-authority": "provider-ca.crt"}
        Path("webhook.conf").write_text(json.dumps({
            "current-context": "w", "contexts": [{"name": "w", "context": {"cluster": "w"}}],
            "clusters": [{"name": "w", "cluster": cluster}]}))
        hub = Hub("--authentication-token-webhook-config-file=webhook.conf --anonymous-auth=false")
        self.assertEqual(hub.ask(WHO_AM_I, {"padding": "x" * 100_000}, "webhook-ada")[0], 201)
        self.assertEqual([hub.name("webhook-ada"), hub.name("other-ada"), hub.ask("/livez")[0]], ["ada", 401, 401])

    def test_always_allow_is_not_for_anonymous_requests(self):
        hub = Hub("--authorization-mode=AlwaysAllow")
        self.assertEqual([hub.ask(DEFAULT + "pods", token=token)[0] for token in ("guest", None)], [200, 401])

    def test_tls_versions_and_cipher_suites(self):
        hub = Hub("--tls-cipher-suites=TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256 --anonymous-auth")
        old = connect(hub.port, "ca", newest=ssl.TLSVersion.TLSv1_2)
        self.assertEqual((ask(old, "/version")[0], old.sock.cipher()[0]), (200, "ECDHE-ECDSA-AES128-GCM-SHA256"))
        hub = Hub("--tls-min-version=VersionTLS13")
        self.assertEqual(hub.name("guest"), "guest")
        self.assertRaises(OSError, connect(hub.port, "ca", newest=ssl.TLSVersion.TLSv1_2).connect)

    def test_wrong_flags_end_the_program(self):
        Path("both.crt").write_text(text_of("proxy-ca.crt", "ca.crt"))
        for flags, message in {
                "--client-ca-file=tokens.csv": "tokens.csv: is not a list of PEM",
                "--client-ca-file=ca.crt --requestheader-client-ca-file=ca.crt": "allowed-names is required",
                "--client-ca-file=ca.crt --requestheader-client-ca-file=both.crt": "allowed-names is required",
                "--oidc-issuer-url=http://a --oidc-client-id=a": "must be an https URL",
                "--oidc-client-id=a": "must be used together",
                OIDC + "--oidc-signing-algs=HS256": "HS256 is not supported",
                OIDC + "--authentication-config=a": "excludes"}.items():
            ended = subprocess.run(Hub.argv(flags), capture_output=True, text=True, timeout=PATIENCE)
            self.assertIn(message, ended.stderr)
