"""Opens each file in bb23e3f.tar.gz, which make_bb23e3f.py has made."""
import shutil
import time
import unittest

from archive_case import WIDGETS, Released, needs_openssl
from course import REPAIR_SERVICE
from disk_record import DiskRecord
from home import wait_until

import suite  # isort: skip

needs_kubectl = unittest.skipUnless(shutil.which("kubectl"), "there is no kubectl")


class Archive(Released):
    archive = "bb23e3f.tar.gz"
    minor = "36"

    def assert_version(self, cluster):
        self.assertEqual(self.home.request(cluster, "/version")["emulationMinor"], self.minor)


@needs_openssl
@needs_kubectl
class ClustersWithDisks(Archive):
    """The tests of what make_plain_cluster(), make_kubeadm_cluster() and make_recording() have written."""
    disk_format: int

    def assert_policy_applies(self, cluster):
        created = self.home.request(cluster, "/api/v1/namespaces/shop/configmaps", {"metadata": {"name": "stamped"}})
        self.assertEqual(created.get("data"), {"stamp": "by the policy"}, created)

    def assert_disks(self, cluster):
        """The node, the volume and the container have what fill_cluster_and_disks() wrote."""
        home = self.home
        for command, output in (("cat /root/link", "my notes\n"),
                                ("readlink /root/link", "/root/notes\n"),
                                ("stat -c '%a %u:%g' /root/notes", "640 7:8\n"),
                                ("echo more >> /root/hard; cat /root/notes", "my notes\nmore\n"),
                                ("base64 /root/bytes", "AP+AAQ==\n"),
                                ("sysctl -n vm.swappiness", "17\n")):
            self.assertEqual(home.ssh(cluster, "node-1", command), output, command)
        self.assertNotIn("os-release", home.ssh(cluster, "node-1", "ls /etc").split())
        # A lab in progress may forbid new files there.
        self.assertNotIn("falco.service", home.ssh(cluster, "node-1", "ls /usr/lib/systemd/system").split())
        self.assertEqual(home.run("kubectl", "-n", "shop", "exec", "box", "--", "cat", "/orders/monday", "/tmp/draft"),
                         "three widgets\nmy draft\n")

    def assert_usable(self, cluster):
        self.assert_version(cluster)
        self.assert_policy_applies(cluster)
        self.assert_disks(cluster)

    def test_disks_have_each_kind_of_record(self):
        home = self.unpack("state/plain/data/disks")
        found = {(path.name.split("-")[0], DiskRecord(path).format) for path in home.root.glob("**/disks/[!.]*")}
        self.assertEqual(found, {(kind, self.disk_format) for kind in ("index", "node", "claim", "pod")})

    def test_plain_cluster_that_was_killed(self):
        self.resume("plain", 4)
        self.assert_usable("plain")

    def test_kubeadm_cluster(self):
        self.resume("kubeadm", 4)
        self.assert_node_files("kubeadm", "node-files")
        self.assert_usable("kubeadm")

    def test_snapshot(self):
        home = self.unpack("plain.snapshot")
        self.skip_if_clock_is_early()
        home.create_cluster("plain", "--nodes=2", f"--kubernetes-version=1.{self.minor}",
                            "--apiserver-flag=encryption-provider-config=keys.json")
        home.kubeloop("snapshot", "restore", "plain.snapshot", "--name=plain")
        # A snapshot leaves out IP allocations. The API server must create them again, for the same Services.
        listing = home.read("expected/plain.json")
        for key, item in listing.items():
            if key.startswith("IPAddress/"):
                for field in ("uid", "creationTimestamp", "managedFields"):
                    del item["metadata"][field]
        home.write("expected/restored.json", listing)
        self.assert_shop("plain", "restored")
        self.wait_for_pods("plain", "shop")
        self.assert_usable("plain")

    def test_import(self):
        self.assert_import(3)
        self.assert_version("imported")

    def test_recording(self):
        self.assert_recording(2)


class Version136(ClustersWithDisks):
    disk_format = 2

    def test_plain_cluster_that_was_killed(self):
        """It also upgrades to 1.37."""
        super().test_plain_cluster_that_was_killed()
        self.home.request("plain", "/api/v1/namespaces/shop/configmaps/stamped", method="DELETE")
        self.home.request("plain", f"{WIDGETS}/new", method="DELETE")  # the checks above have created these two
        self.upgrade("plain")
        self.assert_objects("plain")
        self.assert_policy_applies("plain")

    def test_other_clusters_upgrade_to_1_37(self):
        self.unpack("state/kubeadm", "state/lab-stepwise", "state/exam*", "state/archive.*")
        for cluster in suite.sample_of(("kubeadm", "lab-stepwise", "exam-1", "exam-2"), 2):
            self.upgrade(cluster)
            self.assert_objects_beside_kubeadm(cluster)


