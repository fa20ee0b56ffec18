"""Runs get, describe, events, explain and completion with the real kubectl and the simulated one, on one cluster.

Both must print the same and exit with the same code; only ages and the times of heartbeats may differ. The objects and
the command lines are in kubectl-reading/. KUBELOOP names the program, and KUBECTL a real kubectl other than that in
PATH.
"""
import concurrent.futures
import json
import os
import pathlib
import re
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path += [str(TESTS / "released"), str(TESTS / "tools")]
import suite  # noqa: E402
from home import Home, wait_until  # noqa: E402

DATA = TESTS / "e2e/kubectl-reading"
KUBECTL = shutil.which(os.environ.get("KUBECTL", "kubectl"))
CLUSTER = "both"
LEAST_LINES = 300  # of all lines, so many succeed; of a sample, the same share
# Up to ten minutes. Other durations, such as 300s, and quantities, such as 100m, do not match.
AGE = re.compile(r"(?<![\w=.#-])(?:\dm\d\d?s|\d\d?s|1[01]\ds|\dm)(?![\w:])")
HEARTBEAT = re.compile(r"(RenewTime: +|^  \w+ +(?:True|False) +)\w{3}, \d\d \w{3} \d{4} [\d:]{8}", re.MULTILINE)
AUDIT_OF_WATCHES = {"apiVersion": "audit.k8s.io/v1", "kind": "Policy", "rules": [
    {"level": "Metadata", "verbs": ["watch"], "resources": [{"resources": ["services", "events"]}]}]}
END_OF_OUTPUT = re.compile(r"\n@@ exit code (\d+)\n")


def command_lines(name, minor_version):
    for line in (DATA / name).read_text().splitlines():
        least, most, command = re.fullmatch(r"(?:\[(?:1\.(\d+))?-(?:1\.(\d+))?\] )?(.*)", line).groups()
        if command and not command.startswith("#") and int(least or 0) <= minor_version <= int(most or minor_version):
            yield command


def comparable(*outputs):
    """Masks the ages. If their lengths differ, so do the widths of their columns, and runs of spaces count as one."""
    masked = [HEARTBEAT.sub(r"\1TIME", AGE.sub("AGE", text)) for text in outputs]
    lengths = {tuple(map(len, AGE.findall(text))) for text in outputs}
    return masked if len(lengths) == 1 else [re.sub(r"(?<=\S) +", " ", text) for text in masked]


def offered_words(output):
    """Without their descriptions, and without the directive in the last line."""
    return {line.partition("\t")[0] for line in output.splitlines()[:-1]}


