"""Tests the commands of a teacher and of exams as users type them. Python's tarfile and zipfile judge the archives.

KUBELOOP names the program. No test needs kubectl.
"""
import csv
import io
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tarfile
import tempfile
import unittest
import zipfile

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent / "tools"))
import suite  # noqa: E402

LAB = HERE / "labs/handover"
LONG_NAME = "files/" + "d" * 90 + "/" + "f" * 90


class Classroom(unittest.TestCase):
    """Has a copy of a small lab in labs/handover, and the same lab as labs/second."""

    own_labs = ""  # a directory that replaces the built-in labs

    def setUp(self):
        self.root = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.root)
        for name in ("handover", "second"):
            shutil.copytree(LAB, self.root / "labs" / name)
            shutil.copy(HERE / "labs/short-setup.yaml", self.root / "labs" / name / "setup.yaml")

    def kubeloop(self, line, code=0, home="state"):
        """Returns the ended process. `code` None allows any exit code."""
        environment = {name: value for name, value in os.environ.items() if not name.startswith("KUBELOOP_")}
        environment.update(KUBELOOP_HOME=str(self.root / home), KUBECONFIG=str(self.root / "config"))
        environment["KUBELOOP_LABS"] = str(self.own_labs)
        ended = subprocess.run([os.environ["KUBELOOP"], *line.split()], env=environment, cwd=self.root,
                               capture_output=True, timeout=200, check=False)
        ended.out, ended.err = ended.stdout.decode(), ended.stderr.decode()
        if code is not None:
            self.assertEqual(ended.returncode, code, f"{line}\n{ended.out}{ended.err}")
        return ended

    def json_of(self, line, **options):
        return json.loads(self.kubeloop(line + " -o json", **options).out)

    def write(self, name, text):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(text)


