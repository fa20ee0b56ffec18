"""Takes a Killercoda scenario and a lab with steps as a learner does, and lints them.

KUBELOOP names the program. No test needs kubectl.
"""
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent / "tools"))
import suite  # noqa: E402

SOLUTION = "<details><summary>Solution</summary>\n\n```bash\n{}\n```{{{{exec}}}}\n</details>\n"
SCENARIO = {
    "index.json": json.dumps({
        "title": "Make and remove",
        "backend": {"imageid": "kubernetes-kubeadm-2nodes"},
        "details": {
            "intro": {"text": "intro.md", "background": "setup.sh", "foreground": "wait.sh"},
            "steps": [{"title": "Make", "text": "1.md", "verify": "1.sh"},
                      {"title": "Remove", "text": "2.md", "verify": "2.sh", "background": "enter.sh"}],
            "finish": {"text": "finish.md"},
            "assets": {"host02": [{"file": "**/*.sh", "target": "~/", "chmod": "+x"}]}}}),
    "intro.md": "Welcome.\n",
    "setup.sh": "kubectl create namespace shop\nsshpass -V || true\ntouch /tmp/ready\n",
    "wait.sh": "until [ -f /tmp/ready ]; do sleep 0.1; done\nssh node01 /root/tools/greet.sh\necho Warning: slow >&2\n",
    "assets/tools/greet.sh": "echo hello from $(hostname)\n",
    "1.md": "Make a ConfigMap.\n" + SOLUTION.format("k -n shop create configmap note"),
    "1.sh": "stat -f%z /etc/hosts 2> /dev/null; kubectl -n shop get configmap note\n",
    "enter.sh": "touch /tmp/second\n",
    "2.md": "Remove it.\n" + SOLUTION.format("k -n shop delete configmap note"),
    "2.sh": "[ -f /tmp/second ] && ! kubectl -n shop get configmap note\n",
    "finish.md": "Goodbye.\n",
}
LAB = {
    "lab.yaml": "title: Two files\nlevel: beginner\nminutes: 1\npoints: 10\n"
                "tracks: [{exam: cks, domain: system, objective: host}]\n",
    "setup.yaml": "apiVersion: kubeloop.dev/v1\nkind: Scenario\nmetadata: {name: setup}\n"
                  "spec: {cluster: {nodes: 1}, steps: [{sleep: 1s}]}\n",
    "task.md": "Files come and go.\n",
    "hints.md": "## Where (1 point)\nOn the node.\n",
    "debrief.md": "That was all.\n",
    "steps/1.md": "# Make\nMake /a.\n",
    "steps/2.md": "Remove /b.\n",
    "steps/2.node-1.sh": "rm -f /a; touch /b\n",
    "checks.yaml": "checks:\n- {name: Made, say: No /a., onNode: {node: node-1, run: test -f /a}}\n"
                   "- {name: Removed, say: Still /b., step: 2, onNode: {node: node-1, run: test ! -f /b}}\n",
    "solution.sh": "kubeloop ssh node-1 -- touch /a\nkubeloop lab check --watch\nkubeloop ssh node-1 -- rm /b\n",
}


