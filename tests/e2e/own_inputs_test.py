"""No command replaces one of its own inputs, whether it succeeds or fails. KUBELOOP names the program."""
import json
import os
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path += [str(TESTS / "released"), str(TESTS / "tools")]
import suite  # noqa: E402
from home import Home  # noqa: E402

POD = "{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: web, image: nginx}]}}\n"
SCENARIO = ("apiVersion: kubeloop.dev/v1\nkind: Scenario\nmetadata: {name: s}\n"
            "spec:\n  times: [virtual]\n  cluster: {nodes: 1}\n  steps:\n")
USES_FILES = ("  - wait: {object: serviceaccount/default/default, within: 60s}\n  - apply: {file: web.yaml}\n"
              "  - kubectl: create configmap notes --from-file=notes.txt\n")
FAILS = "  - assert: {object: pod/default/none, condition: Ready}\n"
FILES = {
    "web.yaml": POD, "app/web.json": POD, "app/notes.txt": "mine\n", "notes.txt": "mine\n", "input": "mine\n",
    "s.yaml": SCENARIO + USES_FILES, "fails.yaml": SCENARIO + USES_FILES + FAILS,
    "broken.yaml": SCENARIO + "  - slep: [\n" + USES_FILES, ".kubeloop.yaml": "format: 1\n",
    "cluster.yaml": "nodes: 1  # mine\n",
}

# Every argument and option for a path is in one of these three tables.
# For each command that writes where the user says: the rest of a command line, and how it names each result.
WRITES = {
    "run": ("web.yaml", {"--report": "--report=json={}", "--save": "--save={}", "--shrink": "--shrink={}"}),
    "whatif": ("dump.yaml --add-nodes=1 --fail-if=pending>0",
               {"--report": "--report=text={}", "--accepted": "--update-accepted --accepted={}"}),
    "sched check": ("--cases=1", {"--report": "--report=json={}"}),
    "sched record": ("s.yaml", {"--out": "--out={}"}),
    "sched diff": ("s.yaml", {"--report": "--report=json={}"}),
    "lab check": ("", {"--report": "--report=json={}"}),
    "exam finish": ("", {"--report": "--report=json={}"}),
    "exam review": ("", {"--report": "--report=json={}"}),
    "quiz exam": ("", {"--report": "--report=json={}"}),
}
# These have a test of their own below.
WRITES_OTHERWISE = {
    "copy": "DIR", "up": "--kubeconfig --data-dir", "down": "--kubeconfig", "snapshot save": "FILE", "export logs": "DIR",
    "repair": "--data-dir", "lab new": "DIR", "lab pack": "FILE", "envtest": "--report-dir --dir", "import": "--out",
    "sched diff": "--shrink", "sched generate": "--out", "sched check": "--out",
}
READS = {
    "run": "SCENARIO --then --values --stdin-filename --cluster-config --exclude --project --etcd-cafile --etcd-certfile "
           "--etcd-keyfile --scheduler-config",
    "whatif": "DUMP --apply --accepted --node-pools --scheduler-config",
    "sched check": "--scheduler-config --apply",
    "sched record": "SCENARIO --dump --scheduler-config --against",
    "sched diff": "SCENARIO --dump --scheduler-config --build",
    "quiz exam": "--questions", "import": "FILE --scheduler-config", "lab pack": "DIR",
    "up": "--cluster-config --scheduler-config --etcd-cafile --etcd-certfile --etcd-keyfile",
    "lint": "SCENARIO", "copy": "SCENARIO", "snapshot restore": "FILE", "balance": "--kubeconfig", "capacity": "FILE --dump",
    "check": "FILE", "lab lint": "DIR --labs", "lab results": "DIR --labs", "quiz lint": "DIR --questions",
    **dict.fromkeys(["lab list", "lab next", "lab start", "exam start", "exam standing"], "--labs"),
    **dict.fromkeys(["quiz start", "quiz status", "quiz play"], "--questions"),
}
FORMATS = {"run": "json html mermaid svg junit sarif", "whatif": "text json junit html", "sched diff": "text json junit html"}


class Case(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.root / "bin").symlink_to(pathlib.Path(os.environ["KUBELOOP"]).resolve().parent)
        self.home = Home(self.root)
        self.addCleanup(self.home.remove_clusters)
        for name, text in FILES.items():
            self.write(name, text)
        shutil.copy(TESTS.parent / "docs/examples/regression/dump.yaml", self.root)

    def write(self, name, text):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(text)

    def users_files(self):
        tops = [path for path in self.root.iterdir() if path.name not in ("bin", "state", "cache", "config")]
        return {path: path.is_file() and path.read_bytes() for top in tops for path in (top, *top.rglob("*"))}

    def told(self, line, code=0):
        return self.home.run("sh", "-c", "kubeloop " + line.replace(">", "\\>"), code=code, with_stderr=True)

    def assert_changes_nothing(self, line, code, text="."):
        with self.subTest(line):
            before = self.users_files()
            self.assertRegex(self.told(line, code), text)
            self.assertEqual(self.users_files(), before)