class Archives(Classroom):
    def setUp(self):
        super().setUp()
        self.own_labs = self.root / "few"  # each command reads all labs
        shutil.copytree(LAB, self.own_labs / "other")
        shutil.copy(HERE.parents[1] / "labs/tracks.yaml", self.own_labs)

    def unpacked(self, archive):
        """The folder of the lab handover, after kubeloop has read the archive."""
        labs = self.json_of(f"lab lint {archive} --static")["labs"]
        return next(pathlib.Path(lab["folder"]) for lab in labs if lab["folder"].endswith("/handover"))

    def assert_refused(self, archive, message):
        self.assertIn(message, self.kubeloop(f"lab list --labs {archive}", code=1).err)
        self.assertEqual(list(self.root.glob("state/archive.*/*")), [])

    def tar_with(self, *members):
        """Each member has the attributes of a TarInfo. Its content is as many zeros as its size says."""
        with tarfile.open(self.root / "x.tgz", "w:gz", compresslevel=1) as archive:
            archive.add(LAB, "handover")
            for attributes in members:
                member = tarfile.TarInfo()
                for name, value in attributes.items():
                    setattr(member, name, value)
                archive.addfile(member, io.BytesIO(bytes(member.size)))
        return "x.tgz"

    def test_other_programs_read_what_pack_writes(self):
        self.write(f"labs/handover/{LONG_NAME}", "long")
        self.write("labs/handover/task.md~", "litter")
        (self.root / "labs/handover" / LONG_NAME).chmod(0o755)
        self.kubeloop("lab pack labs a.zip")
        self.kubeloop("lab pack labs a.tar.gz")
        with zipfile.ZipFile(self.root / "a.zip") as zipped, tarfile.open(self.root / "a.tar.gz") as tarred:
            self.assertEqual(zipped.read(f"handover/{LONG_NAME}"), b"long")
            self.assertEqual(tarred.extractfile(f"handover/{LONG_NAME}").read(), b"long")
            self.assertEqual([name.rstrip("/") for name in zipped.namelist()], tarred.getnames())
            self.assertNotIn("handover/task.md~", zipped.namelist())
        for archive in ("a.zip", "a.tar.gz"):
            self.assertTrue(os.access(self.unpacked(archive) / LONG_NAME, os.X_OK))
        self.assertIn("handover, second", self.kubeloop("lab start a.zip", code=1).err)
        self.write("labs/second/checks.yaml", "checks: []")
        self.assertIn("second/checks.yaml:1", self.kubeloop("lab pack labs b.zip", code=1).err)

    def test_archives_of_other_programs(self):
        self.write(f"labs/handover/{LONG_NAME}", "long")
        (self.root / "labs/handover/files/link").symlink_to("../task.md")
        for number, form in enumerate((tarfile.USTAR_FORMAT, tarfile.GNU_FORMAT, tarfile.PAX_FORMAT)):
            with tarfile.open(self.root / f"{number}.tar", "w", format=form) as archive:
                archive.add(self.root / "labs", "./main/labs")
        shutil.make_archive(self.root / "handover", "zip", self.root / "labs/handover")  # without a folder
        for archive in ("0.tar", "1.tar", "2.tar", "handover.zip"):
            folder = self.unpacked(archive)
            self.assertEqual((folder / LONG_NAME).read_text(), "long")
            self.assertEqual((folder / "files/link").read_text(), (LAB / "task.md").read_text())
            self.assertFalse((folder / "files/link").is_symlink())

    def test_downloaded_archives(self):
        self.write("repository/main/docs/task.md", "No lab.")
        shutil.copytree(LAB, self.root / "repository/main/term/week-1/handover")
        shutil.make_archive(self.root / "main", "zip", self.root / "repository")
        shutil.make_archive(self.root / "Handover(2)", "zip", LAB)
        for archive in ("main.zip", "Handover(2).zip"):
            self.assertIn("handover", [lab["id"] for lab in self.json_of(f"lab list --labs {archive}")["labs"]])

    def test_zip64_and_the_same_bytes(self):
        with zipfile.ZipFile(self.root / "large.zip", "w") as archive:
            for path in filter(pathlib.Path.is_file, LAB.rglob("*")):
                with archive.open(f"handover/{path.relative_to(LAB)}", "w", force_zip64=True) as entry:
                    entry.write(path.read_bytes())
        self.assertEqual((self.unpacked("large.zip") / "task.md").read_text(), (LAB / "task.md").read_text())
        for name in ("a.zip", "b.zip"):
            self.kubeloop(f"lab pack labs {name}")
        self.assertEqual((self.root / "a.zip").read_bytes(), (self.root / "b.zip").read_bytes())
        with zipfile.ZipFile(self.root / "a.zip") as archive:
            self.assertEqual({entry.date_time for entry in archive.infolist()}, {(1980, 1, 2, 12, 0, 0)})

    def test_names_in_code_page_437(self):
        name = bytes(range(128, 256, 2))
        self.write("labs/handover/files/" + "x" * len(name), "text")
        archive = pathlib.Path(shutil.make_archive(self.root / "old", "zip", self.root / "labs"))
        archive.write_bytes(archive.read_bytes().replace(b"x" * len(name), name))
        self.assertEqual((self.unpacked("old.zip") / "files" / name.decode("cp437")).read_text(), "text")

    def test_nothing_lies_or_leads_outside(self):
        outside = str(self.root / "outside")
        for name in (outside, "../../../outside", "handover/../../../../outside"):
            self.assert_refused(self.tar_with({"name": name}), "absolute path")
        for kind in (tarfile.SYMTYPE, tarfile.LNKTYPE):
            for target in (outside, "../../../../outside", "."):
                self.assert_refused(self.tar_with({"name": "handover/x", "type": kind, "linkname": target}), "link")
        self.assert_refused(self.tar_with({"name": "handover/x", "type": tarfile.FIFOTYPE}), "neither a regular file")
        self.assert_refused(self.tar_with({"name": "handover/task.md"}), "twice")
        self.assert_refused(self.tar_with({"name": "handover/task.md/x"}), "below a file")
        with zipfile.ZipFile(self.root / "x.zip", "w") as archive:
            archive.writestr("..\\..\\..\\outside", "")
        self.assert_refused("x.zip", "absolute path")
        self.assertFalse(os.path.exists(outside))

    def test_limits_and_damage(self):
        self.assert_refused(self.tar_with({"name": "big", "size": (8 << 20) + 1}), "more than 8 MiB")
        self.assert_refused(self.tar_with({"name": "big", "size": 64 << 20}), "more than 64 MiB")
        links = [{"name": str(number), "type": tarfile.LNKTYPE, "linkname": "big"} for number in range(8)]
        self.assert_refused(self.tar_with({"name": "big", "size": 8 << 20}, *links), "more than 64 MiB")
        self.assert_refused(self.tar_with(*({"name": f"{n}/" + "a/" * 400 + "b"} for n in range(30))), "10000 files")
        self.assert_refused(self.tar_with({"name": "a/" * 600 + "b"}), "1024 bytes")
        with zipfile.ZipFile(self.root / "x.zip", "w", zipfile.ZIP_DEFLATED, compresslevel=1) as archive:
            archive.writestr("big", bytes(65 << 20))
        self.assert_refused("x.zip", "more than 64 MiB")
        for method, text, cause in [(zipfile.ZIP_STORED, b"tear", "damaged"), (zipfile.ZIP_BZIP2, b"text", "deflate")]:
            with zipfile.ZipFile(self.root / "x.zip", "w", method) as archive:
                archive.writestr("a", "text")
            (self.root / "x.zip").write_bytes((self.root / "x.zip").read_bytes().replace(b"text", text))
            self.assert_refused("x.zip", cause)
        for form in ("zip", "tar", "gztar"):
            path = pathlib.Path(shutil.make_archive(self.root / "cut", form, self.root / "labs"))
            path.write_bytes(path.read_bytes()[:600])
            self.assert_refused(path.name, "damaged or cut off")
        self.assert_refused("labs/second/task.md", "neither a directory of labs nor")


