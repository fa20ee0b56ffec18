"""The API server validates and admits pods as kube-apiserver v1.36.3 does, and the kinds of v1.37 as v1.37.2 does.
tests/differential/pods and record_newer_kinds have recorded their responses. APISERVER names the program."""
import contextlib
import json
import lzma
import os
import pathlib
import sys
import tempfile
import unittest

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path += [str(TESTS / name) for name in ("differential", "etcd-store", "tools")]
import newer_kind_cases  # noqa: E402
import pod_cases  # noqa: E402
import suite  # noqa: E402
from both_servers import Server, write_credentials  # noqa: E402


class OneConnection:
    """Stands for a server and for each connection to it, so that a request costs no TLS handshake."""

    def __init__(self, connection):
        self.request, self.getresponse = connection.request, connection.getresponse

    def connect(self):
        return self

    def close(self):
        pass


class PodApi(unittest.TestCase):
    def replay(self, version, cases, recording, fewest):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        write_credentials(folder)
        server = self.enterContext(Server("apiserver", os.environ["APISERVER"], folder, "--store=memory",
                                          f"--kubernetes-version={version}", *cases.FLAGS))
        connection = OneConnection(self.enterContext(contextlib.closing(server.connect())))
        lines = lzma.decompress((TESTS / "golden" / recording).read_bytes()).splitlines()
        self.assertGreater(len(lines), fewest)
        for request, recorded in map(json.loads, lines):
            with self.subTest(request=request):
                self.assertEqual(cases.answer_to(connection, request), recorded)

    def test_resizes_restart_rules_and_device_statuses_of_1_36(self):
        self.replay("1.36", pod_cases, "pods-1.36.jsonl.xz", 400)

    def test_certificates_taint_rules_and_autoscalers_of_1_37(self):
        self.replay("1.37", newer_kind_cases, "kinds-1.37.jsonl.xz", 90)


if __name__ == "__main__":
    suite.main()