class Steps(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.root)
        self.addCleanup(self.run_kubeloop, "lab", "stop", "--all")
        self.write("course/first", SCENARIO)
        self.write("own", LAB)

    def write(self, directory, files):
        for name, text in files.items():
            path = self.root / directory / name
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(text)

    def run_kubeloop(self, *words, code=0):
        environment = dict(os.environ, KUBELOOP_HOME=str(self.root / "state"), KUBECONFIG=str(self.root / "config"))
        ended = subprocess.run([os.environ["KUBELOOP"], *words], env=environment, cwd=self.root, text=True, timeout=300,
                               stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
        self.assertEqual(ended.returncode, code, f"{words}\n{ended.stdout}")
        return ended.stdout

    def on_node(self, script):
        return self.run_kubeloop("ssh", "--name", "lab-first", "controlplane", "--", script)

    def test_a_learner_takes_a_scenario(self):
        self.assertRegex(self.run_kubeloop("lab", "list", "--labs", "course"), "first +Make and remove +killercoda")
        task = self.run_kubeloop("lab", "start", "course/first")
        self.assertRegex(task, r"(?s)Welcome.*Step 1 of 2: Make.*hello from node01")
        self.assertNotIn("create configmap", task)
        self.assertEqual(re.findall(r".*slow", task), ["Warning: slow"])
        self.assertEqual(self.on_node("k get nodes,storageclasses -o name").split(),
                         ["node/controlplane", "node/node01", "storageclass.storage.k8s.io/local-path"])
        self.assertEqual(self.on_node("hostname -i; ssh node01 hostname -i").split(), ["172.18.0.1", "172.18.0.2"])
        self.assertEqual(self.on_node("cat /etc/killercoda/host; ssh node01 cat /etc/killercoda/host").split(),
                         ["http://controlplane:PORT", "http://node01:PORT"])
        self.assertRegex(self.run_kubeloop("lab", "check", code=4), r"(?s)Step 1 is not done.*Step 2 has not started")
        self.assertRegex(self.run_kubeloop("lab", "solution"), r"(?s)^exit 1 .*create configmap note")
        self.on_node("k -n shop create configmap note")
        self.assertRegex(self.run_kubeloop("lab", "check"), r"(?s)5 of 10 points.*Step 2 of 2: Remove")
        self.on_node("k -n shop delete configmap note")
        self.assertRegex(self.run_kubeloop("lab", "check"), r"(?s)10 of 10 points.*Goodbye.*Solved")

    def test_a_scenario_is_linted(self):
        self.assertIn("and passes after them", self.run_kubeloop("lab", "lint", "--virtual", "course"))

    def test_a_command_waits_for_its_pod(self):
        commands = "k run web --image nginx\nk exec web -- true && k -n shop create configmap note"
        self.write("course/first", {"1.md": SOLUTION.format(commands)})
        self.assertIn("and passes after them", self.run_kubeloop("lab", "lint", "--virtual", "course"))

    def test_a_scenario_is_named_by_its_index_or_packed(self):
        self.assertIn("course/first: ok", self.run_kubeloop("lab", "lint", "--static", "course/first/index.json"))
        shutil.make_archive(self.root / "flat", "zip", self.root / "course/first")
        self.assertRegex(self.run_kubeloop("lab", "list", "--labs", "flat.zip"), "flat +Make and remove")

    def listed(self, labs):
        """Returns the IDs and titles of the scenarios, in their order."""
        return re.findall(r"(?m)^(\S+) +(.*?) +killercoda", self.run_kubeloop("lab", "list", "--labs", labs))

    def test_scenarios_of_one_name_are_told_apart(self):
        for directory in ("a/first", "b/deep/down/first", "a-first"):
            self.write(f"course/{directory}", SCENARIO)
        self.write("course/docs/search", {"index.json": "[]", "task.md": "No lab.\n"})
        self.assertEqual([name for name, _ in self.listed("course")], ["a-first", "a-first-2", "b-first", "first"])
        self.write("labs/week-1/own", LAB)
        self.write("labs/week-2/own", LAB)
        self.run_kubeloop("lab", "start", "week-2-own", "--labs", "labs")
        self.assertIn('"id": "week-2-own"', self.run_kubeloop("lab", "check", "-o", "json", code=4))

    def test_a_structure_gives_the_order_and_the_titles(self):
        for directory in ("course/z/y", "course/z/more/x", "course/z/draft"):
            self.write(directory, SCENARIO)
        items = [{"path": "y/"}, {"path": "../first", "title": "Revision"}, {"path": "more/x"}, {"path": ".."},
                 {"path": "gone"}, {"path": "../../.."}, 7]
        self.write("course", {"structure.json": '{"items": [{"path": "z"}]}',
                              "z/structure.json": json.dumps({"items": items})})
        said = self.run_kubeloop("lab", "pack", "course", "all.zip")
        self.assertEqual(re.findall('the path "(.*)" leads to no scenario', said), ["gone", "../../..", ""])
        self.assertIn("leaves out 1 of its scenarios", said)
        for labs in ("course", "course/z", "all.zip"):
            self.assertEqual(self.listed(labs),
                             [("y", "Make and remove"), ("first", "Revision"), ("x", "Make and remove")])
        self.write("course", {"z/structure.json": "{"})
        self.assertRegex(self.run_kubeloop("lab", "list", "--labs", "course"), "(?s)draft.*structure.json is ignored")

    def test_other_names_of_backends(self):
        for image, code, said in (("kubernetes-cluster-running:1.21", 0, "ok"), ("kubernetes-k3s-2nodes", 0, "ok"),
                                  ("golang", 1, "no cluster runs yet"), ("gopher", 1, "another backend: gopher\n")):
            index = SCENARIO["index.json"].replace("kubernetes-kubeadm-2nodes", image)
            self.write("course/first", {"index.json": index})
            output = self.run_kubeloop("lab", "lint", "--static", "course", code=code)
            self.assertIn(said, output)
            self.assertNotRegex(output, "k3s|one node")

    def test_a_verify_script_does_not_pass_by_a_gap(self):
        verify = "tool=$(echo chage)\n! ssh node01 $tool -l root 2> /dev/null\n"
        self.write("course/first", {"1.sh": verify})
        said = self.run_kubeloop("lab", "lint", "--virtual", "course/first", code=1)
        self.assertRegex(said, "still fails.*chage -l root` is not simulated")

    def test_a_setup_with_a_computed_download_does_not_start(self):
        self.write("course/first", {"setup.sh": "touch /tmp/ready; curl -sO $(echo https://example.org)/a || true\n"})
        said = self.run_kubeloop("lab", "lint", "--virtual", "course/first", code=1)
        self.assertRegex(said, "setup.sh: step 1 cannot start.*a download from example.org")

    def test_a_lab_with_steps_is_skipped_and_reset(self):
        self.assertNotIn("Remove", self.run_kubeloop("lab", "start", "./own"))
        self.assertIn("Remove /b.", self.run_kubeloop("lab", "skip"))
        self.assertRegex(self.run_kubeloop("lab", "check", code=4), r"(?s)Step 1 was skipped.*Still /b.*0 of 10")
        self.assertIn("no next step", self.run_kubeloop("lab", "skip", code=1))
        self.run_kubeloop("lab", "reset")
        self.assertIn("Step 1 of 2: Make", self.run_kubeloop("lab", "task"))
        self.run_kubeloop("down", "--name", "lab-own")
        self.assertIn("has no cluster", self.run_kubeloop("lab", "skip", "own", code=1))

    def test_a_step_begins_once_in_virtual_time(self):
        self.write("own", {"steps/2.node-1.sh": "rm /a; sleep 20; touch /b\n",
                           "solutions/right-impatient.sh": "# Repeats a check.\nkubeloop ssh node-1 -- touch /a\n"
                           "timeout 5 kubeloop lab check || true\nkubeloop lab check\nkubeloop ssh node-1 -- rm /b\n"})
        self.assertIn(": ok", self.run_kubeloop("lab", "lint", "--virtual", "own", "--only", "right-impatient"))

    def test_a_lab_with_steps_is_linted(self):
        self.assertIn("100 % after it", self.run_kubeloop("lab", "lint", "--virtual", "own"))
        self.write("own", {"steps/2.node-1.sh": "true\n"})
        self.assertIn("is done before", self.run_kubeloop("lab", "lint", "--virtual", "own", code=1))


if __name__ == "__main__":
    suite.main()