class Results(Classroom):
    def test_help_survives_a_stop_and_an_edited_lab_is_flagged(self):
        self.addCleanup(self.kubeloop, "lab stop --all")
        self.kubeloop("lab pack labs/handover one.zip")
        for line in ("start one.zip", "hint", "solution", "stop"):
            self.kubeloop("lab " + line)
        self.assertIn("you have seen the solution", self.kubeloop("lab start handover --labs labs").err)
        (self.root / "class").mkdir()
        task = self.json_of("lab check --learner 7/10 --report json=class/a.json", code=4)["tasks"][0]
        self.assertEqual((task["hints"], task["saw_solution"]), (1, True))
        self.assertEqual(self.json_of("lab status")["labs"][0]["bestPercent"], 0)  # so the attempt counts
        self.write("labs/handover/checks.yaml", "checks: [{name: Easy, say: b, object: configmap/paint}]")
        self.kubeloop("lab check --learner bob --report json=class/b.json")
        shown = self.kubeloop("lab results class --labs one.zip")
        self.assertRegex(shown.out, r"7/10 +0% \(saw solution\)\nbob +90% \(saw solution\) \(lab edited\)\n")
        self.assertRegex(shown.out, r"frequently failed checks:\n.*\nhandover +1 +1 +It exists\n$")
        self.assertIn("bob used an edited copy of handover", shown.err)
        self.assertNotIn("edited", self.kubeloop("lab results class").out)
        self.assertEqual(len(list(csv.reader(self.kubeloop("lab results class -o csv").out.splitlines()))), 4)
        sheet = self.kubeloop("lab results class --labs one.zip -o excel").out
        self.assertTrue(sheet.startswith('\ufeff"LEARNER","handover","REMARKS"\r\n"\'7/10",0%,"handover: saw solution'))

    def test_a_history_of_format_2_is_read(self):
        self.write("state/lab.history/second.json", (HERE.parent / "released/history-2.json").read_text())
        domains = self.json_of("exam standing --track cka --labs labs")["domains"]
        self.assertEqual([domain["percent"] for domain in domains if domain["graded"]], [90])