class NamedInputs(Case):
    def test_every_path_in_the_help_is_classed(self):
        found = set()
        for page in re.split(r"(?m)^#+ kubeloop ", self.home.kubeloop("help", "--markdown"))[1:]:
            for option, value in re.findall(r"(?m)^\| `(?:-\w, )?(--[\w-]+ )?([^`]*)`", page):
                if re.search(r"\b(FILE|DIR|PATH|SCENARIO|DUMP|ARCHIVE)\b", value):
                    found.add((page.partition("\n")[0], option.strip() or value.strip(".[]")))
        classed = {(command, name) for table in (READS, WRITES_OTHERWISE) for command in table for name in table[command].split()}
        classed |= {(command, name) for command, (_, results) in WRITES.items() for name in results}
        self.assertGreater(len(found), 50)
        self.assertEqual(found - classed, set())

    def test_each_result_with_each_input(self):
        for command, (rest, results) in WRITES.items():
            for option, result in results.items():
                for name in set(READS.get(command, "").split()) - {option}:
                    named = f"{name} input" if name.startswith("--") else "input"
                    line = f"{command} {rest} {named} {result.format('./input')}"
                    with self.subTest(line):
                        before = self.users_files()
                        ended = subprocess.run(["bin/kubeloop", *line.split()], cwd=self.root, env=self.home.environment,
                                               stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=120)
                        self.assertEqual(self.users_files(), before)
                        self.assertIn(ended.returncode, (1, 2))
                        if option in ("--report", "--out", "--shrink") and ended.returncode == 1:
                            self.assertIn("also an input", ended.stderr)

    def test_links_and_stdin(self):
        self.told("sched record s.yaml --out=golden.json")
        (self.root / "soft").symlink_to("golden.json")
        os.link(self.root / "golden.json", self.root / "hard")
        for target in ("soft", "hard", "app/../golden.json", self.root / "golden.json"):
            self.assert_changes_nothing(f"sched record s.yaml --against golden.json --out {target}", 1, "also an input")
        self.assert_changes_nothing("sched diff golden.json s.yaml --report json=golden.json", 1, "also an input")
        self.assert_changes_nothing("run - --report json=input <input", 1, "also an input")
        self.assert_changes_nothing("run web.yaml --values notes.txt,input --report json=input", 1, "also an input")
        self.assert_changes_nothing("run web.yaml --save new.yaml --report json=new.yaml", 1, "another result")


class InputsOnTheWay(Case):
    def test_a_file_that_is_not_named(self):
        for line, target in (("run app", "app/web.json"), ("run app", "app/notes.txt"), ("run web.yaml", ".kubeloop.yaml"),
                             ("run s.yaml", "web.yaml"), ("run s.yaml", "notes.txt"), ("run fails.yaml", "notes.txt"),
                             ("whatif dump.yaml --apply app", "app/web.json"), ("quiz exam --questions app", "app/notes.txt"),
                             ("lab check", "web.yaml"), ("exam finish", "web.yaml")):
            self.assert_changes_nothing(f"{line} --report json={target}", 1, "cannot be written: .* input")
        self.assert_changes_nothing("run fails.yaml --shrink web.yaml", 1, "cannot be written: .* input")
        self.assert_changes_nothing("sched record s.yaml --out notes.txt", 1, "cannot be written: .* input")

    def test_a_file_that_only_kustomize_reads(self):
        self.write("base/kustomization.yaml", "configMapGenerator: [{name: settings, envs: [more/a.env]}]\n")
        self.write("base/more/a.env", "A=1\n")
        self.write("overlay/kustomization.yaml", "resources: [../base]\n")
        self.assert_changes_nothing("run overlay --report json=base/more/a.env", 1, "may be an input")

    def test_a_failure_or_a_signal_before_the_file_is_read(self):
        self.assert_changes_nothing("run broken.yaml --report json=notes.txt", 1, "notes.txt is unchanged")
        os.mkfifo(self.root / "pipe")
        command = ["env", "--default-signal", "kubeloop", "run", "pipe", "--report=json=notes.txt", "--report=junit=new.xml"]
        with subprocess.Popen(command, cwd=self.root, env=self.home.environment) as process, open(self.root / "pipe", "w"):
            process.send_signal(signal.SIGTERM)
            self.assertEqual(process.wait(60), -signal.SIGTERM)
        self.assertEqual((self.root / "notes.txt").read_text(), "mine\n")
        self.assertIn("interrupted", (self.root / "new.xml").read_text())

    def test_every_format_replaces_itself_in_the_checked_directory(self):
        pages = re.split(r"(?m)^#+ kubeloop ", self.home.kubeloop("help", "--markdown"))
        self.write("scenarios/s.yaml", SCENARIO + "  - sleep: 1s\n  - apply: " + POD)
        self.told("sched record scenarios --out scenarios/golden.json")
        self.told("sched record scenarios --out scenarios/golden.json")
        for command, rest, directory in (("run", "app", "app"), ("whatif", "dump.yaml --apply app --runs 1", "app"),
                                         ("sched diff", "scenarios/golden.json scenarios", "scenarios")):
            page = next(page for page in pages if page.startswith(command + "\n"))
            formats = FORMATS[command].split()
            self.assertCountEqual(re.findall(r"(\w+)=FILE", page.partition("FORMAT=FILE`")[2].partition("\n")[0]), formats)
            paths = {name: f"{directory}/{command[0]}.{name}" for name in formats}
            reports = " ".join(f"--report {name}={path}" for name, path in paths.items())
            for more, code in (("", 0), ("", 0), ("--scheduler-config missing.yaml", 1), ("", 0)):
                self.told(f"{command} {rest} {more} {reports}", code)
                for path in paths.values():
                    self.assertEqual("missing.yaml" in (self.root / path).read_text(), code == 1, path)

    def test_a_file_that_is_no_input_is_replaced(self):
        self.told("run web.yaml --report json=notes.txt")
        self.assertEqual(self.home.read("notes.txt")["scenarios"][0]["verdict"], "passed")