@needs_openssl
@needs_kubectl
class Course(Archive):
    def lab_states(self, labs):
        """Returns for each result whether its digests are those of `labs`."""
        results = self.home.kubeloop_json("lab", "results", "results", "--labs", labs)["results"]
        return {result["id"]: result["labState"] for result in results}

    def open_exam(self):
        home = self.unpack("state/exam*", "state/archive.*", "results")
        self.assertEqual(home.read("state/exam.json")["format"], 2)
        self.resume_exam()
        return home

    def repair_service(self, cluster):
        self.home.solve(cluster, REPAIR_SERVICE)
        path = "/apis/discovery.k8s.io/v1/namespaces/store/endpointslices"
        wait_until("the Service has endpoints",
                   lambda: any(item.get("endpoints") for item in self.home.request(cluster, path)["items"]))

    def test_lab_with_steps_continues_to_its_end(self):
        home = self.unpack("state/lab-stepwise", "state/archive.*", "results")
        self.assertIn("The ticket is ready.", home.kubeloop("lab", "task", "stepwise"))
        self.assert_version("lab-stepwise")
        self.assert_objects("lab-stepwise")
        self.wait_for_pods("lab-stepwise", "store")
        self.assertEqual(home.first_log_lines("lab-stepwise"), home.read("expected/logs.json"))
        self.assertEqual(home.ssh("lab-stepwise", "node-1", "cat /root/ticket"), "ticket\n")  # the script ran once
        self.assert_same_grade("results/stepwise.json",
                               home.kubeloop_json("lab", "check", "stepwise", "--learner=ada", code=4))

        home.solve("lab-stepwise", "echo selector > cause.txt")
        self.assertIn("remove /root/litter", home.kubeloop("lab", "check", "stepwise"))
        home.ssh("lab-stepwise", "node-1", "rm /root/litter")
        result = home.kubeloop_json("lab", "check", "stepwise", code=4)
        self.assertEqual([check["name"] for check in result["tasks"][0]["checks"] if not check["holds"]],
                         ["The port is noted"])
        self.assertEqual(result["percent"], 70)  # of 10 points, the skipped step costs 2 and the hint 1

    def test_full_exam_gets_the_same_grade(self):
        home = self.open_exam()
        self.assert_same_grade("results/exam.json", home.kubeloop_json("exam", "finish", "--learner=ada", code=4))

    def test_full_exam_continues_to_its_end(self):
        home = self.open_exam()
        for number in (1, 2, 3):
            home.kubeloop("exam", "task", number)
            self.assert_version(f"exam-{number}")
        for cluster in ("exam-1", "exam-2"):
            self.wait_for_kubelets(cluster)
            self.assert_objects(cluster)
        for cluster in ("exam-2", "exam-3"):
            self.repair_service(cluster)
        self.assertEqual(home.kubeloop_json("exam", "finish")["percent"], 100)

    def test_history_has_the_grades(self):
        home = self.unpack("state/lab.history", "course.zip")
        released = home.read("expected/next.json")
        del released["reason"]  # a sentence for people
        self.assertIn("percent", released)
        self.assert_kept(released, home.kubeloop_json("lab", "next", "--track=course", "--labs=course.zip"))

    def test_best_results(self):
        home = self.unpack("state/best-results", "course.zip", "results")
        labs = home.kubeloop_json("lab", "list", "--track=course", "--labs=course.zip")["labs"]
        self.assertEqual({lab["id"]: lab["bestPercent"] for lab in labs if "bestPercent" in lab},
                         {lab: home.read(f"results/{lab}.json")["percent"] for lab in ("first", "stepwise")})

    def test_packed_labs_start_with_the_help_in_the_history(self):
        home = self.unpack("state/lab.history", "course.*", "results")
        for lab, packed, help_taken in (("first", "course.zip", "hints"), ("second", "course.tar.gz", "saw_solution")):
            file = f"state/lab.history/{lab}.json"
            self.assertEqual(home.read(file)["format"], 1)
            home.write(file, {**home.read(file), "last_used": int(time.time())})  # help counts for 30 days
            home.kubeloop("lab", "start", lab, "--labs", packed, "--seed=1")
            self.repair_service(f"lab-{lab}")
            released = home.read(f"results/{lab}.json")["tasks"]
            self.assertTrue(released[0][help_taken])
            self.assert_kept(released, home.kubeloop_json("lab", "check", lab, "--watch")["tasks"])

    def test_results(self):
        home = self.unpack("results")
        self.assertEqual([home.read(path)["format"] for path in home.root.glob("results/*")], [3] * 4)
        self.assert_kept(home.read("expected/results.json"), home.kubeloop_json("lab", "results", "results"))

    def test_digests_in_results_match_the_packed_labs(self):
        home = self.unpack("results", "course.*", "labs")
        unchanged = dict.fromkeys(("first", "second", "stepwise", "exam-course"), "same")
        for labs in ("course.zip", "course.tar.gz", "labs"):
            self.assertEqual(self.lab_states(labs), unchanged, labs)
        (home.root / "labs/first/task.md").write_text("Another task.\n")
        self.assertEqual(self.lab_states("labs"), {**unchanged, "first": "edited", "exam-course": "edited"})