class Exams(Classroom):
    def labs_of_exam(self, options, home="state"):
        # To show the solutions with their output, `finish` would run each of them on a virtual cluster.
        self.kubeloop("exam start --track cka --no-solutions " + options, home=home)
        return [task["id"] for task in self.json_of("exam finish", code=4, home=home)["tasks"]]

    def test_a_second_full_exam_has_other_labs_unless_it_has_a_seed(self):
        first = self.labs_of_exam("--full --seed 1")
        second = self.labs_of_exam("--full")
        self.assertTrue(15 <= len(first) <= 17 and 15 <= len(second) <= 17, (first, second))
        self.assertEqual(set(first) & set(second), set())
        self.assertEqual(self.labs_of_exam("--full --seed 1"), first)

    def test_a_full_exam_has_fifteen_tasks_and_says_when_they_exceed_its_time(self):
        started = self.kubeloop("exam start --track cks --full --seed 1 --no-solutions").out
        self.assertRegex(started, r"take about 1[3-6]\d minutes, and you have 120")
        self.assertEqual(len(self.json_of("exam finish", code=4)["tasks"]), 15)
        self.assertLess(len(self.labs_of_exam("--full --minutes 60")), 15)

    def test_the_list_suggests_a_short_lab_for_beginners_that_has_no_result(self):
        for track in ("cka", "cks"):
            labs = {lab["id"]: lab for lab in self.json_of(f"lab list --track {track}")["labs"] if lab["level"] == "beginner"}
            suggested = self.kubeloop(f"lab list --track {track}").err.split()[-1]
            self.assertEqual(labs[suggested]["minutes"], min(lab["minutes"] for lab in labs.values()))
        self.addCleanup(self.kubeloop, "lab stop --all")
        self.kubeloop(f"lab start {suggested}")
        self.kubeloop("lab check", code=4)
        self.assertNotEqual(self.kubeloop("lab list --track cks").err.split()[-1], suggested)

    def test_the_coverage_names_stories_that_exist(self):
        self.assertRegex(self.kubeloop("lab list --coverage --track cks").out,
                         r"\(policies\)\n +Watch first: kubeloop run network-policy\n")
        exams = self.json_of("lab list --coverage")["exams"]
        named = {one["story"] for exam in exams for one in exam["objectives"] if "story" in one}
        self.assertLess(named, {path.stem for path in (HERE.parents[1] / "scenarios").rglob("*.yaml")})

    def test_exams_in_quick_succession_take_the_labs_in_turn(self):
        shutil.copy(HERE.parents[1] / "labs/tracks.yaml", self.root / "labs")
        shutil.copytree(LAB, self.root / "labs/third")
        self.own_labs = self.root / "labs"
        drawn = [self.labs_of_exam("--count 1")[0] for _ in range(9)]
        self.assertEqual((len(set(drawn)), drawn), (3, drawn[:3] * 3))

    def test_only_a_teacher_puts_a_question_or_a_kubeloop_command_into_an_exam(self):
        shutil.copy(HERE.parents[1] / "labs/tracks.yaml", self.root / "labs")
        shutil.copytree(LAB, self.root / "labs/asks")
        self.write("labs/asks/checks.yaml", "checks: [{name: a, say: b, question: {ask: Why, right: a, wrong: [b]}}]")
        self.write("labs/second/solution.sh", "true && kubeloop up\n")
        self.write("labs/handover/solution.sh", "# Not kubeloop up.\nkubeloop ssh node-1 -- echo disk.kubeloop dev\n")
        self.own_labs = self.root / "labs"
        self.assertEqual(self.labs_of_exam(""), ["handover"])
        self.assertEqual(self.labs_of_exam("asks second"), ["asks", "second"])

    def test_the_result_reviews_each_task_and_the_standing_lists_the_exam(self):
        self.addCleanup(self.kubeloop, "exam finish", code=None)
        self.kubeloop("exam start --track cka --labs labs second handover")
        self.kubeloop("exam task 1")
        exam = json.loads((self.root / "state/exam.json").read_text())
        exam["review"]["opened_at"] -= 600
        self.write("state/exam.json", json.dumps(exam))
        self.kubeloop("exam task 2")
        first, second = self.json_of("exam finish", code=4)["tasks"]
        self.assertTrue(second["seconds"] < 600 <= first["seconds"], (first, second))
        self.assertEqual(first["solution"], (LAB / "solution.sh").read_text())
        self.assertTrue(first["docs"].startswith("https://kubernetes.io/docs/"))
        self.kubeloop("exam start --track cka --labs labs second --no-solutions")
        self.assertNotIn("solution:", self.kubeloop("exam finish", code=4).out)
        standing = self.json_of("exam standing --labs labs")
        self.assertEqual([(exam["tasks"], exam["percent"]) for exam in standing["exams"]], [(2, 0), (1, 0)])
        self.assertEqual([(domain["graded"], domain["percent"]) for domain in standing["domains"] if domain["graded"]],
                         [(2, 0)])
        self.assertEqual(standing["next"]["lab"], self.json_of("lab next --labs labs")["id"])

    def test_past_exams_of_a_newer_format_stay_as_they_are_and_so_does_the_exam(self):
        self.write("state/past-exams.json", '{"format": 2}')
        self.kubeloop("exam start --track cka --labs labs second")
        self.assertRegex(self.kubeloop("exam finish", code=1).err, "(?s)has format 2.*The exam has not ended")
        self.assertRegex(self.kubeloop("exam standing").err, "warning: .*format")
        self.assertEqual((self.root / "state/past-exams.json").read_text(), '{"format": 2}')
        self.kubeloop("exam stop")

    def test_the_files_of_an_exam_with_a_review_are_read(self):
        samples = HERE.parent / "released/exam-review"
        self.write("state/exam.json", (samples / "exam.json").read_text().replace("/ROOT", str(self.root)))
        shutil.copy(samples / "past-exams.json", self.root / "state")
        self.assertEqual([exam["percent"] for exam in self.json_of("exam standing")["exams"]], [100])
        task = self.json_of("exam finish", code=4)["tasks"][0]
        self.assertEqual((task["id"], "solution" in task, task["docs"][:8]), ("handover", True, "https://"))
        shutil.copy(samples / "result.json", self.root)
        self.assertEqual(self.json_of("lab results result.json")["results"][0]["percent"], 100)

    def test_a_list_of_labs_without_diagnosis_and_the_lab_after_it(self):
        self.addCleanup(self.kubeloop, "exam finish", code=None)
        self.assertIn("disabled during an exam", self.kubeloop("exam start --track kcna why-this-node", code=1).err)
        self.assertIn("twice", self.kubeloop("exam start --track cka --labs labs second second", code=1).err)
        self.kubeloop("exam start --track cka --full --labs labs second handover")
        self.assertEqual([task["weight"] for task in self.json_of("exam status")["tasks"]], [50, 50])
        self.kubeloop("exam task 1")
        self.assertEqual([path.name for path in self.root.glob("state/exam-*")], ["exam-1"])
        for line in ("explain a", "why ada get pods", "reach a b:80", "flow", "capacity a.yaml", "check a.yaml"):
            self.assertIn("disabled during an exam", self.kubeloop(line + " --name exam-1", code=1).err)
        self.assertEqual([task["id"] for task in self.json_of("exam finish", code=4)["tasks"]], ["second", "handover"])
        proposal = self.json_of("lab next --labs labs")
        self.assertEqual((proposal["track"], proposal["objective"], proposal["percent"]), ("cka", "services", 0))
        self.assertIn("0 % in second", proposal["reason"])


