"""Makes keys, certificates and JSON web tokens with the command `openssl`, so that the API server is tested against
credentials that none of its own code has made. Files go to the current folder."""
import base64
import json
import subprocess


def openssl(words, *more, data=b""):
    return subprocess.run(["openssl", *words.split(), *more], input=data, capture_output=True, check=True).stdout


def b64(data):
    return base64.urlsafe_b64encode(data if isinstance(data, bytes) else data.encode()).decode().rstrip("=")


def make_certificate(name, subject, ca=None, extensions="extendedKeyUsage=clientAuth", days=1):
    """Writes NAME.key and NAME.crt. Without `ca`, the certificate signs itself. With -1 days, it has expired."""
    request = openssl(f"req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout {name}.key",
                      "-subj", subject, *(word for one in extensions.split() for word in ("-addext", one)))
    signer = f"-CA {ca}.crt -CAkey {ca}.key" if ca else f"-key {name}.key"
    openssl(f"x509 -req {signer} -days {days} -copy_extensions copy -out {name}.crt", data=request)
    return name


def make_ca(name, ca=None):
    return make_certificate(name, f"/CN={name}", ca, "basicConstraints=critical,CA:TRUE keyUsage=keyCertSign")


class Key:
    """A key in NAME.key that signs tokens with RS256, PS256 or ES256."""

    def __init__(self, name, algorithm="ES256"):
        self.name, self.algorithm = name, algorithm
        kind = "EC -pkeyopt ec_paramgen_curve:P-256" if algorithm == "ES256" else "RSA"
        openssl(f"genpkey -algorithm {kind} -out {name}.key")
        self.public_pem = openssl(f"pkey -in {name}.key -pubout")

    def web_key(self):
        der = base64.b64decode(b"".join(self.public_pem.splitlines()[1:-1]))  # the numbers are at its end
        if self.algorithm == "ES256":
            return {"kid": self.name, "kty": "EC", "crv": "P-256", "x": b64(der[-64:-32]), "y": b64(der[-32:])}
        return {"kid": self.name, "kty": "RSA", "n": b64(der[-261:-5]), "e": b64(der[-3:])}

    def sign(self, claims, **header):
        """`claims` is a dictionary, or any text."""
        text = b64(json.dumps({"alg": self.algorithm, **header})) + "."
        text += b64(claims if isinstance(claims, str) else json.dumps(claims))
        padding = "-sigopt rsa_padding_mode:pss -sigopt rsa_pss_saltlen:32" if self.algorithm == "PS256" else ""
        signature = openssl(f"dgst -sha256 -sign {self.name}.key {padding}", data=text.encode())
        if self.algorithm == "ES256":  # from two numbers in DER to 2 x 32 bytes
            end = 4 + signature[3]
            signature = b"".join(n[-32:].rjust(32, b"\0") for n in (signature[4:end], signature[end + 2:]))
        return text + "." + b64(signature)
