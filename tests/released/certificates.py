"""Renews the certificates in a copy of a cluster directory. Only their dates and signatures change."""
import base64
import functools
import re
import ssl
import subprocess
import tempfile

from disk_record import DiskRecord

CERTIFICATE = re.compile(rb"-----BEGIN CERTIFICATE-----\n[^-]+-----END CERTIFICATE-----\n")
KUBECONFIG_DATA = re.compile(rb'certificate(?:-authority)?-data"?: "?([A-Za-z0-9+/=]+)')
CREDENTIAL_SUFFIXES = (".crt", ".key", ".pem", ".conf", "config")
DER_BIT_STRING, DER_SEQUENCE = 0x03, 0x30
ISSUER, VALIDITY, SUBJECT = 3, 4, 5  # positions in the TBSCertificate of RFC 5280
THIS_CENTURY = b"\x17\x0d000101000000Z\x18\x0f20991231000000Z"


def credentials_on_node(path, file):
    if not isinstance(file, dict):  # a generated file, which is saved as null
        return
    if path.endswith(CREDENTIAL_SUFFIXES) and "text" in file:
        yield path, file["text"]
    for name, entry in file["entries"].items():
        yield from credentials_on_node(f"{path}/{name}", entry)


def der(tag, content):
    size = len(content).to_bytes((len(content).bit_length() + 7) // 8)
    return bytes([tag] if len(content) < 0x80 else [tag, 0x80 + len(size)]) + size + content


def der_bounds(data):
    """Returns where the content of the first element begins and ends."""
    if data[1] < 0x80:
        return 2, 2 + data[1]
    begin = 2 + data[1] - 0x80
    return begin, begin + int.from_bytes(data[2:begin])


def der_elements(sequence):
    rest = sequence[slice(*der_bounds(sequence))]
    while rest:
        _, end = der_bounds(rest)
        yield rest[:end]
        rest = rest[end:]


def parse(certificate):
    """Returns the signed fields and the signature algorithm, in DER."""
    signed, algorithm, _ = der_elements(ssl.PEM_cert_to_DER_cert(certificate.decode()))
    return list(der_elements(signed)), algorithm


@functools.cache
def with_new_dates(certificate, issuer_key):
    """`openssl x509` cannot do this: version 3.0 signs only self-signed certificates again."""
    fields, algorithm = parse(certificate)
    fields[VALIDITY] = der(DER_SEQUENCE, THIS_CENTURY)
    signed = der(DER_SEQUENCE, b"".join(fields))
    with tempfile.NamedTemporaryFile(buffering=0) as key:
        key.write(issuer_key)
        signature = subprocess.check_output(["openssl", "dgst", "-sha256", "-sign", key.name], input=signed)
    whole = der(DER_SEQUENCE, signed + algorithm + der(DER_BIT_STRING, b"\0" + signature))
    return ssl.DER_cert_to_PEM_cert(whole).encode()


def sign_again(files):
    """Returns a new certificate for each one in `files` whose CA has its key there.

    That leaves out the kubelets' self-signed serving certificates, which no client verifies.
    """
    keys_by_subject = {}
    for name, key in files.items():
        if name.endswith("ca.key"):
            fields, _ = parse(files[name.removesuffix("key") + "crt"])
            keys_by_subject[fields[SUBJECT]] = key
    texts = b"\n".join(files.values())
    texts += b"".join(map(base64.b64decode, KUBECONFIG_DATA.findall(texts)))
    issuers = {old: parse(old)[0][ISSUER] for old in set(CERTIFICATE.findall(texts))}
    return {old: with_new_dates(old, keys_by_subject[issuer]) for old, issuer in issuers.items() if issuer in keys_by_subject}


def replace(text, certificates):
    """Replaces each key of `certificates` by its value, both as PEM and in the base64 of a kubeconfig."""
    for old, new in certificates.items():
        text = text.replace(old, new).replace(base64.b64encode(old), base64.b64encode(new))
    return text


def renew(directory):
    """Rewrites the directory's files and those of its nodes, but no database. Returns {old PEM: new PEM}."""
    on_host = {path: path.read_bytes() for path in directory.rglob("*")
               if path.name.endswith(CREDENTIAL_SUFFIXES) and path.relative_to(directory).parts[0] != "data"}
    disks = {path: DiskRecord(path) for path in directory.glob("data/disks/[!.]*")}
    on_nodes = {}
    for path, disk in disks.items():
        on_nodes.update(credentials_on_node(path.name, disk.root()))
    renewed = sign_again({str(path): text for path, text in on_host.items()} | on_nodes)
    for path, text in on_host.items():
        path.write_bytes(replace(text, renewed))
    for disk in disks.values():
        disk.replace_texts({text: replace(text, renewed) for text in on_nodes.values()})
    return renewed