class Lint(Classroom):
    def findings(self, paths):
        found = self.json_of("lint " + paths, code=1)["findings"]
        return [(finding["path"], finding["line"], finding["code"]) for finding in found]

    def test_labs_and_cluster_files(self):
        self.kubeloop("lab new labs/new")
        self.assertIn("$schema=.schemas/lab.schema.json", (self.root / "labs/new/lab.yaml").read_text())
        self.assertEqual((self.root / "labs/new/.schemas/lab.schema.json").read_text(),
                         self.kubeloop("lint --schema lab").out)
        self.write("cluster.yaml", "nodes: 2\n")
        report = self.json_of("lint labs labs/new/checks.yaml labs/new/setup.yaml cluster.yaml")
        self.assertEqual((report["files"], report["errors"]), (4, 0))
        self.write("cluster.yaml", "nodes: 2\nnodePool: []\n")
        self.write("labs/new/checks.yaml", "checks:\n- {name: '{{app}}', say: b, object: pod/a, point: 1}\n")
        self.write("alone.yaml", (LAB / "lab.yaml").read_text().replace("minutes: 1", "minutes: 0"))
        self.assertEqual(self.findings("cluster.yaml alone.yaml labs/new/checks.yaml"),
                         [("cluster.yaml", 2, "KL101"), ("alone.yaml", 4, "KL105"),
                          ("labs/new/checks.yaml", 2, "KL101")])


if __name__ == "__main__":
    suite.main()
