"""Opens each file in 8b4fe0c.tar.gz, which make_archive.py has made."""
from archive_case import Released, needs_etcd, needs_openssl

import suite  # isort: skip


class Archive(Released):
    archive = "8b4fe0c.tar.gz"


@needs_openssl
class Clusters(Archive):
    def test_plain_cluster_that_was_killed(self):
        self.resume("plain", 1)

    @needs_etcd
    def test_etcd_cluster(self):
        home = self.resume("etcd", 2)
        daemons = home.kubeloop_json("status", "--name=etcd")["daemons"]
        self.assertLess({"apiserver-1", "apiserver-2"}, {daemon["name"] for daemon in daemons})
        service = {"metadata": {"name": "second"}, "spec": home.read("expected/etcd.json")["Service/shop/web"]["spec"]}
        self.assertIn("already allocated", home.request("etcd", "/api/v1/namespaces/shop/services", service)["message"])

    def test_kubeadm_cluster(self):
        home = self.resume("kubeadm", 3)
        self.assert_node_files("kubeadm", "node-files")
        self.assertEqual(home.ssh("kubeadm", "node-1", "cat /root/link"), "my notes\n")
        self.assertNotIn("os-release", home.ssh("kubeadm", "node-1", "ls /etc").split())
        self.assertEqual(home.ssh("kubeadm", "controlplane", "kubectl -n shop exec box -- cat /orders/monday"),
                         "three widgets\n")

        # The snapshot of etcdctl lacks the Widget that assert_shop() has created.
        home.ssh("kubeadm", "controlplane",
                 "etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/restored && "
                 "mv /var/lib/restored/member/snap/db /var/lib/etcd/member/snap/db && "
                 "until kubectl -n shop get widget new 2>&1 | grep -q NotFound; do sleep 0.2; done")
        home.kubeloop("up", "--name=kubeadm")
        self.assert_shop("kubeadm")


@needs_openssl
class Upgrades(Archive):
    def test_plain_cluster(self):
        self.unpack("state/plain")
        self.upgrade("plain")
        self.assert_shop("plain")
        self.wait_for_pods("plain", "shop")

    @needs_etcd
    def test_etcd_cluster(self):
        self.unpack("state/etcd")
        self.upgrade("etcd")
        self.assert_shop("etcd")
        self.wait_for_pods("etcd", "shop")

    def test_kubeadm_cluster(self):
        self.unpack("state/kubeadm")
        leap = self.home.kubeloop("up", "--name=kubeadm", "--kubernetes-version=1.37", code=1, with_stderr=True)
        self.assertIn("first use --kubernetes-version 1.36", leap)
        self.upgrade("kubeadm", ("36", "37"))
        self.assert_objects_beside_kubeadm("kubeadm")
        self.wait_for_pods("kubeadm", "shop")

    def test_clusters_of_a_lab_and_of_an_exam(self):
        self.unpack("state/lab-small", "labs", "state/exam*", "state/built-in.*")
        self.upgrade("lab-small", ("36", "37"))
        self.assert_objects_beside_kubeadm("lab-small")
        for cluster in suite.sample_of(("exam-1", "exam-2"), 2, 1):
            self.upgrade(cluster)
            self.assert_objects(cluster)


class Snapshots(Archive):
    def restore_into(self, store):
        home = self.unpack("plain.snapshot")
        home.create_cluster("new", f"--store={store}", "--without=scheduler", "--without=controller-manager",
                            "--without=kubelet-sim", "--apiserver-flag=encryption-provider-config=keys.json")
        home.kubeloop("snapshot", "restore", "plain.snapshot", "--name=new")
        self.assert_shop("new", "plain")
        statuses = {key: {"status": item["status"]} for key, item in home.read("expected/plain.json").items()
                    if key.startswith(("Pod/", "Node/", "Deployment/", "ReplicaSet/"))}
        self.assert_kept(statuses, home.objects("new"))  # no component runs that could change them

    def test_restore_into_sqlite(self):
        self.restore_into("sqlite")

    @needs_etcd
    def test_restore_into_etcd(self):
        self.restore_into("etcd")


class Scheduling(Archive):
    def test_import(self):
        self.assert_import(2)

    def test_the_recording_must_be_made_again_and_the_import_gives_the_same_nodes(self):
        home = self.unpack("imported", "recording.json")
        released = {pod["pod"]: pod["node"] for pod in home.read("recording.json")["runs"][0]["pods"]}
        words = ("sched", "diff", "recording.json", "imported/replay.yaml")
        for mode in ([], ["--lockstep"]):
            self.assertIn("record again", home.kubeloop(*words, *mode, code=1, with_stderr=True))
        home.kubeloop("sched", "record", "imported/replay.yaml", "--out", "recording.json")
        home.kubeloop(*words)
        self.assertEqual({pod["pod"]: pod["node"] for pod in home.read("recording.json")["runs"][0]["pods"]}, released)


@needs_openssl
class Labs(Archive):
    def test_lab_in_progress(self):
        home = self.unpack("state/lab-small", "labs", "results")
        home.kubeloop("lab", "task", "small")
        home.kubeloop("up", "--name=lab-small")  # waits for the control plane
        self.assert_objects("lab-small")
        self.wait_for_pods("lab-small", "store")
        self.assert_same_grade("results/lab.json", home.kubeloop_json("lab", "check", "small", "--learner=ada", code=4))
        (home.root / "state/lab-small/work/cause.txt").write_text("selector")
        self.assertEqual(home.kubeloop_json("lab", "check", "small")["percent"], 90)  # the hint costs 1 of 10 points

    def test_exam_in_progress(self):
        home = self.unpack("state/exam*", "state/built-in.*", "results")
        self.resume_exam()
        for number in (1, 2):
            home.kubeloop("exam", "task", number)
            self.wait_for_kubelets(f"exam-{number}")
            self.assert_objects(f"exam-{number}")
        self.assertEqual(home.first_log_lines("exam-2"), home.read("expected/logs.json"))
        self.assert_same_grade("results/exam.json", home.kubeloop_json("exam", "finish", "--learner=ada", code=4))

    def test_results(self):
        home = self.unpack("results")
        self.assertEqual([home.read(f"results/{name}.json")["format"] for name in ("lab", "exam")], [1, 2])
        self.assert_kept(home.read("expected/results.json"), home.kubeloop_json("lab", "results", "results"))