@unittest.skipUnless(KUBECTL, "there is no kubectl")
class KubectlReading(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        cls.home = Home(pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory())))
        cls.home.environment["TZ"] = "UTC"
        (cls.home.root / "bin").symlink_to(pathlib.Path(os.environ["KUBELOOP"]).resolve().parent)
        cls.addClassCleanup(cls.home.remove_clusters)
        cls.home.write("policy.json", AUDIT_OF_WATCHES)
        cls.home.create_cluster(CLUSTER, "--nodes=2", "--apiserver-flag=audit-policy-file=policy.json",
                                f"--apiserver-flag=audit-log-path={cls.home.root}/audit.log")
        # gcloud's kubectl first asks the server which of the versions beside it to run. Take the newest directly.
        kubectl = pathlib.Path(KUBECTL).resolve()
        cls.program = kubectl if "KUBECTL" in os.environ else max(kubectl.parent.glob("kubectl.1.*"), default=kubectl)
        version = json.loads(cls.kubectl("version --client -o json"))["clientVersion"]["minor"]
        cls.minor_version = int(version.rstrip("+"))
        cls.kubectl("config set-context --current --namespace shop")
        cls.create_running_objects()
        cls.stop_controllers()
        cls.create_still_objects()
        cls.prepare_node()

    @classmethod
    def kubectl(cls, arguments, stdin=""):
        return cls.home.run(cls.program, *shlex.split(arguments), stdin=stdin)

    @classmethod
    def create_running_objects(cls):
        cls.kubectl("taint node node-2 b=c:PreferNoSchedule a:PreferNoSchedule")
        cls.kubectl("label node node-2 node-role.kubernetes.io/worker= kubernetes.io/role=edge")
        cls.kubectl("apply -f -", (DATA / "running.yaml").read_text())
        cls.kubectl("rollout status deployment web")
        cls.kubectl("set image deployment api api=nginx:1.26")
        cls.kubectl("wait pod -l app,app!=none --for condition=Ready --timeout 100s")
        cls.kubectl("wait pod leaving db-0 --for condition=Ready --timeout 100s")
        cls.kubectl("wait job done --for condition=Complete --timeout 100s")
        cls.kubectl("wait job failed --for condition=Failed --timeout 100s")
        cls.kubectl("delete pod/leaving pvc/leaving --wait=false")
        wait_until("the kubelet stops the pod", lambda: "Killing" in cls.kubectl("events --for pod/leaving"))

    @classmethod
    def stop_controllers(cls):
        """From now on, only the heartbeats of the nodes change."""
        for daemon in cls.home.kubeloop_json("status", "--name", CLUSTER)["daemons"]:
            if daemon["name"] in ("controller-manager", "scheduler"):
                os.kill(daemon["pid"], signal.SIGSTOP)
                cls.addClassCleanup(os.kill, daemon["pid"], signal.SIGCONT)

    @classmethod
    def create_still_objects(cls):
        text = (DATA / "still.yaml").read_text()
        cls.kubectl("apply --server-side -f -", text)
        with_status = [document for document in text.split("\n---\n") if "\nstatus:" in document]
        cls.kubectl("apply --server-side --subresource status -f -", "\n---\n".join(with_status))
        cls.kubectl("certificate deny bob")

    @classmethod
    def on_node(cls, script):
        """Reads bytes, because text mode would turn carriage returns into line breaks."""
        words = ["kubeloop", "ssh", "--name", CLUSTER, "node-1", "--", f"mkdir -p /root/.kube; cd /root\n{script}"]
        return subprocess.run(words, env=cls.home.environment, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                              timeout=300, check=True).stdout.decode()

    @classmethod
    def prepare_node(cls):
        config = cls.home.kubeloop_json("kubeconfig", "--name", CLUSTER)
        config["clusters"][0]["cluster"]["server"] = "https://10.96.0.1"
        config["contexts"][0]["context"]["namespace"] = "shop"
        files = {file.name: file.read_text() for file in (DATA / "files").iterdir()}
        files[".kube/config"] = json.dumps(config)
        cls.on_node("\n".join(f"printf %s {shlex.quote(text)} > {name}" for name, text in files.items()))

    def start_real(self, line, **streams):
        return subprocess.Popen(["bash", "-c", f"exec {shlex.quote(str(self.program))} {line}"], cwd=DATA / "files",
                                env=self.home.environment, stdin=subprocess.DEVNULL, **streams)

    def run_real(self, line):
        with self.start_real(line, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as process:
            return process.stdout.read().decode(), process.wait()

    def run_simulated(self, commands):
        script = "\n".join(f"{{ {command}; }} 2>/dev/null; printf '\\n@@ exit code %d\\n' $?" for command in commands)
        parts = END_OF_OUTPUT.split(self.on_node(script))
        self.assertEqual(len(parts), 2 * len(commands) + 1)
        return list(zip(parts[0::2], map(int, parts[1::2])))

    def test_commands_print_the_same(self):
        all_lines = list(command_lines("commands.txt", self.minor_version))
        lines = suite.sample_of(all_lines, 4)
        with concurrent.futures.ThreadPoolExecutor(2) as pool:
            real = pool.map(self.run_real, lines)
            simulated = self.run_simulated([f"kubectl {line}" for line in lines])
        failing = 0
        for line, (real_output, real_code), (output, code) in zip(lines, real, simulated, strict=True):
            failing += real_code != 0
            with self.subTest(line):
                self.assertEqual(*comparable(output, real_output))
                self.assertEqual(code, real_code)
        print(f"kubectl 1.{self.minor_version}: {len(lines)} command lines, of which {failing} exit with an error")
        self.assertGreaterEqual((len(lines) - failing) * len(all_lines) / len(lines), LEAST_LINES)

    def test_tab_offers_the_same(self):
        lines = [f"__complete {line}" for line in command_lines("completions.txt", self.minor_version)]
        lines = suite.sample_of(lines, 2)
        simulated = self.run_simulated([f"kubectl {line}" for line in lines])
        for line, (output, _) in zip(lines, simulated, strict=True):
            with self.subTest(line):
                self.assertTrue(offered_words(output))
                self.assertEqual(offered_words(output), offered_words(self.run_real(line)[0]))

    def start_real_watch(self, line, name):
        """Returns the file with its output, once the server has accepted the watch."""
        output, log = self.home.root / name, self.home.root / f"{name}.log"
        with output.open("wb") as stdout, log.open("wb") as stderr:
            process = self.start_real(f"-n live -v=6 {line}", stdout=stdout, stderr=stderr)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        wait_until(f"{line} watches", lambda: "watch=true" in log.read_text())
        return output

    def start_simulated_watch(self, line, name):
        """Returns once it has listed and watches. The audit log shows that, because each watch has its own user."""
        self.on_node(f"nohup kubectl -n live --as {name} --as-group system:masters {line} > {name} 2>/dev/null &")
        wait_until(f"{line} watches", lambda: f'"{name}"' in (self.home.root / "audit.log").read_text())

    def watch_outputs(self, real_files):
        """Returns the outputs of the simulated watches, followed by those of the real ones."""
        simulated = self.run_simulated([f"cat {file.name}" for file in real_files])
        return [output for output, _ in simulated] + [file.read_text() for file in real_files]

    def test_watches_print_the_same(self):
        lines = list(command_lines("watches.txt", self.minor_version))
        for name in ("a", "last"):
            self.kubectl(f"-n live create service externalname {name} --external-name example.com")
        real = [self.start_real_watch(line, f"watch-{i}") for i, line in enumerate(lines)]
        for line, file in zip(lines, real, strict=True):
            self.start_simulated_watch(line, file.name)
        listed = self.watch_outputs(real)
        event = {"apiVersion": "v1", "kind": "Event", "metadata": {"name": "e"}, "type": "Normal", "reason": "Last",
                 "involvedObject": {"kind": "Service", "name": "last", "namespace": "live"}}
        self.on_node("\n".join([
            "kubectl -n live label svc a step=1; kubectl -n live label svc a step=2 --overwrite",
            "kubectl -n live create service clusterip a-much-longer-name --tcp 80; kubectl -n live delete svc a",
            f"echo {shlex.quote(json.dumps(event))} | kubectl -n live create -f -",
            "sleep 1; kubectl -n live label svc last step=3"]))
        wait_until("each watch has printed its last change", lambda: all(
            "last" in output.removeprefix(start) and output.endswith("\n")
            for start, output in zip(listed, self.watch_outputs(real), strict=True)))
        time.sleep(2)  # the simulated kubectl renews a watch every second, which must not print a change again
        outputs = self.watch_outputs(real)
        for line, output, real_output in zip(lines, outputs[:len(lines)], outputs[len(lines):], strict=True):
            with self.subTest(line):
                self.assertEqual(*comparable(output, real_output))


if __name__ == "__main__":
    suite.main()
