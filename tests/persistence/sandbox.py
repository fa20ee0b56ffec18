"""A KUBELOOP_HOME whose disk can fail (faulty_disk.cpp), with a cluster that has a value in each place that is stored.

KUBELOOP names the program, and FAULTY_DISK_LIBRARY the library.
"""
import atexit
import contextlib
import enum
import json
import mmap
import os
import pathlib
import shutil
import signal
import struct
import subprocess
import sys
import tempfile
import time

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path += [str(TESTS / "released"), str(TESTS / "tools")]
from home import TIMEOUT_SECONDS, Home, free_port, send, wait_until  # noqa: E402

DEFAULT = "/api/v1/namespaces/default"
CONFIG_MAPS = 12
PLAN = struct.Struct("5i")
CLAIM = {"metadata": {"name": "data"},
         "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}
BOX = {"metadata": {"name": "box"}, "spec": {
    "containers": [{"name": "box", "image": "busybox:1.36",
                    "command": ["sh", "-c", "echo started >> /claim/starts; sleep 86400"],
                    "volumeMounts": [{"name": name, "mountPath": f"/{name}"} for name in ("claim", "scratch")]}],
    "volumes": [{"name": "claim", "persistentVolumeClaim": {"claimName": "data"}},
                {"name": "scratch", "emptyDir": {}}]}}
IN_BOX = "crictl exec $(crictl ps -q --name box)"
# The sandboxes of a process follow each other at one path in here, so that one can use the files of an earlier one.
FOLDER = pathlib.Path(tempfile.mkdtemp()).resolve()
atexit.register(shutil.rmtree, FOLDER)


class Fault(enum.IntEnum):
    OFF, COUNT, KILL_PROCESS, KILL_ALL, DISK_FULL = range(5)


class Sandbox(Home):
    def __init__(self):
        self.outer = FOLDER / "sandbox"
        self.outer.mkdir()
        super().__init__(self.outer / "live")
        self.root.mkdir()
        (self.root / "bin").symlink_to(pathlib.Path(os.environ["KUBELOOP"]).resolve().parent)
        (self.root / "plan").write_bytes(bytes(PLAN.size))
        with (self.root / "plan").open("r+b") as file:
            self.plan = mmap.mmap(file.fileno(), PLAN.size)
        self.environment.update(FAULTY_DISK=str(self.root), LD_PRELOAD=os.environ["FAULTY_DISK_LIBRARY"],
                                HOME=str(self.root))
        self.data = self.root / "state/kubeloop/data"

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.kill_all()
        shutil.rmtree(self.outer)

    def arm(self, fault, step=0, is_planted=False):
        """At step 0, the fault has struck already."""
        self.plan[:] = PLAN.pack(fault, step, 0, step == 0, is_planted)

    def disarm(self):
        """Returns the number of steps, and whether the fault has struck."""
        self.plan[:4] = bytes(4)
        return PLAN.unpack(self.plan)[2:4]

    def start(self, *words):
        return subprocess.Popen([self.root / "bin/kubeloop", *map(str, words)], env=self.environment, cwd=self.root,
                                stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)

    def attempt(self, *words):
        """Returns the exit code and all output."""
        command = self.start(*words)
        output = command.communicate(timeout=TIMEOUT_SECONDS)[0]
        return command.returncode, output

    def processes(self):
        """Returns the state letter by pid of all that this sandbox has started: their environment names it."""
        found = {}
        for entry in pathlib.Path("/proc").glob("[0-9]*"):
            with contextlib.suppress(OSError):
                if f"={self.root}/state".encode() in (entry / "environ").read_bytes():
                    found[int(entry.name)] = (entry / "stat").read_text().rpartition(") ")[2][0]
        return found

    def kill_all(self):
        """Returns when their ports and files are free."""
        killed = set()
        while pids := self.processes():
            killed |= pids.keys()
            for pid in pids:
                with contextlib.suppress(ProcessLookupError):
                    os.kill(pid, signal.SIGKILL)
        for pid in killed:
            with contextlib.suppress(OSError):
                while len(os.listdir(f"/proc/{pid}/task")) > 1 or os.listdir(f"/proc/{pid}/fd"):
                    time.sleep(0.005)

    def changing_entries(self):
        return [path for path in [*self.root.iterdir(), *self.root.glob("state/*")]
                if path.name not in ("bin", "plan", "state") and not path.name.startswith("built-in.")]

    def copy_to(self, folder):
        shutil.copytree(self.root, folder, ignore=shutil.ignore_patterns("bin", "plan", "built-in.*"))

    def make_once(self, name, make):
        """Fills this new sandbox: by make(), which must leave no process, or with what that has left in an earlier one."""
        if (FOLDER / name).exists():
            shutil.copytree(FOLDER / name, self.root, dirs_exist_ok=True)
        else:
            make()
            self.copy_to(FOLDER / name)

    def remember(self):
        self.copy_to(self.outer / "copy")

    def go_back(self):
        self.kill_all()
        for path in self.changing_entries():
            shutil.rmtree(path) if path.is_dir() else path.unlink()
        shutil.copytree(self.outer / "copy", self.root, dirs_exist_ok=True)

    def get(self, path):
        return self.request("kubeloop", path)

    def create(self, plural, item):
        created = self.request("kubeloop", f"{DEFAULT}/{plural}", item)
        assert created["kind"] != "Status", created
        return created

    def on_node(self, command):
        return self.ssh("kubeloop", "node-1", command)

    def create_box_cluster(self, *options):
        self.kubeloop("up", "--nodes=1", "--port", free_port(), *options)
        self.create("persistentvolumeclaims", CLAIM)
        self.create("pods", BOX)
        wait_until("the pod runs", lambda: self.get(f"{DEFAULT}/pods/box")["status"]["phase"] == "Running")

    def write_files(self, word):
        self.on_node(f"echo {word} > /root/note; {IN_BOX} sh -c 'echo {word} | tee /claim/note /scratch/note /note'")

    def write_everywhere(self, word):
        with self.connect("kubeloop") as connection:
            for number in range(CONFIG_MAPS):
                metadata = {"name": f"{word}-{number}", "labels": {"word": word}}
                created = send(connection, f"{DEFAULT}/configmaps", {"metadata": metadata})
                assert created["kind"] != "Status", created
        self.write_files(word)

    def words_in_objects(self):
        items = self.get(f"{DEFAULT}/configmaps?labelSelector=word")["items"]
        return sorted(item["metadata"]["labels"]["word"] for item in items)

    def words_in_files(self):
        return self.on_node(f"cat /root/note; {IN_BOX} cat /claim/note /scratch/note /note /claim/starts").split()

    def content(self):
        return self.words_in_objects(), self.words_in_files()

    def revision(self):
        return int(self.get(f"{DEFAULT}/configmaps")["metadata"]["resourceVersion"])

    def start_lab_with_steps(self, script):
        """Solves the first of three steps. `script` begins the second."""
        lab = shutil.copytree(TESTS / "persistence/labs/note-on-a-node", self.root / "steps")
        (lab / "steps").mkdir()
        for name, text in {"1.md": "One.", "2.md": "Two.", "3.md": "Three.", "2.node-1.sh": script}.items():
            (lab / "steps" / name).write_text(text)
        with (lab / "checks.yaml").open("a") as checks:
            checks.write("- {name: Never, say: Not yet., step: 2, onNode: {node: node-1, run: 'false'}}\n")
        self.kubeloop("lab", "start", lab)
        self.ssh("lab-steps", "node-1", "mv /root/task /root/done")

    def grade(self, *words):
        code, output = self.attempt(*words, "-o", "json")
        assert code in (0, 4), output
        return json.JSONDecoder().raw_decode(output[output.index("{"):])[0]["percent"]


def content_after(*words):
    """What content() returns after write_everywhere() with each of the words."""
    return sorted(words * CONFIG_MAPS), [words[-1]] * 4 + ["started"]