class Failures(Case):
    def test_wrong_usage_writes_nothing(self):
        self.told("run web.yaml --report json=old.json")
        reports = "--report json=old.json --report junit=new.xml"
        for line in ("run web.yaml --nodez=1", "run web.yaml --shard=1/2", "run web.yaml --report html=old.json",
                     "run web.yaml --save=new.yaml --declare --name=other", "run web.yaml --save=new.yaml --fault-each-write=x",
                     "whatif dump.yaml", "sched diff s.yaml"):
            self.assert_changes_nothing(f"{line} {reports}", 2)

    def test_a_baseline_outlasts_a_failed_recording(self):
        self.told("sched record s.yaml --out golden.json")
        self.assert_changes_nothing("sched record fails.yaml --out golden.json", 4, "golden.json is unchanged")
        self.assert_changes_nothing("sched record broken.yaml --out golden.json", 1)
        self.assert_changes_nothing("run web.yaml --report json=golden.json", 1, "it is a recording")

    def test_a_reason_is_printed_when_its_entry_is_removed(self):
        self.write("accepted.yaml", "format: 1\naccepted:\n"
                   "- {object: Deployment shop/gone, when: change, metric: pending, worst: 1, reason: until March}\n")
        line = "whatif dump.yaml --add-nodes=1 --runs=1 --fail-if=pending>9 --accepted accepted.yaml --update-accepted"
        self.assert_changes_nothing(line + " --report json=/dev/full", 1, "No space left")
        self.assertIn("removed: Deployment shop/gone, change, pending; its reason: until March", self.told(line))

    def test_an_import_is_replaced_whole_or_not_at_all(self):
        self.write("a/config.yaml", "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n")
        self.told("import dump.yaml --out prod")
        self.assert_changes_nothing("import input --out prod", 1)
        self.assert_changes_nothing("import prod --out prod", 1, "it is an input")
        self.assert_changes_nothing("import dump.yaml --redact --scheduler-config a/config.yaml --out a", 1, "would replace")
        (self.root / "prod/config.yaml").mkdir()
        self.assert_changes_nothing("import dump.yaml --redact --scheduler-config a/config.yaml --out prod", 1, "Is a directory")
        (self.root / "new/state.json").mkdir(parents=True)
        self.assert_changes_nothing("import dump.yaml --redact --scheduler-config a/config.yaml --out new", 1, "Is a directory")

    def test_commands_that_write_a_directory(self):
        self.told("sched generate --nodes 1 --pods 1 --out made")
        self.write("app/pod-creation.yaml", "mine\n")
        self.write("app/etcd", "mine\n")
        for line in ("sched generate --nodes 1 --out made", "sched generate --nodes 1 --jobs 1 --out made",
                     "sched diff made/replay.yaml --kubernetes-version 1.36 --shrink made", "copy pod-creation app",
                     "lab new app", "envtest --dir app", "envtest --report-dir input", "sched check --out input"):
            self.assert_changes_nothing(line, 1, "exists|Not a directory")

    def test_an_archive_of_labs(self):
        self.told("lab new course/mine")
        self.write("course/mine/files/given.zip", "PK\x03\x04 mine")
        self.assert_changes_nothing("lab pack course course/mine/files/given.zip", 1, "it is an input")
        for _ in range(2):
            self.told("lab pack course course/week.zip")

    def test_commands_of_a_cluster(self):
        for line in ("up --cluster-config cluster.yaml --kubeconfig cluster.yaml", "up --kubeconfig web.yaml"):
            self.assert_changes_nothing(line, 1, "is not a kubeconfig")
        self.assert_changes_nothing("up --cluster-config cluster.yaml --data-dir cluster.yaml", 1)
        self.assert_changes_nothing("repair --data-dir app", 1)
        self.home.create_cluster("kubeloop", "--nodes=1", "--data-dir=state/my.data")
        self.told("stop")
        for path in (self.root / "state/my.data/kubeloop.db", self.root / "state/kubeloop/cluster.json"):
            before = path.read_bytes()
            self.assertIn("cannot be written", self.told(f"snapshot save {path}", 1))
            self.assertEqual(path.read_bytes(), before)
        for _ in range(2):
            self.told("snapshot save state/my.data/a.snapshot")
        self.assert_changes_nothing("export logs app", 1, "is not empty")
        self.assert_changes_nothing("down --kubeconfig web.yaml", 1, "is not a kubeconfig")


