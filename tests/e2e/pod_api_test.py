"""The API server validates and admits pods as kube-apiserver v1.36.3 does, whose responses tests/differential/pods has
recorded. APISERVER names the program."""
import json
import lzma
import os
import pathlib
import sys
import tempfile
import unittest

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path += [str(TESTS / name) for name in ("differential", "etcd-store", "tools")]
import suite  # noqa: E402
from both_servers import Server, write_credentials  # noqa: E402
from pod_cases import FLAGS, answer_to  # noqa: E402


class PodApi(unittest.TestCase):
    def test_resizes_restart_rules_and_device_statuses_of_1_36(self):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        write_credentials(folder)
        server = self.enterContext(Server("apiserver", os.environ["APISERVER"], folder, "--store=memory",
                                          "--kubernetes-version=1.36", *FLAGS))
        lines = lzma.decompress((TESTS / "golden/pods-1.36.jsonl.xz").read_bytes()).splitlines()
        self.assertGreater(len(lines), 400)
        for request, recorded in map(json.loads, lines):
            with self.subTest(request=request):
                self.assertEqual(answer_to(server, request), recorded)


if __name__ == "__main__":
    suite.main()
