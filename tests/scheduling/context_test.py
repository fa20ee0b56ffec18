"""`--context`: logins, missing permissions, pages and errors, with the real kubectl."""
import json
import os
import pty
import shutil
import subprocess
import unittest
import unittest.mock

from clusters import KUBELOOP, kubeloop, thing
from paging_server import PagingServer
from small_cases import Case, main, node, pod

CREDENTIAL = '{"apiVersion":"client.authentication.k8s.io/v1beta1","kind":"ExecCredential","status":{"token":"%s"}}'


@unittest.skipUnless(shutil.which("kubectl") and shutil.which("openssl"), "needs kubectl and openssl")
class Context(Case):
    def setUp(self):
        super().setUp()
        self.lists = {"nodes": [node("a")], "pods": [pod("web", nodeName="a")], "priorityclasses": []}
        self.server = self.enterContext(PagingServer(self.lists, self.folder))
        (self.folder / "tmp").mkdir()
        config = self.write("config", self.server.kubeconfig({"token": "secret"}))
        self.enterContext(unittest.mock.patch.dict(os.environ, KUBECONFIG=str(config), TMPDIR=str(self.folder / "tmp")))
        self.words = ["import", "--context=paged", "--out", str(self.folder / "copy"), "--output=json"]

    def imported(self, *words):
        return json.loads(kubeloop(*self.words, *words))

    def log_in_with(self, script):
        plugin = {"apiVersion": "client.authentication.k8s.io/v1beta1", "command": "sh", "args": ["-c", script]}
        self.write("config", self.server.kubeconfig({"exec": plugin}))

    def test_a_login_shows_its_code_at_once_and_asks_once(self):
        os.mkfifo(self.folder / "browser")
        self.log_in_with(f"echo enter ABCD >&2; printf '{CREDENTIAL}' $(cat {self.folder}/browser)")
        with subprocess.Popen([KUBELOOP, *self.words], stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True) as process:
            self.assertEqual(process.stderr.readline(), "enter ABCD\n")
            self.write("browser", "secret")
            self.assertEqual((process.stderr.read(), process.wait()), ("", 0))
        self.assertEqual(list((self.folder / "tmp").iterdir()), [])

    def test_a_login_can_ask_on_the_terminal(self):
        self.log_in_with(f"read code </dev/tty; printf '{CREDENTIAL}' $code")
        ours, theirs = pty.openpty()
        self.addCleanup(os.close, ours)
        self.addCleanup(os.close, theirs)
        os.write(ours, b"secret\n")
        subprocess.run(["setsid", "--ctty", "--wait", KUBELOOP, *self.words], stdin=theirs, stdout=subprocess.DEVNULL, check=True)

    def test_a_failed_login_says_why(self):
        self.log_in_with("echo no such tenant >&2; exit 1")
        self.assertRegex(kubeloop(*self.words, codes=(1,)), "(?s)no such tenant.*--context paged: getting credentials")

    def test_a_forbidden_kind_is_a_gap_unless_it_is_not_served(self):
        self.assertEqual(self.imported()["notTested"], [])
        self.server.refusal = lambda plural, offset: 403 if plural in ("priorityclasses", "devicetaintrules") else 0
        self.assertEqual(self.imported()["notTested"], ["what the context may not list: priorityclasses"])
        self.assertIn("priorityclasses", kubeloop("whatif", "--context=paged", "--add-nodes=1", "--runs=1", codes=(4,)))

    def test_other_errors_name_the_kind(self):
        for kind, code in (("nodes", 403), ("pods", 500), ("pods", 410)):
            self.server.refusal = lambda plural, offset, kind=kind, code=code: code if plural == kind else 0
            self.assertIn(f"listing {kind}: refused with {code}", kubeloop(*self.words, codes=(1,)))
        self.assertFalse((self.folder / "copy/state.json").exists())
        self.server.refusal = lambda plural, offset: 500 if plural == "nodepools" else 0
        self.assertEqual(self.imported()["notTested"], ["nodepools: listing them failed with 500"])

    def test_a_list_comes_in_pages_and_begins_again_when_it_has_expired(self):
        self.lists["pods"] = [pod(f"web-{i}", nodeName="a") for i in range(700)]
        codes = [410, 429]

        def refusal(plural, offset):
            if offset == 0 or not codes:
                return 0
            del self.lists["pods"][0]
            return codes.pop(0)
        self.server.refusal = refusal
        result = self.imported()
        self.assertEqual((result["imported"]["Pod"], result["leftOut"]), (698, {}))
        self.assertEqual([one[1:] for one in self.server.requests if one[0] == "pods"],
                         [(0, 500), (500, 500), (0, 500), (500, 500), (500, 500)])

    def test_it_keeps_annotations_and_the_pools_of_karpenter(self):
        self.lists["pods"][0]["metadata"]["annotations"] = {"team": "blue", "other": "red"}
        self.lists["nodepools"] = [thing("karpenter.sh/v1", "NodePool", "general", spec={"limits": {"cpu": 8}})]
        self.assertEqual(self.imported("--keep-annotation=team")["imported"]["NodePool.karpenter.sh"], 1)
        state = (self.folder / "copy/state.json").read_text()
        self.assertEqual(('"blue"' in state, '"red"' in state), (True, False))


if __name__ == "__main__":
    main()