class OtherClusters(Case):
    def test_down_needs_a_name_while_kubectl_uses_another_cluster(self):
        for name in ("kubeloop", "other"):
            self.home.create_cluster(name, "--nodes=1", "--store=memory")
        self.assertIn("--name other or --name kubeloop", self.told("down", 2))
        self.told("status --name kubeloop")
        self.told("down --name other")
        self.told("down")
        self.assertEqual(list(self.root.glob("state/*/cluster.json")), [])


class LearnersFiles(Case):
    def setUp(self):
        super().setUp()
        self.told("lab new course/mine")
        for name in ("same.txt", "edited.txt", "sub/same.txt"):
            self.write(f"course/mine/files/{name}", "of the lab\n")

    def files_in(self, directory):
        return {str(path.relative_to(directory)): path.read_text() for path in directory.rglob("*") if path.is_file()}

    def work_in(self, cluster):
        own = {"edited.txt": "changed\n", "notes/new.txt": "new\n"}
        for name, text in own.items():
            self.write(f"state/{cluster}/work/{name}", text)
        return self.root / "state" / cluster, own

    def told_in(self, directory, line):
        """Fails if the shell's directory is gone afterwards."""
        return self.home.run("env", "-C", directory, "sh", "-ec", f"kubeloop {line}; test . -ef '{directory}'", with_stderr=True)

    def test_reset_stop_and_down_keep_them(self):
        self.told("lab start course/mine")
        at_start = self.files_in(self.root / "state/lab-mine/work")
        lab, own = self.work_in("lab-mine")
        self.assertIn(f"are in {lab}/kept", self.told_in(lab / "work/sub", "lab reset"))
        self.assertEqual((self.files_in(lab / "work"), self.files_in(lab / "kept/1")), (at_start, own))
        self.work_in("lab-mine")
        self.told("down --name lab-mine")
        self.told("lab task")
        self.assertEqual(self.files_in(lab / "kept/2"), own)
        self.work_in("lab-mine")
        self.assertIn(f"stay in {lab}/work", self.told_in(lab / "work/sub", "lab stop"))
        self.assertEqual((self.files_in(lab / "work"), sorted(os.listdir(lab))), (own, ["kept", "work"]))

    def test_an_exam_keeps_them_and_its_grade(self):
        self.told("exam start --track ckad --labs course mine")
        self.told("exam task 1")
        task, own = self.work_in("exam-1")
        (self.root / "state/past-exams.json").mkdir()  # it cannot be written, as on a full disk
        self.assertIn("The exam has not ended", self.told("exam finish --report json=course/a.json --report html=a.html", 1))
        (self.root / "state/past-exams.json").rmdir()
        self.write("state/past-exams.json", "{")
        self.assertIn("past-exams.json.damaged", self.told("exam finish --report json=course/a.json", 4))
        self.assertEqual(self.files_in(task / "work"), own)
        self.assertEqual((self.root / "state/past-exams.json.damaged").read_text(), "{")
        self.assertEqual(len(json.loads((self.root / "state/past-exams.json").read_text())["exams"]), 1)
        self.told("exam start --track ckad --labs course mine")
        self.told("exam task 1")
        self.told("exam stop --force")
        self.assertEqual(self.files_in(task), {f"kept/1/{name}": text for name, text in own.items()})


if __name__ == "__main__":
    suite.main()
